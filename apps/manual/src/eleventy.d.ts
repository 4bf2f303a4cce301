/** Eleventy has no type declarations. These cover the part of its API that the manual uses. */
declare module '@11ty/eleventy' {
  export interface UserConfig {
    setLibrary(format: 'md', library: { render(text: string, data: never): string }): void;
    setUseGitIgnore(isUsed: boolean): void;
    addGlobalData(name: string, value: unknown): void;
    addTemplate(path: string, content: string | { render(data: never): string }, data?: object): void;
    setTemplateFormats(formats: readonly string[]): void;
  }

  export interface Options {
    readonly configPath: false;
    readonly quietMode: boolean;
    readonly config: (config: UserConfig) => void;
  }

  export default class Eleventy {
    constructor(input: string, output: string, options: Options);
    disableLogger(): void;
    write(): Promise<unknown>;
  }
}
