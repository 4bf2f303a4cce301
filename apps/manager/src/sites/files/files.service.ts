import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import {
  describeKeptNames,
  type FileAnswer,
  type FileFacts,
  type FileListing,
  type FileOrder,
  FILES_PATH,
  FILES_PROTOCOL,
  messagesVersionOf,
  ZIP_ENCODINGS_SINCE,
} from '#libs/contracts';
import { DomainError, messageOf, OwnerConflict } from '#libs/errors';
import { NodeCalls } from '../../fleet/certificates/node-calls.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { liftBodyTimeLimit } from '../../platform/http/bodies/streamed-bodies.js';
import { IdempotencyService } from '../../platform/idempotency/idempotency.service.js';
import { AuditService } from '../../records/audit/audit.service.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import { SiteServers } from '../core/site-servers.js';
import { SitesService } from '../core/sites.service.js';
import { FileConnection } from './file-connection.js';

/** A user's access to the directory of a site, or to the import directory of a node. */
export interface FileAccess {
  readonly actor: Actor;
  readonly subject: OperationSubject;
  readonly siteId: string | null;
  /** The nodes to try, in order. */
  readonly machines: readonly Machine[];
}

export type OrderOf<Action> = Extract<FileOrder, { action: Action }>;

export interface Download extends Partial<FileFacts>, Pick<FileAnswer, 'archive'> {
  readonly contents: Readable;
}

const AUDITED_PATHS = 20;
const OUT_OF_REACH = "The site's files cannot be reached at the moment. Try again in a minute.";

/** Has nodes perform the actions of the file manager. Contents pass through the manager, and are never stored in it. */
@Injectable()
export class Files {
  constructor(
    private readonly sites: SitesService,
    private readonly servers: SiteServers,
    private readonly machines: MachineRepository,
    private readonly reports: Reports,
    private readonly calls: NodeCalls,
    private readonly audit: AuditService,
    private readonly idempotency: IdempotencyService,
    private readonly transactor: Transactor,
  ) {}

  async accessSite(actor: Actor, siteId: string): Promise<FileAccess> {
    const site = await this.sites.get(siteId);
    const machines = await this.servers.list(site, "open the site's files").catch((cause: unknown) => {
      const isAboutNodes = cause instanceof DomainError && site.state === 'active';
      throw isAboutNodes && actor.role === 'customer' ? new OwnerConflict(OUT_OF_REACH, { cause }) : cause;
    });
    return { actor, subject: { type: 'site', id: siteId, name: site.name }, siteId, machines };
  }

  async accessImports(actor: Actor, nodeId: string): Promise<FileAccess> {
    const machine = await this.machines.get(nodeId);
    return { actor, subject: { type: 'node', id: nodeId, name: machine.name }, siteId: null, machines: [machine] };
  }

  async list(access: FileAccess, order: OrderOf<'list'>): Promise<FileListing> {
    const connection = await this.prepare(access, order);
    return required((await connection.perform().finally(() => connection.close())).listing);
  }

  async download(access: FileAccess, path: string): Promise<Download> {
    const order = { action: 'read', path } as const;
    const connection = await this.prepare(access, order);
    try {
      const { file, archive } = await this.performAudited(access, order, connection);
      if (archive !== undefined) return { archive, contents: connection.readParts() };
      return { ...file, contents: connection.readContents(required(file).bytes) };
    } catch (error) {
      connection.close();
      throw error;
    }
  }

  async upload(access: FileAccess, order: OrderOf<'write'>, contents: IncomingMessage): Promise<FileFacts> {
    const connection = await this.prepare(access, order);
    liftBodyTimeLimit(contents);
    const { file } = await this.performAudited(access, order, connection, contents).finally(() => connection.close());
    return required(file);
  }

  /** Throws what the action would be refused for at its start. */
  async check(access: FileAccess, order: FileOrder): Promise<void> {
    (await this.prepare(access, order)).close();
  }

  async change(access: FileAccess, order: FileOrder): Promise<void> {
    const connection = await this.prepare(access, order);
    await this.performAudited(access, order, connection).finally(() => connection.close());
  }

  /** Returns the warnings for the user. */
  async unpack(access: FileAccess, order: OrderOf<'unpack'>): Promise<string[]> {
    const machines = order.encoding === undefined ? access.machines : this.selectEncodingAware(access.machines);
    const connection = await this.prepare({ ...access, machines }, order);
    const answer = await this.performAudited(access, order, connection).finally(() => connection.close());
    return [...describeModes(answer), ...describeKeptNames(answer.keptNames ?? [])];
  }

  private selectEncodingAware(machines: readonly Machine[]): Machine[] {
    const aware = this.reports
      .readFor(machines)
      .filter(({ report }) => messagesVersionOf(report?.agentVersion) >= ZIP_ENCODINGS_SINCE);
    if (aware.length > 0) return machines.filter(({ id }) => aware.some((node) => node.id === id));
    throw new OwnerConflict("The site's servers are too old to accept an encoding. Try again after their upgrade.");
  }

  private async prepare({ actor, siteId, machines }: FileAccess, order: FileOrder): Promise<FileConnection> {
    let first: DomainError | undefined;
    for (const machine of machines) {
      try {
        const socket = await this.calls.upgrade(machine, FILES_PATH, FILES_PROTOCOL);
        return await FileConnection.prepare(socket, { siteId, order });
      } catch (cause) {
        if (cause instanceof DomainError && cause.code !== 'unavailable') throw cause;
        const silence = `${machine.name} does not answer: ${messageOf(cause)}`;
        first ??=
          cause instanceof DomainError
            ? new DomainError('conflict', cause.message, { forOwner: OUT_OF_REACH })
            : new DomainError('node-unreachable', actor.role === 'customer' ? OUT_OF_REACH : silence, {
                cause,
                forOwner: OUT_OF_REACH,
              });
      }
    }
    throw first ?? new DomainError('node-unreachable', OUT_OF_REACH, { forOwner: OUT_OF_REACH });
  }

  /** The entry is written first, so that nothing happens unrecorded. A failure adds a second entry. */
  private async performAudited(
    { actor, subject }: FileAccess,
    { action, ...details }: FileOrder,
    connection: FileConnection,
    contents?: Readable,
  ): Promise<FileAnswer> {
    const selection = 'paths' in details && {
      paths: details.paths.slice(0, AUDITED_PATHS),
      count: details.paths.length,
    };
    const entry = { actor, action: `files.${action}`, subject, before: null, after: { ...details, ...selection } };
    const record = (result: string): Promise<void> =>
      this.transactor.run(async (tx) => {
        await this.audit.append(tx, { ...entry, result, operationId: null });
        await this.idempotency.commit(tx, null);
      });
    await record('succeeded');
    return connection.perform(contents).catch(async (error: unknown) => {
      await record(error instanceof DomainError ? error.code : 'internal');
      throw error;
    });
  }
}

function describeModes({ isOpened, closedPaths = [] }: FileAnswer): string[] {
  if (isOpened === true)
    return [
      'Visitors could have read nothing of the archive, so its files got the permissions 644, and its directories 755. Set private files to 600 again.',
    ];
  if (closedPaths.length === 0) return [];
  return [
    `Visitors get 403 for the entries that have private permissions in the archive. To publish them, set files to 644 and directories to 755. Examples: ${closedPaths.join(', ')}`,
  ];
}

function required<T>(field: T | undefined): T {
  if (field === undefined) throw new Error("The node's answer lacks its result");
  return field;
}
