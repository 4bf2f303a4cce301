/** A Unix user and its groups, by number or by name. */
interface Identity {
  readonly uid: number | string;
  readonly gid: number | string;
  /** Supplementary groups. */
  readonly groups?: readonly number[];
}

export const ROOT: Identity = { uid: 0, gid: 0 };

const canSwitch = process.getuid?.() === 0;

export const currentIdentity = (): Identity => ({ uid: process.geteuid?.() ?? 0, gid: process.getegid?.() ?? 0 });

/** Changes the identity with which files are opened. A process that root has not started keeps its own. */
export function become({ uid, gid, groups = [] }: Identity): void {
  if (!canSwitch) return;
  process.seteuid?.(0);
  process.setgroups?.([...groups]);
  process.setegid?.(gid);
  process.seteuid?.(uid);
}

/** Runs synchronous work with another identity. */
export function runAs<Result>(identity: Identity, work: () => Result): Result {
  const former = currentIdentity();
  try {
    become(identity);
    return work();
  } finally {
    become(former);
  }
}
