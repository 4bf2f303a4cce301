import { existsSync } from 'node:fs';
import { eventually, expect } from '../../../lab/src/checks/expect.js';
import type { Chapter, Installation } from '../../../lab/src/install/installation.js';
import { command } from '../manual.js';

export const VIRTUAL_IP = '10.77.0.80';
const REMEDY = 'apt install linux-image-$(dpkg --print-architecture)';
const SHOW_ALARM = command('directorate alarms show ID');

interface Alarm {
  readonly id: string;
  readonly code: string;
  readonly subject: { readonly name: string };
  readonly message: string;
}

interface Observed {
  readonly status: { readonly state: string; readonly reason: string };
}

/**
 * Checks that a director without IPVS shows nothing as healthy that cannot work, and that every message names the
 * package that fixes the problem.
 */
async function proveDirectorWithoutIpvs({ manager, nodes }: Installation): Promise<void> {
  const [director] = nodes;
  const { value: alarm } = await eventually(`an alarm for ${director.name}`, 60_000, async () => {
    const { items } = JSON.parse(await manager.run('directorate alarms list -o json')) as { items: Alarm[] };
    return items.find(({ code, subject }) => code === 'node-state' && subject.name === director.name);
  });
  expect(alarm.message.includes(REMEDY), `the alarm names no remedy: ${alarm.message}`);
  const shown = await manager.run(SHOW_ALARM({ ID: alarm.id }));
  expect(shown.includes(REMEDY), `directorate alarms show: ${shown}`);
  for (const subject of [`nodes show ${director.name}`, 'services show shop']) {
    const { status } = JSON.parse(await manager.run(`directorate ${subject} -o json`)) as Observed;
    expect(status.state !== 'up', `${subject} is up though nothing can be balanced`);
  }
  const found = await director.refused('directorate-agent doctor');
  expect(found.includes('linux-image-$(dpkg --print-architecture)'), `the doctor names no remedy: ${found}`);
}

export const service: Chapter = {
  name: 'service',
  about: 'a node gets ready for a balanced service, and a director says when its kernel cannot balance',
  async run(installation) {
    const { manager, nodes } = installation;
    const hasIpvs = existsSync('/proc/net/ip_vs');
    const told = await manager.run(`directorate nodes update ${nodes[0].name} --roles director,app-server 2>&1`);
    expect(hasIpvs || told.includes(REMEDY), `nobody says that the kernel has no IPVS: ${told}`);
    await installation.balance('shop', VIRTUAL_IP);
    if (!hasIpvs) await proveDirectorWithoutIpvs(installation);
  },
};
