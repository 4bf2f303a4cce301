import { ApiPropertyOptional } from '@nestjs/swagger';
import { ChangeQuery, IsTruth } from '../../platform/http/bodies/change.dto.js';
import { Optional } from '../../platform/http/bodies/text.js';

export class InstallPackagesQuery extends ChangeQuery {
  /** If true, also installs what the node would need for a store, PHP sites, uploads and a database service. */
  @ApiPropertyOptional({ default: false, type: 'boolean' })
  @Optional()
  @IsTruth()
  hosting = false;
}
