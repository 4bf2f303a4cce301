# Argument: a file, which need not exist. Puts standard input before its contents. A link is replaced by a copy.
use strict;
use warnings;

my ($path) = @ARGV;
my $new = "$path.new-$$";
sub fail { die "Cannot write $path: $!\n" }
open my $to, '>', $new or fail;
print $to <STDIN>;
if (open my $from, '<', $path) {
  # A byte order mark is only valid at the start of a file.
  read $from, my $text, 3;
  print $to $text if $text ne "\xef\xbb\xbf";
  print $to $text while read $from, $text, 65536;
}
close $to and chmod 0644, $new and rename $new, $path or fail;
