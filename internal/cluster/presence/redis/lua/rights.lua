-- Tries each command that the gateway's scripts use, on a scratch key, and
-- returns those that the user may not run. Other errors do not matter here.
local key = KEYS[1] .. 'probe'
local commands = {
  { 'TIME' }, { 'EXISTS', key }, { 'GET', key }, { 'SET', key, 0, 'PX', 1000 }, { 'INCR', key }, { 'PEXPIRE', key, 1000 },
  { 'HDEL', key, 0 }, { 'HEXISTS', key, 0 }, { 'HGET', key, 0 }, { 'HGETALL', key }, { 'HMGET', key, 0 }, { 'HSET', key, 0, 0 },
  { 'SADD', key, 0 }, { 'SMEMBERS', key }, { 'SRANDMEMBER', key }, { 'SREM', key, 0 },
  { 'ZADD', key, 0, 0 }, { 'ZRANGE', key, 0, 0 }, { 'ZRANGEBYLEX', key, '-', '+' }, { 'ZRANGEBYSCORE', key, 0, 0 },
  { 'ZREM', key, 0 }, { 'ZSCORE', key, 0 }, { 'PUBLISH', key, '' }, { 'DEL', key }, { 'UNLINK', key },
}
local denied = {}
for _, command in ipairs(commands) do
  local result = redis.pcall(unpack(command))
  local failure = type(result) == 'table' and result.err or ''
  if failure:find('executing the script') or failure:find('NOPERM') or failure:find('ACL') or failure:find('Unknown Redis command') then
    denied[#denied + 1] = command[1]
  end
end
return denied
