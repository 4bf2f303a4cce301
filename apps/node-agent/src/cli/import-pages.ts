import { resolve } from 'node:path';
import type { AgentConfig } from '#libs/config';
import { type ServedSite, ZIP_ENCODINGS, type ZipEncoding, zipEncoding } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { SITES_FOLDER } from '#libs/sites';
import { DocumentStore } from '../machine-state/document.store.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { importSite } from '../site-imports/files/import-site.js';
import { withTrustedSource } from './trusted-source.js';

interface Asked {
  /** The positional arguments: the name of the site and the path of the source. */
  readonly words: readonly string[];
  readonly from: string | undefined;
  readonly encoding?: string | undefined;
}

/**
 * Imports files from this node's disk into a site that it serves. The other nodes see them through the shared store.
 */
export async function importPages(
  config: AgentConfig,
  clock: Clock,
  log: Log,
  { words, from, encoding: encodingName }: Asked,
): Promise<string> {
  const [name, source] = words;
  if (name === undefined || source === undefined) {
    throw new DomainError('invalid-input', 'Specify the site and the source to import from.', {
      hint: 'For example: directorate-agent import shop.example /root/backup.tar.gz',
    });
  }
  const encoding = parseEncoding(encodingName);
  const documents = new DocumentStore(new StateDirectory(config.stateDir), log);
  await documents.load();
  const served = documents.current()?.sections?.sites?.served ?? [];
  const site = siteOf(name, served);
  const {
    entries,
    from: found,
    former,
    leftOut,
    warnings,
  } = await withTrustedSource(resolve(source), new Set(served.map(({ uid }) => uid)), (trusted) =>
    importSite({ site, source: trusted, from, encoding, www: SITES_FOLDER, now: clock.now() }),
  ).catch(adviseEncoding);
  const files = `${entries} ${entries === 1 ? 'file' : 'files'}`;
  const besides =
    leftOut.length === 0
      ? ''
      : `Left out: ${leftOut
          .map(({ path }) => path)
          .slice(0, 20)
          .join(', ')}.\n`;
  return `Imported ${files} from ${found === '' ? source : found} into ${name}, on every node.\n${besides}${warnings.map((line) => `${line}\n`).join('')}The previous files are in ${former}. Remove them once you have checked the site.\n`;
}

function parseEncoding(name: string | undefined): ZipEncoding | undefined {
  const parsed = zipEncoding.optional().safeParse(name);
  if (parsed.success) return parsed.data;
  throw new DomainError('invalid-input', `--encoding must be one of ${ZIP_ENCODINGS.join(', ')}.`);
}

function adviseEncoding(error: unknown): never {
  if (!(error instanceof DomainError) || error.code !== 'encoding-required') throw error;
  throw new DomainError(error.code, error.message, {
    hint: 'Name the encoding of the computer that made the archive, such as --encoding cp850 for Windows in Western Europe.',
  });
}

function siteOf(name: string, served: readonly ServedSite[]): ServedSite {
  const site = served.find(({ user, domains }) => user === name || domains.includes(name.toLowerCase()));
  if (site === undefined) {
    throw new DomainError('not-found', `This node does not serve a site ${name}.`, {
      hint: 'Create the site first: directorate sites add. Then import its files on a node with the role app-server.',
    });
  }
  if (site.state === 'active') return site;
  throw new DomainError('conflict', `The site ${name} is ${site.state}, so nothing can be imported into it now.`);
}
