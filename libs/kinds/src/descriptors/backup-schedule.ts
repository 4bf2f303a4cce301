import { defineKind } from '../kind.js';

export const backupSchedule = defineKind({
  type: 'backup-schedule',
  noun: 'backup schedule',
  plural: 'backup schedules',
  path: '/api/v1/backup-schedules',
  scope: 'storage',
  exampleName: 'nightly',
  isSingle: true,
  fields: {
    time: {
      type: 'text',
      label: 'Time of day',
      help: "When the daily backups begin, in each node's time zone.",
      example: '02:30',
      default: '02:30',
      isColumn: true,
    },
    keptDays: {
      type: 'integer',
      label: 'Days to keep',
      help: 'Older backups are deleted permanently after the next backup, except weekly and monthly ones.',
      min: 1,
      max: 3650,
      default: 30,
      isColumn: true,
    },
    keptWeeks: {
      type: 'integer',
      label: 'Weeks to keep',
      help: 'The last backup of each of this many weeks is also kept.',
      min: 0,
      max: 104,
      default: 0,
      isColumn: true,
    },
    keptMonths: {
      type: 'integer',
      label: 'Months to keep',
      help: 'The last backup of each of this many months is also kept.',
      min: 0,
      max: 120,
      default: 0,
      isColumn: true,
    },
  },
});
