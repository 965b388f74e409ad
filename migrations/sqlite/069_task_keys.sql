-- +goose Up
-- A row keeps the key of a task that tasks.completed_retention has deleted; see store.Task.OnlyKeyRemains.
create table task_keys (
	shared_key text primary key,
	task_id    text not null,
	workspace  text not null,
	ended_at   integer not null,
	spec       text not null
) strict, without rowid;
create index task_keys_by_end on task_keys (ended_at);
create index task_keys_by_workspace on task_keys (workspace);

-- +goose StatementBegin
create trigger task_key_checked before insert on tasks
when new.shared_key <> '' and exists (select 1 from task_keys where shared_key = new.shared_key) begin
	select raise(ignore);
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger task_keys_added after insert on task_keys begin
	insert into workspace_bytes values (new.workspace, 'tasks', 256)
	on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger task_keys_removed after delete on task_keys begin
	update workspace_bytes set bytes = bytes - 256 where workspace = old.workspace and kind = 'tasks';
end;
-- +goose StatementEnd

-- +goose Down
delete from task_keys;
drop trigger task_key_checked;
drop table task_keys;
