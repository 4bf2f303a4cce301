import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { kindQuery } from '../../api/kinds.js';
import { type WebTool, webToolsQuery } from '../../api/web-tools.js';
import { useKindActions } from '../../kinds/kind-actions.js';
import { KindForm } from '../../kinds/kind-form.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { StateLabel } from '../../ui/state-label.js';

type ServiceDomain = Schemas['ServiceDomainView'];

const t = texts.webTools;
const kind = kindOf('service-domain');
const POLL_MS = 5000;

function DomainForm({
  tool,
  ...form
}: {
  tool: WebTool;
  present: ServiceDomain | null;
  onClose: () => void;
}): ReactElement {
  const [domain, setDomain] = useState(form.present?.spec.domain ?? '');
  return (
    <KindForm
      {...form}
      kind={kind}
      words={{ ...texts.kinds.of(kind), addTitle: t[tool].add, name: texts.kinds.name }}
      fixedName={form.present?.name ?? tool}
      spec={{ service: tool, domain: domain.trim() }}
      isFit={domain.trim() !== ''}
    >
      <TextField
        label={t.domain}
        help={t.domainHelp}
        placeholder={t[tool].example}
        pointer="/spec/domain"
        value={domain}
        onChange={setDomain}
        isRequired
        autoFocus
      />
    </KindForm>
  );
}

/** Turns Adminer or webmail on by giving it a service domain, and shows what the tool still lacks. */
export function WebToolCard({ tool }: { tool: WebTool }): ReactElement {
  const { title, about, add } = t[tool];
  const rows = useQuery(kindQuery<ServiceDomain>(kind)).data?.items.filter(({ spec }) => spec.service === tool);
  const condition = useQuery({ ...webToolsQuery, refetchInterval: POLL_MS }).data?.[tool];
  const isRunning = condition?.obstacle === null;
  const actions = useKindActions<ServiceDomain>({
    kind,
    words: { ...texts.kinds.of(kind), add, removeWhy: t.removeWhy(title) },
    rows: rows ?? [],
    form: (present, onClose) => <DomainForm tool={tool} present={present} onClose={onClose} />,
  });
  return (
    <Card isCompact component="section" aria-label={title} className="below">
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>
        <div className="try-now">
          <span className="soft grow">{about}</span>
          {rows?.length === 0 && actions.addButton('secondary')}
        </div>
        {rows?.map((row) => (
          <div key={row.id}>
            <div className="try-now">
              <span className="grow wrap">
                <StateLabel state={isRunning ? 'up' : 'degraded'} text={isRunning ? t.running : t.notReady} />{' '}
                <strong>{row.spec.domain}</strong> {condition?.url && condition.obstacle}
              </span>
              <span>{actions.rowButtons(row)}</span>
            </div>
            {row.status.state !== 'secured' && <p className="soft">{t.certificate(row.status.reason)}</p>}
          </div>
        ))}
        {actions.dialog}
      </CardBody>
    </Card>
  );
}
