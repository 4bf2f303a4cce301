# Removes the second copy of each message below a directory, and keeps the one that was there first.
# A message's file is renamed when it is read or flagged, so tar and cp do not notice that it exists.
use strict;
use warnings;

open my $found, '-|', '/usr/bin/find', $ARGV[0], qw{-type f -regex .*/\(cur\|new\)/[^/]* -printf %C@/%p\0} or die "find: $!\n";
local $/ = "\0";
my (%first, @messages);
while (<$found>) { push @messages, [$1, $2, "$3/$4"] if m{^([\d.]+)/((.*)/(?:cur|new)/([^:/\0]+)[^/\0]*)\0}s }
close $found or die "the mailboxes cannot be read\n";
for (sort { $a->[0] <=> $b->[0] } @messages) {
  my (undef, $path, $message) = @$_;
  my $kept = $first{$message} //= $path;
  # A file that was renamed during the search is listed twice, but exists only once.
  unlink $path if $path ne $kept && -e $kept;
}
