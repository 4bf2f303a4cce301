import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createCa, issueServerCertificate } from '#libs/pki';
import { mustRun, type ProgramRunner } from '../../../lab/src/index.js';
import { eventually, PATIENCE_MS } from '../../../lab/src/checks/expect.js';

export interface TestCa {
  /** The spec of a certificate authority. */
  readonly spec: object;
  /** The file with the root certificate that a visitor must trust. */
  readonly rootFile: string;
  /** Calls the management API of pebble-challtestsrv, for example `add-a`. */
  readonly changeDns: (action: string, body: object) => Promise<unknown>;
}

/** Starts Pebble on the client, with a name server that resolves every name to `siteAddress`. Both end with the lab. */
export async function startTestCa(
  client: ProgramRunner,
  directory: string,
  { clientAddress, siteAddress }: { readonly clientAddress: string; readonly siteAddress: string },
): Promise<TestCa> {
  const [acme, management, nameServer] = [`${clientAddress}:14000`, `${clientAddress}:15000`, `${clientAddress}:8053`];
  const pathOf = (name: string): string => join(directory, `pebble-${name}`);
  const now = new Date();
  const ca = await createCa({ clusterId: 'pebble', now, years: 1 });
  const own = await issueServerCertificate({ ...ca, dnsNames: ['pebble'], ipAddresses: [clientAddress], now, days: 2 });
  const pebble = {
    listenAddress: acme,
    managementListenAddress: management,
    certificate: pathOf('cert.pem'),
    privateKey: pathOf('key.pem'),
    httpPort: 80,
  };
  await writeFile(pebble.certificate, own.certificatePem);
  await writeFile(pebble.privateKey, own.keyPem);
  await writeFile(pathOf('ca.pem'), ca.caPem);
  await writeFile(pathOf('config.json'), JSON.stringify({ pebble }));

  const unused = ['http01', 'https01', 'tlsalpn01', 'defaultIPv6'].map((flag) => `-${flag}=`);
  await client.spawn(['pebble-challtestsrv', ...unused, `-dns01=${nameServer}`, `-defaultIPv4=${siteAddress}`]);
  await client.spawn(['pebble', '-config', pathOf('config.json'), '-dnsserver', nameServer], {
    env: { PEBBLE_VA_NOSLEEP: '1' },
    logFile: pathOf('log.txt'),
  });
  const rootFile = pathOf('root.pem');
  const fetchRoot = ['curl', '-fsS', '--cacert', pathOf('ca.pem'), '-o', rootFile, `https://${management}/roots/0`];
  await eventually('Pebble to start', PATIENCE_MS, () => mustRun(client, fetchRoot).then(() => true));
  const changeDns: TestCa['changeDns'] = (action, body) =>
    mustRun(client, ['curl', '-fsS', '--data', JSON.stringify(body), `http://${clientAddress}:8055/${action}`]);
  return {
    spec: { directoryUrl: `https://${acme}/dir`, trustedRoots: ca.caPem, nameServers: nameServer },
    rootFile,
    changeDns,
  };
}
