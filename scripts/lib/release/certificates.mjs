// Gives the sites of a release their certificates: one that an admin has uploaded, and one from an ACME server.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MANAGER_ADDRESS } from './cluster.mjs';
import { PATH, run, start, waitFor } from './processes.mjs';

/** A fixture is never recorded again, so its sites' certificates must outlive the project. */
const VALID_DAYS = 36_500;

/** Adds the site `uploaded.example`, and waits until `blog` has a certificate from Pebble, Let's Encrypt's test CA. */
export async function addCertificates(cluster, nodeAddress) {
  const { chain, key } = await createCertificate(cluster.work, 'DNS:uploaded.example');
  const spec = { domains: ['uploaded.example'], store: 'main', virtualIp: '198.51.100.81', php: false };
  await cluster.api('POST', '/sites', { name: 'uploaded', spec: { ...spec, certificate: { chain, key } } });

  const authority = await startPebble(cluster.work, nodeAddress);
  const { object } = await cluster.api('POST', '/certificate-authorities', { name: 'pebble', spec: authority });
  await waitFor('the certificate of blog', async () => {
    const { automaticHttps } = (await cluster.findNamed('/sites', 'blog')).status;
    if (automaticHttps.names.every(({ isSecured }) => isSecured)) return true;
    throw new Error(JSON.stringify(automaticHttps));
  });
  // Pebble does not run during the tests.
  await cluster.api('PATCH', `/certificate-authorities/${object.id}`, { spec: { enabled: false } });
}

async function createCertificate(work, name) {
  const [certificate, privateKey] = ['pem', 'key'].map((ending) => join(work, `${name}.${ending}`));
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days ${VALID_DAYS} -subj /CN=fixture`;
  const files = ['-out', certificate, '-keyout', privateKey];
  await run(['openssl', ...request.split(' '), '-addext', `subjectAltName=${name}`, ...files]);
  return { certificate, privateKey, chain: readFileSync(certificate, 'utf8'), key: readFileSync(privateKey, 'utf8') };
}

/** Starts Pebble, and a name server that resolves every name to the node. Returns the spec of the CA. */
async function startPebble(work, nodeAddress) {
  const [listenAddress, nameServers] = [`${MANAGER_ADDRESS}:14000`, `${MANAGER_ADDRESS}:8053`];
  const unused = ['http01', 'https01', 'tlsalpn01', 'defaultIPv6'].map((flag) => `-${flag}=`);
  start(['pebble-challtestsrv', ...unused, `-dns01=${nameServers}`, `-defaultIPv4=${nodeAddress}`], { PATH });
  const { certificate, privateKey, chain } = await createCertificate(work, `IP:${MANAGER_ADDRESS}`);
  const pebble = {
    listenAddress,
    certificate,
    privateKey,
    httpPort: 80,
    certificateValidityPeriod: VALID_DAYS * 86_400,
  };
  const config = join(work, 'pebble.json');
  writeFileSync(config, JSON.stringify({ pebble }));
  start(['pebble', '-config', config, '-dnsserver', nameServers], { PATH, PEBBLE_VA_NOSLEEP: '1' });
  const directoryUrl = `https://${listenAddress}/dir`;
  await waitFor('Pebble', () =>
    run(['curl', '--silent', '--fail', '--cacert', certificate, directoryUrl], { env: { PATH } }),
  );
  return { directoryUrl, trustedRoots: chain, nameServers, publicAddresses: nodeAddress };
}
