import {
  type BooleanField,
  type ChoiceField,
  defaultOf,
  type IntegerField,
  type SpecOf,
  type TextField,
} from './field.js';

interface SettingText extends Omit<TextField, 'isPem' | 'hasLines' | 'isConfidential'> {
  readonly default: string;
  /** What the text must match unless it is empty, or each entry of a list. */
  readonly pattern?: { readonly regex: RegExp; readonly message: string };
}

interface SettingChoice extends ChoiceField {
  readonly default: string;
  /** The name of the choices in the API reference. */
  readonly schemaName?: string;
}

type SettingNumber = IntegerField & ({ readonly default: number } | { readonly nullMeans: string });

/** A switch, number, choice, short text or list of words. See docs/development/adding-a-kind.md. */
export type SiteSetting = (BooleanField | SettingNumber | SettingChoice | SettingText) & {
  /** The setting in the middle of a sentence, such as "the page cache". */
  readonly noun: string;
  /** Whether app servers get the setting with the site. They do not get `false`, null, or an empty text or list. */
  readonly isForNodes: boolean;
  /** Whether changing it needs a role with `sites:write`, because it gives the site more of what all sites share. */
  readonly isForOperators: boolean;
  /** The heading above its flags in the help of `sites add` and `sites update`. */
  readonly flagGroup: 'Options' | 'HTTPS' | 'Web server' | 'PHP' | 'Limits';
  /** The panel's dialog that gets an input for it. Null if it has a control of its own, or none. */
  readonly dialog: 'site' | 'php' | 'limits' | null;
  /** Replaces `help` in that dialog. */
  readonly formHelp?: string;
};

/**
 * The plain settings of a site. Their columns, defaults, validation, audit entries, views, flags and inputs, and their
 * place in the nodes' documents, are derived from this table.
 */
