import { connect } from 'node:tls';
import { ARBITER_PORTS, type ArbiterSection, type Voter } from '#libs/contracts';
import { nodeServerName } from '#libs/pki';
import { converse, COSTLY_RESTART, httpGet, type Probe, type ProbeResult, type Question } from '../../daemons/probe.js';

export interface ProbedEtcd {
  readonly section: ArbiterSection;
  readonly self: Voter;
}

/** A serializable read uses only the local data, so it needs neither a leader nor free space. */
const READ = JSON.stringify({ key: btoa('probe'), serializable: true });
const LOCAL_READ = { request: `POST /v3/kv/range HTTP/1.0\r\nContent-Length: ${READ.length}\r\n\r\n${READ}` };

/** Asks this node's etcd in a way that does not depend on the other voters, because a restart brings no majority back. */
export function createEtcdProbe(findTarget: () => ProbedEtcd | null): Probe {
  let servingPid: number | null = null;
  const ask: Probe['ask'] = async (timeout, { pid }) => {
    const target = findTarget();
    if (target === null) return 'excused';
    // After its start, etcd serves no client until it has found a majority. Meanwhile it answers its peers.
    const [toClient, toPeer] = await Promise.all([
      askPort(target, ARBITER_PORTS.client, LOCAL_READ, timeout),
      pid === servingPid ? null : askPort(target, ARBITER_PORTS.peer, httpGet('/members'), timeout),
    ]);
    if (toClient === 'answered') servingPid = pid;
    return toPeer === 'answered' ? toPeer : toClient;
  };
  return { ...COSTLY_RESTART, excusedBy: 'main', ask };
}

function askPort(
  { section, self }: ProbedEtcd,
  port: number,
  question: Question,
  timeout: AbortSignal,
): Promise<ProbeResult> {
  const { caPem: ca, certificatePem: cert, keyPem: key } = section.tls;
  const host = self.addresses.find((address) => address.startsWith('127.')) ?? '127.0.0.1';
  const servername = nodeServerName(self.machineId, section.id);
  return converse(connect({ host, port, servername, ca, cert, key }), question, timeout);
}
