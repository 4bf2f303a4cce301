import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsDefined } from 'class-validator';
import { z } from 'zod';
import { id, ip, SMS_PAIR_MODES, type SmsPairMode } from '#libs/contracts';
import { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsTags, Name, Optional } from '../../platform/http/bodies/text.js';
import { FollowsSchema, ShowsSchema } from '../../platform/schemas/follows-schema.js';
import { named } from '../../platform/schemas/named-schemas.js';
import { HeartbeatView } from '../roles/api/redundancy.dto.js';

const fields = {
  mode: z
    .enum(SMS_PAIR_MODES)
    .describe('That of A. B is the secondary of a primary, the primary of a secondary, and else the same.'),
  nodeAId: id,
  nodeBId: id,
  address: z
    .string()
    .refine((text) => ip.safeParse(text).success, 'must be an IP address, without a prefix')
    .nullable()
    .describe('A free address in a network of both. The primary has it, and the secondary takes it over.'),
  stableSeconds: z.int().min(0).max(86_400).describe('How long the primary has to be well before the address returns.'),
};

/** What is absent stays. */
const writtenPair = named('input', 'SmsPairSpec', z.strictObject(fields).partial());
const shownPair = named('output', 'SmsPair', z.strictObject(fields));
export type WrittenPair = z.input<typeof writtenPair>;
type ShownPair = z.output<typeof shownPair>;

export class CreateSmsPair {
  @Name('gateways')
  name!: string;

  @IsTags()
  tags?: string[];

  @IsDefined()
  @ApiProperty({ required: true })
  @FollowsSchema('SmsPairSpec', writtenPair)
  spec!: WrittenPair;
}

export class PatchSmsPair {
  @Optional()
  @Name('gateways')
  @ApiPropertyOptional()
  name?: string;

  @IsTags()
  tags?: string[];

  @Optional()
  @FollowsSchema('SmsPairSpec', writtenPair)
  spec?: WrittenPair;
}

export class SmsPairServerView {
  @ApiProperty({ enum: ['A', 'B'] })
  server!: 'A' | 'B';

  nodeId!: string;

  /** Of its node. */
  name!: string;

  @ApiProperty({ enum: SMS_PAIR_MODES })
  mode!: SmsPairMode;

  /** Whether it serves the pair's address now. The writer role with the pair's id says why. */
  hasAddress!: boolean;

  /** What it hears of its partner; none when it does not monitor it, or does not report. */
  @ApiProperty({ type: [HeartbeatView] })
  heartbeats!: HeartbeatView[];
}

export class SmsPairStatusView {
  @ApiProperty({ type: [SmsPairServerView] })
  servers!: SmsPairServerView[];
}

export class SmsPairView extends TaggedObjectView {
  @ShowsSchema('SmsPair')
  spec!: ShownPair;

  status!: SmsPairStatusView;
}
