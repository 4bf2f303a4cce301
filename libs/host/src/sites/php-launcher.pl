# The program that holds the PHP socket of every site, and starts a site's PHP-FPM master when a request arrives. It
# never reads a request or touches a store. ADR 0035 gives the reasons for it. It also keeps the Apaches of sites
# running, which have no socket in the launcher (ADR 0039). Both start through the entry program of the site's sandbox
# (ADR 0056), whose process stands for them here.
#
# - SIGHUP: read the table again, and replace the masters whose line has changed.
# - SIGUSR2: replace all masters and the launcher itself. The sockets stay open.
# - SIGQUIT: let running requests finish for a few seconds, and exit.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Fcntl;
use POSIX ();
use Socket;

my ($table_file) = @ARGV;
my $GRACE_SECONDS = 8;
my $START_SECONDS = 5;
my $OVERLAP_SECONDS = 3;
# Only the Apaches have this group, so that they can write their pid files and logs, and the sites' own code cannot.
my $APACHE_GROUP = 65534;
my $LOG_BYTES = 4 * 1024 * 1024;
my ($directory, $log_directory, $web_user, $idle_seconds, $entry, $has_sandboxes, $script_cache);
# By user: line, socket, and while a master runs its pid. A replaced master stays in %user_of_pid until it has exited.
my (%pools, %user_of_pid, %signalled, @isolation);
# The sockets from before a restart of the launcher, by the name to which they were bound.
my %inherited;

sub read_file {
  open my $file, '<', $_[0] or return '';
  local $/;
  return <$file> // '';
}

sub now { int((POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK())) }

sub is_apache { $_[0] =~ /\.apache\z/ }

sub keep_across_exec { fcntl $_[0], F_SETFD, 0 }

sub adopt_sockets {
  opendir my $fds, '/proc/self/fd' or return;
  for my $fd (grep { /^\d+$/ && $_ > 2 && -S "/proc/self/fd/$_" } readdir $fds) {
    open my $socket, '+<&=', $fd or next;
    fcntl $socket, F_SETFD, FD_CLOEXEC;
    my $address = getsockname $socket;
    next if sockaddr_family($address) != AF_UNIX;
    $inherited{ unpack_sockaddr_un($address) } = $socket;
  }
}

# Every site can read in /proc/net/unix to which name a socket was bound, so that name is not the site's.
sub listen_for {
  my ($user, $site_uid) = @_;
  my ($path, $bound) = ("$directory/$user.sock", "$directory/$site_uid.bound");
  # Release 0.3 bound the sockets to their final names.
  my $socket = delete $inherited{$path} // delete $inherited{$bound};
  return $socket if $socket && -S $path;
  my (undef, undef, $uid, $gid) = getpwnam $web_user;
  undef $socket;
  unlink $bound;
  return $socket
    if socket($socket, AF_UNIX, SOCK_STREAM, 0)
    && bind($socket, pack_sockaddr_un($bound))
    && listen($socket, 4096)
    && chown($uid, $gid, $bound)
    && rename($bound, $path);
  mark_failed($user, "cannot listen on $path: $!");
  return;
}

sub mark_failed {
  my ($user, $reason) = @_;
  warn "$user: $reason\n" if !-e "$directory/$user.failed";
  open my $mark, '>', "$directory/$user.failed";
}

# The master finishes its running requests. The next request starts a new master at once.
sub retire {
  my $pid = delete $_[0]{pid} or return;
  return kill 'QUIT', $pid if $_[0]{socket};
  # Apache goes on until its successor listens, or until nginx has stopped using it.
  system "(sleep $OVERLAP_SECONDS; kill -s WINCH $pid) 2>/dev/null &";
}

# A site's Apache runs as the site's user, and reaches PHP through the group of the socket.
sub set_socket_group {
  my ($user, $apache_line) = @_;
  chown -1, (split /\t/, $apache_line)[1], "$directory/$user.sock" if $apache_line;
  chmod $apache_line ? 0660 : 0600, "$directory/$user.sock";
}

sub load_table {
  my ($head, @lines) = split /\n/, read_file($table_file);
  return warn "cannot read $table_file\n" if !defined $head;
  ($directory, $log_directory, $web_user, $idle_seconds, $entry, $has_sandboxes, $script_cache) = split /\t/, $head;
  my %wanted = map { (split /\t/)[0] => $_ } @lines;
  for my $user (grep { !$wanted{$_} } keys %pools) {
    retire(delete $pools{$user});
    unlink "$directory/$user.sock", "$directory/$user.failed", "$directory/apache/$user.pid";
  }
  for my $user (keys %wanted) {
    next if $pools{$user} && $pools{$user}{line} eq $wanted{$user};
    unlink "$directory/$user.failed";
    my $uid = (split /\t/, $wanted{$user})[1];
    my $socket = $pools{$user} && $pools{$user}{uid} == $uid && $pools{$user}{socket};
    next if !is_apache($user) && !($socket ||= listen_for($user, $uid));
    retire($pools{$user}) if $pools{$user};
    $pools{$user} = { socket => $socket, uid => $uid, line => $wanted{$user} };
  }
  set_socket_group($_, $wanted{"$_.apache"}) for grep { !is_apache($_) } keys %pools;
}

