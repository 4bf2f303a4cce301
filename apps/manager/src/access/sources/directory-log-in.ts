import { Injectable, Logger } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { canRecheck, identify } from '../directory/ldap-directory.js';
import type { IdentifiedUser } from '../directory/outside-user.js';
import { SourceFailure } from '../directory/steps.js';
import { UserSourcesService } from './user-sources.service.js';

/**
 * Only user names that match this pattern are sent to the directory. Such names are ASCII, so two spellings of a name
 * can differ only in letter case.
 */
const ASKED = /^[A-Za-z0-9][A-Za-z0-9._@-]*$/;

/** Authenticates logins against the LDAP directory. */
@Injectable()
export class DirectoryLogIn {
  private readonly logger = new Logger(DirectoryLogIn.name);

  constructor(private readonly sources: UserSourcesService) {}

  async handlesName(name: string): Promise<boolean> {
    return ASKED.test(name) && (await this.sources.get()).ldap.enabled;
  }

  /** Returns null if the directory does not know the user or rejects the password. */
  async identify(name: string, password: string): Promise<IdentifiedUser | null> {
    try {
      const access = await this.sources.ldapAccess();
      const user = await identify(access, { name, password }, () => undefined);
      return { ...user, handle: canRecheck(access.settings) ? name : null };
    } catch (error) {
      if (!(error instanceof SourceFailure)) throw error;
      if (error.kind === 'unknown') return null;
      throw this.refusalOf(error);
    }
  }

  private refusalOf(error: SourceFailure): DomainError {
    const { kind, message, hint } = error;
    if (kind === 'outside') return new DomainError('forbidden', message, { hint, cause: error });
    // The details go to the log and not into the response, because they describe the LDAP settings, which only admins
    // may see.
    this.logger.warn(`LDAP login failed: ${message} ${hint}`);
    return new DomainError('unavailable', 'The LDAP directory is unavailable, so your password cannot be checked.', {
      hint: 'Try again later. Local users can still log in, and an admin can test the directory in the settings.',
      cause: error,
    });
  }
}
