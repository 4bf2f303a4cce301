import { MAIL_PORTS } from '#libs/contracts';

const renderServer = (element: string, type: string, hostName: string, port: number): string =>
  `<${element} type="${type}"><hostname>${hostName}</hostname><port>${port}</port><socketType>SSL</socketType>` +
  `<authentication>password-cleartext</authentication><username>%EMAILADDRESS%</username></${element}>`;

/** Renders the settings that Thunderbird and other mail clients fetch from the web site of an address's domain. */
export const renderAutoconfig = (hostName: string): string =>
  [
    `<?xml version="1.0"?><clientConfig version="1.1"><emailProvider id="${hostName}">`,
    '<domain>%EMAILDOMAIN%</domain><displayName>%EMAILADDRESS%</displayName>',
    renderServer('incomingServer', 'imap', hostName, MAIL_PORTS.imaps),
    renderServer('incomingServer', 'pop3', hostName, MAIL_PORTS.pop3s),
    renderServer('outgoingServer', 'smtp', hostName, MAIL_PORTS.submissions),
    '</emailProvider></clientConfig>',
  ].join('');
