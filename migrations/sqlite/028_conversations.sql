-- +goose Up
-- Columns are described with store.Task, store.Conversations and store.CallState.
alter table tasks add column gate text not null default '';

-- The retention of a call that its conversation keeps runs from this time.
alter table tasks add column expires_from integer not null default 0;
drop index tasks_ended;
create index tasks_ended on tasks ((case when expires_from > ended_at then expires_from else ended_at end)) where ended_at > 0 and kept = 0;

drop index tasks_conversation;
create index tasks_conversation on tasks (workspace, conversation_owner, context_id, created_at, id) where owner <> '' and context_id <> '';
create index tasks_thread on tasks (workspace, conversation_owner, context_id, implementation, target, gate, created_at, id)
	where owner <> '' and context_id <> '' and ended_at = 0;
create index tasks_blocked on tasks (workspace, conversation_owner, context_id, implementation, target) where gate in ('queue', 'interrupt', 'reject');

-- last_at and last_id are the creation time and the id of the last call.
create table conversations (
	workspace     text not null,
	owner         text not null,
	context_id    text not null,
	title         blob not null,
	renamed       integer not null,
	used_at       integer not null,
	last_at       integer not null,
	last_id       text not null,
	state_version integer not null,
	primary key (workspace, owner, context_id)
) strict;

create index conversations_by_use on conversations (workspace, owner, used_at, last_id);

insert into conversations
	select c.workspace, c.conversation_owner, c.context_id,
		(select case when spec like '%"media_type":"%' and spec not like '%"media_type":"text/%' then x'' else coalesce(substr(payload, 1, 256), x'') end from tasks
			where workspace = c.workspace and conversation_owner = c.conversation_owner and context_id = c.context_id and owner <> '' and context_id <> ''
			order by created_at, id limit 1),
		0, max(c.created_at), max(c.created_at), max(c.id), 0
	from tasks c where c.owner <> '' and c.context_id <> '' group by c.workspace, c.conversation_owner, c.context_id;

-- The when_busy of targets that are not parallel. target is empty for a pool.
create table call_defaults (
	workspace      text not null,
	implementation text not null,
	target         text not null,
	gate           text not null,
	set_at         integer not null,
	primary key (workspace, implementation, target)
) strict;

create table call_histories (
	task_id   text not null primary key,
	workspace text not null,
	seqs      text not null -- JSON
) strict;

create table call_state (
	workspace      text not null,
	owner          text not null,
	context_id     text not null,
	implementation text not null,
	target         text not null,
	task_id        text not null,
	key            text not null,
	version        integer not null,
	deleted        integer not null,
	size           integer not null,
	value          blob not null,
	primary key (task_id, key, version)
) strict;

create index call_state_by_key on call_state (workspace, owner, context_id, implementation, target, key, version);
create index call_state_pending on call_state (workspace, owner, context_id, task_id) where version = 9223372036854775807;

create table call_state_bases (
	task_id text not null primary key,
	base    integer not null,
	keys    integer not null,
	bytes   integer not null
) strict;

-- A conversation goes with its last call.
-- +goose StatementBegin
create trigger calls_removed after delete on tasks when old.owner <> '' begin
	delete from call_histories where task_id = old.id;
	delete from call_state_bases where task_id = old.id;
	delete from call_state where task_id = old.id and version = 9223372036854775807;
	delete from conversations where workspace = old.workspace and owner = old.conversation_owner and context_id = old.context_id
		and not exists (select 1 from tasks where workspace = old.workspace and conversation_owner = old.conversation_owner
			and context_id = old.context_id and owner <> '' and context_id <> '');
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger conversation_removed after delete on conversations begin
	delete from call_state where workspace = old.workspace and owner = old.owner and context_id = old.context_id;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger state_inserted after insert on call_state begin
	insert into workspace_bytes values (new.workspace, 'keys', new.size) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger state_deleted after delete on call_state begin
	update workspace_bytes set bytes = bytes - old.size where workspace = old.workspace and kind = 'keys';
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger history_inserted after insert on call_histories begin
	insert into workspace_bytes values (new.workspace, 'tasks', octet_length(new.seqs)) on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
-- +goose StatementEnd

-- +goose StatementBegin
create trigger history_deleted after delete on call_histories begin
	update workspace_bytes set bytes = bytes - octet_length(old.seqs) where workspace = old.workspace and kind = 'tasks';
end;
-- +goose StatementEnd
