import { createCipheriv, createHash, randomBytes } from 'node:crypto';

/** What the manager passes to Adminer through the user's browser. */
interface AdminerTickets {
  readonly link: { readonly expiresAtMs: number };
  readonly session: {
    readonly expiresAtMs: number;
    readonly site: string;
    readonly serviceId: string;
    readonly database: string;
    readonly user: string;
    readonly password: string;
    /** Says who has opened the session. Adminer shows it to the manager, to learn whether that user still has access. */
    readonly holder: string;
  };
}

const NONCE_BYTES = 12;

/** Encrypts a ticket for the agent's `adminer.php`. The browser can neither read it nor use it as another kind. */
export function encryptAdminerTicket<Kind extends keyof AdminerTickets>(
  key: string,
  kind: Kind,
  ticket: AdminerTickets[Kind],
): string {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv('aes-256-gcm', createHash('sha256').update(key).digest(), nonce);
  cipher.setAAD(Buffer.from(kind));
  const encrypted = Buffer.concat([cipher.update(JSON.stringify(ticket)), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString('base64url');
}
