# The sendmail(8) of sites. It passes its arguments and the message to the submitter, whose socket is beside it.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
use strict;
use warnings;
use Socket;

$SIG{PIPE} = 'IGNORE';
socket my $submitter, AF_UNIX, SOCK_STREAM, 0;
connect $submitter, pack_sockaddr_un($0 =~ s{[^/]*$}{submit.sock}r) or do { warn "sendmail: $!\n"; exit 75 };
select $submitter;
$| = 1;
print join(' ', @ARGV) =~ tr/\n/ /r, "\n";
while (read STDIN, my $part, 65536) { print $part }
shutdown $submitter, 1;
my $answer = <$submitter> // "the message was not accepted\n";
exit 0 if $answer eq "sent\n";
warn "sendmail: $answer";
exit 69;
