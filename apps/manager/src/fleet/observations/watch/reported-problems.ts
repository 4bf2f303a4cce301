import type { MachineReport } from '#libs/contracts';

type Describe = (
  report: Pick<MachineReport, 'restartsNeeded' | 'resources'>,
  node: string,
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

/** The warnings that follow from a node's report alone. */
export const REPORTED_PROBLEMS = [
  { code: 'restart-needed', describe: describeRestarts },
  { code: 'bond-degraded', describe: describeBonds },
] as const;
