import { ApiProperty } from '@nestjs/swagger';
import { IsDefined } from 'class-validator';
import { ObjectView } from '../../../platform/http/bodies/object.dto.js';
import { FollowsSchema, ShowsSchema } from '../../../platform/schemas/follows-schema.js';
import { type ShownSettings, writtenSettings, type WrittenSettings } from './settings.schemas.js';

export class PatchSmsSettings {
  @IsDefined()
  @ApiProperty({ required: true })
  @FollowsSchema('SmsSettingsSpec', writtenSettings)
  spec!: WrittenSettings;
}

export class SmsSettingsView extends ObjectView {
  @ShowsSchema('SmsSettings')
  spec!: ShownSettings;
}
