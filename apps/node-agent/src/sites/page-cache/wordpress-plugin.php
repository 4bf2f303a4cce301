<?php
/*
 * Plugin Name: Directorate page cache
 * Description: Lets the server store the pages of anonymous visitors, and purges them when the site changes.
 *
 * The server installs and updates this file while the site's page cache is on. Otherwise it does nothing.
 */
namespace Directorate\PageCache;

if (!defined('ABSPATH') || !getenv('DIRECTORATE_PURGE_FILE')) return;

const SECONDS = 600;
// Longer output, such as a download, is passed on and not stored, so that it cannot fill PHP's memory.
const PAGE_BYTES = 2 * 1024 * 1024;
// The list of public pages has a fixed size, so a URL displaces another one that has the same slot.
const PUBLIC_PAGES_MAX = 16384;
const HASH_BYTES = 8;
// The cache keeps separate copies for these request headers, or is bypassed by them.
const KNOWN_VARY = ['accept', 'accept-encoding', 'cookie', 'origin'];
// Proxies add these request headers, and those that shape links are in the cache's key. Any other that starts with X-
// may be the key of a plugin's API.
const PROXY_HEADER = '/^HTTP_X_(FORWARDED_(FOR|HOST|PROTO|PORT|SCHEME|SSL|PREFIX|SERVER)|REAL_IP|REQUEST_ID|AMZN?_\w+|SUCURI_\w+|VARNISH)$/';
// WordPress and its plugins write these options and fields all the time, and no page shows them.
const INVISIBLE_SETTING = '/^(cron$|_(site_)?transient_|_edit_l|_wp_session_|action_scheduler_|recently_)/';

function purge() {
  static $is_scheduled = false;
  // The second purge removes the pages that were rendered while this request was still saving.
  if ($is_scheduled && PHP_SAPI !== 'cli') return;
  $touch = function () { @touch(getenv('DIRECTORATE_PURGE_FILE')); };
  $touch();
  if (!$is_scheduled) register_shutdown_function($touch);
  $is_scheduled = true;
}

// Visitors also cause writes, such as those of a view counter. A purge for each of them would leave the cache empty.
function purge_after_edit($name) {
  if (preg_match(INVISIBLE_SETTING, (string) $name)) return;
  $is_saving = ($_SERVER['REQUEST_METHOD'] ?? '') !== 'GET' && did_action('init') && current_user_can('edit_posts');
  if (PHP_SAPI === 'cli' ? !wp_doing_cron() : $is_saving) purge();
}

function has_unknown_vary() {
  foreach (preg_grep('/^Vary:/i', headers_list()) as $line)
    if (array_diff(preg_split('/[\s,]+/', strtolower(substr($line, 5)), -1, PREG_SPLIT_NO_EMPTY), KNOWN_VARY)) return true;
  return false;
}

function is_anonymous() {
  return !$_COOKIE && !preg_grep(PROXY_HEADER, preg_grep('/^HTTP_X_/', array_keys($_SERVER)), PREG_GREP_INVERT);
}

function is_public($html) {
  return !(defined('DONOTCACHEPAGE') && DONOTCACHEPAGE)
    && !is_user_logged_in()
    && !(function_exists('session_status') && session_status() === PHP_SESSION_ACTIVE)
    && !is_search()
    && !is_preview()
    // The cache has a copy for phones, but knows only how WordPress itself recognises them.
    && !has_filter('wp_is_mobile')
    && !has_unknown_vary()
    && http_response_code() === 200
    && !preg_grep('/^(Set-Cookie:|Cache-Control:.*\b(private|no-store|no-cache)\b)/i', headers_list())
    && preg_grep('#^Content-Type:\s*text/html#i', headers_list())
    // A page that ended with an error lacks its end.
    && stripos($html, '</html>') !== false;
}

// Calls $on_public with the page's template, just before a page that may be stored is sent. A page without a template
// comes from a plugin that has ended the request early, such as one that shows "coming soon".
function watch_page($on_public) {
  $template = null;
  $is_tailored = false;
  add_filter('template_include', function ($path) use (&$template) { return $template = $path; }, PHP_INT_MAX);
  // A page that asks for the visitor's country may differ by it, without saying so in Vary.
  add_filter('woocommerce_geolocate_ip', function ($answer) use (&$is_tailored) { $is_tailored = true; return $answer; });
  add_action('template_redirect', function () use (&$template, &$is_tailored, $on_public) {
    // A plugin can forbid the cache while the page is rendered, so the decision waits for the whole page.
    ob_start(function ($html, $phase) use (&$template, &$is_tailored, $on_public) {
      $is_whole = $phase === (PHP_OUTPUT_HANDLER_START | PHP_OUTPUT_HANDLER_FINAL);
      if ($is_whole && $template && !$is_tailored && !headers_sent() && is_public($html)) $on_public($template);
      return $html;
    }, PAGE_BYTES);
  }, PHP_INT_MIN);
}

