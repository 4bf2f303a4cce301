import { existsSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import type { FenceDevice } from '#libs/contracts';
import { oneLine } from '../../shared/one-line.js';
import { ANY_EXIT_CODE, PowerSwitch, type Power } from './power-switch.js';
import { isSuspended } from './suspension.js';

/** The exit status of the `status` action for a node that is off. */
const OFF = 2;

/**
 * Controls a fence device through its program from the fence-agents package. All options are passed on standard input.
 */
export class FenceAgent extends PowerSwitch {
  /** Always asks for a suspension too, so that a test of the device covers that request. */
  async power(limitMs: number): Promise<Power> {
    const signal = AbortSignal.timeout(Math.ceil(limitMs));
    const isReportedOff = (await this.run('status', limitMs)) === OFF;
    return !(await isSuspended(this.device, signal)) && isReportedOff ? 'off' : 'on';
  }

  async switchOff(limitMs: number): Promise<void> {
    const signal = AbortSignal.timeout(Math.ceil(limitMs));
    await this.run('off', limitMs);
    if (await isSuspended(this.device, signal, true)) {
      throw new Error(`The virtual machine ${this.device.target} is suspended and could resume. Power it off.`);
    }
  }

  private async run(action: 'status' | 'off', timeoutMs: number): Promise<number> {
    const { kind, password } = this.device;
    const program = `/usr/sbin/fence_${kind}`;
    if (!existsSync(program)) throw new Error(`${program} is missing: apt install fence-agents`);
    const { exitCode, stdout, stderr } = await this.commands.run({
      program,
      args: [],
      stdin: inputOf(this.device, action),
      timeoutMs,
      expectedExitCodes: ANY_EXIT_CODE,
    });
    // A usage error also exits with 2, so the output is checked as well.
    if (exitCode === 0 || (exitCode === OFF && stdout.includes('Status: OFF'))) return exitCode;
    const words = /ERROR: (.+)/.exec(stderr)?.[1] ?? 'it gave no usable answer; check user name and password';
    throw new Error(`fence_${kind}: ${oneLine(words.replaceAll(password, '…'), 400)}`);
  }
}

function inputOf(
  { kind, host, port, userName, password, target, verifiesCertificate }: FenceDevice,
  action: string,
): string {
  const options = {
    action,
    ip: isIPv6(host) ? `[${host}]` : host,
    ipport: port,
    username: userName,
    password,
    [kind === 'redfish' ? 'systems_uri' : 'plug']: target,
    // fence_pve needs either the host that runs the virtual machine, or this option to search for it.
    pve_node_auto: kind === 'pve' ? 1 : null,
    [verifiesCertificate ? 'ssl_secure' : 'ssl_insecure']: 1,
  };
  // The fence agent strips one pair of quotes, so spaces and quotes inside the value are preserved.
  return Object.entries(options)
    .flatMap(([name, value]) => (value === null ? [] : `${name}="${value}"\n`))
    .join('');
}
