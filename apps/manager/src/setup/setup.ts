import { type ManagerConfig, readManagerConfig, withPairDatabase } from '#libs/config';
import { type Finding, findingText, ownerOf } from '#libs/installation';
import { backUpBeforeUpgrade } from '../manager-backup/before-upgrade.js';
import { type Site, storedSettings } from '../installation/site.js';
import type { SetupWishes } from './answers.js';
import { showFirewall, turnFirewallOn } from './close-server.js';
import { decide, nameCluster, showPanel } from './cluster-name.js';
import {
  presentCluster,
  refuseClusterWithNodes,
  refuseForeignCluster,
  untilServing,
  withOwnApi,
} from './cluster-spec.js';
import { firstLogIn, forgetPassword } from './first-log-in.js';
import { setUpFirstServer } from './first-server.js';
import { completeSettings, writeSettings } from './manager-settings.js';
import { maskRpcbind } from './mask-rpcbind.js';
import { assertAgentInstalled, createJoinOffer } from './own-agent.js';
import { preflight, refuseTakenAddress } from './preflight.js';
import type { Terminal } from './questions.js';
import { ownRedisUrl, writeRedis } from './redis-settings.js';
import type { PrintLine } from './print-line.js';
import { logRootIn, type OwnManager } from './root-login.js';
import { startUnits } from './start-units.js';
import { type HostingPlan, planHosting } from './hosting-plan.js';
import { checkHosting } from './hosting-preflight.js';

/**
 * Sets up this host as a manager. Each step checks the current state first, so a second run changes only what was
 * requested and continues an interrupted run. Returns false if the preflight found a fault; nothing is changed in that
 * case.
 */
export async function setup(
  site: Site,
  wishes: SetupWishes,
  terminal: Terminal | null,
  print: PrintLine,
): Promise<boolean> {
  const settings = new Map([...(await storedSettings(site)), ...wishes.settings]);
  const ownRedis = ownRedisUrl(site);
  const draft = withPairDatabase(
    readManagerConfig({
      DATABASE_URL: 'postgres://',
      REDIS_URL: ownRedis,
      ...Object.fromEntries(settings),
      DIRECTORATE_STATE_DIR: site.stateDir,
    }),
  );
  const isNew = !settings.has('DATABASE_URL');
  const findings = await preflight(site, settings, isNew ? null : draft);
  const hosting = wishes.hosting && (await planHosting(site, draft, wishes.hosting));
  if (hosting !== null && !hasFault(findings)) findings.push(...(await checkHosting(site, hosting, isNew)));
  showFindings(findings, wishes.check, print);
  if (hasFault(findings)) {
    print('\nNothing was changed. Fix the faults above, then run setup again.');
    return false;
  }
  if (wishes.standby) await assertAgentInstalled(site);
  if (wishes.check) return true;

  const owner = await ownerOf(site.stateDir);
  if (wishes.standby && !isNew) await refuseClusterWithNodes(draft, owner);
  // The cluster is named through the API, so that step is skipped when the manager is not started.
  const wish =
    wishes.start && !wishes.standby ? await decide({ draft, isNew, owner, hosting }, wishes, terminal) : null;
  if (wish !== null) await refuseTakenAddress(site, wish.quorumIp);

  const config = await completeSettings(site, settings, { owner, ownRedis }, print);
  await refuseForeignCluster(config, owner);
  const former = await backUpBeforeUpgrade(site, config);
  if (former !== null) print(`Backup        ${former.file}: the state from before the upgrade`);
  const password = await firstLogIn(site, config, owner, print);
  await writeSettings(site, settings, owner, print);
  await writeRedis(site, config, owner, print);
  if (wishes.standby) {
    await offerAsStandby(site, config, print);
    return true;
  }
  if (wish === null) {
    print(
      '\nNothing was started. With systemd, run setup again without --no-start. Without systemd, start Redis and the',
    );
    print('manager yourself, then set up the cluster in the panel.');
  } else {
    await startUnits(site, config);
    if ((await untilServing(site, config)) === 'standby') {
      print('Manager       on standby: another manager is active, and this one takes over if it fails');
      return true;
    }
    print('Manager       running');
    const formerQuorumIp = (await presentCluster(config, owner))?.quorumIp ?? undefined;
    await nameCluster(site, { config, owner, wish }, print);
    if (hosting !== null) await setUpHosting(site, { config, owner, formerQuorumIp, ...wish }, hosting, wishes, print);
    showPanel(config, wish, print);
  }
  const way = password === null ? 'with your existing password' : `with the one-time password ${password}`;
  print(`Log in        as admin, ${way}`);
  if (wishes.isQuiet !== true) await forgetPassword(site);
  return true;
}

async function setUpHosting(
  site: Site,
  manager: OwnManager,
  plan: HostingPlan,
  { firewall }: SetupWishes,
  print: PrintLine,
): Promise<void> {
  await logRootIn(site, manager, print);
  const { key } = await createJoinOffer(site);
  await withOwnApi(manager.config, manager.owner, site.now(), async (api) => {
    if (firewall !== false) await turnFirewallOn(api);
    await setUpFirstServer(api, key, plan, print);
    await showFirewall(api, print);
  });
  await maskRpcbind(site, print);
}

/** The standby's own cluster is never used, so it gets no name, and its password is not shown. */
async function offerAsStandby(site: Site, config: ManagerConfig, print: PrintLine): Promise<void> {
  await startUnits(site, config);
  await untilServing(site, config);
  const { key } = await createJoinOffer(site);
  print(`\nJoin key of this server, valid for 30 minutes:\n\n${key}\n`);
  print(
    'Give the key to "directorate ha enable" on the first server, or paste it into its panel under High availability.',
  );
}

const hasFault = (findings: readonly Finding[]): boolean => findings.some(({ state }) => state === 'fault');

function showFindings(findings: readonly Finding[], isAsked: boolean, print: PrintLine): void {
  const shown = isAsked ? findings : findings.filter(({ state }) => state !== 'good');
  for (const finding of shown) print(findingText(finding));
}
