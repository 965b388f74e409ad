-- +goose Up
-- See store.Implementation.Hosted.
alter table implementations add column hosted bigint not null default 0;
