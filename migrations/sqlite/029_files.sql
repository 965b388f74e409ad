-- +goose Up
-- Columns are described with store.File and store.FileRole.
create table files (
	id         text not null primary key,
	workspace  text not null,
	uploader   text not null,
	name       text not null,
	media_type text not null,
	size       integer not null,
	sha256     text not null,
	secret     text not null,
	state      text not null,
	created_at integer not null,
	due_at     integer not null
) strict;

create index files_due on files (due_at) where due_at > 0;
create index files_by_uploader on files (uploader, id);

create table file_links (
	task_id   text not null,
	file_id   text not null,
	role      text not null,
	linked_at integer not null,
	primary key (task_id, file_id, role)
) strict;

create index file_links_by_file on file_links (file_id);

alter table call_steps add column files text not null default '';

-- +goose StatementBegin
create trigger file_inserted after insert on files begin
	insert into workspace_bytes values (new.workspace, 'files', 1024 + new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger file_deleted after delete on files begin
	update workspace_bytes set bytes = bytes - 1024 - old.size where workspace = old.workspace and kind = 'files';
	delete from file_links where file_id = old.id;
end;
-- +goose StatementEnd

-- The files of a deleted call become due.
-- +goose StatementBegin
create trigger files_released after delete on tasks when exists (select 1 from file_links where task_id = old.id) begin
	update files set due_at = 1 where id in (select file_id from file_links where task_id = old.id);
	delete from file_links where task_id = old.id;
end;
-- +goose StatementEnd
