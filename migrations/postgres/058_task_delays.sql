-- +goose Up
-- See store.Task.DelayedUntil.
alter table tasks add column delayed_until text not null default '';
