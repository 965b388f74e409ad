-- +goose Up
-- Columns are described with store.File and store.FileRole.
create table files (
	id         text collate "C" not null primary key,
	workspace  text collate "C" not null,
	uploader   text collate "C" not null,
	name       text collate "C" not null,
	media_type text collate "C" not null,
	size       bigint not null,
	sha256     text collate "C" not null,
	secret     text collate "C" not null,
	state      text collate "C" not null,
	created_at bigint not null,
	due_at     bigint not null
);

create index files_due on files (due_at) where due_at > 0;
create index files_by_uploader on files (uploader, id);

create table file_links (
	task_id   text collate "C" not null,
	file_id   text collate "C" not null,
	role      text collate "C" not null,
	linked_at bigint not null,
	primary key (task_id, file_id, role)
);

create index file_links_by_file on file_links (file_id);

alter table call_steps add column files text collate "C" not null default '';

-- +goose StatementBegin
create function file_charged() returns trigger language plpgsql as $$
begin
	if tg_op = 'INSERT' then
		perform charge(new.workspace, 'files', 1024 + new.size);
	else
		perform charge(old.workspace, 'files', -(1024 + old.size));
		delete from file_links where file_id = old.id;
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- The files of a deleted call become due. Every writer locks a file before its links.
-- +goose StatementBegin
create function files_released() returns trigger language plpgsql as $$
declare
	calls text[] := array(select id from old_tasks where owner <> '');
	released text[] := array(select file_id from file_links where task_id = any(calls));
begin
	if cardinality(released) > 0 then
		perform from files where id = any(released) order by id for update;
		update files set due_at = 1 where id = any(released);
		delete from file_links where task_id = any(calls);
	end if;
	return null;
end $$;
-- +goose StatementEnd

create trigger file_charged after insert or delete on files for each row execute function file_charged();
create trigger files_released after delete on tasks referencing old table as old_tasks execute function files_released();
