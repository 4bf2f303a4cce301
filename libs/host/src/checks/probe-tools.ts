import type { ProbeTools } from '#libs/checks';
import type { CommandRunner } from '../command/command-runner.js';
import { Neighbours } from '../netlink/neighbours.js';
import { LinuxDialer } from '../sockets/linux-dialer.js';
import { AllowedChecks } from './allowed-checks.js';
import { LinuxCheckFiles } from './linux-check-files.js';
import { LinuxPrograms } from './linux-programs.js';
import { MachineSigns, type NeighbourLookup } from './machine-signs.js';

/** Creates the Linux implementations of the facilities that health checks need. Without a list of allowed checks, they run no program and read no file. */
export function createProbeTools(commands: CommandRunner, allowedChecksFile = '/nonexistent'): ProbeTools {
  const allowed = new AllowedChecks(allowedChecksFile);
  const dialer = new LinuxDialer();
  let neighbours: Neighbours | undefined;
  const isNeighbour: NeighbourLookup = (address) => (neighbours ??= Neighbours.open()).hasAnswered(address);
  return {
    dialer,
    machines: new MachineSigns(dialer, isNeighbour),
    programs: new LinuxPrograms(commands, allowed),
    files: new LinuxCheckFiles(commands, allowed),
  };
}
