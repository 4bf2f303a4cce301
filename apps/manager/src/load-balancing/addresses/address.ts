export const ADDRESS_PURPOSES = ['virtual-ip', 'quorum-ip'] as const;
export type AddressPurpose = (typeof ADDRESS_PURPOSES)[number];

/** `free`: nothing uses it. `in-use`: a service or its node does. `quorum`: reserved for the cluster's own traffic. */
export const ADDRESS_STATES = ['free', 'in-use', 'quorum'] as const;
export type AddressState = (typeof ADDRESS_STATES)[number];
