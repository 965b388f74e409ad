-- +goose Up
-- From this version on, task_events can have rows of the kind 'pack'; package tables describes them.

-- A completed call is in neither of the first two indexes. The conditions on times keep other queries off these.
create index tasks_by_state on tasks (state, created_at) where state <> 'completed' and created_at >= 0;
create index tasks_by_target on tasks (nullif(target, assigned_to), created_at) where nullif(target, assigned_to) <> '';
create index tasks_by_owner on tasks (owner, workspace, implementation, target, changed_at) where owner <> '' and changed_at >= 0;
create index tasks_by_caller on tasks (root_caller, created_at) where owner <> '' and created_at >= 0;

drop view workspace_usage;
create view workspace_usage (workspace, kind, bytes) as
	select workspace, 'tasks', task_bytes from task_counts
	union all select workspace, 'task_events', event_bytes from task_counts
	-- A transition charges the events before it. The concatenation keeps the planner off the index of workspaces.
	union all select workspace || '', 'task_events', (select bytes - counted from task_events where task_id = t.id order by seq desc limit 1)
		from tasks t where state <> 'completed' and created_at >= 0 and state = 'running'
	union all select substr(account, 11), 'keys', bytes from kv_accounts where account >= 'workspace ' and account < 'workspace!'
	union all select workspace, kind, bytes from workspace_bytes;

-- +goose Down
drop view workspace_usage;
create view workspace_usage (workspace, kind, bytes) as
	select workspace, 'tasks', task_bytes from task_counts
	union all select workspace, 'task_events', event_bytes from task_counts
	-- A transition charges the events before it. The concatenation keeps the planner off the index of workspaces.
	union all select workspace || '', 'task_events', (select bytes - counted from task_events where task_id = t.id order by seq desc limit 1)
		from tasks t where ended_at = 0 and state <> 'queued' and state = 'running'
	union all select substr(account, 11), 'keys', bytes from kv_accounts where account >= 'workspace ' and account < 'workspace!'
	union all select workspace, kind, bytes from workspace_bytes;

drop index tasks_by_state;
drop index tasks_by_target;
drop index tasks_by_owner;
drop index tasks_by_caller;

-- Each piece of a pack becomes a row again, with the time of the last one.
with recursive pieces (id, pack, n, i, low, high) as (
	select task_id, seq, (get_byte(data, 0) * 256 + get_byte(data, 0 + 1)), 1, 0, (get_byte(data, 2) * 256 + get_byte(data, 2 + 1)) from task_events where kind = 'pack'
	union all
	select id, pack, n, i + 1, high, (get_byte(data, 2 + 4 * i) * 256 + get_byte(data, 2 + 4 * i + 1)) from pieces join task_events on task_id = id and seq = pack where i < n)
insert into task_events
	select task_id, seq - n + i, attempt, 'text', name, media_type, substr(data, 3 + 4 * n + low, high - low), at, turn, written - n + i,
		bytes - (octet_length(data) - 2 - 4 * n - high) - (n - i) * (64 + octet_length(name) + octet_length(media_type)), counted, detail
	from pieces join task_events on task_id = id and seq = pack where true
	on conflict (task_id, seq) do update set kind = excluded.kind, data = excluded.data;
