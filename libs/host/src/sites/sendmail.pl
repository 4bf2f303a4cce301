# The sendmail(8) of sites. It passes its arguments and the message to the submitter, whose socket is beside it.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Socket;

# Returns the submitter's answer. $read_part returns the next part of the message, and nothing at its end.
sub submit {
  my ($arguments, $read_part) = @_;
  socket my $submitter, AF_UNIX, SOCK_STREAM, 0;
  connect $submitter, pack_sockaddr_un($0 =~ s{[^/]*$}{submit.sock}r) or do { warn "sendmail: $!\n"; exit 75 };
  print $submitter $arguments =~ tr/\n/ /r, "\n";
  while (defined(my $part = $read_part->())) { print $submitter $part }
  select((select($submitter), $| = 1)[0]);
  shutdown $submitter, 1;
  return <$submitter> // "the message was not accepted\n";
}

# Symfony Mailer and Laravel call `sendmail -bs` by default, and then speak SMTP.
sub speak_smtp {
  my @envelope;
  $| = 1;
  print "220 localhost\r\n";
  while (my $line = <STDIN>) {
    my $answer = '250 OK';
    if ($line =~ /^MAIL FROM: *<(\S*?)>/i) { @envelope = $1 eq '' ? () : "-f$1" }
    elsif ($line =~ /^RCPT TO: *<([^\s-]\S*?)>/i) { push @envelope, $1 }
    elsif ($line =~ /^(?:[HE][EH]LO|RSET)\b/i) { @envelope = () }
    elsif ($line =~ /^QUIT\b/i) { return print "221 Bye\r\n" }
    elsif ($line =~ /^DATA\b/i) {
      print "354 Go ahead\r\n";
      my $message = '';
      # A message that breaks off must not be sent, so none of it is passed on before its end.
      while (($line = <STDIN> // exit 69) !~ /^\.\r?\n/) { $message .= $line =~ s/^\.//r }
      my @parts = $message;
      my $result = submit(join(' ', splice @envelope), sub { shift @parts });
      $answer = '554 ' . $result =~ s/\s+\z//r if $result ne "sent\n";
    }
    elsif ($line !~ /^NOOP\b/i) { $answer = '500 Command not understood' }
    print "$answer\r\n";
  }
}

$SIG{PIPE} = 'IGNORE';
if (grep { $_ eq '-bs' } @ARGV) { speak_smtp(); exit }
my $answer = submit("@ARGV", sub { my $part; read(STDIN, $part, 65536) ? $part : undef });
exit 0 if $answer eq "sent\n";
warn "sendmail: $answer";
exit 69;
