-- +goose Up
-- 1 if the file is deleted, and the row remains only because its bytes were not found. Otherwise 0.
alter table files add column tombstone bigint not null default 0;
