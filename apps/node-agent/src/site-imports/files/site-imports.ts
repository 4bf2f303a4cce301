import type {
  DocumentSections,
  ImportAnswer,
  ImportQuestion,
  ImportResult,
  SiteImport as WantedImport,
} from '#libs/contracts';
import { DomainError, type ErrorCode } from '#libs/errors';
import { SITES_FOLDER } from '#libs/sites';
import { keptAt } from '#libs/storage';
import type { Clock } from '../../shared/clock.js';
import { CommandInterrupted, CommandRefused } from '../../shared/command-errors.js';
import { oneLine } from '../../shared/one-line.js';
import { asSiteUser, canReadHome } from '../../shared/site-user.js';
import { until } from '../../shared/until.js';
import type { LeftOut } from './contents.js';
import { findFormerPaths } from './former-paths.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { importSite, settleImport } from './import-site.js';
import { type ImportSource, readSource, type SourceQuestion } from './import-source.js';

export interface SiteImportsOptions {
  readonly folder: ImportDirectory;
  readonly sections: () => DocumentSections | undefined;
  readonly clock: Clock;
  /** Returns the mount point of a store that this node hosts. */
  readonly keptAt?: (store: string) => string;
  /** How long a source is inspected before the waiting user gets an error that it is too large to preview. */
  readonly patienceMs?: number;
}

interface SitePlace {
  /** The directory that contains the site's own. */
  readonly www: string;
  readonly uid: number;
}

const SHOWN = 50;
const PATIENCE_MS = 45_000;
/** After a power cut, a store is checked and mounted first. */
const STORE_SECONDS = 600;
/** The manager treats these errors differently from other refusals. */
const KEPT_CODES: ReadonlySet<ErrorCode> = new Set(['encoding-required', 'command-timeout']);

/**
 * Runs the imports that the manager requests, from the import directory into sites whose files this node can access.
 */
export class SiteImports {
  constructor(private readonly options: SiteImportsOptions) {}

  async examine({ domains, source, from, encoding }: ImportQuestion): Promise<ImportAnswer> {
    return explaining(async () => {
      const { folder } = this.options;
      const sources = await folder.list();
      const told = { folder: folder.path, sources };
      if (source === null) return { ...told, plan: null };
      const question = { domains, from: from ?? undefined, encoding };
      const { contents, choices, pages } = await this.inspect(await folder.pathOf(source), source, question);
      const chosen = pages?.from;
      // The path of the whole source is an empty string, which cannot be picked from a list, so it is offered as a dot.
      const shown = choices
        .slice(0, SHOWN)
        .map((path) => oneLine(choices.length > 1 && path === '' ? '.' : path, 1000));
      if (chosen === undefined)
        return { ...told, plan: { from: null, choices: shown, files: 0, bytes: 0, leftOut: [] } };
      const { files, bytes } = contents.within(chosen);
      const leftOut = listed(contents.besides(chosen));
      return { ...told, plan: { from: oneLine(chosen, 1000), choices: shown, files, bytes, leftOut } };
    });
  }

  async make(
    wanted: WantedImport,
    onProgress: (percent: number, line: string) => void,
    commandId?: string,
  ): Promise<ImportResult> {
    return explaining(async () => {
      const { folder, clock } = this.options;
      const { www, uid } = this.placeOf(wanted);
      const source = await folder.pathOf(wanted.source);
      onProgress(1, `Reading ${wanted.source}`);
      let told = 0;
      const onEntry = (done: number, files: number): void => {
        const percent = Math.min(95, Math.floor((done / Math.max(files, 1)) * 19) * 5);
        if (percent <= told) return;
        told = percent;
        onProgress(percent, `Imported ${done} of about ${files} files`);
      };
      const { entries, from, former, leftOut, warnings } = await importSite({
        site: { user: wanted.site, uid, domains: wanted.domains },
        source,
        from: wanted.from ?? undefined,
        encoding: wanted.encoding,
        www,
        now: clock.now(),
        roomBytes: wanted.roomBytes,
        commandId,
        onEntry,
        prepare: async (directory) => {
          const names = (await findFormerPaths(asSiteUser(uid), directory)).join(', ');
          if (names !== '') onProgress(99, oneLine(`Check the absolute paths in these files and links: ${names}`, 500));
        },
      });
      const besides = listed(leftOut);
      if (besides.length > 0) onProgress(99, `left out: ${besides.map(({ path }) => path).join(', ')}`);
      for (const warning of warnings) onProgress(99, warning);
      return {
        entries,
        from: oneLine(from, 1000),
        leftOut: besides,
        warnings: [...warnings],
        former: former.slice(`${www}/${wanted.site}/`.length),
      };
    });
  }

