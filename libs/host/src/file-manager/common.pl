# The base of the program that performs one action of the file manager below its working directory (ADR 0062).
# file-worker.ts joins it with the other Perl files of this directory.
use strict;
use warnings;
use Cwd ();
use Errno ();

our ($root, %order, @paths, $child);
our $TEMPORARY_NAME = qr/\A\.directorate-unfinished-[0-9a-f]{16}\z/;
my @temporary_paths;
my $REMOVAL_ATTEMPTS = 8;

my $TAIL = qr/[\x80-\xbf]/;
our $MULTIBYTE = qr/[\xc2-\xdf]$TAIL | (?:\xe0[\xa0-\xbf] | [\xe1-\xec\xee\xef]$TAIL | \xed[\x80-\x9f])$TAIL
  | (?:\xf0[\x90-\xbf] | [\xf1-\xf3]$TAIL | \xf4[\x80-\x8f])$TAIL$TAIL/x;
# C1 controls, line separators, and the marks that can show a name in reverse.
my $MISLEADING = qr/\xc2[\x80-\x9f] | \xe2\x80[\xa8-\xae] | \xe2\x81[\xa6-\xa9]/x;

sub escape_name {
  return $_[0] =~ s/((?!$MISLEADING)$MULTIBYTE) | ([^\x20-\x7e] | \\(?=x[0-9a-fA-F]{2}))/$1 \/\/ sprintf '\\x%02x', ord $2/gerx;
}

sub unescape_name { $_[0] =~ s/\\x([0-9a-fA-F]{2})/chr hex $1/ger }

