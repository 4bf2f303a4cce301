import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { ImportDirectory } from '../../shared/import-directory.js';
import { FileActions, type FileActionsOptions } from './file-actions.js';

const CHECK_MS = 1000;

/** The node's side of the file manager. */
export function filesFeature(
  { config, document, member, log }: FeatureContext,
  { inSandbox }: Pick<FileActionsOptions, 'inSandbox'>,
) {
  const actions = new FileActions({
    sites: () => document()?.sections?.sites?.served ?? [],
    inSandbox,
    imports: new ImportDirectory(config.importsDir),
    clusterId: () => member()?.clusterId,
    log,
  });
  let timer: NodeJS.Timeout | undefined;
  return {
    start: { duringApply: () => void (timer = setInterval(() => actions.endRevoked(), CHECK_MS).unref()) },
    stop: {
      whileListening: () => {
        clearInterval(timer);
        actions.endAll();
      },
    },
    exports: actions,
  } satisfies Feature;
}
