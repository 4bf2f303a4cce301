import type { FastifyRequest } from 'fastify';
import type { SmsAccount } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { Credentials } from '../accounts/credentials.js';
import type { Configuration } from '../configuration/configuration.js';
import { MESSAGES_MAX } from '../intake/limits.js';
import type { Intake, Submission } from '../intake/intake.js';
import { assertAllowedUrl } from '../notices/report-url.js';
import { invalid, type Parameters } from './parameters.js';

export interface GatewayParts {
  readonly credentials: Credentials;
  readonly intake: Intake;
  readonly configuration: Configuration;
}

export interface Call extends GatewayParts {
  readonly request: FastifyRequest;
  readonly parameters: Parameters;
}

export interface Answer {
  readonly status: number;
  readonly body: string;
  /** The default is plain text. */
  readonly type?: string;
}

/** The HTTP API of another product. */
export interface CompatibleApi {
  readonly path: string;
  send(call: Call): Promise<Answer>;
  refuse(error: DomainError, parameters: Parameters): Answer;
}

export type Draft = Pick<Submission, 'to' | 'text'> & Partial<Submission>;
export type Result = { readonly to: string } & ({ readonly id: string } | { readonly error: DomainError });

export const isTemporary = ({ code }: DomainError): boolean => code === 'unavailable' || code === 'too-many-requests';

export async function logIn({ credentials, parameters, request }: Call, api: 'kannel' | 'ozeki'): Promise<SmsAccount> {
  const name = parameters.text('username') ?? parameters.text('user') ?? '';
  const password = parameters.text('password') ?? parameters.text('pass') ?? '';
  const account = await credentials.check(name.slice(0, 100), password, request.ip);
  if (account.compatibleApis?.includes(api) === true) return account;
  throw new DomainError('forbidden', `The ${api} API is not enabled for the account ${account.name}.`);
}

/** Splits a list of recipients. A plus sign that the client did not encode has become a space, and is restored. */
export function splitRecipients(list: string, separator: RegExp): string[] {
  const recipients = list
    .replace(/^ (?=[1-9])/, '+')
    .split(separator, MESSAGES_MAX + 2)
    .map((one) => one.trim());
  if (recipients.length > MESSAGES_MAX + 1 || recipients.some(({ length }) => length > 60))
    throw invalid(`A request may have up to ${MESSAGES_MAX} recipients, of up to 60 characters each.`);
  return [...new Set(recipients)].filter((one) => one !== '');
}

/** Submits each message. Throws if none was accepted, so that the client can safely repeat the request. */
export async function submitAll({ intake }: Call, account: SmsAccount, drafts: readonly Draft[]): Promise<Result[]> {
  if (drafts.length === 0) throw invalid('The recipient is missing.');
  if (drafts.length > MESSAGES_MAX) throw invalid(`A request may have up to ${MESSAGES_MAX} messages.`);
  const results = await Promise.all(drafts.map((draft) => submitOne(intake, account, draft)));
  const errors = results.flatMap((result) => ('error' in result ? result.error : []));
  const cause = errors.find(isTemporary) ?? errors[0];
  if (cause !== undefined && errors.length === results.length) throw cause;
  return results;
}

async function submitOne(intake: Intake, account: SmsAccount, draft: Draft): Promise<Result> {
  const { to, options } = draft;
  const tells: Submission['tells'] = account.callback === null ? [] : ['post'];
  try {
    if (options?.report !== undefined) {
      assertAllowedUrl(options.report.url, account);
      tells.push('report');
    }
    const defaults = { from: null, class: null, piece: null, dueInMs: 0, validForMs: null, key: null, tells };
    return { to, id: (await intake.submit(account, { ...defaults, ...draft }, 'http')).id };
  } catch (error) {
    if (error instanceof DomainError) return { to, error };
    throw error;
  }
}
