-- The rules for mail from a mailbox, and from the PHP of a site.
local spf = require 'rspamd_spf'
local entries = require 'directorate-entries'
local limits = require 'directorate-limits'
local recipients = require 'directorate-recipients'
local signing = require 'directorate-signing'
local srs = require 'directorate-srs'

local submitted = {}

-- A mailbox may use the same addresses in the From header as in the envelope.
local function may_send_as(login, author)
  for _, allowed in ipairs(entries.find_by_user(entries.read_domain(author.domain).senders, author.user) or {}) do
    if allowed == login then return true end
  end
  return false
end

local function check_authors(task, message)
  if task:get_header_count('From') > 1 then return 'The message has several From headers' end
  for _, author in ipairs(message.authors) do
    local owner = entries.read_owner(author.domain)
    if owner and owner ~= message.site then return 'The From header has a domain of another site' end
    if owner and message.mailbox and not may_send_as(message.mailbox, author) then
      return 'The From header must have the address of the mailbox, or of a forwarder that leads to it'
    end
  end
end

-- Finds the mail domain whose signature authenticates the author. PHP also sends from names such as www.DOMAIN.
local function find_signing_domain(message)
  local domain = #message.authors == 1 and message.authors[1].domain
  while domain do
    local owner = entries.read_owner(domain)
    if owner then return owner == message.site and domain or nil end
    domain = not message.mailbox and domain:match('^[^.]*%.(.+)$')
  end
end

-- The answers arrive before `finish` is called. A lookup that fails counts as a record that is missing.
local function look_up_records(task, message)
  local service = entries.read_service()
  for _, key in ipairs(signing.list_keys(task, service.hostName)) do
    task:get_resolver():resolve_txt({
      task = task,
      name = key.selector .. '._domainkey.' .. key.domain,
      callback = function(_, _, texts)
        if texts and table.concat(texts):find('p=%w') then message.is_host_key_published = true end
      end,
    })
  end
  local domain = message.sender and entries.read_domain(message.sender.domain)
  -- The address from which a relay sends is unknown, so the owner of the domain must have allowed it.
  message.is_sender_allowed = not message.sender or service.hasRelay
    or (domain and domain.acceptsMail and not domain.hasMoved)
  if message.is_sender_allowed then return end
  spf.resolve(task, function(record)
    if not record then return end
    local is_decided, policy = record:check_ip(service.publicAddress)
    message.is_sender_allowed = is_decided and policy == spf.policy.pass
  end)
end

function submitted.check(task, message)
  local charges = {}
  if message.login == entries.read_service().sitesLogin then
    -- The app server has put the site's name into the first header, and has applied its limit.
    message.site = ((task:get_header_full('X-Directorate-Site') or {})[1] or {}).value
  else
    local site, site_limit, own_limit = entries.read_login(message.login)
    message.site, message.mailbox = site, message.login
    charges = {
      { name = message.login, limit = own_limit, count = #message.recipients },
      { name = 'The site ' .. (site or ''), limit = site_limit, count = #message.recipients },
    }
  end
  if not message.site then return 'reject', 'This mailbox may not send' end
  local fault = check_authors(task, message) or limits.describe_excess(charges)
  if fault then return 'reject', fault end
  local reason = limits.charge(charges)
  if reason then return 'soft reject', reason end
  message.charges = charges
  if recipients.has_outside(message.recipients) then look_up_records(task, message) end
end

-- Authenticates a message whose author is in no mail domain of the site. Returns true if the cluster vouches for the
-- From header that it then has.
local function adopt_author(task, message, site, host_name)
  local author, sender = message.authors[1] or { name = '', addr = message.site, domain = '' }, message.sender
  if #message.authors == 1 and signing.has_valid_signature(task, author.domain) then return false end
  -- The app server allows only the site's own domains in the envelope.
  local is_own = not message.mailbox and sender and #message.authors == 1
    and signing.is_at_or_below(author.domain, sender.domain:lower())
  if is_own and message.is_sender_allowed then return true end
  local address = message.mailbox
    or (site.signingDomain and message.site .. '@' .. site.signingDomain)
    or (host_name and 'site-' .. message.site .. '@' .. host_name)
  if not address then return false end
  signing.replace_from(task, author, address)
  local domain = address:match('@(.*)')
  if domain ~= host_name then signing.sign(task, domain) end
  return true
end

function submitted.finish(task, message)
  local action, reason = recipients.route(task, message.recipients, 'mail from this cluster')
  if action then
    limits.refund(message.charges)
    return action, reason
  end
  local domain = find_signing_domain(message)
  if domain then signing.sign(task, domain) end
  if recipients.has_outside(message.recipients) then
    local site = entries.read_site(message.site)
    local host_name = message.is_host_key_published and entries.read_service().hostName
    local is_vouched_for = domain or adopt_author(task, message, site, host_name)
    -- Large receivers then accept the message even if the owner of the domain has published no records.
    if is_vouched_for and host_name then signing.sign(task, host_name) end
    local return_domain = site.returnDomain or host_name
    if return_domain and not message.is_sender_allowed then srs.rewrite_sender(task, message.sender, return_domain) end
  end
  -- The rules are made for strangers, and mark ordinary mail from PHP. Certain spam is still refused.
  if message.is_marked then return 'no action' end
end

return submitted
