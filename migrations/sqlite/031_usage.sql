-- +goose Up
alter table call_steps add column saved_at integer not null default 0;

create table call_tokens (
	task_id       text not null primary key,
	input_tokens  integer not null,
	output_tokens integer not null
) strict, without rowid;

-- The totals of deleted calls. day_start is in Unix milliseconds.
create table daily_usage (
	day_start      integer not null,
	workspace      text not null,
	caller         text not null,
	implementation text not null,
	calls          integer not null,
	bytes          integer not null,
	input_tokens   integer not null,
	output_tokens  integer not null,
	primary key (day_start, workspace, caller, implementation)
) strict, without rowid;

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

-- +goose StatementBegin
create trigger calls_metered before delete on tasks when old.owner <> '' begin
	insert into daily_usage select created_at - created_at % 86400000, workspace, caller, implementation, calls, bytes, input_tokens, output_tokens
	from call_usage where id = old.id
	on conflict (day_start, workspace, caller, implementation) do update set calls = daily_usage.calls + excluded.calls, bytes = daily_usage.bytes + excluded.bytes,
		input_tokens = daily_usage.input_tokens + excluded.input_tokens, output_tokens = daily_usage.output_tokens + excluded.output_tokens;
	delete from call_tokens where task_id = old.id;
end;
-- +goose StatementEnd
