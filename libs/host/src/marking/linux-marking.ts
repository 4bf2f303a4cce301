import { DomainError } from '#libs/errors';
import { MARKING_TABLE, parseMarkingTable, renderMarkingStep, type MarkingStep, type MarkingTable } from '#libs/net';
import type { CommandRunner } from '../command/command-runner.js';
import { trackRulesetChanges } from '../gate/ruleset-generation.js';
import type { MarkingPort } from './marking-port.js';

/** The timeout for `nft`. Rules for thousands of single ports can take seconds on a busy node. */
const TIMEOUT_MS = 60_000;

/** Marks packets by running `nft`. */
export class LinuxMarking implements MarkingPort {
  private readonly hasRulesetChanged = trackRulesetChanges();
  private reading: Promise<MarkingTable | null> | null = null;

  constructor(private readonly runner: CommandRunner) {}

  /** Lists the table only after a change of the ruleset, because the agent asks every two seconds. */
  observe(): Promise<MarkingTable | null> {
    if (this.hasRulesetChanged()) this.reading = null;
    this.reading ??= this.list().catch((error: unknown) => {
      this.reading = null;
      throw error;
    });
    return this.reading;
  }

  private async list(): Promise<MarkingTable | null> {
    const args = ['-j', 'list', 'table', 'inet', MARKING_TABLE];
    const result = await this.runner.run({
      program: 'nft',
      args,
      timeoutMs: TIMEOUT_MS,
      maxOutputBytes: 128 * 1024 * 1024,
      expectedExitCodes: [0, 1],
    });
    if (result.exitCode === 0) return parseMarkingTable(result.stdout);
    if (result.stderr.includes('No such file or directory')) return null;
    throw new DomainError('command-failed', `nft ${args.join(' ')}: ${result.stderr.trim().split('\n')[0] ?? ''}`);
  }

  async apply(step: MarkingStep): Promise<void> {
    const stdin = renderMarkingStep(step);
    await this.runner.run({ program: 'nft', args: ['-f', '-'], stdin, timeoutMs: TIMEOUT_MS });
  }
}
