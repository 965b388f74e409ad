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
drop table task_keys;
drop function task_keys_charged;
