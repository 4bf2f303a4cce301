import '@patternfly/react-core/dist/styles/base.css';
import './app/panel.css';
import './app/arrange.css';
import './app/touch.css';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { CatchBoundary, RouterProvider } from '@tanstack/react-router';
import { ApiProblem } from '#libs/api-client/browser';
import { sessionQuery } from './api/session.js';
import { extractResetSecret, logInByLink } from './api/sign-in-link.js';
import { Gate } from './app/gate.js';
import { renderPanel } from './app/react-root.js';
import { router } from './app/router.js';
import { applyStyleSheet } from './app/style-sheet.js';
import { watchTheme } from './app/theme.js';
import { Broken } from './ui/broken.js';

watchTheme();
const resetSecret = extractResetSecret();

const queries = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: 2_000,
      // Retry only errors that may be temporary. A 4xx response would be the same again.
      retry: (count, error) => !(error instanceof ApiProblem && error.status < 500) && count < 2,
    },
  },
});

function mount(): void {
  renderPanel(
    <QueryClientProvider client={queries}>
      <CatchBoundary getResetKey={() => null} errorComponent={Broken}>
        <Gate resetSecret={resetSecret}>
          <RouterProvider router={router} />
        </Gate>
      </CatchBoundary>
    </QueryClientProvider>,
  );
}

// Load the session, the style sheet and the page in parallel, then render once. Until then, `index.html` shows its
// loading message.
const session = logInByLink().then(() => queries.query(sessionQuery));
void Promise.allSettled([session, applyStyleSheet(), router.load()]).then(mount);
