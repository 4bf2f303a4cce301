# Waits until an IPv4 address is no longer on this node, and then kills the process groups whose leaders are named in
# pid files. The kernel removes the address of a writer role when no agent renews it, so the role's servers end even if
# the agent has died or hangs. Its arguments are the address and the pid files.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;

my ($address, @pid_files) = @ARGV;

sub read_file {
  open my $file, '<', $_[0] or return '';
  local $/;
  return <$file> // '';
}

sub has_address { read_file('/proc/net/fib_trie') =~ m{-- \Q$address\E\n(?:\s+/\d+ .*\n)*?\s+/32 host LOCAL} }

# The table can be read incompletely while it changes, so one miss is not enough.
my $misses = 0;
while ($misses < 3) {
  select undef, undef, undef, 0.5;
  $misses = has_address() ? 0 : $misses + 1;
}
for my $pid (map { read_file($_) =~ /(\d+)/ } @pid_files) {
  # After a crash, another program can have the pid in the file.
  kill 'KILL', -$pid if read_file("/proc/$pid/comm") =~ /^(?:master|dovecot)$/;
}
