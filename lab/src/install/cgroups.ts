import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_STATE } from './wishes.js';

const TREE = '/sys/fs/cgroup';
/** Runs with different state directories can share a host. */
const OWN = `directorate-install-${createHash('sha256').update(INSTALL_STATE).digest('hex').slice(0, 8)}`;

/**
 * The cgroup hierarchies in which systemd keeps its units. A host with only cgroup2 has one hierarchy, and other hosts
 * have two.
 */
const TREES = existsSync(join(TREE, 'cgroup.controllers')) ? [TREE] : [join(TREE, 'systemd'), join(TREE, 'unified')];

/** Creates a new cgroup for one machine in each hierarchy. */
export function makeCgroups(machine: string): string[] {
  const folders = TREES.map((tree) => join(tree, OWN, machine));
  for (const folder of folders) {
    remove(folder);
    mkdirSync(folder, { recursive: true });
  }
  return folders;
}

/** Writes a control file of the machine's cgroup in the cgroup2 hierarchy. */
export function controlCgroup(machine: string, file: 'cgroup.kill' | 'cgroup.freeze', value: '0' | '1'): void {
  writeFileSync(join(TREES.at(-1) ?? TREE, OWN, machine, file), value);
}

/** Removes the cgroups of all machines. Returns false if a process is still running in one of them. */
export function removeCgroups(): boolean {
  return TREES.map((tree) => remove(join(tree, OWN))).every(Boolean);
}

function remove(folder: string): boolean {
  if (!existsSync(folder)) return true;
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) remove(join(folder, entry.name));
  }
  try {
    rmdirSync(folder);
    return true;
  } catch {
    return false;
  }
}
