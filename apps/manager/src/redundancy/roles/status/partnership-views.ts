import type { LoneGround } from '#libs/contracts';
import { messagesVersionOf } from '#libs/contracts';
import { arePartners, knowsDevice } from '../../arbiter/partnerships.js';
import type { FenceDeviceView } from '../api/partnership.dto.js';
import { nodeIn, reportIn, type RolesSnapshot } from './roles-snapshot.js';

const GROUNDS: Readonly<Record<LoneGround, string>> = {
  'casting-vote': 'by its casting vote',
  fence: 'because a fence device reported the other voter as off',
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
  return hasQuorum && partnership !== undefined && (partnership.hasCastingVote || partnership.fenceTrouble === null);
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
    const isCasting = reportIn(snapshot, partnerId)?.arbiter?.partnership?.hasCastingVote === true;
    return `If ${name} stops responding, ${partner} ${isCasting ? 'continues automatically' : 'powers it off and takes over'}.`;
  });
  return [
    'Two nodes cannot distinguish a dead partner from a cut cable. Virtual IPs fail over automatically; roles need a fence device or your confirmation.',
    ...fates,
    ...slowFenceTexts(snapshot),
    'Add any third node with etcd-server: it becomes the witness and removes these limits.',
  ];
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
  const [report, device] = [reportIn(snapshot, partnerId), snapshot.settings.fenceDevices[nodeId]];
  if (report && device && !knowsDevice(messagesVersionOf(report.agentVersion), device))
    return `The agent on ${nodeIn(snapshot, partnerId).name} is too old for this kind of device.`;
  const said = report?.arbiter?.partnership;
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
