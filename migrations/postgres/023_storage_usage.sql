-- +goose Up
-- The view workspace_usage has the bytes that count against each workspace's storage quota.
-- store.Usage describes the sizes.

-- The triggers of tasks write task_counts anyway, so the size of the tasks is kept there.
alter table task_counts add column task_bytes bigint not null default 0;

-- The workspace of the last writer of a key that belongs to no workspace; otherwise ''.
alter table kv add column charged_to text collate "C" not null default '';

-- The bytes of the other kinds. Only the sums over the shards have a meaning.
create table workspace_bytes (
	workspace text collate "C" not null,
	kind      text collate "C" not null,
	shard     text collate "C" not null,
	bytes     bigint not null,
	primary key (workspace, kind, shard)
);

create view workspace_usage (workspace, kind, bytes) as
	select workspace, 'tasks', task_bytes from task_counts
	union all select workspace, 'task_events', event_bytes from task_counts
	-- A transition charges the events before it. The concatenation keeps the planner on the index of open tasks.
	union all select workspace || '', 'task_events', (select bytes - counted from task_events where task_id = t.id order by seq desc limit 1)
		from tasks t where ended_at = 0 and state <> 'queued' and state = 'running'
	union all select substr(account, 11), 'keys', bytes from kv_accounts where account >= 'workspace ' and account < 'workspace!'
	union all select workspace, kind, bytes from workspace_bytes;

-- Earlier releases did not charge the inputs of a call that was not running.
update task_events set counted = bytes where bytes - counted >= 1024 and kind = 'input' and (task_id, seq) in
	(select id, (select max(seq) from task_events where task_id = t.id) from tasks t where ended_at = 0);

delete from task_counts;
insert into task_counts
	select workspace, '0', count(*) filter (where ended_at = 0), coalesce(sum((select counted from task_events where task_id = t.id order by seq desc limit 1)), 0),
		sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))
	from tasks t group by workspace;
insert into workspace_bytes select workspace, 'cards', '0', sum(256 + octet_length(summary) + octet_length(document)) from cards where workspace <> '' group by 1;
insert into workspace_bytes select split_part(workspaces, e'\n', 2), 'grants', '0', sum(512 + octet_length(terms))
	from grants where split_part(workspaces, e'\n', 2) <> '' group by 1;

-- These two take any row that is not locked, or make one, so no writer waits for another.
-- +goose StatementBegin
create function task_count(space text, more_tasks bigint, more_events bigint, more_bytes bigint) returns void language plpgsql as $$
begin
	update task_counts set tasks = tasks + more_tasks, event_bytes = event_bytes + more_events, task_bytes = task_bytes + more_bytes
		where workspace = space and shard = (select shard from task_counts where workspace = space limit 1 for update skip locked);
	if not found then
		insert into task_counts values (space, 'x' || pg_current_xact_id(), more_tasks, more_events, more_bytes);
	end if;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function charge(space text, what text, more bigint) returns void language plpgsql as $$
begin
	if space = '' then
		return;
	end if;
	update workspace_bytes set bytes = bytes + more where workspace = space and kind = what
		and shard = (select shard from workspace_bytes where workspace = space and kind = what limit 1 for update skip locked);
	if not found then
		insert into workspace_bytes values (space, what, 'x' || pg_current_xact_id(), more);
	end if;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create or replace function tasks_inserted() returns trigger language plpgsql as $$
begin
	insert into task_events
		select id, 1, attempt, 'status', case when owner <> '' and state = 'running' then 'queued' else task_status(state, paused_at) end,
			'', convert_to(reason, 'UTF8'), changed_at, 0, 0, 64 + octet_length(reason), 0 from new_tasks
		union all
		select id, 2, attempt, 'status', 'running', '', '', changed_at, 0, 0, 128 + octet_length(reason), 0 from new_tasks
			where owner <> '' and state = 'running';
	perform task_count(workspace, count(*) filter (where ended_at = 0), 0,
		sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))::bigint) from new_tasks t group by workspace;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create or replace function tasks_updated() returns trigger language plpgsql as $$
begin
	perform task_count(workspace, sum(n), 0, sum(size)) from (
		select workspace, (ended_at = 0)::int as n, octet_length(wait) + 2 * octet_length(reason) as size from new_tasks
		union all select workspace, -(ended_at = 0)::int, -(octet_length(wait) + 2 * octet_length(reason)) from old_tasks
	) as changes group by workspace having sum(n) <> 0 or sum(size) <> 0;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create or replace function tasks_removed() returns trigger language plpgsql as $$
begin
	perform task_count(workspace, count(*) filter (where ended_at = 0) * -1,
		coalesce(-sum((select counted from task_events where task_id = t.id order by seq desc limit 1)), 0)::bigint,
		-sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))::bigint)
		from old_tasks t group by workspace;
	insert into task_event_trash select id from old_tasks on conflict do nothing;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function card_charged() returns trigger language plpgsql as $$
begin
	if tg_op <> 'INSERT' then
		perform charge(old.workspace, 'cards', -(256 + octet_length(old.summary) + octet_length(old.document)));
	end if;
	if tg_op <> 'DELETE' then
		perform charge(new.workspace, 'cards', 256 + octet_length(new.summary) + octet_length(new.document));
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function grant_charged() returns trigger language plpgsql as $$
begin
	if tg_op <> 'INSERT' then
		perform charge(split_part(old.workspaces, e'\n', 2), 'grants', -(512 + octet_length(old.terms)));
	end if;
	if tg_op <> 'DELETE' then
		perform charge(split_part(new.workspaces, e'\n', 2), 'grants', 512 + octet_length(new.terms));
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function key_charged() returns trigger language plpgsql as $$
begin
	if tg_op <> 'INSERT' then
		perform charge(old.charged_to, 'keys', -((old.size + 1023) / 1024 * 1024));
	end if;
	if tg_op <> 'DELETE' then
		perform charge(new.charged_to, 'keys', (new.size + 1023) / 1024 * 1024);
	end if;
	return null;
end $$;
-- +goose StatementEnd

create trigger cards_charged after insert or update or delete on cards for each row execute function card_charged();
create trigger grants_charged after insert or delete on grants for each row execute function grant_charged();
create trigger kv_inserted after insert on kv for each row when (new.charged_to <> '') execute function key_charged();
create trigger kv_updated after update on kv for each row
	when (old.charged_to <> new.charged_to or new.charged_to <> '' and (old.size + 1023) / 1024 <> (new.size + 1023) / 1024)
	execute function key_charged();
create trigger kv_deleted after delete on kv for each row when (old.charged_to <> '') execute function key_charged();
