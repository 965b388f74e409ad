SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE TYPE public.task_insert AS (
	id text,
	task_type text,
	workspace text,
	creator text,
	target text,
	implementation text,
	mode text,
	parent_id text,
	root_id text,
	context_id text,
	correlation_id text,
	idempotency_key text,
	class bigint,
	priority bigint,
	max_attempts bigint,
	authority_mode text,
	subject_type text,
	subject_id text,
	root_subject_type text,
	root_subject_id text,
	grant_id text,
	root_grant_id text,
	parent_grant_id text,
	spec text,
	created_at bigint,
	owner text,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	rev bigint,
	told bigint,
	write_id text,
	payload bytea,
	tree_id text,
	link text,
	root_caller text,
	conversation_owner text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	kept bigint,
	precedence bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint
);
CREATE TYPE public.task_insert_v2 AS (
	id text,
	task_type text,
	workspace text,
	creator text,
	target text,
	implementation text,
	mode text,
	parent_id text,
	root_id text,
	context_id text,
	correlation_id text,
	idempotency_key text,
	class bigint,
	priority bigint,
	max_attempts bigint,
	authority_mode text,
	subject_type text,
	subject_id text,
	root_subject_type text,
	root_subject_id text,
	grant_id text,
	root_grant_id text,
	parent_grant_id text,
	spec text,
	created_at bigint,
	owner text,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	rev bigint,
	told bigint,
	write_id text,
	payload bytea,
	tree_id text,
	link text,
	root_caller text,
	conversation_owner text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	kept bigint,
	precedence bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint
);
CREATE TYPE public.task_insert_v3 AS (
	id text,
	task_type text,
	workspace text,
	creator text,
	target text,
	implementation text,
	mode text,
	parent_id text,
	root_id text,
	context_id text,
	correlation_id text,
	idempotency_key text,
	class bigint,
	priority bigint,
	max_attempts bigint,
	authority_mode text,
	subject_type text,
	subject_id text,
	root_subject_type text,
	root_subject_id text,
	grant_id text,
	root_grant_id text,
	parent_grant_id text,
	spec text,
	created_at bigint,
	owner text,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	rev bigint,
	told bigint,
	write_id text,
	payload bytea,
	tree_id text,
	link text,
	root_caller text,
	conversation_owner text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	kept bigint,
	precedence bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint,
	silent_since text,
	silent_workers text
);
CREATE TYPE public.task_insert_v4 AS (
	id text,
	task_type text,
	workspace text,
	creator text,
	target text,
	implementation text,
	mode text,
	parent_id text,
	root_id text,
	context_id text,
	correlation_id text,
	idempotency_key text,
	class bigint,
	priority bigint,
	max_attempts bigint,
	authority_mode text,
	subject_type text,
	subject_id text,
	root_subject_type text,
	root_subject_id text,
	grant_id text,
	root_grant_id text,
	parent_grant_id text,
	spec text,
	created_at bigint,
	owner text,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	rev bigint,
	told bigint,
	write_id text,
	payload bytea,
	tree_id text,
	link text,
	root_caller text,
	conversation_owner text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	kept bigint,
	precedence bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint,
	silent_since text,
	silent_workers text,
	customer text
);
CREATE TYPE public.task_insert_v5 AS (
	id text,
	task_type text,
	workspace text,
	creator text,
	target text,
	implementation text,
	mode text,
	parent_id text,
	root_id text,
	context_id text,
	correlation_id text,
	idempotency_key text,
	class bigint,
	priority bigint,
	max_attempts bigint,
	authority_mode text,
	subject_type text,
	subject_id text,
	root_subject_type text,
	root_subject_id text,
	grant_id text,
	root_grant_id text,
	parent_grant_id text,
	spec text,
	created_at bigint,
	owner text,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	rev bigint,
	told bigint,
	write_id text,
	payload bytea,
	tree_id text,
	link text,
	root_caller text,
	conversation_owner text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	kept bigint,
	precedence bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint,
	silent_since text,
	silent_workers text,
	customer text,
	shared_key text,
	other_creators text
);
CREATE TYPE public.task_update AS (
	id text,
	rev bigint,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	told bigint,
	write_id text,
	max_attempts bigint,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint
);
CREATE TYPE public.task_update_v2 AS (
	id text,
	rev bigint,
	max_attempts bigint,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	told bigint,
	write_id text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint
);
CREATE TYPE public.task_update_v3 AS (
	id text,
	rev bigint,
	max_attempts bigint,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	told bigint,
	write_id text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint,
	silent_since text,
	silent_workers text
);
CREATE TYPE public.task_update_v4 AS (
	id text,
	rev bigint,
	max_attempts bigint,
	state text,
	attempt bigint,
	assigned_to text,
	holder text,
	holder_session text,
	holder_gateway text,
	launch text,
	token_hash text,
	profile text,
	reason text,
	wait text,
	resume_to text,
	missed text,
	changed_at bigint,
	started_at bigint,
	ended_at bigint,
	disconnected_at bigint,
	paused_at bigint,
	due_at bigint,
	holder_instance text,
	operations text,
	turn bigint,
	told bigint,
	write_id text,
	resumable bigint,
	needs_resumable bigint,
	plain bigint,
	steps bigint,
	losses bigint,
	repeated_bytes bigint,
	deadline_at bigint,
	parent_attempt bigint,
	gate text,
	needs_journal bigint,
	keeps_state bigint,
	version bigint,
	polling bigint,
	held_below bigint,
	spared text,
	is_exclusive bigint,
	silent_since text,
	silent_workers text,
	shared_key text,
	other_creators text
);
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.task_events (
    task_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    attempt bigint NOT NULL,
    kind text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    media_type text NOT NULL COLLATE pg_catalog."C",
    data bytea NOT NULL,
    at bigint NOT NULL,
    turn bigint NOT NULL,
    written bigint NOT NULL,
    bytes bigint NOT NULL,
    counted bigint NOT NULL,
    detail text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.task_events ALTER COLUMN task_id SET (n_distinct=-0.2, n_distinct_inherited=-0.2);
CREATE FUNCTION public.append_task_event(task text, attempt bigint, kind text, name text, data bytea, at bigint, size bigint, detail text) RETURNS public.task_events
    LANGUAGE plpgsql
    AS $$
declare
	head record;
	added task_events;
begin
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		added := (task, head.seq + 1, attempt, kind, name, '', data, at, head.turn, head.written, head.bytes + size,
			case when head.bytes - head.counted < 1024 then head.counted else head.bytes end, detail);
		insert into task_events values (added.*) on conflict do nothing;
		exit when found;
	end loop;
	if added.counted > head.counted then
		perform task_count(workspace, 0, added.counted - head.counted) from tasks where id = task;
	end if;
	return added;
end $$;
CREATE FUNCTION public.calls_metered() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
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
CREATE FUNCTION public.calls_metered_by_model() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	with deleted as (delete from model_tokens where task_id = any(array(select id from old_tasks where owner <> ''))
		returning task_id, model, input_tokens, output_tokens)
	insert into daily_models (day_start, workspace, model, calls, input_tokens, output_tokens)
	select t.created_at - t.created_at % 86400000, t.workspace, m.model, count(*), sum(m.input_tokens), sum(m.output_tokens)
	from old_tasks t join deleted m on m.task_id = t.id group by 1, 2, 3 order by 1, 2, 3
	on conflict (day_start, workspace, model) do update set calls = daily_models.calls + excluded.calls,
		input_tokens = daily_models.input_tokens + excluded.input_tokens, output_tokens = daily_models.output_tokens + excluded.output_tokens;
	delete from budget_roots where root = any(array(select id from old_tasks where owner <> ''));
	return null;
end $$;
CREATE FUNCTION public.calls_removed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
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
CREATE FUNCTION public.card_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op <> 'INSERT' then
		perform charge(old.workspace, 'cards', -(256 + octet_length(old.summary) + octet_length(old.document)));
	end if;
	if tg_op <> 'DELETE' then
		perform charge(new.workspace, 'cards', 256 + octet_length(new.summary) + octet_length(new.document));
	end if;
	return null;
end $$;
CREATE FUNCTION public.charge(space text, what text, more bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
declare
	free tid;
begin
	if space = '' then
		return;
	end if;
	select ctid into free from workspace_bytes where workspace = space and kind = what order by shard desc limit 1 for update skip locked;
	update workspace_bytes set shard = current_shard(shard), bytes = bytes + more where ctid = free;
	if not found then
		insert into workspace_bytes values (space, what, current_shard(''), more);
	end if;
end $$;
CREATE FUNCTION public.conversation_removed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	delete from call_state where workspace = old.workspace and owner = old.owner and context_id = old.context_id;
	return null;
end $$;
CREATE FUNCTION public.current_shard(shard text) RETURNS text
    LANGUAGE plpgsql
    AS $$
declare
	period text := pg_current_xact_id()::text::bigint / 32;
begin
	if split_part(shard, ' ', 3) = period then
		return shard;
	end if;
	-- The time comes first, because a restore resets the transaction ids.
	return concat('y', (extract(epoch from clock_timestamp()) * 1e6)::bigint, ' ', pg_backend_pid(), ' ', period);
end $$;
CREATE FUNCTION public.file_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op = 'INSERT' then
		perform charge(new.workspace, 'files', 1024 + new.size);
	else
		perform charge(old.workspace, 'files', -(1024 + old.size));
		delete from file_links where file_id = old.id;
	end if;
	return null;
end $$;
CREATE FUNCTION public.files_released() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
	calls text[] := array(select id from old_tasks where owner <> '');
	released text[] := array(select file_id from file_links where task_id = any(calls));
begin
	if cardinality(released) > 0 then
		perform from files where id = any(released) order by id for update;
		update files set due_at = 1 where id = any(released);
		delete from file_links where task_id = any(calls);
	end if;
	return null;
end $$;
CREATE FUNCTION public.grant_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op <> 'INSERT' then
		perform charge(split_part(old.workspaces, e'\n', 2), 'grants', -(512 + octet_length(old.terms)));
	end if;
	if tg_op <> 'DELETE' then
		perform charge(split_part(new.workspaces, e'\n', 2), 'grants', 512 + octet_length(new.terms));
	end if;
	return null;
end $$;
CREATE FUNCTION public.history_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op = 'INSERT' then
		perform charge(new.workspace, 'tasks', octet_length(new.seqs));
	else
		perform charge(old.workspace, 'tasks', -octet_length(old.seqs));
	end if;
	return null;
end $$;
CREATE FUNCTION public.key_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op <> 'INSERT' then
		perform charge(old.charged_to, 'keys', -((old.size + 1023) / 1024 * 1024));
	end if;
	if tg_op <> 'DELETE' then
		perform charge(new.charged_to, 'keys', (new.size + 1023) / 1024 * 1024);
	end if;
	return null;
end $$;
CREATE FUNCTION public.private_report_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
	growth bigint := coalesce(octet_length(new.report), 0) - coalesce(octet_length(old.report), 0);
begin
	if growth <> 0 then
		perform charge(coalesce(new.workspace, old.workspace), 'tasks', growth);
	end if;
	return null;
end $$;
CREATE FUNCTION public.prune_to_floor() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	delete from segments where address = new.address and last_position <= new.floor;
	delete from notes where address = new.address and last_position <= new.floor;
	return null;
end $$;
CREATE FUNCTION public.prune_to_position() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	delete from segments where address = new.address and last_position <= new.position;
	delete from notes where address = new.address and coalesce(last_position, position) <= new.position;
	return null;
end $$;
CREATE FUNCTION public.release_children() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	update tasks set kept = 0 where parent_id = any (array(select id from old_tasks where owner <> '')) and parent_id <> '' and kept = 1;
	return null;
end $$;
CREATE FUNCTION public.report_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform charge(old.workspace, 'tasks', coalesce(octet_length(new.last_report), 0) - octet_length(old.last_report));
	return null;
end $$;
CREATE FUNCTION public.rows_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform charge(workspace, tg_argv[0], tg_argv[1]::bigint * sum(size)::bigint) from changed group by workspace;
	return null;
end $$;
CREATE FUNCTION public.state_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op = 'INSERT' then
		perform charge(new.workspace, 'keys', new.size);
	else
		perform charge(old.workspace, 'keys', -old.size);
	end if;
	return null;
end $$;
CREATE FUNCTION public.step_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_op <> 'INSERT' then
		perform charge(old.workspace, 'task_events', -old.size);
	end if;
	if tg_op <> 'DELETE' then
		perform charge(new.workspace, 'task_events', new.size);
	end if;
	return null;
end $$;
CREATE FUNCTION public.task_count(space text, more_tasks bigint, more_bytes bigint) RETURNS void
    LANGUAGE sql
    AS $$select task_count(space, more_tasks, more_bytes, 0)$$;
CREATE FUNCTION public.task_count(space text, more_tasks bigint, more_events bigint, more_bytes bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
declare
	free tid;
begin
	select ctid into free from task_counts where workspace = space order by shard desc limit 1 for update skip locked;
	update task_counts set shard = current_shard(shard), tasks = tasks + more_tasks, event_bytes = event_bytes + more_events, task_bytes = task_bytes + more_bytes
		where ctid = free;
	if not found then
		insert into task_counts values (space, current_shard(''), more_tasks, more_events, more_bytes);
	end if;
end $$;
CREATE FUNCTION public.task_count_down() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	update task_counts set tasks = tasks - 1 where workspace = old.workspace and shard = right(old.id, 1);
	return null;
end $$;
CREATE FUNCTION public.task_count_up() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	insert into task_counts (workspace, shard, tasks) values (new.workspace, right(new.id, 1), 1)
		on conflict (workspace, shard) do update set tasks = task_counts.tasks + 1;
	return null;
end $$;
CREATE FUNCTION public.task_sides_removed() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
	ids text[] := array(select id from old_tasks);
begin
	delete from task_viewers where task_id = any(ids);
	delete from private_reports where task_id = any(ids);
	delete from task_ends where task_id = any(ids);
	return null;
end $$;
CREATE FUNCTION public.tasks_inserted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform task_count(workspace, count(*) filter (where ended_at = 0), 0,
		sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))::bigint) from new_tasks t group by workspace;
	return null;
end $$;
CREATE FUNCTION public.tasks_removed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform task_count(workspace, count(*) filter (where ended_at = 0) * -1,
		coalesce(-sum((select counted from task_events where task_id = t.id order by seq desc limit 1)), 0)::bigint,
		-sum(1024 + octet_length(payload) + octet_length(spec) + octet_length(task_type) + octet_length(context_id) + octet_length(correlation_id) + octet_length(idempotency_key)
			+ octet_length(wait) + 2 * octet_length(reason))::bigint)
		from old_tasks t group by workspace;
	insert into task_event_trash select id from old_tasks on conflict do nothing;
	return null;
end $$;
CREATE FUNCTION public.tasks_updated() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform task_count(workspace, sum(n), 0, sum(size)) from (
		select workspace, (ended_at = 0)::int as n, octet_length(wait) + 2 * octet_length(reason) as size from new_tasks
		union all select workspace, -(ended_at = 0)::int, -(octet_length(wait) + 2 * octet_length(reason)) from old_tasks
	) as changes group by workspace having sum(n) <> 0 or sum(size) <> 0;
	return null;
end $$;
CREATE FUNCTION public.tokens_reported() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
	added_input bigint := new.input_tokens - coalesce(old.input_tokens, 0);
	added_output bigint := new.output_tokens - coalesce(old.output_tokens, 0);
begin
	insert into call_tokens (task_id, input_tokens, output_tokens) values (new.task_id, added_input, added_output)
	on conflict (task_id) do update set input_tokens = call_tokens.input_tokens + excluded.input_tokens, output_tokens = call_tokens.output_tokens + excluded.output_tokens;
	insert into budget_charges (id, workspace, root_id, root, caller, implementation, target, tokens)
	select new.task_id || ' ' || new.model || ' ' || (new.input_tokens + new.output_tokens), c.workspace, c.root_id,
		c.budget ->> 'root', c.budget ->> 'caller', c.budget ->> 'implementation', c.budget ->> 'target', added_input + added_output
	from (select t.workspace, t.root_id, replace(replace(t.spec, repeat(chr(92), 2), chr(92) || 'u005c'), chr(92) || 'u0000', '')::json -> 'budget' as budget
		from tasks t where t.id = new.task_id and t.spec like '{"budget":%') as c;
	return null;
end $$;
CREATE FUNCTION public.words_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform charge(workspace, 'task_events', tg_argv[0]::bigint * 2 * sum(octet_length(terms))) from changed group by workspace;
	return null;
end $$;
CREATE FUNCTION public.words_removed() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
	delete from call_words where task_id = any(array(select id from old_tasks where owner <> '' and link = ''));
	return null;
end $$;
CREATE TABLE public.agent_controls (
    workspace text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL COLLATE pg_catalog."C",
    paused bigint NOT NULL,
    pause_reason text NOT NULL COLLATE pg_catalog."C",
    running bigint NOT NULL,
    per_caller bigint NOT NULL,
    updated_by text NOT NULL COLLATE pg_catalog."C",
    updated_at bigint NOT NULL,
    tokens_per_call bigint DEFAULT 0 NOT NULL,
    tokens_per_caller_day bigint DEFAULT 0 NOT NULL,
    pauses_tasks bigint DEFAULT 0 NOT NULL,
    limits_tasks bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.api_keys (
    id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    salt text NOT NULL COLLATE pg_catalog."C",
    hash text NOT NULL COLLATE pg_catalog."C",
    claims text NOT NULL COLLATE pg_catalog."C",
    created_by text NOT NULL COLLATE pg_catalog."C",
    revoked_by text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    revoked_at bigint NOT NULL,
    used_at bigint NOT NULL,
    change bigint NOT NULL
);
CREATE TABLE public.audit (
    origin text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    at bigint NOT NULL,
    gateway text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    actor text NOT NULL COLLATE pg_catalog."C",
    action text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL COLLATE pg_catalog."C",
    outcome text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    detail text NOT NULL COLLATE pg_catalog."C",
    times bigint NOT NULL,
    CONSTRAINT audit_seq_check CHECK ((seq >= 0)),
    CONSTRAINT audit_times_check CHECK ((times > 0))
);
CREATE TABLE public.budget_charges (
    id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    root_id text NOT NULL COLLATE pg_catalog."C",
    root text NOT NULL COLLATE pg_catalog."C",
    caller text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL COLLATE pg_catalog."C",
    tokens bigint NOT NULL
);
CREATE TABLE public.budget_days (
    caller text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    day_start bigint NOT NULL,
    target text NOT NULL COLLATE pg_catalog."C",
    tokens bigint NOT NULL
);
CREATE TABLE public.budget_roots (
    root text NOT NULL COLLATE pg_catalog."C",
    day_start bigint NOT NULL,
    tokens bigint NOT NULL
);
CREATE TABLE public.call_defaults (
    workspace text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL COLLATE pg_catalog."C",
    gate text NOT NULL COLLATE pg_catalog."C",
    set_at bigint NOT NULL,
    reads_messages bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.call_failures (
    task_id text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    at bigint NOT NULL,
    size bigint NOT NULL,
    cause text NOT NULL COLLATE pg_catalog."C",
    traceback text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.call_histories (
    task_id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    seqs text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.call_inputs (
    task_id text NOT NULL COLLATE pg_catalog."C",
    list text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    digest bytea NOT NULL,
    sent_seq bigint NOT NULL,
    read_seq bigint NOT NULL,
    bytes bigint NOT NULL,
    size bigint NOT NULL,
    data bytea NOT NULL
);
CREATE TABLE public.call_journal (
    task_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    digest bytea NOT NULL,
    showing text NOT NULL COLLATE pg_catalog."C",
    write_id text NOT NULL COLLATE pg_catalog."C",
    steps bigint NOT NULL,
    bytes bigint NOT NULL,
    size bigint NOT NULL,
    diverged bigint NOT NULL,
    data bytea NOT NULL
);
CREATE TABLE public.call_state (
    workspace text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    context_id text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL COLLATE pg_catalog."C",
    task_id text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    deleted bigint NOT NULL,
    size bigint NOT NULL,
    value bytea NOT NULL
);
CREATE TABLE public.call_state_bases (
    task_id text NOT NULL COLLATE pg_catalog."C",
    base bigint NOT NULL,
    keys bigint NOT NULL,
    bytes bigint NOT NULL,
    turn bigint DEFAULT 0 NOT NULL,
    opened_in bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.call_steps (
    task_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    failed bigint NOT NULL,
    media_type text NOT NULL COLLATE pg_catalog."C",
    size bigint NOT NULL,
    data bytea NOT NULL,
    files text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    saved_at bigint DEFAULT 0 NOT NULL,
    duration bigint DEFAULT 0 NOT NULL,
    tries bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.call_successors (
    task text NOT NULL COLLATE pg_catalog."C",
    approver text NOT NULL COLLATE pg_catalog."C",
    successor text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.call_tokens (
    task_id text NOT NULL COLLATE pg_catalog."C",
    input_tokens bigint NOT NULL,
    output_tokens bigint NOT NULL
);
CREATE TABLE public.file_links (
    task_id text NOT NULL COLLATE pg_catalog."C",
    file_id text NOT NULL COLLATE pg_catalog."C",
    role text NOT NULL COLLATE pg_catalog."C",
    linked_at bigint NOT NULL
);
CREATE TABLE public.files (
    id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    uploader text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    media_type text NOT NULL COLLATE pg_catalog."C",
    size bigint NOT NULL,
    sha256 text NOT NULL COLLATE pg_catalog."C",
    secret text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    due_at bigint NOT NULL,
    tombstone bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.tasks (
    id text NOT NULL COLLATE pg_catalog."C",
    task_type text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    creator text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    mode text NOT NULL COLLATE pg_catalog."C",
    parent_id text NOT NULL COLLATE pg_catalog."C",
    root_id text NOT NULL COLLATE pg_catalog."C",
    context_id text NOT NULL COLLATE pg_catalog."C",
    correlation_id text NOT NULL COLLATE pg_catalog."C",
    idempotency_key text NOT NULL COLLATE pg_catalog."C",
    class bigint NOT NULL,
    priority bigint NOT NULL,
    max_attempts bigint NOT NULL,
    authority_mode text NOT NULL COLLATE pg_catalog."C",
    subject_type text NOT NULL COLLATE pg_catalog."C",
    subject_id text NOT NULL COLLATE pg_catalog."C",
    root_subject_type text NOT NULL COLLATE pg_catalog."C",
    root_subject_id text NOT NULL COLLATE pg_catalog."C",
    grant_id text NOT NULL COLLATE pg_catalog."C",
    root_grant_id text NOT NULL COLLATE pg_catalog."C",
    parent_grant_id text NOT NULL COLLATE pg_catalog."C",
    spec text NOT NULL COLLATE pg_catalog."C",
    payload bytea NOT NULL,
    created_at bigint NOT NULL,
    state text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    assigned_to text NOT NULL COLLATE pg_catalog."C",
    holder text NOT NULL COLLATE pg_catalog."C",
    holder_session text NOT NULL COLLATE pg_catalog."C",
    holder_gateway text NOT NULL COLLATE pg_catalog."C",
    launch text NOT NULL COLLATE pg_catalog."C",
    token_hash text NOT NULL COLLATE pg_catalog."C",
    profile text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    wait text NOT NULL COLLATE pg_catalog."C",
    resume_to text NOT NULL COLLATE pg_catalog."C",
    missed text NOT NULL COLLATE pg_catalog."C",
    changed_at bigint NOT NULL,
    started_at bigint NOT NULL,
    ended_at bigint NOT NULL,
    disconnected_at bigint NOT NULL,
    paused_at bigint NOT NULL,
    due_at bigint NOT NULL,
    rev bigint NOT NULL,
    told bigint NOT NULL,
    write_id text NOT NULL COLLATE pg_catalog."C",
    heartbeat_at bigint NOT NULL,
    holder_instance text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    operations text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    owner text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    turn bigint DEFAULT 0 NOT NULL,
    tree_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    link text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    root_caller text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    conversation_owner text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    resumable bigint DEFAULT 0 NOT NULL,
    needs_resumable bigint DEFAULT 0 NOT NULL,
    plain bigint DEFAULT 0 NOT NULL,
    steps bigint DEFAULT 0 NOT NULL,
    losses bigint DEFAULT 0 NOT NULL,
    repeated_bytes bigint DEFAULT 0 NOT NULL,
    deadline_at bigint DEFAULT 0 NOT NULL,
    parent_attempt bigint DEFAULT 0 NOT NULL,
    kept bigint DEFAULT 0 NOT NULL,
    precedence bigint DEFAULT 0 NOT NULL,
    gate text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    expires_from bigint DEFAULT 0 NOT NULL,
    needs_journal bigint DEFAULT 0 NOT NULL,
    keeps_state bigint DEFAULT 0 NOT NULL,
    message_bytes bigint DEFAULT 0 NOT NULL,
    version integer DEFAULT 0 NOT NULL,
    polling smallint DEFAULT 0 NOT NULL,
    held_below smallint DEFAULT 0 NOT NULL,
    spared text DEFAULT ''::text NOT NULL,
    is_exclusive smallint DEFAULT 0 NOT NULL,
    last_report bytea DEFAULT '\x'::bytea NOT NULL,
    silent_since text DEFAULT ''::text NOT NULL,
    silent_workers text DEFAULT ''::text NOT NULL,
    delayed_until text DEFAULT ''::text NOT NULL,
    customer text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    shared_key text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    other_creators text DEFAULT ''::text NOT NULL,
    CONSTRAINT tasks_attempt_check CHECK ((attempt > 0)),
    CONSTRAINT tasks_max_attempts_check CHECK ((max_attempts > 0))
);
CREATE VIEW public.call_usage AS
 SELECT t.id,
    t.created_at,
    t.workspace,
    t.root_caller AS caller,
    t.implementation,
    1 AS calls,
    (((((octet_length(t.payload) + COALESCE(( SELECT task_events.bytes
           FROM public.task_events
          WHERE (task_events.task_id = t.id)
          ORDER BY task_events.seq DESC
         LIMIT 1), (0)::bigint)))::numeric +
        CASE
            WHEN (t.steps = 0) THEN (0)::numeric
            ELSE (COALESCE(( SELECT sum(call_steps.size) AS sum
               FROM public.call_steps
              WHERE (call_steps.task_id = t.id)), (0)::numeric) + COALESCE(( SELECT sum(call_journal.size) AS sum
               FROM public.call_journal
              WHERE (call_journal.task_id = t.id)), (0)::numeric))
        END) + COALESCE(( SELECT sum(call_state.size) AS sum
           FROM public.call_state
          WHERE (call_state.task_id = t.id)), (0)::numeric)) + COALESCE(( SELECT sum(f.size) AS sum
           FROM (public.file_links l
             JOIN public.files f ON ((f.id = l.file_id)))
          WHERE ((l.task_id = t.id) AND ((l.role = 'handler'::text) OR ((l.role = 'call'::text) AND (t.link = ''::text) AND (f.uploader = t.owner))))), (0)::numeric)) AS bytes,
    COALESCE(k.input_tokens, (0)::bigint) AS input_tokens,
    COALESCE(k.output_tokens, (0)::bigint) AS output_tokens
   FROM (public.tasks t
     LEFT JOIN public.call_tokens k ON ((k.task_id = t.id)))
  WHERE (t.owner <> ''::text);
CREATE TABLE public.call_words (
    task_id text NOT NULL COLLATE pg_catalog."C",
    ended_at bigint NOT NULL,
    terms text NOT NULL COLLATE pg_catalog."C",
    workspace text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    call_rev bigint DEFAULT 0 NOT NULL,
    chat_title bytea DEFAULT '\x'::bytea NOT NULL,
    terms_length bigint DEFAULT '-1'::integer NOT NULL,
    scripts_length bigint DEFAULT '-1'::integer NOT NULL
);
CREATE TABLE public.callback_key (
    secret text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.cards (
    workspace text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    specifier text NOT NULL COLLATE pg_catalog."C",
    by_operator bigint NOT NULL,
    summary bytea NOT NULL,
    updated_by text NOT NULL COLLATE pg_catalog."C",
    updated_at bigint NOT NULL,
    document bytea NOT NULL
);
CREATE TABLE public.conversations (
    workspace text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    context_id text NOT NULL COLLATE pg_catalog."C",
    title bytea NOT NULL,
    renamed bigint NOT NULL,
    used_at bigint NOT NULL,
    last_at bigint NOT NULL,
    last_id text NOT NULL COLLATE pg_catalog."C",
    state_version bigint NOT NULL
);
CREATE TABLE public.copy_marks (
    part bigint NOT NULL,
    generation bigint NOT NULL,
    noted bigint NOT NULL,
    noted_grown bigint NOT NULL,
    copied bigint NOT NULL,
    copied_grown bigint NOT NULL,
    removed_below bigint NOT NULL
);
CREATE TABLE public.counters (
    name text NOT NULL COLLATE pg_catalog."C",
    value bigint NOT NULL
);
CREATE TABLE public.daily_models (
    day_start bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    model text NOT NULL COLLATE pg_catalog."C",
    calls bigint NOT NULL,
    input_tokens bigint NOT NULL,
    output_tokens bigint NOT NULL
);
CREATE TABLE public.daily_usage (
    day_start bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    caller text NOT NULL COLLATE pg_catalog."C",
    implementation text NOT NULL COLLATE pg_catalog."C",
    calls bigint NOT NULL,
    bytes bigint NOT NULL,
    input_tokens bigint NOT NULL,
    output_tokens bigint NOT NULL
);
CREATE TABLE public.forwarders (
    address text NOT NULL COLLATE pg_catalog."C",
    part bigint NOT NULL,
    identity text NOT NULL COLLATE pg_catalog."C",
    position_key text NOT NULL COLLATE pg_catalog."C",
    definition text NOT NULL COLLATE pg_catalog."C",
    seen_at bigint NOT NULL
);
CREATE TABLE public.gateway_schema_additions (
    id integer NOT NULL,
    version_id bigint NOT NULL,
    is_applied boolean NOT NULL,
    tstamp timestamp without time zone DEFAULT now() NOT NULL
);
ALTER TABLE public.gateway_schema_additions ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.gateway_schema_additions_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.gateway_schema_version (
    id integer NOT NULL,
    version_id bigint NOT NULL,
    is_applied boolean NOT NULL,
    tstamp timestamp without time zone DEFAULT now() NOT NULL
);
ALTER TABLE public.gateway_schema_version ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.gateway_schema_version_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.grants (
    id text NOT NULL COLLATE pg_catalog."C",
    root_id text NOT NULL COLLATE pg_catalog."C",
    parent_id text NOT NULL COLLATE pg_catalog."C",
    depth bigint NOT NULL,
    subject_type text NOT NULL COLLATE pg_catalog."C",
    subject_id text NOT NULL COLLATE pg_catalog."C",
    delegate_type text NOT NULL COLLATE pg_catalog."C",
    delegate_id text NOT NULL COLLATE pg_catalog."C",
    issued_by text NOT NULL COLLATE pg_catalog."C",
    audience_type text NOT NULL COLLATE pg_catalog."C",
    audience_id text NOT NULL COLLATE pg_catalog."C",
    workspaces text NOT NULL COLLATE pg_catalog."C",
    terms text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    renewable_until bigint NOT NULL,
    renewed_at bigint NOT NULL,
    revoked_at bigint NOT NULL,
    revoked_by text NOT NULL COLLATE pg_catalog."C",
    revoke_reason text NOT NULL COLLATE pg_catalog."C",
    change bigint NOT NULL,
    CONSTRAINT grants_depth_check CHECK ((depth >= 0))
);
CREATE TABLE public.implementations (
    name text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    profile text NOT NULL COLLATE pg_catalog."C",
    params text NOT NULL COLLATE pg_catalog."C",
    overridable text NOT NULL COLLATE pg_catalog."C",
    created_by text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    hosted bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.index_marks (
    part bigint NOT NULL,
    generation bigint NOT NULL,
    resetting bigint NOT NULL,
    "position" bigint NOT NULL,
    checksum bigint NOT NULL,
    entry_at bigint NOT NULL,
    origin bigint NOT NULL,
    gap_reason bigint NOT NULL,
    gap_first bigint NOT NULL,
    gap_last bigint NOT NULL,
    gap_at bigint NOT NULL,
    grown bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.kv (
    workspace text NOT NULL COLLATE pg_catalog."C",
    scope smallint NOT NULL,
    implementation text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    account text NOT NULL COLLATE pg_catalog."C",
    size bigint NOT NULL,
    form smallint NOT NULL,
    changed_at bigint NOT NULL,
    expires_at bigint,
    value bytea NOT NULL,
    charged_to text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    CONSTRAINT kv_size_check CHECK ((size >= 0))
);
CREATE TABLE public.kv_accounts (
    account text NOT NULL COLLATE pg_catalog."C",
    keys bigint NOT NULL,
    bytes bigint NOT NULL
);
CREATE TABLE public.listings (
    address text NOT NULL COLLATE pg_catalog."C",
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    part bigint NOT NULL,
    written_at bigint NOT NULL,
    data bytea,
    sizes bytea
);
CREATE TABLE public.marks (
    identity text NOT NULL COLLATE pg_catalog."C",
    address text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    clean bigint,
    ended_at bigint,
    before_clean bigint,
    before_ended_at bigint,
    seen_at bigint NOT NULL,
    CONSTRAINT marks_before_clean_check CHECK ((before_clean >= 0)),
    CONSTRAINT marks_clean_check CHECK ((clean >= 0)),
    CONSTRAINT marks_epoch_check CHECK ((epoch >= 0))
)
WITH (fillfactor='70');
CREATE TABLE public.members (
    user_id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    until bigint NOT NULL,
    ruling smallint NOT NULL,
    change bigint NOT NULL,
    changed_at bigint NOT NULL,
    ended_overrides bigint DEFAULT 0 NOT NULL,
    CONSTRAINT members_ruling_check CHECK ((ruling = ANY (ARRAY[0, 1, 2])))
);
CREATE TABLE public.message_copies (
    part bigint NOT NULL,
    "position" bigint NOT NULL,
    id_hash bigint NOT NULL,
    sent_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    bytes bigint NOT NULL,
    address text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    sender text NOT NULL COLLATE pg_catalog."C",
    receiver text NOT NULL COLLATE pg_catalog."C",
    envelope bytea
);
CREATE TABLE public.message_ids (
    part bigint NOT NULL,
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    written_at bigint NOT NULL,
    hashes bytea
);
ALTER TABLE ONLY public.message_ids ALTER COLUMN hashes SET STORAGE EXTERNAL;
CREATE TABLE public.message_losses (
    kind text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    messages bigint NOT NULL,
    found_at bigint NOT NULL
);
CREATE TABLE public.model_tokens (
    task_id text NOT NULL COLLATE pg_catalog."C",
    model text NOT NULL COLLATE pg_catalog."C",
    input_tokens bigint NOT NULL,
    output_tokens bigint NOT NULL
);
CREATE TABLE public.notes (
    address text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    written_at bigint NOT NULL,
    last_position bigint,
    CONSTRAINT notes_position_check CHECK (("position" >= 0))
)
WITH (fillfactor='70');
CREATE TABLE public.packed_events (
)
INHERITS (public.task_events);
CREATE TABLE public.pools (
    address text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    durable bigint NOT NULL,
    floor bigint NOT NULL,
    skip_from bigint NOT NULL,
    skip_to bigint NOT NULL,
    grace_until bigint NOT NULL,
    rewound_at bigint NOT NULL,
    version bigint NOT NULL,
    gateways text NOT NULL COLLATE pg_catalog."C",
    members text NOT NULL,
    written_at bigint NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE public.positions (
    identity text NOT NULL COLLATE pg_catalog."C",
    address text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    epoch bigint NOT NULL,
    moved_at bigint NOT NULL,
    unread_epoch bigint DEFAULT 0 NOT NULL,
    pruned_to bigint DEFAULT 0 NOT NULL,
    CONSTRAINT positions_epoch_check CHECK ((epoch >= 0)),
    CONSTRAINT positions_position_check CHECK (("position" >= 0))
)
WITH (fillfactor='70');
CREATE TABLE public.private_reports (
    task_id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    recipient text NOT NULL COLLATE pg_catalog."C",
    report bytea NOT NULL
);
CREATE TABLE public.retries (
    address text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    nacks bigint NOT NULL,
    crashes bigint NOT NULL,
    suspicion bigint NOT NULL,
    loss bigint NOT NULL,
    delivered bigint NOT NULL,
    sender bigint NOT NULL,
    due_at bigint NOT NULL,
    holder text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL COLLATE pg_catalog."C",
    written_at bigint NOT NULL,
    done_ahead bigint DEFAULT 0 NOT NULL,
    last_error text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    CONSTRAINT retries_position_check CHECK (("position" >= 0))
);
CREATE TABLE public.revocations (
    what text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    issued_before bigint NOT NULL,
    until bigint NOT NULL,
    reason text NOT NULL COLLATE pg_catalog."C",
    revoked_by text NOT NULL COLLATE pg_catalog."C",
    revoked_at bigint NOT NULL,
    change bigint NOT NULL
);
CREATE TABLE public.rules (
    id bigint NOT NULL,
    effect text NOT NULL COLLATE pg_catalog."C",
    principal text NOT NULL COLLATE pg_catalog."C",
    action text NOT NULL COLLATE pg_catalog."C",
    address text NOT NULL COLLATE pg_catalog."C",
    grammar text NOT NULL COLLATE pg_catalog."C",
    created_by text NOT NULL COLLATE pg_catalog."C",
    note text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    CONSTRAINT rules_effect_check CHECK ((effect = ANY (ARRAY['allow'::text, 'deny'::text])))
);
CREATE TABLE public.schedules (
    id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    context_id text NOT NULL COLLATE pg_catalog."C",
    version text NOT NULL COLLATE pg_catalog."C",
    due_at bigint NOT NULL,
    document text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.segments (
    address text NOT NULL COLLATE pg_catalog."C",
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    part bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    messages bigint NOT NULL,
    written_at bigint NOT NULL,
    data bytea NOT NULL,
    sizes bytea
);
CREATE TABLE public.settings (
    name text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C",
    changed_at bigint NOT NULL
);
CREATE TABLE public.stored (
    part bigint NOT NULL,
    slot bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    bytes bigint NOT NULL,
    first_offset bigint NOT NULL,
    last_offset bigint NOT NULL
);
CREATE TABLE public.stored_upto (
    part bigint NOT NULL,
    width bigint NOT NULL,
    "position" bigint NOT NULL,
    saved_at bigint NOT NULL
);
CREATE TABLE public.task_counts (
    workspace text NOT NULL COLLATE pg_catalog."C",
    shard text NOT NULL COLLATE pg_catalog."C",
    tasks bigint NOT NULL,
    event_bytes bigint DEFAULT 0 NOT NULL,
    task_bytes bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.task_ends (
    task_id text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    ended_at bigint NOT NULL,
    tried_at bigint NOT NULL
);
CREATE TABLE public.task_event_trash (
    task_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.task_viewers (
    task_id text NOT NULL COLLATE pg_catalog."C",
    viewer text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.task_waits (
    task text NOT NULL COLLATE pg_catalog."C",
    awaited text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.webhook_deliveries (
    endpoint text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    root_caller text NOT NULL COLLATE pg_catalog."C",
    body text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    due_at bigint NOT NULL,
    tries bigint NOT NULL
);
CREATE TABLE public.witnesses (
    part bigint NOT NULL,
    reader bigint NOT NULL,
    "position" bigint NOT NULL,
    checksum bigint NOT NULL,
    base bigint NOT NULL
);
ALTER TABLE ONLY public.witnesses REPLICA IDENTITY FULL;
CREATE TABLE public.workspace_bytes (
    workspace text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    shard text NOT NULL COLLATE pg_catalog."C",
    bytes bigint NOT NULL
);
CREATE VIEW public.workspace_usage AS
 SELECT task_counts.workspace,
    'tasks'::text AS kind,
    task_counts.task_bytes AS bytes
   FROM public.task_counts
UNION ALL
 SELECT task_counts.workspace,
    'task_events'::text AS kind,
    task_counts.event_bytes AS bytes
   FROM public.task_counts
UNION ALL
 SELECT (t.workspace || ''::text) AS workspace,
    'task_events'::text AS kind,
    ( SELECT (task_events.bytes - task_events.counted)
           FROM public.task_events
          WHERE (task_events.task_id = t.id)
          ORDER BY task_events.seq DESC
         LIMIT 1) AS bytes
   FROM public.tasks t
  WHERE ((t.state <> 'completed'::text) AND (t.created_at >= 0) AND (t.state = 'running'::text))
UNION ALL
 SELECT substr(kv_accounts.account, 11) AS workspace,
    'keys'::text AS kind,
    kv_accounts.bytes
   FROM public.kv_accounts
  WHERE ((kv_accounts.account >= 'workspace '::text) AND (kv_accounts.account < 'workspace!'::text))
UNION ALL
 SELECT workspace_bytes.workspace,
    workspace_bytes.kind,
    workspace_bytes.bytes
   FROM public.workspace_bytes;
CREATE TABLE public.workspaces (
    name text NOT NULL COLLATE pg_catalog."C",
    era bigint NOT NULL,
    created_at bigint NOT NULL,
    created_by text NOT NULL COLLATE pg_catalog."C",
    deleted_at bigint,
    purged smallint NOT NULL,
    change bigint NOT NULL,
    CONSTRAINT workspaces_era_check CHECK ((era >= 0)),
    CONSTRAINT workspaces_purged_check CHECK ((purged = ANY (ARRAY[0, 1])))
);
ALTER TABLE ONLY public.packed_events ALTER COLUMN detail SET DEFAULT ''::text;
INSERT INTO public.agent_controls VALUES ('acme', 'audit', '', 1, 'stocktaking', 0, 0, 'compat', 1799160670794, 0, 0, 1, 0);
INSERT INTO public.agent_controls VALUES ('acme', 'survey', '', 1, 'stocktaking', 0, 0, 'compat', 1799160671005, 0, 0, 0, 0);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 1, 1799160649317, 'vm-25185', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 2, 1799160649496, 'vm-25185', 'rule', 'compat', 'member in', 'erin in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 3, 1799160649632, 'vm-25185', 'rule', 'compat', 'member in', 'hanna in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 4, 1799160649761, 'vm-25185', 'rule', 'compat', 'member in', 'vera in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 5, 1799160649912, 'vm-25185', 'rule', 'compat', 'rule add', 'allow sv::courier::* send sv::courier::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 6, 1799160649989, 'vm-25185', 'connect', 'ag::acme::sorter::1', 'connect', '51170f4f-f109-47d2-bca0-96ccffbbfb84', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 7, 1799160650049, 'vm-25185', 'rule', 'ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 'pool durable', 'tb::acme::stamper', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 8, 1799160650050, 'vm-25185', 'connect', 'ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 'connect', 'eaeb3fa5-b73a-4dbc-878c-a921b5181b33', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 9, 1799160650071, 'vm-25185', 'connect', 'sv::courier::1', 'connect', 'ea7ab158-9b23-4ee8-86a7-a44823f159c0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 10, 1799160650109, 'vm-25185', 'connect', 'ag::globex::sorter::1', 'connect', 'd7c5d729-7cd2-4bd6-b818-3f2816fc4170', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 11, 1799160650157, 'vm-25185', 'connect', 'ag::acme::sender::1', 'connect', '3137f107-7417-4988-929f-9ad88783b3e6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 12, 1799160650188, 'vm-25185', 'connect', 'us::erin::main', 'connect', '93eb058f-b1f9-4070-9080-50de8fd8e863', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 13, 1799160650204, 'vm-25185', 'connect', 'us::oscar::main', 'connect', '0ebdcf6f-595a-4476-8d09-6431620b9e80', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 14, 1799160651506, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 15, 1799160651973, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 2);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 16, 1799160653395, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 17, 1799160654229, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 18, 1799160655171, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 2);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 19, 1799160656431, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 20, 1799160657213, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 21, 1799160658112, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 2);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 22, 1799160659682, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 23, 1799160660371, 'vm-25185', 'operator', 'compat', 'dead-letters purge', 'up to 3072', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 24, 1799160660906, 'vm-25185', 'operator', 'compat', 'dead-letters purge', '7168', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 25, 1799160661689, 'vm-25185', 'operator', 'compat', 'dead-letters replay', '11264', 'ok', '', 'replayed 01a2e654-e9ba-7000-a39a-7b181cc87192 as replay-11264-myitstlh', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 26, 1799160662605, 'vm-25185', 'operator', 'compat', 'dead-letters replay', '23552', 'ok', '', 'replayed 01a2e654-fbc2-7000-846e-4bcdaf84c99a as replay-23552-myitsx5n', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 27, 1799160663642, 'vm-25185', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 28, 1799160663681, 'vm-25185', 'connect', 'ag::acme::sorter::1', 'disconnect', '51170f4f-f109-47d2-bca0-96ccffbbfb84', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 29, 1799160663727, 'vm-25185', 'connect', 'ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 'disconnect', 'eaeb3fa5-b73a-4dbc-878c-a921b5181b33', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 30, 1799160663740, 'vm-25185', 'connect', 'sv::courier::1', 'disconnect', 'ea7ab158-9b23-4ee8-86a7-a44823f159c0', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 31, 1799160663748, 'vm-25185', 'connect', 'ag::globex::sorter::1', 'disconnect', 'd7c5d729-7cd2-4bd6-b818-3f2816fc4170', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 32, 1799160663759, 'vm-25185', 'connect', 'ag::acme::sender::1', 'disconnect', '3137f107-7417-4988-929f-9ad88783b3e6', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 33, 1799160663776, 'vm-25185', 'connect', 'us::erin::main', 'disconnect', '93eb058f-b1f9-4070-9080-50de8fd8e863', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 34, 1799160663782, 'vm-25185', 'connect', 'us::oscar::main', 'disconnect', '0ebdcf6f-595a-4476-8d09-6431620b9e80', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 35, 1799160664589, 'vm-25185', 'operator', 'compat', 'dead-letters replay', '15360', 'ok', '', 'replayed 01a2e654-ef61-7000-b18c-a656736caa07 as replay-15360-myitsuqq', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 36, 1799160668343, 'vm-25185', 'operator', 'compat', 'users erase', 'us::oscar', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 37, 1799160668426, 'vm-25185', 'connect', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'connect', '43f12a3b-f880-4e51-a2f1-6461e28514b9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 38, 1799160668463, 'vm-25185', 'connect', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'connect', 'baa87275-0c3c-4795-8306-8890d04815ec', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 39, 1799160668518, 'vm-25185', 'connect', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'connect', '92bd990d-61fc-41d8-b2c3-18d177f731bc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 40, 1799160668557, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-216f-741b-9273-86bc325ac06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 41, 1799160668600, 'vm-25185', 'task', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'task completed', '01a2e655-216f-741b-9273-86bc325ac06b', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 42, 1799160668622, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-21bf-78de-ae9f-aab484c3c06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 43, 1799160668671, 'vm-25185', 'task', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'task failed', '01a2e655-21bf-78de-ae9f-aab484c3c06b', 'ok', '', 'no paper', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 44, 1799160668701, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-2214-7f05-96f9-fbbed7fec06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 45, 1799160668731, 'vm-25185', 'task', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'task failed', '01a2e655-2214-7f05-96f9-fbbed7fec06b', 'ok', '', 'no paper', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 46, 1799160668759, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-2246-724a-bc92-59339bafc06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 47, 1799160668800, 'vm-25185', 'task', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'task cancelled', '01a2e655-2246-724a-bc92-59339bafc06b', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 48, 1799160668817, 'vm-25185', 'connect', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'disconnect', '92bd990d-61fc-41d8-b2c3-18d177f731bc', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 49, 1799160668837, 'vm-25185', 'task', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'create task', '01a2e655-229b-743a-aeb0-d61a94e4c06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 50, 1799160668849, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-22ad-7bff-a64a-4be3547ac06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 51, 1799160668878, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-22b5-7af9-8df1-3c0e2c32c06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 52, 1799160668889, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-22cf-7457-bab5-115a1d38c06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 53, 1799160668897, 'vm-25185', 'task', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'create task', '01a2e655-22da-78bc-93ac-f77b8b99c06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 54, 1799160668907, 'vm-25185', 'task', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'create task', '01a2e655-22e2-75ed-bc1d-fe88cb92c06b', 'ok', '', 'pool for-pool', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 129, 1799160672876, 'vm-25185', 'connect', 'ag::acme::python::1', 'connect', '3cfbcf5c-3f7a-437f-8575-752d41761129', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 131, 1799160677189, 'vm-25185', 'connect', 'ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', 'connect', '0aa52156-227e-4066-99be-5991223febd4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 132, 1799160677209, 'vm-25185', 'connect', 'ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', 'connect', 'f814fe25-1170-4993-8433-c9c322a6db08', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 133, 1799160677318, 'vm-25185', 'connect', 'us::erin::main', 'connect', '95bdcf37-8c0d-4df3-82ce-3d8b81f5ca2e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 134, 1799160677326, 'vm-25185', 'connect', 'us::hanna::main', 'connect', 'eca73dee-4036-4f6a-9711-629192f6cb86', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 135, 1799160677334, 'vm-25185', 'task', 'us::hanna::main', 'call', 'tb::acme::go', 'ok', '', '01a2e655-43cf-7b5e-a13a-0413241dc06b', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 136, 1799160677361, 'vm-25185', 'task', 'us::hanna::http', 'put schedule', 'tb::acme::go::rent', 'ok', '', '01a2e655-43f0-70e5-9068-ade49347271e', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 137, 1799160677383, 'vm-25185', 'task', 'us::hanna::http', 'put schedule', 'tb::acme::go::rates', 'ok', '', '01a2e655-4405-7eab-a7bd-94730d30dcf5', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 138, 1799160677391, 'vm-25185', 'task', 'us::hanna::http', 'put schedule', 'tb::acme::go::balance', 'ok', '', '01a2e655-440f-71c3-a483-c6a3bee5c693', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 139, 1799160677394, 'vm-25185', 'task', 'us::hanna::http', 'put schedule', 'tb::acme::go::taxes', 'ok', '', '01a2e655-4412-7613-bed4-75990c9f9495', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 140, 1799160677406, 'vm-25185', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2e655-4416-7a11-9e78-80e21bd3c06b', 5);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 141, 1799160677454, 'vm-25185', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2e655-4446-75e3-bd26-69e3c738c06b', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 142, 1799160677557, 'vm-25185', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2e655-44b3-779a-bcc4-530b07dfc06b', 5);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 143, 1799160677606, 'vm-25185', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2e655-44d3-74a4-a0d8-b42f899fc06b', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 144, 1799160677771, 'vm-25185', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2e655-4588-783a-a454-01e75271c06b', 3);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 55, 1799160669118, 'vm-25185', 'connect', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'disconnect', '43f12a3b-f880-4e51-a2f1-6461e28514b9', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 56, 1799160669130, 'vm-25185', 'connect', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'disconnect', 'baa87275-0c3c-4795-8306-8890d04815ec', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 57, 1799160669158, 'vm-25185', 'connect', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'connect', 'fc18fa49-635b-4662-ad4b-8f213b731ca4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 58, 1799160669189, 'vm-25185', 'connect', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 'connect', 'e559be45-a1aa-424f-9969-f9dc5b5d9aa8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 59, 1799160669222, 'vm-25185', 'connect', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'connect', '43baa085-c3cc-4dbb-b81e-b2b37145d6bb', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 60, 1799160669244, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-242d-76de-bb58-63753795c06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 61, 1799160669300, 'vm-25185', 'task', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'task failed', '01a2e655-242d-76de-bb58-63753795c06b', 'ok', '', 'no paper', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 62, 1799160669311, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-2475-7e90-8553-bf944ca6c06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 63, 1799160669343, 'vm-25185', 'task', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'task cancelled', '01a2e655-2475-7e90-8553-bf944ca6c06b', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 64, 1799160669357, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-24a5-7e51-905d-486a76b1c06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 65, 1799160669385, 'vm-25185', 'task', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'task completed', '01a2e655-24a5-7e51-905d-486a76b1c06b', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 66, 1799160669405, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-24cd-71ea-aceb-33082067c06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 67, 1799160669420, 'vm-25185', 'task', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'task failed', '01a2e655-24cd-71ea-aceb-33082067c06b', 'ok', '', 'no paper', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 68, 1799160669443, 'vm-25185', 'connect', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'disconnect', '43baa085-c3cc-4dbb-b81e-b2b37145d6bb', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 69, 1799160669450, 'vm-25185', 'task', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 'create task', '01a2e655-2504-7673-ba61-ea8601a4c06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 70, 1799160669453, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-250b-7a17-a6bb-7cf29debc06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 71, 1799160669469, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-2511-7795-932a-99b132bac06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 72, 1799160669480, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-2525-7ceb-b938-63e897dbc06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 73, 1799160669482, 'vm-25185', 'task', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'create task', '01a2e655-2529-743f-bf0d-5e1f114ac06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 74, 1799160669487, 'vm-25185', 'task', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 'create task', '01a2e655-252e-723e-8394-e1aab3d8c06b', 'ok', '', 'pool for-service', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 75, 1799160669615, 'vm-25185', 'connect', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'disconnect', 'fc18fa49-635b-4662-ad4b-8f213b731ca4', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 76, 1799160669633, 'vm-25185', 'connect', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 'disconnect', 'e559be45-a1aa-424f-9969-f9dc5b5d9aa8', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 77, 1799160669663, 'vm-25185', 'connect', 'us::vera::1', 'connect', '37476556-090f-4c67-88f2-67f77a11c32a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 78, 1799160669714, 'vm-25185', 'connect', 'us::vera::2', 'connect', '7448e462-b5fd-4044-a18f-2c34dda31196', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 79, 1799160669792, 'vm-25185', 'connect', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'connect', '02a9e9e6-5855-4b12-927c-97ca118cd36d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 80, 1799160669801, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-2664-7655-91d1-e1561be9c06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 81, 1799160669869, 'vm-25185', 'task', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'task completed', '01a2e655-2664-7655-91d1-e1561be9c06b', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 82, 1799160669889, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-26b6-7571-adfb-e7cd817ec06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 83, 1799160669929, 'vm-25185', 'task', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'task failed', '01a2e655-26b6-7571-adfb-e7cd817ec06b', 'ok', '', 'no paper', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 84, 1799160669941, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-26ef-70c9-b9d5-a8a51521c06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 107, 1799160671006, 'vm-25185', 'operator', 'compat', 'agent pause', 'tb::acme::survey', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 108, 1799160671034, 'vm-25185', 'task', 'ag::acme::sender::1', 'call', 'tb::acme::survey', 'ok', '', '01a2e655-2b31-78aa-a571-7fc1fc59c06b', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 109, 1799160671045, 'vm-25185', 'task', 'ag::acme::sender::1', 'create task', '01a2e655-2b3e-7bda-81a8-b0d9d761c06b', 'ok', '', 'pool survey', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 110, 1799160671066, 'vm-25185', 'connect', 'ag::acme::sender::1', 'disconnect', 'b53e7000-8467-489d-941b-b5f87af2e200', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 111, 1799160671120, 'vm-25185', 'connect', 'us::mallory::main', 'connect', 'e8e95121-28e8-4c73-868c-8b6612c26de9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 112, 1799160671126, 'vm-25185', 'task', 'us::mallory::main', 'create task', '01a2e655-2b93-7324-8435-ac0ddac3c06b', 'ok', '', 'pool for-mallory', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 113, 1799160671154, 'vm-25185', 'task', 'us::mallory::main', 'create task', '01a2e655-2b9a-7385-94b8-1babde07c06b', 'ok', '', 'pool for-mallory', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 114, 1799160671162, 'vm-25185', 'connect', 'us::mallory::main', 'disconnect', 'e8e95121-28e8-4c73-868c-8b6612c26de9', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 115, 1799160671262, 'vm-25185', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 116, 1799160671295, 'vm-25185', 'connect', 'ag::acme::sender::1', 'connect', 'a5257684-bdfd-4779-84df-36f2ebdccdb7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 117, 1799160671339, 'vm-25185', 'connect', 'us::erin::main', 'connect', '2455302f-a13a-4ca8-b430-d99fc21a6426', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 85, 1799160669969, 'vm-25185', 'task', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'task failed', '01a2e655-26ef-70c9-b9d5-a8a51521c06b', 'ok', '', 'no paper', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 86, 1799160669986, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-271c-76a1-acc3-75adaac0c06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 87, 1799160670009, 'vm-25185', 'task', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'task cancelled', '01a2e655-271c-76a1-acc3-75adaac0c06b', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 88, 1799160670037, 'vm-25185', 'connect', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'disconnect', '02a9e9e6-5855-4b12-927c-97ca118cd36d', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 89, 1799160670053, 'vm-25185', 'task', 'us::vera::2', 'create task', '01a2e655-2761-755a-851b-b43c535dc06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 90, 1799160670080, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-2773-7069-84fb-233a94e1c06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 91, 1799160670097, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-2782-7983-912b-80b0d036c06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 92, 1799160670117, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-2794-7ddd-b820-fe52ffccc06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 93, 1799160670131, 'vm-25185', 'task', 'us::vera::1', 'create task', '01a2e655-27a9-7d89-92af-91095719c06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 94, 1799160670139, 'vm-25185', 'task', 'us::vera::2', 'create task', '01a2e655-27b6-7340-af69-a8f5dd8ac06b', 'ok', '', 'pool for-user', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 95, 1799160670364, 'vm-25185', 'connect', 'us::vera::1', 'disconnect', '37476556-090f-4c67-88f2-67f77a11c32a', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 96, 1799160670383, 'vm-25185', 'connect', 'us::vera::2', 'disconnect', '7448e462-b5fd-4044-a18f-2c34dda31196', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 97, 1799160670420, 'vm-25185', 'connect', 'sv::billing::main', 'connect', '0991120b-efd0-4e49-9c98-de4e21d259a8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 98, 1799160670473, 'vm-25185', 'connect', 'us::vera::notified', 'connect', '419eacf2-7572-412a-a058-819127088987', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 99, 1799160670479, 'vm-25185', 'task', 'sv::billing::main', 'create task', '01a2e655-290a-7da3-be33-25a477ccc06b', 'ok', '', 'pool for-one-address', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 100, 1799160670505, 'vm-25185', 'task', 'us::vera::notified', 'create task', '01a2e655-2911-7172-a946-48403922c06b', 'ok', '', 'pool for-one-address', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 101, 1799160670544, 'vm-25185', 'connect', 'us::vera::notified', 'disconnect', '419eacf2-7572-412a-a058-819127088987', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 102, 1799160670569, 'vm-25185', 'connect', 'sv::billing::main', 'disconnect', '0991120b-efd0-4e49-9c98-de4e21d259a8', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 103, 1799160670599, 'vm-25185', 'connect', 'ag::acme::sender::1', 'connect', 'b53e7000-8467-489d-941b-b5f87af2e200', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 104, 1799160670804, 'vm-25185', 'operator', 'compat', 'agent pause', 'tb::acme::audit', 'ok', '', 'running 0, per caller 0, pauses tasks', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 105, 1799160670842, 'vm-25185', 'task', 'ag::acme::sender::1', 'call', 'tb::acme::audit', 'ok', '', '01a2e655-2a70-788d-9db8-08a9627dc06b', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 106, 1799160670853, 'vm-25185', 'task', 'ag::acme::sender::1', 'create task', '01a2e655-2a7b-79ee-ba1e-afa48395c06b', 'ok', '', 'pool audit', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 149, 1799160679131, 'vm-25185', 'connect', 'ag::acme::go::1', 'disconnect', '9b5dea76-7aa7-4faf-a075-b587f37afc49', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 150, 1799160679170, 'vm-25185', 'connect', 'ag::acme::python::1', 'disconnect', '3cfbcf5c-3f7a-437f-8575-752d41761129', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 151, 1799160679199, 'vm-25185', 'connect', 'ag::acme::typescript::1', 'disconnect', '7714d307-5218-4d11-8a0c-123b943c9851', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 152, 1799160679262, 'vm-25185', 'connect', 'ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', 'disconnect', '0aa52156-227e-4066-99be-5991223febd4', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 153, 1799160679262, 'vm-25185', 'connect', 'ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', 'disconnect', 'f814fe25-1170-4993-8433-c9c322a6db08', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 118, 1799160671340, 'vm-25185', 'connect', 'ag::acme::account::erin', 'connect', '354dff66-e8cb-4cbc-af05-eae18c2143dc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 119, 1799160671371, 'vm-25185', 'task', 'ag::acme::account::erin', 'create task', '01a2e655-2c84-7799-9c5b-6b53e76ec06b', 'ok', '', 'targeted ag::acme::account::erin', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 120, 1799160671508, 'vm-25185', 'connect', 'us::erin::main', 'disconnect', '2455302f-a13a-4ca8-b430-d99fc21a6426', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 121, 1799160671548, 'vm-25185', 'connect', 'ag::acme::account::erin', 'disconnect', '354dff66-e8cb-4cbc-af05-eae18c2143dc', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 122, 1799160671584, 'vm-25185', 'connect', 'ag::acme::account::vera', 'connect', '313389fc-d51d-401f-9272-8c46af2d6269', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 123, 1799160671618, 'vm-25185', 'connect', 'us::vera::main', 'connect', '1ead68cd-dacc-4434-b8fe-fd72715d2953', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 124, 1799160671677, 'vm-25185', 'task', 'ag::acme::account::vera', 'create task', '01a2e655-2db3-7691-bb73-349b59d5c06b', 'ok', '', 'targeted ag::acme::account::vera', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 125, 1799160671757, 'vm-25185', 'connect', 'us::vera::main', 'disconnect', '1ead68cd-dacc-4434-b8fe-fd72715d2953', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 126, 1799160671782, 'vm-25185', 'connect', 'ag::acme::sender::1', 'disconnect', 'a5257684-bdfd-4779-84df-36f2ebdccdb7', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 127, 1799160671785, 'vm-25185', 'connect', 'ag::acme::account::vera', 'disconnect', '313389fc-d51d-401f-9272-8c46af2d6269', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 128, 1799160671830, 'vm-25185', 'connect', 'ag::acme::go::1', 'connect', '9b5dea76-7aa7-4faf-a075-b587f37afc49', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 130, 1799160673757, 'vm-25185', 'connect', 'ag::acme::typescript::1', 'connect', '7714d307-5218-4d11-8a0c-123b943c9851', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 145, 1799160678077, 'vm-25185', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2e655-46a4-7d10-b817-d1278afac06b', 1);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 146, 1799160678286, 'vm-25185', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2e655-4772-7ad0-9f8e-246adaa3c06b', 2);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 147, 1799160678449, 'vm-25185', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2e655-4821-784e-9ec8-e41ee346c06b', 3);
INSERT INTO public.audit VALUES ('a7c9d84d66187b95', 148, 1799160678680, 'vm-25185', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2e655-4912-7c11-948f-e2eed004c06b', 3);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1799160671841, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1799160671841, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1799160672937, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1799160672937, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1799160673918, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1799160673918, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'pydantic', '', 'queue', 1799160677273, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'langgraph', '', 'queue', 1799160677288, 0);
INSERT INTO public.call_journal VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 1, 'acme', '\x32bf06a88afcc026db7ed38f27181821', '', 'XsOT30DlCcjf', 1, 337, 337, 0, '\x0a4708011237737465703a63616c6c2e7363686564756c652039366664323835656431376166303931303139373835653131393133323430632031233035010000006db1741e0170010a4608061237737465703a63616c6c2e7363686564756c6520393666643238356564313761663039313031393738356531313931333234306320312330520920ee87d5b2ae34302d');
INSERT INTO public.call_journal VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 2, 'acme', '\x31bd6f99ef33f459483b73a2620d71cc', '', 'E3hkey_o9rFr', 2, 737, 400, 0, '\x0a3b08021237737465703a63616c6c2e7363686564756c65203936666432383565643137616630393130313937383565313139313332343063203123300a4908011237737465703a63616c6c2e7363686564756c6520666538376465336561326532373236353732666330356137343665626564336520312330350100000038026db1741e0170010a4608061237737465703a63616c6c2e7363686564756c65206665383764653365613265323732363537326663303561373436656265643365203123305209208788d5b2ae343047');
INSERT INTO public.call_journal VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 3, 'acme', '\x32fd25648227a4ba65d8ffe50056eacd', '', 'XiqHItCgsVlE', 3, 1137, 400, 0, '\x0a3b08021237737465703a63616c6c2e7363686564756c65206665383764653365613265323732363537326663303561373436656265643365203123300a4908011237737465703a63616c6c2e7363686564756c6520626331393138333034646630396530346330666230653937636362313535663220312330350100000038046db1741e0170010a4608061237737465703a63616c6c2e7363686564756c65206263313931383330346466303965303463306662306539376363623135356632203123305209208c88d5b2ae34303f');
INSERT INTO public.call_journal VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 4, 'acme', '\x5e3883fc1e77e6481331d8c3ac629fe8', '', 'MV7BCHCttZlx', 4, 1537, 400, 0, '\x0a3b08021237737465703a63616c6c2e7363686564756c65206263313931383330346466303965303463306662306539376363623135356632203123300a4908011237737465703a63616c6c2e7363686564756c6520653131656634333438343032653739623863336537646363373262393734373020312330350100000038066db1741e0170010a4608061237737465703a63616c6c2e7363686564756c65206531316566343334383430326537396238633365376463633732623937343730203123305209208f88d5b2ae34302f');
INSERT INTO public.call_journal VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 1, 'acme', '\xf22456364805f147b626fc6186a9f50e', '', 'fYRxPY2f46-V', 1, 251, 251, 0, '\x0a1c0801120c737465703a71756f7465233035010000006db1741e0170010a1b0806120c737465703a71756f746523305209209c88d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 2, 'acme', '\xf5dab5812fc407090d86427f23ac7752', '', 'gDUWMC88cyfN', 2, 518, 267, 0, '\x0a100802120c737465703a71756f746523300a1c0801120a737465703a7061792330350100000038026db1741e0170010a190806120a737465703a7061792330520920a488d5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 3, 'acme', '\x14aa71201ae8266af484dcc767693bf7', '1.5.1799160677416', 'IhJzQ832iHBj', 2, 933, 415, 0, '\x0a0e0802120a737465703a70617923300a570801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a353879317723303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9246db1741e0170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020a888d5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737343136');
INSERT INTO public.call_journal VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 1, 'acme', '\x2704b08c6295bd73ac098c08378f8bbf', '', 'qzV0DclHcrFe', 1, 251, 251, 0, '\x0a1c0801120c737465703a71756f7465233035010000006db1741e0170010a1b0806120c737465703a71756f74652330520920b888d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 2, 'acme', '\xef9e67c98d47e6f46df6315a3e03c6ee', '', 'dtV2JmkAHZaI', 2, 518, 267, 0, '\x0a100802120c737465703a71756f746523300a1c0801120a737465703a7061792330350100000038026db1741e0170010a190806120a737465703a7061792330520920ba88d5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 1, 'acme', '\x8d5cf9bca482f05d47a62777ed27e57f', '', 'T984DSoLTlCt', 1, 251, 251, 0, '\x0a1c0801120c737465703a71756f7465233035010000006db1741e0170010a1b0806120c737465703a71756f74652330520920bd88d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 2, 'acme', '\x4c2d1c959e961525a16e91d201cedb39', '', 'BqETPYbn3olH', 2, 518, 267, 0, '\x0a100802120c737465703a71756f746523300a1c0801120a737465703a7061792330350100000038026db1741e0170010a190806120a737465703a7061792330520920c088d5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 3, 'acme', '\x33ba16aa9b413d923bb12bb2839a6ff5', '', 'Q-iggIppjI8Q', 2, 764, 246, 0, '\x0a0e0802120a737465703a70617923300a2408011208736c6565703a233020bd88d5b2ae342880dddb0135010000006db1741e017001');
INSERT INTO public.call_journal VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 1, 'acme', '\x35a341b2cdebe822c0f0c5af9064e50b', '', 'sAZX5OrB2C1n', 1, 251, 251, 0, '\x0a1c0801120c737465703a71756f7465233035010000006db1741e0170010a1b0806120c737465703a71756f74652330520920d188d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 2, 'acme', '\xcc6b35b91703610a6a88ca8a2283744f', '', 'cKMfwP_1rIt7', 2, 518, 267, 0, '\x0a100802120c737465703a71756f746523300a1c0801120a737465703a7061792330350100000038026db1741e0170010a190806120a737465703a7061792330520920d488d5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 3, 'acme', '\x5795fd1a0ede03f6f694ae6e3f76dff6', '1.5.1799160677465', 'o4QAhjNLiGYk', 2, 933, 415, 0, '\x0a0e0802120a737465703a70617923300a570801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a353879317723303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9246db1741e0170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020d988d5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737343635');
INSERT INTO public.call_journal VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 3, 'acme', '\xe9bfdebd270301461d32a551c2ac30b6', '', 'mP7GWSBVdJQg', 2, 1366, 848, 0, '\x0a0e0802120a737465703a70617923300a3a080112286368696c643a65623466616164313230346530646139353434656132643466636332636232332330350100000038046db1741e0170010a5b080212286368696c643a65623466616164313230346530646139353434656132643466636332636232332330522d0a2430316132653635352d343434362d373565332d626432362d36396533633733386330366220d088d5b2ae340a3f0801122f726561643a6368696c643a65623466616164313230346530646139353434656132643466636332636232332330233035010000006db1741e0170010a88010802122f726561643a6368696c643a65623466616164313230346530646139353434656132643466636332636232332330233052530a48122430316132653635352d343434362d373565332d626432362d3639653363373338633036621a0f08011001180138cd88d5b2ae3440011a0f08021001180138cd88d5b2ae34400220cd88d5b2ae3440020a3f0801122f726561643a6368696c643a65623466616164313230346530646139353434656132643466636332636232332330233135010000006db1741e0170010a96010802122f726561643a6368696c643a65623466616164313230346530646139353434656132643466636332636232332330233152610a54122430316132653635352d343434362d373565332d626432362d3639653363373338633036621a2c0803100118013208426f6f6b2069743f38dc88d5b2ae344006c20c10365a583245575a45364a4a4254534c5a20dc88d5b2ae34380240030a3f0801122f726561643a6368696c643a65623466616164313230346530646139353434656132643466636332636232332330233235010000006db1741e017001');
INSERT INTO public.call_journal VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', 1, 'acme', '\x910afe8a059c49648b5182eaeed55243', '', 'QHwnvU5Bz7OV', 1, 251, 251, 0, '\x0a1c0801120c737465703a71756f7465233035010000006db1741e0170010a1b0806120c737465703a71756f74652330520920fc88d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', 2, 'acme', '\x1d1ea8aa3cb5d1f740e6ed9bd12c786e', '', '8oZANELPM8NQ', 2, 518, 267, 0, '\x0a100802120c737465703a71756f746523300a1c0801120a737465703a7061792330350100000038026db1741e0170010a190806120a737465703a70617923305209208189d5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 1, 'acme', '\xcf4042c353a3ac0abcfbf20b7b8f4e4b', '', '-FoBsj20vWql', 1, 251, 251, 0, '\x0a1c0801120c737465703a71756f7465233035010000006db1741e0170010a1b0806120c737465703a71756f746523305209208e89d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 2, 'acme', '\x3df639659a60e7659cd603e79af1faaa', '', 'DFnxPJ1nvZpj', 2, 518, 267, 0, '\x0a100802120c737465703a71756f746523300a1c0801120a737465703a7061792330350100000038026db1741e0170010a190806120a737465703a70617923305209209689d5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 3, 'acme', '\x5663adc69cd8b3c32ad617194ceb841a', '1.5.1799160677531', 'hXFh8P600igs', 2, 933, 415, 0, '\x0a0e0802120a737465703a70617923300a570801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a353879317723303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9246db1741e0170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a35387931772330209b89d5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737353331');
INSERT INTO public.call_journal VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 1, 'acme', '\x61ea6bdee36b248acaa9c3ec683c4a78', '', 'slVS95gR8ZT2', 1, 252, 252, 0, '\x0a1d0801120c737465703a71756f74652330180120bb89d5b2ae34600170010a1b0806120c737465703a71756f74652330520920be89d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 2, 'acme', '\x59d86d5bb8b232383193fef84378f934', '', 'A5Odv1TAcrG-', 2, 634, 382, 0, '\x0a170802120c737465703a71756f7465233020c689d5b2ae340a220801120a737465703a7061792330180120c689d5b2ae3435f229398d3802600170010a7f0806120a737465703a7061792330526f0a647b226d75746174696f6e73223a5b5b5b227475706c65222c227265636569707473225d2c333838393130383931322c302c323832393935343032382c22706179225d5d2c22636f6e63757272656e74223a66616c73652c22616c6f6e65223a747275657d20c989d5b2ae343004');
INSERT INTO public.call_journal VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 1, 'acme', '\x6a0c2abd2a7adba8a6b9e2ed50cd1440', '', 'mxEW7hm5InYU', 1, 252, 252, 0, '\x0a1d0801120c737465703a71756f74652330180120eb89d5b2ae34600170010a1b0806120c737465703a71756f74652330520920ee89d5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 2, 'acme', '\x477bcc43984a831ba0d5953f367da71b', '', 'LT5co89Ybhmz', 2, 634, 382, 0, '\x0a170802120c737465703a71756f7465233020f689d5b2ae340a220801120a737465703a7061792330180120f789d5b2ae3435f229398d3802600170010a7f0806120a737465703a7061792330526f0a647b226d75746174696f6e73223a5b5b5b227475706c65222c227265636569707473225d2c333838393130383931322c302c323832393935343032382c22706179225d5d2c22636f6e63757272656e74223a66616c73652c22616c6f6e65223a747275657d20f889d5b2ae343004');
INSERT INTO public.call_journal VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 3, 'acme', '\x2d49a05472a381db8f6354d73c24a077', '1.5.1799160677636', 'VKRgmIp8jJxU', 2, 1062, 428, 0, '\x0a150802120a737465703a706179233020838ad5b2ae340a5d0801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a35387931772330180120838ad5b2ae3435b0fa213b380242121210e3b0c44298fc1c149afbf4c8996fb924600170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020848ad5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737363336');
INSERT INTO public.call_journal VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', 1, 'acme', '\xca1fa89d26b8906831549c5746ad8ecb', '', 'pEkIbOJ9zSX_', 1, 252, 252, 0, '\x0a1d0801120c737465703a71756f74652330180220a08ad5b2ae34600170010a1b0806120c737465703a71756f74652330520920a28ad5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 1, 'acme', '\xc515ee1ff702ccb60fd4fd536f75ff5c', '', 'ok6HU6VJnIRA', 1, 252, 252, 0, '\x0a1d0801120c737465703a71756f74652330180120be8ad5b2ae34600170010a1b0806120c737465703a71756f74652330520920c08ad5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 3, 'acme', '\x88b00651f41195c97bed7108d8d18fb4', '', 'cg5D2xsRoneN', 2, 1527, 893, 0, '\x0a150802120a737465703a706179233020d089d5b2ae340a40080112286368696c643a32336435666263623932373763663333326539376335346262383262336537302330180120d189d5b2ae3435b0fa213b3804600170010a5b080212286368696c643a3233643566626362393237376366333332653937633534626238326233653730233020e789d5b2ae3452260a2430316132653635352d343464332d373461342d613064382d6234326638393966633036620a450801122f726561643a6368696c643a323364356662636239323737636633333265393763353462623832623365373023302330180120e889d5b2ae3435fe46963e600170010a8f010802122f726561643a6368696c643a32336435666263623932373763663333326539376335346262383262336537302330233020f289d5b2ae3452530a48122430316132653635352d343464332d373461342d613064382d6234326638393966633036621a0f08011001180138df89d5b2ae3440011a0f08021001180138df89d5b2ae34400220df89d5b2ae3440020a450801122f726561643a6368696c643a323364356662636239323737636633333265393763353462623832623365373023302331180120f389d5b2ae3435a64c38dc600170010a9d010802122f726561643a6368696c643a323364356662636239323737636633333265393763353462623832623365373023302331208e8ad5b2ae3452610a54122430316132653635352d343464332d373461342d613064382d6234326638393966633036621a2c0803100118013208426f6f6b2069743f38888ad5b2ae344006c20c104d504d4d4f5934354f4851534249354320888ad5b2ae34380240030a450801122f726561643a6368696c643a3233643566626362393237376366333332653937633534626238326233653730233023321801208f8ad5b2ae3435307c3fab60017001');
INSERT INTO public.call_journal VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', 2, 'acme', '\x428d37f0001c99f4eda97397d9a9790a', '', '2TJVKZrBaXMU', 2, 634, 382, 0, '\x0a170802120c737465703a71756f7465233020a58ad5b2ae340a220801120a737465703a7061792330180120a58ad5b2ae3435f229398d3802600170010a7f0806120a737465703a7061792330526f0a647b226d75746174696f6e73223a5b5b5b227475706c65222c227265636569707473225d2c333838393130383931322c302c323832393935343032382c22706179225d5d2c22636f6e63757272656e74223a66616c73652c22616c6f6e65223a747275657d20a78ad5b2ae343004');
INSERT INTO public.call_journal VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 1, 'acme', '\xcf5b7158d8570b522cca057da2fe6777', '', 'cxtdRTtg3sLE', 1, 252, 252, 0, '\x0a1d0801120c737465703a71756f74652330180120ab8ad5b2ae34600170010a1b0806120c737465703a71756f74652330520920ac8ad5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 2, 'acme', '\xcceda5e1d9eb3993154710a24df8d5b9', '', 'IcYUIivr-dFT', 2, 634, 382, 0, '\x0a170802120c737465703a71756f7465233020af8ad5b2ae340a220801120a737465703a7061792330180120af8ad5b2ae3435f229398d3802600170010a7f0806120a737465703a7061792330526f0a647b226d75746174696f6e73223a5b5b5b227475706c65222c227265636569707473225d2c333838393130383931322c302c323832393935343032382c22706179225d5d2c22636f6e63757272656e74223a66616c73652c22616c6f6e65223a747275657d20af8ad5b2ae343004');
INSERT INTO public.call_journal VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 3, 'acme', '\x35267a0f5e2d0ff8ba46a0d2ef72b0dc', '1.5.1799160677683', 'Ok3dmFexoppd', 2, 1062, 428, 0, '\x0a150802120a737465703a706179233020b38ad5b2ae340a5d0801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a35387931772330180120b38ad5b2ae3435b0fa213b380242121210e3b0c44298fc1c149afbf4c8996fb924600170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020b38ad5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737363833');
INSERT INTO public.call_journal VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 1, 'acme', '\x6cd05ed08692f3194add2cbafdc8bdef', '', 'kJO_vnj9HMCu', 1, 243, 243, 0, '\x0a140801120c737465703a71756f74652330600170010a1b0806120c737465703a71756f74652330520920d88dd5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 2, 'acme', '\x5590dd8a22b85647824b86c59dc10bd8', '', 'CT_4_07IfxwG', 2, 507, 264, 0, '\x0a100802120c737465703a71756f746523300a190801120a737465703a706179233035f229398d3802600170010a190806120a737465703a7061792330520920ff8dd5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 3, 'acme', '\x832503baa30b37f801dc96fbf1448c8b', '1.5.1799160678157', 'HMEG_GbFmrRX', 2, 919, 412, 0, '\x0a0e0802120a737465703a70617923300a540801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233035b0fa213b380242121210e3b0c44298fc1c149afbf4c8996fb924600170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a35387931772330208d8ed5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363738313537');
INSERT INTO public.call_journal VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 3, 'acme', '\xdf079d83cd2b3b13f58307c21a4b67f5', '', 'tTApN5Zmf9EI', 2, 1336, 829, 0, '\x0a0e0802120a737465703a70617923300a37080112286368696c643a3839653664633366363566653837383861336265303533386434346234356362233035b0fa213b3804600170010a54080212286368696c643a3839653664633366363566653837383861336265303533386434346234356362233052260a2430316132653635352d343661342d376431302d623831372d6431323738616661633036620a3c0801122f726561643a6368696c643a3839653664633366363566653837383861336265303533386434346234356362233023303579b48bff600170010a88010802122f726561643a6368696c643a38396536646333663635666538373838613362653035333864343462343563622330233052530a48122430316132653635352d343661342d376431302d623831372d6431323738616661633036621a0f08011001180138ba8dd5b2ae3440011a0f08021001180138ba8dd5b2ae34400220ba8dd5b2ae3440020a3c0801122f726561643a6368696c643a38396536646333663635666538373838613362653035333864343462343563622330233135071049fb600170010a96010802122f726561643a6368696c643a38396536646333663635666538373838613362653035333864343462343563622330233152610a54122430316132653635352d343661342d376431302d623831372d6431323738616661633036621a2c0803100118013208426f6f6b2069743f38be8ed5b2ae344006c20c1055515637334c563749564c54464d4c5720be8ed5b2ae34380240030a3c0801122f726561643a6368696c643a3839653664633366363566653837383861336265303533386434346234356362233023323591204e8c60017001');
INSERT INTO public.call_journal VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', 1, 'acme', '\x311442f03c6adcc0e32f28bbb8e33c39', '', '9NFt3C03UouR', 1, 243, 243, 0, '\x0a140801120c737465703a71756f74652330600170010a1b0806120c737465703a71756f74652330520920948fd5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 1, 'acme', '\xb2bd9ee0387c5665ac832f85b680f4fa', '', 'vS_E2TBtxJ2-', 1, 243, 243, 0, '\x0a140801120c737465703a71756f74652330600170010a1b0806120c737465703a71756f74652330520920b08fd5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', 2, 'acme', '\xf917bf3734c5350aa714ebeefea1e3b4', '', '8iTEvtc09oFW', 2, 507, 264, 0, '\x0a100802120c737465703a71756f746523300a190801120a737465703a706179233035f229398d3802600170010a190806120a737465703a7061792330520920b48fd5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 2, 'acme', '\x1e7fb4b214671bcba89a31f2278c688a', '', 'PPtEsSGmREym', 2, 507, 264, 0, '\x0a100802120c737465703a71756f746523300a190801120a737465703a706179233035f229398d3802600170010a190806120a737465703a7061792330520920d68fd5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 3, 'acme', '\xd46a6eeeaf1fff2b207870896f78688d', '1.5.1799160678381', 'sVZYb5BtIIGr', 2, 919, 412, 0, '\x0a0e0802120a737465703a70617923300a540801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233035b0fa213b380242121210e3b0c44298fc1c149afbf4c8996fb924600170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020ed8fd5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363738333831');
INSERT INTO public.call_journal VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'nBwaODt6RUin', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', 2, 'acme', '\x54ac152bb6c46dd08e991b057eee6ce9', '', 'qL-6HC2qLEOs', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2038306434666636392d343837322d663265302d306465372d653564326233646230666632233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'JhHYXto86xiw', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', 2, 'acme', '\x3544ef3fb7b19f32b432707ad40e0412', '', 'vudxfg0Tx6zz', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2030306333396634302d623732662d306635352d643266632d396331323237393963353734233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 3, 'acme', '\xa46b5b43500fadd7e99572dc7f9f81d5', '', '9wc1b9D5Wkbs', 2, 720, 256, 0, '\x0a3e08061236737465703a6e6f646520746f6f6c732032393666366462652d373766332d333164302d613738302d323631623136353864323135233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'VICubmNHDgm0', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'gnWyLbwLckvV', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', 'wC2AeOCdMlLi', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'ZmVNK2MhUjfl', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'dFsMVinvI0PS', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', 'ly_usjbX5PDj', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'aomYMYEUu4rZ', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 2, 'acme', '\x7b622f97dfb265362a866fbf8299843e', '', 'uoLNTthAVhpL', 1, 469, 261, 0, '\x0a430806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 3, 'acme', '\x68baa27d1cbb449f03e550ad3383faef', '', 'DlQvJdnduA-R', 1, 677, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 8, 'acme', '\x8949fc0ff4bb28691ddae07a5ac857e9', '', 'GVBxpg7YtwzL', 4, 1845, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 2, 'acme', '\x3750972132fbc632a7857e76ae3898f2', '', 'U4YhwlYMZFyr', 2, 634, 382, 0, '\x0a170802120c737465703a71756f7465233020c48ad5b2ae340a220801120a737465703a7061792330180120c48ad5b2ae3435f229398d3802600170010a7f0806120a737465703a7061792330526f0a647b226d75746174696f6e73223a5b5b5b227475706c65222c227265636569707473225d2c333838393130383931322c302c323832393935343032382c22706179225d5d2c22636f6e63757272656e74223a66616c73652c22616c6f6e65223a747275657d20c68ad5b2ae343004');
INSERT INTO public.call_journal VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 3, 'acme', '\x008c117ed213c5e9c8987dede8d049a4', '1.5.1799160677711', 'bpU7qJo73fCn', 2, 1062, 428, 0, '\x0a150802120a737465703a706179233020ce8ad5b2ae340a5d0801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a35387931772330180120cf8ad5b2ae3435b0fa213b380242121210e3b0c44298fc1c149afbf4c8996fb924600170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020cf8ad5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737373131');
INSERT INTO public.call_journal VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 1, 'acme', '\x99a7e792fb40e78f84a09c0dacb9ec71', '', 'ZsfAqXH1vcnV', 1, 252, 252, 0, '\x0a1d0801120c737465703a71756f74652330180120df8ad5b2ae34600170010a1b0806120c737465703a71756f74652330520920e08ad5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 2, 'acme', '\x2c57113bc677c3722b5d3dba2ae288df', '', 'X6C-MAU66sWy', 2, 634, 382, 0, '\x0a170802120c737465703a71756f7465233020e78ad5b2ae340a220801120a737465703a7061792330180120e78ad5b2ae3435f229398d3802600170010a7f0806120a737465703a7061792330526f0a647b226d75746174696f6e73223a5b5b5b227475706c65222c227265636569707473225d2c333838393130383931322c302c323832393935343032382c22706179225d5d2c22636f6e63757272656e74223a66616c73652c22616c6f6e65223a747275657d20e98ad5b2ae343004');
INSERT INTO public.call_journal VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 3, 'acme', '\xda3064084f078ea41be2cd28cf66657b', '', 'SxV5pZzHPusX', 2, 886, 252, 0, '\x0a150802120a737465703a706179233020f08ad5b2ae340a2308011208736c6565703a2330180120f08ad5b2ae342880dddb0135b0fa213b60017001');
INSERT INTO public.call_journal VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 1, 'acme', '\x5b606e0341a901ca137f2d3778761387', '', '2JKnTC-bXUbb', 1, 243, 243, 0, '\x0a140801120c737465703a71756f74652330600170010a1b0806120c737465703a71756f74652330520920b08bd5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 2, 'acme', '\xfbbefcbed1148215a85945aef9c8f9e7', '', '6I1p1jaCWhxz', 2, 507, 264, 0, '\x0a100802120c737465703a71756f746523300a190801120a737465703a706179233035f229398d3802600170010a190806120a737465703a7061792330520920c28bd5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 3, 'acme', '\x7342504fbe5c50080ce0120c2c60191a', '1.5.1799160677890', 'X4iHEZvwdBrv', 2, 919, 412, 0, '\x0a0e0802120a737465703a70617923300a540801123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233035b0fa213b380242121210e3b0c44298fc1c149afbf4c8996fb924600170010a630805123161736b3a3555564e6e572d6d5a4d6f564e576331416367556733784d44735f4d5658445448522d6d796a3538793177233020828cd5b2ae3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373939313630363737383930');
INSERT INTO public.call_journal VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 1, 'acme', '\x42d02809c6c9378ab66b30d17ef2a10a', '', 'AcPlF_R0ZxNp', 1, 243, 243, 0, '\x0a140801120c737465703a71756f74652330600170010a1b0806120c737465703a71756f74652330520920bb8cd5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 1, 'acme', '\x1c3d7f54114592a982d859b2b6c19e74', '', 'Laxbl45shtld', 1, 243, 243, 0, '\x0a140801120c737465703a71756f74652330600170010a1b0806120c737465703a71756f74652330520920d98cd5b2ae343007');
INSERT INTO public.call_journal VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 2, 'acme', '\xb4d2d51da394c028bd6409c0cbeb725d', '', 'Mz00mESEJCTB', 2, 507, 264, 0, '\x0a100802120c737465703a71756f746523300a190801120a737465703a706179233035f229398d3802600170010a190806120a737465703a7061792330520920e48cd5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 2, 'acme', '\x0ca8dea43dbb4963714356bf1bea7d71', '', '6pMFCIGxOju-', 2, 507, 264, 0, '\x0a100802120c737465703a71756f746523300a190801120a737465703a706179233035f229398d3802600170010a190806120a737465703a70617923305209208a8dd5b2ae343005');
INSERT INTO public.call_journal VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 3, 'acme', '\x8af9e2b0c8d867f5410f0a020f672124', '', 'lNDD0oIRqNtQ', 2, 750, 243, 0, '\x0a0e0802120a737465703a70617923300a2108011208736c6565703a2330208d8dd5b2ae342880dddb0135b0fa213b60017001');
INSERT INTO public.call_journal VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '_8OhRL_CQ5kI', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 2, 'acme', '\x7ce219de98bbfc438a2483f6bb1700cf', '', 'RUNBFg0DGXi_', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2064633362643836322d333966642d316265612d633836382d393731363630383138393763233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 4, 'acme', '\x04dfe7c9a53d2a9ceadc7f86fed7f428', '', '480plP2z6gt4', 3, 976, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2061356662613531622d646535332d333238302d386464662d323334356331633637386539233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 5, 'acme', '\xdb5032fb5e133b2d4ccbc9e691def039', '', 'qSDzNQ7yk2LL', 3, 1184, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 6, 'acme', '\xea61da6e62bc40b19f3bb797785fc6a4', '', 'Oa4bokrcARyj', 3, 1392, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 4, 'acme', '\x213275619791c8968d74a29bf9903662', '', '0A98DsypMHY2', 2, 919, 242, 0, '\x0a300806122a737465703a726f756e64203120746f6f6c207061792038323766386337396463313562323038203123305200');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 5, 'acme', '\xf56dd265a2dc417dbc93eba3359788ff', '', 'MV4RuZ8fPS0j', 3, 1168, 249, 0, '\x0a370806122f737465703a726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031233052022801');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 6, 'acme', '\x72c329e496e04956170388fd2c468e39', '', 'TzNtxpczQAzG', 4, 1429, 261, 0, '\x0a430806123d737465703a726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 7, 'acme', '\x939676cf4bf33bf8c9627439f720bf70', '', '1pRiV1odRA2w', 4, 1637, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2e655-4821-784e-9ec8-e41ee346c06b', 'langgraph/#01799160678509/01a2e655-4821-784e-9ec8-e41ee346c06b/1f3d980b8469f239/1/00000', 9223372036854775807, 0, 2701, '\x9596c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f2363184a75216c7f2403bc97c8ebaac41a3d92a6707265666978b065336230633434323938666331633134c501f53d92a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343832312d373834652d396563382d653431656533343663303662b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f65313162346536392d653237372d343861662d396631652d623738626363303634326130aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132653635352d343832312d373834652d396563382d653431656533343663303662c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230393137372d366462652d363131642d383030302d383138346337356438623539c40f23a91d6cc30ccc2638afba47b39e0dc40f23f4743ceaf0df18244b641afc52a4c41d6c92c4083da676616c756573c40f2350fc33b90ba2f215264a1f251497c40a3d92a664656c74617390c501ff3d81a86d6573736167657381a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343832312d373834652d396563382d653431656533343663303662b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f65313162346536392d653237372d343861662d396631652d623738626363303634326130aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132653635352d343832312d373834652d396563382d653431656533343663303662c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032372d30312d30355431343a35313a31382e3530373234342b30303a3030a26964d92431663230393137372d366465312d366534642d383030312d313662623433336463383632ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132653635352d343832312d373834652d396563382d653431656533343663303662d9287368617265642f76616c75652f30313739393136303637383438306539313636662f746872656164c4283d91d92430316132653635352d343832312d373834652d396563382d653431656533343663303662a76561726c696572c40f3d91ac653931363666306336316164d9267368617265642f76616c75652f30313739393136303637383438306539313636662f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383438306539313636662f6d65737361676573c40f237db9975252e496c8a063ccbbb853d971636865636b706f696e742f65393136366630633631616435653436366439373430643138663266643437642f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366465312d366534642d383030312d313662623433336463383632c40f23fe02a08837f6d795606893dd3751c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-4880-786c-8413-35d9fe77c06b', 'langgraph/#01799160678561/01a2e655-4880-786c-8413-35d9fe77c06b/0cceaa081b728541/1/00000', 1, 0, 2504, '\x9595c501e13d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343838302d373836632d383431332d333564396665373763303662b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f30363434386663622d396439342d343531632d393761662d306136646163376539323435aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ea6707265666978b065336230633434323938666331633134c4b26497c42f3d92a6746872656164d92430316132653635352d343838302d373836632d383431332d333564396665373763303662c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230393137372d366534622d363563642d383030302d646262303531333930393962c40f23916a11b9191e611c3a7936fd9cf6c40f23e98338317aa12a5567f519e65be9c40f237ee2924b0d0c8daf19a58c43eb2ec40a3d92a664656c74617390c501bc3d92a676616c75657381a86d6573736167657381a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343838302d373836632d383431332d333564396665373763303662b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f30363434386663622d396439342d343531632d393761662d306136646163376539323435aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132653635352d343838302d373836632d383431332d333564396665373763303662c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032372d30312d30355431343a35313a31382e3535393439352b30303a3030a26964d92431663230393137372d366536312d363733652d383030312d366637353538383934643330ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132653635352d343838302d373836632d383431332d333564396665373763303662d9287368617265642f76616c75652f30313739393136303637383534343063316564362f746872656164c4283d91d92430316132653635352d343838302d373836632d383431332d333564396665373763303662a76561726c696572c40f3d91ac306331656436663239666136d9267368617265642f76616c75652f30313739393136303637383534343063316564362f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383534343063316564362f6d65737361676573c40f23b268c7ada467095b9d6778e554ddd971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366536312d363733652d383030312d366637353538383934643330c40f23c664a2f598c808296b6550901647c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph/#01799160678591/01a2e655-48ae-7e7e-9b37-5b51859fc06b/525abb1431de2d09/1/00000', 9223372036854775807, 0, 1968, '\x9595c4b26497c42f3d92a6746872656164d92430316132653635352d343838302d373836632d383431332d333564396665373763303662c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230393137372d366561612d363733382d383030322d646638633839343933313134c40f23913025177216597894839e0975c2c40f23f0fad943d50805574254a8951117c40f23e03f95241eca01887afb80380f84c40a3d92a664656c74617390c4eb3d92a676616c75657382a86d6573736167657381a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343861652d376537652d396233372d356235313835396663303662b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657003a7706172656e747380ab6165746865725f63616c6cd92430316132653635352d343861652d376537652d396233372d356235313835396663303662c5010c3d92aa636865636b706f696e74c4fd6d73677061636b0087a17604a27473d920323032372d30312d30355431343a35313a31382e3539303737332b30303a3030a26964d92431663230393137372d366561642d366361612d383030332d343161623531373637353862ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a86d6573736167657303a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e82a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d65737361676573c4f93d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343861652d376537652d396233372d356235313835396663303662b36d6f64656c5f76616c69646174655f6a736f6ea6707265666978b06232653933353463623734666438646585d971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366561642d366361612d383030332d343161623531373637353862c40f233c0fadfc4498611386e64cca8664a6746872656164c4273dd92430316132653635352d343838302d373836632d383431332d333564396665373763303662d9267368617265642f76616c75652f30313739393136303637383538356434623938312f73746570c4033d9103a76561726c696572c40f3d91ac643462393831303935373162d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383538356434623938312f6d65737361676573c40f234998070639bbf071e376f9a96a01c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph/#01799160678608/01a2e655-48ae-7e7e-9b37-5b51859fc06b/0e4e9aab94c7ce2a/1/00000', 9223372036854775807, 0, 3038, '\x9599c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2359de25c8e420f7ff421e717c4d6fc41a3d92a6707265666978b062326539333534636237346664386465c4356c93c40f2310e5298d75487486163f2eb72db2c40f23a8b2e5ad2df1817e46ed15eb45eac40f2324c241a866a17367b876853dde78c5012c3dc501286d73677061636b00c8011c0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9206463303339353961383962353835366134643538366430323631643966313434ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec501093dc501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f39623464633332662d346463322d346638302d623738322d663335316261303537396637aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4bb3dc4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343861652d376537652d396233372d356235313835396663303662b36d6f64656c5f76616c69646174655f6a736f6ec4b26497c42f3d92a6746872656164d92430316132653635352d343838302d373836632d383431332d333564396665373763303662c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230393137372d366561642d366361612d383030332d343161623531373637353862c40f236ab75ca72707411ba5e8f777de29c40f23cef3a9c47730e0dac28522ada793c40f231fb19568392814347a63b9f0dae6c40a3d92a664656c74617390c501f33d92a676616c75657382a86d6573736167657381a47475726e92c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132653635352d343861652d376537652d396233372d356235313835396663303662b36d6f64656c5f76616c69646174655f6a736f6ec501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f39623464633332662d346463322d346638302d623738322d663335316261303537396637aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a746f6f6c73c4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657004a7706172656e747380ab6165746865725f63616c6cd92430316132653635352d343861652d376537652d396233372d356235313835396663303662c501363d92aa636865636b706f696e74c501266d73677061636b0087a17604a27473d920323032372d30312d30355431343a35313a31382e3630373038322b30303a3030a26964d92431663230393137372d366564352d366131332d383030342d643931633364633466633136ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657304a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c04af6272616e63683a746f3a746f6f6c7304ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d6573736167657384d971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366561642d366361612d383030332d343161623531373637353862c0d9267368617265642f76616c75652f30313739393136303637383538356434623938312f73746570c4033d9104d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383538356434623938312f6d65737361676573c40f23f0b908a307a9542998d2303238a1d971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366564352d366131332d383030342d643931633364633466633136c40f23630f57d08c62206741741fc5dbf6c2c2d92f6e6f6465206d6f64656c2064633362643836322d333966642d316265612d633836382d393731363630383138393763');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph/#01799160678624/01a2e655-48ae-7e7e-9b37-5b51859fc06b/1a5267231bdbf433/1/00000', 9223372036854775807, 0, 2129, '\x9597c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f231d32e425553ee0ccd03da794dcd6c41a3d92a6707265666978b062326539333534636237346664386465c4356c93c40f2310e5298d75487486163f2eb72db2c40f23a8b2e5ad2df1817e46ed15eb45eac40f2302990606bbc40f755fa729f6db55c4e93dc4e66d73677061636b00c7db0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74a470616964b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9276c635f64303936316132622d343138302d343065372d623264652d623438653334633265346430ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a773756363657373b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132653635352d343838302d373836632d383431332d333564396665373763303662c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230393137372d366564352d366131332d383030342d643931633364633466633136c40f2344aafe11c2e9d09838b97829fe6cc40f23a4aaf35cbb5b027734ad2dcd1be4c41d6c92c4083da676616c756573c40f23fbc9731f4bdf663dc0a429478370c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f231d32e425553ee0ccd03da794dcd6c4193d92af6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657005a7706172656e747380ab6165746865725f63616c6cd92430316132653635352d343861652d376537652d396233372d356235313835396663303662c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032372d30312d30355431343a35313a31382e3632343038332b30303a3030a26964d92431663230393137372d366566662d363237612d383030352d333837373164393935653962ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657305a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c05af6272616e63683a746f3a746f6f6c7305ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d6573736167657384d9267368617265642f76616c75652f30313739393136303637383538356434623938312f73746570c4033d9105d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383538356434623938312f6d65737361676573c40f23de7d531aff4c2bd69befec15e1c6d971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366566662d363237612d383030352d333837373164393935653962c40f239e5d4d78d6a0a0602794f85e110fd971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366564352d366131332d383030342d643931633364633466633136c0c2c2d92f6e6f646520746f6f6c732032393666366462652d373766332d333164302d613738302d323631623136353864323135');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph/#01799160678638/01a2e655-48ae-7e7e-9b37-5b51859fc06b/5fc6f189c17d17e8/1/00000', 9223372036854775807, 0, 2575, '\x9599c4c06497c42f3d92a6746872656164d92430316132653635352d343838302d373836632d383431332d333564396665373763303662c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230393137372d366566662d363237612d383030352d333837373164393935653962c40f232f8d60a91ad71452b130a0b07e90c40f23ef7fce448ae3ab047600c4544f53c41d6c92c4083da676616c756573c40f230045ff1b9f878bfe1471ee735248c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f23075f2a3ced41727f5ac1d68d7dcdc4193d92af6272616e63683a746f3a746f6f6c73c4056e756c6c00c4466c94c40f2310e5298d75487486163f2eb72db2c40f23a8b2e5ad2df1817e46ed15eb45eac40f2302990606bbc40f755fa729f6db55c40f2351861607f03eafa81614974aaf50c5010b3dc501076d73677061636b00c7fc0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f32346362613433342d366137302d343430652d386566302d663133363131373639373262aa746f6f6c5f63616c6c739184a46e616d65a473686970a46172677380a26964a473686970a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657006a7706172656e747380ab6165746865725f63616c6cd92430316132653635352d343861652d376537652d396233372d356235313835396663303662c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032372d30312d30355431343a35313a31382e3633373439332b30303a3030a26964d92431663230393137372d366631662d366536332d383030362d326639396430613638373230ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657306a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c06af6272616e63683a746f3a746f6f6c7306ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c05a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23de113d3fd5040eb336e0bf6fb5acc41a3d92a6707265666978b062326539333534636237346664386465c4576c95c40f2310e5298d75487486163f2eb72db2c40f23a8b2e5ad2df1817e46ed15eb45eac40f2302990606bbc40f755fa729f6db55c40f2351861607f03eafa81614974aaf50c40f238e290eeab0dfb78108ac9410f930c5012e3dc5012a6d73677061636b00c8011e0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203030323336656334333666363162643834336130383730393139356633653237ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e84d971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366631662d366536332d383030362d326639396430613638373230c40f233530afdda7a8ffd3b8ab8d724858d9267368617265642f76616c75652f30313739393136303637383538356434623938312f73746570c4033d9106d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383538356434623938312f6d65737361676573c40f23023efea511e376a54da1c6f131b3d971636865636b706f696e742f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366566662d363237612d383030352d333837373164393935653962c0c2c2d92f6e6f6465206d6f64656c2061356662613531622d646535332d333238302d386464662d323334356331633637386539');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph/#01799160678652/01a2e655-48ae-7e7e-9b37-5b51859fc06b/4d2fe9f846731fd6/1/00000', 9223372036854775807, 0, 1186, '\x9591c501143d84a47461736bd92432613031633736312d633837652d366564332d386532392d626335303364383165313564a470617468b57e5f5f70726567656c5f70756c6c2c20746f6f6c73a8616e73776572656481d9203139396337613234616335626130663232386566393035613465323562373538c2a67772697465739193fdad5f5f696e746572727570745f5fc4856d73677061636b0091c7790293af6c616e6767726170682e7479706573a9496e7465727275707483a576616c756581a9746f6f6c5f63616c6c82a46e616d65a473686970a9617267756d656e747380a26964d9203139396337613234616335626130663232386566393035613465323562373538af726573706f6e73655f736368656d61c083d92b616374696f6e73206f66203036366664663232336631346161343261303261376633373366323739646135c4293d81a473686970d9203634333663336662666432623665363936336232633036663865343731336633d98e7772697465732f30633165643666323966613639333862303463656637663633643636333934322f33616231393063633135393766656133333163666434383366356232316237392f31663230393137372d366631662d366536332d383030362d3266393964306136383732302f6366353264353334396562353436343861623163386263363430306336333634c40f2351b6d68481f48f44f449da8de041d92a61736b657273206f66203036366664663232336631346161343261303261376633373366323739646135c4073d91a473686970c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph/#01799160678657/01a2e655-48ae-7e7e-9b37-5b51859fc06b/60c8afb869873361/1/00000', 9223372036854775807, 0, 1288, '\x9594c4343d82a86f63636173696f6ed9203139396337613234616335626130663232386566393035613465323562373538a5676976656ec2c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23f6e2af99bb474013154c3ace401cc41a3d92a6707265666978b062326539333534636237346664386465c4576c95c40f2310e5298d75487486163f2eb72db2c40f23a8b2e5ad2df1817e46ed15eb45eac40f2302990606bbc40f755fa729f6db55c40f2351861607f03eafa81614974aaf50c40f23cffc15264e9f649c290b990bf899c501093dc501056d73677061636b00c7fa0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d92954686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203030323336656334333666363162643834336130383730393139356633653237ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e83a777616974696e67c42f3d81d92431663230393137372d366631662d366536332d383030362d32663939643061363837323091a5746f6f6c73b0617070726f76616c206f662073686970c40f236aee0f2ff9e05ab33396666395c2d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383538356434623938312f6d65737361676573c40f23abdeee4b5df44b9e8757b2fa91b4c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2e655-4912-7c11-948f-e2eed004c06b', 'pydantic_ai/#01799160678846/01a2e655-4912-7c11-948f-e2eed004c06b/de38fc2fa9682b04/1/00000', 9223372036854775807, 0, 2453, '\x9596c47f6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c4306c92c4063da47475726ec4246c92c40f23d55d87670da4e08e2b326a111ab3c40f23b7a4bdd74a02ff1b527aee4e21dac41a3d92a6707265666978b065336230633434323938666331633134c4356293c40f2393aaad4c9a86654f57d001ebfafac40f239dcaff1bcd5d4628921489859d52c40f23b7b2c661f754d00d194095623df3c4943dc4916964223a2230316132653635352d343931322d376331312d393438662d653265656430303463303662222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501463dc5014234395a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31382e3830383739315a222c226475726174696f6e223a225054302e30303134383253222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132653635352d343931322d376331312d393438662d653265656430303463303662222c22636f6e766572736174696f6e5fc501f93dc501f55b7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e38303934c501cc3dc501c85b7b227061727473223a5b7b22636f6e74656e74223a5b226c6f6f6b222c225468652066696c6520276465736b2e706e67273a222c7b2264617461223a22595342776147393062773d3d222c226d656469615f74797065223a22696d6167652f706e67222c2276656e646f725f6d65746164617461223a6e756c6c2c226b696e64223a2262696e617279222c226964656e746966696572223a226465736b2e706e67227d5d2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3731363637345a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3731373130365a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132653635352d343931322d376331312d393438662d653265656430303463303662222c22636f6e766572736174696f6e5f6964223a2230316132653635352d343931322d376331312d393438662d653265656430303463303662222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739393136303637383639356134346239362f636f6e766572736174696f6ec4283d91d92430316132653635352d343931322d376331312d393438662d653265656430303463303662d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383639356134346239362f6d65737361676573c40f23e0923f09d48a89a8061715676bd3a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic_ai/#01799160679060/01a2e655-49f2-7baf-9ee5-4ef87854c06b/f93b47a09069fbe5/1/00000', 9223372036854775807, 0, 1309, '\x9593c501773dc501735b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3933383736395a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f235c7c0083fcdf70ad1ce72a43ab3dc41a3d92a6707265666978b031633432656536313061633238663266c44a6c93c40f236f977914a0a09f41a6a7acedbfb3c4246292c40f2315b899ed8d8afc6f16ac3ce9466ac40f23a3542a0135f279c63a36aea50db2c40f2301380b8f792f615f130fca22a4f082ad726573756c74206f6620706179c40f2301380b8f792f615f130fca22a4f0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383930373762333037622f6d65737361676573c40f23e48b17e6a5eecf42c1e143b5ff3dc2c2d923726f756e64203120746f6f6c2070617920383237663863373964633135623230382031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic_ai/#01799160679070/01a2e655-49f2-7baf-9ee5-4ef87854c06b/90302f411156bc2d/1/00000', 9223372036854775807, 0, 670, '\x959081ad66696e616c20726573756c7473c4063d91a3706179c2c2d928726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49c8-7855-b501-c6ad1615c06b', 'pydantic_ai/#01799160678891/01a2e655-49c8-7855-b501-c6ad1615c06b/ecaec855fa562fd3/1/00000', 1, 0, 2288, '\x9595c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23eea4450a68f0210e62fa149a021ac41a3d92a6707265666978b065336230633434323938666331633134c4396c92c40f23538ac46b2d529c07fd63ed03970bc4246292c40f234795407a95155ad994c844cbdd93c40f2397dd901201f7fac42f495d42e8e8c501843dc501806e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c22636f6e766572736174696f6e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc502453dc502415b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3837393130365a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31382e3837383635335a222c226475726174696f6e223a225054302e30303131333453222c226b69c501443dc501405b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3836393532345a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3837303630345a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c22636f6e766572736174696f6e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739393136303637383836333839383939302f636f6e766572736174696f6ec4283d91d92430316132653635352d343963382d373835352d623530312d633661643136313563303662d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383836333839383939302f6d65737361676573c40f237d921be47c947cb15cefa17c2eb9a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic_ai/#01799160678920/01a2e655-49f2-7baf-9ee5-4ef87854c06b/f2d5101a3cb50fbb/1/00000', 9223372036854775807, 0, 1067, '\x9591c501803d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3931343735345a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3931353139325a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132653635352d343966322d376261662d396565352d346566383738353463303662222c22636f6e766572736174696f6e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5da6707265666978b03163343265653631306163323866326681d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383930373762333037622f6d65737361676573c40f2377588d873e4e328b7c55e64863a5c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic_ai/#01799160678954/01a2e655-49f2-7baf-9ee5-4ef87854c06b/3d9d4bb6b3e64258/1/00000', 9223372036854775807, 0, 3274, '\x9598c4396c92c40f236f977914a0a09f41a6a7acedbfb3c4246292c40f2315b899ed8d8afc6f16ac3ce9466ac40f23a3542a0135f279c63a36aea50db2c4943dc4916964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc5036f3dc5036b5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3933383736395a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31382e3933383136355a222c226475726174696f6e223a225054302e30303038383753222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132653635352d343966322d376261662d396565352d346566383738353463303662222c22636f6e766572736174696f6e5fc501423dc5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3931343735345a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3931353139325a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132653635352d343966322d376261662d396565352d346566383738353463303662222c22636f6e766572736174696f6e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2390e0c11dd3c5db6626e93570214bc41a3d92a6707265666978b031633432656536313061633238663266c44a6c93c40f236f977914a0a09f41a6a7acedbfb3c4246292c40f2315b899ed8d8afc6f16ac3ce9466ac40f23a3542a0135f279c63a36aea50db2c40f236a6d4eb2d1ee6e580a915f98a145c501c43dc501c05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3933383736395a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cd3dc501c97b226e756d626572223a312c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20325d7d5d222c22656e717565756564223a5b5d7d85a86d65737361676573c40f2385d3dd11ffe2f2440db2ea64a9d6d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383930373762333037622f6d65737361676573c40f23a9e80ad23abf3d2fe4c0cfe23289a5726f756e64c40f230a26d96b2d1ec1b078b4606cd43da87072657669657773c4023d90a772656d61726b73c4033d91a0c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic_ai/#01799160679113/01a2e655-49f2-7baf-9ee5-4ef87854c06b/35d4d20fb8500e42/1/00000', 9223372036854775807, 0, 1420, '\x9593c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2327665a5804ab379d629bb2c46f8fc41a3d92a6707265666978b031633432656536313061633238663266c4816c95c40f236f977914a0a09f41a6a7acedbfb3c4246292c40f2315b899ed8d8afc6f16ac3ce9466ac40f23a3542a0135f279c63a36aea50db2c40f2385638bfa6896008a9364d181fd86c4246292c40f23f404051a3bac163a598474f85b3ac40f23a3542a0135f279c63a36aea50db2c40f2308f483d4e7d33d7038e17c38da15c501a23dc5019e5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31392e3038343834365a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83af617070726f76616c20322073686970c4173d82a86d65746164617461a46e756c6ca5737465707380b0617070726f76616c206f662073686970c4143d82a86f63636173696f6ea132a5676976656ec2d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383930373762333037622f6d65737361676573c40f2361a1af10472eadb44cb29a048bf7c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic_ai/#01799160679101/01a2e655-49f2-7baf-9ee5-4ef87854c06b/5f44b97d184fd6aa/1/00000', 9223372036854775807, 0, 3403, '\x9597c4706c94c40f236f977914a0a09f41a6a7acedbfb3c4246292c40f2315b899ed8d8afc6f16ac3ce9466ac40f23a3542a0135f279c63a36aea50db2c40f2385638bfa6896008a9364d181fd86c4246292c40f23f404051a3bac163a598474f85b3ac40f23a3542a0135f279c63a36aea50db2c503713dc5036d5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30355431343a35313a31392e3038343834365a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31392e3038333238355a222c226475726174696f6e223a225054302e30303137393853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132653635352d343966322d376261662d396565352d346566383738353463303662222c22636f6e766572736174696f6e5fc501d43dc501d05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31392e3036393139315a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31392e3037373232315a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132653635352d343966322d376261662d396565352d346566383738353463303662222c22636f6e766572736174696f6e5f6964223a2230316132653635352d343963382d373835352d623530312d633661643136313563303662222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501ce3dc501ca7b226e756d626572223a322c227573616765223a7b22696e7075745f746f6b656e73223a3130302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a322c22746f6f6c5f63616c6c73223a317d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20345d7d5d222c22656e717565756564223a5b5d7dc46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f234ff8843f2e4f7a020d64eda1dc6cc41a3d92a6707265666978b031633432656536313061633238663266c4816c95c40f236f977914a0a09f41a6a7acedbfb3c4246292c40f2315b899ed8d8afc6f16ac3ce9466ac40f23a3542a0135f279c63a36aea50db2c40f2385638bfa6896008a9364d181fd86c4246292c40f23f404051a3bac163a598474f85b3ac40f23a3542a0135f279c63a36aea50db2c40f23be3029bb5b48db55dda10973502ec501c63dc501c25b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31392e3038343834365a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d86a86d65737361676573c40f23ed2c21c1df605d28cb60208b0db9a5726f756e64c40f232759adef1d33bc0b31455f9dbdb4ad66696e616c20726573756c7473c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739393136303637383930373762333037622f6d65737361676573c40f230c5ff879200cd4fa6021992b2e35ad726573756c74206f6620706179c0a772656d61726b73c4043d92a0a0c2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', 0, 1, 2701, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', 0, 1, 2504, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 1, 7, 14688, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 0, 1, 2453, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 0, 1, 2288, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 1, 7, 13431, 1, 0);
INSERT INTO public.call_steps VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 'call.schedule 96fd285ed17af091019785e11913240c 1', 'acme', 1, 0, 'application/octet-stream', 245, '\x122b0a0472656e7412114d656e74696f6e207468652072656e742e18ebe4b0b4ae34320972656d696e64657273', '', 1799160677363, 7, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 'call.schedule fe87de3ea2e2726572fc05a746ebed3e 1', 'acme', 1, 0, 'application/octet-stream', 271, '\x12450a05726174657312124d656e74696f6e207468652072617465732e18a0e8b1c0ae34220a35312037202a202a202a2a0a417369612f546f6b796f320972656d696e64657273', '', 1799160677387, 10, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 'call.schedule bc1918304df09e04c0fb0e97ccb155f2 1', 'acme', 1, 0, 'application/octet-stream', 263, '\x123d0a0762616c616e636512144d656e74696f6e207468652062616c616e63652e18a0dca0c7ae34220a35312032202a202a202a320972656d696e64657273', '', 1799160677392, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 'call.schedule e11ef4348402e79b8c3e7dcc72b97470 1', 'acme', 1, 0, 'application/octet-stream', 247, '\x122d0a05746178657312124d656e74696f6e207468652074617865732e18ebf78785af34320972656d696e64657273', '', 1799160677395, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677407, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677415, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677434, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677436, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677439, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677442, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677459, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677462, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677503, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677508, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677519, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677527, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677569, 4, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 'pay', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1799160677583, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677621, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 'pay', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1799160677634, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677669, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', 'pay', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1799160677675, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677679, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 'pay', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1799160677683, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677698, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 'pay', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1799160677708, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677734, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 'pay', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1799160677745, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677822, 7, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160677843, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160677974, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160678019, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160678023, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160678039, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160678140, 5, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160678151, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160678318, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 'quote', 'acme', 1, 0, 'application/json', 156, '\x2271756f746522', '', 1799160678340, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160678363, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 'pay', 'acme', 1, 0, 'application/json', 152, '\x2270617922', '', 1799160678371, 5, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', 'node model 80d4ff69-4872-f2e0-0de7-e5d2b3db0ff2', 'acme', 1, 0, 'application/json', 434, '\x5b223864653364626238323035336237393330316266663265643135303736336431222c202273616964205b312c205c226e6f6465206d6f64656c2038306434666636392d343837322d663265302d306465372d6535643262336462306666325c222c20747275652c2066616c73652c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c226c635f65313162346536392d653237372d343861662d396631652d6237386263633036343261305c225d222c202274657874225d', '', 1799160678513, 9, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', 'node model 00c39f40-b72f-0f55-d2fc-9c122799c574', 'acme', 1, 0, 'application/json', 434, '\x5b223638326537333066663633616164346163353538613938636336636636613532222c202273616964205b312c205c226e6f6465206d6f64656c2030306333396634302d623732662d306635352d643266632d3963313232373939633537345c222c20747275652c2066616c73652c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c226c635f30363434386663622d396439342d343531632d393761662d3061366461633765393234355c225d222c202274657874225d', '', 1799160678565, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'node model dc3bd862-39fd-1bea-c868-97166081897c', 'acme', 1, 0, 'application/json', 227, '\x5b223439626431346562373362643134346663666465643738316337663731633662225d', '', 1799160678612, 7, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'node tools 296f6dbe-77f3-31d0-a780-261b1658d215', 'acme', 1, 0, 'application/json', 227, '\x5b223932363035336236663661386437353235346161343335366665626566383533225d', '', 1799160678626, 5, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'node model a5fba51b-de53-3280-8ddf-2345c1c678e9', 'acme', 1, 0, 'application/json', 227, '\x5b223461373031643137366330323730636164306134653239366635623465643037225d', '', 1799160678639, 4, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1130, '\x7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3830393434395a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31382e3830383739315a222c226475726174696f6e223a225054302e30303134383253222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223766646337383061393765346163363438633835313761396331616235656531227d7d', '', 1799160678838, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1123, '\x7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3837393130365a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31382e3837383635335a222c226475726174696f6e223a225054302e30303131333453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223464643031326631363936356236346164306435323332636665666461633834227d7d', '', 1799160678883, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1150, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31382e3933383736395a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31382e3933383136355a222c226475726174696f6e223a225054302e30303038383753222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1799160678942, 12, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'round 1 tool pay 827f8c79dc15b208 1', 'acme', 1, 0, 'application/json', 217, '\x7b22726573756c74223a2270616964222c226b696e64223a22746f6f6c5f72657475726e227d', '', 1799160679063, 99, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'round 1 result of pay eadbb9ded5617e39 1', 'acme', 1, 0, 'application/json', 188, '\x6e756c6c', '', 1799160679072, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'round 2 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1152, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30355431343a35313a31392e3038343834365a222c22726571756573745f74696d657374616d70223a22323032372d30312d30355431343a35313a31392e3038333238355a222c226475726174696f6e223a225054302e30303137393853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1799160679086, 3, 1);
INSERT INTO public.call_tokens VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 50, 2);
INSERT INTO public.call_tokens VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 50, 1);
INSERT INTO public.call_tokens VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 100, 2);
INSERT INTO public.callback_key VALUES ('d56aa343-06dc-47ac-8e6c-28374219298914e2df37-14bb-47cd-9e7d-5e619c8539ac');
INSERT INTO public.conversations VALUES ('acme', 'us::hanna::', 'reminders', '\x736574', 0, 1799160677328, 1799160677328, '01a2e655-43cf-7b5e-a13a-0413241dc06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-question', '\x7175657374696f6e', 0, 1799160677398, 1799160677398, '01a2e655-4416-7a11-9e78-80e21bd3c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-sleep', '\x736c656570', 0, 1799160677430, 1799160677430, '01a2e655-4436-7b31-80f7-d712aa17c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-parent', '\x706172656e74', 0, 1799160677434, 1799160677434, '01a2e655-443a-7899-bee9-9f518caac06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-crash', '\x6372617368', 0, 1799160677494, 1799160677494, '01a2e655-4476-7240-913f-7503ff37c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-renamed', '\x72656e616d6564', 0, 1799160677502, 1799160677502, '01a2e655-447e-77b8-85d2-b924b209c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-parent', '\x706172656e74', 0, 1799160677555, 1799160677555, '01a2e655-44b3-779a-bcc4-530b07dfc06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-crash', '\x6372617368', 0, 1799160677658, 1799160677658, '01a2e655-451a-76c6-bb8c-c8085d9cc06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-renamed', '\x72656e616d6564', 0, 1799160677666, 1799160677666, '01a2e655-4522-7102-91b8-58737006c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-question', '\x7175657374696f6e', 0, 1799160677692, 1799160677692, '01a2e655-453c-7a5f-be52-cddde5d7c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-sleep', '\x736c656570', 0, 1799160677722, 1799160677722, '01a2e655-455a-7565-8330-120b3e0dc06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-question', '\x7175657374696f6e', 0, 1799160677768, 1799160677768, '01a2e655-4588-783a-a454-01e75271c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-sleep', '\x736c656570', 0, 1799160677931, 1799160677931, '01a2e655-462b-78e2-af01-104f6ae1c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-parent', '\x706172656e74', 0, 1799160677950, 1799160677950, '01a2e655-463e-77ab-bc7b-84182c7fc06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-crash', '\x6372617368', 0, 1799160678258, 1799160678258, '01a2e655-4772-7ad0-9f8e-246adaa3c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-renamed', '\x72656e616d6564', 0, 1799160678287, 1799160678287, '01a2e655-478f-7377-b91c-e0cce14dc06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-idle', '\x6c6f6f6b', 0, 1799160678435, 1799160678435, '01a2e655-4821-784e-9ec8-e41ee346c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-purchase', '\x68656c6c6f', 0, 1799160678575, 1799160678575, '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-idle', '\x6c6f6f6b', 0, 1799160678675, 1799160678675, '01a2e655-4912-7c11-948f-e2eed004c06b', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-purchase', '\x68656c6c6f', 0, 1799160678898, 1799160678898, '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 1);
INSERT INTO public.copy_marks VALUES (1, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (0, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (3, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (2, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.counters VALUES ('rules', 1);
INSERT INTO public.counters VALUES ('workspaces', 2);
INSERT INTO public.counters VALUES ('revocations', 2);
INSERT INTO public.counters VALUES ('controls', 2);
INSERT INTO public.counters VALUES ('members', 15);
INSERT INTO public.file_links VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', '2da58b6844dada56892c9e4aa7e756c9', 'call', 1799160678435);
INSERT INTO public.file_links VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 'f551d7bd7d408c16fe8f53568907ba89', 'call', 1799160678675);
INSERT INTO public.files VALUES ('2da58b6844dada56892c9e4aa7e756c9', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'EZDFXFYMOYMXQSFP7F37WW7JQW', 'stored', 1799160678418, 1799164278430, 0);
INSERT INTO public.files VALUES ('f551d7bd7d408c16fe8f53568907ba89', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'GDBMDJU63ABM62E4NP5P7GWTFW', 'stored', 1799160678669, 1799164278673, 0);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-05 14:50:42.882184');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-05 14:50:42.904491');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-05 14:50:42.912595');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-05 14:50:42.91828');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-05 14:50:42.927136');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-05 14:50:42.936194');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-05 14:50:42.945776');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-05 14:50:42.968223');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-05 14:50:42.975488');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-05 14:50:42.981537');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-05 14:50:42.996605');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-05 14:50:43.000609');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-05 14:50:43.009355');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-05 14:50:43.013593');
INSERT INTO public.gateway_schema_additions VALUES (15, 54, true, '2027-01-05 14:50:43.018168');
INSERT INTO public.gateway_schema_additions VALUES (16, 55, true, '2027-01-05 14:50:43.03758');
INSERT INTO public.gateway_schema_additions VALUES (17, 56, true, '2027-01-05 14:50:43.046137');
INSERT INTO public.gateway_schema_additions VALUES (18, 57, true, '2027-01-05 14:50:43.072046');
INSERT INTO public.gateway_schema_additions VALUES (19, 58, true, '2027-01-05 14:50:43.084246');
INSERT INTO public.gateway_schema_additions VALUES (20, 59, true, '2027-01-05 14:50:43.09272');
INSERT INTO public.gateway_schema_additions VALUES (21, 60, true, '2027-01-05 14:50:43.09638');
INSERT INTO public.gateway_schema_additions VALUES (22, 61, true, '2027-01-05 14:50:43.106247');
INSERT INTO public.gateway_schema_additions VALUES (23, 62, true, '2027-01-05 14:50:43.113877');
INSERT INTO public.gateway_schema_additions VALUES (24, 63, true, '2027-01-05 14:50:43.11673');
INSERT INTO public.gateway_schema_additions VALUES (25, 64, true, '2027-01-05 14:50:43.139482');
INSERT INTO public.gateway_schema_additions VALUES (26, 65, true, '2027-01-05 14:50:43.161313');
INSERT INTO public.gateway_schema_additions VALUES (27, 66, true, '2027-01-05 14:50:43.165132');
INSERT INTO public.gateway_schema_additions VALUES (28, 67, true, '2027-01-05 14:50:43.204458');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-05 14:50:42.274464');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-05 14:50:42.281301');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-05 14:50:42.289096');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-05 14:50:42.294907');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-05 14:50:42.300585');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-05 14:50:42.308147');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-05 14:50:42.313908');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-05 14:50:42.320327');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-05 14:50:42.327901');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-05 14:50:42.333633');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-05 14:50:42.340252');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-05 14:50:42.344821');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-05 14:50:42.365557');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-05 14:50:42.382501');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-05 14:50:42.391092');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-05 14:50:42.401118');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-05 14:50:42.412328');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-05 14:50:42.444678');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-05 14:50:42.468587');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-05 14:50:42.512854');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-05 14:50:42.516217');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-05 14:50:42.527899');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-05 14:50:42.53605');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-05 14:50:42.541035');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-05 14:50:42.578087');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-05 14:50:42.58489');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-05 14:50:42.603005');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-05 14:50:42.617283');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-05 14:50:42.639716');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-05 14:50:42.680604');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-05 14:50:42.701882');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-05 14:50:42.720628');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-05 14:50:42.742217');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-05 14:50:42.757963');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-05 14:50:42.787227');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-05 14:50:42.798562');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-05 14:50:42.80769');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-05 14:50:42.817313');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-05 14:50:42.822719');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-05 14:50:42.832235');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-05 14:50:42.845987');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (55, 54, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (56, 55, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (57, 56, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (58, 57, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (59, 58, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (60, 59, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (61, 60, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (62, 61, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (63, 62, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (64, 63, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (65, 64, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (66, 65, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (67, 66, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.gateway_schema_version VALUES (68, 67, true, '2027-01-05 14:50:43.206295');
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 320247969766, 1799160644552, 1023, 0, 0, 0, 0, 233);
INSERT INTO public.index_marks VALUES (3, 1, 0, 18431, 880665845449, 1799160664563, 1023, 0, 0, 0, 0, 5358);
INSERT INTO public.index_marks VALUES (0, 1, 0, 11263, 765426636827, 1799160671737, 1023, 0, 0, 0, 0, 3281);
INSERT INTO public.index_marks VALUES (2, 1, 0, 38911, 591998716031, 1799160671761, 1023, 0, 0, 0, 0, 18792);
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::account::erin', 'aether.state', 'workspace acme', 826, 0, 1799160671513, NULL, '\x7b2276657273696f6e223a312c227265766973696f6e223a342c227374617465223a7b2262616c616e6365223a3132307d2c2264696765737473223a224c7a553067486f757953446a36614156516b773536793162327a7376515161793870716e3041704d6b616f3d222c2274696d657273223a7b22646561646c696e65223a7b226174223a313739393136363037313336332c226964223a2263346466383235392d636264352d343364652d626331302d353234616265343462376535227d2c22696e746572657374223a7b226174223a313739393136343237313336332c226964223a2238303365336463322d613230362d346230332d613539392d346234373362396530653735227d2c2273746174656d656e74223a7b226174223a313739393234373037313336332c226964223a2266326532353932342d336438382d343565322d383336372d663034336266653338343662227d7d2c227461736b223a7b226964223a2230316132653635352d326338342d373739392d396335622d366235336537366563303662222c226174223a313739393136343237313336337d2c226f7574626f78223a5b7b2273656e64223a22436868685a7a6f3659574e745a546f365932786c59584a70626d63364f6d567961573453416a493547416169426951774d5745795a5459314e5330795a4445344c5463774d4441744f574d334e7930324f57566a595751794d6d457a5a6a653642675a6a636d566b6158513d227d2c7b2273656e64223a22436868685a7a6f3659574e745a546f365932786c59584a70626d63364f6d56796157345341544559427149474a44417859544a6c4e6a55314c544a6b4d5467744e7a41774d533035595749334c54566d4d5759355a6d5a694e6a41794e726f4741325a6c5a513d3d227d5d2c227265706c696573223a5b7b226b6579223a22314e313448593361476c5054434a2b52466d382f56513d3d222c226174223a313739393136303637313433382c227061796c6f6164223a3130307d2c7b226b6579223a22554a4a6856707233464862785671644d416e756144413d3d222c226174223a313739393136303637313437332c227061796c6f6164223a3135307d5d7d', '');
INSERT INTO public.kv VALUES ('acme', 4, 'account', 'vera', 'aether.state/ag::acme::account::vera', 'workspace acme', 850, 0, 1799160671764, NULL, '\x7b2276657273696f6e223a312c227265766973696f6e223a342c227374617465223a7b2262616c616e6365223a3132307d2c2264696765737473223a2251457944462b47336b667364583974654d6337447635755244786d396578514974467479356466374a63453d222c2274696d657273223a7b22646561646c696e65223a7b226174223a313739393136363037313636332c226964223a2234383631346230302d373431372d346263652d393562302d343839643038376439616532227d2c22696e746572657374223a7b226174223a313739393136343237313636332c226964223a2230363232666635342d623833652d343239322d626537362d323338393164383933626361227d2c2273746174656d656e74223a7b226174223a313739393234373037313636332c226964223a2232396431643965662d363063652d343532322d623366302d653437336233356665363031227d7d2c227461736b223a7b226964223a2230316132653635352d326462332d373639312d626237332d333439623539643563303662222c226174223a313739393136343237313636337d2c226f7574626f78223a5b7b2273656e64223a22436868685a7a6f3659574e745a546f365932786c59584a70626d63364f6e5a6c636d4553416a493547416169426951774d5745795a5459314e5330795a54457a4c5463774d4441744f44526a5a6931685a5446694d54686a593256684f546d3642675a6a636d566b6158513d227d2c7b2273656e64223a22436868685a7a6f3659574e745a546f365932786c59584a70626d63364f6e5a6c636d455341544559427149474a44417859544a6c4e6a55314c544a6c4d544d744e7a41774d5331694e7a686d4c5451314f546c6a4d446c694e5445314f626f4741325a6c5a513d3d227d5d2c227265706c696573223a5b7b226b6579223a22374a4e727a554636364358777458304c43746b5554673d3d222c226174223a313739393136303637313731342c227061796c6f6164223a3130307d2c7b226b6579223a222f7936594136614c65502f37506135765a55315968413d3d222c226174223a313739393136303637313733352c227061796c6f6164223a3135307d5d7d', '');
INSERT INTO public.kv_accounts VALUES ('workspace acme', 2, 2048);
INSERT INTO public.marks VALUES ('ag::acme::sorter::1', 'ag::acme::sorter::1', 'acme', 1799160649950, NULL, NULL, NULL, NULL, 1799160649957);
INSERT INTO public.marks VALUES ('ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 'ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 'acme', 1799160650009, NULL, NULL, NULL, NULL, 1799160650018);
INSERT INTO public.marks VALUES ('sv::courier::1', 'sv::courier::1', '', 1799160650066, NULL, NULL, NULL, NULL, 1799160650067);
INSERT INTO public.marks VALUES ('ag::globex::sorter::1', 'ag::globex::sorter::1', 'globex', 1799160650090, NULL, NULL, NULL, NULL, 1799160650094);
INSERT INTO public.marks VALUES ('us::oscar::main', 'us::oscar::main', 'acme', 1799160650199, NULL, NULL, NULL, NULL, 1799160650202);
INSERT INTO public.marks VALUES ('ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'acme', 1799160668389, NULL, NULL, NULL, NULL, 1799160668392);
INSERT INTO public.marks VALUES ('ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'acme', 1799160668445, NULL, NULL, NULL, NULL, 1799160668449);
INSERT INTO public.marks VALUES ('ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'acme', 1799160668482, NULL, NULL, NULL, NULL, 1799160668490);
INSERT INTO public.marks VALUES ('sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 1799160669140, NULL, NULL, NULL, NULL, 1799160669143);
INSERT INTO public.marks VALUES ('sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', '', 1799160669171, NULL, NULL, NULL, NULL, 1799160669176);
INSERT INTO public.marks VALUES ('ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'acme', 1799160669197, NULL, NULL, NULL, NULL, 1799160669201);
INSERT INTO public.marks VALUES ('us::vera::1', 'us::vera::1', 'acme', 1799160669649, NULL, NULL, NULL, NULL, 1799160669659);
INSERT INTO public.marks VALUES ('us::vera::2', 'us::vera::2', 'acme', 1799160669693, NULL, NULL, NULL, NULL, 1799160669695);
INSERT INTO public.marks VALUES ('ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'acme', 1799160669719, NULL, NULL, NULL, NULL, 1799160669755);
INSERT INTO public.marks VALUES ('sv::billing::main', 'sv::billing::main', '', 1799160670395, NULL, NULL, NULL, NULL, 1799160670400);
INSERT INTO public.marks VALUES ('us::vera::notified', 'us::vera::notified', 'acme', 1799160670436, NULL, NULL, NULL, NULL, 1799160670453);
INSERT INTO public.marks VALUES ('us::mallory::main', 'us::mallory::main', 'acme', 1799160671083, NULL, NULL, NULL, NULL, 1799160671101);
INSERT INTO public.marks VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 'acme', 1799160671286, NULL, NULL, NULL, NULL, 1799160671289);
INSERT INTO public.marks VALUES ('ag::acme::account::erin', 'ag::acme::account::erin', 'acme', 1799160671326, NULL, NULL, NULL, NULL, 1799160671328);
INSERT INTO public.marks VALUES ('ag::acme::account::vera', 'ag::acme::account::vera', 'acme', 1799160671566, NULL, NULL, NULL, NULL, 1799160671567);
INSERT INTO public.marks VALUES ('us::vera::main', 'us::vera::main', 'acme', 1799160671559, NULL, NULL, NULL, NULL, 1799160671595);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1799160671814, NULL, NULL, NULL, NULL, 1799160671820);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1799160672866, NULL, NULL, NULL, NULL, 1799160672867);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1799160673739, NULL, NULL, NULL, NULL, 1799160673745);
INSERT INTO public.marks VALUES ('ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', 'ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', 'acme', 1799160677178, NULL, NULL, NULL, NULL, 1799160677179);
INSERT INTO public.marks VALUES ('ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', 'ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', 'acme', 1799160677202, NULL, NULL, NULL, NULL, 1799160677203);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1799160677302, NULL, NULL, NULL, NULL, 1799160677312);
INSERT INTO public.marks VALUES ('us::hanna::main', 'us::hanna::main', 'acme', 1799160677321, NULL, NULL, NULL, NULL, 1799160677323);
INSERT INTO public.members VALUES ('oscar', 'acme', 0, 0, 6, 1799160664759, 0);
INSERT INTO public.members VALUES ('mallory', 'acme', 1799164271000, 2, 11, 1799160671261, 0);
INSERT INTO public.members VALUES ('vera', 'acme', 1799164271000, 1, 13, 1799160671574, 0);
INSERT INTO public.members VALUES ('erin', 'acme', 1799164277000, 1, 14, 1799160677310, 0);
INSERT INTO public.members VALUES ('hanna', 'acme', 1799164277000, 1, 15, 1799160677323, 0);
INSERT INTO public.message_ids VALUES (3, 3071, 1024, 1799160652648, '\x1fcd36ff');
INSERT INTO public.message_ids VALUES (3, 5119, 3072, 1799160654643, '\x4aa59ed4e99bb86e');
INSERT INTO public.message_ids VALUES (3, 8191, 5120, 1799160656630, '\x603eba86d3121556f119c600');
INSERT INTO public.message_ids VALUES (0, 3071, 1024, 1799160658631, '\x153c2232');
INSERT INTO public.message_ids VALUES (2, 3071, 1024, 1799160658634, '\x1db615ed');
INSERT INTO public.message_ids VALUES (3, 9215, 8192, 1799160658634, '\x86d9daea');
INSERT INTO public.message_ids VALUES (3, 11263, 9216, 1799160660633, '\x530d1a16de87a2a8');
INSERT INTO public.message_ids VALUES (3, 12287, 11264, 1799160662645, '\x2684567f');
INSERT INTO public.message_ids VALUES (3, 16383, 12288, 1799160664648, '\x7809dad81b213b11');
INSERT INTO public.message_ids VALUES (3, 18431, 16384, 1799160666642, '\x140cda3b');
INSERT INTO public.message_ids VALUES (2, 5119, 3072, 1799160670640, '\xca2a6adf214ea00b');
INSERT INTO public.message_ids VALUES (2, 28671, 5120, 1799160672626, '\x9a8a1be399097011dc02946bdf81ff990839cc6d0bbaa79fd2596c898f1e56bd647a9c69ac7070c6aff31b348e727f4eaa9c9196a91ffa64fa9e1927f91d72d582c2753e69a6bfea62d756d661543d24a0c15c9fa342376dbc7fdd61bffcb6932f8d226e');
INSERT INTO public.message_ids VALUES (0, 11263, 3072, 1799160674633, '\x9768087e0c05de704a953ca25173916a66b7636cf457e15a');
INSERT INTO public.message_ids VALUES (2, 38911, 28672, 1799160674635, '\xf6e089c2e7ba95db906db98fa5c4f4c5f064fd96ac94b4a139d88702bfe0806d');
INSERT INTO public.model_tokens VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 'function::model', 50, 2);
INSERT INTO public.model_tokens VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 'function::model', 50, 1);
INSERT INTO public.model_tokens VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'function::model', 100, 2);
INSERT INTO public.packed_events VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 1, 1, 'status', 'queued', '', '\x', 1799160677328, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 2, 1, 'status', 'running', '', '\x', 1799160677341, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', 3, 1, 'status', 'completed', '', '\x', 1799160677396, 0, 0, 192, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677400, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 2, 1, 'status', 'running', '', '\x', 1799160677400, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677422, 0, 0, 383, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477422,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"N7U2VQ5GLBCV6EEV\",\"ordered\":true,\"showing\":\"1.5.1799160677416\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677431, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 2, 1, 'status', 'running', '', '\x', 1799160677431, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', 3, 1, 'status', 'hibernated', '', '\x', 1799160677446, 0, 0, 265, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1799164277442,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 1, 1, 'status', 'queued', '', '\x', 1799160677436, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 2, 1, 'status', 'running', '', '\x', 1799160677436, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677487, 0, 0, 449, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2e655-4446-75e3-bd26-69e3c738c06b\"],\"child\":{\"id\":\"01a2e655-4446-75e3-bd26-69e3c738c06b\",\"question\":3,\"token\":\"6ZX2EWZE6JJBTSLZ\",\"asker\":\"01a2e655-4446-75e3-bd26-69e3c738c06b\"},\"token\":\"6ZX2EWZE6JJBTSLZ\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677453, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 2, 1, 'status', 'running', '', '\x', 1799160677453, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677468, 0, 0, 397, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477468,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"6ZX2EWZE6JJBTSLZ\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.5.1799160677465\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677503, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 2, 1, 'status', 'running', '', '\x', 1799160677503, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677542, 0, 0, 383, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477537,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"JZWOT2CG26MOSEWK\",\"ordered\":true,\"showing\":\"1.5.1799160677531\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 1, 1, 'status', 'queued', '', '\x', 1799160677555, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 2, 1, 'status', 'running', '', '\x', 1799160677559, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677654, 0, 0, 449, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2e655-44d3-74a4-a0d8-b42f899fc06b\"],\"child\":{\"id\":\"01a2e655-44d3-74a4-a0d8-b42f899fc06b\",\"question\":3,\"token\":\"MPMMOY45OHQSBI5C\",\"asker\":\"01a2e655-44d3-74a4-a0d8-b42f899fc06b\"},\"token\":\"MPMMOY45OHQSBI5C\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 1, 1, 'status', 'queued', '', '\x', 1799160677599, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 2, 1, 'status', 'running', '', '\x', 1799160677599, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677640, 0, 0, 397, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477640,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"MPMMOY45OHQSBI5C\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.5.1799160677636\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677669, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 2, 1, 'status', 'running', '', '\x', 1799160677669, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4522-7102-91b8-58737006c06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677687, 0, 0, 383, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477687,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"2O4VTXV37EMGUZC5\",\"ordered\":true,\"showing\":\"1.5.1799160677683\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677694, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 2, 1, 'status', 'running', '', '\x', 1799160677694, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677718, 0, 0, 383, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477718,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"KKPIO7DFYOR46XUB\",\"ordered\":true,\"showing\":\"1.5.1799160677711\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 1, 1, 'status', 'queued', '', '\x', 1799160677728, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 2, 1, 'status', 'running', '', '\x', 1799160677728, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', 3, 1, 'status', 'hibernated', '', '\x', 1799160677754, 0, 0, 265, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1799164277753,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677768, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 2, 1, 'status', 'running', '', '\x', 1799160677789, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4588-783a-a454-01e75271c06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160677926, 0, 0, 383, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765477926,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"IZVD6DXVSSUO6YWH\",\"ordered\":true,\"showing\":\"1.5.1799160677890\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677945, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 2, 1, 'status', 'running', '', '\x', 1799160677945, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', 3, 1, 'status', 'hibernated', '', '\x', 1799160678078, 0, 0, 265, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1799164278051,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 1, 1, 'status', 'queued', '', '\x', 1799160677958, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 2, 1, 'status', 'running', '', '\x', 1799160677958, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160678254, 0, 0, 449, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2e655-46a4-7d10-b817-d1278afac06b\"],\"child\":{\"id\":\"01a2e655-46a4-7d10-b817-d1278afac06b\",\"question\":3,\"token\":\"UQV73LV7IVLTFMLW\",\"asker\":\"01a2e655-46a4-7d10-b817-d1278afac06b\"},\"token\":\"UQV73LV7IVLTFMLW\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 1, 1, 'status', 'queued', '', '\x', 1799160678074, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 2, 1, 'status', 'running', '', '\x', 1799160678074, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160678206, 0, 0, 397, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765478206,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"UQV73LV7IVLTFMLW\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.5.1799160678157\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 1, 1, 'status', 'queued', '', '\x', 1799160678287, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 2, 1, 'status', 'running', '', '\x', 1799160678309, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', 3, 1, 'status', 'waiting_input', '', '\x426f6f6b2069743f', 1799160678407, 0, 0, 383, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765478405,\"timeout\":604800000,\"key\":\"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w\",\"token\":\"T7IB7NZ2X4SKE4HE\",\"ordered\":true,\"showing\":\"1.5.1799160678381\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', 3, 1, 'opening', '', '', '\x000001a2e6554823000001a2e65548420001000c00006c6f6f6b2b612070686f746f', 1799160678507, 1, 1, 251, 0, '{"step":"node model 80d4ff69-4872-f2e0-0de7-e5d2b3db0ff2"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', 4, 1, 'status', 'completed', '', '\x', 1799160678520, 1, 1, 315, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', 3, 1, 'opening', '', '', '\x000001a2e6554884000001a2e655488400010005000068656c6c6f', 1799160678560, 1, 1, 244, 0, '{"step":"node model 00c39f40-b72f-0f55-d2fc-9c122799c574"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', 4, 1, 'status', 'completed', '', '\x', 1799160678571, 1, 1, 308, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 1, 1, 'status', 'queued', '', '\x', 1799160678576, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 2, 1, 'status', 'running', '', '\x', 1799160678576, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1799160678612, 1, 1, 316, 0, '{"step":"node model dc3bd862-39fd-1bea-c868-97166081897c"}');
INSERT INTO public.packed_events VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 4, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1799160678626, 1, 2, 494, 0, '{"step":"node tools 296f6dbe-77f3-31d0-a780-261b1658d215"}');
INSERT INTO public.packed_events VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 5, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1799160678639, 1, 3, 684, 0, '{"step":"node model a5fba51b-de53-3280-8ddf-2345c1c678e9"}');
INSERT INTO public.packed_events VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', 6, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1799160678663, 1, 3, 1053, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765478662,\"timeout\":604800000,\"key\":\"8513464bc578f57119953a443e76e199\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"AD5PIBYMXPALYF6C\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 3, 1, 'opening', '', '', '\x000001a2e6554913000001a2e655491f0001000c00006c6f6f6b2b612070686f746f', 1799160678835, 1, 1, 258, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a327d', 1799160678847, 1, 2, 418, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', 5, 1, 'status', 'completed', '', '\x', 1799160678854, 1, 2, 482, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 3, 1, 'opening', '', '', '\x000001a2e65549ca000001a2e65549ca00010005000068656c6c6f', 1799160678881, 1, 1, 251, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1799160678892, 1, 2, 411, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', 5, 1, 'status', 'completed', '', '\x', 1799160678896, 1, 2, 475, 0, '');
INSERT INTO public.pools VALUES ('tb::acme::langgraph', 'acme', 0, 18431, 0, 0, 1799164279257, 0, 0, '', '', 1799160679257);
INSERT INTO public.pools VALUES ('tb::acme::pydantic', 'acme', 0, 18431, 0, 0, 1799164279258, 0, 0, '', '', 1799160679258);
INSERT INTO public.pools VALUES ('tb::acme::stamper', 'acme', 1, 7167, 0, 0, 0, 0, 0, '', '', 1799160663722);
INSERT INTO public.pools VALUES ('tb::acme::for-pool', 'acme', 0, 1023, 0, 0, 0, 0, 0, '', '', 1799160668810);
INSERT INTO public.pools VALUES ('tb::acme::billing', 'acme', 0, 3071, 0, 0, 0, 0, 0, '', '', 1799160669128);
INSERT INTO public.pools VALUES ('tb::acme::for-service', 'acme', 0, 11263, 0, 0, 0, 0, 0, '', '', 1799160669435);
INSERT INTO public.pools VALUES ('tb::acme::for-user', 'acme', 0, 3071, 0, 0, 0, 0, 0, '', '', 1799160670021);
INSERT INTO public.positions VALUES ('us::hanna::main', 'us::hanna::main', 11263, 1799160677321, 1799160677324, 0, 0);
INSERT INTO public.positions VALUES ('sv::courier::1', 'sv::courier::1', 3071, 1799160650066, 1799160656040, 0, 0);
INSERT INTO public.positions VALUES ('ag::globex::sorter::1', 'ag::globex::sorter::1', 3071, 1799160650090, 1799160657041, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::sorter::1', 'ag::acme::sorter::1', 16383, 1799160649950, 1799160663073, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 'ta::acme::stamper::61ac0601-6b4b-8ca3-9f5e-2910e7a76344', 16383, 1799160650009, 1799160663708, 0, 0);
INSERT INTO public.positions VALUES ('us::oscar::main', 'us::oscar::main', 3071, 1799160650199, 1799160663780, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', 18431, 1799160668445, 1799160668452, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', 3071, 1799160668482, 1799160668496, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', 11263, 1799160668389, 1799160669092, 0, 0);
INSERT INTO public.positions VALUES ('sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', 1023, 1799160669140, 1799160669150, 0, 0);
INSERT INTO public.positions VALUES ('sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', 3071, 1799160669171, 1799160669184, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', 18431, 1799160669197, 1799160669433, 0, 0);
INSERT INTO public.positions VALUES ('us::vera::1', 'us::vera::1', 3071, 1799160669649, 1799160669660, 0, 0);
INSERT INTO public.positions VALUES ('us::vera::2', 'us::vera::2', 1023, 1799160669693, 1799160669708, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', 1023, 1799160669719, 1799160669760, 0, 0);
INSERT INTO public.positions VALUES ('sv::billing::main', 'sv::billing::main', 28671, 1799160670395, 1799160670413, 0, 0);
INSERT INTO public.positions VALUES ('us::vera::notified', 'us::vera::notified', 1023, 1799160670436, 1799160670459, 0, 0);
INSERT INTO public.positions VALUES ('us::mallory::main', 'us::mallory::main', 3071, 1799160671083, 1799160671113, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 1023, 1799160671286, 1799160671289, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::account::erin', 'ag::acme::account::erin', 32767, 1799160671326, 1799160671527, 0, 0);
INSERT INTO public.positions VALUES ('us::vera::main', 'us::vera::main', 11263, 1799160671559, 1799160671754, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::account::vera', 'ag::acme::account::vera', 37887, 1799160671566, 1799160671780, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 11263, 1799160671814, 1799160671824, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 11263, 1799160672866, 1799160672874, 0, 0);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 7167, 1799160677302, 1799160677312, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 18431, 1799160673739, 1799160673749, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', 'ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', 38911, 1799160677178, 1799160677183, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', 'ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', 11263, 1799160677202, 1799160677206, 0, 0);
INSERT INTO public.retries VALUES ('ag::acme::account::erin', 32768, 0, 0, 0, 2, 0, 0, 0, '7f1bc06f-42a2-4665-bbcb-04379737d659', 'ag::acme::account::erin', 1799160671525, 0, '');
INSERT INTO public.retries VALUES ('ag::acme::account::vera', 37888, 0, 0, 0, 2, 0, 0, 0, '216f9440-0102-49cc-a170-bce2fb423cdc', 'ag::acme::account::vera', 1799160671770, 0, '');
INSERT INTO public.revocations VALUES ('erased', 'oscar', 1799160666983, 9223372036854775807, 'the user was erased', 'compat', 1799160666983, 2);
INSERT INTO public.rules VALUES (1, 'allow', 'sv::courier::*', 'send', 'sv::courier::*', 'strict', 'compat', '', 1799160649880);
INSERT INTO public.schedules VALUES ('01a2e655-43f0-70e5-9068-ade49347271e', 'acme', 'us::hanna::', 'tb::acme::go::rent', 'reminders', 'e95855eb-6625-4370-aa3b-0e7648e75b6c', 1799162477360, '{"timing":{"at_ms":1799164277355},"request":"EgRhY21lGAIyJQoPYWV0aGVyLnNjaGVkdWxlEhJ0Yjo6YWNtZTo6Z286OnJlbnQyJgoWYWV0aGVyLnNjaGVkdWxlLnNldF9ieRIMNjNkYmM5ZThmMzdmMhwKFGFldGhlci5zY2hlZHVsZS5uYW1lEgRyZW50OllbVGhlIGFzc2lzdGFudCBzY2hlZHVsZWQgdGhpcyBub3RlIGVhcmxpZXIuIFRoZSB1c2VyIGRpZCBub3Qgd3JpdGUgaXQuXQpNZW50aW9uIHRoZSByZW50LkICZ29qCXJlbWluZGVyc6AGAfIGA/AIAg==","to":"tb::acme::go","credential":{"type":"token","key_id":"key","fingerprint":"15c62164bc447a215a382e373d1b8ad05fc4a6966c220a2a4013aa892b2709d2","id":"OZSNJ637DD4NSKZGUFGXA3H67U","subject":"compat","kind":"user","workspaces":["acme"],"user":"hanna","roles":["treasurer"],"issued_at":"2027-01-05T14:51:17Z"},"revision":"56T3B6RURWSXCFT57QWASA5HS4","next":"2027-01-05T15:51:17.355Z","expires":"2027-04-05T14:51:17.36Z"}');
INSERT INTO public.schedules VALUES ('01a2e655-4405-7eab-a7bd-94730d30dcf5', 'acme', 'us::hanna::', 'tb::acme::go::rates', 'reminders', '47432b41-49f4-4d8f-a6aa-20289efe7f67', 1799162477381, '{"timing":{"cron":"51 7 * * *","timezone":"Asia/Tokyo"},"request":"EgRhY21lGAIyJgoWYWV0aGVyLnNjaGVkdWxlLnNldF9ieRIMZTVhNDJlMTQ1MmZkMh0KFGFldGhlci5zY2hlZHVsZS5uYW1lEgVyYXRlczImCg9hZXRoZXIuc2NoZWR1bGUSE3RiOjphY21lOjpnbzo6cmF0ZXM6WltUaGUgYXNzaXN0YW50IHNjaGVkdWxlZCB0aGlzIG5vdGUgZWFybGllci4gVGhlIHVzZXIgZGlkIG5vdCB3cml0ZSBpdC5dCk1lbnRpb24gdGhlIHJhdGVzLkICZ29qCXJlbWluZGVyc6AGAfIGA/AIAg==","to":"tb::acme::go","credential":{"type":"token","key_id":"key","fingerprint":"15c62164bc447a215a382e373d1b8ad05fc4a6966c220a2a4013aa892b2709d2","id":"OZSNJ637DD4NSKZGUFGXA3H67U","subject":"compat","kind":"user","workspaces":["acme"],"user":"hanna","roles":["treasurer"],"issued_at":"2027-01-05T14:51:17Z"},"revision":"ZUK4SSB6UAU4NY2KYTIRV7CPFZ","next":"2027-01-05T22:51:00Z","expires":"2027-04-05T14:51:17.381Z"}');
INSERT INTO public.schedules VALUES ('01a2e655-440f-71c3-a483-c6a3bee5c693', 'acme', 'us::hanna::', 'tb::acme::go::balance', 'reminders', '42c8b393-6881-411f-8ec6-fc5e960aa6c2', 1799162477391, '{"timing":{"cron":"51 2 * * *"},"request":"EgRhY21lGAIyJgoWYWV0aGVyLnNjaGVkdWxlLnNldF9ieRIMYTU0YjhlYjg1MzYxMh8KFGFldGhlci5zY2hlZHVsZS5uYW1lEgdiYWxhbmNlMigKD2FldGhlci5zY2hlZHVsZRIVdGI6OmFjbWU6OmdvOjpiYWxhbmNlOlxbVGhlIGFzc2lzdGFudCBzY2hlZHVsZWQgdGhpcyBub3RlIGVhcmxpZXIuIFRoZSB1c2VyIGRpZCBub3Qgd3JpdGUgaXQuXQpNZW50aW9uIHRoZSBiYWxhbmNlLkICZ29qCXJlbWluZGVyc6AGAfIGA/AIAg==","to":"tb::acme::go","credential":{"type":"token","key_id":"key","fingerprint":"15c62164bc447a215a382e373d1b8ad05fc4a6966c220a2a4013aa892b2709d2","id":"OZSNJ637DD4NSKZGUFGXA3H67U","subject":"compat","kind":"user","workspaces":["acme"],"user":"hanna","roles":["treasurer"],"issued_at":"2027-01-05T14:51:17Z"},"revision":"ZKXPZDC2EEXXVXD46HJW4NTRXV","next":"2027-01-06T02:51:00Z","expires":"2027-04-05T14:51:17.391Z"}');
INSERT INTO public.schedules VALUES ('01a2e655-4412-7613-bed4-75990c9f9495', 'acme', 'us::hanna::', 'tb::acme::go::taxes', 'reminders', '512083bd-d41d-4630-87ba-00332850c40f', 1799162477394, '{"timing":{"at_ms":1799333477355},"request":"EgRhY21lGAIyJgoWYWV0aGVyLnNjaGVkdWxlLnNldF9ieRIMNThjNzFiZDc1MjljMh0KFGFldGhlci5zY2hlZHVsZS5uYW1lEgV0YXhlczImCg9hZXRoZXIuc2NoZWR1bGUSE3RiOjphY21lOjpnbzo6dGF4ZXM6WltUaGUgYXNzaXN0YW50IHNjaGVkdWxlZCB0aGlzIG5vdGUgZWFybGllci4gVGhlIHVzZXIgZGlkIG5vdCB3cml0ZSBpdC5dCk1lbnRpb24gdGhlIHRheGVzLkICZ29qCXJlbWluZGVyc6AGAfIGA/AIAg==","to":"tb::acme::go","credential":{"type":"token","key_id":"key","fingerprint":"15c62164bc447a215a382e373d1b8ad05fc4a6966c220a2a4013aa892b2709d2","id":"OZSNJ637DD4NSKZGUFGXA3H67U","subject":"compat","kind":"user","workspaces":["acme"],"user":"hanna","roles":["treasurer"],"issued_at":"2027-01-05T14:51:17Z"},"revision":"KSZCDDUQ2QU4FCS2OYZ6OGNT4Q","next":"2027-01-07T14:51:17.355Z","expires":"2027-04-05T14:51:17.394Z"}');
INSERT INTO public.segments VALUES ('ag::acme::sorter::1', 17408, 17408, 3, 'acme', 1, 1799160666642, '\x809002e6c7a8e5dc6800', '\xac0c0461636d65');
INSERT INTO public.segments VALUES ('ag::acme::account::erin', 32768, 29696, 2, 'acme', 4, 1799160674635, '\x80d003e2b1a9e5dc6800801092010080104e0080106c00', '\xd40d0461636d65e80fe80f8808');
INSERT INTO public.segments VALUES ('ag::acme::account::vera', 37888, 34816, 2, 'acme', 4, 1799160674635, '\x80a004aeb6a9e5dc680080107e008010340080104200', '\xd40d0461636d65e80fe80f8808');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1799160643466);
INSERT INTO public.settings VALUES ('retention:tasks.completed_retention', '-1', 1799160643543);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1799160643544);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1799160643544);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1799160643544);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1799160643544);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1799160643544);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1799160643544);
INSERT INTO public.stored VALUES (0, 190387, 'acme', 1022, 2, 10);
INSERT INTO public.stored VALUES (0, 190387, 'globex', 158, 2, 10);
INSERT INTO public.stored VALUES (2, 190387, 'acme', 12038, 3, 37);
INSERT INTO public.stored VALUES (3, 190387, 'acme', 2022, 2, 17);
INSERT INTO public.stored_upto VALUES (0, 9450000, 10240, 1799160674000);
INSERT INTO public.stored_upto VALUES (2, 9450000, 37888, 1799160674002);
INSERT INTO public.stored_upto VALUES (3, 9450000, 17408, 1799160674002);
INSERT INTO public.task_counts VALUES ('acme', 'y1799160679123090 25326 41', 48, 0, 82409);
INSERT INTO public.task_events VALUES ('01a2e655-27b6-7340-af69-a8f5dd8ac06b', 1, 1, 'status', 'queued', '', '\x', 1799160670134, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', 1, 1, 'status', 'queued', '', '\x', 1799160677496, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', 2, 1, 'status', 'running', '', '\x', 1799160677496, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-290a-7da3-be33-25a477ccc06b', 1, 1, 'status', 'queued', '', '\x', 1799160670474, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2911-7172-a946-48403922c06b', 1, 1, 'status', 'queued', '', '\x', 1799160670481, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2b93-7324-8435-ac0ddac3c06b', 1, 1, 'status', 'queued', '', '\x', 1799160671123, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2a70-788d-9db8-08a9627dc06b', 1, 1, 'status', 'queued', '', '\x', 1799160670839, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2a7b-79ee-ba1e-afa48395c06b', 1, 1, 'status', 'queued', '', '\x', 1799160670844, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2b31-78aa-a571-7fc1fc59c06b', 1, 1, 'status', 'queued', '', '\x', 1799160671025, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2b3e-7bda-81a8-b0d9d761c06b', 1, 1, 'status', 'queued', '', '\x', 1799160671038, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1799160679072, 1, 3, 600, 0, '{"step":"round 1 result of pay eadbb9ded5617e39 1"}');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1799160679092, 1, 4, 760, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1799160679105, 1, 5, 903, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2b9a-7385-94b8-1babde07c06b', 1, 1, 'status', 'queued', '', '\x', 1799160671139, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2db3-7691-bb73-349b59d5c06b', 1, 1, 'status', 'queued', '', '\x', 1799160671667, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2c84-7799-9c5b-6b53e76ec06b', 1, 1, 'status', 'queued', '', '\x', 1799160671364, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', 1, 1, 'status', 'queued', '', '\x', 1799160678279, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', 2, 1, 'status', 'running', '', '\x', 1799160678286, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', 1, 1, 'status', 'queued', '', '\x', 1799160677661, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', 2, 1, 'status', 'running', '', '\x', 1799160677661, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 1, 1, 'status', 'queued', '', '\x', 1799160678900, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 2, 1, 'status', 'running', '', '\x', 1799160678900, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1799160678949, 1, 1, 288, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1799160678956, 1, 2, 429, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1799160679121, 1, 5, 1357, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799765479121,\"timeout\":604800000,\"key\":\"2bc933ceaf36a3b7770d0e6e60509d68\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=\",\"choices\":[\"approve\",\"deny\"],\"decisions\":{\"tool-approved\":\"approve\",\"tool-denied\":\"deny\"}},\"token\":\"CUNWMCKOOJM47VNU\"}"}');
INSERT INTO public.task_events VALUES ('01a2e655-216f-741b-9273-86bc325ac06b', 1, 1, 'status', 'queued', '', '\x', 1799160668536, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-216f-741b-9273-86bc325ac06b', 2, 1, 'status', 'running', '', '\x', 1799160668581, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-216f-741b-9273-86bc325ac06b', 3, 1, 'status', 'completed', '', '\x', 1799160668596, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-21bf-78de-ae9f-aab484c3c06b', 1, 1, 'status', 'queued', '', '\x', 1799160668613, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-21bf-78de-ae9f-aab484c3c06b', 2, 1, 'status', 'running', '', '\x', 1799160668631, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-21bf-78de-ae9f-aab484c3c06b', 3, 1, 'status', 'failed', '', '\x6e6f207061706572', 1799160668662, 0, 0, 200, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2214-7f05-96f9-fbbed7fec06b', 1, 1, 'status', 'queued', '', '\x', 1799160668696, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2214-7f05-96f9-fbbed7fec06b', 2, 1, 'status', 'running', '', '\x', 1799160668705, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2214-7f05-96f9-fbbed7fec06b', 3, 1, 'status', 'failed', '', '\x6e6f207061706572', 1799160668728, 0, 0, 200, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2246-724a-bc92-59339bafc06b', 1, 1, 'status', 'queued', '', '\x', 1799160668755, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2246-724a-bc92-59339bafc06b', 2, 1, 'status', 'running', '', '\x', 1799160668767, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2246-724a-bc92-59339bafc06b', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1799160668788, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-229b-743a-aeb0-d61a94e4c06b', 1, 1, 'status', 'queued', '', '\x', 1799160668830, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-22ad-7bff-a64a-4be3547ac06b', 1, 1, 'status', 'queued', '', '\x', 1799160668847, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-22b5-7af9-8df1-3c0e2c32c06b', 1, 1, 'status', 'queued', '', '\x', 1799160668865, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-22cf-7457-bab5-115a1d38c06b', 1, 1, 'status', 'queued', '', '\x', 1799160668883, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-22da-78bc-93ac-f77b8b99c06b', 1, 1, 'status', 'queued', '', '\x', 1799160668892, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-22e2-75ed-bc1d-fe88cb92c06b', 1, 1, 'status', 'queued', '', '\x', 1799160668905, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-242d-76de-bb58-63753795c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669231, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-242d-76de-bb58-63753795c06b', 2, 1, 'status', 'running', '', '\x', 1799160669264, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-242d-76de-bb58-63753795c06b', 3, 1, 'status', 'failed', '', '\x6e6f207061706572', 1799160669290, 0, 0, 200, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2475-7e90-8553-bf944ca6c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669302, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2475-7e90-8553-bf944ca6c06b', 2, 1, 'status', 'running', '', '\x', 1799160669312, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2475-7e90-8553-bf944ca6c06b', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1799160669340, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-24a5-7e51-905d-486a76b1c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669350, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-24a5-7e51-905d-486a76b1c06b', 2, 1, 'status', 'running', '', '\x', 1799160669359, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-24a5-7e51-905d-486a76b1c06b', 3, 1, 'status', 'completed', '', '\x', 1799160669376, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-24cd-71ea-aceb-33082067c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669391, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-24cd-71ea-aceb-33082067c06b', 2, 1, 'status', 'running', '', '\x', 1799160669406, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-24cd-71ea-aceb-33082067c06b', 3, 1, 'status', 'failed', '', '\x6e6f207061706572', 1799160669418, 0, 0, 200, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2504-7673-ba61-ea8601a4c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669444, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-250b-7a17-a6bb-7cf29debc06b', 1, 1, 'status', 'queued', '', '\x', 1799160669451, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2511-7795-932a-99b132bac06b', 1, 1, 'status', 'queued', '', '\x', 1799160669457, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2525-7ceb-b938-63e897dbc06b', 1, 1, 'status', 'queued', '', '\x', 1799160669478, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2529-743f-bf0d-5e1f114ac06b', 1, 1, 'status', 'queued', '', '\x', 1799160669481, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-252e-723e-8394-e1aab3d8c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669486, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2664-7655-91d1-e1561be9c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669796, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2664-7655-91d1-e1561be9c06b', 2, 1, 'status', 'running', '', '\x', 1799160669833, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2664-7655-91d1-e1561be9c06b', 3, 1, 'status', 'completed', '', '\x', 1799160669857, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-26b6-7571-adfb-e7cd817ec06b', 1, 1, 'status', 'queued', '', '\x', 1799160669878, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-26b6-7571-adfb-e7cd817ec06b', 2, 1, 'status', 'running', '', '\x', 1799160669895, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-26b6-7571-adfb-e7cd817ec06b', 3, 1, 'status', 'failed', '', '\x6e6f207061706572', 1799160669919, 0, 0, 200, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-26ef-70c9-b9d5-a8a51521c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669935, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-26ef-70c9-b9d5-a8a51521c06b', 2, 1, 'status', 'running', '', '\x', 1799160669949, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-26ef-70c9-b9d5-a8a51521c06b', 3, 1, 'status', 'failed', '', '\x6e6f207061706572', 1799160669965, 0, 0, 200, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-271c-76a1-acc3-75adaac0c06b', 1, 1, 'status', 'queued', '', '\x', 1799160669980, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-271c-76a1-acc3-75adaac0c06b', 2, 1, 'status', 'running', '', '\x', 1799160669988, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-271c-76a1-acc3-75adaac0c06b', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1799160670003, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2761-755a-851b-b43c535dc06b', 1, 1, 'status', 'queued', '', '\x', 1799160670049, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2773-7069-84fb-233a94e1c06b', 1, 1, 'status', 'queued', '', '\x', 1799160670067, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2782-7983-912b-80b0d036c06b', 1, 1, 'status', 'queued', '', '\x', 1799160670088, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-2794-7ddd-b820-fe52ffccc06b', 1, 1, 'status', 'queued', '', '\x', 1799160670108, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e655-27a9-7d89-92af-91095719c06b', 1, 1, 'status', 'queued', '', '\x', 1799160670122, 0, 0, 64, 0, '');
INSERT INTO public.task_waits VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', '01a2e655-4446-75e3-bd26-69e3c738c06b');
INSERT INTO public.task_waits VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', '01a2e655-44d3-74a4-a0d8-b42f899fc06b');
INSERT INTO public.task_waits VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', '01a2e655-46a4-7d10-b817-d1278afac06b');
INSERT INTO public.tasks VALUES ('01a2e655-229b-743a-aeb0-d61a94e4c06b', 'invoice', 'acme', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', '', 'for-pool', 'pool', '', '01a2e655-229b-743a-aeb0-d61a94e4c06b', '', '', 'replaced', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"t8F8Z_XKtND4xVbkxlvqF56k"}', '\x7265706c61636564', 1799160668830, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160668830, 0, 0, 0, 0, 0, 1, 1, 'GTQFp_rLaJAD', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'tb::acme::billing', 't8F8Z_XKtND4xVbkxlvqF56k', '');
INSERT INTO public.tasks VALUES ('01a2e655-22b5-7af9-8df1-3c0e2c32c06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-22b5-7af9-8df1-3c0e2c32c06b', '', '', 'soon', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"njeGPyUlTebMKMRdCzrnrvwl","separate_launch":true,"start_at_ms":1799164268851}', '\x736f6f6e', 1799160668865, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160668865, 0, 0, 0, 0, 1799164268851, 1, 1, 'frNOrIIGdIMJ', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799164268851', 'tb::acme::billing', 'njeGPyUlTebMKMRdCzrnrvwl', '');
INSERT INTO public.tasks VALUES ('01a2e655-22cf-7457-bab5-115a1d38c06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-22cf-7457-bab5-115a1d38c06b', '', '', 'late', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"laDPU6qsmHKekk1yEbdOrDHw","separate_launch":true,"start_at_ms":1799247068879}', '\x6c617465', 1799160668883, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160668883, 0, 0, 0, 0, 1799247068879, 1, 1, '4bG8LbyLrT6T', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799247068879', 'tb::acme::billing', 'laDPU6qsmHKekk1yEbdOrDHw', '');
INSERT INTO public.tasks VALUES ('01a2e655-22da-78bc-93ac-f77b8b99c06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-22da-78bc-93ac-f77b8b99c06b', '', '', 'twin', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"tv4i0RpfOPx5bv_hT4m-tmGr"}', '\x7477696e2061', 1799160668892, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160668892, 0, 0, 0, 0, 0, 1, 1, 'HLwZg3gzD8rB', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'tb::acme::billing', 'tv4i0RpfOPx5bv_hT4m-tmGr', '');
INSERT INTO public.tasks VALUES ('01a2e655-22e2-75ed-bc1d-fe88cb92c06b', 'invoice', 'acme', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf', '', 'for-pool', 'pool', '', '01a2e655-22e2-75ed-bc1d-fe88cb92c06b', '', '', 'twin', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"rTN6sx5qzkam6t4rQO8zrcn3"}', '\x7477696e2062', 1799160668905, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160668905, 0, 0, 0, 0, 0, 1, 1, 'Yxk8syJImDHG', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'tb::acme::billing', 'rTN6sx5qzkam6t4rQO8zrcn3', '');
INSERT INTO public.tasks VALUES ('01a2e655-22ad-7bff-a64a-4be3547ac06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-22ad-7bff-a64a-4be3547ac06b', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"R-QDiafFOhCkjR3iU6yBmcvS"}', '\x717565756564', 1799160668847, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160668847, 0, 0, 0, 0, 0, 2, 2, '-tGkZhQYWxuZ', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'tb::acme::billing', 'R-QDiafFOhCkjR3iU6yBmcvS', 'ta::acme::billing::f6022944-f6a7-8db9-85eb-c504f0d1c4bf');
INSERT INTO public.tasks VALUES ('01a2e655-216f-741b-9273-86bc325ac06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-216f-741b-9273-86bc325ac06b', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"FMcF3C6cA4xlseoaZVwNYB9v"}', '\x636f6d706c65746564', 1799160668536, 'completed', 1, 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', '', '', '', '', '', '', '', '', '', '', 1799160668596, 1799160668581, 1799160668596, 0, 0, 0, 4, 4, 'wJvGobGmAGv5', 0, '', 'JlJPf1nl9aLu XGFSn99HjB7_', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'tb::acme::billing', 'FMcF3C6cA4xlseoaZVwNYB9v', '');
INSERT INTO public.tasks VALUES ('01a2e655-2664-7655-91d1-e1561be9c06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-2664-7655-91d1-e1561be9c06b', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"oNgmRNuLtrMf2-lobyukv7XR"}', '\x636f6d706c65746564', 1799160669796, 'completed', 1, 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', '', '', '', '', '', '', '', '', '', '', 1799160669857, 1799160669833, 1799160669857, 0, 0, 0, 4, 4, 'K4n0KDY5PER7', 0, '', 'ZZvM5hkcsz2h YekIPLug85S3', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', 'oNgmRNuLtrMf2-lobyukv7XR', '');
INSERT INTO public.tasks VALUES ('01a2e655-2a70-788d-9db8-08a9627dc06b', '', 'acme', 'ag::acme::sender::1', '', 'audit', 'pool', '', '01a2e655-2a70-788d-9db8-08a9627dc06b', '', '', '01a2e655-2a6f-7000-9cde-dd8fd20ad8e4', 0, 30, 1, '', '', '', '', '', '', '', '', '{}', '\x63616c6c', 1799160670839, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670839, 0, 0, 0, 0, 0, 1, 1, 'y04eTixHsl6x', 0, '', '', 'ag::acme::sender::1', 0, '01a2e655-2a70-788d-9db8-08a9627dc06b', '', 'ag::acme::sender::1', 'ag::acme::sender::1', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2a7b-79ee-ba1e-afa48395c06b', '', 'acme', 'ag::acme::sender::1', '', 'audit', 'pool', '', '01a2e655-2a7b-79ee-ba1e-afa48395c06b', '', '', 'a33a8b4e-6c09-4609-8211-c289b5b47c9d', 0, 30, 1, '', '', '', '', '', '', '', '', '{}', '\x7461736b', 1799160670844, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670844, 0, 0, 0, 0, 0, 1, 1, 'DJAZsdQw9Zp_', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::sender::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2b31-78aa-a571-7fc1fc59c06b', '', 'acme', 'ag::acme::sender::1', '', 'survey', 'pool', '', '01a2e655-2b31-78aa-a571-7fc1fc59c06b', '', '', '01a2e655-2b30-7000-bd23-95b15d5b3e59', 0, 30, 1, '', '', '', '', '', '', '', '', '{}', '\x63616c6c', 1799160671025, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160671025, 0, 0, 0, 0, 0, 1, 1, 'rmwHbLe9wmjC', 0, '', '', 'ag::acme::sender::1', 0, '01a2e655-2b31-78aa-a571-7fc1fc59c06b', '', 'ag::acme::sender::1', 'ag::acme::sender::1', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2b3e-7bda-81a8-b0d9d761c06b', '', 'acme', 'ag::acme::sender::1', '', 'survey', 'pool', '', '01a2e655-2b3e-7bda-81a8-b0d9d761c06b', '', '', '946acded-dee6-48e9-b2f7-6c2c1f97b180', 0, 30, 1, '', '', '', '', '', '', '', '', '{}', '\x7461736b', 1799160671038, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160671038, 0, 0, 0, 0, 0, 1, 1, 'bi7sCS2eq-95', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::sender::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-21bf-78de-ae9f-aab484c3c06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-21bf-78de-ae9f-aab484c3c06b', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"BZGqprdGQf2pqFkLnzbTfA2K"}', '\x6661696c6564', 1799160668613, 'failed', 1, 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', '', '', '', '', '', '', 'no paper', '', '', '', 1799160668662, 1799160668631, 1799160668662, 0, 0, 0, 3, 3, 'iMdIkGxKX8RQ', 0, '', 'u6Aszj9R4IJW iKqwwjRAHkU3', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '!ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', '', 'tb::acme::billing', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2214-7f05-96f9-fbbed7fec06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-2214-7f05-96f9-fbbed7fec06b', '', '', 'replaced', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"t8F8Z_XKtND4xVbkxlvqF56k"}', '\x7265706c61636564', 1799160668696, 'failed', 1, 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', '', '', '', '', '', '', 'no paper', '', '', '', 1799160668728, 1799160668705, 1799160668728, 0, 0, 0, 3, 3, '-1jQtbVcjgX6', 0, '', 'WeH5KbQ1_PWs bg3nWaysm_Ud', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '!ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', '', 'tb::acme::billing', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2246-724a-bc92-59339bafc06b', 'invoice', 'acme', 'ta::acme::billing::f0541712-5b62-816a-901a-04e54a0d1abb', '', 'for-pool', 'pool', '', '01a2e655-2246-724a-bc92-59339bafc06b', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"MXruVg84C8jTNt3vk6kjmiFL"}', '\x63616e63656c6c6564', 1799160668755, 'cancelled', 1, 'ta::acme::for-pool::dfb2caaa-d0ec-8363-b267-86b47fb81c2f', '', '', '', '', '', '', 'not needed', '', '', '', 1799160668788, 1799160668767, 1799160668788, 0, 0, 0, 3, 3, 'hNsmqb0RisMw', 0, '', 'L3cxZDWS0oE0 0jMoGyGqdVv-', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'tb::acme::billing', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2504-7673-ba61-ea8601a4c06b', 'invoice', 'acme', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', '', 'for-service', 'pool', '', '01a2e655-2504-7673-ba61-ea8601a4c06b', '', '', 'replaced', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"kEwLKiYhiDgANyORkuXjVeBu"}', '\x7265706c61636564', 1799160669444, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160669444, 0, 0, 0, 0, 0, 1, 1, 'PcDwgPTAMzLi', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing', 'kEwLKiYhiDgANyORkuXjVeBu', '');
INSERT INTO public.tasks VALUES ('01a2e655-2511-7795-932a-99b132bac06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-2511-7795-932a-99b132bac06b', '', '', 'soon', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"4OupsaRoJzXBDc69cfT7ub-e","separate_launch":true,"start_at_ms":1799164269457}', '\x736f6f6e', 1799160669457, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160669457, 0, 0, 0, 0, 1799164269457, 1, 1, 'V0BYmTK6wxdd', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799164269457', 'sv::billing', '4OupsaRoJzXBDc69cfT7ub-e', '');
INSERT INTO public.tasks VALUES ('01a2e655-250b-7a17-a6bb-7cf29debc06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-250b-7a17-a6bb-7cf29debc06b', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"FS2vw8DAlEWkzdbOHoD67BzA"}', '\x717565756564', 1799160669451, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160669451, 0, 0, 0, 0, 0, 2, 2, 'ZovAcQehb9vN', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing', 'FS2vw8DAlEWkzdbOHoD67BzA', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5');
INSERT INTO public.tasks VALUES ('01a2e655-2475-7e90-8553-bf944ca6c06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-2475-7e90-8553-bf944ca6c06b', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"7wJk1oEW2_FiDdLn_AzZbMso"}', '\x63616e63656c6c6564', 1799160669302, 'cancelled', 1, 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', '', '', '', '', '', '', 'not needed', '', '', '', 1799160669340, 1799160669312, 1799160669340, 0, 0, 0, 3, 3, '7plC-zlaB0Zp', 0, '', '3p2kXUFk4fm7 uwc-DVMIH-_0', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2525-7ceb-b938-63e897dbc06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-2525-7ceb-b938-63e897dbc06b', '', '', 'late', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"UTPNyXHb1RGYpgRaNvz4Rh_a","separate_launch":true,"start_at_ms":1799247069478}', '\x6c617465', 1799160669478, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160669478, 0, 0, 0, 0, 1799247069478, 1, 1, 'wly62JXag7ux', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799247069478', 'sv::billing', 'UTPNyXHb1RGYpgRaNvz4Rh_a', '');
INSERT INTO public.tasks VALUES ('01a2e655-2529-743f-bf0d-5e1f114ac06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-2529-743f-bf0d-5e1f114ac06b', '', '', 'twin', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"6tv9qwdeWy0YGivLV7EVBkVF"}', '\x7477696e2061', 1799160669481, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160669481, 0, 0, 0, 0, 0, 1, 1, 'pCidSUH17wmZ', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing', '6tv9qwdeWy0YGivLV7EVBkVF', '');
INSERT INTO public.tasks VALUES ('01a2e655-252e-723e-8394-e1aab3d8c06b', 'invoice', 'acme', 'sv::billing::e1e5596d-bc45-4a0b-b6a5-85a896838be5', '', 'for-service', 'pool', '', '01a2e655-252e-723e-8394-e1aab3d8c06b', '', '', 'twin', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"bTAjlCT_X2EJVq_KHXVpbxa3"}', '\x7477696e2062', 1799160669486, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160669486, 0, 0, 0, 0, 0, 1, 1, '1W1j71k-9Rbs', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing', 'bTAjlCT_X2EJVq_KHXVpbxa3', '');
INSERT INTO public.tasks VALUES ('01a2e655-26ef-70c9-b9d5-a8a51521c06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-26ef-70c9-b9d5-a8a51521c06b', '', '', 'replaced', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"Fjj9HZIfvjDnAg7IycXrofTg"}', '\x7265706c61636564', 1799160669935, 'failed', 1, 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', '', '', '', '', '', '', 'no paper', '', '', '', 1799160669965, 1799160669949, 1799160669965, 0, 0, 0, 3, 3, 'BrPze-cKcPJW', 0, '', 'fiWUpgLyF9Ml 9zXVudh7aJZf', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '!ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', '', 'us::vera::', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2761-755a-851b-b43c535dc06b', 'invoice', 'acme', 'us::vera::2', '', 'for-user', 'pool', '', '01a2e655-2761-755a-851b-b43c535dc06b', '', '', 'replaced', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"Fjj9HZIfvjDnAg7IycXrofTg"}', '\x7265706c61636564', 1799160670049, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670049, 0, 0, 0, 0, 0, 1, 1, '2taZObGAESB6', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', 'Fjj9HZIfvjDnAg7IycXrofTg', '');
INSERT INTO public.tasks VALUES ('01a2e655-242d-76de-bb58-63753795c06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-242d-76de-bb58-63753795c06b', '', '', 'replaced', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"kEwLKiYhiDgANyORkuXjVeBu"}', '\x7265706c61636564', 1799160669229, 'failed', 1, 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', '', '', '', '', '', '', 'no paper', '', '', '', 1799160669290, 1799160669264, 1799160669290, 0, 0, 0, 4, 4, 'Wk1n-Ynk2OiO', 0, '', 'F6BqRClPjTm6 V9zH6fzhER9m', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '!ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', '', 'sv::billing', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-24a5-7e51-905d-486a76b1c06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-24a5-7e51-905d-486a76b1c06b', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"e7avORsVXDnH94ex45BJL6gN"}', '\x636f6d706c65746564', 1799160669350, 'completed', 1, 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', '', '', '', '', '', '', '', '', '', '', 1799160669376, 1799160669359, 1799160669376, 0, 0, 0, 3, 3, 'dbalcIJ4Jy5r', 0, '', 'byBEterQp1Sx 8_A61bUOD1kp', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing', 'e7avORsVXDnH94ex45BJL6gN', '');
INSERT INTO public.tasks VALUES ('01a2e655-24cd-71ea-aceb-33082067c06b', 'invoice', 'acme', 'sv::billing::c73b5e06-5a81-4bfe-ad65-7918466e04ef', '', 'for-service', 'pool', '', '01a2e655-24cd-71ea-aceb-33082067c06b', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"by_replica":true,"shared_key":"VEabM9A1dYTLoDaTb6dMuYz5"}', '\x6661696c6564', 1799160669389, 'failed', 1, 'ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', '', '', '', '', '', '', 'no paper', '', '', '', 1799160669418, 1799160669406, 1799160669418, 0, 0, 0, 3, 3, 'o-4RieBS-Nli', 0, '', 'MQnjdqkh6eOR eAmC3TsV0OSK', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '!ta::acme::for-service::880d5e50-cfce-878c-a60c-13e13f391f10', '', 'sv::billing', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-26b6-7571-adfb-e7cd817ec06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-26b6-7571-adfb-e7cd817ec06b', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"d1EJ1mStIMpab24LXGC0FCic"}', '\x6661696c6564', 1799160669878, 'failed', 1, 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', '', '', '', '', '', '', 'no paper', '', '', '', 1799160669919, 1799160669895, 1799160669919, 0, 0, 0, 3, 3, '6vwp8LEixaXG', 0, '', 'q98sZkf2wBPc F7dA15kVKcOM', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '!ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', '', 'us::vera::', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-271c-76a1-acc3-75adaac0c06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-271c-76a1-acc3-75adaac0c06b', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"9oMUhj9MQKuwiCEzeiCAXj1E"}', '\x63616e63656c6c6564', 1799160669980, 'cancelled', 1, 'ta::acme::for-user::37fc0f0c-8d43-89ac-92d6-4802108dc182', '', '', '', '', '', '', 'not needed', '', '', '', 1799160670003, 1799160669988, 1799160670003, 0, 0, 0, 3, 3, '8-3iuqBE0u1H', 0, '', 'YAl95i5ASj5z dJQu8D-9NAm7', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2794-7ddd-b820-fe52ffccc06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-2794-7ddd-b820-fe52ffccc06b', '', '', 'late', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"SBbY2-TGMQ2mts8ZoZlgIMCi","separate_launch":true,"start_at_ms":1799247070099}', '\x6c617465', 1799160670108, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670108, 0, 0, 0, 0, 1799247070099, 1, 1, 'X3mvxUBefTrq', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799247070099', 'us::vera::', 'SBbY2-TGMQ2mts8ZoZlgIMCi', '');
INSERT INTO public.tasks VALUES ('01a2e655-27a9-7d89-92af-91095719c06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-27a9-7d89-92af-91095719c06b', '', '', 'twin', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"kr_uyOqaomnHFZ0CdQA2Buk7"}', '\x7477696e2061', 1799160670122, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670122, 0, 0, 0, 0, 0, 1, 1, 'D3FiJd__JUPB', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', 'kr_uyOqaomnHFZ0CdQA2Buk7', '');
INSERT INTO public.tasks VALUES ('01a2e655-27b6-7340-af69-a8f5dd8ac06b', 'invoice', 'acme', 'us::vera::2', '', 'for-user', 'pool', '', '01a2e655-27b6-7340-af69-a8f5dd8ac06b', '', '', 'twin', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"P9pFP6xXkQXv_PMCgJPNPSC6"}', '\x7477696e2062', 1799160670134, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670134, 0, 0, 0, 0, 0, 1, 1, 'KUAge4Na83TZ', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', 'P9pFP6xXkQXv_PMCgJPNPSC6', '');
INSERT INTO public.tasks VALUES ('01a2e655-2773-7069-84fb-233a94e1c06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-2773-7069-84fb-233a94e1c06b', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"UGLvKwdptiV0jbvIuBPFRZPr"}', '\x717565756564', 1799160670067, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670067, 0, 0, 0, 0, 0, 2, 2, 'zQEBIIgrRAhy', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', 'UGLvKwdptiV0jbvIuBPFRZPr', 'us::vera::2');
INSERT INTO public.tasks VALUES ('01a2e655-2782-7983-912b-80b0d036c06b', 'invoice', 'acme', 'us::vera::1', '', 'for-user', 'pool', '', '01a2e655-2782-7983-912b-80b0d036c06b', '', '', 'soon', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"oJBq4n_A2ZFnS4O4jO_l1jcB","separate_launch":true,"start_at_ms":1799164270082}', '\x736f6f6e', 1799160670088, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670088, 0, 0, 0, 0, 1799164270082, 1, 1, 'Pv3IdyYuSw0l', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799164270082', 'us::vera::', 'oJBq4n_A2ZFnS4O4jO_l1jcB', '');
INSERT INTO public.tasks VALUES ('01a2e655-290a-7da3-be33-25a477ccc06b', 'invoice', 'acme', 'sv::billing::main', '', 'for-one-address', 'pool', '', '01a2e655-290a-7da3-be33-25a477ccc06b', '', '', 'named', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"}}', '\x6e616d6564', 1799160670474, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670474, 0, 0, 0, 0, 0, 1, 1, 'gM-NNUFk8WJL', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'sv::billing::main', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2911-7172-a946-48403922c06b', 'invoice', 'acme', 'us::vera::notified', '', 'for-one-address', 'pool', '', '01a2e655-2911-7172-a946-48403922c06b', '', '', 'notifying', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"notify":true}', '\x6e6f74696679696e67', 1799160670481, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160670481, 0, 0, 0, 0, 0, 1, 1, 'Ay1bvrWKFIAk', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::vera::', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2b93-7324-8435-ac0ddac3c06b', 'invoice', 'acme', 'us::mallory::main', '', 'for-mallory', 'pool', '', '01a2e655-2b93-7324-8435-ac0ddac3c06b', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"1y-fohuC9peu7YY4BkstBWHL"}', '\x717565756564', 1799160671123, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160671123, 0, 0, 0, 0, 0, 1, 1, 'CFlhQYr5yCDl', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'us::mallory::', '1y-fohuC9peu7YY4BkstBWHL', '');
INSERT INTO public.tasks VALUES ('01a2e655-2c84-7799-9c5b-6b53e76ec06b', 'aether.timer', 'acme', 'ag::acme::account::erin', 'ag::acme::account::erin', 'account', 'targeted', '', '01a2e655-2c84-7799-9c5b-6b53e76ec06b', '', '', '52edf849-fda1-4056-b5ba-05b4529c8408', 0, 30, 100, '', '', '', '', '', '', '', '', '{"retry":{},"separate_launch":true,"start_at_ms":1799164271363}', '\x7b7d', 1799160671364, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160671364, 0, 0, 0, 0, 1799164271363, 1, 1, 'SLrVls3fw0kH', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799164271363', 'ag::acme::account::erin', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-2b9a-7385-94b8-1babde07c06b', 'invoice', 'acme', 'us::mallory::main', '', 'for-mallory', 'pool', '', '01a2e655-2b9a-7385-94b8-1babde07c06b', '', '', 'soon', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"ü"},"shared_key":"CWk4LRANSbzTNS2dVLVPoZ_r","separate_launch":true,"start_at_ms":1799164271130}', '\x736f6f6e', 1799160671139, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160671139, 0, 0, 0, 0, 1799164271130, 1, 1, '4NulRZTVUF6r', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799164271130', 'us::mallory::', 'CWk4LRANSbzTNS2dVLVPoZ_r', '');
INSERT INTO public.tasks VALUES ('01a2e655-2db3-7691-bb73-349b59d5c06b', 'aether.timer', 'acme', 'ag::acme::account::vera', 'ag::acme::account::vera', 'account', 'targeted', '', '01a2e655-2db3-7691-bb73-349b59d5c06b', '', '', 'dfcacf31-8b99-4016-a89a-6d293864acd1', 0, 30, 100, '', '', '', '', '', '', '', '', '{"retry":{},"separate_launch":true,"start_at_ms":1799164271663}', '\x7b7d', 1799160671667, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799160671667, 0, 0, 0, 0, 1799164271663, 1, 1, 'xccG-xsY3zpx', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799164271663', 'ag::acme::account::vera', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-43cf-7b5e-a13a-0413241dc06b', '', 'acme', 'us::hanna::main', '', 'go', 'pool', '', '01a2e655-43cf-7b5e-a13a-0413241dc06b', 'reminders', '', '01a2e655-43cf-7000-ad4d-7f882d444d43', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user_roles":{"user":"hanna","names":["treasurer"]},"credential":{"type":"token","key_id":"key","fingerprint":"15c62164bc447a215a382e373d1b8ad05fc4a6966c220a2a4013aa892b2709d2","id":"OZSNJ637DD4NSKZGUFGXA3H67U","subject":"compat","kind":"user","workspaces":["acme"],"user":"hanna","roles":["treasurer"],"issued_at":"2027-01-05T14:51:17Z"},"user":"hanna"}', '\x736574', 1799160677328, 'completed', 1, 'ag::acme::go::1', '', '', '', '', '', '', '', '', '', '', 1799160677396, 1799160677341, 1799160677396, 0, 0, 0, 3, 3, 'ZW1lXQIYX51o', 0, '', 'GFfuIJP9yT3M iuszY-otDjtN', 'us::hanna::', 1, '01a2e655-43cf-7b5e-a13a-0413241dc06b', '', 'us::hanna::', 'us::hanna::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4476-7240-913f-7503ff37c06b', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2e655-4476-7240-913f-7503ff37c06b', 'go-crash', '', '01a2e655-4475-7000-b5cd-13bb18b3a6b6', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x6372617368', 1799160677494, 'running', 1, 'ag::acme::go::1', 'ag::acme::go::1', '9b5dea76-7aa7-4faf-a075-b587f37afc49', '', '', '', '', '', '', '', '', 1799160677496, 1799160677496, 0, 1799160679132, 0, 1799164279132, 2, 2, 'fUARNvhMTldo', 0, 'b15263f9-8685-4576-aca2-39357c2dc787', 'MfnUJxdwg5wB', 'us::erin::', 1, '01a2e655-4476-7240-913f-7503ff37c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4416-7a11-9e78-80e21bd3c06b', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2e655-4416-7a11-9e78-80e21bd3c06b', 'go-question', '', '01a2e655-4416-7000-a359-424dcc249a70', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x7175657374696f6e', 1799160677398, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477422,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"N7U2VQ5GLBCV6EEV","ordered":true,"showing":"1.5.1799160677416"}', 'queued', '', 1799160677422, 1799160677400, 0, 0, 0, 1799765477422, 2, 2, 'IhJzQ832iHBj', 0, '', 'dEKN2Kcs78w_ Rmij5bsh95P3', 'us::erin::', 1, '01a2e655-4416-7a11-9e78-80e21bd3c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4436-7b31-80f7-d712aa17c06b', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2e655-4436-7b31-80f7-d712aa17c06b', 'go-sleep', '', '01a2e655-4435-7000-95d0-424cbdf48ff8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x736c656570', 1799160677430, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1799164277442,"key":"sleep:3600000","ordered":true}', 'queued', '', 1799160677446, 1799160677431, 0, 0, 0, 1799164277442, 2, 2, 'Q-iggIppjI8Q', 0, '', 'bsErW7NR99_k k-yW_6ehWdkm', 'us::erin::', 1, '01a2e655-4436-7b31-80f7-d712aa17c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4446-75e3-bd26-69e3c738c06b', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2e655-443a-7899-bee9-9f518caac06b', '01a2e655-443a-7899-bee9-9f518caac06b', '', '', 'child _0pUDv1xKHBPtPOy-KAUXpctgIezFv2spF7zixloihA', 0, 30, 1, '', '', '', '', '', '', '', '', '{"ancestors":["01a2e655-443a-7899-bee9-9f518caac06b"],"seed":"83e403cc12f9dbc5edfa3e7cc38dbbd3","depth":1,"user":"erin"}', '\x6368696c64', 1799160677452, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477483,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"6ZX2EWZE6JJBTSLZ","ordered":true,"showing":"1.5.1799160677465"}', 'queued', '', 1799160677468, 1799160677453, 0, 0, 0, 1799765477483, 3, 3, 'cIrWTaYKAUqt', 0, '', 'krtpdFnMhqL7 Z192zuSwtYFG', 'tb::acme::go', 1, '01a2e655-443a-7899-bee9-9f518caac06b', 'child', 'us::erin::', 'tb::acme::go us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-443a-7899-bee9-9f518caac06b', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2e655-443a-7899-bee9-9f518caac06b', 'go-parent', '', '01a2e655-443a-7000-a8a6-fc7e77575355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x706172656e74', 1799160677434, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"depends_on":["01a2e655-4446-75e3-bd26-69e3c738c06b"],"child":{"id":"01a2e655-4446-75e3-bd26-69e3c738c06b","question":3,"token":"6ZX2EWZE6JJBTSLZ","asker":"01a2e655-4446-75e3-bd26-69e3c738c06b"},"token":"6ZX2EWZE6JJBTSLZ","ordered":true}', 'queued', '', 1799160677487, 1799160677436, 0, 0, 0, 1799160737487, 2, 2, 'mP7GWSBVdJQg', 0, '', '9n9b8hgEtrjL 2xWjBg-gVvMv', 'us::erin::', 1, '01a2e655-443a-7899-bee9-9f518caac06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-447e-77b8-85d2-b924b209c06b', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2e655-447e-77b8-85d2-b924b209c06b', 'go-renamed', '', '01a2e655-447d-7000-a917-8bc8e34547fc', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x72656e616d6564', 1799160677502, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477537,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"JZWOT2CG26MOSEWK","ordered":true,"showing":"1.5.1799160677531"}', 'queued', '', 1799160677542, 1799160677503, 0, 0, 0, 1799765477537, 2, 2, 'hXFh8P600igs', 0, '', 'QcGYjqQOiyRr sXhZUiP4J6KW', 'us::erin::', 1, '01a2e655-447e-77b8-85d2-b924b209c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-44b3-779a-bcc4-530b07dfc06b', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2e655-44b3-779a-bcc4-530b07dfc06b', 'python-parent', '', '01a2e655-44b3-7000-a0a5-c5a4a76a3a49', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x706172656e74', 1799160677555, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"depends_on":["01a2e655-44d3-74a4-a0d8-b42f899fc06b"],"child":{"id":"01a2e655-44d3-74a4-a0d8-b42f899fc06b","question":3,"token":"MPMMOY45OHQSBI5C","asker":"01a2e655-44d3-74a4-a0d8-b42f899fc06b"},"token":"MPMMOY45OHQSBI5C","ordered":true}', 'queued', '', 1799160677654, 1799160677559, 0, 0, 0, 1799160737654, 3, 3, 'cg5D2xsRoneN', 0, '', 'Zpka68XPYgeF 4X5gEYLsUos6', 'us::erin::', 1, '01a2e655-44b3-779a-bcc4-530b07dfc06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-44d3-74a4-a0d8-b42f899fc06b', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2e655-44b3-779a-bcc4-530b07dfc06b', '01a2e655-44b3-779a-bcc4-530b07dfc06b', '', '', 'child aMHkbpbWmaEqfbGVPkKHxDpNAhnvZsSBLfWs6HQQx6U', 0, 30, 1, '', '', '', '', '', '', '', '', '{"ancestors":["01a2e655-44b3-779a-bcc4-530b07dfc06b"],"seed":"1d1ecc8aea3b7ac1ec8418a99dd4010f","depth":1,"user":"erin"}', '\x6368696c64', 1799160677596, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477652,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"MPMMOY45OHQSBI5C","ordered":true,"showing":"1.5.1799160677636"}', 'queued', '', 1799160677640, 1799160677599, 0, 0, 0, 1799765477652, 3, 3, 'iHXtc-fnmIvu', 0, '', 'ftjeDhJCd4n7 bcfSx_tWX80q', 'tb::acme::python', 1, '01a2e655-44b3-779a-bcc4-530b07dfc06b', 'child', 'us::erin::', 'tb::acme::python us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4522-7102-91b8-58737006c06b', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2e655-4522-7102-91b8-58737006c06b', 'python-renamed', '', '01a2e655-4521-7000-a4ad-b5bc11b64eda', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x72656e616d6564', 1799160677666, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477687,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"2O4VTXV37EMGUZC5","ordered":true,"showing":"1.5.1799160677683"}', 'queued', '', 1799160677687, 1799160677669, 0, 0, 0, 1799765477687, 2, 2, 'Ok3dmFexoppd', 0, '', 'y-Z4GSnMh9KF Wql-9i-ajEEs', 'us::erin::', 1, '01a2e655-4522-7102-91b8-58737006c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-453c-7a5f-be52-cddde5d7c06b', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2e655-453c-7a5f-be52-cddde5d7c06b', 'python-question', '', '01a2e655-4539-7000-9bef-2902b44f064e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x7175657374696f6e', 1799160677692, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477718,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"KKPIO7DFYOR46XUB","ordered":true,"showing":"1.5.1799160677711"}', 'queued', '', 1799160677718, 1799160677694, 0, 0, 0, 1799765477718, 2, 2, 'bpU7qJo73fCn', 0, '', 'tAx8tFK9ftfz PS6aHrmcAYY6', 'us::erin::', 1, '01a2e655-453c-7a5f-be52-cddde5d7c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-462b-78e2-af01-104f6ae1c06b', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2e655-462b-78e2-af01-104f6ae1c06b', 'typescript-sleep', '', '01a2e655-462a-7000-9f8f-3b30540d7437', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x736c656570', 1799160677931, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1799164278051,"key":"sleep:3600000","ordered":true}', 'queued', '', 1799160678078, 1799160677945, 0, 0, 0, 1799164278051, 2, 2, 'Oid8pGGHqBD7', 0, '', 'ogIjCpTJ8gm0 lwWI3LPm8BtR', 'us::erin::', 1, '01a2e655-462b-78e2-af01-104f6ae1c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-463e-77ab-bc7b-84182c7fc06b', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2e655-463e-77ab-bc7b-84182c7fc06b', 'typescript-parent', '', '01a2e655-463e-7000-a94b-6c6830b25a38', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x706172656e74', 1799160677950, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"depends_on":["01a2e655-46a4-7d10-b817-d1278afac06b"],"child":{"id":"01a2e655-46a4-7d10-b817-d1278afac06b","question":3,"token":"UQV73LV7IVLTFMLW","asker":"01a2e655-46a4-7d10-b817-d1278afac06b"},"token":"UQV73LV7IVLTFMLW","ordered":true}', 'queued', '', 1799160678254, 1799160677958, 0, 0, 0, 1799160738254, 2, 2, 'S7PKl2HFtdAD', 0, '', 'UCSyJf5KYkyu Gkc_ylzb2xKV', 'us::erin::', 1, '01a2e655-463e-77ab-bc7b-84182c7fc06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-451a-76c6-bb8c-c8085d9cc06b', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2e655-451a-76c6-bb8c-c8085d9cc06b', 'python-crash', '', '01a2e655-4519-7000-8021-1a4566150d40', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x6372617368', 1799160677658, 'running', 1, 'ag::acme::python::1', 'ag::acme::python::1', '3cfbcf5c-3f7a-437f-8575-752d41761129', '', '', '', '', '', '', '', '', 1799160677661, 1799160677661, 0, 1799160679171, 0, 1799164279171, 2, 2, 'rzsgt-qhtTr7', 0, '5ad38b1b-1013-4056-8452-0f5704c4b844', 'joXkYv8nnoZq', 'us::erin::', 1, '01a2e655-451a-76c6-bb8c-c8085d9cc06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-455a-7565-8330-120b3e0dc06b', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2e655-455a-7565-8330-120b3e0dc06b', 'python-sleep', '', '01a2e655-455a-7000-b215-a5988ae32799', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x736c656570', 1799160677722, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1799164277753,"key":"sleep:3600000","ordered":true}', 'queued', '', 1799160677754, 1799160677728, 0, 0, 0, 1799164277753, 2, 2, 'SxV5pZzHPusX', 0, '', '3T1-FP90_XqY zfVmfYd4ZgJU', 'us::erin::', 1, '01a2e655-455a-7565-8330-120b3e0dc06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4588-783a-a454-01e75271c06b', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2e655-4588-783a-a454-01e75271c06b', 'typescript-question', '', '01a2e655-4588-7000-b165-adcd83112c1d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x7175657374696f6e', 1799160677768, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765477926,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"IZVD6DXVSSUO6YWH","ordered":true,"showing":"1.5.1799160677890"}', 'queued', '', 1799160677926, 1799160677789, 0, 0, 0, 1799765477926, 3, 3, 'Kq2gV3qy-f3G', 0, '', 't0NdNSMWM6cc Yda-jy3Lop9v', 'us::erin::', 1, '01a2e655-4588-783a-a454-01e75271c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-46a4-7d10-b817-d1278afac06b', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2e655-463e-77ab-bc7b-84182c7fc06b', '01a2e655-463e-77ab-bc7b-84182c7fc06b', '', '', 'child i8iBpkh-2WLotmO4v_5Jc370_W-9XIaEAPqvcJTLu4c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"ancestors":["01a2e655-463e-77ab-bc7b-84182c7fc06b"],"seed":"8624145f0fc4476d10027e5c6b13f03f","depth":1,"user":"erin"}', '\x6368696c64', 1799160678055, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765478249,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"UQV73LV7IVLTFMLW","ordered":true,"showing":"1.5.1799160678157"}', 'queued', '', 1799160678206, 1799160678074, 0, 0, 0, 1799765478249, 3, 3, 'No5bBZRNWS00', 0, '', '6VRHXCNvQpNj jAA7o8Zaboe2', 'tb::acme::typescript', 1, '01a2e655-463e-77ab-bc7b-84182c7fc06b', 'child', 'us::erin::', 'tb::acme::typescript us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4772-7ad0-9f8e-246adaa3c06b', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2e655-4772-7ad0-9f8e-246adaa3c06b', 'typescript-crash', '', '01a2e655-4771-7000-9c77-d23c677a50f1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x6372617368', 1799160678258, 'running', 1, 'ag::acme::typescript::1', 'ag::acme::typescript::1', '7714d307-5218-4d11-8a0c-123b943c9851', '', '', '', '', '', '', '', '', 1799160678286, 1799160678286, 0, 1799160679203, 0, 1799164279203, 3, 3, 'zJ6jkQnmF2jL', 0, '0c7a3b480ae4ceb995e59f0a0043fde2', 'CBbBqhDWWWec', 'us::erin::', 1, '01a2e655-4772-7ad0-9f8e-246adaa3c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-478f-7377-b91c-e0cce14dc06b', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2e655-478f-7377-b91c-e0cce14dc06b', 'typescript-renamed', '', '01a2e655-478e-7000-8f41-68f5e3db5105', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x72656e616d6564', 1799160678287, 'waiting_input', 1, '', '', '', '', '', '', '', 'Book it?', '{"reason":1,"timeout_at":1799765478405,"timeout":604800000,"key":"5UVNnW-mZMoVNWc1AcgUg3xMDs_MVXDTHR-myj58y1w","token":"T7IB7NZ2X4SKE4HE","ordered":true,"showing":"1.5.1799160678381"}', 'queued', '', 1799160678407, 1799160678309, 0, 0, 0, 1799765478405, 3, 3, 'p2dEZV6LkKL8', 0, '', 'Ox58PHLqmZO3 IQ8PRVIArIoh', 'us::erin::', 1, '01a2e655-478f-7377-b91c-e0cce14dc06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4821-784e-9ec8-e41ee346c06b', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2e655-4821-784e-9ec8-e41ee346c06b', 'langgraph-idle', '', '01a2e655-4820-7000-a30a-4c2e7cdc271f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"files":"[{\"id\":\"2da58b6844dada56892c9e4aa7e756c9\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1799160678435, 'completed', 1, 'ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', '', '', '', '', '', '', '', '', '', '', 1799160678520, 1799160678466, 1799160678520, 0, 0, 0, 4, 4, '_l6dDNI4zvgk', 0, '', 'lhIqD8HdbME_ rPfK2dK2lmK8', 'us::erin::', 1, '01a2e655-4821-784e-9ec8-e41ee346c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4880-786c-8413-35d9fe77c06b', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2e655-4880-786c-8413-35d9fe77c06b', 'langgraph-purchase', '', '01a2e655-487c-7000-a081-fa643e476cf8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x68656c6c6f', 1799160678528, 'completed', 1, 'ta::acme::langgraph::agent-8bd56fae-37e5-8136-8e37-29d451ad98c4', '', '', '', '', '', '', '', '', '', '', 1799160678571, 1799160678532, 1799160678571, 0, 0, 0, 2, 2, '9g0fFl6gqpmO', 0, '', 'dyZubX-0QdoQ H4Wrsvh3gwQU', 'us::erin::', 1, '01a2e655-4880-786c-8413-35d9fe77c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-48ae-7e7e-9b37-5b51859fc06b', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2e655-48ae-7e7e-9b37-5b51859fc06b', 'langgraph-purchase', '', '01a2e655-48ae-7000-af54-48cbaa902148', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x627579', 1799160678575, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799765478662,"timeout":604800000,"key":"8513464bc578f57119953a443e76e199","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"AD5PIBYMXPALYF6C"}', 'queued', '', 1799160678663, 1799160678576, 0, 0, 0, 1799765478662, 2, 2, 'u-aQQnCaiinI', 0, '', 'RQdC7vMVGnh1 ukitaz4xiCBZ', 'us::erin::', 1, '01a2e655-48ae-7e7e-9b37-5b51859fc06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-49c8-7855-b501-c6ad1615c06b', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2e655-49c8-7855-b501-c6ad1615c06b', 'pydantic-purchase', '', '01a2e655-49c8-7000-a070-26e674a2bbe4', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x68656c6c6f', 1799160678856, 'completed', 1, 'ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', '', '', '', '', '', '', '', '', '', '', 1799160678896, 1799160678858, 1799160678896, 0, 0, 0, 2, 2, 'Zldy_OLIF7ap', 0, '', '4xkHrqAa7t6M SA6F02GiAcJn', 'us::erin::', 1, '01a2e655-49c8-7855-b501-c6ad1615c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-49f2-7baf-9ee5-4ef87854c06b', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2e655-49f2-7baf-9ee5-4ef87854c06b', 'pydantic-purchase', '', '01a2e655-49f2-7000-a45f-524b522c4bad', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"user":"erin"}', '\x627579', 1799160678898, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799765479121,"timeout":604800000,"key":"2bc933ceaf36a3b7770d0e6e60509d68","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=","choices":["approve","deny"],"decisions":{"tool-approved":"approve","tool-denied":"deny"}},"token":"CUNWMCKOOJM47VNU"}', 'queued', '', 1799160679121, 1799160678900, 0, 0, 0, 1799765479121, 2, 2, 'r-yTyPqTMEpS', 0, '', 'J8eMPgV2CP2T PUqzZIH_NK4u', 'us::erin::', 1, '01a2e655-49f2-7baf-9ee5-4ef87854c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e655-4912-7c11-948f-e2eed004c06b', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2e655-4912-7c11-948f-e2eed004c06b', 'pydantic-idle', '', '01a2e655-4912-7000-a788-231ec01a240e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"a92ca3ad2f14b3932f864166dae69d3d719979d58b47a627d607f67ec23a8f38","id":"732OHUVW6MQV5AX7X75GGOJVZM","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:51:17Z"},"files":"[{\"id\":\"f551d7bd7d408c16fe8f53568907ba89\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1799160678675, 'completed', 1, 'ta::acme::pydantic::agent-e37ddfe2-885e-883c-83ba-394ff10609ae', '', '', '', '', '', '', '', '', '', '', 1799160678854, 1799160678687, 1799160678854, 0, 0, 0, 4, 4, 'Qf0CgC0FceY0', 0, '', 'aYnwIW4Q059W G0zpNN-fGiq3', 'us::erin::', 1, '01a2e655-4912-7c11-948f-e2eed004c06b', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1799160678670941 25297 40', 2062);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1799160679064262 25297 41', 37163);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1799160679064795 25297 41', 33273);
INSERT INTO public.workspaces VALUES ('acme', 0, 1799160649303, 'compat', NULL, 0, 1);
INSERT INTO public.workspaces VALUES ('globex', 0, 1799160650087, 'compat', NULL, 0, 2);
SELECT pg_catalog.setval('public.gateway_schema_additions_id_seq', 28, true);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 68, true);
ALTER TABLE ONLY public.agent_controls
    ADD CONSTRAINT agent_controls_pkey PRIMARY KEY (workspace, implementation, target);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_change_key UNIQUE (change);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (origin, seq);
