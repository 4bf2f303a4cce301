import { writeFile } from 'node:fs/promises';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import type { Page, SiteClient } from './site-client.js';

const ADMIN = { name: 'owner', password: 'a password for the lab' };
const COMMENTS_PER_PAGE = 100;

/** `name` is that of the database and of its user. The lab has no route to wordpress.org. */
export const renderWordpressConfig = (name: string, password: string): string => `<?php
define('DB_HOST', 'localhost');
define('DB_NAME', '${name}');
define('DB_USER', '${name}');
define('DB_PASSWORD', '${password}');
define('DISABLE_WP_CRON', true);
define('WP_HTTP_BLOCK_EXTERNAL', true);
$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
`;

function expectStatus({ status, text }: Page, wanted: number, what: string): void {
  expect(status === wanted, `${what}: status ${status}: ${text.slice(-1500)}`);
}

/** WordPress, as its admin uses it in a browser. */
export class Blog {
  constructor(private readonly client: SiteClient) {}

  async install(): Promise<void> {
    const page = await this.client.submit('/wp-admin/install.php?step=2', {
      weblog_title: 'A blog',
      user_name: ADMIN.name,
      admin_password: ADMIN.password,
      admin_password2: ADMIN.password,
      admin_email: 'owner@blog.example',
    });
    expect(page.text.includes('WordPress has been installed'), `installing: ${page.status} ${page.text.slice(-1500)}`);
  }

  async logIn({ name, password } = ADMIN): Promise<void> {
    expectStatus(await this.client.submit('/wp-login.php', { log: name, pwd: password }), 302, 'logging in');
  }

  /** Adds a text file to the media library, and returns the path at which it is served. */
  async upload(text: string): Promise<string> {
    const form = await this.client.request('/wp-admin/media-new.php');
    expectStatus(form, 200, 'the upload form');
    const nonce = /name="_wpnonce" value="(\w+)"/.exec(form.text)?.[1] ?? '';
    const file = this.client.pathOf('upload.txt');
    await writeFile(file, text);
    const fields = ['action=upload-attachment', `_wpnonce=${nonce}`, `async-upload=@${file}`];
    const answer = await this.client.request('/wp-admin/async-upload.php', ...fields.flatMap((one) => ['--form', one]));
    expectStatus(answer, 200, 'uploading');
    const { success, data } = JSON.parse(answer.text) as { success: boolean; data: { url: string } };
    expect(success, `uploading: ${answer.text}`);
    return new URL(data.url).pathname;
  }

  /** WordPress confirms a comment with status 302. */
  comment(text: string): Promise<Page> {
    return this.client.submit('/wp-comments-post.php', { comment_post_ID: '1', comment: text });
  }

  async readComments(): Promise<string[]> {
    const texts: string[] = [];
    for (;;) {
      const query = `per_page=${COMMENTS_PER_PAGE}&offset=${texts.length}&orderby=id`;
      const page = await this.client.request(`/wp-json/wp/v2/comments?${query}`);
      expectStatus(page, 200, 'reading the comments');
      const comments = JSON.parse(page.text) as { content: { rendered: string } }[];
      texts.push(...comments.map(({ content }) => content.rendered.replaceAll(/<[^>]*>/g, '').trim()));
      if (comments.length < COMMENTS_PER_PAGE) return texts;
    }
  }

  /** Needs the rewriting of paths, which Apache would do by WordPress's `.htaccess`. */
  async usePermalinks(): Promise<void> {
    const form = await this.client.request('/wp-admin/options-permalink.php');
    expectStatus(form, 200, 'the permalink settings');
    const nonce = /name="_wpnonce" value="(\w+)"/.exec(form.text)?.[1] ?? '';
    const fields = { _wpnonce: nonce, selection: 'custom', permalink_structure: '/%postname%/' };
    expectStatus(await this.client.submit('/wp-admin/options-permalink.php', fields), 302, 'saving the permalinks');
    await this.client.request('/wp-admin/options-permalink.php');
    const post = await this.client.request('/hello-world/');
    expectEqual([post.status, post.text.includes('Welcome to WordPress')], [200, true], 'the first post');
  }
}
