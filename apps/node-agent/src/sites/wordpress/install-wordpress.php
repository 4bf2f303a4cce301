<?php
// The PHP program that configures and installs an unpacked WordPress. It reads a `WordpressInstallation` and `directory`
// as JSON from its input, so that no password appears in the process list. It prints `installed`, or why it has not.
$order = json_decode(stream_get_contents(STDIN));
chdir($order->directory);
if (!is_file('wp-settings.php')) exit("$order->source does not contain WordPress.");
if (file_exists('wp-config.php')) exit("$order->source has a wp-config.php. Import it instead.");
if (!extension_loaded('mysqli')) exit('PHP cannot use databases on this node: apt install php-mysql');

// A database that was created together with the site may not exist yet.
function wait_for_database($order) {
  mysqli_report(MYSQLI_REPORT_OFF);
  $deadline = time() + $order->patienceSeconds;
  while (!$link = @mysqli_connect('localhost', $order->databaseUser, $order->databasePassword, $order->database)) {
    if (time() > $deadline) exit("Cannot open the database $order->database: " . mysqli_connect_error());
    usleep(200000);
  }
  if (mysqli_query($link, "SHOW TABLES LIKE 'wp\\_%'")->num_rows > 0)
    exit("The database $order->database already has tables of WordPress. Use an empty database.");
}

function write_configuration($order) {
  $constants = [
    'DB_HOST' => 'localhost',
    'DB_NAME' => $order->database,
    'DB_USER' => $order->databaseUser,
    'DB_PASSWORD' => $order->databasePassword,
    'DB_CHARSET' => 'utf8mb4',
    'DISABLE_WP_CRON' => true,
  ];
  foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $use)
    foreach (['_KEY', '_SALT'] as $kind) $constants[$use . $kind] = bin2hex(random_bytes(32));
  $lines = ['<?php'];
  foreach ($constants as $name => $value) $lines[] = "define('$name', " . var_export($value, true) . ');';
  $lines[] = "\$table_prefix = 'wp_';\n";
  // Plugins and WP-CLI add their settings above this comment.
  $lines[] = "/* That's all, stop editing! Happy publishing. */";
  $lines[] = "if (!defined('ABSPATH')) define('ABSPATH', __DIR__ . '/');";
  $lines[] = "require_once ABSPATH . 'wp-settings.php';\n";
  umask(0077);
  if (!file_put_contents('wp-config.php', implode("\n", $lines))) exit('Cannot write wp-config.php.');
  umask(0022);
}

// Replaces the function of WordPress that would send a welcome mail.
function wp_new_blog_notification() {}

wait_for_database($order);
write_configuration($order);
define('WP_INSTALLING', true);
define('WP_SITEURL', $order->url);
$_SERVER['HTTP_HOST'] = $_SERVER['SERVER_NAME'] = parse_url($order->url, PHP_URL_HOST);
require './wp-load.php';
require_once ABSPATH . 'wp-admin/includes/upgrade.php';
// The installer would fetch the site, whose DNS may still point elsewhere.
add_filter('pre_http_request', fn() => new WP_Error('installing'));
// The comment lets `drop-tables.php` distinguish these tables from any that the site gets later.
add_filter('query', fn($sql) => preg_match('/^\s*CREATE TABLE /', $sql) ? "$sql COMMENT='$order->tableComment'" : $sql);
// WordPress adds slashes to the password of every login, so the stored one needs them, too.
wp_install($order->title, $order->adminName, $order->adminEmail, true, '', wp_slash($order->adminPassword));
$wp_rewrite->set_permalink_structure('/%postname%/');
delete_option('rewrite_rules');
insert_with_markers('.htaccess', 'WordPress', $wp_rewrite->mod_rewrite_rules());
wp_cache_flush();
echo is_blog_installed() && username_exists($order->adminName) ? 'installed' : 'WordPress could not create its tables.';
