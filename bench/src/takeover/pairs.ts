import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Lab, type LabProcess, type MachineSpec } from '../../../lab/src/index.js';
import type { Watched } from '../../../test/scenarios/programs/watcher.js';
import { eventually, expect, sleep } from '../../../lab/src/checks/expect.js';
import type { BenchPlace } from '../bench.js';

/**
 * The kinds of director pair. `ours` runs our agent. `same` runs keepalived alone with our advert settings, and
 * `defaults` runs keepalived with its default settings.
 */
export const KINDS = ['ours', 'same', 'defaults'] as const;
type Kind = (typeof KINDS)[number];

const LAB = 'dtko';
const PORT = '8080';
const BEAT_MS = '2';
const CLIENT = '10.89.0.1';
const hostOf = (kind: Kind, place: number): string => `10.89.0.${KINDS.indexOf(kind) + 1}${place}`;
const DIRECTORS = KINDS.flatMap((kind) =>
  [1, 2].map((place) => ({ kind, name: `${kind}-${place}`, own: hostOf(kind, place), other: hostOf(kind, 3 - place) })),
);
type Director = (typeof DIRECTORS)[number];

const plainText = ({ kind }: Director): string => `global_defs {
  router_id plain
  ${kind === 'same' ? 'vrrp_version 3' : ''}
}
vrrp_instance plain {
  interface eth0
  virtual_router_id ${KINDS.indexOf(kind)}
  ${kind === 'same' ? 'advert_int 0.1' : ''}
  virtual_ipaddress {
    ${hostOf(kind, 0)}/24
  }
}
`;

/**
 * One director pair of each kind and a client, in network namespaces on one bridge. The directors answer the client's
 * datagrams themselves.
 */
export class Pairs {
  private readonly programs = new Map<Director, LabProcess>();

  private constructor(
    readonly lab: Lab,
    private readonly place: BenchPlace,
  ) {}

  static async up(place: BenchPlace): Promise<Pairs> {
    const machines = DIRECTORS.map(({ name, own }): MachineSpec => ({
      name,
      placement: 'host',
      addresses: [`${own}/24`],
      defaultRouteVia: CLIENT,
    }));
    machines.push({ name: 'client', placement: 'host', addresses: [`${CLIENT}/24`] });
    return new Pairs(await Lab.up({ stateDir: join(place.stateDir, 'lab'), name: LAB, machines }), place);
  }

  async start(): Promise<void> {
    for (const director of DIRECTORS) {
      const { kind, name, own, other } = director;
      const [machine, dir] = [this.lab.machine(name), join(this.place.stateDir, name)];
      await rm(dir, { recursive: true, force: true });
      await mkdir(dir);
      if (kind !== 'ours') await writeFile(join(dir, 'conf'), plainText(director));
      const argv =
        kind === 'ours'
          ? [...this.program('bench/src/takeover/director'), dir, hostOf(kind, 0), own, other]
          : ['keepalived', '-nlGP', '-f', join(dir, 'conf'), '-p', join(dir, 'pid'), '-r', join(dir, 'vrrp')];
      this.programs.set(director, await machine.spawn(argv, { logFile: join(dir, 'log') }));
      await machine.spawn([...this.program('test/scenarios/programs/responder'), name, PORT]);
    }
  }

  /** Waits until exactly one director of the pair has the address, and returns that director. */
  async carrier(kind: Kind): Promise<Director> {
    const { value } = await eventually(`one director of "${kind}" to have the address`, 30_000, async () => {
      const having: Director[] = [];
      for (const director of DIRECTORS.filter((one) => one.kind === kind)) {
        const { stdout } = await this.lab.machine(director.name).exec(['ip', '-o', 'addr']);
        if (stdout.includes(` ${hostOf(kind, 0)}/`)) having.push(director);
      }
      return having.length === 1 && having[0];
    });
    return value;
  }

  /**
   * Connects or disconnects directors at the bridge. Their links stay up, so they do not notice the cut and cannot
   * announce that they are leaving.
   */
  async plug(directors: readonly Director[], isIn: boolean): Promise<void> {
    const stdin = directors
      .map((one) => `link set m${DIRECTORS.indexOf(one)}n0 ${isIn ? 'master br0' : 'nomaster'}\n`)
      .join('');
    const { exitCode, stderr } = await this.lab
      .machine('client')
      .exec(['ip', '-n', `${LAB}-switch`, '-batch', '-'], { stdin });
    expect(exitCode === 0, stderr);
  }

  handOver(director: Director): void {
    const program = this.programs.get(director);
    if (program !== undefined) process.kill(program.pid, 'SIGHUP');
  }

  /** Records what the client sees of each address, from before `act` runs until `afterMs` after it. */
  async watch(kinds: readonly Kind[], afterMs: number, act: () => Promise<void> | void): Promise<Watched[]> {
    const lines: string[] = [];
    const argv = [...this.program('test/scenarios/programs/watcher'), PORT, ...kinds.map((kind) => hostOf(kind, 0))];
    const watcher = await this.lab
      .machine('client')
      .spawn(argv, { env: { BEAT_MS }, onLine: (line) => lines.push(line) });
    await eventually('all addresses to answer', 20_000, () => Promise.resolve(lines.length === kinds.length), 20);
    // Wait for a random time, so that the action can fall at any moment between two adverts.
    await sleep(Math.random() * 100);
    await act();
    await sleep(afterMs);
    await watcher.kill();
    const { value } = await eventually('what the client saw', 5000, () => Promise.resolve(lines[kinds.length]), 20);
    return JSON.parse(value) as Watched[];
  }

  private program(path: string): string[] {
    return [process.execPath, join(this.place.projectDir, 'dist', `${path}.js`)];
  }
}
