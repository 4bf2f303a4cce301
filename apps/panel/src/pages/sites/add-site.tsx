import { useState, type ReactElement, useEffect } from 'react';
import { type NewSite, NewSiteSecrets } from './new-site.js';
import { SiteDialog } from './site-dialog.js';

/** The form for a new site, followed by its passwords. `onClose` gets the site's id, or null if the user cancelled. */
export function AddSite({ onClose }: { onClose: (siteId: string | null) => void }): ReactElement {
  const [site, setSite] = useState<NewSite | null>(null);
  const [isClosed, setClosed] = useState(false);
  const hasSecrets = site !== null && Object.keys(site.secrets).length > 0;
  useEffect(() => {
    if (isClosed && !hasSecrets) onClose(site?.id ?? null);
  }, [isClosed, hasSecrets, site, onClose]);
  if (hasSecrets) return <NewSiteSecrets site={site} onClose={() => onClose(site.id)} />;
  return <SiteDialog site={null} onMade={setSite} onClose={() => setClosed(true)} />;
}
