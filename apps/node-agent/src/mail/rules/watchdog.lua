-- Ends a worker that one message keeps busy. rspamd starts another, and Postfix asks the senders to try again.
-- rspamd's timeouts need the event loop, and its heartbeats would also end the helper that compiles the rules.
local has_ffi, ffi = pcall(require, 'ffi')

local CPU_SECONDS = 20
local ITIMER_VIRTUAL = 1
local watchdog = {}

if has_ffi then ffi.cdef('int setitimer(int which, const long *value, long *former);') end

-- The timer counts CPU time, so a busy node does not trigger it. Its signal ends the process.
function watchdog.restart()
  if has_ffi then ffi.C.setitimer(ITIMER_VIRTUAL, ffi.new('long[4]', 0, 0, CPU_SECONDS, 0), nil) end
  watchdog.is_running = true
end

rspamd_config:add_on_load(function(config, event_loop)
  config:add_periodic(event_loop, 1, function()
    if watchdog.is_running then watchdog.restart() end
    return true
  end)
end)

return watchdog
