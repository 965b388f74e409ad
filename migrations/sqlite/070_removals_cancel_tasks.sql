-- +goose Up
-- See store.Membership.CancelsTasks.
alter table members add column cancels_tasks integer not null default 0;

-- +goose Down
alter table members drop column cancels_tasks;
