-- +goose Up
-- See store.Task.Customer.
alter table tasks add column customer text not null default '';

-- +goose Down
alter table tasks drop column customer;
