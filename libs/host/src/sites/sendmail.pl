# The sendmail(8) of sites. It passes its arguments and the message to the submitter, whose socket is beside it.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Socket;

# PHP's mail() would take the status for a temporary failure, 75, as success.
my $EX_UNAVAILABLE = 69;
# The agent needs a few seconds to replace a submitter that has died.
my $CONNECT_SECONDS = 20;

sub connect_to_submitter {
  for (1 .. $CONNECT_SECONDS * 4) {
    socket my $submitter, AF_UNIX, SOCK_STREAM, 0;
    return $submitter if connect $submitter, pack_sockaddr_un($0 =~ s{[^/]*$}{submit.sock}r);
    select undef, undef, undef, 0.25;
  }
  warn "sendmail: cannot reach the mail submitter of this node\n";
  exit $EX_UNAVAILABLE;
}

$SIG{PIPE} = 'IGNORE';
my $submitter = connect_to_submitter();
select((select($_), $| = 1)[0]) for $submitter, \*STDOUT;

# Symfony Mailer and Laravel call `sendmail -bs` by default, and then speak SMTP.
if (grep { $_ eq '-bs' } @ARGV) {
  print $submitter "-bs\n";
  vec(my $open = '', fileno $submitter, 1) = 1;
  vec($open, 0, 1) = 1;
  while (select my $ready = $open, undef, undef, undef) {
    my $part;
    if (vec $ready, fileno $submitter, 1) { sysread $submitter, $part, 65536 or exit; print $part }
    elsif (sysread STDIN, $part, 65536) { print $submitter $part }
    else { shutdown $submitter, 1; vec($open, 0, 1) = 0 }
  }
}

print $submitter "@ARGV" =~ tr/\n/ /r, "\n";
while (read STDIN, my $part, 65536) { print $submitter $part }
shutdown $submitter, 1;
my $answer = <$submitter> // "the message was not accepted\n";
exit 0 if $answer eq "sent\n";
warn "sendmail: $answer";
exit $EX_UNAVAILABLE;
