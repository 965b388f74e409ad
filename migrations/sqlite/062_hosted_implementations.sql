-- +goose Up
-- See store.Implementation.Hosted.
alter table implementations add column hosted integer not null default 0;
