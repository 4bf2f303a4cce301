<?php

use function Directorate\read_settings;

/** Limits wrong passwords for each client, and ties a user's contacts and sessions to the site of the mailbox. */
class logins extends rcube_plugin
{
    // The mail service sees only the app server, and blocks it for a mailbox after ten wrong passwords.
    private const FAILURES_PER_MAILBOX = 5;
    private const FAILURES_PER_CLIENT = 30;

    private string $attemptId = '';

    public function init(): void
    {
        $this->add_hook('startup', [$this, 'end_unfit_session']);
        $this->add_hook('authenticate', [$this, 'admit']);
        $this->add_hook('login_after', fn () => $this->forget_attempt());
        $this->add_hook('login_failed', fn ($login) => $login['code'] === rcmail::ERROR_STORAGE ? $this->forget_attempt() : null);
        $this->add_hook('storage_connect', fn () => ['host' => read_settings()['mailServer']['address']]);
    }

    public function end_unfit_session(): array
    {
        if (!isset($_SESSION['user_id'])) {
            return [];
        }
        $isRevoked = self::find_site($_SESSION['username']) !== $_SESSION['storage_host'];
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
        $site = self::find_site($address);
        if (!$login['valid'] || $site === null) {
            return ['abort' => true];
        }
        if (!$this->record_attempt($address)) {
            $this->forget_attempt();
            return ['abort' => true, 'error' => rcmail::ERROR_RATE_LIMIT];
        }
        // Roundcube identifies a user by name and host. So a later owner of the domain does not inherit the contacts.
        return ['host' => "ssl://$site:" . read_settings()['mailServer']['imapPort']];
    }

    /** Returns null if the site is suspended or does not exist. */
    private static function find_site(string $address): ?string
    {
        return read_settings()['sitesByDomain'][explode('@', $address, 2)[1] ?? ''] ?? null;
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
