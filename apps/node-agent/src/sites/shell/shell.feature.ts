import { existsSync } from 'node:fs';
import { SHELL_PORT, SITE_RUN_LIMITS } from '#libs/contracts';
import { BackgroundProcesses } from '#libs/host';
import { sandboxDirectoryOf, WEB_RUN_DIRECTORY } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import type { MachinePart } from '../../machine-state/part.js';
import { type Needs, neededIf } from '../../machine/missing-packages.js';
import type { Storage } from '../../storage/compose-storage.js';
import { ShellPart } from './shell.part.js';
import { SiteRuns, type SiteRunsOptions } from './site-runs.js';

const SSHD = '/usr/sbin/sshd';
const STORES = '/srv/stores';
const SHELL_NEEDS: Needs = { [SSHD]: 'openssh-server', rsync: 'rsync', git: 'git' };

/** The shells of sites, and the commands that the manager runs in their sandboxes. */
export function shellFeature(
  context: FeatureContext,
  sites: Pick<SiteRunsOptions, 'inSandbox' | 'findSandboxObstacle'>,
  storage: Pick<Storage, 'addMountListener'>,
) {
  const { host, directory, document, clock, random } = context;
  const state = directory.pathOf('shell');
  const shell = new ShellPart({
    state,
    run: '/run/directorate-shell',
    sandboxes: sandboxDirectoryOf({ run: WEB_RUN_DIRECTORY }),
    loginLog: `${state}/logins.log`,
    stores: STORES,
    usr: '/usr',
    port: SHELL_PORT,
    findSandboxObstacle: sites.findSandboxObstacle,
    commands: host.commands,
    host: host.sites,
    processes: new BackgroundProcesses(),
    clock,
    random,
    bootId: context.bootId,
    onChange: context.onService,
    effects: context.effects,
  });
  const runs = new SiteRuns({
    ...sites,
    sites: () => document()?.sections?.sites?.served ?? [],
    outputBytes: SITE_RUN_LIMITS.outputBytes,
    clock,
  });
  const part: MachinePart = {
    id: shell.id,
    name: shell.name,
    reconcile: (wanted) => {
      if (wanted === null) runs.killAll();
      runs.check();
      return shell.reconcile(wanted);
    },
  };
  // Each connection has its own copy of the mount, which would stay if the node's mounts are not shared.
  storage.addMountListener({
    beforeUnmount: (store) => shell.endSessions(({ source }) => source.startsWith(`${STORES}/${store}/`)),
  });
  return {
    load: () => shell.load(),
    stop: { whileListening: () => runs.killAll() },
    shutdown: { stopServers: [{ name: 'end the shells of sites', run: () => shell.endSessions(() => true) }] },
    parts: [part],
    programs: () => shell.programs(),
    packages: ({ uploads }) => neededIf(uploads?.hasShell === true, SHELL_NEEDS),
    unwantedUnits: {
      // A node without an SSH server gets none on port 22. One that has it, even half upgraded, must keep it.
      get 'openssh-server'() {
        return existsSync(SSHD) ? [] : ['ssh.service', 'ssh.socket'];
      },
    },
    exports: { runs, observe: () => shell.observe() },
  } satisfies Feature;
}
