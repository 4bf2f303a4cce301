import ipaddr from 'ipaddr.js';

/** Whether an address lies in a network; an IPv4 address that arrives over IPv6 counts as what it is, the local socket as nowhere. */
export function isWithin(address: string, network: string): boolean {
  if (!ipaddr.isValid(address)) return false;
  const one = ipaddr.process(address);
  const [base, length] = ipaddr.isValidCIDR(network)
    ? ipaddr.parseCIDR(network)
    : ([ipaddr.parse(network), null] as const);
  if (one.kind() !== base.kind()) return false;
  return one.match(base, length ?? (base.kind() === 'ipv4' ? 32 : 128));
}
