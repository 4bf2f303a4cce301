# Adds messages from another server to the mailboxes of a site. It deletes no message, and adds none twice.
# Its arguments are a step, the site's directory `mail`, and a staging directory with DOMAIN/NAME/[.DIRECTORY/]cur/FILE.
# Pairs of DOMAIN/NAME and a directory below `mail` follow, for the mailboxes that are not in DOMAIN/NAME.
#
# select: reads lines of MAILBOX, DIRECTORY, FILE and IDENTITY, separated by tabs, and prints 1 for each message that has
#         to be staged and 0 for the others. A message that was imported earlier gets the flags that have changed.
# merge:  moves the staged messages into the mailboxes, and prints their number.
#
# An identity is UIDVALIDITY:UID:TIME, which is the same in a backup and by IMAP. For each mail directory, a file in the
# directory `imported` of the mailbox lists what was imported, so that a message that was deleted here stays deleted.
use strict;
use warnings;
use Fcntl qw(O_CREAT O_EXCL O_WRONLY);
use IO::Handle;

my ($step, $root, $staging, %homes) = @ARGV;
# The other server goes on giving out UIDs, which a client must not see for other messages here.
my $UID_GAP = 100_000;
my $STALE_LOCK_SECONDS = 120;
my $held_lock;
END { unlink $held_lock if $held_lock }
umask 077;

sub make_directory {
  my ($path) = @_;
  return if -d $path;
  make_directory($path =~ s{/[^/]*$}{}r) if $path ne $root;
  mkdir $path or -d $path or die "$path cannot be created: $!\n";
}

sub list_directory {
  opendir my $directory, $_[0] or return $!{ENOENT} ? () : die "$_[0] cannot be read: $!\n";
  return sort grep { $_ ne '.' && $_ ne '..' } readdir $directory;
}

