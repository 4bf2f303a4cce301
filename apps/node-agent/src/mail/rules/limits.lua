-- Counts the recipients of the last hour, in files that all workers share. A charge has a `name` for messages, a
-- `count` and a `limit`.
local hash = require 'rspamd_cryptobox_hash'
local util = require 'rspamd_util'

local directory = rspamd_config:get_all_opt('directorate').counts
local limits = {}

local function path_of(charge) return directory .. '/' .. hash.create(charge.name):hex():sub(1, 32) end

-- Returns the counts by minute, and their sum.
local function read_counts(charge, now)
  local counts, sum, file = {}, 0, io.open(path_of(charge))
  if not file then return counts, sum end
  for minute, count in file:read('*a'):gmatch('(%d+) (%d+)\n') do
    if math.abs(now - minute) < 60 then counts[tonumber(minute)], sum = tonumber(count), sum + count end
  end
  file:close()
  return counts, sum
end

local function add_to_count(charge, change)
  local counts, path = read_counts(charge, charge.minute), path_of(charge)
  counts[charge.minute] = math.max(0, (counts[charge.minute] or 0) + change)
  local file = assert(io.open(path .. '.new', 'w'))
  for minute, count in pairs(counts) do file:write(minute, ' ', count, '\n') end
  assert(file:close())
  assert(os.rename(path .. '.new', path))
end

local function with_lock(charges, work)
  if not next(charges) then return nil end
  local lock = assert(util.lock_file(directory))
  local has_run, result = pcall(work)
  util.unlock_file(lock, true)
  if not has_run then error(result) end
  return result
end

local function describe(charge) return charge.name .. ' may send to ' .. charge.limit .. ' recipients per hour' end

-- Says why the charges would not fit even into an hour without other mail, or returns nil.
function limits.describe_excess(charges)
  for _, charge in pairs(charges) do
    if charge.count > charge.limit then return describe(charge) .. ', and this message has ' .. charge.count end
  end
end

-- Counts all charges, or none of them. In that case it returns the reason.
function limits.charge(charges)
  return with_lock(charges, function()
    local minute = math.floor(os.time() / 60)
    for _, charge in pairs(charges) do
      local _, sum = read_counts(charge, minute)
      if sum + charge.count > charge.limit then return describe(charge) .. '. Try again later' end
    end
    for _, charge in pairs(charges) do
      charge.minute = minute
      add_to_count(charge, charge.count)
    end
  end)
end

-- Takes back charges that were counted.
function limits.refund(charges)
  with_lock(charges, function()
    for _, charge in pairs(charges) do add_to_count(charge, -charge.count) end
  end)
end

return limits
