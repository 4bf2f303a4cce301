import { isDeepStrictEqual } from 'node:util';
import type { FenceDevice } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { CommandRunner } from '#libs/host';
import type { Fence } from '#libs/redundancy';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import { FenceAgent } from './fence-agent.js';

const NONE = 'It has no fence device.';
const UNTESTED = 'Its fence device has not been tested while both voters ran.';
const LIMIT_MS = 20_000;
/** Devices lock a user out after a few wrong passwords in a row. */
const AGAIN_MS = { tested: 600_000, untested: 3000 };

/** Tests the other voter's fence device. It is relied on only after it has shown that voter as on while that was heard. */
export class FenceWatch {
  trouble: string | null = NONE;
  private agent: FenceAgent | null = null;
  private isProven = false;
  private dueMs = 0;

  constructor(
    private readonly commands: CommandRunner,
    private readonly hearsPartner: () => Promise<boolean>,
    private readonly clock: Clock,
  ) {}

  follow(device: FenceDevice | null): void {
    if (isDeepStrictEqual(device, this.agent?.device ?? null)) return;
    this.agent = device === null ? null : new FenceAgent(device, this.commands);
    [this.trouble, this.isProven, this.dueMs] = [device === null ? NONE : UNTESTED, false, 0];
  }

  fence(): Fence | null {
    return this.isProven ? this.agent : null;
  }

  /** Never rejects. */
  async testIfDue(): Promise<void> {
    if (this.agent === null || this.clock.monotonicMs() < this.dueMs) return;
    this.dueMs = this.clock.monotonicMs() + AGAIN_MS.untested;
    await this.test().catch(() => undefined);
  }

  /** Switches nothing; rejects with what is wrong. */
  async test(): Promise<void> {
    const { agent } = this;
    if (agent === null) throw new Error(NONE);
    await this.assertHeard();
    this.dueMs = this.clock.monotonicMs() + AGAIN_MS.tested;
    const power = await agent.power(LIMIT_MS).catch((error: unknown) => new Error(oneLine(messageOf(error), 500)));
    await this.assertHeard();
    if (agent !== this.agent) throw new Error('The device was changed meanwhile.');
    if (power instanceof Error) this.trouble = power.message;
    else {
      this.isProven = power === 'on';
      this.trouble = this.isProven
        ? null
        : 'Its fence device says "off" while it runs, so that is the device of another machine.';
    }
    if (this.trouble !== null) throw new Error(this.trouble);
  }

  private async assertHeard(): Promise<void> {
    if (await this.hearsPartner()) return;
    this.dueMs = this.clock.monotonicMs() + AGAIN_MS.untested;
    throw new Error('A fence device can be tested only while both voters run.');
  }
}
