-- +goose Up
-- If the message is done: the distance from the committed position to its position. Otherwise 0.
alter table retries add column done_ahead bigint not null default 0;
