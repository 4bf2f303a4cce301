-- Prepares the body of a submitted message, so that its signature is valid when the message arrives.
local LINE_BYTES = 998
local bodies = {}

-- Postfix would fold a longer line after it has been signed. Returns nil if there is none.
local function fold_lines(body)
  local parts, copied, start = {}, 0, 1
  while start <= #body do
    local line_end = body:find('\n', start, true) or #body + 1
    local last = line_end - (body:byte(line_end - 1) == 13 and 2 or 1)
    local is_long = last - start >= LINE_BYTES
    while is_long and last - start >= LINE_BYTES - 2 do
      local cut = start + LINE_BYTES - 2
      -- Not within a UTF-8 character.
      for _ = 1, 3 do
        if body:find('^[\128-\191]', cut) then cut = cut - 1 end
      end
      table.insert(parts, body:sub(copied + 1, cut - 1))
      copied, start = cut - 1, cut
    end
    start = line_end + 1
  end
  table.insert(parts, body:sub(copied + 1))
  return parts[2] and table.concat(parts, '\r\n ')
end

function bodies.prepare(task, text)
  local _, header_end = text:find('\r\n\r\n', 1, true)
  if not header_end then return end
  if text:find('[^ \t\r\n]', header_end) then
    local folded = fold_lines(text:sub(header_end + 1))
    if folded then task:set_message(text:sub(1, header_end) .. folded) end
  elseif header_end < #text then
    -- For DKIM, a body of blank lines equals an empty one. rspamd before 3.13.2 hashes only the empty one correctly.
    task:set_message(text:sub(1, header_end))
    task:set_flag('message_rewrite', false)
  end
end

return bodies
