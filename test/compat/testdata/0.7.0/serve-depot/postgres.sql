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
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 1, 1798879320564, 'vm-15415', 'connect', 'ag::acme::openai::1', 'connect', '03120b35-f6c3-4088-825e-156cdb9d8cb0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 2, 1798879320853, 'vm-15415', 'connect', 'us::erin::main', 'connect', '91069cf5-fec9-42c9-9271-606447c2e09e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 3, 1798879320949, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::openai', 'ok', '', '01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 3);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 4, 1798879322342, 'vm-15415', 'connect', 'ag::acme::go::1', 'connect', '692080d9-34a5-43b8-84f0-04d6f011aeb0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 5, 1798879324486, 'vm-15415', 'connect', 'ag::acme::python::1', 'connect', '7459cd2d-2ff4-412d-a92c-a5a661eb2538', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 6, 1798879326961, 'vm-15415', 'connect', 'ag::acme::typescript::1', 'connect', '5be18b14-85e3-46bd-b8d7-ace36d0fc254', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 7, 1798879327520, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 4);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 8, 1798879327953, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2d590-36c3-73a8-8178-9d3febb28644', 4);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 9, 1798879328406, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d590-3884-713e-ae4b-ff7dd94a8644', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 10, 1798879329009, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d590-3aec-7a1a-b186-4897f2778644', 3);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 11, 1798879330369, 'vm-15415', 'connect', 'ag::acme::go::1', 'disconnect', '692080d9-34a5-43b8-84f0-04d6f011aeb0', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 12, 1798879330399, 'vm-15415', 'connect', 'ag::acme::python::1', 'disconnect', '7459cd2d-2ff4-412d-a92c-a5a661eb2538', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 13, 1798879330561, 'vm-15415', 'connect', 'ag::acme::typescript::1', 'disconnect', '5be18b14-85e3-46bd-b8d7-ace36d0fc254', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 14, 1798879330671, 'vm-15415', 'connect', 'ag::acme::go::2', 'connect', 'de2be9ee-57f5-44e1-9749-06894865ba4b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 15, 1798879333783, 'vm-15415', 'connect', 'ag::acme::python::2', 'connect', '43786c46-6b1d-4b89-8e32-d796dcabcc6b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 16, 1798879335644, 'vm-15415', 'connect', 'ag::acme::typescript::2', 'connect', '2ac7975b-0702-4e02-a9ca-3db06b7fd7cc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 17, 1798879336124, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2d590-5686-7c2c-87d8-f8689bec8644', 2);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 18, 1798879336373, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2d590-57a0-79cb-b351-b427b26e8644', 2);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 19, 1798879336715, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d590-5908-78a4-84e2-01cb10ca8644', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 20, 1798879337480, 'vm-15415', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d590-5bfa-7612-a5ad-623cf0198644', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 21, 1798879338561, 'vm-15415', 'connect', 'ag::acme::go::2', 'disconnect', 'de2be9ee-57f5-44e1-9749-06894865ba4b', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 22, 1798879338646, 'vm-15415', 'connect', 'ag::acme::python::2', 'disconnect', '43786c46-6b1d-4b89-8e32-d796dcabcc6b', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 23, 1798879338773, 'vm-15415', 'connect', 'ag::acme::typescript::2', 'disconnect', '2ac7975b-0702-4e02-a9ca-3db06b7fd7cc', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 24, 1798879338934, 'vm-15415', 'connect', 'ag::acme::go::rollback', 'connect', '3218ad89-bfa0-44e4-aed2-f94abb94d9c2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 25, 1798879342856, 'vm-15415', 'connect', 'ag::acme::python::rollback', 'connect', '6dcb0b48-a9f6-4141-aa06-eeb28689ade7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 26, 1798879345533, 'vm-15415', 'connect', 'ag::acme::typescript::rollback', 'connect', 'c3b820ae-7a1b-40e6-84fb-0144f49eb046', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 27, 1798879345910, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-5746-7cd9-8609-5fbd63758644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 28, 1798879345998, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-35ec-716f-9340-efe24ca38644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 29, 1798879346075, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-3666-7675-85d9-d0a6f5d68644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 30, 1798879346171, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-5871-7407-b1d5-a46547e98644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 31, 1798879346238, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-36c3-73a8-8178-9d3febb28644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 32, 1798879346326, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-3747-7b37-adaf-cb0f66878644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 33, 1798879346478, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-5bfa-7612-a5ad-623cf0198644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 34, 1798879346555, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-3c5a-7115-9a3e-db51f9d38644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 35, 1798879346653, 'vm-15415', 'task', 'us::erin::main', 'reply', '01a2d590-3884-713e-ae4b-ff7dd94a8644', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 36, 1798879347350, 'vm-15415', 'operator', 'compat', 'calls read titles', 'us::erin', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 37, 1798879353426, 'vm-15415', 'operator', 'compat', 'agent pause', 'tb::acme::go', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 38, 1798879353566, 'vm-15415', 'operator', 'compat', 'agent pause', 'tb::acme::python', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 39, 1798879353770, 'vm-15415', 'operator', 'compat', 'agent pause', 'tb::acme::typescript', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 40, 1798879354107, 'vm-15415', 'connect', 'ag::acme::go::rollback', 'disconnect', '3218ad89-bfa0-44e4-aed2-f94abb94d9c2', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 41, 1798879354150, 'vm-15415', 'connect', 'ag::acme::python::rollback', 'disconnect', '6dcb0b48-a9f6-4141-aa06-eeb28689ade7', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 42, 1798879354251, 'vm-15415', 'connect', 'ag::acme::typescript::rollback', 'disconnect', 'c3b820ae-7a1b-40e6-84fb-0144f49eb046', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 43, 1798879354445, 'vm-15415', 'operator', 'compat', 'agent resume', 'tb::acme::go', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('45fc23a87d00f8c9', 44, 1798879354809, 'vm-15415', 'operator', 'compat', 'agent resume', 'tb::acme::python', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.call_defaults VALUES ('acme', 'openai', '', 'queue', 1798879320792, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'openai', 'ag::acme::openai::1', 'queue', 1798879320792, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798879322358, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798879324499, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798879327362, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::2', 'queue', 1798879330725, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::2', 'queue', 1798879333803, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::2', 'queue', 1798879335963, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798879338987, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::rollback', 'queue', 1798879338987, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798879342878, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::rollback', 'queue', 1798879342878, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798879345792, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::rollback', 'queue', 1798879345792, 1);
INSERT INTO public.call_failures VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 0, 'acme', 1798879346518, 457, '{"description":"the handler has not repeated the step ''charge'' and a question with the key ''ship'', and needs the step ''pay''","worker":"ag::acme::python::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step ''pay''"}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 0, 'acme', 1798879349992, 469, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 0, 'acme', 1798879350158, 469, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 0, 'acme', 1798879351378, 226, '{"description":"the call has version 2, which no connected handler takes","worker":"","version":1}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 0, 'acme', 1798879352238, 226, '{"description":"the call has version 2, which no connected handler takes","worker":"","version":1}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 0, 'acme', 1798879352314, 226, '{"description":"the call has version 2, which no connected handler takes","worker":"","version":1}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 0, 'acme', 1798879352521, 457, '{"description":"the handler has not repeated the step ''charge'' and a question with the key ''ship'', and needs the step ''pay''","worker":"ag::acme::python::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step ''pay''"}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 0, 'acme', 1798879353054, 523, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"; if the code is unchanged and loops over a map, sort the keys","worker":"ag::acme::go::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_failures VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 0, 'acme', 1798879353073, 523, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"; if the code is unchanged and loops over a map, sort the keys","worker":"ag::acme::go::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_journal VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '6jEpKcJNnxMsvlxMSQdi3Q', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', 'f9CR451mHWfoaRFRGmdJ-Q', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 3, 'acme', '\x593808da93a604909fdba45b9c1ebcd3', '', 'd8hOKzXIaWhx7bFPiP1ZYA', 1, 657, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'bX2gcSysAYuLkYofAita4Q', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', 'uCTJR3aoE_K4OLMwhzIKzQ', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 3, 'acme', '\x593808da93a604909fdba45b9c1ebcd3', '', 'QZEHKjhvUTrxe_ARRnl1Ig', 1, 657, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'znGHSVuKC3K2k1B3OYk9JA', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', '3HLfm-mgQTNISaotP16M-Q', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 3, 'acme', '\xccdec266a834f596695b4c5b03b6a0b6', '', '__4e272Q-3yAj5LNXE7pmA', 2, 693, 244, 0, '\x0a320806122a737465703a726f756e64203120746f6f6c2070617920376231326538343032386236393430322031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 4, 'acme', '\xf546d2331bf5852988a87681f58d4afd', '', 'frU9mqIRNJoo0US-xn0wRA', 3, 934, 241, 0, '\x0a2f08061227737465703a726f756e642031206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 5, 'acme', '\x67a2b263fc7474c0d3cb453a8062382a', '', 'LojY4KIR-C4yu72_CXCjrw', 3, 1142, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 1, 'acme', '\x07ac573b6b8a6d80a49846a91b4e9cd7', '', 'leN2GhsafEi1t_jg0Ef6fw', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d0c09150170010a1c0806120d737465703a6368617267652330520920c1eac0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 2, 'acme', '\x6ca22080335dd6c442e6809038189485', '1.3.1798879327585', 'xQAniVXYB503-6O847XJVg', 1, 708, 436, 0, '\x0a110802120d737465703a63686172676523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d0c09150170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020e1eac0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333237353835');
INSERT INTO public.call_journal VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', 1, 'acme', '\xebc0981c6e0462d279971b9db74a4dab', '', '7YbrltRb59HmRccLk132FA', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d0c09150170010a1c0806120d737465703a6368617267652330520920c2ebc0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 1, 'acme', '\x23e688955db42917f3c4d8d8372afd18', '', 'nIWN8JM9llyZ4mfEcxTxzQ', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d0c09150170010a1c0806120d737465703a63686172676523305209209fecc0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', 2, 'acme', '\x00c960b1a359dd36561ea5ae8099973b', '', 'NWR8bJTcPwoc4e-GqbH49Q', 1, 513, 241, 0, '\x0a110802120d737465703a63686172676523300a1c0801120c6d657373616765733a30233035010000006d0c0915017001');
INSERT INTO public.call_journal VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 2, 'acme', '\x6be136e86a1d06de39f93e8278d4f6ae', '1.3.1798879327793', 'hZIvhsbTKpY05qTdb87lUA', 1, 708, 436, 0, '\x0a110802120d737465703a63686172676523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d0c09150170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b1ecc0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333237373933');
INSERT INTO public.call_journal VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 1, 'acme', '\xcf6dd60a24adca0b31776d67c568589a', '', 'kyvFj318WZF1ptMmy2yG8A', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d0c09150170010a1c0806120d737465703a6368617267652330520920ececc0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 2, 'acme', '\x3a56c6b93867f63b174806ca89524795', '1.3.1798879327882', 'q_vjWKlprMdIwWrtLvL78A', 1, 708, 436, 0, '\x0a110802120d737465703a63686172676523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d0c09150170017a04736869700a580805122661736b3a38383137323439393334616334633166333063613436346561656662303931392330208aedc0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333237383832');
INSERT INTO public.call_journal VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 1, 'acme', '\xfc6755e5ec2238aca4f255cc1a319849', '', '7ubCH93j55VimTA0dGQO0w', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120ddedc0acad34600170010a1c0806120d737465703a6368617267652330520920f9edc0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 2, 'acme', '\x9a4e1216eec326193dad645cc7a26abb', '1.3.1798879328020', '06zOjuZSnI_mhqrt1WytyA', 1, 722, 449, 0, '\x0a180802120d737465703a63686172676523302093eec0acad340a7a0801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233018012093eec0acad3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a383831373234393933346163346331663330636134363465616566623039313923302094eec0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333238303230');
INSERT INTO public.call_journal VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 1, 'acme', '\xb66becf77cef9614eee7d84c0bbac1a7', '', '6vLZiz119kVOB3QiLjcclA', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180320f5eec0acad34600170010a1c0806120d737465703a63686172676523305209208eefc0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 2, 'acme', '\x200d9a125ee09618d65e53ea260a2c6e', '1.3.1798879328157', 'JJhiy9tAk4SJja89BhOoqw', 1, 722, 449, 0, '\x0a180802120d737465703a6368617267652330209befc0acad340a7a0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923301801209cefc0acad3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a38383137323439393334616334633166333063613436346561656662303931392330209defc0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333238313537');
INSERT INTO public.call_journal VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', 1, 'acme', '\x40241a4467be9a7d58d3fb55df1ebdbf', '', 'i0xYyE5w7jn_glfBg1biJA', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180420f7efc0acad34600170010a1c0806120d737465703a63686172676523305209208df0c0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', 2, 'acme', '\x8fbed0073a608f1f72dda79360ac4e01', '1.3.1798879328279', 'TfBFRLOVSU4LIgGaY1IJBg', 1, 722, 449, 0, '\x0a180802120d737465703a63686172676523302096f0c0acad340a7a0801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233018012097f0c0acad3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a383831373234393933346163346331663330636134363465616566623039313923302097f0c0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333238323739');
INSERT INTO public.call_journal VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', 1, 'acme', '\xa9de16c7d5ccc7b9db185181d5af447a', '', 'UpAthzUwVbKmnpjnl_nZow', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a63686172676523301801208df1c0acad34600170010a1c0806120d737465703a636861726765233052092097f1c0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', 2, 'acme', '\x94d85a8e1727fcf402f32812c7c72f4b', '', 'weHM9K8pfC3TNpE6oR20ww', 1, 527, 254, 0, '\x0a180802120d737465703a636861726765233020a5f1c0acad340a220801120c6d657373616765733a302330180120a6f1c0acad3435db52c99560017001');
INSERT INTO public.call_journal VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 1, 'acme', '\x4157b7175169b06f26439a9ca63c28e9', '', 'fOK2UjOxZI_v8WvMVB2DYg', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920a8f2c0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 2, 'acme', '\x90f48b917baedc4b848c019e78b1edee', '1.3.1798879328754', 'GG7nBV47TUQerO-ILdbOtg', 1, 697, 433, 0, '\x0a110802120d737465703a63686172676523300a710801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a383831373234393933346163346331663330636134363465616566623039313923302081f4c0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333238373534');
INSERT INTO public.call_journal VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', 1, 'acme', '\x286ea35d1d9b62418b99ff9592818134', '', 'g-13G5yHKYmV7ifAH5UelQ', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920b8f6c0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 1, 'acme', '\xc041a4309e018635a9355043da4aad15', '', 'uAWyCnQ7t8oCBEoH0LtSUw', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a32233052000a1e0801120d737465703a6368617267652330180320dfafc1acad34600170010a1c0806120d737465703a6368617267652330520920eaafc1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', 2, 'acme', '\x60ef99912e6c34ec2d0869f67ca0d248', '1.3.1798879329113', 'hVeL4LhfTdCDB5LISRr4YQ', 1, 697, 433, 0, '\x0a110802120d737465703a63686172676523300a710801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020d9f6c0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333239313133');
INSERT INTO public.call_journal VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', 1, 'acme', '\x325ad519e3766e394c460462fcdbaf79', '', 'u-mBKGkWTV0lY7Koqpyw9Q', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920c7f9c0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 1, 'acme', '\x3ea991f302a5d8572f7252a11e2845ae', '', 'TNDhVXYnGC5WODZz_VTnMw', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a636861726765233052092087fac0acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', 2, 'acme', '\x359797981b77781a187c379cc94204a5', '', 'KT15jvn6WQ3iifegGIQglQ', 1, 502, 238, 0, '\x0a110802120d737465703a63686172676523300a190801120c6d657373616765733a30233035db52c99560017001');
INSERT INTO public.call_journal VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 2, 'acme', '\x7b420cc4ed9b92702cf6037adb9af37a', '1.3.1798879329624', 'p5x1b6W6tgiNag_bkNH-4g', 1, 697, 433, 0, '\x0a110802120d737465703a63686172676523300a710801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020d8fac0acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739333239363234');
INSERT INTO public.call_journal VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 1, 'acme', '\x82a8b5d8b93d0d43e45dfde6668b6ef8', '', '7iyuD-FwQkyMsG0_fg9L8g', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a32233052000a1d0801120d737465703a636861726765233035010000006d0c09150170010a1c0806120d737465703a6368617267652330520920dbadc1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 2, 'acme', '\xdd30fbb269b470af2635cf2f3070db42', '', 'IqjWEPxK5SqfK42q7vo5eA', 2, 546, 274, 0, '\x0a110802120d737465703a63686172676523300a1f0801120d737465703a696e737572652330350100000038026d0c09150170010a1c0806120d737465703a696e737572652330520920f5adc1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 3, 'acme', '\x93f9fd9ce7b1c286da6369061eb1a50f', '1.5.1798879336192', 'nJd-B3ou-j4xxOgRgDvoTA', 2, 982, 436, 0, '\x0a110802120d737465703a696e7375726523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d0c09150170017a04736869700a580805122661736b3a383831373234393933346163346331663330636134363465616566623039313923302080aec1acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938383739333336313932');
INSERT INTO public.call_journal VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 1, 'acme', '\x5347b61a9f3bc68ce9423477a32055da', '', 'REdMVGZd_J7j7_IYpJmfcQ', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a32233052000a1d0801120d737465703a636861726765233035010000006d0c09150170010a1c0806120d737465703a6368617267652330520920e9aec1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 2, 'acme', '\xac619b6cf06084a8f6cdc40c8d4db423', '', 'eoqvYooV5qyoXhcBkFuyjg', 2, 546, 274, 0, '\x0a110802120d737465703a63686172676523300a1f0801120d737465703a696e737572652330350100000038026d0c09150170010a1c0806120d737465703a696e737572652330520920f8aec1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 3, 'acme', '\x355effa98266c99dc87b7352a4e9add2', '1.5.1798879336331', 'YkdhSVZLz_rcVRRqX-J5lg', 2, 982, 436, 0, '\x0a110802120d737465703a696e7375726523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d0c09150170017a04736869700a580805122661736b3a38383137323439393334616334633166333063613436346561656662303931392330208bafc1acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938383739333336333331');
INSERT INTO public.call_journal VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 1, 'acme', '\x14c2f815f9c6e3c539d9876b9a4ee6b4', '', 'Ig58xjRhjRE9D_H8fuSQxg', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a32233052000a1e0801120d737465703a63686172676523301801208eb1c1acad34600170010a1c0806120d737465703a63686172676523305209209db1c1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 2, 'acme', '\x1248fcc6c57c171521f4c67d936dd365', '', 'cMUfLgEXRWUjuDnsnAFvBA', 2, 560, 287, 0, '\x0a180802120d737465703a636861726765233020b2b1c1acad340a250801120d737465703a696e737572652330180420b5b1c1acad3435db52c9953802600170010a1c0806120d737465703a696e737572652330520920c1b1c1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 3, 'acme', '\xc518c11df97a6d40de0354b14f6c415d', '1.5.1798879336662', 'fFoDBCtMOI1WEOCv858YPw', 2, 1009, 449, 0, '\x0a180802120d737465703a696e73757265233020d5b1c1acad340a7a0801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120d6b1c1acad343504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020d6b1c1acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938383739333336363632');
INSERT INTO public.call_journal VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 2, 'acme', '\xb711851343465d73edaaecad2fed8984', '', 'OoTbtbnVGTAPcE7fc9qlfQ', 2, 535, 271, 0, '\x0a110802120d737465703a63686172676523300a1c0801120d737465703a696e73757265233035db52c9953802600170010a1c0806120d737465703a696e737572652330520920d9b4c1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 3, 'acme', '\x532906a05f95b3a8ff52a9c8cd81c62d', '1.5.1798879337208', 'ANMhbxDeJO-nfhAqsBN7LQ', 2, 968, 433, 0, '\x0a110802120d737465703a696e7375726523300a710801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020f8b5c1acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938383739333337323038');
INSERT INTO public.call_journal VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 3, 'acme', '\x299fdcc8c263db6b4fb72340485306d9', '1.5.1798879337825', 'hvdbg5NC_jpiv_-1glt0lQ', 2, 968, 433, 0, '\x0a110802120d737465703a696e7375726523300a710801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020e2bac1acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938383739333337383235');
INSERT INTO public.call_journal VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 2, 'acme', '\x09db7ea67ac65ee513619c806bb9017e', '', 'qT8s2Qys6R7z3kvkdQUxCg', 2, 560, 287, 0, '\x0a180802120d737465703a636861726765233020feafc1acad340a250801120d737465703a696e737572652330180120ffafc1acad3435db52c9953802600170010a1c0806120d737465703a696e73757265233052092096b0c1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 3, 'acme', '\x88b6a7043ae948650687fd4f20fcb3e5', '1.5.1798879336497', 'yDcRtjzoU4zlQ24tLh8wmg', 2, 1009, 449, 0, '\x0a180802120d737465703a696e73757265233020b0b0c1acad340a7a0801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120b1b0c1acad343504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b1b0c1acad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938383739333336343937');
INSERT INTO public.call_journal VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 1, 'acme', '\xf141b0eb97934b7ae6337952d85068d4', '', 'Co3zdUdPxOhY_eaDGS_jsg', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a32233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920c5b3c1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 1, 'acme', '\xf31890a3a1cf036fa318a7617a8faedb', '', 'USoEPi9Fm-NhPL2mWZ1bOw', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a32233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920d5b8c1acad343004');
INSERT INTO public.call_journal VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 2, 'acme', '\xc5120cd306409fc800200c60f5298a71', '', '3NgFp0dlgvd2bcuSnAoEyg', 2, 535, 271, 0, '\x0a110802120d737465703a63686172676523300a1c0801120d737465703a696e73757265233035db52c9953802600170010a1c0806120d737465703a696e737572652330520920efb9c1acad343004');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-idle', 'openai', '', '01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 'openai_agents/#01798879321328/01a2d590-1b32-7e5c-aac2-34c6ac3c8644/7550ecaade7be0d1/1/00000', 9223372036854775807, 0, 1174, '\x9591c501ba3d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4db7b22726f6c65223a202275736572222c2022636f6e74656e74223a205b7b2274797065223a2022696e7075745f74657874222c202274657874223a20226c6f6f6b227d2c207b2274797065223a2022696e7075745f74657874222c202274657874223a20225468652066696c6520276465736b2e706e67273a227d2c207b2274797065223a2022696e7075745f696d616765222c2022696d6167655f75726c223a2022646174613a696d6167652f706e673b6261736536342c595342776147393062773d3d222c202264657461696c223a20226175746f227d5d7dc49c7b226964223a20226d31222c2022636f6e74656e74223a205b7b22616e6e6f746174696f6e73223a205b5d2c202274657874223a20226c6f6f6b2b612070686f746f222c202274797065223a20226f75747075745f74657874227d5d2c2022726f6c65223a2022617373697374616e74222c2022737461747573223a2022636f6d706c65746564222c202274797065223a20226d657373616765227da6707265666978b06533623063343432393866633163313482d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313035323065343834622f6974656d73c40f2303680d6774bebdad51c956d3f5eaa6616e73776572c4293d82a8626f6f6b6d61726bb35b5b5d2c207b22223a205b31322c20305d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2d590-1d79-759d-a7ab-61cb73e68644', 'openai_agents/#01798879321673/01a2d590-1d79-759d-a7ab-61cb73e68644/62d67d16f8e60b6b/1/00000', 1, 0, 982, '\x9591c4fc3d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4247b22636f6e74656e74223a202268656c6c6f222c2022726f6c65223a202275736572227dc4957b226964223a20226d31222c2022636f6e74656e74223a205b7b22616e6e6f746174696f6e73223a205b5d2c202274657874223a202268656c6c6f222c202274797065223a20226f75747075745f74657874227d5d2c2022726f6c65223a2022617373697374616e74222c2022737461747573223a2022636f6d706c65746564222c202274797065223a20226d657373616765227da6707265666978b06533623063343432393866633163313482d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313534346261363339632f6974656d73c40f238901919a78cf83f400a15152228fa6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b352c20305d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2d590-1e81-7c42-82af-36c8adf78644', 'openai_agents/#01798879321824/01a2d590-1e81-7c42-82af-36c8adf78644/9d12f947514f0894/1/00000', 9223372036854775807, 0, 791, '\x9591c4633d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227da6707265666978b06466313338666161636532343264663282d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313739343037376138642f6974656d73c40f23b4dbff4c48e768c3cd78dcb5ff36a6726f756e6473c4023d90c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2d590-1e81-7c42-82af-36c8adf78644', 'openai_agents/#01798879321903/01a2d590-1e81-7c42-82af-36c8adf78644/b51a5d4143c88cc9/1/00000', 9223372036854775807, 0, 1143, '\x9592c501413d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e93c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc48d7b2263616c6c5f6964223a2022706179222c20226f7574707574223a202254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b064663133386661616365323432646632c4513d91c44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313739343037376138642f6974656d73c40f230e65f059914b9f6cbdebeff90ac4a6726f756e6473c40f2393bc2d8f8b8fb4f144564c7e7611c2c2d920726f756e642030206d6f64656c20666331643264336266316535383630662031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2d590-1e81-7c42-82af-36c8adf78644', 'openai_agents/#01798879322021/01a2d590-1e81-7c42-82af-36c8adf78644/81d4139749e71ab2/1/00000', 9223372036854775807, 0, 1069, '\x9592c4f83d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e93c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b064663133386661616365323432646632c4473dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313739343037376138642f6974656d73c40f23455baf50b78dd8000e125e0ef3ecad726573756c74206f6620706179c40f2308c528725f9acf94ed7941f39f32c2c2d923726f756e64203120746f6f6c2070617920376231326538343032386236393430322031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2d590-1e81-7c42-82af-36c8adf78644', 'openai_agents/#01798879322089/01a2d590-1e81-7c42-82af-36c8adf78644/38d1b9f512c48eb2/1/00000', 9223372036854775807, 0, 1461, '\x9592c501d93d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e95c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc48e7b2263616c6c5f6964223a202273686970222c20226f7574707574223a202254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b064663133386661616365323432646632c4e83d93c44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227d83d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313739343037376138642f6974656d73c40f23f56afc99914a59ca84ffd087eefead726573756c74206f6620706179c0a6726f756e6473c40f23e13050f24a5944b07bfb59d7cefac2c2d920726f756e642031206d6f64656c20666331643264336266316535383630662031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2d590-1e81-7c42-82af-36c8adf78644', 'openai_agents/#01798879322168/01a2d590-1e81-7c42-82af-36c8adf78644/e4db9905d55e0c69/1/00000', 9223372036854775807, 0, 1264, '\x9592c501b53d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e95c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc46a7b2263616c6c5f6964223a202273686970222c20226f7574707574223a202254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b064663133386661616365323432646632c4363d82a86f63636173696f6ed922726f756e64203220746f6f6c20736869702036613233346133616537326133613332a5676976656ec283d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383837393332313739343037376138642f6974656d73c40f233cc7a52f9fd7a1bc4051eea2de7db47175657374696f6e732061626f75742073686970c4203d91bd726f756e64203220736869702033656636666633663661616531393332b0617070726f76616c206f662073686970c40f234cf5baa061f26400680d51a6cbcdc2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 0, 1, 1174, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 0, 1, 982, 1, 0);
INSERT INTO public.call_state_bases VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 1, 6, 6710, 1, 0);
INSERT INTO public.call_steps VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 584, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b226964223a226d31222c22636f6e74656e74223a5b7b22616e6e6f746174696f6e73223a5b5d2c2274657874223a226c6f6f6b2b612070686f746f222c2274797065223a226f75747075745f74657874227d5d2c22726f6c65223a22617373697374616e74222c22737461747573223a22636f6d706c65746564222c2274797065223a226d657373616765227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798879321260, 52, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 577, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b226964223a226d31222c22636f6e74656e74223a5b7b22616e6e6f746174696f6e73223a5b5d2c2274657874223a2268656c6c6f222c2274797065223a226f75747075745f74657874227d5d2c22726f6c65223a22617373697374616e74222c22737461747573223a22636f6d706c65746564222c2274797065223a226d657373616765227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798879321610, 25, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 512, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b22617267756d656e7473223a227b7d222c2263616c6c5f6964223a22706179222c226e616d65223a22706179222c2274797065223a2266756e6374696f6e5f63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798879321934, 56, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 'round 1 tool pay 7b12e84028b69402 1', 'acme', 1, 0, 'application/json', 211, '\x7b227479706564223a6e756c6c2c2266616c6c6261636b223a2270616964227d', '', 1798879322037, 24, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 'round 1 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 514, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b22617267756d656e7473223a227b7d222c2263616c6c5f6964223a2273686970222c226e616d65223a2273686970222c2274797065223a2266756e6374696f6e5f63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798879322116, 10, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879327560, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879327723, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879327777, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879327859, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879328014, 28, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879328149, 19, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879328279, 18, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879328422, 11, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879328654, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879329137, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879329601, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879329643, 9, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879336158, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 'insure', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879336183, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879336299, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 'insure', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879336321, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879336437, 11, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879336495, 23, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879336611, 15, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879336648, 8, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879336993, 35, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879337106, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879337692, 13, 1);
INSERT INTO public.call_steps VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879337837, 1, 1);
INSERT INTO public.callback_key VALUES ('cb55b468-0739-42dd-8816-33a0325d63bf5e321672-cea5-4146-9ca0-51a621d7b341');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'openai-idle', '\x6c6f6f6b', 0, 1798879320899, 1798879320899, '01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'openai-purchase', '\x68656c6c6f', 0, 1798879321729, 1798879321729, '01a2d590-1e81-7c42-82af-36c8adf78644', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-old', '\x6f6c64', 0, 1798879327496, 1798879327496, '01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-message', '\x6d657373616765', 0, 1798879327675, 1798879327675, '01a2d590-35bb-7812-92d5-b3d5ac2c8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-old', '\x6f6c64', 0, 1798879328217, 1798879328217, '01a2d590-37d9-79c4-baa0-fc7849cd8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-message', '\x6d657373616765', 0, 1798879328362, 1798879328362, '01a2d590-386a-75f2-9c1d-0415d7aa8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-old', '\x6f6c64', 0, 1798879329004, 1798879329004, '01a2d590-3aec-7a1a-b186-4897f2778644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-message', '\x6d657373616765', 0, 1798879329359, 1798879329359, '01a2d590-3c4f-77ba-995e-8421ed638644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-new', '\x6e6577', 0, 1798879336094, 1798879336094, '01a2d590-5686-7c2c-87d8-f8689bec8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-new', '\x6e6577', 0, 1798879336352, 1798879336352, '01a2d590-57a0-79cb-b351-b427b26e8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-new', '\x6e6577', 0, 1798879336712, 1798879336712, '01a2d590-5908-78a4-84e2-01cb10ca8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-renamed', '\x72656e616d6564', 0, 1798879346004, 1798879327724, '01a2d590-35ec-716f-9340-efe24ca38644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-forgiven', '\x666f72676976656e', 0, 1798879346082, 1798879327846, '01a2d590-3666-7675-85d9-d0a6f5d68644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-forgiven', '\x666f72676976656e', 0, 1798879346666, 1798879328388, '01a2d590-3884-713e-ae4b-ff7dd94a8644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-ahead', '\x6168656164', 0, 1798879345912, 1798879336262, '01a2d590-5746-7cd9-8609-5fbd63758644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-ahead', '\x6168656164', 0, 1798879346177, 1798879336561, '01a2d590-5871-7407-b1d5-a46547e98644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-ahead', '\x6168656164', 0, 1798879346489, 1798879337466, '01a2d590-5bfa-7612-a5ad-623cf0198644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-forgiven', '\x666f72676976656e', 0, 1798879346341, 1798879328071, '01a2d590-3747-7b37-adaf-cb0f66878644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-renamed', '\x72656e616d6564', 0, 1798879346244, 1798879327939, '01a2d590-36c3-73a8-8178-9d3febb28644', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-renamed', '\x72656e616d6564', 0, 1798879346558, 1798879329370, '01a2d590-3c5a-7115-9a3e-db51f9d38644', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.counters VALUES ('controls', 6);
INSERT INTO public.file_links VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 'b495ed15ebba41c51d349fda7e560c07', 'call', 1798879320899);
INSERT INTO public.files VALUES ('b495ed15ebba41c51d349fda7e560c07', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', '3PVMOPNPWHQQBMNPZXOLWBDWCW', 'stored', 1798879320855, 1798882920880, 0);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-02 08:41:28.81537');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-02 08:41:28.839399');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-02 08:41:28.849781');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-02 08:41:28.855609');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-02 08:41:28.86905');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-02 08:41:28.879691');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-02 08:41:28.895819');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-02 08:41:28.946043');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-02 08:41:28.952824');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-02 08:41:28.962068');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-02 08:41:29.00387');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-02 08:41:29.010687');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-02 08:41:29.035188');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-02 08:41:29.054818');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-02 08:41:27.406924');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-02 08:41:27.42325');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-02 08:41:27.474694');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-02 08:41:27.54017');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-02 08:41:27.560455');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-02 08:41:27.605944');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-02 08:41:27.625225');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-02 08:41:27.72999');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-02 08:41:27.754707');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-02 08:41:27.781925');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-02 08:41:27.816678');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-02 08:41:27.869607');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-02 08:41:27.988408');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-02 08:41:28.007343');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-02 08:41:28.046877');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-02 08:41:28.05477');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-02 08:41:28.079109');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-02 08:41:28.130307');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-02 08:41:28.150956');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-02 08:41:28.199694');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-02 08:41:28.209242');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-02 08:41:28.240589');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-02 08:41:28.262645');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-02 08:41:28.267243');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-02 08:41:28.304031');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-02 08:41:28.319452');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-02 08:41:28.355215');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-02 08:41:28.378647');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-02 08:41:28.410125');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-02 08:41:28.474687');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-02 08:41:28.518567');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-02 08:41:28.555011');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-02 08:41:28.575708');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-02 08:41:28.589724');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-02 08:41:28.626579');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-02 08:41:28.655605');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-02 08:41:28.671685');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-02 08:41:28.684639');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-02 08:41:28.706792');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-02 08:41:28.734896');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-02 08:41:28.779273');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-02 08:41:29.066043');
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 319666695244, 1798879290440, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 319311318004, 1798879290463, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 319311318004, 1798879290463, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 318125207569, 1798879290423, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::openai::1', 'ag::acme::openai::1', 'acme', 1798879320515, NULL, NULL, NULL, NULL, 1798879320539);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798879320789, NULL, NULL, NULL, NULL, 1798879320821);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798879322323, NULL, NULL, NULL, NULL, 1798879322326);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798879324471, NULL, NULL, NULL, NULL, 1798879324472);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798879326896, NULL, NULL, NULL, NULL, 1798879326923);
INSERT INTO public.marks VALUES ('ag::acme::go::2', 'ag::acme::go::2', 'acme', 1798879330655, NULL, NULL, NULL, NULL, 1798879330663);
INSERT INTO public.marks VALUES ('ag::acme::python::2', 'ag::acme::python::2', 'acme', 1798879333775, NULL, NULL, NULL, NULL, 1798879333776);
INSERT INTO public.marks VALUES ('ag::acme::typescript::2', 'ag::acme::typescript::2', 'acme', 1798879335593, NULL, NULL, NULL, NULL, 1798879335618);
INSERT INTO public.marks VALUES ('ag::acme::go::rollback', 'ag::acme::go::rollback', 'acme', 1798879338902, NULL, NULL, NULL, NULL, 1798879338907);
INSERT INTO public.marks VALUES ('ag::acme::python::rollback', 'ag::acme::python::rollback', 'acme', 1798879342831, NULL, NULL, NULL, NULL, 1798879342838);
INSERT INTO public.marks VALUES ('ag::acme::typescript::rollback', 'ag::acme::typescript::rollback', 'acme', 1798879345476, NULL, NULL, NULL, NULL, 1798879345479);
INSERT INTO public.members VALUES ('erin', 'acme', 1798882920000, 0, 1, 1798879320808);
INSERT INTO public.packed_events VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 1, 1, 'status', 'queued', '', '\x', 1798879320899, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 2, 1, 'status', 'running', '', '\x', 1798879321002, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798879321260, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 4, 1, 'text', '', '', '\x6c6f6f6b2b612070686f746f', 1798879321392, 1, 2, 387, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 5, 1, 'status', 'completed', '', '\x', 1798879321456, 1, 2, 451, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 1, 1, 'status', 'queued', '', '\x', 1798879321478, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 2, 1, 'status', 'running', '', '\x', 1798879321478, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798879321610, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 4, 1, 'text', '', '', '\x68656c6c6f', 1798879321691, 1, 2, 380, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', 5, 1, 'status', 'completed', '', '\x', 1798879321724, 1, 2, 444, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 1, 1, 'status', 'queued', '', '\x', 1798879321749, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 2, 1, 'status', 'running', '', '\x', 1798879321749, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798879321923, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798879321923, 1, 2, 484, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798879322037, 1, 3, 650, 0, '{"step":"round 1 tool pay 7b12e84028b69402 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798879322094, 1, 4, 833, 0, '{"step":"round 1 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798879322094, 1, 5, 1008, 0, '{"step":"round 1 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798879322223, 1, 5, 1401, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484122213,\"timeout\":604800000,\"key\":\"4866c948ab37fa8ebd7f6c025df82e76\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"JBWDER32G7HO24IH\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 1, 1, 'status', 'queued', '', '\x', 1798879327724, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 2, 1, 'status', 'running', '', '\x', 1798879327755, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879327813, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484127810,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"OIJC6VGCJRR4UEDM\",\"ordered\":true,\"showing\":\"1.3.1798879327793\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 4, 1, 'input', '', '', '\x796573', 1798879345976, 0, 0, 436, 0, '{"by":"erin","operation":"m0J24aD_vyD3"}');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 5, 1, 'status', 'queued', '', '\x', 1798879345974, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 6, 1, 'status', 'running', '', '\x', 1798879346046, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 7, 1, 'status', 'queued', '', '\x', 1798879346111, 0, 0, 628, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 8, 1, 'status', 'running', '', '\x', 1798879346191, 0, 0, 692, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 9, 1, 'status', 'queued', '', '\x', 1798879346252, 0, 0, 756, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 10, 1, 'status', 'running', '', '\x', 1798879346341, 0, 0, 820, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 11, 1, 'status', 'queued', '', '\x', 1798879346478, 0, 0, 884, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 12, 1, 'status', 'running', '', '\x', 1798879346554, 0, 0, 948, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 13, 1, 'status', 'queued', '', '\x', 1798879346623, 0, 0, 1012, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 14, 1, 'status', 'running', '', '\x', 1798879346724, 0, 0, 1076, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 15, 1, 'status', 'queued', '', '\x', 1798879346896, 0, 0, 1140, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 16, 1, 'status', 'running', '', '\x', 1798879346934, 0, 0, 1204, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 17, 1, 'status', 'queued', '', '\x', 1798879346979, 0, 0, 1268, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 18, 1, 'status', 'running', '', '\x', 1798879347022, 0, 0, 1332, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 19, 1, 'status', 'queued', '', '\x', 1798879347063, 0, 0, 1396, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 20, 1, 'status', 'running', '', '\x', 1798879347122, 0, 0, 1460, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 21, 1, 'status', 'queued', '', '\x', 1798879347172, 0, 0, 1524, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 22, 1, 'status', 'running', '', '\x', 1798879347208, 0, 0, 1588, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 23, 1, 'status', 'queued', '', '\x', 1798879347272, 0, 0, 1652, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 24, 1, 'status', 'running', '', '\x', 1798879347316, 0, 0, 1716, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 25, 1, 'status', 'queued', '', '\x', 1798879347350, 0, 0, 1780, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 26, 1, 'status', 'running', '', '\x', 1798879347400, 0, 0, 1844, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 27, 1, 'status', 'queued', '', '\x', 1798879347446, 0, 0, 1908, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 28, 1, 'status', 'running', '', '\x', 1798879347502, 0, 0, 1972, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 29, 1, 'status', 'queued', '', '\x', 1798879347607, 0, 0, 2036, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 30, 1, 'status', 'running', '', '\x', 1798879347643, 0, 0, 2100, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 31, 1, 'status', 'queued', '', '\x', 1798879347690, 0, 0, 2164, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 32, 1, 'status', 'running', '', '\x', 1798879347746, 0, 0, 2228, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 33, 1, 'status', 'queued', '', '\x', 1798879347834, 0, 0, 2292, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 34, 1, 'status', 'running', '', '\x', 1798879347861, 0, 0, 2356, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 35, 1, 'status', 'queued', '', '\x', 1798879347938, 0, 0, 2420, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 36, 1, 'status', 'running', '', '\x', 1798879347962, 0, 0, 2484, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 37, 1, 'status', 'queued', '', '\x', 1798879347998, 0, 0, 2548, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 38, 1, 'status', 'running', '', '\x', 1798879348042, 0, 0, 2612, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 39, 1, 'status', 'queued', '', '\x', 1798879348118, 0, 0, 2676, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 40, 1, 'status', 'running', '', '\x', 1798879348178, 0, 0, 2740, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 41, 1, 'status', 'queued', '', '\x', 1798879348223, 0, 0, 2804, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 42, 1, 'status', 'running', '', '\x', 1798879348275, 0, 0, 2868, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 43, 1, 'status', 'queued', '', '\x', 1798879348318, 0, 0, 2932, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 44, 1, 'status', 'running', '', '\x', 1798879348383, 0, 0, 2996, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 45, 1, 'status', 'queued', '', '\x', 1798879348428, 0, 0, 3060, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 46, 1, 'status', 'running', '', '\x', 1798879348482, 0, 0, 3124, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 47, 1, 'status', 'queued', '', '\x', 1798879348522, 0, 0, 3188, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 48, 1, 'status', 'running', '', '\x', 1798879348560, 0, 0, 3252, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 49, 1, 'status', 'queued', '', '\x', 1798879348598, 0, 0, 3316, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 50, 1, 'status', 'running', '', '\x', 1798879348650, 0, 0, 3380, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 51, 1, 'status', 'queued', '', '\x', 1798879348680, 0, 0, 3444, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 52, 1, 'status', 'running', '', '\x', 1798879348699, 0, 0, 3508, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 53, 1, 'status', 'queued', '', '\x', 1798879348747, 0, 0, 3572, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 54, 1, 'status', 'running', '', '\x', 1798879348759, 0, 0, 3636, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 55, 1, 'status', 'queued', '', '\x', 1798879348789, 0, 0, 3700, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 56, 1, 'status', 'running', '', '\x', 1798879348849, 0, 0, 3764, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 57, 1, 'status', 'queued', '', '\x', 1798879348910, 0, 0, 3828, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 58, 1, 'status', 'running', '', '\x', 1798879348948, 0, 0, 3892, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 59, 1, 'status', 'queued', '', '\x', 1798879348970, 0, 0, 3956, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 60, 1, 'status', 'running', '', '\x', 1798879348983, 0, 0, 4020, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 61, 1, 'status', 'queued', '', '\x', 1798879349017, 0, 0, 4084, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 62, 1, 'status', 'running', '', '\x', 1798879349054, 0, 0, 4148, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 63, 1, 'status', 'queued', '', '\x', 1798879349115, 0, 0, 4212, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 64, 1, 'status', 'running', '', '\x', 1798879349162, 0, 0, 4276, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 65, 1, 'status', 'queued', '', '\x', 1798879349230, 0, 0, 4340, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 66, 1, 'status', 'running', '', '\x', 1798879349263, 0, 0, 4404, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 67, 1, 'status', 'queued', '', '\x', 1798879349332, 0, 0, 4468, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 68, 1, 'status', 'running', '', '\x', 1798879349366, 0, 0, 4532, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 69, 1, 'status', 'queued', '', '\x', 1798879349422, 0, 0, 4596, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 70, 1, 'status', 'running', '', '\x', 1798879349462, 0, 0, 4660, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 71, 1, 'status', 'queued', '', '\x', 1798879349500, 0, 0, 4724, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 72, 1, 'status', 'running', '', '\x', 1798879349511, 0, 0, 4788, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 73, 1, 'status', 'queued', '', '\x', 1798879349546, 0, 0, 4852, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 74, 1, 'status', 'running', '', '\x', 1798879349581, 0, 0, 4916, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 75, 1, 'status', 'queued', '', '\x', 1798879349618, 0, 0, 4980, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 76, 1, 'status', 'running', '', '\x', 1798879349649, 0, 0, 5044, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 77, 1, 'status', 'queued', '', '\x', 1798879349738, 0, 0, 5108, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 78, 1, 'status', 'running', '', '\x', 1798879349814, 0, 0, 5172, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 79, 1, 'status', 'queued', '', '\x', 1798879349915, 0, 0, 5236, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 80, 1, 'status', 'running', '', '\x', 1798879349995, 0, 0, 5300, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 81, 1, 'status', 'queued', '', '\x', 1798879350126, 0, 0, 5364, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 82, 1, 'status', 'running', '', '\x', 1798879350198, 0, 0, 5428, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 83, 1, 'status', 'queued', '', '\x', 1798879350246, 0, 0, 5492, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 84, 1, 'status', 'running', '', '\x', 1798879350307, 0, 0, 5556, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 85, 1, 'status', 'queued', '', '\x', 1798879350388, 0, 0, 5620, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 86, 1, 'status', 'running', '', '\x', 1798879350454, 0, 0, 5684, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 87, 1, 'status', 'queued', '', '\x', 1798879350501, 0, 0, 5748, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 88, 1, 'status', 'running', '', '\x', 1798879350547, 0, 0, 5812, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 89, 1, 'status', 'queued', '', '\x', 1798879350611, 0, 0, 5876, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 90, 1, 'status', 'running', '', '\x', 1798879350651, 0, 0, 5940, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 91, 1, 'status', 'queued', '', '\x', 1798879350719, 0, 0, 6004, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 92, 1, 'status', 'running', '', '\x', 1798879350762, 0, 0, 6068, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 93, 1, 'status', 'queued', '', '\x', 1798879350828, 0, 0, 6132, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 94, 1, 'status', 'running', '', '\x', 1798879350868, 0, 0, 6196, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 95, 1, 'status', 'queued', '', '\x', 1798879350894, 0, 0, 6260, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 96, 1, 'status', 'running', '', '\x', 1798879350942, 0, 0, 6324, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 97, 1, 'status', 'queued', '', '\x', 1798879351002, 0, 0, 6388, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 98, 1, 'status', 'running', '', '\x', 1798879351062, 0, 0, 6452, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 99, 1, 'status', 'queued', '', '\x', 1798879351113, 0, 0, 6516, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 100, 1, 'status', 'running', '', '\x', 1798879351172, 0, 0, 6580, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 101, 1, 'status', 'queued', '', '\x', 1798879351258, 0, 0, 6644, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 102, 1, 'status', 'running', '', '\x', 1798879351332, 0, 0, 6708, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 103, 1, 'status', 'queued', '', '\x', 1798879351418, 0, 0, 6772, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 104, 1, 'status', 'running', '', '\x', 1798879351440, 0, 0, 6836, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 105, 1, 'status', 'queued', '', '\x', 1798879351478, 0, 0, 6900, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 106, 1, 'status', 'running', '', '\x', 1798879351506, 0, 0, 6964, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 107, 1, 'status', 'queued', '', '\x', 1798879351524, 0, 0, 7028, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 108, 1, 'status', 'running', '', '\x', 1798879351550, 0, 0, 7092, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 109, 1, 'status', 'queued', '', '\x', 1798879351572, 0, 0, 7156, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 110, 1, 'status', 'running', '', '\x', 1798879351588, 0, 0, 7220, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 111, 1, 'status', 'queued', '', '\x', 1798879351621, 0, 0, 7284, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 112, 1, 'status', 'running', '', '\x', 1798879351647, 0, 0, 7348, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 113, 1, 'status', 'queued', '', '\x', 1798879351686, 0, 0, 7412, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 114, 1, 'status', 'running', '', '\x', 1798879351702, 0, 0, 7476, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 115, 1, 'status', 'queued', '', '\x', 1798879351764, 0, 0, 7540, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 116, 1, 'status', 'running', '', '\x', 1798879351843, 0, 0, 7604, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 117, 1, 'status', 'queued', '', '\x', 1798879351911, 0, 0, 7668, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 118, 1, 'status', 'running', '', '\x', 1798879351971, 0, 0, 7732, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 119, 1, 'status', 'queued', '', '\x', 1798879352077, 0, 0, 7796, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 120, 1, 'status', 'running', '', '\x', 1798879352110, 0, 0, 7860, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 121, 1, 'status', 'queued', '', '\x', 1798879352154, 0, 0, 7924, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 122, 1, 'status', 'running', '', '\x', 1798879352187, 0, 0, 7988, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 123, 1, 'status', 'queued', '', '\x', 1798879352272, 0, 0, 8052, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 124, 1, 'status', 'running', '', '\x', 1798879352324, 0, 0, 8116, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 125, 1, 'status', 'queued', '', '\x', 1798879352379, 0, 0, 8180, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 126, 1, 'status', 'running', '', '\x', 1798879352491, 0, 0, 8244, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 127, 1, 'status', 'queued', '', '\x', 1798879352590, 0, 0, 8308, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 128, 1, 'status', 'running', '', '\x', 1798879352631, 0, 0, 8372, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 129, 1, 'status', 'queued', '', '\x', 1798879352674, 0, 0, 8436, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 130, 1, 'status', 'running', '', '\x', 1798879352692, 0, 0, 8500, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 131, 1, 'status', 'queued', '', '\x', 1798879352711, 0, 0, 8564, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 132, 1, 'status', 'running', '', '\x', 1798879352724, 0, 0, 8628, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 133, 1, 'status', 'queued', '', '\x', 1798879352763, 0, 0, 8692, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 134, 1, 'status', 'running', '', '\x', 1798879352772, 0, 0, 8756, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', 135, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879353054, 0, 0, 8946, 8244, '{"wait":"{\"reason\":4,\"wake_ms\":1798879358054,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 1, 1, 'status', 'queued', '', '\x', 1798879327851, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 2, 1, 'status', 'running', '', '\x', 1798879327851, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879327909, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484127904,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"5NXJSPILGM3FMIRS\",\"ordered\":true,\"showing\":\"1.3.1798879327882\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 4, 1, 'input', '', '', '\x796573', 1798879346043, 0, 0, 436, 0, '{"by":"erin","operation":"EKA3NoBzanbj"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 5, 1, 'status', 'queued', '', '\x', 1798879346043, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 6, 1, 'status', 'running', '', '\x', 1798879346166, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 7, 1, 'status', 'queued', '', '\x', 1798879346218, 0, 0, 628, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 8, 1, 'status', 'running', '', '\x', 1798879346287, 0, 0, 692, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 9, 1, 'status', 'queued', '', '\x', 1798879346391, 0, 0, 756, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 10, 1, 'status', 'running', '', '\x', 1798879346505, 0, 0, 820, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 11, 1, 'status', 'queued', '', '\x', 1798879346564, 0, 0, 884, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 12, 1, 'status', 'running', '', '\x', 1798879346608, 0, 0, 948, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 13, 1, 'status', 'queued', '', '\x', 1798879346712, 0, 0, 1012, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 14, 1, 'status', 'running', '', '\x', 1798879346890, 0, 0, 1076, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 15, 1, 'status', 'queued', '', '\x', 1798879346924, 0, 0, 1140, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 16, 1, 'status', 'running', '', '\x', 1798879346979, 0, 0, 1204, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 17, 1, 'status', 'queued', '', '\x', 1798879347042, 0, 0, 1268, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 18, 1, 'status', 'running', '', '\x', 1798879347111, 0, 0, 1332, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 19, 1, 'status', 'queued', '', '\x', 1798879347172, 0, 0, 1396, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 20, 1, 'status', 'running', '', '\x', 1798879347207, 0, 0, 1460, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 21, 1, 'status', 'queued', '', '\x', 1798879347255, 0, 0, 1524, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 22, 1, 'status', 'running', '', '\x', 1798879347286, 0, 0, 1588, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 23, 1, 'status', 'queued', '', '\x', 1798879347324, 0, 0, 1652, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 24, 1, 'status', 'running', '', '\x', 1798879347369, 0, 0, 1716, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 25, 1, 'status', 'queued', '', '\x', 1798879347428, 0, 0, 1780, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 26, 1, 'status', 'running', '', '\x', 1798879347464, 0, 0, 1844, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 27, 1, 'status', 'queued', '', '\x', 1798879347542, 0, 0, 1908, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 28, 1, 'status', 'running', '', '\x', 1798879347606, 0, 0, 1972, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 29, 1, 'status', 'queued', '', '\x', 1798879347670, 0, 0, 2036, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 30, 1, 'status', 'running', '', '\x', 1798879347728, 0, 0, 2100, 1076, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 31, 1, 'status', 'queued', '', '\x', 1798879347774, 0, 0, 2164, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 32, 1, 'status', 'running', '', '\x', 1798879347855, 0, 0, 2228, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 33, 1, 'status', 'queued', '', '\x', 1798879347910, 0, 0, 2292, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 34, 1, 'status', 'running', '', '\x', 1798879347941, 0, 0, 2356, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 35, 1, 'status', 'queued', '', '\x', 1798879347966, 0, 0, 2420, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 36, 1, 'status', 'running', '', '\x', 1798879348026, 0, 0, 2484, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 37, 1, 'status', 'queued', '', '\x', 1798879348067, 0, 0, 2548, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 38, 1, 'status', 'running', '', '\x', 1798879348142, 0, 0, 2612, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 39, 1, 'status', 'queued', '', '\x', 1798879348184, 0, 0, 2676, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 40, 1, 'status', 'running', '', '\x', 1798879348242, 0, 0, 2740, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 41, 1, 'status', 'queued', '', '\x', 1798879348310, 0, 0, 2804, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 42, 1, 'status', 'running', '', '\x', 1798879348352, 0, 0, 2868, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 43, 1, 'status', 'queued', '', '\x', 1798879348420, 0, 0, 2932, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 44, 1, 'status', 'running', '', '\x', 1798879348449, 0, 0, 2996, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 45, 1, 'status', 'queued', '', '\x', 1798879348482, 0, 0, 3060, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 46, 1, 'status', 'running', '', '\x', 1798879348522, 0, 0, 3124, 2100, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 47, 1, 'status', 'queued', '', '\x', 1798879348560, 0, 0, 3188, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 48, 1, 'status', 'running', '', '\x', 1798879348598, 0, 0, 3252, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 49, 1, 'status', 'queued', '', '\x', 1798879348650, 0, 0, 3316, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 50, 1, 'status', 'running', '', '\x', 1798879348680, 0, 0, 3380, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 51, 1, 'status', 'queued', '', '\x', 1798879348710, 0, 0, 3444, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 52, 1, 'status', 'running', '', '\x', 1798879348741, 0, 0, 3508, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 53, 1, 'status', 'queued', '', '\x', 1798879348786, 0, 0, 3572, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 54, 1, 'status', 'running', '', '\x', 1798879348812, 0, 0, 3636, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 55, 1, 'status', 'queued', '', '\x', 1798879348866, 0, 0, 3700, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 56, 1, 'status', 'running', '', '\x', 1798879348910, 0, 0, 3764, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 57, 1, 'status', 'queued', '', '\x', 1798879348948, 0, 0, 3828, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 58, 1, 'status', 'running', '', '\x', 1798879348969, 0, 0, 3892, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 59, 1, 'status', 'queued', '', '\x', 1798879348999, 0, 0, 3956, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 60, 1, 'status', 'running', '', '\x', 1798879349023, 0, 0, 4020, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 61, 1, 'status', 'queued', '', '\x', 1798879349054, 0, 0, 4084, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 62, 1, 'status', 'running', '', '\x', 1798879349079, 0, 0, 4148, 3124, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 63, 1, 'status', 'queued', '', '\x', 1798879349172, 0, 0, 4212, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 64, 1, 'status', 'running', '', '\x', 1798879349206, 0, 0, 4276, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 65, 1, 'status', 'queued', '', '\x', 1798879349263, 0, 0, 4340, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 66, 1, 'status', 'running', '', '\x', 1798879349350, 0, 0, 4404, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 67, 1, 'status', 'queued', '', '\x', 1798879349390, 0, 0, 4468, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 68, 1, 'status', 'running', '', '\x', 1798879349422, 0, 0, 4532, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 69, 1, 'status', 'queued', '', '\x', 1798879349439, 0, 0, 4596, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 70, 1, 'status', 'running', '', '\x', 1798879349475, 0, 0, 4660, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 71, 1, 'status', 'queued', '', '\x', 1798879349518, 0, 0, 4724, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 72, 1, 'status', 'running', '', '\x', 1798879349554, 0, 0, 4788, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 73, 1, 'status', 'queued', '', '\x', 1798879349577, 0, 0, 4852, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 74, 1, 'status', 'running', '', '\x', 1798879349583, 0, 0, 4916, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 75, 1, 'status', 'queued', '', '\x', 1798879349644, 0, 0, 4980, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 76, 1, 'status', 'running', '', '\x', 1798879349693, 0, 0, 5044, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 77, 1, 'status', 'queued', '', '\x', 1798879349775, 0, 0, 5108, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 78, 1, 'status', 'running', '', '\x', 1798879349847, 0, 0, 5172, 4148, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 79, 1, 'status', 'queued', '', '\x', 1798879350002, 0, 0, 5236, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 80, 1, 'status', 'running', '', '\x', 1798879350106, 0, 0, 5300, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 81, 1, 'status', 'queued', '', '\x', 1798879350186, 0, 0, 5364, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 82, 1, 'status', 'running', '', '\x', 1798879350238, 0, 0, 5428, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 83, 1, 'status', 'queued', '', '\x', 1798879350275, 0, 0, 5492, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 84, 1, 'status', 'running', '', '\x', 1798879350350, 0, 0, 5556, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 85, 1, 'status', 'queued', '', '\x', 1798879350422, 0, 0, 5620, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 86, 1, 'status', 'running', '', '\x', 1798879350472, 0, 0, 5684, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 87, 1, 'status', 'queued', '', '\x', 1798879350566, 0, 0, 5748, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 88, 1, 'status', 'running', '', '\x', 1798879350610, 0, 0, 5812, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 89, 1, 'status', 'queued', '', '\x', 1798879350670, 0, 0, 5876, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 90, 1, 'status', 'running', '', '\x', 1798879350713, 0, 0, 5940, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 91, 1, 'status', 'queued', '', '\x', 1798879350762, 0, 0, 6004, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 92, 1, 'status', 'running', '', '\x', 1798879350810, 0, 0, 6068, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 93, 1, 'status', 'queued', '', '\x', 1798879350851, 0, 0, 6132, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 94, 1, 'status', 'running', '', '\x', 1798879350885, 0, 0, 6196, 5172, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 95, 1, 'status', 'queued', '', '\x', 1798879350942, 0, 0, 6260, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 96, 1, 'status', 'running', '', '\x', 1798879351002, 0, 0, 6324, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 97, 1, 'status', 'queued', '', '\x', 1798879351050, 0, 0, 6388, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 98, 1, 'status', 'running', '', '\x', 1798879351102, 0, 0, 6452, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 99, 1, 'status', 'queued', '', '\x', 1798879351186, 0, 0, 6516, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 100, 1, 'status', 'running', '', '\x', 1798879351284, 0, 0, 6580, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 101, 1, 'status', 'queued', '', '\x', 1798879351386, 0, 0, 6644, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 102, 1, 'status', 'running', '', '\x', 1798879351427, 0, 0, 6708, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 103, 1, 'status', 'queued', '', '\x', 1798879351474, 0, 0, 6772, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 104, 1, 'status', 'running', '', '\x', 1798879351495, 0, 0, 6836, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 105, 1, 'status', 'queued', '', '\x', 1798879351513, 0, 0, 6900, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 106, 1, 'status', 'running', '', '\x', 1798879351530, 0, 0, 6964, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 107, 1, 'status', 'queued', '', '\x', 1798879351553, 0, 0, 7028, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 108, 1, 'status', 'running', '', '\x', 1798879351585, 0, 0, 7092, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 109, 1, 'status', 'queued', '', '\x', 1798879351599, 0, 0, 7156, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 110, 1, 'status', 'running', '', '\x', 1798879351627, 0, 0, 7220, 6196, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 111, 1, 'status', 'queued', '', '\x', 1798879351670, 0, 0, 7284, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 112, 1, 'status', 'running', '', '\x', 1798879351692, 0, 0, 7348, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 113, 1, 'status', 'queued', '', '\x', 1798879351743, 0, 0, 7412, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 114, 1, 'status', 'running', '', '\x', 1798879351810, 0, 0, 7476, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 115, 1, 'status', 'queued', '', '\x', 1798879351898, 0, 0, 7540, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 116, 1, 'status', 'running', '', '\x', 1798879351927, 0, 0, 7604, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 117, 1, 'status', 'queued', '', '\x', 1798879352012, 0, 0, 7668, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 118, 1, 'status', 'running', '', '\x', 1798879352086, 0, 0, 7732, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 119, 1, 'status', 'queued', '', '\x', 1798879352134, 0, 0, 7796, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 120, 1, 'status', 'running', '', '\x', 1798879352154, 0, 0, 7860, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 121, 1, 'status', 'queued', '', '\x', 1798879352187, 0, 0, 7924, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 122, 1, 'status', 'running', '', '\x', 1798879352262, 0, 0, 7988, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 123, 1, 'status', 'queued', '', '\x', 1798879352308, 0, 0, 8052, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 124, 1, 'status', 'running', '', '\x', 1798879352361, 0, 0, 8116, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 125, 1, 'status', 'queued', '', '\x', 1798879352455, 0, 0, 8180, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 126, 1, 'status', 'running', '', '\x', 1798879352554, 0, 0, 8244, 7220, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 127, 1, 'status', 'queued', '', '\x', 1798879352628, 0, 0, 8308, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 128, 1, 'status', 'running', '', '\x', 1798879352658, 0, 0, 8372, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 129, 1, 'status', 'queued', '', '\x', 1798879352692, 0, 0, 8436, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 130, 1, 'status', 'running', '', '\x', 1798879352699, 0, 0, 8500, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 131, 1, 'status', 'queued', '', '\x', 1798879352720, 0, 0, 8564, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 132, 1, 'status', 'running', '', '\x', 1798879352758, 0, 0, 8628, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 133, 1, 'status', 'queued', '', '\x', 1798879352775, 0, 0, 8692, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 134, 1, 'status', 'running', '', '\x', 1798879352794, 0, 0, 8756, 8244, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', 135, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879353073, 0, 0, 8946, 8244, '{"wait":"{\"reason\":4,\"wake_ms\":1798879358073,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 1, 1, 'status', 'queued', '', '\x', 1798879327939, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 2, 1, 'status', 'running', '', '\x', 1798879327973, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879328060, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484128050,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"M5KM2MPUGIQNXFWZ\",\"ordered\":true,\"showing\":\"1.3.1798879328020\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 4, 1, 'input', '', '', '\x796573', 1798879346216, 0, 0, 436, 0, '{"by":"erin","operation":"TWIbY4ybqVir"}');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 5, 1, 'status', 'queued', '', '\x', 1798879346204, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 6, 1, 'status', 'running', '', '\x', 1798879346287, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879346518, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879351518,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 1, 1, 'status', 'queued', '', '\x', 1798879328091, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 2, 1, 'status', 'running', '', '\x', 1798879328102, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879328192, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484128190,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"S5VINXEYVDC4BAXO\",\"ordered\":true,\"showing\":\"1.3.1798879328157\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 4, 1, 'input', '', '', '\x796573', 1798879346321, 0, 0, 436, 0, '{"by":"erin","operation":"evFyrfY5y02g"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 5, 1, 'status', 'queued', '', '\x', 1798879346307, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 6, 1, 'status', 'running', '', '\x', 1798879346496, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879346714, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879351714,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 1, 1, 'status', 'queued', '', '\x', 1798879328388, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 2, 1, 'status', 'running', '', '\x', 1798879328463, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879328993, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484128989,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"SOIEA7V6CXSPWTZF\",\"ordered\":true,\"showing\":\"1.3.1798879328754\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 4, 1, 'input', '', '', '\x796573', 1798879346638, 0, 0, 436, 0, '{"by":"erin","operation":"s0YY_1VQZaFT"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 5, 1, 'status', 'queued', '', '\x', 1798879346623, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 6, 1, 'status', 'running', '', '\x', 1798879347159, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879350158, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879355158,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 1, 1, 'status', 'queued', '', '\x', 1798879329370, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 2, 1, 'status', 'running', '', '\x', 1798879329556, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879330000, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484129982,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"SGLXCGH5EEOPC4JV\",\"ordered\":true,\"showing\":\"1.3.1798879329624\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 4, 1, 'input', '', '', '\x796573', 1798879346549, 0, 0, 436, 0, '{"by":"erin","operation":"wuihkVQGswsQ"}');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 5, 1, 'status', 'queued', '', '\x', 1798879346547, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 6, 1, 'status', 'running', '', '\x', 1798879346925, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879349992, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879354992,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 1, 1, 'status', 'queued', '', '\x', 1798879336272, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 2, 1, 'status', 'running', '', '\x', 1798879336272, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879336347, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484136339,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"B5647DV4DPX4ZCMP\",\"ordered\":true,\"showing\":\"1.5.1798879336331\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 4, 1, 'input', '', '', '\x796573', 1798879345902, 0, 0, 436, 0, '{"by":"erin","operation":"p3L7bWm7MYmz"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 5, 1, 'status', 'queued', '', '\x', 1798879345889, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', 6, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879345983, 0, 0, 690, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879350983,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 1, 1, 'status', 'queued', '', '\x', 1798879336561, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 2, 1, 'status', 'running', '', '\x', 1798879336576, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879336699, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484136694,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"ZZKPR6JPB72EUBQH\",\"ordered\":true,\"showing\":\"1.5.1798879336662\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 4, 1, 'input', '', '', '\x796573', 1798879346138, 0, 0, 436, 0, '{"by":"erin","operation":"uJEAIqTDPO3c"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 5, 1, 'status', 'queued', '', '\x', 1798879346112, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', 6, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879346360, 0, 0, 690, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879351360,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 1, 1, 'status', 'queued', '', '\x', 1798879337466, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 2, 1, 'status', 'running', '', '\x', 1798879337593, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879338090, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484138088,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"THIMOHEHCEXXDYFD\",\"ordered\":true,\"showing\":\"1.5.1798879337825\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 4, 1, 'input', '', '', '\x796573', 1798879346467, 0, 0, 436, 0, '{"by":"erin","operation":"v0l3Q9UqAMTg"}');
INSERT INTO public.packed_events VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 5, 1, 'status', 'queued', '', '\x', 1798879346466, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', 6, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798879346577, 0, 0, 690, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798879351577,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.positions VALUES ('ag::acme::openai::1', 'ag::acme::openai::1', 1023, 1798879320515, 1798879320551);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798879320789, 1798879320833);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798879322323, 1798879322334);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798879324471, 1798879324478);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798879326896, 1798879326948);
INSERT INTO public.positions VALUES ('ag::acme::go::2', 'ag::acme::go::2', 1023, 1798879330655, 1798879330668);
INSERT INTO public.positions VALUES ('ag::acme::python::2', 'ag::acme::python::2', 1023, 1798879333775, 1798879333778);
INSERT INTO public.positions VALUES ('ag::acme::typescript::2', 'ag::acme::typescript::2', 1023, 1798879335593, 1798879335642);
INSERT INTO public.positions VALUES ('ag::acme::go::rollback', 'ag::acme::go::rollback', 1023, 1798879338902, 1798879338922);
INSERT INTO public.positions VALUES ('ag::acme::python::rollback', 'ag::acme::python::rollback', 1023, 1798879342831, 1798879342849);
INSERT INTO public.positions VALUES ('ag::acme::typescript::rollback', 'ag::acme::typescript::rollback', 1023, 1798879345476, 1798879345520);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798879289281);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798879289318);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798879289318);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798879289318);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798879289319);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798879289319);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798879289319);
INSERT INTO public.task_counts VALUES ('acme', 'y1798879355161851 15601 130', 19, 16488, 26390);
INSERT INTO public.task_events VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879328337, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484128330,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"HIR45QUXJG7RWBL4\",\"ordered\":true,\"showing\":\"1.3.1798879328279\"}"}');
INSERT INTO public.task_events VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', 1, 1, 'status', 'queued', '', '\x', 1798879328362, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', 2, 1, 'status', 'running', '', '\x', 1798879328387, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 2, 1, 'status', 'running', '', '\x', 1798879336783, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', 3, 1, 'status', 'hibernated', '', '\x', 1798879328465, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415328461,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', 1, 1, 'status', 'queued', '', '\x', 1798879329004, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', 1, 1, 'status', 'queued', '', '\x', 1798879329359, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', 3, 1, 'status', 'hibernated', '', '\x', 1798879329859, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415329851,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 1, 1, 'status', 'queued', '', '\x', 1798879336712, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', 2, 1, 'status', 'running', '', '\x', 1798879329083, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879329340, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484129326,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"KMNPNYLQHLRRQI3A\",\"ordered\":true,\"showing\":\"1.3.1798879329113\"}"}');
INSERT INTO public.task_events VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', 2, 1, 'status', 'running', '', '\x', 1798879329466, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 1, 1, 'status', 'queued', '', '\x', 1798879327496, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 2, 1, 'status', 'running', '', '\x', 1798879327527, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879327639, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484127628,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"U2EXSSQTXCRG4HOP\",\"ordered\":true,\"showing\":\"1.3.1798879327585\"}"}');
INSERT INTO public.task_events VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', 1, 1, 'status', 'queued', '', '\x', 1798879327718, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', 2, 1, 'status', 'running', '', '\x', 1798879327718, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', 3, 1, 'status', 'hibernated', '', '\x', 1798879327752, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415327746,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', 1, 1, 'status', 'queued', '', '\x', 1798879328217, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', 2, 1, 'status', 'running', '', '\x', 1798879328240, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 1, 1, 'status', 'queued', '', '\x', 1798879336094, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 2, 1, 'status', 'running', '', '\x', 1798879336128, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879336221, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484136212,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"UQXETVWXPLXEPJBG\",\"ordered\":true,\"showing\":\"1.5.1798879336192\"}"}');
INSERT INTO public.task_events VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 1, 1, 'status', 'queued', '', '\x', 1798879336352, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 2, 1, 'status', 'running', '', '\x', 1798879336394, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879336550, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484136546,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"M4MACL6NH6GVQEDH\",\"ordered\":true,\"showing\":\"1.5.1798879336497\"}"}');
INSERT INTO public.task_events VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798879337456, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484137448,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"I4GNOXSMPMFZYUC5\",\"ordered\":true,\"showing\":\"1.5.1798879337208\"}"}');
INSERT INTO public.tasks VALUES ('01a2d590-1b32-7e5c-aac2-34c6ac3c8644', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2d590-1b32-7e5c-aac2-34c6ac3c8644', 'openai-idle', '', '01a2d590-1b32-7000-9709-410c6871ad75', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b495ed15ebba41c51d349fda7e560c07\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798879320899, 'completed', 1, 'ag::acme::openai::1', '', '', '', '', '', '', '', '', '', '', 1798879321456, 1798879321002, 1798879321456, 0, 0, 0, 4, 4, 'F7YjCVQTREuFSGeK9MTc1A', 0, '', 'NaikMAxm8R8Y VshZb1-iVlv8', 'us::erin::', 1, '01a2d590-1b32-7e5c-aac2-34c6ac3c8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-1d79-759d-a7ab-61cb73e68644', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2d590-1d79-759d-a7ab-61cb73e68644', 'openai-purchase', '', '01a2d590-1d79-7000-931a-e3ee5ec2e52c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798879321465, 'completed', 1, 'ag::acme::openai::1', '', '', '', '', '', '', '', '', '', '', 1798879321724, 1798879321478, 1798879321724, 0, 0, 0, 2, 2, 'z6kroBZqcDdXYOPf7qJaPQ', 0, '', 'u3l0Av2htQf5 FjpntmxX1y0Z', 'us::erin::', 1, '01a2d590-1d79-759d-a7ab-61cb73e68644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-1e81-7c42-82af-36c8adf78644', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2d590-1e81-7c42-82af-36c8adf78644', 'openai-purchase', '', '01a2d590-1e7f-7000-bba3-975755ba1768', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798879321729, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799484122213,"timeout":604800000,"key":"4866c948ab37fa8ebd7f6c025df82e76","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"JBWDER32G7HO24IH"}', 'queued', '', 1798879322223, 1798879321749, 0, 0, 0, 1799484122213, 2, 2, 'ESBlCgKMN5XXwu7fY0A4_w', 0, '', 'LcblZQXh8rqQ -puS_ScCu7xN', 'us::erin::', 1, '01a2d590-1e81-7c42-82af-36c8adf78644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3506-7ad6-9b26-dbf8ac0e8644', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d590-3506-7ad6-9b26-dbf8ac0e8644', 'go-old', '', '01a2d590-3506-7000-940b-11feb0ede718', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798879327496, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484127628,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"U2EXSSQTXCRG4HOP","ordered":true,"showing":"1.3.1798879327585"}', 'queued', '', 1798879327639, 1798879327527, 0, 0, 0, 1799484127628, 3, 3, 'xQAniVXYB503-6O847XJVg', 0, '', '4cCsY6gP3vup gntW_NAc1FxV', 'us::erin::', 1, '01a2d590-3506-7ad6-9b26-dbf8ac0e8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-35bb-7812-92d5-b3d5ac2c8644', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d590-35bb-7812-92d5-b3d5ac2c8644', 'go-message', '', '01a2d590-35ba-7000-9a06-deab35a40bdc', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798879327675, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830415327746,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798879327752, 1798879327718, 0, 0, 0, 1798879374589, 5, 5, 'rAwLcaAlt52m90_0MU_cLA', 0, '', 'y_bTpV7DlfW_ OnuBZD4zdzCJ', 'us::erin::', 1, '01a2d590-35bb-7812-92d5-b3d5ac2c8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-386a-75f2-9c1d-0415d7aa8644', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d590-386a-75f2-9c1d-0415d7aa8644', 'python-message', '', '01a2d590-3863-7000-9903-d66cba8653a6', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798879328362, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830415328461,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798879328465, 1798879328387, 0, 0, 0, 1798879375999, 6, 6, 'iCIK23vXhsJyaPJP0HN8CQ', 0, '', 'xRSMtuq3OEzw ZXzD-Rq7t_SS', 'us::erin::', 1, '01a2d590-386a-75f2-9c1d-0415d7aa8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-37d9-79c4-baa0-fc7849cd8644', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d590-37d9-79c4-baa0-fc7849cd8644', 'python-old', '', '01a2d590-37d6-7000-bd35-9106c2060191', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798879328217, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484128330,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"HIR45QUXJG7RWBL4","ordered":true,"showing":"1.3.1798879328279"}', 'queued', '', 1798879328337, 1798879328240, 0, 0, 0, 1799484128330, 3, 3, 'TfBFRLOVSU4LIgGaY1IJBg', 0, '', 'kNq-UiYeU5is eORmjT-yUi4s', 'us::erin::', 1, '01a2d590-37d9-79c4-baa0-fc7849cd8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3aec-7a1a-b186-4897f2778644', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d590-3aec-7a1a-b186-4897f2778644', 'typescript-old', '', '01a2d590-3aea-7000-bba5-1c2ca43da8ac', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798879329004, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484129326,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"KMNPNYLQHLRRQI3A","ordered":true,"showing":"1.3.1798879329113"}', 'queued', '', 1798879329340, 1798879329083, 0, 0, 0, 1799484129326, 3, 3, 'zzc0svw4CX_LHNx4sTTTHA', 0, '', 'VT1dpk6ZF62u bu3pdy4rA0YC', 'us::erin::', 1, '01a2d590-3aec-7a1a-b186-4897f2778644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-5686-7c2c-87d8-f8689bec8644', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d590-5686-7c2c-87d8-f8689bec8644', 'go-new', '', '01a2d590-5686-7000-b61e-b1783bf38d87', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798879336094, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484136212,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"UQXETVWXPLXEPJBG","ordered":true,"showing":"1.5.1798879336192"}', 'queued', '', 1798879336221, 1798879336128, 0, 0, 0, 1799484136212, 3, 3, 'nJd-B3ou-j4xxOgRgDvoTA', 0, '', 'necTMxSsPPpD OBxSneVV4xfu', 'us::erin::', 1, '01a2d590-5686-7c2c-87d8-f8689bec8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3884-713e-ae4b-ff7dd94a8644', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d590-3884-713e-ae4b-ff7dd94a8644', 'typescript-forgiven', '', '01a2d590-387e-7000-90b7-8f90ab0158ea', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798879328388, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879355158,"key":"held","ordered":true}', 'queued', 'held:1 CbxaJWFM', 1798879350158, 1798879328463, 0, 0, 0, 1798879355158, 8, 8, 'GL_AvORiG7WnuFrql7NJBg', 0, '', 'mTQTgIs8in3- B6IuyS4YM1Jx s0YY_1VQZaFT 986GtJcAa8vR -QzKNA5JZa-5', 'us::erin::', 2, '01a2d590-3884-713e-ae4b-ff7dd94a8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-5746-7cd9-8609-5fbd63758644', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d590-5746-7cd9-8609-5fbd63758644', 'go-ahead', '', '01a2d590-5742-7000-9849-c79816f7b0af', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798879336262, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879361378,"key":"held","ordered":true}', 'queued', 'held:2', 1798879351378, 1798879336272, 0, 0, 0, 1798879361378, 8, 8, 'aROprSF2HEvyTsuB7g9CNg', 0, '', '3abNFvKEKAn1 CcAS-222hPtb p3L7bWm7MYmz', 'us::erin::', 1, '01a2d590-5746-7cd9-8609-5fbd63758644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3747-7b37-adaf-cb0f66878644', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d590-3747-7b37-adaf-cb0f66878644', 'python-forgiven', '', '01a2d590-3745-7000-a166-5bb0fc9efe9a', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798879328071, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879362521,"key":"held","ordered":true}', 'queued', 'held:2 tyVG4My_', 1798879352521, 1798879328102, 0, 0, 0, 1798879362521, 13, 13, 'NvgSarfUkT4Afah31cEnlw', 0, '', 'kQ-B22Dm3cz7 NtUPDVAGoaHV evFyrfY5y02g cPHfOuynNWwk lDWUgjx949ly 3p7YYF93pPQx 4e2UjmRIopRP', 'us::erin::', 3, '01a2d590-3747-7b37-adaf-cb0f66878644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3c4f-77ba-995e-8421ed638644', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d590-3c4f-77ba-995e-8421ed638644', 'typescript-message', '', '01a2d590-3c4f-7000-8d9b-f020be975c1a', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798879329359, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830415329851,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798879329859, 1798879329466, 0, 0, 0, 1798879376455, 6, 6, 'ObKzpfnuaYdsNh_ejbP_RA', 0, '', 'fn16VX_uaWgj e_nX02Z5KJn6', 'us::erin::', 1, '01a2d590-3c4f-77ba-995e-8421ed638644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3c5a-7115-9a3e-db51f9d38644', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d590-3c5a-7115-9a3e-db51f9d38644', 'typescript-renamed', '', '01a2d590-3c59-7000-a672-6cccba58b65f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798879329370, 'queued', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '', '', 'held:1 CbxaJWFM', 1798879355191, 1798879329556, 0, 0, 0, 0, 10, 10, 'K7raC5mlT7Tl4SdS4jBKbQ', 0, '', '0FR8a3oAt75D T2Ce2mngVMpo wuihkVQGswsQ x-QVTbVVO35E BjsB7AwIHrZg', 'us::erin::', 2, '01a2d590-3c5a-7115-9a3e-db51f9d38644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-57a0-79cb-b351-b427b26e8644', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d590-57a0-79cb-b351-b427b26e8644', 'python-new', '', '01a2d590-57a0-7000-85f6-8823f3f12469', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798879336352, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484136546,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"M4MACL6NH6GVQEDH","ordered":true,"showing":"1.5.1798879336497"}', 'queued', '', 1798879336550, 1798879336394, 0, 0, 0, 1799484136546, 3, 3, 'yDcRtjzoU4zlQ24tLh8wmg', 0, '', 'JomwRsx30f1k EhtVlXkQyxW3', 'us::erin::', 1, '01a2d590-57a0-79cb-b351-b427b26e8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-5871-7407-b1d5-a46547e98644', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d590-5871-7407-b1d5-a46547e98644', 'python-ahead', '', '01a2d590-5870-7000-a742-2150fdbde692', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798879336561, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879362238,"key":"held","ordered":true}', 'queued', 'held:2', 1798879352238, 1798879336576, 0, 0, 0, 1798879362238, 9, 9, 'iCIK23vXhsJyaPJP0HN8CQ', 0, '', 'ra5sk3i7NZdq tUNk2dXPYYyY uJEAIqTDPO3c', 'us::erin::', 1, '01a2d590-5871-7407-b1d5-a46547e98644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-5908-78a4-84e2-01cb10ca8644', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d590-5908-78a4-84e2-01cb10ca8644', 'typescript-new', '', '01a2d590-5908-7000-babe-d49cde2fc2b1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798879336712, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799484137448,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"I4GNOXSMPMFZYUC5","ordered":true,"showing":"1.5.1798879337208"}', 'queued', '', 1798879337456, 1798879336783, 0, 0, 0, 1799484137448, 3, 3, 'EsR_x1S0hjtEYMLvtetZZA', 0, '', '-HZc8MHT5N7Q j74RJpTTqIGq', 'us::erin::', 1, '01a2d590-5908-78a4-84e2-01cb10ca8644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-5bfa-7612-a5ad-623cf0198644', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d590-5bfa-7612-a5ad-623cf0198644', 'typescript-ahead', '', '01a2d590-5bf7-7000-bbd2-839bd27b89c4', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798879337466, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879362314,"key":"held","ordered":true}', 'queued', 'held:2', 1798879352314, 1798879337593, 0, 0, 0, 1798879362314, 9, 9, '_bi8S6GKFNC2YmOQAsiINg', 0, '', 'R2jh4YCa2894 zBbWBPbNwGT_ v0l3Q9UqAMTg', 'us::erin::', 1, '01a2d590-5bfa-7612-a5ad-623cf0198644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-36c3-73a8-8178-9d3febb28644', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d590-36c3-73a8-8178-9d3febb28644', 'python-renamed', '', '01a2d590-36c2-7000-ac53-5bb7f9037861', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798879327939, 'queued', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '', '', 'held:1 tyVG4My_', 1798879355161, 1798879327973, 0, 0, 0, 0, 11, 11, 'o1N-WQ4WvTYet-qmqyA-og', 0, '', 't-AUifKKzjEp rDLWGlRoRsNP TWIbY4ybqVir FCUBUZWtDEdj t72jgy0ZFxuI', 'us::erin::', 2, '01a2d590-36c3-73a8-8178-9d3febb28644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-3666-7675-85d9-d0a6f5d68644', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d590-3666-7675-85d9-d0a6f5d68644', 'go-forgiven', '', '01a2d590-365e-7000-9e7a-7f430eec009f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798879327846, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879358073,"key":"held","ordered":true}', 'queued', 'held:1 AXdj3gjD', 1798879353073, 1798879327851, 0, 0, 0, 1798879358073, 199, 199, 'TqWxcFg5uOMgB9QqPagQPw', 0, '', 'VPvGCnodvbZe hPTOt4uekFX3 KDFPW-Wxc6Dj Rm_cfaPdeV_v tqLXuINYE5ui c_ba-lS3NMf2 gau36A6zefsD ImUs7Iy9a_Ht Hp0xxMyewJmw zAj2QyCIg9D- 3Fy9NcE5YoKs pD4ZyhRBgG-t uUEE-52N9CDc 3u5J3xyDrMRi u04EbKL3ntQD hSilPbaGJr-- VzIWt6bFk93R ulW3slJiwAFs No_fsljs_LFM TJksqCIL_2Tf 8pJfqwAI2lV_ 55i22gZIRE7d NpsOqpjlUsDE OeikMR4KqaUx op7II6kanibG FgT5oxZOPV9f CfUaCVSlW_AT rv_B4wIZKVMo q5kX7EYZHTgA 0JUCRoeHXjQn 6gyaFs1Lnf2x uH47xYg5AxyF', 'us::erin::', 66, '01a2d590-3666-7675-85d9-d0a6f5d68644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d590-35ec-716f-9340-efe24ca38644', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d590-35ec-716f-9340-efe24ca38644', 'go-renamed', '', '01a2d590-35e8-7000-b9b0-31097f6d74e8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798879327724, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798879358054,"key":"held","ordered":true}', 'queued', 'held:1 AXdj3gjD', 1798879353054, 1798879327755, 0, 0, 0, 1798879358054, 200, 200, 'aTnz9thjWrgYPES1swMFJg', 0, '', 'PgLMlfp09IWE K-Y2w25Fst-r pwkZ7A3uhR-E JBSL1JWpm8Ol kRZnn9J6dkcS q-a-VXx_Ie_G -fyIIoHRL-A1 2fmF7Y8KXMUe w59G5yF3Ktkd VXMYTwC2noy2 GJ-X3DHGY_iz Nzz3PXwdx2yO J2ghDoVd8FoL tsuk8uYfRFFb zHiwQp9ZSnPr 0k2UbvUm3AHX vw6UQQ-H8OMt Wa50UiYE-xKJ OOKj_hgyfBTf 4vMKRLXUyar9 YXb7ROK6CdKE 1rR2aWOuY0Ah bJuj5_CB1RRM 231-dGmIPo-W aB_7dU47HT8H ON1-lOuXHHQq 4VCfPDw6GAD6 vpSzjIv6vvGM bGgJ5v5OP8im uiw9XMN4lHRE V4jfGPOBlG_y Sw7Gp78j5QCc', 'us::erin::', 66, '01a2d590-35ec-716f-9340-efe24ca38644', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798879320867791 15604 105', 1031);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798879353061544 15605 129', 25967);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798879321571904 15608 106', 7884);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798879320508, 'compat', NULL, 0, 1);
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
