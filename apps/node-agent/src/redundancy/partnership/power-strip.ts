import { isIPv6 } from 'node:net';
import { fencePortOf } from '#libs/contracts';
import { type Power, PowerSwitch } from './power-switch.js';

/** rPDUOutletStatusOutletState and rPDUOutletControlOutletCommand in APC's PowerNet MIB. */
const STATE = '.1.3.6.1.4.1.318.1.1.12.3.5.1.1.4';
const COMMAND = '.1.3.6.1.4.1.318.1.1.12.3.3.1.1.4';
const [ON, OFF] = ['1', '2'];

/**
 * Controls the outlets of a switched APC power strip by SNMP. Debian's fence_apc_snmp would put the community on a
 * command line, and takes every unknown state for "off".
 */
export class PowerStrip extends PowerSwitch {
  private get outlets(): string[] {
    return (this.device.target ?? '').split('+');
  }

  async power(limitMs: number): Promise<Power> {
    const answer = await this.run(
      'snmpget',
      this.outlets.map((outlet) => `${STATE}.${outlet}`),
      limitMs,
    );
    const states = answer.trim().split('\n');
    if (states.length !== this.outlets.length || states.some((state) => state !== ON && state !== OFF))
      throw new Error('The power strip has not reported the state of each outlet.');
    return states.includes(ON) ? 'on' : 'off';
  }

  async switchOff(limitMs: number): Promise<void> {
    const untilMs = performance.now() + limitMs;
    await this.run(
      'snmpset',
      this.outlets.flatMap((outlet) => [`${COMMAND}.${outlet}`, 'i', OFF]),
      limitMs,
    );
    await this.waitUntilOff(untilMs);
  }

  private run(name: string, request: readonly string[], limitMs: number): Promise<string> {
    const { host, password } = this.device;
    const agent = `${isIPv6(host) ? `udp6:[${host}]` : `udp:${host}`}:${fencePortOf(this.device)}`;
    const args = ['-v1', '-m', '', '-Oqve', '-t', '2', '-r', '1', agent, ...request];
    return this.runWithSecret(
      { program: `/usr/bin/${name}`, packageName: 'snmp', secretFile: 'snmp.conf' },
      args,
      `defCommunity ${password}`,
      limitMs,
    );
  }
}
