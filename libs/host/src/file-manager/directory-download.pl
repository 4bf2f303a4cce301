# Sends a directory as an archive that is never stored. Each part follows its length, and an empty part ends it.
use strict;
use warnings;
use POSIX ();

our ($root, $child, $BSDTAR);
my $PART_BYTES = 2**18;
my $ZIP_END = "PK\5\6";
my $ZIP_END_BYTES = 22;
# bsdtar fills its last block with zeros, and some programs then refuse a ZIP archive.
my $HELD_BYTES = 10240 + $ZIP_END_BYTES;

sub send_part { write_fully(\*STDOUT, pack('N/a*', $_[0])) or exit }

sub send_directory {
  my ($directory) = @_;
  assert_bsdtar();
  my @sources = $directory eq $root ? list_top_entries() : $directory;
  await_confirmation();
  my $is_zip = 1;
  walk(sub {
    lstat $_[0] or return;
    -l _ or -r _ or refuse('conflict', 'Cannot read ' . shown($_[0]) . '. Check its permissions.');
    $is_zip &&= fits_zip($_[0]);
  }, @sources);
  $child = open(my $archive, '-|') // die "Cannot start bsdtar: $!\n";
  if (!$child) {
    open STDIN, '<', '/dev/null';
    exec $BSDTAR, '-cf', '-', list_pack_arguments($is_zip, @sources) or POSIX::_exit(127);
  }
  send_answer('"archive":"' . ($is_zip ? 'zip' : 'tar.gz') . '"');
  my $held = '';
  while (sysread $archive, $held, $PART_BYTES, length $held) {
    send_part(substr $held, 0, -$HELD_BYTES, '') if length $held > $HELD_BYTES;
  }
  close $archive or exit;
  undef $child;
  send_part($is_zip ? substr($held, 0, rindex($held, $ZIP_END) + $ZIP_END_BYTES) : $held);
  send_part('');
  return undef;
}
