import { type CommandRunner, findUser, wrapCommand } from '#libs/host';

const CONTROL_SECONDS = 60;
/** Keeps a command line short. */
const ZONES_PER_CALL = 500;

/** Runs knotc(8) and keymgr(8) for the agent's own Knot. */
export class KnotTools {
  constructor(
    private readonly runner: CommandRunner,
    private readonly directory: string,
  ) {}

  isListening(): Promise<boolean> {
    return this.control(['status'], [0]).then(
      () => true,
      () => false,
    );
  }

  /** Loads the configuration again, and with it the zones that were added or whose files have changed. */
  async reload(): Promise<void> {
    await this.control(['reload'], [0]);
  }

  /** Returns the domains of the zones that failed to load. They keep their previous contents. */
  reloadZones(domains: readonly string[]): Promise<Set<string>> {
    return this.changeZones('zone-reload', domains);
  }

  /** Replaces all signatures, and raises each serial to the present time. Returns the domains that Knot refused. */
  signZones(domains: readonly string[]): Promise<Set<string>> {
    return this.changeZones('zone-sign', domains);
  }

  /** Returns the serials of those zones that are loaded. */
  async readSerials(domains: readonly string[]): Promise<Map<string, number>> {
    const serials = new Map<string, number>();
    for (const batch of inBatches(domains)) {
      const output = await this.control(['zone-status', ...batch, '+serial']);
      for (const [, domain = '', serial] of output.matchAll(/^\[(\S+)\.\] serial: (\d+)/gm))
        serials.set(domain, Number(serial));
    }
    return serials;
  }

  /** Returns the first fault that Knot finds in a zone's file, or null. */
  async checkZone(domain: string): Promise<string | null> {
    const args = ['--config', `${this.directory}/knot.conf`, 'zone-check', domain];
    const { stdout, stderr } = await this.runner.run({ program: 'knotc', args, expectedExitCodes: [0, 1] });
    return /^(?:error|warning): (?:\[\S+\] )?(.+)/m.exec(`${stdout}\n${stderr}`)?.[1] ?? null;
  }

  /** Makes the key in this file the zone's only key. Null only deletes the present keys. */
  async replaceKey(domain: string, pemFile: string | null): Promise<void> {
    const listed = await this.manageKeys([domain, 'list']);
    for (const [keyId] of listed.matchAll(/^[\da-f]{40}/gm)) await this.manageKeys([domain, 'delete', keyId]);
    if (pemFile === null) return;
    // A time in the past keeps the key in use when the node's clock is set back.
    const use = ['algorithm=ecdsap256sha256', 'ksk=yes', 'zsk=yes', 'publish=1', 'ready=1', 'active=1'];
    await this.manageKeys([domain, 'import-pem', pemFile, ...use]);
  }

  private async changeZones(action: string, domains: readonly string[]): Promise<Set<string>> {
    const refused = new Set<string>();
    for (const batch of inBatches(domains)) {
      const output = await this.control(['--blocking', action, ...batch]);
      for (const [, domain = ''] of output.matchAll(/^error: \[(\S+?)\.?\]/gm)) refused.add(domain);
    }
    return refused;
  }

  /** The errors of single zones are part of the output. Throws if knotc itself fails, such as when it cannot connect. */
  private async control(args: readonly string[], expectedExitCodes = [0, 1]): Promise<string> {
    const options = ['--socket', `${this.directory}/data/knot.sock`, '--timeout', String(CONTROL_SECONDS)];
    const timeoutMs = 2 * CONTROL_SECONDS * 1000;
    const command = { program: 'knotc', args: [...options, ...args], timeoutMs, expectedExitCodes };
    const { exitCode, stdout, stderr } = await this.runner.run(command);
    if (exitCode !== 0 && stderr !== '') throw new Error(`knotc: ${stderr.trim()}`);
    return stdout;
  }

  /** The key database must belong to Knot's user. */
  private async manageKeys(args: readonly string[]): Promise<string> {
    const command = { program: '/usr/sbin/keymgr', args: ['--dir', `${this.directory}/data/keys`, ...args] };
    return (await this.runner.run(wrapCommand(command, { user: await findUser('knot'), deathSignal: 'KILL' }))).stdout;
  }
}

function inBatches(domains: readonly string[]): string[][] {
  const count = Math.ceil(domains.length / ZONES_PER_CALL);
  return Array.from({ length: count }, (_, index) =>
    domains.slice(index * ZONES_PER_CALL, (index + 1) * ZONES_PER_CALL),
  );
}
