import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Matches } from 'class-validator';
import { PACKAGE_NAMES, type PackageName } from '#libs/contracts';
import { Optional } from '../../platform/http/bodies/text.js';
import type { StoredPackage } from './stored-package.js';

export class PackageUploadQuery {
  /** The name of the file, for messages and the audit log. */
  @ApiPropertyOptional({ maxLength: 255 })
  @Optional()
  @Matches(/^\P{Cc}{1,255}$/u, { message: 'must be a file name of at most 255 characters, without control characters' })
  name?: string;
}

/** A Debian package of Directorate that the manager has checked and stored. */
export class UpgradePackageView {
  id!: string;

  @ApiProperty({ enum: PACKAGE_NAMES })
  name!: PackageName;

  version!: string;

  /** `amd64`, `arm64` or `all`. */
  architecture!: string;

  bytes!: number;

  /** Compare it with the checksum that you got from the builder of the package. */
  sha256!: string;
}

export function toPackageView({ id, name, version, architecture, bytes, sha256 }: StoredPackage): UpgradePackageView {
  return { id, name, version, architecture, bytes, sha256 };
}
