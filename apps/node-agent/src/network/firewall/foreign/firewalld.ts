import type { CommandRunner } from '#libs/host';
import { readOptional } from '../../../shared/read-optional.js';
import {
  containsNetwork,
  findRule,
  type Flow,
  type ForeignFirewall,
  type ForeignRule,
  formatRange,
  matchesDevice,
  toProtocolNumber,
} from './foreign-firewall.js';

/** The description of each service, by its name. */
type Services = ReadonlyMap<string, string>;

const readField = (block: string, name: string): string[] =>
  (new RegExp(`^ +${name}:(.*)`, 'm').exec(block)?.[1] ?? '').split(' ').filter(Boolean);
const nameOf = (zone: string): string => zone.split(/\s/, 1).join();

/** Zones and services list their ports and protocols in the same way. */
const listOpened = (block = ''): ForeignRule[] => [
  ...readField(block, 'ports').map((word) => ({
    accepts: true,
    ports: word.split('/')[0],
    protocol: word.split('/')[1],
  })),
  ...readField(block, 'protocols').map((protocol) => ({ accepts: true, protocol })),
];

/** A rule that depends on more than a flow says is skipped. */
function parseRichRule(line: string, services: Services): (ForeignRule & { priority: number })[] {
  const read = (key: string): string | undefined => new RegExp(` ${key}="([^"]*)"`).exec(line)?.[1];
  const keywords = line.replaceAll(/"[^"]*"/g, '');
  const action = / (accept|reject|drop)\b/.exec(keywords)?.[1];
  if (action === undefined || / (NOT|ipset|mac|icmp-type|source-port)\b/i.test(keywords)) return [];
  const service = read('service name');
  const traffic =
    service === undefined
      ? [{ protocol: read('protocol') ?? read('protocol value'), ports: read('port port') }]
      : listOpened(services.get(service));
  return traffic.map((one) => ({
    ...one,
    accepts: action === 'accept',
    priority: Number(read('priority') ?? 0),
    family: read('family'),
    source: read('source address'),
    destination: read('destination address'),
  }));
}

/** Lists the rules of one zone of `firewall-cmd --list-all-zones`, in the order in which they apply. */
export function parseZoneRules(zone: string, services: Services): ForeignRule[] {
  const plain = [zone, ...readField(zone, 'services').map((name) => services.get(name))].flatMap((one) =>
    listOpened(one),
  );
  const rich = (zone.match(/^\trule .*/gm) ?? []).flatMap((line) => parseRichRule(line, services));
  return [...plain.map((rule) => ({ ...rule, priority: 0 })), ...rich].sort(
    (one, other) => one.priority - other.priority || Number(one.accepts) - Number(other.accepts),
  );
}

function renderOption({ family, protocol, ports, source, destination }: Flow, isDenied: boolean): string {
  if (ports && !source && !destination && !isDenied) return `--add-port=${formatRange(ports, '-')}/${protocol}`;
  const parts = [
    isDenied && 'priority=-32768',
    `family=${family}`,
    source && `source address=${source}`,
    destination && `destination address=${destination}`,
    ports
      ? `port port=${formatRange(ports, '-')} protocol=${protocol}`
      : `protocol value=${toProtocolNumber(protocol)}`,
  ];
  return `--add-rich-rule='rule ${parts.filter(Boolean).join(' ')} accept'`;
}

/** Returns null unless firewalld is running. */
export async function readFirewalld(commands: CommandRunner): Promise<ForeignFirewall | null> {
  if ((await readOptional(commands, 'firewall-cmd', ['--state'])).trim() !== 'running') return null;
  const ask = async (option: string): Promise<string> =>
    (await commands.run({ program: 'firewall-cmd', args: [option] })).stdout;
  const defaultName = (await ask('--get-default-zone')).trim();
  const blocks = (await ask('--list-all-zones'))
    .split(/^(?=\S)/m)
    .filter((zone) => nameOf(zone) === defaultName || /^\S+ \(.*active/.test(zone));
  const names = blocks.flatMap((zone) => [
    ...readField(zone, 'services'),
    ...(zone.match(/(?<=service name=")[^"]+/g) ?? []),
  ]);
  const services = new Map<string, string>();
  for (const name of new Set(names)) services.set(name, await ask(`--info-service=${name}`));
  const zones = blocks.map((text) => ({ text, name: nameOf(text), rules: parseZoneRules(text, services) }));
  const findZone = ({ sender, family, device }: Flow) =>
    zones.find(({ text }) => readField(text, 'sources').some((one) => containsNetwork(one, sender, family))) ??
    zones.find(({ text }) => readField(text, 'interfaces').some((one) => matchesDevice(one, device))) ??
    zones.find(({ name }) => name === defaultName) ?? { text: '', name: defaultName, rules: [] };
  return {
    name: 'firewalld',
    accepts: (flow) => {
      const { rules, text } = findZone(flow);
      return findRule(rules, flow)?.accepts ?? readField(text, 'target').includes('ACCEPT');
    },
    listCommands: (flows) => [
      ...flows.map((flow) => {
        const { name, rules } = findZone(flow);
        return `firewall-cmd --permanent --zone=${name} ${renderOption(flow, findRule(rules, flow) !== undefined)}`;
      }),
      'firewall-cmd --reload',
    ],
  };
}
