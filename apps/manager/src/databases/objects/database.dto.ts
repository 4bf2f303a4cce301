import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { dumpFileName, sqlName } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';
import { IsText } from '../../platform/schemas/is-text.js';

const DATABASE_STATES = ['ready', 'over-quota', 'pending', 'failed', 'unavailable'] as const;
const USER_STATES = ['ready', 'locked', 'failed', 'unavailable'] as const;

export class DatabaseStatusView {
  /** `unavailable`: no node serves the database service. */
  @ApiProperty({ enum: DATABASE_STATES, enumName: 'DatabaseState' })
  state!: (typeof DATABASE_STATES)[number];

  /** Empty while the database is ready. */
  reason!: string;

  /** The size of the database's files. Null if it is not known. */
  @ApiProperty({ type: 'integer', nullable: true })
  sizeBytes!: number | null;
}

export class DatabaseUserStatusView {
  /** `locked`: the site is not active. `unavailable`: the site has no database, or no node serves its service. */
  @ApiProperty({ enum: USER_STATES, enumName: 'DatabaseUserState' })
  state!: (typeof USER_STATES)[number];

  /** Empty while the user is ready. */
  reason!: string;
}

export class ImportDump {
  /** The name of a `.sql`, `.sql.gz` or `.zip` file in the import directory of the node that serves the database. */
  @IsText(dumpFileName, 'shop.sql.gz')
  file!: string;
}

export class RemovedDatabasesQuery {
  @Optional()
  @IsLine(253)
  @ApiPropertyOptional({ example: 'shop', description: 'The name, id or a domain of a site. By default, all sites.' })
  site?: string;
}

export class RemovedDatabaseView {
  id!: string;

  name!: string;

  /** The name of the site. Null if an undo has removed the site. */
  site!: string | null;

  @ApiProperty({ type: 'integer', nullable: true })
  sizeBytes!: number | null;
}

export class RemovedDatabasesView {
  @ApiProperty({ type: [RemovedDatabaseView] })
  items!: RemovedDatabaseView[];
}

export class PurgeDatabase {
  /** The name of the database, as a confirmation. */
  @IsLine(63)
  @ApiProperty({ example: 'shop_wp' })
  confirm!: string;
}

const [database, user] = [kindOf('database'), kindOf('database-user')];

export const databaseApi: KindApi = {
  kind: database,
  bodies: kindBodies(database, {
    ...fieldSchemas(database),
    status: DatabaseStatusView,
    name: IsText(sqlName, database.exampleName),
  }),
  summaries: {
    create: 'Adds a database to a site. If the site has removed a database of this name, its data returns.',
    patch: 'Changes the quota of a database.',
    remove: 'Deletes a database from the configuration. Its data is kept until it is purged.',
  },
};

export const databaseUserApi: KindApi = {
  kind: user,
  bodies: kindBodies(user, {
    ...fieldSchemas(user),
    status: DatabaseUserStatusView,
    name: IsText(sqlName, user.exampleName),
  }),
};
