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
