import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { vi } from 'vitest';
import { type CommandRunner, SpawnRunner } from '#libs/host';

const PROGRAM = '/lib/systemd/systemd';
const CGROUPS = ['/sys/fs/cgroup', '/sys/fs/cgroup/unified'].find((path) => existsSync(`${path}/cgroup.controllers`));
export const CAN_RUN_SYSTEMD = process.getuid?.() === 0 && existsSync(PROGRAM) && CGROUPS !== undefined;

/** systemd sees only its own cgroup and an empty /run, so that it cannot affect the host. */
const START = `echo $$ > "$1/cgroup.procs" && exec unshare --mount --cgroup sh -ec '
  mount -t tmpfs tmpfs /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  mount -t tmpfs tmpfs /run
  mkdir -p /run/systemd/system
  ln -s /proc/$$/ns/mnt "$HOME/namespace"
  exec ${PROGRAM} --user --unit=empty.target'`;

export interface UserSystemd {
  /** Runs `systemctl` against this instance. */
  readonly commands: CommandRunner;
  readonly unitsDir: string;
  readonly runtimeUnitsDir: string;
  stop(): Promise<void>;
}

/** Starts a real systemd as a user manager whose files are all in `home`. */
export async function startUserSystemd(home: string): Promise<UserSystemd> {
  const [unitsDir, runDir] = [join(home, '.config/systemd/user'), join(home, 'run')];
  for (const path of [unitsDir, runDir]) await mkdir(path, { recursive: true, mode: 0o700 });
  await writeFile(join(unitsDir, 'empty.target'), '[Unit]\nDefaultDependencies=no\n');
  const cgroup = await mkdtemp(`${CGROUPS}/directorate-test-`);
  const env = [`HOME=${home}`, `XDG_RUNTIME_DIR=${runDir}`];
  const runner = new SpawnRunner();
  const start = { program: 'env', args: [...env, 'sh', '-c', START, 'sh', cgroup], timeoutMs: 300_000 };
  const exited = runner.run(start).catch(() => undefined);
  const enter = [`--mount=${home}/namespace`, 'env', ...env];
  const commands: CommandRunner = {
    run: ({ program, args, ...rest }) =>
      runner.run({ ...rest, program: 'nsenter', args: [...enter, program, '--user', ...args] }),
  };
  const stop = async (): Promise<void> => {
    await writeFile(join(cgroup, 'cgroup.kill'), '1');
    await exited;
    await vi.waitFor(() => runner.run({ program: 'find', args: [cgroup, '-type', 'd', '-delete'] }), 30_000);
  };
  try {
    await vi.waitFor(() => commands.run({ program: 'systemctl', args: ['is-active', 'empty.target'] }), 30_000);
  } catch (error) {
    await stop();
    throw error;
  }
  return { commands, unitsDir, runtimeUnitsDir: join(runDir, 'systemd/user'), stop };
}
