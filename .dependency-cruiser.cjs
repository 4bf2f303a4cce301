/** Imports point one way: apps → libs/host → pure libs → libs/domain. */
const manager = '^apps/manager/src/';
const lowestLayers = ['platform', 'records', 'changes/model', 'fleet', 'changes'];
/**
 * The manager's layers. Each may import only those listed before it. A subdirectory that is listed has its own place,
 * apart from the rest of its feature.
 */
const layers = [
  ...lowestLayers,
  'access/authentication',
  'load-balancing',
  'storage/stores',
  'sites',
  'storage',
  'dns',
  'https',
  'nodes',
  'access',
  'sms',
  'redundancy',
  'databases',
  'sites/wordpress',
  'sites/proxies',
  'mail',
  'web-tools',
  'accounts',
  'site-imports',
  'high-availability',
  'backups',
  'node-recovery',
  'monitoring',
  'administration',
];
/** The entities of features and their readers. They are in no layer, so that every feature may import them. */
const models = `${manager}(?!(${lowestLayers.join('|')})/)[^/]+/model/`;

/** The pattern for the files of a layer. */
function matchLayer(layer) {
  const apart = layers.filter((other) => other.startsWith(`${layer}/`)).map((other) => `(?!${other}/)`);
  return `${manager}${apart.join('')}${layer}/`;
}

const pure =
  '^libs/(domain|ipvs|net|checks|pool|join-key|contracts|errors|kinds|adopt|keepalived|smpp|sms|storage|redundancy)/';
