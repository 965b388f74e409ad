-- +goose Up
-- See store.Membership.EndedOverrides.
alter table members add column ended_overrides integer not null default 0;

-- See store.Retry.LastError.
alter table retries add column last_error text not null default '';
