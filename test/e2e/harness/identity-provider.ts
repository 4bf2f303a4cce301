import { createHash, randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';
import { createCa, issueServerCertificate } from '#libs/pki';

const CLIENT = { id: 'directorate', secret: 'known to both' };

interface Visit {
  readonly redirectUri: string;
  readonly challenge: string;
  readonly nonce: string;
  readonly isOffline: boolean;
  readonly claims: Readonly<Record<string, unknown>>;
}

type Answer = readonly [status: number, body: object] | URL;

/** An OpenID Connect provider on loopback, with a private CA. It logs every client in as `visitor` without a prompt. */
export class TestIdentityProvider {
  readonly client = CLIENT;
  visitor: Readonly<Record<string, unknown>> = {};
  /** The fault that the provider simulates. */
  fault: 'nonce' | 'denied' | 'basic-only' | 'down' | 'no-offline-access' | null = null;
  /** The claims that a refresh returns, by subject. A login sets them, and a user who is missing here is refused. */
  readonly users = new Map<unknown, Visit['claims']>();
  /** Each works once. Only a login with the scope `offline_access` gets one, as with Microsoft Entra. */
  private readonly refreshTokens = new Map<string, unknown>();
  private readonly visits = new Map<string, Visit>();

  private constructor(
    private readonly server: Server,
    readonly ca: string,
    private readonly keys: Awaited<ReturnType<typeof generateKeyPair>>,
  ) {}

  static async start(): Promise<TestIdentityProvider> {
    const now = new Date();
    const { caPem, caKeyPem } = await createCa({ clusterId: 'provider', now, years: 1 });
    const names = { dnsNames: ['provider.test'] as const, ipAddresses: ['127.0.0.1'] };
    const { certificatePem, keyPem } = await issueServerCertificate({ ...names, caPem, caKeyPem, now, days: 2 });
    const server = createServer({ cert: certificatePem, key: keyPem });
    const provider = new TestIdentityProvider(server, caPem, await generateKeyPair('RS256', { extractable: true }));
    server.on('request', (request, response) => void provider.serve(request, response));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return provider;
  }

  get issuer(): string {
    return `https://127.0.0.1:${(this.server.address() as AddressInfo).port}/realms/test`;
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', this.issuer);
    const body = new URLSearchParams(await text(request));
    if (this.fault === 'basic-only') {
      const [, secret = ''] = atob(request.headers.authorization?.slice('Basic '.length) ?? '').split(':');
      body.set('client_secret', decodeURIComponent(secret.replaceAll('+', ' ')));
    }
    const answer = await this.answer(url, body).catch((error: unknown): Answer => [500, { error: String(error) }]);
    if (answer instanceof URL) response.writeHead(302, { location: answer.href }).end();
    else response.writeHead(answer[0], { 'content-type': 'application/json' }).end(JSON.stringify(answer[1]));
  }

  private async answer(url: URL, body: URLSearchParams): Promise<Answer> {
    const { issuer } = this;
    switch (url.href.slice(issuer.length).split('?')[0]) {
      case '/.well-known/openid-configuration':
        return [
          200,
          {
            issuer,
            authorization_endpoint: `${issuer}/authorize`,
            token_endpoint: `${issuer}/token`,
            jwks_uri: `${issuer}/keys`,
            response_types_supported: ['code'],
            scopes_supported: ['openid', 'profile', 'offline_access'],
            subject_types_supported: ['public'],
            id_token_signing_alg_values_supported: ['RS256'],
          },
        ];
      case '/keys':
        return [200, { keys: [{ ...(await exportJWK(this.keys.publicKey)), alg: 'RS256', use: 'sig', kid: 'one' }] }];
      case '/authorize':
        return this.authorize(url.searchParams);
      case '/token':
        return this.token(body);
      default:
        return [404, { error: 'not_found' }];
    }
  }

  private authorize(query: URLSearchParams): Answer {
    const said = (name: string): string => query.get(name) ?? '';
    const isWhole = said('client_id') === CLIENT.id && said('code_challenge_method') === 'S256' && said('nonce') !== '';
    if (!isWhole) return [400, { error: 'invalid_request' }];
    const back = new URL(said('redirect_uri'));
    back.searchParams.set('state', said('state'));
    if (this.fault === 'denied') {
      back.searchParams.set('error', 'access_denied');
      return back;
    }
    const isOffline = said('scope').split(' ').includes('offline_access');
    if (isOffline && this.fault === 'no-offline-access') {
      back.searchParams.set('error', 'invalid_scope');
      return back;
    }
    const code = randomUUID();
    this.visits.set(code, {
      isOffline,
      redirectUri: said('redirect_uri'),
      challenge: said('code_challenge'),
      nonce: this.fault === 'nonce' ? 'of somebody else' : said('nonce'),
      claims: this.visitor,
    });
    back.searchParams.set('code', code);
    return back;
  }

  private async token(body: URLSearchParams): Promise<Answer> {
    if (body.get('client_secret') !== CLIENT.secret) return [401, { error: 'invalid_client' }];
    if (this.fault === 'down') return [503, { error: 'temporarily_unavailable' }];
    const refreshToken = body.get('refresh_token');
    if (refreshToken !== null) {
      const claims = this.users.get(this.refreshTokens.get(refreshToken));
      this.refreshTokens.delete(refreshToken);
      return claims === undefined ? [400, { error: 'invalid_grant' }] : this.issue(claims, true);
    }
    const visit = this.visits.get(body.get('code') ?? '');
    this.visits.delete(body.get('code') ?? '');
    const challenge = createHash('sha256')
      .update(body.get('code_verifier') ?? '')
      .digest('base64url');
    if (visit?.challenge !== challenge || visit.redirectUri !== body.get('redirect_uri')) {
      return [400, { error: 'invalid_grant' }];
    }
    this.users.set(visit.claims['sub'], visit.claims);
    return this.issue({ ...visit.claims, nonce: visit.nonce }, visit.isOffline);
  }

  private async issue(claims: Visit['claims'], isOffline: boolean): Promise<Answer> {
    const refresh_token = isOffline ? randomUUID() : undefined;
    if (refresh_token !== undefined) this.refreshTokens.set(refresh_token, claims['sub']);
    const token = new SignJWT({ ...claims }).setProtectedHeader({ alg: 'RS256', kid: 'one' });
    token.setIssuer(this.issuer).setAudience(CLIENT.id).setIssuedAt().setExpirationTime('5m');
    const id_token = await token.sign(this.keys.privateKey);
    return [200, { access_token: randomUUID(), token_type: 'Bearer', expires_in: 300, id_token, refresh_token }];
  }
}
