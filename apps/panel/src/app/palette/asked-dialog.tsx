import { useNavigate } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { DrainDialog } from '../../load-balancing/drains/drain-dialog.js';
import { RemoveDialog } from '../../pages/nodes/remove-dialog.js';
import { AddSite } from '../../pages/sites/add-site.js';
import { endpointOf } from '../../ui/endpoint.js';
import { MaintenanceDialog } from '../../ui/maintenance/maintenance-dialog.js';
import type { Asked } from './entries.js';

/** Opens the dialog for an action chosen in the palette. It is the same dialog that the pages use. */
export function AskedDialog({ asked, onClose }: { asked: Asked; onClose: () => void }): ReactElement {
  const navigate = useNavigate();
  if (asked.what === 'site') {
    const openSite = (siteId: string | null): void => {
      onClose();
      if (siteId !== null) void navigate({ to: '/sites/$siteId', params: { siteId } });
    };
    return <AddSite onClose={openSite} />;
  }
  if (asked.what === 'drain') {
    const { service, server } = asked;
    return (
      <DrainDialog
        subject={{ virtualServiceId: service.id, realServerId: server.id }}
        name={endpointOf(server)}
        pinned={server.status.persistentConnections}
        persistenceSeconds={service.spec.persistence?.timeoutSeconds ?? 0}
        onClose={onClose}
      />
    );
  }
  const { what, node } = asked;
  return what === 'maintenance' ? (
    <MaintenanceDialog nodes={[node]} onClose={onClose} />
  ) : (
    <RemoveDialog nodes={[node]} onClose={onClose} />
  );
}
