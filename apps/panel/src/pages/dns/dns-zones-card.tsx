import { Button } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { SiteObjectsCard } from '../../kinds/site-objects-card.js';
import { texts } from '../../texts/index.js';
import type { Column } from '../../ui/table/columns.js';
import { STATE_COLUMN } from '../../ui/table/state-column.js';
import { RecordsCard } from './records-card.js';
import { ZoneForm } from './zone-form.js';

type Zone = Schemas['DnsZoneView'];
const t = texts.dns;

export const ZONE_COLUMNS: readonly Column<Zone>[] = [
  { heading: t.dnssec, cell: ({ spec }) => (spec.dnssec ? t.on : t.off) },
  STATE_COLUMN,
];

/** The DNS zones on the page of a site, and below them the records of the zone that the user has opened. */
export function DnsZonesCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const [openedId, setOpenedId] = useState<string | null>(null);
  return (
    <>
      <SiteObjectsCard<Zone>
        kind={kindOf('dns-zone')}
        site={site}
        about={t.about}
        moreColumns={ZONE_COLUMNS}
        moreButtons={({ id, spec }) => (
          <Button
            variant="link"
            size="sm"
            aria-label={t.recordsOf(spec.domain)}
            aria-expanded={id === openedId}
            onClick={() => setOpenedId(id === openedId ? null : id)}
          >
            {t.records}
          </Button>
        )}
        form={(present, onClose) => <ZoneForm site={site} present={present} onClose={onClose} />}
      />
      {openedId !== null && <RecordsCard key={openedId} site={site} zoneId={openedId} />}
    </>
  );
}
