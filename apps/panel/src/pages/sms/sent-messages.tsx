import { SearchInput } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useRight } from '../../api/rights.js';
import { smsAccountsQuery } from '../../api/sms.js';
import { texts } from '../../texts/index.js';
import { useAddressed, useAddressedChoice } from '../../ui/addressed.js';
import { Loaded, Nothing } from '../../ui/page.js';
import { ExactTime } from '../../ui/time.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { MessageState } from './message-state.js';
import { MoreButton } from './more-button.js';

type Message = Schemas['SmsMessageView'];
const t = texts.smsMessages;
const PAGE = 100;
const LOOK_MS = 5_000;
const { states } = texts.sms;
const STATE_NAMES = ['queued', 'sending', 'sent', 'uncertain', 'delivered', 'failed', 'expired', 'cancelled'] as const;
const STATES = STATE_NAMES.map((state) => [state, states[state]] as const);

function MessageRow({ id, acceptedAt, to, from, text, account, link, ...message }: Message): ReactElement {
  return (
    <Tr>
      <Td dataLabel={t.at}>
        <Link to="/sms/messages/$messageId" params={{ messageId: id }}>
          <ExactTime at={acceptedAt} />
        </Link>
      </Td>
      <Td dataLabel={t.state}>
        <MessageState {...message} />
      </Td>
      <Td dataLabel={t.to}>+{to}</Td>
      <Td dataLabel={t.from}>{from}</Td>
      <Td dataLabel={t.account}>{account?.name ?? ''}</Td>
      <Td dataLabel={t.link}>{link?.name ?? ''}</Td>
      <Td dataLabel={t.text} className="wrap">
        {text}
      </Td>
    </Tr>
  );
}

/** What accounts have sent: found by number, text, state and account. */
export function SentMessages(): ReactElement {
  const [number, setNumber] = useState('');
  const [text, setText] = useState('');
  // Numbers and texts of people stay out of the address.
  const [chosen, setState] = useAddressedChoice('state', STATE_NAMES);
  const state = chosen ?? '';
  const [accountId, setAccountId] = useAddressed('account');
  const { may: mayRead } = useRight('sms:write');
  const accounts = useQuery(smsAccountsQuery).data?.items ?? [];
  const filter = {
    ...(/\d/.test(number) ? { number: number.trim() } : {}),
    ...(text.trim() === '' ? {} : { text: text.trim() }),
    ...(state === '' ? {} : { state }),
    ...(accountId === '' ? {} : { accountId }),
  };
  const messages = useInfiniteQuery({
    queryKey: ['sms', 'messages', filter],
    queryFn: ({ pageParam }) => {
      const query = { limit: PAGE, ...filter, ...(pageParam === '' ? {} : { cursor: pageParam }) };
      return answerOf(api.GET('/api/v1/sms/messages', { params: { query } }));
    },
    initialPageParam: '',
    getNextPageParam: ({ page }) => page.next ?? undefined,
    placeholderData: keepPreviousData,
    refetchInterval: LOOK_MS,
  });
  const shown = messages.data?.pages.flatMap(({ items }) => items) ?? [];
  return (
    <>
      <div className="toolbar" role="search">
        {([[t.number, number, setNumber], ...(mayRead ? ([[t.text, text, setText]] as const) : [])] as const).map(
          ([label, value, set]) => (
            <SearchInput
              key={label}
              className="choice"
              aria-label={label}
              placeholder={label}
              value={value}
              onChange={(_event, next) => set(next)}
              onClear={() => set('')}
            />
          ),
        )}
        <Choice
          label={t.state}
          value={state}
          options={[['', t.anyState], ...STATES]}
          onChange={(next) => setState(next === '' ? null : next)}
        />
        <Choice
          label={t.account}
          value={accountId}
          options={[['', t.anyAccount], ...accounts.map(({ id, name }): readonly [string, string] => [id, name])]}
          onChange={setAccountId}
        />
      </div>
      <Loaded query={messages}>
        {() =>
          shown.length === 0 ? (
            <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
          ) : (
            <Table aria-label={t.title} variant="compact">
              <Thead>
                <Tr>
                  {[t.at, t.state, t.to, t.from, t.account, t.link, t.text].map((heading) => (
                    <Th key={heading}>{heading}</Th>
                  ))}
                </Tr>
              </Thead>
              <Tbody>
                {shown.map((message) => (
                  <MessageRow key={message.id} {...message} />
                ))}
              </Tbody>
            </Table>
          )
        }
      </Loaded>
      <MoreButton query={messages} />
    </>
  );
}
