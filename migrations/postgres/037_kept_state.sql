-- +goose Up
-- See store.Replay.KeepsState. A column with a constant default rewrites no row.
alter table tasks add column keeps_state bigint not null default 0;
alter type task_insert add attribute keeps_state bigint;
alter type task_update add attribute keeps_state bigint;

-- The last turn for which the base is valid; 0 means all.
alter table call_state_bases add column turn bigint not null default 0;
