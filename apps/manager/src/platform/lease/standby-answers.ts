import { randomUUID } from 'node:crypto';
import type { RequestListener } from 'node:http';
import { VERSION } from '#libs/config';
import { DomainError } from '#libs/errors';
import { problemOf } from '#libs/nest-kit';
import { PAGE_CSS } from '../pages/assets/page-style.js';
import { ICON_SVG } from '../pages/assets/icon.js';
import { escapeHtml, page } from '../pages/layout.js';
import { findBuiltManual, withManual } from '../pages/serve-manual.js';

interface Answer {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

const json = (status: number, body: object, type = 'application/json'): Answer => ({
  status,
  type: `${type}; charset=utf-8`,
  body: JSON.stringify(body),
});

/**
 * The request handler of a standby manager. It serves the manual, and otherwise names the active manager, unless
 * `notice` says that there is none.
 */
export function standbyAnswers(
  inCharge: () => string,
  notice: () => string | null = () => null,
  panelUrl: () => string | null = () => null,
): RequestListener {
  return withManual(findBuiltManual(), (request, response) => {
    request.resume();
    const pathname = URL.parse(request.url ?? '/', 'http://standby')?.pathname ?? '/';
    const { status, type, body } = answerTo(pathname, inCharge(), notice(), panelUrl());
    response.writeHead(status, {
      'content-type': type,
      'cache-control': 'no-store',
      'content-security-policy': "default-src 'none'; style-src 'self'; img-src 'self'; frame-ancestors 'none'",
      'x-content-type-options': 'nosniff',
      ...(status === 503 ? { 'retry-after': '5' } : {}),
    });
    response.end(request.method === 'HEAD' ? undefined : body);
  });
}

function answerTo(path: string, inCharge: string, notice: string | null, panelUrl: string | null): Answer {
  const sentence =
    notice === null
      ? `This manager is on standby: the manager on ${inCharge} is active.`
      : 'This manager is on standby and knows of no active manager.';
  switch (path) {
    case '/livez':
      return json(200, { status: 'live' });
    case '/readyz':
      return json(503, { status: 'not-ready', role: 'standby', database: 'ok', queue: 'ok', version: VERSION });
    case '/assets/page.css':
      return { status: 200, type: 'text/css; charset=utf-8', body: PAGE_CSS };
    case '/assets/icon.svg':
      return { status: 200, type: 'image/svg+xml', body: ICON_SVG };
  }
  if (path.startsWith('/api/')) {
    const active = panelUrl ?? `the manager on ${inCharge}`;
    const hint = notice ?? `Connect to ${active} instead. This manager takes over if that one fails.`;
    const problem = problemOf(
      new DomainError('unavailable', sentence, { hint }),
      path,
      randomUUID().replaceAll('-', ''),
    );
    return json(503, problem, 'application/problem+json');
  }
  const lead =
    notice === null
      ? `The manager on <strong>${escapeHtml(inCharge)}</strong> is active. If it fails, this manager takes over and shows the panel here.`
      : escapeHtml(notice);
  const url = notice === null && panelUrl !== null ? escapeHtml(panelUrl) : null;
  const link =
    url === null
      ? ''
      : `<p>Open the panel at <a href="${url}">${url}</a>, which always leads to the active manager.</p>`;
  const main = `<h1>This manager is on standby</h1>
<p class="lead">${lead}</p>
${link}
<p>This manager runs release ${VERSION}.</p>`;
  return { status: 503, type: 'text/html; charset=utf-8', body: page({ title: 'Standby', main }) };
}
