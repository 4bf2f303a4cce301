import { readFile } from 'node:fs/promises';

export interface ProcessStatus {
  readonly pid: number;
  readonly name: string;
  /** The user that the process acts as, even if it could still become root again. */
  readonly uid: number;
  /** How often the process has waited and been woken. It stands still in a blocked process and in an endless loop. */
  readonly wakeCount: number;
}

const FIELDS = [/^Name:\s+(.*)/m, /^Uid:\s+\d+\s+(\d+)/m, /^voluntary_ctxt_switches:\s+(\d+)/m];

/** For a process that has exited, the name is empty, and the user and the count are NaN. */
export async function readProcessStatus(pid: number): Promise<ProcessStatus> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '');
  const [name = '', uid, wakeCount] = FIELDS.map((field) => field.exec(status)?.[1]);
  return { pid, name, uid: Number(uid), wakeCount: Number(wakeCount) };
}
