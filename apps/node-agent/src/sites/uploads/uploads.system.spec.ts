import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { chmod, chown, mkdir, mkdtemp, rename, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ulid } from 'ulid';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { MachineState, ServedSite, ServedUploadAccount, TransferProtocol, UploadsSection } from '#libs/contracts';
import { BackgroundProcesses, createLinuxHost, LinuxSites, listProftpdSessions, SpawnRunner } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { createHostKeys, hashPassword, keyBlobOf, readPublicKeys } from '#libs/uploads';
import { createSkippingClock } from '../../testing/skipping-clock.js';
import { listWarnings } from '../../testing/warnings.js';
import { isKilledWhenHung, survives } from '../../testing/hangs.js';
import { UploadsPart } from './uploads.part.js';

const run = promisify(execFile);
const UIDS = { shop: 61_941, blog: 61_942 } as const;
/** Like a virtual IP, this address is not in the server's configuration. */
const VIRTUAL_IP = '127.0.0.80';
const WEB_GROUP = 33;
const PASSWORD = 'ein Paßwort: $1 "x"';
const KEY_TYPES = { ed25519: [], rsa: ['-b', '2048'], ecdsa: [] } as const;
const MINUTE_MS = 60_000;

interface Client {
  readonly login?: string;
  readonly keys?: readonly string[];
  readonly password?: string;
  readonly from?: string;
  readonly options?: readonly string[];
}

const listen = (port = 0): Promise<Server> =>
  new Promise((resolve) => {
    const server = createServer().listen(port, '127.0.0.1', () => resolve(server));
  });

