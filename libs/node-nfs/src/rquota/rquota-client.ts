import { RpcError } from '../errors.js';
import { PORTS, PROGRAMS } from '../programs.js';
import { type Caller, callProcedure } from '../rpc/client.js';
import { RpcConnection } from '../rpc/connection.js';
import { portOf } from '../v3/portmap.js';
import type { XdrReader } from '../xdr/reader.js';
import { XdrWriter } from '../xdr/writer.js';

const VERSION = 1;
/** rquota.x defines the first. The second is an extension of Linux's rpc.rquotad. */
const PROCEDURES = { getQuota: 1, setQuota: 3 } as const;
const STATUS = { ok: 1, noQuota: 2 } as const;
/** The command that changes a user's limits and leaves the usage alone. */
const SET_USER_LIMITS = 0x07_00_00;
const TIMEOUT_MS = 10_000;

/** Hard limits. 0 means no limit. */
interface QuotaLimits {
  readonly limitKib: number;
  readonly limitFiles: number;
}

export interface UserQuota extends QuotaLimits {
  readonly usedKib: number;
  readonly usedFiles: number;
}

const asRoot = (connection: RpcConnection): Caller => ({
  connection,
  credentials: { flavour: 'sys', uid: 0, gid: 0 },
  remainingMs: () => TIMEOUT_MS,
});

/** Reads and sets user quotas through rpc.rquotad(8). Paths are those on the server itself, not those of its exports. */
export class RquotaClient {
  /** The protocol has 32 bits for each limit. */
  static readonly LIMIT_MAX = 2 ** 32 - 1;

  private constructor(private readonly caller: Caller) {}

  /** Needs root, because the server accepts changes only from a port below 1024. */
  static async connect(host: string): Promise<RquotaClient> {
    const portmapper = await RpcConnection.open({ host, port: PORTS.portmap }, { timeoutMs: TIMEOUT_MS });
    const port = await portOf(asRoot(portmapper), PROGRAMS.rquota, VERSION).finally(() => portmapper.close());
    if (port === null) throw new RpcError('PROG_UNAVAIL', `${host} has no quota service for TCP`);
    return new RquotaClient(
      asRoot(await RpcConnection.open({ host, port }, { timeoutMs: TIMEOUT_MS, fromLowPort: true })),
    );
  }

  /** Returns null if the path does not exist, or its file system has no active user quotas. */
  async readQuota(path: string, uid: number): Promise<UserQuota | null> {
    const answer = await this.call(PROCEDURES.getQuota, new XdrWriter().text(path).uint32(uid));
    if (answer === null) return null;
    const [blockKib, isActive] = [answer.uint32() / 1024, answer.boolean()];
    const [limitBlocks, , usedBlocks] = [answer.uint32(), answer.uint32(), answer.uint32()];
    const [limitFiles, , usedFiles] = [answer.uint32(), answer.uint32(), answer.uint32()];
    return isActive
      ? { limitKib: limitBlocks * blockKib, usedKib: usedBlocks * blockKib, limitFiles, usedFiles }
      : null;
  }

  /** Also removes the soft limits. Read the quota afterwards, because the server's answer does not contain it. */
  async setLimits(path: string, uid: number, { limitKib, limitFiles }: QuotaLimits): Promise<void> {
    const args = new XdrWriter().uint32(SET_USER_LIMITS).text(path).uint32(uid);
    await this.call(PROCEDURES.setQuota, args.uint32(limitKib, 0, 0, limitFiles, 0, 0, 0, 0));
  }

  close(): void {
    this.caller.connection.close();
  }

  private async call(procedure: number, args: XdrWriter): Promise<XdrReader | null> {
    const answer = await callProcedure(this.caller, [PROGRAMS.rquota, VERSION, procedure], args.bytes());
    const status = answer.uint32();
    if (status === STATUS.ok) return answer;
    if (status === STATUS.noQuota) return null;
    throw new RpcError('AUTH_FAILED', 'the server denied the permission');
  }
}
