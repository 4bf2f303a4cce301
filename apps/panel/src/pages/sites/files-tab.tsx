import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { ShellCard } from './shell/shell-card.js';
import { UploadAccountsCard } from './uploads/upload-accounts-card.js';

/** The ways to reach the files of a site. */
export function FilesTab({ site }: { site: Schemas['SiteView'] }): ReactElement {
  return (
    <>
      <UploadAccountsCard site={site} />
      {site.spec.state !== 'archived' && <ShellCard site={site} />}
    </>
  );
}
