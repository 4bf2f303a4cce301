import { Injectable, Logger } from '@nestjs/common';
import { type CertificateFacts, fingerprintOf } from '#libs/pki';
import { messageOf } from '#libs/errors';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import { ClusterCertificates } from './cluster-certificates.js';
import { shownCertificate } from './shown-certificate.js';

/** Inspects the TLS port of Redis, which the nodes connect to. */
@Injectable()
export class RedisTlsListener {
  private readonly logger = new Logger(RedisTlsListener.name);

  constructor(
    private readonly runs: RedisRuns,
    private readonly certificates: ClusterCertificates,
  ) {}

  /**
   * Returns the certificate that Redis presents and the file that it comes from, or null if Redis reports no TLS port.
   * If the certificate is outdated, Redis is made to reload it: `CONFIG SET tls-cert-file` reloads the file even if the
   * name is unchanged, and keeps open connections.
   */
  async readCertificate(): Promise<{ readonly facts: CertificateFacts; readonly file: string } | null> {
    const place = await this.place();
    if (place === null) return null;
    const { host, port, file } = place;
    const facts = await shownCertificate(host, port);
    if (facts.fingerprint === fingerprintOf(await this.certificates.read('redis.pem'))) return { facts, file };
    try {
      await this.runs.redis.config('SET', 'tls-cert-file', file);
    } catch (error) {
      this.logger.warn(`Redis could not reload ${file}: ${messageOf(error)}`);
    }
    return { facts: await shownCertificate(host, port), file };
  }

  private async place(): Promise<{ host: string; port: number; file: string } | null> {
    const { redis } = this.runs;
    const setting = async (name: string): Promise<string> => (await redis.config('GET', name))[1] ?? '';
    const port = Number(await setting('tls-port').catch(() => '0'));
    if (port === 0) return null;
    const host = 'remoteAddress' in redis.stream ? redis.stream.remoteAddress : undefined;
    return { host: host ?? '127.0.0.1', port, file: await setting('tls-cert-file') };
  }
}
