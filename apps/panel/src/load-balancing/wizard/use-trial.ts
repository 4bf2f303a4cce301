import { useMutation, useQuery } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import type { ServiceDraft } from './draft.js';
import { useNodes } from '../queries.js';
import { listCandidates } from './candidates.js';
import { testableServers, hasCheck, trialBody, trialKey, type Trial } from './trial.js';

const POLL_MS = 400;

/** The state of the draft's check trial, shared by all sections of the wizard. */
export interface DraftTrial {
  /** The number of servers that a trial would test. */
  readonly servers: number;
  /** Whether the draft has both a check and at least one server to test it on. */
  readonly isPossible: boolean;
  readonly isRunning: boolean;
  /** Null if no trial has been started, or if the draft has changed since. */
  readonly trial: Trial | null;
  /** The reason why the trial could not be started. */
  readonly error: Error | null;
  readonly run: () => void;
}

interface StartedTrial {
  readonly key: string;
  readonly trial: Trial | null;
}

interface TrialRequest {
  readonly key: string;
  readonly body: Schemas['TryChecks'];
}

const startTrial = async ({ key, body }: TrialRequest): Promise<StartedTrial> => {
  const { object } = await answerOf(api.POST('/api/v1/check-trials', { body }));
  return { key, trial: object };
};

/** Polls a started trial until every server has a result, and returns its latest state. */
export function usePolledTrial(started: Trial | null): Trial | null {
  const id = started?.id ?? '';
  const { data } = useQuery({
    queryKey: ['check-trials', id],
    queryFn: () => answerOf(api.GET('/api/v1/check-trials/{id}', { params: { path: { id } } })),
    enabled: started !== null && started.finishedAt === null,
    refetchInterval: ({ state }) => (state.data === undefined || state.data.finishedAt === null ? POLL_MS : false),
  });
  return started === null ? null : (data ?? started);
}

/** Runs the draft's health check against every candidate server, and polls until each one has a result. */
export function useTrial(draft: ServiceDraft): DraftTrial {
  const nodes = useNodes();
  const key = trialKey(draft);
  const asked = testableServers(draft, listCandidates(nodes.data?.items ?? [], draft));
  const begin = useMutation({ mutationFn: startTrial });
  const started = begin.data?.key === key ? begin.data.trial : null;
  const trial = usePolledTrial(started);
  return {
    servers: asked.length,
    isPossible: hasCheck(draft) && asked.length > 0,
    isRunning: begin.isPending || (trial !== null && trial.finishedAt === null),
    trial,
    error: begin.variables?.key === key ? begin.error : null,
    run: () => begin.mutate({ key, body: trialBody(draft, asked) }),
  };
}
