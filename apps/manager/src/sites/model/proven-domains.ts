/** The SQL condition that the domain in this row of `site_domain` is proven. */
export const isProvenRow = (alias: string): string =>
  `NOT EXISTS (SELECT FROM site holder WHERE holder.id = ${alias}.site_id AND holder.unproven_domains ? ${alias}.domain)`;
