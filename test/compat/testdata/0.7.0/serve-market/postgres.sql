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
INSERT INTO public.agent_controls VALUES ('acme', 'go', '', 0, '', 0, 0, 'compat', 1798879216262, 1500, 2500);
INSERT INTO public.agent_controls VALUES ('acme', 'python', '', 0, '', 0, 0, 'compat', 1798879217367, 1500, 2500);
INSERT INTO public.agent_controls VALUES ('acme', 'typescript', '', 0, '', 0, 0, 'compat', 1798879218433, 1500, 2500);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 1, 1798879210267, 'vm-9286', 'connect', 'ag::acme::go::released', 'connect', '140ecf6e-e165-43ba-b3cc-787f14eea6d2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 2, 1798879212517, 'vm-9286', 'connect', 'ag::acme::python::released', 'connect', '1562b5a3-aa05-4cd1-8234-93173e4272e1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 3, 1798879215109, 'vm-9286', 'connect', 'ag::acme::typescript::released', 'connect', 'a954d9ef-3ca5-45fc-bc34-d44167d468f8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 4, 1798879215866, 'vm-9286', 'connect', 'ag::acme::till::1', 'connect', 'e751d116-e5a8-45e8-a207-cf741daab960', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 5, 1798879215966, 'vm-9286', 'connect', 'us::erin::main', 'connect', 'd494de09-12d7-40da-a678-e150f00022ad', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 6, 1798879215978, 'vm-9286', 'connect', 'ag::acme::sender::1', 'connect', '66d16dec-632c-4a27-a461-cf19b5313e12', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 7, 1798879216268, 'vm-9286', 'operator', 'compat', 'agent limit', 'tb::acme::go', 'ok', '', 'running 0, per caller 0, tokens per call 1500, tokens per caller and day 2500', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 8, 1798879216319, 'vm-9286', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2d58e-82a3-7f28-84df-0969b46b688a', 3);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 9, 1798879216424, 'vm-9286', 'task', 'ag::acme::go::released', 'call', 'ag::acme::till::1', 'ok', '', 'the tool "refund" for "erin": 01a2d58e-830c-7e44-a9ff-96c8d412688a', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 10, 1798879217120, 'vm-9286', 'task', 'us::erin::main', 'task failed', '01a2d58e-8411-7541-adf0-e4fc2e78688a', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 11, 1798879217371, 'vm-9286', 'operator', 'compat', 'agent limit', 'tb::acme::python', 'ok', '', 'running 0, per caller 0, tokens per call 1500, tokens per caller and day 2500', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 12, 1798879217410, 'vm-9286', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2d58e-86e4-7522-b3a1-5ff9af48688a', 3);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 13, 1798879217546, 'vm-9286', 'task', 'ag::acme::python::released', 'call', 'ag::acme::till::1', 'ok', '', 'the tool "refund" for "erin": 01a2d58e-8767-77fd-bb69-0e81ccc2688a', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 14, 1798879218127, 'vm-9286', 'task', 'us::erin::main', 'task failed', '01a2d58e-880f-78a4-b29c-78dbb83c688a', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 15, 1798879218466, 'vm-9286', 'operator', 'compat', 'agent limit', 'tb::acme::typescript', 'ok', '', 'running 0, per caller 0, tokens per call 1500, tokens per caller and day 2500', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 16, 1798879218528, 'vm-9286', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d58e-8b57-7d52-90f8-a6c2b359688a', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 17, 1798879219538, 'vm-9286', 'task', 'ag::acme::typescript::released', 'call', 'ag::acme::till::1', 'ok', '', 'the tool "refund" for "erin": 01a2d58e-8f36-7973-b2c5-eff7ac83688a', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 18, 1798879219792, 'vm-9286', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d58e-9044-7c80-b796-d78eae14688a', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 19, 1798879220171, 'vm-9286', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2d58e-91bf-7689-9763-4168be56688a', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 20, 1798879220645, 'vm-9286', 'task', 'us::erin::main', 'task failed', '01a2d58e-91bf-7689-9763-4168be56688a', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 21, 1798879220775, 'vm-9286', 'task', 'sv::trigger::go', 'call', 'tb::acme::go', 'ok', '', '01a2d58e-9419-778e-b57f-a42e14cb688a', 2);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 22, 1798879220783, 'vm-9286', 'task', 'sv::trigger::typescript', 'call', 'tb::acme::typescript', 'ok', '', '01a2d58e-9419-74cb-98d3-d4aa46b8688a', 2);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 23, 1798879220791, 'vm-9286', 'task', 'sv::trigger::python', 'call', 'tb::acme::python', 'ok', '', '01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 2);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 24, 1798879222309, 'vm-9286', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 25, 1798879222659, 'vm-9286', 'rule', 'compat', 'rule add', 'deny sv::trigger::go send tb::acme::go', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 26, 1798879223081, 'vm-9286', 'rule', 'compat', 'rule add', 'deny sv::trigger::python send tb::acme::python', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 27, 1798879223702, 'vm-9286', 'rule', 'compat', 'rule add', 'deny sv::trigger::typescript send tb::acme::typescript', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 28, 1798879223735, 'vm-9286', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 3);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 29, 1798879223736, 'vm-9286', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 3);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 30, 1798879223783, 'vm-9286', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 3);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 31, 1798879224109, 'vm-9286', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 2);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 32, 1798879224109, 'vm-9286', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 2);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 33, 1798879224146, 'vm-9286', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 2);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 34, 1798879225318, 'vm-9286', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 35, 1798879225318, 'vm-9286', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 36, 1798879225351, 'vm-9286', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 37, 1798879226921, 'vm-9286', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 38, 1798879226921, 'vm-9286', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('552fd32f25d75aec', 39, 1798879226954, 'vm-9286', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.budget_days VALUES ('us::erin::', 'acme', 'go', 1798848000000, '', 3000);
INSERT INTO public.budget_days VALUES ('us::erin::', 'acme', 'python', 1798848000000, '', 3000);
INSERT INTO public.budget_days VALUES ('us::erin::', 'acme', 'typescript', 1798848000000, '', 3000);
INSERT INTO public.budget_roots VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 1798848000000, 1000);
INSERT INTO public.budget_roots VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 1798848000000, 2000);
INSERT INTO public.budget_roots VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 1798848000000, 1000);
INSERT INTO public.budget_roots VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 1798848000000, 2000);
INSERT INTO public.budget_roots VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 1798848000000, 1000);
INSERT INTO public.budget_roots VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 1798848000000, 2000);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798879210284, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::released', 'queue', 1798879210284, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798879212526, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::released', 'queue', 1798879212526, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798879215606, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::released', 'queue', 1798879215606, 1);
INSERT INTO public.call_inputs VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', '', 1, 'acme', '\x30316132643538652d393433372d373464632d623334332d316266373138336536383861', 1, 1, 256, 256, '\x1804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38b7a8baacad34ea081361673a3a61636d653a3a73656e6465723a3a31a210330a06707974686f6e121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e3722046d696c6b28d6a7baacad34aa102430316132643538652d393433372d373464632d623334332d316266373138336536383861');
INSERT INTO public.call_inputs VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', '', 1, 'acme', '\x30316132643538652d393432372d373331352d386465362d343334333237323836383861', 4, 4, 252, 252, '\x1804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38afa8baacad34ea081361673a3a61636d653a3a73656e6465723a3a31a2102f0a02676f121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e3722046d696c6b28d6a7baacad34aa102430316132643538652d393432372d373331352d386465362d343334333237323836383861');
INSERT INTO public.call_inputs VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', '', 1, 'acme', '\x30316132643538652d393432662d373930322d623031382d626238333266613436383861', 1, 1, 260, 260, '\x1804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38b8a8baacad34ea081361673a3a61636d653a3a73656e6465723a3a31a210370a0a74797065736372697074121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e3722046d696c6b28d6a7baacad34aa102430316132643538652d393432662d373930322d623031382d626238333266613436383861');
INSERT INTO public.call_journal VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 1, 'acme', '\x35524fa65ce4c1acfc40914ba9ef928b', '', 'pg2qoArqK2xTE9IPPaxDJA', 1, 276, 276, 0, '\x0a110806120b76657273696f6e3a31233052000a1f0801120f737465703a616e6e6f756e6365233035010000006d8c2a150170010a1e0806120f737465703a616e6e6f756e63652330520920d285baacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 2, 'acme', '\x69070eb42fee90903a1d852054cf778c', '', 'JStR7b94f8mUZAYAAG08nQ', 1, 549, 273, 0, '\x0a130802120f737465703a616e6e6f756e636523300a3a080112286368696c643a33653766393466383333626430343362323235643636363738623233666132392330350100000038026d8c2a15017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 1, 'acme', '\x03cfcafe69b112df59a28f9865a56c70', '', 'oaikMb_aEFnGVS9S1uj9lA', 1, 251, 251, 0, '\x0a1c0801120c737465703a636865636b233035010000006de07b5d0470010a1b0806120c737465703a636865636b2330520920ba86baacad343017');
INSERT INTO public.call_journal VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 2, 'acme', '\xb947cabf40b71a3471f8ed4d66bb1cbe', '1.3.1798879216469', 'w_sPz9koT7-npfdYK6UWMA', 1, 702, 451, 0, '\x0a100802120c737465703a636865636b23300a790801123161736b3a5f2d794461706437743647345f714352574d525a43755956536b75637533417a5f6970424a72695137744523303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2066366562323434306331343133313830393730616232626464323464363332306de07b5d0470010a630805123161736b3a5f2d794461706437743647345f714352574d525a43755956536b75637533417a5f6970424a726951377445233020d586baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323136343639');
INSERT INTO public.call_journal VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 3, 'acme', '\x721f3838747698b12557866842ff91db', '', 'BWpJhlMLPmwBUuke-HlmxQ', 1, 1696, 1147, 0, '\x0a5b080212286368696c643a33653766393466383333626430343362323235643636363738623233666132392330522d0a2430316132643538652d383330632d376534342d613966662d393663386434313236383861208d86baacad340a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233035010000006d8c2a150170010a770802122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233052420a37122430316132643538652d383330632d376534342d613966662d3936633864343132363838611a0f080110011801389d86baacad344001209d86baacad3440010a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233135010000006d8c2a150170010a790802122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233152440a37122430316132643538652d383330632d376534342d613966662d3936633864343132363838611a0f08021001180138b286baacad34400220b286baacad34380140020a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233235010000006d8c2a150170010ae3020802122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233252ad020a9f02122430316132643538652d383330632d376534342d613966662d3936633864343132363838611af601080310011801322c52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22676f227d388387baacad344006e208a2010a106170706c69636174696f6e2f6a736f6e12787b2272656164735f6e6f7465223a747275652c22746f6f6c5f63616c6c223a7b22617267756d656e7473223a7b226f72646572223a22676f227d2c226964223a2230316132643538652d383330632d376534342d613966662d393663386434313236383861222c226e616d65223a22726566756e64227d7d1a07617070726f76651a0464656e7922056d61726961c20c104a4642354655445856484c46414e3553208387baacad34380240030a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233335010000006d8c2a15017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 1, 'acme', '\xc61773d697cf1cbd8073d414786ecd1a', '', 'yqyOjMuFL0KrLhm9NXo6vA', 0, 241, 241, 0, '\x0a110806120b76657273696f6e3a31233052000a1c0801120c737465703a6472616674233035010000006d8c2a15017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 2, 'acme', '\x51c012b7ff2f5c294cae0edc827761c4', '', 'XYpjLV-a3pJ6Dkr7kExFfA', 1, 464, 223, 0, '\x0a1d0806120c737465703a64726166742330520b20e587baacad3428013004');
INSERT INTO public.call_journal VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 3, 'acme', '\x27ed47ad6ed940db01a4232ae78cf2ab', '1.3.1798879216634', 'nvufRrAhvRAXhttMho4uAg', 1, 900, 436, 0, '\x0a100802120c737465703a647261667423300a750801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2062656535326462613136313630623239363030633265306236366530323635326d8c2a150170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020fa87baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323136363334');
INSERT INTO public.call_journal VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 1, 'acme', '\xe5a3f89e0d51566587a713801674f127', '', 'c97X4jvJMH15Rq3QOjtpCw', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1c0801120c737465703a6472616674233035010000006d8c2a150170010a1d0806120c737465703a64726166742330520b20a688baacad3428013004');
INSERT INTO public.call_journal VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 2, 'acme', '\x255c143672ae7b4f2ba03806bf9d599f', '1.3.1798879216716', 'zNLdXP1y77X2PiFQwVabiQ', 1, 708, 436, 0, '\x0a100802120c737465703a647261667423300a750801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2062656535326462613136313630623239363030633265306236366530323635326d8c2a150170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020cc88baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323136373136');
INSERT INTO public.call_journal VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 1, 'acme', '\x1a06e9ea25bc3091e776b214172541b8', '', 'DPOvTvR4CCKWTJZ-aSNjQQ', 0, 245, 245, 0, '\x0a110806120b76657273696f6e3a31233052000a200801120f737465703a616e6e6f756e63652330180820988ebaacad3460017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 2, 'acme', '\xed4ea341653e65ce5c6e901bc08f1096', '', 'rwAtrc1fDjPkYPxyJ0kaSQ', 1, 469, 224, 0, '\x0a1e0806120f737465703a616e6e6f756e63652330520920b08ebaacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 3, 'acme', '\x5d56fa00c877a952dd57fedaba33385d', '', 'VeD67l0dF41WqJpFFccghQ', 1, 755, 286, 0, '\x0a1a0802120f737465703a616e6e6f756e6365233020d38ebaacad340a40080112286368696c643a35663563663336653236633838663936373530343864623364353264343139622330180120d48ebaacad3435058c6b5e380260017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 1, 'acme', '\x411dfa777cc0dd0c26147b6427ae0dcf', '', 'n7Ceev10yXU9nd99FNUAhg', 1, 251, 251, 0, '\x0a1c0801120c737465703a636865636b233035010000006de07b5d0470010a1b0806120c737465703a636865636b23305209208b8fbaacad343017');
INSERT INTO public.call_journal VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 2, 'acme', '\x207a3336b006583f1aeb4ecbfc8c550b', '1.3.1798879217560', 'xGK0YZHvsoaAJaSeWaUBoA', 1, 702, 451, 0, '\x0a100802120c737465703a636865636b23300a790801123161736b3a64476f764b6437686d514858772d683841696c354a6e4953356b6e54364330794c62382d3769344a74786f23303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2066373639656263323561666137393931393931343064303962623539623435616de07b5d0470010a630805123161736b3a64476f764b6437686d514858772d683841696c354a6e4953356b6e54364330794c62382d3769344a74786f233020988fbaacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323137353630');
INSERT INTO public.call_journal VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 4, 'acme', '\xfb96a605ddfd085b56ffecc277ed92c2', '', '8HSzh4YtQvnhUZiJXAyf7Q', 1, 1772, 1017, 0, '\x0a5b080212286368696c643a35663563663336653236633838663936373530343864623364353264343139622330208d8fbaacad3452260a2430316132643538652d383736372d373766642d626236392d3065383163636332363838610a450801122f726561643a6368696c643a3566356366333665323663383866393637353034386462336435326434313962233023301801208d8fbaacad3435726e30ae600170010a8f010802122f726561643a6368696c643a35663563663336653236633838663936373530343864623364353264343139622330233020a08fbaacad3452530a48122430316132643538652d383736372d373766642d626236392d3065383163636332363838611a0f08011001180138858fbaacad3440011a0f08021001180138858fbaacad34400220858fbaacad3440020a450801122f726561643a6368696c643a356635636633366532366338386639363735303438646233643532643431396223302331180120a08fbaacad3435bda3bb7e600170010af2020802122f726561643a6368696c643a35663563663336653236633838663936373530343864623364353264343139622330233120bc8fbaacad3452b5020aa702122430316132643538652d383736372d373766642d626236392d3065383163636332363838611afe01080310011801323052756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22707974686f6e227d38b28fbaacad344006e208a6010a106170706c69636174696f6e2f6a736f6e127c7b2272656164735f6e6f7465223a747275652c22746f6f6c5f63616c6c223a7b22617267756d656e7473223a7b226f72646572223a22707974686f6e227d2c226964223a2230316132643538652d383736372d373766642d626236392d306538316363633236383861222c226e616d65223a22726566756e64227d7d1a07617070726f76651a0464656e7922056d61726961c20c104154584157484a4a4836534f51584c5720b28fbaacad34380240030a450801122f726561643a6368696c643a356635636633366532366338386639363735303438646233643532643431396223302332180220be8fbaacad34352b93bc0960017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 1, 'acme', '\xee012028395a97d8f20de3d0938085fc', '', 'ZT3j0tzgxqQC9k0PhIZ-Zg', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120c737465703a64726166742330180120f48fbaacad34600170010a1d0806120c737465703a64726166742330520b20f58fbaacad3428013004');
INSERT INTO public.call_journal VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 2, 'acme', '\x5b9adc7e226975c2c1911d410c2d5fa3', '1.3.1798879217666', 'OplQ18bqh_nKjQLV0WTcjw', 1, 722, 449, 0, '\x0a170802120c737465703a6472616674233020ff8fbaacad340a7b0801122661736b3a626565353264626131363136306232393630306332653062363665303236353223301802208290baacad343511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a62656535326462613136313630623239363030633265306236366530323635322330208290baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323137363636');
INSERT INTO public.call_journal VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 1, 'acme', '\xf457d7313af6bdf6de25daf30d62f423', '', '6BU2znNi7MnAjNqmxC7BwQ', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120c737465703a64726166742330180120d190baacad34600170010a1d0806120c737465703a64726166742330520b20d290baacad3428013004');
INSERT INTO public.call_journal VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 2, 'acme', '\x5cae5df9f96ec711a9882bd58c983221', '1.3.1798879217752', 'igeeQvg4eRq_nigqVRmJpA', 1, 722, 449, 0, '\x0a170802120c737465703a6472616674233020d790baacad340a7b0801122661736b3a62656535326462613136313630623239363030633265306236366530323635322330180120d890baacad343511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020d890baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323137373532');
INSERT INTO public.call_journal VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 1, 'acme', '\xfa09a4aa85bf495275f0423782ad7ba7', '', 'nVEVt9PS9salQJwPH96lfQ', 1, 268, 268, 0, '\x0a110806120b76657273696f6e3a31233052000a170801120f737465703a616e6e6f756e63652330600170010a1e0806120f737465703a616e6e6f756e63652330520920e899baacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 2, 'acme', '\x00fac6ebe115d1a860f9b50dd02c2143', '', '1l5QT7a6kVcgSME2aE7b1Q', 1, 538, 270, 0, '\x0a130802120f737465703a616e6e6f756e636523300a37080112286368696c643a3131396332653630643438336361326230313636636562396264653637663639233035058c6b5e380260017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 1, 'acme', '\x94f9cb4388abf10e5073f159709c4844', '', 'gR4FcgQnJLRSSi93iJqqPw', 1, 251, 251, 0, '\x0a1c0801120c737465703a636865636b233035010000006de07b5d0470010a1b0806120c737465703a636865636b2330520920d49ebaacad343017');
INSERT INTO public.call_journal VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 2, 'acme', '\x9a91186ce066688bca31a686e040f159', '1.3.1798879219553', '7xF49jtjhZ2oVT1ssC57jA', 1, 702, 451, 0, '\x0a100802120c737465703a636865636b23300a790801123161736b3a79713775536a486b64657749327930494d5842676130462d427635727561545574473364706f4379654f7723303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2063633361393634636166363666653034303765323663346336386530633839386de07b5d0470010a630805123161736b3a79713775536a486b64657749327930494d5842676130462d427635727561545574473364706f4379654f77233020e19ebaacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323139353533');
INSERT INTO public.call_journal VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 3, 'acme', '\xfa17196c94a54792e059c33b847a960f', '', 'JmqRrYKx8TVvsGrUmhgJ_Q', 1, 1347, 809, 0, '\x0a54080212286368696c643a3131396332653630643438336361326230313636636562396264653637663639233052260a2430316132643538652d386633362d373937332d623263352d6566663761633833363838610a3c0801122f726561643a6368696c643a31313963326536306434383363613262303136366365623962646536376636392330233035eb39a6cf600170010a94030802122f726561643a6368696c643a31313963326536306434383363613262303136366365623962646536376636392330233052de020ad202122430316132643538652d386633362d373937332d623263352d6566663761633833363838611a0f08011001180138ca9ebaacad3440011a0f08021001180138ca9ebaacad3440021a8702080310011801323452756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a2274797065736372697074227d38fa9ebaacad344006e208ab010a106170706c69636174696f6e2f6a736f6e1280017b2272656164735f6e6f7465223a747275652c22746f6f6c5f63616c6c223a7b22617267756d656e7473223a7b226f72646572223a2274797065736372697074227d2c226964223a2230316132643538652d386633362d373937332d623263352d656666376163383336383861222c226e616d65223a22726566756e64227d7d1a07617070726f76651a0464656e7922056d61726961c20c1054515a5057514e554d524a4f5457465320fa9ebaacad3440030a3c0801122f726561643a6368696c643a313139633265363064343833636132623031363663656239626465363766363923302331352f37372b60017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 1, 'acme', '\xbd14b39ef8fd7c8e6b6294dc9680fbf8', '', 'LR3cqL4gJKFE7gIAZtK3bQ', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a140801120c737465703a64726166742330600170010a1d0806120c737465703a64726166742330520b20a8a1baacad3428013004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 2, 'acme', '\x1cd0ad9afa926e44d4412e0c83bdaad9', '1.3.1798879219944', 'GKgtJ6wtPOx9ubxbsfZLUw', 1, 697, 433, 0, '\x0a100802120c737465703a647261667423300a720801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020e8a1baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323139393434');
INSERT INTO public.call_journal VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 1, 'acme', '\xf89590bf73ae6068b42e0af5a456c4d7', '', 'qPn_5W-3zHYLMNVdY5mfvA', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a140801120c737465703a64726166742330600170010a1d0806120c737465703a64726166742330520b20f7a3baacad3428013004');
INSERT INTO public.call_journal VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 2, 'acme', '\xe3b388d3fbd968a68fb28505f317dadb', '1.3.1798879220264', '7ft0N_9JgYcPNeud5aZBqg', 1, 697, 433, 0, '\x0a100802120c737465703a647261667423300a720801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020baa4baacad3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938383739323230323634');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 1, 'acme', '\xfb92e76f0dbc181f8072964b8a21c5af', '', 'Xt4Kyme-IiUKwg0MbJ7MQQ', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a6974656d2d30233035010000006d8c2a150170010a1c0806120d737465703a6974656d2d302330520920a7a8baacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 1, 'acme', '\xe7de5e54550c0a716e2766784d57dcb8', '', 'a0c1qu2dTswUKNTppNTvwQ', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6974656d2d302330180120dfa8baacad34600170010a1c0806120d737465703a6974656d2d302330520920eba8baacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 2, 'acme', '\x5badbb062d6b3843a24b346634ad326b', '', 'GOHXVhyOcmxhab53cv4jTg', 1, 513, 241, 0, '\x0a110802120d737465703a6974656d2d3023300a1c0801120c6d657373616765733a30233035010000006d8c2a15017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 2, 'acme', '\xed28675dac7db20df2aacc9dae11ef7e', '', 'Ghh2uNYuxbRblGxm__5Qdg', 1, 803, 530, 0, '\x0a180802120d737465703a6974656d2d302330208aa9baacad340a220801120c6d657373616765733a3023301801208aa9baacad3435eeae8843600170010aea010802120c6d657373616765733a30233020a7a9baacad3452d0010a9f01129c011804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38b7a8baacad34ea081361673a3a61636d653a3a73656e6465723a3a31a210330a06707974686f6e121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e3722046d696c6b28d6a7baacad34aa102430316132643538652d393433372d373464632d623334332d31626637313833653638386120b7a8baacad34a2102430316132643538652d393433372d373464632d623334332d3162663731383365363838610a250801120d737465703a6974656d2d312330180120a7a9baacad3435583c6daf380460017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 3, 'acme', '\x00725cb49f3534f2504a4f2eec49b2a4', '', 'Ik1BYkVuF82Sk_cQrZKE7Q', 2, 1025, 222, 0, '\x0a1c0806120d737465703a6974656d2d312330520920e8a9baacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 3, 'acme', '\x915ec5faa523cbc537f56b4c82e2070a', '', '5R24vyXMvTaHeFdT0zlxCA', 1, 964, 451, 0, '\x0adf010802120c6d657373616765733a30233052cc010a9b011298011804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38afa8baacad34ea081361673a3a61636d653a3a73656e6465723a3a31a2102f0a02676f121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e3722046d696c6b28d6a7baacad34aa102430316132643538652d393432372d373331352d386465362d34333433323732383638386120afa8baacad34a2102430316132643538652d393432372d373331352d386465362d3433343332373238363838610a1f0801120d737465703a6974656d2d312330350100000038046d8c2a15017002');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 1, 'acme', '\xab4f69d84ed26e6e61ed371bee8ab13a', '', 'hcjslr1opMsv7-ixxwdt3w', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6974656d2d302330600170010a1c0806120d737465703a6974656d2d302330520920b2a9baacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 4, 'acme', '\x2c0a7f3363786751d4efb46931c60e6a', '', 'SJUMA-k89OzeTvrGBYN--Q', 2, 1186, 222, 0, '\x0a1c0806120d737465703a6974656d2d31233052092096aabaacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 4, 'acme', '\xa3c2fd26bf5f28731c74b0c9d7db9d2e', '', '0QrFfA4I5MOqSLQYQJx3gw', 2, 1279, 254, 0, '\x0a180802120d737465703a6974656d2d31233020f1a9baacad340a220801120c6d657373616765733a312330180120f1a9baacad3435d9c44a4260017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 5, 'acme', '\x6eec9d09b475a069310f155a1cf05549', '', 'sRKtw5G4RuA3PyOp9x6g3A', 2, 1427, 241, 0, '\x0a110802120d737465703a6974656d2d3123300a1c0801120c6d657373616765733a31233035010000006d8c2a15017002');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 2, 'acme', '\x830c5531a01c1bfcbc5bcf17caafc6d5', '', 'r1ZBNJZTsMY7DPho7IRPKA', 1, 766, 502, 0, '\x0a110802120d737465703a6974656d2d3023300a190801120c6d657373616765733a30233035eeae8843600170010ae7010802120c6d657373616765733a30233052d4010aa30112a0011804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38b8a8baacad34ea081361673a3a61636d653a3a73656e6465723a3a31a210370a0a74797065736372697074121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e3722046d696c6b28d6a7baacad34aa102430316132643538652d393432662d373930322d623031382d62623833326661343638386120b8a8baacad34a2102430316132643538652d393432662d373930322d623031382d6262383332666134363838610a1c0801120d737465703a6974656d2d31233035583c6daf380460017001');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 3, 'acme', '\xa86ebda9326d7443eac5153f223b97a8', '', 'VbD3e2LI5XM_D0VV_O6AcA', 2, 988, 222, 0, '\x0a1c0806120d737465703a6974656d2d3123305209209dabbaacad343004');
INSERT INTO public.call_journal VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 4, 'acme', '\x56001e5b056ae5f24da7f051895f4d69', '', 'OrZdRzoGIOppaxpZO33N0A', 2, 1226, 238, 0, '\x0a110802120d737465703a6974656d2d3123300a190801120c6d657373616765733a31233035d9c44a4260017001');
INSERT INTO public.call_steps VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 'announce', 'acme', 1, 0, 'application/json', 156, '\x6e756c6c', '', 1798879216367, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 'check', 'acme', 1, 0, 'application/json', 172, '\x7b22617070726f76657273223a5b226d61726961225d7d', '', 1798879216453, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 'draft', 'acme', 1, 0, 'application/json', 153, '\x74727565', '', 1798879216622, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 'draft', 'acme', 1, 0, 'application/json', 153, '\x74727565', '', 1798879216685, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 'announce', 'acme', 1, 0, 'application/json', 156, '\x6e756c6c', '', 1798879217482, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 'check', 'acme', 1, 0, 'application/json', 172, '\x7b22617070726f76657273223a5b226d61726961225d7d', '', 1798879217552, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798879217658, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798879217752, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 'announce', 'acme', 1, 0, 'application/json', 156, '\x6e756c6c', '', 1798879219136, 147, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 'check', 'acme', 1, 0, 'application/json', 172, '\x7b22617070726f76657273223a5b226d61726961225d7d', '', 1798879219543, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798879219972, 28, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798879220270, 10, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 'item-0', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879220777, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 'item-0', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879220850, 12, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 'item-1', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879220974, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 'item-0', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879221017, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 'item-1', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798879221019, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 'item-1', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798879221183, 1, 1);
INSERT INTO public.call_tokens VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 1000, 0);
INSERT INTO public.call_tokens VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 2000, 0);
INSERT INTO public.call_tokens VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 1000, 0);
INSERT INTO public.call_tokens VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 2000, 0);
INSERT INTO public.call_tokens VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 1000, 0);
INSERT INTO public.call_tokens VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 2000, 0);
INSERT INTO public.callback_key VALUES ('f977ba30-375c-46e7-ace0-a6f7a778dfaae4416c07-d5f8-44c5-97af-3ce052f6c8ec');
INSERT INTO public.cards VALUES ('acme', 'till', '1', 0, '\x0a0474696c6c1a013122080a06726566756e645002', 'ag::acme::till::1', 1798879215835, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2274696c6c222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2274696c6c222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226f72646572223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226f72646572225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a22726566756e64227d5d7d7d');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-refund', '\x726566756e64', 0, 1798879216303, 1798879216303, '01a2d58e-82a3-7f28-84df-0969b46b688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-1000', '\x31303030', 0, 1798879216581, 1798879216581, '01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-2000', '\x32303030', 0, 1798879216659, 1798879216659, '01a2d58e-8411-7541-adf0-e4fc2e78688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-refund', '\x726566756e64', 0, 1798879217390, 1798879217390, '01a2d58e-86e4-7522-b3a1-5ff9af48688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-1000', '\x31303030', 0, 1798879217642, 1798879217642, '01a2d58e-87e7-7b89-8267-63a73419688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-2000', '\x32303030', 0, 1798879217683, 1798879217683, '01a2d58e-880f-78a4-b29c-78dbb83c688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-refund', '\x726566756e64', 0, 1798879218526, 1798879218526, '01a2d58e-8b57-7d52-90f8-a6c2b359688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-1000', '\x31303030', 0, 1798879219781, 1798879219781, '01a2d58e-9044-7c80-b796-d78eae14688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-2000', '\x32303030', 0, 1798879220167, 1798879220167, '01a2d58e-91bf-7689-9763-4168be56688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'sv::trigger::typescript', '7', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 0, 1798879220792, 1798879220792, '01a2d58e-942f-7902-b018-bb832fa4688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'sv::trigger::go', '7', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 0, 1798879220783, 1798879220783, '01a2d58e-9427-7315-8de6-43432728688a', 0);
INSERT INTO public.conversations VALUES ('acme', 'sv::trigger::python', '7', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 0, 1798879220791, 1798879220791, '01a2d58e-9437-74dc-b343-1bf7183e688a', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('cards', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.counters VALUES ('controls', 3);
INSERT INTO public.counters VALUES ('rules', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-02 08:40:04.602111');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-02 08:40:04.611483');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-02 08:40:04.615481');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-02 08:40:04.617857');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-02 08:40:04.623254');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-02 08:40:04.62785');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-02 08:40:04.634505');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-02 08:40:04.648298');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-02 08:40:04.65088');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-02 08:40:04.653044');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-02 08:40:04.660228');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-02 08:40:04.662362');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-02 08:40:04.666316');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-02 08:40:04.66828');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-02 08:40:04.169149');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-02 08:40:04.175716');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-02 08:40:04.18136');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-02 08:40:04.194359');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-02 08:40:04.207947');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-02 08:40:04.219463');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-02 08:40:04.222169');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-02 08:40:04.228115');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-02 08:40:04.235237');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-02 08:40:04.251388');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-02 08:40:04.258748');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-02 08:40:04.28645');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-02 08:40:04.307463');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-02 08:40:04.316368');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-02 08:40:04.322396');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-02 08:40:04.326439');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-02 08:40:04.335538');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-02 08:40:04.362573');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-02 08:40:04.372103');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-02 08:40:04.389286');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-02 08:40:04.392044');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-02 08:40:04.403317');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-02 08:40:04.407357');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-02 08:40:04.409928');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-02 08:40:04.430479');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-02 08:40:04.436255');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-02 08:40:04.448444');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-02 08:40:04.461235');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-02 08:40:04.475238');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-02 08:40:04.501306');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-02 08:40:04.510192');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-02 08:40:04.522342');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-02 08:40:04.536358');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-02 08:40:04.543717');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-02 08:40:04.553621');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-02 08:40:04.563128');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-02 08:40:04.567033');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-02 08:40:04.573814');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-02 08:40:04.576569');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-02 08:40:04.582179');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-02 08:40:04.588953');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-02 08:40:04.67019');
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 320932266990, 1798879205259, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 321908447486, 1798879205261, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 321908447486, 1798879205261, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 18431, 513992115177, 1798879223730, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::till::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798879215902, NULL, '\x4c5458585a3535573359533350485434464a4657484832415951', '');
INSERT INTO public.kv_accounts VALUES ('workspace acme', 1, 1024);
INSERT INTO public.marks VALUES ('ag::acme::go::released', 'ag::acme::go::released', 'acme', 1798879210218, NULL, NULL, NULL, NULL, 1798879210246);
INSERT INTO public.marks VALUES ('ag::acme::python::released', 'ag::acme::python::released', 'acme', 1798879212496, NULL, NULL, NULL, NULL, 1798879212497);
INSERT INTO public.marks VALUES ('ag::acme::typescript::released', 'ag::acme::typescript::released', 'acme', 1798879215085, NULL, NULL, NULL, NULL, 1798879215088);
INSERT INTO public.marks VALUES ('ag::acme::till::1', 'ag::acme::till::1', 'acme', 1798879215826, NULL, NULL, NULL, NULL, 1798879215849);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798879215929, NULL, NULL, NULL, NULL, 1798879215956);
INSERT INTO public.marks VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 'acme', 1798879215968, NULL, NULL, NULL, NULL, 1798879215972);
INSERT INTO public.members VALUES ('erin', 'acme', 1798882815000, 0, 1, 1798879215945);
INSERT INTO public.message_ids VALUES (1, 11263, 10240, 1798879219414, '\xfdd34009');
INSERT INTO public.message_ids VALUES (1, 13311, 11264, 1798879221369, '\x91f9b6af55e8c12e');
INSERT INTO public.message_ids VALUES (1, 16383, 13312, 1798879223366, '\xbfb81100ebcd20e64b90bb74');
INSERT INTO public.message_ids VALUES (1, 18431, 16384, 1798879227371, '\xde9f56cccfca4be6');
INSERT INTO public.model_tokens VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 'large', 1000, 0);
INSERT INTO public.model_tokens VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 'large', 2000, 0);
INSERT INTO public.model_tokens VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 'large', 1000, 0);
INSERT INTO public.model_tokens VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 'large', 2000, 0);
INSERT INTO public.model_tokens VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 'large', 1000, 0);
INSERT INTO public.model_tokens VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 'large', 2000, 0);
INSERT INTO public.packed_events VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 1, 1, 'status', 'queued', '', '\x', 1798879216303, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 2, 1, 'status', 'running', '', '\x', 1798879216347, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22676f227d', 1798879216571, 0, 0, 751, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2d58e-830c-7e44-a9ff-96c8d412688a\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyZDU4ZS04MzBjLTdlNDQtYTlmZi05NmM4ZDQxMjY4OGEiLCJuYW1lIjoicmVmdW5kIn19\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"child\":{\"id\":\"01a2d58e-830c-7e44-a9ff-96c8d412688a\",\"question\":3,\"token\":\"JFB5FUDXVHLFAN5S\",\"asker\":\"01a2d58e-830c-7e44-a9ff-96c8d412688a\"},\"token\":\"JFB5FUDXVHLFAN5S\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 1, 1, 'status', 'queued', '', '\x', 1798879216413, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 2, 1, 'status', 'running', '', '\x', 1798879216434, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22676f227d', 1798879216515, 0, 0, 716, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484016488,\"timeout\":604800000,\"key\":\"_-yDapd7t6G4_qCRWMRZCuYVSkucu3Az_ipBJriQ7tE\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyZDU4ZS04MzBjLTdlNDQtYTlmZi05NmM4ZDQxMjY4OGEiLCJuYW1lIjoicmVmdW5kIn19\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"token\":\"JFB5FUDXVHLFAN5S\",\"ordered\":true,\"showing\":\"1.3.1798879216469\",\"asked_by\":\"ag::acme::till::1\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 1, 1, 'status', 'queued', '', '\x', 1798879216581, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 2, 1, 'status', 'running', '', '\x', 1798879216594, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b22696e7075745f746f6b656e73223a313030302c226d6f64656c223a226c61726765222c226f75747075745f746f6b656e73223a307d', 1798879216602, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798879216646, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484016642,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"BFNCW4X7URMBCN3W\",\"ordered\":true,\"showing\":\"1.3.1798879216634\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 1, 1, 'status', 'queued', '', '\x', 1798879216662, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 2, 1, 'status', 'running', '', '\x', 1798879216662, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b22696e7075745f746f6b656e73223a323030302c226d6f64656c223a226c61726765222c226f75747075745f746f6b656e73223a307d', 1798879216668, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798879216722, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484016719,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"2DQBOHJUCWO25CXJ\",\"ordered\":true,\"showing\":\"1.3.1798879216716\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', 5, 1, 'status', 'failed', '', '\x4552525f4255444745545f45584345454445443a2074686520726571756573742068617320757365642032303030206d6f64656c20746f6b656e733b20697473206275646765742069732031353030', 1798879217117, 1, 1, 670, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 1, 1, 'status', 'queued', '', '\x', 1798879217390, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 2, 1, 'status', 'running', '', '\x', 1798879217412, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22707974686f6e227d', 1798879217630, 0, 0, 763, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2d58e-8767-77fd-bb69-0e81ccc2688a\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmQ1OGUtODc2Ny03N2ZkLWJiNjktMGU4MWNjYzI2ODhhIiwibmFtZSI6InJlZnVuZCJ9fQ==\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"child\":{\"id\":\"01a2d58e-8767-77fd-bb69-0e81ccc2688a\",\"question\":3,\"token\":\"ATXAWHJJH6SOQXLW\",\"asker\":\"01a2d58e-8767-77fd-bb69-0e81ccc2688a\"},\"token\":\"ATXAWHJJH6SOQXLW\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 1, 1, 'status', 'queued', '', '\x', 1798879217541, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 2, 1, 'status', 'running', '', '\x', 1798879217541, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22707974686f6e227d', 1798879217586, 0, 0, 728, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484017570,\"timeout\":604800000,\"key\":\"dGovKd7hmQHXw-h8Ail5JnIS5knT6C0yLb8-7i4Jtxo\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmQ1OGUtODc2Ny03N2ZkLWJiNjktMGU4MWNjYzI2ODhhIiwibmFtZSI6InJlZnVuZCJ9fQ==\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"token\":\"ATXAWHJJH6SOQXLW\",\"ordered\":true,\"showing\":\"1.3.1798879217560\",\"asked_by\":\"ag::acme::till::1\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 1, 1, 'status', 'queued', '', '\x', 1798879217645, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 2, 1, 'status', 'running', '', '\x', 1798879217645, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a313030302c226f75747075745f746f6b656e73223a307d', 1798879217658, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798879217671, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484017671,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"2EJGIRKOU5C6KI7G\",\"ordered\":true,\"showing\":\"1.3.1798879217666\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 1, 1, 'status', 'queued', '', '\x', 1798879217705, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 2, 1, 'status', 'running', '', '\x', 1798879217732, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a323030302c226f75747075745f746f6b656e73223a307d', 1798879217752, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798879217760, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484017760,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"P7FQZ3JA7PV4LDOY\",\"ordered\":true,\"showing\":\"1.3.1798879217752\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', 5, 1, 'status', 'failed', '', '\x4552525f4255444745545f45584345454445443a2074686520726571756573742068617320757365642032303030206d6f64656c20746f6b656e733b20697473206275646765742069732031353030', 1798879218125, 1, 1, 670, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 1, 1, 'status', 'queued', '', '\x', 1798879218526, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 2, 1, 'status', 'running', '', '\x', 1798879218627, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a2274797065736372697074227d', 1798879219771, 0, 0, 771, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2d58e-8f36-7973-b2c5-eff7ac83688a\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJkNThlLThmMzYtNzk3My1iMmM1LWVmZjdhYzgzNjg4YSIsIm5hbWUiOiJyZWZ1bmQifX0=\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"child\":{\"id\":\"01a2d58e-8f36-7973-b2c5-eff7ac83688a\",\"question\":3,\"token\":\"TQZPWQNUMRJOTWFS\",\"asker\":\"01a2d58e-8f36-7973-b2c5-eff7ac83688a\"},\"token\":\"TQZPWQNUMRJOTWFS\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 1, 1, 'status', 'queued', '', '\x', 1798879219530, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 2, 1, 'status', 'running', '', '\x', 1798879219530, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a2274797065736372697074227d', 1798879219578, 0, 0, 736, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484019569,\"timeout\":604800000,\"key\":\"yq7uSjHkdewI2y0IMXBga0F-Bv5ruaTUtG3dpoCyeOw\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJkNThlLThmMzYtNzk3My1iMmM1LWVmZjdhYzgzNjg4YSIsIm5hbWUiOiJyZWZ1bmQifX0=\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"token\":\"TQZPWQNUMRJOTWFS\",\"ordered\":true,\"showing\":\"1.3.1798879219553\",\"asked_by\":\"ag::acme::till::1\"}"}');
INSERT INTO public.positions VALUES ('ag::acme::go::released', 'ag::acme::go::released', 1023, 1798879210218, 1798879210251);
INSERT INTO public.positions VALUES ('ag::acme::python::released', 'ag::acme::python::released', 1023, 1798879212496, 1798879212510);
INSERT INTO public.positions VALUES ('ag::acme::typescript::released', 'ag::acme::typescript::released', 1023, 1798879215085, 1798879215107);
INSERT INTO public.positions VALUES ('ag::acme::till::1', 'ag::acme::till::1', 1023, 1798879215826, 1798879215862);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798879215929, 1798879215962);
INSERT INTO public.positions VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 10239, 1798879215968, 1798879215977);
INSERT INTO public.positions VALUES ('forwarder/python', 'route::1::python', 16383, 1798879210424, 1798879221435);
INSERT INTO public.positions VALUES ('forwarder/typescript', 'route::1::typescript', 16383, 1798879210431, 1798879221458);
INSERT INTO public.positions VALUES ('forwarder/go', 'route::1::go', 16383, 1798879210441, 1798879221500);
INSERT INTO public.rules VALUES (1, 'deny', 'sv::trigger::go', 'send', 'tb::acme::go', 'strict', 'compat', '', 1798879222617);
INSERT INTO public.rules VALUES (2, 'deny', 'sv::trigger::python', 'send', 'tb::acme::python', 'strict', 'compat', '', 1798879223041);
INSERT INTO public.rules VALUES (3, 'deny', 'sv::trigger::typescript', 'send', 'tb::acme::typescript', 'strict', 'compat', '', 1798879223698);
INSERT INTO public.segments VALUES ('ag::acme::ledger::1', 10240, 10240, 1, 'acme', 1, 1798879219414, '\x80a001d08bf4d8da6800');
INSERT INTO public.segments VALUES ('ag::acme::ledger::1', 12288, 11264, 1, 'acme', 2, 1798879221369, '\x80b001b49cf4d8da68008010f21500');
INSERT INTO public.segments VALUES ('event::*/1', 15360, 13312, 1, 'acme', 3, 1798879223366, '\x80d001d6cef4d8da68008010080080104e00');
INSERT INTO public.segments VALUES ('event::acme', 15360, 13312, 1, 'acme', 3, 1798879223366, '\x80d001d6cef4d8da68008010080080104e00');
INSERT INTO public.segments VALUES ('event::*/1', 17408, 16384, 1, 'acme', 2, 1798879227371, '\x808002d4fef4d8da680080101000');
INSERT INTO public.segments VALUES ('event::acme', 17408, 16384, 1, 'acme', 2, 1798879227371, '\x808002d4fef4d8da680080101000');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798879204779);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798879204812);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798879204813);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798879204813);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798879204813);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798879204813);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798879204813);
INSERT INTO public.settings VALUES ('forwarder/typescript', '{"Definitions":[{"Declared":{"Name":"typescript","RenamedFrom":"","From":"event::acme","Call":"tb::acme::typescript","Principal":"sv::trigger::typescript","Filter":null,"Sources":null,"Key":["/order"],"WhenBusy":"join","Since":0},"At":"2027-01-02T08:40:05.403127611Z","Members":{"vm-9286":{"Instance":"552fd32f25d75aec","JoinedAt":"2027-01-02T08:40:05.403127611Z"}}}],"BeganAt":"2027-01-02T08:40:05.380489166Z","ScopeChangedAt":"0001-01-01T00:00:00Z","Removed":false,"Calls":2,"Skipped":0}', 1798879223735);
INSERT INTO public.settings VALUES ('forwarder/go', '{"Definitions":[{"Declared":{"Name":"go","RenamedFrom":"","From":"event::acme","Call":"tb::acme::go","Principal":"sv::trigger::go","Filter":null,"Sources":null,"Key":["/order"],"WhenBusy":"join","Since":0},"At":"2027-01-02T08:40:05.420416332Z","Members":{"vm-9286":{"Instance":"552fd32f25d75aec","JoinedAt":"2027-01-02T08:40:05.420416332Z"}}}],"BeganAt":"2027-01-02T08:40:05.388884465Z","ScopeChangedAt":"0001-01-01T00:00:00Z","Removed":false,"Calls":2,"Skipped":0}', 1798879223734);
INSERT INTO public.settings VALUES ('forwarder/python', '{"Definitions":[{"Declared":{"Name":"python","RenamedFrom":"","From":"event::acme","Call":"tb::acme::python","Principal":"sv::trigger::python","Filter":null,"Sources":null,"Key":["/order"],"WhenBusy":"join","Since":0},"At":"2027-01-02T08:40:05.40294436Z","Members":{"vm-9286":{"Instance":"552fd32f25d75aec","JoinedAt":"2027-01-02T08:40:05.40294436Z"}}}],"BeganAt":"2027-01-02T08:40:05.380338639Z","ScopeChangedAt":"0001-01-01T00:00:00Z","Removed":false,"Calls":2,"Skipped":0}', 1798879223770);
INSERT INTO public.stored VALUES (1, 190357, 'acme', 971, 10, 17);
INSERT INTO public.stored_upto VALUES (1, 9450000, 17408, 1798879225048);
INSERT INTO public.task_counts VALUES ('acme', 'y1798879220820094 9381 59', 14, 0, 26491);
INSERT INTO public.task_counts VALUES ('acme', 'y1798879220828033 9382 59', -2, 0, 2052);
INSERT INTO public.task_events VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 1, 1, 'status', 'queued', '', '\x', 1798879220167, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 2, 1, 'status', 'running', '', '\x', 1798879220222, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 5, 1, 'status', 'failed', '', '\x4552525f4255444745545f45584345454445443a2074686520726571756573742068617320757365642032303030206d6f64656c20746f6b656e733b20697473206275646765742069732031353030', 1798879220643, 1, 1, 670, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9427-7315-8de6-43432728688a', 1, 1, 'status', 'queued', '', '\x', 1798879220783, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798879220147, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484020145,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"CU3OQHTDI4Y3XXZ4\",\"ordered\":true,\"showing\":\"1.3.1798879219944\"}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a323030302c226f75747075745f746f6b656e73223a307d', 1798879220270, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.task_events VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798879220398, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799484020394,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"ZKXX2KPKJSP4ELZV\",\"ordered\":true,\"showing\":\"1.3.1798879220264\"}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 1, 1, 'status', 'queued', '', '\x', 1798879220764, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 2, 1, 'status', 'running', '', '\x', 1798879220764, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 1, 1, 'status', 'queued', '', '\x', 1798879220765, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 1, 1, 'status', 'queued', '', '\x', 1798879220769, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-942f-7902-b018-bb832fa4688a', 1, 1, 'status', 'queued', '', '\x', 1798879220792, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 2, 1, 'status', 'running', '', '\x', 1798879220801, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 1, 1, 'status', 'queued', '', '\x', 1798879219781, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 2, 1, 'status', 'running', '', '\x', 1798879219889, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a313030302c226f75747075745f746f6b656e73223a307d', 1798879219971, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.task_events VALUES ('01a2d58e-9437-74dc-b343-1bf7183e688a', 1, 1, 'status', 'queued', '', '\x', 1798879220791, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 2, 1, 'status', 'running', '', '\x', 1798879220835, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 3, 1, 'status', 'hibernated', '', '\x', 1798879220842, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415220835,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 4, 1, 'status', 'queued', '', '\x612063616c6c6261636b206861732061727269766564', 1798879220871, 0, 0, 346, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 5, 1, 'status', 'running', '', '\x', 1798879220902, 0, 0, 410, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9437-74dc-b343-1bf7183e688a', 2, 1, 'status', 'completed', '', '\x697473206576656e74207761732072656164206279207468652063616c6c2030316132643538652d393431382d376264302d613761612d386133346636616636383861', 1798879220942, 0, 0, 195, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9427-7315-8de6-43432728688a', 2, 1, 'status', 'completed', '', '\x697473206576656e74207761732072656164206279207468652063616c6c2030316132643538652d393431392d373738652d623537662d613432653134636236383861', 1798879220994, 0, 0, 195, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 3, 1, 'status', 'hibernated', '', '\x', 1798879221042, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415221042,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 6, 1, 'status', 'hibernated', '', '\x', 1798879221053, 0, 0, 542, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415221052,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2d58e-942f-7902-b018-bb832fa4688a', 2, 1, 'status', 'completed', '', '\x697473206576656e74207761732072656164206279207468652063616c6c2030316132643538652d393431392d373463622d393864332d643461613436623836383861', 1798879221136, 0, 0, 195, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 3, 1, 'status', 'hibernated', '', '\x', 1798879221339, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830415221338,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_waits VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', 'us::maria');
INSERT INTO public.task_waits VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', '01a2d58e-830c-7e44-a9ff-96c8d412688a');
INSERT INTO public.task_waits VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', 'us::maria');
INSERT INTO public.task_waits VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', '01a2d58e-8767-77fd-bb69-0e81ccc2688a');
INSERT INTO public.task_waits VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', 'us::maria');
INSERT INTO public.task_waits VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', '01a2d58e-8f36-7973-b2c5-eff7ac83688a');
INSERT INTO public.tasks VALUES ('01a2d58e-830c-7e44-a9ff-96c8d412688a', '', 'acme', 'ag::acme::go::released', 'ag::acme::till::1', 'till', 'targeted', '01a2d58e-82a3-7f28-84df-0969b46b688a', '01a2d58e-82a3-7f28-84df-0969b46b688a', '', '', 'child Yy_G6xn_zT92puXp-KJrETtJnqH3FzX1B_SATv8-2m4', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-82a3-7f28-84df-0969b46b688a","caller":"us::erin::","implementation":"go","target":""},"media_type":"application/json","ancestors":["01a2d58e-82a3-7f28-84df-0969b46b688a"],"seed":"7b8b7cf17f40374fe3393963a22f4289","depth":1,"user":"erin"}', '\x7b22617267756d656e7473223a7b226f72646572223a22676f227d2c226e616d65223a22726566756e64227d', 1798879216413, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"go"}', '{"reason":1,"timeout_at":1799484016488,"timeout":604800000,"key":"_-yDapd7t6G4_qCRWMRZCuYVSkucu3Az_ipBJriQ7tE","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyZDU4ZS04MzBjLTdlNDQtYTlmZi05NmM4ZDQxMjY4OGEiLCJuYW1lIjoicmVmdW5kIn19","choices":["approve","deny"],"approvers":["maria"]},"token":"JFB5FUDXVHLFAN5S","ordered":true,"showing":"1.3.1798879216469","asked_by":"ag::acme::till::1"}', 'queued', '', 1798879216515, 1798879216434, 0, 0, 0, 1799484016488, 3, 3, 'w_sPz9koT7-npfdYK6UWMA', 0, '', '_LegtWGZdUNQ vaPmSurKcd7C', 'tb::acme::go', 1, '01a2d58e-82a3-7f28-84df-0969b46b688a', 'child', 'us::erin::', 'tb::acme::go us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-82a3-7f28-84df-0969b46b688a', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d58e-82a3-7f28-84df-0969b46b688a', 'go-refund', '', '01a2d58e-82a3-7000-a9c4-abb8cbf30e99', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-82a3-7f28-84df-0969b46b688a","caller":"us::erin::","implementation":"go","target":""},"user":"erin"}', '\x726566756e64', 1798879216303, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"go"}', '{"reason":1,"depends_on":["01a2d58e-830c-7e44-a9ff-96c8d412688a"],"question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyZDU4ZS04MzBjLTdlNDQtYTlmZi05NmM4ZDQxMjY4OGEiLCJuYW1lIjoicmVmdW5kIn19","choices":["approve","deny"],"approvers":["maria"]},"child":{"id":"01a2d58e-830c-7e44-a9ff-96c8d412688a","question":3,"token":"JFB5FUDXVHLFAN5S","asker":"01a2d58e-830c-7e44-a9ff-96c8d412688a"},"token":"JFB5FUDXVHLFAN5S","ordered":true}', 'queued', '', 1798879216571, 1798879216347, 0, 0, 0, 1798879276571, 3, 3, 'BWpJhlMLPmwBUuke-HlmxQ', 0, '', 'hJsBPFE5Lo5d 6r_ThAlOltZb', 'us::erin::', 1, '01a2d58e-82a3-7f28-84df-0969b46b688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-83c4-721c-81a9-d0f3ff4e688a', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d58e-83c4-721c-81a9-d0f3ff4e688a', 'go-1000', '', '01a2d58e-83c3-7000-82a1-f29766337abe', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-83c4-721c-81a9-d0f3ff4e688a","caller":"us::erin::","implementation":"go","target":""},"user":"erin"}', '\x31303030', 1798879216581, 'waiting_input', 1, '', '', '', '', '', '', '', 'Go on?', '{"reason":1,"timeout_at":1799484016642,"timeout":604800000,"key":"bee52dba16160b29600c2e0b66e02652","token":"BFNCW4X7URMBCN3W","ordered":true,"showing":"1.3.1798879216634"}', 'queued', '', 1798879216646, 1798879216594, 0, 0, 0, 1799484016642, 3, 3, 'nvufRrAhvRAXhttMho4uAg', 0, '', '77G8iFxambnq IhjvhugDb4ow', 'us::erin::', 1, '01a2d58e-83c4-721c-81a9-d0f3ff4e688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-8411-7541-adf0-e4fc2e78688a', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2d58e-8411-7541-adf0-e4fc2e78688a', 'go-2000', '', '01a2d58e-8410-7000-8b35-6ca0118f8a83', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-8411-7541-adf0-e4fc2e78688a","caller":"us::erin::","implementation":"go","target":""},"user":"erin"}', '\x32303030', 1798879216659, 'failed', 1, '', '', '', '', '', '', '', 'ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500', '', '', '', 1798879217117, 1798879216662, 1798879217117, 0, 0, 0, 3, 3, 'p8btvVM5WfVTdAXUU00xHw', 0, '', 'SCOT9RUt9K03 X3rO9p5wU6Hh', 'us::erin::', 1, '01a2d58e-8411-7541-adf0-e4fc2e78688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-86e4-7522-b3a1-5ff9af48688a', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d58e-86e4-7522-b3a1-5ff9af48688a', 'python-refund', '', '01a2d58e-86e4-7000-81d2-0e14f28d817c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-86e4-7522-b3a1-5ff9af48688a","caller":"us::erin::","implementation":"python","target":""},"user":"erin"}', '\x726566756e64', 1798879217390, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"python"}', '{"reason":1,"depends_on":["01a2d58e-8767-77fd-bb69-0e81ccc2688a"],"question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmQ1OGUtODc2Ny03N2ZkLWJiNjktMGU4MWNjYzI2ODhhIiwibmFtZSI6InJlZnVuZCJ9fQ==","choices":["approve","deny"],"approvers":["maria"]},"child":{"id":"01a2d58e-8767-77fd-bb69-0e81ccc2688a","question":3,"token":"ATXAWHJJH6SOQXLW","asker":"01a2d58e-8767-77fd-bb69-0e81ccc2688a"},"token":"ATXAWHJJH6SOQXLW","ordered":true}', 'queued', '', 1798879217630, 1798879217412, 0, 0, 0, 1798879277630, 3, 3, '8HSzh4YtQvnhUZiJXAyf7Q', 0, '', 'NnMFxc1dPieV MFHCrZ_5PWMV', 'us::erin::', 1, '01a2d58e-86e4-7522-b3a1-5ff9af48688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-87e7-7b89-8267-63a73419688a', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d58e-87e7-7b89-8267-63a73419688a', 'python-1000', '', '01a2d58e-87e7-7000-875c-56f23decd10d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-87e7-7b89-8267-63a73419688a","caller":"us::erin::","implementation":"python","target":""},"user":"erin"}', '\x31303030', 1798879217642, 'waiting_input', 1, '', '', '', '', '', '', '', 'Go on?', '{"reason":1,"timeout_at":1799484017671,"timeout":604800000,"key":"bee52dba16160b29600c2e0b66e02652","token":"2EJGIRKOU5C6KI7G","ordered":true,"showing":"1.3.1798879217666"}', 'queued', '', 1798879217671, 1798879217645, 0, 0, 0, 1799484017671, 2, 2, 'OplQ18bqh_nKjQLV0WTcjw', 0, '', 'sakgO8xPDWYm 58PNEOjv1tA-', 'us::erin::', 1, '01a2d58e-87e7-7b89-8267-63a73419688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-9044-7c80-b796-d78eae14688a', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d58e-9044-7c80-b796-d78eae14688a', 'typescript-1000', '', '01a2d58e-9042-7000-914f-e5b54279ba68', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-9044-7c80-b796-d78eae14688a","caller":"us::erin::","implementation":"typescript","target":""},"user":"erin"}', '\x31303030', 1798879219781, 'waiting_input', 1, '', '', '', '', '', '', '', 'Go on?', '{"reason":1,"timeout_at":1799484020145,"timeout":604800000,"key":"bee52dba16160b29600c2e0b66e02652","token":"CU3OQHTDI4Y3XXZ4","ordered":true,"showing":"1.3.1798879219944"}', 'queued', '', 1798879220147, 1798879219889, 0, 0, 0, 1799484020145, 3, 3, 'pSkTRYeptKdnekErO_O2Rg', 0, '', 'NDYX0luM34ov dkn5mmQ82_Ap', 'us::erin::', 1, '01a2d58e-9044-7c80-b796-d78eae14688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-8767-77fd-bb69-0e81ccc2688a', '', 'acme', 'ag::acme::python::released', 'ag::acme::till::1', 'till', 'targeted', '01a2d58e-86e4-7522-b3a1-5ff9af48688a', '01a2d58e-86e4-7522-b3a1-5ff9af48688a', '', '', 'child eqV8zkWYjpKJ4I2AQNDUBl5VL7OBgmCZx_SvalL9cSg', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-86e4-7522-b3a1-5ff9af48688a","caller":"us::erin::","implementation":"python","target":""},"media_type":"application/json","ancestors":["01a2d58e-86e4-7522-b3a1-5ff9af48688a"],"seed":"66b47f4647727b17258f05d2f3fb59d2","depth":1,"user":"erin"}', '\x7b226e616d65223a22726566756e64222c22617267756d656e7473223a7b226f72646572223a22707974686f6e227d7d', 1798879217539, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"python"}', '{"reason":1,"timeout_at":1799484017570,"timeout":604800000,"key":"dGovKd7hmQHXw-h8Ail5JnIS5knT6C0yLb8-7i4Jtxo","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmQ1OGUtODc2Ny03N2ZkLWJiNjktMGU4MWNjYzI2ODhhIiwibmFtZSI6InJlZnVuZCJ9fQ==","choices":["approve","deny"],"approvers":["maria"]},"token":"ATXAWHJJH6SOQXLW","ordered":true,"showing":"1.3.1798879217560","asked_by":"ag::acme::till::1"}', 'queued', '', 1798879217586, 1798879217541, 0, 0, 0, 1799484017570, 2, 2, 'xGK0YZHvsoaAJaSeWaUBoA', 0, '', 'rdskmE3ZWfni IxsDdFkPIV94', 'tb::acme::python', 1, '01a2d58e-86e4-7522-b3a1-5ff9af48688a', 'child', 'us::erin::', 'tb::acme::python us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-880f-78a4-b29c-78dbb83c688a', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2d58e-880f-78a4-b29c-78dbb83c688a', 'python-2000', '', '01a2d58e-880f-7000-8373-1a09ec39d222', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-880f-78a4-b29c-78dbb83c688a","caller":"us::erin::","implementation":"python","target":""},"user":"erin"}', '\x32303030', 1798879217683, 'failed', 1, '', '', '', '', '', '', '', 'ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500', '', '', '', 1798879218125, 1798879217732, 1798879218125, 0, 0, 0, 4, 4, '0xdHWwzsP7C8V_vDkou44Q', 0, '', 'pWpZCvHEtai- fxtAvQEZ3l2d', 'us::erin::', 1, '01a2d58e-880f-78a4-b29c-78dbb83c688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-8f36-7973-b2c5-eff7ac83688a', '', 'acme', 'ag::acme::typescript::released', 'ag::acme::till::1', 'till', 'targeted', '01a2d58e-8b57-7d52-90f8-a6c2b359688a', '01a2d58e-8b57-7d52-90f8-a6c2b359688a', '', '', 'child rOH7lL-Lf7KpKFoUiijVqhUbhTRwOB7ICgd64LUfhQw', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-8b57-7d52-90f8-a6c2b359688a","caller":"us::erin::","implementation":"typescript","target":""},"media_type":"application/json","ancestors":["01a2d58e-8b57-7d52-90f8-a6c2b359688a"],"seed":"a31be4c3d20527272e3ce37f8af61a4f","depth":1,"user":"erin"}', '\x7b226e616d65223a22726566756e64222c22617267756d656e7473223a7b226f72646572223a2274797065736372697074227d7d', 1798879219529, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"typescript"}', '{"reason":1,"timeout_at":1799484019569,"timeout":604800000,"key":"yq7uSjHkdewI2y0IMXBga0F-Bv5ruaTUtG3dpoCyeOw","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJkNThlLThmMzYtNzk3My1iMmM1LWVmZjdhYzgzNjg4YSIsIm5hbWUiOiJyZWZ1bmQifX0=","choices":["approve","deny"],"approvers":["maria"]},"token":"TQZPWQNUMRJOTWFS","ordered":true,"showing":"1.3.1798879219553","asked_by":"ag::acme::till::1"}', 'queued', '', 1798879219578, 1798879219530, 0, 0, 0, 1799484019569, 2, 2, '7xF49jtjhZ2oVT1ssC57jA', 0, '', 'WNwE-WGPswVp zCFDt1BuAdJl', 'tb::acme::typescript', 1, '01a2d58e-8b57-7d52-90f8-a6c2b359688a', 'child', 'us::erin::', 'tb::acme::typescript us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-8b57-7d52-90f8-a6c2b359688a', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d58e-8b57-7d52-90f8-a6c2b359688a', 'typescript-refund', '', '01a2d58e-8b56-7000-b785-0bdafe45badb', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-8b57-7d52-90f8-a6c2b359688a","caller":"us::erin::","implementation":"typescript","target":""},"user":"erin"}', '\x726566756e64', 1798879218526, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"typescript"}', '{"reason":1,"depends_on":["01a2d58e-8f36-7973-b2c5-eff7ac83688a"],"question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJkNThlLThmMzYtNzk3My1iMmM1LWVmZjdhYzgzNjg4YSIsIm5hbWUiOiJyZWZ1bmQifX0=","choices":["approve","deny"],"approvers":["maria"]},"child":{"id":"01a2d58e-8f36-7973-b2c5-eff7ac83688a","question":3,"token":"TQZPWQNUMRJOTWFS","asker":"01a2d58e-8f36-7973-b2c5-eff7ac83688a"},"token":"TQZPWQNUMRJOTWFS","ordered":true}', 'queued', '', 1798879219771, 1798879218627, 0, 0, 0, 1798879279771, 3, 3, 'fntUeqSorstw0TVKau4G3g', 0, '', 'qnuB-1A8yFKZ z2gVAoVjefl7', 'us::erin::', 1, '01a2d58e-8b57-7d52-90f8-a6c2b359688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-9427-7315-8de6-43432728688a', 'trigger:go', 'acme', 'sv::trigger::go', '', 'go', 'pool', '', '01a2d58e-9427-7315-8de6-43432728688a', '7', '', 'trigger:go:c1f6ad6117f1772e3e38995d476ba355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-9427-7315-8de6-43432728688a","caller":"sv::trigger::go","implementation":"go","target":""},"trigger":{"name":"go","source":"ag::acme::sender::1","subject":"order.7","id":"milk","at_ms":1798879220694,"joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a20226d696c6b227d', 1798879220783, 'completed', 1, '', '', '', '', '', '', '', 'its event was read by the call 01a2d58e-9419-778e-b57f-a42e14cb688a', '', '', '', 1798879220994, 1798879220994, 1798879220994, 0, 0, 0, 2, 2, 'txdSd-AOU3UjRDz1n8uEjA', 0, '', '', 'sv::trigger::go', 0, '01a2d58e-9427-7315-8de6-43432728688a', '', 'sv::trigger::go', 'sv::trigger::go', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'replaced', 0, 0, 0, 0, 0, 0, 0, '', 1, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-91bf-7689-9763-4168be56688a', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2d58e-91bf-7689-9763-4168be56688a', 'typescript-2000', '', '01a2d58e-91bf-7000-a46a-a20b2aec35c5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-91bf-7689-9763-4168be56688a","caller":"us::erin::","implementation":"typescript","target":""},"user":"erin"}', '\x32303030', 1798879220167, 'failed', 1, '', '', '', '', '', '', '', 'ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500', '', '', '', 1798879220643, 1798879220222, 1798879220643, 0, 0, 0, 4, 4, 'FVWlG-cYo6X77aDTP9HoCQ', 0, '', 'Pg2UZLzY3G3a Dl1CO3n7kWxu', 'us::erin::', 1, '01a2d58e-91bf-7689-9763-4168be56688a', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-942f-7902-b018-bb832fa4688a', 'trigger:typescript', 'acme', 'sv::trigger::typescript', '', 'typescript', 'pool', '', '01a2d58e-942f-7902-b018-bb832fa4688a', '7', '', 'trigger:typescript:c1f6ad6117f1772e3e38995d476ba355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-942f-7902-b018-bb832fa4688a","caller":"sv::trigger::typescript","implementation":"typescript","target":""},"trigger":{"name":"typescript","source":"ag::acme::sender::1","subject":"order.7","id":"milk","at_ms":1798879220694,"joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a20226d696c6b227d', 1798879220792, 'completed', 1, '', '', '', '', '', '', '', 'its event was read by the call 01a2d58e-9419-74cb-98d3-d4aa46b8688a', '', '', '', 1798879221136, 1798879221136, 1798879221136, 0, 0, 0, 2, 2, 'Y6wf0dIyoq8z_ygR-wux5g', 0, '', '', 'sv::trigger::typescript', 0, '01a2d58e-942f-7902-b018-bb832fa4688a', '', 'sv::trigger::typescript', 'sv::trigger::typescript', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'replaced', 0, 0, 0, 0, 0, 0, 0, '', 1, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-9419-778e-b57f-a42e14cb688a', 'trigger:go', 'acme', 'sv::trigger::go', '', 'go', 'pool', '', '01a2d58e-9419-778e-b57f-a42e14cb688a', '7', '', 'trigger:go:86d4d4cdd4edbd97af0122767ad16787', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-9419-778e-b57f-a42e14cb688a","caller":"sv::trigger::go","implementation":"go","target":""},"trigger":{"name":"go","source":"ag::acme::sender::1","subject":"order.7","id":"tea","at_ms":1798879220655,"joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 1798879220762, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830415221052,"key":"callback","ordered":true,"callbacks":{"":1}}', 'queued', '', 1798879221053, 1798879220764, 0, 0, 0, 1798879231259, 7, 7, 'f3g0bUUwa1B5JPhCrFGvcA', 0, '', 'QAWxbSgNYtok dgMB9ob2wPdQ 88zYGUcRbtre Cqs5Ms5Rsdb6', 'sv::trigger::go', 2, '01a2d58e-9419-778e-b57f-a42e14cb688a', '', 'sv::trigger::go', 'sv::trigger::go', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 252, 1, 0, 0, '', 1, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-9437-74dc-b343-1bf7183e688a', 'trigger:python', 'acme', 'sv::trigger::python', '', 'python', 'pool', '', '01a2d58e-9437-74dc-b343-1bf7183e688a', '7', '', 'trigger:python:c1f6ad6117f1772e3e38995d476ba355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-9437-74dc-b343-1bf7183e688a","caller":"sv::trigger::python","implementation":"python","target":""},"trigger":{"name":"python","source":"ag::acme::sender::1","subject":"order.7","id":"milk","at_ms":1798879220694,"joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a20226d696c6b227d', 1798879220791, 'completed', 1, '', '', '', '', '', '', '', 'its event was read by the call 01a2d58e-9418-7bd0-a7aa-8a34f6af688a', '', '', '', 1798879220942, 1798879220942, 1798879220942, 0, 0, 0, 2, 2, 'QZhESTJvW6FS7N5qkE4llQ', 0, '', '', 'sv::trigger::python', 0, '01a2d58e-9437-74dc-b343-1bf7183e688a', '', 'sv::trigger::python', 'sv::trigger::python', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'replaced', 0, 0, 0, 0, 0, 0, 0, '', 1, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-9418-7bd0-a7aa-8a34f6af688a', 'trigger:python', 'acme', 'sv::trigger::python', '', 'python', 'pool', '', '01a2d58e-9418-7bd0-a7aa-8a34f6af688a', '7', '', 'trigger:python:86d4d4cdd4edbd97af0122767ad16787', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-9418-7bd0-a7aa-8a34f6af688a","caller":"sv::trigger::python","implementation":"python","target":""},"trigger":{"name":"python","source":"ag::acme::sender::1","subject":"order.7","id":"tea","at_ms":1798879220655,"joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 1798879220764, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830415221042,"key":"callback","ordered":true,"callbacks":{"":1}}', 'queued', '', 1798879221042, 1798879220801, 0, 0, 0, 1798879231244, 4, 4, 'ERXjO2EtcuQexDd9wUu0Qw', 0, '', '009KLJtO0muH el9iotfe49Ob', 'sv::trigger::python', 1, '01a2d58e-9418-7bd0-a7aa-8a34f6af688a', '', 'sv::trigger::python', 'sv::trigger::python', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 256, 1, 0, 0, '', 1, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58e-9419-74cb-98d3-d4aa46b8688a', 'trigger:typescript', 'acme', 'sv::trigger::typescript', '', 'typescript', 'pool', '', '01a2d58e-9419-74cb-98d3-d4aa46b8688a', '7', '', 'trigger:typescript:86d4d4cdd4edbd97af0122767ad16787', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2d58e-9419-74cb-98d3-d4aa46b8688a","caller":"sv::trigger::typescript","implementation":"typescript","target":""},"trigger":{"name":"typescript","source":"ag::acme::sender::1","subject":"order.7","id":"tea","at_ms":1798879220655,"joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 1798879220767, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830415221338,"key":"callback","ordered":true,"callbacks":{"":1}}', 'queued', '', 1798879221339, 1798879220835, 0, 0, 0, 1798879232897, 4, 4, 'EHi81OQOJk94xbtVqxJJ5Q', 0, '', 's-piOaseibNC Hubdbi55Xk2Z', 'sv::trigger::typescript', 1, '01a2d58e-9419-74cb-98d3-d4aa46b8688a', '', 'sv::trigger::typescript', 'sv::trigger::typescript', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 260, 1, 0, 0, '', 1, '\x', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798879215848982 9358 54', 884);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798879220851156 9382 59', 18893);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798879210215, 'compat', NULL, 0, 1);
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
