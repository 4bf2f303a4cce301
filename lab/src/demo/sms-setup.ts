import { fileURLToPath } from 'node:url';
import { SMS_PORTS } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { poll } from '#libs/testing';
import type { ClusterApi } from '../cluster/api.js';
import type { Step } from '../cluster/step.js';
import type { Lab } from '../lab.js';
import type { ClusterSetup } from './cluster-setup.js';
import { CLIENT_NAME, isServer, type Member, VIRTUAL_IP } from './topology.js';
import { countVisits, renderVisits, type Visit, type VisitCount } from './visits.js';

const SMS_URL = `http://${VIRTUAL_IP}:${SMS_PORTS.http}/messages`;
/** The password is no secret, because only the demo's machines can reach the gateways. */
const ACCOUNT = { name: 'demo', password: 'demonstration' } as const;
const LINK = 'trial';
const MESSAGES = 30;
const LIMIT_MS = 120_000;
const POLL_MS = 200;

/** The result of an attempt to send a message. */
export type Texted = { readonly id: string; readonly failure: null } | { readonly id: null; readonly failure: string };

interface Node {
  readonly id: string;
  readonly spec: { readonly roles: readonly string[] };
}
/** A message with its timeline. */
export interface Story {
  readonly state: string;
  readonly reason: string | null;
  readonly timeline: readonly { readonly node: { readonly name: string | null } | null }[];
}

export interface SmsSetupOptions {
  readonly api: ClusterApi;
  readonly lab: Lab;
  readonly wanted: readonly Member[];
  readonly step: Step;
  readonly signal: AbortSignal;
  readonly setup: Pick<ClusterSetup, 'balance'>;
}

/** Sets up gateways on all nodes behind the virtual IP, and a loopback link. */
export class SmsSetup {
  constructor(private readonly options: SmsSetupOptions) {}

  /** Returns how many messages each node accepted. */
  async serve(): Promise<VisitCount> {
    const { setup } = this.options;
    // Configure first, so that a gateway accepts messages as soon as it starts.
    await this.options.step('Create an SMS account, a loopback link and a route', () => this.#configure());
    await this.options.step('Start SMS gateways on the nodes', () => this.#startGateways());
    await setup.balance({ name: 'sms', port: SMS_PORTS.http, checks: [{ kind: 'http', target: '/health' }] });
    return this.options.step(`Send ${MESSAGES} SMS through the virtual IP`, () => this.#send());
  }

  async sendAgain(): Promise<string> {
    return renderTexts(await this.#send());
  }

  async #configure(): Promise<void> {
    await this.#make('accounts', ACCOUNT.name, { password: ACCOUNT.password, senders: ['DEMO'] });
    await this.#make('links', LINK, { transport: { kind: 'loopback' } });
    await this.#make('routes', 'all', { links: [{ link: LINK }] });
  }

  async #make(kind: string, name: string, spec: object): Promise<void> {
    const { api } = this.options;
    if ((await api.byName(`/sms/${kind}`, name)) !== null) return;
    await api.run('POST', `/sms/${kind}`, { body: { name, spec } });
  }

  async #startGateways(): Promise<void> {
    const { api, wanted } = this.options;
    const { items } = await api.get<{ readonly items: readonly (Node & { readonly name: string })[] }>(
      '/nodes?limit=500',
    );
    for (const { id, name } of items) {
      if (!wanted.some((member) => member.name === name && isServer(member))) continue;
      const { body, etag } = await api.send<Node>('GET', `/nodes/${id}`);
      const { roles } = body.spec;
      if (roles.includes('sms')) continue;
      const spec = { roles: [...roles, 'sms'] };
      await api.run('PATCH', `/nodes/${id}`, { body: { spec }, ...(etag === null ? {} : { etag }) });
    }
  }

  async #send(): Promise<VisitCount> {
    const { api, lab } = this.options;
    const texter = fileURLToPath(new URL('texter.js', import.meta.url));
    const argv = [process.execPath, texter, SMS_URL, `${ACCOUNT.name}:${ACCOUNT.password}`, MESSAGES.toString()];
    const answer = await lab.machine(CLIENT_NAME).exec(argv, { timeoutMs: LIMIT_MS });
    if (answer.exitCode !== 0) throw new DomainError('command-failed', `The client failed: ${answer.stderr.trim()}`);
    const visits: Visit[] = [];
    const endMs = Date.now() + LIMIT_MS;
    for (const { id, failure } of JSON.parse(answer.stdout) as Texted[]) {
      if (id === null) visits.push({ answer: null, failure });
      else visits.push(await this.#follow(() => api.get<Story>(`/sms/messages/${id}`), endMs));
    }
    return countVisits(visits);
  }

  async #follow(ask: () => Promise<Story>, endMs: number): Promise<Visit> {
    let state = '';
    const readOutcome = async (): Promise<Visit | undefined> => {
      const story = await ask();
      state = story.state;
      return visitOf(story) ?? undefined;
    };
    const found = await poll(readOutcome, {
      limitMs: endMs - Date.now(),
      everyMs: POLL_MS,
      signal: this.options.signal,
    });
    return found?.value ?? { answer: null, failure: `still ${state}` };
  }
}

export const renderTexts = (texts: VisitCount): string => `${MESSAGES} SMS to ${SMS_URL}: ${renderVisits(texts)}`;

/** Returns the node that accepted a delivered message, or why delivery failed. Null means that it is still pending. */
export function visitOf({ state, reason, timeline }: Story): Visit | null {
  if (state === 'delivered') {
    const taker = timeline.find(({ node }) => node !== null)?.node?.name;
    return { answer: taker ?? 'a node that is gone', failure: null };
  }
  return ['failed', 'expired', 'cancelled'].includes(state) ? { answer: null, failure: reason ?? state } : null;
}
