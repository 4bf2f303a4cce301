import { Injectable } from '@nestjs/common';
import { type MachineReport, UPLOAD_PROTOCOLS } from '#libs/contracts';
import { readCurrentMonth } from '../../sites/logs/traffic-rows.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { Family } from './exposition.js';
import { gauge } from './gauge.js';

type Reported = Pick<MachineReport, 'uploadServers' | 'nameServer' | 'php'> & { readonly node: string };

/** Metrics for the traffic and the limits of sites, and for the servers that nodes run for them. */
@Injectable()
export class ServingFamilies {
  constructor(
    private readonly reports: Reports,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async read(): Promise<Family[]> {
    const sites = await readCurrentMonth(this.transactor.reader, this.clock.now());
    const reports = (await this.reports.readAll()).flatMap(({ name, report }) =>
      report === null ? [] : { ...report, node: name },
    );
    const visited = sites.filter(({ requests }) => requests > 0);
    const cached = sites.filter(({ pageRequests }) => pageRequests > 0);
    return [
      gauge(
        'site_month_requests',
        'Requests for the site in this calendar month.',
        visited.map(({ site, requests }) => [{ site }, requests]),
      ),
      gauge(
        'site_month_sent_bytes',
        'Bytes that the site has sent in this calendar month.',
        visited.map(({ site, sentBytes }) => [{ site }, sentBytes]),
      ),
      gauge(
        'site_month_page_requests',
        'Requests for pages in this calendar month, while the site used the page cache.',
        cached.map(({ site, pageRequests }) => [{ site }, pageRequests]),
      ),
      gauge(
        'site_month_cache_hits',
        'Requests that the page cache answered in this calendar month.',
        cached.map(({ site, cacheHits }) => [{ site }, cacheHits]),
      ),
      limitFamily(reports, new Map(sites.map(({ id, site }) => [id, site]))),
      ...serverFamilies(reports),
    ];
  }
}

export function limitFamily(reports: readonly Reported[], siteNames: ReadonlyMap<string, string>): Family {
  const latest = new Map<string, readonly [{ site: string; limit: string }, number]>();
  for (const { siteId, limit, at } of reports.flatMap(({ php }) => php?.hits ?? [])) {
    const [site, key, seconds] = [siteNames.get(siteId), `${siteId} ${limit}`, Date.parse(at) / 1000];
    if (site !== undefined && seconds > (latest.get(key)?.[1] ?? 0)) latest.set(key, [{ site, limit }, seconds]);
  }
  return gauge('site_limit_reached_timestamp_seconds', 'When the site last reached the limit.', [...latest.values()]);
}

export const serverFamilies = (reports: readonly Reported[]): Family[] => [
  gauge(
    'upload_server_up',
    "Whether the node's SFTP, FTPS or SSH server for sites runs.",
    UPLOAD_PROTOCOLS.flatMap((protocol) =>
      reports.map(({ node, uploadServers }) => {
        const server = uploadServers?.find((one) => one.protocol === protocol);
        return [{ node, protocol }, server === undefined ? null : Number(server.fault === null)] as const;
      }),
    ),
  ),
  gauge(
    'name_server_up',
    "Whether the node's name server answers.",
    reports.map(({ node, nameServer }) => [{ node }, nameServer ? Number(nameServer.isServing) : null]),
  ),
  gauge(
    'outgoing_mail_failing',
    "Whether the app server fails to pass on its sites' mail.",
    reports.map(({ node, php }) => [{ node }, php ? Number(php.mailProblem !== undefined) : null]),
  ),
  gauge(
    'outgoing_mail_waiting',
    "The sites' messages that wait in the app server's spool.",
    reports.map(({ node, php }) => [{ node }, php ? (php.waitingMails ?? 0) : null]),
  ),
];
