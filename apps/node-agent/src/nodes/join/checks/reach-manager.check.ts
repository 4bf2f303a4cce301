import { connect, type DetailedPeerCertificate } from 'node:tls';
import type { JoinTestRequest } from '#libs/contracts';
import { managerServerName } from '#libs/pki';
import { fail, pass, warn, type JoinCheck, type CheckFinding } from './check.js';

/** Timeouts for the first and second attempt. A busy node can take seconds for a handshake. */
const LIMITS_MS = [5000, 15_000] as const;

interface Answer {
  readonly address: string;
  readonly port: number;
  readonly fault: string | null;
  readonly isSilent: boolean;
  readonly ms: number;
}

/**
 * Opens a TLS connection to the API and queue ports at every address of the manager. A timeout fails the check only if
 * it happens twice.
 */
export function reachManagerCheck([firstMs, secondMs]: readonly [number, number] = LIMITS_MS): JoinCheck {
  return {
    check: 'reach-manager',
    title: 'The node reaches the manager',
    async run(request): Promise<CheckFinding> {
      const { addresses, apiPort, redisPort } = request.endpoints;
      const first = await Promise.all(
        addresses.flatMap((address) => [apiPort, redisPort].map((port) => reach(address, port, request, firstMs))),
      );
      const again = async (answer: Answer): Promise<Answer> =>
        answer.isSilent ? reach(answer.address, answer.port, request, secondMs) : answer;
      const answers = hasWholeAddress(first) ? first : await Promise.all(first.map(again));
      const measured = answers
        .map(({ address, port, fault, ms }) => `${address} port ${port}: ${fault ?? `${ms.toFixed(0)} ms`}`)
        .join('; ');
      const fix = `Open TCP ports ${apiPort} and ${redisPort} of the manager for this node, and check the route to it (ip route get).`;
      if (answers.every(({ fault }) => fault === null)) return pass(measured);
      return hasWholeAddress(answers) ? warn(measured, fix) : fail(measured, fix);
    },
  };
}

const hasWholeAddress = (answers: readonly Answer[]): boolean =>
  answers.some((one) => answers.every(({ address, fault }) => fault === null || address !== one.address));

function reach(address: string, port: number, request: JoinTestRequest, limitMs: number): Promise<Answer> {
  const startedMs = performance.now();
  return new Promise((resolve) => {
    const socket = connect({
      host: address,
      port,
      servername: managerServerName(request.clusterId),
      // The node does not have the CA before enrolment, so the certificate is verified by fingerprint instead.
      rejectUnauthorized: false,
    });
    const finish = (fault: string | null, isSilent = false): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve({ address, port, fault, isSilent, ms: performance.now() - startedMs });
    };
    const timer = setTimeout(() => finish(`no answer in ${limitMs} ms`, true), limitMs);
    socket.once('secureConnect', () => finish(faultOf(socket.getPeerCertificate(true), request)));
    socket.once('error', (error: NodeJS.ErrnoException) => finish(error.code ?? error.message));
  });
}

function faultOf(certificate: DetailedPeerCertificate, request: JoinTestRequest): string | null {
  const wanted = `DNS:${managerServerName(request.clusterId)}`;
  if (certificate.subjectaltname?.split(', ').includes(wanted) !== true) return 'another server answers there';
  const issuer = certificate.issuerCertificate as DetailedPeerCertificate | undefined;
  if (issuer === undefined || issuer.fingerprint256 === certificate.fingerprint256) return null;
  const fingerprint = issuer.fingerprint256.replaceAll(':', '').toLowerCase();
  return fingerprint === request.caFingerprint ? null : "its certificate was not issued by the cluster's CA";
}
