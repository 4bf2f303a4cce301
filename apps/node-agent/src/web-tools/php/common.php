<?php
// What the entry scripts of Adminer and Roundcube share.

namespace Directorate;

const CONNECT_SECONDS = 4;
const ANSWER_SECONDS = 30;

function read_settings(): array
{
    static $settings;
    return $settings ??= json_decode(file_get_contents(__DIR__ . '/settings.json'), true);
}

function exit_with_page(int $status, string $title, string $text, string $moreHtml = ''): never
{
    http_response_code($status);
    header('Cache-Control: no-store');
    header('X-Frame-Options: deny');
    [$title, $text] = [htmlspecialchars($title), htmlspecialchars($text)];
    exit(<<<HTML
        <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
        <meta name="robots" content="noindex"><meta name="color-scheme" content="light dark"><title>$title</title>
        <body style="font: 1.1rem/1.6 system-ui, sans-serif; max-width: 34rem; margin: 20vh auto 0; padding: 0 1.5rem">
        <main><h1 style="font-size: 1.5rem">$title</h1><p>$text</p></main>$moreHtml</html>
        HTML);
}

/** Posts to the manager's API. Returns the status and the decoded body, or the status 0 if no manager answers. */
function call_manager(string $path, array $input): array
{
    ['name' => $name, 'endpoints' => $endpoints] = read_settings()['manager'];
    $context = stream_context_create(['ssl' => ['peer_name' => $name, 'cafile' => __DIR__ . '/ca.pem']]);
    $json = json_encode($input, JSON_INVALID_UTF8_SUBSTITUTE);
    $length = strlen($json);
    foreach ($endpoints as $endpoint) {
        // PHP's HTTP client has only one timeout, and would not show whether a failed request was sent.
        $socket = stream_socket_client("tls://$endpoint", timeout: CONNECT_SECONDS, context: $context);
        if ($socket === false) {
            continue;
        }
        stream_set_timeout($socket, ANSWER_SECONDS);
        fwrite($socket, "POST $path HTTP/1.0\r\nHost: $endpoint\r\nContent-Type: application/json\r\nContent-Length: $length\r\n\r\n$json");
        $isAnswered = preg_match('~\AHTTP/\S+ (\d+).*?\r\n\r\n(.*)~s', stream_get_contents($socket), $parts);
        return $isAnswered ? [(int) $parts[1], json_decode($parts[2], true)] : [0, null];
    }
    return [0, null];
}
