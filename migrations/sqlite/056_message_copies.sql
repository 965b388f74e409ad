-- +goose Up
-- See store.Segment.Sizes and store.IndexMark.Grown.
alter table segments add column sizes blob;
alter table index_marks add column grown integer not null default 0;

-- See store.Listings.
create table listings (
	address        text not null,
	last_position  integer not null,
	first_position integer not null,
	part           integer not null,
	written_at     integer not null,
	data           blob,
	sizes          blob,
	primary key (address, last_position)
) strict;
create index listings_by_position on listings (part, first_position, address);

-- See store.Forwarder.
create table forwarders (
	address      text not null primary key,
	part         integer not null,
	identity     text not null,
	position_key text not null,
	definition   text not null,
	seen_at      integer not null
) strict;

-- See store.Copy.
create table message_copies (
	part       integer not null,
	position   integer not null,
	id_hash    integer not null,
	sent_at    integer not null,
	expires_at integer not null,
	bytes      integer not null,
	address    text not null,
	workspace  text not null,
	sender     text not null,
	receiver   text not null,
	envelope   blob,
	primary key (part, position, address)
) strict;
create index message_copies_by_address on message_copies (address, position);
create index message_copies_by_workspace on message_copies (workspace, bytes);
create index message_copies_by_id on message_copies (id_hash);
create index message_copies_by_expiry on message_copies (expires_at) where expires_at > 0;
create index message_copies_by_sender on message_copies (sender) where sender <> '';
create index message_copies_by_receiver on message_copies (receiver) where receiver <> '';

-- See store.CopyMark.
create table copy_marks (
	part          integer not null primary key,
	generation    integer not null,
	noted         integer not null,
	noted_grown   integer not null,
	copied        integer not null,
	copied_grown  integer not null,
	removed_below integer not null
) strict;

-- See store.Loss.
create table message_losses (
	kind      text not null,
	workspace text not null,
	messages  integer not null,
	found_at  integer not null,
	primary key (kind, workspace)
) strict;
