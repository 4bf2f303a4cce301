/** The part of this library that also runs in a browser: types and problem documents, with no Node.js imports. */
import type { components } from './api.generated.js';

export type { paths } from './api.generated.js';
export { escapeFileName, isAccountBackup, toPlainFileName } from './file-names.js';
export { type NamedObject, type ObjectChange, type ObjectClient, objectClient } from './object-client.js';
export { ApiProblem, problemFrom, type ProblemFault } from './problem.js';

/** The objects of the API by name, such as `Schemas['NodeView']`. */
export type Schemas = components['schemas'];
