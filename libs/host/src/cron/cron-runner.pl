# The program that claims and runs one cron run, as the site's user. It is a separate process, so that an unresponsive
# NFS server cannot block the agent and a run survives a restart of the agent. It is Perl because it needs fcntl(2)
# locks, which neither Node.js nor flock(1) on Debian 12 offers: a flock(2) lock on the storage node does not conflict
# with the locks of NFS clients. Every Debian system has `perl-base`.
#
# The files in `HOME/.cron/JOB` are the only thing that the nodes share:
#
# - `RUN.NODE.NUMBER` is created and locked by a node that wants the run, and deleted when the run has ended.
# - `RUN` is a hard link to the winner's file. link(2) is atomic on NFS, so a run has exactly one winner.
# - `lock` is locked while the job runs, so that runs do not overlap.
#
# A winner's file that still exists but is not locked therefore belongs to a lost run. `readRunnerLog` parses the output.
# SIGTERM or SIGHUP makes the runner stop the command.
use strict;
use warnings;
use Fcntl;
use IO::Handle;
use POSIX ();

my ($title, $mode, $home, $job, $run, $node, $limit, $output_bytes, $prctl, $time_zone, $command) = @ARGV;
my ($due_ms) = $run =~ /^(\d+)/;
# Claims are kept for more than twice the allowed clock difference, so a deleted claim can never be made again.
my $MAX_CLOCK_DIFFERENCE = 3000;
my $KEEP_CLAIMS = 7200;
my $KILL_AFTER = 5;
my ($FIRST_OUTPUT_AFTER, $OUTPUT_INTERVAL) = (2, 10);
my $PR_SET_CHILD_SUBREAPER = 36;
$0 = $title;
$| = 1;

sub try_lock {
  my ($file) = @_;
  my $whole_file = pack 's x62', F_WRLCK;
  return 1 if fcntl $file, F_SETLK, $whole_file;
  return 0 if $!{EAGAIN} || $!{EACCES};
  die "Cannot lock a file in $home/.cron: $!\n";
}

sub is_same_file {
  my ($one, $other) = map { (stat)[1] } @_;
  return defined $one && defined $other && $one == $other;
}

sub list_files {
  opendir my $directory, '.' or die "Cannot read $home/.cron: $!\n";
  return sort grep { /^\d/ } readdir $directory;
}

sub report_unfinished_runs {
  for my $name (list_files()) {
    my ($claim, $owner) = $name =~ /^(\d+(?:-now)?)\.(\w+)\.\d+$/ or next;
    is_same_file($name, $claim) or next;
    sysopen my $file, $name, O_RDWR or next;
    if (!try_lock($file)) { print "busy $claim\n" }
    elsif (unlink $name) { print "lost $claim $owner\n" }
  }
}

