-- +goose Up
-- From this version on, events can have rows of the kind 'opening'; package tables describes them.

-- +goose Down
-- The statuses of an opening become rows again, with the time of its last piece.
insert into task_events
	select task_id, s.seq, 1, 'status', s.name, '', x'', at, 0, 0, 64 * s.seq, 0, ''
	from task_events, (select 1 as seq, 'queued' as name union all select 2, 'running') as s where kind = 'opening';
update task_events set kind = 'pack', data = substr(data, 17) where kind = 'opening';
