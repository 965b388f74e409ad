-- +goose Up
-- See store.DeadLetter. Each change of these three tables first locks the counter dead_letters.
create table dead_letters (
	position   bigint not null primary key,
	digest     bigint, -- null unless the letter is listed
	era        bigint not null,
	original   bigint not null,
	attempts   bigint not null,
	sent_at    bigint not null,
	dead_at    bigint not null,
	stored_at  bigint not null,
	size       bigint not null,
	state      text collate "C" not null,
	workspace  text collate "C" not null,
	topic      text collate "C" not null,
	source     text collate "C" not null,
	sender     text collate "C" not null,
	receiver   text collate "C" not null,
	reason     text collate "C" not null,
	failed_by  text collate "C" not null,
	last_error text collate "C" not null,
	message_id bytea,
	envelope   bytea
);
create unique index dead_letters_by_id on dead_letters (message_id, digest);
create index dead_letters_by_workspace on dead_letters (workspace, position);
create index dead_letters_by_sender on dead_letters (sender) where sender <> '';
create index dead_letters_by_receiver on dead_letters (receiver) where receiver <> '';
create index dead_letters_removed on dead_letters (position) where state <> '';

-- See store.DeadLetterCount. The view workspace_usage omits these bytes, because release 1.0.0 counts those of the stream.
create table dead_letter_counts (
	workspace text collate "C" not null,
	era       bigint not null,
	letters   bigint not null,
	bytes     bigint not null,
	primary key (workspace, era)
);

-- See store.DeadLetterMark. It has at most one row.
create table dead_letter_mark (
	id             bigint not null primary key,
	first_position bigint not null,
	below          bigint not null,
	shift          bigint not null,
	checksum       bigint not null,
	read_at        bigint not null,
	complete       bigint not null
);

-- The statement that inserts dead letters counts them for the whole batch.
-- +goose StatementBegin
create function dead_letter_removed() returns trigger language plpgsql as $$
begin
	update dead_letter_counts set letters = letters - 1, bytes = bytes - old.size where workspace = old.workspace and era = old.era;
	return null;
end $$;
-- +goose StatementEnd

create trigger dead_letters_removed after update of state or delete on dead_letters for each row
	when (old.state = '') execute function dead_letter_removed();

-- Release 1.0.0 erases a user without knowing the table. The limit keeps the revocation quick, and
-- store.DeadLetters.EraseDeadLetters erases the rest.
-- +goose StatementBegin
create function dead_letters_erased() returns trigger language plpgsql as $$
begin
	insert into counters (name, value) values ('dead_letters', 0) on conflict (name) do update set value = counters.value;
	update dead_letters set state = 'erased', size = 0, digest = null, envelope = null, last_error = '',
		message_id = null, topic = '', source = '', sender = '', receiver = '', failed_by = ''
		where position in (select position from dead_letters
			where (sender = new.id and sender <> '' or receiver = new.id and receiver <> '') and sent_at <= new.issued_before limit 1000);
	return null;
end $$;
-- +goose StatementEnd

create trigger dead_letters_erased after insert or update on revocations for each row
	when (new.what = 'erased') execute function dead_letters_erased();

-- +goose Down
drop trigger dead_letters_erased on revocations;
drop table dead_letters, dead_letter_counts, dead_letter_mark;
drop function dead_letters_erased, dead_letter_removed;
delete from counters where name = 'dead_letters';
