-- +goose NO TRANSACTION
-- +goose Up
-- Counts the delayed tasks of a workspace, and those of a user.
create index concurrently if not exists tasks_delayed on tasks (workspace, creator) where delayed_until <> '';

-- The queued tasks without the delayed ones, which the periodic jobs must not read.
create index concurrently if not exists tasks_waiting_since on tasks (changed_at) where state = 'queued' and delayed_until = '';
