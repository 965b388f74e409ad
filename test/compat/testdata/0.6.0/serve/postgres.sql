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
INSERT INTO public.api_keys VALUES ('m3baw7e6e6oophpl', 'valid', '89e95fa8b6cc107afee0b2ec2945361c', 'e95cf2ab41711986a298e8c5fcd5ef5fb4e87cf520ef0d9ddbaeb9f04c71809c', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798752976651, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('jss6qngfwb4a6c27', 'revoked', 'c722d6a9a350c96609d1a27b91903369', '626cb6d791d75f91c71b11f1b01517a5a6c3c51e12cadcd3e410611f88bae870', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798752976982, 0, 1798752977465, 0, 3);
INSERT INTO public.audit VALUES ('c96797773ce37615', 1, 1798752937863, 'vm-30278', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 2, 1798752938363, 'vm-30278', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 3, 1798752938382, 'vm-30278', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 4, 1798752938841, 'vm-30278', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 5, 1798752939396, 'vm-30278', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 6, 1798752939873, 'vm-30278', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 7, 1798752940308, 'vm-30278', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 8, 1798752940754, 'vm-30278', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 9, 1798752941318, 'vm-30278', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 10, 1798752941998, 'vm-30278', 'connect', 'ag::acme::files::1', 'connect', '0a835856-5de1-466a-b442-b95893f461bb', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 11, 1798752942147, 'vm-30278', 'connect', 'ag::acme::files::1', 'disconnect', '0a835856-5de1-466a-b442-b95893f461bb', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 12, 1798752942814, 'vm-30278', 'connect', 'ag::acme::poet::1', 'connect', '81d5e898-8d34-4eaf-ab76-0113066821ac', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 13, 1798752942950, 'vm-30278', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2ce07-bb36-75b7-9cde-9c8980ff8249', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 14, 1798752943151, 'vm-30278', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2ce07-bc2a-7461-84db-83676b008249', 3);
INSERT INTO public.audit VALUES ('c96797773ce37615', 15, 1798752943252, 'vm-30278', 'task', 'ag::acme::poet::1', 'task failed', '01a2ce07-bc2a-7461-84db-83676b008249', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 16, 1798752943895, 'vm-30278', 'connect', 'ag::acme::boss::1', 'connect', '37d6f1ca-e5aa-4014-ae6b-680900308747', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 17, 1798752943971, 'vm-30278', 'connect', 'ag::acme::picky::1', 'connect', 'a45bece7-393c-4429-9a21-c879282a33db', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 18, 1798752944046, 'vm-30278', 'connect', 'ta::acme::broken::1e61642a-de7a-8d33-b735-f42a05a80671', 'connect', '8e270b78-eff8-4392-b167-f6641c385e72', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 19, 1798752947092, 'vm-30278', 'connect', 'ag::acme::picky::1', 'disconnect', 'a45bece7-393c-4429-9a21-c879282a33db', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 20, 1798752947216, 'vm-30278', 'connect', 'ta::acme::broken::1e61642a-de7a-8d33-b735-f42a05a80671', 'disconnect', '8e270b78-eff8-4392-b167-f6641c385e72', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 21, 1798752947461, 'vm-30278', 'connect', 'ag::acme::reader::1', 'connect', '386abd51-6042-4375-80fb-816bc747fd04', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 22, 1798752947698, 'vm-30278', 'connect', 'ag::acme::reader::1', 'disconnect', '386abd51-6042-4375-80fb-816bc747fd04', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 23, 1798752947833, 'vm-30278', 'connect', 'ag::acme::online::1', 'connect', '9a6090f1-ef2a-48b0-82e5-95eb7eae4d57', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 24, 1798752948015, 'vm-30278', 'connect', 'us::alice::main', 'connect', '1c951e10-04e0-49d9-8b32-f727492e4a2f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 25, 1798752948084, 'vm-30278', 'connect', 'us::alice::main', 'disconnect', '1c951e10-04e0-49d9-8b32-f727492e4a2f', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 26, 1798752948477, 'vm-30278', 'connect', 'us::carol::main', 'connect', 'e30edd89-07a8-45a8-9fdd-2768e6db9a87', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 27, 1798752948531, 'vm-30278', 'grant', 'us::carol::main', 'grant exchange', 'gr_b259845b-cff1-4fb8-b514-ba8cbbf67218', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-01T21:35:48Z', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 28, 1798752948619, 'vm-30278', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_b3b3b221-dc1c-4633-9448-5f629a7b9a6c', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2027-01-01T21:35:48Z', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 29, 1798752948685, 'vm-30278', 'grant', 'us::carol::main', 'grant exchange', 'gr_11d24693-3566-4cb0-a785-c92896db6711', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-01T21:35:48Z', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 30, 1798752948761, 'vm-30278', 'grant', 'us::carol::main', 'grant revoke', 'gr_11d24693-3566-4cb0-a785-c92896db6711', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 31, 1798752948792, 'vm-30278', 'connect', 'us::carol::main', 'disconnect', 'e30edd89-07a8-45a8-9fdd-2768e6db9a87', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 32, 1798752948880, 'vm-30278', 'connect', 'ag::acme::clerk::1', 'connect', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 33, 1798752948954, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d2c2-78e6-8201-67e3a6448249', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 34, 1798752948975, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 35, 1798752949058, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d32e-73f9-818b-67e5f5288249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 36, 1798752949083, 'vm-30278', 'task', 'ag::acme::clerk::1', 'task completed', '01a2ce07-d32e-73f9-818b-67e5f5288249', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 37, 1798752949128, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d36a-7671-bc11-45126b608249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 38, 1798752949225, 'vm-30278', 'task', 'ag::acme::clerk::1', 'task failed', '01a2ce07-d36a-7671-bc11-45126b608249', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 39, 1798752949261, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d401-7912-bd3a-94210ea48249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 40, 1798752949357, 'vm-30278', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2ce07-d401-7912-bd3a-94210ea48249', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 41, 1798752949404, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d46f-70bf-9919-fd48cb558249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 42, 1798752949491, 'vm-30278', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2ce07-d46f-70bf-9919-fd48cb558249', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 43, 1798752949535, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d512-78b6-85f2-8afdb94a8249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 44, 1798752949623, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d567-76d8-923a-177e14fb8249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 45, 1798752949795, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d610-76b8-9965-8701a7218249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 46, 1798752949934, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d69c-73c3-b98f-e7f6fe1e8249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 47, 1798752950024, 'vm-30278', 'task', 'ag::acme::boss::1', 'create task', '01a2ce07-d6fc-7bb5-9349-380422ce8249', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 48, 1798752950083, 'vm-30278', 'connect', 'orc::local::1', 'connect', 'd26ae5f4-70f7-4b19-8ae4-f800938dd014', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 49, 1798752950405, 'vm-30278', 'connect', 'ta::acme::idle::4a4b5abd-a472-8bac-80e6-2f96eaf44164', 'connect', 'd741a493-bb53-4790-a39f-4ffcda6dc1a7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 50, 1798752950548, 'vm-30278', 'connect', 'ta::acme::idle::4a4b5abd-a472-8bac-80e6-2f96eaf44164', 'disconnect', 'd741a493-bb53-4790-a39f-4ffcda6dc1a7', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 51, 1798752953729, 'vm-30278', 'connect', 'ta::acme::render::549efa03-908d-8376-8670-c3a6f3bcb13c', 'connect', '97051a14-2655-405e-9185-41612f671364', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 52, 1798752953797, 'vm-30278', 'connect', 'ag::acme::render-sender::1', 'connect', '9aa44812-0cd6-4ad0-8e64-a635c059d53d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 66, 1798752959253, 'vm-30278', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2ce07-faff-7d81-bdc9-c8c9d1698249', 3);
INSERT INTO public.audit VALUES ('c96797773ce37615', 67, 1798752959843, 'vm-30278', 'connect', 'ag::acme::sleeper::1', 'connect', '40152bdc-cd19-4022-9139-99d6b1186c4b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 68, 1798752959849, 'vm-30278', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2ce07-fd67-7af4-839d-2683055e8249', 3);
INSERT INTO public.audit VALUES ('c96797773ce37615', 69, 1798752959926, 'vm-30278', 'connect', 'ag::acme::sleeper::1', 'disconnect', '40152bdc-cd19-4022-9139-99d6b1186c4b', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 70, 1798752959935, 'vm-30278', 'task', 'us::erin::main', 'reply', '01a2ce07-fd67-7af4-839d-2683055e8249', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 71, 1798752960002, 'vm-30278', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2ce07-fdf8-7da2-9861-59921ac98249', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 72, 1798752960031, 'vm-30278', 'connect', 'orc::cloud::1', 'connect', '92e09384-a5f8-4536-932b-82ae444dc561', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 73, 1798752960046, 'vm-30278', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2ce07-fe27-7bde-8b36-b0cd8d698249', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 53, 1798752954290, 'vm-30278', 'connect', 'ag::acme::oracle::1', 'connect', 'f61856af-d0a3-4062-ae63-618423b4ae99', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 54, 1798752954386, 'vm-30278', 'connect', 'us::erin::main', 'connect', '39410d94-8020-4844-a3af-68cebabbc167', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 55, 1798752954479, 'vm-30278', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2ce07-e831-7012-b08c-3d8fa0908249', 3);
INSERT INTO public.audit VALUES ('c96797773ce37615', 56, 1798752954678, 'vm-30278', 'task', 'us::erin::main', 'reply', '01a2ce07-e8b9-7616-81b5-921f2eba8249', 'ok', '', 'question 4', 2);
INSERT INTO public.audit VALUES ('c96797773ce37615', 57, 1798752956534, 'vm-30278', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2ce07-f044-7168-8c96-d3cbcac68249', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 58, 1798752956590, 'vm-30278', 'task', 'us::erin::main', 'reply', '01a2ce07-f044-7168-8c96-d3cbcac68249', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 59, 1798752958458, 'vm-30278', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2ce07-f7e4-7565-a3bf-f4134ce18249', 8);
INSERT INTO public.audit VALUES ('c96797773ce37615', 60, 1798752958472, 'vm-30278', 'task', 'ag::acme::oracle::1', 'task failed', '01a2ce07-f7e4-7565-a3bf-f4134ce18249', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 61, 1798752958508, 'vm-30278', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2ce07-f817-7ed9-87fc-922bb2858249', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 62, 1798752958621, 'vm-30278', 'task', 'us::erin::main', 'reply', '01a2ce07-f84c-7a3d-86b4-a3dafe588249', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 63, 1798752958768, 'vm-30278', 'task', 'us::erin::main', 'reply', '01a2ce07-f8f5-701c-912a-762d7ca88249', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 64, 1798752958935, 'vm-30278', 'task', 'us::erin::main', 'task cancelled', '01a2ce07-f8f5-701c-912a-762d7ca88249', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 65, 1798752958997, 'vm-30278', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2ce07-f9dd-7767-ae3f-ba6755a48249', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 77, 1798752972958, 'vm-30278', 'connect', 'ag::acme::patient::1', 'disconnect', 'e769922b-26c0-47ff-aaca-766d86fed3ce', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 74, 1798752969730, 'vm-30278', 'connect', 'ag::acme::patient::1', 'connect', 'e769922b-26c0-47ff-aaca-766d86fed3ce', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 75, 1798752969857, 'vm-30278', 'rule', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 76, 1798752969867, 'vm-30278', 'connect', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 'connect', 'aa5a6264-6c84-4815-94a9-9499dbdcac53', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 82, 1798752985700, 'vm-30278', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 78, 1798752976070, 'vm-30278', 'connect', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 'disconnect', 'aa5a6264-6c84-4815-94a9-9499dbdcac53', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 79, 1798752976677, 'vm-30278', 'grant', 'compat', 'key create', 'valid m3baw7e6e6oophpl', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 80, 1798752977014, 'vm-30278', 'grant', 'compat', 'key create', 'revoked jss6qngfwb4a6c27', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 81, 1798752977492, 'vm-30278', 'grant', 'compat', 'key revoke', 'jss6qngfwb4a6c27', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 83, 1798752987318, 'vm-30278', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 84, 1798752988053, 'vm-30278', 'operator', 'compat', 'mail peek', 'ag::acme::reader::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c96797773ce37615', 85, 1798752989057, 'vm-30278', 'operator', 'compat', 'mail peek', 'us::alice::main', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 1, 'acme', 1798752943212, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 1, 'acme', 1798752954999, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 1, 'acme', 1798752956670, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2ce07-f7e4-7565-a3bf-f4134ce18249', 1, 'acme', 1798752958464, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('a0da1b04-5349-4519-b0f9-83c9b7c4488b502fc6b4-f2cc-4835-a203-a51a59146dcb');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798752941283, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798752941927, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798752942747, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798752954259, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1798752942907, 1798752942907, '01a2ce07-bb36-75b7-9cde-9c8980ff8249', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1798752943146, 1798752943146, '01a2ce07-bc2a-7461-84db-83676b008249', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1798752943312, 1798752943312, '01a2ce07-bcd0-7af3-97cf-569d76a88249', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1798752943565, 1798752943565, '01a2ce07-bdcd-7820-8f29-3e6d73d68249', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1798752954977, 1798752954977, '01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-31 21:35:30.126828');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-31 21:35:30.182994');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-31 21:35:30.202556');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-31 21:35:30.226957');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2026-12-31 21:35:30.267542');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2026-12-31 21:35:30.302623');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2026-12-31 21:35:30.379612');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2026-12-31 21:35:30.48793');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-31 21:35:28.486693');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-31 21:35:28.5699');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-31 21:35:28.604884');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-31 21:35:28.634399');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-31 21:35:28.653352');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-31 21:35:28.685473');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-31 21:35:28.713513');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-31 21:35:28.733298');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-31 21:35:28.75147');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-31 21:35:28.766567');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-31 21:35:28.780995');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-31 21:35:28.794193');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-31 21:35:28.886593');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-31 21:35:28.914117');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-31 21:35:28.942952');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-31 21:35:28.966572');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-31 21:35:28.995068');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-31 21:35:29.087378');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-31 21:35:29.126128');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-31 21:35:29.201989');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-31 21:35:29.219158');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-31 21:35:29.271615');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-31 21:35:29.298657');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-31 21:35:29.320839');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-31 21:35:29.39162');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-31 21:35:29.413301');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-31 21:35:29.454933');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-31 21:35:29.502552');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-31 21:35:29.596728');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-31 21:35:29.717551');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-31 21:35:29.757305');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-31 21:35:29.806778');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-31 21:35:29.851611');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-31 21:35:29.873195');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-31 21:35:29.949923');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-31 21:35:29.977136');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-31 21:35:29.996767');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-31 21:35:30.01914');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-31 21:35:30.031523');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-31 21:35:30.048066');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-31 21:35:30.078182');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2026-12-31 21:35:30.525972');
INSERT INTO public.grants VALUES ('gr_b259845b-cff1-4fb8-b514-ba8cbbf67218', 'gr_b259845b-cff1-4fb8-b514-ba8cbbf67218', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"5182395d-5c23-43ba-9117-c886df72b376","fingerprint":"47c30fa2ee3dbe1df3011a20a2404944d34170091c29582ce207391f551cb772","subject":"oldclient","user":"carol","issued_at":1798752948},"reason":"errands"}', 1798752948485, 1798839348000, 1798839348000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_b3b3b221-dc1c-4633-9448-5f629a7b9a6c', 'gr_b259845b-cff1-4fb8-b514-ba8cbbf67218', 'gr_b259845b-cff1-4fb8-b514-ba8cbbf67218', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"5182395d-5c23-43ba-9117-c886df72b376","fingerprint":"47c30fa2ee3dbe1df3011a20a2404944d34170091c29582ce207391f551cb772","subject":"oldclient","user":"carol","issued_at":1798752948}}', 1798752948567, 1798839348000, 1798839348000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_11d24693-3566-4cb0-a785-c92896db6711', 'gr_11d24693-3566-4cb0-a785-c92896db6711', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"5182395d-5c23-43ba-9117-c886df72b376","fingerprint":"47c30fa2ee3dbe1df3011a20a2404944d34170091c29582ce207391f551cb772","subject":"oldclient","user":"carol","issued_at":1798752948},"reason":"errands"}', 1798752948656, 1798839348000, 1798839348000, 0, 1798752948724, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798752939785);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798752940291);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 527571251858, 1798752950093, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 552898204222, 1798752954018, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 569042808802, 1798752969910, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 570908140432, 1798752976086, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798752942066, NULL, '\x35344f345544484e5a3545534b59445554505433425456444e46', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2ce07-bcd0-7af3-97cf-569d76a88249', 'workspace acme', 160, 0, 1798752943384, 1806528943384, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798752948140, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798752948175, 1798839348175, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798752948192, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798752948263, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798752948294, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798752948312, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798752948328, 1799357748328, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 8, 8192);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798752941879, NULL, NULL, NULL, NULL, 1798752941956);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798752942733, NULL, NULL, NULL, NULL, 1798752942771);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798752943854, NULL, NULL, NULL, NULL, 1798752943864);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798752943956, NULL, NULL, NULL, NULL, 1798752943961);
INSERT INTO public.marks VALUES ('ta::acme::broken::1e61642a-de7a-8d33-b735-f42a05a80671', 'ta::acme::broken::1e61642a-de7a-8d33-b735-f42a05a80671', 'acme', 1798752943998, NULL, NULL, NULL, NULL, 1798752943999);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798752947364, NULL, NULL, NULL, NULL, 1798752947409);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798752947782, NULL, NULL, NULL, NULL, 1798752947795);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798752947912, NULL, NULL, NULL, NULL, 1798752947990);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798752948352, NULL, NULL, NULL, NULL, 1798752948427);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798752948836, NULL, NULL, NULL, NULL, 1798752948854);
INSERT INTO public.marks VALUES ('ta::acme::idle::4a4b5abd-a472-8bac-80e6-2f96eaf44164', 'ta::acme::idle::4a4b5abd-a472-8bac-80e6-2f96eaf44164', 'acme', 1798752950260, NULL, NULL, NULL, NULL, 1798752950278);
INSERT INTO public.marks VALUES ('ta::acme::render::549efa03-908d-8376-8670-c3a6f3bcb13c', 'ta::acme::render::549efa03-908d-8376-8670-c3a6f3bcb13c', 'acme', 1798752953631, NULL, NULL, NULL, NULL, 1798752953660);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798752953762, NULL, NULL, NULL, NULL, 1798752953776);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798752954216, NULL, NULL, NULL, NULL, 1798752954276);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798752954314, NULL, NULL, NULL, NULL, 1798752954361);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798752959801, NULL, NULL, NULL, NULL, 1798752959816);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798752969698, NULL, NULL, NULL, NULL, 1798752969717);
INSERT INTO public.marks VALUES ('ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 'acme', 1798752969783, NULL, NULL, NULL, NULL, 1798752969795);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798752938356);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798752938366);
INSERT INTO public.members VALUES ('alice', 'acme', 1798839347000, 0, 3, 1798752947936);
INSERT INTO public.members VALUES ('carol', 'acme', 1798839348000, 0, 4, 1798752948389);
INSERT INTO public.members VALUES ('erin', 'acme', 1798839354000, 0, 5, 1798752954346);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798752947447, '\x6de95ae80ac24118');
INSERT INTO public.message_ids VALUES (2, 4095, 1024, 1798752949478, '\xf3be913290724cad');
INSERT INTO public.message_ids VALUES (3, 8191, 1024, 1798752951400, '\xc2257f3962d9ac57afee4e7f702a3438df908d3295e0bf79');
INSERT INTO public.message_ids VALUES (2, 11263, 4096, 1798752951423, '\xe4ea9ac5c6e75afb4ac78a61cf0c0e76cc8f6584e71acc8ce499a77e');
INSERT INTO public.message_ids VALUES (2, 19455, 11264, 1798752953405, '\x579f0f9e541c646cb335ee65ec5c2a0ef9adad3aade6fb35f76dc8d4e6ff423b9ff83c8c');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798752953427, '\xb02436b0');
INSERT INTO public.message_ids VALUES (3, 9215, 8192, 1798752953434, '\xbc3d4d28');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798752957406, '\xa7a08448');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1798752957437, '\x0291a252364a08c9bbcd04a5cbe8de99b1e1aa48ff51982cfe4bcfe515cbe7e6365ef7ad3c40ba55');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798752973414, '\xffd95d423b51c1b5');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1798752975396, '\x3c5c30d9d6edcbc6');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1798752979383, '\x0646dcf3');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 1, 1, 'status', 'queued', '', '\x', 1798752942907, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 2, 1, 'status', 'running', '', '\x', 1798752942959, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a22365846424c45465a4255554d334d414f59365a41544e4c434d59227d7d', 1798752942996, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798752943072, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798752943072, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798752943072, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798752943072, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798752943072, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798752943072, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 10, 1, 'status', 'completed', '', '\x', 1798752943072, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 1, 1, 'status', 'queued', '', '\x', 1798752943147, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 2, 1, 'status', 'running', '', '\x', 1798752943147, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a223753455933504a5142494f53594943504c474e4b374a4133414d227d7d', 1798752943162, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798752943212, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798752943212, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798752943212, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798752943212, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 8, 1, 'text', '', '', '\x526f736573', 1798752943212, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798752943212, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798752943212, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798752943212, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 1, 1, 'status', 'queued', '', '\x', 1798752943316, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 2, 1, 'status', 'running', '', '\x', 1798752943316, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a2247364859424d54344b4950504a485153444237504b3345515334227d7d', 1798752943352, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798752943408, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798752943408, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798752943408, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798752943408, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 8, 1, 'text', '', '', '\x526f736573', 1798752943408, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798752943408, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798752943408, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798752943460, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"FTOA43AG6AREMRIZ\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-e831-7012-b08c-3d8fa0908249', 3, 1, 'opening', '', '', '\x000001a2ce07e83a000001a2ce07e8750001000900004772c3bcc39f652c20', 1798752954528, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e831-7012-b08c-3d8fa0908249', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798752954528, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e831-7012-b08c-3d8fa0908249', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798752954528, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e831-7012-b08c-3d8fa0908249', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798752954528, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e831-7012-b08c-3d8fa0908249', 7, 1, 'status', 'completed', '', '\x', 1798752954528, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 3, 1, 'opening', '', '', '\x000001a2ce07e8bb000001a2ce07e8bb000100050000706c616e3b', 1798752954582, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798752954581, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"ORAOKGGECSWX6BI6\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 5, 1, 'input', '', '', '\x617070726f7665', 1798752954626, 1, 1, 385, 0, '{"by":"erin","operation":"cjaILhafniJk"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 6, 1, 'status', 'queued', '', '\x', 1798752954622, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 7, 1, 'status', 'running', '', '\x', 1798752954805, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 8, 1, 'text', '', '', '\x726561643b', 1798752954824, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798752954823, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"7I252LOQNHBEWB35\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 10, 1, 'input', '', '', '\x726566757365', 1798752954871, 2, 1, 773, 0, '{"by":"erin","operation":"LDyAxdTOIJCo"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 11, 1, 'status', 'queued', '', '\x', 1798752954868, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 12, 1, 'status', 'running', '', '\x', 1798752954953, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 13, 1, 'text', '', '', '\x6b657074', 1798752954962, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', 14, 1, 'status', 'completed', '', '\x', 1798752954962, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 3, 1, 'opening', '', '', '\x000001a2ce07ea6d000001a2ce07ea6d000100090000617474656d70742031', 1798752954999, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 4, 2, 'reset', '', '', '\x', 1798752954999, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798752954999, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 6, 2, 'status', 'running', '', '\x', 1798752956442, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 7, 2, 'text', '', '', '\x617474656d70742032', 1798752956461, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 8, 2, 'status', 'completed', '', '\x', 1798752956461, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 3, 1, 'opening', '', '', '\x000001a2ce07f070000001a2ce07f070000100050000706c616e3b', 1798752956552, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798752956552, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"4KCCZX4U3MW535Q6\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798752956581, 1, 1, 389, 0, '{"by":"erin","operation":"75_gT1grk0lQ"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 6, 1, 'status', 'queued', '', '\x', 1798752956581, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 7, 1, 'status', 'running', '', '\x', 1798752956664, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 8, 1, 'text', '', '', '\x617474656d70742031', 1798752956671, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 9, 2, 'reset', '', '', '\x', 1798752956670, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798752956670, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 11, 2, 'text', '', '', '\x706c616e3b', 1798752956552, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 12, 2, 'status', 'running', '', '\x', 1798752958415, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 13, 2, 'text', '', '', '\x617474656d70742032', 1798752958425, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', 14, 2, 'status', 'completed', '', '\x', 1798752958425, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f7e4-7565-a3bf-f4134ce18249', 3, 1, 'opening', '', '', '\x000001a2ce07f7f0000001a2ce07f7f00001000700007061727469616c', 1798752958464, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f7e4-7565-a3bf-f4134ce18249', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798752958464, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f817-7ed9-87fc-922bb2858249', 1, 1, 'status', 'queued', '', '\x', 1798752958492, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f817-7ed9-87fc-922bb2858249', 2, 1, 'status', 'running', '', '\x', 1798752958492, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f817-7ed9-87fc-922bb2858249', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798752958502, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f830-708c-a4da-a3a9cfc48249', 3, 1, 'opening', '', '', '\x000001a2ce07f836000001a2ce07f836000100050000706c616e3b', 1798752958527, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f830-708c-a4da-a3a9cfc48249', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798752958527, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"E54PLZZR2SMLAWIB\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 3, 1, 'opening', '', '', '\x000001a2ce07f85d000001a2ce07f85d000100050000706c616e3b', 1798752958577, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798752958577, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"H3YB3SEXGLFT7EOQ\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 5, 1, 'input', '', '', '\x617070726f7665', 1798752958610, 1, 1, 385, 0, '{"by":"erin","operation":"Hpxuj6SrQlS7"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 6, 1, 'status', 'queued', '', '\x', 1798752958602, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 7, 1, 'status', 'running', '', '\x', 1798752958661, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 8, 1, 'text', '', '', '\x726561643b', 1798752958694, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798752958694, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"2YMAA4YIPL6CEBML\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 3, 1, 'opening', '', '', '\x000001a2ce07f8fa000001a2ce07f8fa000100050000706c616e3b', 1798752958738, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798752958738, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"3NYIXNURIX5KP43K\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 5, 1, 'input', '', '', '\x617070726f7665', 1798752958762, 1, 1, 385, 0, '{"by":"erin","operation":"nO988xrXcC0I"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 6, 1, 'status', 'queued', '', '\x', 1798752958761, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 7, 1, 'status', 'running', '', '\x', 1798752958830, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 8, 1, 'text', '', '', '\x726561643b', 1798752958867, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798752958867, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"2MPL47CL6TFTLPSR\"}"}');
INSERT INTO public.packed_events VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', 10, 1, 'status', 'cancelled', '', '\x', 1798752958896, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f9dd-7767-ae3f-ba6755a48249', 3, 1, 'opening', '', '', '\x000001a2ce07f9e7000001a2ce07f9e70001000700007061727469616c', 1798752958977, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-f9dd-7767-ae3f-ba6755a48249', 4, 1, 'status', 'cancelled', '', '\x', 1798752958994, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-fd67-7af4-839d-2683055e8249', 3, 1, 'opening', '', '', '\x000001a2ce07fd67000001a2ce07fd90000100050000706c616e3b', 1798752959898, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2ce07-fd67-7af4-839d-2683055e8249', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798752959898, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"ZCZ3J6WNGYKCDSTZ\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, 'c96797773ce37615', '[{"gateway":"c96797773ce37615","workers":1,"healthy":1,"in_flight":3,"claims":"ASRlZTE3ODdjNy0wMTNlLTRjZDctYWU3Yy00YzlmN2Y4NDcyNTQDgDCAIIAQ"}]', 1798752954116);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1798752976062);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798752947158);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798752950503);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798752941879, 1798752941973);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798752942733, 1798752942802);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798752943854, 1798752943887);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798752943956, 1798752944203);
INSERT INTO public.positions VALUES ('ta::acme::broken::1e61642a-de7a-8d33-b735-f42a05a80671', 'ta::acme::broken::1e61642a-de7a-8d33-b735-f42a05a80671', 4095, 1798752943998, 1798752947107);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798752947364, 1798752947681);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798752947912, 1798752948061);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798752947782, 1798752948216);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798752948352, 1798752948449);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798752948836, 1798752948862);
INSERT INTO public.positions VALUES ('ta::acme::idle::4a4b5abd-a472-8bac-80e6-2f96eaf44164', 'ta::acme::idle::4a4b5abd-a472-8bac-80e6-2f96eaf44164', 19455, 1798752950260, 1798752950322);
INSERT INTO public.positions VALUES ('ta::acme::render::549efa03-908d-8376-8670-c3a6f3bcb13c', 'ta::acme::render::549efa03-908d-8376-8670-c3a6f3bcb13c', 1023, 1798752953631, 1798752953674);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1798752953762, 1798752953784);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798752954216, 1798752954283);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798752954314, 1798752954377);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798752959801, 1798752959833);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798752969698, 1798752970294);
INSERT INTO public.positions VALUES ('ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 12287, 1798752969783, 1798752976052);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798752947634);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798753024928, '', 'ag::acme::patient::1', 1798752970294);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798756569943, '', 'ag::acme::patient::1', 1798752970294);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1798753028021, '', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 1798752973024);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798756573047, '', 'ta::acme::nightly::9cf2ddb0-f9e0-8992-9dc1-8b44bf051b5d', 1798752973050);
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798752940726, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798752938788);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798752939360);
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798752949478, '\x8020aeb0bee0d968008010880100');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798752951400, '\x806096babee0d9680080103800');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1798752951400, '\x80209eb4bee0d96800801068008010ba01008010ca0100');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798752951423, '\x8040f8bcbee0d9680080107e00');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798752953427, '\x80409addbee0d96800');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1798752957437, '\x8020a497bfe0d968008010320080105a0080100e0080100e0080102c0080105a0080103a008010240080101400');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1798752979383, '\x80d002acf3c1e0d96800');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798752930940);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798752931053);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798752931077);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798752931079);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798752931083);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798752931083);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798752931083);
INSERT INTO public.stored VALUES (0, 190344, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190344, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (3, 190344, 'acme', 1148, 2, 11);
INSERT INTO public.stored VALUES (2, 190344, 'acme', 5371, 2, 21);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798752952187);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798752962188);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798752972190);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1798752982202);
INSERT INTO public.task_counts VALUES ('acme', 'y1798752959247063 30440 36', 23, 4513, 42062);
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 8, 1, 'text', '', '', '\x526f736573', 1798752943648, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798752943648, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798752943648, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d2c2-78e6-8201-67e3a6448249', 1, 1, 'status', 'queued', '', '\x', 1798752948936, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249', 1, 1, 'status', 'queued', '', '\x', 1798752948962, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249', 2, 1, 'status', 'running', '', '\x', 1798752948986, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d32e-73f9-818b-67e5f5288249', 1, 1, 'status', 'queued', '', '\x', 1798752949038, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d32e-73f9-818b-67e5f5288249', 2, 1, 'status', 'running', '', '\x', 1798752949059, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d32e-73f9-818b-67e5f5288249', 3, 1, 'status', 'completed', '', '\x', 1798752949070, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d46f-70bf-9919-fd48cb558249', 1, 1, 'status', 'queued', '', '\x', 1798752949359, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fbae-704a-a678-b59f547e8249', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798752959554, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fc56-7f25-b7c5-1d4571308249', 3, 1, 'text', '', '', '\x7061727469616c', 1798752959699, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fc56-7f25-b7c5-1d4571308249', 4, 1, 'status', 'hibernated', '', '\x', 1798752959766, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce07-d36a-7671-bc11-45126b608249', 1, 1, 'status', 'queued', '', '\x', 1798752949101, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d36a-7671-bc11-45126b608249', 2, 1, 'status', 'running', '', '\x', 1798752949148, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d36a-7671-bc11-45126b608249', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798752949215, 0, 0, 205, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d401-7912-bd3a-94210ea48249', 1, 1, 'status', 'queued', '', '\x', 1798752949249, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d401-7912-bd3a-94210ea48249', 2, 1, 'status', 'running', '', '\x', 1798752949282, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d69c-73c3-b98f-e7f6fe1e8249', 2, 1, 'status', 'running', '', '\x', 1798752949958, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d69c-73c3-b98f-e7f6fe1e8249', 3, 1, 'status', 'hibernated', '', '\x', 1798752949981, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce07-d6fc-7bb5-9349-380422ce8249', 1, 1, 'status', 'queued', '', '\x', 1798752950016, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d787-7620-afae-3a97f018b2fc', 1, 1, 'status', 'queued', '', '\x', 1798752950151, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d401-7912-bd3a-94210ea48249', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798752949312, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fa26-75bf-bc10-90d214c98249', 1, 1, 'status', 'queued', '', '\x', 1798752959014, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faff-7d81-bdc9-c8c9d1698249', 4, 1, 'status', 'waiting_authority', '', '\x', 1798752959293, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"DZBJSHHZTUERFQ5T\"}"}');
INSERT INTO public.task_events VALUES ('01a2ce07-d46f-70bf-9919-fd48cb558249', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798752949448, 0, 0, 138, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d512-78b6-85f2-8afdb94a8249', 1, 1, 'status', 'queued', '', '\x', 1798752949522, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d512-78b6-85f2-8afdb94a8249', 2, 1, 'status', 'running', '', '\x', 1798752949537, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d512-78b6-85f2-8afdb94a8249', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798752949594, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d567-76d8-923a-177e14fb8249', 1, 1, 'status', 'queued', '', '\x', 1798752949607, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d567-76d8-923a-177e14fb8249', 2, 1, 'status', 'running', '', '\x', 1798752949643, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d567-76d8-923a-177e14fb8249', 3, 1, 'status', 'waiting_authority', '', '\x', 1798752949708, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d610-76b8-9965-8701a7218249', 1, 1, 'status', 'queued', '', '\x', 1798752949776, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d610-76b8-9965-8701a7218249', 2, 1, 'status', 'running', '', '\x', 1798752949799, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d610-76b8-9965-8701a7218249', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798752949879, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-d69c-73c3-b98f-e7f6fe1e8249', 1, 1, 'status', 'queued', '', '\x', 1798752949916, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fc56-7f25-b7c5-1d4571308249', 1, 1, 'status', 'queued', '', '\x', 1798752959575, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fc56-7f25-b7c5-1d4571308249', 2, 1, 'status', 'running', '', '\x', 1798752959662, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fdd2-7972-b866-2038a0578249', 1, 1, 'status', 'queued', '', '\x', 1798752959954, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fe27-7bde-8b36-b0cd8d698249', 1, 1, 'status', 'queued', '', '\x', 1798752960039, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fe65-708e-a7ee-09c4e837ae22', 1, 1, 'status', 'queued', '', '\x', 1798752960101, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fbae-704a-a678-b59f547e8249', 1, 1, 'status', 'queued', '', '\x', 1798752959410, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fbae-704a-a678-b59f547e8249', 2, 1, 'status', 'running', '', '\x', 1798752959464, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fbae-704a-a678-b59f547e8249', 3, 1, 'text', '', '', '\x7061727469616c', 1798752959491, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fd67-7af4-839d-2683055e8249', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798752959932, 1, 1, 390, 0, '{"by":"erin","operation":"lWKFTChZ7L3-"}');
INSERT INTO public.task_events VALUES ('01a2ce07-fd67-7af4-839d-2683055e8249', 6, 1, 'status', 'queued', '', '\x', 1798752959930, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fddd-7277-a660-118b215a8249', 1, 1, 'status', 'queued', '', '\x', 1798752959965, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fddd-7277-a660-118b215a8249', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798752959982, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fdf8-7da2-9861-59921ac98249', 1, 1, 'status', 'queued', '', '\x', 1798752959992, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fa26-75bf-bc10-90d214c98249', 2, 1, 'status', 'running', '', '\x', 1798752959113, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-fa26-75bf-bc10-90d214c98249', 3, 1, 'text', '', '', '\x7061727469616c', 1798752959136, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faba-74c0-b142-7da0e8b28249', 1, 1, 'status', 'queued', '', '\x', 1798752959174, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faba-74c0-b142-7da0e8b28249', 2, 1, 'status', 'running', '', '\x', 1798752959174, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faba-74c0-b142-7da0e8b28249', 3, 1, 'text', '', '', '\x7061727469616c', 1798752959214, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faff-7d81-bdc9-c8c9d1698249', 1, 1, 'status', 'queued', '', '\x', 1798752959242, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faff-7d81-bdc9-c8c9d1698249', 2, 1, 'status', 'running', '', '\x', 1798752959242, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-faff-7d81-bdc9-c8c9d1698249', 3, 1, 'text', '', '', '\x7061727469616c', 1798752959254, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 1, 1, 'status', 'queued', '', '\x', 1798752943571, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 2, 1, 'status', 'running', '', '\x', 1798752943571, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a22345958484a5748324b584b4c4e54545545354550504b4f535754227d7d', 1798752943586, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798752943648, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798752943648, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798752943648, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798752943648, 1, 5, 894, 0, '');
INSERT INTO public.task_waits VALUES ('01a2ce07-d610-76b8-9965-8701a7218249', '01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249');
INSERT INTO public.task_waits VALUES ('01a2ce07-fbae-704a-a678-b59f547e8249', '01a2ce07-faba-74c0-b142-7da0e8b28249');
INSERT INTO public.tasks VALUES ('01a2ce07-bb36-75b7-9cde-9c8980ff8249', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2ce07-bb36-75b7-9cde-9c8980ff8249', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798752942907, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798752943072, 1798752942959, 1798752943072, 0, 0, 0, 3, 3, 'pkZPUdHV9BfzcCxh_GAMcQ', 0, '', 'yzSGPTQx_Rhj yFRc6e30koxO', 'us::erin::', 1, '01a2ce07-bb36-75b7-9cde-9c8980ff8249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-bc2a-7461-84db-83676b008249', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2ce07-bc2a-7461-84db-83676b008249', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798752943146, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798752943212, 1798752943147, 1798752943212, 0, 0, 0, 2, 2, 'X7XXm1scpmaNbJU-5oLeig', 0, '', 'j6fyvGMqRLXA 7R51Xmd4BsWT', 'us::erin::', 1, '01a2ce07-bc2a-7461-84db-83676b008249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-bcd0-7af3-97cf-569d76a88249', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2ce07-bcd0-7af3-97cf-569d76a88249', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798752943312, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"FTOA43AG6AREMRIZ"}', 'queued', '', 1798752943460, 1798752943316, 0, 0, 0, 0, 2, 2, 'mIdPmFmCfxyAx5kkHMkAhg', 0, '', 'wfwysnjrGDbu XT9X68tZsyoi', 'us::erin::', 1, '01a2ce07-bcd0-7af3-97cf-569d76a88249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-bdcd-7820-8f29-3e6d73d68249', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2ce07-bdcd-7820-8f29-3e6d73d68249', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798752943565, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', '81d5e898-8d34-4eaf-ab76-0113066821ac', 'c96797773ce37615', '', '', '', '', '', '', '', 1798752943571, 1798752943571, 0, 0, 0, 0, 1, 1, '032Ys0PUsqxMRm1CXH1rQg', 0, '4cf77e5c-cef9-410e-9fc0-8d70ab4e69cb', '14Zplzo_KbxT', 'us::erin::', 1, '01a2ce07-bdcd-7820-8f29-3e6d73d68249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d2c2-78e6-8201-67e3a6448249', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2ce07-d2c2-78e6-8201-67e3a6448249', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798752948936, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798752948936, 0, 0, 0, 0, 0, 1, 1, 'N82OUCI_gw3KG_dVmzlJew', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798752948962, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'c96797773ce37615', '', '', '', '', '', '', '', 1798752948986, 1798752948986, 0, 0, 0, 0, 2, 2, 'VFPE-Q7Wz0pAM4P2s0EyXA', 0, '8df82b72-1397-4ea5-9c8a-e5db99df1fba', '48wqVUs8KFKx', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d6fc-7bb5-9349-380422ce8249', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d6fc-7bb5-9349-380422ce8249', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798752950016, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'c96797773ce37615', '', '', '', '', '', '', '', 1798752950016, 0, 0, 0, 0, 0, 1, 1, '41Mc_GtvGNV4y4_PcoVAww', 0, '8df82b72-1397-4ea5-9c8a-e5db99df1fba', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d787-7620-afae-3a97f018b2fc', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2ce07-d787-7620-afae-3a97f018b2fc', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798752950151, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', 'd26ae5f4-70f7-4b19-8ae4-f800938dd014', 'c96797773ce37615', 'ag::acme::lazy::1', '79d82fdae6f48b56338b26c3062a3bdbaf068987c22ca0661a830eb8a4541b1a', 'process', '', '', '', '', 1798752950206, 0, 0, 0, 0, 1798756550163, 3, 3, 'lP2ZHr9XhV34Ow_Hx_oiGA', 0, '', 'xpM36wlBoqur', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d401-7912-bd3a-94210ea48249', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d401-7912-bd3a-94210ea48249', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798752949249, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798752949312, 1798752949282, 1798752949312, 0, 0, 0, 3, 3, '3hmsVSG7bzqf70lScCiqjA', 0, '', 'cy-lJnc9Jupn ptotC0xhRGCv', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d32e-73f9-818b-67e5f5288249', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d32e-73f9-818b-67e5f5288249', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798752949038, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798752949070, 1798752949059, 1798752949070, 0, 0, 0, 3, 3, 'qm68ykqf4Y-2LT3co_ZnLw', 0, '', '37XQMfIs1v6j uvhmtguW-DUP', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d36a-7671-bc11-45126b608249', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d36a-7671-bc11-45126b608249', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798752949098, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798752949215, 1798752949148, 1798752949215, 0, 0, 0, 3, 3, 'P8KK9i4YpGj5uf1LKD9hCA', 0, '', 'OjOtMUzc0M2G 6lEfQM7UCTmK', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d512-78b6-85f2-8afdb94a8249', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d512-78b6-85f2-8afdb94a8249', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798752949522, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'c96797773ce37615', '', '', '', 'needs approval', '', 'running', '', 1798752949594, 1798752949537, 0, 0, 1798752949594, 0, 3, 3, 'WQ2WJsZyn8NFIlI88L6aGA', 0, '8df82b72-1397-4ea5-9c8a-e5db99df1fba', 'WlIglk-FqRa7 ntQHxrGorlfi', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d567-76d8-923a-177e14fb8249', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d567-76d8-923a-177e14fb8249', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798752949607, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'c96797773ce37615', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798752949708, 1798752949643, 0, 0, 0, 0, 3, 3, '8nPoEOBMXnKKFJ4zOBvkJA', 0, '8df82b72-1397-4ea5-9c8a-e5db99df1fba', 'h28S31s6bhqI', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d610-76b8-9965-8701a7218249', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d610-76b8-9965-8701a7218249', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798752949776, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'c96797773ce37615', '', '', '', '', '{"reason":3,"depends_on":["01a2ce07-d2e2-73a3-b1fe-bd7aa89a8249"]}', 'running', '', 1798752949879, 1798752949799, 0, 0, 0, 1798753009879, 3, 3, '0FAAkKvBuIJflsFw2rjmIQ', 0, '8df82b72-1397-4ea5-9c8a-e5db99df1fba', 'VxURW3OHZV1V', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d46f-70bf-9919-fd48cb558249', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d46f-70bf-9919-fd48cb558249', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798752949359, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798752949448, 0, 1798752949448, 0, 0, 0, 2, 2, 'YBdZM21UqFtPDn59HlQd9w', 0, '', 'MLakbQWDdcxw', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-e831-7012-b08c-3d8fa0908249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-e831-7012-b08c-3d8fa0908249', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1798752954425, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798752954528, 1798752954485, 1798752954528, 0, 0, 0, 3, 3, '45e1ngz2YhaU-00sOgLe_w', 0, '', 'owNSQ7QtH4P0 mcViiCN9j6ek', 'us::erin::', 1, '01a2ce07-e831-7012-b08c-3d8fa0908249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-e8b9-7616-81b5-921f2eba8249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-e8b9-7616-81b5-921f2eba8249', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1798752954553, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798752954962, 1798752954555, 1798752954962, 0, 0, 0, 10, 10, 'P9GZhFszseXS1GfgkIDebw', 0, '', 'oDj_WC3lZlK7 wh0ZFYDYVVDh cjaILhafniJk zLnoyOFJu_Up cMeQDPP4DtkF LDyAxdTOIJCo k3N-nXN1Byuz K-TUoq4r8vL2', 'us::erin::', 3, '01a2ce07-e8b9-7616-81b5-921f2eba8249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-ea60-7e7b-9f96-baf2df0c8249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-ea60-7e7b-9f96-baf2df0c8249', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1798752954977, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798752956461, 1798752956442, 1798752956461, 0, 0, 0, 6, 6, 'NvQXiLjJbzv4SnzRcCHnWQ', 0, '', 'EuK2ki7cGkWs tdTCTkTsyhED -Yycwlb0SUZl DITzKSnauQ7z', 'us::erin::', 2, '01a2ce07-ea60-7e7b-9f96-baf2df0c8249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-d69c-73c3-b98f-e7f6fe1e8249', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2ce07-d69c-73c3-b98f-e7f6fe1e8249', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798752949916, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '45a5eebb-ec2d-4a59-8ac5-fc77a65709e6', 'c96797773ce37615', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798752949981, 1798752949958, 0, 0, 0, 0, 3, 3, 'avFnXdsz-49sq2GhIPyMxQ', 0, '8df82b72-1397-4ea5-9c8a-e5db99df1fba', 'nYPhdFpng9Xv', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f044-7168-8c96-d3cbcac68249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f044-7168-8c96-d3cbcac68249', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1798752956521, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798752958425, 1798752958415, 1798752958425, 0, 0, 0, 10, 10, 'yaXiZ5SpVZ3lT6lTexMYaQ', 0, '', 'Vz-vp9j3MuZW PF7267od5YcP 75_gT1grk0lQ nE23K7tfPku_ 8ln4ufUOBsCY GQvNv8tBNaZh 6sfXuc_w9yWd', 'us::erin::', 3, '01a2ce07-f044-7168-8c96-d3cbcac68249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f7e4-7565-a3bf-f4134ce18249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f7e4-7565-a3bf-f4134ce18249', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1798752958436, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798752958464, 1798752958448, 1798752958464, 0, 0, 0, 2, 2, 'HEm1WCuI0dn2Ab5dVvv2oA', 0, '', 'k5yXclSYrg-B InO0EDDoqI-M', 'us::erin::', 1, '01a2ce07-f7e4-7565-a3bf-f4134ce18249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f817-7ed9-87fc-922bb2858249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f817-7ed9-87fc-922bb2858249', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1798752958488, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798752958502, 1798752958492, 1798752958502, 0, 0, 0, 2, 2, 'EN0VdQlvZDm0468xQj90hw', 0, '', 'tvP0WXNQzNTt 8sOEyiExVOoO', 'us::erin::', 1, '01a2ce07-f817-7ed9-87fc-922bb2858249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f830-708c-a4da-a3a9cfc48249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f830-708c-a4da-a3a9cfc48249', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1798752958512, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"E54PLZZR2SMLAWIB"}', 'queued', '', 1798752958527, 1798752958518, 0, 0, 0, 0, 2, 2, '4ZefWx5Jy5zYSWaolOmVNQ', 0, '', 'dVTreaHDNOMU 76Aakc84iE0D', 'us::erin::', 1, '01a2ce07-f830-708c-a4da-a3a9cfc48249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f84c-7a3d-86b4-a3dafe588249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f84c-7a3d-86b4-a3dafe588249', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1798752958555, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"2YMAA4YIPL6CEBML"}', 'queued', '', 1798752958694, 1798752958557, 0, 0, 0, 0, 6, 6, 'OUmfe2hLYQSEJMg2W7VL6Q', 0, '', 'VL2PKkq4eJOt utrSSxpBf0f- Hpxuj6SrQlS7 RnYiSUcXd33e SBT2PAoXfHAs', 'us::erin::', 2, '01a2ce07-f84c-7a3d-86b4-a3dafe588249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f8f5-701c-912a-762d7ca88249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f8f5-701c-912a-762d7ca88249', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1798752958710, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798752958896, 1798752958714, 1798752958896, 0, 0, 0, 7, 7, 'WNWtkjc0oVyibYEYd8DVpA', 0, '', 'vp21gksTJRu4 t3NoFA8L7wK0 nO988xrXcC0I _KkSlGzPEWFv 04K2-RqBO8Yc itBNYKiZ3ca9', 'us::erin::', 2, '01a2ce07-f8f5-701c-912a-762d7ca88249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-f9dd-7767-ae3f-ba6755a48249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-f9dd-7767-ae3f-ba6755a48249', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1798752958941, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798752958994, 1798752958951, 1798752958994, 0, 0, 0, 2, 2, '-jsf8FoMZLWHfxNGKaTr6w', 0, '', 'IsBh0vGNlwK3 yjaBSi7LpId8', 'us::erin::', 1, '01a2ce07-f9dd-7767-ae3f-ba6755a48249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fa26-75bf-bc10-90d214c98249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-fa26-75bf-bc10-90d214c98249', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1798752959014, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'f61856af-d0a3-4062-ae63-618423b4ae99', 'c96797773ce37615', '', '', '', '', '', '', '', 1798752959113, 1798752959113, 0, 0, 0, 0, 3, 3, 'RNcQ3Q63DoTQzvo1oKFfjA', 0, '738a3def-c2d3-4e74-b5b4-7abe040defaa', '6-K-rrW_pgbU', 'us::erin::', 1, '01a2ce07-fa26-75bf-bc10-90d214c98249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-faba-74c0-b142-7da0e8b28249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-faba-74c0-b142-7da0e8b28249', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798752959162, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'f61856af-d0a3-4062-ae63-618423b4ae99', 'c96797773ce37615', '', '', '', '', '', '', '', 1798752959174, 1798752959174, 0, 0, 0, 0, 1, 1, '40TL0SAdWO47wDgeoST2SQ', 0, '738a3def-c2d3-4e74-b5b4-7abe040defaa', '69liOaSLWdS0', 'us::erin::', 1, '01a2ce07-faba-74c0-b142-7da0e8b28249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-faff-7d81-bdc9-c8c9d1698249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-faff-7d81-bdc9-c8c9d1698249', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1798752959231, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"DZBJSHHZTUERFQ5T"}', 'queued', '', 1798752959293, 1798752959242, 0, 0, 0, 0, 2, 2, 'ZcauezzCZSiEnUuIwbLPjA', 0, '', '3S0dcwzcvVN5', 'us::erin::', 1, '01a2ce07-faff-7d81-bdc9-c8c9d1698249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fbae-704a-a678-b59f547e8249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-fbae-704a-a678-b59f547e8249', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1798752959410, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2ce07-faba-74c0-b142-7da0e8b28249"]}', 'queued', '', 1798752959554, 1798752959464, 0, 0, 0, 1798753019554, 4, 4, 'qWYDBEzYS9aZRx2BnmVFKQ', 0, '', 'djVbG0wtVVdP', 'us::erin::', 1, '01a2ce07-fbae-704a-a678-b59f547e8249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fd67-7af4-839d-2683055e8249', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2ce07-fd67-7af4-839d-2683055e8249', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1798752959847, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798752959930, 1798752959888, 0, 0, 0, 0, 5, 5, '59PJP_Ug17aX6Qq04T4jhg', 0, '', 'OHlwi3CoRJkb 1UG970xBiioT lWKFTChZ7L3-', 'us::erin::', 1, '01a2ce07-fd67-7af4-839d-2683055e8249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fddd-7277-a660-118b215a8249', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2ce07-fddd-7277-a660-118b215a8249', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1798752959965, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798752959982, 0, 0, 0, 1798752959982, 0, 2, 2, 'Qt_hnkFC-cacmclgBoValQ', 0, '', 'H3tUNOLWdZqV', 'us::erin::', 0, '01a2ce07-fddd-7277-a660-118b215a8249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fdf8-7da2-9861-59921ac98249', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2ce07-fdf8-7da2-9861-59921ac98249', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1798752959992, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798752959992, 0, 0, 0, 0, 0, 1, 1, 'gAVRBR9YzvAELQI2S1TQcw', 0, '', '', 'us::erin::', 0, '01a2ce07-fdf8-7da2-9861-59921ac98249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fc56-7f25-b7c5-1d4571308249', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2ce07-fc56-7f25-b7c5-1d4571308249', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1798752959575, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798752959766, 1798752959662, 0, 0, 0, 0, 4, 4, '56uOPaPwMDn6PTUZvrAGeA', 0, '', 'JJt9022J1Rfp', 'us::erin::', 1, '01a2ce07-fc56-7f25-b7c5-1d4571308249', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fdd2-7972-b866-2038a0578249', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2ce07-fdd2-7972-b866-2038a0578249', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1798752959954, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798752959954, 0, 0, 0, 0, 0, 1, 1, 'T4CuOBXr58zESm-Cc22iFw', 0, '', '', 'us::erin::', 0, '01a2ce07-fdd2-7972-b866-2038a0578249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fe27-7bde-8b36-b0cd8d698249', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2ce07-fe27-7bde-8b36-b0cd8d698249', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1798752960039, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798752960039, 0, 0, 0, 0, 0, 1, 1, '0ajqF1O-1xXFrBFxcaroTg', 0, '', '', 'us::erin::', 0, '01a2ce07-fe27-7bde-8b36-b0cd8d698249', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2ce07-fe65-708e-a7ee-09c4e837ae22', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2ce07-fe65-708e-a7ee-09c4e837ae22', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2ce07-fe27-7bde-8b36-b0cd8d698249/1"}', '\x', 1798752960101, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', '92e09384-a5f8-4536-932b-82ae444dc561', 'c96797773ce37615', 'ag::acme::dormant::1', '222df64044139268ae8c86099ca379bf95e46520b01daa1c5c42d53750f3865e', 'vm', '', '', '', '', 1798752960126, 0, 0, 0, 0, 1798756560108, 3, 3, 'rqr7Wq_Do0gxVbylSeK8QQ', 0, '', 'a0C72cV319_g', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798752948299424 30451 30', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1798752948503737 30449 31', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798752954271131 30445 33', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798752958468851 30391 35', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798752937804, 'compat', NULL, 0, 1);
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
