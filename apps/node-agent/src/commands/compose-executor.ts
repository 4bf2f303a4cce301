import { VERSION } from '#libs/config';
import { simulateInstall } from '#libs/host';
import type { CoreContext } from '../context.js';
import type { Feature } from '../feature.js';
import { type PackageSets, findMissingOfSets, findMissingPackages } from '../machine/missing-packages.js';
import { CommandExecutor } from './command-executor.js';
import type { CommandHandlers } from './command-handlers.js';
import type { PackageParts } from './install-packages.js';
import { type NodeCommandParts, nodeCommands } from './node-commands.js';
import { SystemCommands } from './system-commands.js';

interface ExecutorParts
  extends
    Pick<NodeCommandParts, 'reconciler' | 'reporter' | 'diagnosis' | 'leaveCluster'>,
    Pick<PackageParts, 'restartPhp'> {
  readonly features: readonly Feature[];
  readonly featureCommands: Omit<CommandHandlers, keyof ReturnType<typeof nodeCommands>>;
  readonly packageSets: PackageSets;
}

export function composeExecutor(context: CoreContext, parts: ExecutorParts): CommandExecutor {
  const { host, bootId, identity, journal, document, outbox, clock, log } = context;
  const { features, featureCommands, packageSets, leaveCluster, restartPhp } = parts;
  const packages: PackageParts = {
    system: host.system,
    findMissing: () => findMissingPackages(features, document()?.sections),
    findMissingOf: (sets) => findMissingOfSets(packageSets, sets),
    listUnwantedUnits: (name) => features.flatMap(({ unwantedUnits }) => unwantedUnits?.[name] ?? []),
    findConflicts: async (names) => (await simulateInstall(host.commands, names)).conflicts,
    restartPhp,
  };
  const system = new SystemCommands({
    system: host.system,
    bootId,
    agentVersion: VERSION,
    member: () => identity.member(),
    clock,
  });
  return new CommandExecutor({
    journal,
    identity,
    handlers: { ...featureCommands, ...nodeCommands({ ...context, ...parts, packages, system }) },
    clock,
    log,
    onProgress: (commandId, percent, message) => outbox.progress(commandId, percent, message),
    onOutcome: (ended) => {
      outbox.pump();
      if (ended?.type === 'node.leave' && ended.outcome === 'succeeded') void leaveCluster.finish();
    },
  });
}
