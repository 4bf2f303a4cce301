<?php

require_once __DIR__ . '/mailbox.php';

/** The page Settings → Out of office. It edits the same reply as the hosting panel. */
class out_of_office extends rcube_plugin
{
    private const ACTION = 'plugin.out-of-office';
    private const TITLE = 'Out of office';

    public $task = 'settings';

    public function init(): void
    {
        $this->add_hook('settings_actions', [$this, 'add_menu_entry']);
        $this->register_action(self::ACTION, [$this, 'show_page']);
    }

    public function add_menu_entry(array $menu): array
    {
        rcmail::get_instance()->load_language(null, ['outofoffice' => self::TITLE]);
        $menu['actions'][] = ['action' => self::ACTION, 'class' => 'vacation', 'label' => 'outofoffice'];
        return $menu;
    }

    public function show_page(): void
    {
        $output = rcmail::get_instance()->output;
        $read = fn ($name) => str_replace("\r\n", "\n", rcube_utils::get_input_string($name, rcube_utils::INPUT_POST, true));
        $isSaving = isset($_POST['_text']);
        $reply = $isSaving ? ['replySubject' => $read('_subject'), 'replyText' => $read('_text')] : [];
        try {
            $reply = Directorate\change_own_mailbox($reply);
            if ($isSaving) {
                $output->show_message('successfullysaved', 'confirmation');
            }
            $notice = html::div('boxinformation', trim($reply['replyText']) === ''
                ? 'The reply is off. Enter a message to turn it on.'
                : 'The reply is on. Each sender gets it once a week. Delete the message to turn it off.');
        } catch (RuntimeException $error) {
            $notice = html::div('boxerror', rcube::Q($error->getMessage()));
        }
        $this->register_handler('plugin.body', fn () => $reply === [] ? html::div('formcontent', $notice) : $this->render_form($notice, $reply));
        $output->set_pagetitle(self::TITLE);
        $output->send('plugin');
    }

    private function render_form(string $notice, array $reply): string
    {
        $rcmail = rcmail::get_instance();
        $table = new html_table(['cols' => 2, 'class' => 'propform']);
        $table->add('title', html::label('reply-subject', rcube::Q($rcmail->gettext('subject'))));
        $table->add(null, (new html_inputfield(['name' => '_subject', 'id' => 'reply-subject', 'maxlength' => 200]))->show($reply['replySubject']));
        $table->add('title', html::label('reply-text', 'Message'));
        $table->add(null, (new html_textarea(['name' => '_text', 'id' => 'reply-text', 'rows' => 8]))->show($reply['replyText']));
        $save = html::tag('button', ['type' => 'submit', 'class' => 'button mainaction submit'], rcube::Q($rcmail->gettext('save')));
        $form = $rcmail->output->form_tag(
            ['method' => 'post', 'action' => './?_task=settings&_action=' . self::ACTION],
            $notice . $table->show() . html::p([], $save),
        );
        return html::div('boxtitle', self::TITLE) . html::div('formcontainer scroller', html::div('formcontent', $form));
    }
}
