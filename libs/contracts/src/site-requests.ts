import { z } from 'zod';

export const REDIRECTS_PER_SITE = 200;
/** nginx looks a path up once for each depth that a rule has, so this bounds the work for a request. */
export const RULE_DEPTH_MAX = 8;
/** A path and the name of a site must fit into one bucket of nginx's hash tables. */
export const RULE_PATH_BYTES = 200;
export const REDIRECT_TARGET_LENGTH = 1000;
export const REDIRECT_STATUSES = [301, 302, 303, 307, 308] as const;
export const INDEX_ORDERS = ['php-first', 'html-first'] as const;
/** As the fallback, this sends no missing path to a page. */
export const NO_FALLBACK = 'none';

/** A page or script of a site. It needs no quoting in a URL or a configuration file, and is not hidden. */
export const SITE_PAGE_PATTERN = /^(?=.{6,200}$)(?:\/\w[\w.-]*)+\.(?:html?|php)$/;
export const LOGIN_NAME_PATTERN = /^\w[\w.@+-]{0,63}$/;

/** A decoded path without a slash at its end. The empty path is the whole site. */
const rulePath = z
  .string()
  .max(RULE_PATH_BYTES)
  .regex(/^(?:\/[^/\p{Cc}]+)*$/u);
const sitePage = z.string().regex(SITE_PAGE_PATTERN);

export const servedRedirect = z.object({
  path: rulePath,
  isPrefix: z.boolean(),
  /** A percent-encoded URL, or a path on the same site. */
  target: z
    .string()
    .max(REDIRECT_TARGET_LENGTH)
    .regex(/^(?:https?:\/)?\/[\w!#%&()*+,./:;=?@[\]~-]*$/),
  status: z.literal(REDIRECT_STATUSES),
  /** Whether the rest of the path below a prefix is appended to the target. */
  keepsPath: z.boolean(),
  keepsQuery: z.boolean(),
});

/** One login of a directory. A directory can have several. */
export const servedProtectedDirectory = z.object({
  path: rulePath,
  user: z.string().regex(LOGIN_NAME_PATTERN),
  passwordHash: z.string().max(1000),
});

/** How a site answers requests. */
export const requestSettings = z
  .object({
    canonicalHost: z.string().regex(/^[\w.-]{3,253}$/),
    indexOrder: z.enum(INDEX_ORDERS),
    fallbackPage: sitePage.or(z.literal(NO_FALLBACK)),
    forbiddenPage: sitePage,
    notFoundPage: sitePage,
    serverErrorPage: sitePage,
  })
  .partial();

export type ServedRedirect = z.infer<typeof servedRedirect>;
export type ServedProtectedDirectory = z.infer<typeof servedProtectedDirectory>;
export type RequestSettings = z.infer<typeof requestSettings>;
