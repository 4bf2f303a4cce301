export { createApiClient, unwrap, type ApiClient, type ApiClientOptions, type Schemas } from './client.js';
export { parseEndpoint, type ApiEndpoint } from './endpoint.js';
export { escapeFileName, isAccountBackup, toPlainFileName } from './file-names.js';
export { type NamedObject, type ObjectChange, type ObjectClient, objectClient } from './object-client.js';
export { ApiProblem, problemFrom, type ProblemFault } from './problem.js';
export { createTransport, isUpload, type TransportOptions } from './transport.js';
