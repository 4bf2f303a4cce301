-- Adds the cluster's rules to those of rspamd. Each kind of message has functions for some of the three steps below,
-- which may return an action and a reason.
--
-- directorate-agent writes a copy of these files to the node, and overwrites changes to those copies.
package.path = package.path .. ';' .. rspamd_config:get_all_opt('directorate').directory .. '/?.lua'

local logger = require 'rspamd_logger'
local bodies = require 'directorate-bodies'
local entries = require 'directorate-entries'
local incoming = require 'directorate-incoming'
local nesting = require 'directorate-nesting'
local recipients = require 'directorate-recipients'
local signing = require 'directorate-signing'
local submitted = require 'directorate-submitted'
local watchdog = require 'directorate-watchdog'
require 'directorate-feeds'
require 'directorate-warm-up'

local MARKING_ACTIONS = { ['add header'] = true, ['rewrite subject'] = true }
local REFUSING_ACTIONS = { reject = true, ['soft reject'] = true }
-- Above the rule of rspamd that removes dots and tags from addresses.
local FIRST_PRIORITY = 20
local TOO_NESTED = 'directorate-is-too-nested'

-- What Postfix itself sends. It must never be refused, so it is neither scanned nor counted.
local bounce = {
  check = function(task, message)
    signing.sign(task, entries.read_service().hostName)
    recipients.route(task, message.recipients)
    return 'no action'
  end,
}

local function is_bounce(task)
  return tostring(task:get_request_header('MTA-Name')) == entries.read_service().bounceDaemonName
end

-- Runs before rspamd parses the message. A refusal does not stop the parser, so the parser gets another message.
local function screen(task)
  watchdog.restart()
  if is_bounce(task) then return end
  local text = tostring(task:get_content())
  if nesting.is_excessive(text) then
    -- The parser empties the cache of the task.
    task:get_mempool():set_variable(TOO_NESTED, 'yes')
    task:set_message('Subject: refused\r\n\r\n')
    task:set_flag('message_rewrite', false)
  elseif task:get_user() then
    bodies.prepare(task, text)
  end
end

local function read_message(task)
  local login, sender = task:get_user(), (task:get_from('smtp') or {})[1]
  local authors = task:get_from('mime') or {}
  for _, author in ipairs(authors) do author.domain = author.domain:lower():gsub('%.$', '') end
  local rules = is_bounce(task) and bounce or login and submitted or incoming
  return {
    rules = rules,
    login = login and login:lower(),
    sender = sender and sender.addr ~= '' and sender or nil,
    authors = authors,
    recipients = recipients.read(task, rules ~= incoming),
  }
end

local function check(task)
  if task:get_mempool():has_variable(TOO_NESTED) then
    return 'reject', 'The message has too many nested messages'
  end
  local message = read_message(task)
  if not message.recipients then return 'reject', 'The return address is not valid, or has expired' end
  local action, reason = message.rules.check(task, message)
  if not action then task:cache_set('directorate-message', message) end
  return action, reason
end

local function authenticate(task)
  local message = task:cache_get('directorate-message')
  if message and message.rules.authenticate then message.rules.authenticate(task, message) end
end

local function finish(task)
  local message, action = task:cache_get('directorate-message'), task:get_metric_action()
  if not message or REFUSING_ACTIONS[action] then return end
  message.is_marked = MARKING_ACTIONS[action]
  return message.rules.finish(task, message)
end

local function register(symbol, step)
  symbol.flags = 'empty,explicit_disable,ignore_passthrough'
  symbol.callback = function(task)
    local has_run, action, reason = pcall(step, task)
    if not has_run then
      logger.errx(task, '%s has failed: %s', symbol.name, action)
      action, reason = 'soft reject', 'The message could not be checked'
    end
    if action then task:set_pre_result(action, reason, 'directorate') end
  end
  rspamd_config:register_symbol(symbol)
end

register({ name = 'DIRECTORATE_SCREEN', type = 'connfilter' }, screen)
register({ name = 'DIRECTORATE_CHECK', type = 'prefilter', priority = FIRST_PRIORITY }, check)
register({ name = 'DIRECTORATE_AUTHENTICATE', type = 'callback' }, authenticate)
register({ name = 'DIRECTORATE_FINISH', type = 'postfilter' }, finish)
rspamd_config:register_dependency('DIRECTORATE_AUTHENTICATE', 'DMARC_CHECK')
rspamd_config:register_dependency('DIRECTORATE_AUTHENTICATE', 'ARC_CHECK')
rspamd_config:register_dependency('ARC_SIGNED', 'DIRECTORATE_AUTHENTICATE')
