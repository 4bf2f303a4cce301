import type { ServedSite } from '#libs/contracts';
import type { Accounts } from '#libs/host';
import { accountNameFor } from '#libs/sites';

export type SiteStep =
  | { readonly kind: 'set-link'; readonly siteId: string; readonly path: string; readonly target: string }
  | {
      readonly kind: 'add-user';
      readonly siteId: string;
      readonly name: string;
      readonly account: string;
      readonly uid: number;
      readonly home: string;
    }
  | {
      readonly kind: 'make-folder';
      readonly siteId: string;
      readonly name: string;
      readonly uid: number;
      readonly path: string;
    }
  | { readonly kind: 'remove-link'; readonly path: string }
  | { readonly kind: 'remove-user'; readonly name: string; readonly account: string };
/** A step, and why it is needed. */
export type PlannedStep = SiteStep & { readonly reason: string };

export interface ObservedMachine {
  readonly accounts: Accounts;
  /** The entries of the directory that holds the sites' links. */
  readonly links: ReadonlyMap<string, string | null>;
}

export interface SiteDirectories {
  readonly www: string;
  readonly stores: string;
}

export interface SitePlan {
  /** The users of the sites that have moved, by their new store. */
  readonly movedTo: ReadonlyMap<string, readonly string[]>;
  /** Steps that must run before the sites are served. */
  readonly links: readonly PlannedStep[];
  /**
   * Steps that create accounts. These can wait: serving uses numeric ids, and only people and their tools need the
   * names.
   */
  readonly users: readonly PlannedStep[];
  /** Steps that must run after their sites are no longer served. */
  readonly removals: readonly PlannedStep[];
  /** Why a site cannot be served, by its id. */
  readonly faults: ReadonlyMap<string, string>;
}

/**
 * Plans the steps that leave exactly the served sites with an account and a link. `made` maps the users that the agent
 * created to their uids.
 */
export function planSites(
  served: readonly ServedSite[],
  { accounts, links }: ObservedMachine,
  folders: SiteDirectories,
  made: ReadonlyMap<string, number>,
): SitePlan {
  const owners = new Map([...accounts.users].map(([name, uid]) => [uid, name]));
  const groups = new Map([...accounts.groups].map(([name, gid]) => [gid, name]));
  const faults = new Map<string, string>();
  const movedTo = new Map<string, string[]>();
  const [linkSteps, users]: [PlannedStep[], PlannedStep[]] = [[], []];
  for (const { id, user, uid, store } of served) {
    const [path, target] = [`${folders.www}/${user}`, `${folders.stores}/${store}/${user}`];
    const account = accountOf(user, uid, accounts);
    const fault =
      findAccountConflict(account, uid, accounts.users, owners, 'user') ??
      findAccountConflict(account, uid, accounts.groups, groups, 'group') ??
      findPathConflict(path, links.get(user), folders);
    if (fault !== null) {
      faults.set(id, fault);
      continue;
    }
    const present = links.get(user);
    if (present !== target) {
      const reason =
        present === undefined ? 'the site is new on this node' : `the site has moved from ${present ?? ''}`;
      linkSteps.push({ kind: 'set-link', siteId: id, path, target, reason });
      if (present !== undefined) movedTo.set(store, [...(movedTo.get(store) ?? []), user]);
    }
    if (!accounts.users.has(account)) {
      users.push({
        kind: 'add-user',
        siteId: id,
        name: user,
        account,
        uid,
        home: path,
        reason: 'the site has no user yet',
      });
    }
  }
  return { movedTo, links: linkSteps, users, removals: removals(served, { accounts, links }, folders, made), faults };
}

function removals(
  served: readonly ServedSite[],
  { accounts, links }: ObservedMachine,
  folders: SiteDirectories,
  made: ReadonlyMap<string, number>,
): PlannedStep[] {
  const wanted = new Set(served.map(({ user }) => user));
  const reason = 'the site is no longer served here';
  const isOurs = ([name, target]: readonly [string, string | null]): boolean =>
    !wanted.has(name) && isInStore(target, folders) && target?.endsWith(`/${name}`) === true;
  return [
    ...[...links]
      .filter(isOurs)
      .map(([name]) => ({ kind: 'remove-link', path: `${folders.www}/${name}`, reason }) as const),
    ...[...made]
      .filter(([name, uid]) => !wanted.has(name) && accounts.users.get(accountOf(name, uid, accounts)) === uid)
      .map(([name, uid]) => ({ kind: 'remove-user', name, account: accountOf(name, uid, accounts), reason }) as const),
  ];
}

/**
 * Returns the name of a site's Linux account. Release 0.2 gave every account the name of its site. Such an account
 * keeps its name, because it cannot be renamed while PHP runs under it.
 */
const accountOf = (user: string, uid: number, accounts: Accounts): string =>
  accounts.users.get(user) === uid ? user : accountNameFor(user);

const isInStore = (target: string | null | undefined, { stores }: SiteDirectories): boolean =>
  target?.startsWith(`${stores}/`) === true;

function findAccountConflict(
  name: string,
  number: number,
  byName: ReadonlyMap<string, number>,
  byNumber: ReadonlyMap<number, string>,
  what: string,
): string | null {
  const other = byName.get(name);
  if (other !== undefined && other !== number) {
    return `this node already has a ${what} ${name}, with the id ${other} instead of ${number}; rename that ${what}`;
  }
  const owner = byNumber.get(number);
  if (owner === undefined || owner === name) return null;
  return `the id ${number} belongs to the ${what} ${owner} on this node; give that ${what} another id`;
}

function findPathConflict(path: string, present: string | null | undefined, folders: SiteDirectories): string | null {
  if (present === undefined || isInStore(present, folders)) return null;
  const what = present === null ? 'a file or directory' : `a link to ${present}`;
  return `${path} is ${what} that the cluster did not create; move it away`;
}

export function renderSiteStep(step: SiteStep): string {
  switch (step.kind) {
    case 'set-link':
      return `ln -s ${step.target} ${step.path}`;
    case 'add-user':
      return `useradd --uid ${step.uid} ${step.account}`;
    case 'make-folder':
      return `mkdir ${step.path}`;
    case 'remove-link':
      return `rm ${step.path}`;
    case 'remove-user':
      return `userdel ${step.account}`;
  }
}
