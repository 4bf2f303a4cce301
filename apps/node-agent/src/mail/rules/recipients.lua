-- Finds out where the recipients of a message lead, and keeps a message from being forwarded to other servers.
local entries = require 'directorate-entries'
local limits = require 'directorate-limits'
local srs = require 'directorate-srs'

local recipients = {}

-- `forwards` has the number of outside destinations for each domain whose forwarders are used.
-- `tag` is set if the mail must follow the MX records of a moved domain.
local function resolve(address, follows_mx)
  local domain, service = entries.read_domain(address.domain), entries.read_service()
  if not (domain and domain.acceptsMail) then return { is_outside = true, mailboxes = {}, forwards = {} } end
  if follows_mx and domain.hasMoved and address.user:lower() ~= service.testMailbox then
    return { is_outside = true, mailboxes = {}, forwards = {}, tag = '+' .. service.mxTag }
  end
  local route = entries.find_by_user(domain.routes, address.user) or {}
  return { mailboxes = route.mailboxes or {}, forwards = route.forwards or {} }
end

-- Returns nil if a recipient is a return address that is not valid. Mail from another server stays here even if its
-- domain has moved, because a spam filter or the former provider may have passed it on.
function recipients.read(task, is_from_cluster)
  local list = {}
  for _, given in ipairs(task:get_recipients('smtp') or {}) do
    local is_return = srs.is_own(given)
    local address = given
    if is_return then address = srs.reverse(given) end
    if not address then return nil end
    local recipient = resolve(address, is_from_cluster or is_return)
    recipient.given = srs.format_address(given.user, given.domain)
    recipient.domain = given.domain:lower()
    recipient.is_return = is_return
    if is_return or recipient.tag then
      recipient.replacement = srs.format_address(address.user .. (recipient.tag or ''), address.domain)
    end
    if is_return and recipient.is_outside then recipient.forwards = { { domain = recipient.domain, count = 1 } } end
    table.insert(list, recipient)
  end
  return list
end

-- Returns the domain in whose name the message is forwarded, or nil if it is not forwarded. That is a domain of a site
-- only if this site has chosen all destinations, because each of them gets what is signed with the domain's key.
function recipients.find_forwarding_domain(list)
  local domain, is_of_one_site = nil, true
  for _, recipient in ipairs(list) do
    if recipient.forwards[1] then domain = domain or recipient.domain end
    if recipient.is_return or entries.read_owner(recipient.domain) ~= entries.read_owner(list[1].domain) then
      is_of_one_site = false
    end
  end
  return domain and (is_of_one_site and domain or entries.read_service().hostName)
end

function recipients.has_outside(list)
  for _, recipient in ipairs(list) do
    if recipient.is_outside or recipient.forwards[1] then return true end
  end
  return false
end

-- Each `source` has counts of its own, so that a flood from outside does not stop the forwarding of a contact form.
local function list_charges(list, source)
  local charges = {}
  for _, recipient in ipairs(list) do
    for _, forward in ipairs(recipient.forwards) do
      local owner = entries.read_owner(forward.domain) or forward.domain
      local name = 'For ' .. (recipient.is_return and 'bounces' or source) .. ', the forwarders of ' .. owner
      local limit = (entries.read_domain(forward.domain) or {}).recipientsPerHour or 0
      charges[name] = charges[name] or { name = name, limit = limit, count = 0 }
      charges[name].count = charges[name].count + forward.count
    end
  end
  return charges
end

local function replace(task, list, is_held)
  local removed, added = {}, {}
  for _, recipient in ipairs(list) do
    local is_kept_here = is_held and recipient.forwards[1]
    if is_kept_here or recipient.replacement then
      table.insert(removed, recipient.given)
      for _, address in ipairs(is_kept_here and recipient.mailboxes or { recipient.replacement }) do
        table.insert(added, address)
      end
    end
  end
  if removed[1] then task:set_milter_reply({ del_rcpt = removed, add_rcpt = added }) end
end

-- Counts the forwards, and replaces return addresses and those of moved domains. With an `objection`, only mailboxes
-- get the message. If a recipient has no mailbox, the message is refused, so that its sender learns of the loss.
function recipients.route(task, list, source, objection)
  local charges = source and list_charges(list, source) or {}
  objection = objection or limits.describe_excess(charges)
  if objection then
    for _, recipient in ipairs(list) do
      if recipient.forwards[1] and not recipient.mailboxes[1] then
        return 'reject', 'The message cannot be forwarded. ' .. objection
      end
    end
  else
    local reason = limits.charge(charges)
    if reason then return 'soft reject', reason end
  end
  replace(task, list, objection ~= nil)
end

return recipients
