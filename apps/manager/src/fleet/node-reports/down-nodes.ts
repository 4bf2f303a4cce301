import type { MachineReport } from '#libs/contracts';
import type { Machine } from '../machines/machine.js';

/** Whether a node answers, by its id or one of its addresses. */
type Answers = ReadonlyMap<string, boolean>;

const answersByReport = new WeakMap<MachineReport, Answers>();

function indexAnswers(report: MachineReport): Answers {
  const known = answersByReport.get(report);
  if (known !== undefined) return known;
  const answers = new Map<string, boolean>();
  const note = (key: string, isHeard: boolean): void => void answers.set(key, isHeard || answers.get(key) === true);
  for (const { machineId, isHeard } of report.arbiter?.heartbeats ?? []) note(machineId, isHeard);
  for (const { address, health } of report.virtualServices.flatMap(({ realServers }) => realServers))
    if (health?.state === 'up' || health?.state === 'down') note(address, health.state === 'up');
  answersByReport.set(report, answers);
  return answers;
}

/**
 * Whether a silent node is down, and not only its agent: it fails all health checks and heartbeats of the nodes that
 * report. False if nobody checks it.
 */
export function isSeenDown(
  { id, addresses, isInMaintenance }: Pick<Machine, 'id' | 'addresses' | 'isInMaintenance'>,
  freshReports: readonly MachineReport[],
): boolean {
  // A node in maintenance fails its health checks on purpose.
  const keys = [id, ...(isInMaintenance ? [] : addresses.map(({ address }) => address))];
  const answers = freshReports.map(indexAnswers).flatMap((index) => keys.flatMap((key) => index.get(key) ?? []));
  return answers.length > 0 && !answers.includes(true);
}
