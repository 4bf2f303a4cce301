import type { MailPaths } from './places.js';

export const RSPAMD_WORKERS = 3;

/** Renders the files that rspamd reads only when it starts, by name. The agent adds the Lua modules and `bayes.conf`. */
export const renderRspamdFiles = (paths: MailPaths, usesServices: boolean): Record<string, string> => ({
  'rspamd.conf': renderConfiguration(paths, usesServices),
  'lists.conf': WITHOUT_SENDER_SCORE + (usesServices ? '' : WITHOUT_SERVICES),
  'empty.map': '# Stands in for the maps of rspamd.com.\n',
  'signing.conf': SIGNING,
});

/** The rules and scores are Debian's, with the admin's changes in `/etc/rspamd/local.d`. */
const renderConfiguration = (
  paths: MailPaths,
  usesServices: boolean,
): string => `# Written by directorate-agent; what is changed here is overwritten.
.include "$CONFDIR/common.conf"
directorate {
  directory = "${paths.rspamd}";
  counts = "${paths.recipientCounts}";
  uses_feeds = ${usesServices};
}
lua = "${paths.rspamd}/directorate-main.lua";
options {
  .include "$CONFDIR/options.inc"
  .include(try=true; priority=1; duplicate=merge) "$LOCAL_CONFDIR/local.d/options.inc"
}
logging {
  type = "file";
  filename = "${paths.rspamdLog}";
  .include "$CONFDIR/logging.inc"
}
worker "rspamd_proxy" {
  bind_socket = "${paths.milterSocket} mode=0666";
  milter = yes;
  timeout = 120s;
  # The other workers go on while a message keeps one busy.
  count = ${RSPAMD_WORKERS};
  upstream "local" {
    default = yes;
    self_scan = yes;
  }
}
.include(priority=10; duplicate=merge) "${paths.rspamd}/signing.conf"
.include(priority=10; duplicate=merge) "${paths.rspamd}/lists.conf"
.include(duplicate=merge) "${paths.rspamd}/bayes.conf"
`;

const WITHOUT_SENDER_SCORE = `# SenderScore answers unregistered resolvers with a code that rspamd takes for a listing.
rbl {
  rbls {
    senderscore { enabled = false; }
    senderscore_reputation { enabled = false; }
  }
}
`;

const WITHOUT_SERVICES = `# The services of rspamd.com are free only for small, non-commercial use. A Lua module turns their maps off.
rbl {
  rbls {
    RSPAMD_EMAILBL { enabled = false; }
    RSPAMD_URIBL { enabled = false; }
  }
}
asn {
  enabled = false;
}
fuzzy_check {
  rule {
    "rspamd.com" { enabled = false; }
  }
}
`;

const SIGNING = `# The Lua modules choose the keys, and sign after they have settled the From header.
dkim_signing {
  enabled = false;
}
# A site may sign its mail itself.
dkim {
  check_authed = true;
}
arc {
  sign_condition = "return function(task) return task:cache_get('directorate-seal') end";
}
`;
