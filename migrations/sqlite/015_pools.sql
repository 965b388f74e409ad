-- +goose Up
-- The state of each worker pool. Times are Unix milliseconds.
create table pools (
	address     text not null primary key,
	workspace   text not null,
	durable     integer not null,
	floor       integer not null, -- every job up to here is claimed, in retries, or done
	skip_from   integer not null, -- the pool had no consumers between these positions
	skip_to     integer not null,
	grace_until integer not null,
	rewound_at  integer not null,
	version     integer not null, -- rises with each change of the pool's retries
	gateways    text not null, -- the ids in members, separated by spaces
	members     text not null, -- JSON: each gateway's workers and claims
	written_at  integer not null
) strict;

-- Messages that are to be delivered again, of pools and of exclusive addresses.
create table retries (
	address    text not null,
	position   integer not null check (position >= 0),
	nacks      integer not null,
	crashes    integer not null,
	suspicion  integer not null,
	loss       integer not null,
	delivered  integer not null,
	sender     integer not null,
	due_at     integer not null,
	holder     text not null,
	consumer   text not null,
	written_at integer not null,
	primary key (address, position)
) strict, without rowid;
