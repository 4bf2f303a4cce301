import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chown, mkdir, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ServedSite, ServedUploadAccount } from '#libs/contracts';
import { canOfferShells, type Client, type Outcome, ShellRig } from '../../testing/shell-rig.js';
import { CONNECTIONS_PER_SITE } from './shell-files.js';

const run = promisify(execFile);
const PATIENTLY = { timeout: 60_000 };

describe.runIf(canOfferShells)('the shells of sites, with OpenSSH and real clients', { timeout: 180_000 }, () => {
  let rig: ShellRig;
  let shop: ServedSite;
  let blog: ServedSite;
  let ada: ServedUploadAccount;
  let bob: ServedUploadAccount;
  const inShop = (name: string): string => `${rig.web.homeOf(shop)}/${name}`;
  const asAda = (): string[] => rig.optionsFor('ada-ed25519');
  const local = (program: string, ...args: string[]): Promise<Outcome> => rig.start(program, args, '').ended;
  const ssh = (command: string, login = 'shop.ada', key = 'ada-ed25519'): Promise<Outcome> =>
    local('ssh', ...rig.optionsFor(key), `${login}@cluster`, command);
  const countSleepers = async ({ uid }: ServedSite): Promise<number> =>
    (await run('ps', ['-eo', 'uid=,stat=,comm='])).stdout.match(new RegExp(`^ *${uid} +[^Z]\\S* +sleep$`, 'gm'))
      ?.length ?? 0;

  /** Opens a session whose command ignores every signal that it can. */
  async function openSession(login = 'shop.ada', key = 'ada-ed25519'): Promise<Client> {
    const command = 'trap "" HUP TERM; setsid sleep 900 & echo ready; cat';
    const client = rig.start('ssh', [...rig.optionsFor(key), `${login}@cluster`, command]);
    await expect.poll(() => client.output(), PATIENTLY).toContain('ready');
    return client;
  }

  async function expectOpen(client: Client): Promise<void> {
    const word = randomBytes(8).toString('hex');
    client.stdin.write(`${word}\n`);
    await expect.poll(() => client.output(), PATIENTLY).toContain(word);
  }

  async function writeAsShop(name: string, text: string): Promise<void> {
    await writeFile(inShop(name), text);
    await chown(inShop(name), shop.uid, shop.uid);
  }

  beforeAll(async () => {
    rig = await ShellRig.create();
    [ada, bob] = [await rig.createAccount('ada', ['ed25519', 'ecdsa', 'rsa']), await rig.createAccount('bob')];
    const create = async (user: string, uid: number, uploadAccounts: ServedUploadAccount[]): Promise<ServedSite> => {
      const site = await rig.web.createSite(user, uid, { 'index.html': `page of ${user}` });
      await chown(`${rig.web.homeOf(site)}/html`, uid, uid);
      return { ...site, allowsShell: true, uploadAccounts };
    };
    [shop, blog] = [await create('shop', 61_951, [ada, bob]), await create('blog', 61_952, [bob])];
  }, 120_000);

  beforeEach(() => rig.serve(shop, blog), 120_000);

  afterEach(async () => {
    rig.killClients();
    rig.sandboxObstacle = undefined;
    await rm(inShop('.bashrc'), { force: true });
    await expect.poll(() => countSleepers(shop), PATIENTLY).toBe(0);
  }, 120_000);

  afterAll(() => rig.close(), 120_000);

  it("runs a command as the site's user in its sandbox, and returns its output and status", async () => {
    expect(rig.part.observe()).toEqual([{ protocol: 'ssh', fault: null }]);
    const outcome = await ssh('id -u; pwd; cat html/index.html; echo "$LANG" é >&2; exit 7');
    const home = `${rig.web.places.www}/shop`;
    expect(outcome).toEqual({ status: 7, stdout: `${shop.uid}\n${home}\npage of shop`, stderr: 'C.UTF-8 é\n' });
    const view = await ssh(`ls ${rig.web.places.www}; cat /etc/passwd; ps -eo user,args; ls ${rig.path('shell')}`);
    expect(view.stdout).toContain('shop');
    expect(view.stdout).not.toMatch(/blog|sshd|keys/);
    expect((await ssh('ls /etc/php/*/cli/php.ini /etc/ssl/certs/ca-certificates.crt')).status).toBe(0);
    expect(await readFile(rig.path('shell-state/logins.log'), 'utf8')).toContain('shop.ada from 127.0.0.1');
  });

  it('accepts each type of key, and only for its own account', async () => {
    for (const key of ['ada-ecdsa', 'ada-rsa']) expect((await ssh('true', 'shop.ada', key)).status).toBe(0);
    for (const login of ['shop.bob', 'blog.ada', 'shop', 'root', 'sshd'])
      expect((await ssh('true', login)).stderr).toContain('Permission denied (publickey)');
  });

  it('gives a terminal with job control, in which Ctrl-C ends only the running program', async () => {
    const client = rig.start('ssh', [...asAda(), '-tt', 'shop.ada@cluster']);
    const type = (text: string): void => void client.stdin.write(text);
    await expect.poll(() => client.output(), PATIENTLY).toMatch(/\$ $/);
    type('sleep 900\n');
    await expect.poll(() => countSleepers(shop), PATIENTLY).toBe(1);
    type('\u0003');
    await expect.poll(() => countSleepers(shop), PATIENTLY).toBe(0);
    type('[[ $- = *m* ]] && shopt -q login_shell && echo "$TERM" $((6 * 7)) >/dev/tty; exit 3\n');
    const { status, stdout } = await client.ended;
    expect(stdout).toContain('xterm 42');
    expect(stdout).not.toMatch(/no job control|I have no name/);
    expect(status).toBe(3);
  });

  it("puts the session and its sshd into the site's cgroups, as the site's user", async () => {
    await openSession();
    const files = rig.web.part.cgroupFilesOf('shop');
    expect(files).not.toEqual([]);
    for (const file of files) {
      const pids = (await readFile(file, 'utf8')).trim().split('\n').join();
      const lines = (await run('ps', ['-o', 'uid=,comm=', '-p', pids])).stdout.trim().split(/\s*\n\s*/);
      expect(lines).toContain(`${shop.uid} sleep`);
      // Root's process is the privileged monitor of the connection.
      expect(lines.filter((line) => line.startsWith('0 '))).toEqual([expect.stringMatching(/^0 sshd/)]);
    }
  });

  it('copies files with rsync, scp and sftp, which the site then serves', async () => {
    await mkdir(rig.path('client/tree/ü x'), { recursive: true });
    const text = randomBytes(1_000_000).toString('base64');
    await writeFile(rig.path('client/tree/ü x/a.txt'), text);
    const rsync = await local('rsync', '-a', '-e', `ssh ${asAda().join(' ')}`, 'tree/', 'shop.ada@cluster:html/rsync/');
    expect(rsync).toEqual({ status: 0, stdout: '', stderr: '' });
    expect((await local('scp', ...asAda(), '-O', '-r', 'tree', 'shop.ada@cluster:html/legacy')).stderr).toBe('');
    // Such a file is the usual cause of "Received message too long".
    await writeAsShop('.bashrc', 'echo Welcome\n');
    expect((await local('scp', ...asAda(), '-r', 'tree', 'shop.ada@cluster:html/scp')).stderr).toBe('');
    const sftp = rig.start('sftp', [...asAda(), '-b', '-', 'shop.ada@cluster'], 'put -r tree html/sftp\n');
    expect((await sftp.ended).status).toBe(0);
    for (const name of ['rsync', 'legacy', 'scp', 'sftp']) {
      expect((await rig.web.get(shop, encodeURI(`/${name}/ü x/a.txt`))).body === text, name).toBe(true);
      expect((await stat(inShop(`html/${name}/ü x/a.txt`))).uid).toBe(shop.uid);
    }
  });

  it('deploys with git push and a hook that runs Composer', async () => {
    const project = {
      repositories: [{ type: 'path', url: 'greeter', options: { symlink: false } }, { 'packagist.org': false }],
      require: { 'shop/greeter': '1.0.0' },
    };
    await mkdir(rig.path('client/app/greeter'), { recursive: true });
    for (const [name, text] of Object.entries({
      'composer.json': JSON.stringify(project),
      'index.php': '<?php require __DIR__ . "/vendor/autoload.php"; echo greet();',
      'greeter/composer.json': JSON.stringify({
        name: 'shop/greeter',
        version: '1.0.0',
        autoload: { files: ['f.php'] },
      }),
      'greeter/f.php': '<?php function greet() { return "deployed"; }',
    }))
      await writeFile(rig.path(`client/app/${name}`), text);
    const hook =
      'git --work-tree="$HOME/html/app" checkout -f main && cd ~/html/app && unset GIT_DIR && composer install';
    const setup = `mkdir html/app && git init -q --bare app.git && cd app.git/hooks &&
      printf '#!/bin/sh\\n%s\\n' '${hook}' >post-receive && chmod +x post-receive`;
    expect((await ssh(setup)).status).toBe(0);
    const settings = [`core.sshCommand=ssh ${asAda().join(' ')}`, 'user.name=Ada', 'user.email=ada@shop.example'];
    const git = (...args: string[]): Promise<Outcome> =>
      local('git', '-C', 'app', ...settings.flatMap((one) => ['-c', one]), ...args);
    for (const args of ['init -b main', 'add .', 'commit -m first'])
      expect((await git(...args.split(' '))).status).toBe(0);
    expect((await git('push', 'shop.ada@cluster:app.git', 'main')).stderr).toContain('Installing shop/greeter');
    expect((await rig.web.get(shop, '/app/index.php')).body).toBe('deployed');
    expect((await git('clone', 'ssh://shop.ada@cluster/~/app.git', '../copy')).status).toBe(0);
    expect(existsSync(rig.path('client/copy/index.php'))).toBe(true);
  });

  it("uses none of the site's files and none of the client's variables outside of the sandbox", async () => {
    const trace = `ls -d ${rig.path('shell')} >>trace 2>/dev/null || echo inside >>trace\n`;
    await mkdir(inShop('.ssh'), { recursive: true });
    for (const name of ['.bashrc', '.ssh/rc']) await writeAsShop(name, trace);
    await writeAsShop('.ssh/environment', 'FROM_FILE=1\n');
    await writeAsShop('.ssh/authorized_keys', await readFile(rig.path('client/bob-ed25519.pub'), 'utf8'));
    const sent = ['-o', 'SetEnv=PERL5OPT=-w LC_ALL=xx_XX'];
    const { stdout, stderr } = await local('ssh', ...asAda(), ...sent, 'shop.ada@cluster', 'env');
    expect([stdout.match(/PERL5OPT|xx_XX|FROM_FILE/), stderr]).toEqual([null, '']);
    expect(await readFile(inShop('trace'), 'utf8')).toBe('inside\n');
    expect((await ssh('true', 'shop.ada', 'bob-ed25519')).stderr).toContain('Permission denied');
  });

  it('forwards nothing', async () => {
    const toWeb = await local('ssh', ...asAda(), '-W', `127.0.0.1:${rig.web.httpPort}`, 'shop.ada@cluster');
    expect(toWeb.stderr).toContain('administratively prohibited');
    for (const listener of ['0', inShop('forwarded.sock')]) {
      const options = ['-o', 'ExitOnForwardFailure=yes', '-R', `${listener}:127.0.0.1:${rig.web.httpPort}`];
      const { stderr } = await local('ssh', ...asAda(), ...options, 'shop.ada@cluster', 'true');
      expect(stderr).toContain('remote port forwarding failed');
    }
    const withAgent = await local('ssh-agent', 'ssh', ...asAda(), '-A', 'shop.ada@cluster', 'echo "[$SSH_AUTH_SOCK]"');
    expect(withAgent.stdout).toBe('[]\n');
  });

  it('ends only the sessions of a removed key, even one removed while the agent was stopped', async () => {
    const [removed, ...kept] = [
      await openSession(),
      await openSession('shop.ada', 'ada-ecdsa'),
      await openSession('shop.bob', 'bob-ed25519'),
    ];
    await rig.restartAgent();
    await rig.serve({ ...shop, uploadAccounts: [{ ...ada, publicKeys: ada.publicKeys.slice(1) }, bob] }, blog);
    expect((await removed.ended).status).toBe(255);
    for (const client of kept) await expectOpen(client);
    await expect.poll(() => countSleepers(shop), PATIENTLY).toBe(2);
    expect((await ssh('true')).stderr).toContain('Permission denied');
  });

  it.for<[string, Partial<ServedSite>]>([
    ['its account is deleted', { uploadAccounts: [] }],
    ['the shell is switched off', { allowsShell: false }],
    ['the site is suspended', { state: 'suspended' }],
    ['the site is paused for a move', { state: 'paused' }],
  ])('ends a session and refuses new ones when %s', async ([, change]) => {
    const [session, neighbour] = [await openSession(), await openSession('blog.bob', 'bob-ed25519')];
    await rig.serve({ ...shop, ...change }, blog);
    expect((await session.ended).status).toBe(255);
    await expect.poll(() => countSleepers(shop), PATIENTLY).toBe(0);
    expect((await ssh('true')).stderr).toContain('Permission denied');
    await expectOpen(neighbour);
  });

  it('limits the connections of one site, and still admits the others', async () => {
    const sessions: Client[] = [];
    while (sessions.length < CONNECTIONS_PER_SITE) sessions.push(await openSession());
    expect((await ssh('true', 'shop.bob', 'bob-ed25519')).stderr).toContain('already has 20 SSH connections');
    expect((await ssh('true', 'blog.bob', 'bob-ed25519')).status).toBe(0);
    sessions[0]?.kill();
    await expect.poll(async () => (await ssh('true')).status, PATIENTLY).toBe(0);
  });

  it("holds on to no other site's store", async () => {
    const other = rig.path('stores/other');
    await mkdir(other);
    await run('mount', ['-t', 'tmpfs', 'tmpfs', other]);
    try {
      await openSession();
      await rig.reconcile();
      const [record = ''] = await readdir(rig.path('shell/sessions'));
      const mounts = await readFile(`/proc/${/\.(\d+)-/.exec(record)?.[1] ?? ''}/mountinfo`, 'utf8');
      expect(mounts).not.toContain(other);
      expect(mounts).toContain(rig.path('shell/node-etc'));
    } finally {
      await run('umount', [other]);
    }
  });

  it('keeps its sessions when sshd is restarted after an update', async () => {
    const session = await openSession();
    const [program] = await rig.part.programs();
    expect(await program?.restartIfHarmless()).toBe('restarted');
    await rig.serve(shop, blog);
    await expectOpen(session);
    expect((await ssh('true')).status).toBe(0);
  });

  it('offers no shell on a node that cannot sandbox, and says why', async () => {
    const session = await openSession();
    rig.sandboxObstacle = 'bubblewrap is not installed';
    await rig.reconcile();
    expect(rig.part.observe()).toEqual([
      { protocol: 'ssh', fault: 'The node cannot sandbox: bubblewrap is not installed' },
    ]);
    expect((await session.ended).status).toBe(255);
    expect(await rig.isListening()).toBe(false);
  });

  it('removes everything with the last shell, and names the missing package before the next', async () => {
    await rig.serve({ ...shop, allowsShell: false });
    expect([rig.part.observe(), await rig.isListening(), existsSync(rig.path('shell'))]).toEqual([[], false, false]);
    await rm(rig.path('usr'));
    await rig.serve(shop);
    expect(rig.part.observe()[0]?.fault).toContain('apt install openssh-server');
    expect(await rig.listWarnings()).toEqual([expect.stringContaining('apt install openssh-server')]);
    await symlink('/usr', rig.path('usr'));
    await rig.serve(shop);
    expect((await ssh('true')).status).toBe(0);
  });
});
