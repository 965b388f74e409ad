-- +goose Up
-- See store.Task.Customer.
alter table tasks add column customer text not null default '';
