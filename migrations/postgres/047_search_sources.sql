-- +goose Up
-- An entry of the search index records the revision of its call and the title from which it was made.
alter table call_words add column call_rev bigint not null default 0;
alter table call_words add column chat_title bytea not null default '';
-- The previous release writes fewer terms and does not set their length, so a gateway knows to write them again.
alter table call_words add column terms_length bigint not null default -1;
