import type { ObservedSmsGateway, ObservedSmsLink } from '#libs/contracts';
import type { TestDatabase } from '../../harness/database.js';

/** A gateway's report of a working link. */
export const connectedLink = (id: string, change: Partial<ObservedSmsLink> = {}): ObservedSmsLink => ({
  id,
  state: 'connected',
  detail: '',
  since: new Date().toISOString(),
  binds: 1,
  inFlight: 2,
  window: 10,
  queued: 0,
  perSecond: 3,
  refused: 0,
  ...change,
});

/** Records in the journal that a gateway has just reported its status and holds these links. */
export async function hearGateway(
  database: TestDatabase,
  { machineId, epoch }: { readonly machineId: string; readonly epoch: number },
  links: readonly ObservedSmsLink[],
  more: Partial<ObservedSmsGateway> = {},
): Promise<void> {
  const status: ObservedSmsGateway = {
    at: new Date().toISOString(),
    version: '0.4.0',
    state: 'serving',
    detail: '',
    binds: [],
    acceptedPerSecond: 5,
    queued: 0,
    oldestQueuedSeconds: 0,
    links: [...links],
    ...more,
  };
  await database.rows(
    `INSERT INTO sms.gateway (machine_id, epoch, is_open, status) VALUES ($1, $2, true, $3)
     ON CONFLICT (machine_id) DO UPDATE SET epoch = $2, is_open = true, heard_at = now(), status = $3`,
    [machineId, epoch, status],
  );
  for (const { id, state } of links) {
    if (state === 'standby') continue;
    await database.rows(
      `INSERT INTO sms.lease (link_id, machine_id, epoch) VALUES ($1, $2, $3)
       ON CONFLICT (link_id) DO UPDATE SET machine_id = $2, epoch = $3`,
      [id, machineId, epoch],
    );
  }
}

/** Changes a message's state, as a gateway would record it. */
export async function bringTo(
  database: TestDatabase,
  id: string,
  state: string,
  { machineId, epoch, linkId }: { readonly machineId: string; readonly epoch: number; readonly linkId: string },
): Promise<void> {
  await database.rows(
    `UPDATE sms.message SET state = $2, link_id = $4, attempts = 1,
       epoch = CASE WHEN $2 IN ('sending', 'uncertain') THEN $5::bigint END,
       doubted_in = CASE WHEN $2 = 'uncertain' THEN $5::bigint ELSE doubted_in END,
       history = history || ROW($2::text, now(), $3, $4, NULL)::sms.transition WHERE id = $1`,
    [id, state, machineId, linkId, epoch],
  );
}
