<?php
// Starts Debian's Roundcube (ADR 0063), after its tables have been created or updated.

use function Directorate\{exit_with_page, read_settings};

require __DIR__ . '/common.php';

const SCHEMA_DIRECTORY = '/usr/share/roundcube/SQL';
const NO_SUCH_TABLE = '42S02';
const FAILED_LOGINS_TABLE = 'CREATE TABLE failed_logins (
    id bigint AUTO_INCREMENT PRIMARY KEY,
    client varbinary(16) NOT NULL,
    mailbox char(64) NOT NULL,
    created datetime NOT NULL,
    INDEX (client), INDEX (created));';

function read_schema_version(PDO $database): int
{
    try {
        return (int) $database->query("SELECT value FROM `system` WHERE name = 'roundcube-version'")->fetchColumn();
    } catch (PDOException $error) {
        return $error->getCode() === NO_SUCH_TABLE ? 0 : throw $error;
    }
}

function update_schema(PDO $database): void
{
    $versions = array_map(fn ($file) => (int) basename($file), glob(SCHEMA_DIRECTORY . '/mysql/*.sql'));
    if (read_schema_version($database) >= max($versions)) {
        return;
    }
    // The other app servers wait. The lock ends with the connection.
    if (!$database->query('SELECT GET_LOCK(DATABASE(), 60)')->fetchColumn()) {
        throw new PDOException('Another request is still updating the tables');
    }
    if (read_schema_version($database) === 0) {
        // The script stores the version last, so an interrupted run is repeated.
        $script = FAILED_LOGINS_TABLE . file_get_contents(SCHEMA_DIRECTORY . '/mysql.initial.sql');
        $database->exec(str_replace('CREATE TABLE ', 'CREATE TABLE IF NOT EXISTS ', $script));
    }
    $present = read_schema_version($database);
    foreach (array_filter($versions, fn ($version) => $version > $present) as $version) {
        $script = file_get_contents(SCHEMA_DIRECTORY . "/mysql/$version.sql");
        $database->exec("$script\nUPDATE `system` SET value = '$version' WHERE name = 'roundcube-version'");
    }
}

function prepare_database(): void
{
    ['socket' => $socket, 'name' => $name, 'password' => $password] = read_settings()['database'];
    try {
        update_schema(new PDO("mysql:unix_socket=$socket;dbname=$name", $name, $password));
    } catch (PDOException $error) {
        error_log("Webmail cannot use its database: {$error->getMessage()}");
        exit_with_page(503, 'Back in a moment', 'Webmail cannot use its database. Your mail is not affected. Please try again in a minute.');
    }
}

prepare_database();
chdir('/var/lib/roundcube');
require '/usr/share/roundcube/index.php';
