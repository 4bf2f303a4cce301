import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { SITE_SETTING_LIST } from '#libs/kinds';
import { optionsOf, readFlags } from '../../kinds/field-flags.js';

/** Adds the flags of a site's plain settings, each under its heading. */
export function addSettingFlags(command: Command): void {
  for (const [name, setting] of SITE_SETTING_LIST) {
    for (const option of optionsOf(name, setting, 'update'))
      command.addOption(option.helpGroup(`${setting.flagGroup}:`));
  }
}

/** Returns the settings that the flags have set. */
export function settingSpecOf(options: object): Omit<Schemas['SiteSpecPatch'], 'domains'> {
  const values = SITE_SETTING_LIST.map(([name, setting]) => [name, readFlags(name, setting, options)] as const);
  const spec: Schemas['SiteSpecPatch'] = Object.fromEntries(values.filter(([, value]) => value !== undefined));
  // In a shell, people write `.` for the directory itself, and completion adds a slash.
  if (spec.documentRoot !== undefined) spec.documentRoot = spec.documentRoot.replace(/^\.$|(?<=.)\/$/, '');
  return spec;
}
