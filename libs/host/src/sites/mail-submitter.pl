# The program that passes the sites' mail to msmtp. Sites must neither read the relay's password nor reset their own
# count, so it runs apart from them, and recognises a site by the uid of the connection. The agent puts mail-spool.pl,
# mail-smtp.pl and mail-author.pl before this file.
#
# directorate-agent writes a copy of these files to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Fcntl qw(:DEFAULT :flock);
use POSIX ();
use Socket;

my ($table_file) = @ARGV;
my $MESSAGE_BYTES = 32 * 1024 * 1024;
my $HEADER_BYTES = 256 * 1024;
my $LOG_BYTES = 4 * 1024 * 1024;
my $AT_ONCE = 16;
# Further connections wait for their turn. The limits keep this process below its limit of open files.
my ($WAITING_OF_SITE, $WAITING_OF_ALL) = (100, 800);
my $TIME_LIMIT = 120;
# After a failure of the relay, messages go straight to the spool for this long, so that pages do not wait for timeouts.
my $OUTAGE_SECONDS = 30;
# No page waits for a new attempt. A relay that is only slow would get the message again after each timeout.
my $RETRY_TIMEOUT = 180;
# How long a page waits for attempts without the refused recipients. After that, the message goes to the spool.
my $REFUSALS_SECONDS = 10;
my ($ROUND_SECONDS, $IDLE_ROUND_SECONDS) = (3, 60);
my $DEFERRAL_SECONDS = 5 * 86400;
# How long undelivered mail and the mail of deleted sites is kept, and how long undelivered mail is reported.
my ($KEEP_SECONDS, $REPORT_SECONDS) = (30 * 86400, 86400);
my $NOBODY = 65534;
# The exit status with which msmtp says that the relay works, but has not accepted this message.
my $EX_DATAERR = 65;
my $EX_IOERR = 74;
# The exit status with which a child of this process says that it has left mail in the spool.
my $HAS_SPOOLED = 3;
my ($directory, $log_directory, $spool_directory, $smtp_port, $fixed_sender, $checks_authors, $msmtp_configuration, $table_id);
my (%sites, %owner_of_domain, %signalled, @with_own_tmp, $has_spooled);

sub read_file {
  open my $file, '<', $_[0] or return '';
  local $/;
  return <$file> // '';
}

# msmtp keeps the headers of a message in /tmp, whatever TMPDIR says. Others can fill that, and a message could fill it
# for them. Returns the start of a command that runs in the same process with a /tmp of its own, or nothing if the node
# does not allow that.
sub find_tmp_wrapper {
  my @mount = ('mount', '-n', '-t', 'tmpfs', '-o', 'mode=1777,nosuid,nodev,noexec,size=' . 3 * $MESSAGE_BYTES, 'tmpfs', '/tmp');
  my $script = 'my $count = shift; system(splice @ARGV, 0, $count) == 0 and exec @ARGV; exit 1';
  my @wrapper = ('unshare', '--mount', '--propagation', 'slave', '/usr/bin/perl', '-e', $script, '--', scalar @mount, @mount);
  return system(@wrapper, 'true') == 0 ? @wrapper : ();
}

sub load_table {
  my $id = join ' ', (stat $table_file)[1, 7, 9];
  return if $id eq ($table_id // '-');
  $table_id = $id;
  (my $table, $msmtp_configuration) = split /\n\n/, read_file($table_file), 2;
  my ($head, @rows) = map { [split /\t/] } split /\n/, $table // '';
  ($directory, $log_directory, $spool_directory, $smtp_port, $fixed_sender, $checks_authors) = @$head if $head;
  %sites = map {
    my ($uid, $user, $id, $owner, $limit, @domains) = @$_;
    $uid => { uid => $uid, user => $user, owner => $owner, spool => "$spool_directory/$user.$id", limit => $limit, domains => \@domains };
  } @rows;
  %owner_of_domain = ();
  for my $site (values %sites) { $owner_of_domain{$_} = $site->{owner} for @{ $site->{domains} } }
}

sub write_log {
  my ($site, $text) = @_;
  my $name = "$log_directory/$site->{user}.log";
  open my $log, (-s $name // 0) > $LOG_BYTES ? '>' : '>>', $name or return;
  print $log '[', scalar localtime, "] mail: $text\n";
}

sub write_status {
  my ($name, $text) = @_;
  open my $file, '>', "$directory/$name.$$" or return;
  print $file $text;
  close $file and rename "$directory/$name.$$", "$directory/$name" or unlink "$directory/$name.$$";
}

sub find_addresses {
  my ($header, $names) = @_;
  my $text = join ',', $header =~ /^(?:$names)[ \t]*:(.*)/gim;
  $text =~ s/"(?:[^"\\]|\\.)*+"|\([^()]*+\)//g;
  my @words = map { /<([^<>]*+)>/ ? $1 : $_ } split /[,;:]/, $text;
  my %seen;
  return grep { !$seen{ lc $_ }++ } map { /^\s*+([^\s<>\@\x00-\x1f]++\@[\w.-]++)\s*+$/ ? $1 : () } @words;
}

