// @ts-check
/// <reference types="node" />
// The process of `isolateParser`. It reads a parser's program and arguments from its input, and prints the outcome.
import { createRequire } from 'node:module';
import { buffer } from 'node:stream/consumers';
import { deserialize } from 'node:v8';

/** @type {[string, unknown[]]} */
const [program, args] = deserialize(await buffer(process.stdin));
/** @type {{ run: (...args: unknown[]) => unknown }} */
const parser = new Function('require', `${program};return parser`)(createRequire('/'));
try {
  process.stdout.write(JSON.stringify({ result: parser.run(...args) }));
} catch (error) {
  if (!(error instanceof Error) || error.name !== 'DomainError') throw error;
  process.stdout.write(JSON.stringify({ refusal: { ...error, message: error.message } }));
}
