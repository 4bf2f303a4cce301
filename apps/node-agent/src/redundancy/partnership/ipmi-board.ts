import { fencePortOf } from '#libs/contracts';
import { type Power, PowerSwitch } from './power-switch.js';

const IPMITOOL = { program: '/usr/bin/ipmitool', packageName: 'ipmitool', secretFile: 'password' };

/** Controls a management board by IPMI 2.0. Debian's fence_ipmilan would put the password on a command line. */
export class IpmiBoard extends PowerSwitch {
  async power(limitMs: number): Promise<Power> {
    const state = /^Chassis Power is (\w+)$/m.exec(await this.run('status', limitMs))?.[1];
    if (state === 'on' || state === 'off') return state;
    throw new Error('The board has not reported its power state.');
  }

  async switchOff(limitMs: number): Promise<void> {
    const untilMs = performance.now() + limitMs;
    // Some boards refuse the command if the power is already off.
    await this.run('off', limitMs).catch(async (error: unknown) => {
      if (!(await this.isOff(Math.max(1, untilMs - performance.now())))) throw error;
    });
    await this.waitUntilOff(untilMs);
  }

  /** Always logs in as an operator, so that the test fails for a user who may only read. */
  private run(action: 'status' | 'off', limitMs: number): Promise<string> {
    const { host, userName, password } = this.device;
    const board = ['-I', 'lanplus', '-H', host, '-p', String(fencePortOf(this.device)), '-N', '1', '-R', '2'];
    const login = ['-U', userName, '-L', 'OPERATOR', '-f', IPMITOOL.secretFile];
    return this.runWithSecret(IPMITOOL, [...board, ...login, 'chassis', 'power', action], password, limitMs);
  }
}
