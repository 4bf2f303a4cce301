/** The built page only preloads its style sheet, so that its first words need not wait for it. This applies it. */
export function applyStyleSheet(): Promise<unknown> {
  const preloads = [...document.querySelectorAll<HTMLLinkElement>('link[rel="preload"][as="style"]')];
  return Promise.all(
    preloads.map(
      ({ href }) =>
        new Promise((resolve) => {
          const link = document.createElement('link');
          // By its path, as the loader of pages looks for it.
          Object.assign(link, { rel: 'stylesheet', crossOrigin: '', href: new URL(href).pathname });
          for (const end of ['load', 'error']) link.addEventListener(end, resolve);
          document.head.append(link);
        }),
    ),
  );
}
