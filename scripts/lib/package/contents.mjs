import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { run } from '../process.mjs';
import { PROJECT } from '../project.mjs';
import { NODE, provideNode } from '../runtime/provide-node.mjs';
import { locked, npmPackage } from './npm-package.mjs';

/** Maps Debian's architecture names to npm's. */
export const PROCESSORS = { amd64: 'x64', arm64: 'arm64' };

const VERSION = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')).version;
const BUNDLES = join(PROJECT, 'dist/bundle');
const MANUAL = join(PROJECT, 'dist/manual');
const LIBRARY = 'usr/lib/directorate';

const koffiModules = (processor) => ['koffi', `@koromix/koffi-linux-${processor}`];
/** The architecture-specific native modules that each program needs beside its bundle. */
const MODULES = {
  agent: koffiModules,
  manager: (processor) => ['@node-rs/argon2', `@node-rs/argon2-linux-${processor}-gnu`, ...koffiModules(processor)],
};

/** Downloads everything that this host's packages contain, so that building them needs no network. */
export async function fetchContents() {
  const modules = [...Object.values(PROCESSORS).flatMap(MODULES.agent), ...MODULES.manager(process.arch)];
  await Promise.all([provideNode(process.arch), ...[...new Set(modules)].map(locked).map(npmPackage)]);
}

/**
 * The built files of each package, which are added to its static files from packaging/. The runtime package's version
 * is that of Node.js, followed by the project's.
 */
export const PACKAGES = {
  'directorate-runtime': {
    version: `${NODE.version}+${VERSION}`,
    async fill(root, processor) {
      const { directory, source } = await provideNode(processor);
      put(join(directory, 'bin/node'), root, `${LIBRARY}/runtime/node`);
      document(root, 'directorate-runtime', [join(directory, 'LICENSE')]);
      const record = `Kind: ${source.kind}\nFile: ${source.file}\nChecksum: ${source.checksum}\n`;
      write(root, 'usr/share/doc/directorate-runtime/node-source', record);
    },
  },
  'directorate-cli': {
    version: VERSION,
    architecture: 'all',
    async fill(root) {
      const program = join(BUNDLES, 'cli.mjs');
      put(program, root, `${LIBRARY}/cli/cli.mjs`);
      put(join(PROJECT, 'docs/directorate.1'), root, 'usr/share/man/man1/directorate.1');
      for (const [shell, path] of Object.entries(COMPLETIONS)) {
        const { output } = await run(process.execPath, [program, 'completion', shell]);
        write(root, path, output);
      }
      document(root, 'directorate-cli', [join(BUNDLES, 'cli.licenses.txt')]);
    },
  },
  'directorate-agent': {
    version: VERSION,
    async fill(root, processor) {
      for (const name of ['agent.mjs', 'sms-gateway.mjs']) put(join(BUNDLES, name), root, `${LIBRARY}/agent/${name}`);
      for (const name of MODULES.agent(processor)) await addModule(root, 'agent', name);
      document(
        root,
        'directorate-agent',
        ['agent', 'sms-gateway'].map((name) => join(BUNDLES, `${name}.licenses.txt`)),
      );
    },
  },
  'directorate-manager': {
    version: VERSION,
    async fill(root, processor, make) {
      put(join(BUNDLES, 'manager.mjs'), root, `${LIBRARY}/manager/manager.mjs`);
      put(join(BUNDLES, 'swagger-ui'), root, `${LIBRARY}/manager/swagger-ui`);
      put(join(PROJECT, 'dist/panel'), root, `${LIBRARY}/manager/panel`);
      put(MANUAL, root, `${LIBRARY}/manager/manual`);
      link('../../../lib/directorate/manager/manual', root, 'usr/share/doc/directorate-manager/manual');
      for (const name of MODULES.manager(processor)) await addModule(root, 'manager', name);
      // Debian ships redis-server and redis-check-rdb as one binary, which chooses its mode by the name under which it
      // is run. The redis-server package provides such a link in /usr/bin, but that package would also start a second,
      // unused Redis.
      link('/usr/bin/redis-check-rdb', root, `${LIBRARY}/manager/redis-server`);
      for (const unit of ['backup', 'backup-destination', 'init', 'redis']) {
        const settings = `usr/lib/systemd/system/directorate-${unit}.service.d/sandbox.conf`;
        link('../directorate-manager.service.d/sandbox.conf', root, settings);
      }
      link('directorate-manager.8.gz', root, 'usr/share/man/man8/directorate-setup.8.gz');
      // Packages for new nodes of any architecture.
      const packages = join(root, 'usr/share/directorate/packages');
      mkdirSync(packages, { recursive: true });
      for (const architecture of Object.keys(PROCESSORS)) await make('directorate-agent', architecture, packages);
      document(root, 'directorate-manager', [join(BUNDLES, 'manager.licenses.txt'), join(MANUAL, 'licenses.txt')]);
    },
  },
};

const COMPLETIONS = {
  bash: 'usr/share/bash-completion/completions/directorate',
  zsh: 'usr/share/zsh/vendor-completions/_directorate',
  fish: 'usr/share/fish/vendor_completions.d/directorate.fish',
};

/** Excludes sources, type declarations, and code for C libraries other than Debian's. */
const isNeeded = (path) =>
  !/\/(doc|lib|vendor|musl_\w+|cnoke\.cjs)$/.test(path) && !/\.(cc|hh|inc|def|S|asm|ts|md)$/.test(path);

async function addModule(root, program, name) {
  cpSync(await npmPackage(locked(name)), join(root, LIBRARY, program, 'node_modules', name), {
    recursive: true,
    filter: isNeeded,
  });
}

function put(from, root, to) {
  cpSync(from, join(root, to), { recursive: true });
}

/** Links are created at build time, because not every copy of the sources preserves them. */
function link(target, root, path) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  symlinkSync(target, join(root, path));
}

function write(root, path, content) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
}

/** Writes the licence terms of everything in the package, as Debian requires. */
function document(root, name, licenses) {
  const own = readFileSync(join(PROJECT, 'LICENSE'), 'utf8');
  const others = licenses.map((path) => `\n\n${basename(path)}\n\n${readFileSync(path, 'utf8')}`);
  write(root, `usr/share/doc/${name}/copyright`, own + others.join(''));
}
