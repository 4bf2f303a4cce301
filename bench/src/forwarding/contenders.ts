import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type LabProcess, mustRun } from '../../../lab/src/index.js';
import { buildDirectorDocument } from './director-document.js';
import { listEndpoints, METHODS, SERVER, type Service } from './services.js';
import type { Testbed } from './testbed.js';

/** Makes the director balance these services. Each call has the services of the call before it, and more. */
export type Configure = (testbed: Testbed, services: readonly Service[]) => Promise<void>;

const TIMEOUT_MS = 600_000;

export function createDirectorate(): Configure {
  let agent: LabProcess | undefined;
  let applied = Promise.withResolvers<undefined>();
  return async (testbed, services) => {
    const [file, logFile] = [join(testbed.sharedDir, 'document.json'), join(testbed.sharedDir, 'agent.log')];
    await writeFile(file, JSON.stringify(buildDirectorDocument(services)));
    applied = Promise.withResolvers();
    await agent?.kill('SIGCONT');
    agent ??= await testbed.director.spawn([...testbed.program('apply-document'), '/run/agent', file], {
      logFile,
      onLine: (line) => line === 'applied' && applied.resolve(undefined),
    });
    if ((await Promise.race([applied.promise, agent.exited])) !== undefined)
      throw new Error(`The director's document could not be applied; see ${logFile}.`);
  };
}

export const configureIpvsadm: Configure = async ({ director }, services) => {
  const rules = services.flatMap(({ address, ports, method, servers }) => {
    const flag = METHODS.find((one) => one.method === method)?.flag ?? '';
    return ports.flatMap((port) => [
      `-A -t ${address}:${port} -s wlc\n`,
      ...servers.map((one) => `-a -t ${address}:${port} -r ${one.address}:${port} ${flag} -w ${one.weight}\n`),
    ]);
  });
  await mustRun(director, ['ipvsadm', '--clear']);
  await mustRun(director, ['ipvsadm', '--restore'], { stdin: rules.join(''), timeoutMs: TIMEOUT_MS });
};

/** HAProxy gets no firewall, writes no log, and has the options that save it packets and copies. */
export const configureHaproxy: Configure = async ({ director, sharedDir }, services) => {
  const file = join(sharedDir, 'haproxy.cfg');
  const binds = listEndpoints(services).map(({ address, port }) => `  bind ${address}:${port}\n`);
  await writeFile(
    file,
    `global
  maxconn 1000
listen services
  mode tcp
  option splice-auto
  option tcp-smart-accept
  option tcp-smart-connect
  timeout connect 60s
  timeout client 60s
  timeout server 60s
${binds.join('')}  server only ${SERVER}
`,
  );
  const replace = 'haproxy -D -f "$1" -p /run/haproxy.pid -st $(cat /run/haproxy.pid 2>/dev/null)';
  await mustRun(director, ['sh', '-c', replace, 'sh', file], { timeoutMs: TIMEOUT_MS });
};
