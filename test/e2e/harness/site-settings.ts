import type { FieldValue, SiteSetting } from '#libs/kinds';

/** A valid value of a site's setting that is not its default. */
export function chooseOtherValue(setting: SiteSetting): FieldValue {
  switch (setting.type) {
    case 'boolean':
      return !setting.default;
    case 'integer':
      return setting.default === setting.max ? setting.min : setting.max;
    case 'choice':
      return setting.choices.find((choice) => choice !== setting.default)!;
    case 'text':
      return setting.isList === true ? [setting.example] : setting.example;
  }
}
