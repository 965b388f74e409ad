-- +goose Up
-- See store.Membership.EndedOverrides.
alter table members add column ended_overrides bigint not null default 0;

-- See store.Retry.LastError.
alter table retries add column last_error text collate "C" not null default '';
