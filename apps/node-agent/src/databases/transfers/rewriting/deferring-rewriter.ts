import { DomainError } from '#libs/errors';
import { quoteName } from '../../server/sql.js';
import { DumpRewriter } from './dump-rewriter.js';
import type { Piece } from './statement-splitter.js';
import { keepLineBreaks } from './statement.js';

/** A dump saves the session's settings before each definition, and sets them back after it. */
const BLOCK_START = /^(?:-- Final view structure for view |\/\*!50003 SET @saved_cs_client .*\*\/ ?;$)/;
const BLOCK_END = /^\/\*!5000[13] SET collation_connection += @saved_col_connection \*\/ ?;$/;
const DEFERRED_KINDS = new Set(['VIEW', 'TRIGGER', 'EVENT']);
const DEFINITIONS_MAX_MEGABYTES = 64;

export interface DeferredDefinition {
  /** Such as "view `items`". */
  readonly subject: string;
  /** The statements that create it, in Latin-1 like all text of a rewriter. */
  readonly sql: string;
}

/**
 * Takes the views, triggers and events out of a dump of ours or of mariadb-dump, so that each can be created on its own
 * when all tables exist.
 */
export class DeferringRewriter extends DumpRewriter {
  readonly deferred: DeferredDefinition[] = [];
  private block: { subject: string | null; sql: string } | null = null;
  private deferredLength = 0;

  override async rewrite(part: string | null): Promise<string> {
    const text = await super.rewrite(part);
    return part === null ? text + (this.block?.sql ?? '') : text;
  }

  protected override rewritePiece(piece: Piece): string {
    const text = super.rewritePiece(piece);
    if (piece.kind !== 'verbatim' && BLOCK_START.test(piece.text)) this.block ??= { subject: null, sql: '' };
    if (this.block === null) return text;
    this.block.sql += text;
    const { subject, sql } = this.block;
    if (this.deferredLength + sql.length > DEFINITIONS_MAX_MEGABYTES * 2 ** 20) {
      const message = `The dump has more than ${DEFINITIONS_MAX_MEGABYTES} MiB of views, triggers and events.`;
      throw new DomainError('invalid-input', message);
    }
    if (piece.kind !== 'statement' || !BLOCK_END.test(piece.text)) return '';
    this.block = null;
    if (subject === null) return sql;
    this.deferred.push({ subject, sql });
    this.deferredLength += sql.length;
    return keepLineBreaks(sql);
  }

  protected override recordDefinition(kind: string, name: string, user: string): void {
    super.recordDefinition(kind, name, user);
    if (this.block !== null && DEFERRED_KINDS.has(kind))
      this.block.subject = `${kind.toLowerCase()} ${quoteName(name)}`;
  }
}
