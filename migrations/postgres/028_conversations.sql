-- +goose Up
-- Columns are described with store.Task, store.Conversations and store.CallState.
alter table tasks add column gate text collate "C" not null default '';
alter type task_insert add attribute gate text;
alter type task_update add attribute gate text;

-- The retention of a call that its conversation keeps runs from this time.
alter table tasks add column expires_from bigint not null default 0;
drop index tasks_ended;
create index tasks_ended on tasks ((case when expires_from > ended_at then expires_from else ended_at end)) where ended_at > 0 and kept = 0;

drop index tasks_conversation;
create index tasks_conversation on tasks (workspace, conversation_owner, context_id, created_at, id) where owner <> '' and context_id <> '';
create index tasks_thread on tasks (workspace, conversation_owner, context_id, implementation, target, gate, created_at, id)
	where owner <> '' and context_id <> '' and ended_at = 0;
create index tasks_blocked on tasks (workspace, conversation_owner, context_id, implementation, target) where gate in ('queue', 'interrupt', 'reject');

-- last_at and last_id are the creation time and the id of the last call.
create table conversations (
	workspace     text collate "C" not null,
	owner         text collate "C" not null,
	context_id    text collate "C" not null,
	title         bytea not null,
	renamed       bigint not null,
	used_at       bigint not null,
	last_at       bigint not null,
	last_id       text collate "C" not null,
	state_version bigint not null,
	primary key (workspace, owner, context_id)
);

create index conversations_by_use on conversations (workspace, owner, used_at, last_id);

insert into conversations
	select c.workspace, c.conversation_owner, c.context_id,
		(select case when spec like '%"media_type":"%' and spec not like '%"media_type":"text/%' then ''::bytea else coalesce(substr(payload, 1, 256), ''::bytea) end from tasks
			where workspace = c.workspace and conversation_owner = c.conversation_owner and context_id = c.context_id and owner <> '' and context_id <> ''
			order by created_at, id limit 1),
		0, max(c.created_at), max(c.created_at), max(c.id), 0
	from tasks c where c.owner <> '' and c.context_id <> '' group by c.workspace, c.conversation_owner, c.context_id;

-- The when_busy of targets that are not parallel. target is empty for a pool.
create table call_defaults (
	workspace      text collate "C" not null,
	implementation text collate "C" not null,
	target         text collate "C" not null,
	gate           text collate "C" not null,
	set_at         bigint not null,
	primary key (workspace, implementation, target)
);

create table call_histories (
	task_id   text collate "C" not null primary key,
	workspace text collate "C" not null,
	seqs      text collate "C" not null -- JSON
);

create table call_state (
	workspace      text collate "C" not null,
	owner          text collate "C" not null,
	context_id     text collate "C" not null,
	implementation text collate "C" not null,
	target         text collate "C" not null,
	task_id        text collate "C" not null,
	key            text collate "C" not null,
	version        bigint not null,
	deleted        bigint not null,
	size           bigint not null,
	value          bytea not null,
	primary key (task_id, key, version)
);

create index call_state_by_key on call_state (workspace, owner, context_id, implementation, target, key, version);
create index call_state_pending on call_state (workspace, owner, context_id, task_id) where version = 9223372036854775807;

create table call_state_bases (
	task_id text collate "C" not null primary key,
	base    bigint not null,
	keys    bigint not null,
	bytes   bigint not null
);

-- A conversation goes with its last call. The lock comes first, so that the next statement sees a call
-- that was being added.
-- +goose StatementBegin
create function calls_removed() returns trigger language plpgsql as $$
begin
	delete from call_histories where task_id = any(array(select id from old_tasks where owner <> ''));
	delete from call_state_bases where task_id = any(array(select id from old_tasks where owner <> ''));
	delete from call_state where task_id = any(array(select id from old_tasks where owner <> '')) and version = 9223372036854775807;
	perform from conversations where (workspace, owner, context_id) in (select workspace, conversation_owner, context_id from old_tasks where context_id <> '')
		order by workspace, owner, context_id for update;
	delete from conversations c where (workspace, owner, context_id) in (select workspace, conversation_owner, context_id from old_tasks where context_id <> '')
		and (select 1 from tasks where workspace = c.workspace and conversation_owner = c.owner and context_id = c.context_id
			and owner <> '' and context_id <> '' limit 1) is null;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function conversation_removed() returns trigger language plpgsql as $$
begin
	delete from call_state where workspace = old.workspace and owner = old.owner and context_id = old.context_id;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function state_charged() returns trigger language plpgsql as $$
begin
	if tg_op = 'INSERT' then
		perform charge(new.workspace, 'keys', new.size);
	else
		perform charge(old.workspace, 'keys', -old.size);
	end if;
	return null;
end $$;
-- +goose StatementEnd

-- +goose StatementBegin
create function history_charged() returns trigger language plpgsql as $$
begin
	if tg_op = 'INSERT' then
		perform charge(new.workspace, 'tasks', octet_length(new.seqs));
	else
		perform charge(old.workspace, 'tasks', -octet_length(old.seqs));
	end if;
	return null;
end $$;
-- +goose StatementEnd

create trigger calls_removed after delete on tasks referencing old table as old_tasks execute function calls_removed();
create trigger conversation_removed after delete on conversations for each row execute function conversation_removed();
create trigger state_charged after insert or delete on call_state for each row execute function state_charged();
create trigger history_charged after insert or delete on call_histories for each row execute function history_charged();
