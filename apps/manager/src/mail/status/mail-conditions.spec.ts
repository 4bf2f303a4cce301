import { expect, it, vi } from 'vitest';
import { NO_PLACEMENT } from '../model/mail-placement.js';
import type { MailServiceEntity } from '../model/mail-service.entity.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { judgeMailAvailability } from './mail-availability.js';
import { judgeMailService } from './mail-conditions.js';
import { MailServiceWatch } from './mail-service-watch.js';

const service = { id: 'mail', createdAt: new Date(0), spec: { address: '10.0.0.8' } } as MailServiceEntity;
const node = (id: string, report: object | null) =>
  ({ id, name: id, roles: ['mail', 'app-server'], report, silence: `${id} is silent.` }) as ReportingNode;

function judgeWithHolder(holderId: string | null) {
  const writerRoles = [{ id: 'mail', state: 'standby', holderId, trouble: null }];
  const standby = node('second', { sections: ['mail'], mailServer: { state: 'standby' }, writerRoles });
  return judgeMailService(service, [node('first', null), standby], NO_PLACEMENT);
}

it('does not call the service down while a silent node still holds the role', () => {
  expect(judgeWithHolder('first')).toMatchObject({ state: 'unknown', reason: 'first is silent.' });
  expect(judgeWithHolder(null)).toMatchObject({ state: 'down', reason: 'No node serves mail. first is silent.' });
});

it.each([
  ['first', 0],
  [null, 1],
])('with a silent node and the holder %s, raises %i alarms', async (holderId, count) => {
  const condition = judgeWithHolder(holderId);
  const availability = judgeMailAvailability(condition, undefined, new Date());
  const conditions = { read: () => ({ ...condition, availability }) };
  const alarms = { raised: () => new Map(), raise: vi.fn() };
  const transactor = { run: (work: () => unknown) => work() };
  const watch = new MailServiceWatch(conditions as never, alarms as never, transactor as never, {} as never);
  await watch.work();
  await watch.work();
  expect(alarms.raise).toHaveBeenCalledTimes(count);
});

it.each([
  [null, 'down'],
  ['2026-01-01T00:00:00.000Z', 'up'],
])("with the provider's confirmation %s, is %s", (confirmedAt, state) => {
  const routing = [{ address: '10.0.0.8', prefixLength: 32, confirmedAt, fault: null }];
  const holder = node('first', { mailServer: { state: 'serving', isSingle: true }, routing });
  expect(judgeMailService(service, [holder], NO_PLACEMENT).state).toBe(state);
});
