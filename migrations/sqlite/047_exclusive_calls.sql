-- +goose Up
-- See store.Task.Exclusive.
alter table tasks add column is_exclusive integer not null default 0;

-- +goose Down
alter table tasks drop column is_exclusive;
