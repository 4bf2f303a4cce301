import { findUser, type ProcessUser, SpawnRunner } from '#libs/host';

type Argv = readonly [string, ...string[]];

/** The one that the package etcd-server makes; null: the agent is not root, or etcd was installed in another way. */
export async function etcdUser(): Promise<ProcessUser | null> {
  return process.getuid?.() === 0 ? findUser('etcd').catch(() => null) : null;
}

/** Earlier agents ran etcd as root. chown(1) follows no link that the user may have left in there. */
export async function handOver({ uid, gid }: ProcessUser, ...paths: string[]): Promise<void> {
  await new SpawnRunner().run({ program: 'chown', args: ['-RPh', `${uid}:${gid}`, '--', ...paths] });
}

export const asUser = (user: ProcessUser | null, argv: Argv): Argv =>
  user === null
    ? argv
    : [
        '/usr/bin/setpriv',
        `--reuid=${user.uid}`,
        `--regid=${user.gid}`,
        '--clear-groups',
        '--no-new-privs',
        '--',
        ...argv,
      ];
