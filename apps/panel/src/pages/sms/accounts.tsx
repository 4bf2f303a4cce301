import { Checkbox } from '@patternfly/react-core';
import { UsersIcon } from '@patternfly/react-icons';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Choice, Ticks } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import type { Column } from '../../ui/table/columns.js';
import { countIn, textOf, wordsIn } from '../../ui/typed.js';

type Account = Schemas['SmsAccountView'];
const t = texts.smsAccounts;
const { classes, any } = texts.sms;
const CLASSES = [
  ['urgent', classes.urgent],
  ['normal', classes.normal],
  ['bulk', classes.bulk],
] as const;

const APIS = (['kannel', 'ozeki', 'sendquick'] as const).map((name) => [name, t.apiNames[name]] as const);
const ALPHABETS = (['gsm', 'gsm-packed', 'latin1'] as const).map(
  (name) => [name, texts.smsProviders.choices.alphabet[name]] as const,
);

const COLUMNS: readonly Column<Account>[] = [
  {
    heading: t.name,
    value: ({ name }) => name,
    cell: ({ name, spec }) => (
      <>
        <strong>{name}</strong> {!spec.enabled && <span className="soft">{t.disabled}</span>}
      </>
    ),
  },
  { heading: t.senders, value: ({ spec }) => spec.senders.join(', ') || any },
  { heading: texts.smsRoutes.classes, value: ({ spec }) => classes[spec.class] },
  { heading: t.networks, value: ({ spec }) => spec.networks.join(', ') || any },
  { heading: t.perSecond, value: ({ spec }) => spec.messagesPerSecond ?? any },
];

function AccountForm({ present, onClose }: { present: Account | null; onClose: () => void }): ReactElement {
  const spec = present?.spec;
  const [password, setPassword] = useState('');
  const [senders, setSenders] = useState(spec?.senders.join(', ') ?? '');
  const [urgency, setUrgency] = useState(spec?.class ?? 'normal');
  const [isEnabled, setEnabled] = useState(spec?.enabled ?? true);
  const [networks, setNetworks] = useState(spec?.networks.join(', ') ?? '');
  const [perSecond, setPerSecond] = useState(textOf(spec?.messagesPerSecond));
  const [perDay, setPerDay] = useState(textOf(spec?.messagesPerDay));
  const [binds, setBinds] = useState(String(spec?.mostBinds ?? 4));
  const [callback, setCallback] = useState(spec?.callback?.url ?? '');
  const [secret, setSecret] = useState('');
  const [mailPort, setMailPort] = useState(textOf(spec?.mailPort));
  const [compatibleApis, setApis] = useState(spec?.compatibleApis ?? []);
  const [hosts, setHosts] = useState(spec?.callbackHosts?.join(', ') ?? '');
  const [httpPort, setHttpPort] = useState(textOf(spec?.httpPort));
  const [alphabet, setAlphabet] = useState(spec?.alphabet ?? 'gsm');
  const [allowsShortCodes, setShortCodes] = useState(spec?.allowsShortCodes ?? false);
  const wanted: Schemas['SmsAccountSpec'] = {
    compatibleApis,
    callbackHosts: wordsIn(hosts),
    httpPort: countIn(httpPort),
    alphabet,
    allowsShortCodes,
    senders: wordsIn(senders),
    class: urgency,
    enabled: isEnabled,
    networks: wordsIn(networks),
    messagesPerSecond: countIn(perSecond),
    messagesPerDay: countIn(perDay),
    mostBinds: Number(binds),
    mailPort: countIn(mailPort),
    ...(password === '' ? {} : { password }),
    callback: callback.trim() === '' ? null : { url: callback.trim(), ...(secret === '' ? {} : { secret }) },
  };
  return (
    <KindForm
      kind={kindOf('sms-account')}
      words={t}
      present={present}
      spec={wanted}
      isFit={present !== null || password !== ''}
      onClose={onClose}
      more={
        <>
          <TextField
            label={t.networks}
            help={t.networksHelp}
            value={networks}
            onChange={setNetworks}
            pointer="/spec/networks"
          />
          <TextField
            label={t.perSecond}
            help={t.limitHelp}
            type="number"
            min={1}
            value={perSecond}
            onChange={setPerSecond}
            pointer="/spec/messagesPerSecond"
          />
          <TextField
            label={t.perDay}
            help={t.limitHelp}
            type="number"
            min={1}
            value={perDay}
            onChange={setPerDay}
            pointer="/spec/messagesPerDay"
          />
          <TextField
            label={t.binds}
            type="number"
            min={1}
            value={binds}
            onChange={setBinds}
            pointer="/spec/mostBinds"
          />
          <TextField
            label={t.callback}
            help={t.callbackHelp}
            type="url"
            placeholder="https://shop.example/sms"
            value={callback}
            onChange={setCallback}
            pointer="/spec/callback/url"
          />
          {callback !== '' && (
            <TextField
              label={t.secret}
              type="password"
              value={secret}
              onChange={setSecret}
              pointer="/spec/callback/secret"
              {...(spec?.callback ? { help: t.passwordKeep } : {})}
            />
          )}
          <TextField
            label={t.mailPort}
            help={t.mailPortHelp}
            type="number"
            min={1}
            placeholder="2525"
            value={mailPort}
            onChange={setMailPort}
            pointer="/spec/mailPort"
          />
          <Ticks
            label={t.apis}
            help={t.apisHelp}
            pointer="/spec/compatibleApis"
            options={APIS}
            chosen={compatibleApis}
            onChange={(chosen) => setApis([...chosen])}
          />
          <TextField
            label={t.hosts}
            help={t.hostsHelp}
            value={hosts}
            onChange={setHosts}
            pointer="/spec/callbackHosts"
          />
          <TextField
            label={t.httpPort}
            help={t.httpPortHelp}
            type="number"
            min={1}
            value={httpPort}
            onChange={setHttpPort}
            pointer="/spec/httpPort"
          />
          <Choice
            label={texts.smsProviders.labels.alphabet}
            value={alphabet}
            options={ALPHABETS}
            onChange={setAlphabet}
          />
          <Checkbox
            id="sms-account-short-codes"
            label={t.shortCodes}
            isChecked={allowsShortCodes}
            onChange={(_event, checked) => setShortCodes(checked)}
          />
          <Checkbox
            id="sms-account-enabled"
            label={t.enabled}
            isChecked={isEnabled}
            onChange={(_event, checked) => setEnabled(checked)}
          />
        </>
      }
    >
      <TextField
        label={t.password}
        help={present === null ? t.passwordHelp : t.passwordKeep}
        type="password"
        value={password}
        onChange={setPassword}
        pointer="/spec/password"
        isRequired={present === null}
      />
      <TextField
        label={t.senders}
        help={t.sendersHelp}
        placeholder="SHOP"
        value={senders}
        onChange={setSenders}
        pointer="/spec/senders"
      />
      <Choice label={t.class} value={urgency} options={CLASSES} onChange={setUrgency} pointer="/spec/class" />
    </KindForm>
  );
}

/** The SMS → Accounts page. */
export function SmsAccountsPage(): ReactElement {
  return (
    <KindPage
      kind={kindOf('sms-account')}
      words={t}
      icon={UsersIcon}
      columns={COLUMNS}
      form={(present, onClose) => <AccountForm present={present} onClose={onClose} />}
    />
  );
}
