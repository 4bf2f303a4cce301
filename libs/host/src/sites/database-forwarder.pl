# Forwards a Unix socket to a database service, so that `localhost` works for sites. It is one process for all
# connections, because starting a process for each took several milliseconds of every page. It recognises a site by the
# uid of the connection, and lets no site take all connections.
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
my $CONNECT_SECONDS = 10;
my $RESOLVE_SECONDS = 10;
my $NOBODY = 65534;
# The packet with which MariaDB refuses a connection, so that applications name the cause.
my $TOO_MANY = "\xff" . pack('v', 1040) . 'Too many connections of this site';
# By file descriptor: socket, peer, the data that waits to be written to the socket, and for a client its uid.
my (@ends, %count_of_uid, %connecting_since, $target, $resolved_at);
my ($total, $want_read, $want_write) = (0, '', '');

sub now { (POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK()) }

sub resolve {
  return $target if $target && now() - $resolved_at < $RESOLVE_SECONDS;
  my (undef, $found) = getaddrinfo($host, $port, { socktype => SOCK_STREAM });
  $resolved_at = now();
  return $target = $found // $target;
}

sub close_pair {
  my ($fd) = @_;
  for my $one ($fd, $ends[$fd]{peer}) {
    my $uid = $ends[$one]{uid};
    delete $count_of_uid{$uid} if defined $uid && !--$count_of_uid{$uid};
    vec($want_read, $one, 1) = vec($want_write, $one, 1) = 0;
    delete $connecting_since{$one};
    undef $ends[$one];
  }
  $total--;
}

sub connect_to_service {
  my $address = resolve() or return;
  socket my $server, $address->{family}, SOCK_STREAM, 0 or return;
  fcntl $server, F_SETFL, O_NONBLOCK;
  # Without keepalives, a request that was waiting for a writer when its node died would wait until PHP ends it.
  setsockopt $server, SOL_SOCKET, SO_KEEPALIVE, 1;
  setsockopt $server, IPPROTO_TCP, $_->[0], $_->[1] for [TCP_NODELAY, 1], [TCP_KEEPIDLE, 3], [TCP_KEEPINTVL, 1], [TCP_KEEPCNT, 10];
  return connect($server, $address->{addr}) || $!{EINPROGRESS} ? $server : undef;
}

sub admit {
  my ($client) = @_;
  fcntl $client, F_SETFL, O_NONBLOCK;
  my (undef, $uid) = unpack 'iI', getsockopt($client, SOL_SOCKET, SO_PEERCRED) // return;
  my $limit = $total >= $MOST ? 0 : $total >= $CROWDED ? $FEW : $PER_USER;
  return syswrite $client, pack('V', length $TOO_MANY) . $TOO_MANY if ($count_of_uid{$uid} // 0) >= $limit;
  my $server = connect_to_service() or return;
  my ($near, $far) = (fileno $client, fileno $server);
  $ends[$near] = { socket => $client, peer => $far, pending => '', uid => $uid };
  $ends[$far] = { socket => $server, peer => $near, pending => '' };
  $connecting_since{$far} = now();
  $count_of_uid{$uid}++;
  $total++;
  vec($want_read, $near, 1) = vec($want_read, $far, 1) = vec($want_write, $far, 1) = 1;
}

# Nothing more is read from the peer while data waits, so a slow reader costs no more than one buffer.
sub write_pending {
  my ($fd) = @_;
  my $end = $ends[$fd] or return;
  my $written = length $end->{pending} ? syswrite $end->{socket}, $end->{pending} : 0;
  return close_pair($fd) if !defined $written && !$!{EAGAIN};
  substr $end->{pending}, 0, $written // 0, '';
  my $is_done = length $end->{pending} ? 0 : 1;
  delete $connecting_since{$fd} if $is_done;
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
  $ends[ $end->{peer} ]{pending} .= $data;
  write_pending($end->{peer});
}

sub list_set_bits {
  my ($bits, @set) = unpack 'b*', $_[0];
  for (my $at = index $bits, '1'; $at >= 0; $at = index $bits, '1', $at + 1) { push @set, $at }
  return @set;
}

$SIG{PIPE} = 'IGNORE';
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
while (1) {
  # The agent takes a loop that does not wake up for a hanging one.
  if (select(my $readable = $want_read, my $writable = $want_write, undef, 1) > 0) {
    write_pending($_) for $writable =~ tr/\0//c ? list_set_bits($writable) : ();
    forward($_) for list_set_bits($readable);
    if (vec $readable, fileno $listener, 1) {
      if (accept my $client, $listener) { admit($client) }
      elsif ($!{EMFILE} || $!{ENFILE}) { select undef, undef, undef, 0.01 }
    }
  }
  close_pair($_) for grep { now() - $connecting_since{$_} > $CONNECT_SECONDS } keys %connecting_since;
}
