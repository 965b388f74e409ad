-- +goose Up
alter table call_steps add column saved_at bigint not null default 0;

create table call_tokens (
	task_id       text collate "C" not null primary key,
	input_tokens  bigint not null,
	output_tokens bigint not null
);

-- The totals of deleted calls. day_start is in Unix milliseconds.
create table daily_usage (
	day_start      bigint not null,
	workspace      text collate "C" not null,
	caller         text collate "C" not null,
	implementation text collate "C" not null,
	calls          bigint not null,
	bytes          bigint not null,
	input_tokens   bigint not null,
	output_tokens  bigint not null,
	primary key (day_start, workspace, caller, implementation)
);

create index daily_usage_by_caller on daily_usage (caller);

-- A file counts for the call whose handler or root caller has uploaded it.
create view call_usage as
	select t.id, t.created_at, t.workspace, t.root_caller as caller, t.implementation, 1 as calls,
		octet_length(t.payload)
			+ coalesce((select bytes from task_events where task_id = t.id order by seq desc limit 1), 0)
			+ case when t.steps = 0 then 0 else coalesce((select sum(size) from call_steps where task_id = t.id), 0) end
			+ coalesce((select sum(f.size) from file_links l join files f on f.id = l.file_id
				where l.task_id = t.id and (l.role = 'handler' or l.role = 'call' and t.link = '' and f.uploader = t.owner)), 0) as bytes,
		coalesce(k.input_tokens, 0) as input_tokens, coalesce(k.output_tokens, 0) as output_tokens
	from tasks t left join call_tokens k on k.task_id = t.id where t.owner <> '';

-- The function measures as call_usage does. Triggers run in the order of their names, so the files are still linked.
-- +goose StatementBegin
create function calls_metered() returns trigger language plpgsql as $$
begin
	with measured as (select t.id, t.created_at, t.workspace, t.root_caller as caller, t.implementation, 1 as calls,
		octet_length(t.payload)
			+ coalesce((select bytes from task_events where task_id = t.id order by seq desc limit 1), 0)
			+ case when t.steps = 0 then 0 else coalesce((select sum(size) from call_steps where task_id = t.id), 0) end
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

create trigger calls_metered after delete on tasks referencing old table as old_tasks execute function calls_metered();
