/** Debian's kernel package, for advice that an admin pastes into a shell on a node of any architecture. */
export const KERNEL_PACKAGE = 'linux-image-$(dpkg --print-architecture)';
