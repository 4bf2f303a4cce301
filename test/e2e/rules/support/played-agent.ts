import type { Redis } from 'ioredis';
import { VERSION } from '#libs/config';
import {
  type CommandEnvelope,
  type CommandOutcome,
  KNOWN_SECTIONS,
  type MachineReport,
  type MachineState,
} from '#libs/contracts';
import type { HandMachine } from '../../harness/hand-machine.js';

const REPORT_MS = 500;
const CALM = { detail: '', since: '2026-11-21T10:00:00.000Z' };

/** A node that reports whatever its document asks for as working, and that the spec can silence or hold up. */
export class PlayedAgent {
  /** While true, the node neither reports nor answers. */
  isSilent = false;
  /** Returns how a command ends, or null to leave it in `open`. */
  respond: (envelope: CommandEnvelope) => Partial<CommandOutcome> | null = () => ({});
  describeMore: () => Partial<MachineReport> = () => ({});
  /** The commands that have arrived and have no answer, by id. */
  readonly open = new Map<string, CommandEnvelope>();
  private readonly answeredIds = new Set<string>();
  private readonly timer = setInterval(() => void this.report().catch(() => undefined), REPORT_MS);

  private constructor(
    readonly machine: HandMachine,
    private readonly redis: Redis,
    public document: MachineState | null,
  ) {}

  static async start(machine: HandMachine, document: MachineState | null = null): Promise<PlayedAgent> {
    const agent = new PlayedAgent(machine, await machine.connect(), document);
    await machine.work((envelope) => agent.receive(envelope));
    return agent;
  }

  async answer(commandId: string, outcome: Partial<CommandOutcome> = {}): Promise<void> {
    const { type, payload } = this.open.get(commandId)!;
    if (type === 'machine-state.apply') this.document = (payload as { state: MachineState }).state;
    this.open.delete(commandId);
    this.answeredIds.add(commandId);
    await this.machine.answer(this.redis, commandId, outcome);
  }

  async resume(): Promise<void> {
    this.isSilent = false;
    await this.report();
    for (const envelope of [...this.open.values()]) await this.receive(envelope);
  }

  stop(): Promise<void> {
    clearInterval(this.timer);
    return this.machine.leave();
  }

  private async receive(envelope: CommandEnvelope): Promise<void> {
    if (this.answeredIds.has(envelope.commandId)) return;
    this.open.set(envelope.commandId, envelope);
    if (this.isSilent) return;
    const outcome = envelope.type === 'addresses.ask' ? { result: { answers: [] } } : this.respond(envelope);
    if (outcome !== null) await this.answer(envelope.commandId, outcome);
  }

  private async report(): Promise<void> {
    if (this.isSilent) return;
    const { stores, mounts, databaseServers, mail } = this.document?.sections ?? {};
    const backup = { state: 'done', detail: 'Backed up.', at: new Date().toISOString() } as const;
    const space = { totalBytes: 2 ** 40, freeBytes: 2 ** 39, backup };
    const server = { state: 'serving', detail: '', version: '10.11', isProtected: false, freeBytes: 2 ** 39 } as const;
    const report = this.machine.machineReport({
      agentVersion: VERSION,
      sections: [...KNOWN_SECTIONS],
      hasEtcd: true,
      appliedRevision: this.document?.revision ?? 0,
      stores: stores?.map(({ id }) => ({ id, state: 'ready', ...CALM, ...space, folders: [], archives: [] })),
      mounts: mounts?.map(({ id }) => ({ id, state: 'mounted', ...CALM })),
      databaseServers: databaseServers?.map(({ id }) => ({ id, ...server, backup, sizes: [], troubles: [] })),
      mailServer: mail && { state: 'serving', detail: '', queuedCount: 0, isSingle: true },
      ...this.describeMore(),
    });
    await this.machine.report(this.redis, report);
  }
}
