# Puts the plugin from standard input into the WordPress in a document root, if there is one. It runs as the site's user.
use strict;
use warnings;

my ($root) = @ARGV;
# The second layout is that of Bedrock.
my $content = -f "$root/wp-settings.php" ? "$root/wp-content" : -f "$root/wp/wp-settings.php" ? "$root/app" : '';
exit if !-d $content;
my $path = "$content/mu-plugins/directorate-page-cache.php";
local $/;
my $plugin = <STDIN>;
if (-f $path && open my $present, '<', $path) { exit if (<$present> // '') eq $plugin }
mkdir "$content/mu-plugins";
# WordPress must never load half a file, and several nodes may be writing at once.
my $draft = "$path." . int rand 1e9;
my $file;
exit if open($file, '>', $draft) && print({$file} $plugin) && close($file) && rename $draft, $path;
my $error = $!;
unlink $draft;
die "cannot write $path: $error\n";
