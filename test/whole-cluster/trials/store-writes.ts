import type { Machine } from '../../../lab/src/install/machine.js';
import type { Attempt } from '../clients/attempt.js';
import { defineAsSite } from './site-user.js';

const PER_SECOND = 10;
/** Each write has a process of its own, so that it does not queue behind one that waits. */
const WRITER = String.raw`use IO::Handle; use Time::HiRes qw(time sleep);
my ($directory, $count) = @ARGV;
my $begun = time;
$SIG{CHLD} = 'IGNORE';
for my $number (1 .. $count) {
  my $pause = $begun + $number / ${PER_SECOND} - time;
  sleep $pause if $pause > 0;
  next if fork // die "fork: $!";
  my ($from, $file) = time;
  my $is_done = open($file, '+<', "$directory/write-$number") && syswrite($file, 'text') && $file->sync && close $file;
  syswrite STDOUT, sprintf "%d %d %s\n", $from * 1000, time * 1000, $is_done ? '' : $!;
  exit;
}`;

/**
 * Returns a function that writes and syncs another file every 100 ms, on the machine itself and as the owner of the
 * directory. The files are created first, because a creation that waits would lock the directory for all others.
 */
export async function prepareWrites(
  machine: Machine,
  directory: string,
  seconds: number,
): Promise<() => Promise<Attempt[]>> {
  const [asOwner, count] = [`${defineAsSite(directory)}\nas_site`, seconds * PER_SECOND];
  await machine.run(`${asOwner} touch ${directory}/write-{1..${count}}`);
  return async () => {
    const lines = await machine.run(`${asOwner} perl - ${directory} ${count}`, { stdin: WRITER });
    return [...lines.matchAll(/^(\d+) (\d+) (.*)$/gm)].map(([, fromMs = '', toMs, failure = '']) => ({
      kind: 'file',
      key: fromMs,
      fromMs: Number(fromMs),
      toMs: Number(toMs),
      failure: failure === '' ? null : failure,
    }));
  };
}
