import { ApiProperty } from '@nestjs/swagger';

export class BondView {
  @ApiProperty({ example: 'active-backup' })
  mode!: string;

  @ApiProperty({ type: [String], example: ['eno1', 'eno2'] })
  members!: string[];
}

export class NetworkPortView {
  name!: string;

  /** For a member of a bond, its own address. Empty if the interface has none. */
  mac!: string;

  hasLink!: boolean;

  /** Null unless the interface is a bond. */
  @ApiProperty({ type: BondView, nullable: true })
  bond!: BondView | null;
}
