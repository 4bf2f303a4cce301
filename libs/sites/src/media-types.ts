/** Common types of `/etc/mime.types` that nginx's own list lacks. Browsers would offer these files as downloads. */
const TYPES: Readonly<Record<string, string>> = {
  'application/epub+zip': 'epub',
  'application/geo+json': 'geojson',
  'application/gpx+xml': 'gpx',
  'application/ld+json': 'jsonld',
  'application/manifest+json': 'webmanifest',
  'application/dash+xml': 'mpd',
  'application/rdf+xml': 'rdf',
  'application/vnd.android.package-archive': 'apk',
  'application/x-gzip': 'gz tgz',
  'application/x-tar': 'tar',
  'application/xslt+xml': 'xsl xslt',
  'audio/aac': 'aac',
  'audio/flac': 'flac',
  'audio/mpegurl': 'm3u',
  'audio/ogg': 'oga opus',
  'audio/x-wav': 'wav',
  'font/otf': 'otf',
  'font/ttf': 'ttf',
  'image/apng': 'apng',
  'image/heic': 'heic',
  'image/jpeg': 'jfif jpe',
  'image/jxl': 'jxl',
  'model/gltf+json': 'gltf',
  'model/gltf-binary': 'glb',
  'text/calendar': 'ics',
  'text/csv': 'csv',
  'text/javascript': 'mjs',
  'text/markdown': 'md',
  'text/plain': 'srt text',
  'text/vcard': 'vcf',
  'text/vtt': 'vtt',
  'video/ogg': 'ogv',
  'video/x-matroska': 'mkv',
};

export const MORE_MEDIA_TYPES = `types {\n${Object.entries(TYPES)
  .map(([type, extensions]) => `  ${type} ${extensions};\n`)
  .join('')}}`;

/** Formats of text that cannot name their own encoding, as HTML, XML and CSS can. */
export const PLAIN_TEXT_FILE = /\.(?:txt|text|srt|md|csv|ics|vcf)$/i;
export const PLAIN_TEXT_TYPES = ['text/plain', 'text/markdown', 'text/csv', 'text/calendar', 'text/vcard'];

/**
 * Extensions of files that are usually large. They are read in threads, so that a slow store does not block other
 * visitors.
 */
export const LARGE_FILE_EXTENSIONS = [
  '7z',
  'avi',
  'bz2',
  'deb',
  'dmg',
  'exe',
  'flac',
  'gz',
  'iso',
  'm4a',
  'm4v',
  'mkv',
  'mov',
  'mp3',
  'mp4',
  'mpe?g',
  'msi',
  'ogg',
  'ogv',
  'pdf',
  'rar',
  'rpm',
  'tar',
  'tgz',
  'wav',
  'webm',
  'wmv',
  'xz',
  'zip',
  'zst',
];

/** The media types that nginx compresses. */
export const COMPRESSED_MEDIA_TYPES = [
  'text/plain',
  'text/css',
  'text/csv',
  'text/xml',
  'text/javascript',
  'application/javascript',
  'application/json',
  'application/manifest+json',
  'application/wasm',
  'application/xhtml+xml',
  'application/xml',
  'application/rss+xml',
  'application/atom+xml',
  'image/svg+xml',
  'font/ttf',
  'font/otf',
];
