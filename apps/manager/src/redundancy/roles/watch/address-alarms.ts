import type { Failover } from '../../../load-balancing/failover/failover.service.js';
import type { NewAlarm } from '../../../records/alarms/alarm.js';
import { REDUNDANCY } from '../../model/settings.entity.js';
import type { RolesSnapshot } from '../status/roles-snapshot.js';

/** Returns one alarm for all addresses that clients would not follow to another node. They usually have one cause. */
export async function findImmovableAddresses(snapshot: RolesSnapshot, failover: Failover): Promise<NewAlarm[]> {
  const hasDirectorPair = [...snapshot.machines.values()].filter(({ roles }) => roles?.includes('director')).length > 1;
  const [message] = [
    ...(hasDirectorPair ? await failover.listAddressFaults() : []),
    ...(snapshot.addressFaults?.values() ?? []),
  ];
  const hint = '"directorate redundancy status" lists everything that is affected.';
  return message === undefined
    ? []
    : [{ code: 'address-immovable', severity: 'warning', subject: REDUNDANCY, message, hint }];
}
