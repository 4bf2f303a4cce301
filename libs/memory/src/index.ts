export { trimMemoryRegularly } from './trim-memory.js';
