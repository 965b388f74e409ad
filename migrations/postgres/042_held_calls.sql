-- +goose NO TRANSACTION
-- +goose Up
-- The calls that wait for a handler that fits their journal. No other call writes this index.
create index concurrently if not exists tasks_on_hold on tasks (workspace, implementation, state, changed_at, id)
	where substr(missed, 1, 5) = 'held:' and (wait = '' or wait like '%"key":"held"%');
