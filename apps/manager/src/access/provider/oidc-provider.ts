import type { ClientAuth, Configuration, TokenEndpointResponse, TokenEndpointResponseHelpers } from 'openid-client';
import { messageOf } from '#libs/errors';
import { certificateFault, networkFault } from '../directory/network-errors.js';
import type { IdentifiedUser, Verdict } from '../directory/outside-user.js';
import { roleOfGroups } from '../directory/role-of-groups.js';
import { SourceFailure, type ReportStep } from '../directory/steps.js';
import { claimAt, type Claims, groupsIn, outsideUserOf } from './claims.js';
import { httpsFetch } from './https-fetch.js';
import type { OidcAccess, OidcSettings } from './oidc-settings.js';

/**
 * The values of a login in progress. `state` must come back unchanged; `nonce` and `verifier` tie the response to this
 * login.
 */
export interface Begun {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  readonly redirectUri: string;
  /** The login asks for offline access, although the settings do not name that scope. */
  readonly addsOfflineAccess?: boolean;
}

type Tokens = TokenEndpointResponse & TokenEndpointResponseHelpers;

/** Without this scope, many providers issue no refresh token, or one that ends with the browser's session. */
const OFFLINE_ACCESS = 'offline_access';
/** Keycloak answers `not_allowed` for a user who lacks the role for offline access. */
const SCOPE_REFUSALS = ['invalid_scope', 'not_allowed'];
const GRANT_REFUSALS = ['invalid_grant', 'interaction_required', 'login_required', 'access_denied'];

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
  mayAddOfflineAccess: boolean,
): Promise<{ readonly to: URL; readonly begun: Begun }> {
  const provider = await discover(access, () => undefined);
  const oidc = await library();
  const verifier = oidc.randomPKCECodeVerifier();
  const [state, nonce] = [oidc.randomState(), oidc.randomNonce()];
  const { scopes } = access.settings;
  const isOffered = provider.serverMetadata().scopes_supported?.includes(OFFLINE_ACCESS) === true;
  const addsOfflineAccess = mayAddOfflineAccess && isOffered && !scopes.split(' ').includes(OFFLINE_ACCESS);
  const to = oidc.buildAuthorizationUrl(provider, {
    redirect_uri: redirectUri,
    scope: addsOfflineAccess ? `${scopes} ${OFFLINE_ACCESS}` : scopes,
    state,
    nonce,
    code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
    code_challenge_method: 'S256',
  });
  return { to, begun: { state, nonce, verifier, redirectUri, addsOfflineAccess } };
}

/**
 * Exchanges the authorization code and returns the user. `query` is the query string of the callback request. Returns
 * null if the login must begin again without offline access, which the provider denies to this client or user.
 */
export async function finish(access: OidcAccess, begun: Begun, query: string): Promise<IdentifiedUser | null> {
  const provider = await discover(access, () => undefined);
  const oidc = await library();
  const { state: expectedState, nonce: expectedNonce, verifier: pkceCodeVerifier } = begun;
  const checks = { expectedState, expectedNonce, pkceCodeVerifier, idTokenExpected: true };
  try {
    const callback = new URL(`${begun.redirectUri}${query}`);
    const tokens = await requestTokens(access, provider, (one) => oidc.authorizationCodeGrant(one, callback, checks));
    const claims = await readClaims(provider, tokens, String(tokens.claims()?.sub), access.settings);
    return { ...outsideUserOf(claims, access.settings), handle: tokens.refresh_token ?? null };
  } catch (error) {
    if (error instanceof SourceFailure) throw error;
    if (begun.addsOfflineAccess === true && SCOPE_REFUSALS.includes(readErrorCode(error))) return null;
    throw new SourceFailure(
      'password',
      'unknown',
      `The login at the provider failed: ${describeError(error)}.`,
      'Try again. If the error persists, check the client ID, client secret and redirect URI at the provider.',
      { cause: error },
    );
  }
}

interface RecheckedUser {
  readonly subject: string;
  readonly refreshToken: string;
  /** Stores the next refresh token. A provider may accept each only once. */
  readonly keepToken: (refreshToken: string) => Promise<void>;
}

/** Asks the provider about a user by using the refresh token. Throws if the provider gives no clear answer. */
export async function recheckUser(
  access: OidcAccess,
  provider: Configuration,
  { subject, refreshToken, keepToken }: RecheckedUser,
): Promise<Verdict> {
  const { groupsClaim, roles } = access.settings;
  const oidc = await library();
  let tokens: Tokens;
  try {
    tokens = await requestTokens(access, provider, (one) => oidc.refreshTokenGrant(one, refreshToken));
  } catch (error) {
    if (!GRANT_REFUSALS.includes(readErrorCode(error))) throw error;
    return { kind: 'refused', reason: `The provider has ended the login (${readErrorCode(error)}).` };
  }
  if (tokens.refresh_token !== undefined) await keepToken(tokens.refresh_token);
  if ((tokens.claims()?.sub ?? subject) !== subject)
    return { kind: 'refused', reason: 'The provider has answered for another user.' };
  const claims = await readClaims(provider, tokens, subject, access.settings);
  // A refresh need not bring an ID token, and some providers name the groups nowhere else.
  if (tokens.id_token === undefined && claimAt(claims, groupsClaim) === undefined) return { kind: 'confirmed' };
  const role = roleOfGroups(groupsIn(claims, groupsClaim), roles);
  return role === null
    ? { kind: 'refused', reason: 'The user is in none of the groups that have a role here.' }
    : { kind: 'confirmed', role };
}

/** A provider may accept the secret of a client only by Basic authentication, and discovery does not show that. */
async function requestTokens(
  access: OidcAccess,
  provider: Configuration,
  request: (provider: Configuration) => Promise<Tokens>,
): Promise<Tokens> {
  const oidc = await library();
  return request(provider).catch(async (error: unknown) => {
    const isClientRefused =
      error instanceof oidc.WWWAuthenticateChallengeError || readErrorCode(error) === 'invalid_client';
    if (!isClientRefused || access.clientSecret === '') throw error;
    return request(await discover(access, () => undefined, oidc.ClientSecretBasic(access.clientSecret)));
  });
}

async function readClaims(
  provider: Configuration,
  tokens: Tokens,
  subject: string,
  { groupsClaim, nameClaim }: OidcSettings,
): Promise<Claims> {
  const claims: Claims = { ...tokens.claims() };
  const isWhole = [groupsClaim, nameClaim].every((name) => claimAt(claims, name) !== undefined);
  if (isWhole || provider.serverMetadata().userinfo_endpoint === undefined) return claims;
  return { ...(await (await library()).fetchUserInfo(provider, tokens.access_token, subject)), ...claims };
}

/** Returns the provider's own error code, or an empty string. */
const readErrorCode = (error: unknown): string =>
  error instanceof Error && 'error' in error && typeof error.error === 'string' ? error.error : '';

/** Combines the library's message with the provider's own error code. */
function describeError(error: unknown): string {
  const said = readErrorCode(error) === '' ? '' : ` (${readErrorCode(error)})`;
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
