import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import * as contracts from '#libs/contracts';
import { DRBD, NFS_PORT } from '#libs/storage';
import { readRows } from './read-table.js';

const manager = readManagerConfig({ DATABASE_URL: 'postgres://localhost', REDIS_URL: 'redis://localhost' });
const { AGENT_PORT, ARBITER_PORTS, DATABASE_PORT, DNS_PORT, FTPS_PASSIVE_PORTS, SMS_PORTS } = contracts;
const { PORTLESS_PROTOCOLS: protocols, PROXY_PROTOCOL_PORTS: proxied } = contracts;

const tcp = (...ports: readonly (number | string)[]): string[] => ports.map((port) => `${port}/tcp`);
const udp = (...ports: readonly number[]): string[] => ports.map((port) => `${port}/udp`);
const listNumbers = (text: string): string[] => (text.match(/\b\d+\b/g) ?? []).toSorted();

/** Reads a cell such as `53/udp, 53/tcp` or `25, 110/tcp`. Without a protocol, it has numbers of IP protocols. */
function readPorts(cell: string): string[] {
  const found = [...cell.matchAll(/\b[\d–]+\b(?=[\d–, ]*\/(tcp|udp))/g)];
  return found.length === 0 ? listNumbers(cell) : found.map(([port, protocol = '']) => `${port}/${protocol}`);
}

it('lists the ports that the code uses, each with its purpose', () => {
  const listed = readRows('network.md', 'Ports').map(([ports = '', , , purpose = '']) => [
    purpose.replaceAll(/\[(.+?)\]\(.+?\)/g, '$1').split(',')[0],
    readPorts(ports),
  ]);
  expect(listed).toEqual([
    ['Panel and API', tcp(manager.apiPort)],
    ['Queue (Redis)', tcp(manager.redisTlsPort)],
    ['Message journal', tcp(manager.journalPort)],
    ['Sending while the manager is down', tcp(contracts.SMS_PEER_PORT)],
    ['Databases', tcp(DATABASE_PORT, DATABASE_PORT + 1)],
    ['Database replication', tcp(contracts.PAIR_DATABASE_PORT)],
    ['Joining', tcp(AGENT_PORT)],
    ['etcd clients', tcp(ARBITER_PORTS.client)],
    ['etcd peers', tcp(ARBITER_PORTS.peer)],
    ['NFS', tcp(NFS_PORT)],
    ['DRBD replication', tcp(DRBD.port)],
    ['WireGuard', udp(contracts.OVERLAY_PORT)],
    ['Members with a new address', udp(manager.redisTlsPort, AGENT_PORT)],
    ['Balanced packets', [protocols.ipip, protocols.ipv6, protocols.gre].map(String)],
    ['VRRP', [String(protocols.vrrp)]],
    ['Connection sync', udp(contracts.CONNECTION_SYNC_PORT)],
    ['Detecting partitions', []],
    ['Sites', tcp(80, 443)],
    ['Sites', tcp(proxied.http, proxied.https)],
    ['SFTP', tcp(contracts.SFTP_PORT)],
    ['Shells of sites', tcp(contracts.SHELL_PORT)],
    ['DNS', [...udp(DNS_PORT), ...tcp(DNS_PORT)]],
    ['Mail', tcp(...Object.values(contracts.MAIL_PORTS))],
    ['ACME challenges', tcp(80)],
    ['FTPS', tcp(contracts.FTPS_PORT, `${FTPS_PASSIVE_PORTS.from}–${FTPS_PASSIVE_PORTS.to}`)],
    ['ACME challenges', tcp(80)],
    ['HTTP API', tcp(SMS_PORTS.http)],
    ['HTTPS API', tcp(SMS_PORTS.https)],
    ['SMPP', tcp(SMS_PORTS.smpp, SMS_PORTS.smppTls)],
    ['SMS by e-mail', []],
  ]);
});

it("gives the ports that the packages' nftables files open", () => {
  const listed = readRows('network.md', 'Firewall').map(([, line = '', ports = '']) => [
    /"(.+)"/.exec(line)?.[1],
    listNumbers(ports),
  ]);
  const packaged = globSync('packaging/*/usr/share/directorate/*.nft').map((file) => [
    file.slice(file.indexOf('/usr/')),
    listNumbers(readFileSync(file, 'utf8').match(/^tcp dport .* accept/gm)?.join() ?? ''),
  ]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(packaged));
});
