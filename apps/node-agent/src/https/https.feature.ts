import type { Feature } from '../feature.js';
import { ChallengeListener } from './challenge-listener.js';

/** Answers the ACME challenges for the certificates of sites. */
export function httpsFeature() {
  return { parts: [new ChallengeListener()] } satisfies Feature;
}
