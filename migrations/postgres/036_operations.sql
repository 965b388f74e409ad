-- +goose Up
-- The errors of handlers, which only operators read.
create table call_failures (
	task_id   text collate "C" not null,
	attempt   bigint not null,
	workspace text collate "C" not null,
	at        bigint not null,
	size      bigint not null,
	cause     text collate "C" not null,
	traceback text collate "C" not null,
	primary key (task_id, attempt)
);

create trigger failure_charged after insert or delete on call_failures for each row execute function step_charged();

-- The operators' pauses and limits.
create table agent_controls (
	workspace      text collate "C" not null,
	implementation text collate "C" not null,
	target         text collate "C" not null, -- '': the pool and all its agents
	paused         bigint not null,
	pause_reason   text collate "C" not null,
	running        bigint not null,
	per_caller     bigint not null,
	updated_by     text collate "C" not null,
	updated_at     bigint not null,
	primary key (workspace, implementation, target)
);

-- A column with a constant default rewrites no row.
alter table call_steps add column duration bigint not null default 0;
alter table call_steps add column tries bigint not null default 0;
