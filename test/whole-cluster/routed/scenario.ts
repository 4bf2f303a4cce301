export const ROUTED_PROVIDER = {
  name: 'routed-provider',
  about: 'a server with one /32 address becomes a pair, whose public addresses only the provider can move',
};
