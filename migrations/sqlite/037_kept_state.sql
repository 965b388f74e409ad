-- +goose Up
-- See store.Replay.KeepsState. A column with a constant default rewrites no row.
alter table tasks add column keeps_state integer not null default 0;

-- The last turn for which the base is valid; 0 means all.
alter table call_state_bases add column turn integer not null default 0;
