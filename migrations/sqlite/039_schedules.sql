-- +goose Up
create table schedules (
	id         text not null primary key,
	workspace  text not null,
	owner      text not null,
	name       text not null,
	context_id text not null,
	version    text not null, -- the task_id of its rows in file_links
	due_at     integer not null, -- 0: never
	document   text not null
) strict;

create unique index schedules_by_name on schedules (owner, workspace, name);
create index schedules_by_workspace on schedules (workspace, id);
create index schedules_by_version on schedules (version);
create index schedules_due on schedules (due_at) where due_at > 0;
