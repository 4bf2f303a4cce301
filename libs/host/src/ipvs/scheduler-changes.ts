import { messageOf } from '#libs/errors';
import { formatKey, type IpvsStep } from '#libs/ipvs';
import type { CommandRunner } from '../command/command-runner.js';
import type { IpvsApplyResult, IpvsPort } from './ipvs-port.js';

const TABLE = 'inet directorate_scheduler_change';
/** Removes the table. It succeeds even if the table does not exist. */
const GONE = `add table ${TABLE}\ndelete table ${TABLE}\n`;
const SILENCE = `${GONE}table ${TABLE} {
  chain refusals {
    type filter hook output priority filter; policy accept;
    icmp type destination-unreachable icmp code port-unreachable drop
    icmpv6 type destination-unreachable icmpv6 code port-unreachable drop
  }
}
`;

/**
 * Keeps clients from being refused while a service's scheduler changes. The service has no scheduler until all CPUs
 * have released the old one (`ip_vs_edit_service`), and meanwhile the kernel answers new connections with ICMP port
 * unreachable. This class drops those replies, so the client retries and is served.
 */
export class SchedulerChanges {
  private busy: Promise<unknown> = Promise.resolve();
  private hasWarned = false;

  constructor(
    private readonly runner: CommandRunner,
    private readonly warn: (line: string) => void,
  ) {}

  /** Call this before the first change, because a killed agent may have left the drop rules in place. */
  async begin(): Promise<void> {
    await this.nft(GONE);
  }

  /** Runs the steps. While a step changes a scheduler, the kernel's ICMP port-unreachable replies to clients are dropped. */
  async apply(port: IpvsPort, steps: readonly IpvsStep[]): Promise<IpvsApplyResult> {
    if (!(await changesScheduler(port, steps))) return port.apply(steps);
    const result = this.busy.then(async () => {
      await this.nft(SILENCE);
      try {
        return await port.apply(steps);
      } finally {
        if (!(await this.nft(GONE))) await this.nft(GONE);
      }
    });
    this.busy = result.catch(() => undefined);
    return result;
  }

  /** The change goes ahead even if nftables fails. The kernel then briefly refuses connections, as it normally does. */
  private async nft(stdin: string): Promise<boolean> {
    try {
      await this.runner.run({ program: 'nft', args: ['-f', '-'], stdin });
      return true;
    } catch (error) {
      if (!this.hasWarned)
        this.warn(`New connections may be refused while a scheduler is changed: ${messageOf(error)}`);
      this.hasWarned = true;
      return false;
    }
  }
}

async function changesScheduler(port: IpvsPort, steps: readonly IpvsStep[]): Promise<boolean> {
  const edits = steps.flatMap((step) => (step.kind === 'edit-service' ? [step] : []));
  if (edits.length === 0) return false;
  const present = new Map((await port.table()).map(({ key, config }) => [formatKey(key), config.scheduler]));
  return edits.some(({ service, config }) => {
    const scheduler = present.get(formatKey(service));
    return scheduler !== undefined && scheduler !== config.scheduler;
  });
}
