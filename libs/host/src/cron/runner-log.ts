/** A run of one job. Its name on the store is the due time in milliseconds, with `-now` if a user requested it. */
export interface RunId {
  readonly dueMs: number;
  readonly trigger: 'schedule' | 'request';
}

export interface RunEnd {
  readonly how: 'exited' | 'timed-out' | 'stopped';
  readonly exitStatus: number;
  readonly durationMs: number;
  readonly output: string;
}

/** What a runner has written so far. */
export interface RunnerLog {
  /** `passed`: this node has nothing to run. `undecided`: the runner has not got that far. */
  stage: 'undecided' | 'passed' | 'claimed' | 'skipped';
  startedMs: number | null;
  /** The output of a run that has not ended. Null if there is none, or the runner is just replacing it. */
  outputSoFar: string | null;
  end: RunEnd | null;
  /** The job's runs that are in progress in other processes. */
  readonly busy: RunId[];
  readonly lost: (RunId & { readonly nodeId: string })[];
  /** The runner's own error messages. */
  readonly errors: string[];
}

export const nameRun = ({ dueMs, trigger }: RunId): string => `${dueMs}${trigger === 'request' ? '-now' : ''}`;

export function parseRunName(name: string): RunId | null {
  const [, due, now] = /^(\d{1,14})(-now)?$/.exec(name) ?? [];
  return due === undefined ? null : { dueMs: Number(due), trigger: now === undefined ? 'schedule' : 'request' };
}

/** The site's user can influence the text, so anything unexpected counts as an error message. */
export function readRunnerLog(text: string): RunnerLog {
  const log: RunnerLog = {
    stage: 'undecided',
    startedMs: null,
    outputSoFar: null,
    end: null,
    busy: [],
    lost: [],
    errors: [],
  };
  const ending = /^(?:(exited|timed-out|stopped) (\d{1,3}) (\d{1,12})|output)\n/m.exec(text);
  if (ending?.[0] === 'output\n') log.outputSoFar = text.slice(ending.index + ending[0].length);
  else if (ending !== null) {
    log.end = {
      how: ending[1] as RunEnd['how'],
      exitStatus: Math.min(255, Number(ending[2])),
      durationMs: Number(ending[3]),
      output: text.slice(ending.index + ending[0].length),
    };
  }
  // The text after the last line break is either empty or still being written.
  for (const line of text.slice(0, ending?.index).split('\n').slice(0, -1)) {
    const [word, first = '', second = ''] = line.split(' ');
    const run = parseRunName(first);
    if (line === 'passed' || line === 'claimed' || line === 'skipped') log.stage = line;
    else if (/^started \d{1,11}$/.test(line)) log.startedMs = Number(first) * 1000;
    else if (word === 'busy' && run !== null) log.busy.push(run);
    else if (word === 'lost' && run !== null) log.lost.push({ ...run, nodeId: second });
    else log.errors.push(line);
  }
  return log;
}
