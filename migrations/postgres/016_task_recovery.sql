-- +goose Up
-- Columns are described with store.Task.
alter table tasks add column holder_instance text collate "C" not null default '';
alter table tasks add column operations text collate "C" not null default '';

-- Earlier gateways left tasks with neither a holder nor a deadline. The sweep
-- recovers every task whose holder_gateway names no live gateway.
update tasks set holder_gateway = 'unknown'
	where ended_at = 0 and state <> 'queued' and holder_gateway = '' and due_at = 0;
update tasks set holder_gateway = 'unknown'
	where ended_at = 0 and state not in ('queued', 'running') and holder_gateway = '' and disconnected_at = 0;

-- Each queue has an index in the order of assignment, so its length costs nothing.
drop index tasks_queued;
drop index tasks_of_target;
drop index tasks_held_at;
create index tasks_pool_queue on tasks (workspace, implementation, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'pool';
create index tasks_target_queue on tasks (target, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'targeted';
create index tasks_self_queue on tasks (priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'self';
create index tasks_launch_queue on tasks (priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and launch <> '';
create index tasks_queued_since on tasks (changed_at) where state = 'queued' and changed_at > 0;
create index tasks_assigned on tasks (assigned_to) where ended_at = 0 and state <> 'queued';
create index tasks_held_at on tasks (holder_gateway) where ended_at = 0 and holder_gateway <> '';
create index tasks_starts on tasks (target, created_at, id) where mode = 'start';

-- The number of tasks of a workspace that have not ended is the sum of its rows
-- here. The shard is the last character of the task id, so concurrent writers
-- rarely wait for one row.
create table task_counts (
	workspace text collate "C" not null,
	shard     text collate "C" not null,
	tasks     bigint not null,
	primary key (workspace, shard)
);

insert into task_counts (workspace, shard, tasks)
	select workspace, right(id, 1), count(*) from tasks where ended_at = 0 group by 1, 2;

-- +goose StatementBegin
create function task_count_up() returns trigger language plpgsql as $$
begin
	insert into task_counts (workspace, shard, tasks) values (new.workspace, right(new.id, 1), 1)
		on conflict (workspace, shard) do update set tasks = task_counts.tasks + 1;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function task_count_down() returns trigger language plpgsql as $$
begin
	update task_counts set tasks = tasks - 1 where workspace = old.workspace and shard = right(old.id, 1);
	return null;
end $$;
-- +goose StatementEnd

create trigger tasks_created after insert on tasks for each row
	when (new.ended_at = 0) execute function task_count_up();
create trigger tasks_reopened after update of ended_at on tasks for each row
	when (old.ended_at <> 0 and new.ended_at = 0) execute function task_count_up();
create trigger tasks_closed after update of ended_at on tasks for each row
	when (old.ended_at = 0 and new.ended_at <> 0) execute function task_count_down();
create trigger tasks_deleted after delete on tasks for each row
	when (old.ended_at = 0) execute function task_count_down();
