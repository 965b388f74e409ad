-- +goose NO TRANSACTION
-- +goose Up
-- Counts the open tasks of a customer that no worker's slots bound. A task that starts at once never enters this index.
create index concurrently if not exists tasks_idle_customers on tasks (workspace, customer)
	where ended_at = 0 and customer <> '' and (mode = 'self' or nullif(nullif(state, 'assigned'), 'running') is not null);

-- The completed tasks that are not calls, for their own retention. No other query spells the state like this.
create index concurrently if not exists tasks_completed on tasks (ended_at) where owner = '' and nullif(state, 'completed') is null;
