import { isIP } from 'node:net';
import { registerDecorator, type ValidationOptions } from 'class-validator';
import { familyOf, hostPrefixLength, splitPrefix, unusableBecause } from '#libs/domain';

const isText = (value: unknown): value is string =>
  typeof value === 'string' && isIP(value) !== 0 && !value.includes('%');

function refusalOf(value: unknown): string | null {
  return isText(value) ? unusableBecause(value) : 'must be an IPv4 or IPv6 address';
}

/** Like `refusalOf`, but also accepts the CIDR notation in which lists show addresses. */
function refusalWithPrefix(value: unknown): string | null {
  if (typeof value !== 'string' || !value.includes('/')) return refusalOf(value);
  const { address, prefixLength = 0 } = splitPrefix(value);
  const refusal = refusalOf(address);
  if (refusal !== null) return refusal;
  const longest = hostPrefixLength(familyOf(address));
  const isLength = Number.isInteger(prefixLength) && prefixLength >= 1 && prefixLength <= longest;
  return isLength ? null : `must have a prefix of 1 to ${longest} bits`;
}

function refusalAsNetwork(value: unknown): string | null {
  const hasPrefix = typeof value === 'string' && value.includes('/') && isText(splitPrefix(value).address);
  return hasPrefix ? refusalWithPrefix(value) : 'must be a network with its prefix length, such as 10.9.0.0/30';
}

/** Requires an IPv4 or IPv6 address that a host can use. Rejects zones, netmasks and short forms such as `127.1`. */
export const IsAddress = (options: ValidationOptions = {}): PropertyDecorator => decorate(options, refusalOf);

/** Like `IsAddress`, but allows a prefix length: `192.0.2.80/24`. */
export const IsAddressOfNetwork = (options: ValidationOptions = {}): PropertyDecorator =>
  decorate(options, refusalWithPrefix);

/** Requires a prefix length. Host bits may be set, so that an address can be pasted from `ip address`. */
export const IsNetworkWithPrefix = (options: ValidationOptions = {}): PropertyDecorator =>
  decorate(options, refusalAsNetwork);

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
