-- +goose Up
-- Columns are described with store.Task and store.TaskEvent.
alter table tasks add column owner text collate "C" not null default '';
alter table tasks add column turn bigint not null default 0;
alter table task_counts add column event_bytes bigint not null default 0;

create unique index tasks_call_key on tasks (owner, workspace, idempotency_key) where owner <> '' and idempotency_key <> '';
create index tasks_conversation on tasks (owner, workspace, context_id, created_at, id) where owner <> '' and context_id <> '';
create index tasks_pool_calls on tasks (workspace, implementation, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'pool' and owner <> '';
create index tasks_target_calls on tasks (target, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'targeted' and owner <> '';

-- A writer inserts the successor of the last event that it knows, so the primary
-- key rejects a writer that has missed a transition.
create table task_events (
	task_id    text collate "C" not null,
	seq        bigint not null,
	attempt    bigint not null,
	kind       text collate "C" not null,
	name       text collate "C" not null,
	media_type text collate "C" not null,
	data       bytea not null,
	at         bigint not null,
	turn       bigint not null,
	written    bigint not null,
	bytes      bigint not null,
	counted    bigint not null,
	primary key (task_id, seq)
);

-- Deleted tasks whose events are yet to be deleted, in batches.
create table task_event_trash (task_id text collate "C" not null primary key);

create function task_status(state text, paused_at bigint) returns text language sql immutable as
	'select case when paused_at > 0 then ''paused'' when state in (''assigned'', ''starting'') then ''queued'' else state end';

insert into task_events
	select id, 1, attempt, 'status', task_status(state, paused_at), '', convert_to(reason, 'UTF8'), changed_at, 0, 0, 0, 0 from tasks;

-- Adds to a workspace's counts. It takes any row that is not locked, or makes one,
-- so transactions that write many tasks cannot deadlock here. Only the sums have a meaning.
-- +goose StatementBegin
create function task_count(space text, more_tasks bigint, more_bytes bigint) returns void language plpgsql as $$
begin
	update task_counts set tasks = tasks + more_tasks, event_bytes = event_bytes + more_bytes where workspace = space
		and shard = (select shard from task_counts where workspace = space limit 1 for update skip locked);
	if not found then
		insert into task_counts values (space, 'x' || pg_current_xact_id(), more_tasks, more_bytes);
	end if;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function tasks_inserted() returns trigger language plpgsql as $$
begin
	insert into task_events select id, 1, attempt, 'status', task_status(state, paused_at), '',
		convert_to(reason, 'UTF8'), changed_at, 0, 0, 64 + octet_length(reason), 0 from new_tasks on conflict do nothing;
	perform task_count(workspace, count(*), 0) from new_tasks where ended_at = 0 group by workspace;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function tasks_updated() returns trigger language plpgsql as $$
begin
	perform task_count(workspace, sum(n), 0) from (
		select workspace, 1 as n from new_tasks where ended_at = 0 union all select workspace, -1 from old_tasks where ended_at = 0
	) as changes group by workspace having sum(n) <> 0;
	return null;
end $$;
-- +goose StatementEnd

-- Adds the events of a transition, and charges the workspace once 1 KiB is uncounted.
-- Each loop ends when no concurrent append takes the seq.
-- +goose StatementBegin
create function task_event_next() returns trigger language plpgsql as $$
declare
	head record;
	charge bigint;
begin
	while old.attempt <> new.attempt loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = new.id order by seq desc limit 1;
		insert into task_events values (new.id, head.seq + 1, new.attempt, 'reset', '', '', '', new.changed_at,
			head.turn, head.written, head.bytes + 64, head.counted) on conflict do nothing;
		exit when found;
	end loop;
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = new.id order by seq desc limit 1;
		charge := case when head.bytes - head.counted >= 1024 then head.bytes - head.counted else 0 end;
		insert into task_events values (new.id, head.seq + 1, new.attempt, 'status', task_status(new.state, new.paused_at), '',
			convert_to(new.reason, 'UTF8'), new.changed_at,
			head.turn, head.written, head.bytes + 64 + octet_length(new.reason), head.counted + charge) on conflict do nothing;
		exit when found;
	end loop;
	if charge > 0 then
		perform task_count(new.workspace, 0, charge);
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function tasks_removed() returns trigger language plpgsql as $$
begin
	perform task_count(workspace, count(*) filter (where ended_at = 0) * -1,
		coalesce(-sum((select counted from task_events where task_id = t.id order by seq desc limit 1)), 0)::bigint)
		from old_tasks t group by workspace;
	insert into task_event_trash select id from old_tasks on conflict do nothing;
	return null;
end $$;
-- +goose StatementEnd

drop trigger tasks_created on tasks;
drop trigger tasks_reopened on tasks;
drop trigger tasks_closed on tasks;
drop trigger tasks_deleted on tasks;
create trigger tasks_inserted after insert on tasks referencing new table as new_tasks execute function tasks_inserted();
create trigger tasks_updated after update on tasks referencing old table as old_tasks new table as new_tasks execute function tasks_updated();
create trigger tasks_removed after delete on tasks referencing old table as old_tasks execute function tasks_removed();
create trigger tasks_event_next after update of state, attempt on tasks for each row
	when (old.attempt <> new.attempt or task_status(old.state, old.paused_at) <> task_status(new.state, new.paused_at))
	execute function task_event_next();
