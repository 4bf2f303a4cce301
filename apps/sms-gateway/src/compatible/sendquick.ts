import type { SmsAccount } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { isInNetworks } from '#libs/sms';
import { type Call, type CompatibleApi, isTemporary, splitRecipients, submitAll } from './compatible-api.js';
import { invalid } from './parameters.js';

/** Clients show what follows the semicolon. */
const describeError = ({ message }: DomainError): string => `ERROR;${message.replaceAll(';', ',')}`;

/** The `sendsms.cgi` of sendQuick appliances. */
export const sendQuick: CompatibleApi = {
  path: '/cmd/system/api/sendsms.cgi',
  async send(call) {
    const { parameters } = call;
    const account = findAccount(call);
    if (!/^(text|utf-?8?)$/i.test(parameters.text('tar_mode') ?? 'text'))
      throw invalid('tar_mode must be text or utf8.');
    const text = parameters.text('tar_msg') ?? '';
    const drafts = splitRecipients(parameters.text('tar_num') ?? '', /[,;]/).map((to) => ({ to, text }));
    const results = await submitAll(call, account, drafts);
    return {
      status: 200,
      body: results.map((result) => ('id' in result ? `Queued: ${result.id}` : describeError(result.error))).join('\n'),
    };
  },
  refuse: (error) => ({ status: isTemporary(error) ? 503 : 200, body: describeError(error) }),
};

/** This API has no password, so the client's address selects the account. */
function findAccount({ configuration, request: { ip, headers } }: Call): SmsAccount {
  if (headers['sec-fetch-site'] === 'cross-site')
    throw new DomainError('forbidden', 'Web pages of other sites may not send messages.');
  const [account, other] = configuration.now.section.accounts.filter(
    ({ compatibleApis, networks }) =>
      compatibleApis?.includes('sendquick') === true && networks.length > 0 && isInNetworks(ip, networks),
  );
  if (account !== undefined && other === undefined) return account;
  throw new DomainError(
    'forbidden',
    `${account === undefined ? 'No' : 'More than one'} account accepts the sendQuick API from ${ip}.`,
  );
}
