import type { MachineReport } from '#libs/contracts';
import type { RealServerStatus } from '../../../fleet/observations/observed-status.js';
import { endSentence } from '../../../platform/common/end-sentence.js';
import type { VoterView } from '../../roles/api/redundancy.dto.js';
import type { WriterRoleView } from '../../roles/api/writer-role.dto.js';
import type { Trouble } from './facts.js';

export interface NodeEvidence {
  readonly nodeId: string;
  readonly report: MachineReport;
  readonly desiredRevision: number;
  readonly voters: readonly VoterView[];
  readonly roles: readonly WriterRoleView[];
  /** The node's real servers that should get connections, with the names of their services. */
  readonly servers: readonly { readonly service: string; readonly status: RealServerStatus }[];
}

const tolerable = (key: string, text: string): Trouble => ({ key, text: endSentence(text), isTolerable: true });
const intolerable = (key: string, text: string): Trouble => ({ key, text: endSentence(text), isTolerable: false });

/** Lists every way in which a reporting node does not do its job. */
export function findTroubles(evidence: NodeEvidence): Trouble[] {
  return [
    ...inRedundancy(evidence),
    ...inReport(evidence),
    ...evidence.servers.flatMap(({ service, status: { id, state, reason } }) =>
      state === 'up' ? [] : (state === 'down' ? tolerable : intolerable)(`server ${id}`, `${service}: ${reason}`),
    ),
  ];
}

/** The next node relies on this node's vote and on its copies of data, so their troubles are never tolerated. */
function inRedundancy({ nodeId, voters, roles, report }: NodeEvidence): Trouble[] {
  const voteFault = roles.length === 0 ? null : (voters.find((voter) => voter.nodeId === nodeId)?.reason ?? null);
  const ofRoles = roles.flatMap(({ id, kind, state, reason, candidates }): Trouble[] => {
    const own = candidates.find((candidate) => candidate.nodeId === nodeId);
    if (own === undefined) return [];
    const make = kind === 'identity' ? tolerable : intolerable;
    const fault = own.reason ?? own.delay;
    if (fault !== undefined) return [make(`candidate ${id}`, fault)];
    return state === 'active' ? [] : [(state === 'moving' ? intolerable : make)(`role ${id}`, reason)];
  });
  const holdsStore = roles.some(({ id, holder }) => id === report.storeReplica?.id && holder?.nodeId === nodeId);
  return [
    ...(voteFault === null ? [] : [intolerable('voter', voteFault)]),
    ...ofRoles,
    ...(holdsStore && report.storeReplica?.isInSync === false
      ? [intolerable('replica', 'The copies of its store are not in sync')]
      : []),
  ];
}

function inReport({ report, desiredRevision }: NodeEvidence): Trouble[] {
  const { failures, appliedRevision, services, mounts = [], sites = [], failover } = report;
  // A failing step also keeps the revision from being applied, and says more.
  const isBehind = appliedRevision < desiredRevision && failures.length === 0;
  const failoverFault = failover?.trouble ?? null;
  return [
    ...(isBehind ? [intolerable('configuration', 'It has not applied its configuration yet')] : []),
    ...failures.map(({ subject, message }) => tolerable(`failure ${subject}`, `${subject}: ${message}`)),
    ...(failoverFault === null ? [] : [tolerable('failover', `It cannot take over virtual IPs: ${failoverFault}`)]),
    ...services.flatMap(({ name, state, detail }) =>
      state === 'failed' ? tolerable(`service ${name}`, `The service ${name} has failed: ${detail}`) : [],
    ),
    ...mounts.flatMap(({ id, state, detail }) =>
      state === 'mounted' ? [] : tolerable(`mount ${id}`, `A store is not usable: ${detail}`),
    ),
    ...sites.flatMap(({ id, state, detail }) =>
      state === 'failed' ? tolerable(`site ${id}`, `A site is not served: ${detail}`) : [],
    ),
  ];
}
