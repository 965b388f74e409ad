-- +goose Up
-- A gateway that predates this migration claims pool jobs in Redis and would
-- deliver them beside the new gateways. Every running gateway holds this lock.
-- +goose StatementBegin
do $$ begin
	if not pg_try_advisory_xact_lock(7018143586054176769) then
		raise exception 'a gateway of an earlier release is running on this database: stop all gateways, then migrate';
	end if;
end $$;
-- +goose StatementEnd

-- The state of each worker pool. Times are Unix milliseconds.
create table pools (
	address     text collate "C" not null primary key,
	workspace   text collate "C" not null,
	durable     bigint not null,
	floor       bigint not null, -- every job up to here is claimed, in retries, or done
	skip_from   bigint not null, -- the pool had no consumers between these positions
	skip_to     bigint not null,
	grace_until bigint not null,
	rewound_at  bigint not null,
	version     bigint not null, -- rises with each change of the pool's retries
	gateways    text collate "C" not null, -- the ids in members, separated by spaces
	members     text not null, -- JSON: each gateway's workers and claims
	written_at  bigint not null
) with (fillfactor = 50);

-- Messages that are to be delivered again, of pools and of exclusive addresses.
create table retries (
	address    text collate "C" not null,
	position   bigint not null check (position >= 0),
	nacks      bigint not null,
	crashes    bigint not null,
	suspicion  bigint not null,
	loss       bigint not null,
	delivered  bigint not null,
	sender     bigint not null,
	due_at     bigint not null,
	holder     text collate "C" not null,
	consumer   text collate "C" not null,
	written_at bigint not null,
	primary key (address, position)
);
