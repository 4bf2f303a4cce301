import { join } from 'node:path';
import type { ProgramRunner } from '../../../lab/src/index.js';

export interface Page {
  /** 0 if no server answered. */
  readonly status: number;
  readonly text: string;
}

/** Where a visitor runs curl and keeps its files, which virtual IP it visits, and which CA it trusts. */
interface Surroundings {
  readonly client: ProgramRunner;
  readonly sitesAddress: string;
  readonly directory: string;
  readonly ca: { readonly rootFile: string };
}

/** A visitor with a cookie jar, who reaches a site by HTTPS through its virtual IP. */
export class SiteClient {
  constructor(
    private readonly cluster: Surroundings,
    private readonly domain: string,
    /** The address of one node, to get past the director. */
    private readonly address = cluster.sitesAddress,
  ) {}

  /** The path of one of the client's own files. */
  pathOf(name: string): string {
    return join(this.cluster.directory, `${this.domain}-${name}`);
  }

  /** Verifies the site's certificate. `options` are those of curl. */
  async request(path: string, ...options: string[]): Promise<Page> {
    const cookies = ['--cookie', this.pathOf('cookies'), '--cookie-jar', this.pathOf('cookies')];
    const route = ['--resolve', `${this.domain}:443:${this.address}`, '--cacert', this.cluster.ca.rootFile];
    const limits = ['--connect-timeout', '3', '--max-time', '120'];
    const output = ['--silent', '--show-error', '--write-out', '%{http_code}'];
    const url = `https://${this.domain}${path}`;
    const { stdout, stderr } = await this.cluster.client.exec(
      ['curl', ...cookies, ...route, ...limits, ...output, ...options, url],
      { timeoutMs: 150_000 },
    );
    return { status: Number(stdout.slice(-3)), text: stdout.slice(0, -3) + stderr };
  }

  submit(path: string, form: Readonly<Record<string, string>>): Promise<Page> {
    return this.request(path, '--data', new URLSearchParams(form).toString());
  }
}