export const SITE_SETTINGS = {
  description: {
    type: 'text',
    default: '',
    maxLength: 200,
    example: 'Web shop',
    label: 'Description',
    noun: 'the description',
    help: 'A free-text description.',
    isForNodes: false,
    isForOperators: false,
    flagGroup: 'Options',
    dialog: 'site',
  },
  quotaFiles: {
    type: 'integer',
    default: 0,
    min: 0,
    max: 2_000_000_000,
    label: 'File limit',
    noun: 'the file limit',
    help: 'The most files and directories that the site may have. 0 means no limit.',
    formHelp: 'The most files and directories that the site may have. 0 allows most of what the store has free.',
    flag: ['--files <count>', 'maximum number of files; 0 for no limit'],
    isForNodes: false,
    isForOperators: true,
    flagGroup: 'Options',
    dialog: 'site',
  },
  allowsShell: {
    type: 'boolean',
    default: false,
    label: 'Shell access',
    noun: 'the shell access',
    help: "If true, the keys of the site's upload accounts open a shell by SSH, and users with a grant on the site can run commands.",
    flags: {
      on: ['--shell', "allow the site's owner to use SSH and to run commands"],
      off: ['--no-shell', 'switch the shell off, and end its sessions'],
    },
    isForNodes: true,
    isForOperators: true,
    flagGroup: 'Options',
    dialog: null,
  },
  automaticHttps: {
    type: 'choice',
    default: 'enabled',
    choices: ['enabled', 'redirect', 'disabled'],
    schemaName: 'HttpsMode',
    label: 'Automatic HTTPS',
    noun: 'automatic HTTPS',
    help: "Whether the site gets a certificate from the cluster's certificate authorities, if there are any. `redirect` also redirects HTTP to HTTPS for the names that have one.",
    flag: ['--automatic-https <mode>', 'get a certificate by ACME; redirect also sends visitors to HTTPS'],
    isForNodes: false,
    isForOperators: false,
    flagGroup: 'HTTPS',
    dialog: null,
  },
  documentRoot: {
    type: 'text',
    default: '',
    example: 'public',
    pattern: {
      regex: /^\w[\w.-]{0,63}(\/\w[\w.-]{0,63}){0,7}$/,
      message: 'must be a directory below html, such as public or app/web, of letters, digits and . _ -',
    },
    label: 'Document root',
    noun: 'the document root',
    help: 'The directory below `html` that is served. Empty for `html` itself.',
    formHelp: 'The directory below html that is served, such as public for Laravel. Empty serves html itself.',
    flag: ['--document-root <directory>', 'the directory below html that is served, such as public; . for html'],
    isForNodes: true,
    isForOperators: false,
    flagGroup: 'Web server',
    dialog: 'php',
  },
  usesApache: {
    type: 'boolean',
    default: false,
    label: 'Apache',
    noun: 'Apache',
    help: 'Serves the site with Apache behind nginx, which applies its `.htaccess` files.',
    flags: {
      on: ['--apache', 'serve the site with Apache behind nginx, which applies its .htaccess files'],
      off: ['--no-apache', 'serve the site with nginx alone'],
    },
    isForNodes: true,
    isForOperators: false,
    flagGroup: 'Web server',
    dialog: null,
  },
  usesPageCache: {
    type: 'boolean',
    default: false,
    label: 'Page cache',
    noun: 'the page cache',
    help: 'If true, the app servers cache the pages that the application allows them to cache. The cache is not used while `usesApache` is true.',
    flags: {
      on: ['--page-cache', 'cache the pages that the application allows to be cached (the default with WordPress)'],
      off: ['--no-page-cache', 'run PHP for every page'],
    },
    isForNodes: true,
    isForOperators: false,
    flagGroup: 'Web server',
    dialog: null,
  },
  keepsFilesOpen: {
    type: 'boolean',
    default: false,
    label: 'Keep files open',
    noun: 'the cache of open files',
    help: "If true, nginx keeps the site's files open, which is faster. Enable this only if the site's files are always replaced by renaming a new file over the old file, as rsync does.",
    formHelp:
      'This speeds up a busy site. Use it only if files are replaced by renaming, as rsync does, and the site does not update itself.',
    flags: {
      on: [
        '--keep-files-open',
        'cache open files for speed; safe only if files are replaced by renaming, as rsync does',
      ],
      off: ['--no-keep-files-open', 'open the file again for every request'],
    },
    isForNodes: true,
    isForOperators: false,
    flagGroup: 'Web server',
    dialog: 'site',
  },
  php: {
    type: 'boolean',
    default: true,
    label: 'PHP',
    noun: 'PHP',
    help: 'Whether PHP files are run.',
    flags: { on: ['--php', 'enable PHP'], off: ['--no-php', 'disable PHP'] },
    isForNodes: true,
    isForOperators: false,
    flagGroup: 'PHP',
    dialog: null,
  },
  // This saves most requests to the NFS server. Links in the path of the document root are always followed.
  cachesLinks: {
    type: 'boolean',
    default: true,
    label: 'Remember where symbolic links lead',
    noun: "PHP's link cache",
    help: "If true, PHP remembers where the symbolic links in a script's path lead, which is much faster on NFS. After a link below the document root has changed, PHP must then be restarted. False for sites from before release 0.4.",
    formHelp:
      'PHP is much faster with this. If a deployment changes a link below the document root, restart PHP afterwards.',
    flags: {
      on: [
        '--php-link-cache',
        'let PHP remember where symbolic links lead, which is faster (the default for new sites)',
      ],
      off: ['--no-php-link-cache', 'make PHP follow a changed symbolic link without a restart'],
    },
    isForNodes: true,
    isForOperators: false,
    flagGroup: 'PHP',
    dialog: 'php',
  },
  allowsDirectSmtp: {
    type: 'boolean',
    default: false,
    label: 'Direct connections to port 25',
    noun: 'the access to port 25',
    help: "If true, the site's connections to port 25 are not redirected to the cluster's mail, so its mail limit and the rules for senders do not apply to them.",
    formHelp: 'The site can then send any amount of mail as any sender. Allow this only if you trust its code.',
    flags: {
      on: ['--direct-smtp', 'let the site connect to port 25 of any server, past its mail limit'],
      off: ['--no-direct-smtp', "redirect the site's connections to port 25 to the cluster's mail (the default)"],
    },
    isForNodes: true,
    isForOperators: true,
    flagGroup: 'Limits',
    dialog: 'limits',
  },
} as const satisfies Readonly<Record<string, SiteSetting>>;

export type SiteSettingName = keyof typeof SITE_SETTINGS;
export type SiteSettingValues = SpecOf<{ readonly fields: typeof SITE_SETTINGS }>;

/** The settings with their names, in the order of the table. */
export const SITE_SETTING_LIST = Object.entries<SiteSetting>(SITE_SETTINGS) as [SiteSettingName, SiteSetting][];

export const DEFAULT_SITE_SETTINGS = Object.fromEntries(
  SITE_SETTING_LIST.map(([name, setting]) => [name, defaultOf(setting)]),
) as SiteSettingValues;

/** Picks the settings out of `present`, and replaces those that `written` has. */
export const mergeSiteSettings = (present: SiteSettingValues, written: Partial<SiteSettingValues>): SiteSettingValues =>
  Object.fromEntries(
    // Null is a value, so `??` would not do.
    SITE_SETTING_LIST.map(([name]) => [name, (written[name] === undefined ? present : written)[name]]),
  ) as SiteSettingValues;

export const pickSiteSettings = (site: SiteSettingValues): SiteSettingValues => mergeSiteSettings(site, {});
