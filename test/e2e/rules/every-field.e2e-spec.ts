import { walkFields } from './support/walk-fields.js';

await walkFields(Infinity);
