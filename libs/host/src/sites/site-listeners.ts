import { readFile } from 'node:fs/promises';
import { SITE_UIDS } from '#libs/domain';
import type { CommandRunner } from '../command/command-runner.js';
import { atOnce } from '../files/at-once.js';

const isSite = (uid: number): boolean => uid >= SITE_UIDS.first && uid <= SITE_UIDS.last;

async function listListeners(
  commands: CommandRunner,
  options: readonly string[],
): Promise<{ line: string; port: number; uid: number }[]> {
  const { stdout } = await commands.run({ program: 'ss', args: ['-H', '-l', '-n', '-e', ...options] });
  // A process can choose its name, which comes before the socket's owner.
  const parse = (line: string) => ({
    line,
    port: Number(line.split(/\s+/)[3]?.split(':').at(-1)),
    uid: Number(/^.* uid:(\d+) ino:/.exec(line)?.[1]),
  });
  return stdout
    .split('\n')
    .map(parse)
    .filter(({ port }) => port > 0);
}

/** Lists the ports on which users other than the sites listen, on any address. */
export async function listLocalServers(commands: CommandRunner): Promise<{ protocol: 'tcp' | 'udp'; port: number }[]> {
  const lists = (['tcp', 'udp'] as const).map(async (protocol) =>
    (await listListeners(commands, [`--${protocol}`])).flatMap(({ port, uid }) =>
      isSite(uid) ? [] : { protocol, port },
    ),
  );
  return (await Promise.all(lists)).flat();
}

/** Kills the processes of sites that listen on one of these TCP ports, and lists them. */
export async function endSiteListeners(
  commands: CommandRunner,
  ports: readonly number[],
): Promise<{ port: number; uid: number; pid: number }[]> {
  const findListeners = async (...options: string[]): ReturnType<typeof listListeners> =>
    (await listListeners(commands, ['-t', ...options])).filter(({ port, uid }) => isSite(uid) && ports.includes(port));
  // Finding the processes reads the open files of all of them, which is rarely needed.
  if ((await findListeners()).length === 0) return [];
  const ended = [];
  for (const { line, port, uid } of await findListeners('-p')) {
    for (const pid of [...line.matchAll(/,pid=(\d+),fd=/g)].map(([, digits]) => Number(digits))) {
      const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '');
      if (!status.includes(`\nUid:\t${uid}\t`)) continue;
      await atOnce(() => process.kill(pid, 'SIGKILL')).catch(() => undefined);
      ended.push({ port, uid, pid });
    }
  }
  return ended;
}