ALTER TABLE ONLY public.budget_charges
    ADD CONSTRAINT budget_charges_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.budget_days
    ADD CONSTRAINT budget_days_pkey PRIMARY KEY (caller, workspace, implementation, day_start, target);
ALTER TABLE ONLY public.budget_roots
    ADD CONSTRAINT budget_roots_pkey PRIMARY KEY (root);
ALTER TABLE ONLY public.call_defaults
    ADD CONSTRAINT call_defaults_pkey PRIMARY KEY (workspace, implementation, target);
ALTER TABLE ONLY public.call_failures
    ADD CONSTRAINT call_failures_pkey PRIMARY KEY (task_id, attempt);
ALTER TABLE ONLY public.call_histories
    ADD CONSTRAINT call_histories_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.call_inputs
    ADD CONSTRAINT call_inputs_pkey PRIMARY KEY (task_id, list, "position");
ALTER TABLE ONLY public.call_journal
    ADD CONSTRAINT call_journal_pkey PRIMARY KEY (task_id, seq);
ALTER TABLE ONLY public.call_state_bases
    ADD CONSTRAINT call_state_bases_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.call_state
    ADD CONSTRAINT call_state_pkey PRIMARY KEY (task_id, key, version);
ALTER TABLE ONLY public.call_steps
    ADD CONSTRAINT call_steps_pkey PRIMARY KEY (task_id, name);
