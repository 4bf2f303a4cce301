import { DomainError } from '#libs/errors';
import type { CommandResult, CommandRunner, HostCommand, FilePort, Host } from '#libs/host';
import { FakeCopier } from './fake-copier.js';
import { FakeIpvs } from './fake-ipvs.js';
import { FakeMarking } from './fake-marking.js';
import { FakeModules } from './fake-modules.js';
import { FakeNetwork } from './fake-network.js';
import { FakeSites } from './fake-sites.js';
import { FakeKeeper, FakeMounts } from './fake-storage.js';
import { FakeSystem } from './fake-system.js';

/** Files in memory. */
export class FakeFiles implements FilePort {
  readonly contents = new Map<string, string>();

  read(path: string): Promise<string | null> {
    return Promise.resolve(this.contents.get(path) ?? null);
  }

  write(path: string, text: string): Promise<void> {
    this.contents.set(path, text);
    return Promise.resolve();
  }

  remove(path: string): Promise<void> {
    this.contents.delete(path);
    return Promise.resolve();
  }
}

class NoCommands implements CommandRunner {
  run(command: HostCommand): Promise<CommandResult> {
    return Promise.reject(new DomainError('command-failed', `A fake machine has no program ${command.program}.`));
  }
}

/** An in-memory host for tests of planning and decision logic. */
export class FakeHost implements Host {
  readonly commands = new NoCommands();
  readonly modules = new FakeModules();
  readonly ipvs = new FakeIpvs();
  readonly marking = new FakeMarking();
  readonly network = new FakeNetwork(this.modules);
  readonly files = new FakeFiles();
  readonly sites = new FakeSites();
  readonly mounts = new FakeMounts();
  readonly storeServer = new FakeKeeper(this.mounts);
  readonly copier = new FakeCopier();
  readonly system = new FakeSystem();
}
