# One process makes both renames, because the site has no pages if the agent is killed between them.
use strict;
use warnings;

my ($pages, $fresh, $former) = @ARGV;
rename($pages, $former) or ($!{ENOENT} and mkdir($former, 0755)) or die "cannot move $pages: $!\n";
rename $fresh, $pages and exit;
my $reason = "$!";
rename $former, $pages;
die "cannot move $fresh: $reason\n";
