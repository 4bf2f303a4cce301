import { SITES_FOLDER } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { ImportDirectory } from '../../shared/import-directory.js';
import { WordpressInstaller, type WordpressInstallerOptions } from './wordpress-installer.js';

export function wordpressFeature(
  { config, host, documents, clock }: FeatureContext,
  sites: Pick<WordpressInstallerOptions, 'inSandbox'>,
) {
  const wordpress = new WordpressInstaller({
    imports: new ImportDirectory(config.importsDir),
    sites: () => documents.current()?.sections?.sites?.served ?? [],
    port: host.sites,
    commands: host.commands,
    inSandbox: sites.inSandbox,
    www: SITES_FOLDER,
    clock,
  });
  return {
    commands: {
      'wordpress.install': (order, context) =>
        context.wasInterrupted === true
          ? wordpress.settle(order, context.commandId)
          : wordpress.install(order, context.commandId, (percent, line) => context.progress(percent, line)),
    },
  } satisfies Feature;
}
