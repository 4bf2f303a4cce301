import { z } from 'zod';
import {
  LIST_MAX_ITEMS,
  SITE_SETTING_LIST,
  type SITE_SETTINGS,
  type SiteSetting,
  type SiteSettingName,
  type SiteSettingValues,
} from '#libs/kinds';
import { plainFieldSchema } from './plain-fields.js';

type ServedName = {
  [Name in SiteSettingName]: (typeof SITE_SETTINGS)[Name]['isForNodes'] extends true ? Name : never;
}[SiteSettingName];

const SERVED = SITE_SETTING_LIST.filter(([, { isForNodes }]) => isForNodes);

/** The schema by which a node checks the value of a setting. */
export function servedSettingSchema(setting: SiteSetting): z.ZodType {
  if (setting.type !== 'text' || setting.pattern === undefined) return plainFieldSchema(setting);
  const text = z.string().regex(setting.pattern.regex);
  return setting.isList === true ? z.array(text).max(LIST_MAX_ITEMS) : text;
}

/** The fields of `servedSite` for the settings. Any may be absent, because a stored document can be older than it. */
export const servedSettings = Object.fromEntries(
  SERVED.map(([name, setting]) => [name, servedSettingSchema(setting).optional()]),
) as { [Name in ServedName]: z.ZodOptional<z.ZodType<SiteSettingValues[Name]>> };

const isUnset = (value: unknown): boolean =>
  value === false || value === null || value === '' || (Array.isArray(value) && value.length === 0);

/** Selects the settings that app servers get. Leaving out the unset ones keeps the list of all sites short. */
export const toServedSettings = (site: SiteSettingValues): Partial<Pick<SiteSettingValues, ServedName>> =>
  Object.fromEntries(SERVED.map(([name]) => [name, site[name]] as const).filter(([, value]) => !isUnset(value)));
