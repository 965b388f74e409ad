-- +goose Up
-- The queue of a pool's tasks by customer. No other query spells the mode like this, so none takes this index.
create index tasks_pool_customers on tasks (workspace, implementation, precedence desc, customer, priority desc, created_at, id)
	where state = 'queued' and due_at = 0 and owner = '' and nullif(mode, 'pool') is null;
