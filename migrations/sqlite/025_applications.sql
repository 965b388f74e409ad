-- +goose Up
-- Columns are described with store.Task, store.TaskEvent and store.CallStep.
alter table tasks add column tree_id text not null default '';
alter table tasks add column link text not null default '';
alter table tasks add column root_caller text not null default '';
alter table tasks add column conversation_owner text not null default '';
alter table tasks add column resumable integer not null default 0;
alter table tasks add column needs_resumable integer not null default 0;
alter table tasks add column plain integer not null default 0;
alter table tasks add column steps integer not null default 0;
alter table tasks add column losses integer not null default 0;
alter table tasks add column repeated_bytes integer not null default 0;

update tasks set tree_id = id, root_caller = owner, conversation_owner = owner where owner <> '';

create index tasks_asking on tasks (owner, id) where owner <> '' and state = 'waiting_input' and paused_at = 0;

alter table task_events add column detail text not null default ''; -- JSON

create table call_steps (
	task_id    text not null,
	name       text not null,
	workspace  text not null,
	attempt    integer not null,
	failed     integer not null,
	media_type text not null,
	size       integer not null,
	data       blob not null,
	primary key (task_id, name)
) strict;

-- +goose StatementBegin
create trigger steps_inserted after insert on call_steps begin
	insert into workspace_bytes values (new.workspace, 'task_events', new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger steps_updated after update on call_steps begin
	update workspace_bytes set bytes = bytes + new.size - old.size where workspace = new.workspace and kind = 'task_events';
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger steps_deleted after delete on call_steps begin
	update workspace_bytes set bytes = bytes - old.size where workspace = old.workspace and kind = 'task_events';
end;
-- +goose StatementEnd
