import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { z } from 'zod';
import { DATABASE_PORT, databaseHost, id, ip, line } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { hiddenSecret, writtenSecret } from '../../platform/schemas/written.js';
import { SERVICE_STATES } from '../status/service-conditions.js';
import { DatabaseStandbyView } from '../status/standby.dto.js';
import { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';

const fields = {
  nodeId: id.describe('The node that runs MariaDB, or that manages the external server. Required for a new service.'),
  standbyNodeId: id
    .nullable()
    .describe('A second node, which keeps a copy and takes over on failure. Needs `address`.'),
  address: z
    .string()
    .refine((text) => ip.safeParse(text).success, 'must be an IP address, without a prefix')
    .nullable()
    .describe(
      'A free address in a network of both nodes, which moves with the writer. It cannot be removed once the voters have started.',
    ),
  port: z
    .int()
    .min(1)
    .max(65_534)
    .describe(
      `By default ${DATABASE_PORT}, or 3306 for an external server. A service on a node also uses the next port.`,
    ),
  memoryMegabytes: z
    .int()
    .min(128)
    .max(4_194_304)
    .describe("The size of InnoDB's buffer pool in MiB. The default is 256."),
  acceptsDataLoss: z
    .boolean()
    .describe(
      'Lets the only node of the service continue although a node that was removed had newer data, or a service whose nodes were all removed start empty on `nodeId`. The next change of the spec resets it.',
    ),
};
const external = { host: databaseHost, user: line(80).min(1) };
const ABOUT_EXTERNAL =
  'A MariaDB server outside the cluster, and an account on it that may create databases and users.';

/** Omitted fields keep their values. */
const written = z
  .strictObject({
    ...fields,
    external: z
      .strictObject({ ...external, password: writtenSecret(256, 1) })
      .nullable()
      .describe(ABOUT_EXTERNAL),
  })
  .partial();
const shown = z.strictObject({
  ...fields,
  external: z
    .strictObject({ ...external, password: hiddenSecret })
    .nullable()
    .describe(ABOUT_EXTERNAL),
});
export type WrittenService = z.input<typeof written>;

export class DatabaseServiceStatusView {
  availability!: ClientAvailabilityView;

  /** `degraded`: the writer of a pair works, but its standby could not take over, is behind, or has an older MariaDB. */
  @ApiProperty({ enum: SERVICE_STATES, enumName: 'DatabaseServiceState' })
  state!: (typeof SERVICE_STATES)[number];

  /** Empty while the service is up. */
  reason!: string;

  /** The names of the service's nodes. */
  nodes!: string[];

  /** The name of the node that serves it now. */
  writer!: string | null;

  version!: string | null;

  /** Absent unless a node reports that it replicates. */
  @ApiPropertyOptional({ type: DatabaseStandbyView })
  standby?: DatabaseStandbyView;

  /** The size of all its databases, including those that were removed but not purged. */
  @ApiProperty({ type: 'integer', nullable: true })
  sizeBytes!: number | null;

  /** The free space on the writer. Null for an external server. */
  @ApiProperty({ type: 'integer', nullable: true })
  freeBytes!: number | null;
}

const kind = kindOf('database-service');

export const databaseServiceApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written, shown, status: DatabaseServiceStatusView }),
  refusals: ['address-in-use'],
  summaries: {
    create: 'Starts MariaDB on one node or on a pair of nodes, or registers an external server.',
    patch: 'Changes a database service, for example to add, replace or remove its standby.',
    remove: 'Deletes a database service that has no databases. Its files stay on its nodes.',
  },
};
