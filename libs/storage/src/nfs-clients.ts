/** A client of the NFS server, as the kernel describes it. */
export interface NfsClient {
  /** The bytes by which the client identifies itself, one character each. They contain its host name at mount time. */
  readonly name: string;
  readonly address: string;
  /** For how long the client has not renewed its lease. Kernels before 5.19 do not say, and expire silent clients. */
  readonly silentSeconds: number;
}

/** Parses a file `/proc/fs/nfsd/clients/…/info`. Returns null unless the server has confirmed the client. */
export function parseNfsClient(info: string): NfsClient | null {
  const name = /^name: "(.*)"$/m.exec(info)?.[1];
  const address = /^address: "\[?(.+?)\]?:\d+"$/m.exec(info)?.[1];
  if (name === undefined || address === undefined || /^status: unconfirmed$/m.test(info)) return null;
  return {
    name: name.replaceAll(/\\x([\da-f]{2})/g, (_escape, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16))),
    address,
    silentSeconds: Number(/^seconds from last renew: (\d+)$/m.exec(info)?.[1] ?? 0),
  };
}
