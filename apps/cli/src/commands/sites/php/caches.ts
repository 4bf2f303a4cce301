import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { asChange, type ChangeOptions, changeQuery, idempotent, reportChange } from '../../../change.js';
import { forEachOf } from '../../../each.js';
import type { Session, SessionOf } from '../../../session.js';
import { siteOf } from '../lookup/find-site.js';

const COMMANDS = [
  ['purge-cache', 'remove the cached pages of sites from all app servers'],
  ['restart-php', "restart sites' PHP, end their other processes, and purge their caches"],
] as const;

const TOO_MANY_REQUESTS = 429;
const RETRIES_MAX = 2;

/** Adds `sites purge-cache` and `sites restart-php`. */
export function addCaches(noun: Command, sessionOf: SessionOf): void {
  for (const [verb, description] of COMMANDS) {
    asChange(noun.command(`${verb} <site...>`))
      .description(description)
      .action(async (names: string[], options: ChangeOptions, command: Command) => {
        await forEachOf(names, (name) => sendRequest(sessionOf(command), verb, name, options));
      });
  }
}

/** Waits out the manager's limit, because the last purge of a deployment is the one that matters. */
async function sendRequest(
  session: Session,
  verb: (typeof COMMANDS)[number][0],
  name: string,
  options: ChangeOptions,
): Promise<void> {
  const { id } = (await siteOf(session, name)).body;
  for (let retries = 0; ; retries += 1) {
    const params = { path: { id }, header: idempotent(), query: changeQuery(options) };
    const answer = await session.api.POST(`/api/v1/sites/{id}/${verb}`, { params });
    const seconds = Number(answer.response.headers.get('retry-after'));
    if (answer.response.status !== TOO_MANY_REQUESTS || retries === RETRIES_MAX || !(seconds > 0)) {
      await reportChange(session, unwrap(answer).body, options);
      return;
    }
    session.printer.note(`There were too many requests for ${name}. Trying again in ${seconds} s.`);
    await session.sleep(seconds * 1000);
  }
}
