import { type AgentConfig, VERSION } from '#libs/config';
import type { Host } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import type { IdentityStore } from '../../identity/identity.store.js';
import { systemLoad } from '../../load-balancing/load/load-reader.js';
import { nodeFacts } from './node-facts.js';
import { segmentDevice, type MachineFacts } from '../../machine/machine-facts.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { runChecks, type JoinCheck } from './checks/check.js';
import { kernelModulesCheck } from './checks/kernel-modules.check.js';
import { agentVersionCheck, diskCheck, hostedDataCheck, membershipCheck, portsCheck } from './checks/machine.checks.js';
import { directRoutingCheck, masqueradingCheck, tunnelingCheck } from './checks/method.checks.js';
import { arpSysctlsCheck, virtualIpConflictCheck } from './checks/network.checks.js';
import { reachManagerCheck } from './checks/reach-manager.check.js';
import { EnrolmentService } from './enrolment.service.js';
import { JoinGate } from './join-gate.js';
import { JoinKeyMaker } from './join-key.maker.js';
import { JoinOfferStore } from './join-offer.store.js';
import { JoinServer, type JoinServerOptions } from './join-server.js';
import { LocalPage } from './local-page.js';
import { PathProbes } from './path-probes.js';

export interface JoinParts {
  readonly config: AgentConfig;
  readonly host: Host;
  readonly directory: StateDirectory;
  readonly identity: IdentityStore;
  readonly machine: MachineFacts;
  readonly clock: Clock;
  readonly log: Log;
  readonly arrivals: JoinServerOptions['arrivals'];
  readonly confirmTerms: JoinServerOptions['confirmTerms'];
  readonly watchdogStatus: JoinServerOptions['watchdogStatus'];
  readonly siteLogs: JoinServerOptions['siteLogs'];
  readonly listRemovedNodeIds: JoinServerOptions['listRemovedNodeIds'];
  readonly listPurges: JoinServerOptions['listPurges'];
  readonly siteRuns: JoinServerOptions['siteRuns'];
  readonly requestCertificate: () => Promise<string>;
  readonly onNewMember: () => Promise<void>;
  readonly isConnected: () => boolean;
}

/** Creates the on-disk store of offered join keys. Their certificate is created only once. */
export function composeOffers(directory: StateDirectory, clock: Clock): JoinOfferStore {
  return new JoinOfferStore(directory, (days) =>
    createSelfSigned({ commonName: 'directorate-agent', now: clock.now(), days }),
  );
}

export function composeKeyMaker(
  parts: Pick<JoinParts, 'config' | 'identity' | 'machine' | 'clock'>,
  offers: JoinOfferStore,
): JoinKeyMaker {
  const { config, identity, machine, clock } = parts;
  return new JoinKeyMaker({
    identity,
    offers,
    hostname: machine.hostname,
    addresses: config.addresses,
    port: config.port,
    clock,
  });
}

/** Creates the servers for joining: the HTTPS join API and, unless it is disabled, the local page. */
export function composeJoin(parts: JoinParts): { readonly joinServer: JoinServer; readonly page: LocalPage | null } {
  const { config, host, directory, identity, machine, clock, log } = parts;
  const offers = composeOffers(directory, clock);
  const enrolment = new EnrolmentService({
    identity,
    offers,
    requestCertificate: parts.requestCertificate,
    clock,
    log,
    onNewMember: parts.onNewMember,
  });
  const checks = joinChecks(parts);
  const probes = new PathProbes(host.network);
  const load = systemLoad(config.queueFile, clock);
  const joinServer = new JoinServer({
    port: config.port,
    identity,
    offers,
    gate: new JoinGate(offers, identity, clock),
    enrolment,
    facts: () => nodeFacts(machine, identity, host.network, clock),
    test: (request) => runChecks(checks, request),
    probe: (step) => probes.run(step),
    load: () => load.read(),
    arrivals: parts.arrivals,
    confirmTerms: parts.confirmTerms,
    watchdogStatus: parts.watchdogStatus,
    siteLogs: parts.siteLogs,
    listRemovedNodeIds: parts.listRemovedNodeIds,
    listPurges: parts.listPurges,
    siteRuns: parts.siteRuns,
    log,
  });
  const keys = composeKeyMaker(parts, offers);
  const { isConnected } = parts;
  const page = new LocalPage({
    port: config.pagePort,
    hostname: machine.hostname,
    directory,
    identity,
    keys,
    isConnected,
    log,
  });
  return { joinServer, page: config.pagePort === 0 ? null : page };
}

function joinChecks({ config, host, identity }: JoinParts): JoinCheck[] {
  const device = (): string => segmentDevice(config.device, config.addresses);
  return [
    reachManagerCheck(),
    kernelModulesCheck(host.modules),
    directRoutingCheck(host.network),
    tunnelingCheck(host.network, host.modules),
    masqueradingCheck(host.network),
    arpSysctlsCheck(host.network, device),
    virtualIpConflictCheck(host.network),
    diskCheck(config.stateDir),
    portsCheck(config.port),
    agentVersionCheck(VERSION),
    hostedDataCheck(config.hostedData),
    membershipCheck(() => identity.member()),
  ];
}
