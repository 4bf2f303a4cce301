# Decides how bsdtar reads the names of a ZIP archive, for the file manager and for imports.
use strict;
use warnings;
use POSIX ();

our (%order, $BSDTAR);
# Under the usual names, iconv has these encodings without the characters that Windows added.
my %WINDOWS_CHARSETS = (gbk => 'CP936', big5 => 'CP950', shift_jis => 'CP932', 'euc-kr' => 'CP949');

sub refuse_for_encoding { die { code => 'conflict', message => $_[0], needs_encoding => 1 } }

# Passes each name to a function. Returns whether bsdtar could read all of them.
sub list_entries {
  my ($visit, $archive, @options) = @_;
  my $is_parent = open(my $names, '-|') // die "Cannot start $BSDTAR: $!\n";
  if (!$is_parent) {
    open STDERR, '>', '/dev/null';
    open STDIN, '<', '/dev/null';
    exec $BSDTAR, '-tf', $archive, @options or POSIX::_exit(127);
  }
  while (my $line = <$names>) {
    chomp $line;
    $visit->($line =~ s/\\(?:\\|([0-7]{3}))/defined $1 ? chr oct $1 : '\\'/ger);
  }
  return close $names;
}

# Returns the value for bsdtar's --options, which is empty if the names need no conversion.
sub choose_name_options {
  my ($archive, $encoding) = @_;
  my $title = name_of($archive);
  my $magic = '';
  sysread open_regular_file($archive), $magic, 4 if -f $archive;
  if ($magic ne "PK\3\4") {
    return '' if !defined $encoding;
    refuse('conflict', "$title is not a ZIP archive, so no encoding can be chosen for it.");
  }
  if (defined $encoding) {
    my $options = 'zip:hdrcharset=' . ($WINDOWS_CHARSETS{$encoding} // uc $encoding);
    # An archive that cannot be listed at all is damaged, which unpacking reports.
    return $options if list_entries(sub { }, $archive, "--options=$options") || !list_entries(sub { }, $archive);
    refuse_for_encoding("The names in $title are not valid in $encoding.");
  }
  my ($invalid, $is_decomposed);
  list_entries(sub {
    my ($name) = @_;
    return $invalid //= $name if !is_utf8($name);
    utf8::decode($name);
    $is_decomposed ||= $name =~ /\p{NFC_Quick_Check=Maybe}/;
  }, $archive);
  refuse_for_encoding('The name ' . substr($invalid, 0, 200) . " in $title is not UTF-8, and its encoding is unknown.")
    if defined $invalid;
  # macOS writes "ü" as two characters, which no URL would match. bsdtar composes the names that it converts. With this
  # option for all archives, it would refuse those of WinRAR, which have each name both in a code page and in UTF-8.
  return $is_decomposed ? 'zip:hdrcharset=UTF-8' : '';
}

sub perform_choose_name_options { '"options":' . quote_json(choose_name_options($order{path}, $order{encoding})) }
