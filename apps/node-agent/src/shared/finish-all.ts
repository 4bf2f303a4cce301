/** Unlike `Promise.all`, this waits for all tasks before it throws the error of the first that has failed. */
export async function finishAll(tasks: readonly Promise<void>[]): Promise<void> {
  for (const outcome of await Promise.allSettled(tasks)) if (outcome.status === 'rejected') throw outcome.reason;
}
