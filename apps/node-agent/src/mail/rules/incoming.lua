-- The rules for mail from other servers. They matter only if it is forwarded, because receivers then judge it by the
-- address and the domains of this cluster.
local entries = require 'directorate-entries'
local recipients = require 'directorate-recipients'
local signing = require 'directorate-signing'
local srs = require 'directorate-srs'

local incoming = {}

local function claims_domain(message, domain)
  for _, author in ipairs(message.authors) do
    if signing.are_aligned(author.domain, domain) then return true end
  end
  return false
end

function incoming.check(task, message)
  message.forwarding_domain = recipients.find_forwarding_domain(message.recipients)
  if not message.forwarding_domain then return end
  if not task:has_from('smtp') then return 'reject', 'The message cannot be forwarded. Its sender is malformed' end
  -- Receivers check SPF for the host name if there is no sender. The domain that passes SPF there should not be that of
  -- the From header, or a forged header would pass DMARC.
  local uses_host_name = not message.sender or claims_domain(message, message.forwarding_domain)
  message.spf_domain = uses_host_name and entries.read_service().hostName or message.forwarding_domain
  if message.sender then srs.rewrite_sender(task, message.sender, message.spf_domain) end
end

-- rspamd 3.4 hashes two or more earlier seals in the wrong order. The versions that do not also set this variable.
local function can_seal(task)
  return #(task:cache_get('arc-seals') or {}) < 2 or task:cache_get('arc-authres') ~= nil
end

-- Runs after the check of DMARC, and before rspamd adds its ARC seal.
function incoming.authenticate(task, message)
  local domain, author = message.forwarding_domain, message.authors[1]
  if not domain then return end
  local passed = (task:get_symbol('DMARC_POLICY_ALLOW') or {})[1]
  local has_one_author = #message.authors == 1 and task:get_header_count('From') == 1
  local is_signed = has_one_author and signing.has_valid_signature(task, author.domain)
  message.is_authentic = has_one_author and (is_signed or passed ~= nil)
  local policy = passed and (passed.options or {})[2]
  local keys = signing.list_keys(task, domain)
  -- A message that has passed DMARC only by SPF would fail it at the next server.
  if message.is_authentic and not is_signed and (policy == 'reject' or policy == 'quarantine') and keys[1] then
    signing.replace_from(task, author, 'forwarded@' .. domain)
    signing.sign(task, domain)
  end
  if can_seal(task) then task:cache_set('directorate-seal', signing.list_keys(task, domain)[1]) end
end

local function find_objection(task, message)
  if message.is_marked then return 'It looks like spam' end
  if message.is_authentic then return nil end
  local is_forged = task:has_symbol('DMARC_POLICY_REJECT') or task:has_symbol('DMARC_POLICY_QUARANTINE')
  -- Receivers could read a second From header that these checks have not seen.
  if is_forged or task:get_header_count('From') > 1 or claims_domain(message, message.spf_domain) then
    return 'Its From header passes neither SPF nor DKIM'
  end
end

function incoming.finish(task, message)
  local objection = message.forwarding_domain and find_objection(task, message) or nil
  return recipients.route(task, message.recipients, 'mail from other servers', objection)
end

return incoming
