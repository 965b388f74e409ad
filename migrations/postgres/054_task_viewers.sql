-- +goose Up
-- Finds the tasks of a viewer. The task's spec has the viewer too.
create table task_viewers (
	task_id text collate "C" primary key,
	viewer  text collate "C" not null
);

create index task_viewers_by_viewer on task_viewers (viewer, task_id);

-- The columns are described with store.PrivateReport.
create table private_reports (
	task_id   text collate "C" primary key,
	workspace text collate "C" not null,
	recipient text collate "C" not null,
	report    bytea not null
);

create index private_reports_by_recipient on private_reports (recipient, task_id);

-- The ends whose messages the log has not confirmed. The columns are described with store.TaskEnd.
create table task_ends (
	task_id   text collate "C" not null,
	attempt   bigint not null,
	workspace text collate "C" not null,
	state     text collate "C" not null,
	reason    text collate "C" not null,
	ended_at  bigint not null,
	tried_at  bigint not null,
	primary key (task_id, attempt)
);

-- A private report counts against the storage quota.
-- +goose StatementBegin
create function private_report_charged() returns trigger language plpgsql as $$
declare
	growth bigint := coalesce(octet_length(new.report), 0) - coalesce(octet_length(old.report), 0);
begin
	if growth <> 0 then
		perform charge(coalesce(new.workspace, old.workspace), 'tasks', growth);
	end if;
	return null;
end $$;
-- +goose StatementEnd

create trigger private_report_charged after insert or update or delete on private_reports for each row execute function private_report_charged();

-- The rows go with their task, whichever release deletes it.
-- +goose StatementBegin
create function task_sides_removed() returns trigger language plpgsql set enable_seqscan = off as $$
declare
	ids text[] := array(select id from old_tasks);
begin
	delete from task_viewers where task_id = any(ids);
	delete from private_reports where task_id = any(ids);
	delete from task_ends where task_id = any(ids);
	return null;
end $$;
-- +goose StatementEnd

create trigger task_sides_removed after delete on tasks referencing old table as old_tasks execute function task_sides_removed();
