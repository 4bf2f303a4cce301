import { guideCommand, listCommands, replaceExamples } from '../../../shared/guides.js';
import { ADDRESS, FIRST, SECOND, type StoreCluster } from './store-cluster.js';

const PAGE = 'storage.md';
const EXAMPLES = {
  'storage-1': FIRST.name,
  'storage-2': SECOND.name,
  'store-2': SECOND.name,
  'core-2': SECOND.name,
  '10.77.0.35': ADDRESS,
  '10.0.0.6': ADDRESS,
};

/** Runs the command of the guide on replicated stores that begins with `directorate` and these words. */
export const followGuide = (cluster: StoreCluster, words: string): Promise<string> =>
  cluster.roles.runLine(guideCommand(PAGE, `directorate ${words}`, EXAMPLES));

/** Like `followGuide`, but runs each distinct form of the command, including those in the deployment guide. */
export async function followAllForms(cluster: StoreCluster, words: string): Promise<string> {
  const lines = [PAGE, 'deployment.md']
    .flatMap(listCommands)
    .filter(({ command }) => command.startsWith(`directorate ${words}`))
    .map(({ command }) => replaceExamples(command, EXAMPLES));
  let output = '';
  for (const line of new Set(lines)) output += await cluster.roles.runLine(line);
  return output;
}
