# Runs a command in the sandbox of a site (ADR 0056). Root or the site's own user may call it:
#
#   perl enter.pl [--server SIGNAL] [--apache GROUP] [--read PATH]... [--write PATH]... USER COMMAND [ARGUMENT]...
#
# bubblewrap builds the sandbox from the files `common` and `sites/USER` beside this program. This process stays
# outside. It passes signals and the exit status on, and ends the sandbox when the site's store is no longer the one
# that was bound. It does so without the agent, and whether or not the node's mounts are shared.
# The row `hide` names a directory in the home, which an empty mount covers. No sandbox outlives its cover.
#
# - `--server` names the signal that stops the command gracefully. A server waits for a missing store, and its
#   background processes outlive it. Without this option, everything in the sandbox ends with the command.
# - `--apache` adds a group, and the right to listen on privileged ports.
# - SIGALRM ends the sandbox as if its store had been unmounted.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Fcntl;
use POSIX ();

my $GRACE_SECONDS = 10;
my $SETUP_SECONDS = 5;
my $OVERLAP_SECONDS = 3;
my $O_PATH = 010000000;
my ($AF_UNIX, $SOCK_STREAM) = (1, 1);
my $AWAIT_COVER = 'open G, "+<&=", shift and syswrite G, "." and sysread G, $_, 1 and close G and exec @ARGV; exit 125';
my @PASSED_SIGNALS = qw(HUP INT QUIT TERM USR1 USR2 WINCH);
my @own_call = ('/usr/bin/perl', $0, @ARGV);
my $directory = $0 =~ s{/[^/]*\z}{}r;
my (%option, @binds, @signals);
while (@ARGV && $ARGV[0] =~ /\A--(server|apache|read|write)\z/) {
  my ($name, undef, $value) = ($1, splice @ARGV, 0, 2);
  if ($name eq 'read' || $name eq 'write') { push @binds, [$name eq 'read' ? '--ro-bind' : '--bind', $value, $value] }
  else { $option{$name} = $value }
}
my ($user, @command) = @ARGV;

sub fail { print STDERR "directorate: $_[0]\n"; POSIX::_exit(125) }

sub read_file {
  open my $file, '<', $_[0] or return '';
  local $/;
  return <$file> // '';
}

sub list_numbers {
  opendir my $entries, $_[0] or return;
  return grep { /\A\d+\z/ } readdir $entries;
}

sub now { (POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK()) }

# Returns the rows of a description by their first field.
sub read_description {
  my %rows;
  for my $line (map { split /\n/, read_file("$directory/$_") } @_) {
    my ($key, @fields) = split /\t/, $line, -1;
    push @{ $rows{$key} }, \@fields;
  }
  return \%rows;
}

