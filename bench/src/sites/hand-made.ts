import type { LabMachine } from '../../../lab/src/types.js';

const FOLDER = '/etc/by-hand';
const FILE = `${FOLDER}/nginx.conf`;
const PORT = 8090;
const WWW = `${FOLDER}/www`;
const FIRST_UID = 61_000;
const LIMIT_MS = 120_000;

/**
 * A directory on each node's own disk. It is served as `disk.plain.example`, and with cached open files as
 * `disk.open.example`.
 */
export const DISK_FOLDER = `${WWW}/plain/html`;

const renderServer = (name: string, rest: string): string =>
  `server { listen ${PORT} ${name}; root ${WWW}/$site/html; disable_symlinks if_not_owner from=${WWW}/$site; ${rest} }`;

/** One nginx that reads the files itself, and finds the site by its host name. */
const CONFIGURATION = `user www-data;
worker_processes auto;
pid ${FOLDER}/nginx.pid;
error_log ${FOLDER}/error.log warn;
events { worker_connections 8192; }
http {
  include /etc/nginx/mime.types;
  access_log ${FOLDER}/access.log combined buffer=64k flush=1s;
  sendfile on;
  tcp_nopush on;
  map_hash_max_size 4096;
  map $host $site { disk.plain.example plain; disk.open.example plain; include ${FOLDER}/names; }
  ${renderServer('default_server', '')}
  ${renderServer('', 'server_name disk.open.example; open_file_cache max=2000 inactive=20s; open_file_cache_valid 1s;')}
}`;

async function sh(machine: LabMachine, script: string): Promise<void> {
  const { exitCode, stdout, stderr } = await machine.exec(['sh', '-ec', script], { timeoutMs: LIMIT_MS });
  if (exitCode !== 0) throw new Error(`${machine.name}: ${stdout}${stderr}`);
}

/** Creates sites as an admin's script would, node by node, with the agents' steps. */
export class HandMadeSites {
  readonly port = PORT;

  constructor(
    private readonly keeper: LabMachine,
    private readonly nodes: readonly LabMachine[],
    /** The store's path on the NFS server, and its mount point on the nodes. */
    private readonly places: { readonly kept: string; readonly mounted: string },
  ) {}

  /** Starts the web servers in advance, so that their startup is not measured. */
  async prepare(): Promise<void> {
    for (const node of this.nodes) {
      await sh(
        node,
        `mkdir -p ${DISK_FOLDER}
         touch ${FOLDER}/names
         cat > ${FILE} <<'END'\n${CONFIGURATION}\nEND
         nginx -c ${FILE}`,
      );
    }
  }

  async make(number: number, domain: string): Promise<void> {
    const [user, uid] = [`hand-${number}`, FIRST_UID + number];
    const folder = `${this.places.kept}/${user}`;
    await sh(
      this.keeper,
      `install -d -o ${uid} -g ${uid} ${folder} ${folder}/html
       chattr +P -p ${uid} ${folder}
       setquota -P ${uid} 2048 2048 1000 1000 ${this.places.kept}
       echo hello > ${folder}/html/index.html`,
    );
    for (const node of this.nodes) {
      await sh(
        node,
        `useradd --uid ${uid} --no-create-home --home-dir ${WWW}/${user} ${user}
         ln -s ${this.places.mounted}/${user} ${WWW}/${user}
         echo '${domain} ${user};' >> ${FOLDER}/names
         nginx -t -q -c ${FILE}
         nginx -c ${FILE} -s reload`,
      );
    }
  }
}
