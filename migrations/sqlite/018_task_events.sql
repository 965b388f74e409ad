-- +goose Up
-- Columns are described with store.Task and store.TaskEvent.
alter table tasks add column owner text not null default '';
alter table tasks add column turn integer not null default 0;
alter table task_counts add column event_bytes integer not null default 0;

create unique index tasks_call_key on tasks (owner, workspace, idempotency_key) where owner <> '' and idempotency_key <> '';
create index tasks_conversation on tasks (owner, workspace, context_id, created_at, id) where owner <> '' and context_id <> '';
create index tasks_pool_calls on tasks (workspace, implementation, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'pool' and owner <> '';
create index tasks_target_calls on tasks (target, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and mode = 'targeted' and owner <> '';

-- A writer inserts the successor of the last event that it knows, so the primary
-- key rejects a writer that has missed a transition.
create table task_events (
	task_id    text not null,
	seq        integer not null,
	attempt    integer not null,
	kind       text not null,
	name       text not null,
	media_type text not null,
	data       blob not null,
	at         integer not null,
	turn       integer not null,
	written    integer not null,
	bytes      integer not null,
	counted    integer not null,
	primary key (task_id, seq)
) strict;

-- Deleted tasks whose events are yet to be deleted, in batches.
create table task_event_trash (task_id text not null primary key) strict, without rowid;

insert into task_events
	select id, 1, attempt, 'status', case when paused_at > 0 then 'paused' when state in ('assigned', 'starting') then 'queued' else state end,
		'', cast(reason as blob), changed_at, 0, 0, 0, 0 from tasks;

-- +goose StatementBegin
create trigger tasks_event_first after insert on tasks begin
	insert into task_events values (new.id, 1, new.attempt, 'status',
		case when new.paused_at > 0 then 'paused' when new.state in ('assigned', 'starting') then 'queued' else new.state end,
		'', cast(new.reason as blob), new.changed_at, 0, 0, 64 + length(cast(new.reason as blob)), 0) on conflict do nothing;
end;
-- +goose StatementEnd

-- Adds the events of a transition, and charges the workspace once 1 KiB is uncounted.
-- +goose StatementBegin
create trigger tasks_event_next after update of state, attempt on tasks
when old.attempt <> new.attempt or old.state <> new.state
	and not (old.state in ('queued', 'assigned', 'starting') and new.state in ('queued', 'assigned', 'starting'))
begin
	insert into task_events
		select task_id, seq + 1, new.attempt, 'reset', '', '', x'', new.changed_at, turn, written, bytes + 64, counted
		from task_events where old.attempt <> new.attempt and task_id = new.id order by seq desc limit 1;
	update task_counts
		set event_bytes = event_bytes + (select bytes - counted from task_events where task_id = new.id order by seq desc limit 1)
		where workspace = new.workspace and shard = substr(new.id, -1)
			and (select bytes - counted from task_events where task_id = new.id order by seq desc limit 1) >= 1024;
	insert into task_events
		select task_id, seq + 1, new.attempt, 'status',
			case when new.paused_at > 0 then 'paused' when new.state in ('assigned', 'starting') then 'queued' else new.state end,
			'', cast(new.reason as blob), new.changed_at, turn, written, bytes + 64 + length(cast(new.reason as blob)),
			case when bytes - counted >= 1024 then bytes else counted end
		from task_events where task_id = new.id order by seq desc limit 1;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger tasks_event_discard after delete on tasks begin
	update task_counts
		set event_bytes = event_bytes - coalesce((select counted from task_events where task_id = old.id order by seq desc limit 1), 0)
		where workspace = old.workspace and shard = substr(old.id, -1);
	insert into task_event_trash values (old.id) on conflict do nothing;
end;
-- +goose StatementEnd
