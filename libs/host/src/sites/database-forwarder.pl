# Forwards a Unix socket to a database service, so that `localhost` works for sites. It is one process for all
# connections, because starting a process for each took several milliseconds of every page. It recognises a site by the
# uid of the connection, and limits each site's connections.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Fcntl;
use POSIX ();
use Socket qw(:DEFAULT :addrinfo IPPROTO_TCP TCP_NODELAY TCP_KEEPIDLE TCP_KEEPINTVL TCP_KEEPCNT);

my ($path, $host, $port) = @ARGV;
my $PER_USER = 256;
# With this many connections in all, only the users that have few get more.
my ($CROWDED, $FEW, $MOST) = (2000, 16, 4000);
# MariaDB applies a user's limit only after the login, but counts a connection against its own limit from the start.
my $LOGINS_PER_USER = 32;
my $CONNECT_SECONDS = 10;
# The time for one address of a host that has further ones.
my $ADDRESS_SECONDS = 4;
# TCP doubles its pause after each unanswered attempt, and would find a new writer seconds late.
my $ATTEMPT_SECONDS = 1;
my ($RESOLVE_SECONDS, $LOOKUP_SECONDS) = (10, 60);
my $NOBODY = 65534;
# The gate of a writer role holds packets with this priority back while the writer on this node is starting.
my ($SO_PRIORITY, $GATED_PRIORITY) = (12, 5);
# The packet with which MariaDB refuses a connection, so that applications name the cause.
my $TOO_MANY = "\xff" . pack('v', 1040) . 'Too many connections of this site';
# By file descriptor: socket, peer, the data that waits to be written to the socket, and for a client its uid.
my (@ends, %count_of_uid, %logins_of_uid);
# The clients that are not connected to the service yet, and the deadlines of connection attempts by file descriptor.
my (%queue_of_uid, %connecting_until);
my (@addresses, $lookup, $next_lookup_at);
my ($total, $want_read, $want_write) = (0, '', '');

sub now { (POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK()) }

# IPv4 comes first, because release 0.3 used nothing else, and a server's accounts may admit only those addresses.
sub resolve {
  my (undef, @found) = getaddrinfo($host, $port, { socktype => SOCK_STREAM, flags => $_[0] });
  return map { $_->{addr} } grep({ $_->{family} == AF_INET } @found), grep { $_->{family} != AF_INET } @found;
}

