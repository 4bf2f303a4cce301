import { z } from 'zod';
import {
  accountBackup,
  accountDiscard,
  accountFilesOrder,
  accountPartOrder,
  accountPublication,
  accountServer,
  accountSiteQuestion,
} from './account-import.js';
import { backupStatusQuestion, verificationRequest } from './backup-verification.js';
import { credentialChange, destinationTest } from './backup-destination.js';
import { PACKAGE_SETS } from './package-sets.js';
import { backupBrowsing, siteBackup, siteParts, siteRestore } from './backups.js';
import { restoreStep } from './restore-steps.js';
import { checkTrial } from './check-trial.js';
import { cpanelImport, cpanelQuestion } from './cpanel.js';
import { databaseDump, databaseImport, importGuard, siteDumpTransfer } from './databases.js';
import { networkOrder } from './network-settings.js';
import { nfsExportRequest } from './nfs-export.js';
import { machineState } from './machine-state.js';
import { cpanelMailImport, cpanelMailQuestion, mailQueueChange, mailSearch, mailTest } from './mail.js';
import { imapFetch, loginBlockLifting, mailboxErasure, mailboxUsageQuestion } from './mailboxes.js';
import { listEdits } from './shared-lists.js';
import { htaccessQuestion } from './htaccess.js';
import { importQuestion, siteImport } from './site-import.js';
import { packageRepository } from './packages.js';
import { device, id, instant, ip, line, name, port, virtualServiceKey } from './values.js';
import { wordpressInstallation } from './wordpress.js';
import { firewallAddress, firewallQuestion } from './firewall.js';

/** Where the manager can be reached, preferred address first. Both TCP ports use TLS under the cluster's CA. */
export const managerEndpoints = z.strictObject({
  addresses: z.array(ip).min(1).max(16),
  /** For a joining host, the manager's own addresses, if `addresses` are in the overlay. */
  directAddresses: z.array(ip).max(16).optional(),
  redisPort: port.min(1),
  apiPort: port.min(1),
  /** Increases with each change. An agent rejects a lower number than it has seen. */
  sequence: z.int().min(1),
});
export type ManagerEndpoints = z.infer<typeof managerEndpoints>;

/** What an agent may be able to do to its host. */
export type NodeAbility = 'reboot' | 'upgrade';

/** The version of a release of Directorate, such as `0.3.1`. */
export const RELEASE_VERSION = /^\d{1,4}\.\d{1,4}\.\d{1,4}$/;

/**
 * The complete list of commands that an agent executes. No free text is ever passed to a program. To settle a command
 * means to find out what it has done, and to clean up.
 */