my $site;
sub rows { @{ $site->{ $_[0] } // [] } }
sub value { (map { $_->[0] } rows($_[0]))[0] }

sub keep_across_exec { fcntl $_[0], F_SETFD, 0; fileno $_[0] }

# This is where a hanging store blocks, before any namespace holds a copy of the node's mounts.
sub open_home {
  for (my $waited = 0;; $waited++) {
    $site = read_description('common', "sites/$user");
    value('uid') or fail("this node does not serve the site $user");
    $> == 0 || $> == value('uid') or fail("only root and the site $user may enter its sandbox");
    return if !value('bubblewrap');
    # On an external NFS server, a site can replace its directory with a link.
    my $home;
    return $home if sysopen($home, value('source'), $O_PATH | O_NOFOLLOW | O_DIRECTORY) && stat $home;
    my $message = "cannot open the directory of the site $user: $!";
    fail($message) if !$option{server};
    print STDERR "directorate: $message; waiting for it\n" if $waited == 5;
    select undef, undef, undef, $waited < 5 ? 0.2 : 1;
  }
}

# Returns whether a function succeeds as the site's user, who alone may enter the home and follow the site's links.
# It runs in another process, because a change of the user cancels the signal for the death of this one's parent.
sub as_site {
  return $_[0]->() if $> != 0;
  my $pid = fork // fail("cannot start a process: $!");
  if (!$pid) {
    $) = join ' ', (value('uid')) x 2;
    $> = value('uid');
    POSIX::_exit($> == 0 ? 125 : $_[0]->() ? 0 : 1);
  }
  waitpid $pid, 0;
  POSIX::_exit(125) if $? && $? != 1 << 8;
  return !$?;
}

sub hidden_path { value('source') . '/' . value('hide') }

# Makes sure that the hidden directory exists. Returns false if there is no space for it.
sub prepare_hidden {
  my $path = hidden_path();
  # A link would lead the directory's contents to a place that is not covered.
  rename $path, "$path-before-" . time . "-$$" if lstat $path && !-d _;
  return 0 if !lstat $path && !mkdir($path, 0700) && ($!{EDQUOT} || $!{ENOSPC} || $!{EROFS});
  lstat $path && -d _ or fail('cannot hide the directory ' . value('hide') . " of the site $user: $!");
  # nginx would follow a link into it.
  chmod 0700, $path if -o _ && (stat _)[2] & 077;
  return 1;
}

# Names the mount with this id. The kernel reuses ids, so the device and the mount point are part of the name.
sub describe_mount { join ' ', read_file('/proc/self/mountinfo') =~ /^($_[0]) \d+ (\S+ \S+ \S+)/m }

# Adds the OPcache's files to the description. The directory's name changes with everything that makes compiled
# scripts invalid, because PHP itself compares only the modification times of the scripts.
sub add_script_cache {
  my ($parent, $inside, $key, $configuration, @inputs) = @{ (rows('cache'))[0] // return };
  # PHP compiles the results of ini_get() into scripts.
  $key .= read_file($configuration);
  for my $input (@inputs) {
    my $entries;
    my @files = opendir($entries, $input) ? map { "$input/$_" } sort grep { !/^\./ } readdir $entries : $input;
    $key .= join ' ', '', (stat)[1, 7, 9] for grep { -e } @files;
  }
  my $hash = 0;
  $hash = ($hash * 257 + $_) % 36028797018963913 for unpack 'C*', $key;
  my $cache = sprintf '%s/%x', $parent, $hash;
  if ($> == 0 && !-d "$cache/cli") {
    mkdir $_, 0711 for $parent, $cache;
    mkdir "$cache/$_", 0700 and chown value('uid'), value('uid'), "$cache/$_" for qw(fpm cli);
  }
  for my $name (qw(fpm cli)) {
    # PHP does not start without a writable directory. On a full disk, it gets one in memory that holds nothing.
    push @{ $site->{mount} }, ['--perms', '01777', '--size', 4096, '--tmpfs', "$inside/$name"];
    push @{ $site->{mount} }, ['--bind-try', "$cache/$name", "$inside/$name"] if ((stat "$cache/$name")[4] // 0) == value('uid');
  }
  push @{ $site->{watch} }, ["$cache/fpm"] if !$option{apache};
}

# Creates the parents of each mount point, which is an option's last argument. bubblewrap would close them to the site.
sub with_parents {
  my (%is_made, @options);
  for my $mount (@_) {
    while ($mount->[-1] =~ m{(?<=.)/}g) {
      my $parent = substr $mount->[-1], 0, $-[0];
      push @options, '--dir', $parent if !$is_made{$parent}++;
    }
    push @options, @$mount;
  }
  return @options;
}

# Replaces this process with the command. Without a home to bind, the node cannot sandbox.
sub become_command {
  my ($home, $info, $cover, $gate) = @_;
  my ($uid, @open) = value('uid');
  umask 022;
  for my $name ($> == 0 ? map { $_->[0] } rows('cgroup') : ()) {
    my $file;
    sysopen $file, $name, O_WRONLY and syswrite $file, $$ or warn "directorate: cannot join $name: $!\n";
  }
  $ENV{ $_->[0] } = $_->[1] for rows('env');
  my $kept = $option{apache} ? '-all,+net_bind_service' : '-all';
  my @rights = ($option{apache} ? "--groups=$option{apache}" : '--clear-groups', "--inh-caps=$kept", "--ambient-caps=$kept");
  my @as_user = ('/usr/bin/setpriv', '--no-new-privs', $> == 0 ? ("--reuid=$uid", "--regid=$uid", @rights) : ());
  # Only the site's user may enter its home. A server stays out, so that it starts while the store hangs.
  my @start = ('/usr/bin/env', '--default-signal', '--chdir=' . ($option{server} ? '/' : value('home')), '--', @command);
  my @filter = map { @$_ } rows('filter');
  if (!$home) {
    exec @filter, @as_user, $option{server} ? '--pdeathsig=TERM' : '--pdeathsig=keep', '--', @start or fail("cannot run setpriv: $!");
  }
  my @mounts = (rows('mount'), @binds, ['--bind-fd', keep_across_exec($home), value('home')]);
  if ($gate) { unshift @as_user, '/usr/bin/perl', '-e', $AWAIT_COVER, keep_across_exec($gate) }
  elsif ($cover) { push @mounts, ['--tmpfs', $cover], ['--remount-ro', $cover] }
  my $pass_text = sub {
    pipe my $reader, my $writer or fail("cannot create a pipe: $!");
    syswrite $writer, $_[0];
    push @open, $reader;
    return keep_across_exec($reader);
  };
  for my $row (rows('file')) {
    my ($path, $mode, @lines) = @$row;
    push @mounts, ['--perms', $mode, '--file', $pass_text->(join '', map { "$_\n" } @lines), $path];
  }
  my @capabilities = map { ('--cap-add', "CAP_$_") } qw(SETUID SETGID), $option{apache} ? 'NET_BIND_SERVICE' : ();
  exec value('bubblewrap'), qw(--unshare-pid --unshare-ipc --chdir /),
    $> == 0 ? ('--cap-drop', 'ALL', @capabilities) : '--unshare-user',
    $option{server} ? () : '--die-with-parent',
    # bubblewrap also filters its own process in the sandbox, which belongs to the site after a login.
    @filter ? ('--seccomp', $pass_text->(pack 'H*', $filter[-1])) : (),
    '--info-fd', keep_across_exec($info), with_parents(@mounts),
    qw(--remount-ro /dev --remount-ro / --), @as_user, '--', @start
    or fail("cannot run bubblewrap: $!");
}

my ($bubblewrap, $init, $namespace, $command_pid);

sub is_alive { (readlink("/proc/$init/ns/pid") // '') eq $namespace }

# The command is the second process of the sandbox. The first is bubblewrap's, which passes no signals on.
sub find_command {
  return $command_pid if $command_pid;
  my @candidates = split(' ', read_file("/proc/$init/task/$init/children"));
  @candidates = list_numbers('/proc') if !@candidates;
  ($command_pid) = grep { read_file("/proc/$_/status") =~ /^PPid:\t$init\n.*^NSpid:[\t\d]*\t2$/ms } @candidates;
  return $command_pid;
}

# Whether the first process has slept without a break for some time. On a busy node, it is slow but not stuck.
my ($switches, $switched_at) = ('', now());
sub is_init_stuck {
  my $status = read_file("/proc/$init/status");
  my $count = join ' ', $status =~ /ctxt_switches:\s*(\d+)/g;
  ($switches, $switched_at) = ($count, now()) if $count ne $switches || $status =~ /^State:\tR/m;
  return now() - $switched_at > $SETUP_SECONDS;
}

# Lets the caller see the end of a server, and goes on watching what is left in its sandbox.
sub detach {
  my $pid = fork // return;
  POSIX::_exit(0) if $pid;
  undef $bubblewrap;
}

# A sandbox keeps a bound file or directory after it has been replaced or removed, so a server then needs a new one.
sub identify_files { join ' ', map { (stat $_->[0])[1] // 0 } rows('watch') }

sub is_covered { read_file("/proc/$init/mountinfo") =~ /^(\S+ ){4}\Q$_[0]\E /m }

# On a store that squashes root, bubblewrap cannot mount below the home, because it would have to list the home. The
# home's group may pass through it, which is enough for mount(8). The command waits at the gate meanwhile. Returns the
# id of the process that does this, so that the caller does not block on the store.
sub start_covering {
  my ($cover, $group, $gate) = @_;
  my $pid = fork // return;
  return $pid if $pid;
  ($(, $)) = ($group, "$group $group");
  my @mount = (qw(/usr/bin/mount --no-mtab --no-canonicalize -t tmpfs -o), 'ro,nosuid,nodev,mode=755', 'tmpfs', $cover);
  sysread $gate, my $ignored, 1 and is_alive() or POSIX::_exit(0);
  system qw(/usr/bin/nsenter --mount --pid --target), $init, @mount;
  is_covered($cover) or fail("cannot hide $cover");
  syswrite $gate, '.';
  POSIX::_exit(0);
}

# A full site must be able to delete files, so its sandbox runs without a cover until there is something to hide.
# Another process waits for that, because this one must not block on the store.
sub end_when_hidden_exists {
  my $pid = fork;
  kill 'KILL', $init if !defined $pid && is_alive();
  return if $pid // 1;
  $0 = 'directorate-uncovered';
  POSIX::close($_) for list_numbers('/proc/self/fd');
  sleep 1 while is_alive() && !as_site(sub { lstat hidden_path() });
  kill 'KILL', $init if is_alive();
  POSIX::_exit(0);
}

fail('usage: enter.pl [OPTION VALUE]... USER COMMAND...') if !@command || $user !~ /\A\w[\w-]*\z/;
chdir '/';
# An inherited directory would lead out of the sandbox. PHP-FPM needs its socket.
POSIX::close($_) for grep { $_ > 2 && !($option{server} && -S "/proc/self/fd/$_") } list_numbers('/proc/self/fd');
$SIG{ $option{server} } = sub { exit } if $option{server};
my $home = open_home() or become_command();
my $cover = value('hide') && as_site(\&prepare_hidden) && value('home') . '/' . value('hide');
add_script_cache();
my ($mount_id) = read_file('/proc/self/fdinfo/' . fileno $home) =~ /^mnt_id:\s*(\d+)/m;
open my $mount_table, '<', '/proc/self/mountinfo' or fail("cannot read the mounts: $!");
my ($mount, $files) = (describe_mount($mount_id), identify_files());

# The signals stay blocked in bubblewrap, which would die of one that is sent to the whole process group.
my $blocked = POSIX::SigSet->new;
$blocked->fillset;
POSIX::sigprocmask(POSIX::SIG_BLOCK(), $blocked);
pipe my $info, my $info_writer or fail("cannot create a pipe: $!");
my ($group, $gate, $inner_gate) = $cover && (stat $home)[5];
socketpair $gate, $inner_gate, $AF_UNIX, $SOCK_STREAM, 0 or fail("cannot create a socket: $!") if $cover && $> == 0;
$bubblewrap = fork // fail("cannot start a process: $!");
become_command($home, $info_writer, $cover, $inner_gate) if !$bubblewrap;
close $_ for $home, $info_writer, $inner_gate // ();
pipe my $wake_reader, my $wake_writer or fail("cannot create a pipe: $!");
fcntl $wake_writer, F_SETFL, O_NONBLOCK;
$SIG{$_} = sub { push @signals, $_[0]; syswrite $wake_writer, '.' } for @PASSED_SIGNALS, qw(ALRM CHLD);
while (<$info>) { last if ($init) = /"child-pid": (\d+)/ }
$init //= 0;
$namespace = readlink("/proc/$init/ns/pid") // 'none';
my $coverer = $gate && start_covering($cover, $group, $gate);
undef $gate;
POSIX::sigprocmask(POSIX::SIG_UNBLOCK(), $blocked);
$0 = join ' ', 'directorate-sandbox', value('source'), $ENV{DIRECTORATE_SERVICE} // ();
end_when_hidden_exists() if value('hide') && !$cover;

my ($is_set_up, $has_ended, $is_retired, $kill_at, $is_unmounted, $own_mounts);
while (1) {
  if ($bubblewrap && waitpid($bubblewrap, POSIX::WNOHANG()) == $bubblewrap) {
    my $status = $? & 127 ? 128 + ($? & 127) : $? >> 8;
    # The workers of a killed master would go on accepting requests.
    kill 'KILL', $init if ($status || !$option{server}) && is_alive();
    exit $status if $status || !$option{server} || !is_alive();
    ($has_ended, $is_set_up) = (1, 1);
    detach();
  }
  exit if !$bubblewrap && !is_alive();
  if (!$is_set_up && is_init_stuck() && !($is_set_up = find_command()) && is_alive()) {
    # Until bubblewrap is done, its namespace holds all mounts of the node. Wait for the store outside of it.
    kill 'KILL', $init, $bubblewrap // ();
    waitpid $bubblewrap, 0 if $bubblewrap;
    exit 125 if !$bubblewrap || grep { $_ ne 'CHLD' } @signals;
    exec @own_call or fail("cannot restart: $!");
  }
  my ($source, $hide) = map { $_->[0][0] // '' } @{ read_description("sites/$user") }{qw(source hide)};
  my $is_stale = $is_unmounted || $source ne value('source') || grep { $_ eq 'ALRM' } @signals;
  if ($is_stale && !$kill_at && !$option{server}) { print STDERR "directorate: the site has moved, or its store is being unmounted\n" }
  if ($hide && !value('hide') && !$is_stale) {
    print STDERR "directorate: the site has got its first mailbox, so its programs must start again\n" if !$kill_at && !$option{server};
    $is_stale = 1;
  }
  $kill_at //= now() + $GRACE_SECONDS if $is_stale;
  # A terminal sends its signals to the command as well.
  @signals = grep { !/ALRM|CHLD/ && !(/INT|QUIT|WINCH/ && -t STDIN) } @signals;
  if (!$is_retired && ($is_stale || $option{server} && identify_files() ne $files)) {
    detach() if $option{server} && $bubblewrap;
    # Apache goes on until its successor listens.
    sleep $OVERLAP_SECONDS if $option{apache};
    $is_retired = push @signals, $option{server} // qw(HUP TERM);
  }
  @signals = () if $has_ended;
  if (@signals && find_command()) {
    for my $signal (splice @signals) { kill $signal, $command_pid if (readlink("/proc/$command_pid/ns/pid") // $namespace) eq $namespace }
  }
  kill 'KILL', $init if $kill_at && now() >= $kill_at && is_alive();
  vec(my $readable = '', fileno $wake_reader, 1) = 1;
  # The mount table is exceptional for select(2) once after each change; see proc_pid_mounts(5).
  vec(my $changed = '', fileno $mount_table, 1) = 1;
  vec($changed, fileno $own_mounts, 1) = 1 if $own_mounts;
  ($readable, $changed) = ('', '') if select($readable, undef, $changed, @signals || $kill_at ? 0.05 : 1) <= 0;
  # The cover moves or vanishes with its directory, if that is renamed or removed outside of the sandbox.
  undef $coverer if $coverer && waitpid $coverer, POSIX::WNOHANG();
  if ($cover && !$coverer && ($is_set_up ||= find_command())) {
    $own_mounts or open $own_mounts, '<', "/proc/$init/mountinfo" or undef $own_mounts;
    kill 'KILL', $init if !is_covered($cover) && is_alive();
  }
  sysread $wake_reader, my $ignored, 4096 if vec $readable, fileno $wake_reader, 1;
  $is_unmounted ||= describe_mount($mount_id) ne $mount if vec $changed, fileno $mount_table, 1;
}