ALTER TABLE ONLY public.call_successors
    ADD CONSTRAINT call_successors_pkey PRIMARY KEY (task, approver);
ALTER TABLE ONLY public.call_tokens
    ADD CONSTRAINT call_tokens_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.call_words
    ADD CONSTRAINT call_words_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.callback_key
    ADD CONSTRAINT callback_key_pkey PRIMARY KEY (secret);
ALTER TABLE ONLY public.cards
    ADD CONSTRAINT cards_pkey PRIMARY KEY (workspace, implementation, specifier, by_operator);
ALTER TABLE ONLY public.conversations
    ADD CONSTRAINT conversations_pkey PRIMARY KEY (workspace, owner, context_id);
ALTER TABLE ONLY public.copy_marks
    ADD CONSTRAINT copy_marks_pkey PRIMARY KEY (part);
ALTER TABLE ONLY public.counters
    ADD CONSTRAINT counters_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.daily_models
    ADD CONSTRAINT daily_models_pkey PRIMARY KEY (day_start, workspace, model);
ALTER TABLE ONLY public.daily_usage
    ADD CONSTRAINT daily_usage_pkey PRIMARY KEY (day_start, workspace, caller, implementation);
ALTER TABLE ONLY public.file_links
    ADD CONSTRAINT file_links_pkey PRIMARY KEY (task_id, file_id, role);
