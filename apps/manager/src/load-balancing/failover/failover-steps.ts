import type { FailoverSection } from '#libs/contracts';
import { virtualMacOf } from '#libs/net';
import type { PlannedStep } from '../../fleet/machine-documents/section-steps.js';

const linesOf = (section: FailoverSection | undefined): string[] =>
  (section?.groups ?? []).flatMap(({ addresses, others }) =>
    addresses.map(({ address }) => `${address} with ${others.map(({ name }) => name).join(', ')}`),
  );

const macsOf = (section: FailoverSection | undefined): string[] =>
  (section?.groups ?? []).flatMap(({ routerId, usesVirtualMac }) =>
    usesVirtualMac === true ? virtualMacOf(routerId) : [],
  );

/** Lists a director's steps for virtual IPs with automatic failover. */
export function failoverSteps(before: FailoverSection | undefined, after: FailoverSection | undefined): PlannedStep[] {
  const [former, present] = [linesOf(before), linesOf(after)];
  const held = (section: FailoverSection | undefined): boolean => section?.isHeld === true;
  const [wasOff, off] = [before, after].map((section) => section?.groups.flatMap((one) => one.disabledUntil ?? [])[0]);
  return [
    ...present
      .filter((line) => !former.includes(line))
      .map((line) => ({ command: `share ${line}`, reason: 'the address fails over between these directors' })),
    ...former
      .filter((line) => !present.includes(line))
      .map((line) => ({
        command: `stop sharing ${line}`,
        reason: 'the address no longer fails over between these directors',
      })),
    ...macsOf(after)
      .filter((mac) => !macsOf(before).includes(mac))
      .map((mac) => ({ command: `use the virtual MAC ${mac}`, reason: 'it moves with the virtual IPs' })),
    ...macsOf(before)
      .filter((mac) => !macsOf(after).includes(mac))
      .map((mac) => ({ command: `stop using the virtual MAC ${mac}`, reason: 'no virtual IP has it any more' })),
    ...(off !== undefined && off !== wasOff
      ? [{ command: `do not take over virtual IPs until ${off}`, reason: 'failover is disabled' }]
      : []),
    ...(wasOff !== undefined && off === undefined && after !== undefined
      ? [{ command: 'resume taking over virtual IPs', reason: 'failover is enabled' }]
      : []),
    ...(held(after) && !held(before)
      ? [{ command: 'hand over shared virtual IPs', reason: 'this director is in maintenance' }]
      : []),
    ...(held(before) && after !== undefined && !held(after)
      ? [{ command: 'stand by for shared virtual IPs', reason: 'its maintenance has ended' }]
      : []),
  ];
}
