import { ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsInt, Matches, Max, MaxLength, Min } from 'class-validator';
import { IsLine, Optional } from '../bodies/text.js';

const TAG_LIST = /^[a-zA-Z0-9._:=/-]+(,[a-zA-Z0-9._:=/-]+)*$/;
const tagList = { message: 'must be a comma-separated list of tags' };

export const PAGE_ITEMS_MAX = 500;

/** The pagination parameters of a list. */
export class PageQuery {
  /** The maximum number of items to return, up to 500. */
  @ApiPropertyOptional({ default: 50, minimum: 1, maximum: PAGE_ITEMS_MAX, type: 'integer' })
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(PAGE_ITEMS_MAX)
  limit = 50;

  /** Where the page starts: `page.next` or `page.prev` from the same list with the same sort order. */
  @Optional()
  @MaxLength(2000)
  @Matches(/^[A-Za-z0-9_-]+$/, { message: 'must be a cursor returned by a list request' })
  cursor?: string;
}

/** The parameters of every list of named objects. */
export class ListQuery extends PageQuery {
  /** `<attribute>:asc` or `<attribute>:desc`. */
  @Optional()
  @Matches(/^[a-zA-Z]{1,40}(:(asc|desc))?$/, { message: 'must be an attribute, then `:asc` or `:desc`' })
  sort?: string;

  /** Objects whose name contains this text. */
  @Optional()
  @IsLine(100)
  q?: string;

  /** Objects that have all of these tags. */
  @Optional()
  @MaxLength(1000)
  @Matches(TAG_LIST, tagList)
  tags?: string;

  /** Objects that have at least one of these tags. */
  @Optional()
  @MaxLength(1000)
  @Matches(TAG_LIST, tagList)
  'tags-any'?: string;

  /** Objects that have none of these tags. */
  @Optional()
  @MaxLength(1000)
  @Matches(TAG_LIST, tagList)
  'not-tags'?: string;
}

/** The cursors of the next and previous pages; null at either end of the list. */
export class PageLinks {
  /** Send it as `cursor=` to get the next page. */
  next!: string | null;

  /** Send it as `cursor=` to get the previous page. */
  prev!: string | null;
}
