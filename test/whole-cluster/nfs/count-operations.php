<?php
// Requests a front page from this node's own nginx, and prints the NFS operations that the node sent meanwhile, as JSON.
// It runs on the node, so that little else happens between the two readings of the counters.
// Arguments: the mount point, the domain, a cookie or "", the number of requests, and the pause before each in ms.
[, $mountPoint, $domain, $cookie, $requests, $pauseMs] = $argv;

function readCounters(string $mountPoint): array {
  $mounts = explode("\ndevice ", file_get_contents('/proc/self/mountstats'));
  $mount = current(array_filter($mounts, fn ($text) => str_contains($text, " mounted on $mountPoint with fstype nfs")));
  if (!preg_match_all('/^\s*([A-Z_]+): (\d+) /m', (string) $mount, $found)) throw new Exception("$mountPoint is not NFS.");
  return array_combine($found[1], $found[2]);
}

$samples = [];
while (count($samples) < $requests) {
  usleep($pauseMs * 1000);
  $context = stream_context_create(['http' => [
    'header' => ["Host: $domain", ...($cookie === '' ? [] : ["Cookie: $cookie"])],
    'follow_location' => 0,
    'ignore_errors' => true,
    'timeout' => 300,
  ]]);
  [$before, $startedAt] = [readCounters($mountPoint), microtime(true)];
  $text = file_get_contents('http://127.0.0.1/', false, $context);
  $ms = round((microtime(true) - $startedAt) * 1000);
  // The kernel closes files in the background.
  usleep(100_000);
  $operations = [];
  foreach (readCounters($mountPoint) as $name => $count) if ($count > $before[$name]) $operations[$name] = $count - $before[$name];
  $samples[] = ['head' => implode("\n", $http_response_header), 'text' => $text, 'ms' => $ms, 'operations' => (object) $operations];
}
echo json_encode($samples, JSON_INVALID_UTF8_SUBSTITUTE);
