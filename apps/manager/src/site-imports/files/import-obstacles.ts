import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { severalWebRoots, tooLargeForSite } from '#libs/sites';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { assertSiteIsIdle } from '../model/open-imports.js';
import { hasOrigin } from '../model/site-origins.js';
import type { ImportExaminationView } from './site-import.dto.js';

/** Throws if the site cannot take an import now, whatever the source contains. */
export async function assertImportable(tx: EntityManager, site: SiteEntity, from: string | undefined): Promise<void> {
  if (from === undefined && site.documentRoot !== '' && (await hasOrigin(tx, site.id)))
    throw new DomainError(
      'conflict',
      `${site.name} has its former home directory in html, and serves ${site.documentRoot} in it.`,
      { hint: 'Repeat the import of its account, or name the directory that replaces html with "from".' },
    );
  await assertSiteIsIdle(tx, site);
}

/** Throws if the node would refuse to import what it has found in the source. */
export function assertPlanWorks({ name }: SiteEntity, { plan, roomBytes }: ImportExaminationView): void {
  if (plan === null) return;
  if (plan.from === null) throw severalWebRoots(plan.choices);
  // An empty document root is fine if the backup itself names it.
  if (plan.files === 0 && !plan.choices.includes(plan.from))
    throw new DomainError('conflict', `There are no files in ${plan.from || 'the source'}.`);
  if (roomBytes !== null && plan.bytes > roomBytes) throw tooLargeForSite(name, plan.bytes, roomBytes);
}
