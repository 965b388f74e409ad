-- +goose Up
-- The backlog index. Columns are described with store.IndexMark and store.Segment.
create table index_marks (
	part       integer not null primary key,
	generation integer not null,
	resetting  integer not null,
	position   integer not null,
	checksum   integer not null,
	entry_at   integer not null,
	origin     integer not null,
	gap_reason integer not null,
	gap_first  integer not null,
	gap_last   integer not null,
	gap_at     integer not null
) strict;

create table segments (
	address        text not null,
	last_position  integer not null,
	first_position integer not null,
	part           integer not null,
	workspace      text not null,
	messages       integer not null,
	written_at     integer not null,
	data           blob not null,
	primary key (address, last_position)
) strict;

-- A row of notes is now a store.Range. The first release's backlog pointers keep a
-- null here. The indexer finds their messages in the log, so a pointer only shows
-- whether retention has removed some.
alter table notes add column last_position integer;

-- The first release read on from the committed position if the session did not close
-- cleanly, or if the pointer was not above that position.
insert into notes (address, position, workspace, written_at)
	select p.address, p.position + 1, coalesce(m.workspace, n.workspace), p.moved_at
	from positions p
		left join marks m on m.identity = p.identity and m.address = p.address
		left join notes n on n.address = p.address
	where p.identity = p.address and (m.address is not null and m.clean is null or n.position <= p.position)
	on conflict (address) do update set position = excluded.position;

-- The index replaces the open-ended skip range of a pool without consumers.
update pools set skip_from = 0, skip_to = 0 where skip_to = 9223372036854775807;

-- A consumer's progress removes its part of the index in the same transaction.
-- +goose StatementBegin
create trigger positions_created after insert on positions begin
	delete from segments where address = new.address and last_position <= new.position;
	delete from notes where address = new.address and coalesce(last_position, position) <= new.position;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger positions_raised after update of position on positions when new.position > old.position begin
	delete from segments where address = new.address and last_position <= new.position;
	delete from notes where address = new.address and coalesce(last_position, position) <= new.position;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger pools_raised after update of floor on pools when new.floor > old.floor begin
	delete from segments where address = new.address and last_position <= new.floor;
	delete from notes where address = new.address and last_position <= new.floor;
end;
-- +goose StatementEnd
