-- +goose Up
-- The backlog index. Columns are described with store.IndexMark and store.Segment.
create table index_marks (
	part       bigint not null primary key,
	generation bigint not null,
	resetting  bigint not null,
	position   bigint not null,
	checksum   bigint not null,
	entry_at   bigint not null,
	origin     bigint not null,
	gap_reason bigint not null,
	gap_first  bigint not null,
	gap_last   bigint not null,
	gap_at     bigint not null
);

create table segments (
	address        text collate "C" not null,
	last_position  bigint not null,
	first_position bigint not null,
	part           bigint not null,
	workspace      text collate "C" not null,
	messages       bigint not null,
	written_at     bigint not null,
	data           bytea not null,
	primary key (address, last_position)
);

-- A row of notes is now a store.Range. The first release's backlog pointers keep a
-- null here. The indexer finds their messages in the log, so a pointer only shows
-- whether retention has removed some.
alter table notes add column last_position bigint;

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
create function prune_to_position() returns trigger language plpgsql as $$
begin
	delete from segments where address = new.address and last_position <= new.position;
	delete from notes where address = new.address and coalesce(last_position, position) <= new.position;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function prune_to_floor() returns trigger language plpgsql as $$
begin
	delete from segments where address = new.address and last_position <= new.floor;
	delete from notes where address = new.address and last_position <= new.floor;
	return null;
end $$;
-- +goose StatementEnd

create trigger positions_created after insert on positions for each row execute function prune_to_position();
create trigger positions_raised after update of position on positions for each row
	when (new.position > old.position) execute function prune_to_position();
create trigger pools_raised after update of floor on pools for each row
	when (new.floor > old.floor) execute function prune_to_floor();
