import { Injectable } from '@nestjs/common';
import { SHELL_PORT, uploadLoginOf } from '#libs/contracts';
import { Transactor } from '../../platform/database/transactor.js';
import type { SiteEntity } from '../model/site.entity.js';
import { readServedUploadAccounts } from '../uploads/upload-account.js';
import { UploadIdentity } from '../uploads/upload-identity.js';
import { listHostKeys, UploadStatuses } from '../uploads/upload-statuses.js';
import type { SiteShellView } from './shell.dto.js';

/** Reads how a site's owner connects by SSH, and whether that works. */
@Injectable()
export class ShellStatuses {
  constructor(
    private readonly transactor: Transactor,
    private readonly identity: UploadIdentity,
    private readonly uploads: UploadStatuses,
  ) {}

  async read(site: SiteEntity): Promise<SiteShellView> {
    const { reader } = this.transactor;
    const accounts = (await readServedUploadAccounts(reader, [site])).get(site.id)?.uploadAccounts ?? [];
    const logins = accounts
      .filter(({ publicKeys }) => publicKeys.length > 0)
      .map(({ name }) => uploadLoginOf(site.name, name));
    const access = (await this.uploads.readAccess([site.id]))(site, ['ssh']);
    const obstacle = findObstacle(site, logins);
    return {
      isAllowed: site.allowsShell,
      ...access,
      ...(obstacle === null ? {} : { state: 'down', reason: obstacle }),
      port: SHELL_PORT,
      logins,
      hostKeys: listHostKeys(await this.identity.read(reader)),
    };
  }
}

function findObstacle({ name, state, allowsShell }: SiteEntity, logins: readonly string[]): string | null {
  if (!allowsShell) return `No operator has allowed a shell for ${name}.`;
  return state === 'active' && logins.length === 0
    ? 'No upload account has a public key. The shell accepts no passwords.'
    : null;
}
