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
INSERT INTO public.api_keys VALUES ('yhg4k4sei47k24ad', 'valid', '831c04b369c53dbe8b156c58c3084734', 'a4d53e83773ec4dfee5569a44db500f77bcbb45a4c7c3b9398237afc5979ce0a', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1799159393008, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('6w7vuwnjwro5tbyy', 'revoked', '0f6ae593a2ec8815a5b780ba05522d0c', '5e04b9e6a7a13b19d244d840d34daa0dd21dd2acceb1e7d1d74d8b42f8eec02a', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1799159393386, 0, 1799159393935, 0, 3);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 1, 1799159362291, 'vm-19043', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 2, 1799159362377, 'vm-19043', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 3, 1799159362380, 'vm-19043', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 4, 1799159362462, 'vm-19043', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 5, 1799159362591, 'vm-19043', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 6, 1799159362709, 'vm-19043', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 7, 1799159362850, 'vm-19043', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 8, 1799159362989, 'vm-19043', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 9, 1799159363130, 'vm-19043', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 10, 1799159363317, 'vm-19043', 'connect', 'ag::acme::files::1', 'connect', '4cf8cfc8-bf22-4bad-8e40-bbca09e7b62a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 11, 1799159363360, 'vm-19043', 'connect', 'ag::acme::files::1', 'disconnect', '4cf8cfc8-bf22-4bad-8e40-bbca09e7b62a', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 12, 1799159363530, 'vm-19043', 'connect', 'ag::acme::poet::1', 'connect', 'a133389e-239a-410a-844c-ee4b278a2e00', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 13, 1799159363625, 'vm-19043', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2e641-380d-7a33-a13d-9b7229108596', 4);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 14, 1799159363770, 'vm-19043', 'task', 'ag::acme::poet::1', 'task failed', '01a2e641-3889-7863-a45f-c9285a0b8596', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 15, 1799159365380, 'vm-19043', 'connect', 'ag::acme::boss::1', 'connect', '9350b2a6-9d3b-4c4b-a726-cc07e7880df6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 16, 1799159365430, 'vm-19043', 'connect', 'ag::acme::picky::1', 'connect', '5da81492-7133-49b8-9101-ae63f702b8e2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 17, 1799159365471, 'vm-19043', 'connect', 'ta::acme::broken::34c6fd4a-6772-84f5-8ef3-0bffdf47e9a3', 'connect', 'd34866c1-4f31-4b51-9169-b7703efa16fc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 18, 1799159368064, 'vm-19043', 'connect', 'ag::acme::picky::1', 'disconnect', '5da81492-7133-49b8-9101-ae63f702b8e2', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 19, 1799159368076, 'vm-19043', 'connect', 'ta::acme::broken::34c6fd4a-6772-84f5-8ef3-0bffdf47e9a3', 'disconnect', 'd34866c1-4f31-4b51-9169-b7703efa16fc', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 20, 1799159368119, 'vm-19043', 'connect', 'ag::acme::reader::1', 'connect', '8eff3ee2-8639-45e4-8a45-139c6130df68', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 21, 1799159368174, 'vm-19043', 'connect', 'ag::acme::reader::1', 'disconnect', '8eff3ee2-8639-45e4-8a45-139c6130df68', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 22, 1799159368223, 'vm-19043', 'connect', 'ag::acme::online::1', 'connect', '1544b530-dbb8-4ee6-a499-db6ecbe0fafb', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 23, 1799159368255, 'vm-19043', 'connect', 'us::alice::main', 'connect', '34b589b5-9ded-4e11-8656-bd284f8d2e9d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 24, 1799159368282, 'vm-19043', 'connect', 'us::alice::main', 'disconnect', '34b589b5-9ded-4e11-8656-bd284f8d2e9d', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 25, 1799159368344, 'vm-19043', 'connect', 'us::carol::main', 'connect', 'd9c3a5f7-2790-4422-83d8-5342baed54ba', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 26, 1799159368370, 'vm-19043', 'grant', 'us::carol::main', 'grant exchange', 'gr_4ca6ce25-8c55-4180-a6e5-617071454856', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-06T14:29:28Z', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 27, 1799159368378, 'vm-19043', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_18469176-e2c3-4e0f-9394-dd460f2c43ad', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2027-01-06T14:29:28Z', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 28, 1799159368384, 'vm-19043', 'grant', 'us::carol::main', 'grant exchange', 'gr_3c2b2fa5-67bf-443a-bc06-4a44c6f87b74', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-06T14:29:28Z', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 29, 1799159368390, 'vm-19043', 'grant', 'us::carol::main', 'grant revoke', 'gr_3c2b2fa5-67bf-443a-bc06-4a44c6f87b74', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 30, 1799159368396, 'vm-19043', 'connect', 'us::carol::main', 'disconnect', 'd9c3a5f7-2790-4422-83d8-5342baed54ba', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 31, 1799159368420, 'vm-19043', 'connect', 'ag::acme::clerk::1', 'connect', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 32, 1799159368438, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4ae6-7654-8f9d-968f675d8596', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 33, 1799159368450, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4af8-7929-aa36-2faa79a08596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 34, 1799159368472, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b15-7841-8277-bbcd2ace8596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 35, 1799159368477, 'vm-19043', 'task', 'ag::acme::clerk::1', 'task completed', '01a2e641-4b15-7841-8277-bbcd2ace8596', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 36, 1799159368497, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b21-763e-8b0e-453c8d578596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 37, 1799159368514, 'vm-19043', 'task', 'ag::acme::clerk::1', 'task failed', '01a2e641-4b21-763e-8b0e-453c8d578596', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 38, 1799159368518, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b44-7d8d-9bc9-f4bf61d88596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 39, 1799159368529, 'vm-19043', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2e641-4b44-7d8d-9bc9-f4bf61d88596', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 40, 1799159368536, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b56-770e-94ed-6d77b8f78596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 41, 1799159368545, 'vm-19043', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2e641-4b56-770e-94ed-6d77b8f78596', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 42, 1799159368555, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b67-7208-b3ed-10590d5b8596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 43, 1799159368576, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b7b-79f9-b797-ee1215b48596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 44, 1799159368605, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4b9a-7483-a393-ba4fa27a8596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 45, 1799159368653, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4bc5-7ad1-adf5-800886b18596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 58, 1799159374226, 'vm-19043', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e641-618e-76f3-9725-83fa4a8e8596', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 46, 1799159368677, 'vm-19043', 'task', 'ag::acme::boss::1', 'create task', '01a2e641-4be1-7923-bd24-66a7015a8596', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 47, 1799159368718, 'vm-19043', 'connect', 'orc::local::1', 'connect', '6b69fa02-ca3c-4075-807f-9144a04f61b1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 48, 1799159368796, 'vm-19043', 'connect', 'ta::acme::idle::06992692-ddc3-86bc-8b1c-fe04d62580f6', 'connect', 'b3b60de5-1c17-4bc3-8843-ff29c331b3f0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 49, 1799159368829, 'vm-19043', 'connect', 'ta::acme::idle::06992692-ddc3-86bc-8b1c-fe04d62580f6', 'disconnect', 'b3b60de5-1c17-4bc3-8843-ff29c331b3f0', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 50, 1799159371870, 'vm-19043', 'connect', 'ta::acme::render::dc5888ab-80e2-8cde-a2ae-2fbf0aa51cb6', 'connect', 'b5cf255b-6638-43dd-aa98-36be7ccdb744', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 51, 1799159371901, 'vm-19043', 'connect', 'ag::acme::render-sender::1', 'connect', 'ba8f08aa-1641-44e7-b57a-a7e0b7ceebca', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 52, 1799159372006, 'vm-19043', 'connect', 'ag::acme::oracle::1', 'connect', 'de1929ab-e6c1-4e2a-8cd0-5aaf0611222d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 53, 1799159372045, 'vm-19043', 'connect', 'us::erin::main', 'connect', '3b8289cd-64e1-4052-8648-04fa9e7a4d98', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 54, 1799159372069, 'vm-19043', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e641-5910-730e-ac08-d867d92c8596', 2);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 55, 1799159372129, 'vm-19043', 'task', 'us::erin::main', 'reply', '01a2e641-593b-74c1-840f-b50141458596', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 56, 1799159372211, 'vm-19043', 'task', 'us::erin::main', 'reply', '01a2e641-593b-74c1-840f-b50141458596', 'ok', '', 'question 9', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 57, 1799159372246, 'vm-19043', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e641-59d3-72b0-b97c-268bd8ed8596', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 60, 1799159376224, 'vm-19043', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e641-695c-783a-b64b-09976c0b8596', 11);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 61, 1799159376229, 'vm-19043', 'task', 'ag::acme::oracle::1', 'task failed', '01a2e641-695c-783a-b64b-09976c0b8596', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 62, 1799159376254, 'vm-19043', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2e641-6967-72f3-96de-ee99feed8596', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 63, 1799159376366, 'vm-19043', 'task', 'us::erin::main', 'reply', '01a2e641-69ba-7e96-9e80-5392aceb8596', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 64, 1799159376437, 'vm-19043', 'task', 'us::erin::main', 'reply', '01a2e641-6a19-7b09-bf2c-75e2b0be8596', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 65, 1799159376461, 'vm-19043', 'task', 'us::erin::main', 'task cancelled', '01a2e641-6a19-7b09-bf2c-75e2b0be8596', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 66, 1799159376475, 'vm-19043', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2e641-6a4e-756e-8a2f-3ebb13e18596', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 67, 1799159376746, 'vm-19043', 'connect', 'ag::acme::sleeper::1', 'connect', '5dd00a2d-f99e-4467-bf33-b87a9a45360a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 68, 1799159376768, 'vm-19043', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2e641-6b7c-7003-bf68-5fc7bcce8596', 3);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 69, 1799159376829, 'vm-19043', 'connect', 'ag::acme::sleeper::1', 'disconnect', '5dd00a2d-f99e-4467-bf33-b87a9a45360a', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 70, 1799159376873, 'vm-19043', 'task', 'us::erin::main', 'reply', '01a2e641-6b7c-7003-bf68-5fc7bcce8596', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 71, 1799159376906, 'vm-19043', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2e641-6c09-77e7-8a72-61ad1d828596', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 72, 1799159376920, 'vm-19043', 'connect', 'orc::cloud::1', 'connect', 'dbe63f46-88d2-4a31-8535-4fc86076f0bd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 73, 1799159376933, 'vm-19043', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2e641-6c1b-75b2-a80c-dc39f6148596', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 74, 1799159386295, 'vm-19043', 'connect', 'ag::acme::patient::1', 'connect', 'cca52a03-26ae-47ae-947a-5163862ebfae', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 75, 1799159386339, 'vm-19043', 'rule', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 76, 1799159386344, 'vm-19043', 'connect', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 'connect', '41b7046c-4376-4475-969f-50a6c2a4afbd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 78, 1799159392581, 'vm-19043', 'connect', 'ag::acme::patient::1', 'disconnect', 'cca52a03-26ae-47ae-947a-5163862ebfae', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 79, 1799159393016, 'vm-19043', 'grant', 'compat', 'key create', 'valid yhg4k4sei47k24ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 80, 1799159393602, 'vm-19043', 'grant', 'compat', 'key create', 'revoked 6w7vuwnjwro5tbyy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 81, 1799159393936, 'vm-19043', 'grant', 'compat', 'key revoke', '6w7vuwnjwro5tbyy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 83, 1799159409663, 'vm-19043', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 59, 1799159374237, 'vm-19043', 'task', 'us::erin::main', 'reply', '01a2e641-618e-76f3-9725-83fa4a8e8596', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 77, 1799159389447, 'vm-19043', 'connect', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 'disconnect', '41b7046c-4376-4475-969f-50a6c2a4afbd', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 82, 1799159407166, 'vm-19043', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 84, 1799159410656, 'vm-19043', 'operator', 'compat', 'mail peek', 'ag::acme::reader::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('ef3fefbfb31d65cd', 85, 1799159411396, 'vm-19043', 'operator', 'compat', 'mail peek', 'us::alice::main', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 1, 'acme', 1799159363750, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 1, 'acme', 1799159372247, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 1, 'acme', 1799159374251, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2e641-695c-783a-b64b-09976c0b8596', 1, 'acme', 1799159376226, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('d95d3431-f13e-48e3-9496-e545f5adc322f32cbd47-ce10-4b00-b85e-06781636222a');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1799159363123, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1799159363287, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1799159363509, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1799159371996, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1799159363610, 1799159363610, '01a2e641-380d-7a33-a13d-9b7229108596', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1799159363721, 1799159363721, '01a2e641-3889-7863-a45f-c9285a0b8596', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1799159363786, 1799159363786, '01a2e641-38c9-7e18-8476-919d95268596', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1799159363853, 1799159363853, '01a2e641-390d-7b4e-90a4-6f1155cb8596', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1799159372243, 1799159372243, '01a2e641-59d3-72b0-b97c-268bd8ed8596', 0);
INSERT INTO public.copy_marks VALUES (2, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (3, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (1, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (0, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-05 14:29:16.402688');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-05 14:29:16.420522');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-05 14:29:16.425586');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-05 14:29:16.42753');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-05 14:29:16.434242');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-05 14:29:16.438534');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-05 14:29:16.450861');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-05 14:29:16.479515');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-05 14:29:16.486602');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-05 14:29:16.488588');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-05 14:29:16.497878');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-05 14:29:16.499492');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-05 14:29:16.519627');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-05 14:29:16.554937');
INSERT INTO public.gateway_schema_additions VALUES (15, 54, true, '2027-01-05 14:29:16.565403');
INSERT INTO public.gateway_schema_additions VALUES (16, 55, true, '2027-01-05 14:29:16.620024');
INSERT INTO public.gateway_schema_additions VALUES (17, 56, true, '2027-01-05 14:29:16.623891');
INSERT INTO public.gateway_schema_additions VALUES (18, 57, true, '2027-01-05 14:29:16.642374');
INSERT INTO public.gateway_schema_additions VALUES (19, 58, true, '2027-01-05 14:29:16.643517');
INSERT INTO public.gateway_schema_additions VALUES (20, 59, true, '2027-01-05 14:29:16.651356');
INSERT INTO public.gateway_schema_additions VALUES (21, 60, true, '2027-01-05 14:29:16.653916');
INSERT INTO public.gateway_schema_additions VALUES (22, 61, true, '2027-01-05 14:29:16.669417');
INSERT INTO public.gateway_schema_additions VALUES (23, 62, true, '2027-01-05 14:29:16.680172');
INSERT INTO public.gateway_schema_additions VALUES (24, 63, true, '2027-01-05 14:29:16.701354');
INSERT INTO public.gateway_schema_additions VALUES (25, 64, true, '2027-01-05 14:29:16.729329');
INSERT INTO public.gateway_schema_additions VALUES (26, 65, true, '2027-01-05 14:29:16.749608');
INSERT INTO public.gateway_schema_additions VALUES (27, 66, true, '2027-01-05 14:29:16.751444');
INSERT INTO public.gateway_schema_additions VALUES (28, 67, true, '2027-01-05 14:29:16.76144');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-05 14:29:15.988869');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-05 14:29:15.996214');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-05 14:29:16.001995');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-05 14:29:16.00621');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-05 14:29:16.011894');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-05 14:29:16.019443');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-05 14:29:16.026051');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-05 14:29:16.031176');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-05 14:29:16.035539');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-05 14:29:16.040174');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-05 14:29:16.044428');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-05 14:29:16.048134');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-05 14:29:16.062737');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-05 14:29:16.068605');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-05 14:29:16.074469');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-05 14:29:16.082245');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-05 14:29:16.090696');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-05 14:29:16.108646');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-05 14:29:16.1347');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-05 14:29:16.154983');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-05 14:29:16.163827');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-05 14:29:16.177937');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-05 14:29:16.18305');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-05 14:29:16.187864');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-05 14:29:16.210085');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-05 14:29:16.214434');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-05 14:29:16.227423');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-05 14:29:16.234642');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-05 14:29:16.267987');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-05 14:29:16.300021');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-05 14:29:16.310388');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-05 14:29:16.318689');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-05 14:29:16.32965');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-05 14:29:16.336817');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-05 14:29:16.350698');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-05 14:29:16.361557');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-05 14:29:16.364317');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-05 14:29:16.372933');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-05 14:29:16.379876');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-05 14:29:16.386283');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-05 14:29:16.390676');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (55, 54, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (56, 55, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (57, 56, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (58, 57, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (59, 58, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (60, 59, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (61, 60, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (62, 61, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (63, 62, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (64, 63, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (65, 64, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (66, 65, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (67, 66, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.gateway_schema_version VALUES (68, 67, true, '2027-01-05 14:29:16.763652');
INSERT INTO public.grants VALUES ('gr_4ca6ce25-8c55-4180-a6e5-617071454856', 'gr_4ca6ce25-8c55-4180-a6e5-617071454856', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"b9c4999f-7b03-47ac-ad57-b7df0f1c9399","fingerprint":"7a8508240ed54ad0a7ea71fd33af3dc665770057198c07943642be5946d4ac25","subject":"oldclient","user":"carol","issued_at":1799159368},"reason":"errands"}', 1799159368362, 1799245768000, 1799245768000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_18469176-e2c3-4e0f-9394-dd460f2c43ad', 'gr_4ca6ce25-8c55-4180-a6e5-617071454856', 'gr_4ca6ce25-8c55-4180-a6e5-617071454856', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"b9c4999f-7b03-47ac-ad57-b7df0f1c9399","fingerprint":"7a8508240ed54ad0a7ea71fd33af3dc665770057198c07943642be5946d4ac25","subject":"oldclient","user":"carol","issued_at":1799159368}}', 1799159368372, 1799245768000, 1799245768000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_3c2b2fa5-67bf-443a-bc06-4a44c6f87b74', 'gr_3c2b2fa5-67bf-443a-bc06-4a44c6f87b74', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"b9c4999f-7b03-47ac-ad57-b7df0f1c9399","fingerprint":"7a8508240ed54ad0a7ea71fd33af3dc665770057198c07943642be5946d4ac25","subject":"oldclient","user":"carol","issued_at":1799159368},"reason":"errands"}', 1799159368382, 1799245768000, 1799245768000, 0, 1799159368387, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1799159362706, 0);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1799159362844, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 527656495707, 1799159368738, 1023, 0, 0, 0, 0, 1313);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 551722670377, 1799159371958, 1023, 0, 0, 0, 0, 3336);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 569852587292, 1799159389498, 1023, 0, 0, 0, 0, 3275);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 570094486478, 1799159392591, 1023, 0, 0, 0, 0, 9176);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1799159363330, NULL, '\x324136464854455757494a465947364859324746504e42335247', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2e641-38c9-7e18-8476-919d95268596', 'workspace acme', 206, 0, 1799159363826, 1806935363826, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738222c2264617461223a2261393632303134622d613465352d343931632d623261302d316261643965633865656432227d', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2e641-390d-7b4e-90a4-6f1155cb8596', 'workspace acme', 122, 0, 1799159364887, 1806935364887, '\x7b227461736b4964223a22776f726b696e67222c227374617465223a225441534b5f53544154455f554e535045434946494544222c227175657374696f6e223a22227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1799159368297, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1799159368299, 1799245768299, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1799159368303, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1799159368305, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1799159368307, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1799159368318, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1799159368322, 1799764168322, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 9, 9216);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1799159363281, NULL, NULL, NULL, NULL, 1799159363298);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1799159363502, NULL, NULL, NULL, NULL, 1799159363525);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1799159365360, NULL, NULL, NULL, NULL, 1799159365368);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1799159365418, NULL, NULL, NULL, NULL, 1799159365423);
INSERT INTO public.marks VALUES ('ta::acme::broken::34c6fd4a-6772-84f5-8ef3-0bffdf47e9a3', 'ta::acme::broken::34c6fd4a-6772-84f5-8ef3-0bffdf47e9a3', 'acme', 1799159365446, NULL, NULL, NULL, NULL, 1799159365449);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1799159368107, NULL, NULL, NULL, NULL, 1799159368111);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1799159368205, NULL, NULL, NULL, NULL, 1799159368213);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1799159368245, NULL, NULL, NULL, NULL, 1799159368252);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1799159368330, NULL, NULL, NULL, NULL, 1799159368339);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1799159368410, NULL, NULL, NULL, NULL, 1799159368414);
INSERT INTO public.marks VALUES ('ta::acme::idle::06992692-ddc3-86bc-8b1c-fe04d62580f6', 'ta::acme::idle::06992692-ddc3-86bc-8b1c-fe04d62580f6', 'acme', 1799159368768, NULL, NULL, NULL, NULL, 1799159368782);
INSERT INTO public.marks VALUES ('ta::acme::render::dc5888ab-80e2-8cde-a2ae-2fbf0aa51cb6', 'ta::acme::render::dc5888ab-80e2-8cde-a2ae-2fbf0aa51cb6', 'acme', 1799159371848, NULL, NULL, NULL, NULL, 1799159371853);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1799159371882, NULL, NULL, NULL, NULL, 1799159371887);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1799159371992, NULL, NULL, NULL, NULL, 1799159372001);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1799159372023, NULL, NULL, NULL, NULL, 1799159372031);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1799159376701, NULL, NULL, NULL, NULL, 1799159376725);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1799159386274, NULL, NULL, NULL, NULL, 1799159386277);
INSERT INTO public.marks VALUES ('ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 'acme', 1799159386320, NULL, NULL, NULL, NULL, 1799159386324);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1799159362372, 0);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1799159362379, 0);
INSERT INTO public.members VALUES ('alice', 'acme', 1799245768000, 0, 3, 1799159368250, 0);
INSERT INTO public.members VALUES ('carol', 'acme', 1799245768000, 0, 4, 1799159368335, 0);
INSERT INTO public.members VALUES ('erin', 'acme', 1799245772000, 0, 5, 1799159372027, 0);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1799159369482, '\xb8e0019475d59116');
INSERT INTO public.message_ids VALUES (2, 19455, 1024, 1799159371482, '\xf3be9132c9bd0f689dcd232083c9fbff202f5a6e20e0639123630863082cf97e0baf928c89dc96628a5ffd909a9a906a5e7d4545a3aaadf2c4b4a56f04347c70a8ea2d8692763aca');
INSERT INTO public.message_ids VALUES (3, 9215, 1024, 1799159371488, '\x855eadd54d8627a968ea19a0f15619efdbe065c818e57f811a24d50a');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1799159371489, '\x154cf1c2');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1799159375481, '\x66a3c70b52d4a00431acbf9d8498bb84f1e114453f55d7571ea5ccd098ed4525d61076441632cb4f');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1799159375482, '\xf0c722aa');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1799159389503, '\x809767daf0764a4f');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1799159393521, '\xc40a0fb2f952a00d');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1799159395483, '\xd487ae56');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 1, 1, 'status', 'queued', '', '\x', 1799159363610, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 2, 1, 'status', 'running', '', '\x', 1799159363630, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a2259434b564652424a4b42564f46494a5453595455345253374942227d7d', 1799159363652, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799159363688, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799159363688, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799159363688, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799159363688, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1799159363688, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799159363688, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 10, 1, 'status', 'completed', '', '\x', 1799159363688, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 1, 1, 'status', 'queued', '', '\x', 1799159363725, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 2, 1, 'status', 'running', '', '\x', 1799159363725, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a2241544b434a334e48534a56493335524942455a45375746573742227d7d', 1799159363729, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799159363750, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799159363750, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799159363750, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799159363750, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 8, 1, 'text', '', '', '\x526f736573', 1799159363750, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799159363750, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1799159363750, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1799159363750, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 1, 1, 'status', 'queued', '', '\x', 1799159363786, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 2, 1, 'status', 'running', '', '\x', 1799159363786, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a22414b53534b4a485432574a33524252324558575a414d43335141227d7d', 1799159363791, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799159363838, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799159363838, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799159363838, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799159363838, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 8, 1, 'text', '', '', '\x526f736573', 1799159363838, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799159363838, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1799159363838, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1799159363838, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"T7KJNBZOBHUPTH5G\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-4b15-7841-8277-bbcd2ace8596', 1, 1, 'status', 'queued', '', '\x', 1799159368469, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b15-7841-8277-bbcd2ace8596', 2, 1, 'status', 'running', '', '\x', 1799159368473, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b15-7841-8277-bbcd2ace8596', 3, 1, 'status', 'completed', '', '\x', 1799159368475, 0, 0, 192, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b21-763e-8b0e-453c8d578596', 1, 1, 'status', 'queued', '', '\x', 1799159368493, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b21-763e-8b0e-453c8d578596', 2, 1, 'status', 'running', '', '\x', 1799159368497, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b21-763e-8b0e-453c8d578596', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1799159368512, 0, 0, 205, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b44-7d8d-9bc9-f4bf61d88596', 1, 1, 'status', 'queued', '', '\x', 1799159368517, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b44-7d8d-9bc9-f4bf61d88596', 2, 1, 'status', 'running', '', '\x', 1799159368520, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b44-7d8d-9bc9-f4bf61d88596', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1799159368526, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b56-770e-94ed-6d77b8f78596', 1, 1, 'status', 'queued', '', '\x', 1799159368534, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-4b56-770e-94ed-6d77b8f78596', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1799159368538, 0, 0, 138, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-5910-730e-ac08-d867d92c8596', 3, 1, 'opening', '', '', '\x000001a2e6415917000001a2e64159270001000900004772c3bcc39f652c20', 1799159372080, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-5910-730e-ac08-d867d92c8596', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1799159372080, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-5910-730e-ac08-d867d92c8596', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1799159372080, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-5910-730e-ac08-d867d92c8596', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1799159372080, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-5910-730e-ac08-d867d92c8596', 7, 1, 'status', 'completed', '', '\x', 1799159372080, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 3, 1, 'opening', '', '', '\x000001a2e641593c000001a2e641593c000100050000706c616e3b', 1799159372109, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799159372109, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"2TXPX2ZOXBULQERW\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 5, 1, 'input', '', '', '\x617070726f7665', 1799159372124, 1, 1, 385, 0, '{"by":"erin","operation":"UiNVYyJ12XLR"}');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 6, 1, 'status', 'queued', '', '\x', 1799159372123, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 7, 1, 'status', 'running', '', '\x', 1799159372164, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 8, 1, 'text', '', '', '\x726561643b', 1799159372186, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1799159372186, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"757XTMXQARCEQNNX\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 10, 1, 'input', '', '', '\x726566757365', 1799159372209, 2, 1, 773, 0, '{"by":"erin","operation":"V_DKPXm_hniv"}');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 11, 1, 'status', 'queued', '', '\x', 1799159372209, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 12, 1, 'status', 'running', '', '\x', 1799159372236, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 13, 1, 'text', '', '', '\x6b657074', 1799159372238, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-593b-74c1-840f-b50141458596', 14, 1, 'status', 'completed', '', '\x', 1799159372238, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 3, 1, 'opening', '', '', '\x000001a2e64159d4000001a2e64159d4000100090000617474656d70742031', 1799159372247, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 4, 2, 'reset', '', '', '\x', 1799159372247, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1799159372247, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 6, 2, 'status', 'running', '', '\x', 1799159374205, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 7, 2, 'text', '', '', '\x617474656d70742032', 1799159374209, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', 8, 2, 'status', 'completed', '', '\x', 1799159374209, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 3, 1, 'opening', '', '', '\x000001a2e6416190000001a2e6416190000100050000706c616e3b', 1799159374229, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799159374229, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"ZBLJSSCSLJGETBCT\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1799159374235, 1, 1, 389, 0, '{"by":"erin","operation":"PSFqRJpFJiji"}');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 6, 1, 'status', 'queued', '', '\x', 1799159374235, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 7, 1, 'status', 'running', '', '\x', 1799159374248, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 8, 1, 'text', '', '', '\x617474656d70742031', 1799159374251, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 9, 2, 'reset', '', '', '\x', 1799159374251, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1799159374251, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 11, 2, 'text', '', '', '\x706c616e3b', 1799159374229, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 12, 2, 'status', 'running', '', '\x', 1799159376211, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 13, 2, 'text', '', '', '\x617474656d70742032', 1799159376215, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', 14, 2, 'status', 'completed', '', '\x', 1799159376215, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2e641-695c-783a-b64b-09976c0b8596', 3, 1, 'opening', '', '', '\x000001a2e641695e000001a2e641695e0001000700007061727469616c', 1799159376226, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-695c-783a-b64b-09976c0b8596', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1799159376226, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6967-72f3-96de-ee99feed8596', 1, 1, 'status', 'queued', '', '\x', 1799159376236, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6967-72f3-96de-ee99feed8596', 2, 1, 'status', 'running', '', '\x', 1799159376236, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6967-72f3-96de-ee99feed8596', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1799159376250, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6989-7b44-af1b-4edfb4c38596', 3, 1, 'opening', '', '', '\x000001a2e6416996000001a2e6416996000100050000706c616e3b', 1799159376302, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6989-7b44-af1b-4edfb4c38596', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799159376302, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"QXZVZ6RMDCLMQVJE\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 3, 1, 'opening', '', '', '\x000001a2e64169bd000001a2e64169bd000100050000706c616e3b', 1799159376333, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799159376333, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"JZNILBRW7BYP62EX\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 5, 1, 'input', '', '', '\x617070726f7665', 1799159376356, 1, 1, 385, 0, '{"by":"erin","operation":"G81FEpNp313A"}');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 6, 1, 'status', 'queued', '', '\x', 1799159376355, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 7, 1, 'status', 'running', '', '\x', 1799159376382, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 8, 1, 'text', '', '', '\x726561643b', 1799159376394, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1799159376394, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"H6NGJOLFTSMKPU7O\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 3, 1, 'opening', '', '', '\x000001a2e6416a1d000001a2e6416a1d000100050000706c616e3b', 1799159376419, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799159376419, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"BR5CSNKH6HNTG3FQ\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 5, 1, 'input', '', '', '\x617070726f7665', 1799159376435, 1, 1, 385, 0, '{"by":"erin","operation":"nfGJjKJXQNVk"}');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 6, 1, 'status', 'queued', '', '\x', 1799159376435, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 7, 1, 'status', 'running', '', '\x', 1799159376455, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 8, 1, 'text', '', '', '\x726561643b', 1799159376457, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1799159376457, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"7PNWL4XEJZMJOAB2\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', 10, 1, 'status', 'cancelled', '', '\x', 1799159376460, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6a4e-756e-8a2f-3ebb13e18596', 3, 1, 'opening', '', '', '\x000001a2e6416a51000001a2e6416a510001000700007061727469616c', 1799159376470, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6a4e-756e-8a2f-3ebb13e18596', 4, 1, 'status', 'cancelled', '', '\x', 1799159376473, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6b7c-7003-bf68-5fc7bcce8596', 3, 1, 'opening', '', '', '\x000001a2e6416b7c000001a2e6416ba0000100050000706c616e3b', 1799159376817, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e641-6b7c-7003-bf68-5fc7bcce8596', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799159376817, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"YUYAKNCVS2SCOQXB\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, 'ef3fefbfb31d65cd', '[{"gateway":"ef3fefbfb31d65cd","workers":1,"healthy":1,"in_flight":3,"claims":"ASQwMmZmMTRjYS1lYTBjLTQ5MGUtOTdjZS1hODQxZDBhNmZkZmQDgDCAIIAQ"}]', 1799159371982);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1799159389439);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1799159368067);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1799159368817);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1799159363281, 1799159363313, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1799159363502, 1799159363527, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1799159365360, 1799159365377, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::broken::34c6fd4a-6772-84f5-8ef3-0bffdf47e9a3', 'ta::acme::broken::34c6fd4a-6772-84f5-8ef3-0bffdf47e9a3', 1023, 1799159365446, 1799159365452, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1799159365418, 1799159366141, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1799159368107, 1799159368171, 0, 0);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1799159368245, 1799159368274, 0, 0);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1799159368330, 1799159368342, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1799159368410, 1799159368418, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::idle::06992692-ddc3-86bc-8b1c-fe04d62580f6', 'ta::acme::idle::06992692-ddc3-86bc-8b1c-fe04d62580f6', 19455, 1799159368768, 1799159368789, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1799159368205, 1799159369146, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::render::dc5888ab-80e2-8cde-a2ae-2fbf0aa51cb6', 'ta::acme::render::dc5888ab-80e2-8cde-a2ae-2fbf0aa51cb6', 19455, 1799159371848, 1799159371862, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1799159371882, 1799159371893, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1799159371992, 1799159372004, 0, 0);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1799159372023, 1799159372037, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1799159376701, 1799159376740, 0, 0);
INSERT INTO public.positions VALUES ('ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 21503, 1799159386320, 1799159389428, 0, 0);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1799159386274, 1799159390190, 0, 0);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1799159368166, 0, '');
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1799159441395, '', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 1799159386396, 0, 'busy');
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1799162986413, '', 'ta::acme::nightly::a262658f-e4fe-8655-b6fb-55882254b3f3', 1799159386418, 0, 'busy');
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1799159444532, '', 'ag::acme::patient::1', 1799159390190, 0, 'busy');
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1799162989557, '', 'ag::acme::patient::1', 1799159390190, 0, 'busy');
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1799159362979, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1799159362456);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1799159362585);
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1799159371482, '\x80209ca68ae4dc680080102400', '\xe4070461636d65b007');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1799159371482, '\x804094a98ae4dc680080102600', '\xf4060461636d658007');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1799159371488, '\x8060c6a88ae4dc680080101000', '\x84070461636d658007');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1799159371488, '\x8020f4a68ae4dc6800801022008010080080104c00', '\x84070461636d65800780078007');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1799159371489, '\x8040c4b08ae4dc6800', '\x9c070461636d65');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1799159375481, '\x802080e28ae4dc68008010180080102200801004008010060080100400801002008010100080100a0080100800', '\xcc070461636d65c807c807c807c807c807c807c807c807c807');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1799159395483, '\x80d0029ea58de4dc6800', '\xec070461636d65');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1799159356909);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1799159356952);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1799159356957);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1799159356959);
INSERT INTO public.settings VALUES ('retention:tasks.completed_retention', '-1', 1799159356960);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1799159356962);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1799159356963);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1799159356972);
INSERT INTO public.stored VALUES (0, 190387, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190387, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (2, 190387, 'acme', 5371, 2, 21);
INSERT INTO public.stored VALUES (3, 190387, 'acme', 1148, 2, 11);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1799159377144);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1799159377147);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1799159397146);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1799159397185);
INSERT INTO public.task_counts VALUES ('acme', 'y1799159376617710 19239 34', 23, 4513, 43949);
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 8, 1, 'text', '', '', '\x526f736573', 1799159363914, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799159363914, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1799159363914, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a5d-77d1-aa7a-cf3d57f48596', 1, 1, 'status', 'queued', '', '\x', 1799159376478, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a5d-77d1-aa7a-cf3d57f48596', 2, 1, 'status', 'running', '', '\x', 1799159376478, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aa6-7d43-a424-e1cdb0698596', 2, 1, 'status', 'running', '', '\x', 1799159376583, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aa6-7d43-a424-e1cdb0698596', 3, 1, 'text', '', '', '\x7061727469616c', 1799159376597, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aa6-7d43-a424-e1cdb0698596', 4, 1, 'status', 'waiting_dependency', '', '\x', 1799159376614, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aff-7139-8dfa-1f21e7f28596', 1, 1, 'status', 'queued', '', '\x', 1799159376639, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4ae6-7654-8f9d-968f675d8596', 1, 1, 'status', 'queued', '', '\x', 1799159368423, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4af8-7929-aa36-2faa79a08596', 1, 1, 'status', 'queued', '', '\x', 1799159368440, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4af8-7929-aa36-2faa79a08596', 2, 1, 'status', 'running', '', '\x', 1799159368454, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b67-7208-b3ed-10590d5b8596', 1, 1, 'status', 'queued', '', '\x', 1799159368551, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b67-7208-b3ed-10590d5b8596', 2, 1, 'status', 'running', '', '\x', 1799159368555, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b67-7208-b3ed-10590d5b8596', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1799159368559, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b7b-79f9-b797-ee1215b48596', 1, 1, 'status', 'queued', '', '\x', 1799159368571, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b7b-79f9-b797-ee1215b48596', 2, 1, 'status', 'running', '', '\x', 1799159368578, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b7b-79f9-b797-ee1215b48596', 3, 1, 'status', 'waiting_authority', '', '\x', 1799159368596, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b9a-7483-a393-ba4fa27a8596', 1, 1, 'status', 'queued', '', '\x', 1799159368602, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b9a-7483-a393-ba4fa27a8596', 2, 1, 'status', 'running', '', '\x', 1799159368614, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4b9a-7483-a393-ba4fa27a8596', 3, 1, 'status', 'waiting_dependency', '', '\x', 1799159368628, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4bc5-7ad1-adf5-800886b18596', 1, 1, 'status', 'queued', '', '\x', 1799159368645, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4bc5-7ad1-adf5-800886b18596', 2, 1, 'status', 'running', '', '\x', 1799159368654, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4bc5-7ad1-adf5-800886b18596', 3, 1, 'status', 'hibernated', '', '\x', 1799159368667, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2e641-4be1-7923-bd24-66a7015a8596', 1, 1, 'status', 'queued', '', '\x', 1799159368673, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-4c2f-70ff-a17c-82f21d9f12d6', 1, 1, 'status', 'queued', '', '\x', 1799159368751, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aa6-7d43-a424-e1cdb0698596', 1, 1, 'status', 'queued', '', '\x', 1799159376550, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aff-7139-8dfa-1f21e7f28596', 2, 1, 'status', 'running', '', '\x', 1799159376669, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aff-7139-8dfa-1f21e7f28596', 3, 1, 'text', '', '', '\x7061727469616c', 1799159376676, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6aff-7139-8dfa-1f21e7f28596', 4, 1, 'status', 'hibernated', '', '\x', 1799159376680, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2e641-6bee-76d1-a9e8-6751f76b8596', 1, 1, 'status', 'queued', '', '\x', 1799159376878, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6bfd-74b3-bea9-7c3ea9508596', 2, 1, 'status', 'paused', '', '\x6c61746572', 1799159376903, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6c09-77e7-8a72-61ad1d828596', 1, 1, 'status', 'queued', '', '\x', 1799159376905, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a5d-77d1-aa7a-cf3d57f48596', 3, 1, 'text', '', '', '\x7061727469616c', 1799159376489, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a75-7997-a388-462aca028596', 1, 1, 'status', 'queued', '', '\x', 1799159376502, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a75-7997-a388-462aca028596', 2, 1, 'status', 'running', '', '\x', 1799159376502, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a75-7997-a388-462aca028596', 3, 1, 'text', '', '', '\x7061727469616c', 1799159376510, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a86-727e-b122-9d063ca38596', 1, 1, 'status', 'queued', '', '\x', 1799159376520, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a86-727e-b122-9d063ca38596', 2, 1, 'status', 'running', '', '\x', 1799159376520, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a86-727e-b122-9d063ca38596', 3, 1, 'text', '', '', '\x7061727469616c', 1799159376527, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6a86-727e-b122-9d063ca38596', 4, 1, 'status', 'waiting_authority', '', '\x', 1799159376531, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"FG26H4MNKDONDPKI\"}"}');
INSERT INTO public.task_events VALUES ('01a2e641-6c1b-75b2-a80c-dc39f6148596', 1, 1, 'status', 'queued', '', '\x', 1799159376923, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6c3a-7c3c-ae5c-132aa6b271c7', 1, 1, 'status', 'queued', '', '\x', 1799159376954, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6b7c-7003-bf68-5fc7bcce8596', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1799159376862, 1, 1, 390, 0, '{"by":"erin","operation":"z3QCpl1FR6Qq"}');
INSERT INTO public.task_events VALUES ('01a2e641-6b7c-7003-bf68-5fc7bcce8596', 6, 1, 'status', 'queued', '', '\x', 1799159376862, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-6bfd-74b3-bea9-7c3ea9508596', 1, 1, 'status', 'queued', '', '\x', 1799159376893, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 1, 1, 'status', 'queued', '', '\x', 1799159363857, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 2, 1, 'status', 'running', '', '\x', 1799159363857, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a2243544c494a32374a344355514b4a3546365045455658514f4b52227d7d', 1799159363863, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799159363914, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799159363914, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799159363914, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799159363914, 1, 5, 894, 0, '');
INSERT INTO public.task_waits VALUES ('01a2e641-4b9a-7483-a393-ba4fa27a8596', '01a2e641-4af8-7929-aa36-2faa79a08596');
INSERT INTO public.task_waits VALUES ('01a2e641-6aa6-7d43-a424-e1cdb0698596', '01a2e641-6a75-7997-a388-462aca028596');
INSERT INTO public.tasks VALUES ('01a2e641-380d-7a33-a13d-9b7229108596', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e641-380d-7a33-a13d-9b7229108596', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"1532c73b81b71335e427cc6bb592181c5dd7b9c91726975654bfc48c49f25361","id":"5U33EFGFHBW2U4LWSICP4AALKU","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:23Z"},"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799159363610, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1799159363688, 1799159363630, 1799159363688, 0, 0, 0, 3, 3, 'faOwcd4HiREw', 0, '', 'W4xWhhbnJJFc 5Jw-dbP1ySrB', 'us::erin::', 1, '01a2e641-380d-7a33-a13d-9b7229108596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-3889-7863-a45f-c9285a0b8596', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e641-3889-7863-a45f-c9285a0b8596', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"ab19eb93906fe23cafe9895bec4f43b8ea502e8eb31c508080e59c9a9020230e","id":"FJQWXLCEQVGIBWF426AWNL566D","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:23Z"},"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799159363721, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1799159363750, 1799159363725, 1799159363750, 0, 0, 0, 2, 2, 'LBjwg1EF-cax', 0, '', '1I2QzPjJVhPi zAPXILKlEVhW', 'us::erin::', 1, '01a2e641-3889-7863-a45f-c9285a0b8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-38c9-7e18-8476-919d95268596', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e641-38c9-7e18-8476-919d95268596', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"23de0956de84a811e428101af5ca49121fcb281c2732189a2408a9b43d3b0cab","id":"THU6FM26S5CZFG6OVV5DAQ7PSJ","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:23Z"},"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799159363786, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"T7KJNBZOBHUPTH5G"}', 'queued', '', 1799159363838, 1799159363786, 0, 0, 0, 0, 2, 2, 'iKTonnDXrDL6', 0, '', 'M9pAE8GLdkTJ lp6BzKM9xI3_', 'us::erin::', 1, '01a2e641-38c9-7e18-8476-919d95268596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-390d-7b4e-90a4-6f1155cb8596', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e641-390d-7b4e-90a4-6f1155cb8596', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"f673766d5b462b0fb24723d34402acc02e6b0dc72e78f43b8ed85059287afc35","id":"QQYVRJ2S42NFBHYM7MMBZZPTXA","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:23Z"},"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799159363853, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'a133389e-239a-410a-844c-ee4b278a2e00', 'ef3fefbfb31d65cd', '', '', '', '', '', '', '', 1799159363857, 1799159363857, 0, 0, 0, 0, 1, 1, '22mCu3vVfNyx', 0, 'cc209007-b9b9-477f-aaaf-02afdfeb8c88', '9aDNE6VkF5jc', 'us::erin::', 1, '01a2e641-390d-7b4e-90a4-6f1155cb8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4ae6-7654-8f9d-968f675d8596', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2e641-4ae6-7654-8f9d-968f675d8596', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1799159368423, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799159368423, 0, 0, 0, 0, 0, 1, 1, 'ZLEMh_oEcj7E', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4af8-7929-aa36-2faa79a08596', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4af8-7929-aa36-2faa79a08596', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1799159368440, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ef3fefbfb31d65cd', '', '', '', '', '', '', '', 1799159368454, 1799159368454, 0, 0, 0, 0, 2, 2, 'ee01tEahNJkr', 0, '0f71ca64-aa9d-45e1-8eab-d1b1c976fe61', 'gsUoUF6y7774', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-618e-76f3-9725-83fa4a8e8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-618e-76f3-9725-83fa4a8e8596', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1799159374222, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799159376215, 1799159376211, 1799159376215, 0, 0, 0, 10, 10, 'UvQTnwTple3N', 0, '', '1Zfadm20NNO1 emssO6o6H8gR PSFqRJpFJiji teU9WshK_UXT 3z2zj1rzohBA hXQ7WRvIDY-J Albtn8LiPaEw', 'us::erin::', 3, '01a2e641-618e-76f3-9725-83fa4a8e8596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b7b-79f9-b797-ee1215b48596', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b7b-79f9-b797-ee1215b48596', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1799159368571, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ef3fefbfb31d65cd', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1799159368596, 1799159368578, 0, 0, 0, 0, 3, 3, 'uCpKwLb3GbDU', 0, '0f71ca64-aa9d-45e1-8eab-d1b1c976fe61', 'uqzTc4kXtVuM', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b9a-7483-a393-ba4fa27a8596', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b9a-7483-a393-ba4fa27a8596', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1799159368602, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ef3fefbfb31d65cd', '', '', '', '', '{"reason":3,"depends_on":["01a2e641-4af8-7929-aa36-2faa79a08596"]}', 'running', '', 1799159368628, 1799159368614, 0, 0, 0, 1799159428628, 3, 3, '0lznu8RgLGla', 0, '0f71ca64-aa9d-45e1-8eab-d1b1c976fe61', 'mPJJoypTR4M7', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4bc5-7ad1-adf5-800886b18596', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4bc5-7ad1-adf5-800886b18596', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1799159368645, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ef3fefbfb31d65cd', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1799159368667, 1799159368654, 0, 0, 0, 0, 3, 3, 'Zyo1xqQBJyfF', 0, '0f71ca64-aa9d-45e1-8eab-d1b1c976fe61', 'ZIT1EqN_bVnV', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4be1-7923-bd24-66a7015a8596', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4be1-7923-bd24-66a7015a8596', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1799159368673, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ef3fefbfb31d65cd', '', '', '', '', '', '', '', 1799159368673, 0, 0, 0, 0, 0, 1, 1, '8CHYlbUYGT5s', 0, '0f71ca64-aa9d-45e1-8eab-d1b1c976fe61', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4c2f-70ff-a17c-82f21d9f12d6', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2e641-4c2f-70ff-a17c-82f21d9f12d6', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1799159368751, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', '6b69fa02-ca3c-4075-807f-9144a04f61b1', 'ef3fefbfb31d65cd', 'ag::acme::lazy::1', 'f68865dd214134782b117768ede183e8045d7e8853113ce297329c62f18feb05', 'process', '', '', '', '', 1799159368763, 0, 0, 0, 0, 1799162968754, 3, 3, '5NcroskLfcnK', 0, '', 'X41l2jQ42D7B', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b15-7841-8277-bbcd2ace8596', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b15-7841-8277-bbcd2ace8596', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1799159368469, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1799159368475, 1799159368473, 1799159368475, 0, 0, 0, 3, 3, '2dnafM9X10TC', 0, '', 'kT4Xx9nx2qqy xyT0jnZViamf', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b21-763e-8b0e-453c8d578596', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b21-763e-8b0e-453c8d578596', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1799159368481, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1799159368512, 1799159368497, 1799159368512, 0, 0, 0, 3, 3, '_Eirsr62ylLC', 0, '', '4yff1I5CUJ1x p55cx0Ygh2Fc', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b44-7d8d-9bc9-f4bf61d88596', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b44-7d8d-9bc9-f4bf61d88596', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1799159368516, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1799159368526, 1799159368520, 1799159368526, 0, 0, 0, 3, 3, 'ymKvBtDDqCD-', 0, '', 'MFk-8-UahXo- mhylldlj14Cw', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6a19-7b09-bf2c-75e2b0be8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6a19-7b09-bf2c-75e2b0be8596', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1799159376409, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1799159376460, 1799159376413, 1799159376460, 0, 0, 0, 7, 7, 'zp7WEuc2A3B4', 0, '', 'XlZLYxEQ73px ijyRwXdWfPFi nfGJjKJXQNVk b1FUAsCF-U0E 1WQyqtZY8_a- RJBkli4E3rn8', 'us::erin::', 2, '01a2e641-6a19-7b09-bf2c-75e2b0be8596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6aa6-7d43-a424-e1cdb0698596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6aa6-7d43-a424-e1cdb0698596', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1799159376550, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2e641-6a75-7997-a388-462aca028596"]}', 'queued', '', 1799159376614, 1799159376583, 0, 0, 0, 1799159436614, 4, 4, '9AmXPilM3lYL', 0, '', 'PBK60hk-NPSC', 'us::erin::', 1, '01a2e641-6aa6-7d43-a424-e1cdb0698596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6bee-76d1-a9e8-6751f76b8596', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2e641-6bee-76d1-a9e8-6751f76b8596', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1799159376878, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799159376878, 0, 0, 0, 0, 0, 1, 1, 'W6zuLlDLZG4e', 0, '', '', 'us::erin::', 0, '01a2e641-6bee-76d1-a9e8-6751f76b8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b56-770e-94ed-6d77b8f78596', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b56-770e-94ed-6d77b8f78596', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1799159368534, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1799159368538, 0, 1799159368538, 0, 0, 0, 2, 2, 'utrrvib6Spfi', 0, '', 'XuXQNCMYnuWC', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-5910-730e-ac08-d867d92c8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-5910-730e-ac08-d867d92c8596', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"41e03647dc3773009b7ae70e4eb014818d2d9ce21b149cf3d3144ab3719261fb","id":"05c1b1d7-e86d-45fc-817a-fa2c6e7bca01","subject":"oldclient","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:32Z"},"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1799159372055, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799159372080, 1799159372071, 1799159372080, 0, 0, 0, 3, 3, 'CO5L4zMWRD-2', 0, '', 'eaZ43Kngf5NC C7dQqZUdZ-hv', 'us::erin::', 1, '01a2e641-5910-730e-ac08-d867d92c8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-593b-74c1-840f-b50141458596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-593b-74c1-840f-b50141458596', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"41e03647dc3773009b7ae70e4eb014818d2d9ce21b149cf3d3144ab3719261fb","id":"05c1b1d7-e86d-45fc-817a-fa2c6e7bca01","subject":"oldclient","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:32Z"},"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1799159372091, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799159372238, 1799159372092, 1799159372238, 0, 0, 0, 10, 10, '9Y_WkII93_o0', 0, '', 'KwL5y_ulLXra TIoyfoaSsRSZ UiNVYyJ12XLR 0KplP5eDnNYm WQr9pAL3ZnQY V_DKPXm_hniv njSNjAeAEpD5 MdISJN9z3nyh', 'us::erin::', 3, '01a2e641-593b-74c1-840f-b50141458596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-59d3-72b0-b97c-268bd8ed8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-59d3-72b0-b97c-268bd8ed8596', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"credential":{"type":"token","key_id":"key","fingerprint":"41e03647dc3773009b7ae70e4eb014818d2d9ce21b149cf3d3144ab3719261fb","id":"05c1b1d7-e86d-45fc-817a-fa2c6e7bca01","subject":"oldclient","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2027-01-05T14:29:32Z"},"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1799159372243, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799159374209, 1799159374205, 1799159374209, 0, 0, 0, 6, 6, 'NntLNvzjouvl', 0, '', '0u_C1-10ojTG MghMMPqUXluM OZdWw2f4Hb2S _Z0RbMyCmrjw', 'us::erin::', 2, '01a2e641-59d3-72b0-b97c-268bd8ed8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-695c-783a-b64b-09976c0b8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-695c-783a-b64b-09976c0b8596', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1799159376220, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1799159376226, 1799159376222, 1799159376226, 0, 0, 0, 2, 2, 'ZKDRs_lvRhhj', 0, '', 'FfD2VVDE609M HGn9ovMjeDoH', 'us::erin::', 1, '01a2e641-695c-783a-b64b-09976c0b8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6989-7b44-af1b-4edfb4c38596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6989-7b44-af1b-4edfb4c38596', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1799159376265, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"QXZVZ6RMDCLMQVJE"}', 'queued', '', 1799159376302, 1799159376278, 0, 0, 0, 0, 2, 2, '_wCjFxFYzh1h', 0, '', 'bbHoCxAhdUHS viNE0fFnPPl3', 'us::erin::', 1, '01a2e641-6989-7b44-af1b-4edfb4c38596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-69ba-7e96-9e80-5392aceb8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-69ba-7e96-9e80-5392aceb8596', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1799159376315, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"H6NGJOLFTSMKPU7O"}', 'queued', '', 1799159376394, 1799159376317, 0, 0, 0, 0, 6, 6, '2wbn4X73Mcnz', 0, '', 'eUmvgP67j1EJ CtxEZKDWY0kN G81FEpNp313A nQDVwBTnWjj- vjpTK0WEaLZN', 'us::erin::', 2, '01a2e641-69ba-7e96-9e80-5392aceb8596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6a4e-756e-8a2f-3ebb13e18596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6a4e-756e-8a2f-3ebb13e18596', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1799159376462, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799159376473, 1799159376465, 1799159376473, 0, 0, 0, 2, 2, '9E7yuf75d-IZ', 0, '', 'zMJMO3IejGDQ hA-NigaUiQEl', 'us::erin::', 1, '01a2e641-6a4e-756e-8a2f-3ebb13e18596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6a75-7997-a388-462aca028596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6a75-7997-a388-462aca028596', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1799159376501, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'de1929ab-e6c1-4e2a-8cd0-5aaf0611222d', 'ef3fefbfb31d65cd', '', '', '', '', '', '', '', 1799159376502, 1799159376502, 0, 0, 0, 0, 1, 1, 'po8LQ0JXMvLr', 0, '697c612e-f0e8-43c2-9f8d-82b8a948ce67', 'FrolPir69ryS', 'us::erin::', 1, '01a2e641-6a75-7997-a388-462aca028596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6967-72f3-96de-ee99feed8596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6967-72f3-96de-ee99feed8596', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1799159376235, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1799159376250, 1799159376236, 1799159376250, 0, 0, 0, 2, 2, 'Bupd2aGmlKge', 0, '', 'sVPeC3r9YMO2 JtbA2yo2lNsA', 'us::erin::', 1, '01a2e641-6967-72f3-96de-ee99feed8596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6a5d-77d1-aa7a-cf3d57f48596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6a5d-77d1-aa7a-cf3d57f48596', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1799159376477, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'de1929ab-e6c1-4e2a-8cd0-5aaf0611222d', 'ef3fefbfb31d65cd', '', '', '', '', '', '', '', 1799159376478, 1799159376478, 0, 0, 0, 0, 1, 1, 'SAJrmvV7OGJV', 0, '697c612e-f0e8-43c2-9f8d-82b8a948ce67', 'S3_u8plfWupE', 'us::erin::', 1, '01a2e641-6a5d-77d1-aa7a-cf3d57f48596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6aff-7139-8dfa-1f21e7f28596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6aff-7139-8dfa-1f21e7f28596', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1799159376639, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1799159376680, 1799159376669, 0, 0, 0, 0, 4, 4, 'L-DUTRpa8ViL', 0, '', '_3BE_ZPGCWm3', 'us::erin::', 1, '01a2e641-6aff-7139-8dfa-1f21e7f28596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6b7c-7003-bf68-5fc7bcce8596', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2e641-6b7c-7003-bf68-5fc7bcce8596', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1799159376764, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799159376862, 1799159376800, 0, 0, 0, 0, 5, 5, 'TNIkl5RSV2Rh', 0, '', 'WZywuR3HbbXQ U7wzHLBf3arC z3QCpl1FR6Qq', 'us::erin::', 1, '01a2e641-6b7c-7003-bf68-5fc7bcce8596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6a86-727e-b122-9d063ca38596', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e641-6a86-727e-b122-9d063ca38596', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1799159376518, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"FG26H4MNKDONDPKI"}', 'queued', '', 1799159376531, 1799159376520, 0, 0, 0, 0, 2, 2, '5oaFIQR2bndg', 0, '', '7fYStPzLI9e7', 'us::erin::', 1, '01a2e641-6a86-727e-b122-9d063ca38596', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6bfd-74b3-bea9-7c3ea9508596', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2e641-6bfd-74b3-bea9-7c3ea9508596', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1799159376893, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1799159376903, 0, 0, 0, 1799159376903, 0, 2, 2, 'VCvHeuuDDEZA', 0, '', 'D29dx34s88fl', 'us::erin::', 0, '01a2e641-6bfd-74b3-bea9-7c3ea9508596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6c1b-75b2-a80c-dc39f6148596', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2e641-6c1b-75b2-a80c-dc39f6148596', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1799159376923, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799159376923, 0, 0, 0, 0, 0, 1, 1, 'utgXS1jpK9t3', 0, '', '', 'us::erin::', 0, '01a2e641-6c1b-75b2-a80c-dc39f6148596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6c3a-7c3c-ae5c-132aa6b271c7', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2e641-6c3a-7c3c-ae5c-132aa6b271c7', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2e641-6c1b-75b2-a80c-dc39f6148596/1"}', '\x', 1799159376954, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', 'dbe63f46-88d2-4a31-8535-4fc86076f0bd', 'ef3fefbfb31d65cd', 'ag::acme::dormant::1', '60fcf7fc1dc11b32021b425bc77e24f723b3719e240a600581f81256876242be', 'vm', '', '', '', '', 1799159376967, 0, 0, 0, 0, 1799162976962, 3, 3, 'LyJzy6maKE3H', 0, '', 'S8RPWQEOUdto', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-6c09-77e7-8a72-61ad1d828596', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2e641-6c09-77e7-8a72-61ad1d828596', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1799159376905, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799159376905, 0, 0, 0, 0, 0, 1, 1, '_1H4Qz3FEjVW', 0, '', '', 'us::erin::', 0, '01a2e641-6c09-77e7-8a72-61ad1d828596', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e641-4b67-7208-b3ed-10590d5b8596', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e641-4b67-7208-b3ed-10590d5b8596', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1799159368551, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0bd0673a-6aad-41d5-a19c-6673b7a9756b', 'ef3fefbfb31d65cd', '', '', '', 'needs approval', '', 'running', '', 1799159368559, 1799159368555, 0, 0, 1799159368559, 0, 3, 3, 'JnBRbEGaT16I', 0, '0f71ca64-aa9d-45e1-8eab-d1b1c976fe61', 'Vh48FWzFafOJ VlR11lqECe63', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1799159368308346 19241 29', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1799159368367608 19241 29', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1799159371999677 19243 31', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1799159376228505 19244 33', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1799159362290, 'compat', NULL, 0, 1);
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
