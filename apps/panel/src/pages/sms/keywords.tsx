import { CommentsIcon } from '@patternfly/react-icons';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import type { Column } from '../../ui/table/columns.js';
import { wordsIn } from '../../ui/typed.js';
import { RuleName } from './rule-name.js';

type Keyword = Schemas['SmsKeywordView'];
type Kind = Keyword['spec']['action']['kind'];
const t = texts.smsKeywords;
const ACTIONS = (['answer', 'opt-out', 'opt-in', 'post', 'mail'] as const).map(
  (kind) => [kind, t.actions[kind]] as const,
);

/** Returns the parameter of a keyword's action: a reply text, a URL or an e-mail address. */
function detailOf(action: Keyword['spec']['action'] | undefined): string {
  if (action === undefined) return '';
  if ('text' in action) return action.text;
  return 'url' in action ? action.url : action.to;
}

const COLUMNS: readonly Column<Keyword>[] = [
  {
    heading: t.name,
    value: ({ name }) => name,
    isProse: true,
    cell: ({ name, status }) => <RuleName name={name} status={status} />,
  },
  { heading: t.word, value: ({ spec }) => spec.word || t.wordAny },
  { heading: t.numbers, value: ({ spec }) => spec.numbers.join(', ') || texts.sms.any },
  {
    heading: t.action,
    isProse: true,
    value: ({ spec }) => `${t.actions[spec.action.kind]} ${detailOf(spec.action)}`,
    cell: ({ spec }) => (
      <>
        {t.actions[spec.action.kind]} <span className="soft">{detailOf(spec.action)}</span>
      </>
    ),
  },
];

function actionOf(kind: Kind, detail: string, secret: string): NonNullable<Schemas['SmsKeywordSpec']['action']> {
  if (kind === 'post') return { kind, url: detail.trim(), ...(secret === '' ? {} : { secret }) };
  return kind === 'mail' ? { kind, to: detail.trim() } : { kind, text: detail };
}

function KeywordForm({ present, onClose }: { present: Keyword | null; onClose: () => void }): ReactElement {
  const spec = present?.spec;
  const [word, setWord] = useState(spec?.word ?? '');
  const [kind, setKind] = useState<Kind>(spec?.action.kind ?? 'answer');
  const [detail, setDetail] = useState(detailOf(spec?.action));
  const [secret, setSecret] = useState('');
  const [numbers, setNumbers] = useState(spec?.numbers.join(', ') ?? '');
  const [order, setOrder] = useState(spec === undefined ? '' : String(spec.order));
  const wanted: Schemas['SmsKeywordSpec'] = {
    word: word.trim(),
    numbers: wordsIn(numbers),
    action: actionOf(kind, detail, secret),
    ...(order.trim() === '' ? {} : { order: Number(order) }),
  };
  const isOptional = kind === 'opt-out' || kind === 'opt-in';
  const label = kind === 'post' ? t.url : kind === 'mail' ? t.mailTo : t.answer;
  const pointer = `/spec/action/${kind === 'post' ? 'url' : kind === 'mail' ? 'to' : 'text'}`;
  return (
    <KindForm
      kind={kindOf('sms-keyword')}
      words={t}
      present={present}
      spec={wanted}
      isFit={isOptional || detail.trim() !== ''}
      onClose={onClose}
      more={
        <>
          <TextField
            label={t.numbers}
            help={t.numbersHelp}
            value={numbers}
            onChange={setNumbers}
            pointer="/spec/numbers"
          />
          <TextField
            label={texts.smsRoutes.order}
            help={texts.smsRoutes.orderHelp}
            type="number"
            min={0}
            value={order}
            onChange={setOrder}
            pointer="/spec/order"
          />
        </>
      }
    >
      <TextField
        label={t.word}
        help={t.wordHelp}
        value={word}
        onChange={setWord}
        pointer="/spec/word"
        placeholder="STOP"
      />
      <Choice label={t.action} value={kind} options={ACTIONS} onChange={setKind} />
      <TextField
        label={label}
        value={detail}
        onChange={setDetail}
        pointer={pointer}
        isRequired={!isOptional}
        {...(isOptional ? { help: t.lastAnswerHelp } : {})}
      />
      {kind === 'post' && (
        <TextField
          label={t.secret}
          type="password"
          value={secret}
          onChange={setSecret}
          pointer="/spec/action/secret"
          {...(spec?.action.kind === 'post' ? { help: t.keep } : {})}
        />
      )}
    </KindForm>
  );
}

/** The SMS → Keywords page. */
export function SmsKeywordsPage(): ReactElement {
  return (
    <KindPage
      kind={kindOf('sms-keyword')}
      words={t}
      icon={CommentsIcon}
      columns={COLUMNS}
      form={(present, onClose) => <KeywordForm present={present} onClose={onClose} />}
    />
  );
}
