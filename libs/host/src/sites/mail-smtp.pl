# The part of the mail submitter that speaks SMTP with sites: with `sendmail -bs`, and on their connections to port 25.
# It offers no AUTH, because an application that checks its users' passwords at a mail server would accept any password.
use strict;
use warnings;
use Socket;

my $LINE_BYTES = 65536;
my $RECIPIENTS_MAX = 1000;
my $IDLE_SECONDS = 300;
# From the kernel's headers.
my ($IP_TRANSPARENT, $IPV6_TRANSPARENT, $AF_NETLINK, $NETLINK_SOCK_DIAG, $SOCK_DIAG_BY_FAMILY) = (19, 75, 16, 4, 20);
my $TCP_LISTEN = 10;

# The packet filter hands connections for any address to this socket. Returns nothing if it cannot listen.
sub listen_for_smtp {
  my ($family, $port) = @_;
  my ($level, $option, $address) = $family == AF_INET
    ? (Socket::IPPROTO_IP, $IP_TRANSPARENT, pack_sockaddr_in($port, INADDR_LOOPBACK))
    : (Socket::IPPROTO_IPV6, $IPV6_TRANSPARENT, pack_sockaddr_in6($port, Socket::IN6ADDR_LOOPBACK));
  my $listener;
  socket($listener, $family, SOCK_STREAM, 0)
    && setsockopt($listener, SOL_SOCKET, SO_REUSEADDR, 1)
    && setsockopt($listener, $level, $option, 1)
    && bind($listener, $address)
    && listen($listener, 1024)
    or return;
  return $listener;
}

# Asks the kernel who owns the other end of a TCP connection. See sock_diag(7).
sub find_tcp_client_uid {
  my ($connection) = @_;
  my ($client, $server) = (getpeername($connection) // return, getsockname $connection);
  my $family = sockaddr_family($client);
  my ($from, $to) = map { [$family == AF_INET ? unpack_sockaddr_in($_) : unpack_sockaddr_in6($_)] } $client, $server;
  my $id = pack 'n n a16 a16 I3', $from->[0], $to->[0], $from->[1], $to->[1], 0, (0xffffffff) x 2;
  my $request = pack('C C x2 I', $family, Socket::IPPROTO_TCP, 0xffffffff) . $id;
  socket my $kernel, $AF_NETLINK, SOCK_DGRAM, $NETLINK_SOCK_DIAG or return;
  syswrite $kernel, pack('I S S x8', 16 + length $request, $SOCK_DIAG_BY_FAMILY, 1) . $request or return;
  sysread $kernel, my $answer, 8192 or return;
  return if unpack('x4 S', $answer) != $SOCK_DIAG_BY_FAMILY;
  my ($state, $uid) = unpack 'x17 C x62 I', $answer;
  # If the connection is gone, the kernel answers with a socket that listens on its port.
  return $state == $TCP_LISTEN ? undef : $uid;
}

# Returns the next line, or the next part of a very long one. Dies at the end of the connection.
sub read_smtp_line {
  my ($connection, $buffer) = @_;
  until (index($$buffer, "\n") >= 0 || length $$buffer >= $LINE_BYTES) {
    sysread $connection, $$buffer, $LINE_BYTES, length $$buffer or die "the connection has ended\n";
  }
  return substr $$buffer, 0, index($$buffer, "\n") + 1 || length $$buffer, '';
}

# Returns a function that returns the next part of the message after DATA, and nothing at its end.
sub create_data_reader {
  my ($connection, $buffer) = @_;
  my ($is_line_start, $has_ended) = (1, 0);
  return sub {
    my $part = '';
    until ($has_ended || length $part >= $LINE_BYTES) {
      my $line = read_smtp_line($connection, $buffer);
      last if $has_ended = $is_line_start && $line =~ /^\.\r?\n/;
      $part .= $is_line_start ? $line =~ s/^\.//r : $line;
      $is_line_start = $line =~ /\n/;
    }
    return $part eq '' ? undef : $part;
  };
}

# $submit gets the sender, the recipients and the reader of the message, and returns the reply to the message.
sub speak_smtp {
  my ($connection, $buffer, $size_limit, $submit) = @_;
  my ($sender, @recipients);
  my $reply = '220 localhost ESMTP';
  while (syswrite $connection, "$reply\r\n") {
    alarm $IDLE_SECONDS;
    local $_ = read_smtp_line($connection, \$buffer);
    return syswrite $connection, "221 Bye\r\n" if /^QUIT\b/i;
    $reply = '250 OK';
    if (/^(?:[HE][EH]LO|RSET)\b/i) {
      ($sender, @recipients) = ();
      $reply = "250-localhost\r\n250-8BITMIME\r\n250 SIZE $size_limit" if /^EHLO/i;
    }
    elsif (/^MAIL FROM: *<?([^\s<>]*)/i) { ($sender, @recipients) = $1 }
    elsif (/^RCPT TO: *<?([^\s<>]*)/i) {
      my $given = $1;
      my ($address) = find_addresses("To: $given", 'To');
      if (!defined $sender) { $reply = '503 Send MAIL first' }
      elsif (($address // '') ne $given || $given eq '') { $reply = '501 The address is not valid' }
      elsif (@recipients >= $RECIPIENTS_MAX) { $reply = '452 Too many recipients' }
      else { push @recipients, $address }
    }
    elsif (/^DATA\b/i) {
      $reply = '503 Send RCPT first', next if !@recipients;
      syswrite $connection, "354 Go ahead\r\n";
      my $read_part = create_data_reader($connection, \$buffer);
      $reply = $submit->($sender, [splice @recipients], $read_part);
      alarm $IDLE_SECONDS;
      1 while defined $read_part->();
      undef $sender;
    }
    elsif (/^(?:STARTTLS|AUTH)\b/i) { $reply = '502 Port 25 needs neither TLS nor a login here. Use port 587 or 465 for a provider' }
    elsif (!/^NOOP\b/i) { $reply = '500 Command not understood' }
  }
}
