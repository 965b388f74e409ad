-- +goose NO TRANSACTION
-- +goose Up
create unique index concurrently if not exists tasks_by_shared_key on tasks (shared_key) where shared_key <> '';
