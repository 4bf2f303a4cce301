<?php
// Starts Debian's Adminer 4 or 5 for one site (ADR 0063). The login comes only from an encrypted cookie, which every
// app server can read. Nothing in a request chooses the server or the account.

use function Directorate\{call_manager, exit_with_page, read_settings};

require __DIR__ . '/common.php';

const SESSION_COOKIE = '__Secure-database';
const HOW_TO_OPEN = 'Choose "Open database" in the hosting panel.';
const MANAGER_UNREACHABLE = 'This server cannot reach the hosting panel. Try again in a minute.';
const CHECK_SECONDS = 60;
/** How long after its last check a session outlasts an outage of the manager. */
const OUTAGE_SECONDS = 150;

// The token is in the link's fragment, so no log gets it, and a link preview cannot use it up.
const SUBMIT_TOKEN = <<<'HTML'
    <form method="post" action="/"><input type="hidden" name="token"></form>
    <script>
    onhashchange = () => {
      if (!location.hash) return;
      document.querySelector('p').textContent = 'Opening the database…';
      document.forms[0].token.value = location.hash.slice(1);
      history.replaceState(null, '', '/');
      document.forms[0].submit();
    };
    onhashchange();
    </script>
    HTML;

/** Reverses `encryptAdminerTicket`. Returns null for a ticket that is forged or has expired. */
function decrypt_ticket(string $kind, mixed $text): ?array
{
    $bytes = is_string($text) ? base64_decode(strtr($text, '-_', '+/')) : '';
    if (strlen($bytes) <= 28) {
        return null;
    }
    ['nonce' => $nonce, 'tag' => $tag, 'data' => $data] = unpack('a12nonce/a16tag/a*data', $bytes);
    $key = hash('sha256', read_settings()['key'], true);
    $ticket = json_decode((string) openssl_decrypt($data, 'aes-256-gcm', $key, OPENSSL_RAW_DATA, $nonce, $tag, $kind), true);
    return ($ticket['expiresAtMs'] ?? 0) > time() * 1000 ? $ticket : null;
}

function set_session_cookie(string $site, string $value): void
{
    setcookie(SESSION_COOKIE, $value, ['path' => "/$site/", 'secure' => true, 'httponly' => true, 'samesite' => 'Lax']);
}

/** The manager accepts each link once. Invented tokens never reach it, so they cannot use up this node's rate limit. */
function redeem_link(mixed $token): never
{
    [$status, $answer] = decrypt_ticket('link', $token) === null
        ? [401, null]
        : call_manager('/api/v1/database-sessions', ['token' => $token]);
    if ($status === 401) {
        exit_with_page(403, 'This link has expired', 'A link works once, within one minute. ' . HOW_TO_OPEN, SUBMIT_TOKEN);
    }
    $login = decrypt_ticket('session', $answer['session'] ?? null)
        ?? exit_with_page(503, 'The database cannot be opened', MANAGER_UNREACHABLE, SUBMIT_TOKEN);
    set_session_cookie($login['site'], $answer['session']);
    header("Location: /{$login['site']}/?" . http_build_query(['username' => $login['site'], 'db' => $login['database']]), true, 303);
    exit;
}

function require_login(): array
{
    $site = trim($_SERVER['DOCUMENT_URI'], '/');
    if ($site === '') {
        isset($_POST['token']) ? redeem_link($_POST['token']) : exit_with_page(200, 'Databases', HOW_TO_OPEN, SUBMIT_TOKEN);
    }
    $login = decrypt_ticket('session', $_COOKIE[SESSION_COOKIE] ?? null);
    if ($login === null || $login['site'] !== $site) {
        exit_with_page(403, 'The session has ended', HOW_TO_OPEN);
    }
    if (isset($_POST['logout'])) {
        set_session_cookie($site, '');
        exit_with_page(200, 'You are logged out', 'You can close this tab.');
    }
    return $login;
}

/** Gives Adminer the session of a user who has logged in, with the same CSRF token on every app server. */
function prepare_session(): void
{
    $digest = hash('sha256', $_COOKIE[SESSION_COOKIE]);
    ini_set('session.use_cookies', '0');
    session_cache_limiter('');
    session_id(substr($digest, 0, 32));
    session_start();
    $_SESSION['token'] = hexdec(substr($digest, 32, 14));
    $_SESSION['pwds'] = ['server' => ['' => [LOGIN['site'] => 'unused']]];
    $_GET['username'] = LOGIN['site'];
    unset($_GET['server'], $_POST['auth'], $_COOKIE['adminer_permanent']);
    // Unless PHP takes this cookie as true, each page reads the newest version from a file that all users share, and
    // each browser asks adminer.org.
    $_COOKIE['adminer_version'] = '1';
}

/** Ends the session once the user who has opened it has lost access to the site (ADR 0066). */
function require_access(): void
{
    $age = time() - ($_SESSION['checkedAt'] ?? 0);
    // A manager of release 0.4 names no holder.
    if (!isset(LOGIN['holder']) || ($age >= 0 && $age < CHECK_SECONDS)) {
        return;
    }
    [$status] = isset($_SESSION['hasEnded']) ? [401] : call_manager('/api/v1/database-sessions/check', ['holder' => LOGIN['holder']]);
    if ($status === 204) {
        $_SESSION['checkedAt'] = time();
    } elseif ($status === 401) {
        $_SESSION['hasEnded'] = true;
        exit_with_page(403, 'The session has ended', HOW_TO_OPEN);
    } elseif (abs($age) > OUTAGE_SECONDS) {
        exit_with_page(503, 'The database cannot be opened', MANAGER_UNREACHABLE);
    }
}

/** Adminer calls this after it has loaded every driver but that of MariaDB. */
function adminer_object(): object
{
    if (defined('DRIVER') || defined('Adminer\DRIVER')) {
        exit_with_page(403, 'Other servers cannot be opened', HOW_TO_OPEN);
    }
    class_alias(class_exists('Adminer\Adminer') ? 'Adminer\Adminer' : 'Adminer', 'PackagedAdminer');

    return new class extends PackagedAdminer {
        public function credentials(): array
        {
            return ['localhost', LOGIN['user'], LOGIN['password']];
        }

        public function databases($flush = true): array
        {
            return array_values(array_diff(parent::databases($flush), ['information_schema']));
        }

        public function bruteForceKey(): string
        {
            return session_id();
        }

        public function loginForm(): void
        {
            echo '<p>The database is unavailable, or its site is suspended. Reload this page to try again.';
        }

        public function head($dark = null): bool
        {
            // Adminer 4 has a layout for phones, but does not ask for it.
            echo '<meta name="viewport" content="width=device-width">';
            return parent::head($dark);
        }
    };
}

define('LOGIN', require_login());
ini_set('mysqli.default_socket', read_settings()['databaseSockets'][LOGIN['serviceId']] ?? '/nonexistent');
prepare_session();
require_access();
if (($_GET['script'] ?? null) === 'version') {
    // Adminer would store the request's data unchecked, in a file that all users share.
    exit_with_page(403, 'The version cannot be stored', 'Your hosting provider updates Adminer.');
}
require '/usr/share/adminer/adminer.php';
