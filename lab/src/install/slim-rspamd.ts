/** With Debian's options, rspamd compiles its patterns for several minutes when it first starts on these servers. */
export const SLIM_RSPAMD = `mkdir -p /etc/rspamd/local.d && cd /etc/rspamd/local.d && echo example >suffixes &&
  echo 'disable_hyperscan = true; url_tld = "/etc/rspamd/local.d/suffixes";' >options.inc`;
