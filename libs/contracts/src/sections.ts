import { z } from 'zod';
import { failoverSection } from './failover.js';
import { lookoutSection } from './lookout.js';
import { arbiterSection } from './redundancy/arbiter.js';
import { managerPairSection } from './redundancy/manager-pair.js';
import { partnershipSection } from './redundancy/partnership.js';
import { writerRolesSection } from './redundancy/writer-roles.js';
import { sitesSection } from './sites.js';
import { smsSection } from './sms/sms-configuration.js';
import { keptStore, mountedStore, outsideCopy, siteCopy, storeReplicaSection } from './storage.js';

/**
 * Parts of the machine document that came after version 2 of the messages, by name. An agent reports the names that it knows and is sent
 * no others, so a new part needs no new version: it gets an optional field here and its title below.
 */
export const documentSections = z.object({
  /** Stores that this machine keeps for others. */
  stores: z.array(keptStore).max(64).optional(),
  /** The store that it keeps in turns with another machine. */
  storeReplica: storeReplicaSection.optional(),
  /** Stores that it uses. */
  mounts: z.array(mountedStore).max(64).optional(),
  /** Sites that it serves. */
  sites: sitesSection.optional(),
  /** Sites that it copies to another store. An agent that knows this takes such copies, too, and lets visitors wait while a site is paused. */
  copies: z.array(siteCopy).max(64).optional(),
  /** Sites that it copies to or from a filer outside. */
  outsideCopies: z.array(outsideCopy).max(64).optional(),
  /** What its SMS gateway does. */
  sms: smsSection.optional(),
  /** Virtual IPs that it and other directors carry among themselves; they are not in `addresses`. */
  failover: failoverSection.optional(),
  /** Who votes on writer roles. */
  arbiter: arbiterSection.optional(),
  /** How it gets on with the other voter while there is no witness. An agent that knows this can vote alone. */
  partnership: partnershipSection.optional(),
  /** The manager pair that it is in, or is left of. */
  managerPair: managerPairSection.optional(),
  /** What it may do while no other machine does. */
  writerRoles: writerRolesSection.optional(),
  /** Whom it tells when no manager serves. */
  lookout: lookoutSection.optional(),
});
export type DocumentSections = z.infer<typeof documentSections>;

/** What an admin calls each section: "firewall rules". */
export const SECTION_TITLES: Readonly<Record<string, string>> = {
  stores: 'stores that it keeps',
  storeReplica: 'replicated store',
  mounts: 'shared storage',
  sites: 'sites',
  copies: 'moves of sites',
  outsideCopies: 'moves of sites to and from filers outside',
  sms: 'SMS gateway',
  failover: 'automatic takeover between directors',
  arbiter: 'voting on writer roles',
  partnership: 'voting without a witness',
  managerPair: 'manager pair',
  writerRoles: 'writer roles',
  lookout: 'alarms while no manager serves',
};

/** The sections that a program of this release knows. */
export const KNOWN_SECTIONS: readonly string[] = Object.keys(documentSections.shape);
