import type { HealthCheckSpec } from '#libs/contracts';
import type { ProbeResult } from '../health-tracker.js';
import { codeOf, describeError, isNotAccepted } from './failure.js';
import type { ProbeTarget, ProbeTools } from './probe-target.js';
import { ProbeRun } from './probe-run.js';
import { isPlainConnect } from './kinds/tcp.js';

/**
 * Probes a real server once. Never throws, ends within `check.timeoutMs` and closes every socket. Database clients are
 * loaded when a check first needs them.
 */
export async function probe(check: HealthCheckSpec, target: ProbeTarget, tools: ProbeTools): Promise<ProbeResult> {
  const from = { ...target, sourceAddress: target.sourceAddress ?? check.sourceAddress };
  if (check.kind === 'tcp' && isPlainConnect(check)) return probeConnect(from, check.timeoutMs, tools);
  const run = new ProbeRun(from, check.timeoutMs, tools);
  const result = (ok: boolean, reason: string): ProbeResult => ({
    ok,
    reason: reason.slice(0, 500),
    answer: ok ? run.answer : undefined,
    latencyMs: run.latencyMs,
    raw: run.transcript.raw,
  });
  try {
    return result(true, await run.limit(probeByKind(check, run)));
  } catch (error) {
    return {
      ...result(false, run.explain(error)),
      isUnreachable: run.isUnreachable,
      isShuttingDown: run.isShuttingDown,
      servesCachedPages: run.servesCachedPages,
    };
  } finally {
    run.close();
  }
}

/** A plain TCP connect without the overhead of a `ProbeRun`, because ten thousand of them can run per second. */
async function probeConnect(target: ProbeTarget, timeoutMs: number, tools: ProbeTools): Promise<ProbeResult> {
  const begunMs = performance.now();
  const { address, port, sourceAddress, mark } = target;
  const where = `${address} port ${port}`;
  try {
    await tools.dialer.connect({ address, port, sourceAddress, mark, timeoutMs });
    return {
      ok: true,
      reason: `connected to ${where}`,
      answer: 'connected',
      latencyMs: performance.now() - begunMs,
      raw: null,
    };
  } catch (error) {
    const latencyMs = performance.now() - begunMs;
    const isTimeout = codeOf(error) === 'ETIMEDOUT';
    const reason = isTimeout ? `no answer from ${where} in ${timeoutMs} ms` : describeError(error, where);
    return { ok: false, reason, latencyMs, raw: null, isUnreachable: isNotAccepted(error) };
  }
}

async function probeByKind(check: HealthCheckSpec, run: ProbeRun): Promise<string> {
  switch (check.kind) {
    case 'tcp':
      return (await import('./kinds/tcp.js')).probeTcp(check, run);
    case 'udp':
      return (await import('./kinds/udp.js')).probeUdp(check, run);
    case 'icmp':
      return (await import('./kinds/icmp.js')).probeIcmp(check, run);
    case 'http':
      return (await import('./kinds/http.js')).probeHttp(check, null, run);
    case 'https':
      return (await import('./kinds/http.js')).probeHttp(check, check.tls, run);
    case 'smtp':
      return (await import('./kinds/smtp.js')).probeSmtp(check, run);
    case 'imap':
      return (await import('./kinds/imap.js')).probeImap(check, run);
    case 'pop3':
      return (await import('./kinds/pop3.js')).probePop3(check, run);
    case 'ftp':
      return (await import('./kinds/ftp.js')).probeFtp(check, run);
    case 'dns':
      return (await import('./kinds/dns.js')).probeDns(check, run);
    case 'ldap':
      return (await import('./kinds/ldap.js')).probeLdap(check, run);
    case 'mysql':
      return (await import('./kinds/mysql.js')).probeMysql(check, run);
    case 'postgresql':
      return (await import('./kinds/postgresql.js')).probePostgresql(check, run);
    case 'redis':
      return (await import('./kinds/redis.js')).probeRedis(check, run);
    case 'radius':
      return (await import('./kinds/radius.js')).probeRadius(check, run);
    case 'sip':
      return (await import('./kinds/sip.js')).probeSip(check, run);
    case 'smpp':
      return (await import('./kinds/smpp.js')).probeSmpp(check, run);
    case 'program':
      return (await import('./kinds/program.js')).probeProgram(check, run);
    case 'file':
      return (await import('./kinds/file.js')).probeFile(check, run);
  }
}
