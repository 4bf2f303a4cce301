import { z } from 'zod';
import { siteImport } from './site-import.js';

const text = z.string().min(1).max(2000);

/** Requests the installation of WordPress from the node's import directory into a site that the node serves. */
export const wordpressInstallation = siteImport.pick({ site: true, store: true, source: true }).extend({
  /** The address of the site, without a slash at the end. */
  url: text,
  title: text,
  database: text,
  databaseUser: text,
  databasePassword: text,
  adminName: text,
  adminEmail: text,
  adminPassword: text,
});

export type WordpressInstallation = z.infer<typeof wordpressInstallation>;
