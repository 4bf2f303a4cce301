import { defineKind } from '../kind.js';

export const databaseService = defineKind({
  type: 'database-service',
  noun: 'database service',
  plural: 'database services',
  path: '/api/v1/database-services',
  scope: 'storage',
  exampleName: 'main',
  nodeFields: ['nodeId', 'standbyNodeId'],
});

export const database = defineKind({
  type: 'database',
  noun: 'database',
  plural: 'databases',
  path: '/api/v1/databases',
  scope: 'sites',
  exampleName: 'shop_wp',
  owner: 'site',
  maxPerSite: 20,
  fields: {
    service: {
      type: 'reference',
      kind: 'database-service',
      label: 'Database service',
      help: 'Needed only for the first database of a site, and only if the cluster has several database services.',
      isOptional: true,
      isColumn: true,
      isRare: true,
    },
    quotaMegabytes: {
      type: 'integer',
      label: 'Quota (MiB)',
      help: 'The size in MiB above which the database accepts no new data, or 0 for no limit.',
      min: 0,
      max: 100_000_000,
      default: 1024,
      automatic: 'If empty, it is 1024, or a share of the remaining space if that is less.',
    },
  },
});

export const databaseUser = defineKind({
  type: 'database-user',
  noun: 'database user',
  plural: 'database users',
  path: '/api/v1/database-users',
  scope: 'sites',
  exampleName: 'shop_wp',
  owner: 'site',
  maxPerSite: 20,
  fields: {
    password: {
      type: 'secret',
      label: 'Password',
      help: 'The password, or its hash from another server, which is * and 40 hexadecimal digits.',
      formHelp: 'At least 8 characters.',
      minLength: 8,
      maxLength: 128,
      isGenerated: true,
    },
    databases: {
      type: 'reference',
      kind: 'database',
      isList: true,
      picksOnlyChoice: true,
      label: 'Databases',
      help: "The site's databases that the user may access.",
      isColumn: true,
    },
    access: {
      type: 'choice',
      choices: ['read-write', 'read-only'],
      default: 'read-write',
      label: 'Access',
      help: 'What the user may do in these databases.',
      isColumn: true,
    },
  },
});
