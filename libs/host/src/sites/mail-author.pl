# The part of the mail submitter that keeps the domains of other customers out of the From header. A shared relay cannot
# distinguish the sites, and may sign the mail of all their domains.
use strict;
use warnings;

# A longer line would be folded later, which could cut a domain short.
my $AUTHOR_BYTES = 900;
my $FROM_HEADER = qr/^From\s*+:(.*+(?:\n[ \t].*+)*+)\n?/aim;

# The nearest name decides, because a customer can have a subdomain of the provider's domain.
sub find_domain_owner {
  my ($owners, $domain) = @_;
  my $owner = $owners->{$domain} // $owners->{"*.$domain"};
  $owner = $owners->{"*.$domain"} // $owners->{$domain} while !defined $owner && $domain =~ s/^[^.]*+\.//;
  return $owner;
}

# Returns the domains in the value of a From header, or nothing if mail programs could disagree about them.
sub find_author_domains {
  my ($author) = @_;
  return if length $author > $AUTHOR_BYTES;
  $author =~ s/"(?:[^"\\<]|\\[^<])*+"|\([^()"\\<]*+\)/ /g;
  return if $author =~ /["()\\]/;
  my @domains = $author =~ /(?<=\S)\@([\w-]++(?:\.[\w-]++)*+)(?=\s*+(?:[<>,;]|\z))/ag;
  return @domains == $author =~ tr/@// ? map { lc } @domains : ();
}

# Returns the header with $address in From, unless From is certainly in no domain of another owner. The message is not
# refused, because a visitor who fills in a contact form can be another customer.
sub replace_foreign_author {
  my ($header, $owners, $owner, $address) = @_;
  # msmtp drops a carriage return within a line, and a relay may drop a null byte. Either could hide a header's name.
  $header =~ tr/\r\0//d;
  my @authors = map { tr/\n//dr } $header =~ /$FROM_HEADER/g or return $header;
  my @domains = @authors == 1 ? find_author_domains($authors[0]) : ();
  return $header if @domains && !grep { (find_domain_owner($owners, $_) // $owner) ne $owner } @domains;
  my $author = substr($authors[0], 0, $AUTHOR_BYTES) =~ s/^\s+//ar;
  my ($name) = $author =~ /^([^<@]{0,400})(?:<|\z)/;
  $name = ($name // '') =~ s/[\s"()<>\[\]:;,\\]+/ /agr =~ s/^ | \z//gr;
  my $reply_to = $author =~ /@/ && $header !~ /^Reply-To\s*:/aim ? "Reply-To: $author\n" : '';
  $header =~ s/$FROM_HEADER//g;
  # An indented first line would continue the new header.
  $header =~ s/\A(?:[ \t].*+\n?)++//;
  return 'From: ' . ($name eq '' ? '' : "$name ") . "<$address>\n$reply_to" . $header;
}
