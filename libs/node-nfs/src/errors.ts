/** The error that a server returned, named as in RFC 5531, or the reason why there was no reply. */
export type RpcErrorCode =
  | 'UNREACHABLE'
  | 'NO_LOW_PORT'
  | 'TIMEOUT'
  | 'CLOSED'
  | 'MALFORMED'
  | 'TOO_LARGE'
  | RejectCode
  | AcceptCode;

type AcceptCode = 'PROG_UNAVAIL' | 'PROG_MISMATCH' | 'PROC_UNAVAIL' | 'GARBAGE_ARGS' | 'SYSTEM_ERR';
type RejectCode = 'RPC_MISMATCH' | AuthCode;
type AuthCode =
  | 'AUTH_BADCRED'
  | 'AUTH_REJECTEDCRED'
  | 'AUTH_BADVERF'
  | 'AUTH_REJECTEDVERF'
  | 'AUTH_TOOWEAK'
  | 'AUTH_INVALIDRESP'
  | 'AUTH_FAILED'
  | 'RPCSEC_GSS_CREDPROBLEM'
  | 'RPCSEC_GSS_CTXPROBLEM';

/** The versions that a server supports, if it does not support the requested one. */
export interface VersionRange {
  readonly lowest: number;
  readonly highest: number;
}

export class RpcError extends Error {
  override readonly name = 'RpcError';

  constructor(
    readonly code: RpcErrorCode,
    message: string,
    readonly details: { readonly cause?: unknown; readonly versions?: VersionRange } = {},
  ) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
  }
}

/** A call that returned a status other than OK. `status` is named as in the RFC, such as `NFS4ERR_PERM`. */
export class NfsStatusError extends Error {
  override readonly name = 'NfsStatusError';

  constructor(
    readonly operation: string,
    readonly status: string,
    /** The index of the operation in its compound. */
    readonly place = 0,
  ) {
    super(`${operation} was answered with ${status}`);
  }
}
