-- +goose Up
-- kept is 1 for a child whose parent exists. Retention skips such a call. store.Task describes the other columns.
alter table tasks
	add column deadline_at    bigint not null default 0,
	add column parent_attempt bigint not null default 0,
	add column kept           bigint not null default 0;
alter type task_insert add attribute deadline_at bigint, add attribute parent_attempt bigint, add attribute kept bigint;
alter type task_update add attribute deadline_at bigint, add attribute parent_attempt bigint;

create index tasks_deadline on tasks (deadline_at) where deadline_at > 0 and ended_at = 0;
create index tasks_open_children on tasks (parent_id) where link = 'child' and ended_at = 0;
create index tasks_by_tree on tasks (tree_id) where link in ('child', 'detached');
drop index tasks_ended;
create index tasks_ended on tasks (ended_at) where ended_at > 0 and kept = 0;

-- +goose StatementBegin
create function release_children() returns trigger language plpgsql as $$
begin
	update tasks set kept = 0 where parent_id = any (array(select id from old_tasks where owner <> '')) and parent_id <> '' and kept = 1;
	return null;
end $$;
-- +goose StatementEnd

create trigger parents_deleted after delete on tasks referencing old table as old_tasks for each statement execute function release_children();
