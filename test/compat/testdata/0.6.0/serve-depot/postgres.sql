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
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 1, 1798753193349, 'vm-5055', 'connect', 'ag::acme::openai::1', 'connect', '6d3c0720-dded-4946-924b-0efc78a892c3', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 2, 1798753194475, 'vm-5055', 'connect', 'us::erin::main', 'connect', 'ead10a36-9b87-42cc-b3d6-4c905d110067', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 3, 1798753194703, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::openai', 'ok', '', '01a2ce0b-9269-7189-a995-0a6e4f316c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 4, 1798753195629, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::openai', 'ok', '', '01a2ce0b-963d-7307-b4e9-77e9721f6c06', 2);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 5, 1798753197263, 'vm-5055', 'connect', 'ag::acme::go::1', 'connect', 'b39e78ec-a312-4239-8401-4c10ff4fa8a4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 6, 1798753204905, 'vm-5055', 'connect', 'ag::acme::python::1', 'connect', '165dd0cb-1df3-4f41-a9f6-8bb0e4a74918', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 7, 1798753211226, 'vm-5055', 'connect', 'ag::acme::typescript::1', 'connect', '5293e5d0-67f0-4dc7-abff-a839df1dbeb2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 8, 1798753212238, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2ce0b-d730-788f-8af1-532396916c06', 3);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 9, 1798753212683, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 10, 1798753212761, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 4);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 11, 1798753213389, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce0b-dbc7-761a-b89a-1a401d256c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 12, 1798753214466, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 13, 1798753215570, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce0b-e436-748e-ac7f-5e5392866c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 14, 1798753216313, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 15, 1798753217817, 'vm-5055', 'connect', 'ag::acme::go::1', 'disconnect', 'b39e78ec-a312-4239-8401-4c10ff4fa8a4', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 16, 1798753217874, 'vm-5055', 'connect', 'ag::acme::python::1', 'disconnect', '165dd0cb-1df3-4f41-a9f6-8bb0e4a74918', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 17, 1798753217975, 'vm-5055', 'connect', 'ag::acme::typescript::1', 'disconnect', '5293e5d0-67f0-4dc7-abff-a839df1dbeb2', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 18, 1798753218161, 'vm-5055', 'connect', 'ag::acme::go::2', 'connect', '98788081-a5be-44e0-b1c4-569f8326e68d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 19, 1798753223081, 'vm-5055', 'connect', 'ag::acme::python::2', 'connect', 'd61ce1db-f0f5-43e5-829c-3e0f26aca963', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 20, 1798753227572, 'vm-5055', 'connect', 'ag::acme::typescript::2', 'connect', 'f3400080-df2f-4ed0-8a5a-35d5d8d03626', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 21, 1798753228744, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2ce0c-177b-757d-ab1e-2b1b27386c06', 2);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 22, 1798753229225, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2ce0c-199c-755c-b6ae-bb6664206c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 23, 1798753229690, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 24, 1798753230236, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 25, 1798753232217, 'vm-5055', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce0c-2537-7323-b8fe-d612684e6c06', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 26, 1798753234262, 'vm-5055', 'connect', 'ag::acme::go::2', 'disconnect', '98788081-a5be-44e0-b1c4-569f8326e68d', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 27, 1798753234343, 'vm-5055', 'connect', 'ag::acme::python::2', 'disconnect', 'd61ce1db-f0f5-43e5-829c-3e0f26aca963', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 28, 1798753234484, 'vm-5055', 'connect', 'ag::acme::typescript::2', 'disconnect', 'f3400080-df2f-4ed0-8a5a-35d5d8d03626', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 29, 1798753239983, 'vm-5055', 'connect', 'ag::acme::typescript::rollback', 'connect', 'd9b08fc9-909f-4ef8-94d1-bc7b91c73f5d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 30, 1798753241357, 'vm-5055', 'connect', 'ag::acme::go::rollback', 'connect', 'ec4f991f-4f1d-444a-8f95-c8863715db05', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 31, 1798753249112, 'vm-5055', 'connect', 'ag::acme::python::rollback', 'connect', '3fe316c2-4f05-4585-852e-5d6f538875a0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 32, 1798753249313, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0b-d810-7354-969e-d3f86e476c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 33, 1798753249462, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 34, 1798753249687, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0c-18dd-733f-b970-61a510556c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 35, 1798753249904, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 36, 1798753250111, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0b-da13-7a02-809a-074f4cdd6c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 37, 1798753250478, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 38, 1798753250769, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0c-2537-7323-b8fe-d612684e6c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 39, 1798753251110, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0b-dbc7-761a-b89a-1a401d256c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 40, 1798753251353, 'vm-5055', 'task', 'us::erin::main', 'reply', '01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 41, 1798753252624, 'vm-5055', 'operator', 'compat', 'calls read titles', 'us::erin', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 42, 1798753261033, 'vm-5055', 'operator', 'compat', 'agent pause', 'tb::acme::go', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 43, 1798753261846, 'vm-5055', 'operator', 'compat', 'agent pause', 'tb::acme::python', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 44, 1798753262444, 'vm-5055', 'operator', 'compat', 'agent pause', 'tb::acme::typescript', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 45, 1798753264896, 'vm-5055', 'connect', 'ag::acme::typescript::rollback', 'disconnect', 'd9b08fc9-909f-4ef8-94d1-bc7b91c73f5d', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 46, 1798753264919, 'vm-5055', 'connect', 'ag::acme::go::rollback', 'disconnect', 'ec4f991f-4f1d-444a-8f95-c8863715db05', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 47, 1798753264997, 'vm-5055', 'connect', 'ag::acme::python::rollback', 'disconnect', '3fe316c2-4f05-4585-852e-5d6f538875a0', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 48, 1798753265268, 'vm-5055', 'operator', 'compat', 'agent resume', 'tb::acme::go', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('e12e2d2989d53f18', 49, 1798753265602, 'vm-5055', 'operator', 'compat', 'agent resume', 'tb::acme::python', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.call_defaults VALUES ('acme', 'openai', '', 'queue', 1798753194388, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'openai', 'ag::acme::openai::1', 'queue', 1798753194388, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798753197305, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798753204963, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798753212061, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::2', 'queue', 1798753218263, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::2', 'queue', 1798753223121, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::2', 'queue', 1798753228282, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798753240904, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::rollback', 'queue', 1798753240904, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798753241411, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::rollback', 'queue', 1798753241411, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798753249150, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::rollback', 'queue', 1798753249150, 1);
INSERT INTO public.call_failures VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 0, 'acme', 1798753255978, 226, '{"description":"the call has version 2, which no connected handler takes","worker":"","version":1}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 0, 'acme', 1798753256050, 226, '{"description":"the call has version 2, which no connected handler takes","worker":"","version":1}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 0, 'acme', 1798753256172, 469, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 0, 'acme', 1798753257027, 226, '{"description":"the call has version 2, which no connected handler takes","worker":"","version":1}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 0, 'acme', 1798753257139, 457, '{"description":"the handler has not repeated the step ''charge'' and a question with the key ''ship'', and needs the step ''pay''","worker":"ag::acme::python::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step ''pay''"}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 0, 'acme', 1798753259124, 457, '{"description":"the handler has not repeated the step ''charge'' and a question with the key ''ship'', and needs the step ''pay''","worker":"ag::acme::python::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step ''pay''"}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 0, 'acme', 1798753259998, 523, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"; if the code is unchanged and loops over a map, sort the keys","worker":"ag::acme::go::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 0, 'acme', 1798753260060, 523, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"; if the code is unchanged and loops over a map, sort the keys","worker":"ag::acme::go::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_failures VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 0, 'acme', 1798753264426, 469, '{"description":"the handler has not repeated the step \"charge\" and a question with the key \"ship\", and needs the step \"pay\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"],"keys":{"ask:8817249934ac4c1f30ca464eaefb0919#0":"ship"},"inserted":"the step \"pay\""}', '');
INSERT INTO public.call_journal VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'hH8lCYGL7dSfJRyCpaytpw', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', 'zv-qYGummdVfZ8cZRDo0Vw', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 3, 'acme', '\x593808da93a604909fdba45b9c1ebcd3', '', 'irzMzZqe8pOioZZFsuinCw', 1, 657, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'oftRWVlvIfScqjWtxf0J0Q', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', 'AR4Wd065aNa-5a7RoiTf_A', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 3, 'acme', '\x593808da93a604909fdba45b9c1ebcd3', '', 'uyiCu5CLPPeOAKjeCHtApg', 1, 657, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'kEBFH9QcqBGXlMpvGMjrKg', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', 'i8sIlJ0t8edk7hFfdFck2g', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 3, 'acme', '\xccdec266a834f596695b4c5b03b6a0b6', '', 'OxY3lcE1yKKsshoAku9OxA', 2, 693, 244, 0, '\x0a320806122a737465703a726f756e64203120746f6f6c2070617920376231326538343032386236393430322031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 4, 'acme', '\xf546d2331bf5852988a87681f58d4afd', '', '90tMJMIZpttkQumJnzyUUg', 3, 934, 241, 0, '\x0a2f08061227737465703a726f756e642031206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 5, 'acme', '\x67a2b263fc7474c0d3cb453a8062382a', '', 'AtNjmQ_1_XMkqSCUkQQ0XA', 3, 1142, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', 1, 'acme', '\x0a7579dde7c54e25667ea341c1208b0f', '', 'GCE-dkomXVCbNKc6Gp3dpA', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d73ca050170010a1c0806120d737465703a6368617267652330520920eaaeaff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', 2, 'acme', '\xc886f20afc982cc24c347c02561f2654', '1.3.1798753212351', '-bkqDkMxfSmiwoNUX_ppCQ', 1, 708, 436, 0, '\x0a110802120d737465703a63686172676523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d73ca050170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020bfafaff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323132333531');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 1, 'acme', '\x64444e6eaa7cc49a4bb4a917f344ef97', '', 'qFyh0gI1FhC_UNGBGj3HNQ', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d73ca050170010a1c0806120d737465703a63686172676523305209208bb0aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 1, 'acme', '\x8442c68b1afcbc487882647423402ff7', '', 'fDMaCPlV6j23FEtJdaq8dQ', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d73ca050170010a1c0806120d737465703a6368617267652330520920d4b0aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 2, 'acme', '\x1b980d4887508689e026553c6fb2315e', '', 'RiLsyevfVC-4T-OI5ZtsTg', 1, 515, 243, 0, '\x0a110802120d737465703a63686172676523300a1e0801120c6d657373616765733a302330180a35010000006d73ca05017001');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 2, 'acme', '\x095e011ba3209dacaef231c2d4c00e00', '1.3.1798753212594', 'Sq4zxcE3UJkL20LKnI-F6w', 1, 708, 436, 0, '\x0a110802120d737465703a63686172676523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d73ca050170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b2b1aff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323132353934');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 1, 'acme', '\xbeada81a0835654cc0e4c6944949ab1e', '', 'rC7jLM--N0BUsZm0hkQXlQ', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d73ca050170010a1c0806120d737465703a636861726765233052092095b2aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 2, 'acme', '\x1600aaae3949a6be6f1ff6b8ea94dada', '1.3.1798753212708', 'NLJQrmojeX7si384IfaDGg', 1, 708, 436, 0, '\x0a110802120d737465703a63686172676523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d73ca050170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020a4b2aff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323132373038');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 1, 'acme', '\xe5b19ad1a6a9e3f5a8825710ceebdd2c', '', 'GRu4PIdkzIRBbGCeDn_OPw', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120f4b2aff0ac34600170010a1c0806120d737465703a636861726765233052092090b3aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 2, 'acme', '\x25a6cfd45f04442a67165756f7901807', '1.3.1798753212868', 'sGItFH_1ijuZPW1-3ziGnA', 1, 722, 449, 0, '\x0a180802120d737465703a636861726765233020afb3aff0ac340a7a0801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180e20bdb3aff0ac3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020c4b3aff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323132383638');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 1, 'acme', '\x2651e4f4eb95a59e72134be523dfe6b8', '', 'qVHdt3rb0UjTXZ32YFyasw', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a63686172676523301801208cb4aff0ac34600170010a1c0806120d737465703a636861726765233052092095b4aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 1, 'acme', '\x58608267642ee82769214b3e7051de39', '', 'EDUjDHqDKEsmvxGx88_goA', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120e3b4aff0ac34600170010a1c0806120d737465703a6368617267652330520920e6b4aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 2, 'acme', '\x5da600f84fd5ee89b6a3a9eb7f4bf353', '1.3.1798753213050', 'L1FB7mJK0BpQpK9QOXg39g', 1, 722, 449, 0, '\x0a180802120d737465703a636861726765233020f9b4aff0ac340a7a0801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120f9b4aff0ac3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020fab4aff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323133303530');
INSERT INTO public.call_journal VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 2, 'acme', '\xe3a8f19d1852fc003e23aebef5fb62cd', '', 'Dd5mFq27JY9seLZL25wwPw', 1, 527, 254, 0, '\x0a180802120d737465703a636861726765233020d6b4aff0ac340a220801120c6d657373616765733a302330180120d6b4aff0ac3435db52c99560017001');
INSERT INTO public.call_journal VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 1, 'acme', '\xfde7da2f31b4eeeecb07807ff64f2551', '', '_-53jFSxfHrUTiyZbCFfqA', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120c0b6aff0ac34600170010a1c0806120d737465703a6368617267652330520920d1b6aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 2, 'acme', '\x66d94e8472bb237e24165a86d626b38f', '1.3.1798753213297', 'Hidaf3klbTXvi6UQr9P7xQ', 1, 722, 449, 0, '\x0a180802120d737465703a636861726765233020f0b6aff0ac340a7a0801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120f1b6aff0ac3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020f1b6aff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323133323937');
INSERT INTO public.call_journal VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 1, 'acme', '\x0ee7399fc1cd3c9045736fc31052c7d6', '', '8SI-NIE6XoekR1wwQNKdnw', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920a0baaff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 2, 'acme', '\xabaae1ae94094b24d249c9142a2539ec', '1.3.1798753213962', 'QVIJKuZoN-L0scukcgFnwg', 1, 697, 433, 0, '\x0a110802120d737465703a63686172676523300a710801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a383831373234393933346163346331663330636134363465616566623039313923302091bcaff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323133393632');
INSERT INTO public.call_journal VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 1, 'acme', '\xbfff2ce516164f115afbcc119ea3d369', '', 'KjLwbMStCboTwJ_Eobhqbg', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a636861726765233052092083c2aff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 2, 'acme', '\xfc1a87b04cedb8b4e0258e26f6739032', '1.3.1798753214927', 'XhK0bnToZoPgOFg5MHukEQ', 1, 697, 433, 0, '\x0a110802120d737465703a63686172676523300a710801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020cfc3aff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323134393237');
INSERT INTO public.call_journal VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', 1, 'acme', '\x7e3f07fd6cf17801697401af4b7a4f81', '', 'ajVm9iAPFLuFvbzN4H3Y4g', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920cbcaaff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', 2, 'acme', '\x0356e603dee9a9a411887626c86cc15c', '1.3.1798753215998', 'vCplv0OkkqYQFtGz93T1BQ', 1, 697, 433, 0, '\x0a110802120d737465703a63686172676523300a710801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020fecbaff0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373533323135393938');
INSERT INTO public.call_journal VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 1, 'acme', '\x9b3ee23b43f89ad097d1de6c2773c74c', '', '_Z0TQBFLgJsS3RR9_2Holw', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920d4cfaff0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 2, 'acme', '\xac78c12f9ff379fe05fdad942a8808e4', '', 'XnLAGTBQC_1w5VvKcEDCAw', 1, 502, 238, 0, '\x0a110802120d737465703a63686172676523300a190801120c6d657373616765733a30233035db52c99560017001');
INSERT INTO public.call_journal VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 1, 'acme', '\x4066f97153b03bbfcfbee3fa80b81da7', '', 'vY7mbkt6kFS7MCdVwB854A', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a32233052000a1d0801120d737465703a636861726765233035010000006d73ca050170010a1c0806120d737465703a6368617267652330520920a5b0b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 2, 'acme', '\x856cc89c1ca0c960d66417e2ccd3b522', '', '1aeygY18CIFsWVtG5aIeVA', 2, 546, 274, 0, '\x0a110802120d737465703a63686172676523300a1f0801120d737465703a696e737572652330350100000038026d73ca050170010a1c0806120d737465703a696e737572652330520920c7b0b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 3, 'acme', '\x172e28c1b3f436126aaf56d7ef5e3e88', '1.5.1798753228919', 'bWxHwKNQ8mftGYvi-Gp9GA', 2, 982, 436, 0, '\x0a110802120d737465703a696e7375726523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d73ca050170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020f7b0b0f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938373533323238393139');
INSERT INTO public.call_journal VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 1, 'acme', '\x746cad25748c7681fdd219221bce9759', '', 'sUqXAne_mgqpUwiqSGYitg', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a32233052000a1d0801120d737465703a636861726765233035010000006d73ca050170010a1c0806120d737465703a63686172676523305209209fb2b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 2, 'acme', '\xea80ccb2f65b1006425cda5f09c39db8', '', 'R8adlWERDEX2_wAF5NdtIg', 2, 546, 274, 0, '\x0a110802120d737465703a63686172676523300a1f0801120d737465703a696e737572652330350100000038026d73ca050170010a1c0806120d737465703a696e737572652330520920a9b2b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 3, 'acme', '\x058532d0ca9831b168ae51d6aa0185de', '1.5.1798753229107', 'XmxNJEefZdf3gV8yzICOnw', 2, 982, 436, 0, '\x0a110802120d737465703a696e7375726523300a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d73ca050170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b3b2b0f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938373533323239313037');
INSERT INTO public.call_journal VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 1, 'acme', '\xe2068ae252e31d11d5ac0398bccdc692', '', 'BkNZK__sHfENRTvXB7eHPA', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a32233052000a1e0801120d737465703a636861726765233018012085b4b0f0ac34600170010a1c0806120d737465703a6368617267652330520920a4b4b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 2, 'acme', '\x6e0c885879a9873bf456c7a21e7745cf', '', 'urU4aKCpc9TMmkxQDIQCDg', 2, 560, 287, 0, '\x0a180802120d737465703a636861726765233020ddb4b0f0ac340a250801120d737465703a696e737572652330180120deb4b0f0ac3435db52c9953802600170010a1c0806120d737465703a696e73757265233052092087b5b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 3, 'acme', '\x204feee6f537618d75daa94ff05d877f', '1.5.1798753229466', 'TPvXXjsH_2PKVX9hcT-e3A', 2, 1009, 449, 0, '\x0a180802120d737465703a696e7375726523302097b5b0f0ac340a7a0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923301803209ab5b0f0ac343504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a38383137323439393334616334633166333063613436346561656662303931392330209ab5b0f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938373533323239343636');
INSERT INTO public.call_journal VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 1, 'acme', '\x715612d8aa9766bca6b2624a46712625', '', 'Ie3rIa4y5MlW6XOiO1_8eQ', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a32233052000a1e0801120d737465703a6368617267652330180120ecb7b0f0ac34600170010a1c0806120d737465703a636861726765233052092088b8b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 2, 'acme', '\xe7197310287d4bf5f47ebe8a7a520926', '', 'lkVb61Pa7tIqDGX_w7McmA', 2, 560, 287, 0, '\x0a180802120d737465703a636861726765233020d4b8b0f0ac340a250801120d737465703a696e737572652330180120d4b8b0f0ac3435db52c9953802600170010a1c0806120d737465703a696e73757265233052092090b9b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 3, 'acme', '\x80e89f5e7a7af4b180d9c500e07fd2f4', '1.5.1798753230013', '0Tp_l5mbukxu-ft4C1G8oQ', 2, 1009, 449, 0, '\x0a180802120d737465703a696e73757265233020bbb9b0f0ac340a7a0801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120bcb9b0f0ac343504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020bdb9b0f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938373533323330303133');
INSERT INTO public.call_journal VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 1, 'acme', '\xa8bac4d767d065c4c2c08897693deaca', '', 'BuPmP21O8qcXOaQlsGfKYw', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a32233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920edbdb0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 2, 'acme', '\xe05b9490cff29c04be9c07ec9faface7', '', 'O_HDpQAWAIWDTn8IWfTEWw', 2, 535, 271, 0, '\x0a110802120d737465703a63686172676523300a1c0801120d737465703a696e73757265233035db52c9953802600170010a1c0806120d737465703a696e737572652330520920a8c2b0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 3, 'acme', '\xe5d66225fa206718fa05dce192ae4ce0', '1.5.1798753231461', 'iEOQBOqnveRrd0qbrD3vtQ', 2, 968, 433, 0, '\x0a110802120d737465703a696e7375726523300a710801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020e5c4b0f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938373533323331343631');
INSERT INTO public.call_journal VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 1, 'acme', '\x04fd482f190aa00669a172dfdf2cd52b', '', 'jPzRZEruojMkvvkLawr9DA', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a32233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920dcccb0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 2, 'acme', '\x7801ccac517a991cfc9554283a03cbec', '', 'g_YZ_fjHV1jR0XvdpjNrMg', 2, 535, 271, 0, '\x0a110802120d737465703a63686172676523300a1c0801120d737465703a696e73757265233035db52c9953802600170010a1c0806120d737465703a696e737572652330520920fdceb0f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 3, 'acme', '\x03ea4ae7c24761374a0e37d84cc7cbb2', '1.5.1798753232987', 'eqqTDBoN0SW8vpx72u799w', 2, 968, 433, 0, '\x0a110802120d737465703a696e7375726523300a710801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170017a04736869700a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020e4d0b0f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938373533323332393837');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-idle', 'openai', '', '01a2ce0b-9269-7189-a995-0a6e4f316c06', 'openai_agents/#01798753195333/01a2ce0b-9269-7189-a995-0a6e4f316c06/7f9518aad29b2d8f/1/00000', 9223372036854775807, 0, 1174, '\x9591c501ba3d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4db7b22726f6c65223a202275736572222c2022636f6e74656e74223a205b7b2274797065223a2022696e7075745f74657874222c202274657874223a20226c6f6f6b227d2c207b2274797065223a2022696e7075745f74657874222c202274657874223a20225468652066696c6520276465736b2e706e67273a227d2c207b2274797065223a2022696e7075745f696d616765222c2022696d6167655f75726c223a2022646174613a696d6167652f706e673b6261736536342c595342776147393062773d3d222c202264657461696c223a20226175746f227d5d7dc49c7b226964223a20226d31222c2022636f6e74656e74223a205b7b22616e6e6f746174696f6e73223a205b5d2c202274657874223a20226c6f6f6b2b612070686f746f222c202274797065223a20226f75747075745f74657874227d5d2c2022726f6c65223a2022617373697374616e74222c2022737461747573223a2022636f6d706c65746564222c202274797065223a20226d657373616765227da6707265666978b06533623063343432393866633163313482d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139343836303063666231622f6974656d73c40f2303680d6774bebdad51c956d3f5eaa6616e73776572c4293d82a8626f6f6b6d61726bb35b5b5d2c207b22223a205b31322c20305d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2ce0b-963d-7307-b4e9-77e9721f6c06', 'openai_agents/#01798753195931/01a2ce0b-963d-7307-b4e9-77e9721f6c06/11e477d9e4fa2db7/1/00000', 1, 0, 982, '\x9591c4fc3d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4247b22636f6e74656e74223a202268656c6c6f222c2022726f6c65223a202275736572227dc4957b226964223a20226d31222c2022636f6e74656e74223a205b7b22616e6e6f746174696f6e73223a205b5d2c202274657874223a202268656c6c6f222c202274797065223a20226f75747075745f74657874227d5d2c2022726f6c65223a2022617373697374616e74222c2022737461747573223a2022636f6d706c65746564222c202274797065223a20226d657373616765227da6707265666978b06533623063343432393866633163313482d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139353733323436643766302f6974656d73c40f238901919a78cf83f400a15152228fa6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b352c20305d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'openai_agents/#01798753196261/01a2ce0b-97fd-7388-acd0-16a0c5446c06/dc4df5f7817445ff/1/00000', 9223372036854775807, 0, 791, '\x9591c4633d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227da6707265666978b06466313338666161636532343264663282d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139363230353066306235392f6974656d73c40f23b4dbff4c48e768c3cd78dcb5ff36a6726f756e6473c4023d90c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'openai_agents/#01798753196398/01a2ce0b-97fd-7388-acd0-16a0c5446c06/6517b9b628c29fd1/1/00000', 9223372036854775807, 0, 1143, '\x9592c501413d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e93c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc48d7b2263616c6c5f6964223a2022706179222c20226f7574707574223a202254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b064663133386661616365323432646632c4513d91c44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139363230353066306235392f6974656d73c40f230e65f059914b9f6cbdebeff90ac4a6726f756e6473c40f2393bc2d8f8b8fb4f144564c7e7611c2c2d920726f756e642030206d6f64656c20666331643264336266316535383630662031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'openai_agents/#01798753196576/01a2ce0b-97fd-7388-acd0-16a0c5446c06/49f3565bd1299bd1/1/00000', 9223372036854775807, 0, 1069, '\x9592c4473dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc4f83d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e93c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b06466313338666161636532343264663282ad726573756c74206f6620706179c40f2308c528725f9acf94ed7941f39f32d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139363230353066306235392f6974656d73c40f23455baf50b78dd8000e125e0ef3ecc2c2d923726f756e64203120746f6f6c2070617920376231326538343032386236393430322031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'openai_agents/#01798753196768/01a2ce0b-97fd-7388-acd0-16a0c5446c06/df52725cae865c69/1/00000', 9223372036854775807, 0, 1461, '\x9592c4e83d93c44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc501d93d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e95c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc48e7b2263616c6c5f6964223a202273686970222c20226f7574707574223a202254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b06466313338666161636532343264663283ad726573756c74206f6620706179c0a6726f756e6473c40f23e13050f24a5944b07bfb59d7cefad9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139363230353066306235392f6974656d73c40f23f56afc99914a59ca84ffd087eefec2c2d920726f756e642031206d6f64656c20666331643264336266316535383630662031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'openai_agents/#01798753196945/01a2ce0b-97fd-7388-acd0-16a0c5446c06/3ac8a63506bba46c/1/00000', 9223372036854775807, 0, 1264, '\x9592c501b53d86a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e95c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc46a7b2263616c6c5f6964223a202273686970222c20226f7574707574223a202254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227da6707265666978b064663133386661616365323432646632c4363d82a86f63636173696f6ed922726f756e64203220746f6f6c20736869702036613233346133616537326133613332a5676976656ec283b47175657374696f6e732061626f75742073686970c4203d91bd726f756e64203220736869702033656636666633663661616531393332d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383735333139363230353066306235392f6974656d73c40f233cc7a52f9fd7a1bc4051eea2de7db0617070726f76616c206f662073686970c40f234cf5baa061f26400680d51a6cbcdc2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 0, 1, 1174, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 0, 1, 982, 1);
INSERT INTO public.call_state_bases VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 1, 6, 6710, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 584, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b226964223a226d31222c22636f6e74656e74223a5b7b22616e6e6f746174696f6e73223a5b5d2c2274657874223a226c6f6f6b2b612070686f746f222c2274797065223a226f75747075745f74657874227d5d2c22726f6c65223a22617373697374616e74222c22737461747573223a22636f6d706c65746564222c2274797065223a226d657373616765227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798753195276, 97, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 577, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b226964223a226d31222c22636f6e74656e74223a5b7b22616e6e6f746174696f6e73223a5b5d2c2274657874223a2268656c6c6f222c2274797065223a226f75747075745f74657874227d5d2c22726f6c65223a22617373697374616e74222c22737461747573223a22636f6d706c65746564222c2274797065223a226d657373616765227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798753195874, 23, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 512, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b22617267756d656e7473223a227b7d222c2263616c6c5f6964223a22706179222c226e616d65223a22706179222c2274797065223a2266756e6374696f6e5f63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798753196463, 86, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'round 1 tool pay 7b12e84028b69402 1', 'acme', 1, 0, 'application/json', 211, '\x7b227479706564223a6e756c6c2c2266616c6c6261636b223a2270616964227d', '', 1798753196604, 34, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'round 1 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 514, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b22617267756d656e7473223a227b7d222c2263616c6c5f6964223a2273686970222c226e616d65223a2273686970222c2274797065223a2266756e6374696f6e5f63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798753196817, 26, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753212295, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753212431, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753212553, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753212697, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753212825, 28, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753213020, 8, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753213075, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753213305, 16, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753213837, 38, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753215176, 21, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753215937, 47, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753216625, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753228874, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 'insure', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753228897, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753229091, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 'insure', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798753229100, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753229388, 30, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753229489, 41, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753229870, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753230004, 59, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753231034, 63, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753231301, 26, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753232688, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798753232981, 19, 1);
INSERT INTO public.callback_key VALUES ('ec9421d0-8714-4446-b4d5-a9c84d0668608d5aa908-7cf3-49e0-aa0f-806cadf9f762');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'openai-idle', '\x6c6f6f6b', 0, 1798753194616, 1798753194616, '01a2ce0b-9269-7189-a995-0a6e4f316c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'openai-purchase', '\x68656c6c6f', 0, 1798753196029, 1798753196029, '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-old', '\x6f6c64', 0, 1798753212214, 1798753212214, '01a2ce0b-d730-788f-8af1-532396916c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-message', '\x6d657373616765', 0, 1798753212391, 1798753212391, '01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-old', '\x6f6c64', 0, 1798753212760, 1798753212760, '01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-message', '\x6d657373616765', 0, 1798753212910, 1798753212910, '01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-old', '\x6f6c64', 0, 1798753215542, 1798753215542, '01a2ce0b-e436-748e-ac7f-5e5392866c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-message', '\x6d657373616765', 0, 1798753216308, 1798753216308, '01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-new', '\x6e6577', 0, 1798753228703, 1798753228703, '01a2ce0c-177b-757d-ab1e-2b1b27386c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-new', '\x6e6577', 0, 1798753229212, 1798753229212, '01a2ce0c-199c-755c-b6ae-bb6664206c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-new', '\x6e6577', 0, 1798753230232, 1798753230232, '01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-renamed', '\x72656e616d6564', 0, 1798753249314, 1798753212432, '01a2ce0b-d810-7354-969e-d3f86e476c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-ahead', '\x6168656164', 0, 1798753249721, 1798753229021, '01a2ce0c-18dd-733f-b970-61a510556c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-ahead', '\x6168656164', 0, 1798753249916, 1798753229632, '01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-renamed', '\x72656e616d6564', 0, 1798753250166, 1798753212947, '01a2ce0b-da13-7a02-809a-074f4cdd6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-ahead', '\x6168656164', 0, 1798753250771, 1798753232212, '01a2ce0c-2537-7323-b8fe-d612684e6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-forgiven', '\x666f72676976656e', 0, 1798753250498, 1798753213142, '01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-forgiven', '\x666f72676976656e', 0, 1798753251397, 1798753214459, '01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-renamed', '\x72656e616d6564', 0, 1798753251147, 1798753213383, '01a2ce0b-dbc7-761a-b89a-1a401d256c06', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-forgiven', '\x666f72676976656e', 0, 1798753249462, 1798753212665, '01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.counters VALUES ('controls', 6);
INSERT INTO public.file_links VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 'f4093918dab9d44e61e6dd924d716b88', 'call', 1798753194616);
INSERT INTO public.files VALUES ('f4093918dab9d44e61e6dd924d716b88', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'GXQYZHH6I7CD4RIJGVV4VTPG6G', 'stored', 1798753194490, 1798756794590);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-31 21:39:26.901053');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-31 21:39:26.971868');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-31 21:39:26.981901');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-31 21:39:27.010968');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2026-12-31 21:39:27.051333');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2026-12-31 21:39:27.086394');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2026-12-31 21:39:27.137912');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2026-12-31 21:39:27.221557');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-31 21:39:23.773184');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-31 21:39:23.95742');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-31 21:39:24.054452');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-31 21:39:24.121705');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-31 21:39:24.197779');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-31 21:39:24.262359');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-31 21:39:24.329918');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-31 21:39:24.423307');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-31 21:39:24.501967');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-31 21:39:24.613965');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-31 21:39:24.685636');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-31 21:39:24.738335');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-31 21:39:24.932398');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-31 21:39:25.053921');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-31 21:39:25.123085');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-31 21:39:25.146194');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-31 21:39:25.213625');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-31 21:39:25.381941');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-31 21:39:25.458055');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-31 21:39:25.604568');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-31 21:39:25.616533');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-31 21:39:25.692245');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-31 21:39:25.719196');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-31 21:39:25.733451');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-31 21:39:25.803085');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-31 21:39:25.866304');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-31 21:39:26.002181');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-31 21:39:26.117529');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-31 21:39:26.195501');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-31 21:39:26.354469');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-31 21:39:26.412118');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-31 21:39:26.478251');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-31 21:39:26.509362');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-31 21:39:26.575922');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-31 21:39:26.654353');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-31 21:39:26.708963');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-31 21:39:26.748483');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-31 21:39:26.795824');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-31 21:39:26.814263');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-31 21:39:26.839734');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-31 21:39:26.86355');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2026-12-31 21:39:27.233049');
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 317993288851, 1798753169379, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 319784223702, 1798753169410, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 320244573296, 1798753169337, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 321606604968, 1798753169372, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::openai::1', 'ag::acme::openai::1', 'acme', 1798753193239, NULL, NULL, NULL, NULL, 1798753193269);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798753194374, NULL, NULL, NULL, NULL, 1798753194427);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798753197209, NULL, NULL, NULL, NULL, 1798753197216);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798753204837, NULL, NULL, NULL, NULL, 1798753204852);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798753211150, NULL, NULL, NULL, NULL, 1798753211163);
INSERT INTO public.marks VALUES ('ag::acme::go::2', 'ag::acme::go::2', 'acme', 1798753218112, NULL, NULL, NULL, NULL, 1798753218132);
INSERT INTO public.marks VALUES ('ag::acme::python::2', 'ag::acme::python::2', 'acme', 1798753223046, NULL, NULL, NULL, NULL, 1798753223057);
INSERT INTO public.marks VALUES ('ag::acme::typescript::2', 'ag::acme::typescript::2', 'acme', 1798753227502, NULL, NULL, NULL, NULL, 1798753227518);
INSERT INTO public.marks VALUES ('ag::acme::typescript::rollback', 'ag::acme::typescript::rollback', 'acme', 1798753239934, NULL, NULL, NULL, NULL, 1798753239961);
INSERT INTO public.marks VALUES ('ag::acme::go::rollback', 'ag::acme::go::rollback', 'acme', 1798753241285, NULL, NULL, NULL, NULL, 1798753241296);
INSERT INTO public.marks VALUES ('ag::acme::python::rollback', 'ag::acme::python::rollback', 'acme', 1798753249082, NULL, NULL, NULL, NULL, 1798753249097);
INSERT INTO public.members VALUES ('erin', 'acme', 1798756794000, 0, 1, 1798753194398);
INSERT INTO public.packed_events VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 1, 1, 'status', 'queued', '', '\x', 1798753194616, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 2, 1, 'status', 'running', '', '\x', 1798753194774, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798753195276, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 4, 1, 'text', '', '', '\x6c6f6f6b2b612070686f746f', 1798753195370, 1, 2, 387, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', 5, 1, 'status', 'completed', '', '\x', 1798753195543, 1, 2, 451, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 1, 1, 'status', 'queued', '', '\x', 1798753195581, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 2, 1, 'status', 'running', '', '\x', 1798753195659, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798753195874, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 4, 1, 'text', '', '', '\x68656c6c6f', 1798753195957, 1, 2, 380, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', 5, 1, 'status', 'completed', '', '\x', 1798753196011, 1, 2, 444, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 1, 1, 'status', 'queued', '', '\x', 1798753196029, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 2, 1, 'status', 'running', '', '\x', 1798753196103, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798753196411, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798753196411, 1, 2, 484, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798753196604, 1, 3, 650, 0, '{"step":"round 1 tool pay 7b12e84028b69402 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798753196774, 1, 4, 833, 0, '{"step":"round 1 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798753196774, 1, 5, 1008, 0, '{"step":"round 1 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798753197010, 1, 5, 1401, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357996999,\"timeout\":604800000,\"key\":\"4866c948ab37fa8ebd7f6c025df82e76\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"6NOLOTZN7HW3ZUVD\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 1, 1, 'status', 'queued', '', '\x', 1798753212483, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 2, 1, 'status', 'running', '', '\x', 1798753212483, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753212650, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358012641,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"LZ2LL5PTOCQCWLOO\",\"ordered\":true,\"showing\":\"1.3.1798753212594\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 1, 1, 'status', 'queued', '', '\x', 1798753212665, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 2, 1, 'status', 'running', '', '\x', 1798753212684, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753212741, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358012719,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"G5TD3JTFUAFZEDQR\",\"ordered\":true,\"showing\":\"1.3.1798753212708\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 1, 1, 'status', 'queued', '', '\x', 1798753212956, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 2, 1, 'status', 'running', '', '\x', 1798753213053, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753213116, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358013113,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"NICKCEKI4YC7B7N4\",\"ordered\":true,\"showing\":\"1.3.1798753213050\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 4, 1, 'input', '', '', '\x796573', 1798753250034, 0, 0, 436, 0, '{"by":"erin","operation":"EzlDMsdYXRlH"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 5, 1, 'status', 'queued', '', '\x', 1798753250013, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 6, 1, 'status', 'running', '', '\x', 1798753250498, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753250986, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753255986,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 1, 1, 'status', 'queued', '', '\x', 1798753213143, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 2, 1, 'status', 'running', '', '\x', 1798753213268, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753213351, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358013347,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"VXGGE55RW5WO3BG3\",\"ordered\":true,\"showing\":\"1.3.1798753213297\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 4, 1, 'input', '', '', '\x796573', 1798753250422, 0, 0, 436, 0, '{"by":"erin","operation":"HyDCJ-Wv-uLy"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 5, 1, 'status', 'queued', '', '\x', 1798753250403, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 6, 1, 'status', 'running', '', '\x', 1798753250722, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753251182, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753256182,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 1, 1, 'status', 'queued', '', '\x', 1798753213383, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 2, 1, 'status', 'running', '', '\x', 1798753213528, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753214447, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358014415,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"FIM5SUZ5H374TQZK\",\"ordered\":true,\"showing\":\"1.3.1798753213962\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 4, 1, 'input', '', '', '\x796573', 1798753251058, 0, 0, 436, 0, '{"by":"erin","operation":"0MPOyHAWAiau"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 5, 1, 'status', 'queued', '', '\x', 1798753251057, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 6, 1, 'status', 'running', '', '\x', 1798753251729, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753256172, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753261172,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 1, 1, 'status', 'queued', '', '\x', 1798753214459, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 2, 1, 'status', 'running', '', '\x', 1798753214897, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753215504, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358015480,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"2PN4L2XYIEJO2KDZ\",\"ordered\":true,\"showing\":\"1.3.1798753214927\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 4, 1, 'input', '', '', '\x796573', 1798753251342, 0, 0, 436, 0, '{"by":"erin","operation":"aNRaGEVtUV8W"}');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 5, 1, 'status', 'queued', '', '\x', 1798753251300, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 6, 1, 'status', 'running', '', '\x', 1798753251984, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753256148, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753261148,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 1, 1, 'status', 'queued', '', '\x', 1798753229021, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 2, 1, 'status', 'running', '', '\x', 1798753229078, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753229129, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358029122,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"ZYW7UPWL75L3JMKY\",\"ordered\":true,\"showing\":\"1.5.1798753229107\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 4, 1, 'input', '', '', '\x796573', 1798753249628, 0, 0, 436, 0, '{"by":"erin","operation":"gPRtY13qqKOw"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 5, 1, 'status', 'queued', '', '\x', 1798753249606, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', 6, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753249949, 0, 0, 690, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753254949,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 1, 1, 'status', 'queued', '', '\x', 1798753229632, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 2, 1, 'status', 'running', '', '\x', 1798753229778, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753230170, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358030159,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"AA7BN2D62QS4BWSI\",\"ordered\":true,\"showing\":\"1.5.1798753230013\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 4, 1, 'input', '', '', '\x796573', 1798753249885, 0, 0, 436, 0, '{"by":"erin","operation":"jtk-sDOSn4vb"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 5, 1, 'status', 'queued', '', '\x', 1798753249879, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 6, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753250179, 0, 0, 690, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753255179,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 1, 1, 'status', 'queued', '', '\x', 1798753232212, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 2, 1, 'status', 'running', '', '\x', 1798753232416, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753233467, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358033444,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"PUODIE735L7JBZSO\",\"ordered\":true,\"showing\":\"1.5.1798753232987\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 4, 1, 'input', '', '', '\x796573', 1798753250753, 0, 0, 436, 0, '{"by":"erin","operation":"c_piD1qSg1CB"}');
INSERT INTO public.packed_events VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 5, 1, 'status', 'queued', '', '\x', 1798753250737, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', 6, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753251110, 0, 0, 690, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798753256110,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.positions VALUES ('ag::acme::openai::1', 'ag::acme::openai::1', 1023, 1798753193239, 1798753193299);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798753194374, 1798753194454);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798753197209, 1798753197250);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798753204837, 1798753204878);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798753211150, 1798753211176);
INSERT INTO public.positions VALUES ('ag::acme::go::2', 'ag::acme::go::2', 1023, 1798753218112, 1798753218149);
INSERT INTO public.positions VALUES ('ag::acme::python::2', 'ag::acme::python::2', 1023, 1798753223046, 1798753223060);
INSERT INTO public.positions VALUES ('ag::acme::typescript::2', 'ag::acme::typescript::2', 1023, 1798753227502, 1798753227558);
INSERT INTO public.positions VALUES ('ag::acme::typescript::rollback', 'ag::acme::typescript::rollback', 1023, 1798753239934, 1798753239967);
INSERT INTO public.positions VALUES ('ag::acme::go::rollback', 'ag::acme::go::rollback', 1023, 1798753241285, 1798753241349);
INSERT INTO public.positions VALUES ('ag::acme::python::rollback', 'ag::acme::python::rollback', 1023, 1798753249082, 1798753249105);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798753167438);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798753167528);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798753167553);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798753167553);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798753167553);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798753167553);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798753167554);
INSERT INTO public.task_counts VALUES ('acme', 'y1798753264433943 5194 100', 19, 16488, 26390);
INSERT INTO public.task_events VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753228961, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358028960,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"ITON7PFGDWCZRGJH\",\"ordered\":true,\"showing\":\"1.5.1798753228919\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 1, 1, 'status', 'queued', '', '\x', 1798753229212, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 2, 1, 'status', 'running', '', '\x', 1798753229270, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753229568, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358029546,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"B4YPVR6GKZTXPFUM\",\"ordered\":true,\"showing\":\"1.5.1798753229466\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 2, 1, 'status', 'running', '', '\x', 1798753230415, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 11, 1, 'status', 'queued', '', '\x', 1798753250367, 0, 0, 884, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 10, 1, 'status', 'running', '', '\x', 1798753250368, 0, 0, 820, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 13, 1, 'status', 'queued', '', '\x', 1798753250960, 0, 0, 1012, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 15, 1, 'status', 'queued', '', '\x', 1798753251315, 0, 0, 1140, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 18, 1, 'status', 'running', '', '\x', 1798753251557, 0, 0, 1332, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 17, 1, 'status', 'queued', '', '\x', 1798753251557, 0, 0, 1268, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 18, 1, 'status', 'running', '', '\x', 1798753251604, 0, 0, 1332, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 21, 1, 'status', 'queued', '', '\x', 1798753251887, 0, 0, 1524, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 21, 1, 'status', 'queued', '', '\x', 1798753251958, 0, 0, 1524, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 22, 1, 'status', 'running', '', '\x', 1798753251976, 0, 0, 1588, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 25, 1, 'status', 'queued', '', '\x', 1798753252215, 0, 0, 1780, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 26, 1, 'status', 'running', '', '\x', 1798753252363, 0, 0, 1844, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 40, 1, 'status', 'running', '', '\x', 1798753253829, 0, 0, 2740, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 42, 1, 'status', 'running', '', '\x', 1798753253898, 0, 0, 2868, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 43, 1, 'status', 'queued', '', '\x', 1798753254033, 0, 0, 2932, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 45, 1, 'status', 'queued', '', '\x', 1798753254174, 0, 0, 3060, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 47, 1, 'status', 'queued', '', '\x', 1798753254234, 0, 0, 3188, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 48, 1, 'status', 'running', '', '\x', 1798753254267, 0, 0, 3252, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 55, 1, 'status', 'queued', '', '\x', 1798753254763, 0, 0, 3700, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 55, 1, 'status', 'queued', '', '\x', 1798753254784, 0, 0, 3700, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 57, 1, 'status', 'queued', '', '\x', 1798753254907, 0, 0, 3828, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 58, 1, 'status', 'running', '', '\x', 1798753254956, 0, 0, 3892, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 58, 1, 'status', 'running', '', '\x', 1798753255006, 0, 0, 3892, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 59, 1, 'status', 'queued', '', '\x', 1798753255057, 0, 0, 3956, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 60, 1, 'status', 'running', '', '\x', 1798753255126, 0, 0, 4020, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 61, 1, 'status', 'queued', '', '\x', 1798753255156, 0, 0, 4084, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 61, 1, 'status', 'queued', '', '\x', 1798753255179, 0, 0, 4084, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 62, 1, 'status', 'running', '', '\x', 1798753255202, 0, 0, 4148, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 64, 1, 'status', 'running', '', '\x', 1798753255275, 0, 0, 4276, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 65, 1, 'status', 'queued', '', '\x', 1798753255313, 0, 0, 4340, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 66, 1, 'status', 'running', '', '\x', 1798753255335, 0, 0, 4404, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 65, 1, 'status', 'queued', '', '\x', 1798753255349, 0, 0, 4340, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 68, 1, 'status', 'running', '', '\x', 1798753255415, 0, 0, 4532, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 67, 1, 'status', 'queued', '', '\x', 1798753255424, 0, 0, 4468, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 69, 1, 'status', 'queued', '', '\x', 1798753255473, 0, 0, 4596, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 115, 1, 'status', 'queued', '', '\x', 1798753258634, 0, 0, 7540, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 10, 1, 'status', 'running', '', '\x', 1798753250094, 0, 0, 820, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 19, 1, 'status', 'queued', '', '\x', 1798753251717, 0, 0, 1396, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 23, 1, 'status', 'queued', '', '\x', 1798753252096, 0, 0, 1652, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 26, 1, 'status', 'running', '', '\x', 1798753252293, 0, 0, 1844, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 27, 1, 'status', 'queued', '', '\x', 1798753252380, 0, 0, 1908, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 27, 1, 'status', 'queued', '', '\x', 1798753252464, 0, 0, 1908, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 30, 1, 'status', 'running', '', '\x', 1798753252726, 0, 0, 2100, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 31, 1, 'status', 'queued', '', '\x', 1798753252742, 0, 0, 2164, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 91, 1, 'status', 'queued', '', '\x', 1798753257203, 0, 0, 6004, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 94, 1, 'status', 'running', '', '\x', 1798753257243, 0, 0, 6196, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 93, 1, 'status', 'queued', '', '\x', 1798753257286, 0, 0, 6132, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 95, 1, 'status', 'queued', '', '\x', 1798753257297, 0, 0, 6260, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 94, 1, 'status', 'running', '', '\x', 1798753257330, 0, 0, 6196, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 96, 1, 'status', 'running', '', '\x', 1798753257346, 0, 0, 6324, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 99, 1, 'status', 'queued', '', '\x', 1798753257562, 0, 0, 6516, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 102, 1, 'status', 'running', '', '\x', 1798753257789, 0, 0, 6708, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 103, 1, 'status', 'queued', '', '\x', 1798753257835, 0, 0, 6772, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 102, 1, 'status', 'running', '', '\x', 1798753257842, 0, 0, 6708, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 6, 1, 'status', 'running', '', '\x', 1798753249454, 0, 0, 564, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 7, 1, 'status', 'queued', '', '\x', 1798753249569, 0, 0, 628, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 6, 1, 'status', 'running', '', '\x', 1798753249606, 0, 0, 564, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 9, 1, 'status', 'queued', '', '\x', 1798753249985, 0, 0, 756, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 12, 1, 'status', 'running', '', '\x', 1798753250778, 0, 0, 948, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 13, 1, 'status', 'queued', '', '\x', 1798753250767, 0, 0, 1012, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 20, 1, 'status', 'running', '', '\x', 1798753251766, 0, 0, 1460, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 28, 1, 'status', 'running', '', '\x', 1798753252543, 0, 0, 1972, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 56, 1, 'status', 'running', '', '\x', 1798753254870, 0, 0, 3764, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 57, 1, 'status', 'queued', '', '\x', 1798753254938, 0, 0, 3828, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 59, 1, 'status', 'queued', '', '\x', 1798753255096, 0, 0, 3956, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 60, 1, 'status', 'running', '', '\x', 1798753255101, 0, 0, 4020, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 71, 1, 'status', 'queued', '', '\x', 1798753255579, 0, 0, 4724, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 73, 1, 'status', 'queued', '', '\x', 1798753256103, 0, 0, 4852, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 74, 1, 'status', 'running', '', '\x', 1798753256106, 0, 0, 4916, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 87, 1, 'status', 'queued', '', '\x', 1798753256815, 0, 0, 5748, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 87, 1, 'status', 'queued', '', '\x', 1798753256943, 0, 0, 5748, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 88, 1, 'status', 'running', '', '\x', 1798753256955, 0, 0, 5812, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 89, 1, 'status', 'queued', '', '\x', 1798753257026, 0, 0, 5876, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 100, 1, 'status', 'running', '', '\x', 1798753257680, 0, 0, 6580, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 104, 1, 'status', 'running', '', '\x', 1798753257947, 0, 0, 6836, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 106, 1, 'status', 'running', '', '\x', 1798753257973, 0, 0, 6964, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 105, 1, 'status', 'queued', '', '\x', 1798753258018, 0, 0, 6900, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 107, 1, 'status', 'queued', '', '\x', 1798753258082, 0, 0, 7028, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 109, 1, 'status', 'queued', '', '\x', 1798753258206, 0, 0, 7156, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 110, 1, 'status', 'running', '', '\x', 1798753258248, 0, 0, 7220, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 113, 1, 'status', 'queued', '', '\x', 1798753258408, 0, 0, 7412, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 116, 1, 'status', 'running', '', '\x', 1798753258721, 0, 0, 7604, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 117, 1, 'status', 'queued', '', '\x', 1798753258745, 0, 0, 7668, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 117, 1, 'status', 'queued', '', '\x', 1798753258785, 0, 0, 7668, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 118, 1, 'status', 'running', '', '\x', 1798753258788, 0, 0, 7732, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 129, 1, 'status', 'queued', '', '\x', 1798753259527, 0, 0, 8436, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 129, 1, 'status', 'queued', '', '\x', 1798753259550, 0, 0, 8436, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 130, 1, 'status', 'running', '', '\x', 1798753259556, 0, 0, 8500, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 130, 1, 'status', 'running', '', '\x', 1798753259578, 0, 0, 8500, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 135, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753259998, 0, 0, 8946, 8244, '{"wait":"{\"reason\":4,\"wake_ms\":1798753264998,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 1, 1, 'status', 'queued', '', '\x', 1798753230232, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753232148, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358032104,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"TOBQYFB2YVISAWJ4\",\"ordered\":true,\"showing\":\"1.5.1798753231461\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 8, 1, 'status', 'running', '', '\x', 1798753249938, 0, 0, 692, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 16, 1, 'status', 'running', '', '\x', 1798753251315, 0, 0, 1204, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 16, 1, 'status', 'running', '', '\x', 1798753251423, 0, 0, 1204, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 17, 1, 'status', 'queued', '', '\x', 1798753251438, 0, 0, 1268, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 19, 1, 'status', 'queued', '', '\x', 1798753251632, 0, 0, 1396, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 22, 1, 'status', 'running', '', '\x', 1798753251997, 0, 0, 1588, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 23, 1, 'status', 'queued', '', '\x', 1798753252045, 0, 0, 1652, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 24, 1, 'status', 'running', '', '\x', 1798753252178, 0, 0, 1716, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 24, 1, 'status', 'running', '', '\x', 1798753252186, 0, 0, 1716, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 25, 1, 'status', 'queued', '', '\x', 1798753252289, 0, 0, 1780, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 28, 1, 'status', 'running', '', '\x', 1798753252440, 0, 0, 1972, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 29, 1, 'status', 'queued', '', '\x', 1798753252530, 0, 0, 2036, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 30, 1, 'status', 'running', '', '\x', 1798753252610, 0, 0, 2100, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 32, 1, 'status', 'running', '', '\x', 1798753252933, 0, 0, 2228, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 34, 1, 'status', 'running', '', '\x', 1798753253023, 0, 0, 2356, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 37, 1, 'status', 'queued', '', '\x', 1798753253281, 0, 0, 2548, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 38, 1, 'status', 'running', '', '\x', 1798753253317, 0, 0, 2612, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 37, 1, 'status', 'queued', '', '\x', 1798753253346, 0, 0, 2548, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 39, 1, 'status', 'queued', '', '\x', 1798753253497, 0, 0, 2676, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 40, 1, 'status', 'running', '', '\x', 1798753253657, 0, 0, 2740, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 39, 1, 'status', 'queued', '', '\x', 1798753253722, 0, 0, 2676, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 41, 1, 'status', 'queued', '', '\x', 1798753253937, 0, 0, 2804, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 42, 1, 'status', 'running', '', '\x', 1798753254003, 0, 0, 2868, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 48, 1, 'status', 'running', '', '\x', 1798753254329, 0, 0, 3252, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 50, 1, 'status', 'running', '', '\x', 1798753254472, 0, 0, 3380, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 52, 1, 'status', 'running', '', '\x', 1798753254604, 0, 0, 3508, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 53, 1, 'status', 'queued', '', '\x', 1798753254642, 0, 0, 3572, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 53, 1, 'status', 'queued', '', '\x', 1798753254650, 0, 0, 3572, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 56, 1, 'status', 'running', '', '\x', 1798753254818, 0, 0, 3764, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 70, 1, 'status', 'running', '', '\x', 1798753255677, 0, 0, 4660, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 74, 1, 'status', 'running', '', '\x', 1798753256163, 0, 0, 4916, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 75, 1, 'status', 'queued', '', '\x', 1798753256195, 0, 0, 4980, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 76, 1, 'status', 'running', '', '\x', 1798753256287, 0, 0, 5044, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 77, 1, 'status', 'queued', '', '\x', 1798753256311, 0, 0, 5108, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 77, 1, 'status', 'queued', '', '\x', 1798753256347, 0, 0, 5108, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 79, 1, 'status', 'queued', '', '\x', 1798753256412, 0, 0, 5236, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 79, 1, 'status', 'queued', '', '\x', 1798753256446, 0, 0, 5236, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 80, 1, 'status', 'running', '', '\x', 1798753256449, 0, 0, 5300, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 4, 1, 'input', '', '', '\x796573', 1798753249288, 0, 0, 436, 0, '{"by":"erin","operation":"tWu6FVeUw5-L"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 5, 1, 'status', 'queued', '', '\x', 1798753249282, 0, 0, 500, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 4, 1, 'input', '', '', '\x796573', 1798753249451, 0, 0, 436, 0, '{"by":"erin","operation":"CaNR1GhQ3WQU"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 5, 1, 'status', 'queued', '', '\x', 1798753249416, 0, 0, 500, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 8, 1, 'status', 'running', '', '\x', 1798753249782, 0, 0, 692, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 7, 1, 'status', 'queued', '', '\x', 1798753249758, 0, 0, 628, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 9, 1, 'status', 'queued', '', '\x', 1798753250173, 0, 0, 756, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 14, 1, 'status', 'running', '', '\x', 1798753250978, 0, 0, 1076, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 32, 1, 'status', 'running', '', '\x', 1798753252871, 0, 0, 2228, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 41, 1, 'status', 'queued', '', '\x', 1798753253803, 0, 0, 2804, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 43, 1, 'status', 'queued', '', '\x', 1798753254119, 0, 0, 2932, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 44, 1, 'status', 'running', '', '\x', 1798753254130, 0, 0, 2996, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 44, 1, 'status', 'running', '', '\x', 1798753254161, 0, 0, 2996, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 45, 1, 'status', 'queued', '', '\x', 1798753254188, 0, 0, 3060, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 46, 1, 'status', 'running', '', '\x', 1798753254199, 0, 0, 3124, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 46, 1, 'status', 'running', '', '\x', 1798753254203, 0, 0, 3124, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 47, 1, 'status', 'queued', '', '\x', 1798753254294, 0, 0, 3188, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 49, 1, 'status', 'queued', '', '\x', 1798753254339, 0, 0, 3316, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 50, 1, 'status', 'running', '', '\x', 1798753254414, 0, 0, 3380, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 49, 1, 'status', 'queued', '', '\x', 1798753254426, 0, 0, 3316, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 51, 1, 'status', 'queued', '', '\x', 1798753254472, 0, 0, 3444, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 52, 1, 'status', 'running', '', '\x', 1798753254538, 0, 0, 3508, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 51, 1, 'status', 'queued', '', '\x', 1798753254538, 0, 0, 3444, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 54, 1, 'status', 'running', '', '\x', 1798753254704, 0, 0, 3636, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 54, 1, 'status', 'running', '', '\x', 1798753254726, 0, 0, 3636, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 72, 1, 'status', 'running', '', '\x', 1798753255910, 0, 0, 4788, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 75, 1, 'status', 'queued', '', '\x', 1798753256243, 0, 0, 4980, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 76, 1, 'status', 'running', '', '\x', 1798753256255, 0, 0, 5044, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 78, 1, 'status', 'running', '', '\x', 1798753256371, 0, 0, 5172, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 78, 1, 'status', 'running', '', '\x', 1798753256377, 0, 0, 5172, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 80, 1, 'status', 'running', '', '\x', 1798753256481, 0, 0, 5300, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 81, 1, 'status', 'queued', '', '\x', 1798753256509, 0, 0, 5364, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 82, 1, 'status', 'running', '', '\x', 1798753256560, 0, 0, 5428, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 86, 1, 'status', 'running', '', '\x', 1798753256754, 0, 0, 5684, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 86, 1, 'status', 'running', '', '\x', 1798753256803, 0, 0, 5684, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 101, 1, 'status', 'queued', '', '\x', 1798753257745, 0, 0, 6644, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 101, 1, 'status', 'queued', '', '\x', 1798753257775, 0, 0, 6644, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 114, 1, 'status', 'running', '', '\x', 1798753258473, 0, 0, 7476, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 113, 1, 'status', 'queued', '', '\x', 1798753258499, 0, 0, 7412, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 114, 1, 'status', 'running', '', '\x', 1798753258577, 0, 0, 7476, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 115, 1, 'status', 'queued', '', '\x', 1798753258667, 0, 0, 7540, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 116, 1, 'status', 'running', '', '\x', 1798753258681, 0, 0, 7604, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 119, 1, 'status', 'queued', '', '\x', 1798753258881, 0, 0, 7796, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 120, 1, 'status', 'running', '', '\x', 1798753258938, 0, 0, 7860, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 120, 1, 'status', 'running', '', '\x', 1798753258944, 0, 0, 7860, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 122, 1, 'status', 'running', '', '\x', 1798753259096, 0, 0, 7988, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 121, 1, 'status', 'queued', '', '\x', 1798753259101, 0, 0, 7924, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 122, 1, 'status', 'running', '', '\x', 1798753259183, 0, 0, 7988, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 127, 1, 'status', 'queued', '', '\x', 1798753259394, 0, 0, 8308, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 126, 1, 'status', 'running', '', '\x', 1798753259411, 0, 0, 8244, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 128, 1, 'status', 'running', '', '\x', 1798753259434, 0, 0, 8372, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 127, 1, 'status', 'queued', '', '\x', 1798753259458, 0, 0, 8308, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 12, 1, 'status', 'running', '', '\x', 1798753250587, 0, 0, 948, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 11, 1, 'status', 'queued', '', '\x', 1798753250646, 0, 0, 884, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 20, 1, 'status', 'running', '', '\x', 1798753251850, 0, 0, 1460, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 29, 1, 'status', 'queued', '', '\x', 1798753252610, 0, 0, 2036, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 31, 1, 'status', 'queued', '', '\x', 1798753252801, 0, 0, 2164, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 33, 1, 'status', 'queued', '', '\x', 1798753252950, 0, 0, 2292, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 33, 1, 'status', 'queued', '', '\x', 1798753253071, 0, 0, 2292, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 35, 1, 'status', 'queued', '', '\x', 1798753253140, 0, 0, 2420, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 34, 1, 'status', 'running', '', '\x', 1798753253162, 0, 0, 2356, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 36, 1, 'status', 'running', '', '\x', 1798753253189, 0, 0, 2484, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 35, 1, 'status', 'queued', '', '\x', 1798753253243, 0, 0, 2420, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 36, 1, 'status', 'running', '', '\x', 1798753253298, 0, 0, 2484, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 38, 1, 'status', 'running', '', '\x', 1798753253569, 0, 0, 2612, 2100, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 62, 1, 'status', 'running', '', '\x', 1798753255211, 0, 0, 4148, 3124, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 63, 1, 'status', 'queued', '', '\x', 1798753255243, 0, 0, 4212, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 63, 1, 'status', 'queued', '', '\x', 1798753255256, 0, 0, 4212, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 64, 1, 'status', 'running', '', '\x', 1798753255302, 0, 0, 4276, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 67, 1, 'status', 'queued', '', '\x', 1798753255383, 0, 0, 4468, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 66, 1, 'status', 'running', '', '\x', 1798753255393, 0, 0, 4404, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 68, 1, 'status', 'running', '', '\x', 1798753255500, 0, 0, 4532, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 70, 1, 'status', 'running', '', '\x', 1798753255522, 0, 0, 4660, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 69, 1, 'status', 'queued', '', '\x', 1798753255579, 0, 0, 4596, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 72, 1, 'status', 'running', '', '\x', 1798753255684, 0, 0, 4788, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 71, 1, 'status', 'queued', '', '\x', 1798753255756, 0, 0, 4724, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 73, 1, 'status', 'queued', '', '\x', 1798753255927, 0, 0, 4852, 4148, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 14, 1, 'status', 'running', '', '\x', 1798753251092, 0, 0, 1076, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 15, 1, 'status', 'queued', '', '\x', 1798753251110, 0, 0, 1140, 1076, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 104, 1, 'status', 'running', '', '\x', 1798753257863, 0, 0, 6836, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 103, 1, 'status', 'queued', '', '\x', 1798753257877, 0, 0, 6772, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 105, 1, 'status', 'queued', '', '\x', 1798753257921, 0, 0, 6900, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 106, 1, 'status', 'running', '', '\x', 1798753258082, 0, 0, 6964, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 108, 1, 'status', 'running', '', '\x', 1798753258131, 0, 0, 7092, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 107, 1, 'status', 'queued', '', '\x', 1798753258152, 0, 0, 7028, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 108, 1, 'status', 'running', '', '\x', 1798753258198, 0, 0, 7092, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 109, 1, 'status', 'queued', '', '\x', 1798753258266, 0, 0, 7156, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 110, 1, 'status', 'running', '', '\x', 1798753258287, 0, 0, 7220, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 111, 1, 'status', 'queued', '', '\x', 1798753258308, 0, 0, 7284, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 112, 1, 'status', 'running', '', '\x', 1798753258356, 0, 0, 7348, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 111, 1, 'status', 'queued', '', '\x', 1798753258357, 0, 0, 7284, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 112, 1, 'status', 'running', '', '\x', 1798753258427, 0, 0, 7348, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 118, 1, 'status', 'running', '', '\x', 1798753258827, 0, 0, 7732, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 119, 1, 'status', 'queued', '', '\x', 1798753258881, 0, 0, 7796, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 121, 1, 'status', 'queued', '', '\x', 1798753259002, 0, 0, 7924, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 123, 1, 'status', 'queued', '', '\x', 1798753259195, 0, 0, 8052, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 124, 1, 'status', 'running', '', '\x', 1798753259232, 0, 0, 8116, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 123, 1, 'status', 'queued', '', '\x', 1798753259261, 0, 0, 8052, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 125, 1, 'status', 'queued', '', '\x', 1798753259290, 0, 0, 8180, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 124, 1, 'status', 'running', '', '\x', 1798753259305, 0, 0, 8116, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 126, 1, 'status', 'running', '', '\x', 1798753259326, 0, 0, 8244, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 125, 1, 'status', 'queued', '', '\x', 1798753259358, 0, 0, 8180, 7220, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 128, 1, 'status', 'running', '', '\x', 1798753259503, 0, 0, 8372, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 135, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798753260060, 0, 0, 8946, 8244, '{"wait":"{\"reason\":4,\"wake_ms\":1798753265060,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 81, 1, 'status', 'queued', '', '\x', 1798753256544, 0, 0, 5364, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 82, 1, 'status', 'running', '', '\x', 1798753256576, 0, 0, 5428, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 83, 1, 'status', 'queued', '', '\x', 1798753256598, 0, 0, 5492, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 83, 1, 'status', 'queued', '', '\x', 1798753256656, 0, 0, 5492, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 84, 1, 'status', 'running', '', '\x', 1798753256674, 0, 0, 5556, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 84, 1, 'status', 'running', '', '\x', 1798753256680, 0, 0, 5556, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 85, 1, 'status', 'queued', '', '\x', 1798753256713, 0, 0, 5620, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 85, 1, 'status', 'queued', '', '\x', 1798753256746, 0, 0, 5620, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 88, 1, 'status', 'running', '', '\x', 1798753256991, 0, 0, 5812, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 89, 1, 'status', 'queued', '', '\x', 1798753257084, 0, 0, 5876, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 90, 1, 'status', 'running', '', '\x', 1798753257102, 0, 0, 5940, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 90, 1, 'status', 'running', '', '\x', 1798753257139, 0, 0, 5940, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 91, 1, 'status', 'queued', '', '\x', 1798753257181, 0, 0, 6004, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 92, 1, 'status', 'running', '', '\x', 1798753257197, 0, 0, 6068, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 93, 1, 'status', 'queued', '', '\x', 1798753257217, 0, 0, 6132, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 92, 1, 'status', 'running', '', '\x', 1798753257246, 0, 0, 6068, 5172, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 95, 1, 'status', 'queued', '', '\x', 1798753257371, 0, 0, 6260, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 96, 1, 'status', 'running', '', '\x', 1798753257404, 0, 0, 6324, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 97, 1, 'status', 'queued', '', '\x', 1798753257418, 0, 0, 6388, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 98, 1, 'status', 'running', '', '\x', 1798753257449, 0, 0, 6452, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 97, 1, 'status', 'queued', '', '\x', 1798753257449, 0, 0, 6388, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 98, 1, 'status', 'running', '', '\x', 1798753257499, 0, 0, 6452, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 99, 1, 'status', 'queued', '', '\x', 1798753257562, 0, 0, 6516, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 100, 1, 'status', 'running', '', '\x', 1798753257656, 0, 0, 6580, 6196, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 131, 1, 'status', 'queued', '', '\x', 1798753259578, 0, 0, 8564, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 132, 1, 'status', 'running', '', '\x', 1798753259615, 0, 0, 8628, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 131, 1, 'status', 'queued', '', '\x', 1798753259632, 0, 0, 8564, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 132, 1, 'status', 'running', '', '\x', 1798753259656, 0, 0, 8628, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 133, 1, 'status', 'queued', '', '\x', 1798753259662, 0, 0, 8692, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 134, 1, 'status', 'running', '', '\x', 1798753259681, 0, 0, 8756, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 133, 1, 'status', 'queued', '', '\x', 1798753259698, 0, 0, 8692, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', 134, 1, 'status', 'running', '', '\x', 1798753259716, 0, 0, 8756, 8244, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', 1, 1, 'status', 'queued', '', '\x', 1798753212214, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', 2, 1, 'status', 'running', '', '\x', 1798753212247, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753212370, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358012366,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"HBUVCPYS5H5QC6Z5\",\"ordered\":true,\"showing\":\"1.3.1798753212351\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 1, 1, 'status', 'queued', '', '\x', 1798753212397, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 2, 1, 'status', 'running', '', '\x', 1798753212397, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 3, 1, 'status', 'hibernated', '', '\x', 1798753212618, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830289212586,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 1, 1, 'status', 'queued', '', '\x', 1798753212760, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 2, 1, 'status', 'running', '', '\x', 1798753212769, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753212899, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358012894,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"6QEJ3D3BZYSO7VPC\",\"ordered\":true,\"showing\":\"1.3.1798753212868\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 1, 1, 'status', 'queued', '', '\x', 1798753212930, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 2, 1, 'status', 'running', '', '\x', 1798753212944, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 3, 1, 'status', 'hibernated', '', '\x', 1798753213122, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830289213116,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', 1, 1, 'status', 'queued', '', '\x', 1798753215542, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', 2, 1, 'status', 'running', '', '\x', 1798753215729, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798753216283, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799358016270,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"QBSL4FR5PQZYLIM6\",\"ordered\":true,\"showing\":\"1.3.1798753215998\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 1, 1, 'status', 'queued', '', '\x', 1798753216309, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 2, 1, 'status', 'running', '', '\x', 1798753216461, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 3, 1, 'status', 'hibernated', '', '\x', 1798753217118, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830289217098,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 1, 1, 'status', 'queued', '', '\x', 1798753228703, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', 2, 1, 'status', 'running', '', '\x', 1798753228800, 0, 0, 128, 0, '');
INSERT INTO public.tasks VALUES ('01a2ce0b-9269-7189-a995-0a6e4f316c06', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2ce0b-9269-7189-a995-0a6e4f316c06', 'openai-idle', '', '01a2ce0b-9265-7000-9fb4-ea002bf24254', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"f4093918dab9d44e61e6dd924d716b88\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798753194616, 'completed', 1, 'ag::acme::openai::1', '', '', '', '', '', '', '', '', '', '', 1798753195543, 1798753194774, 1798753195543, 0, 0, 0, 4, 4, 'r4VYwwVhVnQX--LC8DbsUg', 0, '', 'AG6jPiDBHPvK W-p9yF_6uHb1', 'us::erin::', 1, '01a2ce0b-9269-7189-a995-0a6e4f316c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-963d-7307-b4e9-77e9721f6c06', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2ce0b-963d-7307-b4e9-77e9721f6c06', 'openai-purchase', '', '01a2ce0b-9638-7000-911c-439dd389aef1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798753195581, 'completed', 1, 'ag::acme::openai::1', '', '', '', '', '', '', '', '', '', '', 1798753196011, 1798753195659, 1798753196011, 0, 0, 0, 3, 3, 'QsmetZSUn1dgZ04tPfkReA', 0, '', '8PL6Lk5fDA0h whd4zR0Bki7s', 'us::erin::', 1, '01a2ce0b-963d-7307-b4e9-77e9721f6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-97fd-7388-acd0-16a0c5446c06', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2ce0b-97fd-7388-acd0-16a0c5446c06', 'openai-purchase', '', '01a2ce0b-97f7-7000-9476-28fc8d83a06b', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798753196029, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799357996999,"timeout":604800000,"key":"4866c948ab37fa8ebd7f6c025df82e76","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"6NOLOTZN7HW3ZUVD"}', 'queued', '', 1798753197010, 1798753196103, 0, 0, 0, 1799357996999, 3, 3, 'Ri0rKQgg3B2J208NlNZX3A', 0, '', '6MEkL433xGRS pUIIHEXeIcRE', 'us::erin::', 1, '01a2ce0b-97fd-7388-acd0-16a0c5446c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-d730-788f-8af1-532396916c06', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce0b-d730-788f-8af1-532396916c06', 'go-old', '', '01a2ce0b-d72f-7000-b047-f76ba1b18621', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798753212214, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799358012366,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"HBUVCPYS5H5QC6Z5","ordered":true,"showing":"1.3.1798753212351"}', 'queued', '', 1798753212370, 1798753212247, 0, 0, 0, 1799358012366, 3, 3, '-bkqDkMxfSmiwoNUX_ppCQ', 0, '', 'wgDKBKGVc7de 06rGy-CFjzHo', 'us::erin::', 1, '01a2ce0b-d730-788f-8af1-532396916c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-d958-70d7-9c12-56a5a66b6c06', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce0b-d958-70d7-9c12-56a5a66b6c06', 'python-old', '', '01a2ce0b-d956-7000-a034-91519168ccc8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798753212760, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799358012894,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"6QEJ3D3BZYSO7VPC","ordered":true,"showing":"1.3.1798753212868"}', 'queued', '', 1798753212899, 1798753212769, 0, 0, 0, 1799358012894, 3, 3, 'sGItFH_1ijuZPW1-3ziGnA', 0, '', 'HkInIMdMib_H zOGM0R8PCGum', 'us::erin::', 1, '01a2ce0b-d958-70d7-9c12-56a5a66b6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-d7e7-760e-8c1a-1f5051516c06', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce0b-d7e7-760e-8c1a-1f5051516c06', 'go-message', '', '01a2ce0b-d7e5-7000-89af-fef2f690fc9b', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798753212391, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830289212586,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798753212618, 1798753212397, 0, 0, 0, 1798753306992, 6, 6, 'TnJjApSA5wrHx4fybAO2pA', 0, '', 'VjkEdqdmvTRS XuBUMcDYfeH5', 'us::erin::', 1, '01a2ce0b-d7e7-760e-8c1a-1f5051516c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', 'python-message', '', '01a2ce0b-d9eb-7000-8e3d-d47b2a3131bd', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798753212910, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830289213116,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798753213122, 1798753212944, 0, 0, 0, 1798753308485, 7, 7, 'Y52dew2DOXFfpdHRjXUBxw', 0, '', 'pgbKnR-RWaWc J-TvZW-9J4cX', 'us::erin::', 1, '01a2ce0b-d9ee-7181-bb6f-c869bbcb6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-e436-748e-ac7f-5e5392866c06', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce0b-e436-748e-ac7f-5e5392866c06', 'typescript-old', '', '01a2ce0b-e42b-7000-81a2-116f1fd873a5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798753215542, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799358016270,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"QBSL4FR5PQZYLIM6","ordered":true,"showing":"1.3.1798753215998"}', 'queued', '', 1798753216283, 1798753215729, 0, 0, 0, 1799358016270, 3, 3, '5LYUeYQ2gtLQl1Unc92oGg', 0, '', 's8e_35K5-ORP 3Ae4_AxASsOB', 'us::erin::', 1, '01a2ce0b-e436-748e-ac7f-5e5392866c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-da13-7a02-809a-074f4cdd6c06', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce0b-da13-7a02-809a-074f4cdd6c06', 'python-renamed', '', '01a2ce0b-da12-7000-acd4-df952e4bbb74', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798753212947, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753267139,"key":"held","ordered":true}', 'queued', 'held:2 eC4vU2Bb', 1798753257139, 1798753213053, 0, 0, 0, 1798753267139, 13, 13, 'I_ZBmA_9RaNX03tVDskydw', 0, '', 'YYsQLEuUXoXz Vmc_3ON86IgL EzlDMsdYXRlH wiTq8qHtgAx9 1CwTd_fRdeWs SEdy4Pg8PLLy sqfEUXx0-uU4', 'us::erin::', 3, '01a2ce0b-da13-7a02-809a-074f4cdd6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', 'python-forgiven', '', '01a2ce0b-dad6-7000-bb47-e351ee747ab6', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798753213142, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753269124,"key":"held","ordered":true}', 'queued', 'held:2 eC4vU2Bb', 1798753259124, 1798753213268, 0, 0, 0, 1798753269124, 14, 14, 'psG0ep-oBP3EGeNa-MnpNA', 0, '', 'wNjyt_664jve NIwj4QKp11p6 HyDCJ-Wv-uLy mgx4eNAY4j02 PntgNuIrtyid jPd4ts1Qqfo2 oCWP91DPsEbx', 'us::erin::', 3, '01a2ce0b-dad6-7e91-8be1-61d14e0c6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', 'typescript-forgiven', '', '01a2ce0b-dff8-7000-9d6e-3d8bf3778fed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798753214459, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753274426,"key":"held","ordered":true}', 'queued', 'held:2 slzr_2OP', 1798753264426, 1798753214897, 0, 0, 0, 1798753274426, 13, 13, 'SA321vPVC7hcrQvuGQy9hw', 0, '', 'fRicv7AYSGGz 5GDFFdXt0L3D aNRaGEVtUV8W P4AMhrUcwG9C xkXD87QfShQU 05XkYIS6L9Kd vFWhoOl9AABn', 'us::erin::', 3, '01a2ce0b-dff9-73a6-a10c-cd4315ef6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-dbc7-761a-b89a-1a401d256c06', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce0b-dbc7-761a-b89a-1a401d256c06', 'typescript-renamed', '', '01a2ce0b-dbc7-7000-a883-796d11f2755f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798753213383, 'queued', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '', '', 'held:1 slzr_2OP', 1798753264815, 1798753213528, 0, 0, 0, 0, 11, 11, 'Xl_nG90twPa4wKm3WVWj7g', 0, '', 'vNNXcOw3MZqc zddBzfPHCqaU 0MPOyHAWAiau 0YEgputhGZvl 5efmn9NZFoqC', 'us::erin::', 2, '01a2ce0b-dbc7-761a-b89a-1a401d256c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0c-177b-757d-ab1e-2b1b27386c06', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce0c-177b-757d-ab1e-2b1b27386c06', 'go-new', '', '01a2ce0c-1778-7000-921a-109f5bd16e82', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798753228703, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799358028960,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"ITON7PFGDWCZRGJH","ordered":true,"showing":"1.5.1798753228919"}', 'queued', '', 1798753228961, 1798753228800, 0, 0, 0, 1799358028960, 3, 3, 'bWxHwKNQ8mftGYvi-Gp9GA', 0, '', 'ZraHvJ_6aN24 vxnBCXAXEVpT', 'us::erin::', 1, '01a2ce0c-177b-757d-ab1e-2b1b27386c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0c-199c-755c-b6ae-bb6664206c06', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce0c-199c-755c-b6ae-bb6664206c06', 'python-new', '', '01a2ce0c-198a-7000-b83b-024f96fb54d2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798753229212, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799358029546,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"B4YPVR6GKZTXPFUM","ordered":true,"showing":"1.5.1798753229466"}', 'queued', '', 1798753229568, 1798753229270, 0, 0, 0, 1799358029546, 3, 3, 'TPvXXjsH_2PKVX9hcT-e3A', 0, '', '9dRUQlf5SFK8 1XLyD9e5eSOw', 'us::erin::', 1, '01a2ce0c-199c-755c-b6ae-bb6664206c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0c-1d98-73bd-94d9-1fecd6836c06', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce0c-1d98-73bd-94d9-1fecd6836c06', 'typescript-new', '', '01a2ce0c-1d96-7000-9003-e8e539404729', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798753230232, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799358032104,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"TOBQYFB2YVISAWJ4","ordered":true,"showing":"1.5.1798753231461"}', 'queued', '', 1798753232148, 1798753230415, 0, 0, 0, 1799358032104, 3, 3, '98W2O529hswZZgsRL0-R6A', 0, '', 'g5eJK3XLYSN7 2Co4xnz03PcW', 'us::erin::', 1, '01a2ce0c-1d98-73bd-94d9-1fecd6836c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0c-18dd-733f-b970-61a510556c06', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce0c-18dd-733f-b970-61a510556c06', 'go-ahead', '', '01a2ce0c-18d4-7000-acf3-f41f2fec17d5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798753229021, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753265978,"key":"held","ordered":true}', 'queued', 'held:2', 1798753255978, 1798753229078, 0, 0, 0, 1798753265978, 9, 9, 'DW7z2yVD59XZRoaq3btOzw', 0, '', 'ASzhqgPem60I xm5TuGjCdHCF gPRtY13qqKOw', 'us::erin::', 1, '01a2ce0c-18dd-733f-b970-61a510556c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', 'python-ahead', '', '01a2ce0c-1b1d-7000-9593-302ef9c5c271', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798753229632, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753266050,"key":"held","ordered":true}', 'queued', 'held:2', 1798753256050, 1798753229778, 0, 0, 0, 1798753266050, 9, 9, '2eEXMROwqEux8Rd5puOVcQ', 0, '', 'r8Sd4hKkJxW6 hebtEp9D3HEw jtk-sDOSn4vb', 'us::erin::', 1, '01a2ce0c-1b40-75c7-8af5-238fb2ef6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0c-2537-7323-b8fe-d612684e6c06', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce0c-2537-7323-b8fe-d612684e6c06', 'typescript-ahead', '', '01a2ce0c-252d-7000-9a80-5c701dfa6c2c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798753232212, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753267027,"key":"held","ordered":true}', 'queued', 'held:2', 1798753257027, 1798753232416, 0, 0, 0, 1798753267027, 9, 9, 'elhpuqZAsme7x1pCb2jhLw', 0, '', 'SSSxER2GxgfP nyl9QzQ4g9Jy c_piD1qSg1CB', 'us::erin::', 1, '01a2ce0c-2537-7323-b8fe-d612684e6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 2, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', 'typescript-message', '', '01a2ce0b-e732-7000-9cbb-847dd6dc8b10', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798753216308, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830289217098,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798753217118, 1798753216461, 0, 0, 0, 1798753312547, 7, 7, 'mOtrO4ndnPSXCKAP4YJEHA', 0, '', '7LVFZLD1xply DQCbKopp1QDk', 'us::erin::', 1, '01a2ce0b-e734-7e50-9b6f-e725ca1a6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-d810-7354-969e-d3f86e476c06', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce0b-d810-7354-969e-d3f86e476c06', 'go-renamed', '', '01a2ce0b-d80b-7000-be48-d12fa9c0fb29', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798753212432, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798753265060,"key":"held","ordered":true}', 'queued', 'held:1 zHttrTq2', 1798753260060, 1798753212482, 0, 0, 0, 1798753268303, 200, 200, 'VoKeGY6PgIJm4nILhCxxZQ', 0, '', 'dfah5Y4dzC9W hf_pj9bObTkF MOKWwu43Oxd0 J58p_D25LRNF DdoRowf2hQXe RD1odMxyCR6y q4GVI3POkFD8 MZNCael7t_w_ qNioZdxU9otM 1QypyU9pmSq7 8CXWqK5TS88L wGei26e0mwA- Y8584TNb95ie rRynI-tI-Tum VPmtmS30F15n l6pKJVCXxVmv 85zFpd7eOoQP Jp_JfVsWYANr rvdGbqY569iv kkkcqNR0pV2h 3xQMNeeRC_bj JbOwJjOl9TNC xVfv3cRHSvGW -YZPoqjsBdsT rMet_O5CuBAf IK-FOJyE5taw 8ang0reIDIbE GLzmWIgQVLfV 7rFsSFfUAIdi p3bho2BmNWC3 7QqzeYEYP4NN Q2y2n0jW7WSE', 'us::erin::', 66, '01a2ce0b-d810-7354-969e-d3f86e476c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce0b-d8f9-73ae-9091-9b42278f6c06', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce0b-d8f9-73ae-9091-9b42278f6c06', 'go-forgiven', '', '01a2ce0b-d8f8-7000-b039-26855b94df92', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798753212665, 'queued', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '', '', 'held:1 zHttrTq2', 1798753265813, 1798753212684, 0, 0, 0, 0, 202, 202, 'rLANC_ikJPCyIuy_hxQZjA', 0, '', 'bNNbfQNsVKaW WsFL4vR05Pqm RZtyCJ35qd6r 5gqbQC5jLTS_ zQ_lYCoVLHeV CHFZwscZH6mP pjJMaAFY6juz d1s9B6OK-9_K 0M8ox7ti3Vtx 6r1FHH3x_cDy XT6HqlWsSB1n xVDe-mTIONzn viBF1XcDd5oP MeBvellNH6pg RcfKABeFcQKk 3jnolvWBjgC8 PUCLo4mUIuel uNJrcKDPlv1F bhD-ecVucWIF W_RlKtrWgGLx wKmdt1JafJWx qbBQiR_8v8vm 4uH-Bg2z_N0y KeF112rzzZXm wDHlRAHGQo8M AEzm41bAHacx gWOzOL_suqC0 hUEV_ZHWCO1z aHJhoVJYYi0r hu7pSn2qfNoo 3fe1apHoX6mF zTUtNxxwYeAT', 'us::erin::', 66, '01a2ce0b-d8f9-73ae-9091-9b42278f6c06', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798753194521780 5199 71', 1031);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798753196962112 5199 73', 7884);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798753264434549 5194 100', 25969);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798753193185, 'compat', NULL, 0, 1);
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
