-- +goose Up
-- The columns are described with store.Task.
alter table tasks add column shared_key text not null default '';
alter table tasks add column other_creators text not null default '';
