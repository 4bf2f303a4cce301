import { VOTERS_NEEDED } from '#libs/contracts';
import { silenceSince } from '../../../fleet/observations/freshness.js';
import { endSentence } from '../../../platform/common/end-sentence.js';
import type { VoterView } from '../api/redundancy.dto.js';
import { etcdVersionOf } from './etcd-versions.js';
import { fenceTexts, lacksWitness, loneTexts, tieBreakerTroubles } from './partnership-views.js';
import { nodeIn, reportIn, type RolesSnapshot } from './roles-snapshot.js';

export const hasQuorum = (snapshot: RolesSnapshot): boolean =>
  [...snapshot.machines.keys()].some((id) => reportIn(snapshot, id)?.arbiter?.hasQuorum === true);

export function voterViews(snapshot: RolesSnapshot): VoterView[] {
  return snapshot.voterIds.map((id): VoterView => {
    const etcdVersion = etcdVersionOf(snapshot, id);
    const node = { ...nodeIn(snapshot, id), ...(etcdVersion === undefined ? {} : { etcdVersion }) };
    const report = reportIn(snapshot, id);
    if (report === null) {
      return { ...node, state: 'unknown', reason: silenceSince(node.name, snapshot.observations.get(id) ?? null) };
    }
    const state = report.arbiter?.voter ?? 'starting';
    const isRunning = state === 'leader' || state === 'follower';
    if (isRunning && report.arbiter?.hasQuorum === true) return { ...node, state, reason: null };
    const trouble = report.arbiter?.trouble ?? (isRunning ? 'it cannot reach a majority' : 'its etcd is not running');
    return { ...node, state, reason: endSentence(`${node.name} does not vote: ${trouble}`) };
  });
}

/** Says, as part of a sentence, what the roles do without a majority. */
export const describeLoss = (snapshot: RolesSnapshot): string =>
  snapshot.section.hasFailsafe === true && !lacksWitness(snapshot)
    ? 'no role can fail over, and a service stops if its active node loses contact with a standby'
    : 'all writer roles stop';

/** Lists the reasons why the arbiter survives fewer failures than it should. */
export function voterTroubles(snapshot: RolesSnapshot): string[] {
  const count = snapshot.voterIds.length;
  return [
    ...(hasQuorum(snapshot) ? [] : [`No majority of the voters answers, so ${describeLoss(snapshot)}.`]),
    ...(count >= VOTERS_NEEDED || (count === 2 && lacksWitness(snapshot))
      ? []
      : [`The cluster has ${count} of ${VOTERS_NEEDED} voters: add a node, however small.`]),
    ...voterViews(snapshot).flatMap(({ reason }) => reason ?? []),
    ...loneTexts(snapshot),
    ...fenceTexts(snapshot),
    ...tieBreakerTroubles(snapshot),
  ];
}