export const commandPayloads = {
  /**
   * Use this document as the node's desired state. Repeatable. A list that is named in `edits` contains only its new
   * entries.
   */
  'machine-state.apply': z.strictObject({ state: machineState, edits: listEdits.optional() }),
  /** Start, stop or restart a service from the node's own catalogue. Never repeated after an interruption. */
  'service.control': z.strictObject({ service: name, action: z.enum(['start', 'stop', 'restart']) }),
  /** Collect versions, tables, addresses and last plans. Repeatable. */
  'diagnosis.collect': z.strictObject({}),
  /** The manager has new endpoints. Repeatable. */
  'manager.moved': z.strictObject({ endpoints: managerEndpoints }),
  /** Reset the counters of one virtual service, or of all if null. Never repeated after an interruption. */
  'ipvs.zero': z.strictObject({ service: virtualServiceKey.nullable() }),
  /** List entries of the kernel's connection table. A null filter matches everything. Repeatable. */
  'ipvs.connections': z.strictObject({
    service: virtualServiceKey.nullable(),
    clientAddress: ip.nullable(),
    realServerAddress: ip.nullable(),
    limit: z.int().min(1).max(1000),
  }),
  /** Run one or all checks of a real or sorry server now, and return the transcripts. Repeatable. */
  'health.probe': z.strictObject({ virtualServiceId: id, realServerId: id, check: name.nullable() }),
  /** Probe servers once with checks that are not configured yet, and return the transcripts. Repeatable. */
  'health.trial': checkTrial,
  /** Find out whether another host on the segment has these addresses. Repeatable. */
  'addresses.ask': z.strictObject({ addresses: z.array(ip).min(1).max(256) }),
  /**
   * Switch the shared virtual IPs over to another director. Never repeated after an interruption. Needs the `failover`
   * section.
   */
  'director.hand-over': z.strictObject({}),
  /**
   * Change the node's addresses or bonds until a deadline. Never repeated after an interruption. The commands
   * `network.*` are known to agents that report `networkSettings`.
   */
  'network.change': networkOrder,
  /** Keep the pending network change. Never repeated after an interruption. */
  'network.confirm': z.strictObject({}),
  /** Roll the pending network change back now. Never repeated after an interruption. */
  'network.undo': z.strictObject({}),
  /** Compare the node's listeners, and its ufw or firewalld, with a plan. Repeatable. */
  'firewall.examine': firewallQuestion,
  /** Let a joining host reach the TLS ports for a few minutes. Repeatable. */
  'firewall.admit': z.object({ addresses: z.array(firewallAddress).max(64) }),
  /** Report whether the node could join a manager pair. Repeatable. Needs the `managerPair` section. */
  'manager-pair.examine': z.strictObject({}),
  /** Query the other voter's fence device for its power state. Repeatable. Needs the `partnership` section. */
  'fence.test': z.strictObject({}),
  /** Fetch a copy of an identity's directories now. Repeatable. Needs the `identityData` section. */
  'identity-data.sync': z.strictObject({ roleId: id }),
  /** Allow this node to take an identity over with the data that it has. Never repeated after an interruption. */
  'identity-data.accept': z.strictObject({ roleId: id }),
  /**
   * An admin confirms that the other voters are off. The confirmation is valid until the time in `until`. Never
   * repeated after an interruption.
   */
  'arbiter.vote-alone': z.strictObject({ until: instant }),
  /** Examine an export of an external NFS server before mounting it. Repeatable. */
  'filer.examine': nfsExportRequest,
  /** List the sources in the node's import directory, and what would be imported from one. Repeatable. */
  'import.examine': importQuestion,
  /** List the lines of a site's `.htaccess` files that are not applied. Repeatable. */
  'htaccess.examine': htaccessQuestion,
  /**
   * Import pages from the node's import directory into a site whose files this node has. Settled after an
   * interruption.
   */
  'site.import': siteImport,
  /** Install WordPress into a site that this node serves. Settled after an interruption. */
  'wordpress.install': wordpressInstallation,
  /** Write a dump of a database into the node's import directory. Repeatable. Needs the `databaseServers` section. */
  'database.dump': databaseDump,
  /** Load a dump from the node's import directory into a database. Settled after an interruption. */
  'database.import': databaseImport,
  /** Write or load a dump in the directory of a site that this node serves. Settled after an interruption. */
  'database.site-dump': siteDumpTransfer,
  /**
   * Keep the contents of a database while an app server loads a dump into it, and put them back if that fails.
   * Settled after an interruption.
   */
  'database.guard-import': importGuard,
  /** Read the databases, their users and the cron jobs from a cPanel backup in the import directory. Repeatable. */
  'cpanel.examine': cpanelQuestion,
  /** Load the dumps of a cPanel backup into the databases of the same names. Settled after an interruption. */
  'cpanel.import': cpanelImport,
  /**
   * Unpack the backup of a whole account in the import directory, and describe the account. The commands `account.*`
   * are repeatable, except `account.publish`, which is settled after an interruption.
   */
  'account.unpack': accountBackup,
  /** Copy an account from a running server by SSH, and describe it. */
  'account.fetch': accountServer,
  /** Read the password hashes, cron jobs, zones and certificate for one site of an account. */
  'account.read-site': accountSiteQuestion,
  /** Copy one part of an account from the node that has read it. */
  'account.fetch-part': accountPartOrder,
  /** Copy the files of one site into its directory, beside the pages that it serves. */
  'account.copy-files': accountFilesOrder,
  /** Replace the pages of a site with the copied files. */
  'account.publish': accountPublication,
  /** Delete what this node has kept of an import. */
  'account.discard': accountDiscard,
  /** List the messages in the mail queue. Repeatable. */
  'mail.list-queue': z.strictObject({}),
  /** Retry or delete messages in the mail queue. Repeatable. */
  'mail.change-queue': mailQueueChange,
  /** Search this node's mail log. Repeatable. */
  'mail.trace': mailSearch,
  /** Send a message as a domain's site to the domain's hidden test mailbox, and wait for it. Repeatable. */
  'mail.test': mailTest,
  /** Read the mailboxes and forwarders from a cPanel backup in the import directory. Repeatable. */
  'mail.examine-cpanel': cpanelMailQuestion,
  /** Add the messages of a cPanel backup to the mailboxes of the same addresses. Repeatable. */
  'mail.import-cpanel': cpanelMailImport,
  /** Add the messages on another IMAP server to mailboxes. Repeatable. */
  'mail.fetch-imap': imapFetch,
  /** List the client addresses that are blocked after wrong passwords. Repeatable. */
  'mail.list-blocks': z.strictObject({}),
  /** Let a blocked client address log in again. Repeatable. */
  'mail.lift-block': loginBlockLifting,
  /** Measure the mailboxes of a site. Repeatable. */
  'mail.measure-mailboxes': mailboxUsageQuestion,
  /** Delete the messages that a deleted mailbox has left. Repeatable. */
  'mail.erase-mailbox': mailboxErasure,
  /** Write to a backup destination, read the data back and delete it. Repeatable. Needs the section `backupDestination`. */
  'backup.test': destinationTest,
  /** Add or remove credentials at a backup destination. Repeatable. Needs message version 5. */
  'backup.change-credentials': credentialChange,
  /** Back up the node's stores and database services now. Repeatable. Needs the section `backupDestination`. */
  'backup.run': z.strictObject({ requestedAt: instant, subjects: z.array(z.object({ id, name: line(63) })).max(128) }),
  /** List the backups of a site's files and databases. Repeatable. */
  'backup.list': siteParts,
  /** List one directory in a backup of a site's files. Repeatable. */
  'backup.browse': backupBrowsing,
  /** Back up a site's files and databases now. Repeatable. */
  'backup.create': siteBackup,
  /** Replace a site's pages and databases with those of a backup. Never repeated after an interruption. */
  'backup.restore': siteRestore,
  /** One step of a restore. Repeatable. Needs message version 5. */
  'backup.restore-step': restoreStep,
  /** Read repositories back, repair them, and restore sites into a scratch place. Never repeated after an interruption. */
  'backup.verify': verificationRequest,
  /** Report when each site's files or databases were last backed up and verified. Repeatable. */
  'backup.status': backupStatusQuestion,
  /** Install the renewed certificate that the node requested in its reports, and the current CA. Repeatable. */
  'certificate.install': z.strictObject({ certificatePem: z.string().max(16_384), caPem: z.string().max(16_384) }),
  /**
   * Reboot, unless the node has booted since `bootId` or the time in `until` has passed. Repeatable. Needs the ability
   * `reboot`.
   */
  'node.reboot': z.strictObject({ bootId: line(64), until: instant }),
  /**
   * Upgrade the installed Directorate packages to `version`, or to the newest one if it is null. apt starts at most once
   * for each `attemptId`, and not after `until`. Repeatable. Needs the ability `upgrade`.
   */
  'node.upgrade': z.strictObject({
    attemptId: id,
    version: z.string().regex(RELEASE_VERSION).nullable(),
    until: instant,
    /** Replaces the node's apt sources. Only for an agent that reports `installedPackages`. */
    repository: packageRepository.optional(),
  }),
  /** Install what the node lacks of `sets`, and those `packages` that it reports as missing. Repeatable. Needs the ability `upgrade`. */
  'packages.install': z.strictObject({
    packages: z.array(line(60)).max(200),
    sets: z.array(z.enum(PACKAGE_SETS)).max(PACKAGE_SETS.length).optional(),
  }),
  /** Undo everything that the cluster changed on the node, and forget the cluster. Repeatable. */
  'node.leave': z.strictObject({}),
} as const;

