import { type PortHolder, portHolders, type SitePort } from '#libs/host';
import type { Clock } from '../shared/clock.js';

/** Finding the holder of a port reads the open files of all processes. */
const CHECK_MS = 10_000;

/** Checks whether another program listens on the TCP port of a server that the agent is about to start. */
export class PortConflict {
  private known: { readonly message: string; readonly untilMs: number } | null = null;

  constructor(
    private readonly port: number,
    private readonly host: Pick<SitePort, 'holders'> | undefined,
    private readonly clock: Clock,
  ) {}

  /** Returns the program and how to stop it, or null if the port is free. */
  async find(): Promise<string | null> {
    const { clock } = this;
    if (this.known === null || this.known.untilMs <= clock.monotonicMs()) {
      const [holder] = await (this.host?.holders([this.port]) ?? portHolders(new Set([this.port])));
      this.known = holder === undefined ? null : { message: describe(holder), untilMs: clock.monotonicMs() + CHECK_MS };
    }
    return this.known?.message ?? null;
  }
}

function describe({ port, pid, program, unit }: PortHolder): string {
  const fix = unit === null ? `stop process ${pid}` : `systemctl disable --now ${unit}`;
  return `port ${port} is in use by ${program}. To free it: ${fix}`;
}
