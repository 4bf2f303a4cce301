/** Program numbers as registered with IANA. */
export const PROGRAMS = { portmap: 100_000, nfs: 100_003, mount: 100_005, rquota: 100_011 } as const;
/** Ports that need no portmapper. */
export const PORTS = { portmap: 111, nfs: 2049 } as const;
