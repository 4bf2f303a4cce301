import type { FileHandle } from 'node:fs/promises';
import { PACKAGE_NAMES, type PackageName, RELEASE_VERSION } from '#libs/contracts';
import { type ArMember, listArMembers, readAt } from './ar-members.js';
import { type ControlFields, parseControl } from './control-fields.js';
import { PackageFault } from './package-fault.js';
import { readTarMember } from './tar-member.js';

/** What a package of Directorate says about itself. */
export interface PackageFacts {
  readonly name: PackageName;
  readonly version: string;
  readonly architecture: string;
  /** The release of Directorate. The version of the runtime is that of Node.js, followed by `+` and the release. */
  readonly release: string;
  /** The lines that describe the package in the index of a repository. */
  readonly control: string;
}

const PROGRAMS: Readonly<Record<PackageName, string>> = {
  'directorate-runtime': 'usr/lib/directorate/runtime/node',
  'directorate-cli': 'usr/lib/directorate/cli/cli.mjs',
  'directorate-manager': 'usr/lib/directorate/manager/manager.mjs',
  'directorate-agent': 'usr/lib/directorate/agent/agent.mjs',
};
const ARCHITECTURES = ['amd64', 'arm64', 'all'];
/** Other fields stay out of the index, where one such as `Filename` would make apt download another file. */
const INDEXED_FIELDS = [
  'Package',
  'Version',
  'Architecture',
  'Installed-Size',
  'Maintainer',
  'Section',
  'Priority',
  'Description',
  'Pre-Depends',
  'Depends',
  'Recommends',
  'Suggests',
  'Conflicts',
  'Breaks',
  'Replaces',
  'Provides',
];
const CONTROL_MAX_BYTES = 2 ** 16;

/** Reads a whole package. Throws a `PackageFault` if it is damaged, or is not one of Directorate's. */
export async function examinePackage(file: FileHandle): Promise<PackageFacts> {
  const [format, control, data] = await listArMembers(file);
  if (format === undefined || control === undefined || data === undefined)
    throw new PackageFault('is truncated: it ends before its files');
  const hasFormat = format.bytes === 4 && (await readAt(file, format.start, 4)).toString() === '2.0\n';
  const names = [format, control, data].map(({ name }) => name).join();
  if (!hasFormat || !/^debian-binary,control\.tar(\.\w+)?,data\.tar(\.\w+)?$/.test(names))
    throw new PackageFault('is damaged: it does not have the parts of a Debian package');
  const facts = identify(await readControl(file, control));
  const program = PROGRAMS[facts.name];
  if (!(await readTarMember(file, data)).has(program))
    throw new PackageFault(`is not a package of Directorate: it is called ${facts.name}, but lacks /${program}`);
  return facts;
}

async function readControl(file: FileHandle, member: ArMember): Promise<ControlFields> {
  let text = '';
  await readTarMember(file, member, async (path, { header, body }) => {
    if (path === 'control' && header.size <= CONTROL_MAX_BYTES) text = await new Response(body).text();
  });
  return parseControl(text);
}

function identify(fields: ControlFields): PackageFacts {
  const [given, version, architecture] = ['package', 'version', 'architecture'].map((key) => fields.get(key));
  if (given === undefined || version === undefined || architecture === undefined)
    throw new PackageFault('is damaged: its control file lacks the name, the version or the architecture');
  const quote = (value: string): string => JSON.stringify(value.slice(0, 80));
  const name = PACKAGE_NAMES.find((one) => one === given);
  if (name === undefined) throw new PackageFault(`is not a package of Directorate: it contains ${quote(given)}`);
  const release = name === 'directorate-runtime' ? (/^\d[\d.]{0,20}\+(.*)$/.exec(version)?.[1] ?? '') : version;
  if (!RELEASE_VERSION.test(release))
    throw new PackageFault(`has the version ${quote(version)}, which is not that of a Directorate release`);
  if (!ARCHITECTURES.includes(architecture))
    throw new PackageFault(`is for the architecture ${quote(architecture)}, which Directorate does not support`);
  const lines = INDEXED_FIELDS.flatMap((key) => {
    const value = fields.get(key.toLowerCase());
    return value === undefined ? [] : `${key}: ${value}\n`;
  });
  return { name, version, architecture, release, control: lines.join('') };
}
