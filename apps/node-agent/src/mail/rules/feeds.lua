-- Keeps rspamd from downloading the maps of rspamd.com, unless the admin has chosen its services. Which modules name
-- such maps depends on the version, and most of them fall back to a file of the package.
local settings = rspamd_config:get_all_opt('directorate')

local function replace_urls(value)
  if type(value) == 'string' then
    return (value:gsub('[%a+]+://[%w.-]+%.rspamd%.com/.*', settings.directory .. '/empty.map'))
  end
  if type(value) ~= 'table' then return value end
  local copy = {}
  for key, inner in pairs(value) do copy[key] = replace_urls(inner) end
  return copy
end

if not settings.uses_feeds then
  local methods = getmetatable(rspamd_config).__index
  local add_map = methods.add_map
  methods.add_map = function(config, map, ...) return add_map(config, replace_urls(map), ...) end
end
