-- Signs messages, and replaces a From header that receivers could not authenticate.
local lua_mime = require 'lua_mime'
local util = require 'rspamd_util'
local entries = require 'directorate-entries'

-- rspamd would sign an added Reply-To header as absent, so this list is its default without that header.
local HEADERS_AFTER_REPLACING = '(o)from:(x)sender:(o)subject:(x)date:(x)message-id:(o)to:(o)cc:(x)mime-version:'
  .. '(x)content-type:(x)content-transfer-encoding:(x)in-reply-to:(x)references:list-id:list-unsubscribe:'
  .. 'list-unsubscribe-post'
local NAME_MAX_CHARACTERS = 60
-- In base64, these fit into the 75 characters of an encoded word (RFC 2047).
local WORD_MAX_BYTES = 45
local signing = {}

-- rspamd before 4.1.0 loses the order in which its ARC module adds the three headers, and Microsoft 365 accepts a seal
-- only in that order. Separate changes keep theirs.
local modify_headers = lua_mime.modify_headers
lua_mime.modify_headers = function(task, changes, ...)
  if not changes.order or changes.remove then return modify_headers(task, changes, ...) end
  for _, name in ipairs(changes.order) do modify_headers(task, { add = { [name] = changes.add[name] } }, ...) end
end

function signing.is_at_or_below(domain, parent) return ('.' .. domain):sub(-#parent - 1) == '.' .. parent end

-- Whether DMARC accepts a result for one domain as proof of the other.
function signing.are_aligned(one, other)
  one, other = one:lower(), other:lower()
  return util.get_tld(one) == util.get_tld(other)
    or signing.is_at_or_below(one, other)
    or signing.is_at_or_below(other, one)
end

function signing.has_valid_signature(task, from_domain)
  for _, signature in ipairs(task:get_dkim_results() or {}) do
    if signature.result == 'allow' and signing.are_aligned(signature.domain or '', from_domain) then return true end
  end
  return false
end

-- Lists the arguments of rspamd's signer. A domain has two keys while its key is being replaced.
function signing.list_keys(task, domain)
  local keys = {}
  local headers = task:cache_get('directorate-replaced-from') and HEADERS_AFTER_REPLACING or nil
  for _, key in ipairs(entries.read_domain(domain).keys) do
    table.insert(keys, { domain = domain, selector = key.selector, key = key.path, headers = headers })
  end
  return keys
end

function signing.sign(task, domain)
  for _, key in ipairs(signing.list_keys(task, domain)) do
    assert(rspamd_plugins.dkim.sign(task, key), 'cannot sign for ' .. domain)
  end
end

local function format_name(name)
  local characters = {}
  for character in name:gsub('%c', ' '):gmatch('[^\128-\191][\128-\191]?[\128-\191]?[\128-\191]?') do
    if #characters < NAME_MAX_CHARACTERS then table.insert(characters, character) end
  end
  name = table.concat(characters)
  if not name:find('[\128-\255]') then return '"' .. name:gsub('["\\]', '\\%0') .. '"' end
  local words = { '' }
  for _, character in ipairs(characters) do
    if #words[#words] + #character > WORD_MAX_BYTES then table.insert(words, '') end
    words[#words] = words[#words] .. character
  end
  for index, word in ipairs(words) do words[index] = '=?UTF-8?B?' .. tostring(util.encode_base64(word, 0)) .. '?=' end
  return table.concat(words, ' ')
end

-- Keeps the author's name, and lets replies go to the author.
function signing.replace_from(task, author, address)
  local name = author.name ~= '' and author.name or (author.addr:gsub('@', ' at '))
  local original = ((task:get_header_full('From') or {})[1] or {}).value
  local added = { From = format_name(name) .. ' <' .. address .. '>', ['X-Original-From'] = original }
  -- Postfix has appended its host name if the author had no domain.
  local is_reachable = author.domain ~= '' and author.domain ~= entries.read_service().hostName
  if is_reachable and not task:has_header('Reply-To') then added['Reply-To'] = original end
  lua_mime.modify_headers(task, { remove = { From = 0 }, add = added })
  task:cache_set('directorate-replaced-from', true)
end

return signing
