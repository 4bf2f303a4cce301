/** Whether a host is an IPv4 or IPv6 address, in the format of `location.hostname`. */
export const isAddress = (host: string): boolean => host.startsWith('[') || /^\d+(\.\d+){3}$/.test(host);

/** Whether one of the DNS names of a certificate covers a host; `*` stands for one label (RFC 9525, section 6.3). */
export function coveredBy(names: readonly string[], host: string): boolean {
  const wanted = host.toLowerCase();
  const above = `*${wanted.slice(wanted.indexOf('.'))}`;
  return !isAddress(wanted) && names.some((name) => [wanted, above].includes(name.toLowerCase()));
}
