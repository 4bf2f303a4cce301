import { join } from 'node:path';
import type { AgentSpec } from '../../../lab/src/cluster/agent.js';
import type { ScenarioMember } from './machines.js';

/** The port that every node's responder listens on, besides those that scenarios add. */
export const RESPONDER_PORT = 8080;
export const RESPONDER = 'responder';

/**
 * The log with one line for each start of the responder. The line has the id of the command that requested the start,
 * or is empty.
 */
export const responderStartLog = (agentDir: string): string => join(agentDir, 'responder-starts.log');

/** Stands in for the watchdog device, because the real one would reset the host that runs the lab. */
export const watchdogFile = (agentDir: string): string => join(agentDir, 'watchdog');

/** The agent of a member, with one service: a responder that proves who answered. */
export function describeAgent(
  { name, roles, ipv4, ipv6, settings, program: agentProgram }: ScenarioMember,
  place: { readonly projectDir: string; readonly machinesDir: string },
  moreAddresses: readonly string[] = [],
): AgentSpec {
  const dir = join(place.machinesDir, name);
  const program = join(place.projectDir, 'dist/test/scenarios/programs/responder.js');
  // The shell writes the line before the slow start of Node.js, so that even a start which is stopped immediately is
  // recorded.
  const record = 'echo "$DIRECTORATE_COMMAND_ID" >> "$1"; shift; exec "$@"';
  const responder = [process.execPath, program, name, String(RESPONDER_PORT)];
  return {
    name,
    roles,
    addresses: [ipv4, ipv6, ...moreAddresses],
    services: { [RESPONDER]: ['/bin/sh', '-c', record, 'start', responderStartLog(dir), ...responder] },
    directories: [join(dir, 'hosted')],
    settings: {
      DIRECTORATE_AGENT_HOSTED_DATA: join(dir, 'hosted'),
      DIRECTORATE_AGENT_WATCHDOG: watchdogFile(dir),
      ...settings,
    },
    ...(agentProgram === undefined ? {} : { program: agentProgram }),
  };
}
