<?php

use function Directorate\read_settings;

/** Limits wrong passwords for each client, and ties a user's contacts and sessions to the site and generation of the mailbox. */
class logins extends rcube_plugin
{
    // The mail service sees only the app server, so it leaves the limits for webmail's clients to this plugin.
    private const FAILURES_PER_MAILBOX = 5;
    private const FAILURES_PER_CLIENT = 30;
    private const PASSWORD_CHECK_SECONDS = 30;

    private string $attemptId = '';

    public function init(): void
    {
        $this->add_hook('startup', [$this, 'end_unfit_session']);
        $this->add_hook('authenticate', [$this, 'admit']);
        $this->add_hook('login_after', fn () => $this->forget_attempt());
        $this->add_hook('login_failed', fn ($login) => $login['code'] === rcmail::ERROR_STORAGE ? $this->forget_attempt() : null);
        ['address' => $host, 'loginPrefix' => $prefix] = read_settings()['mailServer'];
        $this->add_hook('storage_connect', fn ($login) => ['host' => $host, 'user' => $prefix . $login['user']]);
        $this->add_hook('smtp_connect', fn () => ['smtp_user' => "$prefix%u"]);
    }

    public function end_unfit_session(): array
    {
        if (!isset($_SESSION['user_id'])) {
            return [];
        }
        $isRevoked = self::find_host($_SESSION['username']) !== $_SESSION['storage_host'] || self::is_password_outdated();
        // The panel's link names a mailbox, and must not show the one that was opened before it.
        $isForOther = array_keys($_GET) === ['_user'] && $_GET['_user'] !== $_SESSION['username'];
        if (!$isRevoked && !$isForOther) {
            return [];
        }
        rcmail::get_instance()->kill_session();
        return ['task' => 'login', 'action' => ''];
    }

    public function admit(array $login): array
    {
        $address = rcube_utils::idn_to_ascii(mb_strtolower($login['user']));
        $host = self::find_host($address);
        if (!$login['valid'] || $host === null) {
            return ['abort' => true];
        }
        if (!$this->record_attempt($address)) {
            $this->forget_attempt();
            return ['abort' => true, 'error' => rcmail::ERROR_RATE_LIMIT];
        }
        // Roundcube identifies a user by name and host. So a later user of the address does not inherit the contacts.
        return ['host' => "ssl://$host:" . read_settings()['mailServer']['imapPort']];
    }

    /** Returns null if the site is suspended or does not exist. */
    private static function find_host(string $address): ?string
    {
        $site = read_settings()['sitesByDomain'][explode('@', $address, 2)[1] ?? ''] ?? null;
        $generation = read_settings()['generations'][strtoupper($site ?? '') . " $address"] ?? null;
        return $generation === null ? $site : "$site-$generation";
    }

    /** Contacts and settings need no IMAP connection, so their pages would not notice a new password or a removal. */
    private static function is_password_outdated(): bool
    {
        if (abs(time() - ($_SESSION['password_checked_at'] ?? 0)) < self::PASSWORD_CHECK_SECONDS) {
            return false;
        }
        $_SESSION['password_checked_at'] = time();
        $rcmail = rcmail::get_instance();
        return !$rcmail->storage_connect() && $rcmail->get_storage()->conn->resultcode === 'AUTHENTICATIONFAILED';
    }

    /** Returns whether the client is within its limits. Attempts count from their start, so parallel ones count, too. */
    private function record_attempt(string $address): bool
    {
        $database = rcmail::get_instance()->get_dbh();
        // An IPv6 client can choose any address in its /64 network.
        $client = bin2hex(substr(inet_pton($_SERVER['REMOTE_ADDR']), 0, 8));
        $mailbox = hash('sha256', $address);
        $database->query('DELETE FROM failed_logins WHERE created < now() - INTERVAL 10 MINUTE');
        $database->query('INSERT INTO failed_logins (client, mailbox, created) VALUES (?, ?, now())', $client, $mailbox);
        $this->attemptId = (string) $database->insert_id();
        $counts = $database->query('SELECT count(*), sum(mailbox = ?) FROM failed_logins WHERE client = ?', $mailbox, $client);
        [$ofClient, $ofMailbox] = $database->fetch_array($counts);
        return $ofClient <= self::FAILURES_PER_CLIENT && $ofMailbox <= self::FAILURES_PER_MAILBOX;
    }

    private function forget_attempt(): void
    {
        rcmail::get_instance()->get_dbh()->query('DELETE FROM failed_logins WHERE id = ?', $this->attemptId);
    }
}
