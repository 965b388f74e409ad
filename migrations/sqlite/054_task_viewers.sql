-- +goose Up
-- Finds the tasks of a viewer. The task's spec has the viewer too.
create table task_viewers (
	task_id text primary key,
	viewer  text not null
) strict, without rowid;

create index task_viewers_by_viewer on task_viewers (viewer, task_id);

-- The columns are described with store.PrivateReport.
create table private_reports (
	task_id   text primary key,
	workspace text not null,
	recipient text not null,
	report    blob not null
) strict;

create index private_reports_by_recipient on private_reports (recipient, task_id);

-- The ends whose messages the log has not confirmed. The columns are described with store.TaskEnd.
create table task_ends (
	task_id   text not null,
	attempt   integer not null,
	workspace text not null,
	state     text not null,
	reason    text not null,
	ended_at  integer not null,
	tried_at  integer not null,
	primary key (task_id, attempt)
) strict;

-- A private report counts against the storage quota.
-- +goose StatementBegin
create trigger private_report_inserted after insert on private_reports begin
	insert into workspace_bytes (workspace, kind, bytes) values (new.workspace, 'tasks', length(new.report))
	on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger private_report_updated after update on private_reports when length(old.report) <> length(new.report) begin
	update workspace_bytes set bytes = bytes + length(new.report) - length(old.report) where workspace = old.workspace and kind = 'tasks';
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger private_report_deleted after delete on private_reports begin
	update workspace_bytes set bytes = bytes - length(old.report) where workspace = old.workspace and kind = 'tasks';
end;
-- +goose StatementEnd

-- The rows go with their task, whichever release deletes it.
-- +goose StatementBegin
create trigger task_sides_removed after delete on tasks begin
	delete from task_viewers where task_id = old.id;
	delete from private_reports where task_id = old.id;
	delete from task_ends where task_id = old.id;
end;
-- +goose StatementEnd
