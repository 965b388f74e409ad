-- +goose Up
-- The store writes the status events of tasks; see store.Task.TransitionEvents.
drop trigger tasks_event_first;
drop trigger tasks_event_next;

alter table tasks rename column step to write_id;

-- Charges the workspace for the earlier events that a status event or a reset marks as counted.
-- +goose StatementBegin
create trigger task_events_counted after insert on task_events when new.counted > 0 and new.kind in ('status', 'reset') begin
	update task_counts
		set event_bytes = event_bytes + new.counted - (select counted from task_events where task_id = new.task_id and seq = new.seq - 1)
		where workspace = (select workspace from tasks where id = new.task_id) and shard = substr(new.task_id, -1);
end;
-- +goose StatementEnd

-- +goose Down
drop trigger task_events_counted;
alter table tasks rename column write_id to step;

-- +goose StatementBegin
create trigger tasks_event_first after insert on tasks begin
	insert into task_events values (new.id, 1, new.attempt, 'status',
		case when new.paused_at > 0 then 'paused'
			when new.state in ('assigned', 'starting') or new.owner <> '' and new.state = 'running' then 'queued' else new.state end,
		'', cast(new.reason as blob), new.changed_at, 0, 0, 64 + length(cast(new.reason as blob)), 0) on conflict do nothing;
	insert into task_events
		select new.id, 2, new.attempt, 'status', 'running', '', x'', new.changed_at, 0, 0, 128 + length(cast(new.reason as blob)), 0
		where new.owner <> '' and new.state = 'running' on conflict do nothing;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger tasks_event_next after update of state, attempt on tasks
when old.attempt <> new.attempt or old.state <> new.state
	and not (old.state in ('queued', 'assigned', 'starting') and new.state in ('queued', 'assigned', 'starting'))
begin
	insert into task_events
		select task_id, seq + 1, new.attempt, 'reset', '', '', x'', new.changed_at, turn, written, bytes + 64, counted
		from task_events where old.attempt <> new.attempt and task_id = new.id order by seq desc limit 1;
	update task_counts
		set event_bytes = event_bytes + (select bytes - counted from task_events where task_id = new.id order by seq desc limit 1)
		where workspace = new.workspace and shard = substr(new.id, -1)
			and (select bytes - counted from task_events where task_id = new.id order by seq desc limit 1) >= 1024;
	insert into task_events
		select task_id, seq + 1, new.attempt, 'status',
			case when new.paused_at > 0 then 'paused' when new.state in ('assigned', 'starting') then 'queued' else new.state end,
			'', cast(new.reason as blob), new.changed_at, turn, written, bytes + 64 + length(cast(new.reason as blob)),
			case when bytes - counted >= 1024 then bytes else counted end
		from task_events where task_id = new.id order by seq desc limit 1;
end;
-- +goose StatementEnd
