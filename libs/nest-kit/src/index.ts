export { Complaints } from './complaints.js';
export { NestLogger } from './nest-logger.js';
export { problemOf, type ProblemBody } from './problem.js';
export { schemaFaults } from './schema-faults.js';
export { wrongType } from './wrong-type.js';
