const FINAL_STATES = `'delivered', 'failed', 'expired'`;

/** The columns that the CTE `done` must return for the changed messages, besides the `reason` of the change. */
export const NOTICE_COLUMNS = `message.id, message.account_id, message.state, message.sender, message.recipient,
  message.tells, message.accepted_at, message.link_id, message.provider_id, message.options`;

/** A client's choice of states applies to its bind or report URL. The account's own callback gets the final ones. */
const HAS_CHOICE = `channel <> 'post' AND done.options ? 'reportedStates'`;

const NO_PROVIDER_FAILURE = `'{"providerFailure": null}'::jsonb`;

const queueNotices = (states: string, providerFields = NO_PROVIDER_FAILURE): string => `
  notified AS (
    INSERT INTO sms.notice (channel, account_id, content)
    SELECT channel, done.account_id, jsonb_build_object(
        'kind', 'receipt', 'messageId', done.id, 'from', done.sender, 'to', done.recipient, 'state', done.state,
        'reason', done.reason, 'at', now(), 'acceptedAt', done.accepted_at)
      || ${providerFields}
      || CASE WHEN ${HAS_CHOICE} THEN jsonb_build_object('details', jsonb_strip_nulls(jsonb_build_object(
        'report', done.options -> 'report', 'linkId', done.link_id, 'providerId', done.provider_id))) ELSE '{}' END
    FROM done CROSS JOIN LATERAL unnest(string_to_array(done.tells, ',')) AS channel
    WHERE done.tells <> '' AND done.state IN (${states})
      AND CASE WHEN ${HAS_CHOICE} THEN done.options -> 'reportedStates' ? done.state ELSE done.state <> 'sent' END
    RETURNING 1)`;

/** SQL fragments that queue notices to accounts about the messages in a CTE `done`. */
export const QUEUE_FINAL_NOTICES = queueNotices(FINAL_STATES);
export const QUEUE_SENT_AND_FINAL_NOTICES = queueNotices(`'sent', ${FINAL_STATES}`);
/** For this fragment, `done` must also return `provider_fields`, a JSON object that is merged into the notice. */
export const QUEUE_RECEIPT_NOTICES = queueNotices(FINAL_STATES, 'done.provider_fields');
