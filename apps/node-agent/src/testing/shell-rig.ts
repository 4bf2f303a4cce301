import { existsSync } from 'node:fs';
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import type { MachineState, ServedSite, ServedUploadAccount } from '#libs/contracts';
import { BackgroundProcesses, BY_FORK, SpawnRunner } from '#libs/host';
import { sandboxDirectoryOf } from '#libs/sites';
import { freePort } from '#libs/testing';
import { createHostKeys, type HostKey, keyBlobOf } from '#libs/uploads';
import { systemClock } from '../shared/clock.js';
import { until } from '../shared/until.js';
import { ShellPart } from '../sites/shell/shell.part.js';
import { documentOf } from './machine-rig.js';
import { listWarnings } from './warnings.js';
import { canServe, WebRig } from './web-rig.js';

export const canOfferShells = canServe && ['/usr/sbin/sshd', '/usr/bin/bwrap'].every((path) => existsSync(path));

export interface Outcome {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Client {
  readonly stdin: Writable;
  readonly ended: Promise<Outcome>;
  output(): string;
  kill(): void;
}

/** A node's real web servers and sshd on loopback ports, and OpenSSH's clients, to which the node is `cluster`. */
export class ShellRig {
  part: ShellPart;
  /** Overrides what the node has found out about its sandboxes. */
  sandboxObstacle: string | undefined;
  private document: MachineState = documentOf(0);
  private readonly clients: Client[] = [];

  private constructor(
    readonly web: WebRig,
    readonly port: number,
    private readonly hostKeys: readonly HostKey[],
  ) {
    this.part = this.createPart();
  }

  static async create(): Promise<ShellRig> {
    const rig = new ShellRig(await WebRig.create(), await freePort(), await createHostKeys());
    await mkdir(rig.path('client'));
    await symlink('/usr', rig.path('usr'));
    await writeFile(rig.path('client/known_hosts'), rig.hostKeys.map((key) => `cluster ${key.publicKey}\n`).join(''));
    const settings = [
      'HostName 127.0.0.1',
      `Port ${rig.port}`,
      'HostKeyAlias cluster',
      `UserKnownHostsFile ${rig.path('client/known_hosts')}`,
      'StrictHostKeyChecking yes',
      'IdentitiesOnly yes',
      'BatchMode yes',
    ];
    await writeFile(rig.path('client/config'), settings.join('\n'));
    await rig.part.load();
    return rig;
  }

  async close(): Promise<void> {
    this.killClients();
    await this.part.reconcile(null);
    await this.web.close();
  }

  path(name: string): string {
    return join(this.web.root, name);
  }

  /** Creates an account with a new key of each type. The keys are called `NAME-TYPE`. */
  async createAccount(name: string, types = ['ed25519']): Promise<ServedUploadAccount> {
    const publicKeys: string[] = [];
    for (const type of types) {
      const file = this.path(`client/${name}-${type}`);
      await new SpawnRunner().run({
        program: 'ssh-keygen',
        args: ['-q', '-t', type, '-N', '', '-f', file],
        timeoutMs: 120_000,
      });
      publicKeys.push(keyBlobOf(await readFile(`${file}.pub`, 'utf8')));
    }
    return { name, passwordHash: null, publicKeys, ftps: false };
  }

  /** Applies the sites in the agent's order, and waits until sshd listens if it runs. */
  async serve(...served: ServedSite[]): Promise<void> {
    const hostKeys = this.hostKeys.map(({ privateKey }) => ({ keyPem: privateKey }));
    const uploads = { hostKeys, ftps: null, hasShell: served.some(({ allowsShell }) => allowsShell === true) };
    this.document = documentOf(this.document.revision + 1, { sections: { sites: { served }, uploads } });
    await this.reconcile();
    await this.web.serve(...served);
    await this.reconcile();
    if (this.part.observe()[0]?.fault === null) await until(() => this.isListening(), 30, systemClock);
  }

  async reconcile(): Promise<void> {
    const [failure] = (await this.part.reconcile(this.document)).failures;
    if (failure !== undefined) throw new Error(failure.message);
  }

  listWarnings(): Promise<string[]> {
    return listWarnings(this.part, this.document);
  }

  async restartAgent(): Promise<void> {
    await this.web.restartAgent();
    this.part = this.createPart();
    await this.part.load();
  }

  async isListening(): Promise<boolean> {
    return (await this.web.port.holders([this.port])).length > 0;
  }

  /** The options with which ssh, scp and sftp reach the node. */
  optionsFor(key: string): string[] {
    return ['-F', this.path('client/config'), '-i', this.path(`client/${key}`)];
  }

  /** Starts a program in the client's directory. Without `input`, its standard input stays open. */
  start(program: string, args: readonly string[], input?: string): Client {
    const home = this.path('client');
    const child = BY_FORK.start('env', [
      `--chdir=${home}`,
      `HOME=${home}`,
      'TERM=xterm',
      'LC_ALL=C.UTF-8',
      program,
      ...args,
    ]);
    const texts = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => (texts[name] += text));
    child.stdin.on('error', () => undefined);
    if (input !== undefined) child.stdin.end(input);
    let hasEnded = false;
    const client: Client = {
      stdin: child.stdin,
      ended: child.ended.then(({ code }) => ({ status: code, ...texts })).finally(() => (hasEnded = true)),
      output: () => texts.stdout + texts.stderr,
      kill: () => {
        if (!hasEnded) child.signal('SIGKILL');
      },
    };
    this.clients.push(client);
    return client;
  }

  killClients(): void {
    for (const client of this.clients.splice(0)) client.kill();
  }

  private createPart(): ShellPart {
    return new ShellPart({
      state: this.path('shell-state'),
      run: this.path('shell'),
      sandboxes: sandboxDirectoryOf(this.web.places),
      loginLog: this.path('shell-state/logins.log'),
      stores: this.path('stores'),
      usr: this.path('usr'),
      port: this.port,
      findSandboxObstacle: () => this.sandboxObstacle ?? this.web.part.sandboxes.report().unsandboxedBecause,
      commands: new SpawnRunner(),
      host: this.web.port,
      processes: new BackgroundProcesses(null),
      clock: systemClock,
      random: () => 0,
      bootId: 'boot',
      onChange: () => undefined,
    });
  }
}
