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
    updated_at bigint NOT NULL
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
    terms text NOT NULL COLLATE pg_catalog."C"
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
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 1, 1798667007887, 'vm-11493', 'connect', 'ag::acme::go::1', 'connect', 'b3a46b98-2fea-4299-8d32-524e75f1ed08', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 2, 1798667015309, 'vm-11493', 'connect', 'ag::acme::python::1', 'connect', 'e2f2e627-32cb-4311-83f7-bcf103316801', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 3, 1798667022310, 'vm-11493', 'connect', 'ag::acme::typescript::1', 'connect', '93e0236c-f8ae-41b2-b585-5e62d2f70a86', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 4, 1798667080231, 'vm-11493', 'connect', 'ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', 'connect', '98dbc9f6-865f-46ef-8c33-4118cee93401', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 5, 1798667080496, 'vm-11493', 'connect', 'ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', 'connect', '542f0d0f-60da-4c17-b049-c86a0783ae5d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 6, 1798667081750, 'vm-11493', 'connect', 'us::erin::main', 'connect', 'cc270b0c-ec35-4bca-92ed-13c2519c30f4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 7, 1798667081799, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2c8e9-9829-7018-806c-708dc8d0b960', 2);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 8, 1798667082492, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2c8e9-9ad3-70df-b066-76662f1db960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 9, 1798667082922, 'vm-11493', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2c8e9-9bfd-7a83-8634-6854cc71b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 10, 1798667083846, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2c8e9-a01c-7bce-8c09-4932ffecb960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 11, 1798667083982, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 12, 1798667084045, 'vm-11493', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 13, 1798667085253, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2c8e9-a5ba-7796-9029-dd4d579cb960', 2);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 14, 1798667085691, 'vm-11493', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2c8e9-a744-7742-a042-869a9eb3b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 15, 1798667086514, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2c8e9-aaa1-7903-b35e-054041b4b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 16, 1798667086586, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c8e9-aaf4-72fc-a061-508038a4b960', 2);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 17, 1798667086728, 'vm-11493', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2c8e9-ab48-7732-ae39-9a5a013ab960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 18, 1798667087857, 'vm-11493', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 19, 1798667089265, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c8e9-b565-7703-a06a-a748ef67b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 20, 1798667089354, 'vm-11493', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c8e9-b59d-75f2-a195-827678d9b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 21, 1798667090408, 'vm-11493', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 22, 1798667092346, 'vm-11493', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 3);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 23, 1798667094091, 'vm-11493', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2c8e9-c820-7ce9-94e5-31bd1334b960', 1);
INSERT INTO public.audit VALUES ('0dd3fe98113a1d66', 24, 1798667097696, 'vm-11493', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2c8e9-d62b-7566-9b94-ac7ba473b960', 2);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798667007924, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798667007924, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798667016005, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798667016005, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798667022787, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798667022787, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'pydantic', '', 'queue', 1798667081772, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'langgraph', '', 'queue', 1798667081776, 0);
INSERT INTO public.call_journal VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 1, 'acme', '\x17fc43e25060142466e270d2f7f0e8f0', '', 'cac496fe-bbeb-4652-8d5b-d270149062f0', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dabfd040170010a1b0806120a737465703a7061792330520b20edb0a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 2, 'acme', '\x815a3d8c5ca2e3939d4f2a8571954e5f', '', 'a278ff02-eee6-47df-9b5f-cb7c2407ba80', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e2330183f350100000038036dabfd040170010a180806120b737465703a7363616e2330520720b1b2a6c7ac34');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 3, 'acme', '\x82c78f524121b12fde1e3f724baf9ed7', '1.6.1798667082064', '5a7ec0a5-62f6-41d5-8fba-105de304135e', 2, 978, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616dabfd040170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020d0b2a6c7ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938363637303832303634');
INSERT INTO public.call_journal VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 1, 'acme', '\x6f3e454650c3de58c8454a7880d9cd2f', '', '0037ee13-1d9a-4683-9bf5-20a127ddc276', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dabfd040170010a1b0806120a737465703a7061792330520b20cbb4a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 2, 'acme', '\xa65dcfba2a3a27ba76058e4e42af582e', '', '1b029f07-9bf2-46cd-9d74-dacbcdd78c89', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a2330186c20ccb5a6c7ac342880dddb0135010000006dabfd04017001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 1, 'acme', '\xa78a9e5ccce1595b8ebd25a2525dad09', '', '430d2c9b-cd8c-4696-9e00-7a1e8583657c', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dabfd040170010a1b0806120a737465703a7061792330520b20d3b6a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 1, 'acme', '\x851033d2a5cda9a800885972f75fc01f', '', '0f42d7cf-d695-4bb1-b6f0-2663404cb322', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dabfd040170010a1b0806120a737465703a7061792330520b20dabaa6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 2, 'acme', '\x5c802e4c44772e49cd0664053272a549', '', 'a6d7eeb2-450f-4dbc-b186-ead184684beb', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e23301870350100000038036dabfd040170010a180806120b737465703a7363616e233052072089bea6c7ac34');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 3, 'acme', '\x2df5486283d55e1106afb2684c4312d6', '1.6.1798667083588', '30e02cfa-d2d4-42b1-9bfe-bef4c4fd267e', 2, 978, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616dabfd040170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020c4bea6c7ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938363637303833353838');
INSERT INTO public.call_journal VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 2, 'acme', '\x94f1e94389c80f47024779d585e68179', '', '571f79c4-3cbb-463f-abdb-2778c115248e', 1, 2099, 1850, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a3c080112286368696c643a666438386433656637626566353764623137383166303135333036663762653923301855350100000038036dabfd040170010a5b080212286368696c643a66643838643365663762656635376462313738316630313533303666376265392330522d0a2430316132633865392d396266642d376138332d383633342d36383534636337316239363020b1b9a6c7ac340a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233035010000006dabfd040170010a770802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233052420a37122430316132633865392d396266642d376138332d383633342d3638353463633731623936301a0f08011001180138eeb8a6c7ac34400120eeb8a6c7ac3440010a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233135010000006dabfd040170010a790802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233152440a37122430316132633865392d396266642d376138332d383633342d3638353463633731623936301a0f08021001180138ccb9a6c7ac34400220ccb9a6c7ac34380140020a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233235010000006dabfd040170010a80010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302332524b0a3e122430316132633865392d396266642d376138332d383633342d3638353463633731623936301a160803100118023207706179696e673b38d4baa6c7ac3420d4baa6c7ac34380240030a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233335010000006dabfd040170010a85010802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233352500a43122430316132633865392d396266642d376138332d383633342d3638353463633731623936301a1b080410011802320c7061696420313020e282ac3b38a8bba6c7ac3420a8bba6c7ac34380340040a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233435010000006dabfd040170010aba020802122f726561643a6368696c643a6664383864336566376265663537646231373831663031353330366637626539233023345284020af601122430316132633865392d396266642d376138332d383633342d3638353463633731623936301acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d38e0bca6c7ac348a0a85010a203436333639643238373531643438646331383564623430663863303736333934122430316132633865392d396266642d376138332d383633342d3638353463633731623936301a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420e0bca6c7ac34380440050a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233535010000006dabfd040170010ac1010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302335528b010a7e122430316132633865392d396266642d376138332d383633342d3638353463633731623936301a560806100118013205536869703f38e7bea6c7ac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c104546425741414235445943575653585120e7bea6c7ac34380540060a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233635010000006dabfd04017001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 1, 'acme', '\xc8666a633cf489c45fe1787123d64bf1', '', '57e07bd5-d1f4-4beb-adfa-da2b66566b8f', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dabfd040170010a1b0806120a737465703a7061792330520b20ecc0a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 1, 'acme', '\x9f053558fffd74c4f4e351397fd0dc97', '', '51c91959-e069-4514-934f-5cb953f7e897', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dabfd040170010a1b0806120a737465703a7061792330520b20a5c2a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 1, 'acme', '\x44fb9077fae0a1f4425656d734d5cdc0', '', '1252e7b2-40b8-4571-9ae9-5504b333bf03', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180b208ac2a6c7ac34600170010a1b0806120a737465703a7061792330520b2091c2a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 2, 'acme', '\x73fc2c40374612d904fe348c8a0892f7', '', 'eb8a87f8-d8a4-4a3d-868d-181ae37847c2', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a2330180520b3c2a6c7ac342880dddb0135010000006dabfd04017001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 2, 'acme', '\x97abefcbc22d8771c1f71091dcf19d34', '', '659a53d0-9abf-4f83-915b-29229f82a542', 2, 538, 288, 0, '\x0a150802120a737465703a706179233020aac2a6c7ac340a09080418b1034202080d0a220801120b737465703a7363616e233018880320b2c5a6c7ac343501c41138380370010a180806120b737465703a7363616e2330520720a5caa6c7ac34');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 3, 'acme', '\x8ab108d60573271de197692053a0fddf', '1.6.1798667085147', '255cdb6f-eb61-4927-8577-b15d5b7b37b7', 2, 1006, 468, 0, '\x0a160802120b737465703a7363616e233020dacaa6c7ac340a81010801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180120dbcaa6c7ac3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020dbcaa6c7ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938363637303835313437');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 1, 'acme', '\xb028aa72203f7a86380570fe5f3fc4d0', '', '1258967c-ff1a-45d7-8ebf-6929a13eda6b', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120f7cba6c7ac34600170010a1b0806120a737465703a7061792330520b20f7cba6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 1, 'acme', '\x0510e2be24a09d913f33c62fbb9411b2', '', '53e1be95-57ff-4e7c-bc93-41329b3b6bbc', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180d20bccca6c7ac34600170010a1b0806120a737465703a7061792330520b20d0cca6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 2, 'acme', '\x61f3f7da4a8e9a23a04bb7b9a485c528', '', 'ddc2789f-bd00-4c8e-bdf7-8dac0d8bccc9', 1, 511, 261, 0, '\x0a150802120a737465703a7061792330209ccca6c7ac340a0908041898014202080d0a2108011208736c6565703a23301873208ecda6c7ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 1, 'acme', '\x1a21518b2a9ade7cb94979f419d70323', '', '10864eff-5181-4523-9284-b2a2e38b9aac', 1, 250, 250, 0, '\x0a1b0801120a737465703a70617923301801209fcfa6c7ac34600170010a1b0806120a737465703a7061792330520b20a0cfa6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 2, 'acme', '\xa75c4ba9f94d90e89e918ff6a5f80214', '', '9178efcd-a382-40c3-80aa-4f0eda496a2b', 2, 537, 287, 0, '\x0a150802120a737465703a706179233020ddcfa6c7ac340a090804189e014202080d0a210801120b737465703a7363616e2330186020bdd0a6c7ac343501c41138380370010a180806120b737465703a7363616e2330520720acd3a6c7ac34');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 3, 'acme', '\x7c4bddc3f2761f175023068786c2a6a2', '1.6.1798667086286', 'b8034e2b-d59b-4c56-bc97-26d810d49160', 2, 1005, 468, 0, '\x0a160802120b737465703a7363616e233020c5d3a6c7ac340a81010801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180820cdd3a6c7ac3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020ced3a6c7ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938363637303836323836');
INSERT INTO public.call_journal VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 1, 'acme', '\x8a8c13a8f45a2367f020c1e614494c10', '', 'faf64b82-3a25-4c70-9f62-f7ea48fb9ba4', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120c5d5a6c7ac34600170010a1b0806120a737465703a7061792330520b20c6d5a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 2, 'acme', '\x770f3453c8473d75cb665b26c3b0f96f', '', '4c5aa0ab-8fe7-422f-889d-e3311f3cf4a7', 1, 2014, 1764, 0, '\x0a150802120a737465703a706179233020f5cca6c7ac340a09080418d9014202080d0a3f080112286368696c643a3065636136626436346438383338613962303136336464636137386335383837233018a3012097cea6c7ac343501c41138380370010a5b080212286368696c643a3065636136626436346438383338613962303136336464636137386335383837233020eecea6c7ac3452260a2430316132633865392d613734342d373734322d613034322d3836396139656233623936300a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302330180120facea6c7ac34355ec5f614600170010a8f010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233020bacfa6c7ac3452530a48122430316132633865392d613734342d373734322d613034322d3836396139656233623936301a0f08011001180138f7cea6c7ac3440011a0f080210011801389ccfa6c7ac344002209ccfa6c7ac3440020a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302331180120bbcfa6c7ac3435b5088e06600170010a87010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233120cccfa6c7ac34524b0a3e122430316132633865392d613734342d373734322d613034322d3836396139656233623936301a160803100118023207706179696e673b38bfcfa6c7ac3420bfcfa6c7ac34380240030a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302332180120d0cfa6c7ac343523388971600170010a8c010802122f726561643a6368696c643a3065636136626436346438383338613962303136336464636137386335383837233023322083d0a6c7ac3452500a43122430316132633865392d613734342d373734322d613034322d3836396139656233623936301a1b080410011802320c7061696420313020e282ac3b3897d0a6c7ac342097d0a6c7ac34380340040a450801122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233318012083d0a6c7ac3435996980e8600170010ac1020802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233320c9d1a6c7ac345284020af601122430316132633865392d613734342d373734322d613034322d3836396139656233623936301acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d38c8d1a6c7ac348a0a85010a203836633765363965643539663736373230363165636230623433396665316339122430316132633865392d613734342d373734322d613034322d3836396139656233623936301a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420c8d1a6c7ac34380440050a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302334180320ccd1a6c7ac34350f59879f600170010ac8010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233420f5d3a6c7ac34528b010a7e122430316132633865392d613734342d373734322d613034322d3836396139656233623936301a560806100118013205536869703f38f1d3a6c7ac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c1044514d4d3743454235485342564d414a20f1d3a6c7ac34380540060a450801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302335180120f5d3a6c7ac3435accce30160017001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 2, 'acme', '\x04569c78ddbf11020c000d1a9dd25280', '', 'c5b1e7c4-b3bc-4b7b-a6fe-999f2ce072ee', 1, 493, 252, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2208011208736c6565703a233018ec0520aee8a6c7ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 1, 'acme', '\xe3ad52326ae4d0145120917ff964cfcb', '', '1e0fd81a-7268-4326-8402-9e25485c71c2', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20d1f5a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', 2, 'acme', '\x25382abbcae7af43174d1ccd30ac30c2', '', '9e150f52-d62d-4af5-824a-5f02af869825', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2036386535643561362d323762652d336331622d333339662d643663656232366339333661233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 1, 'acme', '\xb3c9655ae0cbd043b441e9efa638381c', '', '7a77caa2-8746-404d-b74d-ed64efd4b13f', 1, 250, 250, 0, '\x0a1b0801120a737465703a7061792330180120cdd7a6c7ac34600170010a1b0806120a737465703a7061792330520b20d2d7a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 1, 'acme', '\x9e2953f12d301efcb8637cdf1502c850', '', '8a9c8e79-10fa-443d-8fba-d631560e0a82', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20ded8a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 2, 'acme', '\x09db08cecbffd9687a7adb92b1aa78f5', '', '06f2a8f0-ad0c-4295-94fd-d4cf56156f01', 2, 512, 271, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1b0801120b737465703a7363616e233018ee083501c41138380370010a180806120b737465703a7363616e2330520720a6e5a6c7ac34');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 2, 'acme', '\xf1894173c2054222b569d2066749b404', '', '4ac85b83-966a-448f-926a-f1c10b1577e4', 2, 512, 271, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1b0801120b737465703a7363616e233018d6043501c41138380370010a180806120b737465703a7363616e2330520720eafca6c7ac34');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 3, 'acme', '\x711af0ebeed74bb689d98ed6ccbda6b7', '1.6.1798667091696', '6e502733-2c97-47db-a42b-4c06f073f339', 2, 963, 451, 0, '\x0a0f0802120b737465703a7363616e23300a780801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020f0fda6c7ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938363637303931363936');
INSERT INTO public.call_journal VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 2, 'acme', '\xefe6ddc2186f31d1846d0b1dbb28095b', '', '79bc32e8-74d2-440f-9699-c5b83296bf8a', 1, 510, 260, 0, '\x0a150802120a737465703a706179233020f2d7a6c7ac340a08080418524202080d0a2108011208736c6565703a2330182a209ed8a6c7ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 1, 'acme', '\xb35ce40cc6f8a2ad356b6246090a0cfb', '', 'c4e934b3-4b25-41b5-bcf0-32d71d4876a4', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20c2d8a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 1, 'acme', '\x30b3769076f8a55de1aa473e8a279f6b', '', 'df76d479-ae4d-449a-b67b-e0ca5bb44eba', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b2091e4a6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 3, 'acme', '\x642ccc1db43e31d12a533e34e42d8cc2', '1.6.1798667088817', '746e1391-033c-4482-99a4-d4f5ed730188', 2, 963, 451, 0, '\x0a0f0802120b737465703a7363616e23300a780801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a203361353731616132383330336436303434353465636134633636343064366261600170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020b1e7a6c7ac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938363637303838383137');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 1, 'acme', '\xd9b1fe46603e7492c4312f8c94037b48', '', 'e1a80f82-7a94-4c7b-bb97-f8169e1ef52c', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20d1eca6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 1, 'acme', '\x2e99546d8a0eec90e3fafd83ad36aa09', '', '6ecc2014-2781-4b20-a3ff-3cbf48ea803d', 1, 241, 241, 0, '\x0a120801120a737465703a7061792330600170010a1b0806120a737465703a7061792330520b20c7eda6c7ac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 2, 'acme', '\xcbd0a7e5f733f969bcb67a458a1d32fd', '', '41574ec9-922b-4885-96a9-84fb8d38d88d', 1, 493, 252, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2208011208736c6565703a233018f40520c7f1a6c7ac342880dddb013501c411387001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 2, 'acme', '\xd8f06241158046d5c9e38b20e3aab50c', '', '9fa76649-e857-42d5-b64e-c1ed170a6f2f', 1, 1920, 1679, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a38080112286368696c643a3934356266653965326466323039396661643239613035363837303332663134233018c1053501c41138380370010a54080212286368696c643a3934356266653965326466323039396661643239613035363837303332663134233052260a2430316132633865392d623963612d373666642d383565612d3036353561613235623936300a3c0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023303584575b2f600170010a88010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233052530a48122430316132633865392d623963612d373666642d383565612d3036353561613235623936301a0f08011001180138e2f3a6c7ac3440011a0f08021001180138ccf4a6c7ac34400220ccf4a6c7ac3440020a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233135e5ec5863600170010a80010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302331524b0a3e122430316132633865392d623963612d373666642d383565612d3036353561613235623936301a160803100118023207706179696e673b38a6f7a6c7ac3420a6f7a6c7ac34380240030a3c0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023323573dc5f14600170010a85010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233252500a43122430316132633865392d623963612d373666642d383565612d3036353561613235623936301a1b080410011802320c7061696420313020e282ac3b38cdf8a6c7ac3420cdf8a6c7ac34380340040a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233335c98d568d600170010ad6020802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233352a0020a9202122430316132633865392d623963612d373666642d383565612d3036353561613235623936301ae9010805100118032a0a746578742f706c61696e32375b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d38acfba6c7ac348a0a93010a203837653431666264636435383263323266653834626630616339336631343065122430316132633865392d623963612d373666642d383565612d3036353561613235623936301a0b726563656970742e74787422186170706c69636174696f6e2f6f637465742d73747265616d2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420acfba6c7ac34380440050a3c0801122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334355fbd51fa600170010ac1010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334528b010a7e122430316132633865392d623963612d373666642d383565612d3036353561613235623936301a560806100118013205536869703f388cffa6c7ac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c1047325a35414935525146414c36495742208cffa6c7ac34380540060a3c0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233535fc28356460017001');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'c78b8b49-04c4-4f01-9609-500c1ec0f963', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 2, 'acme', '\x7ad1c6d6460f5d091fe9c935b201c8a9', '', 'bfd21194-c931-47e4-a053-e6e7a03962bc', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2061393231373337622d376439302d306639632d396161312d303163356639333066386233233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'b8b3af64-2dbc-470a-921a-7b047792928e', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'c0fcca10-2095-4163-9994-384444f31692', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 2, 'acme', '\xcc9cbdc868f0a2e35fe2f68b5f74b7ef', '', 'b91cafee-168e-4464-b6bd-2a2348027d68', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2039313461336537392d636332642d616230382d373766662d663232613433666336306266233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 3, 'acme', '\xe17980727fc3ebb37451ecea4c6f0d48', '', '352dd878-ecd4-48f1-9eeb-313388caaada', 2, 720, 256, 0, '\x0a3e08061236737465703a6e6f646520746f6f6c732035396235373239352d396332632d633032612d326165332d383031343337643837636533233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 4, 'acme', '\x1ab87888fdbac79bc1d5e65a0a314adb', '', '1dab9e2f-b13e-4b72-b63f-b7f21f61da90', 3, 976, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2066383565666462632d313531352d383337372d303530362d343232383539343861356138233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 5, 'acme', '\x50498378a5a6af099f1a7fcaa82f892e', '', 'b925501e-f6ef-489c-9d0d-4473aef36c54', 3, 1184, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 6, 'acme', '\xe7c304460113aa7dc49e41be7b8d691c', '', 'b96673ba-75f9-453d-b525-fc457ded891d', 3, 1392, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'c78557a7-7cb8-4dd7-bff6-f47de2d6af93', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', '563e6b3c-9d20-4a51-a0aa-d21aba0c8b89', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', '7d498289-e9fb-4939-b9ab-9342f0356d6e', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '2f45e121-6f35-478a-afb4-6473160b3317', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'da093128-4d54-4c33-996e-558f941997dd', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', '6f051680-0f82-4429-bbe8-96e3f5a5652f', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'eaba5e73-d842-4fcf-a3dc-00e3b7d25fe3', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 2, 'acme', '\x7b622f97dfb265362a866fbf8299843e', '', '3969ffb0-4951-4f25-ad55-a835fc799d0d', 1, 469, 261, 0, '\x0a430806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 3, 'acme', '\x68baa27d1cbb449f03e550ad3383faef', '', '482ab26f-5365-476e-9707-4c34658859ea', 1, 677, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 4, 'acme', '\x213275619791c8968d74a29bf9903662', '', 'a4559470-1197-44b7-836c-0147a9ebf75b', 2, 919, 242, 0, '\x0a300806122a737465703a726f756e64203120746f6f6c207061792038323766386337396463313562323038203123305200');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 5, 'acme', '\xf56dd265a2dc417dbc93eba3359788ff', '', 'b4b326bd-7c8b-4e07-90d6-790b27b8d380', 3, 1168, 249, 0, '\x0a370806122f737465703a726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 6, 'acme', '\x72c329e496e04956170388fd2c468e39', '', '9cfc7077-cb98-4130-bc1e-19a8f14a15a1', 4, 1429, 261, 0, '\x0a430806123d737465703a726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 7, 'acme', '\x939676cf4bf33bf8c9627439f720bf70', '', '5e61e684-8931-4b0f-b541-cbc135717a16', 4, 1637, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 8, 'acme', '\x8949fc0ff4bb28691ddae07a5ac857e9', '', 'd502e758-ca75-4aa5-a2b1-2d31258ca033', 4, 1845, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 'langgraph/#01798667092730/01a2c8e9-c124-7b0f-993b-1ae2cf35b960/93d72ac001154d91/1/00000', 9223372036854775807, 0, 2673, '\x9596c4426495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f23eb61c0d3391a7f5bc90e96a5d6e8c501f53d92a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633132342d376230662d393933622d316165326366333562393630b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f64663732383334652d333032622d346365612d383465652d663338613030663133326337aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132633865392d633132342d376230662d393933622d316165326366333562393630c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230343961332d656330342d363538652d383030302d366366363562333237656632c40f230bab974f0aa7c0b5c4d2c3821c47c40f230dd2f683f12d9c9cec952b1fa23dc41d6c92c4083da676616c756573c40f233e49429da8a166fc714e1f2797c1c40a3d92a664656c74617390c501ff3d81a86d6573736167657381a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633132342d376230662d393933622d316165326366333562393630b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f64663732383334652d333032622d346365612d383465652d663338613030663133326337aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132633865392d633132342d376230662d393933622d316165326366333562393630c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032362d31322d33305432313a34343a35322e3732393338392b30303a3030a26964d92431663230343961332d656431362d366564622d383030312d643464323939613834383632ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132633865392d633132342d376230662d393933622d316165326366333562393630d9287368617265642f76616c75652f30313739383636373039323434383864353631372f746872656164c4283d91d92430316132633865392d633132342d376230662d393933622d316165326366333562393630a76561726c696572c40f3d91ac386435363137323137623039d9267368617265642f76616c75652f30313739383636373039323434383864353631372f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039323434383864353631372f6d65737361676573c40f235e307d352a9454f371b76187af3cd971636865636b706f696e742f38643536313732313762303966363330306233353930313231616531626534612f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d656431362d366564622d383030312d643464323939613834383632c40f232393f3f9756c7db1385985cedb95c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c364-75c9-a504-4f70f71db960', 'langgraph/#01798667093135/01a2c8e9-c364-75c9-a504-4f70f71db960/37e2ff0c1733b752/1/00000', 1, 0, 2480, '\x9595c501c93d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633336342d373563392d613530342d346637306637316462393630b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f30626363376636662d663230382d343066392d383733612d663530663833643338313264aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4b26497c42f3d92a6746872656164d92430316132633865392d633336342d373563392d613530342d346637306637316462393630c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230343961332d656663342d366638622d383030302d636432666435376537383265c40f23dc269aaf2f532276988597503db6c40f231958da269782e9d1d1826ffb979dc40f2387aeecf1b6d006f43ccd27adcd6fc40a3d92a664656c74617390c501bc3d92a676616c75657381a86d6573736167657381a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633336342d373563392d613530342d346637306637316462393630b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f30626363376636662d663230382d343066392d383733612d663530663833643338313264aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132633865392d633336342d373563392d613530342d346637306637316462393630c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032362d31322d33305432313a34343a35332e3130383732302b30303a3030a26964d92431663230343961332d663062352d363061622d383030312d653661633330383132363866ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132633865392d633336342d373563392d613530342d346637306637316462393630d9287368617265642f76616c75652f30313739383636373039323937303039336661662f746872656164c4283d91d92430316132633865392d633336342d373563392d613530342d346637306637316462393630a76561726c696572c40f3d91ac303933666166666538303565d9267368617265642f76616c75652f30313739383636373039323937303039336661662f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039323937303039336661662f6d65737361676573c40f23fdbe2bdbc1fbd76f208fbb0ed4d6d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663062352d363061622d383030312d653661633330383132363866c40f237d05202ffc6f1f74b0fac00bb39ac3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic_ai/#01798667098354/01a2c8e9-d838-7d5e-91d1-5f8e19ecb960/2ff01bf3ac1ce320/1/00000', 9223372036854775807, 0, 1043, '\x9591c501683d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3331393433355a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3332363835365a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633865392d643833382d376435652d393164312d356638653139656362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d81d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039383232383834376437312f6d65737361676573c40f230076fdceb4bd9b6d5204c0759ca9c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph/#01798667093457/01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960/c558a2b310e72233/1/00000', 9223372036854775807, 0, 1944, '\x9595c4e13d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633466342d373364382d386663342d653961333735326562393630b36d6f64656c5f76616c69646174655f6a736f6ec4b26497c42f3d92a6746872656164d92430316132633865392d633336342d373563392d613530342d346637306637316462393630c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230343961332d663336352d363636632d383030322d393765356666303765373232c40f2333e36a222511f6c48dae0ce141a4c40f23e89fd2c8d59228558bff97d03c87c40f23df1b93f54e6d2877abc0e4f9c54fc40a3d92a664656c74617390c4eb3d92a676616c75657382a86d6573736167657381a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633466342d373364382d386663342d653961333735326562393630b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657003a7706172656e747380ab6165746865725f63616c6cd92430316132633865392d633466342d373364382d386663342d653961333735326562393630c5010c3d92aa636865636b706f696e74c4fd6d73677061636b0087a17604a27473d920323032362d31322d33305432313a34343a35332e3434393335322b30303a3030a26964d92431663230343961332d663366342d366136382d383030332d306330386564323438363536ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a86d6573736167657303a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e82a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d6573736167657385d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039333332346233373563652f6d65737361676573c40f2355b9700111929573aa7fe400686dd971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663366342d366136382d383030332d306330386564323438363536c40f232178c1fca7a10611e909b0ac52d6d9267368617265642f76616c75652f30313739383636373039333332346233373563652f73746570c4033d9103a6746872656164c4273dd92430316132633865392d633336342d373563392d613530342d346637306637316462393630a76561726c696572c40f3d91ac623337356365336535353430c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph/#01798667093551/01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960/4e5a32442df7f593/1/00000', 9223372036854775807, 0, 3010, '\x9599c4b26497c42f3d92a6746872656164d92430316132633865392d633336342d373563392d613530342d346637306637316462393630c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230343961332d663366342d366136382d383030332d306330386564323438363536c40f23db6ca1cf558f80181b506c65cae4c40f2370f3f48f490f976f3aecdcc4b4c1c40f23dc1a4ae0b5d15d325dfb0698679cc40a3d92a664656c74617390c501f33d92a676616c75657382a86d6573736167657381a47475726e92c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633466342d373364382d386663342d653961333735326562393630b36d6f64656c5f76616c69646174655f6a736f6ec501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f61363466366239312d396165632d343730362d383035382d636561656439653035666238aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a746f6f6c73c4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657004a7706172656e747380ab6165746865725f63616c6cd92430316132633865392d633466342d373364382d386663342d653961333735326562393630c501363d92aa636865636b706f696e74c501266d73677061636b0087a17604a27473d920323032362d31322d33305432313a34343a35332e3535303736312b30303a3030a26964d92431663230343961332d663465632d363361612d383030342d376164346530623132333134ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657304a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c04af6272616e63683a746f3a746f6f6c7304ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23ede595b78c3c0e8b011c50395d67c4356c93c40f2335a251866c53dda01191ef58ada6c40f239ae1dfe4d77e757d14efa1a3e69bc40f2393c208b3f4e4368617437d9d317bc5012c3dc501286d73677061636b00c8011c0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9203732383236336136656237656530303162336465376234343731323962363162ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec501093dc501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f61363466366239312d396165632d343730362d383035382d636561656439653035666238aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4bb3dc4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633865392d633466342d373364382d386663342d653961333735326562393630b36d6f64656c5f76616c69646174655f6a736f6e84d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663366342d366136382d383030332d306330386564323438363536c0d9267368617265642f76616c75652f30313739383636373039333332346233373563652f73746570c4033d9104d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663465632d363361612d383030342d376164346530623132333134c40f230b6808ff4d0e2503c19b0282e19bd9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039333332346233373563652f6d65737361676573c40f23dc1289bc19fc6297a114e33c501ec2c2d92f6e6f6465206d6f64656c2039313461336537392d636332642d616230382d373766662d663232613433666336306266');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph/#01798667093652/01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960/27ddb4976dd16807/1/00000', 9223372036854775807, 0, 2101, '\x9597c4c06497c42f3d92a6746872656164d92430316132633865392d633336342d373563392d613530342d346637306637316462393630c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230343961332d663465632d363361612d383030342d376164346530623132333134c40f23d50d68e998965b00e088626a45bfc40f23a8b85fdae53f76e99d17a8a04eb7c41d6c92c4083da676616c756573c40f238beb581f004cee2dc78c757d6568c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f23d5111bae3499dc389a640b1a5042c4193d92af6272616e63683a746f3a6d6f64656cc4056e756c6c00c4356c93c40f2335a251866c53dda01191ef58ada6c40f239ae1dfe4d77e757d14efa1a3e69bc40f23f27e9965851e6ec361f23e24167ac4e93dc4e66d73677061636b00c7db0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74a470616964b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9276c635f37306336323963302d326562352d343137382d613236302d646665346331646236336334ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a773756363657373b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657005a7706172656e747380ab6165746865725f63616c6cd92430316132633865392d633466342d373364382d386663342d653961333735326562393630c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032362d31322d33305432313a34343a35332e3633393736332b30303a3030a26964d92431663230343961332d663563352d363832382d383030352d663935306466616661353536ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657305a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c05af6272616e63683a746f3a746f6f6c7305ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d65737361676573c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23d5111bae3499dc389a640b1a504284d9267368617265642f76616c75652f30313739383636373039333332346233373563652f73746570c4033d9105d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663563352d363832382d383030352d663935306466616661353536c40f234f037f272f95a6cf570ab5e084e4d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663465632d363361612d383030342d376164346530623132333134c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039333332346233373563652f6d65737361676573c40f23cf7aac80f6cb581798f58f545e8cc2c2d92f6e6f646520746f6f6c732035396235373239352d396332632d633032612d326165332d383031343337643837636533');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph/#01798667093730/01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960/fa864c5b3c865b0f/1/00000', 9223372036854775807, 0, 2547, '\x9599c4c06497c42f3d92a6746872656164d92430316132633865392d633336342d373563392d613530342d346637306637316462393630c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230343961332d663563352d363832382d383030352d663935306466616661353536c40f23c06951823b16bd6ebbdaf70054bcc40f23faab62fe6c1646ac90e0da668601c41d6c92c4083da676616c756573c40f237e3e3320ffe3724a8de23e1c6ff0c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f23c7a832e035b48edf039b755ecefdc4193d92af6272616e63683a746f3a746f6f6c73c4056e756c6c00c4466c94c40f2335a251866c53dda01191ef58ada6c40f239ae1dfe4d77e757d14efa1a3e69bc40f23f27e9965851e6ec361f23e24167ac40f2373e885e749072e6eeae06b47a4a6c5010b3dc501076d73677061636b00c7fc0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f66323261643764372d663062632d343632632d613435622d383164316464356233663935aa746f6f6c5f63616c6c739184a46e616d65a473686970a46172677380a26964a473686970a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657006a7706172656e747380ab6165746865725f63616c6cd92430316132633865392d633466342d373364382d386663342d653961333735326562393630c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032362d31322d33305432313a34343a35332e3732393736372b30303a3030a26964d92431663230343961332d663661312d363366352d383030362d316261373234363733356664ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657306a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c06af6272616e63683a746f3a746f6f6c7306ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c05a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2378ca105395136bfa7125ee8bae48c4576c95c40f2335a251866c53dda01191ef58ada6c40f239ae1dfe4d77e757d14efa1a3e69bc40f23f27e9965851e6ec361f23e24167ac40f2373e885e749072e6eeae06b47a4a6c40f238807cd6dc9eb75e7ff5d4d07fa36c5012e3dc5012a6d73677061636b00c8011e0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9206139633061613936313863626461313763326135393566646166373036636532ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e84d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663661312d363366352d383030362d316261373234363733356664c40f23f9597b8f455a2b865ffa543d7f65d9267368617265642f76616c75652f30313739383636373039333332346233373563652f73746570c4033d9106d971636865636b706f696e742f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663563352d363832382d383030352d663935306466616661353536c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039333332346233373563652f6d65737361676573c40f2333be1b8d0013291b7c8524b2ab28c2c2d92f6e6f6465206d6f64656c2066383565666462632d313531352d383337372d303530362d343232383539343861356138');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph/#01798667093845/01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960/1c9dd24d9fd7addb/1/00000', 9223372036854775807, 0, 1186, '\x9591c501143d84a47461736bd92463613763323362612d356531632d386636622d393731332d393539353434663339666464a470617468b57e5f5f70726567656c5f70756c6c2c20746f6f6c73a8616e73776572656481d9203832643733633764623233663633343537306130323138336433623735386336c2a67772697465739193fdad5f5f696e746572727570745f5fc4856d73677061636b0091c7790293af6c616e6767726170682e7479706573a9496e7465727275707483a576616c756581a9746f6f6c5f63616c6c82a46e616d65a473686970a9617267756d656e747380a26964d9203832643733633764623233663633343537306130323138336433623735386336af726573706f6e73655f736368656d61c083d92b616374696f6e73206f66203036646665633964343436633339663431623861363939393537333330636263c4293d81a473686970d9203634333663336662666432623665363936336232633036663865343731336633d98e7772697465732f30393366616666653830356564376135653162323431656433396133303233632f33616231393063633135393766656133333163666434383366356232316237392f31663230343961332d663661312d363366352d383030362d3162613732343637333566642f3866643538653933626561653039633761336338343630306137323765353136c40f235c10d380c807db1a35260054af56d92a61736b657273206f66203036646665633964343436633339663431623861363939393537333330636263c4073d91a473686970c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph/#01798667093926/01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960/005db0f84eec8d02/1/00000', 9223372036854775807, 0, 1260, '\x9594c4343d82a86f63636173696f6ed9203832643733633764623233663633343537306130323138336433623735386336a5676976656ec2c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f2380b9edf2ad46f52b6b2fb969f8c5c4576c95c40f2335a251866c53dda01191ef58ada6c40f239ae1dfe4d77e757d14efa1a3e69bc40f23f27e9965851e6ec361f23e24167ac40f2373e885e749072e6eeae06b47a4a6c40f23d0fef8230f60e1382c383864bc7cc501093dc501056d73677061636b00c7fa0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d92954686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9206139633061613936313863626461313763326135393566646166373036636532ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e83b0617070726f76616c206f662073686970c40f2304d52f3bef901e02c82db4a5149ea777616974696e67c42f3d81d92431663230343961332d663661312d363366352d383030362d31626137323436373335666491a5746f6f6c73d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039333332346233373563652f6d65737361676573c40f23d1a2b2c11857c735f6b4c91f37bbc2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2c8e9-c820-7ce9-94e5-31bd1334b960', 'pydantic_ai/#01798667097600/01a2c8e9-c820-7ce9-94e5-31bd1334b960/8b5d1820c70b6f76/1/00000', 9223372036854775807, 0, 2379, '\x9594c4426495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f235521cf1cbd34e2cd74c2919b34abc4346c92c4063da47475726ec4286c92c40f23b06656b3aad9df11517d09854a0bc4136291c40f231fcfee52933e47c2d0721511855dc503cc3dc503c85b7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33305432313a34343a35362e3835393737315a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34343a35362e3835383935325a222c226475726174696f6e223a225054302e30303430383953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633865392d633832302d376365392d393465352d333162643133333462393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d633832302d376365392d393465352d333162643133333462393630222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cc3dc501c85b7b227061727473223a5b7b22636f6e74656e74223a5b226c6f6f6b222c225468652066696c6520276465736b2e706e67273a222c7b2264617461223a22595342776147393062773d3d222c226d656469615f74797065223a22696d6167652f706e67222c2276656e646f725f6d65746164617461223a6e756c6c2c226b696e64223a2262696e617279222c226964656e746966696572223a226465736b2e706e67227d5d2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35352e3032373631305a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35352e3038323135365a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633865392d633832302d376365392d393465352d333162643133333462393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d633832302d376365392d393465352d333162643133333462393630222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383636373039343138393562336161332f636f6e766572736174696f6ec4283d91d92430316132633865392d633832302d376365392d393465352d333162643133333462393630d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039343138393562336161332f6d65737361676573c40f23156527ffde55311bbb9bf873b31ca6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d62b-7566-9b94-ac7ba473b960', 'pydantic_ai/#01798667098132/01a2c8e9-d62b-7566-9b94-ac7ba473b960/059491f509687f9f/1/00000', 1, 0, 2236, '\x9594c4426495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f230bada1b2425f985aea74d923f1e2c4346c92c4063da47475726ec4286c92c40f23fbc4564a1406815baf8135c088a9c4136291c40f239a6b1c36a685a8cef56de3c4e03ac503c53dc503c15b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33305432313a34343a35372e3939303337325a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34343a35372e3938393731355a222c226475726174696f6e223a225054302e30313530313553222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501443dc501405b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c2274696d657374616d70223a22323032362d31322d33305432313a34343a35372e3836353239365a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35372e3930303832345a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383636373039373732393664303734642f636f6e766572736174696f6ec4283d91d92430316132633865392d643632622d373536362d396239342d616337626134373362393630d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039373732393664303734642f6d65737361676573c40f231a88fddc0f95115fe65169fd8356a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic_ai/#01798667098508/01a2c8e9-d838-7d5e-91d1-5f8e19ecb960/a3906b6b74eb99ed/1/00000', 9223372036854775807, 0, 3190, '\x9596c504003dc503fc5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3338343239315a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34343a35382e3336363030335a222c226475726174696f6e223a225054302e30323232373753222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633865392d643833382d376435652d393164312d356638653139656362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501423dc5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3331393433355a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3332363835365a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633865392d643833382d376435652d393164312d356638653139656362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cd3dc501c97b226e756d626572223a312c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20325d7d5d222c22656e717565756564223a5b5d7dc44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23e49ba002d6789eaf67becff19530c4396c93c40f23fee1a6241c7bb9ebc5779f08637ac4136291c40f2307ebd1760536ca292d92c177ad35c40f2321c9a7c20afa80aa4ca0b3935a2ac501c43dc501c05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3338343239315a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d85a86d65737361676573c4286c92c40f23fee1a6241c7bb9ebc5779f08637ac4136291c40f2307ebd1760536ca292d92c177ad35a5726f756e64c40f230a26d96b2d1ec1b078b4606cd43da772656d61726b73c4033d91a0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039383232383834376437312f6d65737361676573c40f23c84c827a12d75ce3433eba765fbba87072657669657773c4023d90c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic_ai/#01798667100027/01a2c8e9-d838-7d5e-91d1-5f8e19ecb960/b457d19b1eee9c7c/1/00000', 9223372036854775807, 0, 1264, '\x9593c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23b76cda050f7a3c8d23348745a5edc4396c93c40f23fee1a6241c7bb9ebc5779f08637ac4136291c40f2307ebd1760536ca292d92c177ad35c40f2357dcee8afff24991aa3bcda421b1c501773dc501735b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3338343239315a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d82d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039383232383834376437312f6d65737361676573c40f2397b8af92f97e431bddb6d7dfb21bad726573756c74206f6620706179c40f2357dcee8afff24991aa3bcda421b1c2c2d923726f756e64203120746f6f6c2070617920383237663863373964633135623230382031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic_ai/#01798667100105/01a2c8e9-d838-7d5e-91d1-5f8e19ecb960/20f53684ec5a20bb/1/00000', 9223372036854775807, 0, 670, '\x959081ad66696e616c20726573756c7473c4063d91a3706179c2c2d928726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic_ai/#01798667100217/01a2c8e9-d838-7d5e-91d1-5f8e19ecb960/040ed25156ad8153/1/00000', 9223372036854775807, 0, 3452, '\x9597c44e6c94c40f23fee1a6241c7bb9ebc5779f08637ac4136291c40f2307ebd1760536ca292d92c177ad35c40f2370f5d1b6d60ab6f0fa22402f857ec4136291c40f23e1f1470b642c5d582fff0078be92c504023dc503fe5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d33305432313a34353a30302e3136373137335a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34353a30302e3136353138355a222c226475726174696f6e223a225054302e30303738363353222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633865392d643833382d376435652d393164312d356638653139656362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501d43dc501d05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34353a30302e3036353734305a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a22323032362d31322d33305432313a34353a30302e3132363738395a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633865392d643833382d376435652d393164312d356638653139656362393630222c22636f6e766572736174696f6e5f6964223a2230316132633865392d643632622d373536362d396239342d616337626134373362393630222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501ce3dc501ca7b226e756d626572223a322c227573616765223a7b22696e7075745f746f6b656e73223a3130302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a322c22746f6f6c5f63616c6c73223a317d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20345d7d5d222c22656e717565756564223a5b5d7dc44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23dc8e839188ae1c9dcedf8182675ec45f6c95c40f23fee1a6241c7bb9ebc5779f08637ac4136291c40f2307ebd1760536ca292d92c177ad35c40f2370f5d1b6d60ab6f0fa22402f857ec4136291c40f23e1f1470b642c5d582fff0078be92c40f238c4ed25aa69bba4826908b7198b2c501c63dc501c25b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34353a30302e3136373137335a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d86a86d65737361676573c40f2379f52ecd6213526340d2c1daeaf8a5726f756e64c40f232759adef1d33bc0b31455f9dbdb4a772656d61726b73c4043d92a0a0ad66696e616c20726573756c7473c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039383232383834376437312f6d65737361676573c40f23ac35380a9cadb5f18e833752c7aaad726573756c74206f6620706179c0c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic_ai/#01798667100242/01a2c8e9-d838-7d5e-91d1-5f8e19ecb960/2704d3e5f3be0e9d/1/00000', 9223372036854775807, 0, 1358, '\x9593c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23ce3cecce40c0665c9df5b8c0a02bc45f6c95c40f23fee1a6241c7bb9ebc5779f08637ac4136291c40f2307ebd1760536ca292d92c177ad35c40f2370f5d1b6d60ab6f0fa22402f857ec4136291c40f23e1f1470b642c5d582fff0078be92c40f23e0e22c02433a77d4a4b5e569f5cbc501a23dc5019e5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34353a30302e3136373137335a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83b0617070726f76616c206f662073686970c4143d82a86f63636173696f6ea132a5676976656ec2d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636373039383232383834376437312f6d65737361676573c40f23d114819992800ae529409471524eaf617070726f76616c20322073686970c4173d82a86d65746164617461a46e756c6ca5737465707380c2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 0, 1, 2673, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', 0, 1, 2480, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 1, 7, 14528, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 0, 1, 2379, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 0, 1, 2236, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 1, 7, 13213, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667081859, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"5cfdfe54af3ae2282f9c79c62b3ef75e","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798667082060, 50, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667082321, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667082587, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667083118, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"46f53132c29cdeca71801eed8ec64958","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798667083557, 111, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667083911, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667084072, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667084089, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"b7b17dabddcb13f2f0973365542e1e42","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798667085158, 597, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667085356, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667085442, 8, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667085760, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"bc9675bbf1f127fb77418b5c40274dce","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798667086301, 327, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667086559, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667086824, 5, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667087045, 52, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667087136, 65, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667088614, 206, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"aca5f2fd9a4079c170c382b059cf96e3","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798667088745, 539, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667089625, 122, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667089729, 63, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798667090855, 44, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"cf87d9d439b41ecad8c42a650753ba43","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798667091713, 355, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 'node model a921737b-7d90-0f9c-9aa1-01c5f930f8b3', 'acme', 1, 0, 'application/json', 434, '\x5b226134333835633939333564316438366563393536616336626430343632653235222c202273616964205b312c205c226e6f6465206d6f64656c2061393231373337622d376439302d306639632d396161312d3031633566393330663862335c222c20747275652c2066616c73652c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c226c635f64663732383334652d333032622d346365612d383465652d6633386130306631333263375c225d222c202274657874225d', '', 1798667092778, 62, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', 'node model 68e5d5a6-27be-3c1b-339f-d6ceb26c936a', 'acme', 1, 0, 'application/json', 434, '\x5b223734633137373730636130623438343537653733656238653831326532323961222c202273616964205b312c205c226e6f6465206d6f64656c2036386535643561362d323762652d336331622d333339662d6436636562323663393336615c222c20747275652c2066616c73652c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c226c635f30626363376636662d663230382d343066392d383733612d6635306638336433383132645c225d222c202274657874225d', '', 1798667093176, 75, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'node model 914a3e79-cc2d-ab08-77ff-f22a43fc60bf', 'acme', 1, 0, 'application/json', 227, '\x5b223639383564343630616462316232363933613162303632343837343166326538225d', '', 1798667093585, 93, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'node tools 59b57295-9c2c-c02a-2ae3-801437d87ce3', 'acme', 1, 0, 'application/json', 227, '\x5b223239333535353062613033626537643334346535323235333465363965613136225d', '', 1798667093660, 47, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'node model f85efdbc-1515-8377-0506-42285948a5a8', 'acme', 1, 0, 'application/json', 227, '\x5b223431626131633832353738316633356334616438663064636664613963333464225d', '', 1798667093778, 70, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1130, '\x7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35362e3835393737315a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34343a35362e3835383935325a222c226475726174696f6e223a225054302e30303430383953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223766646337383061393765346163363438633835313761396331616235656531227d7d', '', 1798667097479, 605, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1123, '\x7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35372e3939303337325a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34343a35372e3938393731355a222c226475726174696f6e223a225054302e30313530313553222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223464643031326631363936356236346164306435323332636665666461633834227d7d', '', 1798667098024, 26, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1150, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34343a35382e3338343239315a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34343a35382e3336363030335a222c226475726174696f6e223a225054302e30323232373753222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798667098412, 44, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'round 1 tool pay 827f8c79dc15b208 1', 'acme', 1, 0, 'application/json', 217, '\x7b22726573756c74223a2270616964222c226b696e64223a22746f6f6c5f72657475726e227d', '', 1798667100042, 1479, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'round 1 result of pay eadbb9ded5617e39 1', 'acme', 1, 0, 'application/json', 188, '\x6e756c6c', '', 1798667100119, 23, 1);
INSERT INTO public.call_steps VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'round 2 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1152, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d33305432313a34353a30302e3136373137335a222c22726571756573745f74696d657374616d70223a22323032362d31322d33305432313a34353a30302e3136353138355a222c226475726174696f6e223a225054302e30303738363353222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798667100184, 19, 1);
INSERT INTO public.call_tokens VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 50, 2);
INSERT INTO public.call_tokens VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 50, 1);
INSERT INTO public.call_tokens VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 100, 2);
INSERT INTO public.callback_key VALUES ('154f057d-d118-4714-b586-da4c2e97f540661ee958-bbee-4475-88ca-b5cc7f4c2397');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-idle', '\x6c6f6f6b', 0, 1798667092284, 1798667092284, '01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-purchase', '\x68656c6c6f', 0, 1798667093236, 1798667093236, '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-idle', '\x6c6f6f6b', 0, 1798667094049, 1798667094049, '01a2c8e9-c820-7ce9-94e5-31bd1334b960', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-purchase', '\x68656c6c6f', 0, 1798667098168, 1798667098168, '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 1);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.file_links VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', '7cc70273f37cceb5961f790b28335470', 'call', 1798667081770);
INSERT INTO public.file_links VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 'bd83dc63cf1aeee13cc46ffedb8149d1', 'handler', 1798667081893);
INSERT INTO public.file_links VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 'bd83dc63cf1aeee13cc46ffedb8149d1', 'call', 1798667081957);
INSERT INTO public.file_links VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', '5cfdfe54af3ae2282f9c79c62b3ef75e', 'handler', 1798667081986);
INSERT INTO public.file_links VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', '5cfdfe54af3ae2282f9c79c62b3ef75e', 'step', 1798667082056);
INSERT INTO public.file_links VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', '12eb09b9f010f2d2cee32e0d4acd9a01', 'call', 1798667082210);
INSERT INTO public.file_links VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', '84e8a0f947cbd4a1993b0a638c45db12', 'handler', 1798667082354);
INSERT INTO public.file_links VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 'ba59c4d918d34ef38f842ca08e5574ee', 'call', 1798667082454);
INSERT INTO public.file_links VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', '84e8a0f947cbd4a1993b0a638c45db12', 'call', 1798667082487);
INSERT INTO public.file_links VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 'b1cd8cecad77b156ef364d5b173ebf8e', 'handler', 1798667082667);
INSERT INTO public.file_links VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 'b1cd8cecad77b156ef364d5b173ebf8e', 'call', 1798667082756);
INSERT INTO public.file_links VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 'ba59c4d918d34ef38f842ca08e5574ee', 'call', 1798667082862);
INSERT INTO public.file_links VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', '46369d28751d48dc185db40f8c076394', 'handler', 1798667083203);
INSERT INTO public.file_links VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', '46369d28751d48dc185db40f8c076394', 'call', 1798667083339);
INSERT INTO public.file_links VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', '46f53132c29cdeca71801eed8ec64958', 'handler', 1798667083407);
INSERT INTO public.file_links VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', '46f53132c29cdeca71801eed8ec64958', 'step', 1798667083556);
INSERT INTO public.file_links VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 'af054ac5083fcbcfd261fd1f6426ad7a', 'call', 1798667083817);
INSERT INTO public.file_links VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', '1bc56913c191c4e2b43b79d22ccb845c', 'handler', 1798667083937);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'bf39ddf5085c377e579584bb1be03b8d', 'call', 1798667083964);
INSERT INTO public.file_links VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', '1bc56913c191c4e2b43b79d22ccb845c', 'call', 1798667084001);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 'af054ac5083fcbcfd261fd1f6426ad7a', 'call', 1798667084033);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 'fc0264c4cc86107bf69473ca3f02a6b1', 'handler', 1798667084080);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 'fc0264c4cc86107bf69473ca3f02a6b1', 'call', 1798667084094);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'd43bb8cc7f44723afb4feeabdaee2c70', 'handler', 1798667084202);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'd43bb8cc7f44723afb4feeabdaee2c70', 'call', 1798667084562);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'b7b17dabddcb13f2f0973365542e1e42', 'handler', 1798667084576);
INSERT INTO public.file_links VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 'b7b17dabddcb13f2f0973365542e1e42', 'step', 1798667085157);
INSERT INTO public.file_links VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', '0d686b7e592a19e91c575afc91622972', 'call', 1798667085243);
INSERT INTO public.file_links VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '137562ee61d211cc0eddc577d31a91e8', 'call', 1798667085262);
INSERT INTO public.file_links VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', '463de64aea0dedb2c681e144b25cef28', 'handler', 1798667085391);
INSERT INTO public.file_links VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', '463de64aea0dedb2c681e144b25cef28', 'call', 1798667085512);
INSERT INTO public.file_links VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '59027d13baecec828d93827ddc663fa5', 'handler', 1798667085513);
INSERT INTO public.file_links VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '59027d13baecec828d93827ddc663fa5', 'call', 1798667085653);
INSERT INTO public.file_links VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', '137562ee61d211cc0eddc577d31a91e8', 'call', 1798667085687);
INSERT INTO public.file_links VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', '86c7e69ed59f7672061ecb0b439fe1c9', 'handler', 1798667085849);
INSERT INTO public.file_links VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', '86c7e69ed59f7672061ecb0b439fe1c9', 'call', 1798667086024);
INSERT INTO public.file_links VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 'bc9675bbf1f127fb77418b5c40274dce', 'handler', 1798667086024);
INSERT INTO public.file_links VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 'bc9675bbf1f127fb77418b5c40274dce', 'step', 1798667086295);
INSERT INTO public.file_links VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', '56bbfdbc9f731c0d8173b4cab3c6be9d', 'call', 1798667086499);
INSERT INTO public.file_links VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', '1b706e16d4638351fded6254c4c82f00', 'handler', 1798667086575);
INSERT INTO public.file_links VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', '6534234373a2210bb38dd0c35a632ffc', 'call', 1798667086582);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'c326dc0a6fd76564f3904e365cf4984b', 'call', 1798667086625);
INSERT INTO public.file_links VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', '1b706e16d4638351fded6254c4c82f00', 'call', 1798667086671);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', '56bbfdbc9f731c0d8173b4cab3c6be9d', 'call', 1798667086688);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', '2d3a653bdfac733dfb244fb18a64b9b3', 'handler', 1798667086862);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', '2d3a653bdfac733dfb244fb18a64b9b3', 'call', 1798667086955);
INSERT INTO public.file_links VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', '4db60b051e98f0be7bbe316cc456ea3a', 'handler', 1798667087492);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'b9c7898bdb1f49e781b7d5cc671e560d', 'handler', 1798667087656);
INSERT INTO public.file_links VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', '4db60b051e98f0be7bbe316cc456ea3a', 'call', 1798667087829);
INSERT INTO public.file_links VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', '6534234373a2210bb38dd0c35a632ffc', 'call', 1798667087843);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'aca5f2fd9a4079c170c382b059cf96e3', 'handler', 1798667088469);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'b9c7898bdb1f49e781b7d5cc671e560d', 'call', 1798667088472);
INSERT INTO public.file_links VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 'aca5f2fd9a4079c170c382b059cf96e3', 'step', 1798667088738);
INSERT INTO public.file_links VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', '1eec382a7a24e24922a59ba4ef92f929', 'handler', 1798667088818);
INSERT INTO public.file_links VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', '1eec382a7a24e24922a59ba4ef92f929', 'call', 1798667089014);
INSERT INTO public.file_links VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 'f0ef593063cf73e2e47163b442bb864b', 'call', 1798667089259);
INSERT INTO public.file_links VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 'e9f8c9f0a5b92f187554d8f18143f515', 'call', 1798667089352);
INSERT INTO public.file_links VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', '718e9b2ade7508be2b2831d8bfa5cb6a', 'handler', 1798667089878);
INSERT INTO public.file_links VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', '31b6c82f7e03fbe4b9ce5f35fe2e7b4b', 'handler', 1798667090148);
INSERT INTO public.file_links VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', '718e9b2ade7508be2b2831d8bfa5cb6a', 'call', 1798667090262);
INSERT INTO public.file_links VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 'e9f8c9f0a5b92f187554d8f18143f515', 'call', 1798667090402);
INSERT INTO public.file_links VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', '31b6c82f7e03fbe4b9ce5f35fe2e7b4b', 'call', 1798667090402);
INSERT INTO public.file_links VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', '87e41fbdcd582c22fe84bf0ac93f140e', 'handler', 1798667091188);
INSERT INTO public.file_links VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', '87e41fbdcd582c22fe84bf0ac93f140e', 'call', 1798667091344);
INSERT INTO public.file_links VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 'cf87d9d439b41ecad8c42a650753ba43', 'handler', 1798667091348);
INSERT INTO public.file_links VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 'cf87d9d439b41ecad8c42a650753ba43', 'step', 1798667091695);
INSERT INTO public.file_links VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 'd61d54dacb41905fde87a3ac0da51e4a', 'call', 1798667092284);
INSERT INTO public.file_links VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 'b07f0b9632988365c332d71e91714480', 'call', 1798667094049);
INSERT INTO public.files VALUES ('7cc70273f37cceb5961f790b28335470', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'VLFVH6DGMTKCHU66UN6BPXSNSX', 'stored', 1798667081752, 1798670681767);
INSERT INTO public.files VALUES ('bd83dc63cf1aeee13cc46ffedb8149d1', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'WYW5L4ME5E5DAIOJRBYYRRM6YP', 'stored', 1798667081893, 1798670681931);
INSERT INTO public.files VALUES ('5cfdfe54af3ae2282f9c79c62b3ef75e', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', '2U3JZGFDV4RSS4ADKBFEPST4FT', 'stored', 1798667081986, 1798670682051);
INSERT INTO public.files VALUES ('12eb09b9f010f2d2cee32e0d4acd9a01', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '4G2TDMFUMPCFNNJ3SWLRDCOVJI', 'stored', 1798667082161, 1798670682205);
INSERT INTO public.files VALUES ('84e8a0f947cbd4a1993b0a638c45db12', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'ZZGNLS4NTLB2VHB5SFMNQ7SADE', 'stored', 1798667082354, 1798670682440);
INSERT INTO public.files VALUES ('ba59c4d918d34ef38f842ca08e5574ee', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'B76EZVP74F46HRAYZ5RWT2FIRB', 'stored', 1798667082272, 1798670682436);
INSERT INTO public.files VALUES ('b1cd8cecad77b156ef364d5b173ebf8e', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'OZMINIBDVNU67EPJIWG7LCVM3J', 'stored', 1798667082667, 1798670682744);
INSERT INTO public.files VALUES ('46369d28751d48dc185db40f8c076394', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'TQHGAMVYUUKOL7N2GLIRXKATV5', 'stored', 1798667083203, 1798670683261);
INSERT INTO public.files VALUES ('46f53132c29cdeca71801eed8ec64958', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'HNOQ7BJPA6PG4LUXEWAV5336RW', 'stored', 1798667083407, 1798670683531);
INSERT INTO public.files VALUES ('af054ac5083fcbcfd261fd1f6426ad7a', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'CCERY53MI6LVL3RQYG2B4XPB4L', 'stored', 1798667083754, 1798670683788);
INSERT INTO public.files VALUES ('bf39ddf5085c377e579584bb1be03b8d', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '6YAGQ4W34STFQHBVJ6HCRCLUE4', 'stored', 1798667083852, 1798670683945);
INSERT INTO public.files VALUES ('1bc56913c191c4e2b43b79d22ccb845c', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'W3OF6MTLXFII6FL763S3VXEOWC', 'stored', 1798667083937, 1798670683993);
INSERT INTO public.files VALUES ('fc0264c4cc86107bf69473ca3f02a6b1', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'WWUEBASROWUKTC3XKIVC7W62VN', 'stored', 1798667084080, 1798670684084);
INSERT INTO public.files VALUES ('d43bb8cc7f44723afb4feeabdaee2c70', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'HLA4NN7P4XYZKG3CSXBVEB27AC', 'stored', 1798667084202, 1798670684464);
INSERT INTO public.files VALUES ('b7b17dabddcb13f2f0973365542e1e42', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'WDTWT7C3YI2QIK5LBFWREYFKL7', 'stored', 1798667084576, 1798670684918);
INSERT INTO public.files VALUES ('0d686b7e592a19e91c575afc91622972', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'HV6WXG77IZHR64ZD5UYWTU5UW3', 'stored', 1798667085232, 1798670685241);
INSERT INTO public.files VALUES ('137562ee61d211cc0eddc577d31a91e8', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'QFGYDAQVV4AMGTSTV5ME32JR72', 'stored', 1798667085255, 1798670685260);
INSERT INTO public.files VALUES ('463de64aea0dedb2c681e144b25cef28', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'JZRXNIDDLLD4NF2GCY7LHWMUGH', 'stored', 1798667085391, 1798670685467);
INSERT INTO public.files VALUES ('59027d13baecec828d93827ddc663fa5', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'NUFXAIBD5KGNDCUI7YPNIEYXM5', 'stored', 1798667085513, 1798670685606);
INSERT INTO public.files VALUES ('86c7e69ed59f7672061ecb0b439fe1c9', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'PZBFSDUFZOE2EU5WKENMBM7JQD', 'stored', 1798667085849, 1798670685903);
INSERT INTO public.files VALUES ('bc9675bbf1f127fb77418b5c40274dce', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'Z7VD47DRCR2XTLTNJMM6YI2JYK', 'stored', 1798667086024, 1798670686275);
INSERT INTO public.files VALUES ('56bbfdbc9f731c0d8173b4cab3c6be9d', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'PEPAZ524DDDD54WCGTPBX4HP23', 'stored', 1798667086468, 1798670686494);
INSERT INTO public.files VALUES ('6534234373a2210bb38dd0c35a632ffc', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'ORN6CII6WO7DNLMOVZHUIY3UWW', 'stored', 1798667086523, 1798670686577);
INSERT INTO public.files VALUES ('c326dc0a6fd76564f3904e365cf4984b', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '6E5S4PUZFYIB372P7UAVBSQ5EP', 'stored', 1798667086605, 1798670686620);
INSERT INTO public.files VALUES ('1b706e16d4638351fded6254c4c82f00', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'M7R7GXBRHQDLWMJ7L77IJI23GY', 'stored', 1798667086575, 1798670686644);
INSERT INTO public.files VALUES ('2d3a653bdfac733dfb244fb18a64b9b3', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'J7XWJX2C4SS3N7GC34V5S2RKN3', 'stored', 1798667086862, 1798670686890);
INSERT INTO public.files VALUES ('4db60b051e98f0be7bbe316cc456ea3a', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'RYESPDA4TONUJR7HSMEE4FM7K6', 'stored', 1798667087492, 1798670687642);
INSERT INTO public.files VALUES ('b9c7898bdb1f49e781b7d5cc671e560d', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'F2ROTFGXWKMT4OGFOU35JLH23L', 'stored', 1798667087656, 1798670687888);
INSERT INTO public.files VALUES ('aca5f2fd9a4079c170c382b059cf96e3', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'S5RM6O74L7BLF36ZJNHPXEAGXV', 'stored', 1798667088469, 1798670688627);
INSERT INTO public.files VALUES ('1eec382a7a24e24922a59ba4ef92f929', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'QW3IGMHGV3ZE24V3U3DRKPIVMW', 'stored', 1798667088818, 1798670688929);
INSERT INTO public.files VALUES ('f0ef593063cf73e2e47163b442bb864b', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'GPCOY3Q72KTUJ4U3ICMW6N3Q5D', 'stored', 1798667089130, 1798670689248);
INSERT INTO public.files VALUES ('e9f8c9f0a5b92f187554d8f18143f515', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'GAZ5TMEZWBLRNDBQ52KTXBGSI7', 'stored', 1798667089268, 1798670689304);
INSERT INTO public.files VALUES ('718e9b2ade7508be2b2831d8bfa5cb6a', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '2WDZJCQHELY6VOM4ZRBZ7VLZQN', 'stored', 1798667089878, 1798670690128);
INSERT INTO public.files VALUES ('31b6c82f7e03fbe4b9ce5f35fe2e7b4b', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'TL3HQPERGEYS6AYWYMSTW475QP', 'stored', 1798667090148, 1798670690228);
INSERT INTO public.files VALUES ('87e41fbdcd582c22fe84bf0ac93f140e', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'WT35P344EFCO4KOB4XQOUZQYA4', 'stored', 1798667091188, 1798670691229);
INSERT INTO public.files VALUES ('cf87d9d439b41ecad8c42a650753ba43', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'J6IHNBNUWKDOICFP5S4TKX2M5D', 'stored', 1798667091348, 1798670691608);
INSERT INTO public.files VALUES ('d61d54dacb41905fde87a3ac0da51e4a', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'KVN47RFKZSZPNTIAXL2DHVB6T5', 'stored', 1798667092204, 1798670692254);
INSERT INTO public.files VALUES ('b07f0b9632988365c332d71e91714480', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'RDGBQCJD3GWHZHATR6AVAU2FFQ', 'stored', 1798667094010, 1798670694046);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-30 21:43:18.959537');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-30 21:43:18.997406');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-30 21:43:19.007896');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-30 21:43:19.016077');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-30 21:43:17.410948');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-30 21:43:17.507695');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-30 21:43:17.534356');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-30 21:43:17.569548');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-30 21:43:17.591666');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-30 21:43:17.628142');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-30 21:43:17.669569');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-30 21:43:17.697815');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-30 21:43:17.721291');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-30 21:43:17.783069');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-30 21:43:17.799865');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-30 21:43:17.828077');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-30 21:43:17.91819');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-30 21:43:17.943975');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-30 21:43:17.97075');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-30 21:43:17.983984');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-30 21:43:18.005798');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-30 21:43:18.119485');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-30 21:43:18.207224');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-30 21:43:18.284812');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-30 21:43:18.303594');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-30 21:43:18.331388');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-30 21:43:18.347528');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-30 21:43:18.355506');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-30 21:43:18.41821');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-30 21:43:18.445919');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-30 21:43:18.547794');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-30 21:43:18.572596');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-30 21:43:18.602136');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-30 21:43:18.668424');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-30 21:43:18.725042');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-30 21:43:18.744808');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-30 21:43:18.769666');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-30 21:43:18.782336');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-30 21:43:18.822861');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-30 21:43:18.852355');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-30 21:43:18.872473');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-30 21:43:18.886087');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-30 21:43:18.896131');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-30 21:43:18.904381');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-30 21:43:18.918529');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-30 21:43:19.044924');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-30 21:43:19.044924');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-30 21:43:19.044924');
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 321858741230, 1798667000732, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 320108634258, 1798667000640, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 318784073553, 1798667000760, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 318108820699, 1798667000654, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798667007853, NULL, NULL, NULL, NULL, 1798667007863);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798667015255, NULL, NULL, NULL, NULL, 1798667015270);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798667022298, NULL, NULL, NULL, NULL, 1798667022303);
INSERT INTO public.marks VALUES ('ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', 'ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', 'acme', 1798667080161, NULL, NULL, NULL, NULL, 1798667080162);
INSERT INTO public.marks VALUES ('ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', 'ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', 'acme', 1798667080322, NULL, NULL, NULL, NULL, 1798667080339);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798667081740, NULL, NULL, NULL, NULL, 1798667081747);
INSERT INTO public.members VALUES ('erin', 'acme', 1798670681000, 0, 1, 1798667081741);
INSERT INTO public.packed_events VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 3, 1, 'opening', '', '', '\x000001a2c8e9982a000001a2c8e9986d000100070000706179696e673b', 1798667081854, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667081871, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667081972, 1, 3, 542, 0, '{"files":"[{\"id\":\"bd83dc63cf1aeee13cc46ffedb8149d1\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667082111, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271882104,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"ZFDIB6BHFDCVNAEQ\",\"ordered\":true,\"showing\":\"1.6.1798667082064\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 3, 1, 'opening', '', '', '\x000001a2c8e99ad6000001a2c8e99b1d000100070000706179696e673b', 1798667082568, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667082661, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667082817, 1, 3, 542, 0, '{"files":"[{\"id\":\"b1cd8cecad77b156ef364d5b173ebf8e\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667083728, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2c8e9-9bfd-7a83-8634-6854cc71b960\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2c8e9-9bfd-7a83-8634-6854cc71b960\",\"question\":6,\"token\":\"EFBWAAB5DYCWVSXQ\",\"asker\":\"01a2c8e9-9bfd-7a83-8634-6854cc71b960\"},\"token\":\"EFBWAAB5DYCWVSXQ\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 3, 1, 'opening', '', '', '\x000001a2c8e99c6e000001a2c8e99ccc000100070000706179696e673b', 1798667083092, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667083176, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667083360, 1, 3, 542, 0, '{"files":"[{\"id\":\"46369d28751d48dc185db40f8c076394\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667083623, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271883620,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"EFBWAAB5DYCWVSXQ\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798667083588\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 3, 1, 'opening', '', '', '\x000001a2c8e9a0bc000001a2c8e9a102000100070000706179696e673b', 1798667084088, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667084199, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667084582, 1, 3, 542, 0, '{"files":"[{\"id\":\"d43bb8cc7f44723afb4feeabdaee2c70\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667085221, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271885220,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"62IINES5VZK7I2GX\",\"ordered\":true,\"showing\":\"1.6.1798667085147\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 3, 1, 'opening', '', '', '\x000001a2c8e9a5ce000001a2c8e9a62d000100070000706179696e673b', 1798667085442, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667085508, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667085653, 1, 3, 542, 0, '{"files":"[{\"id\":\"59027d13baecec828d93827ddc663fa5\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667086436, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2c8e9-a744-7742-a042-869a9eb3b960\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2c8e9-a744-7742-a042-869a9eb3b960\",\"question\":6,\"token\":\"DQMM7CEB5HSBVMAJ\",\"asker\":\"01a2c8e9-a744-7742-a042-869a9eb3b960\"},\"token\":\"DQMM7CEB5HSBVMAJ\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 3, 1, 'opening', '', '', '\x000001a2c8e9a777000001a2c8e9a79c000100070000706179696e673b', 1798667085759, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667085847, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667086024, 1, 3, 542, 0, '{"files":"[{\"id\":\"86c7e69ed59f7672061ecb0b439fe1c9\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667086321, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271886319,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"DQMM7CEB5HSBVMAJ\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798667086286\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 3, 1, 'opening', '', '', '\x000001a2c8e9ab21000001a2c8e9ac45000100070000706179696e673b', 1798667087136, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667087482, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798667088476, 1, 3, 570, 0, '{"files":"[{\"id\":\"b9c7898bdb1f49e781b7d5cc671e560d\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667089123, 1, 3, 920, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271889119,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"FDNEW53OMYFXPQBD\",\"ordered\":true,\"showing\":\"1.6.1798667088817\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 3, 1, 'opening', '', '', '\x000001a2c8e9b5c8000001a2c8e9b654000100070000706179696e673b', 1798667089729, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667090012, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798667090422, 1, 3, 570, 0, '{"files":"[{\"id\":\"31b6c82f7e03fbe4b9ce5f35fe2e7b4b\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667092181, 1, 3, 986, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2c8e9-b9ca-76fd-85ea-0655aa25b960\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2c8e9-b9ca-76fd-85ea-0655aa25b960\",\"question\":6,\"token\":\"G2Z5AI5RQFAL6IWB\",\"asker\":\"01a2c8e9-b9ca-76fd-85ea-0655aa25b960\"},\"token\":\"G2Z5AI5RQFAL6IWB\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 3, 1, 'opening', '', '', '\x000001a2c8e9b9e2000001a2c8e9ba4c000100070000706179696e673b', 1798667090854, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667091021, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798667091372, 1, 3, 570, 0, '{"files":"[{\"id\":\"87e41fbdcd582c22fe84bf0ac93f140e\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798667091852, 1, 3, 934, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271891849,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"G2Z5AI5RQFAL6IWB\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798667091696\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 3, 1, 'opening', '', '', '\x000001a2c8e9c13c000001a2c8e9c1af0001000c00006c6f6f6b2b612070686f746f', 1798667092750, 1, 1, 251, 0, '{"step":"node model a921737b-7d90-0f9c-9aa1-01c5f930f8b3"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 4, 1, 'status', 'completed', '', '\x', 1798667092811, 1, 1, 315, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', 3, 1, 'opening', '', '', '\x000001a2c8e9c364000001a2c8e9c38e00010005000068656c6c6f', 1798667093116, 1, 1, 244, 0, '{"step":"node model 68e5d5a6-27be-3c1b-339f-d6ceb26c936a"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', 4, 1, 'status', 'completed', '', '\x', 1798667093225, 1, 1, 308, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 1, 1, 'status', 'queued', '', '\x', 1798667093236, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 2, 1, 'status', 'running', '', '\x', 1798667093267, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798667093585, 1, 1, 316, 0, '{"step":"node model 914a3e79-cc2d-ab08-77ff-f22a43fc60bf"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 4, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798667093660, 1, 2, 494, 0, '{"step":"node tools 59b57295-9c2c-c02a-2ae3-801437d87ce3"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 5, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798667093778, 1, 3, 684, 0, '{"step":"node model f85efdbc-1515-8377-0506-42285948a5a8"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 6, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798667093981, 1, 3, 1053, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271893980,\"timeout\":604800000,\"key\":\"f61fe38049ede00d1251eb77746e6f61\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"ETWFZJBDTQHUUI3B\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 3, 1, 'opening', '', '', '\x000001a2c8e9c821000001a2c8e9c88d0001000c00006c6f6f6b2b612070686f746f', 1798667097446, 1, 1, 258, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a327d', 1798667097540, 1, 2, 418, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', 5, 1, 'status', 'completed', '', '\x', 1798667097623, 1, 2, 482, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 3, 1, 'opening', '', '', '\x000001a2c8e9d642000001a2c8e9d66000010005000068656c6c6f', 1798667098016, 1, 1, 251, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798667098115, 1, 2, 411, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', 5, 1, 'status', 'completed', '', '\x', 1798667098149, 1, 2, 475, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 1, 1, 'status', 'queued', '', '\x', 1798667098169, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 2, 1, 'status', 'running', '', '\x', 1798667098192, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798667098451, 1, 1, 288, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798667098509, 1, 2, 429, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798667100112, 1, 3, 600, 0, '{"step":"round 1 result of pay eadbb9ded5617e39 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798667100199, 1, 4, 760, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798667100227, 1, 5, 903, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798667100281, 1, 5, 1357, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799271900273,\"timeout\":604800000,\"key\":\"2bc933ceaf36a3b7770d0e6e60509d68\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=\",\"choices\":[\"approve\",\"deny\"],\"decisions\":{\"tool-approved\":\"approve\",\"tool-denied\":\"deny\"}},\"token\":\"WYLAPTVGCTFS77RS\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::langgraph', 'acme', 0, 1023, 0, 0, 0, 0, 0, '0dd3fe98113a1d66', '[{"gateway":"0dd3fe98113a1d66","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798667080218);
INSERT INTO public.pools VALUES ('tb::acme::pydantic', 'acme', 0, 1023, 0, 0, 0, 0, 0, '0dd3fe98113a1d66', '[{"gateway":"0dd3fe98113a1d66","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798667080475);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798667007853, 1798667007871);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798667015255, 1798667015296);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798667022298, 1798667022305);
INSERT INTO public.positions VALUES ('ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', 'ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', 1023, 1798667080161, 1798667080186);
INSERT INTO public.positions VALUES ('ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', 'ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', 1023, 1798667080322, 1798667080415);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798667081740, 1798667081749);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798666999193);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798666999255);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798666999270);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798666999270);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798666999270);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798666999270);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798666999272);
INSERT INTO public.task_counts VALUES ('acme', 'y1798667100284887 11637 62', 20, 0, 34356);
INSERT INTO public.task_events VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667084101, 1, 3, 542, 0, '{"files":"[{\"id\":\"fc0264c4cc86107bf69473ca3f02a6b1\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 6, 1, 'status', 'hibernated', '', '\x', 1798667084094, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798670684086,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667085389, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667087335, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 6, 1, 'status', 'hibernated', '', '\x', 1798667089419, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798670689046,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 6, 1, 'status', 'hibernated', '', '\x', 1798667090666, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798670690194,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 2, 1, 'status', 'running', '', '\x', 1798667085323, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667085356, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667085516, 1, 3, 542, 0, '{"files":"[{\"id\":\"463de64aea0dedb2c681e144b25cef28\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 2, 1, 'status', 'running', '', '\x', 1798667086531, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667086559, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667086573, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 1, 1, 'status', 'queued', '', '\x', 1798667086582, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 1, 1, 'status', 'queued', '', '\x', 1798667086688, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 2, 1, 'status', 'running', '', '\x', 1798667086777, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667086821, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667086864, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798667087844, 1, 3, 570, 0, '{"files":"[{\"id\":\"4db60b051e98f0be7bbe316cc456ea3a\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798667089015, 1, 3, 570, 0, '{"files":"[{\"id\":\"1eec382a7a24e24922a59ba4ef92f929\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 2, 1, 'status', 'running', '', '\x', 1798667089291, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 1, 1, 'status', 'queued', '', '\x', 1798667086499, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667086696, 1, 3, 542, 0, '{"files":"[{\"id\":\"1b706e16d4638351fded6254c4c82f00\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 2, 1, 'status', 'running', '', '\x', 1798667086718, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667086956, 1, 3, 542, 0, '{"files":"[{\"id\":\"2d3a653bdfac733dfb244fb18a64b9b3\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', 6, 1, 'status', 'hibernated', '', '\x', 1798667086954, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798670686932,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667087045, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798667090268, 1, 3, 570, 0, '{"files":"[{\"id\":\"718e9b2ade7508be2b2831d8bfa5cb6a\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 6, 1, 'status', 'hibernated', '', '\x', 1798667085547, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798670685525,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 1, 1, 'status', 'queued', '', '\x', 1798667087843, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 2, 1, 'status', 'running', '', '\x', 1798667087992, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667088612, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667088736, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 1, 1, 'status', 'queued', '', '\x', 1798667089256, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667089625, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667089810, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 1, 1, 'status', 'queued', '', '\x', 1798667082210, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 2, 1, 'status', 'running', '', '\x', 1798667082259, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667082276, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667082348, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667082492, 1, 3, 542, 0, '{"files":"[{\"id\":\"84e8a0f947cbd4a1993b0a638c45db12\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', 6, 1, 'status', 'hibernated', '', '\x', 1798667082548, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798670682542,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 1, 1, 'status', 'queued', '', '\x', 1798667083817, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 2, 1, 'status', 'running', '', '\x', 1798667083851, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667083861, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667083929, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798667084013, 1, 3, 542, 0, '{"files":"[{\"id\":\"1bc56913c191c4e2b43b79d22ccb845c\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 1, 1, 'status', 'queued', '', '\x', 1798667084033, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 2, 1, 'status', 'running', '', '\x', 1798667084067, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 3, 1, 'text', '', '', '\x706179696e673b', 1798667084070, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798667084079, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', 1, 1, 'status', 'queued', '', '\x', 1798667085243, 0, 0, 64, 0, '');
INSERT INTO public.task_waits VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', '01a2c8e9-9bfd-7a83-8634-6854cc71b960');
INSERT INTO public.task_waits VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '01a2c8e9-a744-7742-a042-869a9eb3b960');
INSERT INTO public.task_waits VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', '01a2c8e9-b9ca-76fd-85ea-0655aa25b960');
INSERT INTO public.tasks VALUES ('01a2c8e9-9829-7018-806c-708dc8d0b960', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c8e9-9829-7018-806c-708dc8d0b960', '', '', '01a2c8e9-9828-7000-b1ea-01cbd87e959d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"7cc70273f37cceb5961f790b28335470\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798667081770, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799271882104,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"ZFDIB6BHFDCVNAEQ","ordered":true,"showing":"1.6.1798667082064"}', 'queued', '', 1798667082111, 1798667081837, 0, 0, 0, 1799271882104, 4, 4, '5a7ec0a5-62f6-41d5-8fba-105de304135e', 0, '', 'pi-zKQHxSoo_ X5IJttyTJyrE', 'us::erin::', 1, '01a2c8e9-9829-7018-806c-708dc8d0b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-99e2-7154-8ad4-541351f9b960', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c8e9-99e2-7154-8ad4-541351f9b960', '', '', '01a2c8e9-99df-7000-95b1-4bc3c4eb8d46', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"12eb09b9f010f2d2cee32e0d4acd9a01\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798667082210, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798670682542,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798667082548, 1798667082259, 0, 0, 0, 1798670682542, 4, 4, '1b029f07-9bf2-46cd-9d74-dacbcdd78c89', 0, '', 'k8KsYxwsD2VN 7Oq7atkhthNp', 'us::erin::', 1, '01a2c8e9-99e2-7154-8ad4-541351f9b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-9bfd-7a83-8634-6854cc71b960', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2c8e9-9ad3-70df-b066-76662f1db960', '01a2c8e9-9ad3-70df-b066-76662f1db960', '', '', 'child b042lWmoFPDeIqfoszuaAh7QuM_ILfsp__N9jB__bj0', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"ba59c4d918d34ef38f842ca08e5574ee\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c8e9-9ad3-70df-b066-76662f1db960"],"seed":"d48fcaa09597826fff80d28bc5adf903","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798667082862, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799271883713,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"EFBWAAB5DYCWVSXQ","ordered":true,"showing":"1.6.1798667083588"}', 'queued', '', 1798667083623, 1798667082956, 0, 0, 0, 1799271883713, 5, 5, '7caf5f2a-3cfc-4060-86a7-e36cfdd25ed0', 0, '', 'nbop_lsH-TLU KiXYJVP8ya3z', 'ag::acme::go::1', 1, '01a2c8e9-9ad3-70df-b066-76662f1db960', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-9ad3-70df-b066-76662f1db960', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c8e9-9ad3-70df-b066-76662f1db960', '', '', '01a2c8e9-9acc-7000-a3f6-77390bcfb21c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"ba59c4d918d34ef38f842ca08e5574ee\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798667082454, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2c8e9-9bfd-7a83-8634-6854cc71b960"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2c8e9-9bfd-7a83-8634-6854cc71b960","question":6,"token":"EFBWAAB5DYCWVSXQ","asker":"01a2c8e9-9bfd-7a83-8634-6854cc71b960"},"token":"EFBWAAB5DYCWVSXQ","ordered":true}', 'queued', '', 1798667083728, 1798667082525, 0, 0, 0, 1798667143728, 4, 4, '571f79c4-3cbb-463f-abdb-2778c115248e', 0, '', 'VldZAksTaVPR r_teXLpUVo6t', 'us::erin::', 1, '01a2c8e9-9ad3-70df-b066-76662f1db960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-a01c-7bce-8c09-4932ffecb960', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c8e9-a01c-7bce-8c09-4932ffecb960', '', '', '01a2c8e9-a01c-7000-b3ea-845467093dd5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"af054ac5083fcbcfd261fd1f6426ad7a\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798667083817, 'running', 1, 'ag::acme::go::1', 'ag::acme::go::1', 'b3a46b98-2fea-4299-8d32-524e75f1ed08', '0dd3fe98113a1d66', '', '', '', '', '', '', '', 1798667083851, 1798667083851, 0, 0, 0, 0, 3, 3, 'e41458dd-66e4-4d5a-bea0-cc8939ed7075', 0, 'd719ff62-87f1-4658-a733-c07ca07b3d99', '8U5JG7BP_OYd', 'us::erin::', 1, '01a2c8e9-a01c-7bce-8c09-4932ffecb960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-a0db-70e6-ac84-83eb5adfb960', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2c8e9-a01c-7bce-8c09-4932ffecb960', '01a2c8e9-a01c-7bce-8c09-4932ffecb960', '', '', 'child 4AlYx0DJO2tz5DpjHDrtgd-93I_qSTBXUrKk-2Ur-Ak', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"af054ac5083fcbcfd261fd1f6426ad7a\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c8e9-a01c-7bce-8c09-4932ffecb960"],"seed":"f39bb46c6b577780eeef620be72655c3","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798667084033, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798670684086,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798667084094, 1798667084067, 0, 0, 0, 1798670684086, 4, 4, 'eb8a87f8-d8a4-4a3d-868d-181ae37847c2', 0, '', 'VvXj0LBWdMM9 pCqW8VO4NRxB', 'ag::acme::go::1', 1, '01a2c8e9-a01c-7bce-8c09-4932ffecb960', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', '', '', '01a2c8e9-a0ac-7000-8658-11ba61891847', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"bf39ddf5085c377e579584bb1be03b8d\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798667083964, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799271885220,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"62IINES5VZK7I2GX","ordered":true,"showing":"1.6.1798667085147"}', 'queued', '', 1798667085221, 1798667084034, 0, 0, 0, 1799271885220, 4, 4, '255cdb6f-eb61-4927-8577-b15d5b7b37b7', 0, '', 'Z94hH63vLgLN A-A1Nf5X1Eoc', 'us::erin::', 1, '01a2c8e9-a0b6-7078-88fb-aaa8f2c3b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-a5ba-7796-9029-dd4d579cb960', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c8e9-a5ba-7796-9029-dd4d579cb960', '', '', '01a2c8e9-a5ba-7000-aae2-58d8317a37fb', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"0d686b7e592a19e91c575afc91622972\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798667085243, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798670685525,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798667085547, 1798667085323, 0, 0, 0, 1798670685525, 4, 4, 'ddc2789f-bd00-4c8e-bdf7-8dac0d8bccc9', 0, '', 'U5MnvYx1bjLn QEEKqYQUtRVS', 'us::erin::', 1, '01a2c8e9-a5ba-7796-9029-dd4d579cb960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '', '', '01a2c8e9-a5cd-7000-a1c2-13fa0302f2de', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"137562ee61d211cc0eddc577d31a91e8\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798667085262, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2c8e9-a744-7742-a042-869a9eb3b960"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2c8e9-a744-7742-a042-869a9eb3b960","question":6,"token":"DQMM7CEB5HSBVMAJ","asker":"01a2c8e9-a744-7742-a042-869a9eb3b960"},"token":"DQMM7CEB5HSBVMAJ","ordered":true}', 'queued', '', 1798667086436, 1798667085357, 0, 0, 0, 1798667146436, 4, 4, '4c5aa0ab-8fe7-422f-889d-e3311f3cf4a7', 0, '', 'jWp3I67JY32K xaK_7CshvSJm', 'us::erin::', 1, '01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-aaf4-72fc-a061-508038a4b960', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c8e9-aaf4-72fc-a061-508038a4b960', '', '', '01a2c8e9-aaf2-7000-aa55-7d86b10be28d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"6534234373a2210bb38dd0c35a632ffc\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798667086582, 'running', 1, 'ag::acme::typescript::1', 'ag::acme::typescript::1', '93e0236c-f8ae-41b2-b585-5e62d2f70a86', '0dd3fe98113a1d66', '', '', '', '', '', '', '', 1798667086718, 1798667086718, 0, 0, 0, 0, 3, 3, 'b18e9d7a-84f9-4283-8d76-c78172815122', 0, 'cc4f0b85646a35688f5a4a07be0bc4e6', '642kpGA256lY', 'us::erin::', 1, '01a2c8e9-aaf4-72fc-a061-508038a4b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', 'langgraph-purchase', '', '01a2c8e9-c4f0-7000-b604-750153fd4443', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798667093236, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799271893980,"timeout":604800000,"key":"f61fe38049ede00d1251eb77746e6f61","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"ETWFZJBDTQHUUI3B"}', 'queued', '', 1798667093981, 1798667093267, 0, 0, 0, 1799271893980, 3, 3, 'cc7020da-855d-4a02-83c6-c30d384576bc', 0, '', 'w9B0r-MExoNa jLp2KR3fK2Rv', 'us::erin::', 1, '01a2c8e9-c4f4-73d8-8fc4-e9a3752eb960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-a744-7742-a042-869a9eb3b960', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '01a2c8e9-a5ce-73c1-bc09-3133d67cb960', '', '', 'child VYSxWhUSFuT6G7oiuTd9-WHrxw7KrTKwYh8ZDlCNIsY', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"137562ee61d211cc0eddc577d31a91e8\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c8e9-a5ce-73c1-bc09-3133d67cb960"],"seed":"69d7574d2bff4f04424c4f234976cd48","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798667085687, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799271886418,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"DQMM7CEB5HSBVMAJ","ordered":true,"showing":"1.6.1798667086286"}', 'queued', '', 1798667086321, 1798667085724, 0, 0, 0, 1799271886418, 5, 5, '9fbf7ba7-65dc-4d49-a0cc-c6044d2029dc', 0, '', 'eTKfiGxo3Too FrCtIuf5trai', 'ag::acme::python::1', 1, '01a2c8e9-a5ce-73c1-bc09-3133d67cb960', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-aaa1-7903-b35e-054041b4b960', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c8e9-aaa1-7903-b35e-054041b4b960', '', '', '01a2c8e9-aaa0-7000-a620-4bc4a2eb412a', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"56bbfdbc9f731c0d8173b4cab3c6be9d\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798667086499, 'running', 1, 'ag::acme::python::1', 'ag::acme::python::1', 'e2f2e627-32cb-4311-83f7-bcf103316801', '0dd3fe98113a1d66', '', '', '', '', '', '', '', 1798667086531, 1798667086531, 0, 0, 0, 0, 3, 3, '3ed1115e-6100-4e04-9010-4b2f093e632f', 0, '4d5e0946-448f-43d2-abed-2da0262234a3', 'Vv7owE32GRsy', 'us::erin::', 1, '01a2c8e9-aaa1-7903-b35e-054041b4b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-ab20-78de-b0a1-849004a1b960', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c8e9-ab20-78de-b0a1-849004a1b960', '', '', '01a2c8e9-ab1e-7000-9569-09f143681647', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"c326dc0a6fd76564f3904e365cf4984b\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798667086625, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799271889119,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"FDNEW53OMYFXPQBD","ordered":true,"showing":"1.6.1798667088817"}', 'queued', '', 1798667089123, 1798667086917, 0, 0, 0, 1799271889119, 4, 4, 'bfcde7eb-1041-4e22-a6ec-7c229c252b8a', 0, '', 'DOBE6Epc-waA 5LyQ40ak2yc_', 'us::erin::', 1, '01a2c8e9-ab20-78de-b0a1-849004a1b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-afc4-7313-b3bc-e2b3f2e1b960', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2c8e9-aaf4-72fc-a061-508038a4b960', '01a2c8e9-aaf4-72fc-a061-508038a4b960', '', '', 'child EvfO-nPPVUCKjvd5LrcubOnRqE1qn5ogevfDK3Y709M', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"6534234373a2210bb38dd0c35a632ffc\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c8e9-aaf4-72fc-a061-508038a4b960"],"seed":"d3e8ad80f67b097aacab8b69e6efc2e1","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798667087843, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798670689046,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798667089419, 1798667087992, 0, 0, 0, 1798670689046, 4, 4, '097a0128-47b3-494b-8151-b30c016e1c32', 0, '', 'fHFN_I_CVPpJ XS_jASTtBE4m', 'ag::acme::typescript::1', 1, '01a2c8e9-aaf4-72fc-a061-508038a4b960', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-b59d-75f2-a195-827678d9b960', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c8e9-b59d-75f2-a195-827678d9b960', '', '', '01a2c8e9-b59d-7000-8074-3e137877c480', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"e9f8c9f0a5b92f187554d8f18143f515\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798667089352, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2c8e9-b9ca-76fd-85ea-0655aa25b960"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2c8e9-b9ca-76fd-85ea-0655aa25b960","question":6,"token":"G2Z5AI5RQFAL6IWB","asker":"01a2c8e9-b9ca-76fd-85ea-0655aa25b960"},"token":"G2Z5AI5RQFAL6IWB","ordered":true}', 'queued', '', 1798667092181, 1798667089492, 0, 0, 0, 1798667152181, 4, 4, 'b586b26e-d37a-4063-b882-d13f95980b80', 0, '', '9BHwnMeCkuXD QU_CsiPsRptu', 'us::erin::', 1, '01a2c8e9-b59d-75f2-a195-827678d9b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-ab48-7732-ae39-9a5a013ab960', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2c8e9-aaa1-7903-b35e-054041b4b960', '01a2c8e9-aaa1-7903-b35e-054041b4b960', '', '', 'child 1xG1QDasIZ0cV5fSoGpar-vUbbtU4JG_cBgg4tqL-iY', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"56bbfdbc9f731c0d8173b4cab3c6be9d\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c8e9-aaa1-7903-b35e-054041b4b960"],"seed":"0b8cf4016af867032d547dea664ff9bc","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798667086688, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798670686932,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798667086954, 1798667086777, 0, 0, 0, 1798670686932, 4, 4, '79bc32e8-74d2-440f-9699-c5b83296bf8a', 0, '', 'oJDmHN0Achju JWbkXnVuJssV', 'ag::acme::python::1', 1, '01a2c8e9-aaa1-7903-b35e-054041b4b960', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-b565-7703-a06a-a748ef67b960', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c8e9-b565-7703-a06a-a748ef67b960', '', '', '01a2c8e9-b564-7000-9873-7c0c782609a5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"f0ef593063cf73e2e47163b442bb864b\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798667089256, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798670690194,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798667090666, 1798667089291, 0, 0, 0, 1798670690194, 4, 4, '16757c5d-7236-4804-b419-a384d2c919a0', 0, '', 'vmd0bOamx3fk 2JqJzgCDttp9', 'us::erin::', 1, '01a2c8e9-b565-7703-a06a-a748ef67b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-b9ca-76fd-85ea-0655aa25b960', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2c8e9-b59d-75f2-a195-827678d9b960', '01a2c8e9-b59d-75f2-a195-827678d9b960', '', '', 'child nRNqs6YN7_-FOgzFMu8Mkw2xBd6-aUOto_6VaMMKTWk', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"e9f8c9f0a5b92f187554d8f18143f515\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c8e9-b59d-75f2-a195-827678d9b960"],"seed":"dc4f365009526b34fcba0ccc3d5a06fd","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798667090402, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799271892135,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"G2Z5AI5RQFAL6IWB","ordered":true,"showing":"1.6.1798667091696"}', 'queued', '', 1798667091852, 1798667090508, 0, 0, 0, 1799271892135, 5, 5, '5bc69f4b-4f0c-4653-9c68-4e115e11f8e0', 0, '', 'RbJ7DFQilmU5 Z-nczvEjUPsb', 'ag::acme::typescript::1', 1, '01a2c8e9-b59d-75f2-a195-827678d9b960', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-c124-7b0f-993b-1ae2cf35b960', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2c8e9-c124-7b0f-993b-1ae2cf35b960', 'langgraph-idle', '', '01a2c8e9-c124-7000-865b-8156b70f358f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"d61d54dacb41905fde87a3ac0da51e4a\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798667092284, 'completed', 1, 'ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', '', '', '', '', '', '', '', '', '', '', 1798667092811, 1798667092399, 1798667092811, 0, 0, 0, 4, 4, '5a29d635-1b7b-45b9-8639-e3fd6dc08bc5', 0, '', '0H6wwlkGerlt l7Cli1mhqjZb', 'us::erin::', 1, '01a2c8e9-c124-7b0f-993b-1ae2cf35b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-c364-75c9-a504-4f70f71db960', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2c8e9-c364-75c9-a504-4f70f71db960', 'langgraph-purchase', '', '01a2c8e9-c363-7000-b8ae-727a454431b1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798667092836, 'completed', 1, 'ta::acme::langgraph::agent-920deee6-dbc0-8bd3-8d4a-0a32b28663f2', '', '', '', '', '', '', '', '', '', '', 1798667093225, 1798667092878, 1798667093225, 0, 0, 0, 3, 3, '389d5613-a042-4c95-9e86-4ff6152d7df6', 0, '', 'g0tWIb7HNKKR 0Bydcl1Cilw7', 'us::erin::', 1, '01a2c8e9-c364-75c9-a504-4f70f71db960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-c820-7ce9-94e5-31bd1334b960', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2c8e9-c820-7ce9-94e5-31bd1334b960', 'pydantic-idle', '', '01a2c8e9-c81f-7000-8850-92efe79f46d2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b07f0b9632988365c332d71e91714480\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798667094049, 'completed', 1, 'ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', '', '', '', '', '', '', '', '', '', '', 1798667097623, 1798667094157, 1798667097623, 0, 0, 0, 4, 4, 'c86cbb6a-fa7a-4f9f-9637-a292d13f91ae', 0, '', 'wlNK1jOGg3bE ZqNk8wbzJdI2', 'us::erin::', 1, '01a2c8e9-c820-7ce9-94e5-31bd1334b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-d62b-7566-9b94-ac7ba473b960', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2c8e9-d62b-7566-9b94-ac7ba473b960', 'pydantic-purchase', '', '01a2c8e9-d62b-7000-b121-2940ac50a37f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798667097643, 'completed', 1, 'ta::acme::pydantic::agent-ab7550ac-a2ea-82d9-9532-34c79c446742', '', '', '', '', '', '', '', '', '', '', 1798667098149, 1798667097696, 1798667098149, 0, 0, 0, 3, 3, '3b6f68a3-67e4-4cb5-8ff1-022a7895201e', 0, '', 'WMWEZYvxakx- seLFR-6T5l3d', 'us::erin::', 1, '01a2c8e9-d62b-7566-9b94-ac7ba473b960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', 'pydantic-purchase', '', '01a2c8e9-d833-7000-ace6-3a02575a757a', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798667098168, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799271900273,"timeout":604800000,"key":"2bc933ceaf36a3b7770d0e6e60509d68","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=","choices":["approve","deny"],"decisions":{"tool-approved":"approve","tool-denied":"deny"}},"token":"WYLAPTVGCTFS77RS"}', 'queued', '', 1798667100281, 1798667098192, 0, 0, 0, 1799271900273, 3, 3, 'ba87bcd9-f3c2-4069-83fc-b50895c70dee', 0, '', 'oNJXAjS5cSOL -UJCY7YuXUY5', 'us::erin::', 1, '01a2c8e9-d838-7d5e-91d1-5f8e19ecb960', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798667094012518 11644 57', 6639196);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798667100048879 11611 62', 32707);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798667100057932 11611 62', 32793);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798667007834, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_additions_id_seq', 4, true);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 44, true);
ALTER TABLE ONLY public.agent_controls
    ADD CONSTRAINT agent_controls_pkey PRIMARY KEY (workspace, implementation, target);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_change_key UNIQUE (change);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (origin, seq);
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
CREATE TRIGGER words_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.words_removed();
