import {
  type CommandType,
  type CpanelMail,
  KNOWN_SECTIONS,
  type MachineState,
  machineState,
  type ObservedMailServer,
  type ObservedPhp,
  type ObservedWebTools,
  type ObservedWriterRole,
} from '#libs/contracts';
import { HandMachine } from './hand-machine.js';
import type { TestManager } from './manager.js';
import type { Stores } from './stores.js';

const REPORT_EVERY_MS = 1000;

export const FOREIGN_HASH = `$6$salt$${'a'.repeat(86)}`;
export const QUEUED = {
  queueId: '4Zq8Xk2Jt9z1xyQ',
  at: '2026-01-02T03:04:05.000Z',
  sizeBytes: 512,
  sender: 'ada@shop.example',
  recipients: ['secret@example.org'],
  reason: 'Connection refused',
};
export const CPANEL: CpanelMail = {
  domains: [{ domain: 'blog.example', acceptsMail: false }],
  mailboxes: [
    { address: 'old@blog.example', passwordHash: FOREIGN_HASH, quotaMegabytes: 250 },
    { address: 'locked@blog.example', passwordHash: null, quotaMegabytes: 0 },
  ],
  forwarders: [{ address: '*@blog.example', destinations: ['old@blog.example'] }],
  notes: ['The mail filters of blog.example were skipped.'],
};
const RESULTS: Partial<Record<CommandType, object>> = {
  'addresses.ask': { answers: [] },
  'mail.list-queue': { total: 1, messages: [QUEUED] },
  'mail.trace': { lines: [{ at: QUEUED.at, text: 'smtp: to=<secret@example.org>, status=deferred' }] },
  'mail.test': { isDelivered: true, reason: 'It was delivered.' },
  'mail.examine-cpanel': CPANEL,
  'mail.list-blocks': { blocks: [{ address: '198.51.100.7', account: 'ada@shop.example', until: QUEUED.at }] },
  'mail.measure-mailboxes': { mailboxes: [{ address: 'gone@shop.example', usedBytes: 3 * 2 ** 20, messageCount: 42 }] },
};

const observeRole = (id: string, isActive: boolean, holderId: string | null): ObservedWriterRole => ({
  id,
  state: isActive ? 'active' : 'standby',
  since: QUEUED.at,
  holderId,
  epoch: 1,
  trouble: null,
  reason: '',
  dampedUntil: null,
  switches: [],
});

/** A node whose agent is played by the test. The system spec of the agent gives such documents to real servers. */
export class MailNode {
  readonly commands: { type: CommandType; payload: unknown }[] = [];
  document: MachineState | null = null;
  mailServer: ObservedMailServer = { state: 'standby', detail: '', queuedCount: null };
  /** The holder of the role, as this node reports it. */
  holderId: string | null = null;
  /** Set for a node that does not get its newest documents. */
  stuckAt: { appliedRevision: number } | null = null;
  php: ObservedPhp | undefined;
  webTools: ObservedWebTools | undefined;
  agentVersion = '0.4.0';
  private reporter: NodeJS.Timeout | undefined;

  private constructor(readonly machine: HandMachine) {}

  /** A writer role needs three voters. */
  static async joinThree(manager: TestManager, stores: Stores): Promise<[MailNode, MailNode, MailNode]> {
    const join = (number: number): Promise<MailNode> => MailNode.join(manager, stores, number);
    return [await join(1), await join(2), await join(3)];
  }

  private static async join(manager: TestManager, stores: Stores, number: number): Promise<MailNode> {
    const machine = await HandMachine.join(manager, stores, `node-${number}`);
    const node = new MailNode(machine);
    const facts = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS], hasEtcd: true };
    const addresses = [{ address: `10.77.0.1${number}`, prefixLength: 24 }];
    await manager.query(
      `UPDATE machine SET facts = '${JSON.stringify({ ...facts, links: [] })}', addresses = '${JSON.stringify(addresses)}' WHERE id = '${machine.id}'`,
    );
    const observed = addresses.map((own) => ({ ...own, device: 'eth0', mac: null, managed: false }));
    const redis = await machine.connect();
    const report = (): Promise<void> => {
      const { mailServer, document } = node;
      const id = document?.sections?.mail?.id;
      const writerRoles = document?.sections?.writerRoles?.roles.map((role) =>
        observeRole(role.id, mailServer.state === 'serving', node.holderId),
      );
      const isSingle = document?.sections?.singleMail !== undefined;
      const ofMail = id === undefined ? {} : { mailServer: { ...mailServer, isSingle }, writerRoles };
      return machine.report(
        redis,
        machine.machineReport({
          ...facts,
          agentVersion: node.agentVersion,
          addresses: observed,
          php: node.php,
          webTools: node.webTools,
          ...ofMail,
          ...node.stuckAt,
        }),
      );
    };
    await machine.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply') node.document = machineState.parse((payload as { state: unknown }).state);
      else node.commands.push({ type, payload });
      await machine.answer(redis, commandId, RESULTS[type] === undefined ? {} : { result: RESULTS[type] });
    });
    await report();
    node.reporter = setInterval(() => void report().catch(() => undefined), REPORT_EVERY_MS);
    return node;
  }

  async leave(): Promise<void> {
    clearInterval(this.reporter);
    await this.machine.leave();
  }
}
