import { readFile, rm } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { type ProftpdPlaces, renderGroups, renderKeyFile, renderUsers, type UploadLogin } from '#libs/uploads';
import { findRevoked } from './logins.js';
import { makeDirectory, replaceFile, replaceLink } from '../../shared/run-files.js';

/** The files from which one ProFTPD server reads its accounts at each login. */
export class AccountFiles {
  /** Null if the files have not been written since the node booted. */
  private written: readonly UploadLogin[] | null = null;

  constructor(private readonly places: Pick<ProftpdPlaces, 'own' | 'roots'>) {}

  async load(): Promise<void> {
    const text = await readFile(`${this.places.own}/logins.json`, 'utf8').catch(() => null);
    this.written = text === null ? null : (JSON.parse(text) as UploadLogin[]);
  }

  /**
   * Returns true if anything has changed. `endSessions` is called before the new state is recorded, so that it is called
   * again if the agent stops in between.
   */
  async write(
    logins: readonly UploadLogin[],
    endSessions: (revoked: ReadonlySet<string>) => Promise<void>,
  ): Promise<boolean> {
    if (isDeepStrictEqual(logins, this.written)) return false;
    const { own, roots } = this.places;
    const outdated = new Map(this.written?.map((one) => [one.login, one]));
    await makeDirectory(`${own}/keys`, 0o700);
    await makeDirectory(own, 0o700);
    await makeDirectory(roots, 0o711);
    for (const one of logins) {
      if (!isDeepStrictEqual(one, outdated.get(one.login))) {
        await replaceFile(`${own}/keys/${one.login}`, renderKeyFile(one.publicKeys));
        await replaceLink(`${roots}/${one.login}`, one.store);
      }
      outdated.delete(one.login);
    }
    await replaceFile(`${own}/groups`, renderGroups(logins));
    await replaceFile(`${own}/users`, renderUsers(logins));
    for (const login of outdated.keys()) {
      for (const path of [`${own}/keys/${login}`, `${roots}/${login}`]) await rm(path, { force: true });
    }
    await endSessions(findRevoked(this.written ?? [], logins));
    await replaceFile(`${own}/logins.json`, JSON.stringify(logins));
    this.written = logins;
    return true;
  }

  async remove(): Promise<void> {
    for (const path of [this.places.own, this.places.roots]) await rm(path, { recursive: true, force: true });
    this.written = null;
  }
}
