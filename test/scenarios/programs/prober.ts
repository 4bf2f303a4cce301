/**
 * Runs health checks concurrently with the director's own probe code. It reads a JSON array of {port, address?, check}
 * from standard input, and prints one JSON line per check, in order. If process groups are given, they are continued
 * the given number of milliseconds after the probes began.
 *
 * usage: node prober.js <address> [<milliseconds> <process group>…]
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { probe } from '#libs/checks';
import { healthCheckSpec } from '#libs/contracts';
import { createLinuxHost, createProbeTools } from '#libs/host';

const [address = '127.0.0.1', thawMs = '0', ...groups] = process.argv.slice(2);
const directory = mkdtempSync(join(tmpdir(), 'prober-'));
const list = join(directory, 'allowed-checks');
const allowed = [
  'program nobody /bin/sh ...',
  'program nobody /bin/false',
  'file nobody /etc/passwd',
  'file nobody /etc/no-such-file',
];
writeFileSync(list, allowed.join('\n'), { mode: 0o600 });
const tools = createProbeTools(createLinuxHost().commands, list);
const wishes = JSON.parse(await text(process.stdin)) as { port: number; address?: string; check: object }[];
const probes = wishes.map(async ({ port, address: where = address, check }) => {
  const target = { address: where, port, mark: null, sourceAddress: null, virtualAddress: address };
  return probe(healthCheckSpec.parse({ timeoutMs: 5000, ...check }), target, tools);
});
setTimeout(() => {
  for (const group of groups) process.kill(-Number(group), 'SIGCONT');
}, Number(thawMs));
for (const result of await Promise.all(probes)) console.log(JSON.stringify(result));
rmSync(directory, { recursive: true });
process.exit(0);
