-- +goose Up
-- The columns are described with store.Task.
alter table tasks add column last_report blob not null default x'';
alter table tasks add column silent_since text not null default '';
alter table tasks add column silent_workers text not null default '';

-- A report counts against the storage quota until its task is deleted, whichever release does that.
-- +goose StatementBegin
create trigger report_updated after update of last_report on tasks when length(old.last_report) <> length(new.last_report) begin
	insert into workspace_bytes values (new.workspace, 'tasks', length(new.last_report) - length(old.last_report))
	on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger report_deleted after delete on tasks when length(old.last_report) > 0 begin
	update workspace_bytes set bytes = bytes - length(old.last_report) where workspace = old.workspace and kind = 'tasks';
end;
-- +goose StatementEnd
