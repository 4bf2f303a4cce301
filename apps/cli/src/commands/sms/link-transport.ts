import type { Schemas } from '#libs/api-client';
import { SMS_PRESETS } from '#libs/kinds';
import { UsageError } from '../../exit-codes.js';
import type { Prompt } from '../../prompt.js';
import { readHttpAnswerOptions, readSmppAnswerOptions } from './answer-options.js';
import type { LinkOptions } from './link-options.js';
import { readPreset, readReplyOptions, readSmppOptions } from './provider-options.js';

type Transport = NonNullable<Schemas['SmsLinkSpec']['transport']>;

const SMPP_PORT = 2775;

/**
 * Builds the transport from the options, or returns null if they do not change it. `present` is the link's current
 * kind.
 */
export async function transportOf(
  options: LinkOptions,
  present: Transport['kind'] | null,
  prompt: Prompt,
): Promise<Transport | null> {
  const { smpp, http, modem, loopback, window, preset } = options;
  const named = [smpp, http ?? preset, modem, loopback].filter((one) => one !== undefined);
  if (named.length > 1) throw new UsageError('Specify only one of --smpp, --http, --modem and --loopback.');
  if (loopback === true) return { kind: 'loopback' };
  if (modem !== undefined || (named.length === 0 && present === 'modem')) return modemsOf(options, prompt);
  const size = window === undefined ? {} : { window };
  if (preset !== undefined) {
    const base = readPreset(preset, options);
    const secret = await prompt.secret(`Enter ${SMS_PRESETS[preset].secret}: `);
    const changes = await httpOf({ ...options, receipts: true }, size, prompt);
    return { ...base, secret, ...changes, receipts: { ...base.receipts, ...changes?.receipts } };
  }
  if (http !== undefined || (smpp === undefined && present === 'http')) return httpOf(options, size, prompt);
  if (smpp !== undefined || present === 'smpp') return smppOf(options, size, present, prompt);
  return null;
}

async function modemsOf({ modem, driver, perSimDay, secret }: LinkOptions, prompt: Prompt): Promise<Transport | null> {
  if (secret === true && modem === undefined)
    throw new UsageError('To set the PIN, also list the devices of the link with --modem.');
  const pin = secret === true ? { pin: await prompt.secret('SIM PIN: ') } : {};
  const given = {
    ...(modem === undefined ? {} : { devices: modem.map((path) => ({ path, ...pin })) }),
    ...(driver === undefined ? {} : { driver }),
    ...(perSimDay === undefined ? {} : { partsPerSimDay: perSimDay === 0 ? null : perSimDay }),
  };
  return Object.keys(given).length === 0 ? null : { kind: 'modem', ...given };
}

async function receiptsOf(
  { receipts, receiptId, receiptState, delivered, failed, expired, ...rest }: LinkOptions,
  prompt: Prompt,
): Promise<Pick<Extract<Transport, { kind: 'http' }>, 'receipts' | 'receiptKey'>> {
  if (receipts === false) return { receipts: null };
  const given = {
    ...(receiptId === undefined ? {} : { idField: receiptId }),
    ...(receiptState === undefined ? {} : { stateField: receiptState }),
    ...(delivered === undefined ? {} : { delivered }),
    ...(failed === undefined ? {} : { failed }),
    ...(expired === undefined ? {} : { expired }),
    ...readReplyOptions(rest),
  };
  if (receipts === true) return { receipts: given, receiptKey: await prompt.secret('Key in the URL for receipts: ') };
  return Object.keys(given).length === 0 ? {} : { receipts: given };
}

async function smppOf(
  options: LinkOptions,
  size: { readonly window?: number },
  present: Transport['kind'] | null,
  prompt: Prompt,
): Promise<Transport | null> {
  const { smpp, systemId, systemType, tls, binds, secret } = options;
  const isNew = present !== 'smpp';
  const given = {
    ...(smpp === undefined ? {} : addressOf(smpp)),
    ...(systemId === undefined ? {} : { systemId }),
    ...(systemType === undefined ? {} : { systemType }),
    ...(tls === undefined ? {} : { tls }),
    ...(binds === undefined ? {} : { binds }),
    ...readSmppAnswerOptions(options),
    ...readSmppOptions(options),
    ...(isNew || secret === true ? { password: await prompt.secret('Password for the provider: ') } : {}),
    ...size,
  };
  return Object.keys(given).length === 0 ? null : { kind: 'smpp', ...given };
}

async function httpOf(
  options: LinkOptions,
  size: { readonly window?: number },
  prompt: Prompt,
): Promise<Extract<Transport, { kind: 'http' }> | null> {
  const { http, method, header, body, idPointer, secret } = options;
  const needsSecret =
    secret === true || [http, body, ...(header ?? [])].some((text) => text?.includes('{secret') === true);
  const given = {
    ...(http === undefined ? {} : { url: http }),
    ...(method === undefined ? {} : { method }),
    ...(header === undefined ? {} : { headers: header.map(headerOf) }),
    ...(body === undefined ? {} : { body }),
    ...(idPointer === undefined ? {} : { idPointer: idPointer === '' ? null : idPointer }),
    ...readHttpAnswerOptions(options),
    ...(needsSecret ? { secret: await prompt.secret('Value of {secret}: ') } : {}),
    ...(await receiptsOf(options, prompt)),
    ...size,
  };
  return Object.keys(given).length === 0 ? null : { kind: 'http', ...given };
}

/** Parses `smsc.example:2775` or `[2001:db8::1]:2775`. The port is optional. */
function addressOf(text: string): { host: string; port: number } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d+))?$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  if (host === undefined) throw new UsageError('--smpp expects HOST or HOST:PORT, with an IPv6 address in brackets.');
  return { host, port: port === undefined ? SMPP_PORT : Number(port) };
}

function headerOf(line: string): { name: string; value: string } {
  const [, name, value] = /^([^:\s]+):\s*(.*)$/.exec(line) ?? [];
  if (name === undefined || value === undefined)
    throw new UsageError('--header expects a line such as "Accept: text/plain".');
  return { name, value };
}
