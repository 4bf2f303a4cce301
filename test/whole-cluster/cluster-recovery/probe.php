<?php
// Fills the site's database and directory if `fill` is given, and describes both.
$site = explode('.', $_SERVER['SERVER_NAME'])[0];
$db = new mysqli('localhost', $site, $_GET['password'], $site);
$db->set_charset('utf8mb4');
$directory = __DIR__ . '/../private';

if (isset($_GET['fill'])) {
  foreach ([
    'CREATE OR REPLACE SEQUENCE invoice_number START WITH 1000',
    'CREATE OR REPLACE TABLE invoice (id int DEFAULT nextval(invoice_number) PRIMARY KEY, text text, scan blob)',
    "CREATE OR REPLACE TRIGGER sign BEFORE INSERT ON invoice FOR EACH ROW SET NEW.text = concat(NEW.text, ' $site')",
    "INSERT INTO invoice (text, scan) SELECT concat('Grüße 🙂 ', seq), random_bytes(200) FROM seq_1_to_2000",
    'CREATE OR REPLACE FUNCTION twice(n int) RETURNS int DETERMINISTIC RETURN 2 * n',
    'CREATE OR REPLACE VIEW total AS SELECT twice(count(*)) AS n FROM invoice',
    'CREATE OR REPLACE EVENT yearly ON SCHEDULE EVERY 1 YEAR STARTS now() + INTERVAL 1 YEAR DO SELECT 1',
  ] as $statement) $db->query($statement);
  @mkdir($directory, 0750);
  foreach (['large', 'Köln & "quotes"', '.hidden'] as $name) file_put_contents("$directory/$name", random_bytes(500000));
  chmod("$directory/.hidden", 0600);
  @symlink('large', "$directory/link");
}

$files = [];
foreach (array_diff(scandir($directory), ['.', '..']) as $name) {
  $path = "$directory/$name";
  $files[$name] = [sha1_file($path), lstat($path)['mode'], fileowner($path), filemtime($path)];
}
$rows = fn($query) => $db->query($query)->fetch_all();
echo json_encode([
  'files' => $files,
  'rows' => sha1(serialize($rows('SELECT * FROM invoice ORDER BY id'))),
  'view' => $rows('SELECT n FROM total'),
  'tables' => $rows('SHOW FULL TABLES'),
  'triggers' => $rows('SELECT trigger_name, action_statement FROM information_schema.triggers'),
  'events' => $rows('SELECT event_name, starts FROM information_schema.events'),
  'memoryLimit' => ini_get('memory_limit'),
]);
