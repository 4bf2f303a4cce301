import { isIP } from 'node:net';
import { registerDecorator, type ValidationOptions } from 'class-validator';
import { familyOf, hostPrefixLength, splitPrefix, unusableBecause } from '#libs/domain';

const isText = (value: unknown): value is string =>
  typeof value === 'string' && isIP(value) !== 0 && !value.includes('%');

function refusalOf(value: unknown): string | null {
  return isText(value) ? unusableBecause(value) : 'must be an IPv4 or IPv6 address';
}

/** The same with the length of a prefix behind a slash, as lists show addresses. */
function refusalWithPrefix(value: unknown): string | null {
  if (typeof value !== 'string' || !value.includes('/')) return refusalOf(value);
  const { address, prefixLength = 0 } = splitPrefix(value);
  const refusal = refusalOf(address);
  if (refusal !== null) return refusal;
  const longest = hostPrefixLength(familyOf(address));
  const isLength = Number.isInteger(prefixLength) && prefixLength >= 1 && prefixLength <= longest;
  return isLength ? null : `must have a prefix of 1 to ${longest} bits`;
}

/** An IPv4 or IPv6 address that can be given to a machine; no zone, no netmask, no short forms such as `127.1`. */
export const IsAddress = (options: ValidationOptions = {}): PropertyDecorator => decorate(options, refusalOf);

/** An address as for `IsAddress`, which may bring the length of its prefix along: `192.0.2.80/24`. */
export const IsAddressOfNetwork = (options: ValidationOptions = {}): PropertyDecorator =>
  decorate(options, refusalWithPrefix);

const decorate =
  (options: ValidationOptions, refusalOf: (value: unknown) => string | null): PropertyDecorator =>
  (target, property) => {
    registerDecorator({
      name: 'isAddress',
      target: target.constructor,
      propertyName: String(property),
      options: {
        ...options,
        message: ({ value }) => {
          const refusals = [value as unknown].flat().map(refusalOf);
          return refusals.find((refusal) => refusal !== null) ?? 'must be an IPv4 or IPv6 address';
        },
      },
      validator: { validate: (value: unknown) => refusalOf(value) === null },
    });
  };
