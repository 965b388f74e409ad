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
INSERT INTO public.api_keys VALUES ('jtglz6r56kfiznrj', 'valid', 'e6ce87b437d3f7eed54fbfbfa447c498', 'd10769b56b51e8205756ee4d2007049b7e40e8ad95490b5f6814f017da356cc1', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798879149946, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('wyq3bzf63hqpinyl', 'revoked', '76ea257c2430117775042a77e30ccfeb', 'b3bf01659714d62234980b6987a2462b6a7ec8664ae7f7dd32c5cf8e10f54bc2', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798879150297, 0, 1798879150566, 0, 3);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 1, 1798879116074, 'vm-5207', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 2, 1798879116443, 'vm-5207', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 3, 1798879116446, 'vm-5207', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 4, 1798879117042, 'vm-5207', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 5, 1798879117359, 'vm-5207', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 6, 1798879117879, 'vm-5207', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 7, 1798879118338, 'vm-5207', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 8, 1798879118718, 'vm-5207', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 9, 1798879119002, 'vm-5207', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 10, 1798879119559, 'vm-5207', 'connect', 'ag::acme::files::1', 'connect', '5ae0cf4a-2f5d-4008-9d53-e7d0846e6150', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 11, 1798879119674, 'vm-5207', 'connect', 'ag::acme::files::1', 'disconnect', '5ae0cf4a-2f5d-4008-9d53-e7d0846e6150', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 12, 1798879119920, 'vm-5207', 'connect', 'ag::acme::poet::1', 'connect', 'e77fd2f7-8733-43fe-96b5-ae76ecf00d4e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 13, 1798879119990, 'vm-5207', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 4);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 14, 1798879120303, 'vm-5207', 'task', 'ag::acme::poet::1', 'task failed', '01a2d58d-0b32-78d4-9071-452036e47b86', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 15, 1798879121903, 'vm-5207', 'connect', 'ag::acme::boss::1', 'connect', '9080c482-5343-4c33-8707-62aee7e56a33', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 16, 1798879121956, 'vm-5207', 'connect', 'ag::acme::picky::1', 'connect', 'a4f632dc-33be-4535-a65d-b147ad4b9759', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 17, 1798879122010, 'vm-5207', 'connect', 'ta::acme::broken::6fa51dae-e60a-85dd-92b7-1a584569d425', 'connect', '1c50105c-9642-42a4-9848-3005e47edc0d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 18, 1798879124766, 'vm-5207', 'connect', 'ag::acme::picky::1', 'disconnect', 'a4f632dc-33be-4535-a65d-b147ad4b9759', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 19, 1798879124826, 'vm-5207', 'connect', 'ta::acme::broken::6fa51dae-e60a-85dd-92b7-1a584569d425', 'disconnect', '1c50105c-9642-42a4-9848-3005e47edc0d', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 20, 1798879124924, 'vm-5207', 'connect', 'ag::acme::reader::1', 'connect', '3c6757f4-9ecc-40dc-81ba-26908657d597', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 21, 1798879125099, 'vm-5207', 'connect', 'ag::acme::reader::1', 'disconnect', '3c6757f4-9ecc-40dc-81ba-26908657d597', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 22, 1798879125137, 'vm-5207', 'connect', 'ag::acme::online::1', 'connect', '39c941a6-e80c-4785-b256-6834d7f7874e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 23, 1798879125196, 'vm-5207', 'connect', 'us::alice::main', 'connect', '1c67389c-6d0e-40b9-9fc6-9452edd3373e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 24, 1798879125264, 'vm-5207', 'connect', 'us::alice::main', 'disconnect', '1c67389c-6d0e-40b9-9fc6-9452edd3373e', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 25, 1798879125397, 'vm-5207', 'connect', 'us::carol::main', 'connect', '79e21e38-2aed-4b02-b68e-70225502c9cd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 26, 1798879125425, 'vm-5207', 'grant', 'us::carol::main', 'grant exchange', 'gr_71629c2a-c018-4957-966b-9d46be5741e2', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-03T08:38:45Z', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 27, 1798879125446, 'vm-5207', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_49400503-867c-4881-8ed2-ffad6b27e896', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2027-01-03T08:38:45Z', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 28, 1798879125458, 'vm-5207', 'grant', 'us::carol::main', 'grant exchange', 'gr_3cfc1dad-f637-4eee-8b98-fa9a077bcecd', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-03T08:38:45Z', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 29, 1798879125481, 'vm-5207', 'grant', 'us::carol::main', 'grant revoke', 'gr_3cfc1dad-f637-4eee-8b98-fa9a077bcecd', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 30, 1798879125490, 'vm-5207', 'connect', 'us::carol::main', 'disconnect', '79e21e38-2aed-4b02-b68e-70225502c9cd', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 31, 1798879125550, 'vm-5207', 'connect', 'ag::acme::clerk::1', 'connect', 'c7283848-3c03-4a85-996f-ee27e2891908', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 32, 1798879125567, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-2031-7111-ac03-a9ac2ca57b86', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 33, 1798879125572, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-2040-752f-9a86-04fc728d7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 34, 1798879125603, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-205e-70aa-8fff-b51fccef7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 35, 1798879125613, 'vm-5207', 'task', 'ag::acme::clerk::1', 'task completed', '01a2d58d-205e-70aa-8fff-b51fccef7b86', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 36, 1798879125627, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-2076-738d-b4cc-722d714c7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 37, 1798879125634, 'vm-5207', 'task', 'ag::acme::clerk::1', 'task failed', '01a2d58d-2076-738d-b4cc-722d714c7b86', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 38, 1798879125644, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-2086-7528-b944-56f50dae7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 39, 1798879125661, 'vm-5207', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2d58d-2086-7528-b944-56f50dae7b86', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 40, 1798879125672, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-20a3-704b-8e70-9e0681287b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 41, 1798879125682, 'vm-5207', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2d58d-20a3-704b-8e70-9e0681287b86', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 42, 1798879125691, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-20b6-796a-a5a8-da7c9b0d7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 43, 1798879125722, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-20d5-7d96-9458-093dbcc07b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 44, 1798879125753, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-20f5-7c83-8c18-2dd22aa07b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 45, 1798879125783, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-2116-7793-8ba2-41928e7f7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 46, 1798879125803, 'vm-5207', 'task', 'ag::acme::boss::1', 'create task', '01a2d58d-2129-701b-885a-8106064a7b86', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 47, 1798879125816, 'vm-5207', 'connect', 'orc::local::1', 'connect', '86d5fa31-b278-49c3-8598-f33ab901afbd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 48, 1798879125869, 'vm-5207', 'connect', 'ta::acme::idle::ac8908be-9877-8955-8da6-b9dc6c935049', 'connect', 'ce523aae-2a6f-4911-90ad-2bd1ea0b5269', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 49, 1798879125889, 'vm-5207', 'connect', 'ta::acme::idle::ac8908be-9877-8955-8da6-b9dc6c935049', 'disconnect', 'ce523aae-2a6f-4911-90ad-2bd1ea0b5269', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 59, 1798879133658, 'vm-5207', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', 11);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 60, 1798879133694, 'vm-5207', 'task', 'ag::acme::oracle::1', 'task failed', '01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 61, 1798879133732, 'vm-5207', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2d58d-400e-7b63-a66d-15cefcd97b86', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 62, 1798879133801, 'vm-5207', 'task', 'us::erin::main', 'reply', '01a2d58d-4054-7822-ae72-f0a5aacd7b86', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 63, 1798879133839, 'vm-5207', 'task', 'us::erin::main', 'reply', '01a2d58d-4082-769a-9f2c-a9cdf9807b86', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 64, 1798879133871, 'vm-5207', 'task', 'us::erin::main', 'task cancelled', '01a2d58d-4082-769a-9f2c-a9cdf9807b86', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 65, 1798879133883, 'vm-5207', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2d58d-40b2-7cf2-93a1-20ebef2e7b86', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 66, 1798879134131, 'vm-5207', 'connect', 'ag::acme::sleeper::1', 'connect', '59527160-228a-46ee-b1f6-5d5f0f1b7cd8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 67, 1798879134144, 'vm-5207', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', 3);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 68, 1798879134175, 'vm-5207', 'connect', 'ag::acme::sleeper::1', 'disconnect', '59527160-228a-46ee-b1f6-5d5f0f1b7cd8', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 69, 1798879134182, 'vm-5207', 'task', 'us::erin::main', 'reply', '01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 70, 1798879134236, 'vm-5207', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2d58d-421a-78a1-9424-6b5ad2347b86', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 71, 1798879134252, 'vm-5207', 'connect', 'orc::cloud::1', 'connect', '2ef1b4bd-b2d8-46dc-8c0c-ac63e254ae3a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 72, 1798879134258, 'vm-5207', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2d58d-422e-7f0e-8e0e-d1cf04817b86', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 73, 1798879143510, 'vm-5207', 'connect', 'ag::acme::patient::1', 'connect', '683ba4a0-996e-49aa-80c3-e8d76e664921', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 74, 1798879143593, 'vm-5207', 'rule', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 75, 1798879143594, 'vm-5207', 'connect', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 'connect', '42c821c0-292f-429f-8baa-cd0808ac5290', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 50, 1798879128942, 'vm-5207', 'connect', 'ta::acme::render::a95af6b2-de17-8e34-84f4-4c8e7528345c', 'connect', '641bb182-c136-4805-b0e0-1fd7471b654c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 51, 1798879129001, 'vm-5207', 'connect', 'ag::acme::render-sender::1', 'connect', '87d48165-a4cb-4b13-b195-36de6b643c60', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 52, 1798879129261, 'vm-5207', 'connect', 'ag::acme::oracle::1', 'connect', 'e054016c-e4a4-4b6d-9bf5-d4efae871801', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 53, 1798879129370, 'vm-5207', 'connect', 'us::erin::main', 'connect', '34d852a4-471a-4dce-aaba-7e43b3873cca', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 54, 1798879129393, 'vm-5207', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d58d-2f1c-7e65-849d-782fd7c87b86', 2);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 76, 1798879146654, 'vm-5207', 'connect', 'ag::acme::patient::1', 'disconnect', '683ba4a0-996e-49aa-80c3-e8d76e664921', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 77, 1798879149733, 'vm-5207', 'connect', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 'disconnect', '42c821c0-292f-429f-8baa-cd0808ac5290', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 78, 1798879149986, 'vm-5207', 'grant', 'compat', 'key create', 'valid jtglz6r56kfiznrj', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 79, 1798879150309, 'vm-5207', 'grant', 'compat', 'key create', 'revoked wyq3bzf63hqpinyl', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 80, 1798879150597, 'vm-5207', 'grant', 'compat', 'key revoke', 'wyq3bzf63hqpinyl', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 55, 1798879129620, 'vm-5207', 'task', 'us::erin::main', 'reply', '01a2d58d-2f93-7e39-b155-5716329b7b86', 'ok', '', 'question 4', 2);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 56, 1798879129718, 'vm-5207', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d58d-306c-79d0-aaba-4dd6572b7b86', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 57, 1798879131615, 'vm-5207', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2d58d-37d7-70c1-887b-5b4e69647b86', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 58, 1798879131642, 'vm-5207', 'task', 'us::erin::main', 'reply', '01a2d58d-37d7-70c1-887b-5b4e69647b86', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 81, 1798879157629, 'vm-5207', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 82, 1798879158664, 'vm-5207', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('dfae07adb40e6603', 83, 1798879159239, 'vm-5207', 'operator', 'compat', 'mail peek', 'ag::acme::reader::1', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 1, 'acme', 1798879120295, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 1, 'acme', 1798879129719, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 1, 'acme', 1798879131668, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', 1, 'acme', 1798879133664, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('3afa14bf-9674-4e9b-80c9-73d36b63f9db6fb5d9f2-0125-4086-a37e-8528ffdb46b3');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798879118991, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798879119487, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798879119893, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798879129234, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1798879119972, 1798879119972, '01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1798879120178, 1798879120178, '01a2d58d-0b32-78d4-9071-452036e47b86', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1798879120358, 1798879120358, '01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1798879120467, 1798879120467, '01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1798879129708, 1798879129708, '01a2d58d-306c-79d0-aaba-4dd6572b7b86', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-02 08:38:29.453797');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-02 08:38:29.522149');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-02 08:38:29.531953');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-02 08:38:29.533911');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-02 08:38:29.546744');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-02 08:38:29.565441');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-02 08:38:29.594457');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-02 08:38:29.621058');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-02 08:38:29.63887');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-02 08:38:29.645602');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-02 08:38:29.677022');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-02 08:38:29.697402');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-02 08:38:29.716366');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-02 08:38:29.719674');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-02 08:38:28.671429');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-02 08:38:28.688901');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-02 08:38:28.693484');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-02 08:38:28.709434');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-02 08:38:28.714136');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-02 08:38:28.720015');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-02 08:38:28.729957');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-02 08:38:28.740324');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-02 08:38:28.750808');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-02 08:38:28.75571');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-02 08:38:28.774999');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-02 08:38:28.779845');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-02 08:38:28.811299');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-02 08:38:28.819003');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-02 08:38:28.834426');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-02 08:38:28.840259');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-02 08:38:28.862426');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-02 08:38:28.896891');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-02 08:38:28.9196');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-02 08:38:28.949304');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-02 08:38:28.956069');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-02 08:38:28.973336');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-02 08:38:28.983536');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-02 08:38:28.990389');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-02 08:38:29.055108');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-02 08:38:29.059433');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-02 08:38:29.080674');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-02 08:38:29.143289');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-02 08:38:29.202353');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-02 08:38:29.259119');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-02 08:38:29.273083');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-02 08:38:29.282665');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-02 08:38:29.310616');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-02 08:38:29.315481');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-02 08:38:29.328551');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-02 08:38:29.344514');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-02 08:38:29.38279');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-02 08:38:29.389637');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-02 08:38:29.392829');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-02 08:38:29.403769');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-02 08:38:29.416536');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-02 08:38:29.73615');
INSERT INTO public.grants VALUES ('gr_71629c2a-c018-4957-966b-9d46be5741e2', 'gr_71629c2a-c018-4957-966b-9d46be5741e2', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"eafa38f5-3cdb-4e20-8060-bbfd233a339a","fingerprint":"3f8a712863d114322b72e43052dbe78fd33eaf2ce4646431fcffebdbd07992e9","subject":"oldclient","user":"carol","issued_at":1798879125},"reason":"errands"}', 1798879125408, 1798965525000, 1798965525000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_49400503-867c-4881-8ed2-ffad6b27e896', 'gr_71629c2a-c018-4957-966b-9d46be5741e2', 'gr_71629c2a-c018-4957-966b-9d46be5741e2', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"eafa38f5-3cdb-4e20-8060-bbfd233a339a","fingerprint":"3f8a712863d114322b72e43052dbe78fd33eaf2ce4646431fcffebdbd07992e9","subject":"oldclient","user":"carol","issued_at":1798879125}}', 1798879125438, 1798965525000, 1798965525000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_3cfc1dad-f637-4eee-8b98-fa9a077bcecd', 'gr_3cfc1dad-f637-4eee-8b98-fa9a077bcecd', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"eafa38f5-3cdb-4e20-8060-bbfd233a339a","fingerprint":"3f8a712863d114322b72e43052dbe78fd33eaf2ce4646431fcffebdbd07992e9","subject":"oldclient","user":"carol","issued_at":1798879125},"reason":"errands"}', 1798879125451, 1798965525000, 1798965525000, 0, 1798879125474, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798879117852);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798879118336);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 528035954422, 1798879125819, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 553738819416, 1798879129161, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 569370545309, 1798879143638, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 569009215678, 1798879149739, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798879119626, NULL, '\x4242484f424651524256444b443352554b47554f34495733424b', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 'workspace acme', 160, 0, 1798879120421, 1806655120421, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 'workspace acme', 122, 0, 1798879121544, 1806655121544, '\x7b227461736b4964223a22776f726b696e67222c227374617465223a225441534b5f53544154455f554e535045434946494544222c227175657374696f6e223a22227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798879125287, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798879125307, 1798965525307, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798879125312, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798879125346, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798879125347, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798879125354, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798879125355, 1799483925355, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 9, 9216);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798879119470, NULL, NULL, NULL, NULL, 1798879119510);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798879119891, NULL, NULL, NULL, NULL, 1798879119913);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798879121880, NULL, NULL, NULL, NULL, 1798879121881);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798879121941, NULL, NULL, NULL, NULL, 1798879121952);
INSERT INTO public.marks VALUES ('ta::acme::broken::6fa51dae-e60a-85dd-92b7-1a584569d425', 'ta::acme::broken::6fa51dae-e60a-85dd-92b7-1a584569d425', 'acme', 1798879121982, NULL, NULL, NULL, NULL, 1798879121992);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798879124867, NULL, NULL, NULL, NULL, 1798879124893);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798879125123, NULL, NULL, NULL, NULL, 1798879125125);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798879125173, NULL, NULL, NULL, NULL, 1798879125191);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798879125378, NULL, NULL, NULL, NULL, 1798879125385);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798879125529, NULL, NULL, NULL, NULL, 1798879125533);
INSERT INTO public.marks VALUES ('ta::acme::idle::ac8908be-9877-8955-8da6-b9dc6c935049', 'ta::acme::idle::ac8908be-9877-8955-8da6-b9dc6c935049', 'acme', 1798879125858, NULL, NULL, NULL, NULL, 1798879125861);
INSERT INTO public.marks VALUES ('ta::acme::render::a95af6b2-de17-8e34-84f4-4c8e7528345c', 'ta::acme::render::a95af6b2-de17-8e34-84f4-4c8e7528345c', 'acme', 1798879128909, NULL, NULL, NULL, NULL, 1798879128913);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798879128964, NULL, NULL, NULL, NULL, 1798879128968);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798879129214, NULL, NULL, NULL, NULL, 1798879129250);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798879129287, NULL, NULL, NULL, NULL, 1798879129325);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798879134110, NULL, NULL, NULL, NULL, 1798879134123);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798879143495, NULL, NULL, NULL, NULL, 1798879143498);
INSERT INTO public.marks VALUES ('ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 'acme', 1798879143531, NULL, NULL, NULL, NULL, 1798879143546);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798879116435);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798879116445);
INSERT INTO public.members VALUES ('alice', 'acme', 1798965525000, 0, 3, 1798879125183);
INSERT INTO public.members VALUES ('carol', 'acme', 1798965525000, 0, 4, 1798879125384);
INSERT INTO public.members VALUES ('erin', 'acme', 1798965529000, 0, 5, 1798879129308);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798879125096, '\x7544936403af1201');
INSERT INTO public.message_ids VALUES (2, 4095, 1024, 1798879127078, '\xf3be9132e12fe50f');
INSERT INTO public.message_ids VALUES (3, 5119, 1024, 1798879127082, '\x49fa5ca5928e80975964a300');
INSERT INTO public.message_ids VALUES (3, 9215, 5120, 1798879129086, '\xed114eaf618379a0408c2830950e9ddf');
INSERT INTO public.message_ids VALUES (2, 19455, 4096, 1798879129096, '\x1a40faee2dc29a34ed81cff1094e93ec0acdf81ee4c1ccfbe742a709ee93d932ed10b2c0ac788851fe40a6023fac31cb29173bd0432f34d64352132e220ede07');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798879129105, '\xf1c763f8');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798879131081, '\x09c2b957');
INSERT INTO public.message_ids VALUES (1, 5119, 1024, 1798879131091, '\x4afba4933b1485d9bb0e2309');
INSERT INTO public.message_ids VALUES (1, 12287, 5120, 1798879133083, '\xcd476465b20ecb4c9408d61ccfa280a0231c5353367cb21acc819bf1');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798879147086, '\x1aa084a92bc9a253');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1798879149079, '\xa27703e3ea4f1247');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1798879153076, '\x5d6f1d5e');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 1, 1, 'status', 'queued', '', '\x', 1798879119972, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 2, 1, 'status', 'running', '', '\x', 1798879120014, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a224e564146545547475a4b41375033504c534a33544a34534a3358227d7d', 1798879120028, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798879120120, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798879120120, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798879120120, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798879120120, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798879120120, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798879120120, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 10, 1, 'status', 'completed', '', '\x', 1798879120120, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 1, 1, 'status', 'queued', '', '\x', 1798879120178, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 2, 1, 'status', 'running', '', '\x', 1798879120210, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a225a46585855563258483659513235373758584741595434365734227d7d', 1798879120239, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798879120295, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798879120295, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798879120295, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798879120295, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 8, 1, 'text', '', '', '\x526f736573', 1798879120295, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798879120295, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798879120295, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798879120295, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 1, 1, 'status', 'queued', '', '\x', 1798879120366, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 2, 1, 'status', 'running', '', '\x', 1798879120366, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a224954474b454c4553485941514e4f4b4832364d4c545a35415641227d7d', 1798879120387, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798879120431, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798879120431, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798879120431, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798879120431, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 8, 1, 'text', '', '', '\x526f736573', 1798879120431, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798879120431, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798879120431, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798879120431, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"LCAI7ESC7WZPBZMH\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-205e-70aa-8fff-b51fccef7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125598, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-205e-70aa-8fff-b51fccef7b86', 2, 1, 'status', 'running', '', '\x', 1798879125604, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-205e-70aa-8fff-b51fccef7b86', 3, 1, 'status', 'completed', '', '\x', 1798879125611, 0, 0, 192, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2076-738d-b4cc-722d714c7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125623, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2076-738d-b4cc-722d714c7b86', 2, 1, 'status', 'running', '', '\x', 1798879125628, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2076-738d-b4cc-722d714c7b86', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798879125632, 0, 0, 205, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2086-7528-b944-56f50dae7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125638, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2086-7528-b944-56f50dae7b86', 2, 1, 'status', 'running', '', '\x', 1798879125647, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2086-7528-b944-56f50dae7b86', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798879125659, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-20a3-704b-8e70-9e0681287b86', 1, 1, 'status', 'queued', '', '\x', 1798879125667, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-20a3-704b-8e70-9e0681287b86', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798879125679, 0, 0, 138, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f1c-7e65-849d-782fd7c87b86', 3, 1, 'opening', '', '', '\x000001a2d58d2f1d000001a2d58d2f340001000900004772c3bcc39f652c20', 1798879129455, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f1c-7e65-849d-782fd7c87b86', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798879129455, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f1c-7e65-849d-782fd7c87b86', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798879129455, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f1c-7e65-849d-782fd7c87b86', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798879129455, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f1c-7e65-849d-782fd7c87b86', 7, 1, 'status', 'completed', '', '\x', 1798879129455, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 3, 1, 'opening', '', '', '\x000001a2d58d2fa2000001a2d58d2fa2000100050000706c616e3b', 1798879129571, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798879129571, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"CVAGZZUPCPAMQG3O\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 5, 1, 'input', '', '', '\x617070726f7665', 1798879129588, 1, 1, 385, 0, '{"by":"erin","operation":"Gqpo8dNzgpHB"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 6, 1, 'status', 'queued', '', '\x', 1798879129588, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 7, 1, 'status', 'running', '', '\x', 1798879129654, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 8, 1, 'text', '', '', '\x726561643b', 1798879129668, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798879129668, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"NFSPAKTX2KH735IV\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 10, 1, 'input', '', '', '\x726566757365', 1798879129680, 2, 1, 773, 0, '{"by":"erin","operation":"V9GF3iItnIML"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 11, 1, 'status', 'queued', '', '\x', 1798879129680, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 12, 1, 'status', 'running', '', '\x', 1798879129703, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 13, 1, 'text', '', '', '\x6b657074', 1798879129705, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', 14, 1, 'status', 'completed', '', '\x', 1798879129704, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 3, 1, 'opening', '', '', '\x000001a2d58d306d000001a2d58d306d000100090000617474656d70742031', 1798879129719, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 4, 2, 'reset', '', '', '\x', 1798879129719, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798879129719, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 6, 2, 'status', 'running', '', '\x', 1798879131575, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 7, 2, 'text', '', '', '\x617474656d70742032', 1798879131587, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', 8, 2, 'status', 'completed', '', '\x', 1798879131587, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 3, 1, 'opening', '', '', '\x000001a2d58d37d9000001a2d58d37d9000100050000706c616e3b', 1798879131619, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798879131618, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"RZN2KZSLAUFYSZDN\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798879131632, 1, 1, 389, 0, '{"by":"erin","operation":"bVd4YoMfsoFd"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 6, 1, 'status', 'queued', '', '\x', 1798879131631, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 7, 1, 'status', 'running', '', '\x', 1798879131662, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 8, 1, 'text', '', '', '\x617474656d70742031', 1798879131668, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 9, 2, 'reset', '', '', '\x', 1798879131668, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798879131668, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 11, 2, 'text', '', '', '\x706c616e3b', 1798879131619, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 12, 2, 'status', 'running', '', '\x', 1798879133598, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 13, 2, 'text', '', '', '\x617474656d70742032', 1798879133610, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', 14, 2, 'status', 'completed', '', '\x', 1798879133610, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', 3, 1, 'opening', '', '', '\x000001a2d58d3fd1000001a2d58d3fd10001000700007061727469616c', 1798879133664, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798879133664, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-400e-7b63-a66d-15cefcd97b86', 1, 1, 'status', 'queued', '', '\x', 1798879133713, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-400e-7b63-a66d-15cefcd97b86', 2, 1, 'status', 'running', '', '\x', 1798879133713, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-400e-7b63-a66d-15cefcd97b86', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798879133729, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-402b-79ba-aa49-fe6c749c7b86', 3, 1, 'opening', '', '', '\x000001a2d58d403e000001a2d58d403e000100050000706c616e3b', 1798879133774, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-402b-79ba-aa49-fe6c749c7b86', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798879133774, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"CUCZQ2JNWIR5JBCF\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 3, 1, 'opening', '', '', '\x000001a2d58d4055000001a2d58d4055000100050000706c616e3b', 1798879133787, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798879133787, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"UICUA5TUVNJ5GXO4\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 5, 1, 'input', '', '', '\x617070726f7665', 1798879133799, 1, 1, 385, 0, '{"by":"erin","operation":"_iPdJSLiL2WK"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 6, 1, 'status', 'queued', '', '\x', 1798879133799, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 7, 1, 'status', 'running', '', '\x', 1798879133815, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 8, 1, 'text', '', '', '\x726561643b', 1798879133824, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798879133823, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"5UCN5XWSCRF6EO4L\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 3, 1, 'opening', '', '', '\x000001a2d58d4082000001a2d58d4082000100050000706c616e3b', 1798879133832, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798879133832, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"OA6B2MTZSPVKTRQK\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 5, 1, 'input', '', '', '\x617070726f7665', 1798879133837, 1, 1, 385, 0, '{"by":"erin","operation":"BtkSyFQ2AUnf"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 6, 1, 'status', 'queued', '', '\x', 1798879133837, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 7, 1, 'status', 'running', '', '\x', 1798879133855, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 8, 1, 'text', '', '', '\x726561643b', 1798879133858, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798879133858, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"2PFQXYNIL46XDV7Z\"}"}');
INSERT INTO public.packed_events VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', 10, 1, 'status', 'cancelled', '', '\x', 1798879133870, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-40b2-7cf2-93a1-20ebef2e7b86', 3, 1, 'opening', '', '', '\x000001a2d58d40b5000001a2d58d40b50001000700007061727469616c', 1798879133879, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-40b2-7cf2-93a1-20ebef2e7b86', 4, 1, 'status', 'cancelled', '', '\x', 1798879133882, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', 3, 1, 'opening', '', '', '\x000001a2d58d41be000001a2d58d41c8000100050000706c616e3b', 1798879134160, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798879134160, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"VSQZI4XWBALJF7O2\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, 'dfae07adb40e6603', '[{"gateway":"dfae07adb40e6603","workers":1,"healthy":1,"in_flight":3,"claims":"ASRkNmQ4OGMyYy1hNGRmLTRmMzUtODg3ZS04ZDJhY2U0NzZlNzEDgDCAIIAQ"}]', 1798879129184);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1798879149722);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798879124794);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798879125883);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798879119470, 1798879119538);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798879119891, 1798879119915);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798879121880, 1798879121896);
INSERT INTO public.positions VALUES ('ta::acme::broken::6fa51dae-e60a-85dd-92b7-1a584569d425', 'ta::acme::broken::6fa51dae-e60a-85dd-92b7-1a584569d425', 1023, 1798879121982, 1798879121993);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798879121941, 1798879122500);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798879124867, 1798879125079);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798879125173, 1798879125262);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798879125378, 1798879125388);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798879125123, 1798879125510);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798879125529, 1798879125547);
INSERT INTO public.positions VALUES ('ta::acme::idle::ac8908be-9877-8955-8da6-b9dc6c935049', 'ta::acme::idle::ac8908be-9877-8955-8da6-b9dc6c935049', 5119, 1798879125858, 1798879125864);
INSERT INTO public.positions VALUES ('ta::acme::render::a95af6b2-de17-8e34-84f4-4c8e7528345c', 'ta::acme::render::a95af6b2-de17-8e34-84f4-4c8e7528345c', 5119, 1798879128909, 1798879128921);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1798879128964, 1798879128990);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798879129214, 1798879129251);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798879129287, 1798879129354);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798879134110, 1798879134127);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798879143495, 1798879144562);
INSERT INTO public.positions VALUES ('ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 12287, 1798879143531, 1798879149721);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798879125074, 0);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798879198642, '', 'ag::acme::patient::1', 1798879144562, 0);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798882743668, '', 'ag::acme::patient::1', 1798879144562, 0);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1798879201684, '', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 1798879146697, 0);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798882746717, '', 'ta::acme::nightly::a6e66c80-2347-8d43-acb1-c812becaf271', 1798879146718, 0);
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798879118713, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798879116999);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798879117348);
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798879127078, '\x8020bcf5e8d8da680080102800');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 4096, 2048, 3, 'acme', 3, 1798879127082, '\x8020faf6e8d8da6800801082010080103800');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798879129086, '\x8060acfae8d8da680080102800');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 5120, 3, 'acme', 1, 1798879129086, '\x8050dcf9e8d8da6800');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798879129096, '\x8040aafbe8d8da68008010860100');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798879129105, '\x8040f684e9d8da6800');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 5120, 1, 'acme', 7, 1798879133083, '\x8050d4b7e9d8da6800801028008010140080102c0080101c008010380080100200');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1798879153076, '\x80d002d6faebd8da6800');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798879110006);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798879110046);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798879110063);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798879110068);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798879110082);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798879110090);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798879110104);
INSERT INTO public.stored VALUES (0, 190357, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190357, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (2, 190357, 'acme', 5371, 2, 21);
INSERT INTO public.stored VALUES (3, 190357, 'acme', 1148, 2, 11);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798879130492);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798879130496);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1798879150498);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798879150503);
INSERT INTO public.task_counts VALUES ('acme', 'y1798879133987313 5293 33', 23, 4513, 42062);
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 8, 1, 'text', '', '', '\x526f736573', 1798879120544, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798879120544, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798879120544, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2031-7111-ac03-a9ac2ca57b86', 1, 1, 'status', 'queued', '', '\x', 1798879125560, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2040-752f-9a86-04fc728d7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125568, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2040-752f-9a86-04fc728d7b86', 2, 1, 'status', 'running', '', '\x', 1798879125582, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2116-7793-8ba2-41928e7f7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125782, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2116-7793-8ba2-41928e7f7b86', 2, 1, 'status', 'running', '', '\x', 1798879125784, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2116-7793-8ba2-41928e7f7b86', 3, 1, 'status', 'hibernated', '', '\x', 1798879125795, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2d58d-2129-701b-885a-8106064a7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125801, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-2148-7d5e-8e16-3f780e5e3629', 1, 1, 'status', 'queued', '', '\x', 1798879125832, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40be-76ab-8f89-997867f97b86', 1, 1, 'status', 'queued', '', '\x', 1798879133886, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4122-759b-9124-c6c278bf7b86', 1, 1, 'status', 'queued', '', '\x', 1798879133986, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4145-74b7-ac39-a897c9747b86', 4, 1, 'status', 'hibernated', '', '\x', 1798879134064, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2d58d-20b6-796a-a5a8-da7c9b0d7b86', 1, 1, 'status', 'queued', '', '\x', 1798879125686, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20b6-796a-a5a8-da7c9b0d7b86', 2, 1, 'status', 'running', '', '\x', 1798879125695, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20b6-796a-a5a8-da7c9b0d7b86', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798879125699, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20d5-7d96-9458-093dbcc07b86', 1, 1, 'status', 'queued', '', '\x', 1798879125718, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20d5-7d96-9458-093dbcc07b86', 2, 1, 'status', 'running', '', '\x', 1798879125725, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20d5-7d96-9458-093dbcc07b86', 3, 1, 'status', 'waiting_authority', '', '\x', 1798879125738, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20f5-7c83-8c18-2dd22aa07b86', 1, 1, 'status', 'queued', '', '\x', 1798879125749, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20f5-7c83-8c18-2dd22aa07b86', 2, 1, 'status', 'running', '', '\x', 1798879125753, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-20f5-7c83-8c18-2dd22aa07b86', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798879125771, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4145-74b7-ac39-a897c9747b86', 1, 1, 'status', 'queued', '', '\x', 1798879134021, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4145-74b7-ac39-a897c9747b86', 2, 1, 'status', 'running', '', '\x', 1798879134043, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4145-74b7-ac39-a897c9747b86', 3, 1, 'text', '', '', '\x7061727469616c', 1798879134045, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-41f8-7417-8c59-9af2ee2d7b86', 1, 1, 'status', 'queued', '', '\x', 1798879134200, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4205-7c94-be15-c05089ed7b86', 1, 1, 'status', 'queued', '', '\x', 1798879134213, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4205-7c94-be15-c05089ed7b86', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798879134222, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40be-76ab-8f89-997867f97b86', 2, 1, 'status', 'running', '', '\x', 1798879133922, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40be-76ab-8f89-997867f97b86', 3, 1, 'text', '', '', '\x7061727469616c', 1798879133925, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40e6-7667-a283-de5c02ba7b86', 1, 1, 'status', 'queued', '', '\x', 1798879133927, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40e6-7667-a283-de5c02ba7b86', 2, 1, 'status', 'running', '', '\x', 1798879133927, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40e6-7667-a283-de5c02ba7b86', 3, 1, 'text', '', '', '\x7061727469616c', 1798879133931, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', 1, 1, 'status', 'queued', '', '\x', 1798879133941, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', 2, 1, 'status', 'running', '', '\x', 1798879133941, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', 3, 1, 'text', '', '', '\x7061727469616c', 1798879133949, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', 4, 1, 'status', 'waiting_authority', '', '\x', 1798879133956, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"YRZEUQLC2KIHQHTJ\"}"}');
INSERT INTO public.task_events VALUES ('01a2d58d-4122-759b-9124-c6c278bf7b86', 2, 1, 'status', 'running', '', '\x', 1798879134004, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4122-759b-9124-c6c278bf7b86', 3, 1, 'text', '', '', '\x7061727469616c', 1798879134006, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4122-759b-9124-c6c278bf7b86', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798879134018, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798879134180, 1, 1, 390, 0, '{"by":"erin","operation":"35F1WQlldjHD"}');
INSERT INTO public.task_events VALUES ('01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', 6, 1, 'status', 'queued', '', '\x', 1798879134179, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-422e-7f0e-8e0e-d1cf04817b86', 1, 1, 'status', 'queued', '', '\x', 1798879134255, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-4248-709b-b9ce-78d92823add2', 1, 1, 'status', 'queued', '', '\x', 1798879134280, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-421a-78a1-9424-6b5ad2347b86', 1, 1, 'status', 'queued', '', '\x', 1798879134234, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 1, 1, 'status', 'queued', '', '\x', 1798879120467, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 2, 1, 'status', 'running', '', '\x', 1798879120467, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a2232574a4e4148554a324c3245364a43554137574f51323445524b227d7d', 1798879120499, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798879120544, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798879120544, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798879120544, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798879120544, 1, 5, 894, 0, '');
INSERT INTO public.task_waits VALUES ('01a2d58d-20f5-7c83-8c18-2dd22aa07b86', '01a2d58d-2040-752f-9a86-04fc728d7b86');
INSERT INTO public.task_waits VALUES ('01a2d58d-4122-759b-9124-c6c278bf7b86', '01a2d58d-40e6-7667-a283-de5c02ba7b86');
INSERT INTO public.tasks VALUES ('01a2d58d-0a56-7030-9cdb-6ddfa5117b86', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d58d-0a56-7030-9cdb-6ddfa5117b86', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798879119972, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798879120120, 1798879120014, 1798879120120, 0, 0, 0, 3, 3, 'T64aGpTjFKwBkaPWxh0OhQ', 0, '', 'VZoRZPtUS2qI lUrbESVQJWfs', 'us::erin::', 1, '01a2d58d-0a56-7030-9cdb-6ddfa5117b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-0b32-78d4-9071-452036e47b86', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d58d-0b32-78d4-9071-452036e47b86', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798879120178, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798879120295, 1798879120210, 1798879120295, 0, 0, 0, 3, 3, 'iS_g3qwWCHx_e9qez5F7Sw', 0, '', 'UrgdSyq5piYB j4Cr9svn_GxM', 'us::erin::', 1, '01a2d58d-0b32-78d4-9071-452036e47b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798879120358, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"LCAI7ESC7WZPBZMH"}', 'queued', '', 1798879120431, 1798879120366, 0, 0, 0, 0, 2, 2, 'P8Cd4q3nefKHw3ULfLYufA', 0, '', 'fnObLMmWou5l eqN0-wvO3s33', 'us::erin::', 1, '01a2d58d-0be6-7e2f-96e5-1ece9ec27b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2d58d-0c53-715f-b6ed-94a8e78e7b86', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798879120467, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'e77fd2f7-8733-43fe-96b5-ae76ecf00d4e', 'dfae07adb40e6603', '', '', '', '', '', '', '', 1798879120467, 1798879120467, 0, 0, 0, 0, 1, 1, 'TRnd4d9bj_Uptj9wQtqoGA', 0, '5d719cf1-ee4c-4108-8cac-2e541ba21483', 'DtlwCyJJC2Zq', 'us::erin::', 1, '01a2d58d-0c53-715f-b6ed-94a8e78e7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2031-7111-ac03-a9ac2ca57b86', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2d58d-2031-7111-ac03-a9ac2ca57b86', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798879125560, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798879125560, 0, 0, 0, 0, 0, 1, 1, 'MMtz6_RSB_OBrazXjyIIfA', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2040-752f-9a86-04fc728d7b86', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-2040-752f-9a86-04fc728d7b86', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798879125568, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'c7283848-3c03-4a85-996f-ee27e2891908', 'dfae07adb40e6603', '', '', '', '', '', '', '', 1798879125582, 1798879125582, 0, 0, 0, 0, 2, 2, 'LLJDTZMGX-zFfyzD7rBRsA', 0, '9aa1b879-2bae-4329-9bba-2d5e63f4f73c', 'RKh_HxOCxh5a', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2116-7793-8ba2-41928e7f7b86', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-2116-7793-8ba2-41928e7f7b86', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798879125782, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'c7283848-3c03-4a85-996f-ee27e2891908', 'dfae07adb40e6603', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798879125795, 1798879125784, 0, 0, 0, 0, 3, 3, 'Z8l1HMtt4faLBcsTG-oEtA', 0, '9aa1b879-2bae-4329-9bba-2d5e63f4f73c', 'G0mr0FFybmVN', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2129-701b-885a-8106064a7b86', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-2129-701b-885a-8106064a7b86', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798879125801, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'c7283848-3c03-4a85-996f-ee27e2891908', 'dfae07adb40e6603', '', '', '', '', '', '', '', 1798879125801, 0, 0, 0, 0, 0, 1, 1, '4pSultLS77BX-Sblh31CPA', 0, '9aa1b879-2bae-4329-9bba-2d5e63f4f73c', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2148-7d5e-8e16-3f780e5e3629', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2d58d-2148-7d5e-8e16-3f780e5e3629', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798879125832, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', '86d5fa31-b278-49c3-8598-f33ab901afbd', 'dfae07adb40e6603', 'ag::acme::lazy::1', 'eb8ba63b901ef8dbfaaa5f35f89d13222c39a9ae3e3c7e79064a47208e6ac5ee', 'process', '', '', '', '', 1798879125846, 0, 0, 0, 0, 1798882725837, 3, 3, '79oA3GnaCwcAmPFlBxsAKQ', 0, '', '3OEVhIuWDURn', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-20a3-704b-8e70-9e0681287b86', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-20a3-704b-8e70-9e0681287b86', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798879125667, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798879125679, 0, 1798879125679, 0, 0, 0, 2, 2, 'dKWlNFRRE39y9rT1oTuzzQ', 0, '', 'nWWfnBRXKnCf', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-40be-76ab-8f89-997867f97b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-40be-76ab-8f89-997867f97b86', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1798879133886, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'e054016c-e4a4-4b6d-9bf5-d4efae871801', 'dfae07adb40e6603', '', '', '', '', '', '', '', 1798879133922, 1798879133922, 0, 0, 0, 0, 3, 3, 'n2koFQIxs2qz7uqQRPTing', 0, 'c9acae77-f7f7-4480-8e29-2d0509831f12', 'YN4THqA3EPt3', 'us::erin::', 1, '01a2d58d-40be-76ab-8f89-997867f97b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-4122-759b-9124-c6c278bf7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-4122-759b-9124-c6c278bf7b86', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1798879133986, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2d58d-40e6-7667-a283-de5c02ba7b86"]}', 'queued', '', 1798879134018, 1798879134004, 0, 0, 0, 1798879194018, 4, 4, 'C-pROGRa6Oqk1kVwxQfzuA', 0, '', '_9we45idelvV', 'us::erin::', 1, '01a2d58d-4122-759b-9124-c6c278bf7b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-20d5-7d96-9458-093dbcc07b86', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-20d5-7d96-9458-093dbcc07b86', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798879125717, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'c7283848-3c03-4a85-996f-ee27e2891908', 'dfae07adb40e6603', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798879125738, 1798879125725, 0, 0, 0, 0, 3, 3, '1p3Ewf4P0RvBiwwqYC7i2A', 0, '9aa1b879-2bae-4329-9bba-2d5e63f4f73c', 'SYWPM6gAyYqn', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-205e-70aa-8fff-b51fccef7b86', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-205e-70aa-8fff-b51fccef7b86', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798879125598, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798879125611, 1798879125604, 1798879125611, 0, 0, 0, 3, 3, '4sUfUdo5q_Ar8Li8CSMLNQ', 0, '', 'RBsQozmHkcIH LXCU5bN7jDeJ', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2076-738d-b4cc-722d714c7b86', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-2076-738d-b4cc-722d714c7b86', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798879125622, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798879125632, 1798879125628, 1798879125632, 0, 0, 0, 3, 3, '-7OQzQZsxwTKQAfQ3hhGjw', 0, '', 'uDLQLAeH2ium 1hSBu2slaTUs', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-20b6-796a-a5a8-da7c9b0d7b86', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-20b6-796a-a5a8-da7c9b0d7b86', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798879125686, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'c7283848-3c03-4a85-996f-ee27e2891908', 'dfae07adb40e6603', '', '', '', 'needs approval', '', 'running', '', 1798879125699, 1798879125695, 0, 0, 1798879125699, 0, 3, 3, 'sV2jXms9Udy2VCNeRgMUiQ', 0, '9aa1b879-2bae-4329-9bba-2d5e63f4f73c', '0GCnpiRQMeF1 wqiHBxSGzi6I', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-20f5-7c83-8c18-2dd22aa07b86', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-20f5-7c83-8c18-2dd22aa07b86', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798879125749, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'c7283848-3c03-4a85-996f-ee27e2891908', 'dfae07adb40e6603', '', '', '', '', '{"reason":3,"depends_on":["01a2d58d-2040-752f-9a86-04fc728d7b86"]}', 'running', '', 1798879125771, 1798879125753, 0, 0, 0, 1798879185771, 3, 3, '_WkfwXykcqNxwbGjyx3y9A', 0, '9aa1b879-2bae-4329-9bba-2d5e63f4f73c', 'J3sATSH4H4T3', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2086-7528-b944-56f50dae7b86', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2d58d-2086-7528-b944-56f50dae7b86', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798879125638, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798879125659, 1798879125647, 1798879125659, 0, 0, 0, 3, 3, 'ij6IaYqmAVyfjuNQt4MeZw', 0, '', 'KjfiKgufXyCd e6hvGRo7oTpc', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2f1c-7e65-849d-782fd7c87b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-2f1c-7e65-849d-782fd7c87b86', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1798879129373, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798879129455, 1798879129396, 1798879129455, 0, 0, 0, 3, 3, 'Zhk12yEjtEqhGfDFseOl3Q', 0, '', 'C1bqo9m59fKy MpZHN2mqa60R', 'us::erin::', 1, '01a2d58d-2f1c-7e65-849d-782fd7c87b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-2f93-7e39-b155-5716329b7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-2f93-7e39-b155-5716329b7b86', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1798879129492, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798879129704, 1798879129506, 1798879129704, 0, 0, 0, 10, 10, 'i7QYqX8e_SAc8rSd-II9xg', 0, '', 'xrVK0gKRBluq wQYtTRql9eTr Gqpo8dNzgpHB j4QyiBJESgYF mF7fCnSmT0VX V9GF3iItnIML FKW6127FfEyb 4RTOCqzXO0UG', 'us::erin::', 3, '01a2d58d-2f93-7e39-b155-5716329b7b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-306c-79d0-aaba-4dd6572b7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-306c-79d0-aaba-4dd6572b7b86', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1798879129708, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798879131587, 1798879131575, 1798879131587, 0, 0, 0, 6, 6, '6n3D7UsnkegyM8greYLzIw', 0, '', '9IBxXa1ktmXD 7yg7ahFh7qow e-t_Bwe5GPnY 0Vn6VvG8w0Sl', 'us::erin::', 2, '01a2d58d-306c-79d0-aaba-4dd6572b7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-37d7-70c1-887b-5b4e69647b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-37d7-70c1-887b-5b4e69647b86', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1798879131609, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798879133610, 1798879133598, 1798879133610, 0, 0, 0, 10, 10, '-ZjKyeUWuxQSCIB9qYo2cw', 0, '', 'FoxeosBccY2g WCaK6H6AVJC6 bVd4YoMfsoFd GtVCJvJ4ct2H S7U9xLWeeqRU yi0fZ_qhgYNi pRmQarrQ9RBh', 'us::erin::', 3, '01a2d58d-37d7-70c1-887b-5b4e69647b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1798879133635, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798879133664, 1798879133649, 1798879133664, 0, 0, 0, 2, 2, 'CsHogec0LsH2bZe8Kv9KTg', 0, '', 'O5vZPmdwKHrM zHATAOR9eDIh', 'us::erin::', 1, '01a2d58d-3fb9-7186-89e3-7c1d63fe7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-400e-7b63-a66d-15cefcd97b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-400e-7b63-a66d-15cefcd97b86', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1798879133710, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798879133729, 1798879133713, 1798879133729, 0, 0, 0, 2, 2, 'mAT3xNbNvq22QIAfhlA7rA', 0, '', 'BjBtG48os9tE ioEnAeHulzas', 'us::erin::', 1, '01a2d58d-400e-7b63-a66d-15cefcd97b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-402b-79ba-aa49-fe6c749c7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-402b-79ba-aa49-fe6c749c7b86', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1798879133748, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"CUCZQ2JNWIR5JBCF"}', 'queued', '', 1798879133774, 1798879133758, 0, 0, 0, 0, 2, 2, 'SeKOVW_qbhxf8SNlqn6M3g', 0, '', 'GX48cQ_iEQce JekXu1Sc2Urx', 'us::erin::', 1, '01a2d58d-402b-79ba-aa49-fe6c749c7b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-4054-7822-ae72-f0a5aacd7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-4054-7822-ae72-f0a5aacd7b86', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1798879133780, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"5UCN5XWSCRF6EO4L"}', 'queued', '', 1798879133823, 1798879133781, 0, 0, 0, 0, 6, 6, 'U5CPL_OJ9uR6YOYN_OfJ8Q', 0, '', 'TMzXX9pi772R gtRn89XppVIM _iPdJSLiL2WK SzlRRjB11H9u 2DLglhyJcw8O', 'us::erin::', 2, '01a2d58d-4054-7822-ae72-f0a5aacd7b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-4145-74b7-ac39-a897c9747b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-4145-74b7-ac39-a897c9747b86', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1798879134021, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798879134064, 1798879134043, 0, 0, 0, 0, 4, 4, 'JC7OB3_1zTuClCIqf1EfWQ', 0, '', 'mUQqgioMqpzK', 'us::erin::', 1, '01a2d58d-4145-74b7-ac39-a897c9747b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-4082-769a-9f2c-a9cdf9807b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-4082-769a-9f2c-a9cdf9807b86', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1798879133826, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798879133870, 1798879133826, 1798879133870, 0, 0, 0, 7, 7, 'rixC2L_rZAnzHbRLz4ZClw', 0, '', 'x3ritKT0au8V ArW-PBavRNWG BtkSyFQ2AUnf 6jA_dTzdKjPg 3GFKZTjZ1bnj WQC0tgAfRT-Q', 'us::erin::', 2, '01a2d58d-4082-769a-9f2c-a9cdf9807b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-40b2-7cf2-93a1-20ebef2e7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-40b2-7cf2-93a1-20ebef2e7b86', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1798879133874, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798879133882, 1798879133877, 1798879133882, 0, 0, 0, 2, 2, 'CgneegM1qGgdGCg0ghKKxg', 0, '', 'U2JNzZueNXJ1 BHLfhCGz_-SW', 'us::erin::', 1, '01a2d58d-40b2-7cf2-93a1-20ebef2e7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-40e6-7667-a283-de5c02ba7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-40e6-7667-a283-de5c02ba7b86', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798879133926, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'e054016c-e4a4-4b6d-9bf5-d4efae871801', 'dfae07adb40e6603', '', '', '', '', '', '', '', 1798879133927, 1798879133927, 0, 0, 0, 0, 1, 1, '1m9njHx31NiSXOJvAv0kVQ', 0, 'c9acae77-f7f7-4480-8e29-2d0509831f12', 'Aq13DaF1ih1I', 'us::erin::', 1, '01a2d58d-40e6-7667-a283-de5c02ba7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1798879133934, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"YRZEUQLC2KIHQHTJ"}', 'queued', '', 1798879133956, 1798879133941, 0, 0, 0, 0, 2, 2, 'b0lm0zslIy_bEyhMOVgH_g', 0, '', 'kAK1F6dTBr73', 'us::erin::', 1, '01a2d58d-40ee-7ca6-86d5-06db9f1d7b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-422e-7f0e-8e0e-d1cf04817b86', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2d58d-422e-7f0e-8e0e-d1cf04817b86', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1798879134255, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798879134255, 0, 0, 0, 0, 0, 1, 1, 'jtb4ncwKp-8osFXdFCXYVA', 0, '', '', 'us::erin::', 0, '01a2d58d-422e-7f0e-8e0e-d1cf04817b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-4248-709b-b9ce-78d92823add2', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2d58d-4248-709b-b9ce-78d92823add2', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2d58d-422e-7f0e-8e0e-d1cf04817b86/1"}', '\x', 1798879134280, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', '2ef1b4bd-b2d8-46dc-8c0c-ac63e254ae3a', 'dfae07adb40e6603', 'ag::acme::dormant::1', '41a44ff2ee32a77962670bb07ef8d6b8b9ced664af76f8de4f16469286388935', 'vm', '', '', '', '', 1798879134292, 0, 0, 0, 0, 1798882734282, 3, 3, 'lH0FETdXzHW1dQph8LAjRQ', 0, '', 'GGtXxI8TmOvg', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1798879134142, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798879134179, 1798879134152, 0, 0, 0, 0, 5, 5, '1UHDk8JktbPxRT9IWRzX4g', 0, '', 'M4w9PylAPpHy IVtrMX6VVh9J 35F1WQlldjHD', 'us::erin::', 1, '01a2d58d-41be-7bf0-bcbb-6ffe9b777b86', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-41f8-7417-8c59-9af2ee2d7b86', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2d58d-41f8-7417-8c59-9af2ee2d7b86', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1798879134200, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798879134200, 0, 0, 0, 0, 0, 1, 1, 'g5BBGQB_CeSIYqJyV1PdWg', 0, '', '', 'us::erin::', 0, '01a2d58d-41f8-7417-8c59-9af2ee2d7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-4205-7c94-be15-c05089ed7b86', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2d58d-4205-7c94-be15-c05089ed7b86', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1798879134213, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798879134222, 0, 0, 0, 1798879134222, 0, 2, 2, 'UB8KVvXLYIdMxDC8zrFNsA', 0, '', 'gdW63n9UvHxV', 'us::erin::', 0, '01a2d58d-4205-7c94-be15-c05089ed7b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.tasks VALUES ('01a2d58d-421a-78a1-9424-6b5ad2347b86', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2d58d-421a-78a1-9424-6b5ad2347b86', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1798879134234, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798879134234, 0, 0, 0, 0, 0, 1, 1, 'iesM48bWjXaHmmPlRxaqLw', 0, '', '', 'us::erin::', 0, '01a2d58d-421a-78a1-9424-6b5ad2347b86', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798879125349155 5293 28', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1798879125415322 5293 28', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798879129247505 5295 30', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798879133680981 5296 32', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798879116055, 'compat', NULL, 0, 1);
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