sub drop_unused_sockets {
  %inherited = ();
  opendir my $files, $directory or return;
  unlink map { "$directory/$_" } grep { /(.*)\.sock\z/ && !$pools{$1} } readdir $files;
}

# For a node without sandboxes, returns a command prefix that gives a master its own temporary directories and hides
# the processes of other users.
sub find_isolation {
  # Without shared mounts, a master in its own namespace would keep a store mounted, and miss a new mount.
  my @mounts = grep { m{^(?:\S+ ){4}/(?:srv|srv/stores)? } } split /\n/, read_file('/proc/self/mountinfo');
  return if !@mounts || grep { !/ shared:\d/ } @mounts;
  my @private = grep { -d && index($directory, "$_/") != 0 } qw(/tmp /var/tmp /dev/shm);
  my $script = join '', map { "mount -n -t tmpfs -o mode=1777,nosuid,nodev,size=256m tmpfs $_ || exit; " } @private;
  $script .= 'mount -n -t proc -o nosuid,nodev,noexec,hidepid=invisible proc /proc 2>/dev/null; exec "$@"';
  my @prefix = ('unshare', '--mount', '--propagation', 'slave', '/bin/sh', '-c', $script, 'sh');
  return system(@prefix, 'true') == 0 ? @prefix : ();
}

sub become_apache {
  my ($name, $program, @enter) = @_;
  mkdir "$directory/apache";
  chown 0, $APACHE_GROUP, "$directory/apache", "$log_directory/$name.log";
  chmod 01730, "$directory/apache";
  chmod 0620, "$log_directory/$name.log";
  # Apache does not start while the file names its predecessor.
  unlink "$directory/apache/$name.pid";
  %ENV = (PATH => $ENV{PATH});
  push @enter, '--server', 'WINCH', '--apache', $APACHE_GROUP, '--write', "$directory/apache", $name =~ s/\.apache\z//r;
  # With -T, Apache does not touch the store when it starts.
  exec @enter, $program, '-T', '-d', '/', '-D', 'FOREGROUND', '-f', "$directory/$name.conf";
}

sub become_master {
  my ($pool) = @_;
  my ($user, undef, $program, $opcache_megabytes, undef, @read_paths) = split /\t/, $pool->{line};
  POSIX::setsid();
  open STDERR, '>>', "$log_directory/$user.log" or open STDERR, '>', '/dev/null';
  open STDOUT, '>', '/dev/null';
  umask 022;
  my @enter = ($has_sandboxes ? () : @isolation, 'setpriv', '--pdeathsig=TERM', '/usr/bin/perl', $entry, map { ('--read', $_) } @read_paths);
  return become_apache($user, $program, @enter) if is_apache($user);
  keep_across_exec($pool->{socket});
  %ENV = (PATH => $ENV{PATH}, FPM_SOCKETS => "$directory/$user.sock=" . fileno $pool->{socket});
  my @opcache = $opcache_megabytes ? ('-d', "opcache.memory_consumption=$opcache_megabytes") : ();
  push @opcache, '-d', "opcache.file_cache=$script_cache" if $has_sandboxes;
  # The variable leads to the settings for the command line.
  exec @enter, '--server', 'QUIT', $user, 'env', '-u', 'PHP_INI_SCAN_DIR', $program, @opcache, '--force-stderr', '--fpm-config', "$directory/$user.conf";
}

sub start_master {
  my ($user) = @_;
  my $pool = $pools{$user};
  # Blocked signals stay pending in the child until it has dropped the launcher's handlers.
  my ($all, $former) = (POSIX::SigSet->new, POSIX::SigSet->new);
  $all->fillset;
  POSIX::sigprocmask(POSIX::SIG_BLOCK(), $all, $former);
  my $pid = fork;
  if (defined $pid && $pid == 0) { $SIG{$_} = 'DEFAULT' for qw(HUP USR2 QUIT CHLD ALRM) }
  POSIX::sigprocmask(POSIX::SIG_SETMASK(), $former);
  return $pool->{refuse_until} = now() + 1 if !defined $pid;
  if ($pid == 0) {
    become_master($pool);
    POSIX::_exit(127);
  }
  $user_of_pid{$pid} = $user;
  @$pool{qw(pid started reaped_faults)} = ($pid, now(), -1);
}

# Closing the connection makes nginx answer 502 at once.
sub refuse_request {
  my ($pool) = @_;
  # The socket must stay blocking for PHP's workers, and one of them may have taken the connection.
  alarm 1;
  accept my $connection, $pool->{socket};
  alarm 0;
}

