import { walkFields } from './support/walk-fields.js';

// The first round is left to the other two walks.
await walkFields(0, ...Array.from({ length: 8 }, () => 1));
