import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Equals, IsBoolean, IsIn, IsNotEmpty, Matches, ValidateIf } from 'class-validator';
import { FENCE_KINDS, type FenceDevice } from '#libs/contracts';
import { IsLine, Optional } from '../../../platform/http/bodies/text.js';
import { Between, IsId } from './fields.js';
import { RoleNodeView } from './writer-role.dto.js';

const HOST = /^([A-Za-z0-9][A-Za-z0-9.-]{0,252}|([0-9A-Fa-f]{0,4}:){2,7}[0-9A-Fa-f]{0,4})$/;

/** What can switch a node off. */
export class SetFenceDevice {
  /** The management board of a server, Proxmox VE, or vCenter. */
  @ApiProperty({ enum: FENCE_KINDS })
  @IsIn(FENCE_KINDS)
  kind!: FenceDevice['kind'];

  @ApiProperty({ example: '192.0.2.101' })
  @Matches(HOST, { message: 'must be an address or a host name, without https:// and port' })
  host!: string;

  /** Absent: the usual one of its kind. */
  @Optional()
  @Between(1, 65_535, { required: false })
  port?: number;

  @IsLine(200)
  @IsNotEmpty()
  userName!: string;

  /** It is never shown again. */
  @IsLine(200)
  @IsNotEmpty()
  password!: string;

  /** The number or name of the virtual machine. With `redfish` the path of the system, if the device has several. */
  @ValidateIf(({ kind, target }: SetFenceDevice) => kind !== 'redfish' || target !== undefined)
  @IsLine(200)
  @Matches(/^[^,]+$/, { message: 'must name one machine' })
  target?: string;

  /** False: any certificate will do, as for a board with its factory one. */
  @ApiPropertyOptional({ default: true })
  @Optional()
  @IsBoolean()
  verifiesCertificate?: boolean;
}

export class VoteAlone {
  /** The voter that is left. */
  @IsId()
  nodeId!: string;

  /** You have made sure that every other voter is switched off. If one runs, two nodes will write at once. */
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

  /** Why the other voter could not use it; null: it has passed its last test. */
  @ApiProperty({ type: 'string', nullable: true })
  trouble!: string | null;
}
