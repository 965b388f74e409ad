-- Sessions have begun under their leases.
-- ARGV from 5: pairs of session and epoch.
if not current() then
  return { 'INC' }
end
for i = 5, #ARGV, 2 do
  local rec = load(ARGV[i])
  if rec and not rec.active and rec.boot == boot and string.format('%.0f', rec.epoch) == ARGV[i + 1] then
    rec.active = true
    save(ARGV[i], rec)
    for _, name in ipairs(rec.names) do
      change(name, ARGV[i], rec)
    end
  end
end
publish()
return { 'OK' }