ALTER TABLE ONLY public.files
    ADD CONSTRAINT files_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.forwarders
    ADD CONSTRAINT forwarders_pkey PRIMARY KEY (address);
ALTER TABLE ONLY public.gateway_schema_additions
    ADD CONSTRAINT gateway_schema_additions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gateway_schema_version
    ADD CONSTRAINT gateway_schema_version_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.grants
    ADD CONSTRAINT grants_change_key UNIQUE (change);
ALTER TABLE ONLY public.grants
    ADD CONSTRAINT grants_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.implementations
    ADD CONSTRAINT implementations_pkey PRIMARY KEY (name, workspace);
ALTER TABLE ONLY public.index_marks
    ADD CONSTRAINT index_marks_pkey PRIMARY KEY (part);
ALTER TABLE ONLY public.kv_accounts
    ADD CONSTRAINT kv_accounts_pkey PRIMARY KEY (account);
ALTER TABLE ONLY public.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (workspace, scope, implementation, owner, key);
ALTER TABLE ONLY public.listings
    ADD CONSTRAINT listings_pkey PRIMARY KEY (address, last_position);
ALTER TABLE ONLY public.marks
    ADD CONSTRAINT marks_pkey PRIMARY KEY (identity, address);
ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_change_key UNIQUE (change);
ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (user_id, workspace);
ALTER TABLE ONLY public.message_copies
    ADD CONSTRAINT message_copies_pkey PRIMARY KEY (part, "position", address);