# A child process asks the resolver, which may stay silent for a long time.
sub start_lookup {
  my ($listener) = @_;
  $next_lookup_at = now() + (@addresses ? $RESOLVE_SECONDS : 1);
  pipe my $reader, my $writer or return;
  if (!(fork // return)) {
    # The child's copies of the sockets would keep closed connections open.
    close $_ for $listener, map { $_ ? $_->{socket} : () } @ends;
    alarm $LOOKUP_SECONDS;
    syswrite $writer, pack '(C/a)*', grep { defined } (resolve(0))[0 .. 31];
    POSIX::_exit(0);
  }
  $lookup = $reader;
  vec($want_read, fileno $lookup, 1) = 1;
}

# After a failed lookup, the former addresses stay in use.
sub finish_lookup {
  my $answer;
  @addresses = unpack '(C/a)*', $answer if sysread $lookup, $answer, 4096;
  $next_lookup_at = now() + $RESOLVE_SECONDS if @addresses;
  vec($want_read, fileno $lookup, 1) = 0;
  undef $lookup;
}

sub end_login {
  my ($client) = @_;
  return if !defined delete $client->{login};
  delete $logins_of_uid{ $client->{uid} } if !--$logins_of_uid{ $client->{uid} };
}

# Looks for the OK packet that ends a login. It reads only what the server sends, which a site cannot forge.
sub watch_login {
  my ($client, $data) = @_;
  $client->{login} .= $data;
  while (length $client->{login} > 4) {
    # After the start of a TLS handshake, the end of the login cannot be seen.
    return end_login($client) if $client->{login} =~ /\A(?:.{4}\0|\x16\x03[\x01-\x04])/s;
    my $size = 4 + (unpack('V', $client->{login}) & 0xffffff);
    return if length $client->{login} < $size;
    substr $client->{login}, 0, $size, '';
  }
}

sub close_end {
  my ($fd) = @_;
  vec($want_read, $fd, 1) = vec($want_write, $fd, 1) = 0;
  close $ends[$fd]{socket};
  undef $ends[$fd];
}

sub close_pair {
  my ($fd) = @_;
  for my $one ($fd, $ends[$fd]{peer} // ()) {
    my $uid = $ends[$one]{uid};
    delete $count_of_uid{$uid} if defined $uid && !--$count_of_uid{$uid};
    end_login($ends[$one]);
    close_end($one);
  }
  $total--;
}

# Returns false if the attempt has failed at once.
sub start_attempt {
  my ($near) = @_;
  my $client = $ends[$near];
  socket my $server, sockaddr_family($client->{address}), SOCK_STREAM, 0 or return 0;
  fcntl $server, F_SETFL, O_NONBLOCK;
  # Without keepalives, a request that was waiting for a writer when its node died would wait until PHP ends it.
  setsockopt $server, SOL_SOCKET, SO_KEEPALIVE, 1;
  setsockopt $server, IPPROTO_TCP, $_->[0], $_->[1] for [TCP_NODELAY, 1], [TCP_KEEPIDLE, 3], [TCP_KEEPINTVL, 1], [TCP_KEEPCNT, 10];
  setsockopt $server, SOL_SOCKET, $SO_PRIORITY, $GATED_PRIORITY;
  connect($server, $client->{address}) || $!{EINPROGRESS} or return 0;
  my $far = $client->{peer} = fileno $server;
  $ends[$far] = { socket => $server, peer => $near, pending => '' };
  $connecting_until{$far} = now() + $ATTEMPT_SECONDS;
  vec($want_write, $far, 1) = 1;
  return 1;
}

# Connects to the next address that has not been tried for this client.
sub start_connect {
  my ($near) = @_;
  my $client = $ends[$near];
  while (now() < $client->{deadline} && defined($client->{address} = shift @{ $client->{untried} })) {
    $client->{address_deadline} = @{ $client->{untried} } ? now() + $ADDRESS_SECONDS : $client->{deadline};
    return if start_attempt($near);
  }
  close_pair($near);
}

sub finish_connect {
  my ($far, $is_writable) = @_;
  return if !$is_writable && now() < $connecting_until{$far};
  delete $connecting_until{$far};
  my $near = $ends[$far]{peer};
  if (getpeername $ends[$far]{socket}) {
    vec($want_write, $far, 1) = 0;
    vec($want_read, $near, 1) = vec($want_read, $far, 1) = 1;
    return;
  }
  # Until a dead writer's successor has taken over, ARP for its address fails every three seconds. A firewall can cause
  # the same error at once, so the number of these retries is limited.
  my $error = unpack 'i', getsockopt($ends[$far]{socket}, SOL_SOCKET, SO_ERROR);
  my $is_silent = $error == 0 || ($error == POSIX::EHOSTUNREACH && $ends[$near]{unreachable}++ < 4);
  close_end(delete $ends[$near]{peer});
  return if $is_silent && now() < $ends[$near]{address_deadline} && start_attempt($near);
  start_connect($near);
}

sub admit {
  my ($client) = @_;
  fcntl $client, F_SETFL, O_NONBLOCK;
  my (undef, $uid) = unpack 'iI', getsockopt($client, SOL_SOCKET, SO_PEERCRED) // return;
  my $limit = $total >= $MOST ? 0 : $total >= $CROWDED ? $FEW : $PER_USER;
  return syswrite $client, pack('V', length $TOO_MANY) . $TOO_MANY if ($count_of_uid{$uid} // 0) >= $limit;
  $ends[ fileno $client ] = { socket => $client, pending => '', uid => $uid, deadline => now() + $CONNECT_SECONDS };
  push @{ $queue_of_uid{$uid} }, fileno $client;
  $count_of_uid{$uid}++;
  $total++;
}

sub serve_queue {
  my ($uid) = @_;
  my $queue = $queue_of_uid{$uid};
  close_pair(shift @$queue) while @$queue && now() >= $ends[ $queue->[0] ]{deadline};
  while (@$queue && @addresses && ($logins_of_uid{$uid} // 0) < $LOGINS_PER_USER) {
    my $near = shift @$queue;
    @{ $ends[$near] }{qw(untried login)} = ([@addresses], '');
    $logins_of_uid{$uid}++;
    start_connect($near);
  }
  delete $queue_of_uid{$uid} if !@$queue;
}

# Nothing more is read from the peer while data waits, so a slow reader costs no more than one buffer.
sub write_pending {
  my ($fd) = @_;
  my $end = $ends[$fd] or return;
  my $written = length $end->{pending} ? syswrite $end->{socket}, $end->{pending} : 0;
  return close_pair($fd) if !defined $written && !$!{EAGAIN};
  substr $end->{pending}, 0, $written // 0, '';
  my $is_done = length $end->{pending} ? 0 : 1;
  vec($want_write, $fd, 1) = 1 - $is_done;
  vec($want_read, $end->{peer}, 1) = $is_done;
}

sub forward {
  my ($fd) = @_;
  my $end = $ends[$fd] or return;
  my $size = sysread $end->{socket}, my $data, 65536;
  return if !defined $size && $!{EAGAIN};
  # MariaDB's protocol has no use for a half-closed connection.
  return close_pair($fd) if !$size;
  my $peer = $ends[ $end->{peer} ];
  watch_login($peer, $data) if defined $peer->{login};
  $peer->{pending} .= $data;
  write_pending($end->{peer});
}

sub list_set_bits {
  my ($bits, @set) = unpack 'b*', $_[0];
  for (my $at = index $bits, '1'; $at >= 0; $at = index $bits, '1', $at + 1) { push @set, $at }
  return @set;
}

$SIG{$_} = 'IGNORE' for qw(PIPE CHLD);
# The socket takes the place of an older forwarder's in one step. That forwarder keeps its open connections.
my ($listener, $bound) = (undef, $path =~ s{[^/]*\z}{new.sock}r);
unlink $bound;
socket($listener, AF_UNIX, SOCK_STREAM, 0)
  && bind($listener, pack_sockaddr_un($bound))
  && listen($listener, 1024)
  && fcntl($listener, F_SETFL, O_NONBLOCK)
  && chmod(0666, $bound)
  && rename($bound, $path)
  or die "cannot listen on $path: $!\n";
if ($> == 0) {
  $) = "$NOBODY $NOBODY";
  POSIX::setgid($NOBODY) && POSIX::setuid($NOBODY) or die "cannot give up the rights of root: $!\n";
}
vec($want_read, fileno $listener, 1) = 1;
@addresses = resolve(AI_NUMERICHOST);
$next_lookup_at = 0 if !@addresses;
while (1) {
  start_lookup($listener) if defined $next_lookup_at && !$lookup && now() >= $next_lookup_at;
  my ($readable, $writable) = ($want_read, $want_write);
  # The agent takes a loop that does not wake up for a hanging one.
  ($readable, $writable) = ('', '') if select($readable, $writable, undef, %connecting_until ? 0.1 : 1) <= 0;
  write_pending($_) for grep { !$connecting_until{$_} } $writable =~ tr/\0//c ? list_set_bits($writable) : ();
  forward($_) for list_set_bits($readable);
  # New sockets are opened only from here on, because they reuse file descriptors whose bits may still be set.
  finish_connect($_, vec $writable, $_, 1) for keys %connecting_until;
  finish_lookup() if $lookup && vec $readable, fileno $lookup, 1;
  if (vec $readable, fileno $listener, 1) {
    if (accept my $client, $listener) { admit($client) }
    elsif ($!{EMFILE} || $!{ENFILE}) { select undef, undef, undef, 0.01 }
  }
  serve_queue($_) for keys %queue_of_uid;
}
