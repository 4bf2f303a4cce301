import { Injectable } from '@nestjs/common';
import { LOG_LINE_MAX_LENGTH, MEMBER_PATHS, SITE_LOGS, siteLogAnswer, type SiteLogQuestion } from '#libs/contracts';
import { NodeCalls } from '../../fleet/certificates/node-calls.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { Clock } from '../../platform/config/clock.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { listAppServers } from './app-servers.js';
import type { SiteLogLineView, SiteLogsQuery, SiteLogsView, UnreadNodeView } from './site-logs.dto.js';
import { wordError } from '../../platform/actor/audience.js';

/** Newer lines may still be in a buffer of nginx. A client that follows the logs would skip them. */
const SETTLE_MS = 3000;
const ANSWER_MS = 10_000;
/** JSON needs up to three bytes for a character. */
const BYTES_PER_LINE = 3 * LOG_LINE_MAX_LENGTH + 100;

/** Fetches a site's log lines from all app servers, and merges them by time. The manager stores none of them. */
@Injectable()
export class SiteLogs {
  constructor(
    private readonly machines: MachineRepository,
    private readonly reports: Reports,
    private readonly calls: NodeCalls,
    private readonly clock: Clock,
  ) {}

  async read(siteId: string, { log, search = '', after, limit }: SiteLogsQuery): Promise<SiteLogsView> {
    const question: SiteLogQuestion = {
      siteId,
      logs: log === undefined ? [...SITE_LOGS] : [log],
      search,
      afterMs: Math.max(0, Date.parse(after ?? '') || 0),
      untilMs: this.clock.now().getTime() - SETTLE_MS,
      limit,
    };
    const longestAnswer = limit * BYTES_PER_LINE;
    const request = { path: MEMBER_PATHS.siteLogs, body: question, limitMs: ANSWER_MS, longestAnswer };
    const call = await this.calls.prepare();
    let lines: SiteLogLineView[] = [];
    const unreadNodes: UnreadNodeView[] = [];
    await Promise.all(
      listAppServers(await this.machines.list(), this.reports).map(async ({ machine, obstacle }) => {
        const node = machine.name;
        try {
          if (obstacle !== null) throw new Error(obstacle);
          const answer = siteLogAnswer.safeParse(await call(machine, request));
          if (!answer.success) throw new Error('Its answer has an unexpected format.');
          const own = answer.data.lines.filter(({ atMs }) => atMs <= question.untilMs);
          lines.push(...own.map(({ atMs, ...line }) => ({ at: new Date(atMs), node, ...line })));
          lines = lines.sort((one, other) => one.at.getTime() - other.at.getTime()).slice(-limit);
        } catch (error) {
          unreadNodes.push({ node, reason: wordError(error) });
        }
      }),
    );
    unreadNodes.sort((one, other) => one.node.localeCompare(other.node));
    return { lines, until: new Date(question.untilMs), unreadNodes };
  }
}
