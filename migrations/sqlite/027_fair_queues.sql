-- +goose Up
-- The column is described with store.Task. 30 is the normal priority.
alter table tasks add column precedence integer not null default 0;
update tasks set precedence = priority - 30 where owner <> '' and priority <> 30 and owner not like 'us::%';

-- The calls of a queue, by caller. The conditions name the other mode, so that no other index fits their queries.
drop index tasks_pool_calls;
create index tasks_pool_calls on tasks (workspace, implementation, precedence desc, root_caller, priority desc, tree_id, created_at, id)
	where state = 'queued' and due_at = 0 and owner <> '' and mode <> 'targeted';
drop index tasks_target_calls;
create index tasks_target_calls on tasks (target, precedence desc, root_caller, priority desc, tree_id, created_at, id)
	where state = 'queued' and due_at = 0 and owner <> '' and mode <> 'pool';

-- With the owner, a read of the other tasks of a queue skips its calls.
drop index tasks_pool_queue;
create index tasks_pool_queue on tasks (workspace, implementation, owner, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'pool';
drop index tasks_target_queue;
create index tasks_target_queue on tasks (target, owner, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'targeted';

-- A call that starts at once never enters this index.
create index tasks_idle_calls on tasks (workspace, root_caller)
	where ended_at = 0 and owner <> '' and state <> 'assigned' and state <> 'running';
