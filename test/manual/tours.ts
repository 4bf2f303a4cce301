import type { Tour } from './fixture.js';
import { BALANCING, OPERATION } from './tours/load-balancing.js';

export const TOURS: readonly Tour[] = [BALANCING, OPERATION];
