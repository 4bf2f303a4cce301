const PASSED_ON = /^(path$|directorate_node_source$|npm_config_|node_extra_|ssl_|https?_proxy|no_proxy)/i;

/** What a build needs of this host's environment: its Node.js and npm, proxies, certificates and download sources. */
export const BUILD_ENVIRONMENT = Object.fromEntries(
  Object.entries(process.env).filter((entry): entry is [string, string] => PASSED_ON.test(entry[0])),
);
