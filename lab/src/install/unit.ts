import type { Machine } from './machine.js';

const property = async (machine: Machine, unit: string, name: string): Promise<string> =>
  (await machine.run(`systemctl show --value --property ${name} ${unit}`)).trim();

/**
 * Returns the CPU seconds that a unit has used since it started, including the commands that ran before its main
 * process.
 */
export async function processorSeconds(machine: Machine, unit: string): Promise<string> {
  return (Number(await property(machine, unit, 'CPUUsageNSec')) / 1e9).toFixed(1);
}

export async function memoryOf(machine: Machine, unit: string): Promise<string> {
  const status = await machine.run(`cat /proc/${await property(machine, unit, 'MainPID')}/status`);
  const [, kib] = /^VmRSS:\s+(\d+)/m.exec(status) ?? [];
  return `${Math.round(Number(kib) / 1024)} MiB`;
}

/** Returns the unit's exposure level from `systemd-analyze security`, from 0 (safe) to 10. */
export async function exposure(machine: Machine, unit: string): Promise<{ level: number; words: string }> {
  const table = await machine.run(`systemd-analyze security --no-pager ${unit}.service`);
  const [, level = ''] = /exposure level for .*: ([\d.]+ \w+)/.exec(table) ?? [];
  return { level: Number.parseFloat(level), words: `systemd-analyze security: ${level}, ${unit}` };
}
