-- +goose Up
-- The columns are described with store.Task. A column with a constant default rewrites no row.
alter table tasks add column version integer not null default 0;
alter table tasks add column polling integer not null default 0;
alter table tasks add column held_below integer not null default 0;
alter table tasks add column spared text not null default '';
alter table tasks add column is_exclusive integer not null default 0;
