/**
 * Forbids import cycles between directories. Specs and their helpers are exempt, because they import what they test.
 */
const { options } = require('./.dependency-cruiser.cjs');

module.exports = {
  forbidden: [
    {
      name: 'no-circles-between-folders',
      comment: 'Merge directories that import each other, or move their shared code into a third one.',
      severity: 'error',
      scope: 'folder',
      from: {},
      to: { circular: true },
    },
  ],
  options: {
    ...options,
    exclude: { path: [...options.exclude.path, '\\.spec\\.tsx?$', '(?<!^libs)/testing/'] },
  },
};
