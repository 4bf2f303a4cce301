const UNDECRYPTABLE = 'ciphertext verification failed|nonce is invalid';
const WRONG_HASH = 'invalid data returned';
const BAD_BLOB = '(decrypting|decompressing) blob .* failed';
const MISSING_BLOB = 'not found in (the )?(index|repository)';
const MISSING_PACK =
  'missing from the repo|packs from index missing|index is not complete|<data/.*(no such file|does not exist|too short|unexpected EOF)';

/** Matches the output of any restic command that has met a damaged repository. */
export const DAMAGE = new RegExp(
  [UNDECRYPTABLE, WRONG_HASH, BAD_BLOB, MISSING_BLOB, MISSING_PACK, 'Unknown blob'].join('|'),
);

/** The lines of `restic check`, which also say what is damaged. */
export const RESTIC_CHECK_LINES = {
  /** The index names a file that is missing or cut short, or cannot be read itself. */
  wrongIndex: new RegExp(
    `^pack \\w+: (does not exist|unexpected file size)|^error.* loading index .*(invalid data|${UNDECRYPTABLE}|too short)`,
  ),
  corruptPack: /^Pack ID does not match, want (\w{64})|^pack (\w{64}) contains \d+ errors/,
  corruptSnapshot: new RegExp(`^error: .*<snapshot/(\\w+)>\\)?: ${WRONG_HASH}`),
  corruptTree: new RegExp(`^ +${BAD_BLOB}`),
  lackingData: new RegExp(`^ +.* ${MISSING_BLOB}$`),
  /** restic 0.18 reports a download that broke off as an error in the pack. */
  failedDownload: /failed to download|^download error|partial download error/,
} as const;