sub read_lines {
  return () unless -f $_[0];
  open my $file, '<', $_[0] or die "$_[0] cannot be read: $!\n";
  # A last line without its end was cut off by a crash.
  return map { s/\r?\n\z// ? $_ : () } <$file>;
}

sub write_lines {
  my ($mode, $path, @lines) = @_;
  my $written = $mode eq '>' ? "$path.import" : $path;
  open my $file, $mode, $written or die "$path cannot be written: $!\n";
  print $file map { "$_\n" } @lines and $file->flush and $file->sync and close $file or die "$path cannot be written: $!\n";
  $written eq $path or rename $written, $path or die "$path cannot be written: $!\n";
}

# The flags and the sizes in the name of a message's file can change.
sub key_of { $_[0] =~ s{^.*/}{}r =~ s/:.*//r =~ s/,[SW]=\d+//gr }
sub flags_of { $_[0] =~ /:2,([A-Za-z]*)/ ? $1 : '' }
sub with_flags { ($_[0] =~ s/:.*//r =~ s{^new/}{cur/}r) . ':2,' . join '', sort split //, $_[1] }
sub list_messages { my ($path) = @_; map { my $part = $_; map { "$part/$_" } list_directory("$path/$part") } qw(cur new) }

sub home_of { $homes{$_[0]} // $_[0] }

sub open_folder {
  my ($mailbox, $name) = @_;
  my $home = home_of($mailbox);
  my $folder = { path => "$root/$home/Maildir/$name", record => "$root/$home/imported/" . ($name || 'INBOX') };
  $folder->{files} = { map { key_of($_) => $_ } list_messages($folder->{path}) };
  for (read_lines($folder->{record})) {
    my ($key, $identity, $local_key, $flags) = split /\t/, $_, -1;
    next unless defined $flags;
    my $entry = $folder->{by_key}{$key} = { identity => $identity, local_key => $local_key, flags => $flags };
    $folder->{by_identity}{$identity} = $entry if $identity;
  }
  return $folder;
}

sub note_import { my ($folder, @fields) = @_; push @{ $folder->{notes} }, join "\t", @fields }

sub save_record {
  my ($folder) = @_;
  make_directory($folder->{record} =~ s{/[^/]*$}{}r);
  # The empty line ends one that a crash has cut off.
  write_lines('>>', $folder->{record}, '', @{ $folder->{notes} // [] });
}

# Only what has changed on the other server is applied. \Deleted is not, because a client would then delete the message.
sub update_flags {
  my ($folder, $entry, $flags) = @_;
  my $file = $folder->{files}{ $entry->{local_key} } // return;
  my %local = map { $_ => 1 } split //, flags_of($file);
  for my $flag (qw(D F P R S)) {
    my ($before, $now) = map { index($_, $flag) >= 0 } $entry->{flags}, $flags;
    $local{$flag} = $now if $before != $now;
  }
  # This fails if a client has just changed the message, which then keeps the client's flags.
  rename "$folder->{path}/$file", "$folder->{path}/" . with_flags($file, join '', grep { $local{$_} } keys %local);
}

sub select_messages {
  my ($folder, $opened) = (undef, '');
  while (my $line = <STDIN>) {
    chomp $line;
    my ($mailbox, $name, $file, $identity) = split /\t/, $line, -1;
    if ($opened ne "$mailbox/$name") {
      save_record($folder) if $folder && $folder->{notes};
      ($folder, $opened) = (open_folder($mailbox, $name), "$mailbox/$name");
      make_directory("$staging/$mailbox" . ($name && "/$name"));
    }
    my ($key, $flags) = (key_of($file), flags_of($file) =~ tr/a-z//dr);
    my $entry = $folder->{by_key}{$key} // $folder->{by_identity}{$identity};
    if ($entry && $entry->{flags} ne $flags) {
      update_flags($folder, $entry, $flags);
      note_import($folder, $key, $entry->{identity}, $entry->{local_key}, $flags);
    }
    note_import($folder, $key, $identity, $key, $flags) if !$entry && $folder->{files}{$key};
    print $entry || $folder->{files}{$key} || $file eq '' ? 0 : 1;
  }
  save_record($folder) if $folder && $folder->{notes};
}

# Reads version 3 of Dovecot's list of UIDs, and version 1, which Courier also writes.
sub read_uids {
  my ($header, @lines) = read_lines("$_[0]/dovecot-uidlist");
  $header = ($header // '') =~ s/^1 (\d+) (\d+)/1 V$1 N$2/r;
  my ($validity, $next, $guid) = map { $header =~ / $_(\w+)/ ? $1 : '' } qw(V N G);
  return unless "$validity $next" =~ /^[1-9]\d{0,9} \d{1,10}$/;
  my $list = { validity => $validity, next => $next, guid => $guid, records => {} };
  for (@lines) {
    my ($uid, $fields, $name) = $header =~ /^1/ ? /^(\d+)() (.+)/ : /^(\d+)((?: [^: ]\S*)*) :(.+)/ or next;
    $list->{records}{ key_of($name) } = { uid => $uid, fields => $fields, name => $name =~ s/:.*//r };
    $list->{next} = $uid + 1 if $uid >= $list->{next};
  }
  return $list;
}

sub write_uids {
  my ($path, $list) = @_;
  my $header = "3 V$list->{validity} N$list->{next}" . ($list->{guid} && " G$list->{guid}");
  my @records = sort { $a->{uid} <=> $b->{uid} } values %{ $list->{records} };
  write_lines('>', "$path/dovecot-uidlist", $header, map { "$_->{uid}$_->{fields} :$_->{name}" } @records);
}

# Gives the messages the UIDs of the other server, so that clients keep their copies. %$local_keys maps its keys to ours.
sub adopt_uids {
  my ($folder, $theirs, $ours, $local_keys) = @_;
  my $is_same = $ours && $ours->{validity} == $theirs->{validity};
  my $list = $is_same ? $ours : { %$theirs, guid => $ours ? $ours->{guid} : '', records => {} };
  my %is_taken = map { $_->{uid} => 1 } values %{ $list->{records} };
  while (my ($key, $record) = each %{ $theirs->{records} }) {
    my $local_key = $local_keys->{$key} // $key;
    my $file = $folder->{files}{$local_key} // next;
    next if $is_taken{ $record->{uid} }++;
    my $fields = $local_key eq $key ? $record->{fields} : '';
    $list->{records}{$local_key} //= { uid => $record->{uid}, fields => $fields, name => $file =~ s{^.*?/|:.*}{}gr };
  }
  my $next = $theirs->{next} + ($theirs->{next} < 2**31 ? $UID_GAP : 0);
  $list->{next} = $next if $next > $list->{next};
  write_uids($folder->{path}, $list);
  unlink map { "$folder->{path}/$_" } grep { /^dovecot\.index/ } list_directory($folder->{path});
}

# Clients that have used the mail directory here notice only higher UIDs. POP3 clients still get the id that cPanel gave.
sub append_uids {
  my ($folder, $theirs, $ours, @keys) = @_;
  my %is_taken = map { $_->{uid} => $ours->{validity} == $theirs->{validity} } values %{ $ours->{records} };
  my $records = $theirs->{records};
  for my $key (sort { $records->{$a}{uid} <=> $records->{$b}{uid} } grep { $records->{$_} } @keys) {
    my ($uid, $fields, $name) = @{ $records->{$key} }{qw(uid fields name)};
    $fields .= " PUID$uid-$theirs->{validity}" unless $fields =~ / P/ || $is_taken{$uid};
    $ours->{records}{$key} = { uid => $ours->{next}++, fields => $fields, name => $name };
  }
  write_uids($folder->{path}, $ours);
}

sub lock_folder {
  my $path = "$_[0]/dovecot-uidlist.lock";
  for (1 .. 20 * $STALE_LOCK_SECONDS) {
    if (sysopen my $file, $path, O_CREAT | O_EXCL | O_WRONLY) {
      $held_lock = $path;
      return print $file "$$:import";
    }
    $!{EEXIST} or die "$path cannot be created: $!\n";
    unlink $path if time - ((lstat $path)[9] // time) > $STALE_LOCK_SECONDS;
    select undef, undef, undef, 0.1;
  }
  die "$_[0] stays locked by another program\n";
}

# A letter in the name of a file stands for a line of the mail directory's own list of keywords. Returns our letters by theirs.
sub merge_keywords {
  my ($from, $to) = @_;
  my ($theirs, $ours) = map { +{ map { /^(1?\d|2[0-5]) (\S+)/ ? ($2 => $1) : () } read_lines("$_/dovecot-keywords") } } @_;
  my %is_taken = reverse %$ours;
  my @free = grep { !exists $is_taken{$_} } 0 .. 25;
  my @added = grep { !exists $ours->{$_} && @free && defined($ours->{$_} = shift @free) } sort keys %$theirs;
  write_lines('>', "$to/dovecot-keywords", map { "$ours->{$_} $_" } sort { $ours->{$a} <=> $ours->{$b} } keys %$ours) if @added;
  return { map { chr(97 + $theirs->{$_}) => chr(97 + $ours->{$_}) } grep { exists $ours->{$_} } keys %$theirs };
}

# cPanel can store messages compressed, and they stay so here.
sub open_message {
  my ($path) = @_;
  open my $file, '<', $path or return;
  defined read $file, my $start, 2 or return;
  return seek($file, 0, 0) && $file if $start ne "\x1f\x8b";
  open my $unpacked, '-|', '/usr/bin/gzip', '-dc', '--', $path or die "gzip cannot be started: $!\n";
  return $unpacked;
}

# IMAP ends lines with CR and LF, and most servers store only the LF. A small compressed file can have a huge text, so
# the texts are compared in pieces.
sub has_same_text {
  my @files = map { open_message($_) || return 0 } @_;
  my @texts = ('', '');
  while (1) {
    for my $side (0, 1) {
      while ($texts[$side] eq '' && read $files[$side], $texts[$side], 65536) { $texts[$side] =~ tr/\r//d }
    }
    my ($length) = sort { $a <=> $b } map { length } @texts;
    return $texts[0] eq $texts[1] if $length == 0;
    return 0 if substr($texts[0], 0, $length, '') ne substr($texts[1], 0, $length, '');
  }
}

# Lists by their time the messages that may have come from the other server in another way, such as through a client.
sub index_strangers {
  my ($folder, $validity) = @_;
  my %is_known = map { $_->{local_key} => 1 } grep { $_->{identity} =~ /^$validity:/ } values %{ $folder->{by_key} };
  my %by_time;
  for my $key (grep { !$is_known{$_} } keys %{ $folder->{files} }) {
    my $time = (lstat "$folder->{path}/$folder->{files}{$key}")[9];
    push @{ $by_time{$time} }, $key if -f _;
  }
  return \%by_time;
}

# Returns the number of added messages, and whether the mail directory is new.
sub merge_folder {
  my ($mailbox, $name) = @_;
  my ($from, $folder) = ("$staging/$mailbox/$name", open_folder($mailbox, $name));
  my ($theirs, $is_first, $is_new) = (scalar read_uids($from), !-e $folder->{record}, !-d $folder->{path});
  my ($own_count, $strangers, @added, %local_keys) = (scalar keys %{ $folder->{files} });
  for my $file (list_messages($from)) {
    my ($key, $time) = (key_of($file), (lstat "$from/$file")[9]);
    next if !-f _ || $folder->{by_key}{$key} || exists $local_keys{$key};
    my $record = $theirs && $theirs->{records}{$key};
    my $identity = $record ? "$theirs->{validity}:$record->{uid}:$time" : '';
    my $twin = $folder->{files}{$key} ? $key : ($folder->{by_identity}{$identity} // {})->{local_key};
    $strangers //= index_strangers($folder, $theirs ? $theirs->{validity} : 0);
    for my $stranger (defined $twin ? () : grep { defined } @{ $strangers->{$time} // [] }) {
      next unless has_same_text("$from/$file", "$folder->{path}/$folder->{files}{$stranger}");
      ($twin, $stranger) = ($stranger, undef);
      last;
    }
    $local_keys{$key} = $twin // $key;
    push @added, $file unless defined $twin;
    note_import($folder, $key, $identity, $local_keys{$key}, flags_of($file) =~ tr/a-z//dr);
  }
  if (@added || $is_first) {
    make_directory("$folder->{path}/$_" =~ s{//}{/}r) for qw(cur new tmp);
    lock_folder($folder->{path});
    my ($letters, $count) = (merge_keywords($from, $folder->{path}), 0);
    for my $file (@added) {
      my $flags = flags_of($file) =~ s{[a-z]}{$letters->{$&} // ''}ger;
      my $target = $folder->{files}{ key_of($file) } = $flags eq flags_of($file) ? $file : with_flags($file, $flags);
      chmod 0600, "$from/$file";
      rename "$from/$file", "$folder->{path}/$target" or die "$folder->{path}/$target cannot be created: $!\n";
      # Dovecot breaks a lock that has not changed for two minutes.
      utime undef, undef, $held_lock if ++$count % 200 == 0;
    }
    if ($theirs) {
      my $ours = read_uids($folder->{path});
      # A new UIDVALIDITY makes the clients that have been here download everything, so the larger side keeps its own.
      my $may_adopt = !$ours
        || ($ours->{validity} == $theirs->{validity}
          ? !-e "$folder->{path}/dovecot.index.log"
          : $is_first && keys %{ $theirs->{records} } >= $own_count);
      if ($may_adopt) { adopt_uids($folder, $theirs, $ours, \%local_keys) }
      else { append_uids($folder, $theirs, $ours, map { key_of($_) } @added) }
    }
    unlink $held_lock;
    undef $held_lock;
  }
  save_record($folder) if $folder->{notes} || $is_first;
  return (scalar @added, $is_new && -d $folder->{path});
}

# Most clients show only the mail directories to which the user has subscribed.
sub subscribe {
  my ($mailbox, @created) = @_;
  my $home = home_of($mailbox);
  my ($from, $path) = ("$staging/$mailbox/subscriptions", "$root/$home/Maildir/subscriptions");
  my @lines = read_lines($path);
  return write_lines('>', $path, read_lines($from)) if !@lines && -f $from;
  my @names = map { substr $_, 1 } @created or return;
  tr/./\t/ for @lines && $lines[0] eq "V\t2" ? @names : ();
  write_lines('>', $path, @lines, @names);
}

sub merge_mailboxes {
  my $total = 0;
  for my $mailbox (map { my $domain = $_; map { "$domain/$_" } list_directory("$staging/$domain") } list_directory($staging)) {
    my @new_folders;
    for my $name ('', grep { /^\./ && !-l "$staging/$mailbox/$_" && -d _ } list_directory("$staging/$mailbox")) {
      # A staging directory for another mail directory alone says nothing about INBOX.
      next if $name eq '' && !grep { -e "$staging/$mailbox/$_" } qw(cur new dovecot-uidlist);
      my ($count, $is_new) = merge_folder($mailbox, $name);
      $total += $count;
      push @new_folders, $name if $is_new && $name;
    }
    subscribe($mailbox, @new_folders) if -d join '/', $root, home_of($mailbox), 'Maildir';
  }
  print $total;
}

$step eq 'select' ? select_messages() : merge_mailboxes();
