import { Injectable } from '@nestjs/common';
import { OBSERVATION_TTL_SECONDS } from '#libs/contracts';
import { ChangesService } from '../changes/changes.service.js';
import { SYSTEM_ACTOR } from '../platform/actor/system-actor.js';
import { BackgroundLoop } from '../platform/common/background-loop.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { Transactor } from '../platform/database/transactor.js';
import type { NewAlarm } from '../records/alarms/alarm.js';
import { AlarmsService } from '../records/alarms/alarms.service.js';
import { keepNodeAlarms } from '../fleet/node-reports/node-alarms.js';
import { DnsBalancing } from './dns-balancing.js';
import { type DnsServiceEntity, readDnsService } from './dns-service.entity.js';
import { judgeNameServer, type NameServer, NameServers } from './name-servers.js';

const INTERVAL_MS = 10_000;
const CODE = 'name-server';
const TERMS = { actor: SYSTEM_ACTOR, dryRun: false } as const;

/** Keeps an alarm raised for each name server with a fault, and lets the virtual services follow the role `dns`. */
@Injectable()
export class DnsWatch extends BackgroundLoop {
  constructor(
    private readonly nameServers: NameServers,
    private readonly balancing: DnsBalancing,
    private readonly changes: ChangesService,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, OBSERVATION_TTL_SECONDS * 1000);
  }

  async work(): Promise<void> {
    const { alarms, transactor } = this;
    const service = await readDnsService(transactor.reader);
    const servers = service === undefined ? [] : await this.nameServers.read();
    await keepNodeAlarms({ alarms, transactor }, CODE, servers, toAlarm);
    if (service === undefined) this.sleepUntilChanged(['dns_service']);
    else await this.adjustRealServers(service);
  }

  private async adjustRealServers({ id, name }: DnsServiceEntity): Promise<void> {
    if ((await this.balancing.planServers(this.transactor.reader)).length === 0) return;
    await this.changes.apply({
      ...TERMS,
      action: 'dns-service.balance',
      title: 'Send DNS questions to the nodes with the role dns',
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const adjustments = await this.balancing.planServers(tx);
        for (const adjust of adjustments) await adjust(SYSTEM_ACTOR, TERMS);
        const after = { changedRealServers: adjustments.length };
        return { subject: { type: 'dns-service', id, name }, before: null, after, object: null };
      },
    });
  }
}

function toAlarm(server: NameServer): NewAlarm | null {
  const { id, name, report, zones } = server;
  // A node that is down has an alarm of its own.
  if (report === null) return null;
  const { state, reason } = judgeNameServer(server);
  const [failed, ...others] = report.nameServer?.failedZones ?? [];
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  const ofZone =
    failed && `${name} cannot load the zone ${zones.get(failed.id)?.domain ?? failed.id}${more}: ${failed.message}`;
  const message = state === 'down' ? reason : ofZone;
  if (message === undefined) return null;
  const hint = 'Fix this on the node. Its agent keeps trying.';
  return { code: CODE, severity: 'warning', subject: { type: 'node', id, name }, message, hint };
}
