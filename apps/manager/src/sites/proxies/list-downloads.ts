import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { exchange } from '#libs/acme';
import { messageOf } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { parseNetworkList } from '../model/proxy-networks.js';
import { type ProxyList, readProxyLists, readTrustedProxies, type TrustedProxyEntity } from '../model/trusted-proxy.js';

const INTERVAL_MS = 5000;
const HOUR_MS = 3_600_000;
const REFRESH_MS = 24 * HOUR_MS;
/** Lists change rarely, so a short outage of their server needs no attention. */
const OUTDATED_MS = 3 * REFRESH_MS;
const LIMITS = { maxBytes: 1024 * 1024, timeoutMs: 15_000 };

/** Keeps the published lists of trusted proxies current. After a failed download, the previous list stays in use. */
@Injectable()
export class ProxyListDownloads extends BackgroundLoop {
  private readonly stopping = new AbortController();

  constructor(
    private readonly changes: ChangesService,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS);
  }

  override onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    return super.onApplicationShutdown();
  }

  async work(): Promise<void> {
    const { alarms, transactor, clock } = this;
    const proxies = (await readTrustedProxies(transactor.reader)).filter(({ spec }) => spec.listUrl !== '');
    const lists = await readProxyLists(transactor.reader);
    const isListDue = (proxy: TrustedProxyEntity): boolean => isDue(proxy, lists.get(proxy.spec.listUrl), clock.now());
    for (const proxy of proxies) {
      if (isListDue(proxy)) lists.set(proxy.spec.listUrl, await this.refresh(proxy, lists.get(proxy.spec.listUrl)));
    }
    const wanted = proxies.flatMap((proxy) => toAlarm(proxy, lists.get(proxy.spec.listUrl), clock.now()) ?? []);
    await keepAlarms({ alarms, transactor }, 'proxy-list', wanted);
    this.sleepUntilChanged(['trusted_proxy'], () => proxies.some(isListDue));
  }

  private async refresh({ id, name, spec }: TrustedProxyEntity, former: ProxyList | undefined): Promise<ProxyList> {
    const attemptedAt = this.clock.now();
    const kept = { networks: null, downloadedAt: null, ...former, url: spec.listUrl, attemptedAt };
    const list = await download(spec.listUrl, this.stopping.signal).then(
      (networks): ProxyList => ({ ...kept, networks, downloadedAt: attemptedAt, fault: null }),
      (error: unknown): ProxyList => ({ ...kept, fault: messageOf(error) }),
    );
    this.stopping.signal.throwIfAborted();
    if (isDeepStrictEqual(list.networks, kept.networks)) {
      await this.transactor.run((tx) => saveList(tx, list));
      return list;
    }
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'trusted-proxy.refresh',
      title: `Update the networks of the trusted proxy ${name}`,
      work: async (tx) => {
        await saveList(tx, list);
        const subject = { type: 'trusted-proxy', id, name };
        return { subject, before: { networks: kept.networks }, after: { networks: list.networks }, object: null };
      },
    });
    return list;
  }
}

function isDue({ updatedAt }: TrustedProxyEntity, list: ProxyList | undefined, now: Date): boolean {
  if (list === undefined || (list.attemptedAt < updatedAt && updatedAt <= now)) return true;
  return now.getTime() - list.attemptedAt.getTime() >= (list.fault === null ? REFRESH_MS : HOUR_MS);
}

async function download(url: string, signal: AbortSignal): Promise<string[]> {
  const { status, text } = await exchange(new URL(url), {
    ...LIMITS,
    signal,
    headers: { 'user-agent': 'Directorate' },
  });
  if (status !== 200) throw new Error(`its server answered with status ${status}`);
  if (Buffer.byteLength(text) > LIMITS.maxBytes) throw new Error('it is larger than 1 MiB');
  return parseNetworkList(text);
}

const saveList = (
  tx: EntityManager,
  { url, networks, downloadedAt, attemptedAt, fault }: ProxyList,
): Promise<unknown> =>
  tx.query(
    `INSERT INTO proxy_list (url, networks, downloaded_at, attempted_at, fault) VALUES ($1, $2, $3, $4, $5)
     ON CONFLICT (url) DO UPDATE SET networks = $2, downloaded_at = $3, attempted_at = $4, fault = $5`,
    [url, networks, downloadedAt, attemptedAt, fault],
  );

function toAlarm({ id, name }: TrustedProxyEntity, list: ProxyList | undefined, now: Date): NewAlarm | null {
  if (!list?.fault || now.getTime() - (list.downloadedAt?.getTime() ?? 0) < OUTDATED_MS) return null;
  return {
    code: 'proxy-list',
    severity: 'warning',
    subject: { type: 'trusted-proxy', id, name },
    message: `The list of the trusted proxy ${name} cannot be updated: ${list.fault}.`,
    hint: 'Check its list URL, and that the manager can reach it. The manager tries again every hour.',
  };
}
