# The part of the mail submitter that keeps messages on the node's disk while the relay does not accept them.
#
# Each site has a directory. A message is a file named SECONDS.PID.NUMBER, whose first line has the sender and the
# recipients, and whose modification time says when it is due. NAME.done lists the recipients that need no new attempt.
# A message that is given up moves to a second directory, whose name ends in .failed.
use strict;
use warnings;
use Fcntl qw(:DEFAULT);
use IO::Handle;

my $SPOOL_BYTES = 100 * 1024 * 1024;
my $SPOOL_FILES = 5000;
# What the spools of all sites together leave free on the disk, or a tenth of a small disk.
my $RESERVE_BYTES = 256 * 1024 * 1024;
my $CHECK_BYTES = 1024 * 1024;
my $draft_count = 0;

sub list_directory {
  opendir my $directory, $_[0] or return;
  return sort grep { !/^\./ } readdir $directory;
}

sub list_spooled { grep { /^[\d.]+\z/ } list_directory($_[0]) }

sub sync_directory {
  open my $directory, '<', $_[0] or return 0;
  return $directory->sync;
}

# Says why a site's spool cannot take more, or returns nothing.
sub find_lack_of_space {
  my ($spool) = @_;
  my ($bytes, @names) = (0, list_directory($spool));
  $bytes += -s "$spool/$_" || 0 for @names;
  return 'too much mail of this site is waiting' if $bytes > $SPOOL_BYTES || @names > $SPOOL_FILES;
  open my $answer, '-|', 'stat', '--file-system', '--format=%a %b %S', $spool or return "cannot run stat: $!";
  my ($free, $total, $block_bytes) = split ' ', <$answer> // '0 1 0';
  return $free * $block_bytes < $RESERVE_BYTES && $free < $total / 10 ? "the node's disk is almost full" : ();
}

# A draft that cannot be written gets a `fault`. That matters only if the relay does not accept the message.
sub start_draft {
  my ($spool, @envelope) = @_;
  my $draft = { spool => $spool, path => "$spool/" . join('.', time, $$, ++$draft_count), unchecked => 0 };
  chmod 0700, $spool if mkdir $spool;
  sysopen $draft->{file}, "$draft->{path}.draft", O_WRONLY | O_CREAT | O_EXCL or $draft->{fault} = "$!";
  add_to_draft($draft, "@envelope\n");
  return $draft;
}

sub add_to_draft {
  my ($draft, $text) = @_;
  return if $draft->{fault};
  (syswrite($draft->{file}, $text) // -1) == length $text or $draft->{fault} = "the node's disk is full";
  if (($draft->{unchecked} += length $text) >= $CHECK_BYTES) {
    $draft->{unchecked} = 0;
    $draft->{fault} //= find_lack_of_space($draft->{spool});
  }
  discard_draft($draft) if $draft->{fault};
}

sub discard_draft {
  my ($draft) = @_;
  delete $draft->{file};
  unlink "$draft->{path}.draft";
}

# Returns why the message could not be kept. Otherwise it now survives a power cut.
sub commit_draft {
  my ($draft) = @_;
  my ($spool, $path) = @$draft{qw(spool path)};
  $draft->{fault} //= find_lack_of_space($spool);
  return $draft->{fault} if $draft->{fault};
  $draft->{file}->sync && rename("$path.draft", $path) && sync_directory($spool) && sync_directory("$spool/..")
    and return;
  my $fault = "$!";
  unlink $path;
  return $fault;
}

# Returns the file at the start of the message, the sender, and the recipients that still wait.
sub open_spooled {
  my ($path) = @_;
  open my $file, '<', $path or return;
  my ($sender, @recipients) = split ' ', <$file> // '';
  my %is_done;
  if (open my $done, '<', "$path.done") { %is_done = map { $_ => 1 } map { split } <$done> }
  return ($file, $sender, grep { !$is_done{$_} } @recipients);
}

sub mark_recipients_done {
  my ($path, @recipients) = @_;
  open my $done, '>>', "$path.done" or return;
  syswrite $done, "@recipients\n";
  $done->sync;
}

# Copies a message for the recipients that it has not reached. Moving the copy back into the spool sends it again.
# Returns why it could not be kept, or nothing.
sub keep_undelivered {
  my ($spool, $path, @recipients) = @_;
  my ($file, $sender) = open_spooled($path) or return "$!";
  my $draft = start_draft("$spool.failed", $sender, @recipients);
  while (!$draft->{fault}) {
    my $length = read $file, my $part, 65536;
    $draft->{fault} = "$!" if !defined $length;
    last if !$length;
    add_to_draft($draft, $part);
  }
  my $fault = commit_draft($draft);
  discard_draft($draft);
  return $fault;
}

sub remove_spooled { unlink $_[0], "$_[0].done" }
