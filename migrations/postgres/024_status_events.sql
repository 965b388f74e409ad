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
