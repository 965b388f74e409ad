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
CREATE TABLE public.task_event_trash (
    task_id text NOT NULL COLLATE pg_catalog."C"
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
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 1, 1798879204642, 'vm-8925', 'connect', 'ag::acme::go::1', 'connect', '29a40268-9546-48cc-90ca-88eb1625e36a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 2, 1798879206388, 'vm-8925', 'connect', 'ag::acme::python::1', 'connect', '2eafc864-fc06-4fd6-aa31-a28a5a973d47', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 3, 1798879207665, 'vm-8925', 'connect', 'ag::acme::typescript::1', 'connect', '3ec6daa5-20d9-43e9-925f-a05b219531cb', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 4, 1798879230918, 'vm-8925', 'connect', 'ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', 'connect', '4f784887-6463-45bd-97bb-c84331a79a0c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 5, 1798879230963, 'vm-8925', 'connect', 'ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', 'connect', '07f75eef-ebc4-473f-86e5-51e59fb3e017', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 6, 1798879231836, 'vm-8925', 'connect', 'us::erin::main', 'connect', 'bfc412de-005c-49a7-b78b-49bc67f7d981', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 7, 1798879231975, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 3);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 8, 1798879232149, 'vm-8925', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 9, 1798879232549, 'vm-8925', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2d58e-c21b-7d83-a6f8-abd713882dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 10, 1798879232794, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2d58e-c314-7649-a278-0ff3b8522dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 11, 1798879232858, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 3);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 12, 1798879233582, 'vm-8925', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2d58e-c607-7e1a-beb8-50391cac2dd9', 2);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 13, 1798879234014, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2d58e-c7d4-7152-8218-10929b472dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 14, 1798879234098, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2d58e-c822-78ab-8745-3032c5192dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 15, 1798879235410, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 2);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 16, 1798879236006, 'vm-8925', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2d58e-cf87-7030-9cd0-07baced62dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 17, 1798879237473, 'vm-8925', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2d58e-d54d-77db-b06f-a1128a402dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 18, 1798879237579, 'vm-8925', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2d58e-d5a6-76c6-b173-268900322dd9', 3);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 19, 1798879237976, 'vm-8925', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2d58e-d744-78d8-a240-456e54962dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 20, 1798879238742, 'vm-8925', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2d58e-da19-7cf1-8e52-a744599a2dd9', 1);
INSERT INTO public.audit VALUES ('81f4ac9a4c9112dd', 21, 1798879241174, 'vm-8925', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 2);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798879204658, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798879204658, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798879206432, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798879206432, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798879207810, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798879207810, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'pydantic', '', 'queue', 1798879231850, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'langgraph', '', 'queue', 1798879231863, 0);
INSERT INTO public.call_journal VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 1, 'acme', '\xacf6f40b12047c7133ecd94715e12345', '', '55Cj35t4fOU2WXwts-gPAA', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d0582150170010a1b0806120a737465703a7061792330520b209d80bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 1, 'acme', '\x0f3f5e7739a9abb29cf5497b8f3dde4e', '', 'l-yGK5Ia0nGRMkgfqkmB0w', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d0582150170010a1b0806120a737465703a7061792330520b20c181bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 2, 'acme', '\x27715513f0abf52980dc47ad067d821b', '', 'CRvWi5EqAehY_pY7PNHCVQ', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e23301821350100000038036d0582150170010a180806120b737465703a7363616e2330520720fa82bbacad34');
INSERT INTO public.call_journal VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 3, 'acme', '\xbc7309a4b4a08bb38aa098a1f6eb8356', '1.6.1798879232398', 'GC3--GzgTnJyO6ABY0Ul5w', 2, 978, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616d0582150170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330208e83bbacad344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938383739323332333938');
INSERT INTO public.call_journal VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 2, 'acme', '\xa1e2741ef02d51f8e98c683f84321fd9', '', 'pNFRneI6PrNEWSshbWNqjg', 1, 2099, 1850, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a3c080112286368696c643a666438386433656637626566353764623137383166303135333036663762653923301834350100000038036d0582150170010a5b080212286368696c643a66643838643365663762656635376462313738316630313533303666376265392330522d0a2430316132643538652d633037612d373539372d383539652d386264376432376132646439209b81bbacad340a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233035010000006d0582150170010a770802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233052420a37122430316132643538652d633037612d373539372d383539652d3862643764323761326464391a0f080110011801389381bbacad344001209381bbacad3440010a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233135010000006d0582150170010a790802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233152440a37122430316132643538652d633037612d373539372d383539652d3862643764323761326464391a0f08021001180138b681bbacad34400220b681bbacad34380140020a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233235010000006d0582150170010a80010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302332524b0a3e122430316132643538652d633037612d373539372d383539652d3862643764323761326464391a160803100118023207706179696e673b38c581bbacad3420c581bbacad34380240030a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233335010000006d0582150170010a85010802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233352500a43122430316132643538652d633037612d373539372d383539652d3862643764323761326464391a1b080410011802320c7061696420313020e282ac3b38de81bbacad3420de81bbacad34380340040a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233435010000006d0582150170010aba020802122f726561643a6368696c643a6664383864336566376265663537646231373831663031353330366637626539233023345284020af601122430316132643538652d633037612d373539372d383539652d3862643764323761326464391acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d38a182bbacad348a0a85010a203236366562346237353832643237393039396662316462633963613565653938122430316132643538652d633037612d373539372d383539652d3862643764323761326464391a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420a182bbacad34380440050a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233535010000006d0582150170010ac1010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302335528b010a7e122430316132643538652d633037612d373539372d383539652d3862643764323761326464391a560806100118013205536869703f389d83bbacad344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c10413241374d44424e5056434b4e503647209d83bbacad34380540060a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233635010000006d058215017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 1, 'acme', '\xf6054abc5c8ab87e72a860b7dc495790', '', 'chbi0aUw9ZpvJLvxtVwveA', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d0582150170010a1b0806120a737465703a7061792330520b20f983bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 1, 'acme', '\x872ae47101ca14458f57372f2d505f0f', '', 'qFXvZYL89H4xdJXVVHR_Kg', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d0582150170010a1b0806120a737465703a7061792330520b20ad84bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 1, 'acme', '\x5f0fab5cdd697473805a8c70298da735', '', 'rMJJ4HH73rk5XQ_mJliKug', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d0582150170010a1b0806120a737465703a7061792330520b20b584bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 2, 'acme', '\x86eb4bda73e57f8653fb8b4197943e50', '', 'QtQ_ODGEqx-KddeytXDvpQ', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a2330183a208885bbacad342880dddb0135010000006d058215017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 2, 'acme', '\x3805f642d6cea93f05998f3f9611a003', '', 'zrI31yspdQrFjqBauIdeeQ', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e23301832350100000038036d0582150170010a180806120b737465703a7363616e2330520720b385bbacad34');
INSERT INTO public.call_journal VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 3, 'acme', '\xf91fe7b65a0ebe6442df459fa4ee128f', '1.6.1798879232773', 'zHOap2HGpWbqQ6o15gyVIg', 2, 980, 456, 0, '\x0a0f0802120b737465703a7363616e23300a7d0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d52687174467244415735593423301839350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616d0582150170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330208586bbacad344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938383739323332373733');
INSERT INTO public.call_journal VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 1, 'acme', '\x88991da8b962d4c00391affc723f2179', '', 'BiltEYj2Xj3aSZS8mAeETw', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d0582150170010a1b0806120a737465703a7061792330520b20ac86bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 1, 'acme', '\x03d2964cc562a3e434d3414ef9a3c077', '', '8vdIr_ZxloPFS2NSqqQKWA', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120eb86bbacad34600170010a1b0806120a737465703a7061792330520b20ec86bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 2, 'acme', '\x7ba9291ec43d22879aad63dbca14a353', '', 'IAGyEuQvmr_DJZYtqACHNw', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a2330181020c686bbacad342880dddb0135010000006d058215017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 2, 'acme', '\x1d9c1360727076a216a883d6c5f31fb0', '', 'OAGwnZDGPEV72JS6YvMjUw', 2, 536, 286, 0, '\x0a150802120a737465703a706179233020fd86bbacad340a08080418574202080d0a210801120b737465703a7363616e2330184520c287bbacad343501c41138380370010a180806120b737465703a7363616e2330520720d387bbacad34');
INSERT INTO public.call_journal VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 3, 'acme', '\x410b4401d421cc0ecbc7576f4babc6f5', '1.6.1798879233136', 'ZXKVb4nHeCkx65jQKJyM6Q', 2, 1004, 468, 0, '\x0a160802120b737465703a7363616e233020d888bbacad340a81010801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180120f088bbacad3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020f088bbacad344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938383739323333313336');
INSERT INTO public.call_journal VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 1, 'acme', '\xee5d8c9d9665aaf94916cf2b64282152', '', 'So7vyylZEJjAyS0rENieiA', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120da89bbacad34600170010a1b0806120a737465703a7061792330520b20e389bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 1, 'acme', '\xf0d46db12b7d424c59d204527d6ca7d7', '', 'vYomj-oj10Yhw3SYVGSUBw', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120d68abbacad34600170010a1b0806120a737465703a7061792330520b20ea8abbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 2, 'acme', '\x7826435d5584bdb2effe50ab9ddae493', '', 'IY82DDMF8cS3Ta7cey-pFg', 1, 512, 262, 0, '\x0a150802120a737465703a706179233020fb89bbacad340a09080418ce014202080d0a2208011208736c6565703a233018ad0120a88bbbacad342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 1, 'acme', '\x35184465b1f968d919dd9dbe4c8b6e75', '', 'YVh4uHGdU3GVovCYVNbp7Q', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120c78cbbacad34600170010a1b0806120a737465703a7061792330520b20cc8cbbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 2, 'acme', '\x781fe24f94d1e30239e9cd1dd85622f2', '', 'mU0d0RLhNeluCHJugw_7Ug', 2, 536, 286, 0, '\x0a150802120a737465703a706179233020d88cbbacad340a08080418444202080d0a210801120b737465703a7363616e23301833208b8dbbacad343501c41138380370010a180806120b737465703a7363616e2330520720948dbbacad34');
INSERT INTO public.call_journal VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 3, 'acme', '\xd9d54d7abca97ce4eeb43e817f72f67f', '1.6.1798879233855', 'wh7KvdUUZlq6JIU2YmkF1Q', 2, 1004, 468, 0, '\x0a160802120b737465703a7363616e233020be8ebbacad340a81010801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180120bf8ebbacad3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020bf8ebbacad344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938383739323333383535');
INSERT INTO public.call_journal VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 2, 'acme', '\xf1b1b7e285ecb412a52839945f75e6db', '', 'n3WBXoRaq4kPClmmmQ5YDg', 2, 512, 271, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1b0801120b737465703a7363616e233018f6043501c41138380370010a180806120b737465703a7363616e2330520720d396bbacad34');
INSERT INTO public.call_journal VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 3, 'acme', '\x005eba24f198a7d470a64bee2f9f6dbf', '1.6.1798879235195', '2v4gj5bW7LgQgAMoTAGBCA', 2, 963, 451, 0, '\x0a0f0802120b737465703a7363616e23300a780801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020fb98bbacad344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938383739323335313935');
INSERT INTO public.call_journal VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 2, 'acme', '\x5090b73ecfc96596862fa037e1e1a1ab', '', 'yzedgFbom8Y6azBJFZk0eQ', 1, 2013, 1763, 0, '\x0a150802120a737465703a7061792330208f8bbbacad340a090804188a014202080d0a3e080112286368696c643a30656361366264363464383833386139623031363364646361373863353838372330185020de8bbbacad343501c41138380370010a5b080212286368696c643a30656361366264363464383833386139623031363364646361373863353838372330208c8cbbacad3452260a2430316132643538652d633630372d376531612d626562382d3530333931636163326464390a450801122f726561643a6368696c643a3065636136626436346438383338613962303136336464636137386335383837233023301801209b8cbbacad34355ec5f614600170010a8f010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233020a78cbbacad3452530a48122430316132643538652d633630372d376531612d626562382d3530333931636163326464391a0f08011001180138968cbbacad3440011a0f08021001180138ba8cbbacad34400220ba8cbbacad3440020a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302331180120a78cbbacad3435b5088e06600170010a87010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233120b68cbbacad34524b0a3e122430316132643538652d633630372d376531612d626562382d3530333931636163326464391a160803100118023207706179696e673b38d08cbbacad3420d08cbbacad34380240030a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302332180120b68cbbacad343523388971600170010a8c010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233220cb8cbbacad3452500a43122430316132643538652d633630372d376531612d626562382d3530333931636163326464391a1b080410011802320c7061696420313020e282ac3b38e98cbbacad3420e98cbbacad34380340040a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302333180120cd8cbbacad3435996980e8600170010ac1020802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233320f78cbbacad345284020af601122430316132643538652d633630372d376531612d626562382d3530333931636163326464391acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d389c8dbbacad348a0a85010a206336666331633066303834393263376131386132633061663130306665336337122430316132643538652d633630372d376531612d626562382d3530333931636163326464391a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244209c8dbbacad34380440050a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302334180120f78cbbacad34350f59879f600170010ac8010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233420d68ebbacad34528b010a7e122430316132643538652d633630372d376531612d626562382d3530333931636163326464391a560806100118013205536869703f38df8ebbacad344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c10534a505a414b4759565349425843464d20df8ebbacad34380540060a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302335180120d98ebbacad3435accce30160017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 1, 'acme', '\xe79218d7fade672c909a34b1cea5a97c', '', 'YezTE_SvVXosyixfeOcylg', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120e88fbbacad34600170010a1b0806120a737465703a7061792330520b20ff8fbbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 1, 'acme', '\xa077b15520a4f2a5150a01cc5e098711', '', 'f4Z7L2en5YpSqQVmyt0HTQ', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120f590bbacad34600170010a1b0806120a737465703a7061792330520b20f590bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 2, 'acme', '\x06a1acf01949925cb5a61eae8b915752', '', '76FVCp_K8HcNBbRhaJZaEw', 1, 510, 260, 0, '\x0a150802120a737465703a706179233020a891bbacad340a08080418734202080d0a2108011208736c6565703a2330184020e791bbacad342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 1, 'acme', '\xb5bf36573768965006109d1cb812d981', '', 'FRtrfQ0TVqfW8gkmmGkP6w', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20e092bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 1, 'acme', '\x74c6ee7491fc9ed083d5387a072553c4', '', 'H0RrieKaTk4OilMdKLb3zA', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b208e9cbbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 1, 'acme', '\x3dee8cebe33085f853c1f69d8240a4a3', '', 'gUuOCTJVFknvSqpSLyMEQA', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b208c9cbbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 2, 'acme', '\xd73413ca6ae8426d23b091e8197c7ac9', '', 'yi3ePLqciy48OW862Xf0AA', 1, 493, 252, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2208011208736c6565703a233018f40220819fbbacad342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 1, 'acme', '\x1f49834b30e4e9814dd4181d057f7b07', '', 'U5J3hBb5pm7zX98JjnLVLg', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b2082a1bbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 2, 'acme', '\x1af7c42a43ad52ffab05379f72e9fd47', '', '3vefM4hMtJl_U7_TrT-XqA', 2, 512, 271, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1b0801120b737465703a7363616e233018c5053501c41138380370010a180806120b737465703a7363616e2330520720cba6bbacad34');
INSERT INTO public.call_journal VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 3, 'acme', '\x40aadb10fcdb569a3f2d1937026e6d3d', '1.6.1798879237146', 'mVFQhhpcoZu_tC9JQ_RYrg', 2, 963, 451, 0, '\x0a0f0802120b737465703a7363616e23300a780801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330209aa8bbacad344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938383739323337313436');
INSERT INTO public.call_journal VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 2, 'acme', '\x07d61b7d3d8e9175accba86864371958', '', 'clzeEy3mdVvi6T6kFXvSyQ', 1, 1920, 1679, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a38080112286368696c643a3934356266653965326466323039396661643239613035363837303332663134233018ff013501c41138380370010a54080212286368696c643a3934356266653965326466323039396661643239613035363837303332663134233052260a2430316132643538652d636638372d373033302d396364302d3037626163656436326464390a3c0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023303584575b2f600170010a88010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233052530a48122430316132643538652d636638372d373033302d396364302d3037626163656436326464391a0f08011001180138939fbbacad3440011a0f08021001180138a4a0bbacad34400220a4a0bbacad3440020a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233135e5ec5863600170010a80010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302331524b0a3e122430316132643538652d636638372d373033302d396364302d3037626163656436326464391a160803100118023207706179696e673b3888a3bbacad342088a3bbacad34380240030a3c0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023323573dc5f14600170010a85010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233252500a43122430316132643538652d636638372d373033302d396364302d3037626163656436326464391a1b080410011802320c7061696420313020e282ac3b38d6a5bbacad3420d6a5bbacad34380340040a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233335c98d568d600170010ad6020802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233352a0020a9202122430316132643538652d636638372d373033302d396364302d3037626163656436326464391ae9010805100118032a0a746578742f706c61696e32375b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d38e2a7bbacad348a0a93010a203135376634613765623430306363303530303465643962323962393366386464122430316132643538652d636638372d373033302d396364302d3037626163656436326464391a0b726563656970742e74787422186170706c69636174696f6e2f6f637465742d73747265616d2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420e2a7bbacad34380440050a3c0801122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334355fbd51fa600170010ac1010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334528b010a7e122430316132643538652d636638372d373033302d396364302d3037626163656436326464391a560806100118013205536869703f389ca9bbacad344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c10554f364e3445475a3632424133425734209ca9bbacad34380540060a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233535fc28356460017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 1, 'acme', '\x138e16ddadf6025a3259d9ff498a6997', '', 'Qko0Q9LHHVUZxB_x3hVcZw', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20e1abbbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 2, 'acme', '\xd482647dd1daef37a0c9fad28e497706', '', '15mbcr7WMjtqpBmGd7Vjlg', 1, 493, 252, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2208011208736c6565703a233018d90220f6b1bbacad342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '5d47xPx_-himdDoGmPiLPg', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 2, 'acme', '\x7b622f97dfb265362a866fbf8299843e', '', 'YO1H3-v_Ppse29PWzPTeRQ', 1, 469, 261, 0, '\x0a430806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 4, 'acme', '\x213275619791c8968d74a29bf9903662', '', 'QyKHS2YwEXt7CBTuorg4IA', 2, 919, 242, 0, '\x0a300806122a737465703a726f756e64203120746f6f6c207061792038323766386337396463313562323038203123305200');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 5, 'acme', '\xf56dd265a2dc417dbc93eba3359788ff', '', 'Uy6iLRk-rFaNERzIF9A3RA', 3, 1168, 249, 0, '\x0a370806122f737465703a726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 6, 'acme', '\x72c329e496e04956170388fd2c468e39', '', 'g3siVxIRHaRDLL4Gj0xTBQ', 4, 1429, 261, 0, '\x0a430806123d737465703a726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 7, 'acme', '\x939676cf4bf33bf8c9627439f720bf70', '', 's4Z2ikpIQ4D18dPR9S8ycw', 4, 1637, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 8, 'acme', '\x8949fc0ff4bb28691ddae07a5ac857e9', '', 'JDMt96V1b6mAPJeIHKlpyw', 4, 1845, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'hHCBI2lp98hctV1ajNpmBQ', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', 2, 'acme', '\x8d76eefe1d09543360dd3ebb200f4496', '', 'IJ3rLtha0U5q3az6N-3UWQ', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2066373134313061352d303439392d663638362d356264642d383739643836646133343535233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'EYwJbi12c729wIIEXTyDTg', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 2, 'acme', '\xeb8c24e7b57036637eecf0215a76845b', '', 'Ju8Ee4xgoRDdHXr3e95jhQ', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2030616539333230632d613062372d656538652d356433612d396364656434306233633161233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 1, 'acme', '\xb2794ba1f7572c0f446e381946377036', '', '7Ubgf_JMvr7WtIr4e_nwIg', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20b0afbbacad342801300d');
INSERT INTO public.call_journal VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'Z0EiQ-i0YHex4oF5SoPnJA', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 2, 'acme', '\x59850c6676ba8b48d831069d673f9a71', '', 'Ye7qPdMRsqkHz9nyGWBnzA', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2031646430313163362d343466382d613138662d393230642d656233363934636162353237233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 3, 'acme', '\x90ef8bad39f06a37984406747d7eae09', '', 'SwVdRfQLO4lV24-t18BEyg', 2, 720, 256, 0, '\x0a3e08061236737465703a6e6f646520746f6f6c732062383866363665642d383364622d303864302d353966652d363932663330373064353332233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 4, 'acme', '\x62fd15c71623d8e06e6853ebc9a1e9c0', '', 'jj_UYVFIEoqYr7ekUsQzDQ', 3, 976, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2039326132626436612d366136662d623338632d633761302d323039383866316365396234233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 5, 'acme', '\xc23b6a4ba43852691c56d3ed0e7c451c', '', 'mMBLR8MjApSgBGlrAbzT4w', 3, 1184, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'uMSnAiRr_MDKL4P79Pl7Ng', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 3, 'acme', '\x68baa27d1cbb449f03e550ad3383faef', '', 'kaGR3fQV7Yw56NQ4rjwmMg', 1, 677, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 6, 'acme', '\xc99a0e4169037449606c08a33ff1ed90', '', 'ZS4J3QDvom8i7t20DmU9YQ', 3, 1392, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'nufT8ofjoDFXT8YDfIgUrw', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', 'M8J5npurr5U6JGsh5kNCeQ', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '_WO9bGb8XF8fKocf5sNaHA', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'aFkgg1ygG4u4pasi3P76Gw', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', 'PDh9B7fSx7UHOv3_BSuN9A', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2d58e-d5a6-76c6-b173-268900322dd9', 'langgraph/#01798879237892/01a2d58e-d5a6-76c6-b173-268900322dd9/24ec8b4c1c3fd970/1/00000', 9223372036854775807, 0, 2701, '\x9596c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f23bd589e8d587ceecaee067e03d886c41a3d92a6707265666978b065336230633434323938666331633134c501f53d92a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643561362d373663362d623137332d323638393030333232646439b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f37363530356137662d386364382d343536342d623061662d356536386239396331653234aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132643538652d643561362d373663362d623137332d323638393030333232646439c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230363838322d663230612d363638392d383030302d613132343562363834613039c40f23f98bdc846fe52214cbf983c9ca8ac40f231e51b23381da2e08eaee5c011f20c41d6c92c4083da676616c756573c40f2343226799ec3b265c5a9f534abd49c40a3d92a664656c74617390c501ff3d81a86d6573736167657381a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643561362d373663362d623137332d323638393030333232646439b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f37363530356137662d386364382d343536342d623061662d356536386239396331653234aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132643538652d643561362d373663362d623137332d323638393030333232646439c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032372d30312d30325430383a34303a33372e3838363237332b30303a3030a26964d92431663230363838322d663266362d366438642d383030312d393234366666613738623361ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132643538652d643561362d373663362d623137332d323638393030333232646439d9287368617265642f76616c75652f30313739383837393233373637366266656131662f746872656164c4283d91d92430316132643538652d643561362d373663362d623137332d323638393030333232646439a76561726c696572c40f3d91ac626665613166653332353761d9267368617265642f76616c75652f30313739383837393233373637366266656131662f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233373637366266656131662f6d65737361676573c40f23a15590aee6aff957eadf14282af4d971636865636b706f696e742f62666561316665333235376135303538356138316133333833666438343166642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663266362d366438642d383030312d393234366666613738623361c40f238435aecbf8ff4aa4041c49fcf982c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 'langgraph/#01798879238063/01a2d58e-d71d-7a33-96fd-c1f20e062dd9/939f808c6f37ee03/1/00000', 1, 0, 2504, '\x9595c501e13d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643731642d376133332d393666642d633166323065303632646439b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f36663065356335622d336564612d346161372d623136372d633564303064656262303465aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ea6707265666978b065336230633434323938666331633134c4b26497c42f3d92a6746872656164d92430316132643538652d643731642d376133332d393666642d633166323065303632646439c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230363838322d663365642d366462652d383030302d626531653763613261366630c40f2348b6aa97e757516012cdef4a0bdbc40f23692a7bf92cafbc27ff9428a0505dc40f23c34a0e77eb1584c944c7f0b46d2cc40a3d92a664656c74617390c501bc3d92a676616c75657381a86d6573736167657381a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643731642d376133332d393666642d633166323065303632646439b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f36663065356335622d336564612d346161372d623136372d633564303064656262303465aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132643538652d643731642d376133332d393666642d633166323065303632646439c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032372d30312d30325430383a34303a33382e3035333537322b30303a3030a26964d92431663230363838322d663438662d363462612d383030312d303330653332643836666261ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132643538652d643731642d376133332d393666642d633166323065303632646439d9287368617265642f76616c75652f30313739383837393233373936333964623561622f746872656164c4283d91d92430316132643538652d643731642d376133332d393666642d633166323065303632646439a76561726c696572c40f3d91ac396462356162353763303166d9267368617265642f76616c75652f30313739383837393233373936333964623561622f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233373936333964623561622f6d65737361676573c40f23dcce1f8fba796fa690bce18cc303d971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663438662d363462612d383030312d303330653332643836666261c40f23d95938df7c781fb1eeaa991e9a1fc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph/#01798879238195/01a2d58e-d7d6-73f3-a4e8-c42e94932dd9/cec7ba7e99a8ce44/1/00000', 9223372036854775807, 0, 1968, '\x9595c4b26497c42f3d92a6746872656164d92430316132643538652d643731642d376133332d393666642d633166323065303632646439c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230363838322d663539372d366131322d383030322d386533636666373233356666c40f233160a0333c51c28eab8cc8cafaa7c40f23427d7c412bf34589fec18f1a124dc40f2379f76ce6447e6dae570b9f3cd43dc40a3d92a664656c74617390c4eb3d92a676616c75657382a86d6573736167657381a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643764362d373366332d613465382d633432653934393332646439b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657003a7706172656e747380ab6165746865725f63616c6cd92430316132643538652d643764362d373366332d613465382d633432653934393332646439c5010c3d92aa636865636b706f696e74c4fd6d73677061636b0087a17604a27473d920323032372d30312d30325430383a34303a33382e3138323837332b30303a3030a26964d92431663230363838322d663563612d366636312d383030332d666239636533656137353037ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a86d6573736167657303a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e82a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d65737361676573c4f93d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643764362d373366332d613465382d633432653934393332646439b36d6f64656c5f76616c69646174655f6a736f6ea6707265666978b03163363231393534623962323234363185d9267368617265642f76616c75652f30313739383837393233383135383563306363312f73746570c4033d9103a6746872656164c4273dd92430316132643538652d643731642d376133332d393666642d633166323065303632646439d971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663563612d366636312d383030332d666239636533656137353037c40f238da7b51e73409d95416c6f2e2c66d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233383135383563306363312f6d65737361676573c40f23ffc8e06a6713f341cfd5b84f3ce1a76561726c696572c40f3d91ac356330636331623132383731c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph/#01798879238268/01a2d58e-d7d6-73f3-a4e8-c42e94932dd9/16a03b0e98304466/1/00000', 9223372036854775807, 0, 3038, '\x9599c4b26497c42f3d92a6746872656164d92430316132643538652d643731642d376133332d393666642d633166323065303632646439c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230363838322d663563612d366636312d383030332d666239636533656137353037c40f237d812144888d56bfd4669bc0ca51c40f239c019a2ac132645bdbbede3d1634c40f23e28b130ac56db12f86c15ebd69abc40a3d92a664656c74617390c501f33d92a676616c75657382a86d6573736167657381a47475726e92c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643764362d373366332d613465382d633432653934393332646439b36d6f64656c5f76616c69646174655f6a736f6ec501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f33343261643731312d346334332d346130302d623366382d333232616234333862393536aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a746f6f6c73c4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657004a7706172656e747380ab6165746865725f63616c6cd92430316132643538652d643764362d373366332d613465382d633432653934393332646439c501363d92aa636865636b706f696e74c501266d73677061636b0087a17604a27473d920323032372d30312d30325430383a34303a33382e3234373431312b30303a3030a26964d92431663230363838322d663636382d363837342d383030342d343663633230393837386533ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657304a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c04af6272616e63683a746f3a746f6f6c7304ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23ab88834bdbe2349ae581571065b4c41a3d92a6707265666978b031633632313935346239623232343631c4356c93c40f23abe3ad7dec0c697c8e7e134f83f2c40f231821f56bca456ac64ccc359c6553c40f23daf75d485acf834c8cbb68941c82c5012c3dc501286d73677061636b00c8011c0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9203962316536613032303963336533663661356239613136363833646264356136ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec501093dc501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f33343261643731312d346334332d346130302d623366382d333232616234333862393536aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4bb3dc4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132643538652d643764362d373366332d613465382d633432653934393332646439b36d6f64656c5f76616c69646174655f6a736f6e84d9267368617265642f76616c75652f30313739383837393233383135383563306363312f73746570c4033d9104d971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663636382d363837342d383030342d343663633230393837386533c40f23da51a6ae8bc045d58aeb37eb810ad971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663563612d366636312d383030332d666239636533656137353037c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233383135383563306363312f6d65737361676573c40f230476fef0681af79f9517b63a8e3bc2c2d92f6e6f6465206d6f64656c2031646430313163362d343466382d613138662d393230642d656233363934636162353237');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph/#01798879238331/01a2d58e-d7d6-73f3-a4e8-c42e94932dd9/1070b2709b456895/1/00000', 9223372036854775807, 0, 2129, '\x9597c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2313e60a6cd33252e61ff9f7c97746c41a3d92a6707265666978b031633632313935346239623232343631c4356c93c40f23abe3ad7dec0c697c8e7e134f83f2c40f231821f56bca456ac64ccc359c6553c40f23558fdb4bd7a14058e704f111d173c4e93dc4e66d73677061636b00c7db0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74a470616964b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9276c635f34626131313934312d336334642d343036332d616661652d353164636664343039393732ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a773756363657373b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132643538652d643731642d376133332d393666642d633166323065303632646439c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230363838322d663636382d363837342d383030342d343663633230393837386533c40f234a9573fb831392c7e71bf65d0119c40f23950af1e4bd9a0730b6396dea539fc41d6c92c4083da676616c756573c40f2310fc8734c92de573a58990167921c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f2313e60a6cd33252e61ff9f7c97746c4193d92af6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657005a7706172656e747380ab6165746865725f63616c6cd92430316132643538652d643764362d373366332d613465382d633432653934393332646439c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032372d30312d30325430383a34303a33382e3332313934332b30303a3030a26964d92431663230363838322d663731652d363763662d383030352d616366393636653830313963ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657305a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c05af6272616e63683a746f3a746f6f6c7305ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d6573736167657384d9267368617265642f76616c75652f30313739383837393233383135383563306363312f73746570c4033d9105d971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663636382d363837342d383030342d343663633230393837386533c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233383135383563306363312f6d65737361676573c40f23104d2b2ee96196757309700b04ffd971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663731652d363763662d383030352d616366393636653830313963c40f23c37110b1a52752aa5b764049115bc2c2d92f6e6f646520746f6f6c732062383866363665642d383364622d303864302d353966652d363932663330373064353332');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph/#01798879238422/01a2d58e-d7d6-73f3-a4e8-c42e94932dd9/74b418a9c3bf4a41/1/00000', 9223372036854775807, 0, 2575, '\x9599c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23bd3503b22424f8c7c5841391b5bfc41a3d92a6707265666978b031633632313935346239623232343631c4576c95c40f23abe3ad7dec0c697c8e7e134f83f2c40f231821f56bca456ac64ccc359c6553c40f23558fdb4bd7a14058e704f111d173c40f2384e803b7b1ecc664664d75a637c0c40f2396916247d91133a96e10536ee6cfc5012e3dc5012a6d73677061636b00c8011e0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203838633132313464613866393538303962333132653161386432396361306538ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec5010b3dc501076d73677061636b00c7fc0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f36663833366536632d396631322d343038382d613363302d376634656334663363376466aa746f6f6c5f63616c6c739184a46e616d65a473686970a46172677380a26964a473686970a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132643538652d643731642d376133332d393666642d633166323065303632646439c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230363838322d663731652d363763662d383030352d616366393636653830313963c40f236eca3f523651ca5f15d5a6de7747c40f2385df7ffa872ed3edd9600a1aa941c41d6c92c4083da676616c756573c40f231d83a87c930f640bbdb8ef9e7f0dc40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f233e84f9cd99734be1f9ce4f781fcfc4193d92af6272616e63683a746f3a746f6f6c73c4056e756c6c00c4466c94c40f23abe3ad7dec0c697c8e7e134f83f2c40f231821f56bca456ac64ccc359c6553c40f23558fdb4bd7a14058e704f111d173c40f2384e803b7b1ecc664664d75a637c0c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657006a7706172656e747380ab6165746865725f63616c6cd92430316132643538652d643764362d373366332d613465382d633432653934393332646439c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032372d30312d30325430383a34303a33382e3430393531362b30303a3030a26964d92431663230363838322d663766342d363465312d383030362d653239626464313139633834ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657306a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c06af6272616e63683a746f3a746f6f6c7306ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c05a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d6573736167657384d9267368617265642f76616c75652f30313739383837393233383135383563306363312f73746570c4033d9106d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233383135383563306363312f6d65737361676573c40f23a756b469b847f07df6987528e741d971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663731652d363763662d383030352d616366393636653830313963c0d971636865636b706f696e742f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663766342d363465312d383030362d653239626464313139633834c40f237d85f30280d52fbda66b5c5429edc2c2d92f6e6f6465206d6f64656c2039326132626436612d366136662d623338632d633761302d323039383866316365396234');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph/#01798879238511/01a2d58e-d7d6-73f3-a4e8-c42e94932dd9/43ac8b48e6b61a9b/1/00000', 9223372036854775807, 0, 1186, '\x9591c501143d84a47461736bd92438316439666531642d653131322d376330662d356238652d323234653232313539326635a470617468b57e5f5f70726567656c5f70756c6c2c20746f6f6c73a8616e73776572656481d9203965393630646264343331636462363135333330323863646136373135346239c2a67772697465739193fdad5f5f696e746572727570745f5fc4856d73677061636b0091c7790293af6c616e6767726170682e7479706573a9496e7465727275707483a576616c756581a9746f6f6c5f63616c6c82a46e616d65a473686970a9617267756d656e747380a26964d9203965393630646264343331636462363135333330323863646136373135346239af726573706f6e73655f736368656d61c083d98e7772697465732f39646235616235376330316636343435363631363761363866333532336433642f33616231393063633135393766656133333163666434383366356232316237392f31663230363838322d663766342d363465312d383030362d6532396264643131396338342f3739346666633532626239643162653765326236636232613464333033613962c40f23f42935692e19c745d0541a9f0ca2d92a61736b657273206f66203839643764376434373333346265383531383132356261383330376466363361c4073d91a473686970d92b616374696f6e73206f66203839643764376434373333346265383531383132356261383330376466363361c4293d81a473686970d9203634333663336662666432623665363936336232633036663865343731336633c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph/#01798879238603/01a2d58e-d7d6-73f3-a4e8-c42e94932dd9/fd628263d1cc2721/1/00000', 9223372036854775807, 0, 1288, '\x9594c4343d82a86f63636173696f6ed9203965393630646264343331636462363135333330323863646136373135346239a5676976656ec2c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23b42cb349c5bb8d23c1d6292c239ec41a3d92a6707265666978b031633632313935346239623232343631c4576c95c40f23abe3ad7dec0c697c8e7e134f83f2c40f231821f56bca456ac64ccc359c6553c40f23558fdb4bd7a14058e704f111d173c40f2384e803b7b1ecc664664d75a637c0c40f239347bb3aefbd6d079bfe1e11176cc501093dc501056d73677061636b00c7fa0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d92954686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203838633132313464613866393538303962333132653161386432396361306538ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e83b0617070726f76616c206f662073686970c40f23174db49f8b0e52829de12aac4ccfa777616974696e67c42f3d81d92431663230363838322d663766342d363465312d383030362d65323962646431313963383491a5746f6f6c73d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233383135383563306363312f6d65737361676573c40f23c3bfff734f2e8f559dd2629322e9c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic_ai/#01798879241744/01a2d58e-e4d3-7715-a270-5d0d26e42dd9/33242c054fb6088c/1/00000', 9223372036854775807, 0, 3218, '\x9596c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23ff78b7d82e9cc204b52945dc42d4c41a3d92a6707265666978b037316161613662616338643730616366c4396c93c40f23a60128dcb197ca038994e1e87416c4136291c40f235872f661965c14abaf13e14bdb31c40f233f3708c1b2c3f67d4c28f8af1f37c501c43dc501c05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3635373130325a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc504003dc503fc5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3635373130325a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34312e3635363631385a222c226475726174696f6e223a225054302e30303037383453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132643538652d653464332d373731352d613237302d356430643236653432646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501423dc5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3537333239335a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3537333835305a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132643538652d653464332d373731352d613237302d356430643236653432646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cd3dc501c97b226e756d626572223a312c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20325d7d5d222c22656e717565756564223a5b5d7d85d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393234313439323865336562342f6d65737361676573c40f23a0f9ba77c82766ac39cfec0d8e4fa86d65737361676573c4286c92c40f23a60128dcb197ca038994e1e87416c4136291c40f235872f661965c14abaf13e14bdb31a5726f756e64c40f230a26d96b2d1ec1b078b4606cd43da87072657669657773c4023d90a772656d61726b73c4033d91a0c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2d58e-da19-7cf1-8e52-a744599a2dd9', 'pydantic_ai/#01798879241114/01a2d58e-da19-7cf1-8e52-a744599a2dd9/bd9f348cef57cca1/1/00000', 9223372036854775807, 0, 2407, '\x9594c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f239dff6024a089812b4373b1bd9fc5c41a3d92a6707265666978b065336230633434323938666331633134c4346c92c4063da47475726ec4286c92c40f23165fc2bc3306143f8ef2e8eb2763c4136291c40f23cc6a96993ecce735e6fcd8cc62c9c503cc3dc503c85b7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34302e3237313236325a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34302e3237303733375a222c226475726174696f6e223a225054302e30313635393953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132643538652d646131392d376366312d386535322d613734343539396132646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d646131392d376366312d386535322d613734343539396132646439222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cc3dc501c85b7b227061727473223a5b7b22636f6e74656e74223a5b226c6f6f6b222c225468652066696c6520276465736b2e706e67273a222c7b2264617461223a22595342776147393062773d3d222c226d656469615f74797065223a22696d6167652f706e67222c2276656e646f725f6d65746164617461223a6e756c6c2c226b696e64223a2262696e617279222c226964656e746966696572223a226465736b2e706e67227d5d2c2274696d657374616d70223a22323032372d30312d30325430383a34303a33392e3032343432355a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30325430383a34303a33392e3032373730335a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132643538652d646131392d376366312d386535322d613734343539396132646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d646131392d376366312d386535322d613734343539396132646439222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383837393233383833303835383832392f636f6e766572736174696f6ec4283d91d92430316132643538652d646131392d376366312d386535322d613734343539396132646439d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393233383833303835383832392f6d65737361676573c40f23ee86e01555028995b18b556c69c6a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 'pydantic_ai/#01798879241369/01a2d58e-e3ba-7a5a-bdac-4553cd882dd9/334e4f415a95f7fb/1/00000', 1, 0, 2264, '\x9594c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f2345568e54a52520b021f2bff2b33cc41a3d92a6707265666978b065336230633434323938666331633134c4346c92c4063da47475726ec4286c92c40f23fed2b9ae6535970ed3f01fca9195c4136291c40f23442de219e874dcb5f949201312e6c503c53dc503c15b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3233363337325a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34312e3233313833355a222c226475726174696f6e223a225054302e30303531383853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501443dc501405b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3230333338355a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3230333931365a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383837393234313139303863323763652f636f6e766572736174696f6ec4283d91d92430316132643538652d653362612d376135612d626461632d343535336364383832646439d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393234313139303863323763652f6d65737361676573c40f2342a2504b716a8e07c70ca6fab1e8a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic_ai/#01798879241619/01a2d58e-e4d3-7715-a270-5d0d26e42dd9/f699ebed1dbdc1a8/1/00000', 9223372036854775807, 0, 1067, '\x9591c501803d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3537333239335a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3537333835305a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132643538652d653464332d373731352d613237302d356430643236653432646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5da6707265666978b03731616161366261633864373061636681d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393234313439323865336562342f6d65737361676573c40f2301fef6aa9ea7af70a9d9e73f23a7c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic_ai/#01798879243290/01a2d58e-e4d3-7715-a270-5d0d26e42dd9/e45f079067acaf2d/1/00000', 9223372036854775807, 0, 1292, '\x9593c501773dc501735b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3635373130325a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23abd8fb9d1d5e3f3943d361ca6995c41a3d92a6707265666978b037316161613662616338643730616366c4396c93c40f23a60128dcb197ca038994e1e87416c4136291c40f235872f661965c14abaf13e14bdb31c40f239ae5dc57c38452d7192953141fa882ad726573756c74206f6620706179c40f239ae5dc57c38452d7192953141fa8d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393234313439323865336562342f6d65737361676573c40f23b7dd2adbf9aacc8e56d3413bbbc3c2c2d923726f756e64203120746f6f6c2070617920383237663863373964633135623230382031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic_ai/#01798879243341/01a2d58e-e4d3-7715-a270-5d0d26e42dd9/a4217e589e0d71e7/1/00000', 9223372036854775807, 0, 670, '\x959081ad66696e616c20726573756c7473c4063d91a3706179c2c2d928726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic_ai/#01798879243533/01a2d58e-e4d3-7715-a270-5d0d26e42dd9/11da5c1622174d90/1/00000', 9223372036854775807, 0, 3480, '\x9597c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2374ef7ceca894ed81b925e926962ec41a3d92a6707265666978b037316161613662616338643730616366c45f6c95c40f23a60128dcb197ca038994e1e87416c4136291c40f235872f661965c14abaf13e14bdb31c40f23f208726c20637a99b4d3169e8e85c4136291c40f23eab301344069797a272de4d103b5c40f23f13a3fb273728454ef0d4ac75c84c501c63dc501c25b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34332e3437343535345a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc504023dc503fe5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032372d30312d30325430383a34303a34332e3437343535345a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34332e3436313833395a222c226475726174696f6e223a225054302e30313332333853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132643538652d653464332d373731352d613237302d356430643236653432646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501d43dc501d05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34332e3332323939375a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34332e3338353736365a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132643538652d653464332d373731352d613237302d356430643236653432646439222c22636f6e766572736174696f6e5f6964223a2230316132643538652d653362612d376135612d626461632d343535336364383832646439222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501ce3dc501ca7b226e756d626572223a322c227573616765223a7b22696e7075745f746f6b656e73223a3130302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a322c22746f6f6c5f63616c6c73223a317d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20345d7d5d222c22656e717565756564223a5b5d7dc44e6c94c40f23a60128dcb197ca038994e1e87416c4136291c40f235872f661965c14abaf13e14bdb31c40f23f208726c20637a99b4d3169e8e85c4136291c40f23eab301344069797a272de4d103b586d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393234313439323865336562342f6d65737361676573c40f23d091be24da438d3716c99d91a4a8ad726573756c74206f6620706179c0ad66696e616c20726573756c7473c0a5726f756e64c40f232759adef1d33bc0b31455f9dbdb4a86d65737361676573c40f239f00a01e8f84a16040b154654f5aa772656d61726b73c4043d92a0a0c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic_ai/#01798879243544/01a2d58e-e4d3-7715-a270-5d0d26e42dd9/9fb47fa4ac404ebf/1/00000', 9223372036854775807, 0, 1386, '\x9593c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f233c9f64feb061b63155b5e40c0597c41a3d92a6707265666978b037316161613662616338643730616366c45f6c95c40f23a60128dcb197ca038994e1e87416c4136291c40f235872f661965c14abaf13e14bdb31c40f23f208726c20637a99b4d3169e8e85c4136291c40f23eab301344069797a272de4d103b5c40f23bea18556d605f8f1268de9e69719c501a23dc5019e5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34332e3437343535345a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83b0617070726f76616c206f662073686970c4143d82a86f63636173696f6ea132a5676976656ec2af617070726f76616c20322073686970c4173d82a86d65746164617461a46e756c6ca5737465707380d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393234313439323865336562342f6d65737361676573c40f23b1e93f1b03c8cc4f375b0b460f2ac2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', 0, 1, 2701, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 0, 1, 2504, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 1, 7, 14688, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 0, 1, 2407, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 0, 1, 2264, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 1, 7, 13377, 1, 0);
INSERT INTO public.call_steps VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232044, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232202, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"a04dd8a49be891b3e859f929114a374d","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798879232390, 18, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232506, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232561, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232574, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"aad421ff474fe02173b40ac117253374","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798879232710, 9, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232818, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879232880, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"dbe6f9156e8e63fca0f9bf7ab8897cae","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798879233109, 125, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879233266, 9, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879233427, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879233617, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"a7c5111d8f99747146444a91b81d2d59","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798879233842, 139, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879234054, 24, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879234206, 25, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879234606, 104, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"4cd77511bbff914e4945b1269826eb02","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798879235179, 214, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879235704, 16, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879235704, 12, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879236489, 96, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"1c821730238325be3ec65ca52ac7e5b1","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798879237200, 161, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879237667, 50, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', 'node model f71410a5-0499-f686-5bdd-879d86da3455', 'acme', 1, 0, 'application/json', 434, '\x5b226563393130363764633563326461383030623263323365336632663566376537222c202273616964205b312c205c226e6f6465206d6f64656c2066373134313061352d303439392d663638362d356264642d3837396438366461333435355c222c20747275652c2066616c73652c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c226c635f37363530356137662d386364382d343536342d623061662d3565363862393963316532345c225d222c202274657874225d', '', 1798879237904, 78, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 'node model 0ae9320c-a0b7-ee8e-5d3a-9cded40b3c1a', 'acme', 1, 0, 'application/json', 434, '\x5b223238626138643139653834633063623639643336626463353532626166656464222c202273616964205b312c205c226e6f6465206d6f64656c2030616539333230632d613062372d656538652d356433612d3963646564343062336331615c222c20747275652c2066616c73652c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c226c635f36663065356335622d336564612d346161372d623136372d6335643030646562623034655c225d222c202274657874225d', '', 1798879238078, 55, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798879238174, 53, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'node model 1dd011c6-44f8-a18f-920d-eb3694cab527', 'acme', 1, 0, 'application/json', 227, '\x5b226139353463663266643863306538343531356636386538623264343834643035225d', '', 1798879238271, 58, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'node tools b88f66ed-83db-08d0-59fe-692f3070d532', 'acme', 1, 0, 'application/json', 227, '\x5b223233303965396530316361653339396130353438343735666465336138643837225d', '', 1798879238334, 39, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'node model 92a2bd6a-6a6f-b38c-c7a0-20988f1ce9b4', 'acme', 1, 0, 'application/json', 227, '\x5b226462316464633461336263316366623133626466613736383331366635333866225d', '', 1798879238425, 60, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1130, '\x7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34302e3237313236325a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34302e3237303733375a222c226475726174696f6e223a225054302e30313635393953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223766646337383061393765346163363438633835313761396331616235656531227d7d', '', 1798879241022, 747, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1123, '\x7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3233363337325a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34312e3233313833355a222c226475726174696f6e223a225054302e30303531383853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223464643031326631363936356236346164306435323332636665666461633834227d7d', '', 1798879241298, 43, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1150, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34312e3635373130325a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34312e3635363631385a222c226475726174696f6e223a225054302e30303037383453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798879241695, 39, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'round 1 tool pay 827f8c79dc15b208 1', 'acme', 1, 0, 'application/json', 217, '\x7b22726573756c74223a2270616964222c226b696e64223a22746f6f6c5f72657475726e227d', '', 1798879243306, 1472, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'round 1 result of pay eadbb9ded5617e39 1', 'acme', 1, 0, 'application/json', 188, '\x6e756c6c', '', 1798879243353, 13, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'round 2 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1152, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032372d30312d30325430383a34303a34332e3437343535345a222c22726571756573745f74696d657374616d70223a22323032372d30312d30325430383a34303a34332e3436313833395a222c226475726174696f6e223a225054302e30313332333853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798879243482, 16, 1);
INSERT INTO public.call_tokens VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 50, 2);
INSERT INTO public.call_tokens VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 50, 1);
INSERT INTO public.call_tokens VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 100, 2);
INSERT INTO public.callback_key VALUES ('1c8023a6-ef65-4394-8d83-b217f4ae7c41ce07db3f-5677-4b28-aaae-1f58b4ecb87b');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-idle', '\x6c6f6f6b', 0, 1798879237546, 1798879237546, '01a2d58e-d5a6-76c6-b173-268900322dd9', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-purchase', '\x68656c6c6f', 0, 1798879238102, 1798879238102, '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-idle', '\x6c6f6f6b', 0, 1798879238683, 1798879238683, '01a2d58e-da19-7cf1-8e52-a744599a2dd9', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-purchase', '\x68656c6c6f', 0, 1798879241427, 1798879241427, '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 1);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.file_links VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 'b9c5ec121619911c69428336832fefc1', 'call', 1798879231954);
INSERT INTO public.file_links VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '8efed98875cf49c16e8b717d7320baf9', 'handler', 1798879232081);
INSERT INTO public.file_links VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '8efed98875cf49c16e8b717d7320baf9', 'call', 1798879232135);
INSERT INTO public.file_links VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 'b9c5ec121619911c69428336832fefc1', 'call', 1798879232147);
INSERT INTO public.file_links VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', '266eb4b7582d279099fb1dbc9ca5ee98', 'handler', 1798879232224);
INSERT INTO public.file_links VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 'a04dd8a49be891b3e859f929114a374d', 'handler', 1798879232279);
INSERT INTO public.file_links VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', '266eb4b7582d279099fb1dbc9ca5ee98', 'call', 1798879232279);
INSERT INTO public.file_links VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 'a04dd8a49be891b3e859f929114a374d', 'step', 1798879232389);
INSERT INTO public.file_links VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '8fe809cfb4bfeb0fb8a7dda40d68fb3a', 'call', 1798879232484);
INSERT INTO public.file_links VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '51fcb54b8afd9a947abc7f1af7bc2af3', 'handler', 1798879232513);
INSERT INTO public.file_links VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', '0c5caa504f4927910b8b17b71442bf34', 'call', 1798879232520);
INSERT INTO public.file_links VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', '8fe809cfb4bfeb0fb8a7dda40d68fb3a', 'call', 1798879232541);
INSERT INTO public.file_links VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '51fcb54b8afd9a947abc7f1af7bc2af3', 'call', 1798879232566);
INSERT INTO public.file_links VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', '5af11f82136455b39318790479060271', 'handler', 1798879232589);
INSERT INTO public.file_links VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', '2856c52150730501555ebc24e82f2f35', 'handler', 1798879232598);
INSERT INTO public.file_links VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', '5af11f82136455b39318790479060271', 'call', 1798879232644);
INSERT INTO public.file_links VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 'aad421ff474fe02173b40ac117253374', 'handler', 1798879232646);
INSERT INTO public.file_links VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', '2856c52150730501555ebc24e82f2f35', 'call', 1798879232659);
INSERT INTO public.file_links VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 'aad421ff474fe02173b40ac117253374', 'step', 1798879232701);
INSERT INTO public.file_links VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 'bdda9d56a85b6c7887167f7d6ff4a6a4', 'call', 1798879232788);
INSERT INTO public.file_links VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', '9ecb3bc6ca77903d8d0b95a30b0c1edd', 'handler', 1798879232825);
INSERT INTO public.file_links VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', '02e05312b7e4c35e715d42cd3d75ecdd', 'call', 1798879232843);
INSERT INTO public.file_links VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', '9ecb3bc6ca77903d8d0b95a30b0c1edd', 'call', 1798879232853);
INSERT INTO public.file_links VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', '313fb2ee20115f2e303e99da5ee7c00e', 'handler', 1798879232940);
INSERT INTO public.file_links VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', '313fb2ee20115f2e303e99da5ee7c00e', 'call', 1798879232984);
INSERT INTO public.file_links VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 'dbe6f9156e8e63fca0f9bf7ab8897cae', 'handler', 1798879232984);
INSERT INTO public.file_links VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 'dbe6f9156e8e63fca0f9bf7ab8897cae', 'step', 1798879233109);
INSERT INTO public.file_links VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', '0887d8cba7b1a600a5167ab7267a087e', 'call', 1798879233195);
INSERT INTO public.file_links VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '85ee418ac62ee113576afe96bf96b45f', 'call', 1798879233273);
INSERT INTO public.file_links VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 'f7943a2717b0c7d9c73626c957730653', 'handler', 1798879233295);
INSERT INTO public.file_links VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 'f7943a2717b0c7d9c73626c957730653', 'call', 1798879233470);
INSERT INTO public.file_links VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '84b8815bd2d3f418caa50d207b7a7975', 'handler', 1798879233497);
INSERT INTO public.file_links VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '84b8815bd2d3f418caa50d207b7a7975', 'call', 1798879233547);
INSERT INTO public.file_links VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', '85ee418ac62ee113576afe96bf96b45f', 'call', 1798879233558);
INSERT INTO public.file_links VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 'c6fc1c0f08492c7a18a2c0af100fe3c7', 'handler', 1798879233643);
INSERT INTO public.file_links VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 'a7c5111d8f99747146444a91b81d2d59', 'handler', 1798879233688);
INSERT INTO public.file_links VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 'c6fc1c0f08492c7a18a2c0af100fe3c7', 'call', 1798879233690);
INSERT INTO public.file_links VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 'a7c5111d8f99747146444a91b81d2d59', 'step', 1798879233824);
INSERT INTO public.file_links VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', '85a43e9d3f839ed5aa87869b5cdc4fc1', 'call', 1798879234007);
INSERT INTO public.file_links VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', '31385f20d24d6f395dea9c9d9232858e', 'handler', 1798879234069);
INSERT INTO public.file_links VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 'b8b2e913b45620c645c5cc62a65c80f7', 'call', 1798879234084);
INSERT INTO public.file_links VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', '85a43e9d3f839ed5aa87869b5cdc4fc1', 'call', 1798879234112);
INSERT INTO public.file_links VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', '31385f20d24d6f395dea9c9d9232858e', 'call', 1798879234139);
INSERT INTO public.file_links VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', '5cbc8b09dfaa87d67ef9dc5b9e1e3aea', 'handler', 1798879234259);
INSERT INTO public.file_links VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', '5cbc8b09dfaa87d67ef9dc5b9e1e3aea', 'call', 1798879234286);
INSERT INTO public.file_links VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', '64df3fc7fde65415fc715f11463ee119', 'handler', 1798879234790);
INSERT INTO public.file_links VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', '4cd77511bbff914e4945b1269826eb02', 'handler', 1798879234993);
INSERT INTO public.file_links VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', '64df3fc7fde65415fc715f11463ee119', 'call', 1798879234995);
INSERT INTO public.file_links VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', '4cd77511bbff914e4945b1269826eb02', 'step', 1798879235177);
INSERT INTO public.file_links VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 'a8dd9bb484610395bf52e8aa3d62114f', 'call', 1798879235406);
INSERT INTO public.file_links VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 'cf260f0fc1c2f0a7e73fef79db1ca208', 'call', 1798879235484);
INSERT INTO public.file_links VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 'ca82ce733ac5e522564fa43f629957ad', 'handler', 1798879235817);
INSERT INTO public.file_links VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', '6987f0b1ca01c11f3ace6be84cdde493', 'handler', 1798879235818);
INSERT INTO public.file_links VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 'ca82ce733ac5e522564fa43f629957ad', 'call', 1798879235976);
INSERT INTO public.file_links VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 'cf260f0fc1c2f0a7e73fef79db1ca208', 'call', 1798879235987);
INSERT INTO public.file_links VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', '6987f0b1ca01c11f3ace6be84cdde493', 'call', 1798879236150);
INSERT INTO public.file_links VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', '157f4a7eb400cc05004ed9b29b93f8dd', 'handler', 1798879236899);
INSERT INTO public.file_links VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', '1c821730238325be3ec65ca52ac7e5b1', 'handler', 1798879237046);
INSERT INTO public.file_links VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', '157f4a7eb400cc05004ed9b29b93f8dd', 'call', 1798879237072);
INSERT INTO public.file_links VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', '1c821730238325be3ec65ca52ac7e5b1', 'step', 1798879237199);
INSERT INTO public.file_links VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', '784bb18ee775d2e5a2ffd7d075eda730', 'call', 1798879237462);
INSERT INTO public.file_links VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', '8fa9ad5f8d2e47b3010cbe12dd8e6d7a', 'call', 1798879237546);
INSERT INTO public.file_links VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 'd697a7e390c212f6ab190d9f4a1ce50d', 'handler', 1798879237822);
INSERT INTO public.file_links VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', '784bb18ee775d2e5a2ffd7d075eda730', 'call', 1798879237962);
INSERT INTO public.file_links VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 'd697a7e390c212f6ab190d9f4a1ce50d', 'call', 1798879237970);
INSERT INTO public.file_links VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 'a5b78a3648d5d0059cd65ea278263d23', 'handler', 1798879238327);
INSERT INTO public.file_links VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 'a5b78a3648d5d0059cd65ea278263d23', 'call', 1798879238479);
INSERT INTO public.file_links VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', '002aa0717747a593bdf9db6a388655eb', 'call', 1798879238683);
INSERT INTO public.files VALUES ('b9c5ec121619911c69428336832fefc1', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '2KE7S4EQEUE7USG2DT2JYALJDK', 'stored', 1798879231850, 1798882831951, 0);
INSERT INTO public.files VALUES ('8efed98875cf49c16e8b717d7320baf9', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'GL74RV5ZVQ5XHRIOBXW5KW4RNI', 'stored', 1798879232081, 1798882832114, 0);
INSERT INTO public.files VALUES ('266eb4b7582d279099fb1dbc9ca5ee98', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'RZLT46D7SMC2JKYXZFDQ5YJH3F', 'stored', 1798879232224, 1798882832251, 0);
INSERT INTO public.files VALUES ('a04dd8a49be891b3e859f929114a374d', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'YUEXLV7NQD6ME23L4M6TJOCFBT', 'stored', 1798879232279, 1798882832381, 0);
INSERT INTO public.files VALUES ('8fe809cfb4bfeb0fb8a7dda40d68fb3a', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'PHZRD3G6LII5O4GBK4CIQY3POL', 'stored', 1798879232465, 1798882832482, 0);
INSERT INTO public.files VALUES ('0c5caa504f4927910b8b17b71442bf34', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '76U7BY5JCYVLEPBLHWXXU32GZY', 'stored', 1798879232502, 1798882832519, 0);
INSERT INTO public.files VALUES ('51fcb54b8afd9a947abc7f1af7bc2af3', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'YWLDFZP6TBHVLOGEF3ZBRHB64D', 'stored', 1798879232513, 1798882832539, 0);
INSERT INTO public.files VALUES ('5af11f82136455b39318790479060271', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'MDZKJ7CV2RSJKEKJFNJI2P3ZRM', 'stored', 1798879232589, 1798882832635, 0);
INSERT INTO public.files VALUES ('2856c52150730501555ebc24e82f2f35', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'V3L7Q2B6JHXZBA2PH7FZRLEODL', 'stored', 1798879232598, 1798882832643, 0);
INSERT INTO public.files VALUES ('aad421ff474fe02173b40ac117253374', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'VHJKLGYQ2ZEOU4QN4WY47HZZYM', 'stored', 1798879232646, 1798882832683, 0);
INSERT INTO public.files VALUES ('bdda9d56a85b6c7887167f7d6ff4a6a4', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'OBWPPWGR4XC27FRJZRRUTVIZ5Y', 'stored', 1798879232784, 1798882832787, 0);
INSERT INTO public.files VALUES ('9ecb3bc6ca77903d8d0b95a30b0c1edd', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'JFHE7ZYHWWVC6GHZQUB6FTPBGD', 'stored', 1798879232825, 1798882832838, 0);
INSERT INTO public.files VALUES ('02e05312b7e4c35e715d42cd3d75ecdd', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'EKXC3FKC4SRRYK3SUFDAVO3G4Q', 'stored', 1798879232796, 1798882832838, 0);
INSERT INTO public.files VALUES ('313fb2ee20115f2e303e99da5ee7c00e', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'Z4RA7YQKQZRJNEALQMXPBG7PKP', 'stored', 1798879232940, 1798882832962, 0);
INSERT INTO public.files VALUES ('dbe6f9156e8e63fca0f9bf7ab8897cae', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'VINMUHZM4TL5CQY3BCYIAL3U5A', 'stored', 1798879232984, 1798882833093, 0);
INSERT INTO public.files VALUES ('0887d8cba7b1a600a5167ab7267a087e', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '2RRTCKJSV55YHDAZFYVJ6YSY2L', 'stored', 1798879233173, 1798882833186, 0);
INSERT INTO public.files VALUES ('85ee418ac62ee113576afe96bf96b45f', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '6FCYQRJJTH6QDWQZKMFQ4ORHB2', 'stored', 1798879233219, 1798882833254, 0);
INSERT INTO public.files VALUES ('f7943a2717b0c7d9c73626c957730653', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '2EWVXQV4W5TM66VWJVJRERDG6C', 'stored', 1798879233295, 1798882833442, 0);
INSERT INTO public.files VALUES ('84b8815bd2d3f418caa50d207b7a7975', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'WJ2TUCEOFFHJNXVSVSWVDR7LZR', 'stored', 1798879233497, 1798882833541, 0);
INSERT INTO public.files VALUES ('c6fc1c0f08492c7a18a2c0af100fe3c7', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '62U2JZNYNWMMJVTYEKS2F227OS', 'stored', 1798879233643, 1798882833676, 0);
INSERT INTO public.files VALUES ('a7c5111d8f99747146444a91b81d2d59', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', '333GXEFU6L55FGEBHVRWKKUMKY', 'stored', 1798879233688, 1798882833812, 0);
INSERT INTO public.files VALUES ('85a43e9d3f839ed5aa87869b5cdc4fc1', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'EUPO6MI5SHR6UI4KHGUB3STHSV', 'stored', 1798879233974, 1798882833998, 0);
INSERT INTO public.files VALUES ('b8b2e913b45620c645c5cc62a65c80f7', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'RL5BBWBJQTWCHNHUFWBXCHBLQ2', 'stored', 1798879234021, 1798882834080, 0);
INSERT INTO public.files VALUES ('31385f20d24d6f395dea9c9d9232858e', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'SFEH2ESIZDRCEVHBD2MY4OY3E3', 'stored', 1798879234069, 1798882834083, 0);
INSERT INTO public.files VALUES ('5cbc8b09dfaa87d67ef9dc5b9e1e3aea', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'FDNRM7RTKH3TIJVP5T662I3I35', 'stored', 1798879234259, 1798882834278, 0);
INSERT INTO public.files VALUES ('64df3fc7fde65415fc715f11463ee119', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'SVYEOXWKABN62LK73GAFLMZHMX', 'stored', 1798879234790, 1798882834844, 0);
INSERT INTO public.files VALUES ('4cd77511bbff914e4945b1269826eb02', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'TEZOXQZNALCTDGNSIWQQB5XGJP', 'stored', 1798879234993, 1798882835123, 0);
INSERT INTO public.files VALUES ('a8dd9bb484610395bf52e8aa3d62114f', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'TTWWCGU6QUZXZV7FKTFDDVKZXX', 'stored', 1798879235370, 1798882835401, 0);
INSERT INTO public.files VALUES ('cf260f0fc1c2f0a7e73fef79db1ca208', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '23MEHYCOUESGXXDZO4U2CAZPSV', 'stored', 1798879235428, 1798882835468, 0);
INSERT INTO public.files VALUES ('ca82ce733ac5e522564fa43f629957ad', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'O4RYTL7H7CS4JHLWXKLPCFIX3Y', 'stored', 1798879235817, 1798882835843, 0);
INSERT INTO public.files VALUES ('6987f0b1ca01c11f3ace6be84cdde493', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'XT6GLONDMDSBRNFO23B57MR7YB', 'stored', 1798879235818, 1798882835875, 0);
INSERT INTO public.files VALUES ('157f4a7eb400cc05004ed9b29b93f8dd', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'QME7POZMQWVUQXSZM4FDJFWEWI', 'stored', 1798879236899, 1798882836989, 0);
INSERT INTO public.files VALUES ('1c821730238325be3ec65ca52ac7e5b1', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'KHVSN4V4Q62R7FLVJGCSDO3XRW', 'stored', 1798879237046, 1798882837162, 0);
INSERT INTO public.files VALUES ('8fa9ad5f8d2e47b3010cbe12dd8e6d7a', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', '5CYR7D5RBUSXLKQKNAARV4QQMI', 'stored', 1798879237501, 1798882837533, 0);
INSERT INTO public.files VALUES ('d697a7e390c212f6ab190d9f4a1ce50d', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'RIQMHZU2AGWUEFWG2ZRLC57BOQ', 'stored', 1798879237822, 1798882837891, 0);
INSERT INTO public.files VALUES ('a5b78a3648d5d0059cd65ea278263d23', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'XVX4HWD6PTMIFATKJPMK4CZVBN', 'stored', 1798879238327, 1798882838406, 0);
INSERT INTO public.files VALUES ('002aa0717747a593bdf9db6a388655eb', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'GSADLNGPGRWQAK4SVNMKHPQQGT', 'stored', 1798879238648, 1798882838679, 0);
INSERT INTO public.files VALUES ('784bb18ee775d2e5a2ffd7d075eda730', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'OOCZAODKVTRPID7RAMRSRVU4W7', 'stored', 1798879237357, 1798882837448, 0);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-02 08:39:59.103073');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-02 08:39:59.118215');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-02 08:39:59.12321');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-02 08:39:59.125174');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-02 08:39:59.130539');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-02 08:39:59.134417');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-02 08:39:59.142379');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-02 08:39:59.168966');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-02 08:39:59.171859');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-02 08:39:59.174399');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-02 08:39:59.185116');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-02 08:39:59.187005');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-02 08:39:59.19099');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-02 08:39:59.193065');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-02 08:39:58.570164');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-02 08:39:58.598145');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-02 08:39:58.607194');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-02 08:39:58.617209');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-02 08:39:58.624068');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-02 08:39:58.6376');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-02 08:39:58.6422');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-02 08:39:58.657989');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-02 08:39:58.663605');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-02 08:39:58.670209');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-02 08:39:58.675504');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-02 08:39:58.688837');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-02 08:39:58.72048');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-02 08:39:58.741208');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-02 08:39:58.749912');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-02 08:39:58.755299');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-02 08:39:58.773237');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-02 08:39:58.832489');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-02 08:39:58.843988');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-02 08:39:58.891959');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-02 08:39:58.902421');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-02 08:39:58.912029');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-02 08:39:58.915562');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-02 08:39:58.92069');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-02 08:39:58.936406');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-02 08:39:58.940669');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-02 08:39:58.956432');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-02 08:39:58.965269');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-02 08:39:58.978295');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-02 08:39:59.011562');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-02 08:39:59.021734');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-02 08:39:59.03166');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-02 08:39:59.043027');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-02 08:39:59.047911');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-02 08:39:59.057167');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-02 08:39:59.067307');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-02 08:39:59.071022');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-02 08:39:59.078769');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-02 08:39:59.08321');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-02 08:39:59.086315');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-02 08:39:59.090698');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-02 08:39:59.195903');
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 318304831819, 1798879199706, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 321601160854, 1798879199689, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 317912227570, 1798879199692, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 317912227570, 1798879199692, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798879204611, NULL, NULL, NULL, NULL, 1798879204615);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798879206375, NULL, NULL, NULL, NULL, 1798879206376);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798879207649, NULL, NULL, NULL, NULL, 1798879207651);
INSERT INTO public.marks VALUES ('ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', 'ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', 'acme', 1798879230883, NULL, NULL, NULL, NULL, 1798879230886);
INSERT INTO public.marks VALUES ('ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', 'ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', 'acme', 1798879230949, NULL, NULL, NULL, NULL, 1798879230950);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798879231808, NULL, NULL, NULL, NULL, 1798879231814);
INSERT INTO public.members VALUES ('erin', 'acme', 1798882831000, 0, 1, 1798879231811);
INSERT INTO public.model_tokens VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 'function::model', 50, 2);
INSERT INTO public.model_tokens VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 'function::model', 50, 1);
INSERT INTO public.model_tokens VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'function::model', 100, 2);
INSERT INTO public.packed_events VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 3, 1, 'opening', '', '', '\x000001a2d58ebfd2000001a2d58ebff8000100070000706179696e673b', 1798879232007, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232069, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232147, 1, 3, 542, 0, '{"files":"[{\"id\":\"8efed98875cf49c16e8b717d7320baf9\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879232460, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2d58e-c07a-7597-859e-8bd7d27a2dd9\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2d58e-c07a-7597-859e-8bd7d27a2dd9\",\"question\":6,\"token\":\"A2A7MDBNPVCKNP6G\",\"asker\":\"01a2d58e-c07a-7597-859e-8bd7d27a2dd9\"},\"token\":\"A2A7MDBNPVCKNP6G\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 3, 1, 'opening', '', '', '\x000001a2d58ec093000001a2d58ec0b6000100070000706179696e673b', 1798879232197, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232222, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232289, 1, 3, 542, 0, '{"files":"[{\"id\":\"266eb4b7582d279099fb1dbc9ca5ee98\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879232413, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484032412,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"A2A7MDBNPVCKNP6G\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798879232398\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 3, 1, 'opening', '', '', '\x000001a2d58ec208000001a2d58ec217000100070000706179696e673b', 1798879232554, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232586, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232644, 1, 3, 542, 0, '{"files":"[{\"id\":\"5af11f82136455b39318790479060271\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879232780, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484032779,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"ZYECCW7USVXYVTNI\",\"ordered\":true,\"showing\":\"1.6.1798879232773\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 3, 1, 'opening', '', '', '\x000001a2d58ec34b000001a2d58ec366000100070000706179696e673b', 1798879232880, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232932, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232985, 1, 3, 542, 0, '{"files":"[{\"id\":\"313fb2ee20115f2e303e99da5ee7c00e\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879233148, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484033147,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"RQ7HNFAI5AXRODRO\",\"ordered\":true,\"showing\":\"1.6.1798879233136\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 3, 1, 'opening', '', '', '\x000001a2d58ec4f9000001a2d58ec545000100070000706179696e673b', 1798879233427, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879233486, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879233551, 1, 3, 542, 0, '{"files":"[{\"id\":\"84b8815bd2d3f418caa50d207b7a7975\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879233957, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2d58e-c607-7e1a-beb8-50391cac2dd9\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2d58e-c607-7e1a-beb8-50391cac2dd9\",\"question\":6,\"token\":\"SJPZAKGYVSIBXCFM\",\"asker\":\"01a2d58e-c607-7e1a-beb8-50391cac2dd9\"},\"token\":\"SJPZAKGYVSIBXCFM\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 3, 1, 'opening', '', '', '\x000001a2d58ec616000001a2d58ec63a000100070000706179696e673b', 1798879233616, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879233641, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879233692, 1, 3, 542, 0, '{"files":"[{\"id\":\"c6fc1c0f08492c7a18a2c0af100fe3c7\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879233887, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484033884,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"SJPZAKGYVSIBXCFM\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798879233855\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 3, 1, 'opening', '', '', '\x000001a2d58ec824000001a2d58ec8a7000100070000706179696e673b', 1798879234606, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879234738, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798879235007, 1, 3, 570, 0, '{"files":"[{\"id\":\"64df3fc7fde65415fc715f11463ee119\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879235362, 1, 3, 920, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484035362,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"4KAOZHRC5OJSAQSS\",\"ordered\":true,\"showing\":\"1.6.1798879235195\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 3, 1, 'opening', '', '', '\x000001a2d58ecd9c000001a2d58ece12000100070000706179696e673b', 1798879235704, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879235783, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798879235986, 1, 3, 570, 0, '{"files":"[{\"id\":\"ca82ce733ac5e522564fa43f629957ad\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879237345, 1, 3, 986, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2d58e-cf87-7030-9cd0-07baced62dd9\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2d58e-cf87-7030-9cd0-07baced62dd9\",\"question\":6,\"token\":\"UO6N4EGZ62BA3BW4\",\"asker\":\"01a2d58e-cf87-7030-9cd0-07baced62dd9\"},\"token\":\"UO6N4EGZ62BA3BW4\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 3, 1, 'opening', '', '', '\x000001a2d58ecf93000001a2d58ed024000100070000706179696e673b', 1798879236488, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879236822, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798879237090, 1, 3, 570, 0, '{"files":"[{\"id\":\"157f4a7eb400cc05004ed9b29b93f8dd\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879237276, 1, 3, 934, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484037275,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"UO6N4EGZ62BA3BW4\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798879237146\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', 3, 1, 'opening', '', '', '\x000001a2d58ed5aa000001a2d58ed5f60001000c00006c6f6f6b2b612070686f746f', 1798879237886, 1, 1, 251, 0, '{"step":"node model f71410a5-0499-f686-5bdd-879d86da3455"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', 4, 1, 'status', 'completed', '', '\x', 1798879237910, 1, 1, 315, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 3, 1, 'opening', '', '', '\x000001a2d58ed727000001a2d58ed72700010005000068656c6c6f', 1798879238064, 1, 1, 244, 0, '{"step":"node model 0ae9320c-a0b7-ee8e-5d3a-9cded40b3c1a"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 4, 1, 'status', 'completed', '', '\x', 1798879238099, 1, 1, 308, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 1, 1, 'status', 'queued', '', '\x', 1798879238110, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 2, 1, 'status', 'running', '', '\x', 1798879238110, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798879238271, 1, 1, 316, 0, '{"step":"node model 1dd011c6-44f8-a18f-920d-eb3694cab527"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 4, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798879238334, 1, 2, 494, 0, '{"step":"node tools b88f66ed-83db-08d0-59fe-692f3070d532"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 5, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798879238425, 1, 3, 684, 0, '{"step":"node model 92a2bd6a-6a6f-b38c-c7a0-20988f1ce9b4"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 6, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798879238640, 1, 3, 1053, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484038631,\"timeout\":604800000,\"key\":\"6900e42fdfb58b87efdfb41f93f28d7c\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"IJT5QKR3NTRJDWDW\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 3, 1, 'opening', '', '', '\x000001a2d58eda1b000001a2d58eda910001000c00006c6f6f6b2b612070686f746f', 1798879241001, 1, 1, 258, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a327d', 1798879241053, 1, 2, 418, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', 5, 1, 'status', 'completed', '', '\x', 1798879241134, 1, 2, 482, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 3, 1, 'opening', '', '', '\x000001a2d58ee3c6000001a2d58ee3c600010005000068656c6c6f', 1798879241278, 1, 1, 251, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798879241354, 1, 2, 411, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 5, 1, 'status', 'completed', '', '\x', 1798879241413, 1, 2, 475, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 1, 1, 'status', 'queued', '', '\x', 1798879241459, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 2, 1, 'status', 'running', '', '\x', 1798879241459, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798879241735, 1, 1, 288, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798879241778, 1, 2, 429, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798879243353, 1, 3, 600, 0, '{"step":"round 1 result of pay eadbb9ded5617e39 1"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798879243525, 1, 4, 760, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798879243538, 1, 5, 903, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798879243568, 1, 5, 1357, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484043561,\"timeout\":604800000,\"key\":\"2bc933ceaf36a3b7770d0e6e60509d68\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=\",\"choices\":[\"approve\",\"deny\"],\"decisions\":{\"tool-approved\":\"approve\",\"tool-denied\":\"deny\"}},\"token\":\"7NBV6TQQVMAPIVPA\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::langgraph', 'acme', 0, 1023, 0, 0, 0, 0, 0, '81f4ac9a4c9112dd', '[{"gateway":"81f4ac9a4c9112dd","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798879230901);
INSERT INTO public.pools VALUES ('tb::acme::pydantic', 'acme', 0, 1023, 0, 0, 0, 0, 0, '81f4ac9a4c9112dd', '[{"gateway":"81f4ac9a4c9112dd","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798879230957);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798879204611, 1798879204623);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798879206375, 1798879206383);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798879207649, 1798879207659);
INSERT INTO public.positions VALUES ('ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', 'ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', 1023, 1798879230883, 1798879230895);
INSERT INTO public.positions VALUES ('ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', 'ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', 1023, 1798879230949, 1798879230954);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798879231808, 1798879231822);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798879199272);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798879199290);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798879199291);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798879199291);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798879199291);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798879199291);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798879199291);
INSERT INTO public.task_counts VALUES ('acme', 'y1798879243572726 9000 78', 20, 0, 34356);
INSERT INTO public.task_events VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232873, 1, 3, 542, 0, '{"files":"[{\"id\":\"9ecb3bc6ca77903d8d0b95a30b0c1edd\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 6, 1, 'status', 'hibernated', '', '\x', 1798879232849, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798882832847,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 2, 1, 'status', 'running', '', '\x', 1798879233222, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879233266, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879233294, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 1, 1, 'status', 'queued', '', '\x', 1798879233195, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879233497, 1, 3, 542, 0, '{"files":"[{\"id\":\"f7943a2717b0c7d9c73626c957730653\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879235782, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 6, 1, 'status', 'hibernated', '', '\x', 1798879236654, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798882836064,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 2, 1, 'status', 'running', '', '\x', 1798879237561, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879237765, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 1, 1, 'status', 'queued', '', '\x', 1798879237962, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 2, 1, 'status', 'running', '', '\x', 1798879238042, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879238174, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879238261, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798879238495, 1, 3, 570, 0, '{"files":"[{\"id\":\"a5b78a3648d5d0059cd65ea278263d23\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', 6, 1, 'status', 'hibernated', '', '\x', 1798879233517, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798882833510,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 1, 1, 'status', 'queued', '', '\x', 1798879237462, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 1, 1, 'status', 'queued', '', '\x', 1798879232484, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 2, 1, 'status', 'running', '', '\x', 1798879232501, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879232503, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232511, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 1, 1, 'status', 'queued', '', '\x', 1798879232541, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 2, 1, 'status', 'running', '', '\x', 1798879232557, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879232559, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232570, 1, 3, 542, 0, '{"files":"[{\"id\":\"51fcb54b8afd9a947abc7f1af7bc2af3\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232592, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879232661, 1, 3, 542, 0, '{"files":"[{\"id\":\"2856c52150730501555ebc24e82f2f35\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', 6, 1, 'status', 'hibernated', '', '\x', 1798879232675, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798882832668,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 1, 1, 'status', 'queued', '', '\x', 1798879232788, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 2, 1, 'status', 'running', '', '\x', 1798879232796, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879232808, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879232823, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 1, 1, 'status', 'queued', '', '\x', 1798879234007, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879234068, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879234158, 1, 3, 542, 0, '{"files":"[{\"id\":\"31385f20d24d6f395dea9c9d9232858e\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798879234256, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 1, 1, 'status', 'queued', '', '\x', 1798879235406, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 2, 1, 'status', 'running', '', '\x', 1798879234021, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879234054, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 1, 1, 'status', 'queued', '', '\x', 1798879234112, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 2, 1, 'status', 'running', '', '\x', 1798879234156, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879234205, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798879234291, 1, 3, 542, 0, '{"files":"[{\"id\":\"5cbc8b09dfaa87d67ef9dc5b9e1e3aea\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', 6, 1, 'status', 'hibernated', '', '\x', 1798879234374, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798882834315,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 2, 1, 'status', 'running', '', '\x', 1798879235544, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879235704, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798879236190, 1, 3, 570, 0, '{"files":"[{\"id\":\"6987f0b1ca01c11f3ace6be84cdde493\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 3, 1, 'text', '', '', '\x706179696e673b', 1798879237667, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798879237972, 1, 3, 570, 0, '{"files":"[{\"id\":\"d697a7e390c212f6ab190d9f4a1ce50d\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', 6, 1, 'status', 'hibernated', '', '\x', 1798879238680, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798882838480,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_waits VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '01a2d58e-c07a-7597-859e-8bd7d27a2dd9');
INSERT INTO public.task_waits VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '01a2d58e-c607-7e1a-beb8-50391cac2dd9');
INSERT INTO public.task_waits VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', '01a2d58e-cf87-7030-9cd0-07baced62dd9');
INSERT INTO public.tasks VALUES ('01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '', '', '01a2d58e-bfd0-7000-a089-e3f5f790a399', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b9c5ec121619911c69428336832fefc1\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798879231954, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2d58e-c07a-7597-859e-8bd7d27a2dd9"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2d58e-c07a-7597-859e-8bd7d27a2dd9","question":6,"token":"A2A7MDBNPVCKNP6G","asker":"01a2d58e-c07a-7597-859e-8bd7d27a2dd9"},"token":"A2A7MDBNPVCKNP6G","ordered":true}', 'queued', '', 1798879232460, 1798879231992, 0, 0, 0, 1798879292460, 4, 4, 'pNFRneI6PrNEWSshbWNqjg', 0, '', 'n-sXtluIpTfN 32X9CO_AviZA', 'us::erin::', 1, '01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c314-7649-a278-0ff3b8522dd9', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2d58e-c314-7649-a278-0ff3b8522dd9', '', '', '01a2d58e-c314-7000-8803-7e507a140cfd', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"bdda9d56a85b6c7887167f7d6ff4a6a4\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798879232788, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798882832847,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798879232849, 1798879232796, 0, 0, 0, 1798882832847, 4, 4, 'IAGyEuQvmr_DJZYtqACHNw', 0, '', 'LeYSqc2lygIO uJrtJY_Arg2v', 'us::erin::', 1, '01a2d58e-c314-7649-a278-0ff3b8522dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c34a-7888-863d-8dd7f5e52dd9', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2d58e-c34a-7888-863d-8dd7f5e52dd9', '', '', '01a2d58e-c349-7000-9bb0-a4a56ee26252', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"02e05312b7e4c35e715d42cd3d75ecdd\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798879232843, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484033147,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"RQ7HNFAI5AXRODRO","ordered":true,"showing":"1.6.1798879233136"}', 'queued', '', 1798879233148, 1798879232870, 0, 0, 0, 1799484033147, 4, 4, 'ZXKVb4nHeCkx65jQKJyM6Q', 0, '', 'DtgD4bKB2Jap t7oBkT0mJ6Uw', 'us::erin::', 1, '01a2d58e-c34a-7888-863d-8dd7f5e52dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '', '', '01a2d58e-c4e7-7000-8145-d4733ac4d6f5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"85ee418ac62ee113576afe96bf96b45f\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798879233273, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2d58e-c607-7e1a-beb8-50391cac2dd9"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2d58e-c607-7e1a-beb8-50391cac2dd9","question":6,"token":"SJPZAKGYVSIBXCFM","asker":"01a2d58e-c607-7e1a-beb8-50391cac2dd9"},"token":"SJPZAKGYVSIBXCFM","ordered":true}', 'queued', '', 1798879233957, 1798879233349, 0, 0, 0, 1798879293957, 4, 4, 'yzedgFbom8Y6azBJFZk0eQ', 0, '', 'Tdc8POmhID72 sIhN-qTcn0av', 'us::erin::', 1, '01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', 'pydantic-purchase', '', '01a2d58e-e3b5-7000-a6bd-057597b69a94', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798879241147, 'completed', 1, 'ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', '', '', '', '', '', '', '', '', '', '', 1798879241413, 1798879241158, 1798879241413, 0, 0, 0, 2, 2, 'NiwpuYTiad8owav2XgettA', 0, '', 'HYTz35QOStbM VrEH8pt129pc', 'us::erin::', 1, '01a2d58e-e3ba-7a5a-bdac-4553cd882dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-e4d3-7715-a270-5d0d26e42dd9', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', 'pydantic-purchase', '', '01a2d58e-e4d3-7000-be56-ee1cb7a44606', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798879241427, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799484043561,"timeout":604800000,"key":"2bc933ceaf36a3b7770d0e6e60509d68","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=","choices":["approve","deny"],"decisions":{"tool-approved":"approve","tool-denied":"deny"}},"token":"7NBV6TQQVMAPIVPA"}', 'queued', '', 1798879243568, 1798879241459, 0, 0, 0, 1799484043561, 2, 2, 'K2g1Qd9oIjbvq38ergfyNQ', 0, '', 'Y1gHRnQr2PKi mMF6LWlNonK-', 'us::erin::', 1, '01a2d58e-e4d3-7715-a270-5d0d26e42dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c07a-7597-859e-8bd7d27a2dd9', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', '', '', 'child hy6Hj-9Lt_Qed414wXWjEE-L4ME955dLhHW032vslhE', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b9c5ec121619911c69428336832fefc1\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9"],"seed":"ae86fc4ed4b182b904dc75e8788b6078","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798879232147, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484032448,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"A2A7MDBNPVCKNP6G","ordered":true,"showing":"1.6.1798879232398"}', 'queued', '', 1798879232413, 1798879232182, 0, 0, 0, 1799484032448, 5, 5, '5SHpnvVJn1SlDNyBom6ySg', 0, '', 'DNMFbyiGtX3s bGKMb_Qz8HIn', 'ag::acme::go::1', 1, '01a2d58e-bfd0-7b2d-ae0e-fa2524bc2dd9', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '', '', '01a2d58e-c1e3-7000-a2f6-59523856c1f4', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"8fe809cfb4bfeb0fb8a7dda40d68fb3a\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798879232484, 'running', 1, 'ag::acme::go::1', 'ag::acme::go::1', '29a40268-9546-48cc-90ca-88eb1625e36a', '81f4ac9a4c9112dd', '', '', '', '', '', '', '', 1798879232501, 1798879232501, 0, 0, 0, 0, 3, 3, 'AF0aAWSdrGkQACuSTdJoNg', 0, '2eeecabc-1a6a-4ac7-8dac-d68aed35a5ec', 'Oizx2omEh1Ad', 'us::erin::', 1, '01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c21b-7d83-a6f8-abd713882dd9', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '01a2d58e-c1e3-7b23-92c9-0860470a2dd9', '', '', 'child BtfexiO5b1Jr5AQ0jFJd5gLCpicDlkq5AoshxUsO074', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"8fe809cfb4bfeb0fb8a7dda40d68fb3a\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2d58e-c1e3-7b23-92c9-0860470a2dd9"],"seed":"79229b31815bc01da6320bf50e59d802","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798879232541, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798882832668,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798879232675, 1798879232557, 0, 0, 0, 1798882832668, 4, 4, 'QtQ_ODGEqx-KddeytXDvpQ', 0, '', 'NdVjEDEru0ki 5DElFJp73psC', 'ag::acme::go::1', 1, '01a2d58e-c1e3-7b23-92c9-0860470a2dd9', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c208-7892-90e1-d683a3b82dd9', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2d58e-c208-7892-90e1-d683a3b82dd9', '', '', '01a2d58e-c208-7000-81d2-429bfeccdca8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"0c5caa504f4927910b8b17b71442bf34\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798879232520, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484032779,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"ZYECCW7USVXYVTNI","ordered":true,"showing":"1.6.1798879232773"}', 'queued', '', 1798879232780, 1798879232535, 0, 0, 0, 1799484032779, 4, 4, 'zHOap2HGpWbqQ6o15gyVIg', 0, '', 'yRWvgTPrX5JZ Q0CuSlHoHNlo', 'us::erin::', 1, '01a2d58e-c208-7892-90e1-d683a3b82dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', '', '', '01a2d58e-c4aa-7000-89a7-c50987b3e5a6', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"0887d8cba7b1a600a5167ab7267a087e\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798879233195, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798882833510,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798879233517, 1798879233222, 0, 0, 0, 1798882833510, 4, 4, 'IY82DDMF8cS3Ta7cey-pFg', 0, '', 'ZDPhNfZhDG8q cVTKtF7YpOOl', 'us::erin::', 1, '01a2d58e-c4aa-7ecf-8137-cce91aa62dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c607-7e1a-beb8-50391cac2dd9', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', '', '', 'child McLFsmydjq9DztS2iSVva3Lr17Q2IKmEivqi6ewHvF8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"85ee418ac62ee113576afe96bf96b45f\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2d58e-c4f2-74dc-aa4e-355c5a202dd9"],"seed":"15657823c2afa5ddc6b089a2eec666dd","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798879233558, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484033952,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"SJPZAKGYVSIBXCFM","ordered":true,"showing":"1.6.1798879233855"}', 'queued', '', 1798879233887, 1798879233594, 0, 0, 0, 1799484033952, 5, 5, 'usq9igXobutaA37sGR5qjw', 0, '', 'wRzOXfR4m4e0 jWEVD2BEU4iG', 'ag::acme::python::1', 1, '01a2d58e-c4f2-74dc-aa4e-355c5a202dd9', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c7d4-7152-8218-10929b472dd9', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2d58e-c7d4-7152-8218-10929b472dd9', '', '', '01a2d58e-c7d3-7000-904c-fe7f04158061', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"85a43e9d3f839ed5aa87869b5cdc4fc1\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798879234007, 'running', 1, 'ag::acme::python::1', 'ag::acme::python::1', '2eafc864-fc06-4fd6-aa31-a28a5a973d47', '81f4ac9a4c9112dd', '', '', '', '', '', '', '', 1798879234021, 1798879234021, 0, 0, 0, 0, 3, 3, '_2PsFkLe5pizcwgov30xNA', 0, 'fe320533-dfcd-4942-baeb-a47dc7c5c272', 'L0p1F8eos0l3', 'us::erin::', 1, '01a2d58e-c7d4-7152-8218-10929b472dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c82b-7034-9ec9-6133ab822dd9', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2d58e-c7d4-7152-8218-10929b472dd9', '01a2d58e-c7d4-7152-8218-10929b472dd9', '', '', 'child 1ucEh5ChV40V-pJXgg9CyFpevQhNA06mKkRLvERaoik', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"85a43e9d3f839ed5aa87869b5cdc4fc1\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2d58e-c7d4-7152-8218-10929b472dd9"],"seed":"e7a52f60bcdb317faf591d01a5813797","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798879234112, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798882834315,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798879234374, 1798879234156, 0, 0, 0, 1798882834315, 4, 4, '76FVCp_K8HcNBbRhaJZaEw', 0, '', '7rmsNZbI6EIw T8UhmEIOykvA', 'ag::acme::python::1', 1, '01a2d58e-c7d4-7152-8218-10929b472dd9', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-c822-78ab-8745-3032c5192dd9', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2d58e-c822-78ab-8745-3032c5192dd9', '', '', '01a2d58e-c822-7000-9ef7-ff637454ef22', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b8b2e913b45620c645c5cc62a65c80f7\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798879234084, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484035362,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"4KAOZHRC5OJSAQSS","ordered":true,"showing":"1.6.1798879235195"}', 'queued', '', 1798879235362, 1798879234215, 0, 0, 0, 1799484035362, 4, 4, 'qgetawrytXIs1m6Xe0ctVQ', 0, '', 'f82tw_S9TP9u wMCo7WoGhIe7', 'us::erin::', 1, '01a2d58e-c822-78ab-8745-3032c5192dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', '', '', '01a2d58e-cd4b-7000-ba88-fcaba62a56c6', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"a8dd9bb484610395bf52e8aa3d62114f\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798879235406, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798882836064,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798879236654, 1798879235544, 0, 0, 0, 1798882836064, 4, 4, 'BIMsrt-kphgvHq_DDQ6qXg', 0, '', 'y07KRf6a9J1k 8kslEyrNRaBy', 'us::erin::', 1, '01a2d58e-cd4b-7e5a-a6ff-46b071b32dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-cf87-7030-9cd0-07baced62dd9', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2d58e-cd93-72f9-9556-42d0de402dd9', '01a2d58e-cd93-72f9-9556-42d0de402dd9', '', '', 'child vGZIPu_JdVxzB0vgc2FCbaRTXbDRUrVATyoGS8jslVg', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"cf260f0fc1c2f0a7e73fef79db1ca208\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2d58e-cd93-72f9-9556-42d0de402dd9"],"seed":"e8417cbf5830070e72419f10f20e3cd8","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798879235987, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484037334,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"UO6N4EGZ62BA3BW4","ordered":true,"showing":"1.6.1798879237146"}', 'queued', '', 1798879237276, 1798879236132, 0, 0, 0, 1799484037334, 5, 5, 'zJFa-RVN78W6J066IsMtVw', 0, '', 'sUtkFA7Tnitj AABvObmNTVur', 'ag::acme::typescript::1', 1, '01a2d58e-cd93-72f9-9556-42d0de402dd9', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-cd93-72f9-9556-42d0de402dd9', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2d58e-cd93-72f9-9556-42d0de402dd9', '', '', '01a2d58e-cd8d-7000-b4c5-85b552d08b10', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"cf260f0fc1c2f0a7e73fef79db1ca208\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798879235484, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2d58e-cf87-7030-9cd0-07baced62dd9"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2d58e-cf87-7030-9cd0-07baced62dd9","question":6,"token":"UO6N4EGZ62BA3BW4","asker":"01a2d58e-cf87-7030-9cd0-07baced62dd9"},"token":"UO6N4EGZ62BA3BW4","ordered":true}', 'queued', '', 1798879237345, 1798879235602, 0, 0, 0, 1798879297345, 4, 4, '3_4pcxQi7xATKzC-Ucb3BA', 0, '', '-vgTiOnxk9m_ 2VGYc1GUpYzJ', 'us::erin::', 1, '01a2d58e-cd93-72f9-9556-42d0de402dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-d54d-77db-b06f-a1128a402dd9', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2d58e-d54d-77db-b06f-a1128a402dd9', '', '', '01a2d58e-d54c-7000-94e8-3feaabd9a68e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"784bb18ee775d2e5a2ffd7d075eda730\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798879237462, 'running', 1, 'ag::acme::typescript::1', 'ag::acme::typescript::1', '3ec6daa5-20d9-43e9-925f-a05b219531cb', '81f4ac9a4c9112dd', '', '', '', '', '', '', '', 1798879237561, 1798879237561, 0, 0, 0, 0, 3, 3, '75y7FzGdhUf94UCU_nJ5vA', 0, '00ec4f66b9addfb74623aad1485c2326', 'fr6hFB79W2Cr', 'us::erin::', 1, '01a2d58e-d54d-77db-b06f-a1128a402dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-d5a6-76c6-b173-268900322dd9', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2d58e-d5a6-76c6-b173-268900322dd9', 'langgraph-idle', '', '01a2d58e-d5a5-7000-bc88-84d53baee400', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"8fa9ad5f8d2e47b3010cbe12dd8e6d7a\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798879237546, 'completed', 1, 'ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', '', '', '', '', '', '', '', '', '', '', 1798879237910, 1798879237622, 1798879237910, 0, 0, 0, 4, 4, 'BDo1EHmcoCiG0nmZIys12Q', 0, '', 'yArCPhjofO0r ClvMgTrie7pU', 'us::erin::', 1, '01a2d58e-d5a6-76c6-b173-268900322dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-d71d-7a33-96fd-c1f20e062dd9', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2d58e-d71d-7a33-96fd-c1f20e062dd9', 'langgraph-purchase', '', '01a2d58e-d71c-7000-8a9a-ad65e1b01176', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798879237917, 'completed', 1, 'ta::acme::langgraph::agent-ededb277-c8de-8214-82d7-6cf6eb0d9b5b', '', '', '', '', '', '', '', '', '', '', 1798879238099, 1798879237927, 1798879238099, 0, 0, 0, 2, 2, 'C4kFG7-ZKqlyIs9soZbzfA', 0, '', 'CZpsrSh1sRaL 2fG4a_es6Kfp', 'us::erin::', 1, '01a2d58e-d71d-7a33-96fd-c1f20e062dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', 'langgraph-purchase', '', '01a2d58e-d7d5-7000-892e-5e3270093f4c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798879238102, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799484038631,"timeout":604800000,"key":"6900e42fdfb58b87efdfb41f93f28d7c","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"IJT5QKR3NTRJDWDW"}', 'queued', '', 1798879238640, 1798879238110, 0, 0, 0, 1799484038631, 2, 2, 'ZWuSKuyVgYA1u0FgkiMjvg', 0, '', 'miCiaeGmbUga gWEAP_xNlB7t', 'us::erin::', 1, '01a2d58e-d7d6-73f3-a4e8-c42e94932dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-d744-78d8-a240-456e54962dd9', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2d58e-d54d-77db-b06f-a1128a402dd9', '01a2d58e-d54d-77db-b06f-a1128a402dd9', '', '', 'child RPdZcLtRBDGKs4wqlVRyDHbH0VPvj4e-LTOFtdCXqWY', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"784bb18ee775d2e5a2ffd7d075eda730\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2d58e-d54d-77db-b06f-a1128a402dd9"],"seed":"2ef4985ecd4d49165af1ee3799256f41","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798879237962, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798882838480,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798879238680, 1798879238042, 0, 0, 0, 1798882838480, 4, 4, '0r6gLC6V59qoYGcTYqXlzQ', 0, '', 'Elf85AyXlNo8 aaBUdx1KvQpk', 'ag::acme::typescript::1', 1, '01a2d58e-d54d-77db-b06f-a1128a402dd9', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-da19-7cf1-8e52-a744599a2dd9', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2d58e-da19-7cf1-8e52-a744599a2dd9', 'pydantic-idle', '', '01a2d58e-da19-7000-878f-2264ecc1c1a2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"002aa0717747a593bdf9db6a388655eb\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798879238683, 'completed', 1, 'ta::acme::pydantic::agent-46d10dfa-f48d-8a35-95a7-9c5dbac4e670', '', '', '', '', '', '', '', '', '', '', 1798879241134, 1798879238801, 1798879241134, 0, 0, 0, 4, 4, '_4rS50xxXaWMFUjNYW_2eQ', 0, '', 'c_CdyOyBoLWn mMGV1OTfU23N', 'us::erin::', 1, '01a2d58e-da19-7cf1-8e52-a744599a2dd9', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798879238328744 9002 76', 6639196);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798879241635192 9000 78', 32706);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798879241637158 9000 78', 33173);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798879204603, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_additions_id_seq', 14, true);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 54, true);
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
ALTER TABLE ONLY public.task_event_trash
    ADD CONSTRAINT task_event_trash_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_events
    ADD CONSTRAINT task_events_pkey PRIMARY KEY (task_id, seq);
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
CREATE UNIQUE INDEX schedules_by_name ON public.schedules USING btree (owner, workspace, name);
CREATE INDEX schedules_by_version ON public.schedules USING btree (version);
CREATE INDEX schedules_by_workspace ON public.schedules USING btree (workspace, id);
CREATE INDEX schedules_due ON public.schedules USING btree (due_at) WHERE (due_at > 0);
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
CREATE TRIGGER report_deleted AFTER DELETE ON public.tasks FOR EACH ROW WHEN ((octet_length(old.last_report) > 0)) EXECUTE FUNCTION public.report_charged();
CREATE TRIGGER report_updated AFTER UPDATE OF last_report ON public.tasks FOR EACH ROW WHEN ((octet_length(old.last_report) <> octet_length(new.last_report))) EXECUTE FUNCTION public.report_charged();
CREATE TRIGGER state_added AFTER INSERT ON public.call_state REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('keys', '1');
CREATE TRIGGER state_removed AFTER DELETE ON public.call_state REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('keys', '-1');
CREATE TRIGGER steps_added AFTER INSERT ON public.call_steps REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '1');
CREATE TRIGGER steps_charged AFTER UPDATE ON public.call_steps FOR EACH ROW EXECUTE FUNCTION public.step_charged();
CREATE TRIGGER steps_removed AFTER DELETE ON public.call_steps REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '-1');
CREATE TRIGGER tasks_inserted AFTER INSERT ON public.tasks REFERENCING NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_inserted();
CREATE TRIGGER tasks_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_removed();
CREATE TRIGGER tasks_updated AFTER UPDATE ON public.tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_updated();
CREATE TRIGGER tokens_reported AFTER INSERT OR UPDATE ON public.model_tokens FOR EACH ROW EXECUTE FUNCTION public.tokens_reported();
CREATE TRIGGER words_added AFTER INSERT ON public.call_words REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('1');
CREATE TRIGGER words_deleted AFTER DELETE ON public.call_words REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('-1');
CREATE TRIGGER words_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.words_removed();
CREATE TRIGGER words_renewed AFTER UPDATE ON public.call_words REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('1');
CREATE TRIGGER words_replaced AFTER UPDATE ON public.call_words REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('-1');
