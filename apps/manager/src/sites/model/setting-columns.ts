import { Column, type ColumnOptions } from 'typeorm';
import { SITE_SETTING_LIST, type SiteSetting, type SiteSettingValues } from '#libs/kinds';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';

function describeColumn(setting: SiteSetting): ColumnOptions {
  if (setting.type === 'boolean') return { type: 'boolean' };
  if (setting.type === 'integer') return { type: 'int', nullable: setting.nullMeans !== undefined };
  return { type: 'text', array: setting.type === 'text' && setting.isList === true };
}

abstract class Columns extends TaggedEntity {}
for (const [name, setting] of SITE_SETTING_LIST) Column(describeColumn(setting))(Columns.prototype, name);

/** The base of the site's entity, with a column for each of `SITE_SETTINGS`. */
export const SettingColumns = Columns as abstract new () => TaggedEntity & SiteSettingValues;
