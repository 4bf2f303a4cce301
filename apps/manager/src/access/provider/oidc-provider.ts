import type { ClientAuth, Configuration } from 'openid-client';
import { messageOf } from '#libs/errors';
import { certificateFault, networkFault } from '../directory/network-errors.js';
import type { OutsideUser } from '../directory/outside-user.js';
import { SourceFailure, type ReportStep } from '../directory/steps.js';
import { claimAt, type Claims, outsideUserOf } from './claims.js';
import { httpsFetch } from './https-fetch.js';
import type { OidcAccess } from './oidc-settings.js';

/**
 * The values of a login in progress. `state` must come back unchanged; `nonce` and `verifier` tie the response to this
 * login.
 */
export interface Begun {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  readonly redirectUri: string;
}

const library = () => import('openid-client');

/** Fetches the provider's discovery document. */
export async function discover(
  { settings, clientSecret }: OidcAccess,
  reportStep: ReportStep,
  authentication?: ClientAuth,
): Promise<Configuration> {
  const { issuer, clientId, ca, timeoutSeconds } = settings;
  const { customFetch, discovery } = await library();
  try {
    const found = await discovery(
      new URL(issuer),
      clientId,
      clientSecret === '' ? undefined : clientSecret,
      authentication,
      {
        [customFetch]: httpsFetch(ca),
        timeout: timeoutSeconds,
      },
    );
    reportStep('connect', `${issuer} is reachable.`);
    reportStep('certificate', 'The connection is encrypted, and the certificate is valid.');
    const { authorization_endpoint: page } = found.serverMetadata();
    if (page === undefined) throw notAProvider(issuer, 'its discovery document has no authorization endpoint');
    reportStep('issuer', `The discovery document is valid; users log in at ${page}.`);
    return found;
  } catch (error) {
    throw error instanceof SourceFailure ? error : failureOf(issuer, error);
  }
}

/** Returns the provider's login URL, and the values to keep until the browser comes back. */
export async function begin(
  access: OidcAccess,
  redirectUri: string,
): Promise<{ readonly to: URL; readonly begun: Begun }> {
  const provider = await discover(access, () => undefined);
  const oidc = await library();
  const verifier = oidc.randomPKCECodeVerifier();
  const [state, nonce] = [oidc.randomState(), oidc.randomNonce()];
  const to = oidc.buildAuthorizationUrl(provider, {
    redirect_uri: redirectUri,
    scope: access.settings.scopes,
    state,
    nonce,
    code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
    code_challenge_method: 'S256',
  });
  return { to, begun: { state, nonce, verifier, redirectUri } };
}

/** Exchanges the authorization code and returns the user. `query` is the query string of the callback request. */
export async function finish(access: OidcAccess, begun: Begun, query: string): Promise<OutsideUser> {
  const { settings } = access;
  const provider = await discover(access, () => undefined);
  const oidc = await library();
  const { state: expectedState, nonce: expectedNonce, verifier: pkceCodeVerifier } = begun;
  const checks = { expectedState, expectedNonce, pkceCodeVerifier, idTokenExpected: true };
  try {
    const callback = new URL(`${begun.redirectUri}${query}`);
    const tokens = await oidc.authorizationCodeGrant(provider, callback, checks).catch(async (error: unknown) => {
      // A provider may accept the secret of a client only by Basic authentication, and discovery does not show that.
      const isClientRefused =
        error instanceof oidc.WWWAuthenticateChallengeError ||
        (error instanceof oidc.ResponseBodyError && error.error === 'invalid_client');
      if (!isClientRefused || access.clientSecret === '') throw error;
      const withBasic = await discover(access, () => undefined, oidc.ClientSecretBasic(access.clientSecret));
      return oidc.authorizationCodeGrant(withBasic, callback, checks);
    });
    const claims: Claims = { ...tokens.claims() };
    const isWhole = [settings.groupsClaim, settings.nameClaim].every((name) => claimAt(claims, name) !== undefined);
    if (isWhole || provider.serverMetadata().userinfo_endpoint === undefined) return outsideUserOf(claims, settings);
    const more = await oidc.fetchUserInfo(provider, tokens.access_token, String(claims['sub']));
    return outsideUserOf({ ...more, ...claims }, settings);
  } catch (error) {
    if (error instanceof SourceFailure) throw error;
    throw new SourceFailure(
      'password',
      'unknown',
      `The login at the provider failed: ${describeError(error)}.`,
      'Try again. If the error persists, check the client ID, client secret and redirect URI at the provider.',
      { cause: error },
    );
  }
}

/** Combines the library's message with the provider's own error code. */
function describeError(error: unknown): string {
  const said = error instanceof Error && 'error' in error && typeof error.error === 'string' ? ` (${error.error})` : '';
  return `${messageOf(error)}${said}`.replace(/[\p{Cc}\p{Cf}]+/gu, ' ').slice(0, 300);
}

function failureOf(issuer: string, error: unknown): SourceFailure {
  const fault = certificateFault(error);
  if (fault !== null) {
    return new SourceFailure(
      'certificate',
      'settings',
      `${issuer} is not trusted: ${fault}.`,
      'Enter the certificate of the CA that issued it, and use a host name that the certificate covers.',
      { cause: error },
    );
  }
  const isSpoken = error instanceof Error && 'code' in error && String(error.code).startsWith('OAUTH_');
  if (isSpoken) return notAProvider(issuer, describeError(error), error);
  return new SourceFailure(
    'connect',
    'away',
    `${issuer} cannot be reached: ${networkFault(error)}.`,
    'Check the address, and the firewalls between the manager and the provider.',
    { cause: error },
  );
}

const notAProvider = (issuer: string, why: string, cause?: unknown): SourceFailure =>
  new SourceFailure(
    'issuer',
    'settings',
    `${issuer} is not an OpenID Connect provider: ${why}.`,
    'Enter the issuer exactly as the provider publishes it, including its path, such as /realms/NAME for Keycloak.',
    { cause },
  );
