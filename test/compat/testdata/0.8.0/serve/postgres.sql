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
    tokens_per_caller_day bigint DEFAULT 0 NOT NULL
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
    created_at bigint NOT NULL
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
    gap_at bigint NOT NULL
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
CREATE TABLE public.message_ids (
    part bigint NOT NULL,
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    written_at bigint NOT NULL,
    hashes bytea
);
ALTER TABLE ONLY public.message_ids ALTER COLUMN hashes SET STORAGE EXTERNAL;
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
    data bytea NOT NULL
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
INSERT INTO public.api_keys VALUES ('x7ydiv6dw7rbkzkf', 'valid', '1cb66732bfe211e5bf0ad25e86ba2377', '7e8e571e879f68cb5366f94180cda0f1ef62e0d657b773f03c89c341862c3dfb', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798946218520, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('dsmrujqikbd3gci4', 'revoked', '7a4a69fb6594199948b496f107ef2d13', '9a2ef12a912fabc4b00560fc55092213446723ab83e7b2a97dc203adc74877d2', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798946218596, 0, 1798946218668, 0, 3);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 1, 1798946190010, 'vm-23964', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 2, 1798946190200, 'vm-23964', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 3, 1798946190225, 'vm-23964', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 4, 1798946190539, 'vm-23964', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 5, 1798946190652, 'vm-23964', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 6, 1798946190871, 'vm-23964', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 7, 1798946190995, 'vm-23964', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 8, 1798946191120, 'vm-23964', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 9, 1798946191280, 'vm-23964', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 10, 1798946191629, 'vm-23964', 'connect', 'ag::acme::files::1', 'connect', 'a4773391-40f4-4970-9741-c14354719f79', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 11, 1798946191714, 'vm-23964', 'connect', 'ag::acme::files::1', 'disconnect', 'a4773391-40f4-4970-9741-c14354719f79', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 12, 1798946191926, 'vm-23964', 'connect', 'ag::acme::poet::1', 'connect', 'b21c4632-45f6-4662-a13f-f40063d2fd72', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 13, 1798946192030, 'vm-23964', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 4);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 14, 1798946192333, 'vm-23964', 'task', 'ag::acme::poet::1', 'task failed', '01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 15, 1798946192422, 'vm-23964', 'connect', 'ag::acme::boss::1', 'connect', '18cf45c7-11dc-46db-a654-29912bdf01f6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 16, 1798946192475, 'vm-23964', 'connect', 'ag::acme::picky::1', 'connect', '57a769f6-2f67-4699-b62a-9a8176e3e184', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 17, 1798946192547, 'vm-23964', 'connect', 'ta::acme::broken::91e1171e-3220-8bf4-9f64-4312fe723ef2', 'connect', '698bafb8-af09-4a95-9457-5f78bc4c32d6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 18, 1798946195572, 'vm-23964', 'connect', 'ag::acme::picky::1', 'disconnect', '57a769f6-2f67-4699-b62a-9a8176e3e184', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 19, 1798946195594, 'vm-23964', 'connect', 'ta::acme::broken::91e1171e-3220-8bf4-9f64-4312fe723ef2', 'disconnect', '698bafb8-af09-4a95-9457-5f78bc4c32d6', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 20, 1798946195666, 'vm-23964', 'connect', 'ag::acme::reader::1', 'connect', '4bd6971d-6160-4c97-a0b1-91912f7c920e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 21, 1798946195710, 'vm-23964', 'connect', 'ag::acme::reader::1', 'disconnect', '4bd6971d-6160-4c97-a0b1-91912f7c920e', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 22, 1798946195761, 'vm-23964', 'connect', 'ag::acme::online::1', 'connect', '97ab97a2-8107-45c5-9195-2b8eac1ae24e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 23, 1798946195799, 'vm-23964', 'connect', 'us::alice::main', 'connect', '49ad7c30-4bdc-41c5-ae6a-5a08e4165b28', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 24, 1798946195813, 'vm-23964', 'connect', 'us::alice::main', 'disconnect', '49ad7c30-4bdc-41c5-ae6a-5a08e4165b28', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 25, 1798946195916, 'vm-23964', 'connect', 'us::carol::main', 'connect', '68eae7c7-329b-4a97-b08d-203aedfd351f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 26, 1798946195927, 'vm-23964', 'grant', 'us::carol::main', 'grant exchange', 'gr_8f949eb6-8ed3-459f-92bc-7a5158f90377', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-04T03:16:35Z', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 27, 1798946195942, 'vm-23964', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_354bf768-2f53-4624-bc33-04a6f0f95518', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2027-01-04T03:16:35Z', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 28, 1798946195963, 'vm-23964', 'grant', 'us::carol::main', 'grant exchange', 'gr_19db90ed-4065-4997-ba4c-24bccd54cab9', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-04T03:16:35Z', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 29, 1798946195974, 'vm-23964', 'grant', 'us::carol::main', 'grant revoke', 'gr_19db90ed-4065-4997-ba4c-24bccd54cab9', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 30, 1798946195982, 'vm-23964', 'connect', 'us::carol::main', 'disconnect', '68eae7c7-329b-4a97-b08d-203aedfd351f', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 31, 1798946195996, 'vm-23964', 'connect', 'ag::acme::clerk::1', 'connect', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 32, 1798946196018, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a1e-79c5-bc5a-ffeef1e86c6c', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 33, 1798946196024, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a35-7132-b49e-e5ff07316c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 34, 1798946196049, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a50-7793-8839-861763a36c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 35, 1798946196065, 'vm-23964', 'task', 'ag::acme::clerk::1', 'task completed', '01a2d98c-8a50-7793-8839-861763a36c6c', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 36, 1798946196071, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a64-7c03-b527-31593fe66c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 37, 1798946196085, 'vm-23964', 'task', 'ag::acme::clerk::1', 'task failed', '01a2d98c-8a64-7c03-b527-31593fe66c6c', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 38, 1798946196090, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a77-7d10-adae-dbf864996c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 39, 1798946196101, 'vm-23964', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2d98c-8a77-7d10-adae-dbf864996c6c', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 40, 1798946196105, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a87-79a7-a8a5-a156288a6c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 41, 1798946196112, 'vm-23964', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2d98c-8a87-79a7-a8a5-a156288a6c6c', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 42, 1798946196117, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8a93-7b6e-ab1e-fc65fafc6c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 43, 1798946196135, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8aa0-7098-a3bb-4539dbc96c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 44, 1798946196148, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 45, 1798946196175, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8aca-7dc7-9b78-c0db006a6c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 54, 1798946199470, 'vm-23964', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d98c-97a9-7262-892a-ec90df316c6c', 3);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 46, 1798946196188, 'vm-23964', 'task', 'ag::acme::boss::1', 'create task', '01a2d98c-8ad9-7236-aa90-015ef28a6c6c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 47, 1798946196203, 'vm-23964', 'connect', 'orc::local::1', 'connect', 'bbe768f2-c982-4844-8a4e-3309125be5e6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 48, 1798946196271, 'vm-23964', 'connect', 'ta::acme::idle::edaa7b5a-20a4-8220-9adb-f37facd6700c', 'connect', '8e0564a3-3c87-4051-ba3c-0ce294a8dcc0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 49, 1798946196304, 'vm-23964', 'connect', 'ta::acme::idle::edaa7b5a-20a4-8220-9adb-f37facd6700c', 'disconnect', '8e0564a3-3c87-4051-ba3c-0ce294a8dcc0', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 75, 1798946215414, 'vm-23964', 'connect', 'ag::acme::patient::1', 'disconnect', '0cab0e30-7a07-4e6a-a8e2-1acf731b387d', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 77, 1798946218533, 'vm-23964', 'grant', 'compat', 'key create', 'valid x7ydiv6dw7rbkzkf', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 78, 1798946218604, 'vm-23964', 'grant', 'compat', 'key create', 'revoked dsmrujqikbd3gci4', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 79, 1798946218672, 'vm-23964', 'grant', 'compat', 'key revoke', 'dsmrujqikbd3gci4', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 50, 1798946199333, 'vm-23964', 'connect', 'ta::acme::render::b8196471-ccea-827f-b0fe-4060fa9ab999', 'connect', '2b6a24d5-f77d-46cf-8f58-b986b6bc2aa6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 51, 1798946199348, 'vm-23964', 'connect', 'ag::acme::render-sender::1', 'connect', '747ce7ad-5e12-47d8-a985-f8234af8db08', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 52, 1798946199425, 'vm-23964', 'connect', 'ag::acme::oracle::1', 'connect', 'fa9b242c-3bb0-4c0c-a0d3-7bc6c759e42c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 53, 1798946199458, 'vm-23964', 'connect', 'us::erin::main', 'connect', '0ed78467-32de-44c4-a75e-433513c7e08a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 55, 1798946199544, 'vm-23964', 'task', 'us::erin::main', 'reply', '01a2d98c-97c2-7d99-9738-0ce899446c6c', 'ok', '', 'question 4', 2);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 56, 1798946200701, 'vm-23964', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d98c-9c77-725a-99cb-d309780a6c6c', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 57, 1798946200711, 'vm-23964', 'task', 'us::erin::main', 'reply', '01a2d98c-9c77-725a-99cb-d309780a6c6c', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 58, 1798946202707, 'vm-23964', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d98c-a44c-781a-b0dd-8eb285d26c6c', 11);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 59, 1798946202727, 'vm-23964', 'task', 'ag::acme::oracle::1', 'task failed', '01a2d98c-a44c-781a-b0dd-8eb285d26c6c', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 60, 1798946202749, 'vm-23964', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2d98c-a471-7a11-b01e-2097b6536c6c', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 61, 1798946202838, 'vm-23964', 'task', 'us::erin::main', 'reply', '01a2d98c-a493-7a6d-9039-4b2367246c6c', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 62, 1798946202907, 'vm-23964', 'task', 'us::erin::main', 'reply', '01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 63, 1798946202951, 'vm-23964', 'task', 'us::erin::main', 'task cancelled', '01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 64, 1798946202957, 'vm-23964', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2d98c-a547-78a8-bef0-521f56586c6c', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 65, 1798946203074, 'vm-23964', 'connect', 'ag::acme::sleeper::1', 'connect', 'f442ad42-3ed0-4abe-9da3-78196792d722', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 66, 1798946203078, 'vm-23964', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2d98c-a5c3-7430-96fb-11a91f836c6c', 3);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 67, 1798946203091, 'vm-23964', 'connect', 'ag::acme::sleeper::1', 'disconnect', 'f442ad42-3ed0-4abe-9da3-78196792d722', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 68, 1798946203101, 'vm-23964', 'task', 'us::erin::main', 'reply', '01a2d98c-a5c3-7430-96fb-11a91f836c6c', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 69, 1798946203117, 'vm-23964', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2d98c-a5ec-7bd9-a281-a8a83b4e6c6c', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 70, 1798946203122, 'vm-23964', 'connect', 'orc::cloud::1', 'connect', '1b64a33d-0861-468a-a5df-a5139b254d61', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 71, 1798946203125, 'vm-23964', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2d98c-a5f4-7eaf-9361-be5676be6c6c', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 72, 1798946212336, 'vm-23964', 'connect', 'ag::acme::patient::1', 'connect', '0cab0e30-7a07-4e6a-a8e2-1acf731b387d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 73, 1798946212349, 'vm-23964', 'rule', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 74, 1798946212350, 'vm-23964', 'connect', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 'connect', '9d6e9050-ea62-41b4-aa31-258a6b669a04', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 76, 1798946218452, 'vm-23964', 'connect', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 'disconnect', '9d6e9050-ea62-41b4-aa31-258a6b669a04', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c5d2d15badf50492', 80, 1798946224220, 'vm-23964', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 1, 'acme', 1798946192320, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 1, 'acme', 1798946199640, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 1, 'acme', 1798946200730, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2d98c-a44c-781a-b0dd-8eb285d26c6c', 1, 'acme', 1798946202716, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('2a592401-3547-4d50-88e8-3e1b865999d90b944f4a-f465-4bf8-ab10-91c3df39f2c8');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798946191273, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798946191607, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798946191893, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798946199406, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1798946192002, 1798946192002, '01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1798946192198, 1798946192198, '01a2d98c-7b46-770c-96cd-354e08106c6c', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1798946192270, 1798946192270, '01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1798946192305, 1798946192305, '01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1798946199616, 1798946199616, '01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-03 03:16:23.639471');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-03 03:16:23.662315');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-03 03:16:23.66614');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-03 03:16:23.676883');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-03 03:16:23.695264');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-03 03:16:23.698336');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-03 03:16:23.704704');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-03 03:16:23.730171');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-03 03:16:23.732935');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-03 03:16:23.739384');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-03 03:16:23.752454');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-03 03:16:23.765408');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-03 03:16:23.769328');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-03 03:16:23.770613');
INSERT INTO public.gateway_schema_additions VALUES (15, 54, true, '2027-01-03 03:16:23.771803');
INSERT INTO public.gateway_schema_additions VALUES (16, 55, true, '2027-01-03 03:16:23.780523');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-03 03:16:22.845999');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-03 03:16:22.865977');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-03 03:16:22.885009');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-03 03:16:22.892544');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-03 03:16:22.894572');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-03 03:16:22.911111');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-03 03:16:22.912758');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-03 03:16:22.919374');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-03 03:16:22.921088');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-03 03:16:22.922534');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-03 03:16:22.935818');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-03 03:16:22.938264');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-03 03:16:22.953287');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-03 03:16:22.959444');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-03 03:16:22.972899');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-03 03:16:22.9748');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-03 03:16:22.990466');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-03 03:16:23.032563');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-03 03:16:23.058338');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-03 03:16:23.121648');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-03 03:16:23.123623');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-03 03:16:23.193669');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-03 03:16:23.249971');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-03 03:16:23.264638');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-03 03:16:23.299638');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-03 03:16:23.31069');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-03 03:16:23.344133');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-03 03:16:23.365078');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-03 03:16:23.386994');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-03 03:16:23.445812');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-03 03:16:23.458143');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-03 03:16:23.490395');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-03 03:16:23.518873');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-03 03:16:23.527598');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-03 03:16:23.552073');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-03 03:16:23.577533');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-03 03:16:23.597897');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-03 03:16:23.606467');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-03 03:16:23.607702');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-03 03:16:23.616825');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-03 03:16:23.621093');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (55, 54, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.gateway_schema_version VALUES (56, 55, true, '2027-01-03 03:16:23.792857');
INSERT INTO public.grants VALUES ('gr_8f949eb6-8ed3-459f-92bc-7a5158f90377', 'gr_8f949eb6-8ed3-459f-92bc-7a5158f90377', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"5fea5f66-4c0a-485d-a3ea-c84a32a5191c","fingerprint":"363602110d271ae33dea5ccdcb137c5fde1afb62e1feff7f07beb485ee6011d4","subject":"oldclient","user":"carol","issued_at":1798946195},"reason":"errands"}', 1798946195918, 1799032595000, 1799032595000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_354bf768-2f53-4624-bc33-04a6f0f95518', 'gr_8f949eb6-8ed3-459f-92bc-7a5158f90377', 'gr_8f949eb6-8ed3-459f-92bc-7a5158f90377', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"5fea5f66-4c0a-485d-a3ea-c84a32a5191c","fingerprint":"363602110d271ae33dea5ccdcb137c5fde1afb62e1feff7f07beb485ee6011d4","subject":"oldclient","user":"carol","issued_at":1798946195}}', 1798946195935, 1799032595000, 1799032595000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_19db90ed-4065-4997-ba4c-24bccd54cab9', 'gr_19db90ed-4065-4997-ba4c-24bccd54cab9', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"5fea5f66-4c0a-485d-a3ea-c84a32a5191c","fingerprint":"363602110d271ae33dea5ccdcb137c5fde1afb62e1feff7f07beb485ee6011d4","subject":"oldclient","user":"carol","issued_at":1798946195},"reason":"errands"}', 1798946195950, 1799032595000, 1799032595000, 0, 1798946195964, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798946190845);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798946190991);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 527748189990, 1798946196206, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 552494600775, 1798946199381, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 571149935059, 1798946212385, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 570145091423, 1798946218453, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798946191679, NULL, '\x474a4b4f4b354944524e335a3545465754494b585159564b4845', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 'workspace acme', 160, 0, 1798946192107, 1806722192107, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2d98c-7b46-770c-96cd-354e08106c6c', 'workspace acme', 122, 0, 1798946193280, 1806722193280, '\x7b227461736b4964223a22776f726b696e67222c227374617465223a225441534b5f53544154455f554e535045434946494544222c227175657374696f6e223a22227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798946195818, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798946195856, 1799032595856, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798946195857, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798946195866, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798946195880, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798946195884, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798946195888, 1799550995888, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 9, 9216);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798946191603, NULL, NULL, NULL, NULL, 1798946191615);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798946191891, NULL, NULL, NULL, NULL, 1798946191900);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798946192375, NULL, NULL, NULL, NULL, 1798946192382);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798946192442, NULL, NULL, NULL, NULL, 1798946192443);
INSERT INTO public.marks VALUES ('ta::acme::broken::91e1171e-3220-8bf4-9f64-4312fe723ef2', 'ta::acme::broken::91e1171e-3220-8bf4-9f64-4312fe723ef2', 'acme', 1798946192498, NULL, NULL, NULL, NULL, 1798946192503);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798946195633, NULL, NULL, NULL, NULL, 1798946195644);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798946195717, NULL, NULL, NULL, NULL, 1798946195730);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798946195777, NULL, NULL, NULL, NULL, 1798946195795);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798946195905, NULL, NULL, NULL, NULL, 1798946195907);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798946195990, NULL, NULL, NULL, NULL, 1798946195992);
INSERT INTO public.marks VALUES ('ta::acme::idle::edaa7b5a-20a4-8220-9adb-f37facd6700c', 'ta::acme::idle::edaa7b5a-20a4-8220-9adb-f37facd6700c', 'acme', 1798946196246, NULL, NULL, NULL, NULL, 1798946196246);
INSERT INTO public.marks VALUES ('ta::acme::render::b8196471-ccea-827f-b0fe-4060fa9ab999', 'ta::acme::render::b8196471-ccea-827f-b0fe-4060fa9ab999', 'acme', 1798946199318, NULL, NULL, NULL, NULL, 1798946199320);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798946199340, NULL, NULL, NULL, NULL, 1798946199341);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798946199402, NULL, NULL, NULL, NULL, 1798946199413);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798946199435, NULL, NULL, NULL, NULL, 1798946199456);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798946203057, NULL, NULL, NULL, NULL, 1798946203063);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798946212324, NULL, NULL, NULL, NULL, 1798946212329);
INSERT INTO public.marks VALUES ('ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 'acme', 1798946212341, NULL, NULL, NULL, NULL, 1798946212345);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798946190185, 0);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798946190215, 0);
INSERT INTO public.members VALUES ('alice', 'acme', 1799032595000, 0, 3, 1798946195785, 0);
INSERT INTO public.members VALUES ('carol', 'acme', 1799032595000, 0, 4, 1798946195906, 0);
INSERT INTO public.members VALUES ('erin', 'acme', 1799032599000, 0, 5, 1798946199445, 0);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798946195062, '\x1961a435b375e3e0');
INSERT INTO public.message_ids VALUES (2, 19455, 1024, 1798946199057, '\xf3be9132d9695b17a58b9b247c96ce5f4eba53e7e546280ce6c543fe37c5b3533446d8a1a686b8dca505d32e720e7d28a260cb718a7babc578ccc2800f63d9bb95e18508de788478');
INSERT INTO public.message_ids VALUES (3, 9215, 1024, 1798946199058, '\x55ff1b3e121b008e9253596a24ecae2ba7ff534a6547e68bd6b89e8d');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798946199057, '\xd787480a');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1798946203060, '\xea1c291f6f0a60239b736135f49f870a68c9325e541f501fd4d6eaf9dc1ad8de22bd9d0a7d28fb92');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798946203061, '\x5be57e4c');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798946215056, '\x4d42a82691c7c4d0');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1798946219055, '\xf2f110056f3fd1d0');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1798946221058, '\x3709b682');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 1, 1, 'status', 'queued', '', '\x', 1798946192003, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 2, 1, 'status', 'running', '', '\x', 1798946192037, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a22544e474d3247583635363458334e423635353344464e4a524e4e227d7d', 1798946192052, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798946192106, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798946192106, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798946192106, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798946192106, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 8, 1, 'text', '', '', '\x526f736573', 1798946192106, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798946192106, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798946192106, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798946192138, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"X2D4XJT3EWMYFTZ6\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946192270, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 2, 1, 'status', 'running', '', '\x', 1798946192270, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a22444c584b574e344559414e4759344a5944544c4e455a5a4c344e227d7d', 1798946192274, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798946192286, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798946192286, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798946192286, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798946192286, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798946192286, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798946192286, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 10, 1, 'status', 'completed', '', '\x', 1798946192286, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946192306, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 2, 1, 'status', 'running', '', '\x', 1798946192306, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a22484a4457544647563453524c4a4d464a375337424b4145495443227d7d', 1798946192311, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798946192320, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798946192320, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798946192320, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798946192320, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 8, 1, 'text', '', '', '\x526f736573', 1798946192320, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798946192320, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798946192320, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798946192320, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a50-7793-8839-861763a36c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196048, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a50-7793-8839-861763a36c6c', 2, 1, 'status', 'running', '', '\x', 1798946196052, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a50-7793-8839-861763a36c6c', 3, 1, 'status', 'completed', '', '\x', 1798946196064, 0, 0, 192, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a64-7c03-b527-31593fe66c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196068, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a64-7c03-b527-31593fe66c6c', 2, 1, 'status', 'running', '', '\x', 1798946196074, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a64-7c03-b527-31593fe66c6c', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798946196083, 0, 0, 205, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a77-7d10-adae-dbf864996c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196088, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a77-7d10-adae-dbf864996c6c', 2, 1, 'status', 'running', '', '\x', 1798946196090, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a77-7d10-adae-dbf864996c6c', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798946196100, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a87-79a7-a8a5-a156288a6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196103, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-8a87-79a7-a8a5-a156288a6c6c', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798946196108, 0, 0, 138, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97a9-7262-892a-ec90df316c6c', 3, 1, 'opening', '', '', '\x000001a2d98c97ac000001a2d98c97b10001000900004772c3bcc39f652c20', 1798946199482, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97a9-7262-892a-ec90df316c6c', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798946199482, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97a9-7262-892a-ec90df316c6c', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798946199482, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97a9-7262-892a-ec90df316c6c', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798946199482, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97a9-7262-892a-ec90df316c6c', 7, 1, 'status', 'completed', '', '\x', 1798946199482, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 3, 1, 'opening', '', '', '\x000001a2d98c97c4000001a2d98c97c4000100050000706c616e3b', 1798946199499, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798946199499, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"KQTQC6BI4TN7GXRB\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 5, 1, 'input', '', '', '\x617070726f7665', 1798946199514, 1, 1, 385, 0, '{"by":"erin","operation":"XSg-tAeNmI9F"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 6, 1, 'status', 'queued', '', '\x', 1798946199513, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 7, 1, 'status', 'running', '', '\x', 1798946199568, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 8, 1, 'text', '', '', '\x726561643b', 1798946199576, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798946199576, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"XIZNOTXZBFMBAMJA\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 10, 1, 'input', '', '', '\x726566757365', 1798946199587, 2, 1, 773, 0, '{"by":"erin","operation":"b0FnrLxeyCM_"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 11, 1, 'status', 'queued', '', '\x', 1798946199584, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 12, 1, 'status', 'running', '', '\x', 1798946199610, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 13, 1, 'text', '', '', '\x6b657074', 1798946199614, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', 14, 1, 'status', 'completed', '', '\x', 1798946199614, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 3, 1, 'opening', '', '', '\x000001a2d98c9841000001a2d98c9841000100090000617474656d70742031', 1798946199622, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 4, 2, 'reset', '', '', '\x', 1798946199640, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798946199640, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 6, 2, 'status', 'running', '', '\x', 1798946200682, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 7, 2, 'text', '', '', '\x617474656d70742032', 1798946200690, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 8, 2, 'status', 'completed', '', '\x', 1798946200689, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 3, 1, 'opening', '', '', '\x000001a2d98c9c77000001a2d98c9c77000100050000706c616e3b', 1798946200702, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798946200702, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"EEW5G76OWMRX4TNP\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798946200708, 1, 1, 389, 0, '{"by":"erin","operation":"SZnCXDPYDs2n"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 6, 1, 'status', 'queued', '', '\x', 1798946200708, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 7, 1, 'status', 'running', '', '\x', 1798946200728, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 8, 1, 'text', '', '', '\x617474656d70742031', 1798946200730, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 9, 2, 'reset', '', '', '\x', 1798946200730, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798946200730, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 11, 2, 'text', '', '', '\x706c616e3b', 1798946200702, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 12, 2, 'status', 'running', '', '\x', 1798946202681, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 13, 2, 'text', '', '', '\x617474656d70742032', 1798946202688, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', 14, 2, 'status', 'completed', '', '\x', 1798946202688, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a44c-781a-b0dd-8eb285d26c6c', 3, 1, 'opening', '', '', '\x000001a2d98ca44f000001a2d98ca44f0001000700007061727469616c', 1798946202716, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a44c-781a-b0dd-8eb285d26c6c', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798946202716, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a471-7a11-b01e-2097b6536c6c', 1, 1, 'status', 'queued', '', '\x', 1798946202743, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a471-7a11-b01e-2097b6536c6c', 2, 1, 'status', 'running', '', '\x', 1798946202743, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a471-7a11-b01e-2097b6536c6c', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798946202748, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a47e-7f2d-b0be-ab3a8d576c6c', 3, 1, 'opening', '', '', '\x000001a2d98ca481000001a2d98ca481000100050000706c616e3b', 1798946202761, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a47e-7f2d-b0be-ab3a8d576c6c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798946202761, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"2DNP45Q4GEHOAYU6\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 3, 1, 'opening', '', '', '\x000001a2d98ca4aa000001a2d98ca4aa000100050000706c616e3b', 1798946202821, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798946202821, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"7ZZSXPSV4E57E5ON\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 5, 1, 'input', '', '', '\x617070726f7665', 1798946202835, 1, 1, 385, 0, '{"by":"erin","operation":"G2CJgw9MBBDM"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 6, 1, 'status', 'queued', '', '\x', 1798946202828, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 7, 1, 'status', 'running', '', '\x', 1798946202862, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 8, 1, 'text', '', '', '\x726561643b', 1798946202877, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798946202877, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"FZM2ZCUPDNHJ6OCU\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 3, 1, 'opening', '', '', '\x000001a2d98ca506000001a2d98ca506000100050000706c616e3b', 1798946202889, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798946202889, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"HJMIZWCQBNZMVWLD\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 5, 1, 'input', '', '', '\x617070726f7665', 1798946202905, 1, 1, 385, 0, '{"by":"erin","operation":"DDrJXn0YNfM7"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 6, 1, 'status', 'queued', '', '\x', 1798946202905, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 7, 1, 'status', 'running', '', '\x', 1798946202940, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 8, 1, 'text', '', '', '\x726561643b', 1798946202945, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798946202945, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"6EOZTMZOZHRYBDG4\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', 10, 1, 'status', 'cancelled', '', '\x', 1798946202948, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a547-78a8-bef0-521f56586c6c', 3, 1, 'opening', '', '', '\x000001a2d98ca547000001a2d98ca5470001000700007061727469616c', 1798946202953, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a547-78a8-bef0-521f56586c6c', 4, 1, 'status', 'cancelled', '', '\x', 1798946202955, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a5c3-7430-96fb-11a91f836c6c', 3, 1, 'opening', '', '', '\x000001a2d98ca5c3000001a2d98ca5ca000100050000706c616e3b', 1798946203087, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d98c-a5c3-7430-96fb-11a91f836c6c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798946203087, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"YRKOYMY5T5J3W3S2\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, 'c5d2d15badf50492', '[{"gateway":"c5d2d15badf50492","workers":1,"healthy":1,"in_flight":3,"claims":"ASQ1YmU3ZWVhYi0wMDkxLTQwNWEtYjk2OS03MDBlNDc2NDdlYTkDgDCAIIAQ"}]', 1798946199395);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1798946218446);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798946195584);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798946196297);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798946191603, 1798946191621);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798946191891, 1798946191916);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798946192375, 1798946192415);
INSERT INTO public.positions VALUES ('ta::acme::broken::91e1171e-3220-8bf4-9f64-4312fe723ef2', 'ta::acme::broken::91e1171e-3220-8bf4-9f64-4312fe723ef2', 1023, 1798946192498, 1798946192520);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798946192442, 1798946193480);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798946195633, 1798946195706);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798946195777, 1798946195806);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798946195905, 1798946195913);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798946195990, 1798946195993);
INSERT INTO public.positions VALUES ('ta::acme::idle::edaa7b5a-20a4-8220-9adb-f37facd6700c', 'ta::acme::idle::edaa7b5a-20a4-8220-9adb-f37facd6700c', 1023, 1798946196246, 1798946196263);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798946195717, 1798946196485);
INSERT INTO public.positions VALUES ('ta::acme::render::b8196471-ccea-827f-b0fe-4060fa9ab999', 'ta::acme::render::b8196471-ccea-827f-b0fe-4060fa9ab999', 19455, 1798946199318, 1798946199327);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1798946199340, 1798946199342);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798946199402, 1798946199420);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798946199435, 1798946199457);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798946203057, 1798946203072);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798946212324, 1798946212500);
INSERT INTO public.positions VALUES ('ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 21503, 1798946212341, 1798946218445);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798946195701, 0, '');
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798946267393, '', 'ag::acme::patient::1', 1798946212500, 0, 'busy');
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798949812393, '', 'ag::acme::patient::1', 1798946212500, 0, 'busy');
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1798946270438, '', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 1798946215437, 0, 'busy');
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798949815446, '', 'ta::acme::nightly::d649cc61-bf77-8e72-ab60-1b0731f07c40', 1798946215446, 0, 'busy');
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798946191110, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798946190516);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798946190628);
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798946199057, '\x8020a0a2e498db680080102c00');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798946199057, '\x8040b2a5e498db680080101a00');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798946199057, '\x8040dcabe498db6800');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798946199058, '\x8060eaa4e498db680080100400');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1798946199058, '\x8020b4a3e498db680080102a008010020080102000');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1798946203060, '\x8020eadce498db6800801016008010080080100200801008008010040080100400801006008010080080100200');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1798946221058, '\x80d002aa87e798db6800');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798946184060);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798946184089);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798946184104);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798946184106);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798946184106);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798946184106);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798946184106);
INSERT INTO public.stored VALUES (0, 190364, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190364, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (3, 190364, 'acme', 1148, 2, 11);
INSERT INTO public.stored VALUES (2, 190364, 'acme', 5371, 2, 21);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798946204467);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798946204470);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798946214468);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1798946224468);
INSERT INTO public.task_counts VALUES ('acme', 'y1798946203017646 24106 40', 23, 4513, 42062);
INSERT INTO public.task_events VALUES ('01a2d98c-8a35-7132-b49e-e5ff07316c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196021, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8a35-7132-b49e-e5ff07316c6c', 2, 1, 'status', 'running', '', '\x', 1798946196024, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8a93-7b6e-ab1e-fc65fafc6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196115, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8a93-7b6e-ab1e-fc65fafc6c6c', 2, 1, 'status', 'running', '', '\x', 1798946196117, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8a93-7b6e-ab1e-fc65fafc6c6c', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798946196123, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8aa0-7098-a3bb-4539dbc96c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196128, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8aa0-7098-a3bb-4539dbc96c6c', 2, 1, 'status', 'running', '', '\x', 1798946196136, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8aa0-7098-a3bb-4539dbc96c6c', 3, 1, 'status', 'waiting_authority', '', '\x', 1798946196140, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196146, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', 2, 1, 'status', 'running', '', '\x', 1798946196153, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798946196168, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8aca-7dc7-9b78-c0db006a6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196171, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8aca-7dc7-9b78-c0db006a6c6c', 2, 1, 'status', 'running', '', '\x', 1798946196175, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8aca-7dc7-9b78-c0db006a6c6c', 3, 1, 'status', 'hibernated', '', '\x', 1798946196180, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2d98c-8ad9-7236-aa90-015ef28a6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196187, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8afd-77e9-9e04-ccf8f13100ae', 1, 1, 'status', 'queued', '', '\x', 1798946196221, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a54d-7b38-bfc0-96ef42e46c6c', 3, 1, 'text', '', '', '\x7061727469616c', 1798946202971, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a564-7004-bbea-64983ee06c6c', 1, 1, 'status', 'queued', '', '\x', 1798946202980, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a564-7004-bbea-64983ee06c6c', 2, 1, 'status', 'running', '', '\x', 1798946202980, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a564-7004-bbea-64983ee06c6c', 3, 1, 'text', '', '', '\x7061727469616c', 1798946202981, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a569-713f-b8b4-bf0245326c6c', 1, 1, 'status', 'queued', '', '\x', 1798946202985, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a569-713f-b8b4-bf0245326c6c', 2, 1, 'status', 'running', '', '\x', 1798946202985, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a569-713f-b8b4-bf0245326c6c', 3, 1, 'text', '', '', '\x7061727469616c', 1798946202987, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a569-713f-b8b4-bf0245326c6c', 4, 1, 'status', 'waiting_authority', '', '\x', 1798946202990, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"CTZZ7T3I46NEFZE7\"}"}');
INSERT INTO public.task_events VALUES ('01a2d98c-a574-748d-a3a6-6d4b8d636c6c', 1, 1, 'status', 'queued', '', '\x', 1798946202996, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a574-748d-a3a6-6d4b8d636c6c', 2, 1, 'status', 'running', '', '\x', 1798946203006, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a574-748d-a3a6-6d4b8d636c6c', 3, 1, 'text', '', '', '\x7061727469616c', 1798946203008, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a574-748d-a3a6-6d4b8d636c6c', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798946203016, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a5de-7293-b906-6e09b37c6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946203102, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a5e4-7ad6-b6bb-e4e4c2b86c6c', 1, 1, 'status', 'queued', '', '\x', 1798946203108, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a5e4-7ad6-b6bb-e4e4c2b86c6c', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798946203112, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a5ec-7bd9-a281-a8a83b4e6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946203116, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a54d-7b38-bfc0-96ef42e46c6c', 1, 1, 'status', 'queued', '', '\x', 1798946202959, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a54d-7b38-bfc0-96ef42e46c6c', 2, 1, 'status', 'running', '', '\x', 1798946202959, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', 2, 1, 'status', 'running', '', '\x', 1798946203033, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', 3, 1, 'text', '', '', '\x7061727469616c', 1798946203035, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', 4, 1, 'status', 'hibernated', '', '\x', 1798946203040, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2d98c-a5c3-7430-96fb-11a91f836c6c', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798946203100, 1, 1, 390, 0, '{"by":"erin","operation":"5xKYZq0wJ_cy"}');
INSERT INTO public.task_events VALUES ('01a2d98c-a5c3-7430-96fb-11a91f836c6c', 6, 1, 'status', 'queued', '', '\x', 1798946203099, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a5f4-7eaf-9361-be5676be6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946203124, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a610-75dd-bdc3-bf94f63e4b78', 1, 1, 'status', 'queued', '', '\x', 1798946203152, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', 1, 1, 'status', 'queued', '', '\x', 1798946203022, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 1, 1, 'status', 'queued', '', '\x', 1798946192200, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 2, 1, 'status', 'running', '', '\x', 1798946192200, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a2241355049324d334e434851525545474b56424d324d53324e4d48227d7d', 1798946192212, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798946192259, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798946192259, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798946192259, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798946192259, 1, 5, 894, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 8, 1, 'text', '', '', '\x526f736573', 1798946192259, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798946192259, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798946192259, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2d98c-8a1e-79c5-bc5a-ffeef1e86c6c', 1, 1, 'status', 'queued', '', '\x', 1798946196007, 0, 0, 64, 0, '');
INSERT INTO public.task_waits VALUES ('01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', '01a2d98c-8a35-7132-b49e-e5ff07316c6c');
INSERT INTO public.task_waits VALUES ('01a2d98c-a574-748d-a3a6-6d4b8d636c6c', '01a2d98c-a564-7004-bbea-64983ee06c6c');
INSERT INTO public.tasks VALUES ('01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798946192002, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"X2D4XJT3EWMYFTZ6"}', 'queued', '', 1798946192138, 1798946192037, 0, 0, 0, 0, 3, 3, 'HNXETd7QBpReX25LjEaODg', 0, '', 'Wi445Sg8z7bZ IGnNi5Hr1fKa', 'us::erin::', 1, '01a2d98c-7a74-705b-a8ba-6b2fd8936c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-7b46-770c-96cd-354e08106c6c', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d98c-7b46-770c-96cd-354e08106c6c', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798946192198, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'b21c4632-45f6-4662-a13f-f40063d2fd72', 'c5d2d15badf50492', '', '', '', '', '', '', '', 1798946192200, 1798946192200, 0, 0, 0, 0, 1, 1, 'pbtoOHuyc8oz0t7pzIUwUg', 0, 'a0c354c7-e39d-4ab5-b2ef-711078702f6f', 'wVYA0USmD42K', 'us::erin::', 1, '01a2d98c-7b46-770c-96cd-354e08106c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798946192270, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798946192286, 1798946192270, 1798946192286, 0, 0, 0, 2, 2, 'Tsx_m1UykzalYcY00GE-3w', 0, '', '-dibOb0kq6v7 SzEHH-d12RSo', 'us::erin::', 1, '01a2d98c-7b8d-7f20-827a-83b9fe0d6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798946192305, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798946192320, 1798946192306, 1798946192320, 0, 0, 0, 2, 2, 'HsAfOvXP4kzuhg6DjV_PWg', 0, '', 'wMR4zsh7HOFF qCzKIgmYtvxv', 'us::erin::', 1, '01a2d98c-7bb1-7be1-bbdf-76e584fa6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a1e-79c5-bc5a-ffeef1e86c6c', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2d98c-8a1e-79c5-bc5a-ffeef1e86c6c', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798946196007, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798946196007, 0, 0, 0, 0, 0, 1, 1, 'M68sn3BR4r1FO_0lqTp5-g', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a35-7132-b49e-e5ff07316c6c', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8a35-7132-b49e-e5ff07316c6c', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798946196021, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'c5d2d15badf50492', '', '', '', '', '', '', '', 1798946196024, 1798946196024, 0, 0, 0, 0, 2, 2, 'jOFvjYp-qG694Xxq0MXygw', 0, '687f1d7c-ef5a-4644-ab88-8eee9209222c', 'CL5FBeBtEhNf', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-97a9-7262-892a-ec90df316c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-97a9-7262-892a-ec90df316c6c', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1798946199468, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798946199482, 1798946199473, 1798946199482, 0, 0, 0, 3, 3, '5K8agGpH1LCciuH4538v6A', 0, '', 'Phx2daa5na_K sQD7lsVkvqjl', 'us::erin::', 1, '01a2d98c-97a9-7262-892a-ec90df316c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-97c2-7d99-9738-0ce899446c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-97c2-7d99-9738-0ce899446c6c', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1798946199490, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798946199614, 1798946199492, 1798946199614, 0, 0, 0, 10, 10, '80TKn7YpKc_GwaPdJnNedw', 0, '', 'n47kMRJQ2iPB njwlDm21GUXc XSg-tAeNmI9F Suus_3G8ZXKG 1kx6jNF9iI8d b0FnrLxeyCM_ YGOe-4YBmcyW BgXTUpxPMnNv', 'us::erin::', 3, '01a2d98c-97c2-7d99-9738-0ce899446c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1798946199616, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798946200689, 1798946200682, 1798946200689, 0, 0, 0, 6, 6, 'u81rPUTnfcPJ_xq7A2ev9g', 0, '', 'QRqXqifqWXQ9 ikzA9GyytAWH qZ3m77Z35Gxq Y6pSxJeEb7ZN', 'us::erin::', 2, '01a2d98c-9840-7d51-8b8e-ee3d101b6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a50-7793-8839-861763a36c6c', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8a50-7793-8839-861763a36c6c', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798946196048, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798946196064, 1798946196052, 1798946196064, 0, 0, 0, 3, 3, 'MEsZPxd7m5Eb_5qya3ItJg', 0, '', 'D7z1NkR0cf73 ojhJ9Fm0d9W9', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a64-7c03-b527-31593fe66c6c', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8a64-7c03-b527-31593fe66c6c', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798946196068, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798946196083, 1798946196074, 1798946196083, 0, 0, 0, 3, 3, 'MKwK0m2rl0u-nyJU-XWrdA', 0, '', 'iUkne-u_HnEU mu6-OawfCGtn', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a77-7d10-adae-dbf864996c6c', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8a77-7d10-adae-dbf864996c6c', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798946196087, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798946196100, 1798946196090, 1798946196100, 0, 0, 0, 3, 3, 'la_-guq3u2DxZmSlOk1iOQ', 0, '', 'oX0_ekZV2Q_P GEdSxY-0ECET', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a87-79a7-a8a5-a156288a6c6c', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8a87-79a7-a8a5-a156288a6c6c', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798946196103, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798946196108, 0, 1798946196108, 0, 0, 0, 2, 2, 'lgcX1nFsof7iPeBj7-TFPw', 0, '', 'jQlFvAIdYGE1', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8a93-7b6e-ab1e-fc65fafc6c6c', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8a93-7b6e-ab1e-fc65fafc6c6c', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798946196115, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'c5d2d15badf50492', '', '', '', 'needs approval', '', 'running', '', 1798946196123, 1798946196117, 0, 0, 1798946196123, 0, 3, 3, 'gw6sC4WB-ReoiB7F69JBAw', 0, '687f1d7c-ef5a-4644-ab88-8eee9209222c', 'nY-99U48282A tfhI8f7iZGAw', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8aa0-7098-a3bb-4539dbc96c6c', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8aa0-7098-a3bb-4539dbc96c6c', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798946196128, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'c5d2d15badf50492', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798946196140, 1798946196136, 0, 0, 0, 0, 3, 3, 'mU0k6etccpiFtAJqG6nATQ', 0, '687f1d7c-ef5a-4644-ab88-8eee9209222c', 'uFQc6ntXhhZg', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8ab2-74e4-9c1a-c54f7b4d6c6c', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798946196146, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'c5d2d15badf50492', '', '', '', '', '{"reason":3,"depends_on":["01a2d98c-8a35-7132-b49e-e5ff07316c6c"]}', 'running', '', 1798946196168, 1798946196153, 0, 0, 0, 1798946256168, 3, 3, 'T-BsTzESkFcG5p8VledGtg', 0, '687f1d7c-ef5a-4644-ab88-8eee9209222c', '3DpM5US9T6Kp', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8aca-7dc7-9b78-c0db006a6c6c', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8aca-7dc7-9b78-c0db006a6c6c', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798946196171, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'c5d2d15badf50492', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798946196180, 1798946196175, 0, 0, 0, 0, 3, 3, 'MWWM5YdrdH6KApLrz5roIg', 0, '687f1d7c-ef5a-4644-ab88-8eee9209222c', 'GQEXRpR9lvai', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8ad9-7236-aa90-015ef28a6c6c', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d98c-8ad9-7236-aa90-015ef28a6c6c', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798946196185, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'b82cd6b4-f762-4ccd-a5eb-ef34348420c7', 'c5d2d15badf50492', '', '', '', '', '', '', '', 1798946196187, 0, 0, 0, 0, 0, 1, 1, 'W9Es6Eat6ypP3PLFbyMUBA', 0, '687f1d7c-ef5a-4644-ab88-8eee9209222c', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-8afd-77e9-9e04-ccf8f13100ae', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2d98c-8afd-77e9-9e04-ccf8f13100ae', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798946196221, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', 'bbe768f2-c982-4844-8a4e-3309125be5e6', 'c5d2d15badf50492', 'ag::acme::lazy::1', 'b1ca8efa6e98aa9ad55968053a88e516d70a57c0d5869c2fb934ee56408a7374', 'process', '', '', '', '', 1798946196231, 0, 0, 0, 0, 1798949796224, 3, 3, 'GPBcrfzlq71qbF5exVfS1w', 0, '', 'buULFPZO-Sk8', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-9c77-725a-99cb-d309780a6c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-9c77-725a-99cb-d309780a6c6c', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1798946200695, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798946202688, 1798946202681, 1798946202688, 0, 0, 0, 10, 10, '-yVRsrYIj2cpoReHsAnzjA', 0, '', 'qTxdh-PvWlFj Bd-L3DUpSoyv SZnCXDPYDs2n 5R3qfFHi917s SrjsD5l_wbBG WPWkfQR7yy3m peqIBmfASuvJ', 'us::erin::', 3, '01a2d98c-9c77-725a-99cb-d309780a6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a564-7004-bbea-64983ee06c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a564-7004-bbea-64983ee06c6c', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798946202980, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'fa9b242c-3bb0-4c0c-a0d3-7bc6c759e42c', 'c5d2d15badf50492', '', '', '', '', '', '', '', 1798946202980, 1798946202980, 0, 0, 0, 0, 1, 1, 'kMQDry3MjBeoRrHcijvTkg', 0, '5014dc36-c21d-4607-aec5-c8219222547a', 'jW476XUYIv1k', 'us::erin::', 1, '01a2d98c-a564-7004-bbea-64983ee06c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a569-713f-b8b4-bf0245326c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a569-713f-b8b4-bf0245326c6c', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1798946202985, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"CTZZ7T3I46NEFZE7"}', 'queued', '', 1798946202990, 1798946202985, 0, 0, 0, 0, 2, 2, 'AiPNEgP2_C7r3r_6vKH2gw', 0, '', 'HVBCPOtBGvID', 'us::erin::', 1, '01a2d98c-a569-713f-b8b4-bf0245326c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a44c-781a-b0dd-8eb285d26c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a44c-781a-b0dd-8eb285d26c6c', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1798946202702, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798946202716, 1798946202703, 1798946202716, 0, 0, 0, 2, 2, 'cZAJ9A5SbHHPuvqO_6QZWg', 0, '', 'qDKtSBGG60TJ IsZuEFT0k34d', 'us::erin::', 1, '01a2d98c-a44c-781a-b0dd-8eb285d26c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a471-7a11-b01e-2097b6536c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a471-7a11-b01e-2097b6536c6c', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1798946202737, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798946202748, 1798946202743, 1798946202748, 0, 0, 0, 2, 2, '0fomatv-REPwthE-knu47g', 0, '', '-LLIP-q4IGZW PYE1lYqlwAXS', 'us::erin::', 1, '01a2d98c-a471-7a11-b01e-2097b6536c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a47e-7f2d-b0be-ab3a8d576c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a47e-7f2d-b0be-ab3a8d576c6c', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1798946202751, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"2DNP45Q4GEHOAYU6"}', 'queued', '', 1798946202761, 1798946202753, 0, 0, 0, 0, 2, 2, 'Ut7QD288smK5sGcdTz-Q6A', 0, '', 'GmsNltl0M14- 1pebLaNeNiqZ', 'us::erin::', 1, '01a2d98c-a47e-7f2d-b0be-ab3a8d576c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a493-7a6d-9039-4b2367246c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a493-7a6d-9039-4b2367246c6c', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1798946202771, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"FZM2ZCUPDNHJ6OCU"}', 'queued', '', 1798946202877, 1798946202794, 0, 0, 0, 0, 6, 6, 'OA-OfDqHW2bTRKtyOFTq3A', 0, '', 'cHcTOMJfubn_ B5EF47FTtHir G2CJgw9MBBDM Kyl6hwQYlukp vKv-5ek2ybS_', 'us::erin::', 2, '01a2d98c-a493-7a6d-9039-4b2367246c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1798946202884, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798946202948, 1798946202886, 1798946202948, 0, 0, 0, 7, 7, 'TKRn-uuKKt3gquPMDwdG6g', 0, '', 'JOwZKjhMs7OW KP8_8d1ssdHe DDrJXn0YNfM7 hcgmXhhs-44V -zev9fcYB1iG YHLkkhA1EfpG', 'us::erin::', 2, '01a2d98c-a504-7ce9-84ec-8ef5005c6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a547-78a8-bef0-521f56586c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a547-78a8-bef0-521f56586c6c', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1798946202951, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798946202955, 1798946202951, 1798946202955, 0, 0, 0, 2, 2, 'wjXd_OmetEulDB0tA-cjew', 0, '', 't4R1l5kpqMGM EedMbZ9M5wUl', 'us::erin::', 1, '01a2d98c-a547-78a8-bef0-521f56586c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a54d-7b38-bfc0-96ef42e46c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a54d-7b38-bfc0-96ef42e46c6c', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1798946202957, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'fa9b242c-3bb0-4c0c-a0d3-7bc6c759e42c', 'c5d2d15badf50492', '', '', '', '', '', '', '', 1798946202959, 1798946202959, 0, 0, 0, 0, 1, 1, '5DbzrpWbs_2qFczZM1fN5Q', 0, '5014dc36-c21d-4607-aec5-c8219222547a', 'Ih-RriJD9vzb', 'us::erin::', 1, '01a2d98c-a54d-7b38-bfc0-96ef42e46c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1798946203022, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798946203040, 1798946203033, 0, 0, 0, 0, 4, 4, 'XAbYf7Ngdim6x_P8_X3cWg', 0, '', 'rGJVTcmZhYJF', 'us::erin::', 1, '01a2d98c-a58e-7c21-ba67-c08f5e3c6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a5f4-7eaf-9361-be5676be6c6c', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2d98c-a5f4-7eaf-9361-be5676be6c6c', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1798946203124, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798946203124, 0, 0, 0, 0, 0, 1, 1, '76G3DLolj953OZKVWj73Cw', 0, '', '', 'us::erin::', 0, '01a2d98c-a5f4-7eaf-9361-be5676be6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a610-75dd-bdc3-bf94f63e4b78', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2d98c-a610-75dd-bdc3-bf94f63e4b78', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2d98c-a5f4-7eaf-9361-be5676be6c6c/1"}', '\x', 1798946203152, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', '1b64a33d-0861-468a-a5df-a5139b254d61', 'c5d2d15badf50492', 'ag::acme::dormant::1', '996a3d110447b7ae7b8eb521d28da15838c85dcce1493cd5e7a52a7ec3ff0253', 'vm', '', '', '', '', 1798946203159, 0, 0, 0, 0, 1798949803153, 3, 3, 'Vg5E0KjW79C4xRO59-toSw', 0, '', '00GAiQNuprfP', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a574-748d-a3a6-6d4b8d636c6c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d98c-a574-748d-a3a6-6d4b8d636c6c', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1798946202996, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2d98c-a564-7004-bbea-64983ee06c6c"]}', 'queued', '', 1798946203016, 1798946203006, 0, 0, 0, 1798946263016, 4, 4, 'KvyvvXNGpZLUPHViTMdGbA', 0, '', 'H8xb3UeqpsaS', 'us::erin::', 1, '01a2d98c-a574-748d-a3a6-6d4b8d636c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a5c3-7430-96fb-11a91f836c6c', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2d98c-a5c3-7430-96fb-11a91f836c6c', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1798946203075, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798946203099, 1798946203082, 0, 0, 0, 0, 5, 5, 'Js3EqER-OMiDwnRXR8tciw', 0, '', '3Sw95qGHs0NF gpSo_HIFgFbM 5xKYZq0wJ_cy', 'us::erin::', 1, '01a2d98c-a5c3-7430-96fb-11a91f836c6c', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a5de-7293-b906-6e09b37c6c6c', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2d98c-a5de-7293-b906-6e09b37c6c6c', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1798946203102, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798946203102, 0, 0, 0, 0, 0, 1, 1, 'hAsfUIkI0pAgHLBUTagvWQ', 0, '', '', 'us::erin::', 0, '01a2d98c-a5de-7293-b906-6e09b37c6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a5e4-7ad6-b6bb-e4e4c2b86c6c', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2d98c-a5e4-7ad6-b6bb-e4e4c2b86c6c', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1798946203108, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798946203112, 0, 0, 0, 1798946203112, 0, 2, 2, 'QhfbRNRjO1FsvbS7I8R4nQ', 0, '', 'Wo6Cre2riDnq', 'us::erin::', 0, '01a2d98c-a5e4-7ad6-b6bb-e4e4c2b86c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d98c-a5ec-7bd9-a281-a8a83b4e6c6c', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2d98c-a5ec-7bd9-a281-a8a83b4e6c6c', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1798946203116, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798946203116, 0, 0, 0, 0, 0, 1, 1, 'Sb1IudO7Y2TCAYPPYOPpcQ', 0, '', '', 'us::erin::', 0, '01a2d98c-a5ec-7bd9-a281-a8a83b4e6c6c', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798946195881502 24112 35', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1798946195926008 24109 35', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798946199412316 24113 37', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798946202720872 24260 39', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798946189989, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_additions_id_seq', 16, true);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 56, true);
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
ALTER TABLE ONLY public.marks
    ADD CONSTRAINT marks_pkey PRIMARY KEY (identity, address);
ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_change_key UNIQUE (change);
ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (user_id, workspace);
ALTER TABLE ONLY public.message_ids
    ADD CONSTRAINT message_ids_pkey PRIMARY KEY (part, last_position);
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
CREATE INDEX marks_by_workspace ON public.marks USING btree (workspace);
CREATE INDEX members_by_workspace ON public.members USING btree (workspace, user_id);
CREATE INDEX notes_by_workspace ON public.notes USING btree (workspace);
CREATE INDEX positions_by_address ON public.positions USING btree (address, identity);
CREATE INDEX private_reports_by_recipient ON public.private_reports USING btree (recipient, task_id);
CREATE UNIQUE INDEX schedules_by_name ON public.schedules USING btree (owner, workspace, name);
CREATE INDEX schedules_by_version ON public.schedules USING btree (version);
CREATE INDEX schedules_by_workspace ON public.schedules USING btree (workspace, id);
CREATE INDEX schedules_due ON public.schedules USING btree (due_at) WHERE (due_at > 0);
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
CREATE INDEX tasks_by_state ON public.tasks USING btree (state, created_at) WHERE ((state <> 'completed'::text) AND (created_at >= 0));
CREATE INDEX tasks_by_subject ON public.tasks USING btree (subject_type, subject_id, created_at, id) WHERE (subject_id <> ''::text);
CREATE INDEX tasks_by_target ON public.tasks USING btree (NULLIF(target, assigned_to), created_at) WHERE (NULLIF(target, assigned_to) <> ''::text);
CREATE UNIQUE INDEX tasks_by_token ON public.tasks USING btree (token_hash) WHERE (token_hash <> ''::text);
CREATE INDEX tasks_by_tree ON public.tasks USING btree (tree_id) WHERE (link = ANY (ARRAY['child'::text, 'detached'::text]));
CREATE INDEX tasks_by_workspace ON public.tasks USING btree (workspace, created_at);
CREATE INDEX tasks_calls ON public.tasks USING btree (state, created_at, link) WHERE ((owner <> ''::text) AND (NULLIF(NULLIF(state, 'running'::text), 'assigned'::text) IS NOT NULL));
CREATE INDEX tasks_conversation ON public.tasks USING btree (workspace, conversation_owner, context_id, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text));
CREATE INDEX tasks_deadline ON public.tasks USING btree (deadline_at) WHERE ((deadline_at > 0) AND (ended_at = 0));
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
CREATE INDEX tasks_launch_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (launch <> ''::text));
CREATE INDEX tasks_on_hold ON public.tasks USING btree (workspace, implementation, state, changed_at, id) WHERE ((substr(missed, 1, 5) = 'held:'::text) AND ((wait = ''::text) OR (wait ~~ '%"key":"held"%'::text)));
CREATE UNIQUE INDEX tasks_one_launch ON public.tasks USING btree (launch) WHERE ((launch <> ''::text) AND (ended_at = 0));
CREATE INDEX tasks_open_children ON public.tasks USING btree (parent_id) WHERE ((link = 'child'::text) AND (ended_at = 0));
CREATE INDEX tasks_pool_calls ON public.tasks USING btree (workspace, implementation, precedence DESC, root_caller, priority DESC, tree_id, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner <> ''::text) AND (mode <> 'targeted'::text));
CREATE INDEX tasks_pool_queue ON public.tasks USING btree (workspace, implementation, owner, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'pool'::text));
CREATE INDEX tasks_queued_since ON public.tasks USING btree (changed_at) WHERE ((state = 'queued'::text) AND (changed_at > 0));
CREATE INDEX tasks_self_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'self'::text));
CREATE INDEX tasks_starts ON public.tasks USING btree (target, created_at, id) WHERE (mode = 'start'::text);
CREATE INDEX tasks_target_calls ON public.tasks USING btree (target, precedence DESC, root_caller, priority DESC, tree_id, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner <> ''::text) AND (mode <> 'pool'::text));
CREATE INDEX tasks_target_queue ON public.tasks USING btree (target, owner, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'targeted'::text));
CREATE INDEX tasks_thread ON public.tasks USING btree (workspace, conversation_owner, context_id, implementation, target, gate, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text) AND (ended_at = 0));
CREATE INDEX tasks_untold ON public.tasks USING btree (changed_at) WHERE (told < rev);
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