export type CommandType = keyof typeof commandPayloads;
export const COMMAND_TYPES = Object.keys(commandPayloads) as [CommandType, ...CommandType[]];
export type CommandPayload<T extends CommandType> = z.infer<(typeof commandPayloads)[T]>;

/** The results of these commands contain password hashes, mail addresses or names or lines of a site's files. All are repeatable. */
const WITH_SECRET_RESULT: ReadonlySet<string> = new Set<CommandType>([
  'backup.browse',
  'htaccess.examine',
  'cpanel.examine',
  'account.read-site',
  'mail.examine-cpanel',
  'mail.list-blocks',
  'mail.measure-mailboxes',
  'mail.list-queue',
  'mail.trace',
  'mail.test',
]);
export const hasSecretResult = (type: CommandType | null): boolean => type !== null && WITH_SECRET_RESULT.has(type);

/** The content of a job in the node's command queue. */
export const commandEnvelope = z.strictObject({
  protocol: z.literal(1),
  commandId: id,
  machineId: id,
  /**
   * The manager's epoch, which serves as a fencing token. An agent refuses a command whose epoch is lower than the
   * highest it has seen.
   */
  epoch: z.int().min(1),
  issuedAt: instant,
  type: z.enum(COMMAND_TYPES),
  payload: z.unknown(),
});
export type CommandEnvelope = z.infer<typeof commandEnvelope>;

