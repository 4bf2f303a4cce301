-- rspamd prepares its parser when a worker gets its first message, which then takes twenty times as long as the others.
-- On a standby, that would happen in the middle of a failover.
local rspamd_task = require 'rspamd_task'

rspamd_config:add_on_load(function(config)
  local _, task = rspamd_task.load_from_string('Subject: Warm-up\r\n\r\nThis message is only parsed.\r\n', config)
  task:process_message()
  task:destroy()
end)
