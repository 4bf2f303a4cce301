import react from '@vitejs/plugin-react';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vite';

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const patternfly = (names: string): RegExp => new RegExp(`@patternfly/react-[a-z]+/.*/components/(${names})/`);

/**
 * What is loaded as one file: few files start sooner than many small ones. What stands around every page and what nearly every page
 * needs is the frame, with the dashboard; tables and forms come with the first page that has one; all else comes with its page.
 */
const FILES = [
  // React makes an error while it loads. With developer tools attached, V8 parses each file of its stack trace a second time.
  { name: 'react', test: /panel\/src\/app\/react-root\.tsx$/ },
  {
    name: 'frame',
    test: /panel\/src\/(main|app\/(shell|gate|router)|ui\/(page|action-button|state-label|time))\.tsx$/,
  },
  // Toasts and the user's menu need these, and would load all of the tables for them.
  { name: 'trifles', test: /helpers\/AnimationsProvider\/|rh-microns-close-icon/ },
  { name: 'menus', test: patternfly('Dropdown|Menu|Divider') },
  { name: 'tables', test: patternfly('Table') },
  {
    name: 'forms',
    test: patternfly('Form|FormControl|FormSelect|TextInput|TextArea|Checkbox|Radio|Modal|SearchInput|Toolbar'),
  },
];

/** The fonts of every page, asked for with the page itself: text that first stands in another font has to be laid out twice. */
const FONTS = /\/RedHat(Text|Display)VF-[\w-]{8}\.woff2$/;

/** Nothing that the page asks for holds its first words back; see `app/style-sheet.ts`. */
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

/** Has V8 compile the frame on another thread while it arrives, instead of function by function while the page is drawn. */
const compileHint: Plugin = {
  name: 'compile-hint',
  generateBundle: {
    // The comment counts only in the first line, and Vite puts a line of its own before a banner.
    order: 'post',
    handler: (_options, bundle) => {
      for (const file of Object.values(bundle)) {
        if (file.type !== 'chunk' || !['react', 'frame'].includes(file.name)) continue;
        file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
      }
    },
  },
};

/** Everything is hashed and served by the manager from its own origin; nothing is inlined, so that the policy can forbid it. */
export default defineConfig({
  root: at('.'),
  base: '/panel/',
  plugins: [react(), preloads, compileHint],
  resolve: { alias: { '#libs/api-client/browser': at('../../libs/api-client/src/browser.ts') } },
  build: {
    outDir: at('../../dist/panel'),
    emptyOutDir: true,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    sourcemap: false,
    license: { fileName: 'licenses.md' },
    chunkSizeWarningLimit: 700,
    target: 'es2022',
    rolldownOptions: { output: { codeSplitting: { groups: FILES } } },
  },
});