// Opens the list of public pages at the slot of this URL. A slot has a hash of the URL, and one of the template.
function open_slot($url_hash) {
  $list = @fopen(sys_get_temp_dir() . '/directorate-public-pages', 'c+');
  if ($list) fseek($list, crc32($url_hash) % PUBLIC_PAGES_MAX * 2 * HASH_BYTES);
  return $list;
}

function hash_name($name) {
  return substr(md5($name, true), 0, HASH_BYTES);
}

/*
 * A plugin may show more to some IP addresses, and we cannot know when it does. So a page that was rendered for a
 * visitor is never stored. It only marks its URL as public. For the next visitor of that URL, the server repeats the
 * request as a stranger, and stores that page if it has the same template. A first request is never repeated, because
 * it may use up a link that works only once.
 */
function start_page($pass) {
  $url_hash = hash_name(($_SERVER['HTTPS'] ?? '') . ' ' . ($_SERVER['HTTP_HOST'] ?? '') . $_SERVER['REQUEST_URI']);
  $slot = open_slot($url_hash);
  if (!$slot) return;
  $mark = (string) fread($slot, 2 * HASH_BYTES);
  $write_mark = function ($mark) use ($url_hash) { if ($slot = open_slot($url_hash)) @fwrite($slot, $mark); };
  if ($pass === 'stranger') {
    watch_page(function ($template) use ($url_hash, $mark) {
      if ($mark === $url_hash . hash_name($template)) header('X-Page-Cache-Seconds: ' . SECONDS);
    });
    // Without its mark, a page that is no longer public is not rendered twice for each visitor.
    header_register_callback(function () use ($write_mark) {
      if (!preg_grep('/^X-Page-Cache-Seconds:/', headers_list())) $write_mark(str_repeat("\0", 2 * HASH_BYTES));
    });
  } elseif (substr($mark, 0, HASH_BYTES) === $url_hash && !headers_sent()) {
    header_remove();
    header('X-Page-Cache-Render: stranger');
    exit;
  } else {
    watch_page(function ($template) use ($url_hash, $write_mark) { $write_mark($url_hash . hash_name($template)); });
  }
}

if (($_SERVER['REQUEST_METHOD'] ?? '') === 'GET' && isset($_SERVER['HTTP_DIRECTORATE_CACHE_PASS']) && is_anonymous())
  start_page($_SERVER['HTTP_DIRECTORATE_CACHE_PASS']);

// Contact forms store each message as a published post of a type that has no pages. Editors also write such types, for
// example menus and templates, and pages do show those.
function purge_for_post($post) {
  $is_by_visitor = PHP_SAPI !== 'cli' && !wp_doing_cron() && !(did_action('init') && current_user_can('edit_posts'));
  if ($post->post_type !== 'oembed_cache' && (!$is_by_visitor || is_post_type_viewable($post->post_type))) purge();
}

add_action('transition_post_status', function ($new, $old, $post) {
  if (in_array('publish', [$new, $old], true)) purge_for_post($post);
}, 10, 3);
add_action('before_delete_post', function ($id) {
  if (get_post_status($id) === 'publish') purge_for_post(get_post($id));
});
add_action('wp_update_comment_count', function ($id, $new, $old) {
  if ((int) $new !== (int) $old && get_post_status($id) === 'publish') purge();
}, 10, 3);
foreach ([
  'edit_comment', 'edit_attachment', 'delete_attachment', 'created_term', 'edited_term', 'delete_term', 'deleted_user',
  'switch_theme', 'customize_save_after', 'wp_update_nav_menu', 'activated_plugin', 'deactivated_plugin',
  'upgrader_process_complete', 'woocommerce_update_product', 'woocommerce_product_set_stock',
  'woocommerce_variation_set_stock',
] as $change) add_action($change, __NAMESPACE__ . '\purge');
foreach (['added_option', 'updated_option', 'deleted_option', 'profile_update'] as $change)
  add_action($change, __NAMESPACE__ . '\purge_after_edit');
foreach (['added_post_meta', 'updated_post_meta', 'deleted_post_meta'] as $change)
  add_action($change, function ($ids, $post_id, $name) {
    if (get_post_status($post_id) === 'publish') purge_after_edit($name);
  }, 10, 3);
// These commands change the database without the hooks of WordPress, or are what users run after such a change.
foreach (class_exists('WP_CLI', false) ? ['search-replace', 'cache flush'] : [] as $command)
  \WP_CLI::add_hook("after_invoke:$command", __NAMESPACE__ . '\purge');
