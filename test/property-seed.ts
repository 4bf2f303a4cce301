import * as fc from 'fast-check';

const seed = Number(process.env['DIRECTORATE_PROPERTY_SEED'] ?? 1);
if (!Number.isSafeInteger(seed)) throw new Error('DIRECTORATE_PROPERTY_SEED must be an integer.');

// Without a seed, fast-check generates other inputs in every run, so the same commit could pass once and fail later.
fc.configureGlobal({ seed });
