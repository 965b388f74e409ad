-- +goose Up
-- The bodies of callbacks and the messages of callers; see store.CallInput.
create table call_inputs (
	task_id   text collate "C" not null,
	list      text collate "C" not null,
	position  bigint not null,
	workspace text collate "C" not null,
	digest    bytea not null,
	sent_seq  bigint not null,
	read_seq  bigint not null,
	bytes     bigint not null, -- the size of the list up to this input
	size      bigint not null,
	data      bytea not null,
	primary key (task_id, list, position)
);

create trigger input_charged after insert or delete on call_inputs for each row execute function step_charged();

-- Its one row signs the URLs of callbacks. It is older than any call, so no failover can lose it.
create table callback_key (secret text collate "C" not null primary key);
insert into callback_key values (gen_random_uuid()::text || gen_random_uuid()::text);

-- A column with a constant default rewrites no row.
alter table tasks add column message_bytes bigint not null default 0;
alter table call_defaults add column reads_messages bigint not null default 0;