# As in sendmail(8), the recipients are the arguments that are no options. With -t, those in the header are added.
sub find_recipients {
  my ($arguments, $header) = @_;
  my @named = grep { !/^-/ } split ' ', $arguments =~ s/(?:^| )-[frF] \S+//gr;
  my $from_header = $arguments =~ /(?:^| )-t(?: |$)/ ? $header : '';
  return find_addresses("$from_header\nTo: " . join(',', @named), 'To|Cc|Bcc');
}

# A site chooses its envelope sender only within its own domains, so that bounces cannot go to somebody else.
sub choose_sender {
  my ($site, $arguments, $header) = @_;
  return $fixed_sender if $fixed_sender ne '';
  my @domains = map { s/^\*\.//r } @{ $site->{domains} };
  my $parent;
  for my $address ($arguments =~ /(?:^| )-f ?'?([^\s']+)/, find_addresses($header, 'From')) {
    my ($domain) = $address =~ /^\w[\w.+=-]*\@([\w.-]+)$/ or next;
    return $address if grep { lc $domain eq $_ } @domains;
    # For DMARC, the SPF record of a domain also authenticates its subdomains, such as www.
    $parent //= (grep { $domain =~ /\.\Q$_\E$/i } @domains)[0];
  }
  return "$site->{user}\@" . ($parent // $domains[0]);
}

# Takes the start of a message, which must have the whole header.
sub check_author {
  my ($site, $message) = @_;
  my $length = $message =~ /^\r*\n/m ? $-[0] : length $message;
  die "the header is too large\n" if $length >= $HEADER_BYTES;
  my $address = $fixed_sender || "$site->{user}\@" . $site->{domains}[0] =~ s/^\*/$site->{user}/r;
  return replace_foreign_author(substr($message, 0, $length), \%owner_of_domain, $site->{owner}, $address) . substr $message, $length;
}

# Adds to the number of recipients of the last hour. Returns false if that would exceed the limit.
sub add_to_count {
  my ($site, $change) = @_;
  sysopen my $file, "$directory/counts/$site->{user}", O_RDWR | O_CREAT or die "cannot count the message: $!\n";
  flock $file, LOCK_EX;
  my $minute = int(time / 60);
  my %by_minute = split ' ', <$file> // '';
  delete @by_minute{ grep { abs($minute - $_) >= 60 } keys %by_minute };
  $by_minute{$minute} += $change;
  my $sum = 0;
  $sum += $_ for values %by_minute;
  return 0 if $change > 0 && $sum > $site->{limit};
  seek $file, 0, 0;
  truncate $file, 0;
  print $file join ' ', %by_minute;
  return close $file;
}

# SMTP allows 998 bytes in a line. The server would fold a longer one after it has signed the message, which breaks the
# signature. Takes the complete lines out of the buffer, and avoids folding within a UTF-8 character.
sub take_folded_lines {
  my ($buffer) = @_;
  $$buffer =~ s/(?:^|\G)(?=[^\n]{997}(?!\r?\n|\r?\z))([^\n]{993,997}(?![\x80-\xbf])|[^\n]{997})/$1\n /gm;
  return substr $$buffer, 0, rindex($$buffer, "\n") + 1, '';
}

