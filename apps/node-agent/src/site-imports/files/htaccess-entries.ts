import { NameBudget } from './name-budget.js';
import type { Entry } from './source-files.js';

const NAME = '.htaccess';

/** Remembers the `.htaccess` files of a source while its entries are read one by one. */
export class HtaccessEntries {
  private readonly entries: Entry[] = [];
  private readonly budget = new NameBudget('.htaccess files');

  see(entry: Entry): void {
    if (entry.path !== NAME && !entry.path.endsWith(`/${NAME}`)) return;
    this.budget.spend(entry.path);
    this.entries.push(entry);
  }

  /** Lists the files in the directories above this one, in the order of the source. */
  listAbove(directory: string): Entry[] {
    return directory === '' ? [] : this.entries.filter(({ path }) => directory.startsWith(path.slice(0, -NAME.length)));
  }
}
