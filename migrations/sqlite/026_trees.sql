-- +goose Up
-- kept is 1 for a child whose parent exists. Retention skips such a call. store.Task describes the other columns.
alter table tasks add column deadline_at integer not null default 0;
alter table tasks add column parent_attempt integer not null default 0;
alter table tasks add column kept integer not null default 0;

create index tasks_deadline on tasks (deadline_at) where deadline_at > 0 and ended_at = 0;
create index tasks_open_children on tasks (parent_id) where link = 'child' and ended_at = 0;
create index tasks_by_tree on tasks (tree_id) where link in ('child', 'detached');
drop index tasks_ended;
create index tasks_ended on tasks (ended_at) where ended_at > 0 and kept = 0;

-- +goose StatementBegin
create trigger parents_deleted after delete on tasks when old.owner <> '' begin
	update tasks set kept = 0 where parent_id = old.id and parent_id <> '' and kept = 1;
end;
-- +goose StatementEnd
