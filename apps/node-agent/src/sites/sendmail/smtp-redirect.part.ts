import { z } from 'zod';
import { type DocumentSections, type MachineState, MAIL_PORTS } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { type CommandRunner, hasKernelIpv6 } from '#libs/host';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import { NftTable } from '../../shared/nft-table.js';
import type { StateDirectory } from '../../shared/state-directory.js';

/** Where the mail submitter listens on the loopback addresses. No site can listen on a port below 1024. */
export const SUBMITTER_PORT = 589;
/** The routing table that delivers every address locally, and the priority of the rules that lead to it. */
const [TABLE, PRIORITY] = ['7425', '25'];
/** Distinguishes the packets of sites from those of other users, on their way through the loopback device. */
const MARK = '0x64690019';
const LOOPBACKS = { '-4': '127.0.0.1', '-6': '::1' } as const;
/** The exit status of ip(8) for a routing table that does not exist. */
const NO_SUCH_TABLE = 2;
const CHECK_MS = 30_000;

const listedRules = z.array(
  z.object({ table: z.string().optional(), uid_start: z.int().optional(), uid_end: z.int().optional() }),
);

/** Lists the ranges of all uids that sites can have, without those of the exempt sites and of Postfix. */
function listUidRanges({ sites, mail }: DocumentSections): string[] {
  if (sites === undefined || sites.served.length === 0) return [];
  const exempt = sites.served.flatMap(({ uid, allowsDirectSmtp }) => (allowsDirectSmtp === true ? [uid] : []));
  if (mail !== undefined) exempt.push(mail.queueUid);
  const bounds = [SITE_UIDS.first - 1, ...exempt.toSorted((one, other) => one - other), SITE_UIDS.last + 1];
  return bounds.flatMap((bound, index) => {
    const next = bounds[index + 1] ?? bound;
    return next - bound > 1 ? [`${bound + 1}-${next - 1}`] : [];
  });
}

/** A connection that does not reach the submitter is refused, so a lost routing rule opens nothing. */
function renderChains(ranges: readonly string[], canRedirect: boolean): string {
  const marked = `iif lo meta mark ${MARK} tcp dport ${MAIL_PORTS.smtp}`;
  const redirects = [
    `${marked} meta nfproto ipv4 tproxy ip to 127.0.0.1:${SUBMITTER_PORT} meta mark set 0 accept`,
    ...(hasKernelIpv6()
      ? [`${marked} meta nfproto ipv6 tproxy ip6 to [::1]:${SUBMITTER_PORT} meta mark set 0 accept`]
      : []),
  ];
  return `
  chain from_site {
    oif != lo reject with tcp reset
    meta mark set ${MARK}
  }
  chain output {
    type filter hook output priority filter
    tcp dport ${MAIL_PORTS.smtp} meta skuid { ${ranges.join(', ')} } goto from_site
  }
  chain prerouting {
    type filter hook prerouting priority mangle
    ${canRedirect ? redirects.join('\n    ') : ''}
  }
  chain input {
    type filter hook input priority filter
    ${marked} reject with tcp reset
  }`;
}

/**
 * Leads the sites' connections to port 25 of any address to the mail submitter, which applies their limits. NAT would
 * turn connection tracking on for the whole node, so routing rules keep the packets here, and TPROXY hands them over.
 */
export class SmtpRedirectPart implements MachinePart {
  readonly id = 'site-smtp';
  readonly name = 'redirect of port 25';
  private readonly table: NftTable;
  private checked: { readonly atMs: number; readonly result: PartResult } | null = null;

  constructor(
    private readonly commands: CommandRunner,
    directory: StateDirectory,
    private readonly clock: Clock,
  ) {
    this.table = new NftTable('inet directorate_smtp', 'site-smtp', commands, directory);
  }

  async reconcile(document: Pick<MachineState, 'agentVersion' | 'sections'> | null): Promise<PartResult> {
    // A document that release 0.4 has sent or stored does not say which sites are exempt, so all of them keep port 25.
    const ranges = document?.agentVersion === undefined ? [] : listUidRanges(document.sections ?? {});
    const [aim, nowMs] = [ranges.join(' '), this.clock.monotonicMs()];
    if (this.checked?.result.aim === aim && nowMs - this.checked.atMs < CHECK_MS) return this.checked.result;
    const result = await (ranges.length === 0 ? this.remove() : this.keep(ranges)).then(
      (steps): PartResult => ({ aim, steps, failures: [] }),
      (error: unknown): PartResult => {
        const message = `The sites' connections to port 25 cannot be redirected: ${messageOf(error)}`;
        return { aim, steps: [], failures: [{ subject: this.name, message, concerns: [] }] };
      },
    );
    this.checked = { atMs: nowMs, result: { ...result, steps: [] } };
    return result;
  }

  private async keep(ranges: readonly string[]): Promise<string[]> {
    const steps = await this.table.keep(renderChains(ranges, true)).catch(async (error: unknown) => {
      // A kernel without TPROXY must still keep the port closed.
      await this.table.keep(renderChains(ranges, false));
      throw error;
    });
    return [...steps, ...(await this.keepRouting(ranges))];
  }

  private async remove(): Promise<string[]> {
    if (!(await this.table.mayExist())) return [];
    return [...(await this.keepRouting([])), ...(await this.table.remove())];
  }

  private async keepRouting(ranges: readonly string[]): Promise<string[]> {
    const steps: string[] = [];
    for (const family of hasKernelIpv6() ? (['-4', '-6'] as const) : (['-4'] as const)) {
      const ip = async (line: string, expectedExitCodes = [0]): Promise<string> =>
        (await this.commands.run({ program: 'ip', args: [family, ...line.split(' ')], expectedExitCodes })).stdout;
      // IPv6 can be switched off on a kernel that has it.
      const wanted = (await ip('address show dev lo')) === '' ? [] : ranges;
      const present = listedRules
        .parse(JSON.parse(await ip('-j rule show')))
        .flatMap((rule) => (rule.table === TABLE ? [`${rule.uid_start}-${rule.uid_end}`] : []));
      const hasRoute = (await ip(`route show table ${TABLE}`, [0, NO_SUCH_TABLE])) !== '';
      const route = `local default dev lo table ${TABLE}`;
      const ruleFor = (range: string): string =>
        `priority ${PRIORITY} uidrange ${range} ipproto 6 dport ${MAIL_PORTS.smtp} table ${TABLE}`;
      const changes = [
        ...(wanted.length > 0 && !hasRoute ? [`route add ${route} src ${LOOPBACKS[family]}`] : []),
        ...wanted.filter((range) => !present.includes(range)).map((range) => `rule add ${ruleFor(range)}`),
        ...present.filter((range) => !wanted.includes(range)).map((range) => `rule delete ${ruleFor(range)}`),
        ...(wanted.length === 0 && hasRoute ? [`route delete ${route}`] : []),
      ];
      for (const change of changes) await ip(change);
      steps.push(...changes.map((change) => `ip ${family} ${change}`));
    }
    return steps;
  }
}
