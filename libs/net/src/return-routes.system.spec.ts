import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { renderNetworkStep } from './render.js';
import { returnRoutes } from './return-routes.js';

const SERVER = {
  method: 'masquerading',
  address: '10.0.0.3',
  port: 80,
  protocol: 'tcp',
  directorIp: '10.0.0.1',
} as const;

it.runIf(process.getuid?.() === 0)(
  'a masqueraded server answers another director directly, and clients through its own',
  () => {
    const realServer = [{ ...SERVER, checkedBy: ['10.0.0.2'] }];
    const { routes, rules } = returnRoutes({ device: 'eth0', addresses: [], director: null, realServer }, () => 'eth0');
    const script = [
      'ip link add eth0 up type veth peer name switch && ip link set switch up && ip address add 10.0.0.3/24 dev eth0',
      ...routes.map((route) => renderNetworkStep({ kind: 'add-route', route, reason: '' }).join(' ')),
      ...rules.map((rule) => renderNetworkStep({ kind: 'add-rule', rule, reason: '' }).join(' ')),
      ...['10.0.0.2', '10.0.0.9'].map((to) => `ip -oneline route get ${to} from 10.0.0.3 ipproto tcp sport 80`),
    ];
    const output = execFileSync('unshare', ['--net', 'sh', '-ec', script.join('\n')], { encoding: 'utf8' });
    expect(
      output
        .trim()
        .split('\n')
        .map((line) => line.includes('via 10.0.0.1')),
    ).toEqual([false, true]);
  },
);
