import type { UploadsSection } from '#libs/contracts';
import type { PlannedStep, SectionSteps } from '../../fleet/machine-documents/section-steps.js';

const serversOf = (section: UploadsSection | undefined): string[] =>
  section === undefined
    ? []
    : ['SFTP', ...(section.ftps === null ? [] : ['FTPS']), ...(section.hasShell === true ? ['SSH'] : [])];

function listSteps(before: UploadsSection | undefined, after: UploadsSection | undefined): PlannedStep[] {
  const [running, wanted] = [serversOf(before), serversOf(after)];
  const started = wanted.filter((name) => !running.includes(name));
  const stopped = running.filter((name) => !wanted.includes(name));
  return [
    ...started.map((name) => ({ command: `start the ${name} server`, reason: 'an upload account needs it' })),
    ...stopped.map((name) => ({ command: `stop the ${name} server`, reason: 'no upload account needs it' })),
  ];
}

/** A node's steps when the first account needs a server, and when the last one no longer does. */
export const UPLOAD_STEPS: SectionSteps = { uploads: listSteps };
