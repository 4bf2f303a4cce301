/** Checks that the caches which make PHP cheap on NFS hide no change. */
import { messageOf } from '#libs/errors';
import { eventually, expect, expectEqual, sleep, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import { defineAsSite } from '../trials/site-user.js';
import { BLOG, fetchFrom, MOUNT_POINT } from './blog.js';

const HOME = `${MOUNT_POINT}/${BLOG.name}`;
/** The manual's "few seconds": the mount keeps attributes for one, and PHP keeps paths and scripts for two each. */
const NOTICE_MS = 5000;
/** Only the mount remembers that a file is missing, and it does so for one second. */
const NEW_FILE_NOTICE_MS = 1500;
const INDEX = `<?php require __DIR__ . '/version.php';
if (is_file(__DIR__ . '/added.txt')) echo ' and added';
if (!opcache_is_script_cached(__DIR__ . '/version.php')) echo ' (not in the OPcache)';`;

const runAsBlog = (server: Machine, script: string): Promise<string> =>
  server.run(`${defineAsSite(HOME)}; as_site env --chdir ${HOME}/html sh -e`, { stdin: script });

const writeVersion = (release: string, version: string): string =>
  `echo '<?php echo "${version}";' >${release}/version.php`;

const writeRelease = (release: string): string => `mkdir -p ${release}
printf ${release} >${release}/name.txt
cat >${release}/index.php <<'END'\n${INDEX}\nEND
${writeVersion(release, release)}`;

const linkRelease = (release: string): string => `ln -sfn ${release} next && mv -T next current`;

/** The text of the script and that of the static file. */
const readRelease = async (server: Machine): Promise<string[]> => [
  await fetchFrom(server, '/'),
  await fetchFrom(server, '/name.txt'),
];

async function untilServed(server: Machine, wanted: readonly string[]): Promise<void> {
  const isServed = async (): Promise<boolean> => {
    waitUnlessEqual(await readRelease(server), [...wanted], 'the script and the file');
    return true;
  };
  await eventually(`${server.name} to serve ${wanted.join(' and ')}`, RECOVERY_MS, isServed, 500);
}

/** A slow host cannot fail this, because only a request that begins after the documented time has to see the change. */
async function expectNoticed(
  server: Machine,
  wanted: readonly string[],
  what: string,
  noticeMs = NOTICE_MS,
): Promise<void> {
  // The visits keep PHP's worker and all caches in use.
  const endMs = Date.now() + noticeMs;
  while (Date.now() < endMs) await Promise.all([readRelease(server), sleep(200)]);
  expectEqual(await readRelease(server), [...wanted], `${server.name}, ${noticeMs} ms after ${what}`);
}

/** Changes the files through the mount of `writer`, and requests them from `reader`. */
export async function deployReleases(cluster: WholeCluster, writer: Machine, reader: Machine): Promise<void> {
  await runAsBlog(writer, [writeRelease('first'), writeRelease('second'), linkRelease('first')].join('\n'));
  await cluster.cli(`sites update ${BLOG.name} --document-root current --wait`);
  await untilServed(reader, ['first', 'first']);

  // The text has the same length as before, so only the modification time shows the change.
  await runAsBlog(writer, writeVersion('first', 'fixed'));
  await expectNoticed(reader, ['fixed', 'first'], 'a script was changed');
  await runAsBlog(writer, 'touch first/added.txt');
  await expectNoticed(reader, ['fixed and added', 'first'], 'a missing file was created', NEW_FILE_NOTICE_MS);
  await runAsBlog(writer, linkRelease('second'));
  await expectNoticed(reader, ['second', 'second'], 'the link of the document root was swapped');
}

/** `reader` keeps asking for each file, so its NFS client has just seen that the directory has no `.htaccess`. */
export async function addDeniedFiles(writer: Machine, reader: Machine): Promise<void> {
  for (const directory of ['invoices', 'orders', 'exports']) {
    const request = (name: string): Promise<string> => fetchFrom(reader, `/${directory}/${name}`).catch(messageOf);
    await runAsBlog(writer, `mkdir current/${directory} && printf public >current/${directory}/public.txt`);
    await eventually('the public file', RECOVERY_MS, async () => (await request('public.txt')) === 'public', 200);

    const answers = new Set<string>();
    const isDenied = async (): Promise<boolean> => {
      await request('public.txt');
      for (let number = 0; number < 3; number++) answers.add(await request(`${number}.txt`));
      return answers.has('status 403');
    };
    const files = 'for number in 0 1 2; do printf private >$number.txt; done';
    await Promise.all([
      eventually(`the denial of ${directory}`, RECOVERY_MS, isDenied, 10),
      runAsBlog(writer, `cd current/${directory}; echo 'Require all denied' >.htaccess; ${files}`),
    ]);
    expect(!answers.has('private'), `${reader.name} served a file that was written after its .htaccess.`);
  }
}

/** Lists the processes whose own view of the files has the blog on NFS, each as "PID (NAME)". */
async function listConfined(server: Machine): Promise<string[]> {
  const listing =
    await server.run(`for table in $(grep -lsE ' /srv/www(/${BLOG.name})? .* - nfs' /proc/[0-9]*/mountinfo)
    do cut -d ' ' -f 1,2 \${table%mountinfo}stat || true; done`);
  return listing.split('\n').filter((line) => line !== '');
}

/** The agent mounts the store again. The former mount keeps working, so only the processes show whether it is in use. */
export async function remountStore(server: Machine): Promise<void> {
  const release = await readRelease(server);
  const before = await listConfined(server);
  for (const program of ['nginx', 'php-fpm'])
    expect(before.join().includes(`(${program}`), `No ${program} is confined to the store: ${before.join(', ')}`);
  await server.run(`umount --lazy ${MOUNT_POINT}`);
  const isReleased = async (): Promise<boolean> => {
    const left = (await listConfined(server)).filter((one) => before.includes(one));
    waitUnlessEqual(left, [], 'the processes on the former mount');
    return true;
  };
  await eventually('the former mount to be released', RECOVERY_MS, isReleased, 2000);
  await untilServed(server, release);
}
