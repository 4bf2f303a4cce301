import type { WebToolsSection } from '#libs/contracts';

type Replace = (secret: string) => string;

const inTool = <Tool extends NonNullable<WebToolsSection['adminer']>>(tool: Tool, replace: Replace): Tool => ({
  ...tool,
  key: replace(tool.key),
  tls: tool.tls && { ...tool.tls, keyPem: replace(tool.tls.keyPem) },
});

/** Replaces each secret in the section `webTools`. */
export const inWebTools = ({ adminer, webmail }: WebToolsSection, replace: Replace): WebToolsSection => ({
  ...(adminer && { adminer: inTool(adminer, replace) }),
  ...(webmail && {
    webmail: {
      ...inTool(webmail, replace),
      database: { ...webmail.database, password: replace(webmail.database.password) },
      ...(webmail.sitesPassword !== undefined && { sitesPassword: replace(webmail.sitesPassword) }),
    },
  }),
});
