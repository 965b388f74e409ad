-- +goose Up
-- The entries that identify the log to which stored positions belong; see store.Witness. The table
-- has no key, so that no transaction waits for another. The indexer removes a row within seconds.
create table witnesses (
	part     integer not null,
	reader   integer not null,
	position integer not null,
	checksum integer not null,
	base     integer not null
) strict;

create index witnesses_by_reader on witnesses (part, reader, position);
