export const SERVICE_KINDS = ['address', 'firewall-mark', 'ports'] as const;
export type ServiceKind = (typeof SERVICE_KINDS)[number];
