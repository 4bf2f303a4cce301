import { isDeepStrictEqual } from 'node:util';
import type { FenceDevice } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { CommandRunner } from '#libs/host';
import type { Fence } from '#libs/redundancy';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import { FenceAgent } from './fence-agent.js';
import { IpmiBoard } from './ipmi-board.js';
import { PowerStrip } from './power-strip.js';
import type { PowerSwitch } from './power-switch.js';

const SWITCHES = { redfish: FenceAgent, pve: FenceAgent, vmware_rest: FenceAgent, ipmi: IpmiBoard, apc: PowerStrip };
const NONE = 'The node has no fence device.';
const UNTESTED = 'The fence device has not been tested while both voters were running.';
const LIMIT_MS = 20_000;
/** Powering off takes two to three times as many requests as a test, and must end within 30 seconds. */
const SLOW_MS = 10_000;
/** Tests are infrequent, because devices lock a user out after a few wrong passwords in a row. */
const AGAIN_MS = { tested: 600_000, untested: 3000 };

/**
 * Tests the other voter's fence device. The device is trusted only after it has reported "on" while that voter was
 * responding.
 */
export class FenceWatch {
  trouble: string | null = NONE;
  /** How long the last test took, if a fence would probably take too long. */
  slowSeconds: number | undefined;
  private agent: PowerSwitch | null = null;
  private isProven = false;
  private dueMs = 0;

  constructor(
    private readonly commands: CommandRunner,
    private readonly hearsPartner: () => Promise<boolean>,
    private readonly clock: Clock,
  ) {}

  configure(device: FenceDevice | null): void {
    if (isDeepStrictEqual(device, this.agent?.device ?? null)) return;
    this.agent = device === null ? null : new SWITCHES[device.kind](device, this.commands);
    [this.trouble, this.isProven, this.dueMs] = [device === null ? NONE : UNTESTED, false, 0];
    this.slowSeconds = undefined;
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

  /** Queries the power state without changing it. Rejects with the problem if the test fails. */
  async test(): Promise<void> {
    const { agent } = this;
    if (agent === null) throw new Error(NONE);
    await this.assertHeard();
    const beganMs = this.clock.monotonicMs();
    this.dueMs = beganMs + AGAIN_MS.tested;
    const power = await agent.power(LIMIT_MS).catch((error: unknown) => new Error(oneLine(messageOf(error), 500)));
    const tookMs = this.clock.monotonicMs() - beganMs;
    await this.assertHeard();
    if (agent !== this.agent) throw new Error('The fence device was changed during the test.');
    this.slowSeconds = tookMs > SLOW_MS && power === 'on' ? Math.round(tookMs / 1000) : undefined;
    if (power instanceof Error) this.trouble = power.message;
    else {
      this.isProven = power === 'on';
      this.trouble = this.isProven
        ? null
        : 'The fence device reports "off" while the node is running, so it controls a different host.';
    }
    if (this.trouble !== null) throw new Error(this.trouble);
  }

  private async assertHeard(): Promise<void> {
    if (await this.hearsPartner()) return;
    this.dueMs = this.clock.monotonicMs() + AGAIN_MS.untested;
    throw new Error('A fence device can be tested only while both voters run.');
  }
}
