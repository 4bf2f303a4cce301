/** Ready-made settings for the HTTP APIs of well-known providers. */
export const SMS_PRESETS = {
  twilio: { title: 'Twilio', account: 'Account SID', secret: 'ACCOUNT_SID:AUTH_TOKEN' },
  vonage: { title: 'Vonage', account: 'API key', secret: 'the API secret' },
  infobip: { title: 'Infobip', account: 'API host, such as abc123.api.infobip.com', secret: 'the API key' },
  sinch: { title: 'Sinch', account: 'Service plan ID', secret: 'the API token' },
} as const;
export type SmsPresetName = keyof typeof SMS_PRESETS;

export interface PresetTransport {
  readonly kind: 'http';
  readonly method: 'POST';
  readonly url: string;
  readonly headers: { name: string; value: string }[];
  readonly body: string;
  readonly idPointer: string;
  readonly answer:
    | (Record<'accepted' | 'retry' | 'refused', string[]> & { stateField: string; statePattern: null; idPattern: null })
    | null;
  readonly receipts: Record<
    'idField' | 'stateField' | 'errorField' | 'replyFromField' | 'replyToField' | 'replyTextField',
    string
  > &
    Record<'delivered' | 'failed' | 'expired' | 'replyPartFields', string[]>;
}

type Build = (account: string, receiptUrl: string) => Omit<PresetTransport, 'kind' | 'method'>;

const NO_PATTERNS = { statePattern: null, idPattern: null };
const ENDS = { delivered: ['delivered'], expired: ['expired'], replyPartFields: [] };
/** Encodes a URL for a form, and keeps its placeholders. */
const encodeTemplate = (url: string): string => encodeURIComponent(url).replaceAll(/%7B(\w+)%7D/g, '{$1}');

const BUILDERS: Readonly<Record<SmsPresetName, Build>> = {
  twilio: (account, receiptUrl) => ({
    url: `https://api.twilio.com/2010-04-01/Accounts/${encodeURIComponent(account)}/Messages.json`,
    headers: [{ name: 'Authorization', value: 'Basic {secretBase64}' }],
    body: `To=%2B{to}&From={fromWithPlus}&Body={text}&ValidityPeriod={validSeconds:14400}&StatusCallback=${encodeTemplate(receiptUrl)}`,
    idPointer: '/sid',
    answer: null,
    receipts: {
      ...ENDS,
      idField: 'MessageSid',
      stateField: 'MessageStatus',
      errorField: 'ErrorCode',
      failed: ['failed', 'undelivered', 'canceled'],
      replyFromField: 'From',
      replyToField: 'To',
      replyTextField: 'Body',
    },
  }),
  vonage: (account, receiptUrl) => ({
    url: 'https://rest.nexmo.com/sms/json',
    headers: [],
    body: `api_key=${encodeURIComponent(account)}&api_secret={secret}&to={to}&from={from}&text={text}&type={coding}&ttl={validSeconds:604800}000&callback=${encodeTemplate(receiptUrl)}`,
    idPointer: '/messages/*/message-id',
    answer: {
      ...NO_PATTERNS,
      stateField: '/messages/*/status',
      accepted: ['0'],
      retry: ['1'],
      refused: ['3', '6', '7', '12', '15', '29', '33'],
    },
    receipts: {
      ...ENDS,
      idField: 'messageId',
      stateField: 'status',
      errorField: 'err-code',
      failed: ['failed', 'rejected'],
      replyFromField: 'msisdn',
      replyToField: 'to',
      replyTextField: 'text',
      replyPartFields: ['concat-ref', 'concat-total', 'concat-part'],
    },
  }),
  infobip: (account, receiptUrl) => ({
    url: `https://${account.replace(/^https?:\/\//, '').replace(/\/$/, '')}/sms/2/text/advanced`,
    headers: [
      { name: 'Authorization', value: 'App {secret}' },
      { name: 'Accept', value: 'application/json' },
    ],
    body: `{"messages":[{"destinations":[{"to":"{to}"}],"from":"{from}","text":"{text}","flash":{flash},"validityPeriod":{validMinutes:2880},"notifyContentType":"application/json","notifyUrl":${JSON.stringify(receiptUrl)}}]}`,
    idPointer: '/messages/0/messageId',
    answer: {
      ...NO_PATTERNS,
      stateField: '/messages/0/status/name',
      accepted: ['PENDING_*', 'MESSAGE_ACCEPTED'],
      retry: ['REJECTED_NOT_ENOUGH_CREDITS'],
      refused: ['REJECTED_*'],
    },
    receipts: {
      ...ENDS,
      idField: '/results/*/messageId',
      stateField: '/results/*/status/groupName',
      errorField: '/results/*/error/id',
      failed: ['undeliverable', 'rejected'],
      replyFromField: '/results/*/from',
      replyToField: '/results/*/to',
      replyTextField: '/results/*/text',
    },
  }),
  sinch: (account, receiptUrl) => ({
    url: `https://us.sms.api.sinch.com/xms/v1/${encodeURIComponent(account)}/batches`,
    headers: [{ name: 'Authorization', value: 'Bearer {secret}' }],
    body: `{"to":["+{to}"],"from":"{from}","body":"{text}","flash_message":{flash},"expire_at":"{expiresAt}","delivery_report":"per_recipient","callback_url":${JSON.stringify(receiptUrl)}}`,
    idPointer: '/id',
    answer: null,
    receipts: {
      ...ENDS,
      idField: 'batch_id',
      stateField: 'status',
      errorField: 'code',
      failed: ['failed', 'rejected', 'aborted', 'cancelled', 'deleted'],
      replyFromField: 'from',
      replyToField: 'to',
      replyTextField: 'body',
    },
  }),
};

/** `gatewayUrl` is where the provider reaches the gateways, such as `https://sms.example:9443`. */
export const buildPreset = (name: SmsPresetName, account: string, gatewayUrl: string): PresetTransport => ({
  kind: 'http',
  method: 'POST',
  ...BUILDERS[name](account.trim(), `${gatewayUrl.trim().replace(/\/$/, '')}/receipts/{linkId}/{receiptKey}`),
});
