<?php

require_once __DIR__ . '/mailbox.php';

/** The driver for Roundcube's plugin `password`. */
class rcube_directorate_password
{
    private const WAIT_SECONDS = 20;

    public function save(string $present, string $wanted): int|array
    {
        try {
            Directorate\change_own_mailbox(['newPassword' => $wanted]);
        } catch (RuntimeException $error) {
            return ['code' => PASSWORD_ERROR, 'message' => $error->getMessage()];
        }
        $this->wait_for_mail_service($wanted);
        return PASSWORD_SUCCESS;
    }

    /** The next page logs in with the new password, which takes a moment to reach the mail service. */
    private function wait_for_mail_service(string $password): void
    {
        $storage = rcmail::get_instance()->get_storage();
        $deadline = time() + self::WAIT_SECONDS;
        do {
            $storage->close();
            sleep(2);
            $isAccepted = $storage->connect($_SESSION['storage_host'], $_SESSION['username'], $password, $_SESSION['storage_port'], 'ssl');
        } while (!$isAccepted && time() < $deadline);
    }
}
