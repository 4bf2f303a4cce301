/** What is wrong in the played cluster. */
export interface Fault {
  /** These nodes have no power. */
  readonly off?: readonly string[];
  /** These nodes work, but their agents send no reports. */
  readonly silent?: readonly string[];
  /** These programs fail on all nodes. `store` and `mariadb` are those of nfs-1 and db-1. */
  readonly broken?: readonly ('store' | 'mariadb' | 'nginx' | 'mail' | 'dns' | 'backup' | 'document-root')[];
}

export const APP_SERVERS = ['web-1', 'web-2'];
/** The directors do not fail over, so this one gets all clients. */
export const ACTIVE_DIRECTOR = 'director-1';
/** The node of each store, and of the database service with the same name. */
export const STORE_NODES: Readonly<Record<string, string>> = { main: 'web-1', own: 'nfs-1' };
export const DATABASE_NODES: Readonly<Record<string, string>> = { main: 'web-1', own: 'db-1' };
export const SITES: Readonly<Record<string, { readonly store: string; readonly database?: string }>> = {
  blog: { store: 'main', database: 'main' },
  shop: { store: 'own', database: 'own' },
  forum: { store: 'main', database: 'own' },
  plain: { store: 'own' },
};
/** The site whose document root can be missing. */
export const ROOTLESS_SITE = 'plain';

const NODE_GROUPS = [['db-1'], ['nfs-1'], ['web-1'], ['web-2'], APP_SERVERS, [ACTIVE_DIRECTOR], ['director-2']];
const PROGRAMS = ['store', 'mariadb', 'nginx', 'mail', 'dns', 'backup', 'document-root'] as const;

export const FAULTS: readonly Fault[] = [
  ...NODE_GROUPS.flatMap((nodes) => [{ off: nodes }, { silent: nodes }]),
  { off: ['sms-1', 'spare-2'] },
  ...PROGRAMS.map((program) => ({ broken: [program] })),
];

export function combineFaults(faults: readonly Fault[]): Fault {
  const off = faults.flatMap((fault) => fault.off ?? []);
  const silent = faults.flatMap((fault) => fault.silent ?? []).filter((name) => !off.includes(name));
  return { off, silent, broken: faults.flatMap((fault) => fault.broken ?? []) };
}

export const describeFault = (fault: Fault): string =>
  Object.entries(fault)
    .flatMap(([what, names]: [string, readonly string[]]) => (names.length === 0 ? [] : `${names.join('+')} ${what}`))
    .join(', ');

/** Works out what clients get under a fault, without the manager's rules. */
export class Truth {
  constructor(readonly fault: Fault) {}

  isOn(node: string | undefined): boolean {
    return this.fault.off?.includes(node ?? '') !== true;
  }

  isReporting(node: string): boolean {
    return this.isOn(node) && this.fault.silent?.includes(node) !== true;
  }

  isBroken(program: (typeof PROGRAMS)[number]): boolean {
    return this.fault.broken?.includes(program) === true;
  }

  /** Whether a reporting node can see every failure. Otherwise `unknown` is a true answer too. */
  get isObservable(): boolean {
    return (this.fault.silent?.length ?? 0) === 0 && this.isOn(ACTIVE_DIRECTOR);
  }

  get hasAppServer(): boolean {
    return APP_SERVERS.some((node) => this.isOn(node));
  }

  storeWorks(name: string): boolean {
    return this.isOn(STORE_NODES[name]) && !(name === 'own' && this.isBroken('store'));
  }

  databaseWorks(name: string): boolean {
    return this.isOn(DATABASE_NODES[name]) && !(name === 'own' && this.isBroken('mariadb'));
  }

  get mailWorks(): boolean {
    return this.hasAppServer && this.storeWorks('main') && !this.isBroken('mail');
  }

  /** Whether a director could pass clients to a node that runs the program. */
  isBalanced(program: 'nginx' | 'dns'): boolean {
    return this.isOn(ACTIVE_DIRECTOR) && this.hasAppServer && !this.isBroken(program);
  }

  /** Lists the values of `availability.cause` that would be true for this site under the played faults. */
  listCauses(site: string): string[] {
    const { store, database } = SITES[site]!;
    const causes = {
      store: !this.storeWorks(store),
      servers: !this.hasAppServer || this.isBroken('nginx'),
      address: !this.isOn(ACTIVE_DIRECTOR),
      database: database !== undefined && !this.databaseWorks(database),
      files: site === ROOTLESS_SITE && this.isBroken('document-root'),
    };
    return Object.entries(causes).flatMap(([cause, applies]) => (applies ? cause : []));
  }

  /** Lists the nodes without which a site does not work, and that are off. */
  listLostNodes(site: string): string[] {
    const { store, database = '' } = SITES[site]!;
    const needed = [STORE_NODES[store], DATABASE_NODES[database], ...(this.hasAppServer ? [] : APP_SERVERS)];
    return [...new Set(needed)].flatMap((node) => (node === undefined || this.isOn(node) ? [] : node));
  }
}
