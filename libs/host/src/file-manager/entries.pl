# Lists and changes the entries of directories.
use strict;
use warnings;
use POSIX ();

our ($root, %order, $TEMPORARY_NAME);
my $ABANDONED_SECONDS = 3600;
my $END_OF_9999 = 253402300799;

sub describe_entry {
  my ($path) = @_;
  stat $path or lstat $path or return;
  my ($mode, $bytes, $time) = (stat _)[2, 7, 9];
  my $kind = -d _ ? 'directory' : -f _ ? 'file' : 'other';
  $time = 0 if $time < 0 || $time > $END_OF_9999;
  return sprintf '{"name":%s,"kind":"%s","bytes":%d,"mode":"%03o","modifiedAt":"%s","linkTarget":%s}',
    quote_json(name_of($path)), $kind, $kind eq 'file' && $bytes < 2**53 ? $bytes : 0, $mode & 0777,
    POSIX::strftime('%Y-%m-%dT%H:%M:%SZ', gmtime $time), quote_json(scalar readlink $path);
}

sub fold_case {
  my ($name) = @_;
  utf8::decode($name);
  return lc $name;
}

# A node that dies during an action leaves its unfinished files behind, and they count towards the quota.
sub remove_if_abandoned { eval { remove_tree($_[0]) } if time - ((lstat $_[0])[10] // time) > $ABANDONED_SECONDS }

sub perform_list {
  my ($directory, $search) = (resolve($order{path}), fold_case($order{search}));
  opendir my $readable, $directory or fail('open', $directory);
  await_confirmation();
  my @rows;
  # find(1) gets the types from the directory itself, so only the entries of one page need a stat(2).
  for (split /\0/, read_output('find', $directory, qw(-mindepth 1 -maxdepth 1 -printf %y%f\0))) {
    my ($type, $name) = unpack 'a a*';
    if ($name =~ $TEMPORARY_NAME) { remove_if_abandoned("$directory/$name"); next }
    my $key = fold_case($name);
    next if index($key, $search) < 0;
    utf8::encode($key);
    push @rows, ($type eq 'd' ? 0 : 1) . "$key\0$name";
  }
  @rows = sort @rows;
  my $total = @rows;
  my @names = map { s/.*\0//sr } $order{offset} < $total ? splice @rows, $order{offset}, $order{limit} : ();
  return sprintf '"listing":{"total":%d,"entries":[%s]}', $total, join ',', map { describe_entry("$directory/$_") } @names;
}

sub perform_make_directory {
  my $path = resolve_entry($order{path});
  assert_absent($path);
  await_confirmation();
  make_directories($path);
  return '';
}

# Returns the target of each selected path. A `to` that ends in a slash is the directory for all of them.
sub plan_targets {
  my @sources = resolve_selection();
  my $is_directory = @sources > 1 || $order{to} =~ m{(\A|/)\z};
  my (%target_of, %is_taken);
  for my $source (@sources) {
    my $target = $is_directory ? resolve($order{to}) . '/' . name_of($source) : resolve_entry($order{to});
    assert_absent($target);
    refuse('conflict', 'Several of the selected entries are called ' . name_of($source) . '.') if $is_taken{$target}++;
    refuse('conflict', shown($source) . ' cannot be put into itself.') if is_within($target, $source);
    $target_of{$source} = $target;
  }
  return %target_of;
}

sub place_new {
  my ($source, $target) = @_;
  assert_absent($target);
  rename $source, $target or fail('create', $target);
}

sub perform_move {
  my %target_of = plan_targets();
  await_confirmation();
  make_directories(parent_of((values %target_of)[0]));
  place_new($_, $target_of{$_}) for reverse sort keys %target_of;
  return '';
}

sub perform_copy {
  my %target_of = plan_targets();
  await_confirmation();
  my $directory = parent_of((values %target_of)[0]);
  make_directories($directory);
  my $work = make_work_directory($directory);
  my @copy = ('cp', '--recursive', '--no-dereference', '--preserve=mode,timestamps', sort(keys %target_of), $work);
  run_writer('the copy', 'Nothing was copied', @copy);
  for my $source (keys %target_of) {
    my $copy = "$work/" . name_of($source);
    # Only a writable directory can be moved to another parent.
    chmod((lstat _)[2] & 0777 | 0200, $copy) if is_real_directory($copy);
    place_new($copy, $target_of{$source});
  }
  return '';
}

sub perform_remove {
  my @selected = resolve_selection();
  await_confirmation();
  remove_tree($_) for @selected;
  return '';
}

sub perform_set_mode {
  my @selected = map { resolve(shown($_)) } resolve_selection();
  refuse('conflict', 'The permissions of the top directory keep other sites out.') if grep { $_ eq $root } @selected;
  await_confirmation();
  my $mode = oct $order{mode};
  if ($order{isRecursive} ne 'true') {
    chmod $mode, $_ or fail('change', $_) for @selected;
    return '';
  }
  # Whoever may read the files must be able to enter the directories, so 644 gives them 755.
  my $directory_mode = $mode | ($mode & 0444) >> 2 | 0500;
  walk(sub { -l $_[0] or chmod -d _ ? $directory_mode : $mode, $_[0] or fail('change', $_[0]) }, @selected);
  return '';
}
