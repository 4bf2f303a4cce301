import { createServer, type Server } from 'node:https';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { createSecureContext, type SecureContext } from 'node:tls';
import type { z } from 'zod';
import {
  CONFIRM_TERMS_PATH,
  confirmTermsRequest,
  enrolment,
  JOIN_PATHS,
  JOIN_SECRET_HEADER,
  joinTestRequest,
  LOAD_PATH,
  MANAGER_WATCHDOG_PATH,
  managerEndpoints,
  MEMBER_PATHS,
  PAGE_PURGES_PATH,
  pagePurgesQuestion,
  pathProbeStep,
  siteLogQuestion,
  siteRunRequest,
  siteTrafficQuestion,
  type CheckResult,
  type JoinTestRequest,
  type ManagerWatchdogStatus,
  type NodeFacts,
  type NodeLoad,
  type PagePurgesAnswer,
  type PathEnd,
  type PathProbeStep,
  type SiteLogAnswer,
  type SiteLogQuestion,
  type SiteRunAnswer,
  type SiteRunRequest,
  type SiteTrafficAnswer,
  type TermToConfirm,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { isMachineName, managerServerName, nodeServerName } from '#libs/pki';
import type { Membership } from '../../identity/identity.js';
import type { IdentityStore } from '../../identity/identity.store.js';
import { readJson, sendJson } from '../../shared/http-json.js';
import type { Log } from '../../shared/log.js';
import { peerNames } from '../../shared/peer-names.js';
import type { EnrolmentService } from './enrolment.service.js';
import type { JoinGate } from './join-gate.js';
import type { JoinOfferStore } from './join-offer.store.js';
import { JoinRefusal, NEW_KEY_HINT } from './join-refusal.js';

export interface JoinServerOptions {
  readonly port: number;
  readonly identity: IdentityStore;
  readonly offers: JoinOfferStore;
  readonly gate: JoinGate;
  readonly enrolment: EnrolmentService;
  readonly facts: () => Promise<NodeFacts>;
  readonly test: (request: JoinTestRequest) => Promise<CheckResult[]>;
  readonly probe: (step: PathProbeStep) => Promise<PathEnd[]>;
  readonly load: () => Promise<NodeLoad>;
  readonly watchdogStatus: () => ManagerWatchdogStatus;
  readonly confirmTerms: (holderId: string, terms: readonly TermToConfirm[]) => boolean[];
  readonly siteLogs: {
    search(question: SiteLogQuestion): Promise<SiteLogAnswer>;
    listTraffic(cursor: string): Promise<SiteTrafficAnswer>;
  };
  readonly listRemovedNodeIds: () => readonly string[];
  readonly listPurges: (cursor: string) => Promise<PagePurgesAnswer>;
  readonly siteRuns: { answer(request: SiteRunRequest): Promise<SiteRunAnswer> };
  /** Handles HTTP upgrade requests, which are used to transfer the files of sites. */
  readonly arrivals: {
    accept(request: IncomingMessage, connection: Duplex, head: Buffer): Promise<void>;
  };
  readonly log: Log;
}

/** The name of this listener in the log and in status output. */
export const JOIN_API = 'the join API';

const REQUEST_TIMEOUT_MS = 60_000;

/**
 * The agent's HTTPS port. Before the node joins, the manager verifies it by the fingerprint in the join key. Afterwards
 * the manager connects with the node's server name, and both sides present certificates from the cluster's CA.
 */
export class JoinServer {
  readonly name = JOIN_API;
  private server: Server | null = null;
  private memberContext: { readonly certificatePem: string; readonly context: SecureContext } | null = null;

  constructor(private readonly options: JoinServerOptions) {}

  async start(): Promise<void> {
    const { keyPem, certificatePem } = await this.options.offers.certificate();
    const server = createServer(
      {
        key: keyPem,
        cert: certificatePem,
        minVersion: 'TLSv1.2',
        requestCert: true,
        // Only some paths need a client certificate. Their handlers check `authorized`.
        rejectUnauthorized: false,
        SNICallback: (serverName, done) => done(null, this.contextFor(serverName)),
        requestTimeout: REQUEST_TIMEOUT_MS,
      },
      (request, response) => void this.serve(request, response),
    );
    server.on('upgrade', (request, connection, head) => {
      if (this.isFromRemovedNode(request)) connection.destroy();
      else void this.options.arrivals.accept(request, connection, head);
    });
    server.maxConnections = 128;
    server.on('tlsClientError', (error) => this.options.log.debug('a TLS handshake failed', { error: error.message }));
    this.server = server;
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      // Without an address, this listens on IPv4 and IPv6, or on IPv4 only if the host has no IPv6.
      server.listen(this.options.port, resolve);
    });
    server.removeAllListeners('error');
    server.on('error', (error) => this.options.log.warn('the join server had an error', { error: error.message }));
  }

  /** The port actually bound, which differs from the configured one if that is 0. */
  port(): number {
    const address = this.server?.address();
    return typeof address === 'object' && address !== null ? address.port : this.options.port;
  }

  async stop(): Promise<void> {
    const { server } = this;
    if (server === null) return;
    await new Promise<void>((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  }

  private contextFor(serverName: string): SecureContext | undefined {
    const member = this.options.identity.member();
    if (member === null || serverName !== nodeServerName(member.machineId, member.clusterId)) return undefined;
    if (this.memberContext?.certificatePem !== member.certificatePem) {
      const { certificatePem, keyPem, caPem } = member;
      const context = createSecureContext({ key: keyPem, cert: certificatePem, ca: caPem, minVersion: 'TLSv1.2' });
      this.memberContext = { certificatePem, context };
    }
    return this.memberContext.context;
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      sendJson(response, 200, await this.answer(request));
    } catch (error) {
      const refusal =
        error instanceof JoinRefusal
          ? error
          : new JoinRefusal('internal', messageOf(error), "Check the agent's log on the node.");
      if (!(error instanceof JoinRefusal)) this.options.log.error('a join request failed', { error: messageOf(error) });
      sendJson(response, refusal.code === 'internal' ? 500 : 403, refusal.body());
    }
  }

  private async answer(request: IncomingMessage): Promise<unknown> {
    const { options } = this;
    const { gate } = options;
    if (this.isFromRemovedNode(request))
      throw new JoinRefusal('join-key-foreign', 'The caller has been removed from the cluster', 'Join the host again.');
    const header = request.headers[JOIN_SECRET_HEADER];
    const secret = typeof header === 'string' ? header : undefined;
    switch (request.url) {
      case JOIN_PATHS.facts:
        await gate.admit(secret);
        return options.facts();
      case JOIN_PATHS.test: {
        await gate.admitUnused(secret);
        return { checks: await options.test(await bodyOf(request, joinTestRequest)) };
      }
      case JOIN_PATHS.probe:
        await gate.admitUnused(secret);
        return { ends: await options.probe(await bodyOf(request, pathProbeStep)) };
      case MEMBER_PATHS.probe:
        this.admitManager(request, 'test the network');
        return { ends: await options.probe(await bodyOf(request, pathProbeStep)) };
      case JOIN_PATHS.csr:
        await gate.admit(secret);
        return options.enrolment.csr();
      case JOIN_PATHS.enrol: {
        const offer = await gate.admit(secret);
        return options.enrolment.enrol(await bodyOf(request, enrolment), offer);
      }
      case MEMBER_PATHS.managerMoved:
        return this.managerMoved(request);
      case MEMBER_PATHS.siteLogs:
        this.admitManager(request, 'read the logs of sites');
        return options.siteLogs.search(await bodyOf(request, siteLogQuestion));
      case MEMBER_PATHS.siteTraffic:
        this.admitManager(request, 'read the traffic of sites');
        return options.siteLogs.listTraffic((await bodyOf(request, siteTrafficQuestion)).cursor);
      case MEMBER_PATHS.siteRuns:
        this.admitManager(request, 'run commands for sites');
        return options.siteRuns.answer(await bodyOf(request, siteRunRequest));
      case LOAD_PATH:
        this.admitMachine(request, 'for its load');
        return options.load();
      case MANAGER_WATCHDOG_PATH:
        this.admitMachine(request, 'when it last heard from the manager');
        return options.watchdogStatus();
      case PAGE_PURGES_PATH:
        this.admitMachine(request, 'for the purges of the page cache');
        return options.listPurges((await bodyOf(request, pagePurgesQuestion)).cursor);
      case CONFIRM_TERMS_PATH:
        return this.confirmTerms(request);
      default:
        throw new JoinRefusal('invalid-input', 'There is no such path', NEW_KEY_HINT);
    }
  }

  private async confirmTerms(request: IncomingMessage): Promise<{ confirmed: boolean[] }> {
    const { clusterId } = this.admitMachine(request, 'to confirm a role');
    const names = peerNames(request);
    const { holderId, terms } = await bodyOf(request, confirmTermsRequest);
    if (!names.includes(nodeServerName(holderId, clusterId))) {
      throw new JoinRefusal(
        'join-key-foreign',
        'A node may ask only about its own roles',
        "Connect with the holder's certificate.",
      );
    }
    return { confirmed: this.options.confirmTerms(holderId, terms) };
  }

  private isFromRemovedNode(request: IncomingMessage): boolean {
    const [names, clusterId] = [peerNames(request), this.options.identity.member()?.clusterId ?? ''];
    return this.options.listRemovedNodeIds().some((machineId) => names.includes(nodeServerName(machineId, clusterId)));
  }

  /** Refuses callers that are not nodes of this cluster. */
  private admitMachine(request: IncomingMessage, what: string): Membership {
    const member = this.options.identity.member();
    if (member === null || !peerNames(request).some((name) => isMachineName(name, member.clusterId))) {
      throw new JoinRefusal(
        'join-key-foreign',
        `Only nodes of the same cluster may ask this node ${what}`,
        "Connect with a node certificate, and use this node's TLS server name.",
      );
    }
    return member;
  }

  /** Refuses callers other than the manager of this cluster. */
  private admitManager(request: IncomingMessage, what: string): Membership {
    const member = this.options.identity.member();
    if (member === null || !peerNames(request).includes(managerServerName(member.clusterId))) {
      throw new JoinRefusal(
        'join-key-foreign',
        `Only the manager of this node's cluster may ${what}`,
        "Connect with the manager's certificate, and use this node's TLS server name.",
      );
    }
    return member;
  }

  private async managerMoved(request: IncomingMessage): Promise<{ sequence: number }> {
    const { identity, log } = this.options;
    const member = this.admitManager(request, 'announce a new manager address');
    const endpoints = await bodyOf(request, managerEndpoints);
    if (!(await identity.moveManager(endpoints))) {
      throw new JoinRefusal(
        'invalid-input',
        `Sequence ${endpoints.sequence} is lower than ${member.endpoints.sequence}, which this node knows`,
        'Send the manager endpoints again, with a higher sequence number.',
      );
    }
    log.info("the manager's address has changed", { addresses: endpoints.addresses, sequence: endpoints.sequence });
    return { sequence: endpoints.sequence };
  }
}

async function bodyOf<S extends z.ZodType>(request: IncomingMessage, schema: S): Promise<z.output<S>> {
  let body: unknown;
  try {
    body = await readJson(request);
  } catch (error) {
    throw new JoinRefusal('invalid-input', `The body is not valid: ${messageOf(error)}`, 'Send JSON.');
  }
  const parsed = schema.safeParse(body);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const where = issue?.path.map(String).join('/') ?? '';
  throw new JoinRefusal(
    'invalid-input',
    `/${where}: ${issue?.message ?? 'not valid'}`,
    'Update the agent and the manager to the same release.',
  );
}
