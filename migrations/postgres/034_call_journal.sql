-- +goose Up
-- The records of the calls' ordered journals. A row with a negative seq is a staged part of a write.
create table call_journal (
	task_id   text collate "C" not null,
	seq       bigint not null,
	workspace text collate "C" not null,
	digest    bytea not null,
	showing   text collate "C" not null,
	write_id  text collate "C" not null,
	steps     bigint not null, -- the successful steps up to this record
	bytes     bigint not null, -- the size of the records and the failed steps up to this record
	size      bigint not null,
	diverged  bigint not null, -- 1 if the record has a CUT
	data      bytea not null,
	primary key (task_id, seq)
);

create trigger journal_charged after insert or delete on call_journal for each row execute function step_charged();

-- A column with a constant default rewrites no row.
alter table tasks add column needs_journal bigint not null default 0;
alter type task_insert add attribute needs_journal bigint;
alter type task_update add attribute needs_journal bigint;

-- The journal counts in a call's stored bytes.
drop view call_usage;
create view call_usage as
	select t.id, t.created_at, t.workspace, t.root_caller as caller, t.implementation, 1 as calls,
		octet_length(t.payload)
			+ coalesce((select bytes from task_events where task_id = t.id order by seq desc limit 1), 0)
			+ case when t.steps = 0 then 0 else coalesce((select sum(size) from call_steps where task_id = t.id), 0)
				+ coalesce((select sum(size) from call_journal where task_id = t.id), 0) end
			+ coalesce((select sum(size) from call_state where task_id = t.id), 0)
			+ coalesce((select sum(f.size) from file_links l join files f on f.id = l.file_id
				where l.task_id = t.id and (l.role = 'handler' or l.role = 'call' and t.link = '' and f.uploader = t.owner)), 0) as bytes,
		coalesce(k.input_tokens, 0) as input_tokens, coalesce(k.output_tokens, 0) as output_tokens
	from tasks t left join call_tokens k on k.task_id = t.id where t.owner <> '';

-- +goose StatementBegin
create or replace function calls_metered() returns trigger language plpgsql as $$
begin
	with measured as (select t.id, t.created_at, t.workspace, t.root_caller as caller, t.implementation, 1 as calls,
		octet_length(t.payload)
			+ coalesce((select bytes from task_events where task_id = t.id order by seq desc limit 1), 0)
			+ case when t.steps = 0 then 0 else coalesce((select sum(size) from call_steps where task_id = t.id), 0)
				+ coalesce((select sum(size) from call_journal where task_id = t.id), 0) end
			+ coalesce((select sum(size) from call_state where task_id = t.id), 0)
			+ coalesce((select sum(f.size) from file_links l join files f on f.id = l.file_id
				where l.task_id = t.id and (l.role = 'handler' or l.role = 'call' and t.link = '' and f.uploader = t.owner)), 0) as bytes,
		coalesce(k.input_tokens, 0) as input_tokens, coalesce(k.output_tokens, 0) as output_tokens
	from old_tasks t left join call_tokens k on k.task_id = t.id where t.owner <> '')
	insert into daily_usage select created_at - created_at % 86400000, workspace, caller, implementation, sum(calls), sum(bytes), sum(input_tokens), sum(output_tokens)
	from measured group by 1, 2, 3, 4 order by 1, 2, 3, 4
	on conflict (day_start, workspace, caller, implementation) do update set calls = daily_usage.calls + excluded.calls, bytes = daily_usage.bytes + excluded.bytes,
		input_tokens = daily_usage.input_tokens + excluded.input_tokens, output_tokens = daily_usage.output_tokens + excluded.output_tokens;
	delete from call_tokens where task_id = any(array(select id from old_tasks where owner <> ''));
	return null;
end $$;
-- +goose StatementEnd
