import { fileURLToPath } from 'node:url';
import type { Schemas } from '#libs/api-client';
import { SMS_PORTS } from '#libs/contracts';
import type { ClusterApi } from '../../../lab/src/cluster/api.js';
import type { LabMachine, LabProcess } from '../../../lab/src/index.js';
import { CLIENT, type ScenarioMember } from './machines.js';
import { eventually, expect, expectEqual, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';

const PROVIDER_PORT = 2776;
const PASSWORD = 'a-secret';
/** The number of messages that reach the provider before an event, and again after it. */
const ROUND = 50;

interface Line {
  readonly at: number;
  readonly event: 'listening' | 'bound' | 'ended' | 'message';
  readonly bind: number;
  readonly from?: string;
  readonly text?: string;
}

interface Sending {
  readonly accepted: number;
  readonly refused: number;
  readonly unanswered: number;
  readonly longestMs: number;
}

/** Makes the texts of each round unique, also among the scenarios that share a cluster. */
let rounds = 0;

const until = (what: string, isSo: () => boolean): Promise<unknown> =>
  eventually(what, PATIENCE_MS, () => Promise.resolve(isSo()));

/** A client that sends SMS and a provider that allows one bind, both outside of the cluster. */
export class SmsTraffic {
  readonly #lines: Line[] = [];
  readonly #made: string[] = [];
  /** Whether the link lets a gateway that is cut off bind, so that the provider may see two binds. */
  bindsAlone = false;
  #provider: LabProcess | null = null;

  constructor(
    private readonly client: LabMachine,
    /** The API of the active manager. */
    public api: ClusterApi,
  ) {}

  /** Starts the provider, and gives these nodes a link to it. */
  async start(nodeIds: readonly string[]): Promise<void> {
    this.#provider = await this.#spawn('sms-provider', [CLIENT.ipv4, String(PROVIDER_PORT), '50'], this.#lines);
    await until('the provider to listen', () => this.#lines.length > 0);
    await this.api.finish(await this.api.change('PATCH', '/sms/settings', { spec: { doubt: { normal: 'resend' } } }));
    const transport = {
      kind: 'smpp',
      host: CLIENT.ipv4,
      port: PROVIDER_PORT,
      systemId: 'us',
      password: 'pw',
      window: 10,
    };
    await this.#make('/sms/links', 'provider', { transport, nodeIds });
    await this.#make('/sms/routes', 'all', { links: [{ link: 'provider' }] });
    await this.#make('/sms/accounts', 'shop', { password: PASSWORD });
  }

  async stop(): Promise<void> {
    for (const path of this.#made) await this.api.finish(await this.api.change('DELETE', path));
    await this.#provider?.kill('SIGKILL');
    await this.#provider?.exited;
  }

  async killGateway(machine: LabMachine): Promise<void> {
    const { stdout } = await machine.exec(['ss', '-Htlnp', `sport = :${SMS_PORTS.smpp}`]);
    const pid = /pid=(\d+)/.exec(stdout)?.[1];
    expect(pid !== undefined, 'the node runs no gateway');
    await machine.exec(['sh', '-c', `kill -s KILL ${pid}`]);
  }

  /** Waits until all gateways are back at the journal with empty spools, and reach each other. */
  async untilMerged(): Promise<void> {
    await eventually('the spools to be merged', PATIENCE_MS, async () => {
      const { gateways } = await this.api.get<Schemas['SmsStatusView']>('/sms/status');
      const isMerged = gateways.every(
        ({ state, spooled, outageWarning }) => state === 'serving' && spooled === 0 && outageWarning === null,
      );
      waitUnless(isMerged, `the gateways are ${JSON.stringify(gateways)}`);
      return true;
    });
  }

  async untilTextArrives(words: string): Promise<void> {
    await until(`an SMS with "${words}"`, () => this.#of('message').some(({ text = '' }) => text.includes(words)));
  }

  async untilBoundBy({ name, ipv4 }: ScenarioMember): Promise<void> {
    await until(`a bind by ${name}`, () => {
      const last = this.#of('bound').at(-1);
      return last?.from === ipv4 && this.#of('ended').every(({ bind }) => bind !== last.bind);
    });
  }

  /**
   * Checks that each bind ended before the next began. This does not hold for a node that was cut off, because it
   * cannot close its bind at the provider.
   */
  expectOneBind(): void {
    const open = new Set<number>();
    for (const { event, bind } of this.#lines) {
      if (event === 'ended') open.delete(bind);
      if (event === 'bound') expectEqual(open.add(bind).size, 1, 'binds at the provider');
    }
  }

  /**
   * Sends messages while `happen` runs. No message may be lost, duplicated without a record of it, or sent through a
   * bind whose lease had ended.
   */
  async during(
    address: string,
    happen: (untilMoreArrive: () => Promise<unknown>) => Promise<unknown>,
  ): Promise<Sending & { doubled: number; pauseMs: number; text: string }> {
    rounds += 1;
    const word = `round${rounds}`;
    const arrived = (): Line[] => this.#of('message').filter(({ text = '' }) => text.startsWith(`${word} `));
    const told: Sending[] = [];
    const url = `http://${address}:${SMS_PORTS.http}/messages`;
    const sender = await this.#spawn('sms-sender', [url, `shop:${PASSWORD}`, word, '10000', '50'], told);
    const untilMoreArrive = (): Promise<unknown> => {
      const before = arrived().length;
      return until('more messages at the provider', () => arrived().length > before + ROUND);
    };
    try {
      await untilMoreArrive();
      await happen(untilMoreArrive);
      await untilMoreArrive();
      await sender.kill('SIGTERM');
      const { value: sent } = await eventually('all to be accepted', PATIENCE_MS, () => Promise.resolve(told[0]));
      await until('all at the provider', () => new Set(arrived().map(({ text }) => text)).size === sent.accepted);
      const doubled = await this.#checkDoubles(arrived());
      const pauseMs = Math.max(...arrived().map(({ at }, place, all) => at - (all[place - 1]?.at ?? at)));
      const text =
        `${sent.accepted} accepted within ${sent.longestMs} ms (attempts: ${sent.refused} refused, ${sent.unanswered} unanswered), ` +
        `none lost, ${doubled} doubled and listed; the provider waited ${pauseMs} ms at most`;
      return { ...sent, doubled, pauseMs, text };
    } finally {
      if (told.length === 0) await sender.kill('SIGKILL');
    }
  }

  /**
   * Opens `binds` binds and sends a message on each. `look` is called once the provider has all messages, while the
   * binds are still open.
   */
  async bySmpp(address: string, binds: number, look: () => Promise<unknown>): Promise<void> {
    const binder = await this.#spawn('sms-binder', [address, 'shop', PASSWORD, String(binds), 'bound'], []);
    try {
      await until(
        'a message of each bind',
        () => this.#of('message').filter(({ text }) => text === 'bound').length === binds,
      );
      await look();
    } finally {
      await binder.kill('SIGKILL');
    }
  }

  async #checkDoubles(arrived: readonly Line[]): Promise<number> {
    const late = this.#of('message').filter(({ bind }, place, all) => bind < (all[place - 1]?.bind ?? 0));
    if (!this.bindsAlone) expectEqual(late.length, 0, 'messages by a bind whose time was over');
    const doubled = arrived.map(({ text = '' }) => text).filter((text, place, all) => all.indexOf(text) !== place);
    for (const text of doubled) {
      const path = `/sms/messages?limit=200&text=${encodeURIComponent(text)}`;
      const { items } = await this.api.get<{ items: { id: string; text: string }[] }>(path);
      const copies = items.filter((one) => one.text === text);
      const story = JSON.stringify(await Promise.all(copies.map(({ id }) => this.api.get(`/sms/messages/${id}`))));
      expect(/"state":"uncertain"|"doubled":true/.test(story), `doubled in secret: ${story}`);
    }
    expect((await this.api.get<Schemas['SmsBalanceView']>('/sms/balance')).balanced, 'the balance is wrong');
    return doubled.length;
  }

  #of(event: Line['event']): Line[] {
    return this.#lines.filter((line) => line.event === event);
  }

  #spawn(program: string, args: readonly string[], lines: unknown[]): Promise<LabProcess> {
    const path = fileURLToPath(new URL(`../programs/${program}.js`, import.meta.url));
    return this.client.spawn([process.execPath, path, ...args], {
      onLine: (text, stream) => (stream === 'stdout' ? void lines.push(JSON.parse(text)) : console.error(text)),
    });
  }

  async #make(path: string, name: string, spec: object): Promise<void> {
    const answer = await this.api.call<{ object: { id: string } }>('POST', path, { name, spec });
    await this.api.finish(answer);
    this.#made.unshift(`${path}/${answer.body.object.id}`);
  }
}