module.exports = {
  forbidden: [
    {
      name: 'no-cycles',
      comment: 'Break a cycle by moving the shared code into a third module.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    ...layers.slice(0, -1).map((layer, place) => ({
      name: `${layer}-knows-no-layer-above`,
      comment: `The manager's layers may import only lower layers: ${layers.join(', ')}.`,
      severity: 'error',
      from: { path: matchLayer(layer) },
      to: {
        path: layers.slice(place + 1).map(matchLayer),
        ...(lowestLayers.includes(layer) ? {} : { pathNot: models }),
      },
    })),
    {
      name: 'models-know-no-feature',
      comment: 'Every feature may import a model, so a model may import only the lowest layers and other models.',
      severity: 'error',
      from: { path: models },
      to: { path: manager, pathNot: [...lowestLayers.map(matchLayer), models] },
    },
    {
      name: 'apps-are-islands',
      comment: 'Apps communicate through libs/contracts and the public API, and never import each other.',
      severity: 'error',
      from: { path: '^apps/([^/]+)/' },
      to: { path: '^apps/', pathNot: '^apps/$1/' },
    },
    {
      name: 'libs-know-no-app',
      comment: 'A library must not depend on an app.',
      severity: 'error',
      from: { path: '^libs/' },
      to: { path: '^(apps|lab|test|bench|migrations)/' },
    },
    {
      name: 'domain-stands-alone',
      comment: "The domain's types and rules have no dependencies.",
      severity: 'error',
      from: { path: '^libs/domain/', pathNot: '\\.spec\\.ts$' },
      to: { path: ['^libs/(?!domain/)', 'node_modules'], pathNot: 'node_modules/ipaddr\\.js' },
    },
    {
      name: 'kinds-stand-alone',
      comment: 'The descriptors are plain data, because the panel loads them, too.',
      severity: 'error',
      from: { path: '^libs/kinds/', pathNot: '\\.spec\\.ts$' },
      to: { pathNot: '^libs/kinds/' },
    },
    {
      name: 'pure-libs-do-no-io',
      comment: 'Decision logic must run without access to a host.',
      severity: 'error',
      from: { path: pure, pathNot: ['\\.spec\\.ts$', '^libs/checks/src/(probes|testing)/'] },
      to: {
        path: [
          '^(node:)?(fs|fs/promises|child_process|net|tls|http|https|dgram|os)$',
          'node_modules/(@nestjs|typeorm|pg|bullmq|ioredis)/',
          '^libs/host/',
        ],
      },
    },
    {
      name: 'node-nfs-stands-alone',
      comment: 'This library talks to servers using only the built-in modules of Node.js.',
      severity: 'error',
      from: { path: '^libs/node-nfs/', pathNot: '\\.spec\\.ts$' },
      to: { path: ['^libs/(?!node-nfs/)', 'node_modules', '^(node:)?(fs|fs/promises|child_process)$'] },
    },
    {
      name: 'only-host-runs-commands',
      comment: 'Commands are run in one place, so that they are easy to find.',
      severity: 'error',
      from: { path: '^(apps|libs)/', pathNot: ['^libs/host/', '\\.spec\\.ts$'] },
      to: { path: '^(node:)?child_process$' },
    },
    {
      name: 'manager-runs-nothing',
      comment: 'The manager only makes decisions. It never changes a host.',
      severity: 'error',
      from: { path: '^apps/manager/', pathNot: '\\.spec\\.ts$' },
      to: { path: '^libs/host/' },
    },
    {
      name: 'serving-manager-installs-nothing',
      comment: "Only the commands that an admin runs as root may change the manager's host.",
      severity: 'error',
      from: {
        path: '^apps/manager/',
        pathNot: [
          '^apps/manager/src/(installation|setup|manager-backup|cluster-recovery|doctor)/',
          '^apps/manager/src/main\\.ts$',
          '\\.spec\\.ts$',
        ],
      },
      to: {
        path: '^(libs/installation|apps/manager/src/(installation|setup|manager-backup|cluster-recovery|doctor))/',
      },
    },
    {
      name: 'agent-stays-lean',
      comment: 'The agent forks often; a fork costs more the larger the process is.',
      severity: 'error',
      from: { path: '^apps/(node-agent|cli)/' },
      to: { path: 'node_modules/(@nestjs|typeorm|pg)/' },
    },
    {
      name: 'product-needs-no-test-tools',
      comment: 'Fakes and embedded databases are only for specs, the lab and the benches.',
      severity: 'error',
      from: { path: '^apps/', pathNot: ['\\.spec\\.ts$', '/testing/'] },
      to: { path: '^libs/testing/' },
    },
    {
      name: 'product-knows-no-lab',
      comment: 'The lab uses the product, never the other way round.',
      severity: 'error',
      from: { path: '^apps/' },
      to: { path: '^(lab|test|bench)/' },
    },
    {
      name: 'lab-knows-no-tests',
      comment: 'The tests and benchmarks use the lab, never the other way round.',
      severity: 'error',
      from: { path: '^lab/' },
      to: { path: '^(test|bench)/' },
    },
    {
      name: 'suites-are-islands',
      comment: 'Code that several test suites use belongs in lab/src or test/shared.',
      severity: 'error',
      from: { path: '^test/([^/]+)/', pathNot: ['^test/browser/', '^test/units/catalogue\\.ts$'] },
      to: {
        path: '^test/[^/]+/',
        pathNot: [
          '^test/($1|shared|units)/',
          // These files list what a suite runs, so that others can check that no command of the manual is left out.
          '^test/(install/(chapters|manual)|manual/exceptions)\\.ts$',
        ],
      },
    },
    {
      name: 'browser-builds-on-e2e',
      comment: 'The browser specs belong to the tier e2e and use its harness, but that of no other suite.',
      severity: 'error',
      from: { path: '^test/browser/' },
      to: { path: '^test/(?!(browser|e2e|shared)/)' },
    },
    {
      name: 'lib-by-name-only',
      comment: 'Import a library through its index file.',
      severity: 'error',
      from: { path: '^(apps|lab|test|bench|migrations)/', pathNot: '^test/golden/' },
      to: { path: '^libs/[^/]+/src/(?!index\\.ts$)' },
    },
    {
      name: 'lib-by-name-only-between-libs',
      comment: 'Import a library through its index file.',
      severity: 'error',
      from: { path: '^libs/([^/]+)/' },
      to: { path: '^libs/(?!$1/)[^/]+/src/(?!index\\.ts$)' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: ['^dist/', '\\.generated\\.ts$'] },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.depcruise.json' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.js', '.mjs', '.cjs', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default'],
    },
  },
};
