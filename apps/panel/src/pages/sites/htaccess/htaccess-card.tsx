import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { ApacheDialog } from '../php/php-dialogs.js';

const t = texts.htaccess;

const COLUMNS: readonly Column<Schemas['HtaccessNoteView']>[] = [
  { heading: t.file, isProse: true, cell: ({ file, line }) => `${file}:${line}` },
  { heading: t.effect, cell: ({ effect }) => t.effects[effect] },
  {
    heading: t.line,
    isProse: true,
    cell: ({ text, explanation }) => (
      <>
        <code>{text}</code>
        {explanation !== undefined && <p className="soft">{explanation}</p>}
      </>
    ),
  },
];

/** Turns Apache on or off, and lists on request the lines of a site's `.htaccess` files that are not applied. */
export function HtaccessCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const { id, spec } = site;
  const [isSwitching, setSwitching] = useState(false);
  const check = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/htaccess/examine', { params: { path: { id } } })),
  });
  const found = check.data;
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <p className="soft">{spec.usesApache ? t.aboutApache : t.about}</p>
        <div className="try-now">
          <ActionButton
            scope="sites:write"
            object={grantedSite(site)}
            variant="secondary"
            isLoading={check.isPending}
            onClick={() => check.mutate()}
          >
            {t.check}
          </ActionButton>
          <ActionButton
            scope="sites:write"
            object={grantedSite(site)}
            variant="secondary"
            onClick={() => setSwitching(true)}
          >
            {t.apache.open}
          </ActionButton>
          <span className="soft grow" role="status">
            {found !== undefined &&
              `${t.found(found.fileCount, found.noteCount)} ${found.isComplete ? '' : t.incomplete}`}
          </span>
        </div>
        {check.error !== null && <ProblemCard error={check.error} onRetry={() => check.mutate()} />}
        {found !== undefined && found.notes.length > 0 && (
          <ColumnTable
            label={t.notApplied}
            columns={COLUMNS}
            rows={found.notes}
            keyOf={({ file, line }) => `${file}:${line}`}
          />
        )}
        {isSwitching && (
          <ApacheDialog
            site={site}
            onClose={() => {
              setSwitching(false);
              check.reset();
            }}
          />
        )}
      </CardBody>
    </Card>
  );
}
