-- +goose Up
-- While a snapshot is open, as that of pg_dump, PostgreSQL keeps every version of a counter's row, and a lookup
-- by key reads them all. So a row gets a new and higher shard every 32 transactions, and writers take the
-- highest shard that is not locked. The old versions then lie in a part of the index that no writer reaches.
-- +goose StatementBegin
create function current_shard(shard text) returns text language plpgsql as $$
declare
	period text := pg_current_xact_id()::text::bigint / 32;
begin
	if split_part(shard, ' ', 3) = period then
		return shard;
	end if;
	-- The time comes first, because a restore resets the transaction ids.
	return concat('y', (extract(epoch from clock_timestamp()) * 1e6)::bigint, ' ', pg_backend_pid(), ' ', period);
end $$;
-- +goose StatementEnd

-- The tables are small, so the planner would scan and sort them.
-- +goose StatementBegin
create or replace function task_count(space text, more_tasks bigint, more_events bigint, more_bytes bigint) returns void language plpgsql
	set enable_seqscan = off set enable_sort = off as $$
declare
	free tid;
begin
	select ctid into free from task_counts where workspace = space order by shard desc limit 1 for update skip locked;
	update task_counts set shard = current_shard(shard), tasks = tasks + more_tasks, event_bytes = event_bytes + more_events, task_bytes = task_bytes + more_bytes
		where ctid = free;
	if not found then
		insert into task_counts values (space, current_shard(''), more_tasks, more_events, more_bytes);
	end if;
end $$;
-- +goose StatementEnd

create or replace function task_count(space text, more_tasks bigint, more_bytes bigint) returns void language sql as
	'select task_count(space, more_tasks, more_bytes, 0)';

-- +goose StatementBegin
create or replace function charge(space text, what text, more bigint) returns void language plpgsql
	set enable_seqscan = off set enable_sort = off as $$
declare
	free tid;
begin
	if space = '' then
		return;
	end if;
	select ctid into free from workspace_bytes where workspace = space and kind = what order by shard desc limit 1 for update skip locked;
	update workspace_bytes set shard = current_shard(shard), bytes = bytes + more where ctid = free;
	if not found then
		insert into workspace_bytes values (space, what, current_shard(''), more);
	end if;
end $$;
-- +goose StatementEnd

-- A statement stores the rows of many calls, and charges each workspace once. The arguments are the kind and the sign.
-- +goose StatementBegin
create function rows_charged() returns trigger language plpgsql as $$
begin
	perform charge(workspace, tg_argv[0], tg_argv[1]::bigint * sum(size)::bigint) from changed group by workspace;
	return null;
end $$;
-- +goose StatementEnd

drop trigger steps_charged on call_steps;
drop trigger journal_charged on call_journal;
drop trigger state_charged on call_state;
create trigger steps_charged after update on call_steps for each row execute function step_charged();
create trigger steps_added after insert on call_steps referencing new table as changed execute function rows_charged('task_events', '1');
create trigger steps_removed after delete on call_steps referencing old table as changed execute function rows_charged('task_events', '-1');
create trigger journal_added after insert on call_journal referencing new table as changed execute function rows_charged('task_events', '1');
create trigger journal_removed after delete on call_journal referencing old table as changed execute function rows_charged('task_events', '-1');
create trigger state_added after insert on call_state referencing new table as changed execute function rows_charged('keys', '1');
create trigger state_removed after delete on call_state referencing old table as changed execute function rows_charged('keys', '-1');
