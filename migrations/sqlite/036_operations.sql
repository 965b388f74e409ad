-- +goose Up
-- The errors of handlers, which only operators read.
create table call_failures (
	task_id   text not null,
	attempt   integer not null,
	workspace text not null,
	at        integer not null,
	size      integer not null,
	cause     text not null,
	traceback text not null,
	primary key (task_id, attempt)
) strict;

-- +goose StatementBegin
create trigger failure_inserted after insert on call_failures begin
	insert into workspace_bytes values (new.workspace, 'task_events', new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger failure_deleted after delete on call_failures begin
	update workspace_bytes set bytes = bytes - old.size where workspace = old.workspace and kind = 'task_events';
end;
-- +goose StatementEnd

-- The operators' pauses and limits.
create table agent_controls (
	workspace      text not null,
	implementation text not null,
	target         text not null, -- '': the pool and all its agents
	paused         integer not null,
	pause_reason   text not null,
	running        integer not null,
	per_caller     integer not null,
	updated_by     text not null,
	updated_at     integer not null,
	primary key (workspace, implementation, target)
) strict;

-- A column with a constant default rewrites no row.
alter table call_steps add column duration integer not null default 0;
alter table call_steps add column tries integer not null default 0;
