import { defineKind } from '../kind.js';

export const redirect = defineKind({
  type: 'redirect',
  noun: 'redirect',
  plural: 'redirects',
  path: '/api/v1/redirects',
  scope: 'sites',
  exampleName: 'old-blog',
  namedAfter: ['path'],
  owner: 'site',
  maxPerSite: 200,
  fields: {
    path: {
      type: 'text',
      label: 'Path',
      help: 'The path that is redirected. Upper and lower case, and a slash at the end, make no difference.',
      example: '/blog',
      isColumn: true,
    },
    target: {
      type: 'text',
      label: 'Target',
      help: 'A path on this site, or a URL that starts with https:// or http://.',
      example: '/news',
      isColumn: true,
    },
    status: {
      type: 'integer',
      label: 'Status',
      help: '301 or 308 for a permanent redirect, which browsers remember. 302, 303 or 307 for a temporary one.',
      min: 301,
      max: 308,
      default: 301,
      isColumn: true,
    },
    isPrefix: {
      type: 'boolean',
      label: 'Prefix',
      help: 'Also redirects all paths below this path.',
      default: false,
      isColumn: true,
      flags: { on: ['--prefix', 'also redirect all paths below the path'], off: ['--exact', 'redirect only the path'] },
    },
    keepsPath: {
      type: 'boolean',
      label: 'Keep the rest of the path',
      help: 'With a prefix, /blog/2024 leads to /news/2024 instead of /news.',
      default: true,
      flags: {
        on: ['--keep-path', 'append what follows the prefix to the target (the default)'],
        off: ['--drop-path', 'send all paths below the prefix to the same target'],
      },
      isRare: true,
    },
    keepsQuery: {
      type: 'boolean',
      label: 'Keep the query',
      help: 'Appends the query string of the request, such as ?page=2, to the target.',
      default: true,
      flags: {
        on: ['--keep-query', 'append the query string to the target (the default)'],
        off: ['--drop-query', 'drop the query string'],
      },
      isRare: true,
    },
  },
});

export const protectedDirectory = defineKind({
  type: 'protected-directory',
  noun: 'protected directory',
  plural: 'protected directories',
  path: '/api/v1/protected-directories',
  scope: 'sites',
  exampleName: 'staff',
  namedAfter: ['path', 'user'],
  owner: 'site',
  maxPerSite: 50,
  fields: {
    path: {
      type: 'text',
      label: 'Path',
      help: 'The path in the URL that needs the password, with everything below it. / is the whole site.',
      example: '/staff',
      isColumn: true,
    },
    user: {
      type: 'text',
      label: 'User name',
      help: 'The name that visitors enter. For a further user, add the same path again.',
      example: 'ada',
      isColumn: true,
    },
    password: {
      type: 'secret',
      label: 'Password',
      help: 'At least 12 characters. Use it for nothing else.',
      minLength: 12,
      maxLength: 100,
      isGenerated: true,
    },
  },
});
