import { DomainError } from '#libs/errors';
import { DumpRewriter } from './dump-rewriter.js';

const FIRST_LINE = /^-- Final view structure for view (.{1,200})/;
const LAST_LINE = /^\/\*!50001 SET collation_connection += @saved_col_connection \*\/;\s*$/;
const VIEWS_MAX_MEGABYTES = 64;

export interface DeferredView {
  /** In quotes, as the dump has it. */
  readonly name: string;
  /** The statements that replace the view's placeholder, in Latin-1 like all lines of a rewriter. */
  sql: string;
}

/** Takes the views out of a dump of mariadb-dump, so that each can be created on its own when all tables exist. */
export class ViewDeferringRewriter extends DumpRewriter {
  readonly views: DeferredView[] = [];
  private current: DeferredView | null = null;
  private length = 0;

  override async rewrite(text: string): Promise<string> {
    const line = await super.rewrite(text);
    const [, name] = FIRST_LINE.exec(line) ?? [];
    if (name !== undefined) {
      this.current = { name: Buffer.from(name.trim(), 'latin1').toString(), sql: '' };
      this.views.push(this.current);
    }
    if (this.current === null) return line;
    this.current.sql += `${line}\n`;
    this.length += line.length + 1;
    if (this.length > VIEWS_MAX_MEGABYTES * 2 ** 20)
      throw new DomainError('invalid-input', `The dump has more than ${VIEWS_MAX_MEGABYTES} MiB of views.`);
    if (LAST_LINE.test(line)) this.current = null;
    return '';
  }
}
