import { DNS_PORT, type DocumentSections, MAIL_PORTS, type OpenPorts } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { renderSet } from '#libs/net';

const SITES = `meta skuid ${SITE_UIDS.first}-${SITE_UIDS.last}`;
const FAMILIES = [
  { family: 'ipv4', ip: 'ip' },
  { family: 'ipv6', ip: 'ip6' },
] as const;

export const openOnEveryAddress = (protocol: OpenPorts['protocol'], ports: readonly number[]): OpenPorts => ({
  protocol,
  ports: ports.map((port) => ({ from: port, to: port })),
  destinations: [],
});

/** Lists what sites need besides the public services: the node's resolver, the mail submitter and their databases. */
export const listNeededPorts = ({ databaseServers = [] }: DocumentSections): OpenPorts[] => [
  openOnEveryAddress('udp', [DNS_PORT]),
  openOnEveryAddress('tcp', [DNS_PORT, MAIL_PORTS.smtp, ...databaseServers.map(({ port }) => port)]),
];

function renderOpenings({ protocol, ports, destinations }: OpenPorts): string[] {
  if (ports.length === 0) return [];
  const accept = `${protocol} dport ${renderSet(ports.map(({ from, to }) => (from === to ? from : `${from}-${to}`)))} accept`;
  if (destinations.length === 0) return [accept];
  return destinations.map((address) => `${address.includes(':') ? 'ip6' : 'ip'} daddr ${address} ${accept}`);
}

/**
 * Renders rules that let a site reach only the open ports of its own node, and its own TCP listeners (ADR 0072).
 *
 * Only the answer to a SYN shows who owns a listener. So a site's SYN is remembered, and an answer from another user is
 * rejected, which the listener takes for the client's reset. The client repeats its SYN after a second, and is refused.
 */
export function renderLocalPortRules(open: readonly OpenPorts[]): string {
  const forFamilies = (render: (ip: string, family: string) => string): string =>
    FAMILIES.map(({ ip, family }) => render(ip, family)).join('\n    ');
  const asked = (ip: string): string => `${ip} saddr . tcp sport . ${ip} daddr . tcp dport`;
  const answered = (ip: string): string => `${ip} daddr . tcp dport . ${ip} saddr . tcp sport`;
  const declareSet = (name: string, family: string, more: string): string =>
    `set ${name} { type ${family}_addr . inet_service . ${family}_addr . inet_service${more}; flags dynamic, timeout; timeout 5s; size 262144; }`;
  return `
    ${forFamilies((ip, family) => declareSet(`asked_${ip}`, family, ''))}
    ${forFamilies((ip, family) => declareSet(`asker_${ip}`, family, ' . uid'))}
  chain open_ports {
    ${open.flatMap(renderOpenings).join('\n    ')}
  }
  chain syn_of_site {
    jump open_ports
    ${forFamilies((ip) => `${asked(ip)} . meta skuid @asker_${ip} goto refuse`)}
    ${forFamilies((ip) => `update @asked_${ip} { ${asked(ip)} } update @asker_${ip} { ${asked(ip)} . meta skuid } accept`)}
    goto refuse
  }
  chain local_syn {
    ${SITES} goto syn_of_site
    ${forFamilies((ip) => `delete @asked_${ip} { ${asked(ip)} }`)}
  }
  chain answer_to_site {
    ${forFamilies((ip) => `${answered(ip)} . meta skuid @asker_${ip} delete @asker_${ip} { ${answered(ip)} . meta skuid } delete @asked_${ip} { ${answered(ip)} } accept`)}
    goto refuse
  }
  chain local_answer {
    ${forFamilies((ip) => `${answered(ip)} @asked_${ip} goto answer_to_site`)}
  }
  chain local_datagram {
    jump open_ports
    goto refuse
  }
  chain local_output {
    type filter hook output priority mangle
    oif lo tcp flags & (syn | ack) == syn goto local_syn
    oif lo tcp flags & (syn | ack) == syn | ack goto local_answer
    meta l4proto udp ${SITES} fib daddr type { local, multicast, broadcast } goto local_datagram
  }`;
}
