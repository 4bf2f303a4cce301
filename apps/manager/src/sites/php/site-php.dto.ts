import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsInt, Matches, Max, Min } from 'class-validator';
import { PHP_SETTING_RANGES, PHP_VERSION_PATTERN, SITE_LIMIT_NAMES, type SiteLimitName } from '#libs/contracts';
import { Nullable, Optional } from '../../platform/http/bodies/text.js';
import { ALL_DEFAULT_LIMITS, ALL_LIMIT_RANGES, type AllSiteLimits } from '../model/site-totals.js';

function IsSetting(name: keyof typeof PHP_SETTING_RANGES): PropertyDecorator {
  const { min, max } = PHP_SETTING_RANGES[name];
  const documented = ApiPropertyOptional({ type: 'integer', nullable: true, minimum: min, maximum: max });
  return applyDecorators(documented, Nullable(), IsInt(), Min(min), Max(max));
}

function IsLimit(name: keyof AllSiteLimits): PropertyDecorator {
  const { min, max } = ALL_LIMIT_RANGES[name];
  const documented = ApiPropertyOptional({
    type: 'integer',
    minimum: min,
    maximum: max,
    default: ALL_DEFAULT_LIMITS[name],
  });
  return applyDecorators(documented, Optional(), IsInt(), Min(min), Max(max));
}

/** An omitted setting stays as it is. Null resets a setting to its default, which for most is in the node's `php.ini`. */
export class SitePhpSettings {
  /** By default, each node uses the newest version that it has. */
  @ApiPropertyOptional({ type: 'string', nullable: true, example: '8.2' })
  @Nullable()
  @Matches(PHP_VERSION_PATTERN, { message: 'must be a version of PHP as text, such as "8.2"' })
  version?: string | null;

  /** `memory_limit`: the memory of one request. */
  @IsSetting('memoryLimitMegabytes')
  memoryLimitMegabytes?: number | null;

  /** `upload_max_filesize` and `post_max_size`. The default is 128. */
  @IsSetting('uploadLimitMegabytes')
  uploadLimitMegabytes?: number | null;

  /** `max_execution_time`. */
  @IsSetting('timeLimitSeconds')
  timeLimitSeconds?: number | null;

  /** `max_input_vars`. */
  @IsSetting('maxInputVars')
  maxInputVars?: number | null;

  /** `opcache.memory_consumption`. */
  @IsSetting('opcacheMegabytes')
  opcacheMegabytes?: number | null;

  /** `session.gc_maxlifetime`: how long an unused session is kept at least. */
  @IsSetting('sessionLifetimeSeconds')
  sessionLifetimeSeconds?: number | null;

  /** `display_errors`. */
  @ApiPropertyOptional({ type: 'boolean', nullable: true })
  @Nullable()
  @IsBoolean()
  displayErrors?: boolean | null;

  /** Whether `open_basedir` is set, which slows large applications down. By default, it is only on nodes without sandboxes. */
  @ApiPropertyOptional({ type: 'boolean', nullable: true })
  @Nullable()
  @IsBoolean()
  openBasedir?: boolean | null;
}

/** What a site may use on each node, and of its database service. An omitted limit stays as it is. */
export class SiteLimitsSpec {
  /** The memory of PHP and cron jobs together. Above it, the kernel kills the site's largest process. */
  @IsLimit('memoryMegabytes')
  memoryMegabytes?: number;

  /** 100 is one core. With 0, the site has no limit, and busy sites get equal shares. */
  @IsLimit('cpuPercent')
  cpuPercent?: number;

  /** Processes and threads. */
  @IsLimit('processes')
  processes?: number;

  /** How many PHP requests run at once. Further requests wait. */
  @IsLimit('phpWorkers')
  phpWorkers?: number;

  /** How many recipients the site may send mail to. With 0, it cannot send mail. */
  @IsLimit('mailsPerHour')
  mailsPerHour?: number;

  /** The owner may add databases until their quotas, including those of removed ones, add up to this. 0 means no limit. */
  @IsLimit('databaseMegabytes')
  databaseMegabytes?: number;

  /** Simultaneous connections from all nodes. The site's database users get equal shares, each at most half. */
  @IsLimit('databaseConnections')
  databaseConnections?: number;
}

export class LimitHitView {
  @ApiProperty({ enum: SITE_LIMIT_NAMES, enumName: 'SiteLimitName' })
  limit!: SiteLimitName;

  @ApiProperty({ example: 'node-1' })
  node!: string;

  /** When the site last reached this limit on this node. */
  at!: Date;
}

export class UnenforcedLimitsView {
  @ApiProperty({ example: 'node-1' })
  node!: string;

  reason!: string;
}

export class SitePhpStatusView {
  /** The versions of PHP that every reporting app server has, from the oldest to the newest. */
  @ApiProperty({ type: [String], example: ['8.2'] })
  versions!: string[];

  /** The limits that the site has reached within the last day, newest first. */
  @ApiProperty({ type: [LimitHitView] })
  limitHits!: LimitHitView[];

  /** The app servers that do not enforce the limits on memory, CPU and processes. */
  @ApiProperty({ type: [UnenforcedLimitsView] })
  unenforcedOn!: UnenforcedLimitsView[];

  /** The app servers on which sites run without a sandbox. */
  @ApiProperty({ type: [UnenforcedLimitsView] })
  unsandboxedOn!: UnenforcedLimitsView[];

  /** When the manager last restarted the site's PHP: on request, or after the site's data was replaced. */
  restartedAt!: Date | null;
}
