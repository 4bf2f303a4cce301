import type { CommandRunner } from '#libs/host';
import { type Listener, readListeners } from './listeners.js';
import { readOptional } from '../../shared/read-optional.js';

const USUAL_PORT = 22;
const PORTS_MAX = 64;
const SERVERS = /^(sshd|dropbear)$/;

/** A site's program can call itself sshd, so only root's sockets count. */
const isCandidate = ({ protocol, isOfRoot }: Listener): boolean => protocol === 'tcp' && isOfRoot;

/** Finds the ports on which an SSH server listens, or will listen after its next start. */
export class SshPorts {
  private known: { readonly sockets: string; readonly ports: number[] } | null = null;

  constructor(private readonly commands: CommandRunner) {}

  /** Repeats the slow search only if root's listeners have changed. */
  async read(): Promise<number[]> {
    const sockets = (await readListeners(this.commands))
      .filter(isCandidate)
      .map(({ port }) => port)
      .join();
    if (this.known?.sockets !== sockets) this.known = { sockets, ports: await this.search() };
    return this.known.ports;
  }

  private async search(): Promise<number[]> {
    const [listeners, configured, activated] = await Promise.all([
      readListeners(this.commands, { withPrograms: true }),
      this.ask('sshd', ['-T'], /^listenaddress \S+:(\d+)/gm),
      this.ask('systemctl', ['show', '--property=Listen', 'ssh.socket', 'sshd.socket'], /:(\d+) \(Stream\)/g),
    ]);
    const running = listeners.filter((one) => isCandidate(one) && one.programs.some((name) => SERVERS.test(name)));
    const ports = new Set([USUAL_PORT, ...activated, ...configured, ...running.map(({ port }) => port)]);
    return [...ports].slice(0, PORTS_MAX).sort((one, other) => one - other);
  }

  private async ask(program: string, args: readonly string[], pattern: RegExp): Promise<number[]> {
    const output = await readOptional(this.commands, program, args);
    return [...output.matchAll(pattern)].map(([, port]) => Number(port));
  }
}
