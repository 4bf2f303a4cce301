import { unwrap } from '#libs/api-client';
import { httpReceipts, transportShapeOf } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { listAll } from '../../lookup.js';
import { isJson, part, without } from '../kinds.js';
import { toPresent } from '../present-object.js';
import { type ApplyKind, namedKind, readable, withNulls, withUnsetFields } from './apply-kind.js';
import { describedKind } from './described.js';

/** Passwords are never exported. A document without a password keeps the current password. */
export const smsAccount = withUnsetFields(
  { compatibleApis: [], callbackHosts: [], httpPort: null, alphabet: 'gsm', allowsShortCodes: false },
  describedKind(kindOf('sms-account')),
);

const link = withUnsetFields({ country: null }, describedKind(kindOf('sms-link')));

export const smsLink: ApplyKind = {
  ...link,
  documentOf: (identity, object, present) => {
    const shown = part(object.spec, 'transport');
    const transport = withNulls(Object.keys(transportShapeOf(shown['kind'])), shown);
    const { receipts } = transport;
    const complete = isJson(receipts) ? { receipts: withNulls(Object.keys(httpReceipts.shape), receipts) } : {};
    const spec = { ...object.spec, transport: { ...transport, ...complete } };
    return link.documentOf(identity, { ...object, spec }, present);
  },
};

/** The list response omits the phone numbers, so each block list is fetched separately. */
export const smsBlockList: ApplyKind = {
  ...namedKind(async (session) => {
    const items = await readable(session, 'sms-block-list', async () => {
      const page = (query: object) => session.api.GET('/api/v1/sms/block-lists', { params: { query } });
      return (await listAll(page, {})).items;
    });
    const lists = new Map<string, ReturnType<typeof toPresent>>();
    for (const { id, name } of items) {
      const { body } = unwrap(await session.api.GET('/api/v1/sms/block-lists/{id}', { params: { path: { id } } }));
      lists.set(name, toPresent(body));
    }
    return lists;
  }),
};

/** These settings always exist, so they are only updated. */
const settings: ApplyKind = {
  isTagged: false,
  naming: { pointer: '', example: '' },
  identityOf: () => '',
  changeOf: (body) => without(body, 'name'),
  documentOf: (_identity, { spec }) => ({ spec }),
  read: async (session) => {
    const seen = await readable(session, 'sms-settings', async () => [
      unwrap(await session.api.GET('/api/v1/sms/settings')).body,
    ]);
    return new Map(seen.map((view) => ['', toPresent(view)]));
  },
};

export const smsSettings = withUnsetFields({ certificate: null }, settings);