describe.runIf(process.getuid?.() === 0)('upload accounts, with ProFTPD and real clients', { timeout: 180_000 }, () => {
  let root: string;
  let part: UploadsPart;
  let ports: Record<TransferProtocol, number>;
  let hostKeys: { keyPem: string }[];
  let certificate: NonNullable<UploadsSection['ftps']>;
  let ada: ServedUploadAccount;
  let bob: ServedUploadAccount;
  let document: MachineState;
  const clock = createSkippingClock();
  const clients: ChildProcess[] = [];
  const path = (...names: string[]): string => join(root, ...names);
  const shop = (...names: string[]): string => path('stores/main/shop', ...names);
  const processes = new BackgroundProcesses(null);

  async function startAgent(): Promise<void> {
    part = new UploadsPart({
      state: path('state'),
      run: path('run'),
      stores: path('stores'),
      usr: path('usr'),
      ports,
      host: new LinuxSites(new SpawnRunner()),
      processes,
      clock,
      log: { warn: () => undefined },
      random: () => 0,
      bootId: 'boot',
      onChange: () => undefined,
    });
    await part.load();
  }

  async function reconcile(): Promise<void> {
    expect((await part.reconcile(document)).failures).toEqual([]);
  }

  async function apply(uploadAccounts: ServedUploadAccount[], change: Partial<ServedSite> = {}): Promise<void> {
    const site = {
      id: ulid(),
      user: 'shop',
      uid: UIDS.shop,
      store: 'main',
      domains: ['shop.test'],
      php: false,
      tls: null,
    };
    const served = [{ ...site, state: 'active', uploadAccounts, ...change }];
    const uploads = { hostKeys, ftps: uploadAccounts.some(({ ftps }) => ftps) ? certificate : null };
    document = { epoch: 1, revision: 1, sections: { sites: { served }, uploads } } as MachineState;
    await reconcile();
  }

  const isListening = async (protocol: TransferProtocol): Promise<boolean> =>
    (await run('ss', ['-Hltn', `sport = :${ports[protocol]}`])).stdout !== '';

  async function serve(...args: Parameters<typeof apply>): Promise<void> {
    await apply(...args);
    for (const { protocol } of part.report().uploadServers ?? [])
      if (protocol !== 'ssh') await expect.poll(() => isListening(protocol)).toBe(true);
  }

  /** Starts OpenSSH's client, which accepts only the cluster's host keys. */
  function connect({
    login = 'shop.ada',
    keys = ['ed25519'],
    password,
    from = '127.0.0.1',
    options = [],
  }: Client = {}) {
    // The first value of an option counts.
    const settings = [
      ...options,
      `UserKnownHostsFile=${path('known_hosts')}`,
      'StrictHostKeyChecking=yes',
      'HostKeyAlias=cluster',
      'UpdateHostKeys=yes',
      'IdentitiesOnly=yes',
      `BindAddress=${from}`,
      `NumberOfPasswordPrompts=${password === undefined ? 0 : 1}`,
      ...(keys.length === 0 ? ['PubkeyAuthentication=no'] : keys.map((key) => `IdentityFile=${path(key)}`)),
    ];
    const args = [
      '-F',
      'none',
      '-P',
      String(ports.sftp),
      ...settings.map((one) => `-o${one}`),
      `${login}@${VIRTUAL_IP}`,
    ];
    const env = { SSH_ASKPASS: path('askpass'), SSH_ASKPASS_REQUIRE: 'force', PASSWORD: password, LC_ALL: 'C.UTF-8' };
    const child = spawn('/usr/bin/sftp', args, { cwd: root, env });
    clients.push(child);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => (output += data.toString()));
    child.stdin.on('error', () => undefined);
    const closed = new Promise<string>((resolve) => child.once('close', () => resolve(output)));
    return {
      output: () => output,
      finish: (...commands: string[]): Promise<string> => {
        child.stdin.end(commands.map((command) => `${command}\n`).join(''));
        return closed;
      },
    };
  }

  const canLogIn = async (client?: Client): Promise<boolean> =>
    (await connect(client).finish()).includes('Connected to');

  /** Logs in, and returns a function that says whether the session still works. */
  async function openSession(client?: Client): Promise<() => Promise<boolean>> {
    const session = connect(client);
    await expect.poll(session.output).toContain('Connected to');
    return async () => (await session.finish('ls -1 /shop')).includes('/shop/html');
  }

  function serverProcess(): { pid: number; startTime: string } {
    const records = readFileSync(path('state/sftp/services.json'), 'utf8');
    return (JSON.parse(records) as { processes: { sftp: { pid: number; startTime: string } } }).processes.sftp;
  }

  const curl = (login: string, file: string, ...args: string[]): Promise<string> =>
    run('curl', [
      '-sS',
      '--noproxy',
      '*',
      '-u',
      `${login}:${PASSWORD}`,
      ...args,
      `ftp://${VIRTUAL_IP}:${ports.ftps}/${file}`,
    ]).then(
      ({ stdout }) => stdout,
      (error: unknown) => (error as { stderr: string }).stderr,
    );

  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), 'directorate-uploads-'));
    await chmod(root, 0o755);
    for (const [name, uid] of Object.entries(UIDS)) {
      const home = path('stores/main', name);
      await mkdir(join(home, 'html'), { recursive: true });
      await writeFile(join(home, 'html/config.php'), `password of ${name}`);
      await run('chown', ['-R', `${uid}:${uid}`, home]);
      await chown(home, uid, WEB_GROUP);
      await chmod(home, 0o710);
    }
    await chmod(path('stores/main'), 0o711);
    await writeFile(path('local file'), 'uploaded', { mode: 0o600 });
    await writeFile(path('askpass'), '#!/bin/sh\nprintf "%s\\n" "$PASSWORD"\n', { mode: 0o755 });

    const publicKeys: string[] = [];
    for (const [type, size] of Object.entries(KEY_TYPES)) {
      await run('ssh-keygen', ['-q', '-t', type, ...size, '-N', '', '-f', path(type)]);
      const read = readPublicKeys([(await run('ssh-keygen', ['-e', '-f', path(`${type}.pub`)])).stdout]);
      publicKeys.push(...('keys' in read ? read.keys.map(keyBlobOf) : []));
    }
    ada = { name: 'ada', passwordHash: null, publicKeys, ftps: false };
    bob = { name: 'bob', passwordHash: await hashPassword(PASSWORD), publicKeys: [], ftps: false };
    const created = await createHostKeys();
    hostKeys = created.map(({ privateKey }) => ({ keyPem: privateKey }));
    await writeFile(path('known_hosts'), created.map(({ publicKey }) => `cluster ${publicKey}\n`).join(''));
    certificate = await createSelfSigned({ commonName: 'FTPS', now: new Date(), days: 1 });

    const free = await Promise.all([listen(), listen()]);
    const [sftp = 0, ftps = 0] = free.map((server) => (server.address() as AddressInfo).port);
    ports = { sftp, ftps };
    for (const server of free) server.close();
    await startAgent();
  });

  afterEach(() => {
    for (const child of clients.splice(0)) child.kill();
  });

  afterAll(async () => {
    await part.reconcile(null);
    await rm(root, { recursive: true });
  });

  it('do not touch a node whose sites have none', async () => {
    expect(await part.reconcile({ epoch: 1, revision: 1 } as MachineState)).toMatchObject({ steps: [], failures: [] });
    expect([existsSync(path('state')), existsSync(path('run')), part.report()]).toEqual([false, false, {}]);
  });

  it('name a missing package and a taken port, and work as soon as that is fixed', async () => {
    await apply([ada]);
    expect(part.report().uploadServers?.[0]?.fault).toContain('apt install proftpd-core proftpd-mod-crypto');
    expect.soft(await listWarnings(part, document)).toEqual([expect.stringContaining('apt install proftpd-core')]);

    // As on a store that squashes root, the server cannot enter the directory of a site while it is root.
    const start = 'exec setpriv --bounding-set -dac_override,-dac_read_search /usr/sbin/proftpd "$@"';
    await mkdir(path('usr/sbin'), { recursive: true });
    await writeFile(path('usr/sbin/proftpd'), `#!/bin/sh\n${start}\n`, { mode: 0o755 });
    await symlink('/usr/lib', path('usr/lib'));
    const other = await listen(ports.sftp);
    await reconcile();
    expect(part.report().uploadServers?.[0]?.fault).toContain(`port ${ports.sftp} is in use by`);

    await promisify(other.close.bind(other))();
    clock.skip(MINUTE_MS);
    await serve([ada]);
    expect(part.report()).toEqual({ uploadServers: [{ protocol: 'sftp', fault: null }] });
    expect(await listWarnings(part, document)).toEqual([]);
    expect(await canLogIn()).toBe(true);
  });

  it('let in each type of key and the password, with either host key, and nobody else', async () => {
    await serve([ada, bob]);
    expect(await canLogIn({ keys: ['rsa'], options: ['HostKeyAlgorithms=rsa-sha2-512'] })).toBe(true);
    expect(await canLogIn({ keys: ['ecdsa'], options: ['HostKeyAlgorithms=ssh-ed25519'] })).toBe(true);
    expect(await canLogIn({ login: 'shop.bob', keys: Object.keys(KEY_TYPES), password: PASSWORD })).toBe(true);
    const refused: Client[] = [
      { login: 'shop.bob', password: 'not the password' },
      { keys: [], password: '!' },
      { keys: [], password: '' },
      { login: 'root' },
      { login: '../keys/shop.ada' },
    ];
    for (const client of refused) expect(await connect(client).finish()).toContain('Permission denied');
  });

  it("write files as the site's user, which nginx can read, and can resume an upload", async () => {
    await serve([ada]);
    await writeFile(shop('html/part'), 'upl');
    await chown(shop('html/part'), UIDS.shop, UIDS.shop);
    const output = await connect().finish(
      'pwd',
      'put "local file" html/größe.txt',
      'reput "local file" html/part',
      'mkdir lib',
      'rename html/part lib/whole',
      'chmod 600 lib/whole',
      'chown 0 lib/whole',
    );
    expect(output).toContain('Remote working directory: /shop\n');
    expect(statSync(shop('html/größe.txt'))).toMatchObject({ uid: UIDS.shop, gid: UIDS.shop, mode: 0o10_0644 });
    expect(statSync(shop('lib/whole'))).toMatchObject({ uid: UIDS.shop, mode: 0o10_0600 });
    expect(readFileSync(shop('lib/whole'), 'utf8')).toBe('uploaded');
    expect(readFileSync(path('state/sftp/transfers.log'), 'utf8')).toContain('shop.ada');
  });

  it('let an editor save a file with its times and mode, and rename it over the previous one', async () => {
    await serve([ada]);
    const output = await connect().finish(
      'put "local file" notes.txt',
      'put -p "local file" notes.txt.new',
      'rename notes.txt.new notes.txt',
    );
    expect(output).not.toMatch(/denied|failure|no such/i);
    expect([existsSync(shop('notes.txt.new')), readFileSync(shop('notes.txt'), 'utf8')]).toEqual([false, 'uploaded']);
  });

  it('keep no privilege of the server', async () => {
    await serve([ada]);
    await openSession();
    const session = (await listProftpdSessions(serverProcess())).findLast(({ login }) => login === 'shop.ada');
    const status = readFileSync(`/proc/${session?.pid ?? 0}/status`, 'utf8');
    expect(status).toMatch(new RegExp(`^Uid:(\t${UIDS.shop}){4}\nGid:(\t${UIDS.shop}){4}\n`, 'm'));
    expect(status).toMatch(new RegExp(`^Groups:\t(${UIDS.shop} )*\\s*$`, 'm'));
    expect(status).toMatch(/^CapPrm:\t0+$/m);
  });

  it('stay in their site, also through links and if another site has opened its directory', async () => {
    await serve([ada]);
    await chmod(path('stores/main/blog'), 0o777);
    await symlink('../blog/html', shop('neighbour'));
    await symlink('/', shop('top'));
    const output = await connect().finish(
      ...['/blog/html/config.php', 'neighbour/config.php', 'top/etc/passwd', '../../../etc/passwd'].map(
        (file) => `get ${file} fetched`,
      ),
      'ln /blog/html/config.php hard',
      'put "local file" /blog/planted',
      'chmod 777 /shop',
      'ls -1 /',
    );
    await chmod(path('stores/main/blog'), 0o710);
    expect(output).toContain('Connected to');
    expect(output).not.toMatch(/^\/blog$/m);
    expect(
      [path('fetched'), shop('hard'), path('stores/main/blog/planted')].filter((file) => existsSync(file)),
    ).toEqual([]);
    expect(statSync(shop()).mode & 0o777).toBe(0o710);
  });

  it.each(['/', '../main/blog'])(
    'get nothing when the directory of the site is replaced by a link to %s',
    async (target) => {
      await serve([ada]);
      await rename(shop(), path('stores/main/aside'));
      await symlink(target, shop());
      const files = ['etc/passwd', '/etc/passwd', 'html/config.php', '/blog/html/config.php'];
      const output = await connect().finish(...files.map((file) => `get ${file} fetched`));
      await rm(shop());
      await rename(path('stores/main/aside'), shop());
      expect(output).not.toContain('Connection refused');
      expect(existsSync(path('fetched'))).toBe(false);
    },
  );

  it('use a directory called mail like any other, until the site has mailboxes', async () => {
    await serve([ada]);
    await connect().finish('mkdir mail', 'rename mail post', 'mkdir mail', 'put "local file" mail/own');
    expect(existsSync(shop('post'))).toBe(true);
    expect(readFileSync(shop('mail/own'), 'utf8')).toBe('uploaded');
    const works = await openSession();
    await serve([ada], { hasMailboxes: true });
    expect([await works(), await canLogIn()]).toEqual([false, true]);
    await rm(shop('mail'), { recursive: true });
  });

  it.each([
    ['mail', 'an external'],
    ['html/../mail', 'an external'],
    ['html/twice', 'a hosted'],
    // ProFTPD takes the same link twice in a row for a loop, and then checks the path as it was sent.
    ['html/self/self/up/mail', 'a hosted'],
  ])('neither read nor change the mailboxes at %s on %s store', async (mail, store) => {
    await serve([ada, { ...bob, ftps: true }], { hasMailboxes: true });
    const links = { linked: '../mail', twice: 'linked', up: '..', self: '.', message: 'twice/box/letter-1' };
    onTestFinished(async () => {
      const own = ['mail', 'taken', 'mailing', 'html/mail', ...Object.keys(links).map((name) => `html/${name}`)];
      await run('rm', ['-rf', path('fetched'), ...own.map((name) => shop(name))]);
    });
    await mkdir(shop('mail/box/empty'), { recursive: true });
    await writeFile(shop('mail/box/letter-1'), 'private words');
    await run('chown', ['-R', `${UIDS.shop}:${UIDS.shop}`, shop('mail')]);
    const folders = [{ name: 'shop', uid: UIDS.shop }];
    if (store === 'a hosted')
      await createLinuxHost().storeServer.apply({ kind: 'close-mail', target: shop('..'), folders, reason: '' });
    for (const [name, target] of Object.entries(links)) await symlink(target, shop('html', name));
    const describeMail = async (): Promise<string> =>
      (await run('find', [shop('mail'), '-printf', '%p %m %n %s %C@\n'])).stdout;
    const before = await describeMail();
    const letter = `${mail}/box/letter-1`;

    const listing = await connect().finish(`ls ${mail}/box`);
    await connect().finish(
      ...[letter, 'html/message', `-R ${mail}`].map((source) => `get ${source} fetched`),
      ...['cp', 'ln', 'rename'].map((command) => `${command} ${letter} taken`),
      `rename ${mail}/box taken`,
      `rename -l ${mail}/box taken`,
      ...['', '/', '/.', '/box/..'].flatMap((end) => ['', '-l'].map((how) => `rename ${how} ${mail}${end} taken`)),
      `chmod 755 ${mail}/box`,
      'chmod 711 mail',
      `rm ${letter}`,
      `rmdir ${mail}/box/empty`,
      ...[letter, `${mail}/box/new`, 'html/message'].map((target) => `put "local file" ${target}`),
      `mkdir ${mail}/box/made`,
      `rename html/config.php ${mail}/box/moved`,
      'mkdir html/mail',
      'put "local file" html/mail/new',
      'rename html/mail/new html/mail/page',
      'put "local file" mailing',
    );
    const scp = ['-O', '-r', '-F', 'none', '-P', String(ports.sftp), '-i', path('ed25519'), '-oHostKeyAlias=cluster'];
    const remote = `shop.ada@${VIRTUAL_IP}:`;
    for (const ends of [
      [remote + letter, path('fetched')],
      [`${remote}${mail}/box`, path('fetched')],
      [path('local file'), remote + letter],
      [`${remote}mailing`, path('by-scp')],
    ])
      await run('scp', [...scp, `-oUserKnownHostsFile=${path('known_hosts')}`, ...ends]).catch(() => undefined);
    const tls = ['--ssl-reqd', '--insecure', '--path-as-is', '--ftp-method', 'nocwd'];
    const changes = [
      `DELE ${letter}`,
      `SITE CHMOD 755 ${mail}/box`,
      ...[`${mail}/box`, mail].flatMap((from) => [`RNFR ${from}`, 'RNTO taken']),
    ];
    const byFtps = [
      await curl('shop.bob', letter, ...tls),
      await curl('shop.bob', `${mail}/box/`, ...tls),
      await curl('shop.bob', letter, ...tls, '-T', path('local file')),
      await curl('shop.bob', 'mailing', ...tls, ...changes.flatMap((command) => ['-Q', `*${command}`])),
    ];

    const fetched = await run('grep', ['-rs', 'private', path('fetched'), shop('taken')]).catch(
      (error: unknown) => error as { stdout: string },
    );
    expect.soft([listing, ...byFtps, fetched.stdout].join('\n')).not.toMatch(/private words|letter-1/);
    expect.soft(await describeMail()).toBe(before);
    const others = [shop('html/mail/page'), path('by-scp')].map((file) => readFileSync(file, 'utf8'));
    expect([...others, byFtps.at(-1)]).toEqual(['uploaded', 'uploaded', 'uploaded']);
  });

  it('lose their open sessions when they are deleted, also after a restart of the agent, and others keep theirs', async () => {
    await serve([ada, bob]);
    const [worksForAda, worksForBob] = [
      await openSession(),
      await openSession({ login: 'shop.bob', password: PASSWORD }),
    ];
    await startAgent();
    await serve([{ ...bob, publicKeys: ada.publicKeys }]);
    expect([await worksForAda(), await worksForBob(), await canLogIn()]).toEqual([false, true, false]);
  });

  it.each<[string, () => Parameters<typeof apply>]>([
    ['a key is removed', () => [[{ ...ada, publicKeys: ada.publicKeys.slice(1) }]]],
    ['the site is paused for a move', () => [[ada], { state: 'paused' }]],
    ['the site is suspended', () => [[ada], { state: 'suspended' }]],
  ])('lose their open sessions when %s', async (_what, change) => {
    await serve([ada]);
    const works = await openSession();
    await serve(...change());
    expect([await works(), await canLogIn()]).toEqual([false, false]);
  });

  it('follow their site to another store', async () => {
    await serve([ada]);
    await run('cp', ['-a', path('stores/main'), path('stores/second')]);
    await serve([ada], { store: 'second' });
    await connect().finish('put "local file" moved');
    expect([path('stores/second/shop/moved'), shop('moved')].map((file) => existsSync(file))).toEqual([true, false]);
  });

  it('are closed for ten minutes to an address that guesses passwords, but not to one that offers wrong keys', async () => {
    await serve([ada, bob]);
    const guess = { login: 'shop.bob', keys: [], password: 'a guess', from: '127.0.0.2' };
    const manyKeys = { login: 'shop.bob', keys: Object.keys(KEY_TYPES), from: '127.0.0.3' };
    const threeGuesses = { ...guess, options: ['NumberOfPasswordPrompts=3'] };
    await Promise.all([threeGuesses, threeGuesses, threeGuesses, manyKeys, manyKeys].map(canLogIn));
    await reconcile();
    expect(await canLogIn({ ...guess, password: PASSWORD })).toBe(true);
    await canLogIn({ ...guess, login: 'nobody' });
    await expect.poll(() => reconcile().then(() => readFileSync(path('run/blocked'), 'utf8'))).toContain('127.0.0.2');
    expect(await canLogIn({ ...guess, password: PASSWORD })).toBe(false);
    expect(await canLogIn({ ...manyKeys, password: PASSWORD })).toBe(true);
    clock.skip(10 * MINUTE_MS);
    await reconcile();
    expect(await canLogIn({ ...guess, password: PASSWORD })).toBe(true);
  });

  it('use FTPS only while it is switched on for them, and never without TLS', async () => {
    await serve([ada, bob]);
    expect(await isListening('ftps')).toBe(false);
    const worksBySftp = await openSession();
    await serve([ada, { ...bob, ftps: true }, { ...bob, name: 'eve' }]);
    const key = new X509Certificate(certificate.certificatePem).publicKey.export({ type: 'spki', format: 'pem' });
    await writeFile(path('ftps.pub'), key);
    const tls = ['--ssl-reqd', '--insecure', '--pinnedpubkey', path('ftps.pub')];
    expect(await curl('shop.bob', 'html/.htaccess', ...tls, '-T', path('local file'))).toBe('');
    expect(statSync(shop('html/.htaccess'))).toMatchObject({ uid: UIDS.shop, size: 8 });
    expect(await curl('shop.bob', 'html/', ...tls, '--disable-epsv', '--no-ftp-skip-pasv-ip')).toContain('.htaccess');
    expect(await curl('shop.bob', '%2Fblog/html/config.php', ...tls)).toContain('denied');
    expect(await curl('shop.bob', 'html/')).toContain('Access denied: 550');
    expect(await curl('shop.eve', 'html/', ...tls)).toContain('Access denied: 530');
    await serve([ada, bob]);
    expect([await isListening('ftps'), await worksBySftp()]).toEqual([false, true]);
  });

  it('are told the public address of their virtual IP for passive FTPS, under the same rules', async () => {
    await serve([ada, { ...bob, ftps: true }]);
    const worksBySftp = await openSession();
    const tls = ['--ssl-reqd', '--insecure', '--disable-epsv', '--ftp-skip-pasv-ip'];
    const neighbour = { address: '127.0.0.81', publicAddress: '127.0.113.81' };
    const cases = [
      { sites: [neighbour], announced: '127,0,0,80' },
      { sites: [neighbour, { address: VIRTUAL_IP, publicAddress: '127.0.113.80' }], announced: '127,0,113,80' },
    ];
    for (const { sites, announced } of cases) {
      document = { ...document, sections: { ...document.sections, nat: { sites, mail: null } } };
      await reconcile();
      await expect.poll(() => isListening('ftps')).toBe(true);
      const dialogue = await curl('shop.bob', 'html/nat', ...tls, '-T', path('local file'), '-D', '-');
      expect(dialogue).toMatch(new RegExp(`Passive Mode \\(${announced},19[5-9],.*226 `, 's'));
      expect(await curl('shop.bob', '%2Fblog/html/config.php', ...tls)).toContain('denied');
      expect(await curl('shop.bob', 'html/')).toContain('Access denied: 550');
    }
    expect(await worksBySftp()).toBe(true);
  });

  it('get a new server after a crash, which no session outlives', async () => {
    await serve([ada]);
    const works = await openSession();
    const crashed = serverProcess();
    process.kill(crashed.pid, 'SIGKILL');
    await expect.poll(() => processes.isAlive(crashed)).toBe(false);
    await expect.poll(() => reconcile().then(() => canLogIn())).toBe(true);
    expect(await works()).toBe(false);
  });

  it('get a new server if it hangs, and the probes of a healthy one leave no trace', async () => {
    await serve([ada]);
    const { pid } = serverProcess();
    const readLog = () => readFile(path('state/sftp/errors.log'), 'utf8');
    const log = await readLog();
    expect(await survives(pid, 150, clock, reconcile)).toBe(true);
    expect(await readLog()).toBe(log);
    expect(await isKilledWhenHung(pid, clock, reconcile)).toBe(true);
    await expect.poll(() => reconcile().then(() => canLogIn())).toBe(true);
  });

  it('get an updated server only while nobody is logged in', async () => {
    await serve([ada]);
    const works = await openSession();
    const [program] = await part.programs();
    expect(await program?.restartIfHarmless()).toHaveProperty('remedy');
    expect(await works()).toBe(true);
    await expect.poll(() => program?.restartIfHarmless()).toBe('restarted');
    await serve([ada]);
    expect(await canLogIn()).toBe(true);
  });

  it('leave no server, session or key behind when the last one is deleted', async () => {
    await serve([ada]);
    const works = await openSession();
    expect((await part.reconcile({ epoch: 1, revision: 2 } as MachineState)).steps).toEqual(['stop the SFTP server']);
    expect([await works(), await isListening('sftp'), existsSync(path('run'))]).toEqual([false, false, false]);
  });
});
