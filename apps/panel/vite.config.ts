import react from '@vitejs/plugin-react';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vite';

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const patternfly = (names: string): RegExp => new RegExp(`@patternfly/react-[a-z]+/.*/components/(${names})/`);

/**
 * The chunks of the bundle. A few large files load faster than many small ones. `frame` has the shell, the dashboard
 * and whatever nearly every page needs. Tables and forms load with the first page that uses them, and everything else
 * loads with its own page.
 */
const FILES = [
  // React gets its own small chunk. React creates an Error while it loads, and with developer tools attached, V8 parses
  // every file in that Error's stack trace again.
  { name: 'react', test: /panel\/src\/app\/react-root\.tsx$/ },
  {
    name: 'frame',
    test: /panel\/src\/(main|app\/(shell|gate|router)|ui\/(page|action-button|state-label|time))\.tsx$/,
  },
  // Toasts and the user menu need these modules, and would otherwise load the whole tables chunk for them.
  { name: 'trifles', test: /helpers\/AnimationsProvider\/|rh-microns-close-icon/ },
  { name: 'menus', test: patternfly('Dropdown|Menu|Divider') },
  { name: 'tables', test: patternfly('Table') },
  {
    name: 'forms',
    test: patternfly('Form|FormControl|FormSelect|TextInput|TextArea|Checkbox|Radio|Modal|SearchInput|Toolbar'),
  },
];

/**
 * The fonts that every page uses. They are preloaded, because text that first appears in a fallback font is laid out
 * twice.
 */
const FONTS = /\/RedHat(Text|Display)VF-[\w-]{8}\.woff2$/;

/** Preloads fonts and style sheets so that they do not block the loading message; see `app/style-sheet.ts`. */
const preloads: Plugin = {
  name: 'preloads',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) => ({
      html: html.replaceAll('rel="stylesheet"', 'rel="preload" as="style"'),
      tags: Object.keys(bundle)
        .filter((file) => FONTS.test(file))
        .map((file) => ({
          tag: 'link',
          attrs: { rel: 'preload', href: `/panel/${file}`, as: 'font', type: 'font/woff2', crossorigin: true },
          injectTo: 'head' as const,
        })),
    }),
  },
};

/**
 * Makes V8 compile the `frame` chunk on another thread during the download, instead of function by function during
 * rendering.
 */
const compileHint: Plugin = {
  name: 'compile-hint',
  generateBundle: {
    // The compile hint works only on the first line of a file. It is added last and not as a banner, because Vite puts
    // a line of its own before a banner.
    order: 'post',
    handler: (_options, bundle) => {
      for (const file of Object.values(bundle)) {
        if (file.type !== 'chunk' || !['react', 'frame'].includes(file.name)) continue;
        file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
      }
    },
  },
};

/**
 * All assets are hashed and served from the manager's origin. Nothing is inlined, so that the Content Security Policy
 * can forbid inline content.
 */
export default defineConfig({
  root: at('.'),
  base: '/panel/',
  plugins: [react(), preloads, compileHint],
  resolve: {
    alias: {
      '#libs/api-client/browser': at('../../libs/api-client/src/browser.ts'),
      '#libs/errors': at('../../libs/errors/src/index.ts'),
      '#libs/kinds': at('../../libs/kinds/src/index.ts'),
    },
  },
  build: {
    outDir: at('../../dist/panel'),
    emptyOutDir: true,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    sourcemap: false,
    license: { fileName: 'licenses.md' },
    chunkSizeWarningLimit: 700,
    target: 'es2022',
    rolldownOptions: {
      // The texts use two helpers of this library, and would otherwise pull all its descriptors into `frame`.
      treeshake: { moduleSideEffects: [{ test: /libs\/kinds\//, sideEffects: false }] },
      output: { codeSplitting: { groups: FILES } },
    },
  },
});
