-- +goose Up
-- A row keeps the key of a task that tasks.completed_retention has deleted; see store.Task.OnlyKeyRemains.
create table task_keys (
	shared_key text collate "C" primary key,
	task_id    text collate "C" not null,
	workspace  text collate "C" not null,
	ended_at   bigint not null,
	spec       text not null
);
create index task_keys_by_end on task_keys (ended_at);
create index task_keys_by_workspace on task_keys (workspace);

-- The function also looks for a task with the key, which a concurrent expiry may move to task_keys. The unique index
-- would wait for that expiry, and then admit the new task.
-- +goose StatementBegin
create function task_key_checked() returns trigger language plpgsql set enable_seqscan = off as $$
begin
	if exists (select from task_keys where shared_key = new.shared_key)
		or exists (select from tasks where shared_key = new.shared_key and shared_key <> '') then
		return null;
	end if;
	return new;
end $$;
-- +goose StatementEnd

create trigger task_key_checked before insert on tasks for each row when (new.shared_key <> '') execute function task_key_checked();

-- +goose StatementBegin
create function task_keys_charged() returns trigger language plpgsql as $$
begin
	perform charge(workspace, 'tasks', count(*) * tg_argv[0]::bigint) from changed_keys group by workspace;
	return null;
end $$;
-- +goose StatementEnd

create trigger task_keys_added after insert on task_keys referencing new table as changed_keys execute function task_keys_charged('256');
create trigger task_keys_removed after delete on task_keys referencing old table as changed_keys execute function task_keys_charged('-256');

-- +goose Down
delete from task_keys;
drop trigger task_key_checked on tasks;
drop table task_keys;
drop function task_key_checked, task_keys_charged;
