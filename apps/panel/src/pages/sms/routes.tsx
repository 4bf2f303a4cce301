import { RouteIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { smsAccountsQuery, smsLinksQuery } from '../../api/sms.js';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Choice, Ticks } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import type { Column } from '../../ui/table/columns.js';
import { wordsIn } from '../../ui/typed.js';
import { RouteTest } from './route-test.js';
import { RuleName } from './rule-name.js';

type Route = Schemas['SmsRouteView'];
const t = texts.smsRoutes;
const { classes, any } = texts.sms;
const CHOICES = (['order', 'weighted', 'least-outstanding', 'cheapest'] as const).map(
  (choice) => [choice, t.choices[choice]] as const,
);
const CLASSES = (['urgent', 'normal', 'bulk'] as const).map((urgency) => [urgency, classes[urgency]] as const);

const COLUMNS: readonly Column<Route>[] = [
  { heading: t.order, value: ({ spec }) => spec.order },
  {
    heading: t.name,
    value: ({ name }) => name,
    isProse: true,
    cell: ({ name, status }) => <RuleName name={name} status={status} />,
  },
  {
    heading: t.to,
    isProse: true,
    value: ({ spec }) => spec.prefixes.map((prefix) => `+${prefix}`).join(', ') || t.toAny,
  },
  { heading: t.accounts, value: ({ spec }) => spec.accounts.join(', ') || any },
  { heading: t.classes, value: ({ spec }) => spec.classes.map((urgency) => classes[urgency]).join(', ') || any },
  { heading: t.links, value: ({ spec }) => spec.links.map(({ link }) => link).join(', ') },
  { heading: t.choice, isProse: true, value: ({ spec }) => (spec.links.length === 1 ? '' : t.choices[spec.choice]) },
];

function RouteForm({ present, onClose }: { present: Route | null; onClose: () => void }): ReactElement {
  const spec = present?.spec;
  const links = useQuery(smsLinksQuery).data?.items ?? [];
  const accounts = useQuery(smsAccountsQuery).data?.items ?? [];
  const [to, setTo] = useState(spec?.prefixes.map((prefix) => `+${prefix}`).join(', ') ?? '');
  const [chosen, setChosen] = useState<readonly string[]>(spec?.links.map(({ link }) => link) ?? []);
  const [weights, setWeights] = useState<Readonly<Record<string, string>>>(
    Object.fromEntries((spec?.links ?? []).map(({ link, weight }) => [link, String(weight)])),
  );
  const [choice, setChoice] = useState(spec?.choice ?? 'order');
  const [owners, setOwners] = useState<readonly string[]>(spec?.accounts ?? []);
  const [urgencies, setUrgencies] = useState<readonly Schemas['SmsClass'][]>(spec?.classes ?? []);
  const [senders, setSenders] = useState(spec?.senders.join(', ') ?? '');
  const [order, setOrder] = useState(spec === undefined ? '' : String(spec.order));
  const wanted: Schemas['SmsRouteSpec'] = {
    prefixes: wordsIn(to),
    choice,
    accounts: [...owners],
    classes: [...urgencies],
    senders: wordsIn(senders),
    links: chosen.map((link) => ({ link, weight: Number(weights[link] ?? 1) })),
    ...(order.trim() === '' ? {} : { order: Number(order) }),
  };
  return (
    <KindForm
      kind={kindOf('sms-route')}
      words={t}
      present={present}
      spec={wanted}
      isFit={chosen.length > 0}
      onClose={onClose}
      more={
        <>
          {accounts.length > 0 && (
            <Ticks
              label={t.accounts}
              help={t.accountsHelp}
              options={accounts.map((account) => [account.name, account.name] as const)}
              chosen={owners}
              onChange={setOwners}
            />
          )}
          <Ticks label={t.classes} help={t.classesHelp} options={CLASSES} chosen={urgencies} onChange={setUrgencies} />
          <TextField
            label={t.senders}
            help={t.sendersHelp}
            value={senders}
            onChange={setSenders}
            pointer="/spec/senders"
          />
          <TextField
            label={t.order}
            help={t.orderHelp}
            type="number"
            min={0}
            value={order}
            onChange={setOrder}
            pointer="/spec/order"
          />
        </>
      }
    >
      <TextField label={t.to} help={t.toHelp} value={to} onChange={setTo} pointer="/spec/prefixes" placeholder="+44" />
      <Ticks
        label={t.links}
        help={t.linksHelp}
        pointer="/spec/links"
        isRequired
        isOrdered
        options={links.map((link) => [link.name, link.name] as const)}
        chosen={chosen}
        onChange={setChosen}
      />
      {chosen.length > 1 && <Choice label={t.choice} value={choice} options={CHOICES} onChange={setChoice} />}
      {chosen.length > 1 &&
        choice === 'weighted' &&
        chosen.map((link) => (
          <TextField
            key={link}
            label={t.weight(link)}
            type="number"
            min={0}
            max={1000}
            value={weights[link] ?? '1'}
            onChange={(weight) => setWeights({ ...weights, [link]: weight })}
          />
        ))}
    </KindForm>
  );
}

/** The SMS → Routes page. */
export function SmsRoutesPage(): ReactElement {
  const links = useQuery(smsLinksQuery).data?.items;
  return (
    <KindPage
      kind={kindOf('sms-route')}
      words={t}
      icon={RouteIcon}
      columns={COLUMNS}
      first={links?.length === 0 ? <Link to="/sms/links">{t.needLink}</Link> : null}
      form={(present, onClose) => <RouteForm present={present} onClose={onClose} />}
    >
      <RouteTest />
    </KindPage>
  );
}
