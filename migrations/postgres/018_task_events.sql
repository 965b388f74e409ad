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

-- +goose StatementBegin
create function task_event_first() returns trigger language plpgsql as $$
begin
	insert into task_events values (new.id, 1, new.attempt, 'status', task_status(new.state, new.paused_at), '',
		convert_to(new.reason, 'UTF8'), new.changed_at, 0, 0, 64 + octet_length(new.reason), 0) on conflict do nothing;
	return null;
end $$;
-- +goose StatementEnd

-- Adds the events of a transition, and charges the workspace once 1 KiB is uncounted.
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
	loop -- until no concurrent append takes the seq
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = new.id order by seq desc limit 1;
		charge := case when head.bytes - head.counted >= 1024 then head.bytes - head.counted else 0 end;
		insert into task_events values (new.id, head.seq + 1, new.attempt, 'status', task_status(new.state, new.paused_at), '',
			convert_to(new.reason, 'UTF8'), new.changed_at,
			head.turn, head.written, head.bytes + 64 + octet_length(new.reason), head.counted + charge) on conflict do nothing;
		exit when found;
	end loop;
	if charge > 0 then
		update task_counts set event_bytes = event_bytes + charge where workspace = new.workspace and shard = right(new.id, 1);
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function task_event_discard() returns trigger language plpgsql as $$
declare
	charged bigint;
begin
	select counted into charged from task_events where task_id = old.id order by seq desc limit 1;
	if charged > 0 then
		update task_counts set event_bytes = event_bytes - charged where workspace = old.workspace and shard = right(old.id, 1);
	end if;
	insert into task_event_trash values (old.id) on conflict do nothing;
	return null;
end $$;
-- +goose StatementEnd

create trigger tasks_event_first after insert on tasks for each row execute function task_event_first();
create trigger tasks_event_next after update of state, attempt on tasks for each row
	when (old.attempt <> new.attempt or task_status(old.state, old.paused_at) <> task_status(new.state, new.paused_at))
	execute function task_event_next();
create trigger tasks_event_discard after delete on tasks for each row execute function task_event_discard();

-- +goose Down
drop trigger tasks_event_first on tasks;
drop trigger tasks_event_next on tasks;
drop trigger tasks_event_discard on tasks;
drop function task_event_first;
drop function task_event_next;
drop function task_event_discard;
drop function task_status;
drop table task_event_trash;
drop table task_events;
drop index tasks_call_key;
drop index tasks_conversation;
drop index tasks_pool_calls;
drop index tasks_target_calls;
alter table task_counts drop column event_bytes;
alter table tasks drop column turn;
alter table tasks drop column owner;
