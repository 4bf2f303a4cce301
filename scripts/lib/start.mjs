import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { endAll } from './process.mjs';
import { panelPort, refuseTakenPort, refuseWithoutRoot } from './preflight.mjs';
import { prepare } from './prepare.mjs';
import { DATABASES, ETCD, KEEPALIVED, SITES, STORAGE } from './packages.mjs';
import { PROJECT, Refusal, STATE } from './project.mjs';
import { Steps } from './steps.mjs';

const USAGE = `npm start               run a demo cluster with a web service and SMS on this host until Ctrl-C
npm start -- --once     start the demo, test it and stop it; the exit status is 0 or 1
npm start -- --sites    WordPress on three nodes with a database pair (takes a few minutes)
npm start -- --nfs      a cluster with a store on NFS and a site (takes a few minutes)
npm start -- --pairs    a cluster with two directors and two managers (takes a few minutes)
npm start -- --sms      the same as npm start

DIRECTORATE_PORT   port of the panel on 127.0.0.1 (8080)
DIRECTORATE_STATE  directory for state and downloads (${STATE})`;

/** In release 0.2, `--sites` started the demo of NFS. While that cluster exists, the flag goes on opening it. */
const FORMER_SITES = join(STATE, 'sites');
const hasFormerSites = existsSync(FORMER_SITES);
const NFS = {
  variant: 'sites',
  stateDir: hasFormerSites ? FORMER_SITES : join(STATE, 'nfs'),
  packages: [...STORAGE, ...SITES],
};
const WORDPRESS = {
  variant: 'wordpress',
  stateDir: join(STATE, 'wordpress'),
  packages: [...NFS.packages, ...DATABASES, ETCD],
};

/** Each variant is a separate cluster. */
const VARIANTS = [
  { variant: 'plain', flag: '--sms', stateDir: STATE, packages: [] },
  { ...(hasFormerSites ? NFS : WORDPRESS), flag: '--sites' },
  { ...NFS, flag: '--nfs' },
  { variant: 'pairs', flag: '--pairs', stateDir: join(STATE, 'pairs'), packages: [KEEPALIVED, ETCD] },
];
const FLAGS = ['--once', ...VARIANTS.map(({ flag }) => flag)];

/** What `npm start` does. */
export async function start(args) {
  if (args.includes('--help')) {
    console.log(USAGE);
    return;
  }
  const unknown = args.find((arg) => !FLAGS.includes(arg));
  const [chosen = VARIANTS[0], another] = VARIANTS.filter(({ flag }) => args.includes(flag));
  const steps = new Steps();
  const stop = () => endAll();
  process.on('SIGINT', stop);
  process.on('SIGTERM', stop);
  try {
    if (unknown !== undefined)
      throw new Refusal(`npm start has no option ${unknown}. It accepts ${FLAGS.join(', ')} or --help.`);
    if (another !== undefined)
      throw new Refusal(`npm start accepts either ${chosen.flag} or ${another.flag}, not both. Run it once for each.`);
    refuseWithoutRoot('npm start');
    if (hasFormerSites && chosen.flag === '--sites')
      steps.say(`Starting your earlier cluster. To try WordPress instead, remove ${FORMER_SITES}.`);
    const port = panelPort();
    await refuseTakenPort(port);
    await prepare(steps, chosen.packages);
    process.off('SIGINT', stop);
    process.off('SIGTERM', stop);
    const demo = await import(pathToFileURL(`${PROJECT}/dist/lab/src/demo/main.js`).href);
    process.exitCode = await demo.runDemo({
      steps,
      port,
      isOnce: args.includes('--once'),
      variant: chosen.variant,
      stateDir: chosen.stateDir,
      otherStateDirs: VARIANTS.filter(({ stateDir }) => stateDir !== chosen.stateDir).map(({ stateDir }) => stateDir),
      kernelDir: join(STATE, 'kernel'),
      projectDir: PROJECT,
    });
  } catch (error) {
    steps.say(error instanceof Refusal ? error.message : (error?.stack ?? String(error)));
    process.exitCode = 1;
  }
}
