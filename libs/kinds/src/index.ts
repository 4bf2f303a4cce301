export * from './field.js';
export * from './kind.js';
export * from './kinds.js';
export * from './site-with-extras.js';
export * from './sms-presets.js';
export * from './sms-text-forms.js';
export * from './words.js';
export * from './mail-limits.js';