/**
 * How a command ended. `interrupted` means that the agent died during a non-repeatable command, so its effect is
 * unknown.
 */
export const commandOutcome = z.strictObject({
  commandId: id,
  outcome: z.enum(['succeeded', 'failed', 'refused', 'interrupted']),
  /** True if the agent had already run this command and only repeats its result. */
  repeated: z.boolean(),
  error: z.strictObject({ code: line(64), message: line(2000) }).nullable(),
  /** At most 256 KiB as JSON. */
  result: z.unknown(),
  startedAt: instant,
  finishedAt: instant,
});
export type CommandOutcome = z.infer<typeof commandOutcome>;

/** The result of a failed command that the owner of a site can start. It is not in `error`, which accepts no new field. */
export const ownerFailure = z.object({ forOwner: line(2000) });

/** Result of `ipvs.connections`. */
export const connectionsResult = z.strictObject({
  connections: z
    .array(
      z.strictObject({
        /** `tcp`, `udp`, `sctp`, or `ip` for a persistence template. */
        protocol: line(10),
        clientAddress: ip,
        /** 0 in a template. */
        clientPort: port,
        virtualAddress: ip,
        virtualPort: port,
        realServerAddress: ip,
        realServerPort: port,
        /** As the kernel names it, such as `ESTABLISHED`. */
        state: line(20),
        expiresSeconds: z.int(),
      }),
    )
    .max(1000),
  /** True if more connections matched than the limit allowed. */
  isTruncated: z.boolean(),
});
export type ConnectionsResult = z.infer<typeof connectionsResult>;

/** Result of `health.probe`: each check that was run. */
export const probeCommandResult = z.strictObject({
  probes: z
    .array(
      z.strictObject({
        check: name,
        kind: line(20),
        /** The probed endpoint, such as `10.0.0.2 port 80`, or a virtual IP with the mark of the path. */
        target: line(200),
        ok: z.boolean(),
        reason: line(500),
        latencyMs: z.number(),
        /** A printable transcript of at most 4 KiB. Null if there is nothing to show. */
        raw: z.string().max(8192).nullable(),
      }),
    )
    .max(8),
});
export type ProbeCommandResult = z.infer<typeof probeCommandResult>;

/**
 * The result of `addresses.ask`. `holder` is the MAC of the other host that has the address, or null if none answered.
 */
export const addressesResult = z.object({
  answers: z.array(z.object({ address: ip, device, holder: line(32).nullable() })).max(256),
});
export type AddressesResult = z.infer<typeof addressesResult>;

/** Names in Redis. All keys of a node start with its prefix, and its ACL user can access no others. */
export const COMMAND_QUEUE = 'commands';
export const redisPrefix = (machineId: string): string => `directorate:m:${machineId}`;
/** BullMQ job name for every command; the type is inside the envelope. */
export const COMMAND_JOB = 'command';

/** The Redis key in which the manager answers a node's `firewallPlanRequest`. */
export const firewallPlanKey = (machineId: string, requestId: string): string =>
  `${redisPrefix(machineId)}:firewall:${requestId}`;

/** The part of the result of `machine-state.apply` that says what is not in force yet. */
export const applyResult = z.object({ pending: z.array(z.string().max(500)).max(20) });

/** The part of the result of `machine-state.apply` that names all of the node's failures, whatever has caused them. */
export const applyFailures = z.object({
  failures: z.array(z.object({ subject: z.string(), isPending: z.boolean().optional() })),
  /** The subject of the failure that made this command fail. */
  failedSubject: z.string().optional(),
});

/** The result of `database.guard-import`. An agent of release 0.4 sends none. */
export const guardVerdict = z.object({ isImported: z.boolean() });
