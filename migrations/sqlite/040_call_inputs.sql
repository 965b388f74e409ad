-- +goose Up
-- The bodies of callbacks and the messages of callers; see store.CallInput.
create table call_inputs (
	task_id   text not null,
	list      text not null,
	position  integer not null,
	workspace text not null,
	digest    blob not null,
	sent_seq  integer not null,
	read_seq  integer not null,
	bytes     integer not null, -- the size of the list up to this input
	size      integer not null,
	data      blob not null,
	primary key (task_id, list, position)
) strict;

-- +goose StatementBegin
create trigger input_inserted after insert on call_inputs begin
	insert into workspace_bytes values (new.workspace, 'task_events', new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger input_deleted after delete on call_inputs begin
	update workspace_bytes set bytes = bytes - old.size where workspace = old.workspace and kind = 'task_events';
end;
-- +goose StatementEnd

-- Its one row signs the URLs of callbacks. It is older than any call, so no failover can lose it.
create table callback_key (secret text not null primary key) strict;
insert into callback_key values (hex(randomblob(32)));

-- A column with a constant default rewrites no row.
alter table tasks add column message_bytes integer not null default 0;
alter table call_defaults add column reads_messages integer not null default 0;
