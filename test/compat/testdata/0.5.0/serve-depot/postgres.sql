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
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 1, 1798668124344, 'vm-17926', 'connect', 'ag::acme::openai::1', 'connect', '0518259b-436a-47cc-8370-7f059256cc2c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 2, 1798668124890, 'vm-17926', 'connect', 'us::erin::main', 'connect', '75a34054-1844-498e-ae96-3f41f0404f56', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 3, 1798668125072, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::openai', 'ok', '', '01a2c8f9-833b-70bd-a576-a95cf76a0db8', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 4, 1798668125764, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::openai', 'ok', '', '01a2c8f9-861e-7c32-80e8-7278f24a0db8', 2);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 5, 1798668126748, 'vm-17926', 'connect', 'ag::acme::go::1', 'connect', '7c73ea74-df11-4396-8fda-f02ed251d7a8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 6, 1798668130204, 'vm-17926', 'connect', 'ag::acme::python::1', 'connect', '0865b5d1-e046-4f4a-8aad-2689e17a056a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 7, 1798668133289, 'vm-17926', 'connect', 'ag::acme::typescript::1', 'connect', '7970bb40-545f-45fc-b337-bccfb271c7b4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 8, 1798668133761, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2c8f9-a571-7584-bb2c-484b81c00db8', 4);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 9, 1798668134432, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2c8f9-a818-7170-b2f9-fba8bc770db8', 4);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 10, 1798668135293, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2c8f9-ab6b-779d-af4e-100a8b480db8', 2);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 11, 1798668136424, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 2);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 12, 1798668137820, 'vm-17926', 'connect', 'ag::acme::go::1', 'disconnect', '7c73ea74-df11-4396-8fda-f02ed251d7a8', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 13, 1798668137853, 'vm-17926', 'connect', 'ag::acme::python::1', 'disconnect', '0865b5d1-e046-4f4a-8aad-2689e17a056a', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 14, 1798668137928, 'vm-17926', 'connect', 'ag::acme::typescript::1', 'disconnect', '7970bb40-545f-45fc-b337-bccfb271c7b4', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 15, 1798668138002, 'vm-17926', 'connect', 'ag::acme::go::2', 'connect', 'b1e36280-2bad-4f04-8f6d-7646df42a3b7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 16, 1798668143634, 'vm-17926', 'connect', 'ag::acme::python::2', 'connect', '7d2261e3-2e84-4b01-a7c7-fe27d2d568ab', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 17, 1798668148868, 'vm-17926', 'connect', 'ag::acme::typescript::2', 'connect', 'fb7d6ccd-341c-4e9a-8a6c-609f9f52354e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 18, 1798668150024, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::go', 'ok', '', '01a2c8f9-e4f4-7cac-b211-938b7f980db8', 2);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 19, 1798668150478, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::python', 'ok', '', '01a2c8f9-e690-7b4a-9732-10bc93380db8', 2);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 20, 1798668151127, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2c8f9-e948-76b7-bfaa-67e352c50db8', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 21, 1798668152325, 'vm-17926', 'task', 'us::erin::main', 'call', 'tb::acme::typescript', 'ok', '', '01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 22, 1798668153447, 'vm-17926', 'connect', 'ag::acme::go::2', 'disconnect', 'b1e36280-2bad-4f04-8f6d-7646df42a3b7', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 23, 1798668153478, 'vm-17926', 'connect', 'ag::acme::python::2', 'disconnect', '7d2261e3-2e84-4b01-a7c7-fe27d2d568ab', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 24, 1798668153554, 'vm-17926', 'connect', 'ag::acme::typescript::2', 'disconnect', 'fb7d6ccd-341c-4e9a-8a6c-609f9f52354e', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 25, 1798668153616, 'vm-17926', 'connect', 'ag::acme::go::rollback', 'connect', '11076339-318b-4b27-8630-8de7c755414f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 26, 1798668155605, 'vm-17926', 'connect', 'ag::acme::python::rollback', 'connect', '5b9ce7c5-1472-4ed9-9c22-acab42420d15', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 27, 1798668158232, 'vm-17926', 'connect', 'ag::acme::typescript::rollback', 'connect', '5c74ad21-b6aa-41d1-96fd-8afa4537cb70', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 28, 1798668159504, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-a641-784b-a351-8150ada00db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 29, 1798668159784, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 30, 1798668159998, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 31, 1798668160149, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 32, 1798668160245, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 33, 1798668160449, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-a818-7170-b2f9-fba8bc770db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 34, 1798668160652, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 35, 1798668161012, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-aba0-7652-a261-f28c52fb0db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 36, 1798668161115, 'vm-17926', 'task', 'us::erin::main', 'reply', '01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 'ok', '', 'question 3', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 37, 1798668161793, 'vm-17926', 'operator', 'compat', 'calls read titles', 'us::erin', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 38, 1798668170788, 'vm-17926', 'operator', 'compat', 'agent pause', 'tb::acme::go', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 39, 1798668171417, 'vm-17926', 'operator', 'compat', 'agent pause', 'tb::acme::python', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 40, 1798668171824, 'vm-17926', 'operator', 'compat', 'agent pause', 'tb::acme::typescript', 'ok', '', 'running 0, per caller 0', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 41, 1798668173212, 'vm-17926', 'connect', 'ag::acme::go::rollback', 'disconnect', '11076339-318b-4b27-8630-8de7c755414f', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 42, 1798668173282, 'vm-17926', 'connect', 'ag::acme::python::rollback', 'disconnect', '5b9ce7c5-1472-4ed9-9c22-acab42420d15', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.audit VALUES ('2ddbe7d862a8080a', 43, 1798668173334, 'vm-17926', 'connect', 'ag::acme::typescript::rollback', 'disconnect', '5c74ad21-b6aa-41d1-96fd-8afa4537cb70', 'ok', 'Unavailable', 'the connection is closed', 1);
INSERT INTO public.call_defaults VALUES ('acme', 'openai', '', 'queue', 1798668124788, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'openai', 'ag::acme::openai::1', 'queue', 1798668124788, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798668126779, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798668130232, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798668133592, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::2', 'queue', 1798668138021, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::2', 'queue', 1798668143653, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::2', 'queue', 1798668149766, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798668153652, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::rollback', 'queue', 1798668153652, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798668155640, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::rollback', 'queue', 1798668155640, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798668159157, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::rollback', 'queue', 1798668159157, 1);
INSERT INTO public.call_failures VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 0, 'acme', 1798668164642, 360, '{"description":"the handler has not repeated the step \"charge\" and a question, and needs the step \"pay\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 0, 'acme', 1798668164835, 356, '{"description":"the call has version 2, and the handler version 1; the handler has not repeated the step \"insure\", and needs the step \"ship\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:insure#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 0, 'acme', 1798668166713, 352, '{"description":"the handler has not repeated the step ''charge'' and a question, and needs the step ''pay''","worker":"ag::acme::python::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 0, 'acme', 1798668167347, 348, '{"description":"the call has version 2, and the handler version 1; the handler has not repeated the step \"insure\", and needs the step \"ship\"","worker":"ag::acme::go::rollback","version":1,"missing":["step:insure#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 0, 'acme', 1798668168836, 352, '{"description":"the handler has not repeated the step ''charge'' and a question, and needs the step ''pay''","worker":"ag::acme::python::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 0, 'acme', 1798668169646, 414, '{"description":"the handler has not repeated the step \"charge\" and a question, and needs the step \"pay\"; if the code is unchanged and loops over a map, sort the keys","worker":"ag::acme::go::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 0, 'acme', 1798668169647, 348, '{"description":"the call has version 2, and the handler version 1; the handler has not repeated the step ''insure'', and needs the step ''ship''","worker":"ag::acme::python::rollback","version":1,"missing":["step:insure#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 0, 'acme', 1798668169740, 414, '{"description":"the handler has not repeated the step \"charge\" and a question, and needs the step \"pay\"; if the code is unchanged and loops over a map, sort the keys","worker":"ag::acme::go::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"]}', '');
INSERT INTO public.call_failures VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 0, 'acme', 1798668173026, 360, '{"description":"the handler has not repeated the step \"charge\" and a question, and needs the step \"pay\"","worker":"ag::acme::typescript::rollback","version":1,"missing":["step:charge#0","ask:8817249934ac4c1f30ca464eaefb0919#0"]}', '');
INSERT INTO public.call_journal VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'e5bb1ff4-3aab-4e34-af41-8764b8a3cedb', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', '8f3f161c-e23f-4fbf-90b3-2cdc7ab39b28', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 3, 'acme', '\x593808da93a604909fdba45b9c1ebcd3', '', '7c7fb63a-1511-409d-8993-dcb8fefe366b', 1, 657, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'da748382-26f6-445f-8c8f-590a79859080', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', '0029b74b-97d4-424b-b188-0b697e7f2764', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 3, 'acme', '\x593808da93a604909fdba45b9c1ebcd3', '', 'bd472555-0665-4b7a-9500-06aad2c415df', 1, 657, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'a636436f-a867-4d3e-b260-6c8b4cf0c377', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 2, 'acme', '\xb4c47122ee32d65112560d73d3bae183', '', 'adddc8f8-6612-41ad-972d-7d12e08d8a44', 1, 449, 241, 0, '\x0a2f08061227737465703a726f756e642030206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 3, 'acme', '\xccdec266a834f596695b4c5b03b6a0b6', '', 'a24aedf7-7b2d-4e98-ac96-74e878e1219c', 2, 693, 244, 0, '\x0a320806122a737465703a726f756e64203120746f6f6c2070617920376231326538343032386236393430322031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 4, 'acme', '\xf546d2331bf5852988a87681f58d4afd', '', '15282aa3-392d-4e49-beca-45f5f9943727', 3, 934, 241, 0, '\x0a2f08061227737465703a726f756e642031206d6f64656c20666331643264336266316535383630662031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 5, 'acme', '\x67a2b263fc7474c0d3cb453a8062382a', '', 'eae9e440-f69f-4acf-a2d0-e3c299552be0', 3, 1142, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', 1, 'acme', '\xc477094c5d7188c2b08194d251912612', '', '14423fee-f302-42e3-809a-0ad3b90270c2', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d6e84040170010a1c0806120d737465703a63686172676523305209209ccbe6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', 2, 'acme', '\x81df1ec13125bd45986ba518214a1665', '1.3.1798668133810', '9e49c8a5-7145-4626-b5a6-4d18b116bb97', 1, 702, 430, 0, '\x0a110802120d737465703a63686172676523300a6e0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d6e84040170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b2cbe6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313333383130');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 1, 'acme', '\x7110a91089701665d23ca76019e30aeb', '', 'c152a0fb-fed2-460c-aea5-9f3b47614b6b', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d6e84040170010a1c0806120d737465703a6368617267652330520920c8cce6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 2, 'acme', '\x7c44207d2af18cde1e59a6eff4cccc52', '', 'dfa4614f-0099-4289-82bf-9dad11ad6742', 1, 513, 241, 0, '\x0a110802120d737465703a63686172676523300a1c0801120c6d657373616765733a30233035010000006d6e8404017001');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 1, 'acme', '\xbe7ee9cd34d10f9e6d93e8766a4f19e9', '', '91af1f38-f4c3-4bb4-b726-f464ca43edf1', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d6e84040170010a1c0806120d737465703a6368617267652330520920c9cde6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 2, 'acme', '\x0fc934254f200d9e0e7287df8f1348d3', '1.3.1798668134104', '8de6a893-b1f5-4eca-93a4-9bf9986ebb44', 1, 702, 430, 0, '\x0a110802120d737465703a63686172676523300a6e0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d6e84040170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020d8cde6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313334313034');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 1, 'acme', '\x18afcc84c9d3f58c161d67ff68bc4907', '', '5bb93cfe-5d91-43de-a197-02deb9a4b9db', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a31233052000a1d0801120d737465703a636861726765233035010000006d6e84040170010a1c0806120d737465703a6368617267652330520920b0cee6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 2, 'acme', '\x84b4ccb5499ad7ff14802bbf1be86854', '1.3.1798668134232', 'd5c9a996-5ac6-4223-ac1f-ad733b3eafa6', 1, 702, 430, 0, '\x0a110802120d737465703a63686172676523300a6e0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380142121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d6e84040170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020d8cee6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313334323332');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 1, 'acme', '\x1d8b5b9fc9090e25a31fd16331be187b', '', 'cfdf7ff7-172d-4b42-835c-51e43b875798', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120b4d0e6c7ac34600170010a1c0806120d737465703a6368617267652330520920cfd0e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 2, 'acme', '\xf8bb5a38884c01ddf03b985e84470a01', '1.3.1798668134508', '15d4e772-1807-4286-8f72-b209e53921c3', 1, 716, 443, 0, '\x0a180802120d737465703a636861726765233020ebd0e6c7ac340a740801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120ecd0e6c7ac3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020ecd0e6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313334353038');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', 1, 'acme', '\x2fc0ab2f9caf4e23f85f724912013fd8', '', 'c01de721-dae0-4287-8d79-ded39190d441', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180c20ead2e6c7ac34600170010a1c0806120d737465703a6368617267652330520920f2d2e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', 2, 'acme', '\x37c5c6d409b46c53f01ef3b9789a3ea1', '1.3.1798668134803', '12d43e7f-cc49-4399-97bc-c54b5d0b75bc', 1, 716, 443, 0, '\x0a180802120d737465703a63686172676523302093d3e6c7ac340a740801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233018012093d3e6c7ac3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a383831373234393933346163346331663330636134363465616566623039313923302093d3e6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313334383033');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 1, 'acme', '\x9965f4e7ff8f8eacb6fdef688e7830c0', '', 'f5adf2fd-8a2d-4059-b5df-44adba49b809', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120e5d4e6c7ac34600170010a1c0806120d737465703a6368617267652330520920f2d4e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 1, 'acme', '\xb4ee7b3a51999eff36276f3338eea1a6', '', 'd5b8c981-7a1c-43e3-b962-88392dfa4341', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a31233052000a1e0801120d737465703a6368617267652330180120dbd4e6c7ac34600170010a1c0806120d737465703a6368617267652330520920ecd4e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 2, 'acme', '\x223d533756128c7ab22ff9359b4d21d5', '1.3.1798668135091', '128e8faf-04a2-4186-88ce-93500ec243ec', 1, 716, 443, 0, '\x0a180802120d737465703a63686172676523302099d5e6c7ac340a740801122661736b3a383831373234393933346163346331663330636134363465616566623039313923301805209ed5e6c7ac3435db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b3d5e6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313335303931');
INSERT INTO public.call_journal VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 2, 'acme', '\x88926e4d717be89068198614e8c4e1d9', '', '5e0f5102-f313-4184-9cab-bd54e1ee095f', 1, 527, 254, 0, '\x0a180802120d737465703a636861726765233020c5d5e6c7ac340a220801120c6d657373616765733a302330180120c5d5e6c7ac3435db52c99560017001');
INSERT INTO public.call_journal VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', 1, 'acme', '\x8c48b9b016ba662178c3c137f9e2032d', '', '634e3413-1328-4db6-9269-f665e28a23e1', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920d7d9e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 1, 'acme', '\x84c9bddc6d05f6858224594b91466a4c', '', 'a751c4ec-299e-460a-bd70-c473f21a98e1', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a636861726765233052092081dbe6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', 2, 'acme', '\xadcdb73595971e5952608bcf92db4589', '', 'ca18e505-1a9b-4f2a-8514-930e01f2cadd', 1, 502, 238, 0, '\x0a110802120d737465703a63686172676523300a190801120c6d657373616765733a30233035db52c99560017001');
INSERT INTO public.call_journal VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 2, 'acme', '\x602d7e83c9f8aac3b661b6bcefc9570e', '1.3.1798668136001', 'e974df1a-e80e-4c9e-a354-4af962cb2144', 1, 691, 427, 0, '\x0a110802120d737465703a63686172676523300a6b0801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020c1dce6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313336303031');
INSERT INTO public.call_journal VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 1, 'acme', '\xae75582774bb59a59a54ec40d4d4a7a5', '', '7475633a-5dfb-4deb-9afd-2dcc96dfc901', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920b4e0e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 2, 'acme', '\x93c74628866459a2c9a016226ae37334', '1.3.1798668136632', '02a26c6b-6177-42d8-923a-2102a08f0714', 1, 691, 427, 0, '\x0a110802120d737465703a63686172676523300a6b0801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020b8e1e6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313336363332');
INSERT INTO public.call_journal VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', 1, 'acme', '\xd84ac1b2011addf9686fafc664430205', '', 'afd9466a-14ce-465c-9741-c942bb6b840e', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a31233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a63686172676523305209208ce4e6c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', 2, 'acme', '\x0f4b4aec7b91bf1417c46d0dbee9d13b', '1.3.1798668137006', 'fd82988a-ae22-4648-9ad2-2aea6e5c27f1', 1, 691, 427, 0, '\x0a110802120d737465703a63686172676523300a6b0801122661736b3a3838313732343939333461633463316633306361343634656165666230393139233035db52c995380142121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020aee4e6c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e332e31373938363638313337303036');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 1, 'acme', '\x2c49cf57d6c49359409c66774cd58e59', '', 'a8d3816c-0f50-4e41-ab4b-ba75e72450de', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a32233052000a1d0801120d737465703a636861726765233035010000006d6e84040170010a1c0806120d737465703a6368617267652330520920a1cae7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 2, 'acme', '\x248c53c5b1661dd11943c1476aab9e09', '', '63a5f34e-29e8-4900-b68c-a8277809ac6e', 2, 546, 274, 0, '\x0a110802120d737465703a63686172676523300a1f0801120d737465703a696e737572652330350100000038026d6e84040170010a1c0806120d737465703a696e737572652330520920c5cae7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 3, 'acme', '\x7611ad34b0ee4b01ae48123bd4e1dc0e', '1.5.1798668150124', '6763c357-cdd3-4b64-8a02-98a0cd34ab96', 2, 976, 430, 0, '\x0a110802120d737465703a696e7375726523300a6e0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d6e84040170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020eccae7c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938363638313530313234');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 1, 'acme', '\xb779d36f4bcdc7f9e8d8db47ad31ca8b', '', 'd3247be1-6aac-47a6-8d34-741a503b32ea', 1, 272, 272, 0, '\x0a110806120b76657273696f6e3a32233052000a1d0801120d737465703a636861726765233035010000006d6e84040170010a1c0806120d737465703a6368617267652330520920e8cbe7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 2, 'acme', '\x9a78922c94b970525f8b655edb77da51', '', '31241e7e-6adc-460a-93b9-c6f65f0663fe', 2, 546, 274, 0, '\x0a110802120d737465703a63686172676523300a1f0801120d737465703a696e737572652330350100000038026d6e84040170010a1c0806120d737465703a696e737572652330520920f3cbe7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 3, 'acme', '\x8a42295d33e120e8c14521c3f1d5c4b7', '1.5.1798668150311', '267d6a47-f29c-49de-b826-7d0888f0e8c3', 2, 976, 430, 0, '\x0a110802120d737465703a696e7375726523300a6e0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303501000000380242121210e3b0c44298fc1c149afbf4c8996fb9244a2038383137323439393334616334633166333063613436346561656662303931396d6e84040170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020a7cce7c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938363638313530333131');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 1, 'acme', '\x5eca6596cc4758714c549826db158645', '', '51dcd726-4a2f-4916-93fd-10ce09dbfcdd', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a32233052000a1e0801120d737465703a6368617267652330181e20e5cee7c7ac34600170010a1c0806120d737465703a6368617267652330520920efcee7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 2, 'acme', '\x8a3fa8b9cf6c36e4dd69f046923cadaa', '', 'fd66d7c0-f178-41fb-8dad-d4244fea2840', 2, 560, 287, 0, '\x0a180802120d737465703a636861726765233020b8cfe7c7ac340a250801120d737465703a696e737572652330180120b9cfe7c7ac3435db52c9953802600170010a1c0806120d737465703a696e737572652330520920d5cfe7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 3, 'acme', '\x2afd6611dc44a6535cef77a9013265aa', '1.5.1798668150781', '35473492-ba74-4ba2-b49c-f121056ac698', 2, 1003, 443, 0, '\x0a180802120d737465703a696e73757265233020fccfe7c7ac340a740801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180120fdcfe7c7ac343504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020fdcfe7c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938363638313530373831');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 1, 'acme', '\xcf57f2700d32363609ec241706f2aa56', '', 'f3d954fb-43cf-494f-a444-4de6d21ea3db', 1, 273, 273, 0, '\x0a110806120b76657273696f6e3a32233052000a1e0801120d737465703a6368617267652330180120f9d0e7c7ac34600170010a1c0806120d737465703a6368617267652330520920a6d1e7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 2, 'acme', '\xc8f0fabb091c814a95adef681018d8cc', '', '04708ba8-6beb-4643-a65a-c1fd2ccd1c1a', 2, 560, 287, 0, '\x0a180802120d737465703a636861726765233020c7d1e7c7ac340a250801120d737465703a696e737572652330180120c7d1e7c7ac3435db52c9953802600170010a1c0806120d737465703a696e737572652330520920d4d1e7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 3, 'acme', '\x65b1058a8d756f886fd2b2fd1a8cf10e', '1.5.1798668151039', '20d51193-b6ec-465c-bdc4-0b1f7508438e', 2, 1003, 443, 0, '\x0a180802120d737465703a696e73757265233020fdd1e7c7ac340a740801122661736b3a38383137323439393334616334633166333063613436346561656662303931392330180220ffd1e7c7ac343504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020ffd1e7c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938363638313531303339');
INSERT INTO public.call_journal VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 1, 'acme', '\x39a081ff38c15a515f6bdc9134f3ba91', '', 'd410dfea-15db-4b2c-abfe-414749a49c45', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a32233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a6368617267652330520920fddce7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 2, 'acme', '\x1b3be15036fe778aeab85d9edc084c11', '', '43c24406-ba8f-4226-8251-857b85156aa6', 2, 535, 271, 0, '\x0a110802120d737465703a63686172676523300a1c0801120d737465703a696e73757265233035db52c9953802600170010a1c0806120d737465703a696e737572652330520920c3dee7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 3, 'acme', '\x23f92dd6141f2b49b88c0a8c4f029dc2', '1.5.1798668152785', '8a07375c-6900-4c67-a9e4-4c835e48f222', 2, 962, 427, 0, '\x0a110802120d737465703a696e7375726523300a6b0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020d1dfe7c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938363638313532373835');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 1, 'acme', '\xff43003295b93101e864c57596b61501', '', '235d44b4-3abc-42d9-b2e5-76c5d5298eb3', 1, 264, 264, 0, '\x0a110806120b76657273696f6e3a32233052000a150801120d737465703a6368617267652330600170010a1c0806120d737465703a636861726765233052092093d5e7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 2, 'acme', '\xabbc4c8fd89e24db373902bbfd729936', '', '452cd31e-2839-4ee6-9970-4b8001ac70d1', 2, 535, 271, 0, '\x0a110802120d737465703a63686172676523300a1c0801120d737465703a696e73757265233035db52c9953802600170010a1c0806120d737465703a696e737572652330520920bad6e7c7ac343004');
INSERT INTO public.call_journal VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 3, 'acme', '\x6e087061573f2fea6321db0659e0fa76', '1.5.1798668151980', '30c05dd1-13e2-4190-9edf-23efa00b44f3', 2, 962, 427, 0, '\x0a110802120d737465703a696e7375726523300a6b0801122661736b3a383831373234393933346163346331663330636134363465616566623039313923303504a320fc380242121210e3b0c44298fc1c149afbf4c8996fb9244a203838313732343939333461633463316633306361343634656165666230393139600170010a580805122661736b3a3838313732343939333461633463316633306361343634656165666230393139233020acd9e7c7ac3442121210e3b0c44298fc1c149afbf4c8996fb9244a11312e352e31373938363638313531393830');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-idle', 'openai', '', '01a2c8f9-833b-70bd-a576-a95cf76a0db8', 'openai_agents/#01798668125637/01a2c8f9-833b-70bd-a576-a95cf76a0db8/871c09dc640dc087/1/00000', 9223372036854775807, 0, 1150, '\x9591c501a23d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4db7b22726f6c65223a202275736572222c2022636f6e74656e74223a205b7b2274797065223a2022696e7075745f74657874222c202274657874223a20226c6f6f6b227d2c207b2274797065223a2022696e7075745f74657874222c202274657874223a20225468652066696c6520276465736b2e706e67273a227d2c207b2274797065223a2022696e7075745f696d616765222c2022696d6167655f75726c223a2022646174613a696d6167652f706e673b6261736536342c595342776147393062773d3d222c202264657461696c223a20226175746f227d5d7dc49c7b226964223a20226d31222c2022636f6e74656e74223a205b7b22616e6e6f746174696f6e73223a205b5d2c202274657874223a20226c6f6f6b2b612070686f746f222c202274797065223a20226f75747075745f74657874227d5d2c2022726f6c65223a2022617373697374616e74222c2022737461747573223a2022636f6d706c65746564222c202274797065223a20226d657373616765227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353239373865356163392f6974656d73c40f23db0ae021a1e558ffc7e4f8c64d5da6616e73776572c4293d82a8626f6f6b6d61726bb35b5b5d2c207b22223a205b31322c20305d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2c8f9-861e-7c32-80e8-7278f24a0db8', 'openai_agents/#01798668125875/01a2c8f9-861e-7c32-80e8-7278f24a0db8/fb484f38fb8c0bf4/1/00000', 1, 0, 958, '\x9591c4e43d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4247b22636f6e74656e74223a202268656c6c6f222c2022726f6c65223a202275736572227dc4957b226964223a20226d31222c2022636f6e74656e74223a205b7b22616e6e6f746174696f6e73223a205b5d2c202274657874223a202268656c6c6f222c202274797065223a20226f75747075745f74657874227d5d2c2022726f6c65223a2022617373697374616e74222c2022737461747573223a2022636f6d706c65746564222c202274797065223a20226d657373616765227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353738393163323630662f6974656d73c40f23ba6e934718694e4f1f64709e49e6a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b352c20305d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2c8f9-86f5-773b-b147-05d2fa400db8', 'openai_agents/#01798668126044/01a2c8f9-86f5-773b-b147-05d2fa400db8/03b8a4678acbbd98/1/00000', 9223372036854775807, 0, 767, '\x9591c44b3d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353939393264363865362f6974656d73c40f23294d13a0fbc0f98da23b03f19213a6726f756e6473c4023d90c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2c8f9-86f5-773b-b147-05d2fa400db8', 'openai_agents/#01798668126085/01a2c8f9-86f5-773b-b147-05d2fa400db8/6aa5b90caf6570e1/1/00000', 9223372036854775807, 0, 1119, '\x9592c501293d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e93c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc48d7b2263616c6c5f6964223a2022706179222c20226f7574707574223a202254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc4513d91c44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227d82d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353939393264363865362f6974656d73c40f2304d7a3d7eaace57f54e86e2dcf65a6726f756e6473c40f2393bc2d8f8b8fb4f144564c7e7611c2c2d920726f756e642030206d6f64656c20666331643264336266316535383630662031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2c8f9-86f5-773b-b147-05d2fa400db8', 'openai_agents/#01798668126335/01a2c8f9-86f5-773b-b147-05d2fa400db8/7f792f2ece80e283/1/00000', 9223372036854775807, 0, 1045, '\x9592c4473dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc4e03d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e93c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227d82ad726573756c74206f6620706179c40f2308c528725f9acf94ed7941f39f32d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353939393264363865362f6974656d73c40f236132facdef5a2dcb5a0370b6c0fac2c2d923726f756e64203120746f6f6c2070617920376231326538343032386236393430322031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2c8f9-86f5-773b-b147-05d2fa400db8', 'openai_agents/#01798668126416/01a2c8f9-86f5-773b-b147-05d2fa400db8/4dcf81be66e1bf3c/1/00000', 9223372036854775807, 0, 1437, '\x9592c501c13d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e95c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc48e7b2263616c6c5f6964223a202273686970222c20226f7574707574223a202254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc4e83d93c44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227d83ad726573756c74206f6620706179c0d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353939393264363865362f6974656d73c40f230de4cf90320f8b3c1836ca16bc16a6726f756e6473c40f23e13050f24a5944b07bfb59d7cefac2c2d920726f756e642031206d6f64656c20666331643264336266316535383630662031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'openai-purchase', 'openai', '', '01a2c8f9-86f5-773b-b147-05d2fa400db8', 'openai_agents/#01798668126496/01a2c8f9-86f5-773b-b147-05d2fa400db8/72289138c244e2db/1/00000', 9223372036854775807, 0, 1240, '\x9592c4363d82a86f63636173696f6ed922726f756e64203220746f6f6c20736869702036613233346133616537326133613332a5676976656ec2c5019d3d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e95c4227b22636f6e74656e74223a2022627579222c2022726f6c65223a202275736572227dc44d7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a2022706179222c20226e616d65223a2022706179222c202274797065223a202266756e6374696f6e5f63616c6c227dc4447b2263616c6c5f6964223a2022706179222c20226f7574707574223a202270616964222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227dc44f7b22617267756d656e7473223a20227b7d222c202263616c6c5f6964223a202273686970222c20226e616d65223a202273686970222c202274797065223a202266756e6374696f6e5f63616c6c227dc46a7b2263616c6c5f6964223a202273686970222c20226f7574707574223a202254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c202274797065223a202266756e6374696f6e5f63616c6c5f6f7574707574227d83b0617070726f76616c206f662073686970c40f234cf5baa061f26400680d51a6cbcdb47175657374696f6e732061626f75742073686970c4203d91bd726f756e64203220736869702033656636666633663661616531393332d9337368617265642f7374616e64616c6f6e652f6368616e67652f30313739383636383132353939393264363865362f6974656d73c40f23056cf52cfd05e6cccb99cfe7b076c2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 0, 1, 1150, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 0, 1, 958, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 1, 6, 6566, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 584, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b226964223a226d31222c22636f6e74656e74223a5b7b22616e6e6f746174696f6e73223a5b5d2c2274657874223a226c6f6f6b2b612070686f746f222c2274797065223a226f75747075745f74657874227d5d2c22726f6c65223a22617373697374616e74222c22737461747573223a22636f6d706c65746564222c2274797065223a226d657373616765227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798668125588, 32, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 577, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b226964223a226d31222c22636f6e74656e74223a5b7b22616e6e6f746174696f6e73223a5b5d2c2274657874223a2268656c6c6f222c2274797065223a226f75747075745f74657874227d5d2c22726f6c65223a22617373697374616e74222c22737461747573223a22636f6d706c65746564222c2274797065223a226d657373616765227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798668125840, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 'round 0 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 512, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b22617267756d656e7473223a227b7d222c2263616c6c5f6964223a22706179222c226e616d65223a22706179222c2274797065223a2266756e6374696f6e5f63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798668126212, 17, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 'round 1 tool pay 7b12e84028b69402 1', 'acme', 1, 0, 'application/json', 211, '\x7b227479706564223a6e756c6c2c2266616c6c6261636b223a2270616964227d', '', 1798668126360, 7, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 'round 1 model fc1d2d3bf1e5860f 1', 'acme', 1, 0, 'application/json', 514, '\x7b226964223a22726573706f6e7365222c226f7574707574223a5b7b22617267756d656e7473223a227b7d222c2263616c6c5f6964223a2273686970222c226e616d65223a2273686970222c2274797065223a2266756e6374696f6e5f63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a302c22696e7075745f746f6b656e735f64657461696c73223a7b2263616368655f77726974655f746f6b656e73223a302c226361636865645f746f6b656e73223a302c2263616368655f77726974655f746f6b656e735f64657461696c73223a6e756c6c7d2c226f75747075745f746f6b656e73223a302c226f75747075745f746f6b656e735f64657461696c73223a7b22726561736f6e696e675f746f6b656e73223a307d2c22746f74616c5f746f6b656e73223a307d2c226465636973696f6e73223a7b7d2c2270726576696577223a22227d', '', 1798668126446, 24, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668133836, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668133972, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668134092, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668134206, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668134486, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668134808, 8, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668135072, 14, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668135093, 17, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668135890, 19, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668135983, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668136541, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668136997, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668150078, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 'insure', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668150112, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668150249, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 'insure', 'acme', 1, 0, 'application/json', 154, '\x74727565', '', 1798668150276, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668150668, 9, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668150761, 28, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668150969, 39, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668151029, 12, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668151548, 29, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668151678, 13, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 'charge', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668152637, 8, 1);
INSERT INTO public.call_steps VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 'insure', 'acme', 1, 0, 'application/json', 154, '\x6e756c6c', '', 1798668152820, 7, 1);
INSERT INTO public.callback_key VALUES ('9b8a228b-6dda-4f5f-91e8-ce5a775fc9caeda3636d-cec2-4e63-bb58-6aa368cdbb6c');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'openai-idle', '\x6c6f6f6b', 0, 1798668124992, 1798668124992, '01a2c8f9-833b-70bd-a576-a95cf76a0db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'openai-purchase', '\x68656c6c6f', 0, 1798668125941, 1798668125941, '01a2c8f9-86f5-773b-b147-05d2fa400db8', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-old', '\x6f6c64', 0, 1798668133754, 1798668133754, '01a2c8f9-a571-7584-bb2c-484b81c00db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-message', '\x6d657373616765', 0, 1798668133927, 1798668133927, '01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-old', '\x6f6c64', 0, 1798668134686, 1798668134686, '01a2c8f9-a91e-7427-9717-0d93c1e60db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-message', '\x6d657373616765', 0, 1798668134900, 1798668134900, '01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-message', '\x6d657373616765', 0, 1798668135275, 1798668135275, '01a2c8f9-ab6b-779d-af4e-100a8b480db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-old', '\x6f6c64', 0, 1798668136804, 1798668136804, '01a2c8f9-b164-7b26-85a4-972939b60db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-new', '\x6e6577', 0, 1798668150008, 1798668150008, '01a2c8f9-e4f4-7cac-b211-938b7f980db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-new', '\x6e6577', 0, 1798668150416, 1798668150416, '01a2c8f9-e690-7b4a-9732-10bc93380db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-new', '\x6e6577', 0, 1798668151112, 1798668151112, '01a2c8f9-e948-76b7-bfaa-67e352c50db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-renamed', '\x72656e616d6564', 0, 1798668159504, 1798668133953, '01a2c8f9-a641-784b-a351-8150ada00db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-forgiven', '\x666f72676976656e', 0, 1798668159786, 1798668134158, '01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-forgiven', '\x666f72676976656e', 0, 1798668161138, 1798668136388, '01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-renamed', '\x72656e616d6564', 0, 1798668160272, 1798668134940, '01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'go-ahead', '\x6168656164', 0, 1798668160006, 1798668150215, '01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-forgiven', '\x666f72676976656e', 0, 1798668160452, 1798668134424, '01a2c8f9-a818-7170-b2f9-fba8bc770db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'python-ahead', '\x6168656164', 0, 1798668160156, 1798668150852, '01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-renamed', '\x72656e616d6564', 0, 1798668161029, 1798668135328, '01a2c8f9-aba0-7652-a261-f28c52fb0db8', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'typescript-ahead', '\x6168656164', 0, 1798668160653, 1798668152316, '01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.counters VALUES ('controls', 6);
INSERT INTO public.file_links VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', '32cddf67238f30bf2d0ef8ecc68104fa', 'call', 1798668124992);
INSERT INTO public.files VALUES ('32cddf67238f30bf2d0ef8ecc68104fa', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'OR5HVNDKZJIBYGYASDLGVKSPQC', 'stored', 1798668124897, 1798671724957);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-30 22:01:36.934797');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-30 22:01:37.043093');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-30 22:01:37.077533');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-30 22:01:37.094154');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-30 22:01:35.232907');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-30 22:01:35.338836');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-30 22:01:35.378246');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-30 22:01:35.399638');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-30 22:01:35.41808');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-30 22:01:35.434918');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-30 22:01:35.456497');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-30 22:01:35.488243');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-30 22:01:35.504988');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-30 22:01:35.544149');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-30 22:01:35.568446');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-30 22:01:35.592812');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-30 22:01:35.646323');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-30 22:01:35.676293');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-30 22:01:35.697641');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-30 22:01:35.71342');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-30 22:01:35.736769');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-30 22:01:35.80978');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-30 22:01:35.834437');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-30 22:01:35.891518');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-30 22:01:35.899851');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-30 22:01:35.920851');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-30 22:01:35.929826');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-30 22:01:35.937378');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-30 22:01:35.967403');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-30 22:01:35.97425');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-30 22:01:36.014623');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-30 22:01:36.03333');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-30 22:01:36.05915');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-30 22:01:36.115253');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-30 22:01:36.168066');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-30 22:01:36.24736');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-30 22:01:36.337575');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-30 22:01:36.405672');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-30 22:01:36.509823');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-30 22:01:36.594331');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-30 22:01:36.634163');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-30 22:01:36.686586');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-30 22:01:36.719487');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-30 22:01:36.75965');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-30 22:01:36.825573');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-30 22:01:37.129953');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-30 22:01:37.129953');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-30 22:01:37.129953');
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 318740844357, 1798668098711, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 321777225756, 1798668098719, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 317889776679, 1798668098720, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 317889776679, 1798668098720, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::openai::1', 'ag::acme::openai::1', 'acme', 1798668124285, NULL, NULL, NULL, NULL, 1798668124305);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798668124785, NULL, NULL, NULL, NULL, 1798668124862);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798668126700, NULL, NULL, NULL, NULL, 1798668126712);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798668130129, NULL, NULL, NULL, NULL, 1798668130152);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798668133205, NULL, NULL, NULL, NULL, 1798668133212);
INSERT INTO public.marks VALUES ('ag::acme::go::2', 'ag::acme::go::2', 'acme', 1798668137969, NULL, NULL, NULL, NULL, 1798668137972);
INSERT INTO public.marks VALUES ('ag::acme::python::2', 'ag::acme::python::2', 'acme', 1798668143615, NULL, NULL, NULL, NULL, 1798668143622);
INSERT INTO public.marks VALUES ('ag::acme::typescript::2', 'ag::acme::typescript::2', 'acme', 1798668148842, NULL, NULL, NULL, NULL, 1798668148844);
INSERT INTO public.marks VALUES ('ag::acme::go::rollback', 'ag::acme::go::rollback', 'acme', 1798668153591, NULL, NULL, NULL, NULL, 1798668153594);
INSERT INTO public.marks VALUES ('ag::acme::python::rollback', 'ag::acme::python::rollback', 'acme', 1798668155569, NULL, NULL, NULL, NULL, 1798668155576);
INSERT INTO public.marks VALUES ('ag::acme::typescript::rollback', 'ag::acme::typescript::rollback', 'acme', 1798668158162, NULL, NULL, NULL, NULL, 1798668158193);
INSERT INTO public.members VALUES ('erin', 'acme', 1798671724000, 0, 1, 1798668124832);
INSERT INTO public.packed_events VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 1, 1, 'status', 'queued', '', '\x', 1798668124992, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 2, 1, 'status', 'running', '', '\x', 1798668125168, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798668125588, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 4, 1, 'text', '', '', '\x6c6f6f6b2b612070686f746f', 1798668125653, 1, 2, 387, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', 5, 1, 'status', 'completed', '', '\x', 1798668125713, 1, 2, 451, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 1, 1, 'status', 'queued', '', '\x', 1798668125740, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 2, 1, 'status', 'running', '', '\x', 1798668125740, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798668125840, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 4, 1, 'text', '', '', '\x68656c6c6f', 1798668125889, 1, 2, 380, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', 5, 1, 'status', 'completed', '', '\x', 1798668125925, 1, 2, 444, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 1, 1, 'status', 'queued', '', '\x', 1798668125955, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 2, 1, 'status', 'running', '', '\x', 1798668125955, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798668126192, 1, 1, 311, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798668126192, 1, 2, 484, 0, '{"step":"round 0 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798668126352, 1, 3, 650, 0, '{"step":"round 1 tool pay 7b12e84028b69402 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a22756e6b6e6f776e222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798668126428, 1, 4, 833, 0, '{"step":"round 1 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798668126428, 1, 5, 1008, 0, '{"step":"round 1 model fc1d2d3bf1e5860f 1"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798668126546, 1, 5, 1401, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272926533,\"timeout\":604800000,\"key\":\"4866c948ab37fa8ebd7f6c025df82e76\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"ATH27JMOIQAHU5UD\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 1, 1, 'status', 'queued', '', '\x', 1798668133953, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 2, 1, 'status', 'running', '', '\x', 1798668134012, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668134122, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272934120,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"4JVXKZVLNRJJ325H\",\"ordered\":true,\"showing\":\"1.3.1798668134104\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 1, 1, 'status', 'queued', '', '\x', 1798668134168, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 2, 1, 'status', 'running', '', '\x', 1798668134168, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668134268, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272934256,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"HR7FA5VXGF22KDET\",\"ordered\":true,\"showing\":\"1.3.1798668134232\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 1, 1, 'status', 'queued', '', '\x', 1798668134424, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 2, 1, 'status', 'running', '', '\x', 1798668134440, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668134548, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272934544,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"P6NNZ4ENJEMBW27Q\",\"ordered\":true,\"showing\":\"1.3.1798668134508\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 4, 1, 'input', '', '', '\x796573', 1798668160418, 0, 0, 436, 0, '{"by":"erin","operation":"KCrA2GIsxm00"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 5, 1, 'status', 'queued', '', '\x', 1798668160357, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 6, 1, 'status', 'running', '', '\x', 1798668160677, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668161284, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668166284,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 1, 1, 'status', 'queued', '', '\x', 1798668134940, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 2, 1, 'status', 'running', '', '\x', 1798668135023, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668135195, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272935187,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"N76TOGIGICFUP3TR\",\"ordered\":true,\"showing\":\"1.3.1798668135091\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 4, 1, 'input', '', '', '\x796573', 1798668160189, 0, 0, 436, 0, '{"by":"erin","operation":"k77UfO5Uq1Ez"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 5, 1, 'status', 'queued', '', '\x', 1798668160185, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 6, 1, 'status', 'running', '', '\x', 1798668160499, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668160900, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668165900,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 1, 1, 'status', 'queued', '', '\x', 1798668135328, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 2, 1, 'status', 'running', '', '\x', 1798668135711, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668136359, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272936355,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"YGMT7CMIDXWI7GWI\",\"ordered\":true,\"showing\":\"1.3.1798668136001\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 4, 1, 'input', '', '', '\x796573', 1798668161000, 0, 0, 436, 0, '{"by":"erin","operation":"4Vp_gw545dE4"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 5, 1, 'status', 'queued', '', '\x', 1798668160990, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 6, 1, 'status', 'running', '', '\x', 1798668161573, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668164554, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668169554,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 1, 1, 'status', 'queued', '', '\x', 1798668136389, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 2, 1, 'status', 'running', '', '\x', 1798668136471, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668136752, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272936744,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"YPNCH7HHRF7WJAUF\",\"ordered\":true,\"showing\":\"1.3.1798668136632\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 4, 1, 'input', '', '', '\x796573', 1798668161103, 0, 0, 436, 0, '{"by":"erin","operation":"RmkA0dh1yIaW"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 5, 1, 'status', 'queued', '', '\x', 1798668161102, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 6, 1, 'status', 'running', '', '\x', 1798668161573, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668164642, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668169642,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 1, 1, 'status', 'queued', '', '\x', 1798668150230, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 2, 1, 'status', 'running', '', '\x', 1798668150230, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668150332, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272950324,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"4EFW4SLTZXIVYI6J\",\"ordered\":true,\"showing\":\"1.5.1798668150311\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 4, 1, 'input', '', '', '\x796573', 1798668159968, 0, 0, 436, 0, '{"by":"erin","operation":"HonWkvHhrRUN"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 5, 1, 'status', 'queued', '', '\x', 1798668159962, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 6, 1, 'status', 'running', '', '\x', 1798668160148, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668161016, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668166016,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 1, 1, 'status', 'queued', '', '\x', 1798668150868, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 2, 1, 'status', 'running', '', '\x', 1798668150913, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668151086, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272951084,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"AOGPVC7UPFQJNOLE\",\"ordered\":true,\"showing\":\"1.5.1798668151039\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 4, 1, 'input', '', '', '\x796573', 1798668160132, 0, 0, 436, 0, '{"by":"erin","operation":"-LR9A_fvAvIQ"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 5, 1, 'status', 'queued', '', '\x', 1798668160123, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 6, 1, 'status', 'running', '', '\x', 1798668160471, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668160910, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668165910,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 1, 1, 'status', 'queued', '', '\x', 1798668152316, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 2, 1, 'status', 'running', '', '\x', 1798668152447, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668153044, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272953026,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"W7GWAM7MS7T3YFKT\",\"ordered\":true,\"showing\":\"1.5.1798668152785\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 4, 1, 'input', '', '', '\x796573', 1798668160637, 0, 0, 436, 0, '{"by":"erin","operation":"fWLDeSyQFC7G"}');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 5, 1, 'status', 'queued', '', '\x', 1798668160618, 0, 0, 500, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 6, 1, 'status', 'running', '', '\x', 1798668161125, 0, 0, 564, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 7, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668164835, 0, 0, 754, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798668169835,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.positions VALUES ('ag::acme::openai::1', 'ag::acme::openai::1', 1023, 1798668124285, 1798668124322);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798668124785, 1798668124870);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798668126700, 1798668126730);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798668130129, 1798668130177);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798668133205, 1798668133255);
INSERT INTO public.positions VALUES ('ag::acme::go::2', 'ag::acme::go::2', 1023, 1798668137969, 1798668138000);
INSERT INTO public.positions VALUES ('ag::acme::python::2', 'ag::acme::python::2', 1023, 1798668143615, 1798668143632);
INSERT INTO public.positions VALUES ('ag::acme::typescript::2', 'ag::acme::typescript::2', 1023, 1798668148842, 1798668148854);
INSERT INTO public.positions VALUES ('ag::acme::go::rollback', 'ag::acme::go::rollback', 1023, 1798668153591, 1798668153608);
INSERT INTO public.positions VALUES ('ag::acme::python::rollback', 'ag::acme::python::rollback', 1023, 1798668155569, 1798668155584);
INSERT INTO public.positions VALUES ('ag::acme::typescript::rollback', 'ag::acme::typescript::rollback', 1023, 1798668158162, 1798668158208);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798668097417);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798668097491);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798668097492);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798668097492);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798668097493);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798668097499);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798668097500);
INSERT INTO public.task_counts VALUES ('acme', 'y1798668169439723 18088 45', 19, 16488, 26454);
INSERT INTO public.task_events VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668150154, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272950152,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"EV6ZDL55IJ5S3BT4\",\"ordered\":true,\"showing\":\"1.5.1798668150124\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 12, 1, 'status', 'running', '', '\x', 1798668161043, 0, 0, 948, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 14, 1, 'status', 'running', '', '\x', 1798668161153, 0, 0, 1076, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 56, 1, 'status', 'running', '', '\x', 1798668164197, 0, 0, 3764, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 57, 1, 'status', 'queued', '', '\x', 1798668164197, 0, 0, 3828, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 58, 1, 'status', 'running', '', '\x', 1798668164266, 0, 0, 3892, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 59, 1, 'status', 'queued', '', '\x', 1798668164271, 0, 0, 3956, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 60, 1, 'status', 'running', '', '\x', 1798668164320, 0, 0, 4020, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 59, 1, 'status', 'queued', '', '\x', 1798668164332, 0, 0, 3956, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 61, 1, 'status', 'queued', '', '\x', 1798668164398, 0, 0, 4084, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 60, 1, 'status', 'running', '', '\x', 1798668164432, 0, 0, 4020, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 62, 1, 'status', 'running', '', '\x', 1798668164432, 0, 0, 4148, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 67, 1, 'status', 'queued', '', '\x', 1798668164937, 0, 0, 4468, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 76, 1, 'status', 'running', '', '\x', 1798668165429, 0, 0, 5044, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 76, 1, 'status', 'running', '', '\x', 1798668165445, 0, 0, 5044, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 77, 1, 'status', 'queued', '', '\x', 1798668165493, 0, 0, 5108, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 77, 1, 'status', 'queued', '', '\x', 1798668165505, 0, 0, 5108, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 79, 1, 'status', 'queued', '', '\x', 1798668165573, 0, 0, 5236, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 80, 1, 'status', 'running', '', '\x', 1798668165588, 0, 0, 5300, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 80, 1, 'status', 'running', '', '\x', 1798668165589, 0, 0, 5300, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 81, 1, 'status', 'queued', '', '\x', 1798668165611, 0, 0, 5364, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 82, 1, 'status', 'running', '', '\x', 1798668165656, 0, 0, 5428, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 82, 1, 'status', 'running', '', '\x', 1798668165673, 0, 0, 5428, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 83, 1, 'status', 'queued', '', '\x', 1798668165713, 0, 0, 5492, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 84, 1, 'status', 'running', '', '\x', 1798668165731, 0, 0, 5556, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 85, 1, 'status', 'queued', '', '\x', 1798668165824, 0, 0, 5620, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 86, 1, 'status', 'running', '', '\x', 1798668165845, 0, 0, 5684, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 86, 1, 'status', 'running', '', '\x', 1798668165854, 0, 0, 5684, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 87, 1, 'status', 'queued', '', '\x', 1798668165873, 0, 0, 5748, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 87, 1, 'status', 'queued', '', '\x', 1798668165902, 0, 0, 5748, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 88, 1, 'status', 'running', '', '\x', 1798668165909, 0, 0, 5812, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 88, 1, 'status', 'running', '', '\x', 1798668165928, 0, 0, 5812, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 89, 1, 'status', 'queued', '', '\x', 1798668165946, 0, 0, 5876, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 89, 1, 'status', 'queued', '', '\x', 1798668165958, 0, 0, 5876, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 91, 1, 'status', 'queued', '', '\x', 1798668166034, 0, 0, 6004, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 91, 1, 'status', 'queued', '', '\x', 1798668166049, 0, 0, 6004, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 92, 1, 'status', 'running', '', '\x', 1798668166057, 0, 0, 6068, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 92, 1, 'status', 'running', '', '\x', 1798668166085, 0, 0, 6068, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 93, 1, 'status', 'queued', '', '\x', 1798668166139, 0, 0, 6132, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 96, 1, 'status', 'running', '', '\x', 1798668166214, 0, 0, 6324, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 96, 1, 'status', 'running', '', '\x', 1798668166236, 0, 0, 6324, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 97, 1, 'status', 'queued', '', '\x', 1798668166259, 0, 0, 6388, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 98, 1, 'status', 'running', '', '\x', 1798668166291, 0, 0, 6452, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 98, 1, 'status', 'running', '', '\x', 1798668166323, 0, 0, 6452, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 127, 1, 'status', 'queued', '', '\x', 1798668168729, 0, 0, 8308, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 1, 1, 'status', 'queued', '', '\x', 1798668150416, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 2, 1, 'status', 'running', '', '\x', 1798668150551, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668150823, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272950813,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"ARU4Y3KJPU56VSQB\",\"ordered\":true,\"showing\":\"1.5.1798668150781\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 16, 1, 'status', 'running', '', '\x', 1798668161349, 0, 0, 1204, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 15, 1, 'status', 'queued', '', '\x', 1798668161353, 0, 0, 1140, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 16, 1, 'status', 'running', '', '\x', 1798668161428, 0, 0, 1204, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 17, 1, 'status', 'queued', '', '\x', 1798668161447, 0, 0, 1268, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 30, 1, 'status', 'running', '', '\x', 1798668162601, 0, 0, 2100, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 30, 1, 'status', 'running', '', '\x', 1798668162625, 0, 0, 2100, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 31, 1, 'status', 'queued', '', '\x', 1798668162652, 0, 0, 2164, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 34, 1, 'status', 'running', '', '\x', 1798668162755, 0, 0, 2356, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 36, 1, 'status', 'running', '', '\x', 1798668162847, 0, 0, 2484, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 35, 1, 'status', 'queued', '', '\x', 1798668162847, 0, 0, 2420, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 38, 1, 'status', 'running', '', '\x', 1798668163131, 0, 0, 2612, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 40, 1, 'status', 'running', '', '\x', 1798668163188, 0, 0, 2740, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 41, 1, 'status', 'queued', '', '\x', 1798668163228, 0, 0, 2804, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 40, 1, 'status', 'running', '', '\x', 1798668163241, 0, 0, 2740, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 41, 1, 'status', 'queued', '', '\x', 1798668163474, 0, 0, 2804, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 44, 1, 'status', 'running', '', '\x', 1798668163548, 0, 0, 2996, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 43, 1, 'status', 'queued', '', '\x', 1798668163581, 0, 0, 2932, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 44, 1, 'status', 'running', '', '\x', 1798668163646, 0, 0, 2996, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 45, 1, 'status', 'queued', '', '\x', 1798668163644, 0, 0, 3060, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 46, 1, 'status', 'running', '', '\x', 1798668163683, 0, 0, 3124, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 45, 1, 'status', 'queued', '', '\x', 1798668163689, 0, 0, 3060, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 46, 1, 'status', 'running', '', '\x', 1798668163716, 0, 0, 3124, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 47, 1, 'status', 'queued', '', '\x', 1798668163726, 0, 0, 3188, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 49, 1, 'status', 'queued', '', '\x', 1798668163820, 0, 0, 3316, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 50, 1, 'status', 'running', '', '\x', 1798668163862, 0, 0, 3380, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 50, 1, 'status', 'running', '', '\x', 1798668163885, 0, 0, 3380, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 51, 1, 'status', 'queued', '', '\x', 1798668163929, 0, 0, 3444, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 51, 1, 'status', 'queued', '', '\x', 1798668163949, 0, 0, 3444, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 54, 1, 'status', 'running', '', '\x', 1798668164075, 0, 0, 3636, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 100, 1, 'status', 'running', '', '\x', 1798668166461, 0, 0, 6580, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 101, 1, 'status', 'queued', '', '\x', 1798668166461, 0, 0, 6644, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 104, 1, 'status', 'running', '', '\x', 1798668166811, 0, 0, 6836, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 103, 1, 'status', 'queued', '', '\x', 1798668166814, 0, 0, 6772, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 109, 1, 'status', 'queued', '', '\x', 1798668167120, 0, 0, 7156, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 1, 1, 'status', 'queued', '', '\x', 1798668151112, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 2, 1, 'status', 'running', '', '\x', 1798668151215, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668152274, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272952268,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"PRVXHWCV5DHFEA6H\",\"ordered\":true,\"showing\":\"1.5.1798668151980\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 11, 1, 'status', 'queued', '', '\x', 1798668160897, 0, 0, 884, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 27, 1, 'status', 'queued', '', '\x', 1798668162509, 0, 0, 1908, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 29, 1, 'status', 'queued', '', '\x', 1798668162568, 0, 0, 2036, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 65, 1, 'status', 'queued', '', '\x', 1798668164786, 0, 0, 4340, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 68, 1, 'status', 'running', '', '\x', 1798668164975, 0, 0, 4532, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 67, 1, 'status', 'queued', '', '\x', 1798668165004, 0, 0, 4468, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 70, 1, 'status', 'running', '', '\x', 1798668165068, 0, 0, 4660, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 72, 1, 'status', 'running', '', '\x', 1798668165233, 0, 0, 4788, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 73, 1, 'status', 'queued', '', '\x', 1798668165227, 0, 0, 4852, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 75, 1, 'status', 'queued', '', '\x', 1798668165372, 0, 0, 4980, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 78, 1, 'status', 'running', '', '\x', 1798668165532, 0, 0, 5172, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 78, 1, 'status', 'running', '', '\x', 1798668165532, 0, 0, 5172, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 79, 1, 'status', 'queued', '', '\x', 1798668165547, 0, 0, 5236, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 81, 1, 'status', 'queued', '', '\x', 1798668165636, 0, 0, 5364, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 83, 1, 'status', 'queued', '', '\x', 1798668165677, 0, 0, 5492, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 84, 1, 'status', 'running', '', '\x', 1798668165762, 0, 0, 5556, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 85, 1, 'status', 'queued', '', '\x', 1798668165787, 0, 0, 5620, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 90, 1, 'status', 'running', '', '\x', 1798668165995, 0, 0, 5940, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 93, 1, 'status', 'queued', '', '\x', 1798668166093, 0, 0, 6132, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 94, 1, 'status', 'running', '', '\x', 1798668166114, 0, 0, 6196, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 94, 1, 'status', 'running', '', '\x', 1798668166171, 0, 0, 6196, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 95, 1, 'status', 'queued', '', '\x', 1798668166169, 0, 0, 6260, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 95, 1, 'status', 'queued', '', '\x', 1798668166205, 0, 0, 6260, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 97, 1, 'status', 'queued', '', '\x', 1798668166277, 0, 0, 6388, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 99, 1, 'status', 'queued', '', '\x', 1798668166323, 0, 0, 6516, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 100, 1, 'status', 'running', '', '\x', 1798668166353, 0, 0, 6580, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 99, 1, 'status', 'queued', '', '\x', 1798668166392, 0, 0, 6516, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 106, 1, 'status', 'running', '', '\x', 1798668166988, 0, 0, 6964, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 107, 1, 'status', 'queued', '', '\x', 1798668167018, 0, 0, 7028, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 111, 1, 'status', 'queued', '', '\x', 1798668167200, 0, 0, 7284, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 112, 1, 'status', 'running', '', '\x', 1798668167265, 0, 0, 7348, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 113, 1, 'status', 'queued', '', '\x', 1798668167329, 0, 0, 7412, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 112, 1, 'status', 'running', '', '\x', 1798668167353, 0, 0, 7348, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 114, 1, 'status', 'running', '', '\x', 1798668167406, 0, 0, 7476, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 113, 1, 'status', 'queued', '', '\x', 1798668167415, 0, 0, 7412, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 121, 1, 'status', 'queued', '', '\x', 1798668168180, 0, 0, 7924, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 126, 1, 'status', 'running', '', '\x', 1798668168614, 0, 0, 8244, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 125, 1, 'status', 'queued', '', '\x', 1798668168669, 0, 0, 8180, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 129, 1, 'status', 'queued', '', '\x', 1798668168965, 0, 0, 8436, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 131, 1, 'status', 'queued', '', '\x', 1798668168992, 0, 0, 8564, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 130, 1, 'status', 'running', '', '\x', 1798668169113, 0, 0, 8500, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 132, 1, 'status', 'running', '', '\x', 1798668169176, 0, 0, 8628, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 131, 1, 'status', 'queued', '', '\x', 1798668169208, 0, 0, 8564, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 134, 1, 'status', 'running', '', '\x', 1798668169302, 0, 0, 8756, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 135, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668169740, 0, 0, 8946, 8244, '{"wait":"{\"reason\":4,\"wake_ms\":1798668174740,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 6, 1, 'status', 'running', '', '\x', 1798668160025, 0, 0, 564, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 10, 1, 'status', 'running', '', '\x', 1798668160636, 0, 0, 820, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 13, 1, 'status', 'queued', '', '\x', 1798668160991, 0, 0, 1012, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 13, 1, 'status', 'queued', '', '\x', 1798668161176, 0, 0, 1012, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 28, 1, 'status', 'running', '', '\x', 1798668162532, 0, 0, 1972, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 29, 1, 'status', 'queued', '', '\x', 1798668162561, 0, 0, 2036, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 31, 1, 'status', 'queued', '', '\x', 1798668162675, 0, 0, 2164, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 32, 1, 'status', 'running', '', '\x', 1798668162678, 0, 0, 2228, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 32, 1, 'status', 'running', '', '\x', 1798668162690, 0, 0, 2228, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 33, 1, 'status', 'queued', '', '\x', 1798668162712, 0, 0, 2292, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 33, 1, 'status', 'queued', '', '\x', 1798668162738, 0, 0, 2292, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 34, 1, 'status', 'running', '', '\x', 1798668162799, 0, 0, 2356, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 35, 1, 'status', 'queued', '', '\x', 1798668162792, 0, 0, 2420, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 37, 1, 'status', 'queued', '', '\x', 1798668163083, 0, 0, 2548, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 38, 1, 'status', 'running', '', '\x', 1798668163101, 0, 0, 2612, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 39, 1, 'status', 'queued', '', '\x', 1798668163147, 0, 0, 2676, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 39, 1, 'status', 'queued', '', '\x', 1798668163188, 0, 0, 2676, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 42, 1, 'status', 'running', '', '\x', 1798668163268, 0, 0, 2868, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 42, 1, 'status', 'running', '', '\x', 1798668163526, 0, 0, 2868, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 53, 1, 'status', 'queued', '', '\x', 1798668164080, 0, 0, 3572, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 56, 1, 'status', 'running', '', '\x', 1798668164155, 0, 0, 3764, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 55, 1, 'status', 'queued', '', '\x', 1798668164160, 0, 0, 3700, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 58, 1, 'status', 'running', '', '\x', 1798668164230, 0, 0, 3892, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 57, 1, 'status', 'queued', '', '\x', 1798668164238, 0, 0, 3828, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 61, 1, 'status', 'queued', '', '\x', 1798668164528, 0, 0, 4084, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 63, 1, 'status', 'queued', '', '\x', 1798668164570, 0, 0, 4212, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 62, 1, 'status', 'running', '', '\x', 1798668164657, 0, 0, 4148, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 64, 1, 'status', 'running', '', '\x', 1798668164714, 0, 0, 4276, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 63, 1, 'status', 'queued', '', '\x', 1798668164748, 0, 0, 4212, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 64, 1, 'status', 'running', '', '\x', 1798668164800, 0, 0, 4276, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 66, 1, 'status', 'running', '', '\x', 1798668164840, 0, 0, 4404, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 66, 1, 'status', 'running', '', '\x', 1798668164967, 0, 0, 4404, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 68, 1, 'status', 'running', '', '\x', 1798668165030, 0, 0, 4532, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 69, 1, 'status', 'queued', '', '\x', 1798668165036, 0, 0, 4596, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 69, 1, 'status', 'queued', '', '\x', 1798668165076, 0, 0, 4596, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 70, 1, 'status', 'running', '', '\x', 1798668165108, 0, 0, 4660, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 71, 1, 'status', 'queued', '', '\x', 1798668165108, 0, 0, 4724, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 72, 1, 'status', 'running', '', '\x', 1798668165140, 0, 0, 4788, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 71, 1, 'status', 'queued', '', '\x', 1798668165140, 0, 0, 4724, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 73, 1, 'status', 'queued', '', '\x', 1798668165288, 0, 0, 4852, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 74, 1, 'status', 'running', '', '\x', 1798668165293, 0, 0, 4916, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 4, 1, 'input', '', '', '\x796573', 1798668159476, 0, 0, 436, 0, '{"by":"erin","operation":"GrL4KLvTQECj"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 5, 1, 'status', 'queued', '', '\x', 1798668159475, 0, 0, 500, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 7, 1, 'status', 'queued', '', '\x', 1798668159993, 0, 0, 628, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 7, 1, 'status', 'queued', '', '\x', 1798668160164, 0, 0, 628, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 9, 1, 'status', 'queued', '', '\x', 1798668160186, 0, 0, 756, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 9, 1, 'status', 'queued', '', '\x', 1798668160453, 0, 0, 756, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 11, 1, 'status', 'queued', '', '\x', 1798668160560, 0, 0, 884, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 15, 1, 'status', 'queued', '', '\x', 1798668161276, 0, 0, 1140, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 14, 1, 'status', 'running', '', '\x', 1798668161285, 0, 0, 1076, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 20, 1, 'status', 'running', '', '\x', 1798668161631, 0, 0, 1460, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 19, 1, 'status', 'queued', '', '\x', 1798668161626, 0, 0, 1396, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 21, 1, 'status', 'queued', '', '\x', 1798668161734, 0, 0, 1524, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 21, 1, 'status', 'queued', '', '\x', 1798668161816, 0, 0, 1524, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 23, 1, 'status', 'queued', '', '\x', 1798668161911, 0, 0, 1652, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 25, 1, 'status', 'queued', '', '\x', 1798668162151, 0, 0, 1780, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 24, 1, 'status', 'running', '', '\x', 1798668162154, 0, 0, 1716, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 25, 1, 'status', 'queued', '', '\x', 1798668162332, 0, 0, 1780, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 27, 1, 'status', 'queued', '', '\x', 1798668162333, 0, 0, 1908, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 26, 1, 'status', 'running', '', '\x', 1798668162489, 0, 0, 1844, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 4, 1, 'input', '', '', '\x796573', 1798668159716, 0, 0, 436, 0, '{"by":"erin","operation":"qJndnLzQwhp6"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 5, 1, 'status', 'queued', '', '\x', 1798668159715, 0, 0, 500, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 36, 1, 'status', 'running', '', '\x', 1798668163001, 0, 0, 2484, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 37, 1, 'status', 'queued', '', '\x', 1798668163040, 0, 0, 2548, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 47, 1, 'status', 'queued', '', '\x', 1798668163718, 0, 0, 3188, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 48, 1, 'status', 'running', '', '\x', 1798668163745, 0, 0, 3252, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 48, 1, 'status', 'running', '', '\x', 1798668163745, 0, 0, 3252, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 49, 1, 'status', 'queued', '', '\x', 1798668163832, 0, 0, 3316, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 52, 1, 'status', 'running', '', '\x', 1798668163984, 0, 0, 3508, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 52, 1, 'status', 'running', '', '\x', 1798668163985, 0, 0, 3508, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 53, 1, 'status', 'queued', '', '\x', 1798668164039, 0, 0, 3572, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 54, 1, 'status', 'running', '', '\x', 1798668164116, 0, 0, 3636, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 55, 1, 'status', 'queued', '', '\x', 1798668164116, 0, 0, 3700, 3124, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 65, 1, 'status', 'queued', '', '\x', 1798668164865, 0, 0, 4340, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 102, 1, 'status', 'running', '', '\x', 1798668166540, 0, 0, 6708, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 106, 1, 'status', 'running', '', '\x', 1798668166999, 0, 0, 6964, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 107, 1, 'status', 'queued', '', '\x', 1798668167007, 0, 0, 7028, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 108, 1, 'status', 'running', '', '\x', 1798668167034, 0, 0, 7092, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 108, 1, 'status', 'running', '', '\x', 1798668167043, 0, 0, 7092, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 109, 1, 'status', 'queued', '', '\x', 1798668167089, 0, 0, 7156, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 110, 1, 'status', 'running', '', '\x', 1798668167129, 0, 0, 7220, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 125, 1, 'status', 'queued', '', '\x', 1798668168557, 0, 0, 8180, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 124, 1, 'status', 'running', '', '\x', 1798668168585, 0, 0, 8116, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 126, 1, 'status', 'running', '', '\x', 1798668168729, 0, 0, 8244, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 128, 1, 'status', 'running', '', '\x', 1798668168775, 0, 0, 8372, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 127, 1, 'status', 'queued', '', '\x', 1798668168840, 0, 0, 8308, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 129, 1, 'status', 'queued', '', '\x', 1798668168908, 0, 0, 8436, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 128, 1, 'status', 'running', '', '\x', 1798668168913, 0, 0, 8372, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 130, 1, 'status', 'running', '', '\x', 1798668168945, 0, 0, 8500, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 133, 1, 'status', 'queued', '', '\x', 1798668169331, 0, 0, 8692, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 134, 1, 'status', 'running', '', '\x', 1798668169372, 0, 0, 8756, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 135, 1, 'status', 'hibernated', '', '\x5468652063616c6c20776169747320666f72206120666978206f6620746865206167656e742c20616e642077696c6c207468656e20636f6e74696e75652e', 1798668169646, 0, 0, 8946, 8244, '{"wait":"{\"reason\":4,\"wake_ms\":1798668174646,\"key\":\"held\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 6, 1, 'status', 'running', '', '\x', 1798668159743, 0, 0, 564, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 8, 1, 'status', 'running', '', '\x', 1798668160084, 0, 0, 692, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 8, 1, 'status', 'running', '', '\x', 1798668160325, 0, 0, 692, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 10, 1, 'status', 'running', '', '\x', 1798668160325, 0, 0, 820, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 17, 1, 'status', 'queued', '', '\x', 1798668161503, 0, 0, 1268, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 20, 1, 'status', 'running', '', '\x', 1798668161737, 0, 0, 1460, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 22, 1, 'status', 'running', '', '\x', 1798668161816, 0, 0, 1588, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 24, 1, 'status', 'running', '', '\x', 1798668161965, 0, 0, 1716, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 26, 1, 'status', 'running', '', '\x', 1798668162289, 0, 0, 1844, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 28, 1, 'status', 'running', '', '\x', 1798668162502, 0, 0, 1972, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 116, 1, 'status', 'running', '', '\x', 1798668167740, 0, 0, 7604, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 119, 1, 'status', 'queued', '', '\x', 1798668168002, 0, 0, 7796, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 121, 1, 'status', 'queued', '', '\x', 1798668168045, 0, 0, 7924, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 120, 1, 'status', 'running', '', '\x', 1798668168084, 0, 0, 7860, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 122, 1, 'status', 'running', '', '\x', 1798668168156, 0, 0, 7988, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 122, 1, 'status', 'running', '', '\x', 1798668168321, 0, 0, 7988, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 133, 1, 'status', 'queued', '', '\x', 1798668169262, 0, 0, 8692, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 132, 1, 'status', 'running', '', '\x', 1798668169266, 0, 0, 8628, 8244, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 12, 1, 'status', 'running', '', '\x', 1798668160656, 0, 0, 948, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 18, 1, 'status', 'running', '', '\x', 1798668161488, 0, 0, 1332, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 18, 1, 'status', 'running', '', '\x', 1798668161532, 0, 0, 1332, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 19, 1, 'status', 'queued', '', '\x', 1798668161542, 0, 0, 1396, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 22, 1, 'status', 'running', '', '\x', 1798668161897, 0, 0, 1588, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 23, 1, 'status', 'queued', '', '\x', 1798668161959, 0, 0, 1652, 1076, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 43, 1, 'status', 'queued', '', '\x', 1798668163482, 0, 0, 2932, 2100, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 74, 1, 'status', 'running', '', '\x', 1798668165353, 0, 0, 4916, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 75, 1, 'status', 'queued', '', '\x', 1798668165395, 0, 0, 4980, 4148, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 90, 1, 'status', 'running', '', '\x', 1798668165976, 0, 0, 5940, 5172, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 101, 1, 'status', 'queued', '', '\x', 1798668166569, 0, 0, 6644, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 102, 1, 'status', 'running', '', '\x', 1798668166701, 0, 0, 6708, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 103, 1, 'status', 'queued', '', '\x', 1798668166715, 0, 0, 6772, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 104, 1, 'status', 'running', '', '\x', 1798668166834, 0, 0, 6836, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 105, 1, 'status', 'queued', '', '\x', 1798668166904, 0, 0, 6900, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 105, 1, 'status', 'queued', '', '\x', 1798668166903, 0, 0, 6900, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 110, 1, 'status', 'running', '', '\x', 1798668167184, 0, 0, 7220, 6196, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 111, 1, 'status', 'queued', '', '\x', 1798668167285, 0, 0, 7284, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 114, 1, 'status', 'running', '', '\x', 1798668167495, 0, 0, 7476, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 115, 1, 'status', 'queued', '', '\x', 1798668167495, 0, 0, 7540, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 116, 1, 'status', 'running', '', '\x', 1798668167610, 0, 0, 7604, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 115, 1, 'status', 'queued', '', '\x', 1798668167675, 0, 0, 7540, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 117, 1, 'status', 'queued', '', '\x', 1798668167718, 0, 0, 7668, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 118, 1, 'status', 'running', '', '\x', 1798668167788, 0, 0, 7732, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 117, 1, 'status', 'queued', '', '\x', 1798668167820, 0, 0, 7668, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 119, 1, 'status', 'queued', '', '\x', 1798668167878, 0, 0, 7796, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 118, 1, 'status', 'running', '', '\x', 1798668167901, 0, 0, 7732, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 120, 1, 'status', 'running', '', '\x', 1798668167916, 0, 0, 7860, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 123, 1, 'status', 'queued', '', '\x', 1798668168284, 0, 0, 8052, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', 124, 1, 'status', 'running', '', '\x', 1798668168397, 0, 0, 8116, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 123, 1, 'status', 'queued', '', '\x', 1798668168472, 0, 0, 8052, 7220, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', 1, 1, 'status', 'queued', '', '\x', 1798668133754, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', 2, 1, 'status', 'running', '', '\x', 1798668133812, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668133895, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272933880,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"2BSO2ZZLIWXFRZ5X\",\"ordered\":true,\"showing\":\"1.3.1798668133810\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 1, 1, 'status', 'queued', '', '\x', 1798668133927, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 2, 1, 'status', 'running', '', '\x', 1798668133961, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 3, 1, 'status', 'hibernated', '', '\x', 1798668134012, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830204134008,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', 1, 1, 'status', 'queued', '', '\x', 1798668134707, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', 2, 1, 'status', 'running', '', '\x', 1798668134749, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668134874, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272934864,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"SKEYLIYQCTLSC5XX\",\"ordered\":true,\"showing\":\"1.3.1798668134803\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 1, 1, 'status', 'queued', '', '\x', 1798668134900, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 2, 1, 'status', 'running', '', '\x', 1798668134968, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 3, 1, 'status', 'hibernated', '', '\x', 1798668135212, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830204135204,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', 1, 1, 'status', 'queued', '', '\x', 1798668135275, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', 2, 1, 'status', 'running', '', '\x', 1798668135408, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', 3, 1, 'status', 'hibernated', '', '\x', 1798668136249, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830204136244,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', 1, 1, 'status', 'queued', '', '\x', 1798668136804, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', 2, 1, 'status', 'running', '', '\x', 1798668136893, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', 3, 1, 'status', 'waiting_input', '', '\x536869703f', 1798668137176, 0, 0, 369, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799272937163,\"timeout\":604800000,\"key\":\"8817249934ac4c1f30ca464eaefb0919\",\"token\":\"XFOUB63CFNQULK2J\",\"ordered\":true,\"showing\":\"1.3.1798668137006\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 1, 1, 'status', 'queued', '', '\x', 1798668150009, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', 2, 1, 'status', 'running', '', '\x', 1798668150036, 0, 0, 128, 0, '');
INSERT INTO public.tasks VALUES ('01a2c8f9-833b-70bd-a576-a95cf76a0db8', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2c8f9-833b-70bd-a576-a95cf76a0db8', 'openai-idle', '', '01a2c8f9-8329-7000-a3fb-377038dae4d0', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"32cddf67238f30bf2d0ef8ecc68104fa\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798668124992, 'completed', 1, 'ag::acme::openai::1', '', '', '', '', '', '', '', '', '', '', 1798668125713, 1798668125168, 1798668125713, 0, 0, 0, 4, 4, '4ea9d121-02d9-44ec-b422-01694d76bf7f', 0, '', 'jDV6hRWyfYX9 x7Vj6-Moj6ti', 'us::erin::', 1, '01a2c8f9-833b-70bd-a576-a95cf76a0db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-861e-7c32-80e8-7278f24a0db8', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2c8f9-861e-7c32-80e8-7278f24a0db8', 'openai-purchase', '', '01a2c8f9-861c-7000-9447-13a5a2c1050c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798668125726, 'completed', 1, 'ag::acme::openai::1', '', '', '', '', '', '', '', '', '', '', 1798668125925, 1798668125739, 1798668125925, 0, 0, 0, 2, 2, '833bb830-245d-4397-867a-7ab9fa3e4846', 0, '', 'zC7BUtpFGTpY rdYB06yiqJgl', 'us::erin::', 1, '01a2c8f9-861e-7c32-80e8-7278f24a0db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-86f5-773b-b147-05d2fa400db8', '', 'acme', 'us::erin::main', '', 'openai', 'pool', '', '01a2c8f9-86f5-773b-b147-05d2fa400db8', 'openai-purchase', '', '01a2c8f9-86f1-7000-9bf4-554e8651d21f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798668125941, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799272926533,"timeout":604800000,"key":"4866c948ab37fa8ebd7f6c025df82e76","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"ATH27JMOIQAHU5UD"}', 'queued', '', 1798668126546, 1798668125955, 0, 0, 0, 1799272926533, 2, 2, '5097eeb5-1c63-41bc-8f44-aa0705e52d1d', 0, '', 'l5yO4LnYWBfW IOyrYRW6O2af', 'us::erin::', 1, '01a2c8f9-86f5-773b-b147-05d2fa400db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a571-7584-bb2c-484b81c00db8', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2c8f9-a571-7584-bb2c-484b81c00db8', 'go-old', '', '01a2c8f9-a570-7000-b004-420474d85e85', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798668133754, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799272933880,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"2BSO2ZZLIWXFRZ5X","ordered":true,"showing":"1.3.1798668133810"}', 'queued', '', 1798668133895, 1798668133812, 0, 0, 0, 1799272933880, 3, 3, '9e49c8a5-7145-4626-b5a6-4d18b116bb97', 0, '', 'O4AhRyfHM6Ss YsRxkiBetAI4', 'us::erin::', 1, '01a2c8f9-a571-7584-bb2c-484b81c00db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a818-7170-b2f9-fba8bc770db8', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2c8f9-a818-7170-b2f9-fba8bc770db8', 'python-forgiven', '', '01a2c8f9-a812-7000-a3fe-f9e3d877fa72', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798668134424, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668178836,"key":"held","ordered":true}', 'queued', 'held:2 CVrTAgeN', 1798668168836, 1798668134440, 0, 0, 0, 1798668178836, 14, 14, 'f6d385ce-45be-41f2-b350-a808b2289c08', 0, '', 'MJsXp0RKMtVh 9QsbGgf9PEHT KCrA2GIsxm00 VS3C7xbf_N9F ZsGnw8kBiMtg kr_J9t11_g2k 3bqxCDsUARZr', 'us::erin::', 3, '01a2c8f9-a818-7170-b2f9-fba8bc770db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a91e-7427-9717-0d93c1e60db8', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2c8f9-a91e-7427-9717-0d93c1e60db8', 'python-old', '', '01a2c8f9-a8be-7000-a06e-be044be3f08c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798668134686, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799272934864,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"SKEYLIYQCTLSC5XX","ordered":true,"showing":"1.3.1798668134803"}', 'queued', '', 1798668134874, 1798668134749, 0, 0, 0, 1799272934864, 3, 3, '12d43e7f-cc49-4399-97bc-c54b5d0b75bc', 0, '', 'QziT_Tds-RLU rW-bzpJJsS5x', 'us::erin::', 1, '01a2c8f9-a91e-7427-9717-0d93c1e60db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-ab6b-779d-af4e-100a8b480db8', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2c8f9-ab6b-779d-af4e-100a8b480db8', 'typescript-message', '', '01a2c8f9-ab62-7000-90f4-25e2a55e6e11', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798668135275, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830204136244,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798668136249, 1798668135408, 0, 0, 0, 1798668182469, 6, 6, '4484e8cd-443a-4b92-b8f9-51c8b228d192', 0, '', 'PBEn-D0NPO_t FV1UAGMCVMRs', 'us::erin::', 1, '01a2c8f9-ab6b-779d-af4e-100a8b480db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-b164-7b26-85a4-972939b60db8', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2c8f9-b164-7b26-85a4-972939b60db8', 'typescript-old', '', '01a2c8f9-b150-7000-808c-ff13671b2d19', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6f6c64', 1798668136804, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799272937163,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"XFOUB63CFNQULK2J","ordered":true,"showing":"1.3.1798668137006"}', 'queued', '', 1798668137176, 1798668136893, 0, 0, 0, 1799272937163, 3, 3, '6f4a22c9-45bb-4d66-9ba9-c87a42d0ddc5', 0, '', 'nvCUIm_Qvm_l RwG1aVpjWx1k', 'us::erin::', 1, '01a2c8f9-b164-7b26-85a4-972939b60db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-e4f4-7cac-b211-938b7f980db8', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2c8f9-e4f4-7cac-b211-938b7f980db8', 'go-new', '', '01a2c8f9-e4f1-7000-84ea-acd02572f353', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798668150008, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799272950152,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"EV6ZDL55IJ5S3BT4","ordered":true,"showing":"1.5.1798668150124"}', 'queued', '', 1798668150154, 1798668150036, 0, 0, 0, 1799272950152, 3, 3, '6763c357-cdd3-4b64-8a02-98a0cd34ab96', 0, '', '7sCTYV1OpAFR IQF2PtlW4Dq0', 'us::erin::', 1, '01a2c8f9-e4f4-7cac-b211-938b7f980db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-e690-7b4a-9732-10bc93380db8', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2c8f9-e690-7b4a-9732-10bc93380db8', 'python-new', '', '01a2c8f9-e68c-7000-953e-e88ab158a2cb', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798668150416, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799272950813,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"ARU4Y3KJPU56VSQB","ordered":true,"showing":"1.5.1798668150781"}', 'queued', '', 1798668150823, 1798668150551, 0, 0, 0, 1799272950813, 3, 3, '35473492-ba74-4ba2-b49c-f121056ac698', 0, '', 'HxDwlMdj-KN_ UktExfhBe-dE', 'us::erin::', 1, '01a2c8f9-e690-7b4a-9732-10bc93380db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', 'python-message', '', '01a2c8f9-a9ee-7000-8361-2525cd88a0cd', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798668134900, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830204135204,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798668135212, 1798668134968, 0, 0, 0, 1798668181491, 6, 6, '3cdcd9bd-cb31-4282-90ee-7cb7e4037a90', 0, '', '4WYQowUwz74f sRHqhiv9lQoX', 'us::erin::', 1, '01a2c8f9-a9f4-76d9-8ba5-a9f3b2290db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', 'python-renamed', '', '01a2c8f9-aa1b-7000-a3fc-b8c3214ae86d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798668134940, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668176713,"key":"held","ordered":true}', 'queued', 'held:2 CVrTAgeN', 1798668166713, 1798668135023, 0, 0, 0, 1798668176713, 13, 13, '18858627-3f6d-40f9-8e65-bc245e1a191c', 0, '', '9yguBc0CY8g4 3T-_k0InKyGh k77UfO5Uq1Ez uMwtF8-Pk9-R caKdBB_w6cxY 3uR6ZeS0JAp6 4MSwOC7pZQob', 'us::erin::', 3, '01a2c8f9-aa1c-7193-8ebd-4e3624c70db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-afc1-7e82-a4da-dc3c38750db8', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2c8f9-afc1-7e82-a4da-dc3c38750db8', 'typescript-forgiven', '', '01a2c8f9-afb1-7000-be52-463f4f5c248f', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798668136388, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668169642,"key":"held","ordered":true}', 'queued', 'held:1 _68trqns', 1798668164642, 1798668136471, 0, 0, 0, 1798668174881, 10, 10, '4139e39b-c6bd-4dc9-8347-79b3989bd314', 0, '', 'Rd5rEzb8SyyK ZBqhhQe1llwm RmkA0dh1yIaW y4Iwp9YwzF0B DK3Et37aQIuC', 'us::erin::', 2, '01a2c8f9-afc1-7e82-a4da-dc3c38750db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-aba0-7652-a261-f28c52fb0db8', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2c8f9-aba0-7652-a261-f28c52fb0db8', 'typescript-renamed', '', '01a2c8f9-ab80-7000-8860-d9907c398d20', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798668135328, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668183026,"key":"held","ordered":true}', 'queued', 'held:2 _68trqns', 1798668173026, 1798668135711, 0, 0, 0, 1798668183026, 13, 13, '8a4d648d-f370-4406-9143-80761e8bf08b', 0, '', 'ELEjqWtgGXQp 44bJveHhlZTI 4Vp_gw545dE4 x4Xp92QiV__D WpJ0P2qhRlge 4rlEOVT71_lx 2N81fRDcYAov', 'us::erin::', 3, '01a2c8f9-aba0-7652-a261-f28c52fb0db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-e948-76b7-bfaa-67e352c50db8', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2c8f9-e948-76b7-bfaa-67e352c50db8', 'typescript-new', '', '01a2c8f9-e93f-7000-8fa4-5c47af15a698', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6e6577', 1798668151112, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799272952268,"timeout":604800000,"key":"8817249934ac4c1f30ca464eaefb0919","token":"PRVXHWCV5DHFEA6H","ordered":true,"showing":"1.5.1798668151980"}', 'queued', '', 1798668152274, 1798668151215, 0, 0, 0, 1799272952268, 3, 3, '0ed04300-6b6c-4200-ac35-d12d547b0304', 0, '', 'uNIBfazt9IkG k4_xJplzDvjy', 'us::erin::', 1, '01a2c8f9-e948-76b7-bfaa-67e352c50db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', 'go-ahead', '', '01a2c8f9-e5bf-7000-970c-a20503c588fb', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798668150215, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668177347,"key":"held","ordered":true}', 'queued', 'held:2 M6hnEyzi', 1798668167347, 1798668150230, 0, 0, 0, 1798668177347, 12, 12, 'c940986c-24b1-4568-8d69-b317e84121e4', 0, '', 'hGe30i-8yrpM 170-Gg7daHKa HonWkvHhrRUN DP65Sra7W7S1 3fikTmjrH95c 1EkyFnThhmMg ryZn98UwLc9A', 'us::erin::', 3, '01a2c8f9-e5c7-73b7-8f91-c33e37bf0db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-e844-74eb-b2d3-87039f7d0db8', '', 'acme', 'us::erin::main', '', 'python', 'pool', '', '01a2c8f9-e844-74eb-b2d3-87039f7d0db8', 'python-ahead', '', '01a2c8f9-e841-7000-a3bd-b0628cc6e814', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798668150852, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668179647,"key":"held","ordered":true}', 'queued', 'held:2 CVrTAgeN', 1798668169647, 1798668150913, 0, 0, 0, 1798668179647, 14, 14, '26cbf28a-ca47-4e0f-98a7-816ccf2017d3', 0, '', 'ahSP-B8p4vq4 ffli5o_W2Q8i -LR9A_fvAvIQ myuOICO6Tq_B qtVqQBABvfyM BUn2q1iHjvmH hHMSc2EcK-tU', 'us::erin::', 3, '01a2c8f9-e844-74eb-b2d3-87039f7d0db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', 'go-message', '', '01a2c8f9-a620-7000-9b61-f56934181bd8', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6d657373616765', 1798668133927, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830204134008,"key":"callback","ordered":true,"callbacks":{"":0}}', 'queued', '', 1798668134012, 1798668133961, 0, 0, 0, 1798668180700, 6, 6, '5a0a5678-ba8c-4226-aa38-c86cccd92f7f', 0, '', 'PxIryquvOvMz 99GPAb5mQ5M8', 'us::erin::', 1, '01a2c8f9-a627-74d5-93a2-5e4ef3b60db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', '', 'acme', 'us::erin::main', '', 'typescript', 'pool', '', '01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', 'typescript-ahead', '', '01a2c8f9-ede5-7000-8d1c-d9fe061a9211', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6168656164', 1798668152316, 'queued', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '', '', 'held:1 _68trqns', 1798668173434, 1798668152447, 0, 0, 0, 0, 11, 11, '374b8795-a01e-4edc-8117-028030d467d6', 0, '', 'XnVu744YOfbv C0S2PS73j0HQ fWLDeSyQFC7G 1JgsWeq4rw0H VBCd3g8R0F9X', 'us::erin::', 2, '01a2c8f9-ede6-75c2-9dc5-90ceb79f0db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'admitted', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a641-784b-a351-8150ada00db8', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2c8f9-a641-784b-a351-8150ada00db8', 'go-renamed', '', '01a2c8f9-a641-7000-a33c-8ccf5acc49d3', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x72656e616d6564', 1798668133953, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668174646,"key":"held","ordered":true}', 'queued', 'held:1 M6hnEyzi', 1798668169646, 1798668134012, 0, 0, 0, 1798668174646, 200, 200, '421050c2-32cb-437c-94ad-fe80158428b5', 0, '', '1QMrMNg56mRr LpT_fbnTQBQr 8xIoUK7pvzL8 VxhqqA2LxqX0 nffnWfMsGNdn 1SegcwrMaq_0 xCoqILDq3Sja GXjWf8VbRwfG UD_uogjF8Zc2 M_pqg5d0Athf yedKpiAHkTD7 boSdEmn69N14 vG8wnZvnuG-N 1h9X4k5Ptf6Y xlfZXuX4Gks- OgQKYzmu6Q8l Uu4mGJ0MfFkD XlHg3uUDJ3dp RP27bm3n0Xrl YvhHnSVrjvES nkW-unXDotpf W7kPQIFDYClj mPhkT2_Dp2N- liOXdnp-Ls-1 gQZKRN-llgzd IZyZ9cvRx8ji uDXKYgLacXGB vB69eFXSSxSK 5cE1P49ODJWw Bq4VnEnGMz7p Rkt_JBbfGfGq FMKQTYx1UtnD', 'us::erin::', 66, '01a2c8f9-a641-784b-a351-8150ada00db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8f9-a70e-7aba-a700-10fcc7b80db8', '', 'acme', 'us::erin::main', '', 'go', 'pool', '', '01a2c8f9-a70e-7aba-a700-10fcc7b80db8', 'go-forgiven', '', '01a2c8f9-a70e-7000-8b31-527647826b13', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x666f72676976656e', 1798668134158, 'hibernated', 1, '', '', '', '', '', '', '', 'The call waits for a fix of the agent, and will then continue.', '{"reason":4,"wake_ms":1798668174740,"key":"held","ordered":true}', 'queued', 'held:1 M6hnEyzi', 1798668169740, 1798668134168, 0, 0, 0, 1798668174740, 199, 199, '9cf58a20-eaa9-40bc-88af-d040e4e9e249', 0, '', 'jzUN6cEa9PI8 TQxSobhEBiDe eN9If640h1KU 9HWJunwBbD5b fKCc7qhyC2z9 gpX14isSJsz3 w343r7W09TZt R7epGwLMV938 MG9eZe2aQdse AXVg4zm59rb0 5PEnxPkw_41- EAFpLFY7UF6u P0cT-aaeTBIr nsjLHUO3R-YO C1qbXzc8vFW2 TV8BkSlQg30i 1Jq5CQTCQS8X xy6pkIhD7mdk m6_WGY3x-26T 1svCgM5l-e4I XfZWX6gdPF2u XeZGWwMQWoVg z0T8OaZs5SJN 3eoz32SszyC8 FVFi3Kw6e84N DSgf8Yw98n8e gTBu11YkoLF6 nWnS-gEHy_B9 A1boYyeCASCo yotaWnYvllqf hEEwp1fvFSa1 ZgDN2a7GB8nP', 'us::erin::', 66, '01a2c8f9-a70e-7aba-a700-10fcc7b80db8', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 0);
INSERT INTO public.witnesses VALUES (1, 1935945828909470283, 1023, 321777225756, 1023);
INSERT INTO public.witnesses VALUES (1, 1935945828909470283, 1023, 321777225756, 1023);
INSERT INTO public.witnesses VALUES (0, 2926939574464462896, 1023, 318740844357, 1023);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798668124909273 18090 25', 1031);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798668126047138 18088 26', 7716);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798668169654172 18079 45', 25605);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798668124236, 'compat', NULL, 0, 1);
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