  /** Says what has become of an import during which the agent was stopped. It is not run again, as the site has gone on. */
  async settle(wanted: WantedImport, commandId: string): Promise<ImportResult> {
    const { www, uid } = await this.waitUntilReadable(wanted);
    const former = await settleImport(
      { site: { user: wanted.site, uid }, www, now: this.options.clock.now() },
      commandId,
    );
    if (former === null)
      throw new CommandInterrupted(
        'import',
        'Nothing was imported, and the site has its previous pages. Start the import again.',
      );
    const warnings = ['The server was restarted just after the import had succeeded, so the details are lost.'];
    return { entries: 0, from: wanted.from ?? '', leftOut: [], warnings, former };
  }

  /** Waits for the directory of a site after the start of this node. */
  async waitUntilReadable(wanted: Pick<WantedImport, 'site' | 'store'>): Promise<SitePlace> {
    const find = async (): Promise<SitePlace | null> => {
      const place = this.findSiteDirectory(wanted);
      return place !== null && (await canReadHome(place.uid, `${place.www}/${wanted.site}`)) ? place : null;
    };
    await until(async () => (await find()) !== null, STORE_SECONDS, this.options.clock, 1000);
    const place = await find();
    if (place !== null) return place;
    throw new CommandInterrupted(
      'import',
      "It can no longer read the site's files. The site has either all of the new pages or its previous ones.",
    );
  }

  private async inspect(path: string, name: string, question: SourceQuestion): Promise<ImportSource> {
    const { patienceMs = PATIENCE_MS } = this.options;
    const signal = AbortSignal.timeout(patienceMs);
    try {
      return await readSource(path, { ...question, signal });
    } catch (error) {
      if (!signal.aborted) throw error;
      throw new DomainError('command-timeout', `${name} is too large to preview.`, {
        hint: 'You can still import it. The result lists what was left out.',
        cause: error,
      });
    }
  }

  /** Finds the site's files on this node: on a store that it hosts, or else on one that it mounts. */
  findSiteDirectory({ site, store }: Pick<WantedImport, 'site' | 'store'>): SitePlace | null {
    const { stores = [], sites } = this.options.sections() ?? {};
    const kept = stores
      .find(({ name }) => name === store)
      ?.folders.find(({ name, state }) => name === site && state === 'present');
    if (kept !== undefined) return { www: (this.options.keptAt ?? keptAt)(store), uid: kept.uid };
    const served = sites?.served.find(({ user }) => user === site);
    return served === undefined ? null : { www: SITES_FOLDER, uid: served.uid };
  }

  private placeOf(wanted: WantedImport): SitePlace {
    const place = this.findSiteDirectory(wanted);
    if (place !== null) return place;
    throw new DomainError('not-found', `This node does not have the files of ${wanted.site}.`, {
      hint: 'The site may still be being set up. Try again in a moment.',
    });
  }
}

const listed = (leftOut: readonly LeftOut[]): LeftOut[] =>
  leftOut.slice(0, SHOWN).map((one) => ({ ...one, path: oneLine(one.path, 1000) }));

/**
 * Turns an expected error into a refusal that includes its hint, so that the hint reaches the user through the manager.
 */
export async function explaining<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof DomainError)) throw error;
    const hint = error.hint === undefined ? '' : ` ${error.hint}`;
    throw new CommandRefused(KEPT_CODES.has(error.code) ? error.code : 'import-refused', `${error.message}${hint}`);
  }
}
