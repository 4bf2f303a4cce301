import { unwrap } from '#libs/api-client';
import { httpReceipts, transportShapeOf } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { listAll } from '../../lookup.js';
import { isJson, part } from '../kinds.js';
import { toPresent } from '../present-object.js';
import { type ApplyKind, namedKind, readable, settingsKind, withNulls } from './apply-kind.js';
import { describedKind } from './described.js';

const link = describedKind(kindOf('sms-link'));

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

export const smsSettings = settingsKind(
  'sms-settings',
  ['certificate'],
  async ({ api }) => unwrap(await api.GET('/api/v1/sms/settings')).body,
);
