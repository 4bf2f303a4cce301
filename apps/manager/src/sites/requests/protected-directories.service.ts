import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { LOGIN_NAME_PATTERN } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { foldCase, hashDirectoryPassword, matchesDirectoryPassword } from '#libs/sites';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { SiteObjects } from '../objects/site-objects.js';
import {
  type ProtectedDirectory,
  readProtectedDirectories,
  toServedDirectory,
} from '../request-rules/request-rules.js';

type Spec = ProtectedDirectory['spec'];

const kind = kindOf('protected-directory');
const user = z.string().regex(LOGIN_NAME_PATTERN, 'must have up to 64 letters, digits and . _ @ + -');

export const protectedDirectoryApi: KindApi = {
  kind,
  bodies: kindBodies(kind, fieldSchemas(kind, { user })),
  summaries: {
    create: 'Makes a path of a site ask for a user name and password. Several objects may have the same path.',
    remove: 'Deletes a login. The path becomes public when its last login is deleted.',
  },
};

/** Manages the logins of password-protected directories. */
@Injectable()
export class ProtectedDirectories extends SiteObjects<ProtectedDirectory> {
  constructor(
    services: KindServices,
    private readonly cipher: SecretCipher,
  ) {
    super(services, protectedDirectoryApi);
  }

  override hint({ spec }: ProtectedDirectory): string | null {
    return /^\/(?:srv\/www|home|html|public_html)(?:\/|$)/.test(spec.path)
      ? `This protects the URLs that start with ${spec.path}. If you meant a directory, write its path below the document root.`
      : null;
  }

  /** An unchanged password keeps its hash, so that repeating `apply` reloads no web server. */
  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<Spec>,
    present: ProtectedDirectory | null,
    row: ProtectedDirectory,
  ): Promise<Spec> {
    const { password, ...others } = written;
    const hash = present && (await this.cipher.decrypt(present.spec.password.slice(SEALED.length)));
    const isSame = hash && password && matchesDirectoryPassword(password, hash);
    const spec = await super.completeSpec(tx, isSame ? others : written, present, row);
    await assertOnlyLogin(tx, row, spec);
    return spec;
  }

  protected override hashSecret(_field: string, password: string): Promise<string> {
    return Promise.resolve(hashDirectoryPassword(password));
  }
}

/** nginx reads only the first password of a user. */
async function assertOnlyLogin(tx: EntityManager, { id, siteId }: ProtectedDirectory, spec: Spec): Promise<void> {
  const identify = (one: Spec): string => `${one.user} ${foldCase(toServedDirectory(one).path)}`;
  const login = identify(spec);
  const twin = (await readProtectedDirectories(tx, [siteId])).find(
    (other) => other.id !== id && identify(other.spec) === login,
  );
  if (twin !== undefined)
    throw invalidInput([{ pointer: '/spec/user', message: `already has a password for this path, in ${twin.name}` }]);
}
