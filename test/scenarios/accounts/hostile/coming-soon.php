<?php
// Hides the site from all but one address, and stores the messages of a form, in the ways that such plugins do.
$is_owner = getenv('REMOTE_ADDR') === 'OWNER_ADDRESS';
add_action('template_redirect', function () use ($is_owner) {
  if (($_GET['way'] ?? '') === 'exit' && !$is_owner) exit('<html>Coming soon</html>');
});
add_filter('template_include', function ($template) use ($is_owner) {
  return ($_GET['way'] ?? '') === 'template' && !$is_owner ? WP_CONTENT_DIR . '/soon.php' : $template;
});
add_action('wp_footer', function () use ($is_owner) {
  if ($is_owner) echo 'For the owner';
});
add_action('init', function () {
  register_post_type('message', ['public' => false]);
  if (isset($_POST['message'])) exit('Stored ' . wp_insert_post(['post_type' => 'message', 'post_title' => 'Hello', 'post_status' => 'publish']));
});
