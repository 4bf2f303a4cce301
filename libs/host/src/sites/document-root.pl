# Arguments: the group of nginx, a site's directory, the document root in it, and the names of the index files.
# Prints why nginx cannot serve the home page, or nothing. It runs as the site's user, so it judges by the modes.
use strict;
use warnings;

my ($web_group, $path, $root, @index_names) = @ARGV;
my ($READ, $SEARCH) = (4, 1);

sub answer { print @_; exit }

# Tests the file of the last stat.
sub allows {
  my ($mode, $group) = (stat _)[2, 5];
  return ($group == $web_group ? $mode >> 3 : $mode) & $_[0];
}

-d $path or die "Cannot read $path: $!\n";
for my $name (split m{/}, $root) {
  $path .= "/$name";
  if (!stat $path) {
    answer('missing') if $!{ENOENT} || $!{ENOTDIR} || $!{ELOOP};
    answer('closed') if $!{EACCES};
    die "Cannot read $path: $!\n";
  }
  -d _ or answer('missing');
  allows($SEARCH) or answer('closed');
}
for my $name (@index_names) {
  answer(allows($READ) ? '' : 'unreadable-index') if -f "$path/$name";
}
