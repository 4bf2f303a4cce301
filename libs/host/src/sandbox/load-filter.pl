# Loads a system call filter and runs a command, for programs that do not start through bubblewrap:
#
#   perl load-filter.pl NUMBER_OF_SECCOMP FILTER_IN_HEX COMMAND [ARGUMENT]...
#
# This text becomes one line of a command, so comments must begin at the start of a line.
use strict;
use warnings;
my ($seccomp, $filter) = (shift, pack 'H*', shift);
my $SET_MODE_FILTER = 1;
syscall($seccomp + 0, $SET_MODE_FILTER, 0, pack 'S x6 P', length($filter) / 8, $filter) == 0
  or die "cannot load the system call filter: $!\n";
exec { $ARGV[0] } @ARGV or die "cannot run $ARGV[0]: $!\n";
