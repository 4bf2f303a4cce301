<?php
// Answers visitors differently, in the ways that shops and other plugins do. Each way has its own URL.
add_action('template_redirect', function () {
  if (($_GET['way'] ?? '') === 'session') session_start();
  if (($_GET['way'] ?? '') === 'new-cart') setcookie('cart', $_SERVER['HTTP_USER_AGENT']);
  if (($_GET['way'] ?? '') === 'vary')
    foreach (['Accept-Encoding', 'User-Agent', 'Cookie'] as $name) header("Vary: $name", false);
});
add_action('wp_footer', function () {
  $way = $_GET['way'] ?? '';
  if ($way === 'checkout') define('DONOTCACHEPAGE', true);
  if ($way === 'device') echo wp_is_mobile() ? 'page for alice' : 'page for a desktop';
  if ($way === 'cart') echo 'page for ', $_COOKIE['cart'] ?? 'nobody';
  if ($way === 'key') echo 'page for ', $_SERVER['HTTP_X_SHOP_KEY'] ?? 'nobody';
  if ($way === 'token') echo 'page for ', $_SERVER['HTTP_AUTHORIZATION'] ?? 'nobody';
  if (in_array($way, ['session', 'new-cart', 'vary', 'checkout'])) echo 'page for ', $_SERVER['HTTP_USER_AGENT'];
  if ($way === 'crash' && str_contains($_SERVER['HTTP_USER_AGENT'], 'alice')) exit('page for alice');
});
