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
INSERT INTO public.agent_controls VALUES ('acme', 'go', '', 0, '', 0, 0, 'compat', 1798752809654, 1500, 2500);
INSERT INTO public.agent_controls VALUES ('acme', 'python', '', 0, '', 0, 0, 'compat', 1798752810614, 1500, 2500);
INSERT INTO public.agent_controls VALUES ('acme', 'typescript', '', 0, '', 0, 0, 'compat', 1798752811496, 1500, 2500);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 1, 1798752804422, 'vm-25083', 'connect', 'ag::acme::sender::1', 'connect', '094623aa-06ad-49e6-bb86-d0491d510ccc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 2, 1798752804513, 'vm-25083', 'connect', 'ag::acme::go::released', 'connect', '84e88df8-189a-4034-b019-21f23710932a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 3, 1798752806386, 'vm-25083', 'connect', 'ag::acme::python::released', 'connect', '9df08c3d-ca7f-4923-ae90-0d2fa9a75f55', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 4, 1798752808479, 'vm-25083', 'connect', 'ag::acme::typescript::released', 'connect', '52aafbbf-6017-43a0-976c-5c71be8bbdee', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 5, 1798752808942, 'vm-25083', 'connect', 'us::erin::main', 'connect', '84bb958e-765a-4b11-96d9-7bbe37375026', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 6, 1798752809356, 'vm-25083', 'connect', 'ag::acme::till::1', 'connect', '10cd1582-df12-4404-aba6-58c1d0a75c0c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 7, 1798752809656, 'vm-25083', 'operator', 'compat', 'agent limit', 'tb::acme::go', 'ok', '', 'running 0, per caller 0, tokens per call 1500, tokens per caller and day 2500', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 8, 1798752809735, 'vm-25083', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 3);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 9, 1798752809853, 'vm-25083', 'task', 'ag::acme::go::released', 'call', 'ag::acme::till::1', 'ok', '', '01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 10, 1798752810364, 'vm-25083', 'task', 'us::erin::main', 'task failed', '01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 11, 1798752810619, 'vm-25083', 'operator', 'compat', 'agent limit', 'tb::acme::python', 'ok', '', 'running 0, per caller 0, tokens per call 1500, tokens per caller and day 2500', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 12, 1798752810649, 'vm-25083', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2ce05-b68f-7742-9a01-39d0db3baa8f', 3);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 13, 1798752810759, 'vm-25083', 'task', 'ag::acme::python::released', 'call', 'ag::acme::till::1', 'ok', '', '01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 14, 1798752811347, 'vm-25083', 'task', 'us::erin::main', 'task failed', '01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 15, 1798752811498, 'vm-25083', 'operator', 'compat', 'agent limit', 'tb::acme::typescript', 'ok', '', 'running 0, per caller 0, tokens per call 1500, tokens per caller and day 2500', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 16, 1798752811538, 'vm-25083', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 2);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 17, 1798752812034, 'vm-25083', 'task', 'ag::acme::typescript::released', 'call', 'ag::acme::till::1', 'ok', '', '01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 18, 1798752812473, 'vm-25083', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 19, 1798752812854, 'vm-25083', 'task', 'us::erin::main', 'task failed', '01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 20, 1798752813003, 'vm-25083', 'task', 'sv::trigger::go', 'call', 'tb::acme::go', 'ok', '', '01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 2);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 21, 1798752813018, 'vm-25083', 'task', 'sv::trigger::python', 'call', 'tb::acme::python', 'ok', '', '01a2ce05-bfbf-798b-983e-be0cf50daa8f', 2);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 22, 1798752813024, 'vm-25083', 'task', 'sv::trigger::typescript', 'call', 'tb::acme::typescript', 'ok', '', '01a2ce05-bfbf-7404-98cf-592d5453aa8f', 2);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 23, 1798752814146, 'vm-25083', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 24, 1798752814375, 'vm-25083', 'rule', 'compat', 'rule add', 'deny sv::trigger::go send tb::acme::go', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 25, 1798752814522, 'vm-25083', 'rule', 'compat', 'rule add', 'deny sv::trigger::python send tb::acme::python', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 26, 1798752814675, 'vm-25083', 'rule', 'compat', 'rule add', 'deny sv::trigger::typescript send tb::acme::typescript', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 27, 1798752814697, 'vm-25083', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 4);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 28, 1798752814697, 'vm-25083', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 4);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 29, 1798752814706, 'vm-25083', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 4);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 30, 1798752815462, 'vm-25083', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 2);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 31, 1798752815462, 'vm-25083', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 2);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 32, 1798752815471, 'vm-25083', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 33, 1798752816271, 'vm-25083', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 34, 1798752817862, 'vm-25083', 'refusal', 'sv::trigger::python', 'create task', 'python', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 35, 1798752817863, 'vm-25083', 'refusal', 'sv::trigger::go', 'create task', 'go', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.audit VALUES ('292f3e20dacc4039', 36, 1798752817874, 'vm-25083', 'refusal', 'sv::trigger::typescript', 'create task', 'typescript', 'refused', 'ERR_PERMISSION_DENIED', 'a rule denies it', 1);
INSERT INTO public.budget_days VALUES ('us::erin::', 'acme', 'go', 1798675200000, '', 3000);
INSERT INTO public.budget_days VALUES ('us::erin::', 'acme', 'python', 1798675200000, '', 3000);
INSERT INTO public.budget_days VALUES ('us::erin::', 'acme', 'typescript', 1798675200000, '', 3000);
INSERT INTO public.budget_roots VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 1798675200000, 1000);
INSERT INTO public.budget_roots VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 1798675200000, 2000);
INSERT INTO public.budget_roots VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 1798675200000, 1000);
INSERT INTO public.budget_roots VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 1798675200000, 2000);
INSERT INTO public.budget_roots VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 1798675200000, 1000);
INSERT INTO public.budget_roots VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 1798675200000, 2000);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798752804553, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::released', 'queue', 1798752804553, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798752806394, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::released', 'queue', 1798752806394, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798752808787, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::released', 'queue', 1798752808787, 1);
INSERT INTO public.call_inputs VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', '', 1, 'acme', '\x30316132636530352d626663622d373562342d383161352d643461343338666161613866', 1, 1, 239, 239, '\x1804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38cdff96f0ac34ea081361673a3a61636d653a3a73656e6465723a3a31a210220a02676f121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e37aa102430316132636530352d626663622d373562342d383161352d643461343338666161613866');
INSERT INTO public.call_inputs VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', '', 1, 'acme', '\x30316132636530352d626664612d373239342d383830312d306339613165323161613866', 1, 1, 243, 243, '\x1804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38dfff96f0ac34ea081361673a3a61636d653a3a73656e6465723a3a31a210260a06707974686f6e121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e37aa102430316132636530352d626664612d373239342d383830312d306339613165323161613866');
INSERT INTO public.call_inputs VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', '', 1, 'acme', '\x30316132636530352d626665302d373932342d383039612d323535346262623361613866', 1, 1, 247, 247, '\x1804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38e8ff96f0ac34ea081361673a3a61636d653a3a73656e6465723a3a31a2102a0a0a74797065736372697074121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e37aa102430316132636530352d626665302d373932342d383039612d323535346262623361613866');
INSERT INTO public.call_journal VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 1, 'acme', '\x180e6e161ba6f405fa330fa70a73eac7', '', 'MrAlccMDU8LGmRCkyq8R9Q', 1, 276, 276, 0, '\x0a110806120b76657273696f6e3a31233052000a1f0801120f737465703a616e6e6f756e6365233035010000006df3cb050170010a1e0806120f737465703a616e6e6f756e63652330520920aae696f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 2, 'acme', '\x86a0eac52969135f8ff21785e76fcfcf', '', 'GQtYiLBH9vpklQJi-v5UTQ', 1, 549, 273, 0, '\x0a130802120f737465703a616e6e6f756e636523300a3a080112286368696c643a33653766393466383333626430343362323235643636363738623233666132392330350100000038026df3cb05017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 1, 'acme', '\x83ce880493c8dcb4b02859e004eb0f90', '', 'h2Hj1B0nzzM_09pCcosVJg', 1, 251, 251, 0, '\x0a1c0801120c737465703a636865636b233035010000006dc37c3d0470010a1b0806120c737465703a636865636b233052092091e796f0ac343017');
INSERT INTO public.call_journal VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 2, 'acme', '\x86084aaa2f0cbca5b10ea4d80fba5ebd', '1.3.1798752809914', 'YQONoMrZ-7sMW2leMJcpCA', 1, 702, 451, 0, '\x0a100802120c737465703a636865636b23300a790801123161736b3a335232657742444e694d35702d634142786d323531745749706d30446b4d725343786b7079304e6665626323303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2037323234663737353262393337396264323761623833643137363939343138646dc37c3d0470010a630805123161736b3a335232657742444e694d35702d634142786d323531745749706d30446b4d725343786b7079304e66656263233020bae796f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383039393134');
INSERT INTO public.call_journal VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 3, 'acme', '\xce96f567dff859777706d9a2b17077f3', '', '5dIp0mkXyYgyh12o8HpDXw', 1, 1696, 1147, 0, '\x0a5b080212286368696c643a33653766393466383333626430343362323235643636363738623233666132392330522d0a2430316132636530352d623335382d373433352d623537312d62316662376363346161386620f8e696f0ac340a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233035010000006df3cb050170010a770802122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233052420a37122430316132636530352d623335382d373433352d623537312d6231666237636334616138661a0f08011001180138fbe696f0ac34400120fbe696f0ac3440010a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233135010000006df3cb050170010a790802122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233152440a37122430316132636530352d623335382d373433352d623537312d6231666237636334616138661a0f0802100118013889e796f0ac3440022089e796f0ac34380140020a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233235010000006df3cb050170010ae3020802122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233252ad020a9f02122430316132636530352d623335382d373433352d623537312d6231666237636334616138661af601080310011801322c52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22676f227d38cfe796f0ac344006e208a2010a106170706c69636174696f6e2f6a736f6e12787b2272656164735f6e6f7465223a747275652c22746f6f6c5f63616c6c223a7b22617267756d656e7473223a7b226f72646572223a22676f227d2c226964223a2230316132636530352d623335382d373433352d623537312d623166623763633461613866222c226e616d65223a22726566756e64227d7d1a07617070726f76651a0464656e7922056d61726961c20c10495758595655324949375747545a4e5a20cfe796f0ac34380240030a3f0801122f726561643a6368696c643a33653766393466383333626430343362323235643636363738623233666132392330233335010000006df3cb05017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 1, 'acme', '\x35b7b8e841113a7b1cc10803119e741d', '', 'SBRTzq16MJgsJ8Pq5YLQWg', 0, 241, 241, 0, '\x0a110806120b76657273696f6e3a31233052000a1c0801120c737465703a6472616674233035010000006df3cb05017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 2, 'acme', '\x68bc4fadb175905e594b128fef48a897', '', 'mEpMFYv9Lak3Uke13w5_1g', 1, 464, 223, 0, '\x0a1d0806120c737465703a64726166742330520b20cce896f0ac3428013004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 3, 'acme', '\xab6ec6cdf063e2d5175b349fc711dfdb', '1.3.1798752810077', '_KMwaqVc6Ntl9QJlY6Ezyw', 1, 900, 436, 0, '\x0a100802120c737465703a647261667423300a750801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2062656535326462613136313630623239363030633265306236366530323635326df3cb050170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020dde896f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383130303737');
INSERT INTO public.call_journal VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 1, 'acme', '\x35b7b8e841113a7b1cc10803119e741d', '', 'i_OmKtgriO3laV1_jBNv2Q', 0, 241, 241, 0, '\x0a110806120b76657273696f6e3a31233052000a1c0801120c737465703a6472616674233035010000006df3cb05017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 2, 'acme', '\xf9ddeb6b2d406692036ab491521abfd8', '', 'xSlRbeO_Ab5J6ssyqt43oQ', 1, 464, 223, 0, '\x0a1d0806120c737465703a64726166742330520b20aae996f0ac3428013004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 3, 'acme', '\x18ddf663bcab78b3acf3278f9352b6ab', '1.3.1798752810161', 'lnE8S3Uc8mMjKP0y4NIjaQ', 1, 900, 436, 0, '\x0a100802120c737465703a647261667423300a750801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2062656535326462613136313630623239363030633265306236366530323635326df3cb050170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020b1e996f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383130313631');
INSERT INTO public.call_journal VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 1, 'acme', '\x4f9875c7564111fba11346250b231e4b', '', 'Xmluqzc13EXeIEQk-Mr2TA', 0, 245, 245, 0, '\x0a110806120b76657273696f6e3a31233052000a200801120f737465703a616e6e6f756e63652330180620a9ed96f0ac3460017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 2, 'acme', '\xc5f1f056b3c1f31ace77193de902b9d1', '', 'P6rnc3nWUIyedx8f23PUfw', 1, 469, 224, 0, '\x0a1e0806120f737465703a616e6e6f756e63652330520920dced96f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 3, 'acme', '\x1455143551538f1671d9ca5ac6621429', '', '0HI422BRxk-mfaoahpSkxw', 1, 755, 286, 0, '\x0a1a0802120f737465703a616e6e6f756e6365233020e5ed96f0ac340a40080112286368696c643a35663563663336653236633838663936373530343864623364353264343139622330180120e6ed96f0ac3435058c6b5e380260017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 1, 'acme', '\xb184e5ded96cbe0264a7d487ec459107', '', 'nVtwS-6ZP-f3ZCeMwH9neg', 1, 251, 251, 0, '\x0a1c0801120c737465703a636865636b233035010000006dc37c3d0470010a1b0806120c737465703a636865636b233052092092ee96f0ac343017');
INSERT INTO public.call_journal VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 2, 'acme', '\x516361b28f111968bf036282ccb64766', '1.3.1798752810782', '-LmtOFfAaXCBXIdQnIPnWg', 1, 702, 451, 0, '\x0a100802120c737465703a636865636b23300a790801123161736b3a4b4e4e49526a3276765976734f6154646957556b413031633452337536696733322d756b7364745f6a6c7723303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2033626135633739313135636161663264366461633865316631663638353831306dc37c3d0470010a630805123161736b3a4b4e4e49526a3276765976734f6154646957556b413031633452337536696733322d756b7364745f6a6c772330209eee96f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383130373832');
INSERT INTO public.call_journal VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 4, 'acme', '\x0cb6cf895af96657c2480b326ce50e27', '', 'ENXMk5sbWiqZ2qqgcSaqLA', 1, 1772, 1017, 0, '\x0a5b080212286368696c643a35663563663336653236633838663936373530343864623364353264343139622330208dee96f0ac3452260a2430316132636530352d623666332d373234652d616637642d3562666437333635616138660a450801122f726561643a6368696c643a3566356366333665323663383866393637353034386462336435326434313962233023301801208dee96f0ac3435726e30ae600170010a8f010802122f726561643a6368696c643a356635636633366532366338386639363735303438646233643532643431396223302330209cee96f0ac3452530a48122430316132636530352d623666332d373234652d616637642d3562666437333635616138661a0f0801100118013884ee96f0ac3440011a0f0802100118013884ee96f0ac3440022084ee96f0ac3440020a450801122f726561643a6368696c643a3566356366333665323663383866393637353034386462336435326434313962233023311801209cee96f0ac3435bda3bb7e600170010af2020802122f726561643a6368696c643a35663563663336653236633838663936373530343864623364353264343139622330233120bfee96f0ac3452b5020aa702122430316132636530352d623666332d373234652d616637642d3562666437333635616138661afe01080310011801323052756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22707974686f6e227d38b6ee96f0ac344006e208a6010a106170706c69636174696f6e2f6a736f6e127c7b2272656164735f6e6f7465223a747275652c22746f6f6c5f63616c6c223a7b22617267756d656e7473223a7b226f72646572223a22707974686f6e227d2c226964223a2230316132636530352d623666332d373234652d616637642d356266643733363561613866222c226e616d65223a22726566756e64227d7d1a07617070726f76651a0464656e7922056d61726961c20c10324e5a4841463637374152494151364120b6ee96f0ac34380240030a450801122f726561643a6368696c643a356635636633366532366338386639363735303438646233643532643431396223302332180120bfee96f0ac34352b93bc0960017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 1, 'acme', '\x8cb3a00e65ddb01555b771e4e165e167', '', 'hV6L3T7_np4_ROX-uygbtQ', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120c737465703a64726166742330180120f5ee96f0ac34600170010a1d0806120c737465703a64726166742330520b20f6ee96f0ac3428013004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 2, 'acme', '\x364cdd539a0cf8490b6cd813e9f6eb59', '1.3.1798752810889', 'bzIuqiF9MifAuSFDa2seKQ', 1, 722, 449, 0, '\x0a170802120c737465703a647261667423302089ef96f0ac340a7b0801122661736b3a6265653532646261313631363062323936303063326530623636653032363532233018012089ef96f0ac343511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a626565353264626131363136306232393630306332653062363665303236353223302089ef96f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383130383839');
INSERT INTO public.call_journal VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 1, 'acme', '\xd7e7906134f563fa7cae64dbb0af0ec5', '', '3dJCiStfE3LAQ-52jezrgw', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120c737465703a64726166742330180120c2ef96f0ac34600170010a1d0806120c737465703a64726166742330520b20c2ef96f0ac3428013004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 2, 'acme', '\x11541549323f85d595b481049d2e3bb9', '1.3.1798752810992', 'okiQ3BR31GcascrEFcl7uw', 1, 722, 449, 0, '\x0a170802120c737465703a6472616674233020efef96f0ac340a7b0801122661736b3a62656535326462613136313630623239363030633265306236366530323635322330180120f0ef96f0ac343511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020f0ef96f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383130393932');
INSERT INTO public.call_journal VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 1, 'acme', '\xa519d34ae6a2f12f28dc0ab6489ec352', '', 'v8U0pXoeHDgfOHBIwpWMSQ', 0, 236, 236, 0, '\x0a110806120b76657273696f6e3a31233052000a170801120f737465703a616e6e6f756e6365233060017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 2, 'acme', '\x229749df50a7c55471f13603a635ce38', '', 'TXIW9SxYWHbiq2uF4EuqGw', 1, 460, 224, 0, '\x0a1e0806120f737465703a616e6e6f756e63652330520920b7f596f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 3, 'acme', '\xde4c9bd2a159a4460eacaf04d31c07c2', '', 'LXlrq2Bdqvv2N3l1XX4GhQ', 1, 730, 270, 0, '\x0a130802120f737465703a616e6e6f756e636523300a37080112286368696c643a3131396332653630643438336361326230313636636562396264653637663639233035058c6b5e380260017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 1, 'acme', '\x0a635c7bb254929541595f1f3fcdef91', '', 'wN0rpyIGMKLRF51zKncKEA', 1, 251, 251, 0, '\x0a1c0801120c737465703a636865636b233035010000006dc37c3d0470010a1b0806120c737465703a636865636b233052092080f896f0ac343017');
INSERT INTO public.call_journal VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 1, 'acme', '\x76d7fcb1cc047ed29224e6759dbf2f2e', '', '35sgr_V4rASZyfpoS_WTAA', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a140801120c737465703a64726166742330600170010a1d0806120c737465703a64726166742330520b2093fa96f0ac3428013004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 2, 'acme', '\x5cce3eb727c3ba6d1c65df66adfdad5b', '1.3.1798752812360', 'SQH_sF1eIrQi7SEN9YHMgA', 1, 697, 433, 0, '\x0a100802120c737465703a647261667423300a720801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020c8fa96f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383132333630');
INSERT INTO public.call_journal VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 2, 'acme', '\x624507c8af32dca03afe9c2f5ac49fac', '1.3.1798752812586', 'f1gx3nfwxPzHuHC192qh-Q', 1, 697, 433, 0, '\x0a100802120c737465703a647261667423300a720801122661736b3a626565353264626131363136306232393630306332653062363665303236353223303511421efd380142121210e3b0c44298fc1c149afbf4c8996fb9244a206265653532646261313631363062323936303063326530623636653032363532600170017a0564726166740a580805122661736b3a6265653532646261313631363062323936303063326530623636653032363532233020aafc96f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383132353836');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 2, 'acme', '\xfd60e30d2669548a5e78355371f8c9e5', '', '05Go6PqBH1eV6GWsRMqgvg', 1, 753, 489, 0, '\x0a110802120d737465703a6974656d2d3023300a190801120c6d657373616765733a30233035eeae8843600170010ada010802120c6d657373616765733a30233052c7010a96011293011804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38e8ff96f0ac34ea081361673a3a61636d653a3a73656e6465723a3a31a2102a0a0a74797065736372697074121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e37aa102430316132636530352d626665302d373932342d383039612d32353534626262336161386620e8ff96f0ac34a2102430316132636530352d626665302d373932342d383039612d3235353462626233616138660a1c0801120d737465703a6974656d2d31233035583c6daf380460017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 3, 'acme', '\x278e097e9d744bf7cd780a254e0c2a99', '', '_4rJQmGT02K59SCfR_KAoA', 2, 975, 222, 0, '\x0a1c0806120d737465703a6974656d2d312330520920868297f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 4, 'acme', '\x5a674c7a02d04911c32ae3aa05711cfc', '', 'SyIJUQnqynLm8C0wU7gy6Q', 2, 1213, 238, 0, '\x0a110802120d737465703a6974656d2d3123300a190801120c6d657373616765733a31233035d9c44a4260017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 2, 'acme', '\x9cc283b2e16287a385b248d4dc2e4745', '1.3.1798752812057', '3hAGuWHCqw24oWDD0O-KxA', 1, 702, 451, 0, '\x0a100802120c737465703a636865636b23300a790801123161736b3a526f44454b4b45616d76546e6c2d616d745a48324273496f515437706f41673550386441507a6976615f5923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038643936663233663232623131633435333534636237316661313336333261636dc37c3d0470010a630805123161736b3a526f44454b4b45616d76546e6c2d616d745a48324273496f515437706f41673550386441507a6976615f5923302099f896f0ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938373532383132303537');
INSERT INTO public.call_journal VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 4, 'acme', '\x59df78351a5c0e582d5f1f3bcd1e4483', '', '3AJwnpsV58sOqJNIX9ocGg', 1, 1708, 978, 0, '\x0a54080212286368696c643a3131396332653630643438336361326230313636636562396264653637663639233052260a2430316132636530352d626264342d373938612d613134332d6262326330616562616138660a3c0801122f726561643a6368696c643a31313963326536306434383363613262303136366365623962646536376636392330233035eb39a6cf600170010a88010802122f726561643a6368696c643a31313963326536306434383363613262303136366365623962646536376636392330233052530a48122430316132636530352d626264342d373938612d613134332d6262326330616562616138661a0f08011001180138f4f796f0ac3440011a0f08021001180138f4f796f0ac34400220f4f796f0ac3440020a3c0801122f726561643a6368696c643a313139633265363064343833636132623031363663656239626465363766363923302331352f37372b600170010af4020802122f726561643a6368696c643a31313963326536306434383363613262303136366365623962646536376636392330233152be020ab002122430316132636530352d626264342d373938612d613134332d6262326330616562616138661a8702080310011801323452756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a2274797065736372697074227d38b5f896f0ac344006e208ab010a106170706c69636174696f6e2f6a736f6e1280017b2272656164735f6e6f7465223a747275652c22746f6f6c5f63616c6c223a7b22617267756d656e7473223a7b226f72646572223a2274797065736372697074227d2c226964223a2230316132636530352d626264342d373938612d613134332d626232633061656261613866222c226e616d65223a22726566756e64227d7d1a07617070726f76651a0464656e7922056d61726961c20c105a375642574335544a354b47425a4a4220b5f896f0ac34380240030a3c0801122f726561643a6368696c643a31313963326536306434383363613262303136366365623962646536376636392330233235b907305c60017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 1, 'acme', '\xbe84ec908b2b2739dac5d2097ba7dcc5', '', '7UH0LY7LrhufR6ZDof9CXQ', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a140801120c737465703a64726166742330600170010a1d0806120c737465703a64726166742330520b20e2fb96f0ac3428013004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 1, 'acme', '\xfa5cad1dd247829cc18db50c2661062e', '', 'YxzFVjzeGO-8NN3xOJF4yw', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6974656d2d302330180620e5ff96f0ac34600170010a1c0806120d737465703a6974656d2d302330520920edff96f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 1, 'acme', '\x97a38b8c1543ac9adabf69a08aa2604a', '', 'AuzbZYq0na0RCBJx35Fn7A', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6974656d2d302330600170010a1c0806120d737465703a6974656d2d3023305209208b8097f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 1, 'acme', '\x797e9ef3344356610bdb234f3b7e29b6', '', 'IwxCuQ-u3RAkkFIuKgZcuw', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a6974656d2d30233035010000006df3cb050170010a1c0806120d737465703a6974656d2d302330520920d2ff96f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 2, 'acme', '\x2091101af5f4111e948d16e8fec4622a', '', '0fZmcXWQixnDfA0QVg1Law', 1, 759, 487, 0, '\x0a110802120d737465703a6974656d2d3023300a1c0801120c6d657373616765733a30233035010000006df3cb050170010ad2010802120c6d657373616765733a30233052bf010a8e01128b011804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38cdff96f0ac34ea081361673a3a61636d653a3a73656e6465723a3a31a210220a02676f121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e37aa102430316132636530352d626663622d373562342d383161352d64346134333866616161386620cdff96f0ac34a2102430316132636530352d626663622d373562342d383161352d6434613433386661616138660a1f0801120d737465703a6974656d2d312330350100000038046df3cb05017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 2, 'acme', '\x1356590bf1ea288b5d6ca687134fed29', '', 'fstQQ0eigAXDv4X4KCTZZA', 1, 790, 517, 0, '\x0a180802120d737465703a6974656d2d30233020feff96f0ac340a220801120c6d657373616765733a302330180120feff96f0ac3435eeae8843600170010add010802120c6d657373616765733a30233020ba8097f0ac3452c3010a9201128f011804321e7b226f72646572223a202237222c20226974656d223a20226d696c6b227d38dfff96f0ac34ea081361673a3a61636d653a3a73656e6465723a3a31a210260a06707974686f6e121361673a3a61636d653a3a73656e6465723a3a311a076f726465722e37aa102430316132636530352d626664612d373239342d383830312d30633961316532316161386620dfff96f0ac34a2102430316132636530352d626664612d373239342d383830312d3063396131653231616138660a250801120d737465703a6974656d2d312330180120bb8097f0ac3435583c6daf380460017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 3, 'acme', '\x847dec5d5d82fb977a582f8c6a3a0787', '', '9skN-lWV2CMP4pJD3uIU2A', 2, 981, 222, 0, '\x0a1c0806120d737465703a6974656d2d312330520920f38097f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 4, 'acme', '\x295ebd9976972bfbfb538aa63c5f52b7', '', '85ADq24YuXttkBNORbbykA', 2, 1222, 241, 0, '\x0a110802120d737465703a6974656d2d3123300a1c0801120c6d657373616765733a31233035010000006df3cb05017001');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 3, 'acme', '\xf0a33a9349456b741fe6cfd1cebdf91e', '', 'a--ocLoMoRTl0K59KrSs7A', 2, 1012, 222, 0, '\x0a1c0806120d737465703a6974656d2d312330520920a28197f0ac343004');
INSERT INTO public.call_journal VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 4, 'acme', '\x1443bf529a80af707bd79ee8fc8a0afc', '', '5Y_0dXmQ6tlYksJrBdZ67Q', 2, 1266, 254, 0, '\x0a180802120d737465703a6974656d2d31233020b58197f0ac340a220801120c6d657373616765733a312330180120b58197f0ac3435d9c44a4260017001');
INSERT INTO public.call_steps VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 'announce', 'acme', 1, 0, 'application/json', 156, '\x6e756c6c', '', 1798752809781, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 'check', 'acme', 1, 0, 'application/json', 172, '\x7b22617070726f76657273223a5b226d61726961225d7d', '', 1798752809895, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 'draft', 'acme', 1, 0, 'application/json', 153, '\x74727565', '', 1798752810070, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 'draft', 'acme', 1, 0, 'application/json', 153, '\x74727565', '', 1798752810156, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 'announce', 'acme', 1, 0, 'application/json', 156, '\x6e756c6c', '', 1798752810720, 51, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 'check', 'acme', 1, 0, 'application/json', 172, '\x7b22617070726f76657273223a5b226d61726961225d7d', '', 1798752810772, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798752810886, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798752810974, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 'announce', 'acme', 1, 0, 'application/json', 156, '\x6e756c6c', '', 1798752811829, 58, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 'check', 'acme', 1, 0, 'application/json', 172, '\x7b22617070726f76657273223a5b226d61726961225d7d', '', 1798752812045, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798752812338, 7, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 'draft', 'acme', 1, 0, 'application/json', 153, '\x6e756c6c', '', 1798752812539, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 'item-0', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798752813016, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 'item-0', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798752813046, 8, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 'item-0', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798752813099, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 'item-1', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798752813188, 17, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 'item-1', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798752813227, 2, 1);
INSERT INTO public.call_steps VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 'item-1', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798752813391, 1, 1);
INSERT INTO public.call_tokens VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 1000, 0);
INSERT INTO public.call_tokens VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 2000, 0);
INSERT INTO public.call_tokens VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 1000, 0);
INSERT INTO public.call_tokens VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 2000, 0);
INSERT INTO public.call_tokens VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 1000, 0);
INSERT INTO public.call_tokens VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 2000, 0);
INSERT INTO public.callback_key VALUES ('094ba2c2-f73a-4673-a386-14cfb39f96474e7b8df4-952e-4b54-827d-bcd437bb352c');
INSERT INTO public.cards VALUES ('acme', 'till', '1', 0, '\x0a0474696c6c1a013122080a06726566756e645002', 'ag::acme::till::1', 1798752809337, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2274696c6c222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2274696c6c222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226f72646572223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226f72646572225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a22726566756e64227d5d7d7d');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-refund', '\x726566756e64', 0, 1798752809704, 1798752809704, '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-1000', '\x31303030', 0, 1798752810015, 1798752810015, '01a2ce05-b418-7443-8823-88736656aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-2000', '\x32303030', 0, 1798752810107, 1798752810107, '01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-refund', '\x726566756e64', 0, 1798752810640, 1798752810640, '01a2ce05-b68f-7742-9a01-39d0db3baa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-1000', '\x31303030', 0, 1798752810861, 1798752810861, '01a2ce05-b767-7072-ae11-23bc6248aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-2000', '\x32303030', 0, 1798752810939, 1798752810939, '01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-refund', '\x726566756e64', 0, 1798752811511, 1798752811511, '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-1000', '\x31303030', 0, 1798752812226, 1798752812226, '01a2ce05-bcba-7c11-8822-87e5b222aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-2000', '\x32303030', 0, 1798752812467, 1798752812467, '01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'sv::trigger::go', '7', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 0, 1798752813005, 1798752813005, '01a2ce05-bfcb-75b4-81a5-d4a438faaa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'sv::trigger::python', '7', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 0, 1798752813023, 1798752813023, '01a2ce05-bfda-7294-8801-0c9a1e21aa8f', 0);
INSERT INTO public.conversations VALUES ('acme', 'sv::trigger::typescript', '7', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 0, 1798752813032, 1798752813032, '01a2ce05-bfe0-7924-809a-2554bbb3aa8f', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.counters VALUES ('cards', 1);
INSERT INTO public.counters VALUES ('controls', 3);
INSERT INTO public.counters VALUES ('rules', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-31 21:33:18.60121');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-31 21:33:18.653894');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-31 21:33:18.68584');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-31 21:33:18.695571');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2026-12-31 21:33:18.718471');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2026-12-31 21:33:18.731413');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2026-12-31 21:33:18.754099');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2026-12-31 21:33:18.79372');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-31 21:33:17.771544');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-31 21:33:17.790169');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-31 21:33:17.810458');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-31 21:33:17.823862');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-31 21:33:17.842141');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-31 21:33:17.863616');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-31 21:33:17.870152');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-31 21:33:17.891318');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-31 21:33:17.902721');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-31 21:33:17.913581');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-31 21:33:17.927922');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-31 21:33:17.948568');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-31 21:33:17.999633');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-31 21:33:18.026383');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-31 21:33:18.058588');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-31 21:33:18.067119');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-31 21:33:18.083088');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-31 21:33:18.146868');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-31 21:33:18.1758');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-31 21:33:18.212775');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-31 21:33:18.221418');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-31 21:33:18.246708');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-31 21:33:18.258278');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-31 21:33:18.265993');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-31 21:33:18.291131');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-31 21:33:18.297892');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-31 21:33:18.33021');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-31 21:33:18.344854');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-31 21:33:18.370733');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-31 21:33:18.432866');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-31 21:33:18.447364');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-31 21:33:18.459754');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-31 21:33:18.473878');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-31 21:33:18.48233');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-31 21:33:18.502182');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-31 21:33:18.517202');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-31 21:33:18.525468');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-31 21:33:18.535697');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-31 21:33:18.54197');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-31 21:33:18.550239');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-31 21:33:18.562083');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2026-12-31 21:33:18.804077');
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 320673094344, 1798752799562, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 319286719968, 1798752799543, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 320673094344, 1798752799562, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 18431, 511643249909, 1798752814701, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::till::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798752809381, NULL, '\x525753564255344c52495741504c525452344945475933584d32', '');
INSERT INTO public.kv_accounts VALUES ('workspace acme', 1, 1024);
INSERT INTO public.marks VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 'acme', 1798752804389, NULL, NULL, NULL, NULL, 1798752804393);
INSERT INTO public.marks VALUES ('ag::acme::go::released', 'ag::acme::go::released', 'acme', 1798752804501, NULL, NULL, NULL, NULL, 1798752804510);
INSERT INTO public.marks VALUES ('ag::acme::python::released', 'ag::acme::python::released', 'acme', 1798752806345, NULL, NULL, NULL, NULL, 1798752806362);
INSERT INTO public.marks VALUES ('ag::acme::typescript::released', 'ag::acme::typescript::released', 'acme', 1798752808453, NULL, NULL, NULL, NULL, 1798752808457);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798752808906, NULL, NULL, NULL, NULL, 1798752808925);
INSERT INTO public.marks VALUES ('ag::acme::till::1', 'ag::acme::till::1', 'acme', 1798752809308, NULL, NULL, NULL, NULL, 1798752809349);
INSERT INTO public.members VALUES ('erin', 'acme', 1798756408000, 0, 1, 1798752808911);
INSERT INTO public.message_ids VALUES (1, 12287, 10240, 1798752813599, '\xdd697acdff3bdda4');
INSERT INTO public.message_ids VALUES (1, 16383, 12288, 1798752815616, '\x7b1978354479b658ebcd20e64b90bb74');
INSERT INTO public.message_ids VALUES (1, 18431, 16384, 1798752817625, '\xde9f56cccfca4be6');
INSERT INTO public.model_tokens VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 'large', 1000, 0);
INSERT INTO public.model_tokens VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 'large', 2000, 0);
INSERT INTO public.model_tokens VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 'large', 1000, 0);
INSERT INTO public.model_tokens VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 'large', 2000, 0);
INSERT INTO public.model_tokens VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 'large', 1000, 0);
INSERT INTO public.model_tokens VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 'large', 2000, 0);
INSERT INTO public.packed_events VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 1, 1, 'status', 'queued', '', '\x', 1798752809704, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 2, 1, 'status', 'running', '', '\x', 1798752809748, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22676f227d', 1798752809974, 0, 0, 751, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2ce05-b358-7435-b571-b1fb7cc4aa8f\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyY2UwNS1iMzU4LTc0MzUtYjU3MS1iMWZiN2NjNGFhOGYiLCJuYW1lIjoicmVmdW5kIn19\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"child\":{\"id\":\"01a2ce05-b358-7435-b571-b1fb7cc4aa8f\",\"question\":3,\"token\":\"IWXYVU2II7WGTZNZ\",\"asker\":\"01a2ce05-b358-7435-b571-b1fb7cc4aa8f\"},\"token\":\"IWXYVU2II7WGTZNZ\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752809851, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 2, 1, 'status', 'running', '', '\x', 1798752809865, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22676f227d', 1798752809935, 0, 0, 685, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357609924,\"timeout\":604800000,\"key\":\"3R2ewBDNiM5p-cABxm251tWIpm0DkMrSCxkpy0Nfebc\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyY2UwNS1iMzU4LTc0MzUtYjU3MS1iMWZiN2NjNGFhOGYiLCJuYW1lIjoicmVmdW5kIn19\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"token\":\"IWXYVU2II7WGTZNZ\",\"ordered\":true,\"showing\":\"1.3.1798752809914\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752810018, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 2, 1, 'status', 'running', '', '\x', 1798752810018, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b22696e7075745f746f6b656e73223a313030302c226d6f64656c223a226c61726765222c226f75747075745f746f6b656e73223a307d', 1798752810048, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798752810090, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357610089,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"7NDLYFHUR7GTNND4\",\"ordered\":true,\"showing\":\"1.3.1798752810077\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752810111, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 2, 1, 'status', 'running', '', '\x', 1798752810111, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b22696e7075745f746f6b656e73223a323030302c226d6f64656c223a226c61726765222c226f75747075745f746f6b656e73223a307d', 1798752810134, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798752810174, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357610173,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"QECG7QD7OS557SYZ\",\"ordered\":true,\"showing\":\"1.3.1798752810161\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 5, 1, 'status', 'failed', '', '\x4552525f4255444745545f45584345454445443a2074686520726571756573742068617320757365642032303030206d6f64656c20746f6b656e733b20697473206275646765742069732031353030', 1798752810348, 1, 1, 670, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 1, 1, 'status', 'queued', '', '\x', 1798752810640, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 2, 1, 'status', 'running', '', '\x', 1798752810654, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22707974686f6e227d', 1798752810842, 0, 0, 763, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2ce05-b6f3-724e-af7d-5bfd7365aa8f\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmNlMDUtYjZmMy03MjRlLWFmN2QtNWJmZDczNjVhYThmIiwibmFtZSI6InJlZnVuZCJ9fQ==\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"child\":{\"id\":\"01a2ce05-b6f3-724e-af7d-5bfd7365aa8f\",\"question\":3,\"token\":\"2NZHAF677ARIAQ6A\",\"asker\":\"01a2ce05-b6f3-724e-af7d-5bfd7365aa8f\"},\"token\":\"2NZHAF677ARIAQ6A\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752810756, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 2, 1, 'status', 'running', '', '\x', 1798752810756, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a22707974686f6e227d', 1798752810806, 0, 0, 697, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357610795,\"timeout\":604800000,\"key\":\"KNNIRj2vvYvsOaTdiWUkA01c4R3u6ig32-uksdt_jlw\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmNlMDUtYjZmMy03MjRlLWFmN2QtNWJmZDczNjVhYThmIiwibmFtZSI6InJlZnVuZCJ9fQ==\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"token\":\"2NZHAF677ARIAQ6A\",\"ordered\":true,\"showing\":\"1.3.1798752810782\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752810872, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 2, 1, 'status', 'running', '', '\x', 1798752810872, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a313030302c226f75747075745f746f6b656e73223a307d', 1798752810886, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798752810917, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357610914,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"RIKQ4AXMZECMSF3O\",\"ordered\":true,\"showing\":\"1.3.1798752810889\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752810943, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 2, 1, 'status', 'running', '', '\x', 1798752810943, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a323030302c226f75747075745f746f6b656e73223a307d', 1798752810974, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798752810999, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357610998,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"2ONZWBKGWC7XUFIP\",\"ordered\":true,\"showing\":\"1.3.1798752810992\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 5, 1, 'status', 'failed', '', '\x4552525f4255444745545f45584345454445443a2074686520726571756573742068617320757365642032303030206d6f64656c20746f6b656e733b20697473206275646765742069732031353030', 1798752811344, 1, 1, 670, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752811511, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 2, 1, 'status', 'running', '', '\x', 1798752811584, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a2274797065736372697074227d', 1798752812206, 0, 0, 771, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2ce05-bbd4-798a-a143-bb2c0aebaa8f\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJjZTA1LWJiZDQtNzk4YS1hMTQzLWJiMmMwYWViYWE4ZiIsIm5hbWUiOiJyZWZ1bmQifX0=\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"child\":{\"id\":\"01a2ce05-bbd4-798a-a143-bb2c0aebaa8f\",\"question\":3,\"token\":\"Z7VBWC5TJ5KGBZJB\",\"asker\":\"01a2ce05-bbd4-798a-a143-bb2c0aebaa8f\"},\"token\":\"Z7VBWC5TJ5KGBZJB\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 1, 1, 'status', 'queued', '', '\x', 1798752812020, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 2, 1, 'status', 'running', '', '\x', 1798752812020, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 3, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20726566756e6420666f72206572696e3f207b226f72646572223a2274797065736372697074227d', 1798752812085, 0, 0, 705, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357612067,\"timeout\":604800000,\"key\":\"RoDEKKEamvTnl-amtZH2BsIoQT7poAg5P8dAPziva_Y\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJjZTA1LWJiZDQtNzk4YS1hMTQzLWJiMmMwYWViYWE4ZiIsIm5hbWUiOiJyZWZ1bmQifX0=\",\"choices\":[\"approve\",\"deny\"],\"approvers\":[\"maria\"]},\"token\":\"Z7VBWC5TJ5KGBZJB\",\"ordered\":true,\"showing\":\"1.3.1798752812057\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752812226, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 2, 1, 'status', 'running', '', '\x', 1798752812278, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a313030302c226f75747075745f746f6b656e73223a307d', 1798752812338, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798752812436, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357612428,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"WOD7DRNSR67V62PU\",\"ordered\":true,\"showing\":\"1.3.1798752812360\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 1, 1, 'status', 'queued', '', '\x', 1798752812467, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 2, 1, 'status', 'running', '', '\x', 1798752812492, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226c61726765222c22696e7075745f746f6b656e73223a323030302c226f75747075745f746f6b656e73223a307d', 1798752812539, 1, 1, 285, 0, '{"step":"draft"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 4, 1, 'status', 'waiting_input', '', '\x476f206f6e3f', 1798752812656, 1, 1, 527, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799357612649,\"timeout\":604800000,\"key\":\"bee52dba16160b29600c2e0b66e02652\",\"token\":\"NN554PIXWJHABNSI\",\"ordered\":true,\"showing\":\"1.3.1798752812586\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 5, 1, 'status', 'failed', '', '\x4552525f4255444745545f45584345454445443a2074686520726571756573742068617320757365642032303030206d6f64656c20746f6b656e733b20697473206275646765742069732031353030', 1798752812851, 1, 1, 670, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bfcb-75b4-81a5-d4a438faaa8f', 1, 1, 'status', 'queued', '', '\x', 1798752813005, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bfcb-75b4-81a5-d4a438faaa8f', 2, 1, 'status', 'completed', '', '\x697473206576656e74207761732072656164206279207468652063616c6c2030316132636530352d626662662d376337352d616639352d626533626266356161613866', 1798752813099, 0, 0, 195, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bfda-7294-8801-0c9a1e21aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752813023, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bfda-7294-8801-0c9a1e21aa8f', 2, 1, 'status', 'completed', '', '\x697473206576656e74207761732072656164206279207468652063616c6c2030316132636530352d626662662d373938622d393833652d626530636635306461613866', 1798752813148, 0, 0, 195, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bfe0-7924-809a-2554bbb3aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752813032, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce05-bfe0-7924-809a-2554bbb3aa8f', 2, 1, 'status', 'completed', '', '\x697473206576656e74207761732072656164206279207468652063616c6c2030316132636530352d626662662d373430342d393863662d353932643534353361613866', 1798752813233, 0, 0, 195, 0, '');
INSERT INTO public.positions VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 7167, 1798752804389, 1798752804412);
INSERT INTO public.positions VALUES ('ag::acme::go::released', 'ag::acme::go::released', 1023, 1798752804501, 1798752804512);
INSERT INTO public.positions VALUES ('ag::acme::python::released', 'ag::acme::python::released', 1023, 1798752806345, 1798752806368);
INSERT INTO public.positions VALUES ('ag::acme::typescript::released', 'ag::acme::typescript::released', 1023, 1798752808453, 1798752808472);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798752808906, 1798752808938);
INSERT INTO public.positions VALUES ('ag::acme::till::1', 'ag::acme::till::1', 1023, 1798752809308, 1798752809353);
INSERT INTO public.positions VALUES ('forwarder/python', 'route::1::python', 16383, 1798752804652, 1798752813690);
INSERT INTO public.positions VALUES ('forwarder/go', 'route::1::go', 16383, 1798752804650, 1798752813692);
INSERT INTO public.positions VALUES ('forwarder/typescript', 'route::1::typescript', 16383, 1798752804651, 1798752813730);
INSERT INTO public.rules VALUES (1, 'deny', 'sv::trigger::go', 'send', 'tb::acme::go', 'strict', 'compat', '', 1798752814353);
INSERT INTO public.rules VALUES (2, 'deny', 'sv::trigger::python', 'send', 'tb::acme::python', 'strict', 'compat', '', 1798752814518);
INSERT INTO public.rules VALUES (3, 'deny', 'sv::trigger::typescript', 'send', 'tb::acme::typescript', 'strict', 'compat', '', 1798752814666);
INSERT INTO public.segments VALUES ('ag::acme::ledger::1', 11264, 10240, 1, 'acme', 2, 1798752813599, '\x80a001dcccade0d968008010800e00');
INSERT INTO public.segments VALUES ('ag::acme::ledger::1', 12288, 12288, 1, 'acme', 1, 1798752815616, '\x80c001baeaade0d96800');
INSERT INTO public.segments VALUES ('event::*/1', 15360, 13312, 1, 'acme', 3, 1798752815616, '\x80d00196fdade0d968008010180080101200');
INSERT INTO public.segments VALUES ('event::acme', 15360, 13312, 1, 'acme', 3, 1798752815616, '\x80d00196fdade0d968008010180080101200');
INSERT INTO public.segments VALUES ('event::*/1', 17408, 16384, 1, 'acme', 2, 1798752817625, '\x808002ce99aee0d9680080100c00');
INSERT INTO public.segments VALUES ('event::acme', 17408, 16384, 1, 'acme', 2, 1798752817625, '\x808002ce99aee0d9680080100c00');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798752798966);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798752799017);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798752799019);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798752799022);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798752799024);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798752799024);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798752799026);
INSERT INTO public.stored VALUES (1, 190344, 'acme', 971, 10, 17);
INSERT INTO public.stored_upto VALUES (1, 9450000, 17408, 1798752819257);
INSERT INTO public.task_counts VALUES ('acme', 'y1798752812025479 25220 28', 14, 0, 26231);
INSERT INTO public.task_counts VALUES ('acme', 'y1798752813085563 25220 29', -2, 0, 2018);
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 1, 1, 'status', 'queued', '', '\x', 1798752813005, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 2, 1, 'status', 'running', '', '\x', 1798752813005, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 1, 1, 'status', 'queued', '', '\x', 1798752813016, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 2, 1, 'status', 'running', '', '\x', 1798752813038, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 3, 1, 'status', 'hibernated', '', '\x', 1798752813274, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830288813270,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 3, 1, 'status', 'hibernated', '', '\x', 1798752813524, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830288813518,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 3, 1, 'status', 'hibernated', '', '\x', 1798752813216, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830288813211,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 1, 1, 'status', 'queued', '', '\x', 1798752813001, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 2, 1, 'status', 'running', '', '\x', 1798752813001, 0, 0, 128, 0, '');
INSERT INTO public.task_waits VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', 'us::maria');
INSERT INTO public.task_waits VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', '01a2ce05-b358-7435-b571-b1fb7cc4aa8f');
INSERT INTO public.task_waits VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', 'us::maria');
INSERT INTO public.task_waits VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', '01a2ce05-b6f3-724e-af7d-5bfd7365aa8f');
INSERT INTO public.task_waits VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', 'us::maria');
INSERT INTO public.task_waits VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', '01a2ce05-bbd4-798a-a143-bb2c0aebaa8f');
INSERT INTO public.tasks VALUES ('01a2ce05-b358-7435-b571-b1fb7cc4aa8f', '', 'acme', 'ag::acme::go::released', 'ag::acme::till::1', 'till', 'targeted', '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', '', '', 'child DDdn4E61qhICVzdaTLQcnuLbROSdDks06aGSqvz2ykk', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b2da-7248-bea3-0a4f97bfaa8f","caller":"us::erin::","implementation":"go","target":""},"media_type":"application/json","ancestors":["01a2ce05-b2da-7248-bea3-0a4f97bfaa8f"],"seed":"df2d40b7b8ed723cd53d0d628fbeb9af","depth":1,"user":"erin"}', '\x7b22617267756d656e7473223a7b226f72646572223a22676f227d2c226e616d65223a22726566756e64227d', 1798752809851, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"go"}', '{"reason":1,"timeout_at":1799357609924,"timeout":604800000,"key":"3R2ewBDNiM5p-cABxm251tWIpm0DkMrSCxkpy0Nfebc","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyY2UwNS1iMzU4LTc0MzUtYjU3MS1iMWZiN2NjNGFhOGYiLCJuYW1lIjoicmVmdW5kIn19","choices":["approve","deny"],"approvers":["maria"]},"token":"IWXYVU2II7WGTZNZ","ordered":true,"showing":"1.3.1798752809914"}', 'queued', '', 1798752809935, 1798752809865, 0, 0, 0, 1799357609924, 3, 3, 'YQONoMrZ-7sMW2leMJcpCA', 0, '', 'Uoe-2X0-0vNq AKpj8bhRp_2M', 'tb::acme::go', 1, '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 'child', 'us::erin::', 'tb::acme::go us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', 'go-refund', '', '01a2ce05-b2d4-7000-8bbf-7bb01ca085e8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b2da-7248-bea3-0a4f97bfaa8f","caller":"us::erin::","implementation":"go","target":""},"user":"erin"}', '\x726566756e64', 1798752809704, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"go"}', '{"reason":1,"depends_on":["01a2ce05-b358-7435-b571-b1fb7cc4aa8f"],"question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoiZ28ifSwiaWQiOiIwMWEyY2UwNS1iMzU4LTc0MzUtYjU3MS1iMWZiN2NjNGFhOGYiLCJuYW1lIjoicmVmdW5kIn19","choices":["approve","deny"],"approvers":["maria"]},"child":{"id":"01a2ce05-b358-7435-b571-b1fb7cc4aa8f","question":3,"token":"IWXYVU2II7WGTZNZ","asker":"01a2ce05-b358-7435-b571-b1fb7cc4aa8f"},"token":"IWXYVU2II7WGTZNZ","ordered":true}', 'queued', '', 1798752809974, 1798752809748, 0, 0, 0, 1798752869974, 3, 3, '5dIp0mkXyYgyh12o8HpDXw', 0, '', 'DSDeXRZqOUQ- n7iL5DkObO7E', 'us::erin::', 1, '01a2ce05-b2da-7248-bea3-0a4f97bfaa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b418-7443-8823-88736656aa8f', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce05-b418-7443-8823-88736656aa8f', 'go-1000', '', '01a2ce05-b40f-7000-a2b6-da728e7c8fe1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b418-7443-8823-88736656aa8f","caller":"us::erin::","implementation":"go","target":""},"user":"erin"}', '\x31303030', 1798752810015, 'waiting_input', 1, '', '', '', '', '', '', '', 'Go on?', '{"reason":1,"timeout_at":1799357610089,"timeout":604800000,"key":"bee52dba16160b29600c2e0b66e02652","token":"7NDLYFHUR7GTNND4","ordered":true,"showing":"1.3.1798752810077"}', 'queued', '', 1798752810090, 1798752810018, 0, 0, 0, 1799357610089, 2, 2, '_KMwaqVc6Ntl9QJlY6Ezyw', 0, '', 'VrOKTw50h1ZB aJA1CAhGO2kA', 'us::erin::', 1, '01a2ce05-b418-7443-8823-88736656aa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b479-7e6c-87ae-e93cac23aa8f', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2ce05-b479-7e6c-87ae-e93cac23aa8f', 'go-2000', '', '01a2ce05-b476-7000-924b-561f722724c3', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b479-7e6c-87ae-e93cac23aa8f","caller":"us::erin::","implementation":"go","target":""},"user":"erin"}', '\x32303030', 1798752810107, 'failed', 1, '', '', '', '', '', '', '', 'ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500', '', '', '', 1798752810348, 1798752810111, 1798752810348, 0, 0, 0, 3, 3, 'P22VS8bIxEwK1wFUCNO7zw', 0, '', 'cchQ2eTP9854 5U82JvF3EN9q', 'us::erin::', 1, '01a2ce05-b479-7e6c-87ae-e93cac23aa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b68f-7742-9a01-39d0db3baa8f', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce05-b68f-7742-9a01-39d0db3baa8f', 'python-refund', '', '01a2ce05-b68e-7000-a1ba-96675c33971d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b68f-7742-9a01-39d0db3baa8f","caller":"us::erin::","implementation":"python","target":""},"user":"erin"}', '\x726566756e64', 1798752810640, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"python"}', '{"reason":1,"depends_on":["01a2ce05-b6f3-724e-af7d-5bfd7365aa8f"],"question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmNlMDUtYjZmMy03MjRlLWFmN2QtNWJmZDczNjVhYThmIiwibmFtZSI6InJlZnVuZCJ9fQ==","choices":["approve","deny"],"approvers":["maria"]},"child":{"id":"01a2ce05-b6f3-724e-af7d-5bfd7365aa8f","question":3,"token":"2NZHAF677ARIAQ6A","asker":"01a2ce05-b6f3-724e-af7d-5bfd7365aa8f"},"token":"2NZHAF677ARIAQ6A","ordered":true}', 'queued', '', 1798752810842, 1798752810654, 0, 0, 0, 1798752870842, 3, 3, 'ENXMk5sbWiqZ2qqgcSaqLA', 0, '', 'Qr6bELnc25vL EVdsoyCoujkK', 'us::erin::', 1, '01a2ce05-b68f-7742-9a01-39d0db3baa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', 'trigger:go', 'acme', 'sv::trigger::go', '', 'go', 'pool', '', '01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', '7', '', 'trigger:go:86d4d4cdd4edbd97af0122767ad16787', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f","caller":"sv::trigger::go","implementation":"go","target":""},"trigger":{"name":"go","source":"ag::acme::sender::1","subject":"order.7","joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 1798752812995, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830288813211,"key":"callback","ordered":true,"callbacks":{"":1}}', 'queued', '', 1798752813216, 1798752813001, 0, 0, 0, 1798752823430, 3, 3, 'hARyG-rd1Vuds86q5FPftQ', 0, '', 'OQSoOg3dHpI8 onaq1IGTArpe', 'sv::trigger::go', 1, '01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', '', 'sv::trigger::go', 'sv::trigger::go', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 239, 1, 0, 0, '', 1);
INSERT INTO public.tasks VALUES ('01a2ce05-b6f3-724e-af7d-5bfd7365aa8f', '', 'acme', 'ag::acme::python::released', 'ag::acme::till::1', 'till', 'targeted', '01a2ce05-b68f-7742-9a01-39d0db3baa8f', '01a2ce05-b68f-7742-9a01-39d0db3baa8f', '', '', 'child 5Cj1NXhcewmyt-OXc78Irz6txVPkJ8XmET73ESfKfsY', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b68f-7742-9a01-39d0db3baa8f","caller":"us::erin::","implementation":"python","target":""},"media_type":"application/json","ancestors":["01a2ce05-b68f-7742-9a01-39d0db3baa8f"],"seed":"a60b81dab26d94ceec5fcb3805dbd2ef","depth":1,"user":"erin"}', '\x7b226e616d65223a22726566756e64222c22617267756d656e7473223a7b226f72646572223a22707974686f6e227d7d', 1798752810749, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"python"}', '{"reason":1,"timeout_at":1799357610795,"timeout":604800000,"key":"KNNIRj2vvYvsOaTdiWUkA01c4R3u6ig32-uksdt_jlw","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoicHl0aG9uIn0sImlkIjoiMDFhMmNlMDUtYjZmMy03MjRlLWFmN2QtNWJmZDczNjVhYThmIiwibmFtZSI6InJlZnVuZCJ9fQ==","choices":["approve","deny"],"approvers":["maria"]},"token":"2NZHAF677ARIAQ6A","ordered":true,"showing":"1.3.1798752810782"}', 'queued', '', 1798752810806, 1798752810756, 0, 0, 0, 1799357610795, 2, 2, '-LmtOFfAaXCBXIdQnIPnWg', 0, '', 'nBTc2_RnlaNM y0s4dpqM760f', 'tb::acme::python', 1, '01a2ce05-b68f-7742-9a01-39d0db3baa8f', 'child', 'us::erin::', 'tb::acme::python us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', 'typescript-2000', '', '01a2ce05-bda6-7000-80f6-d274fd9aa8cf', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bdab-7c77-8250-bc44d4aeaa8f","caller":"us::erin::","implementation":"typescript","target":""},"user":"erin"}', '\x32303030', 1798752812467, 'failed', 1, '', '', '', '', '', '', '', 'ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500', '', '', '', 1798752812851, 1798752812492, 1798752812851, 0, 0, 0, 4, 4, '_kOzrz-R18Y9uamWZwYcKw', 0, '', '7bUEzSW4ITjE eDPmpe5ws-mP', 'us::erin::', 1, '01a2ce05-bdab-7c77-8250-bc44d4aeaa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b767-7072-ae11-23bc6248aa8f', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce05-b767-7072-ae11-23bc6248aa8f', 'python-1000', '', '01a2ce05-b766-7000-87db-bad3822d7f23', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b767-7072-ae11-23bc6248aa8f","caller":"us::erin::","implementation":"python","target":""},"user":"erin"}', '\x31303030', 1798752810861, 'waiting_input', 1, '', '', '', '', '', '', '', 'Go on?', '{"reason":1,"timeout_at":1799357610914,"timeout":604800000,"key":"bee52dba16160b29600c2e0b66e02652","token":"RIKQ4AXMZECMSF3O","ordered":true,"showing":"1.3.1798752810889"}', 'queued', '', 1798752810917, 1798752810872, 0, 0, 0, 1799357610914, 2, 2, 'bzIuqiF9MifAuSFDa2seKQ', 0, '', 'QkhuOehrK3rj JDoJZ5sGGUIU', 'us::erin::', 1, '01a2ce05-b767-7072-ae11-23bc6248aa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', 'python-2000', '', '01a2ce05-b7ae-7000-b3fd-0e64b62bd970', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f","caller":"us::erin::","implementation":"python","target":""},"user":"erin"}', '\x32303030', 1798752810939, 'failed', 1, '', '', '', '', '', '', '', 'ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500', '', '', '', 1798752811344, 1798752810943, 1798752811344, 0, 0, 0, 3, 3, '2EwpVsbrv9szyrnpN4A43Q', 0, '', '0qTkF_4MPl0l TMkP0BWvuTDY', 'us::erin::', 1, '01a2ce05-b7b5-7b9f-ae47-f7ba4542aa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-bbd4-798a-a143-bb2c0aebaa8f', '', 'acme', 'ag::acme::typescript::released', 'ag::acme::till::1', 'till', 'targeted', '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', '', '', 'child P0nvHVm1jSuHKu-tiFJMlZ4mENrlnCU5-pQZIQsKMyc', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b9f5-7dfa-8778-bf762e64aa8f","caller":"us::erin::","implementation":"typescript","target":""},"media_type":"application/json","ancestors":["01a2ce05-b9f5-7dfa-8778-bf762e64aa8f"],"seed":"27c0366628322a71949d801b0b41bcd3","depth":1,"user":"erin"}', '\x7b226e616d65223a22726566756e64222c22617267756d656e7473223a7b226f72646572223a2274797065736372697074227d7d', 1798752812018, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"typescript"}', '{"reason":1,"timeout_at":1799357612067,"timeout":604800000,"key":"RoDEKKEamvTnl-amtZH2BsIoQT7poAg5P8dAPziva_Y","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJjZTA1LWJiZDQtNzk4YS1hMTQzLWJiMmMwYWViYWE4ZiIsIm5hbWUiOiJyZWZ1bmQifX0=","choices":["approve","deny"],"approvers":["maria"]},"token":"Z7VBWC5TJ5KGBZJB","ordered":true,"showing":"1.3.1798752812057"}', 'queued', '', 1798752812085, 1798752812020, 0, 0, 0, 1799357612067, 2, 2, '3hAGuWHCqw24oWDD0O-KxA', 0, '', 'zIZLuzO-U0n2 ITTxyTMo9ggd', 'tb::acme::typescript', 1, '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 'child', 'us::erin::', 'tb::acme::typescript us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', 'typescript-refund', '', '01a2ce05-b9f5-7000-8134-84bed7ba5644', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-b9f5-7dfa-8778-bf762e64aa8f","caller":"us::erin::","implementation":"typescript","target":""},"user":"erin"}', '\x726566756e64', 1798752811511, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool refund for erin? {"order":"typescript"}', '{"reason":1,"depends_on":["01a2ce05-bbd4-798a-a143-bb2c0aebaa8f"],"question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7Im9yZGVyIjoidHlwZXNjcmlwdCJ9LCJpZCI6IjAxYTJjZTA1LWJiZDQtNzk4YS1hMTQzLWJiMmMwYWViYWE4ZiIsIm5hbWUiOiJyZWZ1bmQifX0=","choices":["approve","deny"],"approvers":["maria"]},"child":{"id":"01a2ce05-bbd4-798a-a143-bb2c0aebaa8f","question":3,"token":"Z7VBWC5TJ5KGBZJB","asker":"01a2ce05-bbd4-798a-a143-bb2c0aebaa8f"},"token":"Z7VBWC5TJ5KGBZJB","ordered":true}', 'queued', '', 1798752812206, 1798752811584, 0, 0, 0, 1798752872206, 3, 3, 'b8jw8DNNRL728rIW5ImZhA', 0, '', '0RPak90_ogAX 9weE5OE1YyNQ', 'us::erin::', 1, '01a2ce05-b9f5-7dfa-8778-bf762e64aa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-bcba-7c11-8822-87e5b222aa8f', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2ce05-bcba-7c11-8822-87e5b222aa8f', 'typescript-1000', '', '01a2ce05-bcba-7000-9ec0-c5bdc9eb5dcf', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bcba-7c11-8822-87e5b222aa8f","caller":"us::erin::","implementation":"typescript","target":""},"user":"erin"}', '\x31303030', 1798752812226, 'waiting_input', 1, '', '', '', '', '', '', '', 'Go on?', '{"reason":1,"timeout_at":1799357612428,"timeout":604800000,"key":"bee52dba16160b29600c2e0b66e02652","token":"WOD7DRNSR67V62PU","ordered":true,"showing":"1.3.1798752812360"}', 'queued', '', 1798752812436, 1798752812278, 0, 0, 0, 1799357612428, 3, 3, 'KI7VrBH2-m0XF7Vy5X-WBQ', 0, '', '3Zw3CpUbUZVW CjsFEVG5NeH-', 'us::erin::', 1, '01a2ce05-bcba-7c11-8822-87e5b222aa8f', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0, 1, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce05-bfbf-798b-983e-be0cf50daa8f', 'trigger:python', 'acme', 'sv::trigger::python', '', 'python', 'pool', '', '01a2ce05-bfbf-798b-983e-be0cf50daa8f', '7', '', 'trigger:python:86d4d4cdd4edbd97af0122767ad16787', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bfbf-798b-983e-be0cf50daa8f","caller":"sv::trigger::python","implementation":"python","target":""},"trigger":{"name":"python","source":"ag::acme::sender::1","subject":"order.7","joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 1798752812998, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830288813270,"key":"callback","ordered":true,"callbacks":{"":1}}', 'queued', '', 1798752813274, 1798752813005, 0, 0, 0, 1798752823383, 3, 3, 'Su62EROPudMsPcxrWk-BUA', 0, '', 'MbFfCRZ8rPVX aN9_z1TAuEs8', 'sv::trigger::python', 1, '01a2ce05-bfbf-798b-983e-be0cf50daa8f', '', 'sv::trigger::python', 'sv::trigger::python', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 243, 1, 0, 0, '', 1);
INSERT INTO public.tasks VALUES ('01a2ce05-bfcb-75b4-81a5-d4a438faaa8f', 'trigger:go', 'acme', 'sv::trigger::go', '', 'go', 'pool', '', '01a2ce05-bfcb-75b4-81a5-d4a438faaa8f', '7', '', 'trigger:go:c1f6ad6117f1772e3e38995d476ba355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bfcb-75b4-81a5-d4a438faaa8f","caller":"sv::trigger::go","implementation":"go","target":""},"trigger":{"name":"go","source":"ag::acme::sender::1","subject":"order.7","joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a20226d696c6b227d', 1798752813005, 'completed', 1, '', '', '', '', '', '', '', 'its event was read by the call 01a2ce05-bfbf-7c75-af95-be3bbf5aaa8f', '', '', '', 1798752813099, 1798752813099, 1798752813099, 0, 0, 0, 2, 2, '8Zyw7CZfJIlJd3dzqJOQpg', 0, '', '', 'sv::trigger::go', 0, '01a2ce05-bfcb-75b4-81a5-d4a438faaa8f', '', 'sv::trigger::go', 'sv::trigger::go', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'replaced', 0, 0, 0, 0, 0, 0, 0, '', 1);
INSERT INTO public.tasks VALUES ('01a2ce05-bfbf-7404-98cf-592d5453aa8f', 'trigger:typescript', 'acme', 'sv::trigger::typescript', '', 'typescript', 'pool', '', '01a2ce05-bfbf-7404-98cf-592d5453aa8f', '7', '', 'trigger:typescript:86d4d4cdd4edbd97af0122767ad16787', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bfbf-7404-98cf-592d5453aa8f","caller":"sv::trigger::typescript","implementation":"typescript","target":""},"trigger":{"name":"typescript","source":"ag::acme::sender::1","subject":"order.7","joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a2022746561227d', 1798752812996, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830288813518,"key":"callback","ordered":true,"callbacks":{"":1}}', 'queued', '', 1798752813524, 1798752813038, 0, 0, 0, 1798752825146, 4, 4, '_0N9G87cvK3Bh0gCZFF9DQ', 0, '', 'c6VgC_fHbtSi lb8mpDmKBbFa', 'sv::trigger::typescript', 1, '01a2ce05-bfbf-7404-98cf-592d5453aa8f', '', 'sv::trigger::typescript', 'sv::trigger::typescript', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 247, 1, 0, 0, '', 1);
INSERT INTO public.tasks VALUES ('01a2ce05-bfda-7294-8801-0c9a1e21aa8f', 'trigger:python', 'acme', 'sv::trigger::python', '', 'python', 'pool', '', '01a2ce05-bfda-7294-8801-0c9a1e21aa8f', '7', '', 'trigger:python:c1f6ad6117f1772e3e38995d476ba355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bfda-7294-8801-0c9a1e21aa8f","caller":"sv::trigger::python","implementation":"python","target":""},"trigger":{"name":"python","source":"ag::acme::sender::1","subject":"order.7","joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a20226d696c6b227d', 1798752813023, 'completed', 1, '', '', '', '', '', '', '', 'its event was read by the call 01a2ce05-bfbf-798b-983e-be0cf50daa8f', '', '', '', 1798752813148, 1798752813148, 1798752813148, 0, 0, 0, 2, 2, 'DxdBBoeSMg9GNasXSNrGMw', 0, '', '', 'sv::trigger::python', 0, '01a2ce05-bfda-7294-8801-0c9a1e21aa8f', '', 'sv::trigger::python', 'sv::trigger::python', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'replaced', 0, 0, 0, 0, 0, 0, 0, '', 1);
INSERT INTO public.tasks VALUES ('01a2ce05-bfe0-7924-809a-2554bbb3aa8f', 'trigger:typescript', 'acme', 'sv::trigger::typescript', '', 'typescript', 'pool', '', '01a2ce05-bfe0-7924-809a-2554bbb3aa8f', '7', '', 'trigger:typescript:c1f6ad6117f1772e3e38995d476ba355', 0, 30, 1, '', '', '', '', '', '', '', '', '{"budget":{"root":"01a2ce05-bfe0-7924-809a-2554bbb3aa8f","caller":"sv::trigger::typescript","implementation":"typescript","target":""},"trigger":{"name":"typescript","source":"ag::acme::sender::1","subject":"order.7","joins":true}}', '\x7b226f72646572223a202237222c20226974656d223a20226d696c6b227d', 1798752813032, 'completed', 1, '', '', '', '', '', '', '', 'its event was read by the call 01a2ce05-bfbf-7404-98cf-592d5453aa8f', '', '', '', 1798752813233, 1798752813233, 1798752813233, 0, 0, 0, 2, 2, 'fgiJUo5x_Ft68Lxv2H0Ijw', 0, '', '', 'sv::trigger::typescript', 0, '01a2ce05-bfe0-7924-809a-2554bbb3aa8f', '', 'sv::trigger::typescript', 'sv::trigger::typescript', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'replaced', 0, 0, 0, 0, 0, 0, 0, '', 1);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798752809341204 25225 26', 884);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798752813046768 25224 29', 16336);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798752813189813 25216 29', 2840);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798752804384, 'compat', NULL, 0, 1);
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
