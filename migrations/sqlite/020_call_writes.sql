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
drop trigger tasks_event_first;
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
