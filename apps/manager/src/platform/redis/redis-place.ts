import type { ConnectionOptions } from 'node:tls';
import type { RedisOptions } from 'ioredis';
import type { RedisEndpoint, RedisTls } from '#libs/config';
import { readTlsFile, systemAuthorities } from '../common/tls-files.js';

/** The options for `new Redis`. `replyMapping` is left out, because it would change the type of the client. */
export type ClientOptions = Omit<RedisOptions, 'replyMapping'>;

/** Translates the endpoint into the address and credential options of ioredis. */
export function redisPlace({ username, password, path, hosts, sentinels, tls }: RedisEndpoint): ClientOptions {
  const access = {
    // With protocol 3, ioredis would follow the server's maintenance notices to other hosts, and extend its timeouts.
    protocol: 2 as const,
    ...(username === undefined ? {} : { username }),
    ...(password === undefined ? {} : { password }),
  };
  if (path !== undefined) return { ...access, path };
  const secure = tls === null ? {} : { tls: tlsOf(tls) };
  if (sentinels === null) return { ...access, ...hosts[0], ...secure };
  return {
    ...access,
    ...secure,
    sentinels: [...hosts],
    name: sentinels.master,
    ...(sentinels.username === undefined ? {} : { sentinelUsername: sentinels.username }),
    ...(sentinels.password === undefined ? {} : { sentinelPassword: sentinels.password }),
    ...(secure.tls === undefined ? {} : { enableTLSForSentinelMode: true, sentinelTLS: secure.tls }),
  };
}

/**
 * Builds the TLS options. The certificate files are read by getters. ioredis copies these options for each connection,
 * so each new connection picks up renewed certificates.
 */
function tlsOf({ rootCertificate, certificate, key, serverName }: RedisTls): ConnectionOptions {
  const authorities = rootCertificate === undefined ? systemAuthorities : createFileReader(rootCertificate, 'cacert');
  return withFiles(
    { minVersion: 'TLSv1.2', ...(serverName === undefined ? {} : { servername: serverName }) },
    {
      ...(authorities() === undefined ? {} : { ca: authorities }),
      ...(certificate === undefined ? {} : { cert: createFileReader(certificate, 'cert') }),
      ...(key === undefined ? {} : { key: createFileReader(key, 'key') }),
    },
  );
}

/** Returns a function that reads the file, falling back to the last content that could be read. */
function createFileReader(file: string, purpose: string): () => string {
  let text = readTlsFile(file, purpose);
  return () => {
    try {
      text = readTlsFile(file, purpose);
    } catch {
      // The file may be in the middle of being replaced.
    }
    return text;
  };
}

function withFiles<T extends object>(options: T, files: Readonly<Record<string, () => string | undefined>>): T {
  for (const [name, get] of Object.entries(files)) Object.defineProperty(options, name, { enumerable: true, get });
  return options;
}
