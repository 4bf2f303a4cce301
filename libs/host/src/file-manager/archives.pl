# Packs and unpacks archives with bsdtar, which refuses entries that contain ".." or lie behind a link.
use strict;
use warnings;
use Errno ();
use IO::Handle ();
use POSIX ();

our ($root, %order, @paths, $child, $MULTIBYTE, $TEMPORARY_NAME);
our $BSDTAR = '/usr/bin/bsdtar';
my $UNPACK_FAILED = 'Nothing was unpacked';

# Runs a program that writes an unknown amount, and stops it before it fills a store that other sites need too.
sub run_writer {
  my ($what, $failure, @command) = @_;
  my ($reserve, $complaints) = (read_free_bytes() / 20, '');
  $child = open(my $output, '-|') // die "Cannot start $command[0]: $!\n";
  if (!$child) {
    open STDERR, '>&', \*STDOUT;
    open STDIN, '<', '/dev/null';
    exec @command or POSIX::_exit(127);
  }
  my ($has_ended, $is_short);
  until ($has_ended || $is_short || length $complaints > 4096) {
    vec(my $readable = '', fileno $output, 1) = 1;
    if (select($readable, undef, undef, 0.25) > 0) { $has_ended = !sysread $output, $complaints, 4096, length $complaints }
    else { $is_short = read_free_bytes() < $reserve }
  }
  kill 'KILL', $child if !$has_ended;
  my $has_succeeded = close $output;
  undef $child;
  return if $has_succeeded;
  refuse_for_space($what) if $is_short || $complaints =~ /No space left|quota exceeded|Write (failed|error)/;
  refuse('conflict', "$failure, because the entry $1 leads out of the directory.")
    if $complaints =~ /^(.*?): (Path contains '\.\.'|Cannot extract through symlink)/m;
  refuse('conflict', "$failure, because the archive has a password.") if $complaints =~ /passphrase|is encrypted/i;
  refuse('conflict', "$failure, because the file is not an archive.") if $complaints =~ /Unrecognized archive|mtree spec/;
  refuse('conflict', "$failure, because a name in the archive is marked as UTF-8, but is not. Pack it again with tar --format=gnu.")
    if $complaints =~ /name can't be converted from UTF-8/;
  my ($first) = $complaints =~ /\A(?:bsdtar: |cp: )?(.+)/;
  refuse('conflict', "$failure: " . ($first // 'the program was killed') =~ s{\Q$root\E/}{}gr);
}

# NFS reports a full quota only when a file is closed or synced, and bsdtar ignores errors in closing.
sub assert_written {
  my ($work, $what) = @_;
  # Flushing all files at once is much faster than one by one. Its result would include the errors of other sites, so
  # each file is still synced afterwards to get its own.
  system 'sync', '--file-system', $work;
  walk(sub {
    return if !(lstat($_[0]) && -f _);
    my $file = open_regular_file($_[0]);
    return if $file->sync;
    refuse_for_space($what) if $!{EDQUOT} || $!{ENOSPC};
    refuse('conflict', "Cannot write $what: $!.");
  }, $work);
}

sub assert_bsdtar { -x $BSDTAR or refuse('unavailable', 'Archives need the package libarchive-tools, which is not installed.') }

sub is_utf8 { $_[0] =~ s/$MULTIBYTE//gr !~ /[\x80-\xff]/ }

# Programs read a backslash in a ZIP archive as a slash, and "c:" as a drive.
sub fits_zip { is_utf8(name_of($_[0])) && name_of($_[0]) !~ /\\|\A[a-z]:/i }

sub assert_zip_name { fits_zip($_[0]) or refuse('conflict', 'A ZIP archive cannot hold the name ' . shown($_[0]) . '. Use .tar.gz.') }

# Leaves out the directory of the mailboxes, which is empty or unreadable for the site.
sub list_top_entries {
  my $hides_mail = is_real_directory("$root/mail") && !(-r _ && read_names("$root/mail"));
  my @names = grep { !/$TEMPORARY_NAME/ && !($hides_mail && $_ eq 'mail') } read_names($root);
  return @names ? map { "$root/$_" } @names : refuse('conflict', 'The site has no files.');
}

sub list_pack_arguments {
  my ($is_zip, @sources) = @_;
  # Windows cannot open a ZIP archive whose names begin with "./".
  my @format = $is_zip ? ('--format=zip', '-s', ',^\./,,S') : qw(--format=gnutar --gzip);
  my $base = parent_of($sources[0]);
  $base = parent_of($base) while grep { !is_within(parent_of($_), $base) } @sources;
  # Without "./", bsdtar would read a name that begins with "@" as another archive.
  return @format, '--exclude', '.directorate-unfinished-*', '-C', $base, map { '.' . substr $_, length $base } @sources;
}

sub perform_pack {
  assert_bsdtar();
  my ($archive, @sources) = (resolve_entry($order{to}), (grep { !split_path($_) } @paths) ? list_top_entries() : resolve_selection());
  my $is_zip = $archive =~ /\.zip\z/i;
  $is_zip || $archive =~ /\.(tar\.gz|tgz)\z/i or refuse('conflict', 'The name of the archive must end in .zip or .tar.gz.');
  assert_absent($archive);
  await_confirmation();
  walk(\&assert_zip_name, @sources) if $is_zip;
  make_directories(parent_of($archive));
  my $work = make_work_directory(parent_of($archive));
  run_writer(shown($archive), 'Nothing was packed', $BSDTAR, '-cf', "$work/archive", list_pack_arguments($is_zip, @sources));
  # An archive of a site holds its passwords. This mode keeps the web servers from sending it.
  chmod 0600, "$work/archive";
  assert_written($work, shown($archive));
  place_new("$work/archive", $archive);
  return '';
}

sub leads_out {
  my ($link, $target) = @_;
  my $path = $target =~ m{\A/} ? '' : parent_of($link);
  $path = $_ eq '..' ? parent_of($path) : "$path/$_" for grep { $_ ne '' && $_ ne '.' } split m{/}, $target;
  return !is_within($path, $root);
}

# Checks all unpacked entries, and gives them modes with which the site works and nobody else can write.
# Returns some of the paths whose names are not UTF-8.
sub vet_entries {
  my ($work, $directory) = @_;
  my @kept_names;
  walk(sub {
    my ($path) = @_;
    my ($mode, $name) = ((lstat $path)[2], substr $path, length($work) + 1);
    push @kept_names, $name if @kept_names < $order{keptNamesShown} && !is_utf8(name_of($path));
    return chmod $mode & 0755 | 0700 | ($mode & 044) >> 2, $path if -d _;
    return chmod $mode & 0755 | 0400, $path if -f _;
    -l _ or refuse('conflict', "$UNPACK_FAILED, because $name is a special file.");
    refuse('conflict', "$UNPACK_FAILED, because the link $name leads out of the site.") if leads_out("$directory/$name", readlink $path);
  }, map { "$work/$_" } read_names($work));
  return @kept_names;
}

# Some programs give every entry a private mode, and the pages of such an archive would all get 403. Other private modes
# are kept. Returns whether the entries were opened, and some of the paths that visitors cannot read.
sub open_pages {
  my ($work, $directory) = @_;
  my ($has_page, $has_public_file, @private);
  walk(sub {
    my ($path) = @_;
    my ($mode, $target) = ((lstat $path)[2], $directory . substr $path, length $work);
    return if -l _ || !is_within($target, "$root/html");
    $has_page ||= -f _ && $path =~ /\.(?:php|html?)\z/i;
    $has_public_file ||= -f _ && $mode & 0004;
    push @private, [$path, $mode | (-d _ || $mode & 0100 ? 0055 : 0044), $target] if !($mode & 0005);
  }, map { "$work/$_" } read_names($work));
  if ($has_page && !$has_public_file) {
    chmod $_->[1] & 0777, $_->[0] or fail('change', $_->[2]) for @private;
    return 1;
  }
  # Hidden files are never sent, and a private script can still be included by another.
  my @closed = grep { !m{/\.|(?<!/index)\.php\z} } map { shown($_->[2]) } @private;
  return 0, splice @closed, 0, $order{keptNamesShown};
}

# Lists the renames that merge the unpacked entries into the directory.
sub plan_merge {
  my (@pending, @renames) = ([@_]);
  while (my $pair = shift @pending) {
    -w $pair->[1] or refuse('conflict', "$UNPACK_FAILED, because " . shown($pair->[1]) . ' is not writable.');
    for my $name (sort { $a cmp $b } read_names($pair->[0])) {
      my ($new, $old) = map { "$_/$name" } @$pair;
      if (is_real_directory($new) && -d $old) { push @pending, [$new, resolve(shown($old))]; next }
      push @renames, [$new, $old];
      next if !lstat $old;
      refuse('conflict', "$UNPACK_FAILED, because " . shown($old) . ' is a file on one side and a directory on the other.')
        if -d _ || is_real_directory($new);
      refuse('name-taken', "$UNPACK_FAILED, because " . shown($old) . ' already exists.') if $order{replacesFiles} ne 'true';
    }
  }
  return @renames;
}

sub perform_unpack {
  assert_bsdtar();
  my ($archive, $directory) = map { resolve($order{$_}) } qw(path to);
  -s open_regular_file($archive) or refuse('conflict', shown($archive) . ' is empty.');
  await_confirmation();
  my $name_options = choose_name_options($archive, $order{encoding});
  my $existing = $directory;
  $existing = parent_of($existing) until -d $existing;
  # An entry "./" sets the mode of the directory into which it is unpacked, so that is not the private one.
  my $work = make_work_directory($existing) . '/entries';
  mkdir $work or fail('write to', $existing);
  # With a passphrase, bsdtar fails instead of asking for one.
  my @options = (qw(--passphrase none --exclude __MACOSX), $name_options eq '' ? () : "--options=$name_options");
  run_writer('the contents of ' . shown($archive), $UNPACK_FAILED, $BSDTAR, '-xf', $archive, @options, '-C', $work);
  chmod 0700, $work;
  my @kept_names = vet_entries($work, $directory);
  my ($is_opened, @closed) = open_pages($work, $directory);
  assert_written($work, 'the contents of ' . shown($archive));
  make_directories($directory);
  my @renames = plan_merge($work, $directory);
  rename $_->[0], $_->[1] or fail('finish unpacking at', $_->[1]) for @renames;
  my $list = sub { join ',', map { quote_json($_) } @_ };
  return sprintf '"keptNames":[%s],"closedPaths":[%s],"isOpened":%s', $list->(@kept_names), $list->(@closed), $is_opened ? 'true' : 'false';
}
