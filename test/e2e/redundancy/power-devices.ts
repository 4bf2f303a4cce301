import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePort } from '#libs/testing';

export const SECRET = 'pa$$;w0rd';

/** Runs a simulator whose power states are files, until the test ends. With a file `stuck`, it ignores commands. */
async function simulate(
  argv: readonly string[],
  buildFiles: (port: number, directory: string) => Record<string, string>,
) {
  const [port, directory] = [await freePort(), mkdtempSync(join(tmpdir(), 'dtest-power-'))];
  const write = (name: string, text: string): void => writeFileSync(join(directory, name), text, { mode: 0o700 });
  for (const [name, text] of Object.entries(buildFiles(port, directory))) write(name, text);
  const env = { ...process.env, MIBS: '', SNMP_PERSISTENT_DIR: join(directory, 'state') };
  const child = spawn(argv[0] ?? '', argv.slice(1), { cwd: directory, env, stdio: 'ignore' });
  await once(child, 'spawn');
  onTestFinished(() => {
    child.kill('SIGKILL');
    rmSync(directory, { recursive: true, maxRetries: 3 });
  });
  return { port, write, read: (name: string) => readFileSync(join(directory, name), 'utf8').trim() };
}

/** OpenIPMI's simulator of a management board, with the user `fence`. */
export const startIpmiBoard = () =>
  simulate(['ipmi_sim', '-n', '-c', 'lan.conf', '-f', 'commands', '-s', '.'], (port, directory) => ({
    power: '1',
    control: `#!/bin/sh
cd ${directory}
if [ "$1" = get ]; then echo "power:$(cat power)"; elif [ ! -e stuck ]; then echo "$3" > power; fi`,
    commands: 'mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n',
    'lan.conf': `name "board"
set_working_mc 0x20
startlan 1
  addr 127.0.0.1 ${port}
  priv_limit admin
  guid 0123456789abcdef0123456789abcdef
endlan
chassis_control "${directory}/control"
user 2 true "fence" "${SECRET}" operator 10 md5
`,
  }));

/** Net-SNMP's agent with the outlet table of an APC power strip. 1 means on, and 2 means off. */
export const startPowerStrip = () =>
  simulate(['/usr/sbin/snmpd', '-f', '-C', '-c', 'strip.conf', '-I', 'pass,vacm_conf', '-Le'], (port, directory) => ({
    'outlet-1': '1',
    'outlet-2': '1',
    'outlet-3': '1',
    outlets: `#!/bin/sh
cd ${directory}
file="outlet-\${2##*.}"
case "$1 $2" in
  "-g "*.12.3.5.1.1.4.*) [ -e "$file" ] && printf '%s\\ninteger\\n%s\\n' "$2" "$(cat "$file")" ;;
  "-s "*.12.3.3.1.1.4.*) [ -e stuck ] || echo "$4" > "$file" ;;
esac`,
    'strip.conf': `agentaddress udp:127.0.0.1:${port}\nrwcommunity ${SECRET}\npass .1.3.6.1.4.1.318.1.1.12 ${directory}/outlets\n`,
  }));
