-- +goose Up
-- See store.AgentControl.
alter table agent_controls add column pauses_tasks integer not null default 0;
alter table agent_controls add column limits_tasks integer not null default 0;