ALTER TABLE ONLY public.message_ids
    ADD CONSTRAINT message_ids_pkey PRIMARY KEY (part, last_position);
ALTER TABLE ONLY public.message_losses
    ADD CONSTRAINT message_losses_pkey PRIMARY KEY (kind, workspace);
ALTER TABLE ONLY public.model_tokens
    ADD CONSTRAINT model_tokens_pkey PRIMARY KEY (task_id, model);
ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_pkey PRIMARY KEY (address);
ALTER TABLE ONLY public.packed_events
    ADD CONSTRAINT packed_events_pkey PRIMARY KEY (task_id, seq);
ALTER TABLE ONLY public.pools
    ADD CONSTRAINT pools_pkey PRIMARY KEY (address);
ALTER TABLE ONLY public.positions
    ADD CONSTRAINT positions_pkey PRIMARY KEY (identity, address);
ALTER TABLE ONLY public.private_reports
    ADD CONSTRAINT private_reports_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.retries
    ADD CONSTRAINT retries_pkey PRIMARY KEY (address, "position");
ALTER TABLE ONLY public.revocations
    ADD CONSTRAINT revocations_change_key UNIQUE (change);
ALTER TABLE ONLY public.revocations
    ADD CONSTRAINT revocations_pkey PRIMARY KEY (what, id);
