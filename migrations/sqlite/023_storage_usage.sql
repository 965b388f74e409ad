-- +goose Up
-- The view workspace_usage has the bytes that count against each workspace's storage quota.
-- store.Usage describes the sizes.

-- The triggers of tasks write task_counts anyway, so the size of the tasks is kept there.
alter table task_counts add column task_bytes integer not null default 0;

-- The workspace of the last writer of a key that belongs to no workspace; otherwise ''.
alter table kv add column charged_to text not null default '';

-- The bytes of the other kinds.
create table workspace_bytes (
	workspace text not null,
	kind      text not null,
	bytes     integer not null,
	primary key (workspace, kind)
) strict, without rowid;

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
	select workspace, substr(id, -1), sum(ended_at = 0), coalesce(sum((select counted from task_events where task_id = t.id order by seq desc limit 1)), 0),
		sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))
	from tasks t group by 1, 2;
insert into workspace_bytes select workspace, 'cards', sum(256 + octet_length(summary) + octet_length(document)) from cards where workspace <> '' group by 1;
insert into workspace_bytes select substr(workspaces, 2, max(instr(substr(workspaces, 2), char(10)) - 1, 0)) as first, 'grants', sum(512 + octet_length(terms))
	from grants where first <> '' group by 1;

drop trigger tasks_created;
drop trigger tasks_deleted;

-- +goose StatementBegin
create trigger tasks_created after insert on tasks begin
	insert into task_counts values (new.workspace, substr(new.id, -1), new.ended_at = 0, 0,
		1024 + octet_length(new.payload) + octet_length(new.spec) + octet_length(new.task_type) + octet_length(new.context_id) + octet_length(new.correlation_id) + octet_length(new.idempotency_key)
			+ octet_length(new.wait) + 2 * octet_length(new.reason))
		on conflict (workspace, shard) do update set tasks = tasks + excluded.tasks, task_bytes = task_bytes + excluded.task_bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger tasks_resized after update of wait, reason on tasks when old.wait <> new.wait or old.reason <> new.reason begin
	update task_counts set task_bytes = task_bytes + octet_length(new.wait) + 2 * octet_length(new.reason) - (octet_length(old.wait) + 2 * octet_length(old.reason))
		where workspace = new.workspace and shard = substr(new.id, -1);
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger tasks_deleted after delete on tasks begin
	update task_counts set tasks = tasks - (old.ended_at = 0), task_bytes = task_bytes
		- (1024 + octet_length(old.payload) + octet_length(old.spec) + octet_length(old.task_type) + octet_length(old.context_id) + octet_length(old.correlation_id) + octet_length(old.idempotency_key)
			+ octet_length(old.wait) + 2 * octet_length(old.reason))
		where workspace = old.workspace and shard = substr(old.id, -1);
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger cards_inserted after insert on cards begin
	insert into workspace_bytes select new.workspace as space, 'cards', 256 + octet_length(new.summary) + octet_length(new.document)
		where space <> '' on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger cards_updated after update on cards begin
	update workspace_bytes set bytes = bytes - (256 + octet_length(old.summary) + octet_length(old.document))
		where workspace = old.workspace and kind = 'cards';
	insert into workspace_bytes select new.workspace as space, 'cards', 256 + octet_length(new.summary) + octet_length(new.document)
		where space <> '' on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger cards_deleted after delete on cards begin
	update workspace_bytes set bytes = bytes - (256 + octet_length(old.summary) + octet_length(old.document))
		where workspace = old.workspace and kind = 'cards';
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger grants_inserted after insert on grants begin
	insert into workspace_bytes select substr(new.workspaces, 2, max(instr(substr(new.workspaces, 2), char(10)) - 1, 0)) as space, 'grants', 512 + octet_length(new.terms)
		where space <> '' on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger grants_deleted after delete on grants begin
	update workspace_bytes set bytes = bytes - (512 + octet_length(old.terms))
		where workspace = substr(old.workspaces, 2, max(instr(substr(old.workspaces, 2), char(10)) - 1, 0)) and kind = 'grants';
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger kv_inserted after insert on kv when new.charged_to <> '' begin
	insert into workspace_bytes select new.charged_to as space, 'keys', (new.size + 1023) / 1024 * 1024
		where space <> '' on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger kv_updated after update on kv when old.charged_to <> '' or new.charged_to <> '' begin
	update workspace_bytes set bytes = bytes - ((old.size + 1023) / 1024 * 1024)
		where workspace = old.charged_to and kind = 'keys';
	insert into workspace_bytes select new.charged_to as space, 'keys', (new.size + 1023) / 1024 * 1024
		where space <> '' on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger kv_deleted after delete on kv when old.charged_to <> '' begin
	update workspace_bytes set bytes = bytes - ((old.size + 1023) / 1024 * 1024)
		where workspace = old.charged_to and kind = 'keys';
end;
-- +goose StatementEnd
