-- +goose Up
create table schedules (
	id         text collate "C" not null primary key,
	workspace  text collate "C" not null,
	owner      text collate "C" not null,
	name       text collate "C" not null,
	context_id text collate "C" not null,
	version    text collate "C" not null, -- the task_id of its rows in file_links
	due_at     bigint not null,           -- 0: never
	document   text collate "C" not null
);

create unique index schedules_by_name on schedules (owner, workspace, name);
create index schedules_by_workspace on schedules (workspace, id);
create index schedules_by_version on schedules (version);
create index schedules_due on schedules (due_at) where due_at > 0;