ALTER TABLE ONLY public.rules
    ADD CONSTRAINT rules_effect_principal_action_address_grammar_key UNIQUE (effect, principal, action, address, grammar);
ALTER TABLE ONLY public.rules
    ADD CONSTRAINT rules_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.schedules
    ADD CONSTRAINT schedules_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.segments
    ADD CONSTRAINT segments_pkey PRIMARY KEY (address, last_position);
ALTER TABLE ONLY public.settings
    ADD CONSTRAINT settings_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.stored
    ADD CONSTRAINT stored_pkey PRIMARY KEY (part, slot, workspace);
ALTER TABLE ONLY public.stored_upto
    ADD CONSTRAINT stored_upto_pkey PRIMARY KEY (part);
ALTER TABLE ONLY public.task_counts
    ADD CONSTRAINT task_counts_pkey PRIMARY KEY (workspace, shard);
ALTER TABLE ONLY public.task_ends
    ADD CONSTRAINT task_ends_pkey PRIMARY KEY (task_id, attempt);
ALTER TABLE ONLY public.task_event_trash
    ADD CONSTRAINT task_event_trash_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_events
    ADD CONSTRAINT task_events_pkey PRIMARY KEY (task_id, seq);
ALTER TABLE ONLY public.task_viewers
    ADD CONSTRAINT task_viewers_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_waits
    ADD CONSTRAINT task_waits_pkey PRIMARY KEY (task, awaited);
