-- +goose Up
-- From this version on, events can have rows of the kind 'opening'; package tables describes them.

-- The events of finished turns move here, so that whole pages of task_events and its index become free.
create table packed_events (primary key (task_id, seq)) inherits (task_events);

-- task_events can now be nearly empty just before a burst. A plan that scans it would be kept during that burst.
-- So the table gets some pages and keeps them, and the planner assumes few rows for each task.
alter table only task_events set (vacuum_truncate = off), alter column task_id set (n_distinct = -0.2, n_distinct_inherited = -0.2);
insert into task_events select '', n, 0, '', repeat(' ', 1800), '', '', 0, 0, 0, 0, 0, '' from generate_series(1, 128) as n;
delete from task_events where task_id = '';

-- The id was half of each entry. A list sorts the few tasks of one millisecond instead.
drop index tasks_by_workspace, tasks_by_creator, tasks_by_assignee;
create index tasks_by_workspace on tasks (workspace, created_at);
create index tasks_by_creator on tasks (creator, created_at);
create index tasks_by_assignee on tasks (assigned_to, created_at);
