import { SITES_FOLDER } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { ImportDirectory } from '../../shared/import-directory.js';
import type { SitesPart } from '../sites.part.js';
import { WordpressInstaller } from './wordpress-installer.js';

export function wordpressFeature(
  { config, host, documents, clock }: FeatureContext,
  sites: Pick<SitesPart, 'cgroupFilesOf'>,
) {
  const wordpress = new WordpressInstaller({
    imports: new ImportDirectory(config.importsDir),
    sites: () => documents.current()?.sections?.sites?.served ?? [],
    port: host.sites,
    commands: host.commands,
    cgroupFilesOf: (user) => sites.cgroupFilesOf(user),
    www: SITES_FOLDER,
    clock,
  });
  return {
    commands: {
      'wordpress.install': (order, context) =>
        wordpress.install(order, (percent, line) => context.progress(percent, line)),
    },
  } satisfies Feature;
}
