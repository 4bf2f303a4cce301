import { readManagerConfig, withPairDatabase } from '#libs/config';
import { type Finding, findingText, ownerOf } from '#libs/installation';
import { backUpBeforeUpgrade } from '../backup/before-upgrade.js';
import { type Site, storedSettings } from '../installation/site.js';
import type { SetupWishes } from './answers.js';
import { decide, nameCluster, showPanel } from './cluster-name.js';
import { refuseForeignCluster, untilServing } from './cluster-spec.js';
import { firstLogIn, forgetPassword } from './first-log-in.js';
import { completeSettings, writeSettings } from './manager-settings.js';
import { preflight, refuseTakenAddress } from './preflight.js';
import type { Terminal } from './questions.js';
import { ownRedisUrl, writeRedis } from './redis-settings.js';
import type { PrintLine } from './print-line.js';
import { startUnits } from './start-units.js';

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
  showFindings(findings, wishes.check, print);
  if (findings.some(({ state }) => state === 'fault')) {
    print('\nNothing was changed. Fix the faults above, then run setup again.');
    return false;
  }
  if (wishes.check) return true;

  const owner = await ownerOf(site.stateDir);
  // The cluster is named through the API, so that step is skipped when the manager is not started.
  const wish = wishes.start ? await decide({ draft, isNew, owner }, wishes, terminal) : null;
  if (wish !== null) await refuseTakenAddress(site, wish.quorumIp);

  const config = await completeSettings(site, settings, { owner, ownRedis }, print);
  await refuseForeignCluster(config, owner);
  const former = await backUpBeforeUpgrade(site, config);
  if (former !== null) print(`Backup        ${former.file}: the state from before the upgrade`);
  const password = await firstLogIn(site, config, owner, print);
  await writeSettings(site, settings, owner, print);
  await writeRedis(site, config, owner, print);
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
    await nameCluster(site, { config, owner, wish }, print);
    showPanel(config, wish, print);
  }
  const way = password === null ? 'with your existing password' : `with the one-time password ${password}`;
  print(`Log in        as admin, ${way}`);
  await forgetPassword(site);
  return true;
}

function showFindings(findings: readonly Finding[], isAsked: boolean, print: PrintLine): void {
  const shown = isAsked ? findings : findings.filter(({ state }) => state !== 'good');
  for (const finding of shown) print(findingText(finding));
}
