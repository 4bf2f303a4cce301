# Arguments: a directory, and a pattern for private files. Prints `KIND PATH` and a zero byte for the first files of
# each kind: `private`, `short` for PHP with a short open tag, and `xml` for PHP that short tags would break.
use strict;
use warnings;

my ($root, $private) = @ARGV;
my %count;
sub report { print "$_[0] $_[1]\0" if ++$count{$_[0]} <= 10 }
$/ = "\0";
open my $found, '-|', 'find', $root, qw(-type f -printf %P\0) or die "Cannot start find: $!\n";
while (my $name = <$found>) {
  chomp $name;
  report('private', $name) if "/$name" =~ /$private/s;
  $name =~ /\.(php|phtml|inc)\z/i && open my $file, '<', "$root/$name" or next;
  read $file, my $text, 1024 * 1024;
  # Elsewhere, an XML declaration is usually part of a string.
  report('xml', $name) if $text =~ /(?:\A(?:\xef\xbb\xbf)?|\?>)\s*+<\?xml\s/;
  while ($text =~ /<\?(php|=|xml|xpacket|mso|[\s\w\$\/}])/gi) {
    if (length $1 == 1 && $1 ne '=') { report('short', $name); last }
    $text =~ /\?>/g or last;
  }
}
