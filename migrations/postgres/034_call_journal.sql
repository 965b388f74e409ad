-- +goose Up
-- The records of the calls' ordered journals. A row with a negative seq is a staged part of a write.
create table call_journal (
	task_id   text collate "C" not null,
	seq       bigint not null,
	workspace text collate "C" not null,
	digest    bytea not null,
	showing   text collate "C" not null,
	write_id  text collate "C" not null,
	steps     bigint not null, -- the successful steps up to this record
	bytes     bigint not null, -- the size of the records and the failed steps up to this record
	size      bigint not null,
	data      bytea not null,
	primary key (task_id, seq)
);

create trigger journal_charged after insert or delete on call_journal for each row execute function step_charged();

-- +goose Down
delete from call_journal;
drop table call_journal;
