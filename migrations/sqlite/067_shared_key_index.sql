-- +goose Up
create unique index tasks_by_shared_key on tasks (shared_key) where shared_key <> '';
