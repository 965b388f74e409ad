-- +goose Up
-- The records of the calls' ordered journals. A row with a negative seq is a staged part of a write.
create table call_journal (
	task_id   text not null,
	seq       integer not null,
	workspace text not null,
	digest    blob not null,
	showing   text not null,
	write_id  text not null,
	steps     integer not null, -- the successful steps up to this record
	bytes     integer not null, -- the size of the records and the failed steps up to this record
	size      integer not null,
	data      blob not null,
	primary key (task_id, seq)
) strict;

-- +goose StatementBegin
create trigger journal_inserted after insert on call_journal begin
	insert into workspace_bytes values (new.workspace, 'task_events', new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger journal_deleted after delete on call_journal begin
	update workspace_bytes set bytes = bytes - old.size where workspace = old.workspace and kind = 'task_events';
end;
-- +goose StatementEnd

-- +goose Down
delete from call_journal;
drop table call_journal;
