import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually, expect, expectEqual, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { RESPONDER } from '../support/agent.js';
import { CLIENT, type ScenarioMember } from '../support/machines.js';
import type { Scenario } from '../support/scenario.js';
import { aliasesOf, Group, MAIL, NOBODY, STANDBY, TOLERANCE_SECONDS, until } from './group.js';
import type { RoleCluster } from './role-cluster.js';

const PAGE_PORT = 8081;
const CATALOGUE_FILES = ['services/pages.json', 'services/httpd.json'] as const;

const pathOn = (cluster: RoleCluster, node: ScenarioMember, path: string): string =>
  join(cluster.agent(node).dir, path);

/** Gives a node a web server and an empty directory of pages. */
async function installWebServer(cluster: RoleCluster, node: ScenarioMember): Promise<void> {
  const directory = pathOn(cluster, node, 'pages');
  const argv = ['/bin/busybox', 'httpd', '-f', '-p', String(PAGE_PORT), '-h', directory];
  await mkdir(directory);
  const [pagesFile, serverFile] = CATALOGUE_FILES;
  await writeFile(pathOn(cluster, node, pagesFile), JSON.stringify({ name: 'pages', directory }), { mode: 0o644 });
  await writeFile(pathOn(cluster, node, serverFile), JSON.stringify({ name: 'httpd', argv }), { mode: 0o644 });
}

async function untilStatusSays(cluster: RoleCluster, words: RegExp): Promise<void> {
  await until(`the status to say ${words.source}`, async () => {
    const status = await cluster.runLine('directorate redundancy status');
    waitUnless(words.test(status), status);
  });
}

/** The procedures of StaQWare: set up a mirrored active/standby pair, and maintain each of its servers. */
export const staqwareGuide: Scenario<RoleCluster> = {
  name: 'staqware-guide',
  about: "StaQWare's procedures: a mirrored pair, a manual failover, and maintenance with failover disabled for a time",
  async run(cluster, measure) {
    const publish = (node: ScenarioMember, text: string): Promise<void> =>
      writeFile(pathOn(cluster, node, 'pages/index.html'), text);
    const expectPage = async (text: string): Promise<void> => {
      const url = `http://${aliasesOf(MAIL).ipv4}:${PAGE_PORT}/`;
      expectEqual(await cluster.run(CLIENT, 'curl', '-sS', '--noproxy', '*', '-m', '20', url), text, 'the page');
    };
    for (const node of [MAIL, STANDBY]) await installWebServer(cluster, node);
    await publish(MAIL, 'from before the pair');
    await cluster.runLine(`directorate redundancy update --outage-tolerance ${TOLERANCE_SECONDS}s --wait`);
    await cluster.runLine(
      `directorate redundancy-groups add office --identity mail --node mail --standbys standby --wait \
        --addresses ${Object.values(aliasesOf(MAIL)).join()} --services httpd,${RESPONDER} --directories pages`,
    );
    const group = await Group.find(cluster, measure);
    await group.untilAt(MAIL, MAIL);
    await untilStatusSays(cluster, /^Available/);
    await expectPage('from before the pair');

    await publish(MAIL, 'written just before the failover');
    await group.moves('manual failover', MAIL, STANDBY, async () => {
      await cluster.runLine('directorate redundancy handover mail standby --wait');
    });
    await expectPage('written just before the failover');
    await cluster.runLine('directorate redundancy disable --for 24h --reason "new disk" --wait');
    await untilStatusSays(cluster, /^Not available:.*disabled.*new disk/is);
    await group.stays('the former active server is switched off', MAIL, () => cluster.powerOff(MAIL));
    await publish(STANDBY, 'written during the maintenance');
    await untilStatusSays(cluster, /^Not available:.*mail has not reported/s);
    await cluster.powerOn(MAIL);
    await cluster.runLine('directorate redundancy enable --wait');
    await untilStatusSays(cluster, /^Available/);
    await group.moves('fallback', MAIL, MAIL, async () => {
      await cluster.runLine('directorate redundancy handover mail mail --wait');
    });
    await expectPage('written during the maintenance');
    await untilStatusSays(cluster, /^Available/);

    const disabledUntilMs = performance.now() + 60_000;
    await cluster.runLine('directorate redundancy disable --for 1m --reason "new switch" --wait');
    await group.moves('power cut, disabled for a minute', MAIL, STANDBY, async () => {
      await cluster.powerOff(MAIL);
      await eventually('the standby to take over', PATIENCE_MS, async () => {
        const servers = await group.servers(MAIL);
        waitUnless(servers.join() !== NOBODY.join(), 'nobody answers');
        expect(performance.now() > disabledUntilMs, `${servers.join()} answered while failover was disabled`);
        return true;
      });
    });
    await expectPage('written during the maintenance');
    await cluster.powerOn(MAIL);
    await group.down();
    for (const node of [MAIL, STANDBY]) {
      for (const path of ['pages', ...CATALOGUE_FILES]) await rm(pathOn(cluster, node, path), { recursive: true });
    }
  },
};
