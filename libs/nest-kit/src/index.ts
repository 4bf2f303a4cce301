export { findEncodingFault } from './body-encoding.js';
export { bodyTooLarge, DEPTH_MAX, findJsonExcess, MEBIBYTE, VALUES_MAX } from './body-size.js';
export { Complaints } from './complaints.js';
export { NestLogger } from './nest-logger.js';
export { ERRORS_MAX, problemOf, type ProblemBody } from './problem.js';
export { schemaFaults } from './schema-faults.js';
export { wrongType } from './wrong-type.js';
export { createLogger, type Logger, type LogLevel } from './logger.js';
