import { ApiProperty } from '@nestjs/swagger';
import { type MachineReport, USUAL_PHP_EXTENSIONS } from '#libs/contracts';

export class NodePhpView {
  @ApiProperty({ example: '8.4' })
  version!: string;

  /** The extensions that this version loads, without those that are built in. */
  @ApiProperty({ type: [String], example: ['gd', 'mysqli'] })
  extensions!: string[];

  /** The Debian packages of extensions that most applications need, and that this version lacks. */
  @ApiProperty({ type: [String], example: ['php8.4-intl'] })
  suggestedPackages!: string[];
}

export const toNodePhpViews = (php: MachineReport['php']): NodePhpView[] =>
  Object.entries(php?.extensions ?? {}).map(([version, extensions]) => ({
    version,
    extensions,
    suggestedPackages: Object.entries(USUAL_PHP_EXTENSIONS)
      .filter(([extension]) => !extensions.includes(extension))
      .map(([, name]) => `php${version}-${name}`),
  }));
