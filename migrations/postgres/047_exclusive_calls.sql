-- +goose Up
-- See store.Task.Exclusive. A column with a constant default rewrites no row.
alter table tasks add column is_exclusive bigint not null default 0;
alter type task_insert_v2 add attribute is_exclusive bigint;
alter type task_update_v2 add attribute is_exclusive bigint;

-- +goose Down
alter type task_update_v2 drop attribute is_exclusive;
alter type task_insert_v2 drop attribute is_exclusive;
alter table tasks drop column is_exclusive;
