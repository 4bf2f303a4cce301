import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { calculateJwkThumbprint, FlattenedSign, type FlattenedJWS, type JWK } from 'jose';

/** The credentials with which a CA ties an ACME account to its own customer (RFC 8555 section 7.3.4). */
export interface ExternalAccount {
  readonly keyId: string;
  /** In base64url, as CAs hand it out. */
  readonly hmacKey: string;
}

const encode = (payload: object): Uint8Array => new TextEncoder().encode(JSON.stringify(payload));

/** The key that signs requests to CAs. One key may have an account at several CAs. */
export class AccountKey {
  private readonly privateKey: KeyObject;
  private readonly publicJwk: JWK;

  constructor(pem: string) {
    this.privateKey = createPrivateKey(pem);
    this.publicJwk = createPublicKey(this.privateKey).export({ format: 'jwk' });
  }

  static generatePem(): string {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    return privateKey.export({ type: 'pkcs8', format: 'pem' });
  }

  /** The answer to an HTTP-01 challenge is `TOKEN.THUMBPRINT`, so a web server needs nothing else to answer them all. */
  thumbprint(): Promise<string> {
    return calculateJwkThumbprint(this.publicJwk);
  }

  /** A null payload asks for a resource. A null `accountUrl` is for the request that registers the account. */
  sign(url: string, nonce: string, accountUrl: string | null, payload: object | null): Promise<FlattenedJWS> {
    const signer = accountUrl === null ? { jwk: this.publicJwk } : { kid: accountUrl };
    return new FlattenedSign(payload === null ? new Uint8Array() : encode(payload))
      .setProtectedHeader({ alg: 'ES256', nonce, url, ...signer })
      .sign(this.privateKey);
  }

  /** Proves that the holder of this key wants to take over the account of `former` (RFC 8555 section 7.3.5). */
  signTakeOver(former: AccountKey, accountUrl: string, url: string): Promise<FlattenedJWS> {
    return new FlattenedSign(encode({ account: accountUrl, oldKey: former.publicJwk }))
      .setProtectedHeader({ alg: 'ES256', jwk: this.publicJwk, url })
      .sign(this.privateKey);
  }

  bindTo({ keyId, hmacKey }: ExternalAccount, url: string): Promise<FlattenedJWS> {
    return new FlattenedSign(encode(this.publicJwk))
      .setProtectedHeader({ alg: 'HS256', kid: keyId, url })
      .sign(Buffer.from(hmacKey, 'base64url'));
  }
}
