/** A server with port 0 keeps the port that the client has used, so it has none to show. */
export const describeServer = ({ address, port }: { readonly address: string; readonly port: number }): string =>
  port === 0 ? address : `${address} port ${port}`;
