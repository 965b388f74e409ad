-- +goose Up
-- The entries that identify the log to which stored positions belong; see store.Witness. The table
-- has no key, so that no transaction waits for another. The indexer removes a row within seconds.
create table witnesses (
	part     bigint not null,
	reader   bigint not null,
	position bigint not null,
	checksum bigint not null,
	base     bigint not null
);

alter table witnesses replica identity full;

create index witnesses_by_reader on witnesses (part, reader, position);
