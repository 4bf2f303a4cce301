import { Injectable } from '@nestjs/common';
import { observedSmsGateway, SMS_PEER_PORT, type ObservedSmsGateway } from '#libs/contracts';
import { durationText } from '#libs/domain';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SmsLinkEntity } from '../configuration/links/link.entity.js';
import { isGateway } from '../configuration/documents/sms-section.js';
import { withPartners } from '../configuration/pairs/pair-modes.js';
import { SmsPairEntity } from '../configuration/pairs/pair.entity.js';
import { readBalance } from './balance.js';
import { type SeenLink, statusOfLink } from './link-status.js';
import type { SmsBalanceView, SmsGatewayView, SmsLinkStatusView, SmsQueueView, SmsStatusView } from './status.dto.js';

interface GatewayRow {
  readonly id: string;
  readonly isOpen: boolean;
  readonly silentSeconds: number;
  readonly status: unknown;
}

interface HeardGateway {
  readonly id: string;
  readonly name: string;
  readonly row: GatewayRow | null;
  /** Null if the gateway has no current status report. */
  readonly seen: ObservedSmsGateway | null;
}

/** Transport kinds without connections that a provider limits, which every gateway can use at the same time. */
const SHARED: readonly string[] = ['http', 'loopback'];
/**
 * A gateway counts as down if it has not reported for this long. Gateways report every second, and the journal ends a
 * gateway's session after three seconds of silence.
 */
const SILENT_SECONDS = 5;

/** The waiting time of a scheduled message counts from its due time. */
const QUEUE = `SELECT count(*) FILTER (WHERE due_at <= now())::int AS messages, count(*) FILTER (WHERE due_at > now() AND attempts = 0)::int AS scheduled,
    floor(extract(epoch FROM now() - min(CASE WHEN attempts = 0 THEN due_at ELSE accepted_at END) FILTER (WHERE due_at <= now())))::int
      AS "oldestSeconds",
    (SELECT count(*)::int FROM sms.message WHERE doubted_in IS NOT NULL AND state = 'uncertain') AS uncertain
  FROM sms.message WHERE state = 'queued'`;

/** Reads the current status of SMS dispatch from the gateways' reports in the journal. */
@Injectable()
export class SmsStatus {
  constructor(
    private readonly transactor: Transactor,
    private readonly machines: MachineRepository,
  ) {}

  async read(): Promise<SmsStatusView> {
    const gateways = await this.gateways();
    return {
      queue: await this.queue(),
      gateways: gateways.map((one) => toGatewayView(one, gateways)),
      links: await this.links(gateways),
    };
  }

  async queue(): Promise<SmsQueueView> {
    const [queue] = await preparedRows<SmsQueueView>(this.transactor.reader, QUEUE);
    if (queue === undefined) throw new Error('PostgreSQL returned no row for the queue count');
    return queue;
  }

  balance(): Promise<SmsBalanceView> {
    return readBalance((sql) => this.transactor.reader.query(sql));
  }

  private async gateways(): Promise<HeardGateway[]> {
    const members = (await this.machines.list()).filter(({ state }) => state === 'member' || state === 'quarantined');
    const rows = await preparedRows<GatewayRow>(
      this.transactor.reader,
      `SELECT machine_id AS id, is_open AS "isOpen", extract(epoch FROM now() - heard_at)::float8 AS "silentSeconds", status
       FROM sms.gateway`,
    );
    return members.filter(isGateway).map(({ id, name }) => {
      const row = rows.find((one) => one.id === id) ?? null;
      const isHeard = row !== null && row.isOpen && row.silentSeconds < SILENT_SECONDS;
      const status = isHeard ? observedSmsGateway.safeParse(row.status) : null;
      return { id, name, row, seen: status?.success === true ? status.data : null };
    });
  }

  private async links(gateways: readonly HeardGateway[]): Promise<SmsLinkStatusView[]> {
    const links = await readEntities(this.transactor.reader, SmsLinkEntity, 'ORDER BY name');
    const leases = await preparedRows<{ linkId: string; machineId: string }>(
      this.transactor.reader,
      'SELECT link_id AS "linkId", machine_id AS "machineId" FROM sms.lease',
    );
    const waiting = await preparedRows<{ linkId: string; count: number }>(
      this.transactor.reader,
      `SELECT link_id AS "linkId", count(*)::int AS count FROM sms.message WHERE state = 'queued' AND link_id IS NOT NULL GROUP BY 1`,
    );
    const pairs = (await readEntities(this.transactor.reader, SmsPairEntity, 'ORDER BY id')).map(({ spec }) => spec);
    const specs = links.map(({ spec }) => spec);
    return links.map(({ id, name, spec }) => {
      const nodeIds = withPartners(spec, specs, pairs);
      const seen = gateways.flatMap((node): SeenLink[] => {
        const link = node.seen?.links.find((one) => one.id === id);
        const mayHold = nodeIds.length === 0 || nodeIds.includes(node.id);
        return link === undefined || (!mayHold && link.state === 'standby') ? [] : [{ node, link }];
      });
      const ownerId = leases.find(({ linkId }) => linkId === id)?.machineId ?? null;
      const queued = waiting.find(({ linkId }) => linkId === id)?.count ?? 0;
      const { enabled: isEnabled, heldBy, transport } = spec;
      return statusOfLink(
        { id, name, isEnabled, heldBy, isShared: SHARED.includes(transport.kind) },
        seen,
        ownerId,
        queued,
      );
    });
  }
}

function toGatewayView({ id, name, row, seen }: HeardGateway, all: readonly HeardGateway[]): SmsGatewayView {
  if (seen === null) {
    const reason =
      row === null
        ? `${name} has not run a gateway yet.`
        : `The gateway has not responded for ${durationText(row.silentSeconds * 1000)}.`;
    return {
      id,
      name,
      state: 'down',
      reason,
      binds: 0,
      acceptedPerSecond: 0,
      version: null,
      spooled: 0,
      outageWarning: null,
    };
  }
  const { state, detail, acceptedPerSecond, version } = seen;
  const binds = seen.binds.reduce((sum, { count }) => sum + count, 0);
  return {
    id,
    name,
    state,
    reason: detail,
    binds,
    acceptedPerSecond,
    version,
    spooled: seen.spool?.messages ?? 0,
    outageWarning: warnOfOutage(seen, all),
  };
}

function warnOfOutage({ spool, unreachableIds = [] }: ObservedSmsGateway, all: readonly HeardGateway[]): string | null {
  if (spool?.fault) return `Its spool has refused messages, or would do so: ${spool.fault}.`;
  // A gateway that does not report has a warning of its own.
  const names = all
    .filter(({ id, seen }) => seen?.spool !== undefined && unreachableIds.includes(id))
    .map(({ name }) => name);
  return names.length === 0 ? null : `It cannot reach ${names.join(', ')} on port ${SMS_PEER_PORT}.`;
}
