import { createHash } from 'node:crypto';
import { canonicalAddress, type PortRange, familyOf } from '#libs/domain';
import { z } from 'zod';
import type { GuardChain } from './loop-guard.js';

/** Packets to this port range and address get this firewall mark, unless they already have a mark. */
export interface PacketMark extends PortRange {
  readonly address: string;
  readonly mark: number;
}

/** The contents of the nftables table that marks packets. */
export interface MarkingTable {
  /** Each chain with its hook and the comments of its rules, as one line. */
  readonly chains: readonly string[];
  readonly marks: readonly PacketMark[];
}

export type MarkingStep =
  | {
      readonly kind: 'write-marks';
      readonly marks: readonly PacketMark[];
      readonly guard?: readonly GuardChain[];
      readonly reason: string;
    }
  | { readonly kind: 'remove-marks'; readonly reason: string };

export const MARKING_TABLE = 'directorate';
/** NF_IP_PRI_MANGLE runs before IPVS in LOCAL_IN, and in LOCAL_OUT for clients on the director itself. */
const MANGLE = -150;
const FAMILIES = [
  { family: 'ipv4', field: 'ip' },
  { family: 'ipv6', field: 'ip6' },
] as const;
/**
 * Each protocol has its own maps. If the protocol is part of the key, Debian 12's nft adds a byte swap to the rule, which
 * Linux 7.3 refuses. Single ports are kept apart from ranges, because the kernel can hash them, while the time to search
 * a map of ranges grows with its size.
 */
const MAPS = FAMILIES.flatMap(({ family, field }) =>
  (['tcp', 'udp', 'sctp'] as const).flatMap((protocol) => [
    { name: `${family}_${protocol}_ports`, family, field, protocol, hasRanges: false },
    { name: `${family}_${protocol}`, family, field, protocol, hasRanges: true },
  ]),
);
type FilledMap = (typeof MAPS)[number] & { readonly marks: readonly PacketMark[] };

/** Leaves out the empty maps, because every packet would have to be looked up in them. */
function fillMaps(all: readonly PacketMark[]): FilledMap[] {
  return MAPS.flatMap((map) => {
    const marks = all.filter(
      ({ address, protocol, from, to }) =>
        protocol === map.protocol && (from !== to) === map.hasRanges && familyOf(address) === map.family,
    );
    return marks.length === 0 ? [] : { ...map, marks };
  });
}

interface MarkingChain {
  readonly hook: string;
  readonly rules: readonly { readonly text: string; readonly comment: string }[];
}

/**
 * Every packet that IPVS forwards passes the output hook too. Only the node's own clients need a mark there, and only to
 * open a connection, because IPVS finds their later packets in its connection table.
 */
const SKIP_OPEN_CONNECTIONS = { text: 'tcp flags & (syn | ack) != syn accept', comment: 'skips open connections' };

function buildMarkingChains(maps: readonly FilledMap[]): MarkingChain[] {
  if (maps.length === 0) return [];
  const rules = maps.map(({ name, field, protocol }) => ({
    text: `meta l4proto ${protocol} meta mark 0 meta mark set ${field} daddr . th dport map @${name}`,
    comment: `marks ${name} packets of virtual services`,
  }));
  return [
    { hook: 'prerouting', rules },
    { hook: 'output', rules: [SKIP_OPEN_CONNECTIONS, ...rules] },
  ];
}

const chainText = (hook: string, type: string, priority: number, policy: string, rules: readonly string[]): string =>
  `${hook} ${type} ${priority} ${policy}: ${rules.join(', ')}`;

/** Rules are compared by their comments, so the comment of a guard's rule changes with its contents. */
const guardComment = (rule: string): string =>
  `loop guard ${createHash('sha256').update(rule).digest('hex').slice(0, 16)}`;

/** The chains of an unmodified table. */
export function listMarkingChains(marks: readonly PacketMark[], guard: readonly GuardChain[] = []): string[] {
  return [
    ...buildMarkingChains(fillMaps(marks)).map(({ hook, rules }) =>
      chainText(
        hook,
        'filter',
        MANGLE,
        'accept',
        rules.map(({ comment }) => comment),
      ),
    ),
    ...guard.map(({ name, base, rules }) =>
      base === undefined
        ? chainText(name, '', 0, '', rules.map(guardComment))
        : chainText(base.hook, 'filter', base.priority, 'accept', rules.map(guardComment)),
    ),
  ];
}

function renderGuardChain({ name, base, rules }: GuardChain): string {
  const head =
    base === undefined ? '' : `    type filter hook ${base.hook} priority ${base.priority}; policy accept;\n`;
  return `  chain ${name} {\n${head}${rules.map((rule) => `    ${rule} comment "${guardComment(rule)}"\n`).join('')}  }\n`;
}

const renderElement = ({ address, from, to, mark }: PacketMark): string =>
  `${canonicalAddress(address)} . ${from === to ? from : `${from}-${to}`} : ${mark}`;
