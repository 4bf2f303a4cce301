import { unescape } from 'node:querystring';
import type { SmsAccount, SmsNotice } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { wholeCharacters } from '#libs/sms';
import { fetchOutside, isSuccess } from '../shared/fetch-outside.js';
import { oneLine } from '../shared/one-line.js';
import { providerFailureOf } from '../shared/provider-failure.js';
import { formatReceipt } from '../smpp/delivery.js';

type Receipt = Extract<SmsNotice['content'], { kind: 'receipt' }>;
type Report = NonNullable<NonNullable<Receipt['details']>['report']>;

/** The bits of Kannel's `dlr-mask`. `refused` means that no provider accepted the message. */
export const KANNEL_EVENTS = { delivered: 1, failed: 2, sent: 8, refused: 16 } as const;
const TIMEOUT_MS = 10_000;
const URL_LENGTH_MAX = 2000;

const escape = (value: string): string => encodeURIComponent(wholeCharacters(value));

function findAllowedUrl(text: string, { callbackHosts = [] }: SmsAccount): URL | null {
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol)) return null;
  const port = url.port || (url.protocol === 'https:' ? 443 : 80);
  return callbackHosts.some((host) => [url.host, `${url.hostname}:${port}`].includes(host.toLowerCase())) ? url : null;
}

/** Keeps clients from making the gateway call hosts that only the gateway can reach. */
export function assertAllowedUrl(url: string, account: SmsAccount): void {
  if (url !== oneLine(url, URL_LENGTH_MAX))
    throw new DomainError('invalid-input', `The callback URL must be one line of up to ${URL_LENGTH_MAX} characters.`);
  if (findAllowedUrl(url, account) === null)
    throw new DomainError(
      'forbidden',
      `The callback URL must point to a callback host of the account ${account.name}.`,
    );
}

/** Calls the URL that came with a message. Rejects if another attempt may help. */
export async function callReportUrl(receipt: Receipt, account: SmsAccount, linkName: string): Promise<void> {
  const report = receipt.details?.report;
  if (report === undefined) return;
  const filled =
    report.api === 'kannel' ? fillKannelUrl(report, receipt, account, linkName) : fillOzekiUrl(report, receipt);
  const url = filled === null ? null : findAllowedUrl(filled, account);
  if (url === null) return;
  const login = Buffer.from(unescape(`${url.username}:${url.password}`)).toString('base64');
  const headers: Record<string, string> = url.username === '' ? {} : { authorization: `Basic ${login}` };
  const request = new Request(url.origin + url.pathname + url.search, { headers, redirect: 'manual' });
  const answer = await fetchOutside(request, AbortSignal.timeout(TIMEOUT_MS));
  if (!isSuccess(answer)) throw new Error(`${url.host} answers ${answer.status}`);
}

/** Returns null if the client has not asked for this event. */
function fillKannelUrl(
  { url, mask, to }: Report,
  receipt: Receipt,
  account: SmsAccount,
  linkName: string,
): string | null {
  const { state, reason, from, messageId, details } = receipt;
  const failure = providerFailureOf(receipt) === null ? 'refused' : 'failed';
  const event = state === 'sent' || state === 'delivered' ? state : failure;
  if ((mask & KANNEL_EVENTS[event]) === 0) return null;
  const [at, providerId] = [new Date(receipt.at), details?.providerId ?? ''];
  const answers: Readonly<Record<string, string>> = { sent: 'ACK/', refused: `NACK/${reason ?? ''}` };
  const answer = answers[event] ?? formatReceipt(receipt, providerId).text;
  const values: Readonly<Record<string, string>> = {
    d: String(KANNEL_EVENTS[event]),
    p: to,
    P: from,
    q: to.replace(/^00/, '+'),
    Q: from,
    A: answer,
    a: answer,
    F: providerId,
    I: messageId,
    i: linkName,
    n: account.name,
    t: at.toISOString().slice(0, 19).replace('T', ' '),
    T: String(Math.floor(at.getTime() / 1000)),
  };
  return url.replace(/%([%a-zA-Z])/g, (code, letter: string) => {
    const value = values[letter];
    if (value !== undefined) return escape(value);
    return letter === '%' ? letter : code;
  });
}

function fillOzekiUrl({ url, to }: Report, receipt: Receipt): string {
  const { state, reason, from, messageId, acceptedAt, at } = receipt;
  const isFailure = state !== 'sent' && state !== 'delivered';
  const status = isFailure ? 'deliveryfailed' : `deliveredto${state === 'sent' ? 'network' : 'handset'}`;
  // Swedish is the locale that writes the local time as YYYY-MM-DD hh:mm:ss.
  const localTime = (time: string): string => new Date(time).toLocaleString('sv-SE');
  const values = new Map(
    Object.entries({
      reporttype: status,
      status,
      messageid: messageId,
      recipient: to,
      originator: from,
      statuscode: isFailure ? (providerFailureOf(receipt)?.code ?? '1') : '0',
      statusmessage: reason ?? '',
      submitdate: localTime(acceptedAt),
      deliveredtonetworkdate: state === 'sent' ? localTime(at) : '',
      deliveredtohandsetdate: state === 'delivered' ? localTime(at) : '',
    }),
  );
  if (!url.includes('$')) return `${url}${url.includes('?') ? '&' : '?'}${new URLSearchParams([...values]).toString()}`;
  return url.replace(/\$([a-z]+)/gi, (keyword, name: string) => escape(values.get(name.toLowerCase()) ?? keyword));
}
