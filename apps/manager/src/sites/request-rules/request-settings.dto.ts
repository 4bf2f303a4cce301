import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, Matches } from 'class-validator';
import { INDEX_ORDERS, NO_FALLBACK, SITE_PAGE_PATTERN } from '#libs/contracts';
import { IsLine, Nullable, Optional } from '../../platform/http/bodies/text.js';

const describePage = (example: string): string =>
  `the path of an .html or .php file in the document root, such as ${example}, of letters, digits and . _ -`;

const IsPage = (example: string): PropertyDecorator =>
  applyDecorators(
    ApiPropertyOptional({ type: 'string', nullable: true, example }),
    Nullable(),
    Matches(SITE_PAGE_PATTERN, { message: `must be ${describePage(example)}` }),
  );

/** How a site answers requests, with and without Apache. An omitted setting stays as it is, and null removes it. */
export class SiteRequestSettings {
  /** One of the site's domains, with or without `www.`. Visitors of all its other names are redirected there. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: 'www.shop.example' })
  @Nullable()
  @IsLine(300)
  canonicalHost?: string | null;

  /** Whether `index.php` or `index.html` answers for a directory that has both. New sites have `php-first`. */
  @ApiPropertyOptional({ enum: INDEX_ORDERS, enumName: 'IndexOrder' })
  @Optional()
  @IsIn(INDEX_ORDERS)
  indexOrder?: (typeof INDEX_ORDERS)[number];

  /**
   * The page that answers for paths without a file, as a single-page application needs it. With `none`, these paths get
   * 404. With null, they go to `index.php`, unless the site uses Apache.
   */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '/index.html' })
  @Nullable()
  @Matches(new RegExp(`^${NO_FALLBACK}$|${SITE_PAGE_PATTERN.source}`), {
    message: `must be ${NO_FALLBACK}, or ${describePage('/index.html')}`,
  })
  fallbackPage?: string | null;

  /** The page for status 403. */
  @IsPage('/403.html')
  forbiddenPage?: string | null;

  /** The page for status 404. An application that answers with 404 keeps its own page. */
  @IsPage('/404.html')
  notFoundPage?: string | null;

  /** The page for when PHP or Apache does not answer. */
  @IsPage('/500.html')
  serverErrorPage?: string | null;
}
