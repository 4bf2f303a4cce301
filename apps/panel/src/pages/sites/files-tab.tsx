import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { FileManager } from './files/file-manager.js';
import { ShellCard } from './shell/shell-card.js';
import { UploadAccountsCard } from './uploads/upload-accounts-card.js';

/** The ways to reach the files of a site. */
export function FilesTab({ site }: { site: Schemas['SiteView'] }): ReactElement {
  return (
    <>
      <FileManager site={site} />
      <UploadAccountsCard site={site} />
      {site.spec.state !== 'archived' && <ShellCard site={site} />}
    </>
  );
}
