import type { EntityManager } from 'typeorm';
import type { DocumentSections } from '#libs/contracts';
import { readEntities } from '../../platform/database/prepared.js';
import { isGateway, type SmsView } from '../configuration/documents/sms-section.js';
import { SmsMonitorEntity } from './monitor.entity.js';

/** Gives the enabled host monitors to every node that runs a gateway. */
export async function readMonitorSections(
  tx: EntityManager,
  { machines }: Pick<SmsView, 'machines'>,
): Promise<Map<string, DocumentSections>> {
  const gateways = machines.filter(isGateway);
  const rows = gateways.length === 0 ? [] : await readEntities(tx, SmsMonitorEntity, 'ORDER BY id');
  const hostMonitors = rows.flatMap(({ id, spec: { enabled, host, checks } }) => (enabled ? { id, host, checks } : []));
  return new Map(hostMonitors.length === 0 ? [] : gateways.map(({ id }) => [id, { hostMonitors }]));
}
