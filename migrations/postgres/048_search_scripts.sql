-- +goose Up
-- The length of an entry's terms, if they include the digits of all scripts and the runs of scripts without spaces.
-- The previous release writes neither and sets only terms_length, so a gateway knows to write its entries again.
alter table call_words add column scripts_length bigint not null default -1;
