-- +goose Up
-- The records of the calls' ordered journals. A row with a negative seq is a staged part of a write.
create table call_journal (
	task_id   text not null,
	seq       integer not null,
	workspace text not null,
	digest    blob not null,
	showing   text not null,
	write_id  text not null,
	steps     integer not null, -- the successful steps up to this record
	bytes     integer not null, -- the size of the records and the failed steps up to this record
	size      integer not null,
	diverged  integer not null, -- 1 if the record has a CUT
	data      blob not null,
	primary key (task_id, seq)
) strict;

-- +goose StatementBegin
create trigger journal_inserted after insert on call_journal begin
	insert into workspace_bytes values (new.workspace, 'task_events', new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger journal_deleted after delete on call_journal begin
	update workspace_bytes set bytes = bytes - old.size where workspace = old.workspace and kind = 'task_events';
end;
-- +goose StatementEnd

-- A column with a constant default rewrites no row.
alter table tasks add column needs_journal integer not null default 0;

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