ALTER TABLE ONLY public.tasks
    ADD CONSTRAINT tasks_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_pkey PRIMARY KEY (endpoint, id);
ALTER TABLE ONLY public.workspace_bytes
    ADD CONSTRAINT workspace_bytes_pkey PRIMARY KEY (workspace, kind, shard);
ALTER TABLE ONLY public.workspaces
    ADD CONSTRAINT workspaces_change_key UNIQUE (change);
ALTER TABLE ONLY public.workspaces
    ADD CONSTRAINT workspaces_pkey PRIMARY KEY (name);
CREATE INDEX audit_by_actor ON public.audit USING btree (actor, at);
CREATE INDEX audit_by_time ON public.audit USING btree (at, origin, seq);
CREATE INDEX budget_charges_by_caller ON public.budget_charges USING btree (caller);
CREATE INDEX budget_charges_by_root ON public.budget_charges USING btree (root);
CREATE INDEX budget_days_by_day ON public.budget_days USING btree (day_start);
CREATE INDEX budget_roots_by_day ON public.budget_roots USING btree (day_start);
CREATE INDEX call_state_by_key ON public.call_state USING btree (workspace, owner, context_id, implementation, target, key, version);
CREATE INDEX call_state_pending ON public.call_state USING btree (workspace, owner, context_id, task_id) WHERE (version = '9223372036854775807'::bigint);
CREATE INDEX call_successors_by_successor ON public.call_successors USING btree (successor, task);
CREATE INDEX call_words_by_term ON public.call_words USING gin (string_to_array(terms, ' '::text)) WITH (fastupdate=off);
CREATE INDEX conversations_by_use ON public.conversations USING btree (workspace, owner, used_at, last_id);
CREATE INDEX daily_usage_by_caller ON public.daily_usage USING btree (caller);
CREATE INDEX file_links_by_file ON public.file_links USING btree (file_id);
CREATE INDEX files_by_uploader ON public.files USING btree (uploader, id);
CREATE INDEX files_due ON public.files USING btree (due_at) WHERE (due_at > 0);
CREATE INDEX grants_by_audience ON public.grants USING btree (audience_type, audience_id);
CREATE INDEX grants_by_delegate ON public.grants USING btree (delegate_id, created_at);
CREATE INDEX grants_by_parent ON public.grants USING btree (parent_id);
CREATE INDEX grants_by_subject ON public.grants USING btree (subject_type, subject_id, created_at);
CREATE INDEX kv_by_expiry ON public.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX kv_by_owner ON public.kv USING btree (owner) WHERE (owner <> ''::text);
CREATE INDEX listings_by_position ON public.listings USING btree (part, first_position, address);
CREATE INDEX marks_by_workspace ON public.marks USING btree (workspace);
CREATE INDEX members_by_workspace ON public.members USING btree (workspace, user_id);
CREATE INDEX message_copies_by_address ON public.message_copies USING btree (address, "position");
CREATE INDEX message_copies_by_expiry ON public.message_copies USING btree (expires_at) WHERE (expires_at > 0);
CREATE INDEX message_copies_by_id ON public.message_copies USING btree (id_hash);
CREATE INDEX message_copies_by_receiver ON public.message_copies USING btree (receiver) WHERE (receiver <> ''::text);
CREATE INDEX message_copies_by_sender ON public.message_copies USING btree (sender) WHERE (sender <> ''::text);
CREATE INDEX message_copies_by_workspace ON public.message_copies USING btree (workspace, bytes);
CREATE INDEX notes_by_workspace ON public.notes USING btree (workspace);
CREATE INDEX positions_by_address ON public.positions USING btree (address, identity);
CREATE INDEX private_reports_by_recipient ON public.private_reports USING btree (recipient, task_id);
CREATE UNIQUE INDEX schedules_by_name ON public.schedules USING btree (owner, workspace, name);
CREATE INDEX schedules_by_version ON public.schedules USING btree (version);
CREATE INDEX schedules_by_workspace ON public.schedules USING btree (workspace, id);
CREATE INDEX schedules_due ON public.schedules USING btree (due_at) WHERE (due_at > 0);
CREATE INDEX segments_by_position ON public.segments USING btree (part, first_position, address) WHERE (substr(address, 1, 7) <> 'event::'::text);
CREATE INDEX task_viewers_by_viewer ON public.task_viewers USING btree (viewer, task_id);
CREATE INDEX task_waits_by_awaited ON public.task_waits USING btree (awaited, task);
CREATE INDEX tasks_asking ON public.tasks USING btree (owner, id) WHERE ((owner <> ''::text) AND (state = 'waiting_input'::text) AND (paused_at = 0));
CREATE INDEX tasks_assigned ON public.tasks USING btree (assigned_to) WHERE ((ended_at = 0) AND (state <> 'queued'::text));
CREATE INDEX tasks_blocked ON public.tasks USING btree (workspace, conversation_owner, context_id, implementation, target) WHERE (gate = ANY (ARRAY['queue'::text, 'interrupt'::text, 'reject'::text]));
CREATE INDEX tasks_by_agent ON public.tasks USING btree (implementation, state, created_at, workspace) WHERE ((owner <> ''::text) AND (NULLIF(NULLIF(state, 'assigned'::text), 'running'::text) IS NOT NULL));
CREATE INDEX tasks_by_assignee ON public.tasks USING btree (assigned_to, created_at);
CREATE INDEX tasks_by_caller ON public.tasks USING btree (root_caller, created_at) WHERE ((owner <> ''::text) AND (created_at >= 0));
CREATE INDEX tasks_by_context ON public.tasks USING btree (context_id, created_at, workspace) WHERE ((context_id <> ''::text) AND (owner <> ''::text) AND (NULLIF(NULLIF(state, 'assigned'::text), 'running'::text) IS NOT NULL));
CREATE INDEX tasks_by_creator ON public.tasks USING btree (creator, created_at);
CREATE INDEX tasks_by_end_user ON public.tasks USING btree (substr(root_caller, (strpos(root_caller, '#'::text) + 1)), created_at, root_caller, workspace, link) WHERE ((strpos(root_caller, '#'::text) > 0) AND (owner <> ''::text) AND (NULLIF(NULLIF(state, 'assigned'::text), 'running'::text) IS NOT NULL));
CREATE UNIQUE INDEX tasks_by_key ON public.tasks USING btree ((
CASE
    WHEN (owner = ''::text) THEN creator
    ELSE owner
END), workspace, idempotency_key) WHERE (idempotency_key <> ''::text);
CREATE INDEX tasks_by_owner ON public.tasks USING btree (owner, workspace, implementation, target, changed_at) WHERE ((owner <> ''::text) AND (changed_at >= 0));
CREATE INDEX tasks_by_parent ON public.tasks USING btree (parent_id) WHERE (parent_id <> ''::text);
CREATE INDEX tasks_by_root ON public.tasks USING btree (root_id) WHERE (root_id <> id);
CREATE UNIQUE INDEX tasks_by_shared_key ON public.tasks USING btree (shared_key) WHERE (shared_key <> ''::text);
CREATE INDEX tasks_by_state ON public.tasks USING btree (state, created_at) WHERE ((state <> 'completed'::text) AND (created_at >= 0));
CREATE INDEX tasks_by_subject ON public.tasks USING btree (subject_type, subject_id, created_at, id) WHERE (subject_id <> ''::text);
CREATE INDEX tasks_by_target ON public.tasks USING btree (NULLIF(target, assigned_to), created_at) WHERE (NULLIF(target, assigned_to) <> ''::text);
CREATE UNIQUE INDEX tasks_by_token ON public.tasks USING btree (token_hash) WHERE (token_hash <> ''::text);
CREATE INDEX tasks_by_tree ON public.tasks USING btree (tree_id) WHERE (link = ANY (ARRAY['child'::text, 'detached'::text]));
CREATE INDEX tasks_by_workspace ON public.tasks USING btree (workspace, created_at);
CREATE INDEX tasks_calls ON public.tasks USING btree (state, created_at, link) WHERE ((owner <> ''::text) AND (NULLIF(NULLIF(state, 'running'::text), 'assigned'::text) IS NOT NULL));
CREATE INDEX tasks_completed ON public.tasks USING btree (ended_at) WHERE ((owner = ''::text) AND (NULLIF(state, 'completed'::text) IS NULL));
CREATE INDEX tasks_conversation ON public.tasks USING btree (workspace, conversation_owner, context_id, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text));
CREATE INDEX tasks_deadline ON public.tasks USING btree (deadline_at) WHERE ((deadline_at > 0) AND (ended_at = 0));
CREATE INDEX tasks_delayed ON public.tasks USING btree (workspace, creator) WHERE (delayed_until <> ''::text);
CREATE INDEX tasks_due ON public.tasks USING btree (due_at) WHERE (due_at > 0);
CREATE INDEX tasks_ended ON public.tasks USING btree ((
CASE
    WHEN (expires_from > ended_at) THEN expires_from
    ELSE ended_at
END)) WHERE ((ended_at > 0) AND (kept = 0));
CREATE INDEX tasks_failed ON public.tasks USING btree (ended_at) WHERE ((state = 'failed'::text) AND (ended_at > 0));
CREATE INDEX tasks_held ON public.tasks USING btree (holder) WHERE ((ended_at = 0) AND (launch <> ''::text));
CREATE INDEX tasks_held_at ON public.tasks USING btree (holder_gateway) WHERE ((ended_at = 0) AND (holder_gateway <> ''::text));
CREATE INDEX tasks_idle_calls ON public.tasks USING btree (workspace, root_caller) WHERE ((ended_at = 0) AND (owner <> ''::text) AND (state <> 'assigned'::text) AND (state <> 'running'::text));
CREATE INDEX tasks_idle_customers ON public.tasks USING btree (workspace, customer) WHERE ((ended_at = 0) AND (customer <> ''::text) AND ((mode = 'self'::text) OR (NULLIF(NULLIF(state, 'assigned'::text), 'running'::text) IS NOT NULL)));
CREATE INDEX tasks_launch_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (launch <> ''::text));
CREATE INDEX tasks_on_hold ON public.tasks USING btree (workspace, implementation, state, changed_at, id) WHERE ((substr(missed, 1, 5) = 'held:'::text) AND ((wait = ''::text) OR (wait ~~ '%"key":"held"%'::text)));
CREATE UNIQUE INDEX tasks_one_launch ON public.tasks USING btree (launch) WHERE ((launch <> ''::text) AND (ended_at = 0));
CREATE INDEX tasks_open_children ON public.tasks USING btree (parent_id) WHERE ((link = 'child'::text) AND (ended_at = 0));
CREATE INDEX tasks_pool_calls ON public.tasks USING btree (workspace, implementation, precedence DESC, root_caller, priority DESC, tree_id, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner <> ''::text) AND (mode <> 'targeted'::text));
CREATE INDEX tasks_pool_customers ON public.tasks USING btree (workspace, implementation, precedence DESC, customer, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner = ''::text) AND (NULLIF(mode, 'pool'::text) IS NULL));
CREATE INDEX tasks_pool_queue ON public.tasks USING btree (workspace, implementation, owner, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'pool'::text));
CREATE INDEX tasks_queued_since ON public.tasks USING btree (changed_at) WHERE ((state = 'queued'::text) AND (changed_at > 0));
CREATE INDEX tasks_self_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'self'::text));
CREATE INDEX tasks_starts ON public.tasks USING btree (target, created_at, id) WHERE (mode = 'start'::text);
CREATE INDEX tasks_target_calls ON public.tasks USING btree (target, precedence DESC, root_caller, priority DESC, tree_id, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner <> ''::text) AND (mode <> 'pool'::text));
CREATE INDEX tasks_target_queue ON public.tasks USING btree (target, owner, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'targeted'::text));
CREATE INDEX tasks_thread ON public.tasks USING btree (workspace, conversation_owner, context_id, implementation, target, gate, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text) AND (ended_at = 0));
CREATE INDEX tasks_untold ON public.tasks USING btree (changed_at) WHERE (told < rev);
CREATE INDEX tasks_waiting_since ON public.tasks USING btree (changed_at) WHERE ((state = 'queued'::text) AND (delayed_until = ''::text));
CREATE INDEX webhooks_by_age ON public.webhook_deliveries USING btree (endpoint, created_at, id);
CREATE INDEX webhooks_due ON public.webhook_deliveries USING btree (endpoint, due_at);
CREATE INDEX witnesses_by_reader ON public.witnesses USING btree (part, reader, "position");
CREATE TRIGGER calls_metered AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.calls_metered();
CREATE TRIGGER calls_metered_by_model AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.calls_metered_by_model();
CREATE TRIGGER calls_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.calls_removed();
CREATE TRIGGER cards_charged AFTER INSERT OR DELETE OR UPDATE ON public.cards FOR EACH ROW EXECUTE FUNCTION public.card_charged();
CREATE TRIGGER conversation_removed AFTER DELETE ON public.conversations FOR EACH ROW EXECUTE FUNCTION public.conversation_removed();
CREATE TRIGGER failure_charged AFTER INSERT OR DELETE ON public.call_failures FOR EACH ROW EXECUTE FUNCTION public.step_charged();
CREATE TRIGGER file_charged AFTER INSERT OR DELETE ON public.files FOR EACH ROW EXECUTE FUNCTION public.file_charged();
CREATE TRIGGER files_released AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.files_released();
CREATE TRIGGER grants_charged AFTER INSERT OR DELETE ON public.grants FOR EACH ROW EXECUTE FUNCTION public.grant_charged();
CREATE TRIGGER history_charged AFTER INSERT OR DELETE ON public.call_histories FOR EACH ROW EXECUTE FUNCTION public.history_charged();
CREATE TRIGGER input_charged AFTER INSERT OR DELETE ON public.call_inputs FOR EACH ROW EXECUTE FUNCTION public.step_charged();
CREATE TRIGGER journal_added AFTER INSERT ON public.call_journal REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '1');
CREATE TRIGGER journal_removed AFTER DELETE ON public.call_journal REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '-1');
CREATE TRIGGER kv_deleted AFTER DELETE ON public.kv FOR EACH ROW WHEN ((old.charged_to <> ''::text)) EXECUTE FUNCTION public.key_charged();
CREATE TRIGGER kv_inserted AFTER INSERT ON public.kv FOR EACH ROW WHEN ((new.charged_to <> ''::text)) EXECUTE FUNCTION public.key_charged();
CREATE TRIGGER kv_updated AFTER UPDATE ON public.kv FOR EACH ROW WHEN (((old.charged_to <> new.charged_to) OR ((new.charged_to <> ''::text) AND (((old.size + 1023) / 1024) <> ((new.size + 1023) / 1024))))) EXECUTE FUNCTION public.key_charged();
CREATE TRIGGER parents_deleted AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.release_children();
CREATE TRIGGER pools_raised AFTER UPDATE OF floor ON public.pools FOR EACH ROW WHEN ((new.floor > old.floor)) EXECUTE FUNCTION public.prune_to_floor();
CREATE TRIGGER positions_created AFTER INSERT ON public.positions FOR EACH ROW EXECUTE FUNCTION public.prune_to_position();
CREATE TRIGGER positions_raised AFTER UPDATE OF "position" ON public.positions FOR EACH ROW WHEN ((new."position" > old."position")) EXECUTE FUNCTION public.prune_to_position();
CREATE TRIGGER private_report_charged AFTER INSERT OR DELETE OR UPDATE ON public.private_reports FOR EACH ROW EXECUTE FUNCTION public.private_report_charged();
CREATE TRIGGER report_deleted AFTER DELETE ON public.tasks FOR EACH ROW WHEN ((octet_length(old.last_report) > 0)) EXECUTE FUNCTION public.report_charged();
CREATE TRIGGER report_updated AFTER UPDATE OF last_report ON public.tasks FOR EACH ROW WHEN ((octet_length(old.last_report) <> octet_length(new.last_report))) EXECUTE FUNCTION public.report_charged();
CREATE TRIGGER state_added AFTER INSERT ON public.call_state REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('keys', '1');
CREATE TRIGGER state_removed AFTER DELETE ON public.call_state REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('keys', '-1');
CREATE TRIGGER steps_added AFTER INSERT ON public.call_steps REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '1');
CREATE TRIGGER steps_charged AFTER UPDATE ON public.call_steps FOR EACH ROW EXECUTE FUNCTION public.step_charged();
CREATE TRIGGER steps_removed AFTER DELETE ON public.call_steps REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '-1');
CREATE TRIGGER task_sides_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.task_sides_removed();
CREATE TRIGGER tasks_inserted AFTER INSERT ON public.tasks REFERENCING NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_inserted();
CREATE TRIGGER tasks_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_removed();
CREATE TRIGGER tasks_updated AFTER UPDATE ON public.tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_updated();
CREATE TRIGGER tokens_reported AFTER INSERT OR UPDATE ON public.model_tokens FOR EACH ROW EXECUTE FUNCTION public.tokens_reported();
CREATE TRIGGER words_added AFTER INSERT ON public.call_words REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('1');
CREATE TRIGGER words_deleted AFTER DELETE ON public.call_words REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('-1');
CREATE TRIGGER words_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.words_removed();
CREATE TRIGGER words_renewed AFTER UPDATE ON public.call_words REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('1');
CREATE TRIGGER words_replaced AFTER UPDATE ON public.call_words REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('-1');
