-- +goose Up
-- Columns are described with store.Task, store.TaskEvent and store.CallStep.
alter table tasks
	add column tree_id            text collate "C" not null default '',
	add column link               text collate "C" not null default '',
	add column root_caller        text collate "C" not null default '',
	add column conversation_owner text collate "C" not null default '',
	add column resumable          bigint not null default 0,
	add column needs_resumable    bigint not null default 0,
	add column plain              bigint not null default 0,
	add column steps              bigint not null default 0,
	add column losses             bigint not null default 0,
	add column repeated_bytes     bigint not null default 0;
alter type task_insert add attribute tree_id text, add attribute link text, add attribute root_caller text, add attribute conversation_owner text,
	add attribute resumable bigint, add attribute needs_resumable bigint, add attribute plain bigint, add attribute steps bigint, add attribute losses bigint,
	add attribute repeated_bytes bigint;
alter type task_update add attribute resumable bigint, add attribute needs_resumable bigint, add attribute plain bigint, add attribute steps bigint, add attribute losses bigint,
	add attribute repeated_bytes bigint;

update tasks set tree_id = id, root_caller = owner, conversation_owner = owner where owner <> '';

create index tasks_asking on tasks (owner, id) where owner <> '' and state = 'waiting_input' and paused_at = 0;

alter table task_events add column detail text collate "C" not null default ''; -- JSON

drop function append_task_event;

-- Adds an event to the end of a task's history, and charges the earlier events to the workspace once
-- 1 KiB of them is uncounted. The loop ends when no concurrent append takes the seq.
-- +goose StatementBegin
create function append_task_event(task text, attempt bigint, kind text, name text, data bytea, at bigint, size bigint, detail text)
	returns task_events language plpgsql as $$
declare
	head record;
	added task_events;
begin
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		added := (task, head.seq + 1, attempt, kind, name, '', data, at, head.turn, head.written, head.bytes + size,
			case when head.bytes - head.counted < 1024 then head.counted else head.bytes end, detail);
		insert into task_events values (added.*) on conflict do nothing;
		exit when found;
	end loop;
	if added.counted > head.counted then
		perform task_count(workspace, 0, added.counted - head.counted) from tasks where id = task;
	end if;
	return added;
end $$;
-- +goose StatementEnd

create table call_steps (
	task_id    text collate "C" not null,
	name       text collate "C" not null,
	workspace  text collate "C" not null,
	attempt    bigint not null,
	failed     bigint not null,
	media_type text collate "C" not null,
	size       bigint not null,
	data       bytea not null,
	primary key (task_id, name)
);

-- +goose StatementBegin
create function step_charged() returns trigger language plpgsql as $$
begin
	if tg_op <> 'INSERT' then
		perform charge(old.workspace, 'task_events', -old.size);
	end if;
	if tg_op <> 'DELETE' then
		perform charge(new.workspace, 'task_events', new.size);
	end if;
	return null;
end $$;
-- +goose StatementEnd

create trigger steps_charged after insert or update or delete on call_steps for each row execute function step_charged();
