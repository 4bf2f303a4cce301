/** The gateway's own version; equal to that of package.json (a spec compares them). */
export const GATEWAY_VERSION = '0.5.0';
