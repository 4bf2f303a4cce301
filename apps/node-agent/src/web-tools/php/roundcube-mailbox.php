<?php

namespace Directorate;

/** Changes the mailbox of the user who is logged in, and returns its settings. An exception has a message for that user. */
function change_own_mailbox(array $changes): array
{
    $login = ['address' => $_SESSION['username'], 'password' => \rcmail::get_instance()->get_user_password()];
    [$status, $answer] = call_manager('/api/v1/own-mailbox', $login + $changes);
    if ($status === 200) {
        return $answer;
    }
    throw new \RuntimeException($answer['detail'] ?? 'This setting is unavailable right now. Try again in a few minutes.');
}
