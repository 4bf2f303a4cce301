import { z } from 'zod';
import { id, ip, line } from './values.js';

/** The Debian packages of a release. */
export const PACKAGE_NAMES = [
  'directorate-runtime',
  'directorate-cli',
  'directorate-manager',
  'directorate-agent',
] as const;
export type PackageName = (typeof PACKAGE_NAMES)[number];

/** The size limit of a package that is uploaded to the manager. */
export const PACKAGE_MAX_BYTES = 256 * 2 ** 20;

/** The most packages that an upgrade accepts. A release has seven for both architectures. */
export const MOST_PACKAGES = 8;

/** The path below which managers serve their apt repositories. */
export const REPOSITORY_PATH = '/apt';

export const installedPackage = z.object({
  name: line(60),
  version: line(100),
  architecture: line(40),
  /** Whether the admin has stopped its upgrades with `apt-mark hold`. */
  isHeld: z.boolean().optional(),
});
export type InstalledPackage = z.infer<typeof installedPackage>;

/** A signed apt repository that the managers serve. */
export const packageRepository = z.object({
  id,
  /** The OpenPGP key that has signed the repository, in ASCII armor. */
  publicKey: z.string().max(4096),
  /** The addresses of the managers of a pair, which serve the repository while the quorum IP is moving. */
  spareAddresses: z.array(ip).max(16),
});
export type PackageRepository = z.infer<typeof packageRepository>;
