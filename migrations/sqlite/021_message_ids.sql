-- +goose Up
-- The hashes of the message ids in each indexed part of the log. Null means that they are unknown.
create table message_ids (
	part           integer not null,
	last_position  integer not null,
	first_position integer not null,
	written_at     integer not null,
	hashes         blob,
	primary key (part, last_position)
) strict;

insert into message_ids select part, position, 0, 9223372036854775807, null from index_marks where position >= 0;
