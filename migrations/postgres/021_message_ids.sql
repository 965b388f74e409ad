-- +goose Up
-- The hashes of the message ids in each indexed part of the log. Null means that they are unknown.
create table message_ids (
	part           bigint not null,
	last_position  bigint not null,
	first_position bigint not null,
	written_at     bigint not null,
	hashes         bytea,
	primary key (part, last_position)
);
-- Hashes do not compress.
alter table message_ids alter column hashes set storage external;

insert into message_ids select part, position, 0, 9223372036854775807, null from index_marks where position >= 0;
