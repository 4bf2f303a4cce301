import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { clusterQuery } from '../../api/machines.js';
import { ifMatch } from '../../api/outdated.js';
import { useMay } from '../../api/session.js';
import { useOtherEditor } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { MoreActions } from './more-actions.js';

const t = texts.sites;

function RollingDialog({ cluster, onClose }: { cluster: Schemas['ClusterView']; onClose: () => void }): ReactElement {
  const queries = useQueryClient();
  const [typed, setTyped] = useState(String(cluster.spec.minHealthyNodes ?? ''));
  const { dialog, seenIn } = useOtherEditor(cluster);
  const count = typed.trim();
  const isCount = /^\d*$/.test(count);
  const save = (attempt: Attempt) => {
    const seen = seenIn(attempt);
    const { topology, quorumIp } = seen.spec;
    const spec = {
      topology: topology ?? 'two-nic',
      quorumIp: quorumIp ?? '',
      minHealthyNodes: count === '' ? null : Number(count),
    };
    return answerOf(
      api.PUT('/api/v1/cluster', { params: { header: ifMatch(seen) }, body: { name: seen.name ?? '', spec } }),
    );
  };
  return (
    <FormDialog
      {...dialog}
      title={t.rollingTitle}
      submit={t.save}
      isFit={isCount}
      send={save}
      onDone={() => void queries.invalidateQueries({ queryKey: ['cluster'] })}
      onClose={onClose}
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
  );
}

/** Sets how many healthy nodes must keep serving while a change to the PHP pools is rolled out. */
export function RollingApply(): ReactElement | null {
  const { data } = useQuery(clusterQuery);
  const [isOpen, setOpen] = useState(false);
  if (!useMay('cluster:write') || data?.status.isSetUp !== true) return null;
  return (
    <>
      <MoreActions items={[{ title: t.rolling, onClick: () => setOpen(true) }]} />
      {isOpen && <RollingDialog cluster={data} onClose={() => setOpen(false)} />}
    </>
  );
}
