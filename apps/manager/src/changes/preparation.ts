/**
 * The work of a change throws this if it first needs something slow, such as a new RSA key. A transaction that waited
 * for it would hold its locks, and PostgreSQL would end it on a busy host.
 */
export class NeedsPreparation extends Error {
  constructor(readonly prepare: () => Promise<void>) {
    super('The change must be prepared outside of its transaction');
  }
}

/** If the transaction is rolled back by `NeedsPreparation`, runs the preparation and then the transaction once more. */
export async function repeatAfterPreparation<T>(transact: () => Promise<T>): Promise<T> {
  try {
    return await transact();
  } catch (error) {
    if (!(error instanceof NeedsPreparation)) throw error;
    await error.prepare();
    return transact();
  }
}
