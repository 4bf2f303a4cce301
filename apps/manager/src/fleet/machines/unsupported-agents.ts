// An agent that is older than the last release could misread today's documents, and stop serving. The manager therefore
// holds back all commands for its node, which keeps running its last configuration until the agent is upgraded.
import { OLDEST_PEER_RELEASE, UNSUPPORTED_VERSIONS } from '#libs/contracts';

/** An SQL condition on the table `machine`, which is valid for the schema of every release. */
export const HAS_UNSUPPORTED_AGENT = `coalesce(machine.facts ->> 'agentVersion', '') ~ '${UNSUPPORTED_VERSIONS.source}'`;

/** Says why the node gets no commands, and what to do. Returns null if the agent is supported. */
export const explainUnsupportedAgent = (name: string, agentVersion: string): string | null =>
  UNSUPPORTED_VERSIONS.test(agentVersion)
    ? `${name} keeps serving, but gets no changes, because its agent (${agentVersion}) is older than release ${OLDEST_PEER_RELEASE}. Upgrade the package directorate-agent on that node with apt.`
    : null;
