import { isDeepStrictEqual } from 'node:util';
import type { DatabaseServer, DatabaseSocket } from '#libs/contracts';
import type { PlannedStep, SectionSteps } from '../../fleet/machine-documents/section-steps.js';

const step = (command: string, reason: string): PlannedStep => ({ command, reason });

/** A node's steps for changes to database services, databases and their users. */
export const DATABASE_STEPS: SectionSteps = {
  databaseServers: (before = [], after = []) => [
    ...after.flatMap((is) =>
      serverSteps(
        before.find(({ id }) => id === is.id),
        is,
      ),
    ),
    ...listRemoved(before, after).map(({ name }) => step(`stop the database service ${name}`, 'its data is kept')),
  ],
  databaseSockets: (before = [], after = []) => [
    ...listLacking(after, before).map((one) =>
      step(`forward a socket to ${targetOf(one)}`, 'sites use it as localhost'),
    ),
    ...listLacking(before, after).map((one) =>
      step(`stop forwarding to ${targetOf(one)}`, 'no service is there any more'),
    ),
  ],
};

const targetOf = ({ host, port }: DatabaseSocket): string => `${host} port ${port}`;

const listLacking = (all: readonly DatabaseSocket[], among: readonly DatabaseSocket[]): DatabaseSocket[] =>
  all.filter((one) => !among.some((other) => other.serviceId === one.serviceId && targetOf(other) === targetOf(one)));

function listRemoved<T extends { readonly id: string }>(before: readonly T[], after: readonly T[]): T[] {
  const ids = new Set(after.map(({ id }) => id));
  return before.filter(({ id }) => !ids.has(id));
}

function listChanged<T extends { readonly id: string }>(before: readonly T[], after: readonly T[]): T[] {
  const known = new Map(before.map((one) => [one.id, one]));
  return after.filter((one) => !isDeepStrictEqual(known.get(one.id), one));
}

function serverSteps(was: DatabaseServer | undefined, is: DatabaseServer): PlannedStep[] {
  const { databases = [], users = [], purgedIds = [] } = was ?? {};
  const lists = { databases: [], users: [], purgedIds: [], webmail: undefined };
  const verb = is.external === null ? 'run MariaDB for' : 'manage the external server of';
  const purged = is.purgedIds.filter((id) => !purgedIds.includes(id));
  return [
    ...(isDeepStrictEqual({ ...was, ...lists }, { ...is, ...lists })
      ? []
      : [
          step(
            `${verb} the database service ${is.name}`,
            was === undefined ? 'it is new here' : 'its settings have changed',
          ),
        ]),
    ...listChanged(databases, is.databases).map(({ name }) =>
      step(`set up the database ${name}`, 'it is new or has changed'),
    ),
    ...listChanged(users, is.users).map(({ name, isLocked }) =>
      isLocked
        ? step(`lock the database user ${name}`, 'its site is not active')
        : step(`set up the database user ${name}`, 'it is new or has changed'),
    ),
    ...listRemoved(users, is.users).map(({ name }) => step(`remove the database user ${name}`, 'it was deleted')),
    ...listRemoved(databases, is.databases)
      .filter(({ id }) => !purged.includes(id))
      .map(({ name }) => step(`close the database ${name}`, 'it was deleted; its data is kept')),
    ...(purged.length === 0 ? [] : [step(`permanently delete databases (${purged.length})`, 'they were purged')]),
    ...(is.webmail === undefined || isDeepStrictEqual(was?.webmail, is.webmail)
      ? []
      : [step('permanently delete webmail contacts', 'their mailbox was erased, or its site was purged')]),
  ];
}
