import { expect, it } from 'vitest';
import type { AlarmWays } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { chooseManagerWatchdogs } from './choose-manager-watchdogs.js';

const WAYS: AlarmWays = {
  mail: { host: 'mail.example', port: 25, from: 'directorate@shop.example' },
  provider: null,
  snmp: { receivers: ['monitor.example'], inform: false, oid: '1.3', community: 'secret' },
};
const node = (id: string, role: MachineRole, sections = ['lookout']) => ({
  id,
  roles: [role],
  sections,
});
const MACHINES = [
  node('web', 'app-server'),
  node('joining', 'director', []),
  node('front', 'director'),
  node('filer', 'storage'),
  node('second', 'standby'),
];
const chosen = (given: AlarmWays): string[] =>
  chooseManagerWatchdogs(MACHINES, ['second'], given).map(
    ({ machine, ways }) => `${machine.id} ${ways.snmp?.community ?? '-'}`,
  );

it('chooses three nodes, and gives no secret to a node that only makes up the number', () => {
  expect(chosen(WAYS)).toEqual(['front secret', 'second secret', 'web -']);
});

it('chooses no node that would have no notification channel', () => {
  expect(chosen({ ...WAYS, mail: null })).toEqual(['front secret', 'second secret']);
});

const withMail = (settings: Partial<AlarmWays['mail']>, snmp: AlarmWays['snmp']): string[] => {
  const mail = { host: 'mail.example', port: 587, from: 'directorate@shop.example', ...settings };
  return chooseManagerWatchdogs(MACHINES, ['second'], { mail, provider: null, snmp }).map(
    ({ machine, ways }) => `${machine.id} ${ways.mail === null ? '-' : 'mail'}`,
  );
};

it('gives a mail password only to trusted nodes', () => {
  const login = { userName: 'alarms', password: 'secret' };
  expect(withMail({ login }, WAYS.snmp)).toEqual(['front mail', 'second mail']);
  expect(withMail({ login }, null)).toEqual(['front mail', 'second mail']);
});
