import type { MachineReport } from '#libs/contracts';
import { COPYING_PROGRAMS } from '#libs/storage';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { neededIf } from '../machine/missing-packages.js';
import { CommandRefused } from '../shared/command-errors.js';
import type { Storage } from '../storage/compose-storage.js';
import { hasEtcd } from './arbiter/installed-etcd.js';
import { type RedundancyContext, composeRedundancy } from './compose-redundancy.js';
import { composeManagerPair } from './manager-pair/compose-manager-pair.js';
import { type RoleShutdownParts, roleShutdownSteps } from './role-shutdown.js';

interface RedundancyDependencies extends Pick<RedundancyContext, 'services' | 'catalogue' | 'roleDrivers'> {
  readonly storage: Storage;
  readonly sites: RoleShutdownParts['sites'];
}

/** The writer roles, their arbiter, and the manager pair. */
export function redundancyFeature(
  context: FeatureContext,
  { storage, sites, ...dependencies }: RedundancyDependencies,
) {
  const { config, member, clock, log } = context;
  const lostMajority = (): string | null => redundancy.describeLostMajority();
  const managerPair = composeManagerPair({ config, clock, log, lostMajority, member, onService: context.onService });
  const redundancy = composeRedundancy({
    ...context,
    ...dependencies,
    folder: context.directory,
    managerPair,
    watchdogPath: config.watchdogPath,
    storeStates: storage.states,
    onChange: context.wakeReporter,
  });
  return {
    load: () => redundancy.load(),
    stop: {
      whileListening: async ({ isRestart }) => {
        if (!isRestart) await redundancy.handOverData();
        redundancy.standbyData.stopSending();
      },
      roles: ({ isRestart }) => (isRestart ? redundancy.stopForRestart() : redundancy.stop()),
    },
    shutdown: roleShutdownSteps({ redundancy, storage, sites }),
    parts: redundancy.parts,
    commands: {
      'manager-pair.examine': () => managerPair.examine(),
      'identity-data.sync': ({ roleId }) => redundancy.standbyData.sync(roleId),
      'identity-data.accept': ({ roleId }) => Promise.resolve(redundancy.standbyData.acceptOwnData(roleId)),
      'fence.test': () => redundancy.testFence().then(() => ({ isOn: true })),
      'arbiter.vote-alone': async ({ until }) => {
        if (Date.parse(until) < clock.now().getTime()) {
          throw new CommandRefused(
            'superseded',
            'The confirmation arrived too late. Check the other voters again, then repeat it',
          );
        }
        await redundancy.voteAlone();
        return { isAlone: true };
      },
    },
    programs: () => redundancy.programs(),
    packages: ({ identityData }) => neededIf(identityData !== undefined, COPYING_PROGRAMS),
    packageSets: { voter: () => ({ '/usr/bin/etcd': 'etcd-server' }) },
    unwantedUnits: { 'etcd-server': ['etcd.service'] },
    measure: async ({ orFault }): Promise<Pick<MachineReport, 'hasEtcd' | 'etcdVersion'>> => {
      const etcdVersion = await orFault('etcd version', redundancy.readEtcdVersion(), undefined);
      return { hasEtcd: hasEtcd(), ...(etcdVersion === undefined ? {} : { etcdVersion }) };
    },
    report: () => redundancy.report(),
    managesAddress: (_device, address) => redundancy.gate.isGuarded(address),
    exports: { ...redundancy, managerPair },
  } satisfies Feature;
}
