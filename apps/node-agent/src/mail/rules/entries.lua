-- Reads the files in which the agent describes the service. They are read for each message, because a reload of rspamd
-- takes many seconds.
local ucl = require 'ucl'

local directory = rspamd_config:get_all_opt('directorate').directory
local parsed_by_path = {}
local entries = {}

local function read_text(kind, name)
  local file = name:match("^[%w_][%w_.@'-]*$") and io.open(directory .. '/' .. kind .. '/' .. name:lower())
  if not file then return nil end
  local text = file:read('*a')
  file:close()
  return text
end

local function read_json(kind, name)
  local text, path = read_text(kind, name), kind .. '/' .. name:lower()
  if not text then return nil end
  if (parsed_by_path[path] or {}).text ~= text then
    local parser = ucl.parser()
    assert(parser:parse_string(text))
    parsed_by_path[path] = { text = text, value = parser:get_object() }
  end
  return parsed_by_path[path].value
end

function entries.read_service() return assert(read_json('settings', 'service')) end

-- Returns the name of the site that has this mail domain.
function entries.read_owner(domain) return read_text('domains', domain) end

-- The host name of the service has such an entry, too.
function entries.read_domain(domain) return read_json('routing', domain) end

-- A site without a mail domain has no entry.
function entries.read_site(site) return read_json('sites', site) or {} end

-- Returns the site of a mailbox, the site's recipients per hour, and those of the mailbox.
function entries.read_login(login)
  local site, site_limit, own_limit = (read_text('logins', login) or ''):match('^(%S+) (%d+) (%d+)$')
  return site, tonumber(site_limit), tonumber(own_limit)
end

-- Finds an address in a table by the part before the @, in the order in which Postfix tries its keys.
function entries.find_by_user(by_user, user)
  user = user:lower()
  return by_user[user] or by_user[(user:gsub('%+.*', ''))] or by_user['*']
end

return entries
