# Admits an SSH connection to a site's shell (ADR 0058). pam_exec(8) runs this as root, after sshd has verified the key:
#
#   perl admit-session.pl RUN_DIRECTORY SANDBOX_DIRECTORY LOGIN_LOG CONNECTIONS_PER_SITE
#
# In the stage `account`, whose refusal the client can read, it counts the connection and records it for the agent. In
# the stage `open_session`, the first that knows the key, it completes the record, links what the sandbox needs
# into the connection's /etc, and moves the connection into the site's cgroups.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Fcntl qw(:DEFAULT :flock);
use POSIX ();

my ($run, $sandboxes, $login_log, $most_connections) = @ARGV;
my ($stage, $login, $sshd) = ($ENV{PAM_TYPE}, $ENV{PAM_USER}, getppid);
exit if $stage eq 'close_session';

sub refuse {
  print "directorate: $_[0]\n";
  # sshd would keep the connection open after a failure in this stage.
  kill 'KILL', $sshd if $stage eq 'open_session';
  exit 1;
}

sub read_file {
  open my $file, '<', $_[0] or return '';
  local $/;
  return <$file> // '';
}

sub name_process { "$_[0]-" . ((split ' ', read_file("/proc/$_[0]/stat") =~ s/.*\) //sr)[19] // 'ended') }

my ($user) = $login =~ /\A([\w-]+)\.[\w.-]+\z/ or refuse('this user has no shell');
my ($description, $keys) = (read_file("$sandboxes/sites/$user"), read_file("$run/keys/$login"));
my ($source) = $description =~ /^source\t(.*)$/m;
# After a move, the keys are written before the sandbox is, which would still lead to the old copy.
refuse("the site $user is not ready on this node; try again") if !$source || index($keys, "# $source\n") != 0;
refuse('this node cannot sandbox') if read_file("$sandboxes/common") !~ /\Abubblewrap\t/;

sub record {
  my $name = "$user." . name_process($sshd);
  my $file;
  open $file, '>', "$run/sessions/+$name" and print $file join("\t", $login, $source, @_) and close $file
    and rename "$run/sessions/+$name", "$run/sessions/$name"
    or refuse("cannot record the session: $!");
}

if ($stage eq 'account') {
  open my $lock, '<', "$run/sessions" or refuse("cannot count the sessions: $!");
  flock $lock, LOCK_EX;
  opendir my $records, "$run/sessions" or refuse("cannot count the sessions: $!");
  my $open = grep { /\A\Q$user\E\.((\d+)-\d+)\z/ && "$1" eq name_process("$2") } readdir $records;
  refuse("the site $user already has $most_connections SSH connections; close one first") if $open >= $most_connections;
  record();
  exit;
}

my ($key) = ($ENV{SSH_AUTH_INFO_0} // '') =~ /^publickey \S+ (\S+)/ or refuse('the key is unknown');
record($key);
# Unless the node's mounts are shared, this connection's copies would keep the other stores in use.
my ($stores, $own_store) = $source =~ m{\A(.*)/([^/]+)/[^/]+\z};
my @other_stores = grep { m{\A\Q$stores\E/[^/]+\z} && $_ ne "$stores/$own_store" }
  map { (split / /)[4] } split /\n/, read_file('/proc/self/mountinfo');
my @detach = qw(/usr/bin/umount --lazy --no-canonicalize --internal-only --no-mtab --quiet);
system @detach, @other_stores if @other_stores;
# The private /etc stays, because sshd looks the user up again for a terminal. With `ssh`, it would run the node's sshrc.
opendir my $node_etc, "$run/node-etc" or refuse("cannot read /etc: $!");
symlink "$run/node-etc/$_", "$run/etc/$_" for grep { !/\A(\.|ssh\z)/ && -d "$run/node-etc/$_" } readdir $node_etc;
for my $name ($description =~ /^cgroup\t(.*)$/mg) {
  my $file;
  sysopen $file, $name, O_WRONLY and syswrite $file, $sshd or refuse("cannot apply the limits of the site: $!");
}
# A full disk must not keep the owner from logging in.
if (open my $log, '>>', $login_log) {
  print $log POSIX::strftime('%Y-%m-%dT%H:%M:%SZ', gmtime), " $login from $ENV{PAM_RHOST}, key ending in ", substr($key, -12), "\n";
}
