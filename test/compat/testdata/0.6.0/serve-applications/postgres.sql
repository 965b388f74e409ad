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
    turn bigint DEFAULT 0 NOT NULL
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
    due_at bigint NOT NULL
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
    terms_length bigint DEFAULT '-1'::integer NOT NULL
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
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 1, 1798752938143, 'vm-30265', 'connect', 'ag::acme::go::1', 'connect', '7ada960f-6de9-439e-8eb7-53c19d62eb01', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 2, 1798752944644, 'vm-30265', 'connect', 'ag::acme::python::1', 'connect', '7c720f6c-3bb4-44ef-9c77-c63c21660909', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 3, 1798752950306, 'vm-30265', 'connect', 'ag::acme::typescript::1', 'connect', '771e58d7-12aa-4dd4-b407-d31b57a405cf', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 4, 1798753129990, 'vm-30265', 'connect', 'ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', 'connect', 'ffe39eb2-d45b-4229-94b6-7c25a3c023cf', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 5, 1798753130213, 'vm-30265', 'connect', 'ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', 'connect', '86cc19b6-6282-49bc-9561-a272061b6ad3', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 6, 1798753140591, 'vm-30265', 'connect', 'us::erin::main', 'connect', '8c5b605c-be19-4ac2-b2b5-b45d409ccac9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 7, 1798753140727, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 8, 1798753141220, 'vm-30265', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2ce0a-c162-7772-9e51-e7df801bc8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 9, 1798753142259, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 10, 1798753142455, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2ce0a-c659-7852-a666-30974e98c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 11, 1798753142698, 'vm-30265', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 12, 1798753143521, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 13, 1798753143715, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 14, 1798753145624, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 2);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 15, 1798753146259, 'vm-30265', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2ce0a-d564-7a7c-bead-564bf417c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 16, 1798753147651, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 17, 1798753147797, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 18, 1798753148521, 'vm-30265', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 19, 1798753150650, 'vm-30265', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 20, 1798753154340, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2ce0a-f500-73a3-8286-29a51764c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 21, 1798753154437, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 22, 1798753156126, 'vm-30265', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 23, 1798753157333, 'vm-30265', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2ce0b-00d0-7291-b37e-afc69334c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 24, 1798753157458, 'vm-30265', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2ce0b-00fb-768b-848a-40724329c8e7', 2);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 25, 1798753159041, 'vm-30265', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 26, 1798753160210, 'vm-30265', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 1);
INSERT INTO public.audit VALUES ('cdb6391ebaf26728', 27, 1798753165511, 'vm-30265', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2ce0b-20be-794c-bb48-46d5809ac8e7', 2);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798752938182, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798752938182, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798752945214, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798752945214, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798752951178, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798752951178, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'pydantic', '', 'queue', 1798753140366, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'langgraph', '', 'queue', 1798753140366, 0);
INSERT INTO public.call_journal VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 1, 'acme', '\xaeef58b0c7967d9f10d4c25d57057973', '', '-CsW7yFmNIkQd2Jzn7GT0A', 1, 251, 251, 0, '\x0a1c0801120a737465703a7061792330181235010000006d6c33060170010a1b0806120a737465703a7061792330520b208581abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 1, 'acme', '\x0df464dacf498e44951652e33415d991', '', '97gFdSIU1KBmlt1jv9ZeoQ', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d6c33060170010a1b0806120a737465703a7061792330520b20a984abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 2, 'acme', '\xa75a9b9050701ed03e86b4dede84a5ee', '', '_nqTgtVhdo6vjmLJo31jkQ', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e23301848350100000038036d6c33060170010a180806120b737465703a7363616e23305207209787abf0ac34');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 3, 'acme', '\xd55369020480a2d623e2a8b8db893c25', '1.6.1798753141740', 'kc3o64_E0wU3ebbaG84yZg', 2, 978, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616d6c33060170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020ec87abf0ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938373533313431373430');
INSERT INTO public.call_journal VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 2, 'acme', '\xa7f212bc0581e1671a95836024ce4850', '', 'eTLXYkoKu3iZaKsBWYLZgg', 1, 1932, 1681, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a3d080112286368696c643a66643838643365663762656635376462313738316630313533303666376265392330188301350100000038036d6c33060170010a5b080212286368696c643a66643838643365663762656635376462313738316630313533303666376265392330522d0a2430316132636530612d633136322d373737322d396535312d65376466383031626338653720c583abf0ac340a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233035010000006d6c33060170010a88010802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233052530a48122430316132636530612d633136322d373737322d396535312d6537646638303162633865371a0f08011001180138b683abf0ac3440011a0f08021001180138f883abf0ac34400220f883abf0ac3440020a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233135010000006d6c33060170010a80010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302331524b0a3e122430316132636530612d633136322d373737322d396535312d6537646638303162633865371a160803100118023207706179696e673b388d84abf0ac34208d84abf0ac34380240030a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233235010000006d6c33060170010a85010802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233252500a43122430316132636530612d633136322d373737322d396535312d6537646638303162633865371a1b080410011802320c7061696420313020e282ac3b38b984abf0ac3420b984abf0ac34380340040a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233335010000006d6c33060170010aba020802122f726561643a6368696c643a6664383864336566376265663537646231373831663031353330366637626539233023335284020af601122430316132636530612d633136322d373737322d396535312d6537646638303162633865371acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d38a485abf0ac348a0a85010a203030636238623539333338663630653432323237343834353332316131346637122430316132636530612d633136322d373737322d396535312d6537646638303162633865371a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420a485abf0ac34380440050a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233435010000006d6c33060170010ac1010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302334528b010a7e122430316132636530612d633136322d373737322d396535312d6537646638303162633865371a560806100118013205536869703f38d188abf0ac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c104d4b494a4d504a34353758553559544f20d188abf0ac34380540060a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233535010000006d6c3306017001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 1, 'acme', '\x0cf0a910ada989eba535aee9ec7e2daf', '', '8cLpc-_VWZZidtiZr6dlsw', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d6c33060170010a1b0806120a737465703a7061792330520b20c98cabf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 1, 'acme', '\x50d1357e7ac89ac09c019d7cb887b42e', '', '4Wz3UFxCNs7tloIIzv4YrA', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d6c33060170010a1b0806120a737465703a7061792330520b20938eabf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 1, 'acme', '\x0965fa6ff02298a21ade34a70921a095', '', '4pvybdGLn50z2OMUE4VLNg', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d6c33060170010a1b0806120a737465703a7061792330520b209c90abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 2, 'acme', '\xe60e4c81357d62a26598361011944cbb', '', 'P0QCGcduU_3102nTnDMMbQ', 1, 506, 257, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2708011208736c6565703a2330189a01209f92abf0ac342880dddb0135010000006d6c3306017001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 2, 'acme', '\xe85abac9aa443166b52df310e5ac9d87', '', 'Ol8eVfhahCNPOHt3oOa3-g', 2, 525, 276, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a200801120b737465703a7363616e233018bf01350100000038036d6c33060170010a180806120b737465703a7363616e2330520720cf93abf0ac34');
INSERT INTO public.call_journal VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 3, 'acme', '\x794309803b4347fa4f12a105219ffb1f', '1.6.1798753143282', 'XDDg2XkJaMOdN6xiDfu9SQ', 2, 979, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616d6c33060170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020f293abf0ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938373533313433323832');
INSERT INTO public.call_journal VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 1, 'acme', '\x10bd0a527390b2ba5f4f4c96c1fdbcf8', '', 'JELSJEXw-wep-UbG0JfNyw', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006d6c33060170010a1b0806120a737465703a7061792330520b20ad96abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 1, 'acme', '\x030f80d3e6a0d52d247dae4489443775', '', '7x2ga012mNRg-373qjFl2g', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120eb97abf0ac34600170010a1b0806120a737465703a7061792330520b208d98abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 2, 'acme', '\xb2e9c47e18d720f204a11c65f00f00b8', '', '_e4m9JXr1LEz_Gp12sfqWw', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a2330186f20c297abf0ac342880dddb0135010000006d6c3306017001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 2, 'acme', '\x7a53a6eca2cbbe5677e67ddf8395bd74', '', 'ErWvA1fVz7CHFHKyKY2Lzw', 2, 538, 288, 0, '\x0a150802120a737465703a706179233020df98abf0ac340a09080418fe054202080d0a220801120b737465703a7363616e233018fb0420e99dabf0ac343501c41138380370010a180806120b737465703a7363616e23305207209ba4abf0ac34');
INSERT INTO public.call_journal VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 3, 'acme', '\x7285dcabcd48f31393ab6f6e3b3c5377', '1.6.1798753145452', 'oueiIBoLmulyEqWaMfoZYA', 2, 1006, 468, 0, '\x0a160802120b737465703a7363616e233020eba4abf0ac340a81010801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180120eca4abf0ac3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020eca4abf0ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938373533313435343532');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 1, 'acme', '\x11a1fe3bc6dde683ba811f6f2b9ac917', '', 'j7LmPs92dCG804_ZXVxU_g', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120dba6abf0ac34600170010a1b0806120a737465703a7061792330520b20fca6abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 1, 'acme', '\xb1c2dc88cf515f565a2f91d063b92711', '', 'd43oZ8Xi8xjfoW9HjG7VzQ', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120d8a7abf0ac34600170010a1b0806120a737465703a7061792330520b20f4a7abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 2, 'acme', '\x0140e58b1ebeeeb2258ef5aa799f0be3', '', 'tUnJ_VEPkvcftrhAODTDqA', 1, 512, 262, 0, '\x0a150802120a737465703a706179233020c5a7abf0ac340a09080418cf024202080d0a2208011208736c6565703a233018ee0120b2a9abf0ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 1, 'acme', '\xeec5ae44086971dad44311d0c6c35aad', '', '4eC5jGZBqGBFlISCFJ7BRw', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120c5ababf0ac34600170010a1b0806120a737465703a7061792330520b20daababf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 2, 'acme', '\x0856211216e24247d7be5324837c0c4a', '', 'lXa7XZf6_fWq_xkO5Dv4Fg', 2, 538, 288, 0, '\x0a150802120a737465703a70617923302096acabf0ac340a09080418f5014202080d0a220801120b737465703a7363616e233018af0120c4adabf0ac343501c41138380370010a180806120b737465703a7363616e2330520720a8b2abf0ac34');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 3, 'acme', '\x78f722bce8bb8c62f9e7047edc8726b9', '1.6.1798753147225', 'UJoG7h-2TfILKrzyS3u1Tw', 2, 1006, 468, 0, '\x0a160802120b737465703a7363616e233020c4b2abf0ac340a81010801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180720ccb2abf0ac3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020d9b2abf0ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938373533313437323235');
INSERT INTO public.call_journal VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 1, 'acme', '\x1b291f135722b3eb58cba1b2c0cd8908', '', 'kNe-jmraIf3_AgJ0W7nz9w', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330182020efbdabf0ac34600170010a1b0806120a737465703a7061792330520b2087beabf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 2, 'acme', '\x05cf2e1085f409ce30ba04e642c6eb13', '', 'BmhoGlOH6IlwJ6t38HooAA', 1, 512, 262, 0, '\x0a150802120a737465703a70617923302080bfabf0ac340a09080418e7034202080d0a2208011208736c6565703a233018b60220b6c1abf0ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 1, 'acme', '\x3dede8de4b49270d04aaddad1f2b3873', '', 'P1CUlV57-rbE4znqzPwjjQ', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20fed2abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 2, 'acme', '\xe3adc934313dfd8951c622fce1b6971a', '', 'WjO2JBVHb0Tmjz1iWRXw2w', 2, 512, 271, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1b0801120b737465703a7363616e233018eb063501c41138380370010a180806120b737465703a7363616e2330520720e8deabf0ac34');
INSERT INTO public.call_journal VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 2, 'acme', '\x1ac042a5368dff6a49fa17a2857428fb', '', 'X3c0YOWYWrFJQHbjkw9IXw', 1, 2014, 1764, 0, '\x0a150802120a737465703a706179233020faa8abf0ac340a09080418f5024202080d0a3f080112286368696c643a3065636136626436346438383338613962303136336464636137386335383837233018ca0120ccaaabf0ac343501c41138380370010a5b080212286368696c643a3065636136626436346438383338613962303136336464636137386335383837233020acababf0ac3452260a2430316132636530612d643536342d376137632d626561642d3536346266343137633865370a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302330180120acababf0ac34355ec5f614600170010a8f010802122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302330209facabf0ac3452530a48122430316132636530612d643536342d376137632d626561642d3536346266343137633865371a0f08011001180138feaaabf0ac3440011a0f08021001180138caababf0ac34400220caababf0ac3440020a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302331180120a0acabf0ac3435b5088e06600170010a87010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233120c4acabf0ac34524b0a3e122430316132636530612d643536342d376137632d626561642d3536346266343137633865371a160803100118023207706179696e673b3892acabf0ac342092acabf0ac34380240030a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302332180f20d3acabf0ac343523388971600170010a8c010802122f726561643a6368696c643a3065636136626436346438383338613962303136336464636137386335383837233023322084adabf0ac3452500a43122430316132636530612d643536342d376137632d626561642d3536346266343137633865371a1b080410011802320c7061696420313020e282ac3b38e3acabf0ac3420e3acabf0ac34380340040a450801122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233318012084adabf0ac3435996980e8600170010ac1020802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233320b7aeabf0ac345284020af601122430316132636530612d643536342d376137632d626561642d3536346266343137633865371acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d38b3aeabf0ac348a0a85010a206662386535346566346163396430343064303366393663646538376334383466122430316132636530612d643536342d376137632d626561642d3536346266343137633865371a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420b3aeabf0ac34380440050a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302334180220cfaeabf0ac34350f59879f600170010ac8010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233420b1b3abf0ac34528b010a7e122430316132636530612d643536342d376137632d626561642d3536346266343137633865371a560806100118013205536869703f38a9b3abf0ac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c103458545549545832464b524d4436435920a9b3abf0ac34380540060a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302335180320bab3abf0ac3435accce30160017001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 1, 'acme', '\x64a25ec957633018e0886e1fd04872b4', '', '3UN2UX2TDxrdu0AEYaru5Q', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180820fdb6abf0ac34600170010a1b0806120a737465703a7061792330520b209fb7abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 1, 'acme', '\xf92e4c724efdf5f12c53949277079057', '', 'sUfV_XcJYIi7JtPQeXSR0A', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20b2c2abf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 2, 'acme', '\xe3a383a0a6242187e1d56c6e39b7384c', '', 'zZXZ3GzPMxMJMElN92k0rA', 1, 1920, 1679, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a38080112286368696c643a3934356266653965326466323039396661643239613035363837303332663134233018cc0f3501c41138380370010a54080212286368696c643a3934356266653965326466323039396661643239613035363837303332663134233052260a2430316132636530612d653638332d376364322d613230342d6536616337383066633865370a3c0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023303584575b2f600170010a88010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233052530a48122430316132636530612d653638332d376364322d613230342d6536616337383066633865371a0f08011001180138a9cdabf0ac3440011a0f08021001180138e9ceabf0ac34400220e9ceabf0ac3440020a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233135e5ec5863600170010a80010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302331524b0a3e122430316132636530612d653638332d376364322d613230342d6536616337383066633865371a160803100118023207706179696e673b38c0d4abf0ac3420c0d4abf0ac34380240030a3c0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023323573dc5f14600170010a85010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233252500a43122430316132636530612d653638332d376364322d613230342d6536616337383066633865371a1b080410011802320c7061696420313020e282ac3b38c4d5abf0ac3420c4d5abf0ac34380340040a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233335c98d568d600170010ad6020802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233352a0020a9202122430316132636530612d653638332d376364322d613230342d6536616337383066633865371ae9010805100118032a0a746578742f706c61696e32375b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d388dd9abf0ac348a0a93010a206364353239623939643365373735643565623064376162666538353038666463122430316132636530612d653638332d376364322d613230342d6536616337383066633865371a0b726563656970742e74787422186170706c69636174696f6e2f6f637465742d73747265616d2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244208dd9abf0ac34380440050a3c0801122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334355fbd51fa600170010ac1010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334528b010a7e122430316132636530612d653638332d376364322d613230342d6536616337383066633865371a560806100118013205536869703f38d0e3abf0ac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c1053574a51344732344b58514a36525a4320d0e3abf0ac34380540060a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233535fc28356460017001');
INSERT INTO public.call_journal VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 3, 'acme', '\x9533b9d9eaea76aabddedb74b3af091c', '1.6.1798753153231', 'IdWxuxHQtjsYh-CL9pK5Tg', 2, 963, 451, 0, '\x0a0f0802120b737465703a7363616e23300a780801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020cfe1abf0ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938373533313533323331');
INSERT INTO public.call_journal VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 1, 'acme', '\x232a6ddd7d93f0dd5afaf24356a44819', '', 'ArFRmzcosqsRKTiSjTVaRQ', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20d3ecabf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 1, 'acme', '\xa15316d783f9b3e36f63559271417cb1', '', 'pVlYt3aeU1bl2cj8bmTZaQ', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b2098eeabf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 1, 'acme', '\xb44ac34d53204330b878628c189b4d23', '', 'mBYcxfXxXAPxTfjz8ZsOVg', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b209cfcabf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 2, 'acme', '\x2e0abd858c86d2ff1caf2880137e8366', '', '59Bxy21-YBl82WB1vUJLnw', 2, 512, 271, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1b0801120b737465703a7363616e233018e4093501c41138380370010a180806120b737465703a7363616e233052072084fcabf0ac34');
INSERT INTO public.call_journal VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 3, 'acme', '\xbee9c688c7b51a4db13263d14257d360', '1.6.1798753156908', 'jnNKapzZervdVvRTC6I-fA', 2, 963, 451, 0, '\x0a0f0802120b737465703a7363616e23300a780801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020acfeabf0ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938373533313536393038');
INSERT INTO public.call_journal VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'U8BGPw6nz10WDJhTSHuJ9A', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 2, 'acme', '\xabe56b964b964987cef50985d6e5bae7', '', '0Bd4_Jvp7DGewNodoyNSzg', 1, 493, 252, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2208011208736c6565703a233018f906208e8bacf0ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 2, 'acme', '\xd8ef1b12041aae3a1f1feff554927cc7', '', 'QB88F5szlcsjmH_iSFZ0Iw', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2034373739636636302d343665322d303464302d616531302d626662323064626631373663233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 4, 'acme', '\xffd236c827afe691b3262cd02ff1aae8', '', 'eLWVBBM8guPoR9nF6BA_lw', 3, 976, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2035626264616362392d616135312d333833342d336639312d653963333637633831663739233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 5, 'acme', '\xdcf181024f861bb964d93affb243a1b9', '', '4J_Qg2f_zBE-tSBAco4Uhw', 3, 1184, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 6, 'acme', '\xbc9cdde8f3e136187500b500cad62251', '', '0iPohvLDnRfuAIbq4lD6DQ', 3, 1392, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 2, 'acme', '\xb07992ca7ba69a25b87ef36a6de59de0', '', 'h5VNqg7Vlu8NSKLdgcrWBQ', 1, 493, 252, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2208011208736c6565703a233018bb0820ad83acf0ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 1, 'acme', '\x0d3cecfc239e042244c3f0d958b19b2f', '', 'ke5BnOcjuih-jAUCtfXleg', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b208f85acf0ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'OnjyAZvM-SU7g-grf2b81Q', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', 2, 'acme', '\x12cd912269dfd141fb01f6d6bc2c2e24', '', '9qp95l7Oa22L5KpjT5hv3A', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2030346434393262302d306238632d376134322d346363622d616538346632626163656636233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'NwF7vVJ-a89pkRbXMp5pzg', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 2, 'acme', '\x4c16b80c2a0ebd08153751420af721ef', '', 'rc04lL8VANvZxgw4rYqOpg', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2066333663386466302d343663382d326332652d363835382d663765616265386461386338233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 3, 'acme', '\x5c21bb035c10e4a7cedcdda7c237104d', '', 'uT5QYis3ZQisFFhEIG5yAQ', 2, 720, 256, 0, '\x0a3e08061236737465703a6e6f646520746f6f6c732064306166333235642d613062392d643039622d386365332d383033663832363932383032233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'uVnKJtyKq38Wf3BdzPmeXA', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'LEwyWAGSmuqi07-_8UJMtA', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', '3LZbX_cMjUDmCT5sh9CwGQ', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'I6fGbNIl3uioy56aG0-3NQ', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'SY5zuZF-OUYVBW0KWO4wMQ', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', 'snEV7UkQIJVkO6R6NQbXLQ', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'oDepCOrUEjEFhooTI3SjkA', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 2, 'acme', '\x7b622f97dfb265362a866fbf8299843e', '', 'PvcdJTMXqa1yp4Z-PvdVQQ', 1, 469, 261, 0, '\x0a430806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 3, 'acme', '\x68baa27d1cbb449f03e550ad3383faef', '', 'tjAGylooaijzkQ84KsUSFg', 1, 677, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 4, 'acme', '\x213275619791c8968d74a29bf9903662', '', 'AHPIlfjSQuhj4q_9NLoYMA', 2, 919, 242, 0, '\x0a300806122a737465703a726f756e64203120746f6f6c207061792038323766386337396463313562323038203123305200');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 5, 'acme', '\xf56dd265a2dc417dbc93eba3359788ff', '', 'feiZtelR3k_Iey3xWYh3yA', 3, 1168, 249, 0, '\x0a370806122f737465703a726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 6, 'acme', '\x72c329e496e04956170388fd2c468e39', '', '8SRX_tsJ19Kp7qpshD_lAw', 4, 1429, 261, 0, '\x0a430806123d737465703a726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 7, 'acme', '\x939676cf4bf33bf8c9627439f720bf70', '', 'LGYs-nkmym3E84VCJVxw1g', 4, 1637, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 8, 'acme', '\x8949fc0ff4bb28691ddae07a5ac857e9', '', 'iIWhudkYUjZJJhNJGzDZTQ', 4, 1845, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2ce0b-00fb-768b-848a-40724329c8e7', 'langgraph/#01798753158271/01a2ce0b-00fb-768b-848a-40724329c8e7/dff932911bb5102f/1/00000', 9223372036854775807, 0, 2701, '\x9596c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f23cbdc1591ed8a9c88dca91a773b45c41a3d92a6707265666978b065336230633434323938666331633134c501f53d92a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303066622d373638622d383438612d343037323433323963386537b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f62356330373639302d616363382d343361372d386134332d396338663739303964353635aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132636530622d303066622d373638622d383438612d343037323433323963386537c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230353632612d316239392d366465652d383030302d663830636531623366633564c40f23cd6b39638d0824c0fe6918d3fd31c40f23823f5f0221becd47615a2e270350c41d6c92c4083da676616c756573c40f23d0139a80d6f15abec6fd9c243279c40a3d92a664656c74617390c501ff3d81a86d6573736167657381a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303066622d373638622d383438612d343037323433323963386537b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f62356330373639302d616363382d343361372d386134332d396338663739303964353635aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132636530622d303066622d373638622d383438612d343037323433323963386537c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032362d31322d33315432313a33393a31382e3232373734372b30303a3030a26964d92431663230353632612d316461342d363862302d383030312d633366636130383939626234ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132636530622d303066622d373638622d383438612d343037323433323963386537d9287368617265642f76616c75652f30313739383735333135373637383636326137622f746872656164c4283d91d92430316132636530622d303066622d373638622d383438612d343037323433323963386537a76561726c696572c40f3d91ac363632613762616165666331d9267368617265642f76616c75652f30313739383735333135373637383636326137622f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135373637383636326137622f6d65737361676573c40f238aab05dd97c2b4b9820984b27bd6d971636865636b706f696e742f36363261376261616566633134313762366639306231666262623562303362382f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d316461342d363862302d383030312d633366636130383939626234c40f232abd068c636b3874ff793534a406c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 'langgraph/#01798753158842/01a2ce0b-04e0-775b-ab63-0b72c776c8e7/8eefed00133bfa33/1/00000', 1, 0, 2504, '\x9595c501e13d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303465302d373735622d616236332d306237326337373663386537b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f38396134356662312d306234382d346565332d616438622d373030326364316136646137aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ea6707265666978b065336230633434323938666331633134c4b26497c42f3d92a6746872656164d92430316132636530622d303465302d373735622d616236332d306237326337373663386537c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230353632612d323066382d366165352d383030302d336134316165323934383734c40f2308a89e77d726eb4777f02f2cca27c40f23b45343cdc980058b8d48de0ca0abc40f23513e6ba956c4cee93e8fbb9e9696c40a3d92a664656c74617390c501bc3d92a676616c75657381a86d6573736167657381a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303465302d373735622d616236332d306237326337373663386537b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f38396134356662312d306234382d346565332d616438622d373030326364316136646137aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132636530622d303465302d373735622d616236332d306237326337373663386537c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032362d31322d33315432313a33393a31382e3831313435312b30303a3030a26964d92431663230353632612d323333352d363939622d383030312d313230366339653238393761ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132636530622d303465302d373735622d616236332d306237326337373663386537d9287368617265642f76616c75652f30313739383735333135383437333935393932362f746872656164c4283d91d92430316132636530622d303465302d373735622d616236332d306237326337373663386537a76561726c696572c40f3d91ac393539393236343831666536d9267368617265642f76616c75652f30313739383735333135383437333935393932362f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135383437333935393932362f6d65737361676573c40f23d644f5353b53b528dd6a73abc8ebd971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323333352d363939622d383030312d313230366339653238393761c40f2380731a71af30f482c2a80303fe64c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph/#01798753159228/01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7/d55ea19e59d33e8a/1/00000', 9223372036854775807, 0, 1968, '\x9595c4b26497c42f3d92a6746872656164d92430316132636530622d303465302d373735622d616236332d306237326337373663386537c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230353632612d323564322d363362302d383030322d373665383864616534643861c40f23abced2c3907b4a21aff8228f9bf1c40f233c95892d192e986f36efa7c07cb3c40f23a7eeb44e7468273161582c5e6a72c40a3d92a664656c74617390c4eb3d92a676616c75657382a86d6573736167657381a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303734362d376135312d616262622d353766633961613563386537b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657003a7706172656e747380ab6165746865725f63616c6cd92430316132636530622d303734362d376135312d616262622d353766633961613563386537c5010c3d92aa636865636b706f696e74c4fd6d73677061636b0087a17604a27473d920323032362d31322d33315432313a33393a31392e3139353331302b30303a3030a26964d92431663230353632612d323664652d366338342d383030332d666665636238613433323932ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a86d6573736167657303a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e82a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d65737361676573c4f93d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303734362d376135312d616262622d353766633961613563386537b36d6f64656c5f76616c69646174655f6a736f6ea6707265666978b03337623835643038303764353334343985d9267368617265642f76616c75652f30313739383735333135393038326631666239642f73746570c4033d9103d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323664652d366338342d383030332d666665636238613433323932c40f2350f1b7711468f854349dc2717b3ad9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135393038326631666239642f6d65737361676573c40f23279c0189f122e94504270dbc8aeba6746872656164c4273dd92430316132636530622d303465302d373735622d616236332d306237326337373663386537a76561726c696572c40f3d91ac663166623964336431343766c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph/#01798753159358/01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7/c0f240b83da3dbf6/1/00000', 9223372036854775807, 0, 3038, '\x9599c4b26497c42f3d92a6746872656164d92430316132636530622d303465302d373735622d616236332d306237326337373663386537c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230353632612d323664652d366338342d383030332d666665636238613433323932c40f23d9cffb1040a15d35f6e561795652c40f23f7af44a02ba829e6042913487ef9c40f23a16588ba2b270243c1968ef8a0f7c40a3d92a664656c74617390c501f33d92a676616c75657382a86d6573736167657381a47475726e92c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303734362d376135312d616262622d353766633961613563386537b36d6f64656c5f76616c69646174655f6a736f6ec501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f39336538663530662d613864382d346130322d393034632d373865323632383665616333aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a746f6f6c73c4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657004a7706172656e747380ab6165746865725f63616c6cd92430316132636530622d303734362d376135312d616262622d353766633961613563386537c501363d92aa636865636b706f696e74c501266d73677061636b0087a17604a27473d920323032362d31322d33315432313a33393a31392e3332373934322b30303a3030a26964d92431663230353632612d323832322d363866352d383030342d383332373061376666643738ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657304a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c04af6272616e63683a746f3a746f6f6c7304ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f234abd3774c2dc9b20b4ffc2e85122c41a3d92a6707265666978b033376238356430383037643533343439c4356c93c40f23d7fd3a4e7be208f22191f05aaaf6c40f23945dbe39a689df39a6b0f3854f93c40f233453b04fb7b50a77f762e4192a0ec5012c3dc501286d73677061636b00c8011c0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9206663666361646265353135363462666432303864396265333065653761303439ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec501093dc501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f39336538663530662d613864382d346130322d393034632d373865323632383665616333aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4bb3dc4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132636530622d303734362d376135312d616262622d353766633961613563386537b36d6f64656c5f76616c69646174655f6a736f6e84d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323832322d363866352d383030342d383332373061376666643738c40f23427e206752b00380812fd22aec03d9267368617265642f76616c75652f30313739383735333135393038326631666239642f73746570c4033d9104d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323664652d366338342d383030332d666665636238613433323932c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135393038326631666239642f6d65737361676573c40f23b8969f81920abb3f2287ac3e470dc2c2d92f6e6f6465206d6f64656c2066333663386466302d343663382d326332652d363835382d663765616265386461386338');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph/#01798753159502/01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7/af9432cf1d363aad/1/00000', 9223372036854775807, 0, 2129, '\x9597c4c06497c42f3d92a6746872656164d92430316132636530622d303465302d373735622d616236332d306237326337373663386537c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230353632612d323832322d363866352d383030342d383332373061376666643738c40f23f691ac6895a2d205b704129784e1c40f23d4e454e59ad9830f8083a12c7439c41d6c92c4083da676616c756573c40f2328c346320ce55f7187b7febb508fc40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f233a0b00cc255905be59787b1fadc4c4193d92af6272616e63683a746f3a6d6f64656cc4056e756c6c00c4356c93c40f23d7fd3a4e7be208f22191f05aaaf6c40f23945dbe39a689df39a6b0f3854f93c40f2317f2ad6aaceb19476a773d5edea6c4e93dc4e66d73677061636b00c7db0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74a470616964b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9276c635f65626331663331332d346438642d346263372d623665642d393335653264633736376537ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a773756363657373b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657005a7706172656e747380ab6165746865725f63616c6cd92430316132636530622d303734362d376135312d616262622d353766633961613563386537c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032362d31322d33315432313a33393a31392e3530323031332b30303a3030a26964d92431663230353632612d323963622d363865652d383030352d396236636431306163666534ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657305a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c05af6272616e63683a746f3a746f6f6c7305ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d65737361676573c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f233a0b00cc255905be59787b1fadc4c41a3d92a6707265666978b03337623835643038303764353334343984d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323832322d363866352d383030342d383332373061376666643738c0d9267368617265642f76616c75652f30313739383735333135393038326631666239642f73746570c4033d9105d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323963622d363865652d383030352d396236636431306163666534c40f231372af2d051d3f9178f3d7e7512ed9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135393038326631666239642f6d65737361676573c40f231abbee54a8a50d9f02ec02b22499c2c2d92f6e6f646520746f6f6c732064306166333235642d613062392d643039622d386365332d383033663832363932383032');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph/#01798753159601/01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7/3e3252ce09f1dbee/1/00000', 9223372036854775807, 0, 2575, '\x9599c4c06497c42f3d92a6746872656164d92430316132636530622d303465302d373735622d616236332d306237326337373663386537c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230353632612d323963622d363865652d383030352d396236636431306163666534c40f238b6203fde1bf9afbfe285e84ae83c40f232b422922536ab7ef043c65874017c41d6c92c4083da676616c756573c40f2325213db1aa7e07bebf33da0159c8c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f23e403fb37ba826d3b14a04cec6fbac4193d92af6272616e63683a746f3a746f6f6c73c4056e756c6c00c4466c94c40f23d7fd3a4e7be208f22191f05aaaf6c40f23945dbe39a689df39a6b0f3854f93c40f2317f2ad6aaceb19476a773d5edea6c40f23c1600d32a1a4ef68d9b174aaca03c5010b3dc501076d73677061636b00c7fc0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f37666437353331622d336466382d346465352d386237392d613563336135323838386435aa746f6f6c5f63616c6c739184a46e616d65a473686970a46172677380a26964a473686970a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657006a7706172656e747380ab6165746865725f63616c6cd92430316132636530622d303734362d376135312d616262622d353766633961613563386537c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032362d31322d33315432313a33393a31392e3630303637392b30303a3030a26964d92431663230353632612d326162632d363664332d383030362d643936656539363434656466ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657306a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c06af6272616e63683a746f3a746f6f6c7306ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c05a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2316a5527897313e6be307490be69bc41a3d92a6707265666978b033376238356430383037643533343439c4576c95c40f23d7fd3a4e7be208f22191f05aaaf6c40f23945dbe39a689df39a6b0f3854f93c40f2317f2ad6aaceb19476a773d5edea6c40f23c1600d32a1a4ef68d9b174aaca03c40f2317132a016845cbfba016a6817226c5012e3dc5012a6d73677061636b00c8011e0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203661646430393139356236633932396534643436626130356261616534616636ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e84d9267368617265642f76616c75652f30313739383735333135393038326631666239642f73746570c4033d9106d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d323963622d363865652d383030352d396236636431306163666534c0d971636865636b706f696e742f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d326162632d363664332d383030362d643936656539363434656466c40f23bcb239f5aa0072d81da7efc8fad5d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135393038326631666239642f6d65737361676573c40f2359ba1999ecb309765eeca4a5a7f5c2c2d92f6e6f6465206d6f64656c2035626264616362392d616135312d333833342d336639312d653963333637633831663739');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph/#01798753159720/01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7/8023e042fc23ac03/1/00000', 9223372036854775807, 0, 1186, '\x9591c501143d84a47461736bd92462373538356630312d306539642d313465312d306665622d613735373065643636323565a470617468b57e5f5f70726567656c5f70756c6c2c20746f6f6c73a8616e73776572656481d9206161636365303032333365383963626534353466363537353661343439343462c2a67772697465739193fdad5f5f696e746572727570745f5fc4856d73677061636b0091c7790293af6c616e6767726170682e7479706573a9496e7465727275707483a576616c756581a9746f6f6c5f63616c6c82a46e616d65a473686970a9617267756d656e747380a26964d9206161636365303032333365383963626534353466363537353661343439343462af726573706f6e73655f736368656d61c083d92b616374696f6e73206f66206539306131373464356638636431386134626336643066306239636231343337c4293d81a473686970d9203634333663336662666432623665363936336232633036663865343731336633d98e7772697465732f39353939323634383166653666626238336333663466333331303564613961632f33616231393063633135393766656133333163666434383366356232316237392f31663230353632612d326162632d363664332d383030362d6439366565393634346564662f3032633138383565383533613737306632353263366530636538633131346330c40f235349fd1ed84a5912b1bb8b9d9312d92a61736b657273206f66206539306131373464356638636431386134626336643066306239636231343337c4073d91a473686970c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph/#01798753159801/01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7/45f6d12fc3a7e717/1/00000', 9223372036854775807, 0, 1288, '\x9594c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f239b45dad647a08eb87a6a6054fa4ac41a3d92a6707265666978b033376238356430383037643533343439c4576c95c40f23d7fd3a4e7be208f22191f05aaaf6c40f23945dbe39a689df39a6b0f3854f93c40f2317f2ad6aaceb19476a773d5edea6c40f23c1600d32a1a4ef68d9b174aaca03c40f23149c0f3bcc54558a76c27193b9afc501093dc501056d73677061636b00c7fa0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d92954686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203661646430393139356236633932396534643436626130356261616534616636ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec4343d82a86f63636173696f6ed9206161636365303032333365383963626534353466363537353661343439343462a5676976656ec283d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333135393038326631666239642f6d65737361676573c40f2385a7af6f4817f1e6aa2013da88dfa777616974696e67c42f3d81d92431663230353632612d326162632d363664332d383030362d64393665653936343465646691a5746f6f6c73b0617070726f76616c206f662073686970c40f2336b433b1e5ecfc3f7206b3a11037c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 'pydantic_ai/#01798753165433/01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7/e43c010ba013a913/1/00000', 9223372036854775807, 0, 2407, '\x9594c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f2304f424fd9063c8a555fafe34646fc41a3d92a6707265666978b065336230633434323938666331633134c4346c92c4063da47475726ec4286c92c40f239aa0c10aa662e3c094103e50335cc4136291c40f23e4f83675d7866b2a57e4553372abc503cc3dc503c85b7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32332e3639303137375a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32332e3637353839355a222c226475726174696f6e223a225054302e30323637343253222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132636530622d306235612d376566652d626232662d356639656537656363386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d306235612d376566652d626232662d356639656537656363386537222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cc3dc501c85b7b227061727473223a5b7b22636f6e74656e74223a5b226c6f6f6b222c225468652066696c6520276465736b2e706e67273a222c7b2264617461223a22595342776147393062773d3d222c226d656469615f74797065223a22696d6167652f706e67222c2276656e646f725f6d65746164617461223a6e756c6c2c226b696e64223a2262696e617279222c226964656e746966696572223a226465736b2e706e67227d5d2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32312e3730343935335a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32312e3733353831385a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132636530622d306235612d376566652d626232662d356639656537656363386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d306235612d376566652d626232662d356639656537656363386537222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383735333136303434383436386462652f636f6e766572736174696f6ec4283d91d92430316132636530622d306235612d376566652d626232662d356639656537656363386537d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136303434383436386462652f6d65737361676573c40f2338da5fdbd910eed6c1a04d8111fca6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-20be-794c-bb48-46d5809ac8e7', 'pydantic_ai/#01798753166105/01a2ce0b-20be-794c-bb48-46d5809ac8e7/95c64f2868a4aeea/1/00000', 1, 0, 2264, '\x9594c45e6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f239c45c4d8d8bb40edeeefff02eaa6c41a3d92a6707265666978b065336230633434323938666331633134c4346c92c4063da47475726ec4286c92c40f23ff9fc0276550f8c1bbca83c2e005c4136291c40f23d28d7d9df4a20f404c026505ed3ac503c53dc503c15b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32352e3931333137355a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32352e3931323630325a222c226475726174696f6e223a225054302e30323632323953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501443dc501405b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32352e3734303838395a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32352e3734313732375a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383735333136353539303032376161352f636f6e766572736174696f6ec4283d91d92430316132636530622d323062652d373934632d626234382d343664353830396163386537d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136353539303032376161352f6d65737361676573c40f2371906df79484b06f378672e0fd04a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic_ai/#01798753166445/01a2ce0b-2386-73d9-828b-6261ad81c8e7/7e257dde773ec4cb/1/00000', 9223372036854775807, 0, 1067, '\x9591c501803d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3432373338375a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3432373932395a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132636530622d323338362d373364392d383238622d363236316164383163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5da6707265666978b06231306666623963643232666562313781d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136363239303230323435362f6d65737361676573c40f239c41e8bf862afff34fdb8c9f20acc2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic_ai/#01798753166703/01a2ce0b-2386-73d9-828b-6261ad81c8e7/fd67464692d7f70c/1/00000', 9223372036854775807, 0, 3218, '\x9596c501cd3dc501c97b226e756d626572223a312c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20325d7d5d222c22656e717565756564223a5b5d7dc46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23dd8c4e4c560d612a6c121bff844dc41a3d92a6707265666978b062313066666239636432326665623137c4396c93c40f2310cfca0f8bd40b52929d56e62467c4136291c40f2316de9e55a4608df41b42f30343fcc40f2321b3d71b31a2398ce1695dcb6674c501c43dc501c05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3537303431395a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc504003dc503fc5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3537303431395a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32362e3534383635325a222c226475726174696f6e223a225054302e30323231333453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132636530622d323338362d373364392d383238622d363236316164383163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501423dc5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3432373338375a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3432373932395a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132636530622d323338362d373364392d383238622d363236316164383163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d85a772656d61726b73c4033d91a0a5726f756e64c40f230a26d96b2d1ec1b078b4606cd43dd9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136363239303230323435362f6d65737361676573c40f23b49db6bcbc923d2157396643188fa87072657669657773c4023d90a86d65737361676573c4286c92c40f2310cfca0f8bd40b52929d56e62467c4136291c40f2316de9e55a4608df41b42f30343fcc2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic_ai/#01798753168920/01a2ce0b-2386-73d9-828b-6261ad81c8e7/f2a2628f7a8d0157/1/00000', 9223372036854775807, 0, 1292, '\x9593c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23ed72349992d2bfd75263f51c9c20c41a3d92a6707265666978b062313066666239636432326665623137c4396c93c40f2310cfca0f8bd40b52929d56e62467c4136291c40f2316de9e55a4608df41b42f30343fcc40f23b45ddbe0011ced233a4480821b96c501773dc501735b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3537303431395a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d82d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136363239303230323435362f6d65737361676573c40f23cdb262f401df962320dfc48a3394ad726573756c74206f6620706179c40f23b45ddbe0011ced233a4480821b96c2c2d923726f756e64203120746f6f6c2070617920383237663863373964633135623230382031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic_ai/#01798753169073/01a2ce0b-2386-73d9-828b-6261ad81c8e7/f45c2384dc479a67/1/00000', 9223372036854775807, 0, 670, '\x959081ad66696e616c20726573756c7473c4063d91a3706179c2c2d928726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic_ai/#01798753169756/01a2ce0b-2386-73d9-828b-6261ad81c8e7/313ee4657e74b92b/1/00000', 9223372036854775807, 0, 3480, '\x9597c501ce3dc501ca7b226e756d626572223a322c227573616765223a7b22696e7075745f746f6b656e73223a3130302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a322c22746f6f6c5f63616c6c73223a317d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20345d7d5d222c22656e717565756564223a5b5d7dc46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2332514cb8ffa666c95f4348215b63c41a3d92a6707265666978b062313066666239636432326665623137c45f6c95c40f2310cfca0f8bd40b52929d56e62467c4136291c40f2316de9e55a4608df41b42f30343fcc40f23097c4a1c7da94eb6ca2e91eb9664c4136291c40f23c6152c3fdbc838203ee2b1def1e3c40f23bff48eb59ff78025210c11274fd1c501c63dc501c25b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32392e3336313137345a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc504023dc503fe5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33315432313a33393a32392e3336313137345a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32392e3336303439355a222c226475726174696f6e223a225054302e31363235383653222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132636530622d323338362d373364392d383238622d363236316164383163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501d43dc501d05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32392e3030333330315a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32392e3137303535305a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132636530622d323338362d373364392d383238622d363236316164383163386537222c22636f6e766572736174696f6e5f6964223a2230316132636530622d323062652d373934632d626234382d343664353830396163386537222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc44e6c94c40f2310cfca0f8bd40b52929d56e62467c4136291c40f2316de9e55a4608df41b42f30343fcc40f23097c4a1c7da94eb6ca2e91eb9664c4136291c40f23c6152c3fdbc838203ee2b1def1e386a772656d61726b73c4043d92a0a0ad726573756c74206f6620706179c0a5726f756e64c40f232759adef1d33bc0b31455f9dbdb4d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136363239303230323435362f6d65737361676573c40f23e1736691cf419479ae240f538816ad66696e616c20726573756c7473c0a86d65737361676573c40f2341f076d95bffeaf313725d2fe2f2c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic_ai/#01798753169887/01a2ce0b-2386-73d9-828b-6261ad81c8e7/39d6f2ca4092647d/1/00000', 9223372036854775807, 0, 1386, '\x9593c46a6496c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23a26adc81c0b7db7c970307553f66c41a3d92a6707265666978b062313066666239636432326665623137c45f6c95c40f2310cfca0f8bd40b52929d56e62467c4136291c40f2316de9e55a4608df41b42f30343fcc40f23097c4a1c7da94eb6ca2e91eb9664c4136291c40f23c6152c3fdbc838203ee2b1def1e3c40f23848b1c56a5a6105b67180bbe2fa9c501a23dc5019e5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32392e3336313137345a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333136363239303230323435362f6d65737361676573c40f232957595415e86ab70d721ea5bb89af617070726f76616c20322073686970c4173d82a86d65746164617461a46e756c6ca5737465707380b0617070726f76616c206f662073686970c4143d82a86f63636173696f6ea132a5676976656ec2c2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', 0, 1, 2701, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 0, 1, 2504, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 1, 7, 14688, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 0, 1, 2407, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 0, 1, 2264, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 1, 7, 13377, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753140914, 29, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753141297, 12, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"6add1685f6cc1a25255437f7dab61d86","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798753141700, 134, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753142370, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753142559, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753142843, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"f789a55e8836da1e96ccde4fcdc7bb79","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798753143276, 93, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753143615, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753143855, 34, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"28f306ab0061ef926878e10e901bba14","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798753145435, 817, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753145772, 33, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753145882, 28, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753146392, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"09d587f8bf6572369441293e99b39709","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798753147227, 607, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753147822, 33, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753148732, 24, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753149653, 567, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753151563, 301, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"fa0e1ff8a6b5fcf46df047e16e2d4f05","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798753153058, 945, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753155005, 78, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753155156, 176, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753156779, 169, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"cd50e78c916f36697907c0d761f5ef9e","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798753156800, 722, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798753158037, 122, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', 'node model 04d492b0-0b8c-7a42-4ccb-ae84f2bacef6', 'acme', 1, 0, 'application/json', 434, '\x5b226431363836363130636130393465386139613333386164326566303662306531222c202273616964205b312c205c226e6f6465206d6f64656c2030346434393262302d306238632d376134322d346363622d6165383466326261636566365c222c20747275652c2066616c73652c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c226c635f62356330373639302d616363382d343361372d386134332d3963386637393039643536355c225d222c202274657874225d', '', 1798753158279, 130, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 'node model 4779cf60-46e2-04d0-ae10-bfb20dbf176c', 'acme', 1, 0, 'application/json', 434, '\x5b223634346435306337316563653838326561626563306165666139646366626463222c202273616964205b312c205c226e6f6465206d6f64656c2034373739636636302d343665322d303464302d616531302d6266623230646266313736635c222c20747275652c2066616c73652c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c226c635f38396134356662312d306234382d346565332d616438622d3730303263643161366461375c225d222c202274657874225d', '', 1798753158903, 142, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'node model f36c8df0-46c8-2c2e-6858-f7eabe8da8c8', 'acme', 1, 0, 'application/json', 227, '\x5b226334303662616363656437366561613834656337656130306630623939653035225d', '', 1798753159374, 89, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'node tools d0af325d-a0b9-d09b-8ce3-803f82692802', 'acme', 1, 0, 'application/json', 227, '\x5b226635363761353966326665353736313134333165666432656537623137303634225d', '', 1798753159514, 72, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'node model 5bbdacb9-aa51-3834-3f91-e9c367c81f79', 'acme', 1, 0, 'application/json', 227, '\x5b223566356534343636353565653630656132633765343932653065396365353030225d', '', 1798753159642, 89, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1130, '\x7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32332e3639303137375a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32332e3637353839355a222c226475726174696f6e223a225054302e30323637343253222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223766646337383061393765346163363438633835313761396331616235656531227d7d', '', 1798753165258, 1591, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'round 1 tool pay 827f8c79dc15b208 1', 'acme', 1, 0, 'application/json', 217, '\x7b22726573756c74223a2270616964222c226b696e64223a22746f6f6c5f72657475726e227d', '', 1798753168983, 2174, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1123, '\x7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32352e3931333137355a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32352e3931323630325a222c226475726174696f6e223a225054302e30323632323953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223464643031326631363936356236346164306435323332636665666461633834227d7d', '', 1798753166025, 78, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1150, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32362e3537303431395a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32362e3534383635325a222c226475726174696f6e223a225054302e30323231333453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798753166590, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'round 1 result of pay eadbb9ded5617e39 1', 'acme', 1, 0, 'application/json', 188, '\x6e756c6c', '', 1798753169079, 69, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'round 2 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1152, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33315432313a33393a32392e3336313137345a222c22726571756573745f74696d657374616d70223a22323032362d31322d33315432313a33393a32392e3336303439355a222c226475726174696f6e223a225054302e31363235383653222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798753169579, 246, 1);
INSERT INTO public.call_tokens VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 50, 2);
INSERT INTO public.call_tokens VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 50, 1);
INSERT INTO public.call_tokens VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 100, 2);
INSERT INTO public.callback_key VALUES ('cda3413d-9318-4fc4-b542-ae1d44ffd37efa4f7709-540a-4b7f-9188-48c2db5372ff');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-idle', '\x6c6f6f6b', 0, 1798753157373, 1798753157373, '01a2ce0b-00fb-768b-848a-40724329c8e7', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-purchase', '\x68656c6c6f', 0, 1798753158982, 1798753158982, '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-idle', '\x6c6f6f6b', 0, 1798753160074, 1798753160074, '01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-purchase', '\x68656c6c6f', 0, 1798753166214, 1798753166214, '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 1);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.file_links VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '2a2da9db0daff7e9e1e7f46a3d7893d1', 'call', 1798753140696);
INSERT INTO public.file_links VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '7888535e15ca9d100c464475631ded36', 'handler', 1798753141010);
INSERT INTO public.file_links VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '7888535e15ca9d100c464475631ded36', 'call', 1798753141102);
INSERT INTO public.file_links VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', '2a2da9db0daff7e9e1e7f46a3d7893d1', 'call', 1798753141174);
INSERT INTO public.file_links VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', '00cb8b59338f60e422274845321a14f7', 'handler', 1798753141313);
INSERT INTO public.file_links VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', '00cb8b59338f60e422274845321a14f7', 'call', 1798753141408);
INSERT INTO public.file_links VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', '6add1685f6cc1a25255437f7dab61d86', 'handler', 1798753141514);
INSERT INTO public.file_links VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', '6add1685f6cc1a25255437f7dab61d86', 'step', 1798753141665);
INSERT INTO public.file_links VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '631a8b09e2e58c82902ecf68a2b27442', 'call', 1798753142242);
INSERT INTO public.file_links VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', '5655d65a0a2ad3d6ed232b049c5a98a7', 'call', 1798753142371);
INSERT INTO public.file_links VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '45d82456f30f734e8d43418c16bc7496', 'handler', 1798753142426);
INSERT INTO public.file_links VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '45d82456f30f734e8d43418c16bc7496', 'call', 1798753142532);
INSERT INTO public.file_links VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', '631a8b09e2e58c82902ecf68a2b27442', 'call', 1798753142660);
INSERT INTO public.file_links VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', '4030b5f5f7684858ad1ce26d6aa13b29', 'handler', 1798753142660);
INSERT INTO public.file_links VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', '4030b5f5f7684858ad1ce26d6aa13b29', 'call', 1798753142858);
INSERT INTO public.file_links VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 'f789a55e8836da1e96ccde4fcdc7bb79', 'handler', 1798753142942);
INSERT INTO public.file_links VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', '3bda23493103615dc4af1832910d2341', 'handler', 1798753142951);
INSERT INTO public.file_links VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', '3bda23493103615dc4af1832910d2341', 'call', 1798753143112);
INSERT INTO public.file_links VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 'f789a55e8836da1e96ccde4fcdc7bb79', 'step', 1798753143274);
INSERT INTO public.file_links VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', '4978d4a042b161ef164a82540eb066b5', 'call', 1798753143486);
INSERT INTO public.file_links VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '7ab4a92b07c7577295d1c4d251898ffd', 'call', 1798753143642);
INSERT INTO public.file_links VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 'd98788eb3589b723504832ff47e4e2bf', 'handler', 1798753143666);
INSERT INTO public.file_links VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 'd98788eb3589b723504832ff47e4e2bf', 'call', 1798753143761);
INSERT INTO public.file_links VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '1f3227b6afd6f2aa6125f2a9ca86f07f', 'handler', 1798753144313);
INSERT INTO public.file_links VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '1f3227b6afd6f2aa6125f2a9ca86f07f', 'call', 1798753144654);
INSERT INTO public.file_links VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '28f306ab0061ef926878e10e901bba14', 'handler', 1798753144698);
INSERT INTO public.file_links VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '28f306ab0061ef926878e10e901bba14', 'step', 1798753145391);
INSERT INTO public.file_links VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 'd3a7e9a77ee10babfc700da9a54f038a', 'call', 1798753145609);
INSERT INTO public.file_links VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '23aff1bbb10a6c711df934f24819de6d', 'call', 1798753145704);
INSERT INTO public.file_links VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', '733478d7caecf57a75a24121d0c96abe', 'handler', 1798753145902);
INSERT INTO public.file_links VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 'b76005ce521e64ffa606b79903a7060d', 'handler', 1798753146046);
INSERT INTO public.file_links VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', '733478d7caecf57a75a24121d0c96abe', 'call', 1798753146090);
INSERT INTO public.file_links VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 'b76005ce521e64ffa606b79903a7060d', 'call', 1798753146223);
INSERT INTO public.file_links VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', '23aff1bbb10a6c711df934f24819de6d', 'call', 1798753146238);
INSERT INTO public.file_links VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 'fb8e54ef4ac9d040d03f96cde87c484f', 'handler', 1798753146484);
INSERT INTO public.file_links VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 'fb8e54ef4ac9d040d03f96cde87c484f', 'call', 1798753146638);
INSERT INTO public.file_links VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', '09d587f8bf6572369441293e99b39709', 'handler', 1798753146654);
INSERT INTO public.file_links VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', '09d587f8bf6572369441293e99b39709', 'step', 1798753147223);
INSERT INTO public.file_links VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', '897ef716f4ef3bf23a8563331b1f07f8', 'call', 1798753147617);
INSERT INTO public.file_links VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '91736c3b4ec48c5bad8bbd50472191eb', 'call', 1798753147766);
INSERT INTO public.file_links VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 'f71c472cf1b1cf9ad92dfbfb37892200', 'handler', 1798753148004);
INSERT INTO public.file_links VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 'f71c472cf1b1cf9ad92dfbfb37892200', 'call', 1798753148392);
INSERT INTO public.file_links VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', '897ef716f4ef3bf23a8563331b1f07f8', 'call', 1798753148490);
INSERT INTO public.file_links VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 'a882b6fe7f23418be41eb031c032d1d4', 'handler', 1798753148931);
INSERT INTO public.file_links VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 'a882b6fe7f23418be41eb031c032d1d4', 'call', 1798753149136);
INSERT INTO public.file_links VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 'c1dcdd56f9610521588652aadd30fac7', 'handler', 1798753150145);
INSERT INTO public.file_links VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 'c1dcdd56f9610521588652aadd30fac7', 'call', 1798753150605);
INSERT INTO public.file_links VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', '91736c3b4ec48c5bad8bbd50472191eb', 'call', 1798753150633);
INSERT INTO public.file_links VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 'cd529b99d3e775d5eb0d7abfe8508fdc', 'handler', 1798753151863);
INSERT INTO public.file_links VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 'cd529b99d3e775d5eb0d7abfe8508fdc', 'call', 1798753152121);
INSERT INTO public.file_links VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 'fa0e1ff8a6b5fcf46df047e16e2d4f05', 'handler', 1798753152461);
INSERT INTO public.file_links VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 'fa0e1ff8a6b5fcf46df047e16e2d4f05', 'step', 1798753153042);
INSERT INTO public.file_links VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', '15404c10d06a9f2f91a0ee0a81736ab9', 'call', 1798753154320);
INSERT INTO public.file_links VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', '6201c652456428c1ae49ab22087a9844', 'call', 1798753154421);
INSERT INTO public.file_links VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', '77a87789c3a9b04fbfdb627bf506b1cb', 'handler', 1798753155663);
INSERT INTO public.file_links VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', '3e56abb8b29f82f5ec1903db1c249f4c', 'handler', 1798753155762);
INSERT INTO public.file_links VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', '15404c10d06a9f2f91a0ee0a81736ab9', 'call', 1798753156119);
INSERT INTO public.file_links VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', '77a87789c3a9b04fbfdb627bf506b1cb', 'call', 1798753156157);
INSERT INTO public.file_links VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', '3e56abb8b29f82f5ec1903db1c249f4c', 'call', 1798753156360);
INSERT INTO public.file_links VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 'cd50e78c916f36697907c0d761f5ef9e', 'handler', 1798753156360);
INSERT INTO public.file_links VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 'cd50e78c916f36697907c0d761f5ef9e', 'step', 1798753156779);
INSERT INTO public.file_links VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', '94e55ed9d6a300c011f6ec1d90013d7c', 'handler', 1798753157263);
INSERT INTO public.file_links VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', '701d7c0c14dd4ac24f7b71b5c28253ce', 'call', 1798753157329);
INSERT INTO public.file_links VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', '7e603e47e7a652fa256177ee34067126', 'call', 1798753157373);
INSERT INTO public.file_links VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', '94e55ed9d6a300c011f6ec1d90013d7c', 'call', 1798753157755);
INSERT INTO public.file_links VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', '64af884c9518d20b2865d5322574c7c4', 'handler', 1798753158473);
INSERT INTO public.file_links VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', '64af884c9518d20b2865d5322574c7c4', 'call', 1798753158769);
INSERT INTO public.file_links VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', '6a40f5023654849cb4b3ae410699a728', 'call', 1798753160074);
INSERT INTO public.files VALUES ('2a2da9db0daff7e9e1e7f46a3d7893d1', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'TROKAP7BPYQ7FDO4G3URM4C3KM', 'stored', 1798753140607, 1798756740652);
INSERT INTO public.files VALUES ('7888535e15ca9d100c464475631ded36', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'OJWYEXKOWFZW5RPXAPRVL4JX4Z', 'stored', 1798753141010, 1798756741074);
INSERT INTO public.files VALUES ('00cb8b59338f60e422274845321a14f7', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'KSKXXGXIEZ5JRGNB4W4CZ5JFA3', 'stored', 1798753141313, 1798756741370);
INSERT INTO public.files VALUES ('6add1685f6cc1a25255437f7dab61d86', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'LQPNCMZWOAYVH4MJSJTSTWAN5T', 'stored', 1798753141514, 1798756741653);
INSERT INTO public.files VALUES ('631a8b09e2e58c82902ecf68a2b27442', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'QRU6DVY6RDRFPSBO2Z5WYOMIIH', 'stored', 1798753142154, 1798756742212);
INSERT INTO public.files VALUES ('5655d65a0a2ad3d6ed232b049c5a98a7', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'VHHAB6LYHVGVRUW52B54M3RYEW', 'stored', 1798753142273, 1798756742344);
INSERT INTO public.files VALUES ('45d82456f30f734e8d43418c16bc7496', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'YM7JFXHOBFPFJIWKRIM2ZKXFGU', 'stored', 1798753142426, 1798756742479);
INSERT INTO public.files VALUES ('4030b5f5f7684858ad1ce26d6aa13b29', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '6CBQZPNLELCZS46I7XVOG4MQZL', 'stored', 1798753142660, 1798756742829);
INSERT INTO public.files VALUES ('3bda23493103615dc4af1832910d2341', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '3TW53FIACZ6YDLDDSG2BNJGA2S', 'stored', 1798753142951, 1798756743083);
INSERT INTO public.files VALUES ('f789a55e8836da1e96ccde4fcdc7bb79', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'PVJENZEWVVEZQVIJWJAB2B7XKO', 'stored', 1798753142942, 1798756743245);
INSERT INTO public.files VALUES ('4978d4a042b161ef164a82540eb066b5', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'LTPT3HYC5EQNEYJ6ZE54VKOLQY', 'stored', 1798753143390, 1798756743463);
INSERT INTO public.files VALUES ('7ab4a92b07c7577295d1c4d251898ffd', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'EPQ6NQN7UOOAK6JGZIFJFML6PA', 'stored', 1798753143529, 1798756743614);
INSERT INTO public.files VALUES ('d98788eb3589b723504832ff47e4e2bf', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'MDMLSCXIQSPIGML35TAFY35ZMW', 'stored', 1798753143666, 1798756743749);
INSERT INTO public.files VALUES ('1f3227b6afd6f2aa6125f2a9ca86f07f', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'QRB7OZQDDOR5R3CAHXSFDRWKJ6', 'stored', 1798753144313, 1798756744550);
INSERT INTO public.files VALUES ('28f306ab0061ef926878e10e901bba14', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'UMRIU3RCHM3D72QMWIFM5LCVF6', 'stored', 1798753144698, 1798756745378);
INSERT INTO public.files VALUES ('d3a7e9a77ee10babfc700da9a54f038a', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'VYP5I5LV6KNIC5MYW6V7S2UXVX', 'stored', 1798753145539, 1798756745588);
INSERT INTO public.files VALUES ('23aff1bbb10a6c711df934f24819de6d', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'REQT5MBEDXT4GNW5NWEPSB44TF', 'stored', 1798753145642, 1798756745696);
INSERT INTO public.files VALUES ('733478d7caecf57a75a24121d0c96abe', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'D72BFVAHKAANEF47KRHZUAON3E', 'stored', 1798753145902, 1798756746000);
INSERT INTO public.files VALUES ('b76005ce521e64ffa606b79903a7060d', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '23XR64PDZZFW2TZHCZ3VS7NKBM', 'stored', 1798753146046, 1798756746167);
INSERT INTO public.files VALUES ('fb8e54ef4ac9d040d03f96cde87c484f', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'IIFUAW4N4XJETYZBPVHBKDLDFB', 'stored', 1798753146484, 1798756746568);
INSERT INTO public.files VALUES ('09d587f8bf6572369441293e99b39709', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'VCMERNZG2RRQLAYMSWBF5PRFAR', 'stored', 1798753146654, 1798756747190);
INSERT INTO public.files VALUES ('897ef716f4ef3bf23a8563331b1f07f8', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'Q4OVD7GX7JVTQFHVYI3ECFNJOL', 'stored', 1798753147502, 1798756747570);
INSERT INTO public.files VALUES ('91736c3b4ec48c5bad8bbd50472191eb', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'E7TCRJFK2YBZA5CXODEWKMMRSU', 'stored', 1798753147675, 1798756747752);
INSERT INTO public.files VALUES ('f71c472cf1b1cf9ad92dfbfb37892200', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'HXVX6XXDOZLQDAWXTZCYTLTKWG', 'stored', 1798753148004, 1798756748265);
INSERT INTO public.files VALUES ('a882b6fe7f23418be41eb031c032d1d4', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'HDJDCS2WG66OB2IB6RKTCEJ3JE', 'stored', 1798753148931, 1798756749094);
INSERT INTO public.files VALUES ('c1dcdd56f9610521588652aadd30fac7', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '3TPXYZ46BVNQOZUWFU4VDRFJDD', 'stored', 1798753150145, 1798756750277);
INSERT INTO public.files VALUES ('cd529b99d3e775d5eb0d7abfe8508fdc', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'WH7MMYEBACHKWE7RTW66QOWJVJ', 'stored', 1798753151863, 1798756751951);
INSERT INTO public.files VALUES ('fa0e1ff8a6b5fcf46df047e16e2d4f05', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'SIJKFIY3ET7SECSHWPGQNOVHEX', 'stored', 1798753152461, 1798756752861);
INSERT INTO public.files VALUES ('15404c10d06a9f2f91a0ee0a81736ab9', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'A5ZYTBFV44BDRTNY7XFFGWGTRH', 'stored', 1798753154231, 1798756754297);
INSERT INTO public.files VALUES ('6201c652456428c1ae49ab22087a9844', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'UT6JPDXDOW4WCIYJFLEY2AIQQO', 'stored', 1798753154345, 1798756754382);
INSERT INTO public.files VALUES ('77a87789c3a9b04fbfdb627bf506b1cb', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'W7ZI7YE2P5V25D32A534RMQ32Z', 'stored', 1798753155663, 1798756755845);
INSERT INTO public.files VALUES ('3e56abb8b29f82f5ec1903db1c249f4c', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '5GXYWDFYSTSPPV5N4Q6U5T6AAR', 'stored', 1798753155762, 1798756755864);
INSERT INTO public.files VALUES ('cd50e78c916f36697907c0d761f5ef9e', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'JQUTBSVP3BC2TRFAINJJDSZQMU', 'stored', 1798753156360, 1798756756546);
INSERT INTO public.files VALUES ('701d7c0c14dd4ac24f7b71b5c28253ce', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'FRZNT53XAQS2JVIACGFVKTBY7E', 'stored', 1798753157315, 1798756757326);
INSERT INTO public.files VALUES ('7e603e47e7a652fa256177ee34067126', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'CI44VTSHJTTS46LWYY42FAL5XZ', 'stored', 1798753157337, 1798756757356);
INSERT INTO public.files VALUES ('94e55ed9d6a300c011f6ec1d90013d7c', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'IKDE2DWV3MMCOIG6HA5CKOO2CS', 'stored', 1798753157263, 1798756757559);
INSERT INTO public.files VALUES ('64af884c9518d20b2865d5322574c7c4', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'JHJFXUMH7XDWXM7WTRD3TO4EG6', 'stored', 1798753158473, 1798756758660);
INSERT INTO public.files VALUES ('6a40f5023654849cb4b3ae410699a728', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'UG2HTL5N4NGYAMC6CFEGHFB4OS', 'stored', 1798753159948, 1798756760002);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-31 21:35:30.131294');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-31 21:35:30.206354');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-31 21:35:30.254991');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-31 21:35:30.286493');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2026-12-31 21:35:30.350915');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2026-12-31 21:35:30.395248');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2026-12-31 21:35:30.469932');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2026-12-31 21:35:30.61487');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-31 21:35:28.225148');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-31 21:35:28.277905');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-31 21:35:28.364887');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-31 21:35:28.375686');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-31 21:35:28.397106');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-31 21:35:28.427392');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-31 21:35:28.452816');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-31 21:35:28.484954');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-31 21:35:28.514632');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-31 21:35:28.559809');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-31 21:35:28.587232');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-31 21:35:28.622056');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-31 21:35:28.750117');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-31 21:35:28.767179');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-31 21:35:28.838899');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-31 21:35:28.842092');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-31 21:35:28.85488');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-31 21:35:28.946953');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-31 21:35:28.987619');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-31 21:35:29.055772');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-31 21:35:29.072925');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-31 21:35:29.140036');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-31 21:35:29.165723');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-31 21:35:29.183124');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-31 21:35:29.261935');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-31 21:35:29.279784');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-31 21:35:29.382146');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-31 21:35:29.430345');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-31 21:35:29.496581');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-31 21:35:29.637223');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-31 21:35:29.68659');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-31 21:35:29.734636');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-31 21:35:29.781684');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-31 21:35:29.821148');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-31 21:35:29.878858');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-31 21:35:29.930433');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-31 21:35:29.964185');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-31 21:35:29.99935');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-31 21:35:30.021694');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-31 21:35:30.040905');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-31 21:35:30.070604');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2026-12-31 21:35:30.647929');
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 317856302906, 1798752933210, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 319094692906, 1798752933212, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 319011060911, 1798752933190, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 321039789091, 1798752933250, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798752938065, NULL, NULL, NULL, NULL, 1798752938113);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798752944555, NULL, NULL, NULL, NULL, 1798752944581);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798752950251, NULL, NULL, NULL, NULL, 1798752950259);
INSERT INTO public.marks VALUES ('ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', 'ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', 'acme', 1798753129872, NULL, NULL, NULL, NULL, 1798753129908);
INSERT INTO public.marks VALUES ('ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', 'ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', 'acme', 1798753130131, NULL, NULL, NULL, NULL, 1798753130140);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798753140433, NULL, NULL, NULL, NULL, 1798753140534);
INSERT INTO public.members VALUES ('erin', 'acme', 1798756740000, 0, 1, 1798753140502);
INSERT INTO public.model_tokens VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 'function::model', 50, 2);
INSERT INTO public.model_tokens VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 'function::model', 50, 1);
INSERT INTO public.model_tokens VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'function::model', 100, 2);
INSERT INTO public.packed_events VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0abfd8000001a2ce0ac030000100070000706179696e673b', 1798753140875, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753140956, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753141128, 1, 3, 542, 0, '{"files":"[{\"id\":\"7888535e15ca9d100c464475631ded36\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753142089, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2ce0a-c162-7772-9e51-e7df801bc8e7\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2ce0a-c162-7772-9e51-e7df801bc8e7\",\"question\":6,\"token\":\"MKIJMPJ457XU5YTO\",\"asker\":\"01a2ce0a-c162-7772-9e51-e7df801bc8e7\"},\"token\":\"MKIJMPJ457XU5YTO\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 3, 1, 'opening', '', '', '\x000001a2ce0ac1b6000001a2ce0ac1f8000100070000706179696e673b', 1798753141261, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753141305, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753141412, 1, 3, 542, 0, '{"files":"[{\"id\":\"00cb8b59338f60e422274845321a14f7\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753141841, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357941829,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"MKIJMPJ457XU5YTO\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798753141740\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0ac663000001a2ce0ac6d0000100070000706179696e673b', 1798753142523, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753142656, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753142862, 1, 3, 542, 0, '{"files":"[{\"id\":\"4030b5f5f7684858ad1ce26d6aa13b29\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753143338, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357943296,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"RCUEAGPGJJ5C6Y5M\",\"ordered\":true,\"showing\":\"1.6.1798753143282\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0acb5a000001a2ce0acbec000100070000706179696e673b', 1798753143855, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753144280, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753144699, 1, 3, 542, 0, '{"files":"[{\"id\":\"1f3227b6afd6f2aa6125f2a9ca86f07f\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753145499, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357945497,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"53FKH37CCRTVWLUU\",\"ordered\":true,\"showing\":\"1.6.1798753145452\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 3, 1, 'opening', '', '', '\x000001a2ce0ad368000001a2ce0ad3cf000100070000706179696e673b', 1798753145882, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753146042, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753146234, 1, 3, 542, 0, '{"files":"[{\"id\":\"b76005ce521e64ffa606b79903a7060d\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753147461, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2ce0a-d564-7a7c-bead-564bf417c8e7\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2ce0a-d564-7a7c-bead-564bf417c8e7\",\"question\":6,\"token\":\"4XTUITX2FKRMD6CY\",\"asker\":\"01a2ce0a-d564-7a7c-bead-564bf417c8e7\"},\"token\":\"4XTUITX2FKRMD6CY\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0ad57e000001a2ce0ad5ca000100070000706179696e673b', 1798753146386, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753146467, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753146675, 1, 3, 542, 0, '{"files":"[{\"id\":\"fb8e54ef4ac9d040d03f96cde87c484f\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753147305, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357947305,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"4XTUITX2FKRMD6CY\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798753147225\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0adb76000001a2ce0adc82000100070000706179696e673b', 1798753149653, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753150041, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798753150634, 1, 3, 570, 0, '{"files":"[{\"id\":\"c1dcdd56f9610521588652aadd30fac7\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753154209, 1, 3, 986, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2ce0a-e683-7cd2-a204-e6ac780fc8e7\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2ce0a-e683-7cd2-a204-e6ac780fc8e7\",\"question\":6,\"token\":\"SWJQ4G24KXQJ6RZC\",\"asker\":\"01a2ce0a-e683-7cd2-a204-e6ac780fc8e7\"},\"token\":\"SWJQ4G24KXQJ6RZC\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 3, 1, 'opening', '', '', '\x000001a2ce0ae6a9000001a2ce0ae769000100070000706179696e673b', 1798753151552, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753151684, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798753152141, 1, 3, 570, 0, '{"files":"[{\"id\":\"cd529b99d3e775d5eb0d7abfe8508fdc\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753153488, 1, 3, 934, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357953485,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"SWJQ4G24KXQJ6RZC\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798753153231\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0af572000001a2ce0af5f9000100070000706179696e673b', 1798753155156, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753155527, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798753156367, 1, 3, 570, 0, '{"files":"[{\"id\":\"3e56abb8b29f82f5ec1903db1c249f4c\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753157289, 1, 3, 920, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357957269,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"F66VROFZP3XANDFA\",\"ordered\":true,\"showing\":\"1.6.1798753156908\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0b00fd000001a2ce0b01cc0001000c00006c6f6f6b2b612070686f746f', 1798753158249, 1, 1, 251, 0, '{"step":"node model 04d492b0-0b8c-7a42-4ccb-ae84f2bacef6"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', 4, 1, 'status', 'completed', '', '\x', 1798753158359, 1, 1, 315, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 3, 1, 'opening', '', '', '\x000001a2ce0b04e0000001a2ce0b051400010005000068656c6c6f', 1798753158850, 1, 1, 244, 0, '{"step":"node model 4779cf60-46e2-04d0-ae10-bfb20dbf176c"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 4, 1, 'status', 'completed', '', '\x', 1798753158971, 1, 1, 308, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753159006, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 2, 1, 'status', 'running', '', '\x', 1798753159041, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798753159374, 1, 1, 316, 0, '{"step":"node model f36c8df0-46c8-2c2e-6858-f7eabe8da8c8"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 4, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798753159514, 1, 2, 494, 0, '{"step":"node tools d0af325d-a0b9-d09b-8ce3-803f82692802"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 5, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798753159642, 1, 3, 684, 0, '{"step":"node model 5bbdacb9-aa51-3834-3f91-e9c367c81f79"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 6, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798753159875, 1, 3, 1053, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357959873,\"timeout\":604800000,\"key\":\"52040cfda1bd6a93f1834d08597f2e3e\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"PIJDL7XO5JJ7QMKD\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 3, 1, 'opening', '', '', '\x000001a2ce0b0b8a000001a2ce0b0cc10001000c00006c6f6f6b2b612070686f746f', 1798753165237, 1, 1, 258, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a327d', 1798753165335, 1, 2, 418, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 5, 1, 'status', 'completed', '', '\x', 1798753165492, 1, 2, 482, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 3, 1, 'opening', '', '', '\x000001a2ce0b20c1000001a2ce0b20ea00010005000068656c6c6f', 1798753165997, 1, 1, 251, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798753166097, 1, 2, 411, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', 5, 1, 'status', 'completed', '', '\x', 1798753166206, 1, 2, 475, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753166214, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 2, 1, 'status', 'running', '', '\x', 1798753166232, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798753166645, 1, 1, 288, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798753166723, 1, 2, 429, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798753169079, 1, 3, 600, 0, '{"step":"round 1 result of pay eadbb9ded5617e39 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798753169726, 1, 4, 760, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798753169771, 1, 5, 903, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798753169939, 1, 5, 1357, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357969935,\"timeout\":604800000,\"key\":\"2bc933ceaf36a3b7770d0e6e60509d68\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=\",\"choices\":[\"approve\",\"deny\"],\"decisions\":{\"tool-approved\":\"approve\",\"tool-denied\":\"deny\"}},\"token\":\"RHOPHHAXGBIV2U7Y\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::langgraph', 'acme', 0, 1023, 0, 0, 0, 0, 0, 'cdb6391ebaf26728', '[{"gateway":"cdb6391ebaf26728","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798753129955);
INSERT INTO public.pools VALUES ('tb::acme::pydantic', 'acme', 0, 1023, 0, 0, 0, 0, 0, 'cdb6391ebaf26728', '[{"gateway":"cdb6391ebaf26728","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798753130196);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798752938065, 1798752938127);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798752944555, 1798752944626);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798752950251, 1798752950270);
INSERT INTO public.positions VALUES ('ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', 'ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', 1023, 1798753129872, 1798753129915);
INSERT INTO public.positions VALUES ('ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', 'ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', 1023, 1798753130131, 1798753130149);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798753140433, 1798753140554);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798752931030);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798752931122);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798752931127);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798752931129);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798752931131);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798752931139);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798752931142);
INSERT INTO public.task_counts VALUES ('acme', 'y1798753169943705 30473 71', 20, 0, 34356);
INSERT INTO public.task_events VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753154320, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 2, 1, 'status', 'running', '', '\x', 1798753154467, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753155423, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 2, 1, 'status', 'running', '', '\x', 1798753156359, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753157038, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798753158790, 1, 3, 570, 0, '{"files":"[{\"id\":\"64af884c9518d20b2865d5322574c7c4\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 6, 1, 'status', 'hibernated', '', '\x', 1798753143833, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798756743823,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753145609, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 2, 1, 'status', 'running', '', '\x', 1798753145688, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753145772, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753145885, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753146103, 1, 3, 542, 0, '{"files":"[{\"id\":\"733478d7caecf57a75a24121d0c96abe\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', 6, 1, 'status', 'hibernated', '', '\x', 1798753146167, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798756746157,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798753157771, 1, 3, 570, 0, '{"files":"[{\"id\":\"94e55ed9d6a300c011f6ec1d90013d7c\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753147967, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 1, 1, 'status', 'queued', '', '\x', 1798753148490, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 2, 1, 'status', 'running', '', '\x', 1798753148608, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753148709, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753149138, 1, 3, 542, 0, '{"files":"[{\"id\":\"a882b6fe7f23418be41eb031c032d1d4\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 6, 1, 'status', 'hibernated', '', '\x', 1798753149247, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798756749179,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753158037, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 6, 1, 'status', 'hibernated', '', '\x', 1798753158185, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798756757767,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753158319, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 6, 1, 'status', 'hibernated', '', '\x', 1798753159047, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798756758758,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 1, 1, 'status', 'queued', '', '\x', 1798753142242, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 2, 1, 'status', 'running', '', '\x', 1798753142288, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753142335, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753142421, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753142614, 1, 3, 542, 0, '{"files":"[{\"id\":\"45d82456f30f734e8d43418c16bc7496\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753142660, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 2, 1, 'status', 'running', '', '\x', 1798753142743, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753142802, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753142939, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753143131, 1, 3, 542, 0, '{"files":"[{\"id\":\"3bda23493103615dc4af1832910d2341\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', 6, 1, 'status', 'hibernated', '', '\x', 1798753143158, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798756743145,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753143486, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 2, 1, 'status', 'running', '', '\x', 1798753143530, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753143579, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753143648, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753143777, 1, 3, 542, 0, '{"files":"[{\"id\":\"d98788eb3589b723504832ff47e4e2bf\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753147617, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 2, 1, 'status', 'running', '', '\x', 1798753147720, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753147822, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798753148407, 1, 3, 542, 0, '{"files":"[{\"id\":\"f71c472cf1b1cf9ad92dfbfb37892200\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798753148905, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753155005, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753156119, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798753156160, 1, 3, 570, 0, '{"files":"[{\"id\":\"77a87789c3a9b04fbfdb627bf506b1cb\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', 3, 1, 'text', '', '', '\x706179696e673b', 1798753156774, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 1, 1, 'status', 'queued', '', '\x', 1798753157329, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', 2, 1, 'status', 'running', '', '\x', 1798753157599, 0, 0, 128, 0, '');
INSERT INTO public.task_waits VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '01a2ce0a-c162-7772-9e51-e7df801bc8e7');
INSERT INTO public.task_waits VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '01a2ce0a-d564-7a7c-bead-564bf417c8e7');
INSERT INTO public.task_waits VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '01a2ce0a-e683-7cd2-a204-e6ac780fc8e7');
INSERT INTO public.tasks VALUES ('01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '', '', '01a2ce0a-bfba-7000-ab8b-94d9e1a1be97', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"2a2da9db0daff7e9e1e7f46a3d7893d1\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798753140696, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2ce0a-c162-7772-9e51-e7df801bc8e7"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2ce0a-c162-7772-9e51-e7df801bc8e7","question":6,"token":"MKIJMPJ457XU5YTO","asker":"01a2ce0a-c162-7772-9e51-e7df801bc8e7"},"token":"MKIJMPJ457XU5YTO","ordered":true}', 'queued', '', 1798753142089, 1798753140784, 0, 0, 0, 1798753202089, 4, 4, 'eTLXYkoKu3iZaKsBWYLZgg', 0, '', 'd93rbQ1TFELJ nRyCmd82CtEb', 'us::erin::', 1, '01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '', '', '01a2ce0a-c5d2-7000-8969-ef3bb7d52b6f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"631a8b09e2e58c82902ecf68a2b27442\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798753142242, 'running', 1, 'ag::acme::go::1', 'ag::acme::go::1', '7ada960f-6de9-439e-8eb7-53c19d62eb01', 'cdb6391ebaf26728', '', '', '', '', '', '', '', 1798753142288, 1798753142288, 0, 0, 0, 0, 3, 3, 'uL9TILLXgk1ynMHm5P-6Bg', 0, '25986758-6864-4816-a303-c8626e5925a2', 'BXuSR1kHxjRz', 'us::erin::', 1, '01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-c659-7852-a666-30974e98c8e7', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2ce0a-c659-7852-a666-30974e98c8e7', '', '', '01a2ce0a-c64f-7000-a850-9db765fc033e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"5655d65a0a2ad3d6ed232b049c5a98a7\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798753142371, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799357943296,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"RCUEAGPGJJ5C6Y5M","ordered":true,"showing":"1.6.1798753143282"}', 'queued', '', 1798753143338, 1798753142480, 0, 0, 0, 1799357943296, 4, 4, 'XDDg2XkJaMOdN6xiDfu9SQ', 0, '', 'jKdVHdkgrCWC ZqZCA9lhcqVr', 'us::erin::', 1, '01a2ce0a-c659-7852-a666-30974e98c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-caa9-7eec-bae2-28340b91c8e7', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2ce0a-caa9-7eec-bae2-28340b91c8e7', '', '', '01a2ce0a-caa9-7000-9fe0-843a695227d4', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"4978d4a042b161ef164a82540eb066b5\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798753143486, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798756743823,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798753143833, 1798753143530, 0, 0, 0, 1798756743823, 4, 4, '_e4m9JXr1LEz_Gp12sfqWw', 0, '', '4pxPPgpSJ8k3 D7F4e1rr_CVF', 'us::erin::', 1, '01a2ce0a-caa9-7eec-bae2-28340b91c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-00d0-7291-b37e-afc69334c8e7', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2ce0b-00d0-7291-b37e-afc69334c8e7', '', '', '01a2ce0b-00cf-7000-903a-6cb6f4769309', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"701d7c0c14dd4ac24f7b71b5c28253ce\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798753157329, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798756758758,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798753159047, 1798753157599, 0, 0, 0, 1798756758758, 4, 4, 'SzeS1gmO3dNTzLdvUeLcyA', 0, '', '-E4F-4NlvUZ8 fn5uMzm7UR-t', 'us::erin::', 1, '01a2ce0b-00d0-7291-b37e-afc69334c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', 'langgraph-purchase', '', '01a2ce0b-0742-7000-a2a2-4db104d41852', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798753158982, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799357959873,"timeout":604800000,"key":"52040cfda1bd6a93f1834d08597f2e3e","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"PIJDL7XO5JJ7QMKD"}', 'queued', '', 1798753159875, 1798753159041, 0, 0, 0, 1799357959873, 3, 3, 'paP4Pzdm76TqZY39geq6Ow', 0, '', 'U5KDlHYkNxH2 ZWDj4sEoZpRt', 'us::erin::', 1, '01a2ce0b-0746-7a51-abbb-57fc9aa5c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-c162-7772-9e51-e7df801bc8e7', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '01a2ce0a-bfbb-7999-a698-6caa8880c8e7', '', '', 'child 7NSOwKWHShqy_zM9c3YCXxjzm5hpQZ5VKXZKKGWFcfI', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"2a2da9db0daff7e9e1e7f46a3d7893d1\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2ce0a-bfbb-7999-a698-6caa8880c8e7"],"seed":"8e9431a60c649b54808c703d4f5d56d5","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798753141174, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799357942010,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"MKIJMPJ457XU5YTO","ordered":true,"showing":"1.6.1798753141740"}', 'queued', '', 1798753141841, 1798753141240, 0, 0, 0, 1799357942010, 5, 5, 'OlmlnrvkuTG89ZvNaHwaMQ', 0, '', 'JywdWN0c9sjW P5bN6b6Pr6uZ', 'ag::acme::go::1', 1, '01a2ce0a-bfbb-7999-a698-6caa8880c8e7', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-c6e3-7c44-8eec-cb87dea7c8e7', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', '', '', 'child NeDKHF7n7TgqW3fChQkk2IMQmdtJCb9ap4pT-xR93Jw', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"631a8b09e2e58c82902ecf68a2b27442\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7"],"seed":"f2d1e51a1b6773bd91fb38779f8d15e6","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798753142660, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798756743145,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798753143158, 1798753142743, 0, 0, 0, 1798756743145, 4, 4, 'P0QCGcduU_3102nTnDMMbQ', 0, '', 'lLhT2QYfRTCk Navd7vjxy9ml', 'ag::acme::go::1', 1, '01a2ce0a-c5d3-7e42-b1d0-7662f65cc8e7', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '', '', '01a2ce0a-cb44-7000-bcdd-51bacfb64c27', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"7ab4a92b07c7577295d1c4d251898ffd\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798753143642, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799357945497,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"53FKH37CCRTVWLUU","ordered":true,"showing":"1.6.1798753145452"}', 'queued', '', 1798753145499, 1798753143788, 0, 0, 0, 1799357945497, 4, 4, 'oueiIBoLmulyEqWaMfoZYA', 0, '', 'rouaBvAkldIN pDKa2Me1Zj_q', 'us::erin::', 1, '01a2ce0a-cb45-750b-8f0e-3f021509c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', '', '', '01a2ce0a-d2fe-7000-a2b0-e5990c5367da', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"d3a7e9a77ee10babfc700da9a54f038a\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798753145609, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798756746157,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798753146167, 1798753145688, 0, 0, 0, 1798756746157, 4, 4, 'tUnJ_VEPkvcftrhAODTDqA', 0, '', 'dRZiOoKXjVzD JQXPZ7oyBlJJ', 'us::erin::', 1, '01a2ce0a-d2ff-71e4-8ec5-18756a65c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-f500-73a3-8286-29a51764c8e7', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2ce0a-f500-73a3-8286-29a51764c8e7', '', '', '01a2ce0a-f4ff-7000-8f16-1d1916cd2b39', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"15404c10d06a9f2f91a0ee0a81736ab9\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798753154320, 'running', 1, 'ag::acme::typescript::1', 'ag::acme::typescript::1', '771e58d7-12aa-4dd4-b407-d31b57a405cf', 'cdb6391ebaf26728', '', '', '', '', '', '', '', 1798753154467, 1798753154467, 0, 0, 0, 0, 3, 3, 'P1ZvdUdoA5zfeLEhFXN9vQ', 0, 'f86c98701ec2c0ec2f12367adf0189fc', 'OrD6iy0XiHGt', 'us::erin::', 1, '01a2ce0a-f500-73a3-8286-29a51764c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-f561-7163-9630-b9cf0a07c8e7', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2ce0a-f561-7163-9630-b9cf0a07c8e7', '', '', '01a2ce0a-f556-7000-945c-9e1bbda7a0e4', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"6201c652456428c1ae49ab22087a9844\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798753154418, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799357957269,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"F66VROFZP3XANDFA","ordered":true,"showing":"1.6.1798753156908"}', 'queued', '', 1798753157289, 1798753154553, 0, 0, 0, 1799357957269, 4, 4, 'uge8jwODhfAEku_eBGOzow', 0, '', 'lwQkHirxkYFn ruA3EwWW-fEq', 'us::erin::', 1, '01a2ce0a-f561-7163-9630-b9cf0a07c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-d564-7a7c-bead-564bf417c8e7', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '', '', 'child zPu2C5U5RKTsFBmRaqecOPdWQliKFZpAtdNpLh-L3yE', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"23aff1bbb10a6c711df934f24819de6d\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2ce0a-d366-7df1-931c-3ccc371ac8e7"],"seed":"61ea2a9dbf943f7d811180a190a4ee75","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798753146238, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799357947408,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"4XTUITX2FKRMD6CY","ordered":true,"showing":"1.6.1798753147225"}', 'queued', '', 1798753147305, 1798753146314, 0, 0, 0, 1799357947408, 5, 5, 'ADT0JTTb9xv0yGbqIfcGZA', 0, '', 'hFvdEQxvmS0d mQ519KwBSjZM', 'ag::acme::python::1', 1, '01a2ce0a-d366-7df1-931c-3ccc371ac8e7', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '', '', '01a2ce0a-d366-7000-a2f8-060992f41e5a', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"23aff1bbb10a6c711df934f24819de6d\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798753145704, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2ce0a-d564-7a7c-bead-564bf417c8e7"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2ce0a-d564-7a7c-bead-564bf417c8e7","question":6,"token":"4XTUITX2FKRMD6CY","asker":"01a2ce0a-d564-7a7c-bead-564bf417c8e7"},"token":"4XTUITX2FKRMD6CY","ordered":true}', 'queued', '', 1798753147461, 1798753145807, 0, 0, 0, 1798753207461, 4, 4, 'X3c0YOWYWrFJQHbjkw9IXw', 0, '', 'vnLapPQhLoxJ u_uKBEdssASL', 'us::erin::', 1, '01a2ce0a-d366-7df1-931c-3ccc371ac8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', '', '', '01a2ce0a-daba-7000-af55-959c1b33c554', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"897ef716f4ef3bf23a8563331b1f07f8\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798753147616, 'running', 1, 'ag::acme::python::1', 'ag::acme::python::1', '7c720f6c-3bb4-44ef-9c77-c63c21660909', 'cdb6391ebaf26728', '', '', '', '', '', '', '', 1798753147720, 1798753147720, 0, 0, 0, 0, 3, 3, '9qhp8sUtXFxuhNzzLV44Ug', 0, 'badec1ae-77f8-4fe9-9e70-035fc0d7be07', 'bx-hU_S6ObmK', 'us::erin::', 1, '01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-e683-7cd2-a204-e6ac780fc8e7', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '', '', 'child srLTeme09ykXRLbWkZgU-nplXf0z5m67aNPpS2f8E5w', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"91736c3b4ec48c5bad8bbd50472191eb\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7"],"seed":"d60283120f7a40d8a7a6effb33d89224","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798753150633, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799357954189,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"SWJQ4G24KXQJ6RZC","ordered":true,"showing":"1.6.1798753153231"}', 'queued', '', 1798753153488, 1798753150825, 0, 0, 0, 1799357954189, 5, 5, 'pLWLPjBylE-tRRzjU4xF1w', 0, '', 'II9NLySYFgP3 XlwcNfiUMiq0', 'ag::acme::typescript::1', 1, '01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-ddb8-7987-b5d2-ce14c5dec8e7', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', '01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', '', '', 'child LuKPKE3cYObONdH2cXVP3SG8i3qEj_b0sN9z39jyA30', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"897ef716f4ef3bf23a8563331b1f07f8\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2ce0a-dac9-779e-baf9-c0d24df8c8e7"],"seed":"504e8c91d8f53bc29e3756e05a3d9cc7","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798753148490, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798756749179,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798753149247, 1798753148608, 0, 0, 0, 1798756749179, 4, 4, 'BmhoGlOH6IlwJ6t38HooAA', 0, '', 'kqt56WVjTVOG wsd5GkC7V5UW', 'ag::acme::python::1', 1, '01a2ce0a-dac9-779e-baf9-c0d24df8c8e7', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-fc02-7ec7-93b4-4dd99a20c8e7', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2ce0a-f500-73a3-8286-29a51764c8e7', '01a2ce0a-f500-73a3-8286-29a51764c8e7', '', '', 'child W6MqIJYXkAl5YbdOcfcBR_azQ0QgWjgmzOiW9XMnIuE', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"15404c10d06a9f2f91a0ee0a81736ab9\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2ce0a-f500-73a3-8286-29a51764c8e7"],"seed":"1f43260cd02717664d489a9e12b1a863","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798753156119, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798756757767,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798753158185, 1798753156359, 0, 0, 0, 1798756757767, 4, 4, 'ubqNeqB8cwRpF7Jh2snIwQ', 0, '', 'K64tFhC-hHQ8 g19JRaRC691v', 'ag::acme::typescript::1', 1, '01a2ce0a-f500-73a3-8286-29a51764c8e7', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-04e0-775b-ab63-0b72c776c8e7', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2ce0b-04e0-775b-ab63-0b72c776c8e7', 'langgraph-purchase', '', '01a2ce0b-04e0-7000-ab76-06053df16773', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798753158368, 'completed', 1, 'ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', '', '', '', '', '', '', '', '', '', '', 1798753158971, 1798753158420, 1798753158971, 0, 0, 0, 3, 3, 'qCFEuLrkYtpCpvAICEKYYQ', 0, '', 'oW895tTFztEz j6JmDbohKrQ9', 'us::erin::', 1, '01a2ce0b-04e0-775b-ab63-0b72c776c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '', '', '01a2ce0a-db6a-7000-863e-ba8bd0e0721b', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"91736c3b4ec48c5bad8bbd50472191eb\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798753147766, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2ce0a-e683-7cd2-a204-e6ac780fc8e7"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2ce0a-e683-7cd2-a204-e6ac780fc8e7","question":6,"token":"SWJQ4G24KXQJ6RZC","asker":"01a2ce0a-e683-7cd2-a204-e6ac780fc8e7"},"token":"SWJQ4G24KXQJ6RZC","ordered":true}', 'queued', '', 1798753154209, 1798753148034, 0, 0, 0, 1798753214209, 4, 4, 'pGVP9CbUyyNjW4fAEYrCqQ', 0, '', '6-QOECViHIyn my70dUY9_fIF', 'us::erin::', 1, '01a2ce0a-db6e-719a-a6c8-9dc72d09c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-00fb-768b-848a-40724329c8e7', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2ce0b-00fb-768b-848a-40724329c8e7', 'langgraph-idle', '', '01a2ce0b-00fb-7000-9963-6c0cccb1ea8c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"7e603e47e7a652fa256177ee34067126\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798753157373, 'completed', 1, 'ta::acme::langgraph::agent-633e0210-c373-84ea-917d-e47824c325ed', '', '', '', '', '', '', '', '', '', '', 1798753158359, 1798753157580, 1798753158359, 0, 0, 0, 4, 4, 'cuyWVQAjAXL1aPQLCol5BA', 0, '', 'SQU5AaJ9i1Dy n87PKKKXcd8h', 'us::erin::', 1, '01a2ce0b-00fb-768b-848a-40724329c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', 'pydantic-idle', '', '01a2ce0b-0b53-7000-bab8-9d4feb99079e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"6a40f5023654849cb4b3ae410699a728\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798753160074, 'completed', 1, 'ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', '', '', '', '', '', '', '', '', '', '', 1798753165492, 1798753160385, 1798753165492, 0, 0, 0, 4, 4, 'yBRGmOkC_WAEhxFdl3r_6A', 0, '', 'qDQ8170NVK43 3fUHFvExoBnZ', 'us::erin::', 1, '01a2ce0b-0b5a-7efe-bb2f-5f9ee7ecc8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-20be-794c-bb48-46d5809ac8e7', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2ce0b-20be-794c-bb48-46d5809ac8e7', 'pydantic-purchase', '', '01a2ce0b-20be-7000-a2f8-e721f1d87c82', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798753165505, 'completed', 1, 'ta::acme::pydantic::agent-9461d18c-b33e-8f19-ab56-feedb4a769db', '', '', '', '', '', '', '', '', '', '', 1798753166206, 1798753165546, 1798753166206, 0, 0, 0, 3, 3, '5TnDeOpkqXn_rLwNEMU5-Q', 0, '', 'sqE4HiZIlQYc zTTd2FXpFnrU', 'us::erin::', 1, '01a2ce0b-20be-794c-bb48-46d5809ac8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-2386-73d9-828b-6261ad81c8e7', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2ce0b-2386-73d9-828b-6261ad81c8e7', 'pydantic-purchase', '', '01a2ce0b-2384-7000-84cc-01094aa22ac3', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798753166214, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799357969935,"timeout":604800000,"key":"2bc933ceaf36a3b7770d0e6e60509d68","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=","choices":["approve","deny"],"decisions":{"tool-approved":"approve","tool-denied":"deny"}},"token":"RHOPHHAXGBIV2U7Y"}', 'queued', '', 1798753169939, 1798753166232, 0, 0, 0, 1799357969935, 3, 3, '5YDn-0TmzFilt6wCOXsJdg', 0, '', 'v5CSRZvSkfOx ON_IDBwzAw2i', 'us::erin::', 1, '01a2ce0b-2386-73d9-828b-6261ad81c8e7', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798753142957297 30472 57', 2209279);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798753159949162 30464 66', 4429917);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798753169914366 30473 71', 32546);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798753169915116 30473 71', 33173);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798752938042, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_additions_id_seq', 8, true);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 48, true);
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
