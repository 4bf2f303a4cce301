import { applyDecorators, type Type } from '@nestjs/common';
import { ApiProperty, type ApiPropertyOptions } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayMinSize,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  Matches,
  Max,
  Min,
  MinLength,
} from 'class-validator';
import {
  defaultOf,
  LIST_MAX_ITEMS,
  SITE_SETTINGS,
  type SiteSetting,
  type SiteSettingValues,
  TEXT_MAX_LENGTH,
} from '#libs/kinds';
import { IsLine, Nullable, Optional } from '../../platform/http/bodies/text.js';

type Settings = Readonly<Record<string, SiteSetting>>;

const FOR_OPERATORS = ' Changing it needs a role with sites:write.';

function listRules(setting: SiteSetting): PropertyDecorator[] {
  switch (setting.type) {
    case 'boolean':
      return [Optional(), IsBoolean()];
    case 'integer':
      return [setting.nullMeans === undefined ? Optional() : Nullable(), IsInt(), Min(setting.min), Max(setting.max)];
    case 'choice':
      return [Optional(), IsIn(setting.choices)];
    case 'text': {
      const { isList: each = false, maxLength = TEXT_MAX_LENGTH, pattern } = setting;
      const mayBeEmpty = setting.default === '';
      const list = each ? [IsArray(), ArrayMinSize(mayBeEmpty ? 0 : 1), ArrayMaxSize(LIST_MAX_ITEMS)] : [];
      const filled = mayBeEmpty && !each ? [] : [MinLength(1, { each })];
      if (pattern === undefined) return [Optional(), ...list, ...filled, IsLine(maxLength, { each })];
      const regex = mayBeEmpty && !each ? new RegExp(`^$|${pattern.regex.source}`, pattern.regex.flags) : pattern.regex;
      return [Optional(), ...list, Matches(regex, { each, message: pattern.message })];
    }
  }
}

function describeType(setting: SiteSetting): ApiPropertyOptions {
  switch (setting.type) {
    case 'boolean':
      return { type: 'boolean' };
    case 'integer':
      return { type: 'integer', ...(setting.nullMeans === undefined ? {} : { nullable: true }) };
    case 'choice':
      return { enum: [...setting.choices] };
    case 'text':
      return { type: 'string', isArray: setting.isList === true };
  }
}

function describeInput(setting: SiteSetting): ApiPropertyOptions {
  const description = `${setting.help}${setting.isForOperators ? FOR_OPERATORS : ''}`;
  return {
    required: false,
    description,
    default: defaultOf(setting),
    ...(setting.type === 'integer' ? { minimum: setting.min, maximum: setting.max } : {}),
    ...(setting.type === 'text' ? { example: setting.isList === true ? [setting.example] : setting.example } : {}),
  };
}

function describeOutput(setting: SiteSetting): ApiPropertyOptions {
  const { choices, schemaName } = setting.type === 'choice' ? setting : {};
  return choices === undefined || schemaName === undefined ? {} : { enum: [...choices], enumName: schemaName };
}

function buildClass(settings: Settings, decorate: (setting: SiteSetting) => PropertyDecorator[]): Type<object> {
  class Body {
    [name: string]: unknown;
  }
  for (const [name, setting] of Object.entries(settings))
    applyDecorators(ApiProperty(describeType(setting)), ...decorate(setting))(Body.prototype, name);
  return Body;
}

/** Builds a class that validates and documents these settings in a request. */
export const buildWrittenSettings = (settings: Settings): Type<object> =>
  buildClass(settings, (setting) => [ApiProperty(describeInput(setting)), ...listRules(setting)]);

/** The base of a site's spec in requests. */
export const WrittenSettings = buildWrittenSettings(SITE_SETTINGS) as Type<Partial<SiteSettingValues>>;

/** The base of a site's spec in responses. */
export const ShownSettings = buildClass(SITE_SETTINGS, (setting) => [
  ApiProperty(describeOutput(setting)),
]) as Type<SiteSettingValues>;
