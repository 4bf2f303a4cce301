/** The refusals that an offered button may lead to. Each has its routes, the text of the refusal, and the reason. */
export const ACCEPTED_REFUSALS: readonly (readonly [route: RegExp, detail: RegExp, reason: string])[] = [
  [
    /^/,
    /has not reported|cannot be reached at the moment|is unavailable right now|No app server is up/,
    'The played nodes send no reports. An outage passes, and the refusal says so.',
  ],
  [
    /^DELETE |\/purge$/,
    / (is used by|still has|uses the|notifies the|holds the) /,
    'Other objects use this one. The refusal lists them, which is what the user needs to know.',
  ],
  [/^POST \/mail-domains$/, /DNS/, 'It depends on the domain that the user chooses.'],
  [/^POST \/high-availability$/, /not a node/, "The wizard's first step checks the hosts, and says what is missing."],
];
