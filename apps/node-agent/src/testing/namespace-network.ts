import { type CommandRunner, LinuxNetwork, SpawnRunner } from '#libs/host';
import { renderNetworkStep } from '#libs/net';
import type { ServiceAddressOptions } from '../mail/single/service-address.js';

/** The network of another namespace. It uses only programs, because this process's sockets are in its own namespace. */
export function openNamespaceNetwork(namespace: string): ServiceAddressOptions['network'] {
  const runner: CommandRunner = {
    run: ({ program, args, ...rest }) =>
      new SpawnRunner().run({ ...rest, program: 'ip', args: ['netns', 'exec', namespace, program, ...args] }),
  };
  const run = async ([program = '', ...args]: readonly string[], expectedExitCodes = [0]): Promise<string> =>
    (await runner.run({ program, args, expectedExitCodes })).stdout.trim();
  return {
    // An instance caches what it has read, and would not hear of changes in the namespace.
    observe: () => new LinuxNetwork(runner).observe([]),
    apply: async (step) => {
      await run(renderNetworkStep(step));
    },
    readSetting: (name) => run(['sysctl', '-n', name]),
    probeNeighbour: async (address, device) =>
      /\[(.{17})\]/.exec(await run(['arping', '-D', '-c', '1', '-I', device, address], [0, 1]))?.[1] ?? null,
  };
}
