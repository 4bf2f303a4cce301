/** Words a provider's final state and error code as the reason in a message's history. */
export const formatReceiptReason = (state: string, code: string | null): string =>
  `the provider says ${state}${code === null || /^0*$/.test(code) ? '' : `, code ${code}`}`;

/** Recovers the state and the code for the client's receipt. Both are empty if the reason is not from a receipt. */
export function parseReceiptReason(reason: string | null): { readonly state: string; readonly code: string } {
  const [, state = '', code = ''] = /^the provider says ([^,]+)(?:, code (\w+))?/.exec(reason ?? '') ?? [];
  return { state, code };
}
