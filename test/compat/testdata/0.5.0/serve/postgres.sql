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
INSERT INTO public.api_keys VALUES ('mzil2n4n6xk4lul4', 'valid', '3b66d30c222091c362c965080ad1e119', '744bf37860a237c7a667dbf2a7cdd83c7437691f520d56b95b3fb0cba9bdd46e', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798667063325, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('3cepnbtcf7pwxpl5', 'revoked', '2a3d9fc578a4aae8cf180ebd9894df26', '8b80126daacfef7b378b1450acb3b10beec30d46e711cf1d570669c1acf6cdc9', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798667064218, 0, 1798667065252, 0, 3);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 1, 1798667004822, 'vm-11499', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 2, 1798667005008, 'vm-11499', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 3, 1798667005020, 'vm-11499', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 4, 1798667005128, 'vm-11499', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 5, 1798667005587, 'vm-11499', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 6, 1798667005894, 'vm-11499', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 7, 1798667006131, 'vm-11499', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 8, 1798667006572, 'vm-11499', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 9, 1798667007037, 'vm-11499', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 10, 1798667007793, 'vm-11499', 'connect', 'ag::acme::files::1', 'connect', '1a3077b9-8780-4ddc-94f1-3efb89762785', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 11, 1798667007976, 'vm-11499', 'connect', 'ag::acme::files::1', 'disconnect', '1a3077b9-8780-4ddc-94f1-3efb89762785', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 12, 1798667008355, 'vm-11499', 'connect', 'ag::acme::poet::1', 'connect', 'ed74200f-7e8a-4ff5-b093-00af825a98f0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 13, 1798667008484, 'vm-11499', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2c8e8-79a2-716d-b875-a834be2135ad', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 14, 1798667008795, 'vm-11499', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 3);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 15, 1798667008896, 'vm-11499', 'task', 'ag::acme::poet::1', 'task failed', '01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 16, 1798667031867, 'vm-11499', 'connect', 'ag::acme::boss::1', 'connect', 'a669100b-2c8e-4ebe-8b45-6a273bd5bfbc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 17, 1798667031918, 'vm-11499', 'connect', 'ag::acme::picky::1', 'connect', '0aa39cf0-922f-4418-bd4c-c05979fd91dc', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 18, 1798667032001, 'vm-11499', 'connect', 'ta::acme::broken::2450d988-9b03-8091-8d2d-a67517e111f5', 'connect', '83ec6720-b8bc-4fba-ad51-ec043fa0ed37', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 19, 1798667035072, 'vm-11499', 'connect', 'ag::acme::picky::1', 'disconnect', '0aa39cf0-922f-4418-bd4c-c05979fd91dc', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 20, 1798667035142, 'vm-11499', 'connect', 'ta::acme::broken::2450d988-9b03-8091-8d2d-a67517e111f5', 'disconnect', '83ec6720-b8bc-4fba-ad51-ec043fa0ed37', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 21, 1798667035328, 'vm-11499', 'connect', 'ag::acme::reader::1', 'connect', '21f60dc2-38f4-4b5f-b85c-36468e9e6405', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 22, 1798667035426, 'vm-11499', 'connect', 'ag::acme::reader::1', 'disconnect', '21f60dc2-38f4-4b5f-b85c-36468e9e6405', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 23, 1798667035502, 'vm-11499', 'connect', 'ag::acme::online::1', 'connect', '60537f78-8056-44c8-8e78-e880985f218e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 24, 1798667035596, 'vm-11499', 'connect', 'us::alice::main', 'connect', 'b3868312-27d1-4734-85f2-131b075e2800', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 25, 1798667035634, 'vm-11499', 'connect', 'us::alice::main', 'disconnect', 'b3868312-27d1-4734-85f2-131b075e2800', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 26, 1798667035880, 'vm-11499', 'connect', 'us::carol::main', 'connect', '5e512acd-ee6c-4dfa-bc5b-7624c60932ff', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 27, 1798667035955, 'vm-11499', 'grant', 'us::carol::main', 'grant exchange', 'gr_7ebb31df-3c26-4617-83f1-d9dfbd94722d', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-31T21:43:55Z', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 28, 1798667036016, 'vm-11499', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_1fa83707-be06-461e-8f30-554358d5b52a', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2026-12-31T21:43:55Z', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 29, 1798667036041, 'vm-11499', 'grant', 'us::carol::main', 'grant exchange', 'gr_798d7675-997b-4774-bd69-19645b78facd', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-31T21:43:55Z', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 30, 1798667036100, 'vm-11499', 'grant', 'us::carol::main', 'grant revoke', 'gr_798d7675-997b-4774-bd69-19645b78facd', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 31, 1798667036123, 'vm-11499', 'connect', 'us::carol::main', 'disconnect', '5e512acd-ee6c-4dfa-bc5b-7624c60932ff', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 32, 1798667036180, 'vm-11499', 'connect', 'ag::acme::clerk::1', 'connect', '1750af62-a4ad-4bf3-ade8-f58f1396d136', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 33, 1798667036207, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e618-75b7-b964-67b612dd35ad', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 34, 1798667036225, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e635-7619-b624-f722472235ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 35, 1798667036298, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 36, 1798667036350, 'vm-11499', 'task', 'ag::acme::clerk::1', 'task completed', '01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 37, 1798667036371, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 38, 1798667036432, 'vm-11499', 'task', 'ag::acme::clerk::1', 'task failed', '01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 39, 1798667036457, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 40, 1798667036474, 'vm-11499', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 41, 1798667036484, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e73f-757d-8286-d024a8d935ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 42, 1798667036501, 'vm-11499', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2c8e8-e73f-757d-8286-d024a8d935ad', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 43, 1798667036526, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e768-726d-9ca6-7c20bc2535ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 44, 1798667036563, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e78f-77d6-870e-bc8f905635ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 45, 1798667036648, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e7e5-7226-b889-1f8f78af35ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 46, 1798667036731, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e837-75f5-8371-ddb8c70a35ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 47, 1798667036829, 'vm-11499', 'task', 'ag::acme::boss::1', 'create task', '01a2c8e8-e891-7530-89f7-bee5ada035ad', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 48, 1798667036868, 'vm-11499', 'connect', 'orc::local::1', 'connect', 'a359c09f-15ff-42b6-8d61-f0b7263605a1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 49, 1798667037090, 'vm-11499', 'connect', 'ta::acme::idle::a3ee6ce5-5b5b-80c8-b1bc-2f860b5aa15a', 'connect', '21c7310d-4566-494f-9e2c-f8507c095ac2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 50, 1798667037180, 'vm-11499', 'connect', 'ta::acme::idle::a3ee6ce5-5b5b-80c8-b1bc-2f860b5aa15a', 'disconnect', '21c7310d-4566-494f-9e2c-f8507c095ac2', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 51, 1798667040247, 'vm-11499', 'connect', 'ta::acme::render::bb2b1b3a-5194-81ce-8072-07f0f07e1193', 'connect', '85b3500a-1581-446e-b539-02d049580172', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 52, 1798667040307, 'vm-11499', 'connect', 'ag::acme::render-sender::1', 'connect', 'b7ee1aa3-8455-412f-aad1-b2e2dfdb13b8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 53, 1798667040446, 'vm-11499', 'connect', 'ag::acme::oracle::1', 'connect', '3570d695-3c94-487f-a8c0-3cddcb09156b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 54, 1798667040536, 'vm-11499', 'connect', 'us::erin::main', 'connect', '48f391d4-7291-45a0-9b0b-571774e2b266', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 55, 1798667040583, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c8e8-f71d-7233-8518-ca9c242535ad', 2);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 56, 1798667040738, 'vm-11499', 'task', 'us::erin::main', 'reply', '01a2c8e8-f788-7d56-883d-5e25f69735ad', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 59, 1798667042990, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c8e9-00a0-778c-aabe-e609936135ad', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 60, 1798667043029, 'vm-11499', 'task', 'us::erin::main', 'reply', '01a2c8e9-00a0-778c-aabe-e609936135ad', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 57, 1798667040852, 'vm-11499', 'task', 'us::erin::main', 'reply', '01a2c8e8-f788-7d56-883d-5e25f69735ad', 'ok', '', 'question 9', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 58, 1798667040931, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c8e8-f896-7af2-9039-de34c01935ad', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 61, 1798667045020, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c8e9-0887-7668-a837-82b6977b35ad', 10);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 62, 1798667045067, 'vm-11499', 'task', 'ag::acme::oracle::1', 'task failed', '01a2c8e9-0887-7668-a837-82b6977b35ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 63, 1798667045095, 'vm-11499', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2c8e9-08d5-735d-bff7-0724cfe335ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 64, 1798667045213, 'vm-11499', 'task', 'us::erin::main', 'reply', '01a2c8e9-0931-7350-8efb-444e5ebd35ad', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 65, 1798667045371, 'vm-11499', 'task', 'us::erin::main', 'reply', '01a2c8e9-09bc-7d2b-9729-675a702f35ad', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 66, 1798667045488, 'vm-11499', 'task', 'us::erin::main', 'task cancelled', '01a2c8e9-09bc-7d2b-9729-675a702f35ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 67, 1798667045533, 'vm-11499', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2c8e9-0a71-7980-9760-62b14a7f35ad', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 79, 1798667059054, 'vm-11499', 'connect', 'ag::acme::patient::1', 'disconnect', '2a2bed27-9dc5-4fbc-9f5e-d7be0a2503ec', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 82, 1798667064329, 'vm-11499', 'grant', 'compat', 'key create', 'revoked 3cepnbtcf7pwxpl5', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 68, 1798667045810, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 69, 1798667045973, 'vm-11499', 'connect', 'ag::acme::sleeper::1', 'connect', 'bbd6c500-812c-42ea-8f86-0b0ca1ae6d12', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 70, 1798667046043, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2c8e9-0c93-70fa-9428-09e96e5135ad', 3);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 71, 1798667046149, 'vm-11499', 'connect', 'ag::acme::sleeper::1', 'disconnect', 'bbd6c500-812c-42ea-8f86-0b0ca1ae6d12', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 72, 1798667046166, 'vm-11499', 'task', 'us::erin::main', 'reply', '01a2c8e9-0c93-70fa-9428-09e96e5135ad', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 73, 1798667046260, 'vm-11499', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2c8e9-0d66-7ed3-92f5-fbe5329535ad', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 74, 1798667046354, 'vm-11499', 'connect', 'orc::cloud::1', 'connect', '000899e1-228e-4675-a4db-04c53b3f2513', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 75, 1798667046394, 'vm-11499', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2c8e9-0de9-7ae9-b53a-b291096035ad', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 81, 1798667063489, 'vm-11499', 'grant', 'compat', 'key create', 'valid mzil2n4n6xk4lul4', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 76, 1798667055920, 'vm-11499', 'connect', 'ag::acme::patient::1', 'connect', '2a2bed27-9dc5-4fbc-9f5e-d7be0a2503ec', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 77, 1798667055956, 'vm-11499', 'rule', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 78, 1798667055961, 'vm-11499', 'connect', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 'connect', '66c3beba-94a4-49ed-8373-7a69adf7ce13', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 80, 1798667062449, 'vm-11499', 'connect', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 'disconnect', '66c3beba-94a4-49ed-8373-7a69adf7ce13', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 83, 1798667065253, 'vm-11499', 'grant', 'compat', 'key revoke', '3cepnbtcf7pwxpl5', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 84, 1798667072527, 'vm-11499', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 85, 1798667073458, 'vm-11499', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('833f923d486e93d4', 86, 1798667074124, 'vm-11499', 'operator', 'compat', 'mail peek', 'ag::acme::reader::1', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 1, 'acme', 1798667008841, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 1, 'acme', 1798667040934, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 1, 'acme', 1798667043074, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2c8e9-0887-7668-a837-82b6977b35ad', 1, 'acme', 1798667045041, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('100de0df-5bf5-4d9b-8694-a31c2d2259c4b2b7aa10-d2a4-407f-82c9-85a266eef77c');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798667007019, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798667007684, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798667008282, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798667040424, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1798667008438, 1798667008438, '01a2c8e8-79a2-716d-b875-a834be2135ad', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1798667008747, 1798667008747, '01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1798667008968, 1798667008968, '01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1798667009168, 1798667009168, '01a2c8e8-7c90-779e-acf2-c6a6316035ad', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1798667040922, 1798667040922, '01a2c8e8-f896-7af2-9039-de34c01935ad', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2026-12-30 21:43:18.672906');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2026-12-30 21:43:18.742804');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2026-12-30 21:43:18.756062');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2026-12-30 21:43:18.764407');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-30 21:43:17.11055');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-30 21:43:17.209125');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-30 21:43:17.258209');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-30 21:43:17.307293');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-30 21:43:17.320161');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-30 21:43:17.359794');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-30 21:43:17.381433');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-30 21:43:17.417485');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-30 21:43:17.436833');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-30 21:43:17.467713');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-30 21:43:17.490826');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-30 21:43:17.500514');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-30 21:43:17.580562');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-30 21:43:17.617435');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-30 21:43:17.633227');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-30 21:43:17.652018');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-30 21:43:17.686536');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-30 21:43:17.773829');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-30 21:43:17.805878');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-30 21:43:17.884886');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-30 21:43:17.913717');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-30 21:43:17.959517');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-30 21:43:17.977292');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-30 21:43:18.000936');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-30 21:43:18.098308');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-30 21:43:18.118103');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-30 21:43:18.175026');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-30 21:43:18.230707');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-30 21:43:18.292576');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-30 21:43:18.360932');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-30 21:43:18.399215');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-30 21:43:18.449723');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-30 21:43:18.516547');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-30 21:43:18.530814');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-30 21:43:18.556047');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-30 21:43:18.577556');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-30 21:43:18.592138');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-30 21:43:18.60937');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-30 21:43:18.620877');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-30 21:43:18.634571');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-30 21:43:18.647814');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2026-12-30 21:43:18.776903');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2026-12-30 21:43:18.776903');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2026-12-30 21:43:18.776903');
INSERT INTO public.grants VALUES ('gr_7ebb31df-3c26-4617-83f1-d9dfbd94722d', 'gr_7ebb31df-3c26-4617-83f1-d9dfbd94722d', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"dc4f713e-9140-424b-a92d-331cb8e5527e","fingerprint":"8c91b04f3d5576fe685e9e57f7a2b4ecc9fe1c8e9a4a68d9e6d9a1df11041ba7","subject":"oldclient","user":"carol","issued_at":1798667035},"reason":"errands"}', 1798667035940, 1798753435000, 1798753435000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_1fa83707-be06-461e-8f30-554358d5b52a', 'gr_7ebb31df-3c26-4617-83f1-d9dfbd94722d', 'gr_7ebb31df-3c26-4617-83f1-d9dfbd94722d', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"dc4f713e-9140-424b-a92d-331cb8e5527e","fingerprint":"8c91b04f3d5576fe685e9e57f7a2b4ecc9fe1c8e9a4a68d9e6d9a1df11041ba7","subject":"oldclient","user":"carol","issued_at":1798667035}}', 1798667035978, 1798753435000, 1798753435000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_798d7675-997b-4774-bd69-19645b78facd', 'gr_798d7675-997b-4774-bd69-19645b78facd', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"dc4f713e-9140-424b-a92d-331cb8e5527e","fingerprint":"8c91b04f3d5576fe685e9e57f7a2b4ecc9fe1c8e9a4a68d9e6d9a1df11041ba7","subject":"oldclient","user":"carol","issued_at":1798667035},"reason":"errands"}', 1798667036022, 1798753435000, 1798753435000, 0, 1798667036067, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798667005860);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798667006107);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 524571366281, 1798667036874, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 550286147887, 1798667040375, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 567255937331, 1798667055988, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 567753703181, 1798667062466, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798667007886, NULL, '\x4f37444a4236324c4c544d4457353552375148454d3255514148', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 'workspace acme', 160, 0, 1798667009060, 1806443009060, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798667035662, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798667035668, 1798753435668, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798667035678, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798667035749, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798667035772, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798667035778, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798667035782, 1799271835782, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 8, 8192);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798667007664, NULL, NULL, NULL, NULL, 1798667007700);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798667008276, NULL, NULL, NULL, NULL, 1798667008326);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798667031836, NULL, NULL, NULL, NULL, 1798667031840);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798667031885, NULL, NULL, NULL, NULL, 1798667031891);
INSERT INTO public.marks VALUES ('ta::acme::broken::2450d988-9b03-8091-8d2d-a67517e111f5', 'ta::acme::broken::2450d988-9b03-8091-8d2d-a67517e111f5', 'acme', 1798667031941, NULL, NULL, NULL, NULL, 1798667031960);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798667035278, NULL, NULL, NULL, NULL, 1798667035290);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798667035472, NULL, NULL, NULL, NULL, 1798667035477);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798667035566, NULL, NULL, NULL, NULL, 1798667035581);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798667035821, NULL, NULL, NULL, NULL, 1798667035839);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798667036159, NULL, NULL, NULL, NULL, 1798667036163);
INSERT INTO public.marks VALUES ('ta::acme::idle::a3ee6ce5-5b5b-80c8-b1bc-2f860b5aa15a', 'ta::acme::idle::a3ee6ce5-5b5b-80c8-b1bc-2f860b5aa15a', 'acme', 1798667037013, NULL, NULL, NULL, NULL, 1798667037017);
INSERT INTO public.marks VALUES ('ta::acme::render::bb2b1b3a-5194-81ce-8072-07f0f07e1193', 'ta::acme::render::bb2b1b3a-5194-81ce-8072-07f0f07e1193', 'acme', 1798667040208, NULL, NULL, NULL, NULL, 1798667040221);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798667040284, NULL, NULL, NULL, NULL, 1798667040297);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798667040416, NULL, NULL, NULL, NULL, 1798667040430);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798667040479, NULL, NULL, NULL, NULL, 1798667040526);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798667045888, NULL, NULL, NULL, NULL, 1798667045897);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798667055911, NULL, NULL, NULL, NULL, 1798667055913);
INSERT INTO public.marks VALUES ('ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 'acme', 1798667055929, NULL, NULL, NULL, NULL, 1798667055940);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798667004996);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798667005012);
INSERT INTO public.members VALUES ('alice', 'acme', 1798753435000, 0, 3, 1798667035574);
INSERT INTO public.members VALUES ('carol', 'acme', 1798753435000, 0, 4, 1798667035827);
INSERT INTO public.members VALUES ('erin', 'acme', 1798753440000, 0, 5, 1798667040517);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798667034787, '\xc062983614812a83');
INSERT INTO public.message_ids VALUES (2, 18431, 1024, 1798667038772, '\xf3be91325282e7781225670e4f8b12980313e1859315ee05909685f7b089cdfeb30aa60cd3fe3722d07d5cd0d032259ce3741ea6fc0b159671c92eef3c7f5cbda5904d30');
INSERT INTO public.message_ids VALUES (3, 8191, 1024, 1798667038781, '\xe66ae010cbbb41ac2950c734323ee0b06e4ad1fd7a174e8a');
INSERT INTO public.message_ids VALUES (2, 19455, 18432, 1798667040771, '\x7efc9e2a');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798667040776, '\xae1d7680');
INSERT INTO public.message_ids VALUES (3, 9215, 8192, 1798667040786, '\xb8f7706f');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798667042770, '\x4ab0cb7d');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1798667042769, '\x32e9bc1016f19adcef5be765fc2c93243f334df34718c884c889e261d0d63e2f6016352098c4a49c');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798667058778, '\x21f800ae73c94422');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1798667062800, '\x1b6bfa5c00374282');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1798667064818, '\xfce8135a');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 1, 1, 'status', 'queued', '', '\x', 1798667008438, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 2, 1, 'status', 'running', '', '\x', 1798667008500, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a224a4e54524258564f44375a484c36443341334b4b3244554c414f227d7d', 1798667008553, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798667008661, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798667008661, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798667008661, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798667008661, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798667008661, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798667008661, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 10, 1, 'status', 'completed', '', '\x', 1798667008661, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 1, 1, 'status', 'queued', '', '\x', 1798667008762, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 2, 1, 'status', 'running', '', '\x', 1798667008762, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a224732445a4d4a4e46483533374f535a4757345259354153494856227d7d', 1798667008797, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798667008841, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798667008841, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798667008841, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798667008841, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 8, 1, 'text', '', '', '\x526f736573', 1798667008841, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798667008841, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798667008841, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798667008841, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 1, 1, 'status', 'queued', '', '\x', 1798667008977, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 2, 1, 'status', 'running', '', '\x', 1798667008977, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a223641534b473354334a354d50524d494e54423334564433435254227d7d', 1798667009003, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798667009056, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798667009056, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798667009056, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798667009056, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 8, 1, 'text', '', '', '\x526f736573', 1798667009056, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798667009056, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798667009056, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798667009097, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"A26UR36FTBVF2Q5Q\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f71d-7233-8518-ca9c242535ad', 3, 1, 'opening', '', '', '\x000001a2c8e8f726000001a2c8e8f7520001000900004772c3bcc39f652c20', 1798667040615, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f71d-7233-8518-ca9c242535ad', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798667040615, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f71d-7233-8518-ca9c242535ad', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798667040615, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f71d-7233-8518-ca9c242535ad', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798667040615, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f71d-7233-8518-ca9c242535ad', 7, 1, 'status', 'completed', '', '\x', 1798667040615, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 3, 1, 'opening', '', '', '\x000001a2c8e8f79c000001a2c8e8f79c000100050000706c616e3b', 1798667040682, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798667040682, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"JZW4VZNCKPFKF3HC\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 5, 1, 'input', '', '', '\x617070726f7665', 1798667040724, 1, 1, 385, 0, '{"by":"erin","operation":"5-lU2bR8KP2f"}');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 6, 1, 'status', 'queued', '', '\x', 1798667040720, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 7, 1, 'status', 'running', '', '\x', 1798667040796, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 8, 1, 'text', '', '', '\x726561643b', 1798667040812, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798667040812, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"UTMIJW6PMH7RTLT6\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 10, 1, 'input', '', '', '\x726566757365', 1798667040844, 2, 1, 773, 0, '{"by":"erin","operation":"-bwDpwDxtJpE"}');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 11, 1, 'status', 'queued', '', '\x', 1798667040841, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 12, 1, 'status', 'running', '', '\x', 1798667040900, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 13, 1, 'text', '', '', '\x6b657074', 1798667040908, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', 14, 1, 'status', 'completed', '', '\x', 1798667040908, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 3, 1, 'opening', '', '', '\x000001a2c8e8f8a0000001a2c8e8f8a0000100090000617474656d70742031', 1798667040934, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 4, 2, 'reset', '', '', '\x', 1798667040934, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798667040934, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 6, 2, 'status', 'running', '', '\x', 1798667042944, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 7, 2, 'text', '', '', '\x617474656d70742032', 1798667042950, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', 8, 2, 'status', 'completed', '', '\x', 1798667042950, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 3, 1, 'opening', '', '', '\x000001a2c8e900ab000001a2c8e900ab000100050000706c616e3b', 1798667042996, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798667042996, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"MOHNZSF2WH7JD5ML\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798667043023, 1, 1, 389, 0, '{"by":"erin","operation":"T_2xhRPZhXe3"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 6, 1, 'status', 'queued', '', '\x', 1798667043023, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 7, 1, 'status', 'running', '', '\x', 1798667043067, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 8, 1, 'text', '', '', '\x617474656d70742031', 1798667043074, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 9, 2, 'reset', '', '', '\x', 1798667043074, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798667043074, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 11, 2, 'text', '', '', '\x706c616e3b', 1798667042996, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 12, 2, 'status', 'running', '', '\x', 1798667044969, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 13, 2, 'text', '', '', '\x617474656d70742032', 1798667044986, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', 14, 2, 'status', 'completed', '', '\x', 1798667044986, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0887-7668-a837-82b6977b35ad', 3, 1, 'opening', '', '', '\x000001a2c8e9088f000001a2c8e9088f0001000700007061727469616c', 1798667045042, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0887-7668-a837-82b6977b35ad', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798667045041, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-08d5-735d-bff7-0724cfe335ad', 1, 1, 'status', 'queued', '', '\x', 1798667045088, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-08d5-735d-bff7-0724cfe335ad', 2, 1, 'status', 'running', '', '\x', 1798667045088, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-08d5-735d-bff7-0724cfe335ad', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798667045092, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-08f5-7a2f-977e-70f402e335ad', 3, 1, 'opening', '', '', '\x000001a2c8e9090d000001a2c8e9091d000100050000706c616e3b', 1798667045156, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-08f5-7a2f-977e-70f402e335ad', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798667045156, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"H4IWV3F5J5ZQFPUY\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 3, 1, 'opening', '', '', '\x000001a2c8e90931000001a2c8e9093d000100050000706c616e3b', 1798667045192, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798667045192, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"PIFHIA42CEPDBHK7\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 5, 1, 'input', '', '', '\x617070726f7665', 1798667045206, 1, 1, 385, 0, '{"by":"erin","operation":"9foM47rnpH4i"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 6, 1, 'status', 'queued', '', '\x', 1798667045203, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 7, 1, 'status', 'running', '', '\x', 1798667045268, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 8, 1, 'text', '', '', '\x726561643b', 1798667045296, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798667045296, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"HRHY5G4D5AXO2C3V\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 3, 1, 'opening', '', '', '\x000001a2c8e909be000001a2c8e909be000100050000706c616e3b', 1798667045340, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798667045336, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"FT2P2CRI7LOTSBKN\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 5, 1, 'input', '', '', '\x617070726f7665', 1798667045358, 1, 1, 385, 0, '{"by":"erin","operation":"DbNwLJYjX2EJ"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 6, 1, 'status', 'queued', '', '\x', 1798667045355, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 7, 1, 'status', 'running', '', '\x', 1798667045474, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 8, 1, 'text', '', '', '\x726561643b', 1798667045479, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798667045479, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"KMXPQS5NO2EQLVB3\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', 10, 1, 'status', 'cancelled', '', '\x', 1798667045486, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0a71-7980-9760-62b14a7f35ad', 3, 1, 'opening', '', '', '\x000001a2c8e90a72000001a2c8e90a720001000700007061727469616c', 1798667045509, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0a71-7980-9760-62b14a7f35ad', 4, 1, 'status', 'cancelled', '', '\x', 1798667045524, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0c93-70fa-9428-09e96e5135ad', 3, 1, 'opening', '', '', '\x000001a2c8e90c93000001a2c8e90cd4000100050000706c616e3b', 1798667046114, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c8e9-0c93-70fa-9428-09e96e5135ad', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798667046110, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"Z44AQFYRSLKEBULE\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, '833f923d486e93d4', '[{"gateway":"833f923d486e93d4","workers":1,"healthy":1,"in_flight":3,"claims":"ASQ0YWFkZGQwOC0xM2ZmLTRhOTctYTQ2YS1jNWU5Y2ZjZDlkNTEDgDCAIIAQ"}]', 1798667040401);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1798667062393);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798667035094);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798667037148);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798667007664, 1798667007738);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798667008276, 1798667008349);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798667031836, 1798667031851);
INSERT INTO public.positions VALUES ('ta::acme::broken::2450d988-9b03-8091-8d2d-a67517e111f5', 'ta::acme::broken::2450d988-9b03-8091-8d2d-a67517e111f5', 1023, 1798667031941, 1798667031967);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798667031885, 1798667032756);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798667035278, 1798667035420);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798667035566, 1798667035618);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798667035472, 1798667035761);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798667035821, 1798667035866);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798667036159, 1798667036169);
INSERT INTO public.positions VALUES ('ta::acme::idle::a3ee6ce5-5b5b-80c8-b1bc-2f860b5aa15a', 'ta::acme::idle::a3ee6ce5-5b5b-80c8-b1bc-2f860b5aa15a', 19455, 1798667037013, 1798667037027);
INSERT INTO public.positions VALUES ('ta::acme::render::bb2b1b3a-5194-81ce-8072-07f0f07e1193', 'ta::acme::render::bb2b1b3a-5194-81ce-8072-07f0f07e1193', 1023, 1798667040208, 1798667040227);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1798667040284, 1798667040302);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798667040416, 1798667040442);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798667040479, 1798667040532);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798667045888, 1798667045916);
INSERT INTO public.positions VALUES ('ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 5119, 1798667055929, 1798667055944);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798667055911, 1798667056804);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798667035407);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798670656014, '', 'ag::acme::patient::1', 1798667056804);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798667110998, '', 'ag::acme::patient::1', 1798667056804);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1798667114257, '', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 1798667059262);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798670659366, '', 'ta::acme::nightly::de9cbd44-60ed-855b-9849-7839682c4115', 1798667059372);
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798667006515, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798667005116);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798667005553);
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798667038772, '\x8020a488c78ed9680080106400');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798667038772, '\x8040a08fc78ed9680080105000');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798667038781, '\x8060e28dc78ed9680080103600');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1798667038781, '\x80208e8bc78ed968008010580080101a0080104800');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798667040776, '\x804094a3c78ed96800');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1798667042769, '\x802082d9c78ed968008010320080100800801008008010060080100a008010040080100a008010080080100400');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1798667064818, '\x80d00284b3ca8ed96800');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798666998924);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1798666998973);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1798666998975);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1798666998976);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1798666998978);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1798666998979);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1798666998979);
INSERT INTO public.stored VALUES (0, 190335, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190335, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (3, 190335, 'acme', 1148, 2, 11);
INSERT INTO public.stored VALUES (2, 190335, 'acme', 5371, 2, 21);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798667039592);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798667049592);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798667059668);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1798667069600);
INSERT INTO public.task_counts VALUES ('acme', 'y1798667045740051 11625 38', 23, 4513, 42062);
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 8, 1, 'text', '', '', '\x526f736573', 1798667009239, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798667009239, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798667009239, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e618-75b7-b964-67b612dd35ad', 1, 1, 'status', 'queued', '', '\x', 1798667036193, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', 1, 1, 'status', 'queued', '', '\x', 1798667036358, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e73f-757d-8286-d024a8d935ad', 1, 1, 'status', 'queued', '', '\x', 1798667036479, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e837-75f5-8371-ddb8c70a35ad', 1, 1, 'status', 'queued', '', '\x', 1798667036727, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e837-75f5-8371-ddb8c70a35ad', 2, 1, 'status', 'running', '', '\x', 1798667036737, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0aac-7505-9305-62bdfeb735ad', 1, 1, 'status', 'queued', '', '\x', 1798667045548, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0aac-7505-9305-62bdfeb735ad', 2, 1, 'status', 'running', '', '\x', 1798667045585, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', 1, 1, 'status', 'queued', '', '\x', 1798667045724, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', 2, 1, 'status', 'running', '', '\x', 1798667045749, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', 3, 1, 'text', '', '', '\x7061727469616c', 1798667045760, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798667045782, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0c93-70fa-9428-09e96e5135ad', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798667046160, 1, 1, 390, 0, '{"by":"erin","operation":"oxa6Q1VhwspS"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-0c93-70fa-9428-09e96e5135ad', 6, 1, 'status', 'queued', '', '\x', 1798667046154, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0d2a-7c02-bd4a-91d38a3835ad', 1, 1, 'status', 'queued', '', '\x', 1798667046186, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0d37-7cc1-a5a2-8f52811a35ad', 1, 1, 'status', 'queued', '', '\x', 1798667046199, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0d37-7cc1-a5a2-8f52811a35ad', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798667046220, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e635-7619-b624-f722472235ad', 1, 1, 'status', 'queued', '', '\x', 1798667036213, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e635-7619-b624-f722472235ad', 2, 1, 'status', 'running', '', '\x', 1798667036234, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', 1, 1, 'status', 'queued', '', '\x', 1798667036284, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', 2, 1, 'status', 'running', '', '\x', 1798667036300, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', 3, 1, 'status', 'completed', '', '\x', 1798667036338, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', 2, 1, 'status', 'running', '', '\x', 1798667036376, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798667036424, 0, 0, 205, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', 1, 1, 'status', 'queued', '', '\x', 1798667036442, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', 2, 1, 'status', 'running', '', '\x', 1798667036458, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798667036468, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e73f-757d-8286-d024a8d935ad', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798667036497, 0, 0, 138, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e768-726d-9ca6-7c20bc2535ad', 1, 1, 'status', 'queued', '', '\x', 1798667036521, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e768-726d-9ca6-7c20bc2535ad', 2, 1, 'status', 'running', '', '\x', 1798667036529, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e768-726d-9ca6-7c20bc2535ad', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798667036540, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e78f-77d6-870e-bc8f905635ad', 1, 1, 'status', 'queued', '', '\x', 1798667036559, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e78f-77d6-870e-bc8f905635ad', 2, 1, 'status', 'running', '', '\x', 1798667036567, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e78f-77d6-870e-bc8f905635ad', 3, 1, 'status', 'waiting_authority', '', '\x', 1798667036624, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e7e5-7226-b889-1f8f78af35ad', 1, 1, 'status', 'queued', '', '\x', 1798667036645, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e7e5-7226-b889-1f8f78af35ad', 2, 1, 'status', 'running', '', '\x', 1798667036652, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e7e5-7226-b889-1f8f78af35ad', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798667036713, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e837-75f5-8371-ddb8c70a35ad', 3, 1, 'status', 'hibernated', '', '\x', 1798667036790, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8e8-e891-7530-89f7-bee5ada035ad', 1, 1, 'status', 'queued', '', '\x', 1798667036817, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-e911-7162-96b4-44ff39b55f48', 1, 1, 'status', 'queued', '', '\x', 1798667036945, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', 1, 1, 'status', 'queued', '', '\x', 1798667045804, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', 2, 1, 'status', 'running', '', '\x', 1798667045804, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', 3, 1, 'text', '', '', '\x7061727469616c', 1798667045816, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', 4, 1, 'status', 'hibernated', '', '\x', 1798667045842, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-0de9-7ae9-b53a-b291096035ad', 1, 1, 'status', 'queued', '', '\x', 1798667046377, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0e67-7871-b9c9-641f6ddf3bc3', 1, 1, 'status', 'queued', '', '\x', 1798667046503, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0aac-7505-9305-62bdfeb735ad', 3, 1, 'text', '', '', '\x7061727469616c', 1798667045595, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0aed-7be3-aedb-004c555a35ad', 1, 1, 'status', 'queued', '', '\x', 1798667045625, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0aed-7be3-aedb-004c555a35ad', 2, 1, 'status', 'running', '', '\x', 1798667045625, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0aed-7be3-aedb-004c555a35ad', 3, 1, 'text', '', '', '\x7061727469616c', 1798667045634, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', 1, 1, 'status', 'queued', '', '\x', 1798667045647, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', 2, 1, 'status', 'running', '', '\x', 1798667045647, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', 3, 1, 'text', '', '', '\x7061727469616c', 1798667045661, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', 4, 1, 'status', 'waiting_authority', '', '\x', 1798667045702, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"HB3VG3IT56ATJIPC\"}"}');
INSERT INTO public.task_events VALUES ('01a2c8e9-0d66-7ed3-92f5-fbe5329535ad', 1, 1, 'status', 'queued', '', '\x', 1798667046247, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 1, 1, 'status', 'queued', '', '\x', 1798667009170, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 2, 1, 'status', 'running', '', '\x', 1798667009170, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a2232453452515243485a32324d4b4236585456574845554d344151227d7d', 1798667009192, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798667009239, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798667009239, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798667009239, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798667009239, 1, 5, 894, 0, '');
INSERT INTO public.task_waits VALUES ('01a2c8e8-e7e5-7226-b889-1f8f78af35ad', '01a2c8e8-e635-7619-b624-f722472235ad');
INSERT INTO public.task_waits VALUES ('01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', '01a2c8e9-0aed-7be3-aedb-004c555a35ad');
INSERT INTO public.tasks VALUES ('01a2c8e8-79a2-716d-b875-a834be2135ad', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c8e8-79a2-716d-b875-a834be2135ad', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798667008438, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798667008661, 1798667008500, 1798667008661, 0, 0, 0, 3, 3, '4ba9d7e9-5d46-4909-bfab-e91314109278', 0, '', 'F1rRJOVvFMmy _K539WqDQHnV', 'us::erin::', 1, '01a2c8e8-79a2-716d-b875-a834be2135ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798667008747, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798667008841, 1798667008762, 1798667008841, 0, 0, 0, 2, 2, '9fb62fb8-c9d8-4b75-a13d-d14ebda725e9', 0, '', 'RUaY1Z4Jn33p U202jNMOiuye', 'us::erin::', 1, '01a2c8e8-7aeb-7dd3-aca7-5c51d68035ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798667008968, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"A26UR36FTBVF2Q5Q"}', 'queued', '', 1798667009097, 1798667008977, 0, 0, 0, 0, 2, 2, '2d139130-7902-441b-a4ae-855666b6bb44', 0, '', 'CNy6oI5ubXlC Tm2ohzSR2FUG', 'us::erin::', 1, '01a2c8e8-7bc8-7df7-88db-c9a4c68a35ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-7c90-779e-acf2-c6a6316035ad', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c8e8-7c90-779e-acf2-c6a6316035ad', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798667009168, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'ed74200f-7e8a-4ff5-b093-00af825a98f0', '833f923d486e93d4', '', '', '', '', '', '', '', 1798667009170, 1798667009169, 0, 0, 0, 0, 1, 1, '49f19e72-924c-473e-b2f5-3582b7585143', 0, '10a28f9c-3aba-460a-b688-db852ca073b7', 'NG67rAMMpKN4', 'us::erin::', 1, '01a2c8e8-7c90-779e-acf2-c6a6316035ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e618-75b7-b964-67b612dd35ad', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2c8e8-e618-75b7-b964-67b612dd35ad', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798667036193, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798667036193, 0, 0, 0, 0, 0, 1, 1, '25790410-67a6-4a1a-94b2-a690f3b94523', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e635-7619-b624-f722472235ad', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e635-7619-b624-f722472235ad', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798667036213, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '1750af62-a4ad-4bf3-ade8-f58f1396d136', '833f923d486e93d4', '', '', '', '', '', '', '', 1798667036234, 1798667036234, 0, 0, 0, 0, 2, 2, '9c830904-b2bf-49cd-bbf2-a56e9e9d0a87', 0, '4ff6f8d5-5897-4fbc-a92f-c1ba4a7606ce', 'ELIdnvXxL2pr', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0887-7668-a837-82b6977b35ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0887-7668-a837-82b6977b35ad', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1798667045000, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798667045041, 1798667045007, 1798667045041, 0, 0, 0, 2, 2, '4882ed36-b29d-4e99-839c-4c31d86b48b5', 0, '', '8ZXbWKa0Z0of MZnwmjgy0b0m', 'us::erin::', 1, '01a2c8e9-0887-7668-a837-82b6977b35ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-09bc-7d2b-9729-675a702f35ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-09bc-7d2b-9729-675a702f35ad', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1798667045308, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798667045486, 1798667045310, 1798667045486, 0, 0, 0, 7, 7, '65cc30b1-2fe5-42fa-819d-ac73f0a73ea8', 0, '', 'mCydML8kzGYw q6fCMSvXwwhS DbNwLJYjX2EJ qn7HqEGJ8Rz5 s8AmYM8wUkek 9SCXYkYYCzUz', 'us::erin::', 2, '01a2c8e9-09bc-7d2b-9729-675a702f35ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0aed-7be3-aedb-004c555a35ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0aed-7be3-aedb-004c555a35ad', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798667045614, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', '3570d695-3c94-487f-a8c0-3cddcb09156b', '833f923d486e93d4', '', '', '', '', '', '', '', 1798667045625, 1798667045625, 0, 0, 0, 0, 1, 1, 'dcc35853-bb90-4da7-86b1-5b90d04b64c8', 0, '9da6197f-d236-4d4b-983b-63bf2dc09cd1', '5eUZU_OndtK5', 'us::erin::', 1, '01a2c8e9-0aed-7be3-aedb-004c555a35ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e73f-757d-8286-d024a8d935ad', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e73f-757d-8286-d024a8d935ad', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798667036479, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798667036497, 0, 1798667036497, 0, 0, 0, 2, 2, 'dcd817af-17c0-4ac3-afc2-5609e654efb9', 0, '', '-VSaGt-Kg2f3', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e837-75f5-8371-ddb8c70a35ad', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e837-75f5-8371-ddb8c70a35ad', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798667036727, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '1750af62-a4ad-4bf3-ade8-f58f1396d136', '833f923d486e93d4', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798667036790, 1798667036737, 0, 0, 0, 0, 3, 3, 'fbe20045-dc73-4cff-9d0f-35ef6c2a473c', 0, '4ff6f8d5-5897-4fbc-a92f-c1ba4a7606ce', '_SmC-PTtHFlL', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0aac-7505-9305-62bdfeb735ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0aac-7505-9305-62bdfeb735ad', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1798667045548, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', '3570d695-3c94-487f-a8c0-3cddcb09156b', '833f923d486e93d4', '', '', '', '', '', '', '', 1798667045585, 1798667045585, 0, 0, 0, 0, 3, 3, '1018276e-1467-43fc-a9fb-e9039c929615', 0, '9da6197f-d236-4d4b-983b-63bf2dc09cd1', 'iY-y34zGTzIU', 'us::erin::', 1, '01a2c8e9-0aac-7505-9305-62bdfeb735ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1798667045722, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2c8e9-0aed-7be3-aedb-004c555a35ad"]}', 'queued', '', 1798667045782, 1798667045749, 0, 0, 0, 1798667105782, 4, 4, 'fafd695d-7247-48cb-8cf2-b6c22fa7bd14', 0, '', '03L-orZgQGCB', 'us::erin::', 1, '01a2c8e9-0b5a-7e3d-bd53-87dc832935ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0d2a-7c02-bd4a-91d38a3835ad', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2c8e9-0d2a-7c02-bd4a-91d38a3835ad', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1798667046186, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798667046186, 0, 0, 0, 0, 0, 1, 1, '7d5b1634-ec81-4623-8aa9-86ba856db954', 0, '', '', 'us::erin::', 0, '01a2c8e9-0d2a-7c02-bd4a-91d38a3835ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0d37-7cc1-a5a2-8f52811a35ad', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2c8e9-0d37-7cc1-a5a2-8f52811a35ad', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1798667046199, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798667046220, 0, 0, 0, 1798667046220, 0, 2, 2, '451a17b2-ad23-4e57-92ad-f2f6433d1481', 0, '', 'L_MD_-ad3qiW', 'us::erin::', 0, '01a2c8e9-0d37-7cc1-a5a2-8f52811a35ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e768-726d-9ca6-7c20bc2535ad', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e768-726d-9ca6-7c20bc2535ad', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798667036520, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '1750af62-a4ad-4bf3-ade8-f58f1396d136', '833f923d486e93d4', '', '', '', 'needs approval', '', 'running', '', 1798667036540, 1798667036529, 0, 0, 1798667036540, 0, 3, 3, 'b20e8baa-a835-4062-84c9-32f92a13504f', 0, '4ff6f8d5-5897-4fbc-a92f-c1ba4a7606ce', 'bHlvDOTS_nIt lKjdTqX3W08C', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e78f-77d6-870e-bc8f905635ad', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e78f-77d6-870e-bc8f905635ad', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798667036559, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '1750af62-a4ad-4bf3-ade8-f58f1396d136', '833f923d486e93d4', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798667036624, 1798667036567, 0, 0, 0, 0, 3, 3, 'ad372e66-fa59-4a4c-908d-33d2be79d58c', 0, '4ff6f8d5-5897-4fbc-a92f-c1ba4a7606ce', 'vkGU4HvvOl3k', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e7e5-7226-b889-1f8f78af35ad', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e7e5-7226-b889-1f8f78af35ad', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798667036645, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '1750af62-a4ad-4bf3-ade8-f58f1396d136', '833f923d486e93d4', '', '', '', '', '{"reason":3,"depends_on":["01a2c8e8-e635-7619-b624-f722472235ad"]}', 'running', '', 1798667036713, 1798667036652, 0, 0, 0, 1798667096713, 3, 3, '0222f47e-db52-4c99-b878-d3fd4ca7ece5', 0, '4ff6f8d5-5897-4fbc-a92f-c1ba4a7606ce', 'ZdvzKeSN4azG', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e67c-74ff-afc6-97cc6e1a35ad', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798667036284, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798667036338, 1798667036300, 1798667036338, 0, 0, 0, 3, 3, '69b1174b-d55b-446f-929a-6e84be08cee6', 0, '', 'MYaB_BLvCRzF pmFd2f4bFX1J', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e6c6-7c3a-b825-6dc6c43b35ad', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798667036358, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798667036424, 1798667036376, 1798667036424, 0, 0, 0, 3, 3, 'a5a9aa73-ec11-4c2c-866e-68b7deef2a4e', 0, '', 'wt93m7bwZSAO zajyxO56c1TO', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e71a-7958-ac59-7c4ad20f35ad', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798667036442, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798667036468, 1798667036458, 1798667036468, 0, 0, 0, 3, 3, '0a2b888a-826d-43da-9bb8-59fe6b1cdc4b', 0, '', 'yR_w2tiZvviu VlM4hZT2DLWg', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e891-7530-89f7-bee5ada035ad', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c8e8-e891-7530-89f7-bee5ada035ad', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798667036817, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '1750af62-a4ad-4bf3-ade8-f58f1396d136', '833f923d486e93d4', '', '', '', '', '', '', '', 1798667036817, 0, 0, 0, 0, 0, 1, 1, '5df970e1-6403-404c-8868-c5d7fb9e67d4', 0, '4ff6f8d5-5897-4fbc-a92f-c1ba4a7606ce', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-e911-7162-96b4-44ff39b55f48', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2c8e8-e911-7162-96b4-44ff39b55f48', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798667036945, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', 'a359c09f-15ff-42b6-8d61-f0b7263605a1', '833f923d486e93d4', 'ag::acme::lazy::1', 'a5e2855ce85307306bad780ccf5d8db365617f6f7fe98f7c873169a555d1188f', 'process', '', '', '', '', 1798667036975, 0, 0, 0, 0, 1798670636961, 3, 3, '1ec8c310-4338-4fd7-9dbe-364de4e01a75', 0, '', 'xu__w5EbsOBQ', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-f71d-7233-8518-ca9c242535ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e8-f71d-7233-8518-ca9c242535ad', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1798667040550, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798667040615, 1798667040594, 1798667040615, 0, 0, 0, 3, 3, 'b1d8f0fc-d16d-440e-8b9b-863b4c2bff84', 0, '', 'CmrTPacR3ltT HCOCU1TvXfvZ', 'us::erin::', 1, '01a2c8e8-f71d-7233-8518-ca9c242535ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-f788-7d56-883d-5e25f69735ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e8-f788-7d56-883d-5e25f69735ad', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1798667040648, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798667040908, 1798667040668, 1798667040908, 0, 0, 0, 10, 10, '07dbfcb0-1cc4-4123-b321-37d36ecccc44', 0, '', 'tPnqRknPmdor 1PXtMAstiwc7 5-lU2bR8KP2f _068jS8kIL8l hqEHl-XiMhZT -bwDpwDxtJpE VJ-9LYil5R93 iawdxwM77jpT', 'us::erin::', 3, '01a2c8e8-f788-7d56-883d-5e25f69735ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e8-f896-7af2-9039-de34c01935ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e8-f896-7af2-9039-de34c01935ad', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1798667040922, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798667042950, 1798667042944, 1798667042950, 0, 0, 0, 6, 6, '7b9f5ac4-c3ca-4bfc-95df-fee989f43a6f', 0, '', 'BJuM1UVCWGqG IUvNNaMvHEPy VU8NWaFtQPs7 mDiXV7bTObZ5', 'us::erin::', 2, '01a2c8e8-f896-7af2-9039-de34c01935ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-00a0-778c-aabe-e609936135ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-00a0-778c-aabe-e609936135ad', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1798667042980, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798667044986, 1798667044969, 1798667044986, 0, 0, 0, 10, 10, 'e66f52cb-b4ea-4674-9070-5bac560170bd', 0, '', '_zMP20mnjGhm aU8ge5IVI9Na T_2xhRPZhXe3 cmKu_OFlyW5b AS-oBqAuEUKa pnyGgKdQcC4y cytQD31VXCdh', 'us::erin::', 3, '01a2c8e9-00a0-778c-aabe-e609936135ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-08d5-735d-bff7-0724cfe335ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-08d5-735d-bff7-0724cfe335ad', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1798667045077, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798667045092, 1798667045088, 1798667045092, 0, 0, 0, 2, 2, '92222542-1f5b-4738-9d15-21b07eb9b962', 0, '', 'ogYaNGjsuMo0 s9pDt6txo9rq', 'us::erin::', 1, '01a2c8e9-08d5-735d-bff7-0724cfe335ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-08f5-7a2f-977e-70f402e335ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-08f5-7a2f-977e-70f402e335ad', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1798667045109, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"H4IWV3F5J5ZQFPUY"}', 'queued', '', 1798667045156, 1798667045149, 0, 0, 0, 0, 3, 3, 'e0893cd4-19fa-43a5-9276-3334e842c427', 0, '', 'REyWwcxBRePR Fhqr9J3e3F6I', 'us::erin::', 1, '01a2c8e9-08f5-7a2f-977e-70f402e335ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0931-7350-8efb-444e5ebd35ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0931-7350-8efb-444e5ebd35ad', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1798667045169, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"HRHY5G4D5AXO2C3V"}', 'queued', '', 1798667045296, 1798667045181, 0, 0, 0, 0, 7, 7, '01529510-eb3b-4804-9dbd-ec91a4bc278e', 0, '', 'SGatBMy-C61F 02W5y5Z7Q0hJ 9foM47rnpH4i 3ndemICmbOgS 6Yx82oxwwS1s', 'us::erin::', 2, '01a2c8e9-0931-7350-8efb-444e5ebd35ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0a71-7980-9760-62b14a7f35ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0a71-7980-9760-62b14a7f35ad', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1798667045489, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798667045524, 1798667045490, 1798667045524, 0, 0, 0, 2, 2, 'f31f7561-3469-4976-9e8a-4e83bfb9d03f', 0, '', 'WklBIK5b7ejS bsQldMHoL8KL', 'us::erin::', 1, '01a2c8e9-0a71-7980-9760-62b14a7f35ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1798667045798, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798667045842, 1798667045804, 0, 0, 0, 0, 2, 2, '5cfa20ed-ab7d-4652-8c8f-f31e6719d1d0', 0, '', 'WkqzdMd-VQcC', 'us::erin::', 1, '01a2c8e9-0ba6-7dbd-8533-b4b077d535ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0de9-7ae9-b53a-b291096035ad', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2c8e9-0de9-7ae9-b53a-b291096035ad', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1798667046377, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798667046377, 0, 0, 0, 0, 0, 1, 1, 'afbef0fc-1faf-4535-bdc5-313dd2a20a09', 0, '', '', 'us::erin::', 0, '01a2c8e9-0de9-7ae9-b53a-b291096035ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0e67-7871-b9c9-641f6ddf3bc3', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2c8e9-0e67-7871-b9c9-641f6ddf3bc3', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2c8e9-0de9-7ae9-b53a-b291096035ad/1"}', '\x', 1798667046503, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', '000899e1-228e-4675-a4db-04c53b3f2513', '833f923d486e93d4', 'ag::acme::dormant::1', '7c6e38729bff19dffffb9e659ebe103c640648382a225fad33ffebb9b2f7fdcf', 'vm', '', '', '', '', 1798667046559, 0, 0, 0, 0, 1798670646526, 3, 3, 'e9fef29a-1431-4cb0-80c2-e78a58a73d0c', 0, '', '4RCKoaLujMHz', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1798667045643, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"HB3VG3IT56ATJIPC"}', 'queued', '', 1798667045702, 1798667045647, 0, 0, 0, 0, 2, 2, 'b3dc1153-4b7c-40f1-a6ef-e0c1d0c31813', 0, '', 'HeY9DCxnarSk', 'us::erin::', 1, '01a2c8e9-0b0b-74ec-bcab-8ba3b6a635ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0c93-70fa-9428-09e96e5135ad', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2c8e9-0c93-70fa-9428-09e96e5135ad', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1798667046035, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798667046154, 1798667046100, 0, 0, 0, 0, 5, 5, 'a7d4dab0-dbd6-4544-95cb-e821528b45f6', 0, '', 'day1Nc3NxrgF R98uLBjQjQb7 oxa6Q1VhwspS', 'us::erin::', 1, '01a2c8e9-0c93-70fa-9428-09e96e5135ad', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c8e9-0d66-7ed3-92f5-fbe5329535ad', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2c8e9-0d66-7ed3-92f5-fbe5329535ad', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1798667046247, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798667046247, 0, 0, 0, 0, 0, 1, 1, 'a623d075-99e0-403a-85cd-3d58dc59b38a', 0, '', '', 'us::erin::', 0, '01a2c8e9-0d66-7ed3-92f5-fbe5329535ad', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798667035774382 11625 30', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1798667035996493 11625 31', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798667040427214 11625 33', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798667045067217 11628 36', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798667004820, 'compat', NULL, 0, 1);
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
