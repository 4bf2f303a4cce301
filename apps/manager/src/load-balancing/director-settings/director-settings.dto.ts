import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsDefined, IsObject, ValidateNested } from 'class-validator';
import { Type } from 'class-transformer';
import type { DirectorSettings } from '#libs/contracts';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { Nullable } from '../../platform/http/bodies/text.js';
import { FollowsSchema, ShowsSchema } from '../../platform/schemas/follows-schema.js';
import {
  type FailoverChange,
  failoverChange,
  type KernelChange,
  kernelChange,
  type SyncChange,
  syncChange,
  type TimeoutsChange,
  timeoutsChange,
} from './director-settings.schemas.js';
import type { DirectorSettingsLayer } from '../../fleet/machine-documents/settings-layers.js';

/** Omitted fields stay unchanged. Null resets a field to the cluster-wide setting, or to the default. */
export class DirectorSettingsChange {
  /** Idle timeouts of the connection table, as in ipvsadm(8) `--set`. */
  @Nullable()
  @FollowsSchema('ConnectionTimeoutsSpec', timeoutsChange)
  timeouts?: TimeoutsChange | null;

  /** Connection sync daemons, as in ipvsadm(8) `--start-daemon`. The list replaces the previous list. */
  @Nullable()
  @FollowsSchema('SyncDaemonsSpec', syncChange)
  sync?: SyncChange | null;

  /** Sysctls under net.ipv4.vs, named without that prefix. A null value resets that sysctl. */
  @Nullable()
  @FollowsSchema('KernelSettingsSpec', kernelChange)
  kernel?: KernelChange | null;

  /**
   * Automatic failover of virtual IPs between directors, using VRRP. It can only be set cluster-wide. `routerId` is the
   * VRRP router id of the first group of virtual IPs. It matters only with `multicast` or `usesVirtualMac`, where it
   * must differ from the ids of other routers on the segment. `usesVirtualMac` moves a MAC address with the IPv4
   * addresses. `checksRouter` raises an alarm if the router does not deliver their packets to the active director.
   */
  @Nullable()
  @FollowsSchema('FailoverSpec', failoverChange)
  failover?: FailoverChange | null;

  /**
   * True takes every service off the directors. False brings back those that are enabled. It can only be set
   * cluster-wide.
   */
  @ApiPropertyOptional({ type: 'boolean', nullable: true })
  @Nullable()
  @IsBoolean()
  isBalancingStopped?: boolean | null;
}

export class PatchDirectorSettings {
  @IsDefined()
  @IsObject()
  @ValidateNested()
  @Type(() => DirectorSettingsChange)
  spec!: DirectorSettingsChange;
}

export class DirectorSettingsStatus {
  /** The effective settings after defaults and overrides. For the cluster, those of a director without overrides. */
  @ShowsSchema('DirectorSettings')
  effective!: DirectorSettings;
}

export class DirectorSettingsView extends ObjectView {
  /** The director that these settings belong to. Null for the cluster-wide settings. */
  @ApiProperty({ type: 'string', nullable: true })
  nodeId!: string | null;

  /** Only the values that are set at this level, without inherited values. */
  @ShowsSchema('DirectorSettingsLayer')
  spec!: DirectorSettingsLayer;

  status!: DirectorSettingsStatus;
}

export class KernelSettingView {
  @ApiProperty({ example: 'expire_nodest_conn' })
  name!: string;

  @ApiProperty({ enum: ['number', 'pair', 'cpu-list'] })
  shape!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  min!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  max!: number;

  /** The kernel's default. Null if the kernel computes it from the hardware. */
  @ApiProperty({ type: 'string', nullable: true })
  kernelDefault!: string | null;

  /** The value that directors use unless it is overridden. Null if they leave the sysctl unchanged. */
  @ApiProperty({ type: 'string', nullable: true })
  hosting!: string | null;

  /** What the setting does, and why Directorate's default suits hosting. */
  reason!: string;
}

export class KernelSettingsView {
  @ApiProperty({ type: [KernelSettingView] })
  items!: KernelSettingView[];
}
