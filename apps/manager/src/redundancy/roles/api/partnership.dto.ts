import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Equals, IsBoolean, IsIn, IsNotEmpty, Matches, ValidateIf } from 'class-validator';
import { FENCE_KINDS, type FenceDevice } from '#libs/contracts';
import { IsLine, Optional } from '../../../platform/http/bodies/text.js';
import { Between, IsId } from '../../model/fields.js';
import { RoleNodeView } from '../../model/role-records.dto.js';

const HOST = /^([A-Za-z0-9][A-Za-z0-9.-]{0,252}|([0-9A-Fa-f]{0,4}:){2,7}[0-9A-Fa-f]{0,4})$/;

/** A device that can power a node off. */
export class SetFenceDevice {
  /** The kind of device: a server's management controller (`redfish`, `ipmi`), Proxmox VE, vCenter, or a switched APC power strip. */
  @ApiProperty({ enum: FENCE_KINDS })
  @IsIn(FENCE_KINDS)
  kind!: FenceDevice['kind'];

  @ApiProperty({ example: '192.0.2.101' })
  @Matches(HOST, { message: 'must be an address or a host name, without https:// and port' })
  host!: string;

  /** Defaults to the standard port for the kind of device. */
  @Optional()
  @Between(1, 65_535, { required: false })
  port?: number;

  /** Required, except for `apc`. */
  @ValidateIf(({ kind, userName }: SetFenceDevice) => kind !== 'apc' || userName !== undefined)
  @IsLine(200)
  @IsNotEmpty()
  userName?: string;

  /** The password is never shown again. For `apc`, it is the SNMP community. */
  @IsLine(200)
  @IsNotEmpty()
  password!: string;

  /** The ID or name of the virtual machine. For `redfish`, the path of the system, if the device manages several. For `apc`, the outlets, such as `3` or `3+4`. */
  @ValidateIf(({ kind, target }: SetFenceDevice) => !['redfish', 'ipmi'].includes(kind) || target !== undefined)
  @IsLine(200)
  @Matches(/^[^,]+$/, { message: 'must name one machine' })
  target?: string;

  /** If false, any certificate is accepted, such as the factory certificate of a BMC. */
  @ApiPropertyOptional({ default: true })
  @Optional()
  @IsBoolean()
  verifiesCertificate?: boolean;
}

export class VoteAlone {
  /** The ID of the voter that is still running and is to continue alone. */
  @IsId()
  nodeId!: string;

  /** Confirms that every other voter is powered off. If one is still running, two nodes will write at the same time. */
  @ApiProperty({ type: 'boolean' })
  @Equals(true, { message: 'must be true: make sure that every other voter is switched off' })
  othersAreOff!: boolean;
}

export class FenceDeviceView extends RoleNodeView {
  @ApiProperty({ enum: FENCE_KINDS })
  kind!: FenceDevice['kind'];

  host!: string;

  @ApiProperty({ type: 'integer', nullable: true })
  port!: number | null;

  userName!: string;

  @ApiProperty({ type: 'string', nullable: true })
  target!: string | null;

  verifiesCertificate!: boolean;

  /** Why the other voter could not use the device; null if the device passed its last test. */
  @ApiProperty({ type: 'string', nullable: true })
  trouble!: string | null;
}
