# Moves restored files from a copy of a site's directory into that directory. It runs as the site's user.
#   replace COPY HOME KEPT PATH...   replaces all of the paths or none, and keeps what was there below KEPT
#   add COPY HOME                    moves in whatever HOME lacks
use strict;
use warnings;

my ($action, $copy, $home, $kept, @paths) = @ARGV;

sub is_directory { lstat($_[0]) && -d _ }
sub parent { $_[0] =~ s{/[^/]*\z}{}r }

# A rename needs write permission on both parents, and on a directory that is moved. Applications such as Drupal remove it.
sub move {
  my ($from, $to) = @_;
  my %modes = map { is_directory($_) && !-w _ ? ($_ => (stat _)[2] & 07777) : () } $from, parent($from), parent($to);
  chmod $modes{$_} | 0200, $_ for keys %modes;
  my $failure = rename($from, $to) ? undef : "$!";
  chmod $modes{$_}, $_ eq $from && !$failure ? $to : $_ for keys %modes;
  die "$failure\n" if $failure;
}

# Returns the path itself, or its first parent that no longer exists.
sub find_target {
  my ($path) = @_;
  while ($path =~ m{/}g) {
    my $parent = substr $path, 0, pos($path) - 1;
    return $parent if !lstat "$home/$parent";
    -d _ or die "$parent is no longer a directory, but a file or a link. Restore $parent itself\n";
  }
  return $path;
}

sub replace {
  my %targets = map { find_target($_) => 1 } @paths;
  my @undo;
  for my $path (sort keys %targets) {
    my @moves = (["$copy/$path", "$home/$path"]);
    if (lstat "$home/$path") {
      mkdir $kept, 0700;
      mkdir "$kept/" . substr($path, 0, pos $path) while $path =~ m{/}g;
      unshift @moves, ["$home/$path", "$kept/$path"];
    }
    for my $move (@moves) {
      if (!eval { move(@$move); 1 }) {
        my $reason = $@;
        move(@$_) for @undo;
        die "$path cannot be replaced: $reason";
      }
      unshift @undo, [reverse @$move];
    }
  }
}

sub add {
  my ($path) = @_;
  opendir my $directory, "$copy/$path" or die "$path cannot be read: $!\n";
  while (defined(my $name = readdir $directory)) {
    next if $name eq '.' || $name eq '..';
    my ($from, $to) = map {"$_/$path$name"} $copy, $home;
    if (!lstat $to) {
      eval { move($from, $to); 1 } or die "$path$name cannot be restored: $@";
    } elsif (is_directory($from) && is_directory($to)) {
      add("$path$name/");
    }
  }
}

$action eq 'add' ? add('') : replace();
