import type { LoneGround } from '#libs/contracts';
import { arePartners } from '../../arbiter/partnerships.js';
import type { FenceDeviceView } from '../api/partnership.dto.js';
import { nodeIn, reportIn, type RolesSnapshot } from './roles-snapshot.js';

const GROUNDS: Readonly<Record<LoneGround, string>> = {
  'casting-vote': 'by its casting vote',
  fence: 'because a fence device reported the other voter as off',
  'tie-breaker': 'because it reached the router while the other voter was silent',
  confirmation: 'because an admin confirmed that the other voters are off',
};

export const lacksWitness = ({ voterIds, machines }: RolesSnapshot): boolean =>
  arePartners(voterIds.map((id) => machines.get(id) ?? {}));

/** If the cluster has exactly two voters and this node is one of them, returns the other voter. */
export const partnerOf = (snapshot: RolesSnapshot, nodeId: string): string | undefined =>
  lacksWitness(snapshot) && snapshot.voterIds.includes(nodeId)
    ? snapshot.voterIds.find((id) => id !== nodeId)
    : undefined;

export const groundOf = (snapshot: RolesSnapshot, nodeId: string): LoneGround | undefined =>
  reportIn(snapshot, nodeId)?.arbiter?.aloneBy;

/** Whether a voter would continue without a majority if this node died now. */
export function continuesWithout(snapshot: RolesSnapshot, nodeId: string): boolean {
  const loneId = snapshot.voterIds.find((id) => groundOf(snapshot, id) !== undefined);
  if (loneId !== undefined) return loneId !== nodeId;
  const { hasQuorum = false, partnership } = reportIn(snapshot, partnerOf(snapshot, nodeId) ?? '')?.arbiter ?? {};
  return (
    hasQuorum &&
    partnership !== undefined &&
    (partnership.hasCastingVote || partnership.fenceTrouble === null || partnership.tieBreaker?.trouble === null)
  );
}

export const loneTexts = (snapshot: RolesSnapshot): string[] =>
  snapshot.voterIds.flatMap((id) => {
    const ground = groundOf(snapshot, id);
    return ground === undefined ? [] : `${nodeIn(snapshot, id).name} votes alone, ${GROUNDS[ground]}.`;
  });

export function withoutWitness(snapshot: RolesSnapshot): string[] {
  if (!lacksWitness(snapshot)) return [];
  const fates = snapshot.voterIds.flatMap((id) => {
    const partnerId = partnerOf(snapshot, id) ?? '';
    if (![id, partnerId].every((one) => reportIn(snapshot, one)?.arbiter?.hasQuorum === true)) return [];
    const [{ name }, partner] = [nodeIn(snapshot, id), nodeIn(snapshot, partnerId).name];
    if (!continuesWithout(snapshot, id)) {
      return `If ${name} dies, all roles stop until you confirm that it is off: here, or with "directorate-agent vote-alone" on ${partner}.`;
    }
    const said = reportIn(snapshot, partnerId)?.arbiter?.partnership;
    const isCasting = said?.hasCastingVote === true;
    if (!isCasting && said?.fenceTrouble !== null)
      return `If ${name} stops responding, ${partner} takes over by the tie-breaker, provided that it reaches the router.`;
    return `If ${name} stops responding, ${partner} ${isCasting ? 'continues automatically' : 'powers it off and takes over'}.`;
  });
  return [
    'Two nodes cannot distinguish a dead partner from a cut cable. Virtual IPs fail over automatically; roles need a fence device, the tie-breaker or your confirmation.',
    ...fates,
    ...slowFenceTexts(snapshot),
    ...tieBreakerWarnings(snapshot),
    'Add any third node with etcd-server: it becomes the witness and removes these limits.',
  ];
}

function tieBreakerWarnings(snapshot: RolesSnapshot): string[] {
  const { tieBreaker } = snapshot.settings.spec;
  if (tieBreaker === undefined) return [];
  return [
    `Warning: if both nodes reach the router ${tieBreaker.routerAddress} but not each other, both will write, and the writes of one are lost.`,
    ...snapshot.voterIds
      .filter((id) => reportIn(snapshot, id)?.arbiter?.partnership?.tieBreaker?.hasWatchdog === false)
      .map(
        (id) =>
          `${nodeIn(snapshot, id).name} has no watchdog that its agent can use. If it is cut off, it stops its roles, but does not reset itself. Check that it has the kernel module softdog, and that no other program uses the watchdog.`,
      ),
  ];
}

/** Says why a tie-breaker that is configured would not work. A missing voter is reported separately. */
export function tieBreakerTroubles(snapshot: RolesSnapshot): string[] {
  const isWhole = snapshot.voterIds.every((id) => reportIn(snapshot, id)?.arbiter?.hasQuorum === true);
  const { spec, disabled } = snapshot.settings;
  if (spec.tieBreaker === undefined || disabled !== null || !lacksWitness(snapshot) || !isWhole) return [];
  return snapshot.voterIds.flatMap((id) => {
    const { trouble = 'Its agent has not applied the setting yet.' } =
      reportIn(snapshot, id)?.arbiter?.partnership?.tieBreaker ?? {};
    return trouble === null ? [] : `${nodeIn(snapshot, id).name} cannot use the tie-breaker. ${trouble}`;
  });
}

const slowFenceTexts = (snapshot: RolesSnapshot): string[] =>
  snapshot.voterIds.flatMap((id) => {
    const seconds = reportIn(snapshot, partnerOf(snapshot, id) ?? '')?.arbiter?.partnership?.slowFenceSeconds;
    return seconds === undefined
      ? []
      : `Warning: the fence device of ${nodeIn(snapshot, id).name} needed ${seconds} s to report the power state. If powering off takes more than 30 s, both nodes stop until you confirm. Restart the device or check its network.`;
  });

export function fenceViews(snapshot: RolesSnapshot): FenceDeviceView[] {
  return Object.entries(snapshot.settings.fenceDevices)
    .filter(([nodeId]) => snapshot.machines.has(nodeId))
    .map(([nodeId, { password: _password, ...device }]) => ({
      ...nodeIn(snapshot, nodeId),
      ...device,
      trouble: fenceTrouble(snapshot, nodeId),
    }));
}

function fenceTrouble(snapshot: RolesSnapshot, nodeId: string): string | null {
  const partnerId = partnerOf(snapshot, nodeId);
  if (partnerId === undefined) return 'The device is used only while its node is one of exactly two voters.';
  const said = reportIn(snapshot, partnerId)?.arbiter?.partnership;
  return said === undefined
    ? `${nodeIn(snapshot, partnerId).name} has not reported whether the device works.`
    : said.fenceTrouble;
}

/** Describes the fence devices that are needed but do not work. */
export const fenceTexts = (snapshot: RolesSnapshot): string[] =>
  lacksWitness(snapshot)
    ? fenceViews(snapshot).flatMap(({ nodeId, name, trouble }) =>
        trouble === null || reportIn(snapshot, partnerOf(snapshot, nodeId) ?? '') === null
          ? []
          : `${name} cannot be fenced. ${trouble}`,
      )
    : [];
