import type { ServedSite } from '#libs/contracts';
import type { SitePort } from '#libs/host';
import { listProtectedAreas } from '#libs/sites';

/**
 * Writes the logins of each protected directory to a local file. nginx reads it for every request, and refuses the
 * request if the file is missing. So a deleted login stops working even if nginx cannot be reloaded.
 */
export class PasswordFiles {
  /** The content of each file that this agent has written, by its name. */
  private readonly written = new Map<string, string>();

  constructor(
    private readonly port: SitePort,
    private readonly directory: string,
  ) {}

  /** `group` is that of nginx, which alone may read the files. */
  async sync(served: readonly ServedSite[], group: number | undefined): Promise<void> {
    const { port, directory, written } = this;
    const wanted = new Map(served.flatMap(listProtectedAreas).map(({ id, logins }) => [id, logins]));
    const present = await port.entries(directory);
    for (const name of present.keys()) {
      if (wanted.has(name)) continue;
      await port.remove(`${directory}/${name}`);
      written.delete(name);
    }
    if (wanted.size > 0) await port.makeFolder(directory, group);
    for (const [name, logins] of wanted) {
      if (present.has(name) && written.get(name) === logins) continue;
      await port.share(`${directory}/${name}`, logins, group);
      written.set(name, logins);
    }
  }
}
