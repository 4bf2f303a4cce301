import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseZoneRules } from './foreign/firewalld.js';
import { parseUfwRules } from './foreign/ufw.js';
import { parseListeners } from './listeners.js';
import { SshPorts } from './ssh-ports.js';

const SEEDED = { seed: 55 };
const port = fc.integer({ min: 1, max: 65_535 });
const trickyText = fc
  .array(fc.constantFrom(' uid:0', ' ino:1', ' -j DROP', ' drop', ' ', 'sshd', ')'), { maxLength: 4 })
  .map((words) => words.join(''));

it("reads a listener's port and owner, whatever its program is called", async () => {
  const host = fc.constantFrom('*', '0.0.0.0', '[::]', '0.0.0.0%eth0', '[::]%eth0');
  const property = fc.property(host, port, trickyText, fc.boolean(), (address, number, name, isOfRoot) => {
    const line = `tcp LISTEN 0 128 ${address}:${number} *:* users:(("${name}",pid=7,fd=3))${isOfRoot ? '' : ' uid:33'} ino:9 sk:1 <->`;
    expect(parseListeners(line)).toEqual([{ protocol: 'tcp', address: '*', port: number, programs: [name], isOfRoot }]);
  });
  await fc.assert(property, SEEDED);
});

it('reads the rules of ufw and firewalld, whatever their comments say', async () => {
  const property = fc.property(fc.ipV4(), port, trickyText, (source, number, text) => {
    const rules = [{ accepts: true, protocol: 'tcp', ports: String(number), source }];
    const ufw = `-A ufw-user-input -s ${source} -p tcp -m tcp --dport ${number} -m comment --comment "${text}" -j ACCEPT`;
    const rich = `\trule family="ipv4" source address="${source}" port port="${number}" protocol="tcp" log prefix="${text}" accept`;
    expect(parseUfwRules(ufw, 'ipv4')).toMatchObject(rules);
    expect(parseZoneRules(`public\n${rich}`, new Map())).toMatchObject(rules);
  });
  await fc.assert(property, SEEDED);
});

it('finds the ports that only ssh.socket knows', async () => {
  const units = 'Listen=[::]:2200 (Stream)\nListen=192.0.2.1:2201 (Stream)\nListen=/run/ssh.sock (Stream)\n';
  const ports = new SshPorts({
    run: ({ program }) => Promise.resolve({ exitCode: 0, stdout: program === 'systemctl' ? units : '', stderr: '' }),
  });
  expect(await ports.read()).toEqual([22, 2200, 2201]);
});
