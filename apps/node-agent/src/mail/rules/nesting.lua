-- Finds messages that would keep rspamd's parser busy. Before version 4.1.2, it follows attached messages to any depth,
-- and reads the rest of the text again at each level. It does limit the depth of multipart parts.
local util = require 'rspamd_util'

-- This limit holds whatever the parser takes for the end of a header.
local ATTACHED_MAX = 2000
-- An attached message that consists of nothing but another one.
local WRAPPERS_MAX = 20
local ENCODINGS_MAX = 4
local HEADER_BYTES = 1000
local nesting = {}

-- Lists where the fields end that announce an attached message. `text` is in lower case.
local function list_announcements(text)
  local ends, position = {}, 1
  while #ends <= ATTACHED_MAX do
    local _, name_end = text:find('content-type', position, true)
    if not name_end then break end
    position = text:find('\n[^ \t]', name_end) or #text
    if text:sub(name_end, position):find('message%s*[/(]') then table.insert(ends, position) end
  end
  return ends
end

local function find_body(text, position) return select(2, text:find('\n\r?\n', position)) or #text end

local function choose_decoder(text, field_end, body)
  if text:sub(body + 1, body + 20):find('^%s*[%w+/]+%s*[%w+/]*$') then return util.decode_base64 end
  local header = text:sub(math.max(1, field_end - HEADER_BYTES), body):gsub('^.*\n%-%-', '')
  if header:find('base64', 1, true) then return util.decode_base64 end
  return header:find('quoted-printable', 1, true) and util.decode_qp
end

local function exceeds_limits(original, counts, encoding_count)
  local text = original:lower()
  local ends = list_announcements(text)
  counts.attached = counts.attached + #ends
  if counts.attached > ATTACHED_MAX or (ends[1] and encoding_count > ENCODINGS_MAX) then return true end
  local body, decoded_end = 0, 0
  for index, field_end in ipairs(ends) do
    if field_end >= body then
      body = find_body(text, field_end)
      local decode = body > decoded_end and choose_decoder(text, field_end, body)
      if decode then
        decoded_end = text:find('\n--', body, true) or #text
        local decoded = tostring(decode(original:sub(body + 1, decoded_end)) or '')
        if exceeds_limits(decoded, counts, encoding_count + 1) then return true end
      end
      if (ends[index + 1] or math.huge) <= find_body(text, body) then counts.wrappers = counts.wrappers + 1 end
      if counts.wrappers > WRAPPERS_MAX then return true end
    end
  end
  return false
end

function nesting.is_excessive(text) return exceeds_limits(text, { attached = 0, wrappers = 0 }, 0) end

return nesting
