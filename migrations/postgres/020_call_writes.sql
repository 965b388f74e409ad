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
			where owner <> '' and state = 'running';
	perform task_count(workspace, count(*), 0) from new_tasks where ended_at = 0 group by workspace;
	return null;
end $$;
-- +goose StatementEnd

-- Adds the events of a transition, and charges the workspace once 1 KiB is uncounted.
-- Each loop ends when no concurrent append takes the seq.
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

-- A statement that changes many tasks sets aether.adds_events, and adds their events itself.
drop trigger tasks_event_next on tasks;
create trigger tasks_event_next after update of state, attempt on tasks for each row
	when (current_setting('aether.adds_events', true) is distinct from 'on') execute function task_event_next();

-- The server parses each check again for every statement. The store makes these checks itself.
alter table tasks drop constraint tasks_mode_check, drop constraint tasks_state_check;

-- A statement takes many tasks as one array of rows. An array for each column would cost more to start.
create type task_insert as (
	id text, task_type text, workspace text, creator text, target text, implementation text, mode text,
	parent_id text, root_id text, context_id text, correlation_id text, idempotency_key text, class bigint, priority bigint, max_attempts bigint,
	authority_mode text, subject_type text, subject_id text, root_subject_type text, root_subject_id text,
	grant_id text, root_grant_id text, parent_grant_id text, spec text, created_at bigint, owner text,
	state text, attempt bigint, assigned_to text, holder text, holder_session text, holder_gateway text,
	launch text, token_hash text, profile text, reason text, wait text, resume_to text, missed text,
	changed_at bigint, started_at bigint, ended_at bigint, disconnected_at bigint, paused_at bigint, due_at bigint,
	holder_instance text, operations text, turn bigint, rev bigint, told bigint, step text, payload bytea
);
create type task_update as (
	id text, rev bigint,
	state text, attempt bigint, assigned_to text, holder text, holder_session text, holder_gateway text,
	launch text, token_hash text, profile text, reason text, wait text, resume_to text, missed text,
	changed_at bigint, started_at bigint, ended_at bigint, disconnected_at bigint, paused_at bigint, due_at bigint,
	holder_instance text, operations text, turn bigint, told bigint, step text, max_attempts bigint
);
