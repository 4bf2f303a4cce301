import type { MessageOptions } from '#libs/contracts';
import type { DomainError } from '#libs/errors';
import { BINARY_CODING, FLASH_CODING } from '#libs/smpp';
import { escapeXml } from '#libs/sms';
import { MESSAGES_MAX } from '../intake/limits.js';
import { readEncodedContent } from '../intake/encoded-content.js';
import { oneLine } from '../shared/one-line.js';
import {
  type Answer,
  type Call,
  type CompatibleApi,
  type Draft,
  isTemporary,
  logIn,
  type Result,
  splitRecipients,
  submitAll,
} from './compatible-api.js';
import { invalid, type Parameters } from './parameters.js';

type Fields = Readonly<Record<string, string>>;

/** Clients look for Ozeki's code for a failed login. For other errors, any code except 0 will do. */
const [WRONG_LOGIN, OTHER_ERROR] = ['1157', '1'];

/** The action `sendmessage` of Ozeki NG's HTTP API. */
export const ozeki: CompatibleApi = {
  path: '/api',
  async send(call) {
    const { parameters } = call;
    const account = await logIn(call, 'ozeki');
    if (parameters.text('action')?.toLowerCase() !== 'sendmessage')
      throw invalid('Only the action sendmessage is supported.');
    const count = parameters.integer('messagecount', MESSAGES_MAX);
    const drafts: Draft[] = [];
    for (let index = 0; index < (count ?? 1) && drafts.length <= MESSAGES_MAX; index += 1)
      drafts.push(...readDrafts(call, count === undefined ? '' : String(index)));
    return render(parameters, 'sendmessage', (await submitAll(call, account, drafts)).map(describeResult));
  },
  // Ozeki reports errors in the body. Only 503 makes a client or a proxy try again, though.
  refuse: (error, parameters) => ({
    ...render(parameters, 'error', [describeError(error)]),
    status: isTemporary(error) ? 503 : 200,
  }),
};

/** In a request with several messages, each parameter ends with the message's index. */
function readDrafts({ parameters, configuration }: Call, suffix: string): Draft[] {
  const charset = parameters.text('_charset_');
  const read = (name: string): string | undefined =>
    parameters.text(name + suffix, charset) ?? parameters.text(name, charset);
  const content = readContent(read('messagetype')?.toUpperCase() ?? 'SMS:TEXT', read('messagedata') ?? '');
  const [url, provider] = [read('reporturl'), read('serviceprovider')];
  const link = configuration.now.section.links.find(({ name }) => name === provider);
  return splitRecipients(read('recipient') ?? '', /[,;]/).map((to) => {
    const options: MessageOptions = { ...content.options, ...(link === undefined ? {} : { linkId: link.id }) };
    if (url !== undefined) {
      options.report = { api: 'ozeki', url, mask: 0, to: oneLine(to) };
      options.reportedStates = ['sent', 'delivered', 'failed', 'expired'];
    }
    return {
      ...content,
      to,
      from: read('originator')?.trim() ?? null,
      dueInMs: readDelayMs(read('sendondate')),
      options,
    };
  });
}

function readContent(type: string, data: string): Pick<Draft, 'text' | 'piece' | 'options'> {
  if (/^SMS:BINARY(:GSM8BIT)?$/.test(type)) {
    const octets = Buffer.from(data, 'hex');
    if (octets.length * 2 !== data.length) throw invalid('Binary message data must be hexadecimal.');
    return readEncodedContent({ octets, part: null }, BINARY_CODING);
  }
  const match = /^SMS:TEXT(?::GSM7BIT|:UCS2)?(?::CLASS([0-3]))?$/.exec(type);
  if (match === null) throw invalid('This message type is not supported. Use SMS:TEXT or SMS:BINARY.');
  return { text: data, options: match[1] === undefined ? {} : { dataCoding: FLASH_CODING | Number(match[1]) } };
}

/** As in Ozeki, the time is the local time of the gateway. */
function readDelayMs(date: string | undefined): number {
  if (date === undefined) return 0;
  const atMs = /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d)?$/.test(date) ? Date.parse(date.replace(' ', 'T')) : NaN;
  if (Number.isNaN(atMs)) throw invalid('The parameter sendondate must look like 2026-12-24 18:00:00.');
  return Math.max(0, atMs - Date.now());
}

const describeError = ({ code, message }: DomainError): Fields =>
  code === 'unauthenticated'
    ? { errorcode: WRONG_LOGIN, errormessage: 'Invalid username or password.' }
    : { errorcode: OTHER_ERROR, errormessage: message };

const describeResult = (result: Result): Fields =>
  'id' in result
    ? { statuscode: '0', statusmessage: 'Message accepted for delivery', messageid: result.id, recipient: result.to }
    : { statuscode: OTHER_ERROR, statusmessage: result.error.message, recipient: result.to };

function render(parameters: Parameters, action: 'sendmessage' | 'error', reports: readonly Fields[]): Answer {
  const format = parameters.octets('responseformat')?.toString().toLowerCase();
  const pairs = [{ action }, ...reports].flatMap((fields) => Object.entries(fields));
  if (format === 'urlencoded') return { status: 200, body: new URLSearchParams(pairs).toString() };
  if (format === 'html') {
    const lines = pairs.map(([name, value]) => `<p>${name}: ${escapeXml(value)}</p>`);
    return { status: 200, type: 'text/html', body: `<!doctype html><title>SMS</title>${lines.join('')}` };
  }
  const data = reports
    .map((fields) =>
      Object.entries(fields)
        .map(([name, value]) => `<${name}>${escapeXml(oneLine(value))}</${name}>`)
        .join(''),
    )
    .map((elements) => (action === 'error' ? elements : `<acceptreport>${elements}</acceptreport>`));
  const body = `<?xml version="1.0" encoding="utf-8"?><response><action>${action}</action><data>${data.join('')}</data></response>`;
  return { status: 200, type: 'application/xml', body };
}
