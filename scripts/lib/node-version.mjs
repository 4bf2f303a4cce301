// This file uses old syntax on purpose, because the outdated Node versions that it rejects must be able to parse it.
const LEAST = 26;

/** Ends the process with one sentence when this Node is too old. */
export function refuseOldNode() {
  if (Number.parseInt(process.versions.node, 10) >= LEAST) return;
  console.error(
    `Directorate needs Node.js ${LEAST} or newer, and this is ${process.versions.node}: install a newer one and start again.`,
  );
  process.exit(1);
}
