-- +goose Up
-- See store.DeadLetter.
create table dead_letters (
	position   integer not null primary key,
	digest     integer, -- null unless the letter is listed
	era        integer not null,
	original   integer not null,
	attempts   integer not null,
	sent_at    integer not null,
	dead_at    integer not null,
	stored_at  integer not null,
	size       integer not null,
	state      text not null,
	workspace  text not null,
	topic      text not null,
	source     text not null,
	sender     text not null,
	receiver   text not null,
	reason     text not null,
	failed_by  text not null,
	last_error text not null,
	message_id blob,
	envelope   blob
) strict;
create unique index dead_letters_by_id on dead_letters (message_id, digest);
create index dead_letters_by_workspace on dead_letters (workspace, position);
create index dead_letters_by_sender on dead_letters (sender) where sender <> '';
create index dead_letters_by_receiver on dead_letters (receiver) where receiver <> '';
create index dead_letters_removed on dead_letters (position) where state <> '';

-- See store.DeadLetterCount.
create table dead_letter_counts (
	workspace text not null,
	era       integer not null,
	letters   integer not null,
	bytes     integer not null,
	primary key (workspace, era)
) strict, without rowid;

-- See store.DeadLetterMark. It has at most one row.
create table dead_letter_mark (
	id             integer not null primary key,
	first_position integer not null,
	below          integer not null,
	shift          integer not null,
	checksum       integer not null,
	read_at        integer not null,
	complete       integer not null
) strict;

-- The statement that inserts dead letters counts them for the whole batch.
-- +goose StatementBegin
create trigger dead_letters_updated after update of state on dead_letters when old.state = '' begin
	update dead_letter_counts set letters = letters - 1, bytes = bytes - old.size where workspace = old.workspace and era = old.era;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger dead_letters_deleted after delete on dead_letters when old.state = '' begin
	update dead_letter_counts set letters = letters - 1, bytes = bytes - old.size where workspace = old.workspace and era = old.era;
end;
-- +goose StatementEnd

-- +goose Down
drop table dead_letters;
drop table dead_letter_counts;
drop table dead_letter_mark;
delete from counters where name = 'dead_letters';
