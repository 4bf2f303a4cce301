import { defineKind } from '../kind.js';

export const cronJob = defineKind({
  type: 'cron-job',
  noun: 'cron job',
  plural: 'cron jobs',
  path: '/api/v1/cron-jobs',
  scope: 'sites',
  exampleName: 'wp-cron',
  // The command can contain a password, and everybody who sees the site can read the name.
  namedAfter: [],
  owner: 'site',
  maxPerSite: 100,
  fields: {
    schedule: {
      type: 'text',
      label: 'Schedule',
      help: 'Minute, hour, day, month and weekday as in a crontab, or a name such as @daily.',
      example: '*/5 * * * *',
      isColumn: true,
    },
    command: {
      type: 'text',
      label: 'Command',
      help: "A shell command line, which runs as the site's user in the site's home directory.",
      example: 'php html/wp-cron.php',
      isColumn: true,
      isConfidential: true,
    },
    timeZone: {
      type: 'text',
      label: 'Time zone',
      help: 'The time zone of the schedule, such as Europe/Paris.',
      example: 'Europe/Paris',
      default: 'UTC',
    },
    timeLimitSeconds: {
      type: 'integer',
      label: 'Time limit',
      help: 'How long a run may take before it is stopped.',
      unit: 'seconds',
      min: 1,
      max: 86_400,
      default: 3600,
      isRare: true,
    },
    enabled: {
      type: 'boolean',
      label: 'Enabled',
      help: 'A job that is not enabled runs only on request.',
      default: true,
      flags: { on: ['--enable', 'run the job on its schedule'], off: ['--disable', 'run the job only on request'] },
    },
  },
});
