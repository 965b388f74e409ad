-- +goose Up
-- The store writes the status events of tasks; see store.Task.TransitionEvents.
drop trigger tasks_event_next on tasks;
drop function task_event_next, task_transition, task_status;

-- +goose StatementBegin
create or replace function tasks_inserted() returns trigger language plpgsql as $$
begin
	perform task_count(workspace, count(*) filter (where ended_at = 0), 0,
		sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))::bigint) from new_tasks t group by workspace;
	return null;
end $$;
-- +goose StatementEnd

-- An earlier gateway that has lost its lock runs on for some seconds. The new name makes its writes
-- fail, because they would store transitions without events.
alter table tasks rename column step to write_id;
alter type task_insert rename attribute step to write_id;
alter type task_update rename attribute step to write_id;

-- Adds an event to the end of a task's history, and charges the earlier events to the workspace once
-- 1 KiB of them is uncounted. The loop ends when no concurrent append takes the seq.
-- +goose StatementBegin
create function append_task_event(task text, attempt bigint, kind text, name text, data bytea, at bigint, size bigint)
	returns task_events language plpgsql as $$
declare
	head record;
	added task_events;
begin
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		added := (task, head.seq + 1, attempt, kind, name, '', data, at, head.turn, head.written, head.bytes + size,
			case when head.bytes - head.counted < 1024 then head.counted else head.bytes end);
		insert into task_events values (added.*) on conflict do nothing;
		exit when found;
	end loop;
	if added.counted > head.counted then
		perform task_count(workspace, 0, added.counted - head.counted) from tasks where id = task;
	end if;
	return added;
end $$;
-- +goose StatementEnd

-- +goose Down
drop function append_task_event;
alter table tasks rename column write_id to step;
alter type task_insert rename attribute write_id to step;
alter type task_update rename attribute write_id to step;

create function task_status(state text, paused_at bigint) returns text language sql immutable as
	'select case when paused_at > 0 then ''paused'' when state in (''assigned'', ''starting'') then ''queued'' else state end';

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
create function task_transition(task text, space text, restarts boolean, attempt bigint, status text, reason text, at bigint)
	returns boolean language plpgsql as $$
declare
	head record;
	charge bigint;
begin
	while restarts loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		insert into task_events values (task, head.seq + 1, attempt, 'reset', '', '', '', at,
			head.turn, head.written, head.bytes + 64, head.counted) on conflict do nothing;
		exit when found;
	end loop;
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		charge := case when head.bytes - head.counted >= 1024 then head.bytes - head.counted else 0 end;
		insert into task_events values (task, head.seq + 1, attempt, 'status', status, '', convert_to(reason, 'UTF8'), at,
			head.turn, head.written, head.bytes + 64 + octet_length(reason), head.counted + charge) on conflict do nothing;
		exit when found;
	end loop;
	if charge > 0 then
		perform task_count(space, 0, charge);
	end if;
	return true;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create or replace function task_event_next() returns trigger language plpgsql as $$
declare
	status text := task_status(new.state, new.paused_at);
	added boolean;
begin
	if old.attempt <> new.attempt or task_status(old.state, old.paused_at) <> status then
		added := task_transition(new.id, new.workspace, old.attempt <> new.attempt, new.attempt, status, new.reason, new.changed_at);
	end if;
	return null;
end $$;
-- +goose StatementEnd

create trigger tasks_event_next after update of state, attempt on tasks for each row
	when (current_setting('aether.adds_events', true) is distinct from 'on') execute function task_event_next();
