-- +goose Up
-- The attempt in which a trigger's call has opened its view of the state. It is 0 for all other calls, and if the
-- previous release has opened the view.
alter table call_state_bases add column opened_in bigint not null default 0;
