import { createPrivateKey, X509Certificate } from 'node:crypto';
import { type ServedSite, WEB_TOOLS, type WebToolsSection } from '#libs/contracts';
import type { SitePort } from '#libs/host';

type Tls = Pick<NonNullable<ServedSite['tls']>, 'certificatePem' | 'keyPem'>;

/**
 * Writes each site's certificate and key to a file. nginx reads the file for every connection, so a new certificate
 * needs no reload.
 */
export class CertificateFiles {
  /** The content of each file, by site id. Empty if the file was written before this agent started. */
  private readonly written = new Map<string, string>();

  constructor(
    private readonly port: SitePort,
    private readonly folder: string,
  ) {}

  has(siteId: string): boolean {
    return this.written.has(siteId);
  }

  /** Writes new certificates and removes unused ones. Returns why a certificate cannot be used, by site id. */
  async sync(
    served: readonly ServedSite[],
    group: number | undefined,
    tools: WebToolsSection = {},
  ): Promise<ReadonlyMap<string, string>> {
    const faults = new Map<string, string>();
    const present = [...(await this.port.entries(this.folder)).keys()].map((name) => name.replace(/\.pem$/, ''));
    for (const id of present) if (!this.written.has(id)) this.written.set(id, '');
    const wanted = new Set(['unknown']);
    const ofTools = WEB_TOOLS.map((id) => ({ id, tls: tools[id]?.tls ?? null }));
    for (const { id, tls } of [...served, ...ofTools]) {
      if (tls === null) continue;
      wanted.add(id);
      const text = `${tls.certificatePem.trimEnd()}\n${tls.keyPem.trimEnd()}\n`;
      if (this.written.get(id) === text) continue;
      const fault = faultOf(tls);
      if (fault === null) {
        await this.port.share(this.pathOf(id), text, group);
        this.written.set(id, text);
      } else faults.set(id, `its certificate cannot be used: ${fault}`);
    }
    for (const id of present.filter((one) => !wanted.has(one))) {
      await this.port.remove(this.pathOf(id));
      this.written.delete(id);
    }
    return faults;
  }

  /** Removes all certificate files. */
  async clear(): Promise<void> {
    for (const name of (await this.port.entries(this.folder)).keys()) await this.port.remove(`${this.folder}/${name}`);
    this.written.clear();
  }

  pathOf(name: string): string {
    return `${this.folder}/${name}.pem`;
  }
}

function faultOf({ certificatePem, keyPem }: Tls): string | null {
  try {
    const isPair = new X509Certificate(certificatePem).checkPrivateKey(createPrivateKey(keyPem));
    return isPair ? null : 'the key belongs to another certificate';
  } catch {
    return 'the certificate or key cannot be read';
  }
}
