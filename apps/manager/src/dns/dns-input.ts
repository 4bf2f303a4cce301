import { DnsFault } from '#libs/dns';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';

/** Runs a reader of DNS input, and reports its refusal as a fault of this field of the request. */
export function readField<Value>(pointer: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof DnsFault ? invalidInput([{ pointer, message: `is not valid: ${error.message}` }]) : error;
  }
}
