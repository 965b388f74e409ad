-- +goose NO TRANSACTION
-- +goose Up
-- The first four indexes serve an operator's search for calls. They omit the calls that a worker has, so a call
-- that starts at once writes each of them only when it ends. No other condition implies the one with nullif, so
-- they change the plan of no other query. The columns after created_at let a count skip the table.
create index concurrently if not exists tasks_by_context on tasks (context_id, created_at, workspace)
	where context_id <> '' and owner <> '' and nullif(nullif(state, 'assigned'), 'running') is not null;
create index concurrently if not exists tasks_by_end_user on tasks (substr(root_caller, strpos(root_caller, '#') + 1), created_at, root_caller, workspace, link)
	where strpos(root_caller, '#') > 0 and owner <> '' and nullif(nullif(state, 'assigned'), 'running') is not null;
create index concurrently if not exists tasks_by_agent on tasks (implementation, state, created_at, workspace)
	where owner <> '' and nullif(nullif(state, 'assigned'), 'running') is not null;
-- This condition names the states in the other order, so that a search by agent cannot take this index.
create index concurrently if not exists tasks_calls on tasks (state, created_at, link)
	where owner <> '' and nullif(nullif(state, 'running'), 'assigned') is not null;

create index concurrently if not exists tasks_failed on tasks (ended_at) where state = 'failed' and ended_at > 0;
