import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { clusterQuery } from '../../api/machines.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';

const t = texts.sites;

/** Sets how many healthy nodes a change of PHP pools leaves undisturbed. */
export function RollingApply(): ReactElement | null {
  const { data } = useQuery(clusterQuery);
  const queries = useQueryClient();
  const [typed, setTyped] = useState<string | null>(null);
  if (data === undefined) return null;
  const { name, revision } = data;
  const { topology, quorumIp, minHealthyNodes } = data.spec;
  if (name === null || topology === null || quorumIp === null) return null;
  const isCount = /^\d*$/.test(typed?.trim() ?? '');
  const save = (count: string) =>
    answerOf(
      api.PUT('/api/v1/cluster', {
        params: { header: { 'If-Match': `"${revision}"` } },
        body: { name, spec: { topology, quorumIp, minHealthyNodes: count === '' ? null : Number(count) } },
      }),
    );
  return (
    <>
      <ActionButton scope="cluster:write" variant="secondary" onClick={() => setTyped(String(minHealthyNodes ?? ''))}>
        {t.rolling}
      </ActionButton>
      {typed !== null && (
        <FormDialog
          title={t.rollingTitle}
          submit={t.save}
          isFit={isCount}
          send={() => save(typed.trim())}
          onDone={() => void queries.invalidateQueries({ queryKey: ['cluster'] })}
          onClose={() => setTyped(null)}
        >
          <p>{t.rollingWhy}</p>
          <TextField
            label={t.minHealthy}
            help={t.minHealthyHelp}
            value={typed}
            fault={isCount ? null : t.noCount}
            onChange={setTyped}
            pointer="/spec/minHealthyNodes"
            autoFocus
          />
        </FormDialog>
      )}
    </>
  );
}
