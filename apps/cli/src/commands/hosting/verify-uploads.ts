import { ApiProblem, type Schemas, unwrap } from '#libs/api-client';
import { visitSftp } from '#libs/visit';
import { OperationFailed } from '../../exit-codes.js';
import { safeText } from '../../output/table.js';
import type { Session } from '../../session.js';

/** If the site has upload accounts, checks that every node accepts their logins and that this host reaches the server. */
export async function verifyUploads(session: Session, siteId: string): Promise<void> {
  const statuses = (await readAccounts(session, siteId)).map(({ status }) => status);
  const worst = statuses.find(({ state }) => state !== 'up') ?? statuses[0];
  if (worst === undefined) return;
  session.printer.note(`Upload accounts: ${safeText(worst.reason)}`);
  session.printer.note((await visitSftp({ virtualIp: worst.address, port: worst.port })).reason);
  if (worst.state !== 'up') throw new OperationFailed('Not every node serves the upload accounts.', undefined);
}

async function readAccounts({ api }: Session, site: string): Promise<Schemas['UploadAccountView'][]> {
  try {
    return unwrap(await api.GET('/api/v1/upload-accounts', { params: { query: { site } } })).body.items;
  } catch (error) {
    // Managers before release 0.3 lack the route, and a token may verify sites without being allowed to read them.
    if (error instanceof ApiProblem && [403, 404].includes(error.status)) return [];
    throw error;
  }
}