sub delete_old_claims {
  for my $name (list_files()) {
    my ($ms) = $name =~ /^(\d+)/;
    unlink $name if $ms < $due_ms - $KEEP_CLAIMS * 1000 && ((stat $name)[3] // 0) == 1;
  }
}

sub claim_run {
  my ($name) = @_;
  sysopen my $file, $name, O_RDWR | O_CREAT | O_EXCL, 0600 or die "Cannot write to $home/.cron: $!\n";
  my $is_won = eval {
    # The storage server sets the time of a new file, so all nodes compare against the same clock.
    abs((stat $file)[9] - $due_ms / 1000) < $MAX_CLOCK_DIFFERENCE
      or die "The clocks of the app server and the storage server differ by more than 40 minutes\n";
    try_lock($file) or die "Cannot lock a new file in $home/.cron\n";
    # An NFS server that repeats the request reports EEXIST to the winner too.
    link $name, $run or $!{EEXIST} or die "Cannot write to $home/.cron: $!\n";
    is_same_file($name, $run);
  };
  if (!$is_won) {
    unlink $name;
    die $@ if $@;
    return;
  }
  open my $directory, '<', '.' or die "Cannot read $home/.cron: $!\n";
  $file->sync && ($directory->sync || $!{EINVAL}) or die "Cannot write to $home/.cron: $!\n";
  return $file;
}

sub start_command {
  my ($output) = @_;
  my $pid = fork // die "Cannot start the command: $!\n";
  POSIX::setpgid($pid, $pid);
  return $pid if $pid;
  $SIG{$_} = 'DEFAULT' for qw(HUP TERM);
  open STDOUT, '>&', $output;
  open STDERR, '>&', $output;
  my $user = $home =~ s{.*/}{}r;
  # The sandbox has set the other variables.
  delete @ENV{qw(LC_ALL DIRECTORATE_SERVICE)};
  %ENV = (USER => $user, LOGNAME => $user, %ENV, HOME => $home, SHELL => '/bin/sh', LANG => 'C.UTF-8', TZ => $time_zone);
  $ENV{PATH} = '/usr/local/bin:/usr/bin:/bin';
  $ENV{DIRECTORATE_DUE_AT} = int($due_ms / 1000);
  $ENV{TMPDIR} = "$home/tmp" if -d "$home/tmp";
  umask 022;
  chdir $home and exec '/bin/sh', '-c', $command;
  print "Cannot start the command: $!\n";
  POSIX::_exit(126);
}

sub read_clock { (POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK()) }

sub list_descendants {
  my %children;
  opendir my $processes, '/proc' or return;
  for my $pid (grep { /^\d+$/ } readdir $processes) {
    open my $stat, '<', "/proc/$pid/stat" or next;
    push @{ $children{$1} }, $pid if join('', <$stat>) =~ /^.*\) \S (\d+)/s;
  }
  my @found = ($$);
  for (my $at = 0; $at < @found; $at++) { push @found, @{ delete $children{ $found[$at] } // [] } }
  return @found[1 .. $#found];
}

# Calls $on_end when the shell has ended, and returns when its background processes have ended too.
sub run_command {
  my ($on_end) = @_;
  # Orphans become children of this process, so that neither setsid(1) nor timeout(1) evades the time limit.
  syscall $prctl + 0, $PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0 if $prctl;
  my ($output, $is_open, $is_stopped, $is_late, $has_ended, $signalled, $status) = ('', 1, 0, 0, 0);
  $SIG{$_} = sub { $is_stopped = 1 } for qw(HUP TERM);
  $SIG{CHLD} = sub { };
  pipe my $reader, my $writer or die "Cannot start the command: $!\n";
  my $began = read_clock();
  my $pid = start_command($writer);
  close $writer;
  print 'started ', time, "\n";
  # Each report replaces the previous one, so that the log stays small.
  my $header_bytes = -s STDOUT;
  my $report = sub { truncate STDOUT, $header_bytes; print @_ };
  my ($reported, $next_report) = ('', $began + $FIRST_OUTPUT_AFTER);
  for (my $child = 0; $child >= 0;) {
    if (defined $signalled) { kill 'KILL', list_descendants() if read_clock() - $signalled > $KILL_AFTER }
    elsif ($is_stopped || read_clock() - $began > $limit) {
      ($signalled, $is_late) = (read_clock(), !$is_stopped);
      kill 'TERM', list_descendants();
    }
    while (($child = waitpid -1, POSIX::WNOHANG()) > 0) { $status //= $? if $child == $pid }
    my $is_ending = !$has_ended && ($child < 0 || defined $status && !defined $signalled);
    vec(my $ready = '', fileno $reader, 1) = $is_open;
    if (select($ready, undef, undef, $is_ending || $child < 0 ? 0 : 0.5) > 0) {
      $is_open = sysread($reader, $output, 65536, length $output) ? 1 : 0;
      $output = substr $output, -$output_bytes if length $output > $output_bytes;
    }
    if (!$has_ended && $output ne $reported && read_clock() > $next_report) {
      ($reported, $next_report) = ($output, read_clock() + $OUTPUT_INTERVAL);
      $report->("output\n$output");
    }
    next if !$is_ending;
    my $exit = $status & 127 ? 128 + ($status & 127) : $status >> 8;
    my $how = $is_late ? 'timed-out' : defined $signalled ? 'stopped' : 'exited';
    $report->(sprintf "%s %d %d\n%s", $how, $exit, (read_clock() - $began) * 1000, $output);
    $has_ended = 1;
    $on_end->();
  }
}

for my $directory ("$home/.cron", "$home/.cron/$job") {
  mkdir $directory, 0700 or $!{EEXIST} or die "Cannot create $directory: $!\n";
}
chdir "$home/.cron/$job" or die "Cannot enter $home/.cron/$job: $!\n";
report_unfinished_runs();
# The pid would be the same in every sandbox.
my $name = "$run.$node." . int rand 1e9;
my $claim = $mode eq 'claim' && !-e $run && claim_run($name);
if (!$claim) {
  # Another node may have claimed the run after the first pass.
  report_unfinished_runs();
  print "passed\n";
  exit;
}
print "claimed\n";
delete_old_claims();
sysopen my $lock, 'lock', O_RDWR | O_CREAT, 0600 or die "Cannot write to $home/.cron: $!\n";
my $release = sub { unlink $name; close $lock; close $claim };
if (try_lock($lock)) { run_command($release) } else { print "skipped\n"; $release->() }
