# Reads and writes the contents of one file.
use strict;
use warnings;
use Fcntl qw(:DEFAULT :flock);
use IO::Handle ();

our %order;
my $CHUNK_BYTES = 2**20;
my $F_SETPIPE_SZ = 1031;

sub open_regular_file {
  my ($path) = @_;
  # Opening a FIFO would otherwise wait for a writer.
  sysopen my $file, $path, O_RDONLY | O_NONBLOCK | O_NOFOLLOW or fail('read', $path);
  -f $file or refuse('conflict', shown($path) . ' is not a regular file.');
  return $file;
}

# Times are no version: they are too coarse, and NFS caches them.
sub read_version {
  my ($path, $bytes) = @_;
  return $bytes > $order{versionedBytes} ? undef : substr(read_output('sha256sum', '--zero', $path), 0, 64) || undef;
}

sub describe_file { sprintf '"file":{"bytes":%d,"version":%s}', $_[0], quote_json($_[1]) }

sub perform_read {
  my $path = resolve($order{path});
  return send_directory($path) if -d $path && $order{packsDirectories} eq 'true';
  # The version comes first. If the file changes meanwhile, a later save is refused rather than accepted.
  my $version = read_version($path, -s open_regular_file($path) || 0);
  my $file = open_regular_file($path);
  await_confirmation();
  my $left = -s $file || 0;
  send_answer(describe_file($left, $version));
  while ($left > 0) {
    $left -= sysread($file, my $chunk, $left < $CHUNK_BYTES ? $left : $CHUNK_BYTES) || exit;
    write_fully(\*STDOUT, $chunk) or exit;
  }
  return undef;
}

sub assert_replaceable {
  my ($path) = @_;
  my $exists = lstat $path;
  refuse('conflict', shown($path) . ' exists, and is not a regular file.') if $exists && !-f _;
  return assert_absent($path) if $order{replaces} eq 'nothing';
  return if $order{replaces} eq 'anything' || $exists && (read_version($path, -s _ || 0) // '') eq $order{replaces};
  refuse('precondition-failed', shown($path) . ' was ' . ($exists ? 'changed' : 'deleted') . ' after you opened it.');
}

sub perform_write {
  my ($path, $left) = (resolve($order{path}), $order{bytes});
  assert_replaceable($path);
  refuse_for_space(shown($path)) if $left > $CHUNK_BYTES && $left > read_free_bytes() * $order{usableShare};
  await_confirmation();
  my $directory = parent_of($path);
  make_directories($directory);
  my $unfinished = name_temporary($directory);
  sysopen my $file, $unfinished, O_WRONLY | O_CREAT | O_EXCL, 0600 or fail('write', $path);
  fcntl STDIN, $F_SETPIPE_SZ, $CHUNK_BYTES;
  while ($left > 0) {
    $left -= sysread(STDIN, my $chunk, $left < $CHUNK_BYTES ? $left : $CHUNK_BYTES) || exit;
    write_fully($file, $chunk) or fail('write', $path);
  }
  # NFS reports a full quota only here.
  $file->sync and close $file or fail('write', $path);
  my $version = read_version($unfinished, $order{bytes});
  # Of two saves of the same version, the lock lets only one pass the check.
  sysopen my $lock, $directory, O_RDONLY or fail('open', $directory);
  flock $lock, LOCK_EX;
  assert_replaceable($path);
  my $mode = (lstat $path)[2] // oct $order{newMode};
  chmod $mode & 0777, $unfinished and rename $unfinished, $path or fail('write', $path);
  $lock->sync;
  return describe_file($order{bytes}, $version);
}