const textOf = (mark: PacketMark): string => `${mark.protocol} ${renderElement(mark)}`;

/**
 * Plans either nothing or a rewrite of the whole table. The kernel applies it atomically, so no packet sees half of it.
 */
export function planPacketMarks(
  desired: readonly PacketMark[],
  observed: MarkingTable | null,
  guard: readonly GuardChain[] = [],
): MarkingStep[] {
  if (desired.length === 0 && guard.length === 0) {
    return observed === null ? [] : [{ kind: 'remove-marks', reason: 'no service needs marked packets' }];
  }
  const write = (reason: string): MarkingStep[] => [{ kind: 'write-marks', marks: desired, guard, reason }];
  if (observed === null) return write('the packet marking rules are missing');
  if (!isSameSet(desired.map(textOf), observed.marks.map(textOf)))
    return write('the set of packets to mark has changed');
  if (isSameSet(listMarkingChains(desired, guard), observed.chains)) return [];
  return write('the packet marking rules differ from the configuration');
}

function isSameSet(wanted: readonly string[], present: readonly string[]): boolean {
  const known = new Set(present);
  return known.size === present.length && known.size === wanted.length && wanted.every((one) => known.has(one));
}

/** Describes a step for logs and reports. */
export function describeMarkingStep(step: MarkingStep): string {
  const table = `nftables table inet ${MARKING_TABLE}`;
  if (step.kind === 'remove-marks') return `remove the ${table}: ${step.reason}`;
  const guard = (step.guard ?? []).length === 0 ? '' : ' and the loop guard';
  return `write the ${table} with ${step.marks.length} port ranges${guard}: ${step.reason}`;
}

/** Renders a step as input for `nft -f`, which the kernel applies atomically. */
export function renderMarkingStep(step: MarkingStep): string {
  // `delete` fails if the table is missing, while `add` accepts an existing table, so add it first.
  const away = `add table inet ${MARKING_TABLE}\ndelete table inet ${MARKING_TABLE}\n`;
  if (step.kind === 'remove-marks') return away;
  const filled = fillMaps(step.marks);
  const maps = filled.map(({ name, field, hasRanges, marks }) => {
    const flags = hasRanges ? '    flags interval\n' : '';
    const elements = `    elements = { ${marks.map(renderElement).join(', ')} }\n`;
    return `  map ${name} {\n    typeof ${field} daddr . th dport : meta mark\n${flags}${elements}  }\n`;
  });
  const chains = buildMarkingChains(filled).map(({ hook, rules }) => {
    const lines = rules.map(({ text, comment }) => `    ${text} comment "${comment}"\n`).join('');
    return `  chain ${hook} {\n    type filter hook ${hook} priority ${MANGLE}; policy accept;\n${lines}  }\n`;
  });
  chains.push(...(step.guard ?? []).map(renderGuardChain));
  return `${away}table inet ${MARKING_TABLE} {\n${maps.join('')}${chains.join('')}}\n`;
}

const portsJson = z.union([
  z.number().transform((port): [number, number] => [port, port]),
  z.object({ range: z.tuple([z.number(), z.number()]) }).transform(({ range }) => range),
]);
const elementJson = z.tuple([z.object({ concat: z.tuple([z.string(), portsJson]) }), z.number()]);
const listingJson = z.object({
  nftables: z.array(
    z.object({
      map: z.object({ name: z.string(), elem: z.array(z.unknown()).optional() }).optional(),
      chain: z
        .object({
          name: z.string(),
          type: z.string().optional(),
          hook: z.string().optional(),
          prio: z.number().optional(),
          policy: z.string().optional(),
        })
        .optional(),
      rule: z.object({ chain: z.string(), comment: z.string().optional() }).optional(),
    }),
  ),
});

/** Parses `nft -j list table inet directorate`. Anything that we did not write shows up as a difference. */
export function parseMarkingTable(text: string): MarkingTable {
  const { nftables } = listingJson.parse(JSON.parse(text));
  const rules = nftables.flatMap(({ rule }) => rule ?? []);
  return {
    chains: nftables.flatMap(({ chain }) => {
      if (chain === undefined) return [];
      const { name, type = '', hook = name, prio = 0, policy = '' } = chain;
      const own = rules
        .filter((rule) => rule.chain === name)
        .map(({ comment }) => comment ?? 'a rule of another program');
      return [chainText(hook, type, prio, policy, own)];
    }),
    marks: nftables.flatMap(({ map }) => map?.elem?.map((element) => markOf(element, map.name)) ?? []),
  };
}

function markOf(element: unknown, mapName: string): PacketMark {
  const protocol = MAPS.find(({ name }) => name === mapName)?.protocol;
  const parsed = elementJson.safeParse(element);
  // We never write such an element, so return a value that matches no desired mark.
  if (!parsed.success || protocol === undefined) return { address: '', protocol: 'tcp', from: 0, to: 0, mark: 0 };
  const [{ concat }, mark] = parsed.data;
  const [address, [from, to]] = concat;
  return { address, protocol, from, to, mark };
}
