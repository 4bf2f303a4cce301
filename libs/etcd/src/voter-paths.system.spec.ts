import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { ulid } from 'ulid';
import { expect, it, onTestFinished } from 'vitest';
import { createCa, issueServerCertificate, nodeServerName } from '#libs/pki';
import { confirmedTerm, VoterPaths } from './voter-paths.js';

const ANSWER_MS = 3500;

it('waits longer for a slow voter if the election timeout is longer', async () => {
  const [id, now, address] = [ulid(), new Date(), '127.0.0.1'];
  const ca = await createCa({ clusterId: id, now, years: 1 });
  const own = await issueServerCertificate({
    ...ca,
    now,
    days: 1,
    dnsNames: [nodeServerName(id, id)],
    ipAddresses: [address],
  });
  const voter = createServer({ cert: own.certificatePem, key: own.keyPem }, (_request, response) => {
    setTimeout(() => response.end('{"header":{"raft_term":"7"}}'), ANSWER_MS);
  });
  await once(voter.listen(0, address), 'listening');
  onTestFinished(() => voter.close().closeAllConnections());
  const voters = [{ machineId: id, name: 'voter', addresses: [address] }];
  const section = { id, generation: 1, voters, founders: [], tls: { caPem: ca.caPem, ...own } };
  const ask = (electionSeconds: number): Promise<string> =>
    new VoterPaths({ ...section, electionSeconds }, (voter.address() as AddressInfo).port).query(confirmedTerm);
  await Promise.all([expect(ask(1)).rejects.toThrow('no answer in time'), expect(ask(10)).resolves.toBe('7')]);
});
