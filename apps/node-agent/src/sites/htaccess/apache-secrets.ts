import { createHmac, randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import type { SitePort } from '#libs/host';
import { apacheCertificateOf, type WebPlaces } from '#libs/sites';
import { StateDirectory } from '../../shared/state-directory.js';

const FILE = 'apache.secret';

/** Provides what the connections from nginx to the sites' Apaches need: a certificate, and a key for each site. */
export class ApacheSecrets {
  private secret: string | null = null;

  constructor(
    private readonly port: Pick<SitePort, 'entries' | 'share'>,
    private readonly places: WebPlaces,
    private readonly createCertificate: () => Promise<string>,
  ) {}

  async prepare(): Promise<void> {
    const certificate = apacheCertificateOf(this.places);
    if (!(await this.port.entries(this.places.run)).has(basename(certificate)))
      await this.port.share(certificate, await this.createCertificate());
    // The secret is stored, because new keys would fail the requests that arrive while both servers reload.
    const directory = new StateDirectory(this.places.state);
    this.secret ??= await directory.read(FILE);
    if (this.secret !== null) return;
    const secret = randomBytes(32).toString('hex');
    await directory.write(FILE, secret);
    this.secret = secret;
  }

  deriveKey(siteId: string): string {
    if (this.secret === null) throw new Error('The secret for Apache has not been prepared');
    return createHmac('sha256', this.secret).update(siteId).digest('hex');
  }
}
