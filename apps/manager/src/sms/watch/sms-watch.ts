import { Injectable } from '@nestjs/common';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { raiseOrUpdateAlarm } from '../../records/alarms/raise-or-update-alarm.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { Alarm, NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { readSmsSettings } from '../configuration/settings/read-settings.js';
import { extendTally } from '../status/balance.js';
import { SmsStatus } from '../status/sms-status.js';
import type { SmsLinkStatusView, SmsStatusView } from '../status/status.dto.js';
import {
  certificateEnding,
  gatewaysDown,
  linkDown,
  messagesInDoubt,
  partnerSilent,
  queueOld,
  sendersUnresolved,
  spoolAtRisk,
} from './sms-alarms.js';
import { countUnresolvedSenders, resolveSenders } from './unresolved-senders.js';

const INTERVAL_MS = 10_000;
/** Gateways reconnect within seconds after the manager starts, so no alarms are raised during this time. */
const SETTLING_MS = 20_000;
const CODES = [
  'sms-gateways',
  'sms-link',
  'sms-queue',
  'sms-doubt',
  'sms-certificate',
  'sms-partner',
  'sms-sender',
  'sms-spool',
] as const;

/** Counts the uncertain messages that wait for an admin's decision, or that got no receipt within an hour. */
const UNDECIDED = `SELECT count(*)::int AS count FROM sms.message WHERE doubted_in IS NOT NULL AND state = 'uncertain'
  AND (doubt = 'ask' OR (history[cardinality(history)]).at < now() - interval '1 hour')`;

/** Checks SMS dispatch regularly, and raises and clears its alarms. */
@Injectable()
export class SmsWatch extends BackgroundLoop {
  /**
   * The links that were failing at the previous check. An alarm needs two checks in a row, so that a brief rebind
   * raises none.
   */
  private troubled: ReadonlySet<string> = new Set();
  /** The same for the gateways that had a warning, because a restarted gateway is briefly unreachable. */
  private warnedGatewayIds: ReadonlySet<string> = new Set();

  constructor(
    private readonly status: SmsStatus,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly observations: ObservationStore,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS, SETTLING_MS);
  }

  async work(): Promise<void> {
    const status = await this.status.read();
    if (status.gateways.length > 0) {
      await this.transactor.run(async (tx) => resolveSenders(tx, (await readSmsSettings(tx)).country));
    }
    const wanted = await this.collectAlarms(status);
    for (const code of CODES) {
      const raised = await this.alarms.raised(code);
      const own = wanted.filter((alarm) => alarm.code === code);
      for (const alarm of own) await this.raiseAlarm(alarm, raised.get(alarm.subject.id));
      for (const id of raised.keys()) {
        if (own.some(({ subject }) => subject.id === id)) continue;
        await this.transactor.run((tx) => this.alarms.clear(tx, code, id));
      }
    }
    if (status.gateways.length === 0) this.sleepUntilChanged(['machine']);
    else await this.transactor.run((tx) => extendTally((sql) => tx.query(sql)));
  }

  private raiseAlarm(alarm: NewAlarm, known: Alarm | undefined): Promise<void> {
    return raiseOrUpdateAlarm({ alarms: this.alarms, transactor: this.transactor }, alarm, known);
  }

  private async collectAlarms({ gateways, links, queue }: SmsStatusView): Promise<NewAlarm[]> {
    // A cluster without gateways has no SMS alarms.
    if (gateways.length === 0) return [];
    const [undecided] = await preparedRows<{ count: number }>(this.transactor.reader, UNDECIDED);
    const isServed = gateways.some(({ state }) => state !== 'down');
    const alarms = [
      gatewaysDown({ gateways }),
      ...gateways.map(({ id, name }) => {
        const seen = this.observations.getLatest(id);
        return isFresh(seen, this.clock.now()) ? partnerSilent(name, seen.report, gateways) : null;
      }),
      ...this.collectSpoolAlarms(gateways),
      queueOld(queue),
      certificateEnding(await readSmsSettings(this.transactor.reader), this.clock.now()),
      messagesInDoubt(undecided?.count ?? 0),
      sendersUnresolved(await countUnresolvedSenders(this.transactor.reader)),
      // When all gateways are down, every link is down too, and the gateway alarm already covers that.
      ...(isServed ? this.collectLinkAlarms(links) : []),
    ];
    return alarms.filter((alarm) => alarm !== null);
  }

  private collectSpoolAlarms(gateways: SmsStatusView['gateways']): (NewAlarm | null)[] {
    const before = this.warnedGatewayIds;
    this.warnedGatewayIds = new Set(gateways.filter(({ outageWarning }) => outageWarning !== null).map(({ id }) => id));
    return gateways.filter(({ id }) => before.has(id)).map(spoolAtRisk);
  }

  private collectLinkAlarms(links: readonly SmsLinkStatusView[]): (NewAlarm | null)[] {
    const before = this.troubled;
    this.troubled = new Set(links.filter((link) => linkDown(link, true) !== null).map(({ id }) => id));
    const hasOther = links.some(({ state }) => state === 'up');
    return links.filter(({ id }) => before.has(id)).map((link) => linkDown(link, hasOther));
  }
}
