import type { DirectoryMirror } from '#libs/host';
import { isWithin } from '../../daemons/directory-definition.js';
import type { ServiceCatalogue } from '../../daemons/service-catalogue.js';
import type { DataLedger } from './data-ledger.js';

export interface LiveDirectoriesOptions {
  readonly ledger: DataLedger;
  readonly mirror: DirectoryMirror;
  readonly catalogue: Pick<ServiceCatalogue, 'readDirectories'>;
}

export interface LiveDirectory {
  readonly name: string;
  readonly path: string;
  readonly isEmpty: boolean;
  readonly mayBeEmpty: boolean;
  readonly mountPoint: string;
  /** Another file system that is mounted below the directory. */
  readonly innerMount: string | undefined;
}

/** Turns the names of catalogue directories into paths. Each method throws if the directory is unsafe to use. */
export class LiveDirectories {
  constructor(private readonly options: LiveDirectoriesOptions) {}

  /** Checks that the data which the services wrote here is still there. */
  async assertIntact(roleId: string, name: string): Promise<LiveDirectory> {
    const found = await this.examine(roleId, name);
    const wasFilled = this.options.ledger.get(roleId).seen?.find((one) => one.name === name)?.isFilled === true;
    if (found.isEmpty && wasFilled && !found.mayBeEmpty)
      throw new Error(
        `The directory ${found.path} has become empty. Mount its disk, or set mayBeEmpty in the catalogue.`,
      );
    await this.remember(roleId, found);
    return found;
  }

  async resolveSource(roleId: string, name: string): Promise<LiveDirectory> {
    return refuseInnerMount(await this.assertIntact(roleId, name));
  }

  async resolveTarget(roleId: string, name: string): Promise<LiveDirectory> {
    return refuseInnerMount(await this.examine(roleId, name));
  }

  async remember(roleId: string, { name, mountPoint, isEmpty }: LiveDirectory): Promise<void> {
    const { ledger } = this.options;
    const { seen = [] } = ledger.get(roleId);
    if (seen.some((one) => one.name === name && one.mountPoint === mountPoint && one.isFilled !== isEmpty)) return;
    const others = seen.filter((one) => one.name !== name);
    await ledger.update(roleId, { seen: [...others, { name, mountPoint, isFilled: !isEmpty }] });
  }

  private async examine(roleId: string, name: string): Promise<LiveDirectory> {
    const { catalogue, mirror, ledger } = this.options;
    const entry = (await catalogue.readDirectories()).get(name);
    if (entry === undefined) throw new Error(`There is no directory ${name} in this node's catalogue.`);
    const { directory: path, mayBeEmpty } = entry;
    // This comes first, because it makes an automounter mount the disk.
    const facts = await mirror.examine(path);
    const mounts = await mirror.listMountPoints();
    const expected = entry.mountPoint ?? ledger.get(roleId).seen?.find((one) => one.name === name)?.mountPoint ?? '/';
    if (expected !== '/' && isWithin(path, expected) && !mounts.includes(expected))
      throw new Error(`No disk is mounted at ${expected}. Mount it, or change mountPoint in the catalogue.`);
    if (facts === null) throw new Error(`The directory ${path} does not exist. Create it, or mount its disk.`);
    // A service's user could otherwise point the link at any directory of the node.
    if (facts.realPath !== path)
      throw new Error(`The path ${path} contains a symbolic link. Name the real path in the catalogue.`);
    const [mountPoint = '/'] = mounts.filter((one) => isWithin(path, one)).sort((a, b) => b.length - a.length);
    const innerMount = mounts.find((one) => one !== path && isWithin(one, path));
    return { name, path, isEmpty: facts.isEmpty, mayBeEmpty, mountPoint, innerMount };
  }
}

/** On a source, such a file system could be missing unnoticed. On a target, rsync would delete its files. */
function refuseInnerMount(directory: LiveDirectory): LiveDirectory {
  if (directory.innerMount === undefined) return directory;
  throw new Error(
    `Another file system is mounted at ${directory.innerMount}. Name only directories that contain no mount point.`,
  );
}
