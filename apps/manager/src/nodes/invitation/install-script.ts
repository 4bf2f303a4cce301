/** Where a host downloads its packages, and how it verifies the manager. */
export interface InstallSource {
  /** Managers as `address:port`, best first. */
  readonly managers: readonly string[];
  /** SHA-256 of the manager's certificate, for `directorate-agent ask`. */
  readonly fingerprint: string;
  /** SHA-256 of the manager's public key in base64, for curl(1). */
  readonly keyPin: string;
  readonly token: string;
}

const PACKAGES = ['directorate-runtime', 'directorate-agent'] as const;

/**
 * Checks a value before it goes into a shell command. No legitimate value needs quoting, so a value with special
 * characters indicates a bug and is refused.
 */
function plain(word: string): string {
  if (!/^[\w.:,[\]/+=-]+$/.test(word)) throw new Error(`${JSON.stringify(word)} must not reach a shell`);
  return word;
}

const curl = ({ keyPin, token }: InstallSource): string =>
  `curl -fsSk --pinnedpubkey 'sha256//${plain(keyPin)}' -H 'x-join-token: ${plain(token)}'`;
const urlOf = ({ managers }: InstallSource, path: string): string =>
  `https://${plain(managers[0] ?? '')}/api/v1/${path}`;

/** The one-line command for a host without Directorate. curl trusts only the pinned key and uses no CA. */
export const installCommand = (source: InstallSource): string =>
  `${curl(source)} '${urlOf(source, 'node-installer')}' | sh`;

/** The script that the install command runs. It is wrapped in `main` so that a partial download runs nothing. */
export function installScript(source: InstallSource): string {
  const { managers, fingerprint, token } = source;
  return `#!/bin/sh
# Installs the Directorate agent from the manager, and sends a request to join the cluster.
set -eu

refuse() {
  echo "$1" >&2
  exit 1
}

main() {
  [ "$(id -u)" = 0 ] || refuse 'Run this as root.'
  command -v apt-get >/dev/null || refuse 'This system has no apt. Packages are available only for Debian 12 and newer.'
  processor=$(dpkg --print-architecture)
  directory=$(mktemp -d)
  trap 'rm -rf "$directory"' EXIT
  # apt reads the packages as an unprivileged user.
  chmod 755 "$directory"
  for name in ${PACKAGES.join(' ')}; do
    ${curl(source)} -o "$directory/$name.deb" '${urlOf(source, 'node-packages/')}'"\${name}_$processor.deb" ||
      refuse "The manager has no package $name for $processor. Put one into /var/cache/directorate on the manager, or install it by hand."
  done
  apt-get update -q || echo 'Continuing with the existing package lists.' >&2
  DEBIAN_FRONTEND=noninteractive apt-get install -qy "$directory"/*.deb </dev/null
  directorate-agent ask ${managers.map(plain).join(',')} --fingerprint ${plain(fingerprint)} --token ${plain(token)}
}

main
`;
}
