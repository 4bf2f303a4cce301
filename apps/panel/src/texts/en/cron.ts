/** English texts for the cron jobs of sites. */
export const cron = {
  cron: {
    about: 'A cron job runs a command on a schedule.',
    lastRun: 'Last run',
    nextRun: 'Next run',
    disabled: 'Disabled',
    runs: 'Runs',
    runsOf: (name: string) => `Runs of ${name}`,
    runNow: 'Run now',
    requested: 'The run was requested. It starts within a few seconds.',
    noRuns: 'This job has not run yet.',
    noOutput: 'No output.',
    hiddenOutput: 'Only users who may change the site can read the output.',
    close: 'Close',
    onRequest: 'on request',
    onNode: (name: string) => `on ${name}`,
    exitStatus: (status: number) => `exit status ${status}`,
    took: (milliseconds: number) => `${(milliseconds / 1000).toFixed(1)} s`,
    states: {
      running: 'Running',
      succeeded: 'Succeeded',
      failed: 'Failed',
      'timed-out': 'Timed out',
      lost: 'Lost',
      skipped: 'Skipped',
      missed: 'Missed',
    },
    reasons: {
      lost: 'The server failed before the run ended. The run is not repeated.',
      skipped: 'The previous run had not ended yet.',
    },
  },
} as const;
