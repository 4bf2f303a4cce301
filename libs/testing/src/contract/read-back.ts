import { deepEqual } from 'node:assert/strict';
import type { IpvsPort } from '#libs/host';
import { textOf } from './ipvs-contract.js';

/** Wraps `port` so that every table that it reads is compared with the table that `other` reads. */
export function readBackBy(other: IpvsPort, port: IpvsPort): IpvsPort {
  const table: IpvsPort['table'] = async () => {
    const read = await port.table();
    deepEqual(textOf(read), textOf(await other.table()));
    return read;
  };
  return Object.assign(Object.create(port) as IpvsPort, { table });
}
