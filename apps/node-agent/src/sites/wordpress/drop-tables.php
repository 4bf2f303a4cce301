<?php
// The PHP program that drops the tables of an unfinished installation, and no others. It reads the same input as
// `install-wordpress.php`, and prints `dropped` when none is left.
$order = json_decode(stream_get_contents(STDIN));
mysqli_report(MYSQLI_REPORT_OFF);
$deadline = time() + $order->patienceSeconds;
while (!$link = @mysqli_connect('localhost', $order->databaseUser, $order->databasePassword, $order->database)) {
  if (time() >= $deadline) exit(1);
  usleep(200000);
}
mysqli_report(MYSQLI_REPORT_ERROR | MYSQLI_REPORT_STRICT);
foreach (mysqli_query($link, 'SHOW TABLE STATUS') as $table)
  if ($table['Comment'] === $order->tableComment)
    mysqli_query($link, 'DROP TABLE `' . str_replace('`', '``', $table['Name']) . '`');
echo 'dropped';
