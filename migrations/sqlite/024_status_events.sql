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