sub quote_json { defined $_[0] ? '"' . (escape_name($_[0]) =~ s/(["\\])/\\$1/gr) . '"' : 'null' }

sub write_fully {
  my ($handle, $done) = ($_[0], 0);
  $done += syswrite($handle, $_[1], length $_[1], $done) // return 0 while $done < length $_[1];
  return 1;
}

sub send_answer { write_fully(\*STDOUT, "{$_[0]}\n") or exit }

# Ends the checks. Nothing may change before this, because the manager may still turn to another node.
sub await_confirmation {
  send_answer('');
  sysread STDIN, my $newline, 1 or exit;
}

sub refuse { die { code => $_[0], message => $_[1] } }

sub refuse_for_space { refuse('conflict', "There is not enough free space for $_[0]. Delete some files, or have the quota raised.") }

# Refuses with the reason of the last system call.
sub fail {
  my ($verb, $path) = @_;
  refuse_for_space(shown($path)) if $!{EDQUOT} || $!{ENOSPC};
  refuse('not-found', shown($path) . ' does not exist.') if $!{ENOENT};
  my $advice = $!{EACCES} ? ' Check its permissions, and those of its directory.' : '';
  refuse('conflict', "Cannot $verb " . shown($path) . ": $!.$advice");
}

sub shown { $_[0] eq $root ? 'the top directory' : $_[0] =~ s{\A\Q$root\E/}{}r }
sub parent_of { $_[0] =~ s{/[^/]*\z}{}r }
sub name_of { $_[0] =~ s{.*/}{}sr }
sub is_within { index("$_[0]/", "$_[1]/") == 0 }
sub is_real_directory { lstat($_[0]) && -d _ }

sub split_path {
  my @names = grep { $_ ne '' && $_ ne '.' } split m{/}, $_[0];
  refuse('conflict', 'A path must not contain ".." or a null byte.') if grep { $_ eq '..' || /\0/ } @names;
  refuse('conflict', 'A name can have at most 255 bytes.') if grep { length > 255 } @names;
  return @names;
}

# Returns the absolute path without links. Its last parts need not exist.
sub resolve {
  my $path = $root;
  for my $name (split_path($_[0])) {
    my $named = $path .= "/$name";
    next if !-l $path;
    $path = Cwd::abs_path($named) // refuse('not-found', shown($named) . ' is a link to something that does not exist.');
    refuse('conflict', shown($named) . ' is a link that leads out of the site.') if !is_within($path, $root);
  }
  return $path;
}

# Like `resolve`, but a link at the end of the path stands for itself.
sub resolve_entry {
  my @names = split_path($_[0]) or refuse('conflict', 'This is not possible with the top directory itself. Name the entries in it.');
  my $name = pop @names;
  return resolve(join '/', @names) . "/$name";
}

sub resolve_selection {
  my %is_seen;
  return grep { lstat $_ or fail('find', $_); !$is_seen{$_}++ } map { resolve_entry($_) } @paths;
}

sub assert_absent { refuse('name-taken', shown($_[0]) . ' already exists.') if lstat $_[0] }

sub read_names {
  opendir my $directory, $_[0] or fail('open', $_[0]);
  return grep { $_ ne '.' && $_ ne '..' } readdir $directory;
}

sub make_directories {
  my ($path) = @_;
  return if -d $path;
  refuse('conflict', shown($path) . ' is not a directory.') if -e _;
  make_directories(parent_of($path));
  mkdir $path or $!{EEXIST} or fail('create', $path);
}

# Visits a directory before its entries, and follows no link.
sub walk {
  my ($visit, @pending) = @_;
  while (defined(my $path = pop @pending)) {
    $visit->($path);
    push @pending, map { "$path/$_" } read_names($path) if is_real_directory($path);
  }
}

sub remove_tree {
  my @directories;
  walk(sub {
    my ($path) = @_;
    return unlink($path) || $!{ENOENT} || fail('delete', $path) if !is_real_directory($path);
    chmod 0700, $path if ((lstat _)[2] & 0700) != 0700;
    unshift @directories, $path;
  }, @_);
  rmdir $_ or fail('delete', $_) for @directories;
}

# Names an entry of this directory that is removed when the program ends.
sub name_temporary {
  push @temporary_paths, sprintf '%s/.directorate-unfinished-%08x%08x', $_[0], rand 2**32, rand 2**32;
  return $temporary_paths[-1];
}

# The web server cannot enter this directory, so visitors never get an unfinished file.
sub make_work_directory {
  my $path = name_temporary($_[0]);
  mkdir $path, 0700 or fail('write to', $_[0]);
  return $path;
}

sub clean_up {
  local $SIG{TERM} = local $SIG{HUP} = 'IGNORE';
  if ($child) { kill 'KILL', $child; waitpid $child, 0; undef $child }
  for my $path (splice @temporary_paths) {
    # NFS keeps a deleted file under another name until the cached writes of a killed program have ended.
    for (1 .. $REMOVAL_ATTEMPTS) { last if eval { remove_tree($path); 1 }; sleep 1 }
  }
}

sub read_output {
  open my $output, '-|', @_ or die "Cannot run $_[0]: $!\n";
  local $/;
  return <$output> // '';
}

# On a store with quotas, the kernel reports what is left of the site's quota.
sub read_free_bytes {
  my ($blocks, $size) = split ' ', read_output('stat', '--file-system', '--format=%a %S', $root);
  return $blocks * $size;
}

sub read_order {
  my $line = '';
  # The manager sends nothing more until it has an answer, so this cannot read too far.
  sysread STDIN, $line, 65536, length $line or exit until $line =~ s/\n\z//;
  for (split /\t/, $line) {
    my ($key, $value) = split /=/, unescape_name($_), 2;
    if ($key eq 'paths') { push @paths, $value } else { $order{$key} = $value }
  }
}

# An action returns the fields of its answer, or undef if it has answered already.
sub serve {
  $SIG{PIPE} = 'IGNORE';
  $SIG{TERM} = $SIG{HUP} = sub { exit };
  $ENV{LC_ALL} = 'C.UTF-8';
  read_order();
  my $answer = eval {
    $root = Cwd::getcwd() // die "Cannot enter the top directory: $!\n";
    main->can('perform_' . $order{action} =~ tr/-/_/r)->();
  };
  if (my $error = $@) {
    $error = { code => 'conflict', message => $error =~ s/\n\z//r } if !ref $error;
    my $details = $error->{needs_encoding} ? ',"needsEncoding":true' : '';
    $answer = sprintf '"refusal":{"code":"%s","message":%s%s}', $error->{code}, quote_json($error->{message}), $details;
  }
  clean_up();
  send_answer($answer) if defined $answer;
}

END { clean_up() }
