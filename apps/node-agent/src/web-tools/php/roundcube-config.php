<?php
// The settings of Roundcube. Debian's own in /etc/roundcube are not used.

['key' => $key, 'database' => $database, 'mailServer' => $server] = Directorate\read_settings();

// The certificate may be self-signed, so it is pinned. With a server name, the mail service could present another one.
$tls = ['ssl' => [
    'verify_peer' => false,
    'verify_peer_name' => false,
    'SNI_enabled' => false,
    'peer_fingerprint' => ['sha256' => $server['fingerprint']],
]];

$config = [
    'product_name' => 'Webmail',
    'db_dsnw' => "mysql://{$database['name']}:" . rawurlencode($database['password']) . "@unix({$database['socket']})/{$database['name']}",
    'imap_host' => "ssl://{$server['address']}:{$server['imapPort']}",
    'imap_conn_options' => $tls,
    'imap_timeout' => 30,
    'smtp_host' => "ssl://{$server['address']}:{$server['smtpPort']}",
    'smtp_conn_options' => $tls,
    'smtp_log' => false,
    'max_message_size' => "{$server['messageMegabytes']}M",
    'des_key' => hash('sha256', $key, true),
    'cipher_method' => 'AES-256-CBC',
    // A site below the same parent domain cannot set a cookie that has this prefix.
    'session_name' => '__Host-webmail',
    'session_auth_name' => '__Host-webmail-auth',
    'session_path' => '/',
    'session_samesite' => 'Lax',
    'session_lifetime' => 60,
    'login_autocomplete' => 2,
    // Roundcube's own limit would let anybody lock out a mailbox. The plugin `logins` limits each client instead.
    'login_rate_limit' => 0,
    'log_driver' => 'stdout',
    'temp_dir' => '/tmp',
    'create_default_folders' => true,
    'plugins' => ['logins', 'database_attachments', 'password', 'out_of_office'],
    'password_driver' => 'directorate',
    'password_confirm_current' => true,
    'password_username_format' => '%u',
];
