/** What is created together with a site. */
export interface SiteExtras {
  readonly hasDatabase: boolean;
  readonly hasUploadAccount: boolean;
}

export interface NewSiteBody {
  readonly name?: string;
  readonly spec: { readonly domains: readonly string[] };
}

export interface SiteWithExtras {
  /** The body for `POST /api/v1/change-sets/apply`, which creates all objects or none. The site is the first item. */
  readonly changeSet: {
    readonly title: string;
    readonly items: {
      readonly action: 'create';
      readonly resource: 'site' | 'database' | 'database-user' | 'upload-account';
      readonly body: Record<string, unknown>;
    }[];
  };
  /** The database and its user have the same name. */
  readonly database: { readonly name: string; readonly password: string } | null;
  readonly uploadAccount: { readonly name: string; readonly password: string } | null;
}

const UPLOAD_ACCOUNT = 'owner';
const DATABASE_NAME_MAX_LENGTH = 63;

/** `siteName` is the name that the manager gives the site, which a dry run shows. */
export function planSiteWithExtras(
  body: NewSiteBody,
  siteName: string,
  { hasDatabase, hasUploadAccount }: SiteExtras,
  generatePassword: () => string,
): SiteWithExtras {
  const database = hasDatabase ? { name: nameDatabase(siteName), password: generatePassword() } : null;
  const uploadAccount = hasUploadAccount ? { name: UPLOAD_ACCOUNT, password: generatePassword() } : null;
  const items: SiteWithExtras['changeSet']['items'] = [
    { action: 'create', resource: 'site', body: { ...body, name: siteName } },
  ];
  const add = (resource: (typeof items)[number]['resource'], name: string, spec: object): void => {
    items.push({ action: 'create', resource, body: { site: siteName, name, spec } });
  };
  if (database !== null) {
    add('database', database.name, {});
    add('database-user', database.name, { password: database.password, databases: [database.name] });
  }
  if (uploadAccount !== null) add('upload-account', uploadAccount.name, { password: uploadAccount.password });
  return { changeSet: { title: `Create the site ${siteName}`, items }, database, uploadAccount };
}

/** The prefix avoids the names that the database server reserves, such as `mysql`. */
export const nameDatabase = (siteName: string): string =>
  `db_${siteName}`.slice(0, DATABASE_NAME_MAX_LENGTH).replace(/[_-]+$/, '');
