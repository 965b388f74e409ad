-- +goose Up
-- See store.Segment.Sizes and store.IndexMark.Grown.
alter table segments add column sizes bytea;
alter table index_marks add column grown bigint not null default 0;

-- See store.Listings.
create table listings (
	address        text collate "C" not null,
	last_position  bigint not null,
	first_position bigint not null,
	part           bigint not null,
	written_at     bigint not null,
	data           bytea,
	sizes          bytea,
	primary key (address, last_position)
);
create index listings_by_position on listings (part, first_position, address);

-- See store.Forwarder.
create table forwarders (
	address      text collate "C" not null primary key,
	part         bigint not null,
	identity     text collate "C" not null,
	position_key text collate "C" not null,
	definition   text collate "C" not null,
	seen_at      bigint not null
);

-- See store.Copy.
create table message_copies (
	part       bigint not null,
	position   bigint not null,
	id_hash    bigint not null,
	sent_at    bigint not null,
	expires_at bigint not null,
	bytes      bigint not null,
	address    text collate "C" not null,
	workspace  text collate "C" not null,
	sender     text collate "C" not null,
	receiver   text collate "C" not null,
	envelope   bytea,
	primary key (part, position, address)
);
create index message_copies_by_address on message_copies (address, position);
create index message_copies_by_workspace on message_copies (workspace, bytes);
create index message_copies_by_id on message_copies (id_hash);
create index message_copies_by_expiry on message_copies (expires_at) where expires_at > 0;
create index message_copies_by_sender on message_copies (sender) where sender <> '';
create index message_copies_by_receiver on message_copies (receiver) where receiver <> '';

-- See store.CopyMark.
create table copy_marks (
	part          bigint not null primary key,
	generation    bigint not null,
	noted         bigint not null,
	noted_grown   bigint not null,
	copied        bigint not null,
	copied_grown  bigint not null,
	removed_below bigint not null
);

-- See store.Loss.
create table message_losses (
	kind      text collate "C" not null,
	workspace text collate "C" not null,
	messages  bigint not null,
	found_at  bigint not null,
	primary key (kind, workspace)
);
