export { visit, VISIT_STATES, type Visit } from './visit.js';