# Returns the exit status of msmtp and its output. msmtp runs unprivileged, and its files have no names.
sub run_msmtp {
  my ($sender, $recipients, $read_part, @options) = @_;
  local $ENV{TMPDIR} = $directory;
  open my $configuration, '+>', undef and open my $output, '+>', undef or return ($EX_IOERR, "cannot create a file: $!");
  (syswrite($configuration, $msmtp_configuration) // -1) == length $msmtp_configuration
    or return ($EX_IOERR, "cannot write the settings of msmtp in $directory: $!");
  chown $NOBODY, $NOBODY, $configuration;
  fcntl $configuration, F_SETFD, 0;
  my @as_nobody = ('setpriv', "--reuid=$NOBODY", "--regid=$NOBODY", '--clear-groups', '--no-new-privs', '--pdeathsig=KILL');
  my @msmtp = ('msmtp', '--file=/proc/self/fd/' . fileno $configuration, @options, "--from=$sender", '--', @$recipients);
  my $pid = open(my $input, '|-') // return ($EX_IOERR, "cannot start msmtp: $!");
  if ($pid == 0) {
    open $_, '>&', $output for \*STDOUT, \*STDERR;
    exec @with_own_tmp, @as_nobody, @msmtp or POSIX::_exit(127);
  }
  # Killed before the end of its input, msmtp delivers nothing.
  eval { while (defined(my $part = $read_part->())) { print $input $part } 1 } or kill('KILL', $pid), die $@;
  close $input;
  my $status = $? & 127 ? 128 : $? >> 8;
  seek $output, 0, 0;
  return ($status, join(' ', grep { !/could not send mail/ } <$output>) =~ s/\s+/ /gr);
}

# Returns `sent`, `deferred` or `refused` for an answer about this message, and otherwise `failed`. Then come the
# reason, and the recipient that it is about.
sub try_relay {
  my ($status, $words) = run_msmtp(@_);
  my ($code) = $status == $EX_DATAERR || $words =~ /did not accept the mail|not accepted by the server/ ? $words =~ /server message: ([45]\d\d)/ : ();
  my ($recipient) = $words =~ /^msmtp: recipient address (\S+) not accepted/;
  $words = substr $words, 0, 240;
  # With these codes, the relay shuts down or asks for a login.
  if ($status != 0 && (!$code || $code == 421 || $code == 530)) {
    write_status('failure', $words ||= "msmtp has ended with the status $status");
    return ('failed', $words);
  }
  unlink "$directory/failure";
  return ($status == 0 ? 'sent' : $code < 500 ? 'deferred' : 'refused', $words, $recipient);
}

# Returns a function that returns the next part of the message in a spool file, and nothing at its end.
sub create_file_reader {
  my ($path) = @_;
  my ($file) = open_spooled($path) or die "cannot open $path: $!\n";
  return sub { my $part; (read($file, $part, 65536) // die "cannot read $path: $!\n") ? $part : undef };
}

# Passes a message on as it arrives, because this process does not count against the site's memory limit. A copy goes
# to the spool, and stays if the relay has not decided. Returns the line for the log.
sub send_or_spool {
  my ($site, $sender, $recipients, $draft, $buffer, $read_rest) = @_;
  my ($size, $has_ended) = (length $buffer, 0);
  my $read_part = sub {
    return if $has_ended;
    my $part = $read_rest->();
    $has_ended = !defined $part;
    die "the message is too large\n" if ($size += length($part // '')) > $MESSAGE_BYTES;
    $buffer .= $part // '';
    my $lines = take_folded_lines(\$buffer);
    $lines .= $buffer if $has_ended;
    add_to_draft($draft, $lines);
    return $lines;
  };
  my $is_down = abs(time - ((stat "$directory/failure")[9] // 0)) < $OUTAGE_SECONDS;
  my ($outcome, $words, $recipient) = $is_down && !$draft->{fault} && !find_lack_of_space($site->{spool})
    ? ('failed', read_file("$directory/failure"))
    : try_relay($sender, $recipients, $read_part);
  my ($end, @left) = (time + $REFUSALS_SECONDS, @$recipients);
  my @refused;
  # msmtp gives up at the first recipient that is refused, so the others need a new attempt.
  while ($outcome eq 'refused') {
    my @others = grep { $_ ne ($recipient // '') } @left;
    die "$words\n" if !@others || @others == @left;
    write_log($site, "not sent to $recipient: $words");
    push @refused, $recipient;
    @left = @others;
    last if $draft->{fault} || time > $end;
    ($outcome, $words, $recipient) = try_relay($sender, \@left, create_file_reader("$draft->{path}.draft"));
  }
  return 'sent, recipients: ' . @left if $outcome eq 'sent';
  1 while defined $read_part->();
  if (my $fault = commit_draft($draft)) {
    add_to_count($site, -@$recipients);
    die "try again later, $fault: $words\n";
  }
  mark_recipients_done($draft->{path}, @refused) if @refused;
  $has_spooled = 1;
  return 'waiting, recipients: ' . @left . ", $words";
}

# Dies with the reason if the message is not accepted. Without $recipients, they are found as sendmail(8) finds them.
sub submit {
  my ($site, $arguments, $recipients, $message, $read_part) = @_;
  while (length $message < $HEADER_BYTES && defined(my $part = $read_part->())) { $message .= $part }
  $message = check_author($site, $message) if $checks_authors;
  my ($header) = split /\n\r?\n/, $message, 2;
  $header = ($header // '') =~ s/\r//gr =~ s/\n[ \t]+/ /gr;
  $recipients //= [find_recipients($arguments, $header)];
  die "the message has no recipient\n" if !@$recipients;
  # The agent finds the tag in the site's log, and reports that the site has reached this limit.
  add_to_count($site, scalar @$recipients)
    or die @$recipients > $site->{limit} ? '' : 'try again later, ', "the limit of mail recipients per hour is reached [mailsPerHour]\n";
  my $sender = choose_sender($site, $arguments, $header);
  my $draft = start_draft($site->{spool}, $sender, @$recipients);
  my $line = eval { send_or_spool($site, $sender, $recipients, $draft, "X-Directorate-Site: $site->{user}\n$message", $read_part) };
  discard_draft($draft);
  return $line // die $@;
}

# Returns why the message is not accepted, or nothing. A session can outlast a change of the site's limit.
sub submit_and_log {
  my ($uid, @request) = @_;
  load_table();
  my $site = $sites{$uid};
  return 'this site may not send mail' if !$site || $site->{limit} < 0;
  alarm $TIME_LIMIT;
  my $line = eval { submit($site, @request) };
  alarm 0;
  chomp(my $error = $@);
  write_log($site, $line // "not sent: $error");
  return $line ? () : $error;
}

sub serve {
  my ($uid, $connection, $is_smtp) = @_;
  local $SIG{ALRM} = sub { die "try again later, the time limit is reached\n" };
  alarm $TIME_LIMIT;
  my $buffer = '';
  if (!$is_smtp) {
    1 while $buffer !~ /\n/ && length $buffer < $HEADER_BYTES && sysread $connection, $buffer, 65536, length $buffer;
    $buffer =~ s/\A(.*+)\n// or return;
    if ((my $arguments = $1) ne '-bs') {
      my $read_part = sub { my $part; (sysread($connection, $part, 65536) // die "cannot read the message: $!\n") ? $part : undef };
      my ($error) = submit_and_log($uid, $arguments, undef, $buffer, $read_part);
      return syswrite $connection, ($error // 'sent') . "\n";
    }
  }
  speak_smtp($connection, $buffer, $MESSAGE_BYTES, sub {
    my ($sender, $recipients, $read_part) = @_;
    my ($error) = submit_and_log($uid, "-f$sender", $recipients, '', $read_part);
    return !defined $error ? '250 OK' : ($error =~ /^try again later/ ? 451 : 554) . " $error";
  });
}

# msmtp gives up at the first recipient that is not accepted. The site can no longer react to that, so the others get
# the message without that recipient. Returns false if the relay has failed.
sub retry_message {
  my ($site, $path) = @_;
  my (undef, $sender, @recipients) = open_spooled($path) or return 1;
  my $age = time - ($path =~ m{/(\d+)[\d.]+\z})[0];
  my ($outcome, $words, $recipient, $is_kept, @undelivered) = '';
  while (@recipients && $outcome ne 'failed') {
    ($outcome, $words, $recipient) = try_relay($sender, \@recipients, create_file_reader($path), "--timeout=$RETRY_TIMEOUT");
    my @decided = grep { $_ eq ($recipient // '') } @recipients;
    @decided = @recipients if !@decided;
    my %is_decided = map { $_ => 1 } @decided;
    @recipients = grep { !$is_decided{$_} } @recipients;
    $is_kept = 1, next if $outcome eq 'failed' || ($outcome eq 'deferred' && $age < $DEFERRAL_SECONDS);
    if ($outcome ne 'sent') { push @undelivered, @decided }
    elsif ($is_kept || @recipients || @undelivered) { mark_recipients_done($path, @decided) }
    write_log($site, $outcome eq 'sent' ? 'sent after waiting, recipients: ' . @decided : "not sent after waiting, to @decided: $words");
  }
  if (@undelivered) {
    my $fault = keep_undelivered($site->{spool}, $path, @undelivered);
    write_log($site, $fault ? "the message keeps waiting, because it cannot be set aside: $fault" : 'the message is kept for 30 days, and an operator can send it again');
    if ($fault) { $is_kept = 1 }
    elsif ($is_kept) { mark_recipients_done($path, @undelivered) }
  }
  my $longest_pause = $outcome eq 'failed' ? 30 : 900;
  my $due = time + ($age / 4 < $longest_pause ? $age / 4 : $longest_pause);
  $is_kept ? utime($due, $due, $path) : remove_spooled($path);
  return $outcome ne 'failed';
}

# Deletes expired mail and what crashes have left, and writes the files `waiting` and `undelivered` for the agent.
# Returns the messages of the sites that may send, as one list for each site. A suspended site has the limit -1.
sub survey_spools {
  my %site_of_spool = map { $_->{spool} => $_ } values %sites;
  my ($report, $undelivered, @queues) = ('', '');
  for my $spool (map { "$spool_directory/$_" } list_directory($spool_directory)) {
    my $site = $site_of_spool{$spool};
    for my $path (map { "$spool/$_" } list_directory($spool)) {
      my $age = time - ((stat $path)[9] // time);
      unlink $path if $path =~ /\.draft\z/ ? $age > 3600 : !$site && $age > $KEEP_SECONDS;
    }
    if (my ($user) = $spool =~ m{([^/]+)\.\w+\.failed\z}) {
      my $count = grep { time - ((stat "$spool/$_")[9] // 0) < $REPORT_SECONDS } list_spooled($spool);
      $undelivered .= "$user $count\n" if $count;
    }
    rmdir($spool), next if !$site;
    my @names = list_spooled($spool) or next;
    $report .= join(' ', $site->{user}, scalar @names, $site->{limit} > 0 ? $names[0] =~ /^(\d+)/ : 'held') . "\n";
    push @queues, [map { { uid => $site->{uid}, path => "$spool/$_", due => (stat "$spool/$_")[9] // 0 } } @names] if $site->{limit} > 0;
  }
  write_status('waiting', $report);
  write_status('undelivered', $undelivered);
  return @queues;
}

# The sites take turns, so that the backlog of one site does not delay the others.
sub retry_spooled {
  open my $lock, '<', $spool_directory or return;
  flock $lock, LOCK_EX | LOCK_NB or return $has_spooled = 1;
  load_table();
  my @queues = survey_spools() or return;
  # A time far ahead is from before the clock was set back.
  @queues = map { [sort { $a->{due} <=> $b->{due} } grep { $_->{due} <= time || $_->{due} > time + 3600 } @$_] } @queues;
  local $SIG{ALRM} = sub { die "the time limit is reached\n" };
  my $end = time + $IDLE_ROUND_SECONDS;
  ROUND: while (time < $end and @queues = sort { $a->[0]{due} <=> $b->[0]{due} } grep { @$_ } @queues) {
    for my $message (map { shift @$_ } @queues) {
      load_table();
      my $site = $sites{ $message->{uid} };
      next if !$site || $site->{limit} <= 0;
      alarm 5 * $RETRY_TIMEOUT;
      my $has_relay_answered = eval { retry_message($site, $message->{path}) } // 1;
      last ROUND if !$has_relay_answered;
    }
  }
  alarm 0;
  $has_spooled = survey_spools();
}

my (@listeners, %smtp_listeners, @waiting, %uid_of_pid);

sub start_child {
  my ($work, $own_connection) = @_;
  my $pid = fork;
  return $pid if !defined $pid || $pid > 0;
  close $_ for @listeners, grep { $_ != ($own_connection // 0) } map { $_->{connection} } @waiting;
  $SIG{$_} = 'DEFAULT' for qw(HUP USR2 QUIT CHLD);
  eval { $work->() };
  exit($has_spooled ? $HAS_SPOOLED : 0);
}

sub accept_client {
  my ($listener, $is_smtp) = @_;
  accept my $connection, $listener or return;
  my $uid = $is_smtp ? find_tcp_client_uid($connection) : (unpack 'iI', getsockopt($connection, SOL_SOCKET, SO_PEERCRED))[1];
  return if !$sites{ $uid // -1 } || (grep { $_->{uid} == $uid } @waiting) >= $WAITING_OF_SITE;
  push @waiting, { uid => $uid, connection => $connection, is_smtp => $is_smtp };
}

sub serve_waiting {
  my %running;
  $running{$_}++ for values %uid_of_pid;
  my @left;
  for my $client (@waiting) {
    my $pid = $running{ $client->{uid} }++ < $AT_ONCE
      && start_child(sub { serve(@$client{qw(uid connection is_smtp)}) }, $client->{connection});
    if ($pid) { $uid_of_pid{$pid} = $client->{uid} }
    elsif (@left < $WAITING_OF_ALL) { push @left, $client }
  }
  @waiting = @left;
}

$SIG{$_} = sub { $signalled{ $_[0] } = 1 } for qw(HUP USR2 QUIT);
# Ends the wait for a client.
$SIG{CHLD} = sub { };
$SIG{PIPE} = 'IGNORE';
umask 0177;
my $own_text = read_file($0);
load_table();
@with_own_tmp = find_tmp_wrapper();
# Sandboxes see the directory, and must not find the names of sites in it. Release 0.3 kept the counts there.
mkdir($_), chmod(0700, $_) for "$directory/counts", $spool_directory;
opendir my $files, $directory or die "cannot read $directory: $!\n";
/(.*)\.count\z/ and rename "$directory/$_", "$directory/counts/$1" for readdir $files;
my $listener;
unlink "$directory/new.sock", "$directory/failure";
socket($listener, AF_UNIX, SOCK_STREAM, 0)
  && bind($listener, pack_sockaddr_un("$directory/new.sock"))
  && listen($listener, 1024)
  && chmod(0666, "$directory/new.sock")
  && rename("$directory/new.sock", "$directory/submit.sock")
  or die "cannot listen in $directory: $!\n";
my ($retry_pid, $retried_at, $pause) = (0, 0, 0);
until ($signalled{QUIT}) {
  # A node can lack IPv6, and another program can hold the port for a while.
  $smtp_listeners{$_} //= listen_for_smtp($_, $smtp_port) for $smtp_port ? (AF_INET, AF_INET6) : ();
  @listeners = ($listener, grep { $_ } values %smtp_listeners);
  my $ready = '';
  vec($ready, fileno $_, 1) = 1 for @listeners;
  $ready = '' if %signalled || select($ready, undef, undef, 1) <= 0;
  if ($signalled{USR2} || ($signalled{HUP} && read_file($0) ne $own_text)) {
    $SIG{$_} = 'IGNORE' for qw(HUP USR2);
    exec '/usr/bin/perl', $0, $table_file or die "cannot restart: $!\n";
  }
  ($table_id, $pause) = ('-', 0), load_table() if delete $signalled{HUP};
  while ((my $pid = waitpid -1, POSIX::WNOHANG()) > 0) {
    $pause = $ROUND_SECONDS if $? >> 8 == $HAS_SPOOLED;
    $retry_pid = 0 if $pid == $retry_pid;
    delete $uid_of_pid{$pid};
  }
  vec($ready, fileno $_, 1) and accept_client($_, $_ != $listener) for @listeners;
  serve_waiting();
  next if $retry_pid || abs(time - $retried_at) < $pause;
  ($retry_pid, $retried_at, $pause) = (start_child(\&retry_spooled) // 0, time, $IDLE_ROUND_SECONDS);
}
unlink "$directory/submit.sock";