sub reap_masters {
  while ((my $pid = waitpid -1, POSIX::WNOHANG()) > 0) {
    my ($status, $user) = ($?, delete $user_of_pid{$pid});
    # The workers of a killed master would go on accepting requests.
    kill 'KILL', -$pid if $status != 0;
    my $pool = $pools{$user // ''};
    next if !$pool || ($pool->{pid} // 0) != $pid;
    delete $pool->{pid};
    next if now() - $pool->{started} > $START_SECONDS;
    # A master that exits once is started again at once, because the agent also ends masters.
    $pool->{early_exits} = $pool->{started} - ($pool->{exited} // 0) > 2 ? 1 : ($pool->{early_exits} // 0) + 1;
    $pool->{exited} = now();
    next if $pool->{early_exits} < 3;
    $pool->{refuse_until} = now() + 2;
    mark_failed($user, "keeps exiting (wait status $status)");
    $pool->{has_failed} = 1;
  }
}

sub clear_failures {
  for my $user (values %user_of_pid) {
    my $pool = $pools{$user};
    next if !$pool || !$pool->{has_failed} || !$pool->{pid} || now() - $pool->{started} <= $START_SECONDS;
    delete $pool->{has_failed};
    unlink "$directory/$user.failed";
  }
}

sub stat_fields { split ' ', read_file("/proc/$_[0]/stat") =~ s/.*\)//sr }

# Passes over root's processes that hold the sandbox. The master is older than the orphans that the last of them adopts.
sub find_master {
  my ($pid, $children) = @_;
  while ($pid && read_file("/proc/$pid/status") =~ /^Uid:\t0\t/m) {
    my %start = map { $_ => (stat_fields($_))[19] // 'Inf' } @{ $children->{$pid} // [] };
    ($pid) = sort { $start{$a} <=> $start{$b} || $a <=> $b } keys %start;
  }
  return $pid;
}

# Retires the masters that have had no worker since the last call, or whose code was replaced by an upgrade.
sub retire_idle_masters {
  my @running = grep { $pools{$_}{pid} } keys %pools or return;
  opendir my $processes, '/proc' or return;
  my %children;
  push @{ $children{ (stat_fields($_))[1] // 0 } }, $_ for grep { /^\d+$/ } readdir $processes;
  for my $user (@running) {
    my $pool = $pools{$user};
    my $master = find_master($pool->{pid}, \%children) or next;
    # This count of page faults grows whenever a worker has exited; see cminflt in proc_pid_stat(5).
    my $faults = (stat_fields($master))[8] // 0;
    my $is_idle = !$children{$master} && $faults == $pool->{reaped_faults};
    $pool->{reaped_faults} = $faults;
    my $is_outdated = read_file("/proc/$master/maps") =~ m{^\S+ ..x. .* /(?:usr|lib\w*|opt|run/node-sbin)/.* \(deleted\)$}m;
    retire($pool) if $is_idle || $is_outdated;
  }
}

sub limit_logs {
  for my $log (map { "$log_directory/$_.log" } values %user_of_pid) { truncate $log, 0 if (-s $log // 0) > $LOG_BYTES }
}

sub restart {
  for my $pool (values %pools) {
    retire($pool);
    keep_across_exec($pool->{socket}) if $pool->{socket};
  }
  # Ignored signals stay ignored across exec, so none of them can kill the launcher while it starts.
  $SIG{$_} = 'IGNORE' for qw(HUP USR2);
  exec '/usr/bin/perl', $0, $table_file or die "cannot restart: $!\n";
}

sub finish {
  retire($_) for values %pools;
  my $deadline = now() + $GRACE_SECONDS;
  select undef, undef, undef, 0.05 while waitpid(-1, POSIX::WNOHANG()) >= 0 && now() < $deadline;
  unlink map { "$directory/$_.sock" } keys %pools;
  # The kernel sends SIGTERM to the remaining masters.
  exit;
}

pipe my $wake_reader, my $wake_writer or die "cannot create a pipe: $!\n";
fcntl $wake_writer, F_SETFL, O_NONBLOCK;
$SIG{$_} = sub { $signalled{ $_[0] } = 1; syswrite $wake_writer, '.' } for qw(HUP USR2 QUIT CHLD ALRM);
umask 0177;
my $own_text = read_file($0);
adopt_sockets();
load_table();
drop_unused_sockets();
@isolation = find_isolation();
my $checked = now();
while (1) {
  reap_masters();
  finish() if $signalled{QUIT};
  restart() if $signalled{USR2} || ($signalled{HUP} && read_file($0) ne $own_text);
  load_table() if delete $signalled{HUP};
  if (now() - $checked >= $idle_seconds) {
    retire_idle_masters();
    $checked = now();
  }
  clear_failures();
  limit_logs();
  my @stopped = grep { !$pools{$_}{pid} } keys %pools;
  start_master($_) for grep { !$pools{$_}{socket} && now() >= ($pools{$_}{refuse_until} // 0) } @stopped;
  my @waiting = grep { $pools{$_}{socket} } @stopped;
  my $ready = '';
  vec($ready, fileno $_, 1) = 1 for $wake_reader, map { $pools{$_}{socket} } @waiting;
  next if select($ready, undef, undef, 1) <= 0;
  if (vec $ready, fileno $wake_reader, 1) {
    sysread $wake_reader, my $ignored, 4096;
    next;
  }
  for my $user (grep { vec $ready, fileno $pools{$_}{socket}, 1 } @waiting) {
    if (now() < ($pools{$user}{refuse_until} // 0)) { refuse_request($pools{$user}) } else { start_master($user) }
  }
}
