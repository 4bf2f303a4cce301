import { MAIL_PORTS } from '#libs/contracts';
import { BackgroundProcesses, SpawnRunner } from '#libs/host';
import { listMailNeeds } from '#libs/mail';
import { mailDirectoryOf, WEB_RUN_DIRECTORY } from '#libs/sites';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import type { Storage } from '../storage/compose-storage.js';
import { mailCommands } from './mail-commands.js';
import { watchMailPorts } from './mail-ports.js';
import { MailPart, type MailPartOptions } from './mail.part.js';
import { ResolverWatch } from './resolver-watch.js';

const PLACES = {
  run: '/run/directorate-mail',
  data: '/var/lib/directorate-mail',
  stores: '/srv/stores',
  sendmail: `${mailDirectoryOf({ run: WEB_RUN_DIRECTORY })}/sendmail.pl`,
};

/** The mail service: Postfix, Dovecot and Rspamd. */
export function mailFeature(
  context: FeatureContext,
  storage: Pick<Storage, 'states' | 'addMountListener'>,
  { isRoleAddress }: Pick<MailPartOptions, 'isRoleAddress'>,
) {
  const { host, directory, bootId, clock, log, random } = context;
  const options = {
    state: directory.pathOf('mail'),
    stores: storage.states,
    directory,
    network: host.network,
    device: context.device,
    isRoleAddress,
    clock,
    log,
    random,
    bootId,
    onChange: context.onService,
    effects: context.effects,
    places: PLACES,
    host: host.sites,
    runner: new SpawnRunner(),
    processes: new BackgroundProcesses(),
    resolvers: new ResolverWatch(clock),
    findPortConflict: watchMailPorts(Object.values(MAIL_PORTS), host.sites, clock),
  };
  const part = new MailPart(options);
  storage.addMountListener({ afterMount: (store) => part.endSessionsOn(store) });
  return {
    load: () => part.load(),
    shutdown: { stopServers: [{ name: 'stop the mail servers', run: () => part.single.stop().then(() => undefined) }] },
    parts: [part],
    roleDrivers: { mail: part.driver },
    commands: mailCommands(part, options),
    programs: () => part.programs(),
    packages: ({ mail }) => (mail === undefined ? {} : listMailNeeds(mail)),
    packageSets: { mail: () => listMailNeeds({ relay: null }) },
    unwantedUnits: { 'dovecot-imapd': ['dovecot.service'], postfix: ['postfix.service'], rspamd: ['rspamd.service'] },
    report: () => part.report(),
    managesAddress: (_device, address) => address === part.single.address.recorded,
    exports: part,
  } satisfies Feature;
}
