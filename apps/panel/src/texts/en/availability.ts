/** English texts for whether something works, and whether it has a spare. */
export const availability = {
  states: {
    working: 'Works',
    partial: 'Works partly',
    starting: 'Starting',
    waiting: 'Waiting',
    down: 'Down',
    unknown: 'Unknown',
    off: 'Off',
  },
  hasFailedServers: 'Has failed servers',
  spare: 'Spare',
  spares: { ready: 'Has a spare', lost: 'Spare not ready', none: 'No spare', unknown: 'Spare unknown' },
} as const;
