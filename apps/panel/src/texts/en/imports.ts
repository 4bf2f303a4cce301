/** English texts for importing services from an existing load balancer. */
export const imports = {
  imports: {
    title: 'Imports',
    about: 'Imported services are only watched. Nothing changes until you adopt one.',
    add: 'Import a configuration',
    read: 'Import',
    source: 'Source',
    sources: {
      keepalived: 'keepalived.conf',
      ldirectord: 'ldirectord.cf',
      'ipvsadm-save': 'Output of ipvsadm -Sn',
      director: 'A director’s current IPVS table',
    },
    text: 'Text',
    textHelp: 'Paste the whole file.',
    empty: 'No imports yet',
    emptyWhy:
      'Adopt services from keepalived, ldirectord or a plain IPVS table one at a time, without breaking their connections.',
    choose: 'Import',
    entry: (source: string, at: string, counts: { shadow: number; adopted: number; skipped: number }) =>
      `${source}, ${at}: ${counts.adopted} adopted, ${counts.shadow} watched, ${counts.skipped} skipped`,
    states: { shadow: 'Watched', adopted: 'Adopted', skipped: 'Skipped' },
    presences: {
      foreign: 'In the kernel, unmanaged',
      ours: 'In the kernel, managed',
      missing: 'Not in the kernel',
      unknown: 'Unknown',
    },
    silent: (director: string) => `${director} has not reported recently.`,
    stays: (director: string) => `Nothing would change on ${director}.`,
    adopt: 'Adopt',
    adoptTitle: (name: string) => `Adopt ${name}?`,
    adoptAbout: 'Directorate takes over the service in the kernel unchanged, with its connections and counters.',
    createAbout: 'No director has this service yet. It will be created from the imported configuration.',
    acceptRemovals: 'Adopt and remove the other servers',
    remove: 'Delete this import',
    removeWhy: 'Its services are no longer watched. Those that you have adopted stay.',
    skip: 'Skip',
    resume: 'Watch again',
    notTaken: 'Not imported',
    place: (file: string, line: number) => `${file}:${line}`,
  },
} as const;
