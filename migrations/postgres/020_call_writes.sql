-- +goose Up
-- Each write of a task adds an entry to every index that covers it, so these cover less.
drop index tasks_by_key;
drop index tasks_call_key;
create unique index tasks_by_key on tasks ((case when owner = '' then creator else owner end), workspace, idempotency_key)
	where idempotency_key <> '';
drop index tasks_by_root;
create index tasks_by_root on tasks (root_id) where root_id <> id;
drop index tasks_held;
create index tasks_held on tasks (holder) where ended_at = 0 and launch <> '';

-- A call can be stored together with its worker's claim. Its history still starts as queued.
-- +goose StatementBegin
create or replace function tasks_inserted() returns trigger language plpgsql as $$
begin
	insert into task_events
		select id, 1, attempt, 'status', case when owner <> '' and state = 'running' then 'queued' else task_status(state, paused_at) end,
			'', convert_to(reason, 'UTF8'), changed_at, 0, 0, 64 + octet_length(reason), 0 from new_tasks
		union all
		select id, 2, attempt, 'status', 'running', '', '', changed_at, 0, 0, 128 + octet_length(reason), 0 from new_tasks
			where owner <> '' and state = 'running'
		on conflict do nothing;
	perform task_count(workspace, count(*), 0) from new_tasks where ended_at = 0 group by workspace;
	return null;
end $$;
-- +goose StatementEnd

-- Adds the status event in one statement if the attempt stays, there is nothing to
-- charge, and no concurrent append takes the seq.
-- +goose StatementBegin
create or replace function task_event_next() returns trigger language plpgsql as $$
declare
	head record;
	charge bigint;
begin
	if old.attempt = new.attempt then
		insert into task_events select new.id, seq + 1, new.attempt, 'status', task_status(new.state, new.paused_at), '',
			convert_to(new.reason, 'UTF8'), new.changed_at, turn, written, bytes + 64 + octet_length(new.reason), counted
			from (select * from task_events where task_id = new.id order by seq desc limit 1) as e where bytes - counted < 1024
			on conflict do nothing;
		if found then
			return null;
		end if;
	end if;
	while old.attempt <> new.attempt loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = new.id order by seq desc limit 1;
		insert into task_events values (new.id, head.seq + 1, new.attempt, 'reset', '', '', '', new.changed_at,
			head.turn, head.written, head.bytes + 64, head.counted) on conflict do nothing;
		exit when found;
	end loop;
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = new.id order by seq desc limit 1;
		charge := case when head.bytes - head.counted >= 1024 then head.bytes - head.counted else 0 end;
		insert into task_events values (new.id, head.seq + 1, new.attempt, 'status', task_status(new.state, new.paused_at), '',
			convert_to(new.reason, 'UTF8'), new.changed_at,
			head.turn, head.written, head.bytes + 64 + octet_length(new.reason), head.counted + charge) on conflict do nothing;
		exit when found;
	end loop;
	if charge > 0 then
		perform task_count(new.workspace, 0, charge);
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- +goose Down
-- The functions also serve the earlier schema.
drop index tasks_by_key;
create unique index tasks_by_key on tasks (creator, workspace, idempotency_key) where idempotency_key <> '';
create unique index tasks_call_key on tasks (owner, workspace, idempotency_key) where owner <> '' and idempotency_key <> '';
drop index tasks_by_root;
create index tasks_by_root on tasks (root_id);
drop index tasks_held;
create index tasks_held on tasks (holder) where ended_at = 0;
