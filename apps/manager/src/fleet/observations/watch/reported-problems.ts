import type { MachineReport } from '#libs/contracts';
import { describeOverlayProblem } from './overlay-problem.js';
import { listFailedChecks, type RouterReport } from '../failed-router-checks.js';

type Describe = (
  report: RouterReport & Pick<MachineReport, 'restartsNeeded' | 'resources' | 'overlay'>,
  node: string,
  isRunning?: (nodeId: string) => boolean,
) => { message: string; hint: string } | null;

const describeRestarts: Describe = ({ restartsNeeded: needed = [] }, node) =>
  needed.length === 0
    ? null
    : {
        message: `Restart needed on ${node} after an update: ${needed.map(({ program }) => program).join(', ')}.`,
        hint: needed
          .map(({ program, remedy }) => `${program}: ${remedy.replaceAll(/\bNODE\b/g, () => node)}`)
          .join(' '),
      };

/** A bond without members is ignored, because loading the kernel module creates one. */
const describeBonds: Describe = ({ resources }, node) => {
  const ports = resources?.ports ?? [];
  const faults = ports.flatMap(({ name, bond }) => {
    const members = bond?.members ?? [];
    const dead = ports.filter((port) => members.includes(port.name) && !port.hasLink).map((port) => port.name);
    if (dead.length > 0) return `${name} has no link on ${dead.join(', ')}`;
    return members.length === 1 ? `${name} has only one member` : [];
  });
  return faults.length === 0
    ? null
    : {
        message: `On ${node}, ${faults.join('; ')}.`,
        hint: 'Check the cables, the switch ports and the network cards.',
      };
};

const describeUndelivered: Describe = (report, node) => {
  const first = listFailedChecks(report).find(({ isHeld }) => isHeld);
  return first === undefined
    ? null
    : {
        message: `${node} holds ${first.address}, but the router ${first.router} does not deliver its packets there.`,
        hint: 'Clear the address from the ARP or neighbour cache of the router. If it ignores gratuitous ARP, turn on the virtual MAC. If a provider routes the address, add an address provider.',
      };
};

/** The warnings that follow from a node's report alone. */
export const REPORTED_PROBLEMS = [
  { code: 'restart-needed', describe: describeRestarts },
  { code: 'bond-degraded', describe: describeBonds },
  { code: 'router-check', describe: describeUndelivered },
  { code: 'overlay-link', describe: describeOverlayProblem },
] as const;
