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
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 1, 1798581933904, 'vm-32104', 'connect', 'ag::acme::go::1', 'connect', '96569497-5fd0-47a2-afe4-cb1c7e392c77', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 2, 1798581936962, 'vm-32104', 'connect', 'ag::acme::python::1', 'connect', '39a4b5f0-8f19-4a93-a2b8-01ae0e748657', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 3, 1798581940526, 'vm-32104', 'connect', 'ag::acme::typescript::1', 'connect', 'e9d43224-57b4-4734-8ee9-a2d383793e0d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 4, 1798581978767, 'vm-32104', 'connect', 'ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', 'connect', '4ce783d9-243b-4cb5-a946-f3cae174a37a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 5, 1798581978933, 'vm-32104', 'connect', 'ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', 'connect', '77234a2c-5c21-4403-b417-903ee692b530', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 6, 1798581979761, 'vm-32104', 'connect', 'us::erin::main', 'connect', 'bcc7bc14-ad58-404d-88e4-bd3cbab6aa6c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 7, 1798581979822, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 2);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 8, 1798581980138, 'vm-32104', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 9, 1798581980592, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2c3d7-0da2-73bf-847a-01a67f635859', 2);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 10, 1798581980798, 'vm-32104', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2c3d7-0e4b-756d-8993-cca97add5859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 11, 1798581981080, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2c3d7-0f6b-76da-b444-320416db5859', 2);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 12, 1798581981484, 'vm-32104', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2c3d7-10c4-78e1-9157-4893d68c5859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 13, 1798581982415, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 2);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 14, 1798581982699, 'vm-32104', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 15, 1798581983246, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c3d7-17fa-7426-8b41-81c68b235859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 16, 1798581984952, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 2);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 17, 1798581985776, 'vm-32104', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c3d7-21d9-732b-b41d-cdc0320a5859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 18, 1798581987211, 'vm-32104', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c3d7-2784-7264-bed6-f62b12b25859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 19, 1798581987295, 'vm-32104', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2c3d7-27a2-7288-8d12-2e8896ec5859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 20, 1798581987728, 'vm-32104', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2c3d7-2968-71c5-b95b-a654f65e5859', 2);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 21, 1798581987781, 'vm-32104', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2c3d7-29aa-73ec-b71c-5492ff995859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 22, 1798581988792, 'vm-32104', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2c3d7-2d52-7313-a5fa-b7a62c895859', 1);
INSERT INTO public.audit VALUES ('b1cdf448ac553641', 23, 1798581991576, 'vm-32104', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2c3d7-3886-758e-81d9-be87d8485859', 2);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798581933961, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798581933961, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798581937006, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798581937006, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798581940946, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798581940946, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'pydantic', '', 'queue', 1798581979672, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'langgraph', '', 'queue', 1798581979672, 0);
INSERT INTO public.call_journal VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 1, 'acme', '\xbbd60b8c1bf93246dcafde4f67d46425', '', '09de9f6f-248a-444e-a620-2e61707be706', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dd94e030170010a1b0806120a737465703a7061792330520b20a696dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 1, 'acme', '\x4bd144338606a02c902b87d8bce66468', '', '708f7907-240b-4232-bf5c-6536e3b0ea61', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dd94e030170010a1b0806120a737465703a7061792330520b208696dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 2, 'acme', '\xcffa8696be9f87215176dc5b9856a8e8', '', '36ff0827-d485-4a69-b994-e7684c836c9d', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a23301873209797dc9eac342880dddb0135010000006dd94e03017001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 1, 'acme', '\x9c607b9f69bad277e85818e8833c3795', '', 'f0fa1bc4-7cf8-4bf3-9346-02d66720e460', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dd94e030170010a1b0806120a737465703a7061792330520b208a98dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 2, 'acme', '\xed617552a43cabba164746c08c6c46ec', '', 'd581cb03-7b67-4901-89af-8da87850b2e5', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e23301809350100000038036dd94e030170010a180806120b737465703a7363616e2330520720ba99dc9eac34');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 3, 'acme', '\x05e1c436fb621b5b776e525f1b78af5d', '1.6.1798581980425', 'ddd44409-fa9b-4071-8f0d-d3b090c09a58', 2, 978, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616dd94e030170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020899adc9eac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938353831393830343235');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 2, 'acme', '\x7e7c832ff3755c6c51b725dba4b79709', '', 'e8d737ee-dcdd-4256-9312-fd21b38aaa2c', 1, 2103, 1854, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a3c080112286368696c643a66643838643365663762656635376462313738316630313533303666376265392330186e350100000038036dd94e030170010a5b080212286368696c643a66643838643365663762656635376462313738316630313533303666376265392330522d0a2430316132633364372d306262362d376333372d616132362d63346437323939663538353920f897dc9eac340a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233035010000006dd94e030170010a770802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233052420a37122430316132633364372d306262362d376333372d616132362d6334643732393966353835391a0f08011001180138d097dc9eac34400120d097dc9eac3440010a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233135010000006dd94e030170010a790802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233152440a37122430316132633364372d306262362d376333372d616132362d6334643732393966353835391a0f080210011801388b98dc9eac344002208b98dc9eac34380140020a410801122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302332180335010000006dd94e030170010a80010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302332524b0a3e122430316132633364372d306262362d376333372d616132362d6334643732393966353835391a160803100118023207706179696e673b389398dc9eac34209398dc9eac34380240030a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233335010000006dd94e030170010a85010802122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233352500a43122430316132633364372d306262362d376333372d616132362d6334643732393966353835391a1b080410011802320c7061696420313020e282ac3b38a198dc9eac3420a198dc9eac34380340040a410801122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302334180135010000006dd94e030170010aba020802122f726561643a6368696c643a6664383864336566376265663537646231373831663031353330366637626539233023345284020af601122430316132633364372d306262362d376333372d616132362d6334643732393966353835391acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d38f798dc9eac348a0a85010a203262366236623763336139353037613039396261653736316463323435663336122430316132633364372d306262362d376333372d616132362d6334643732393966353835391a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420f798dc9eac34380440050a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233535010000006dd94e030170010ac1010802122f726561643a6368696c643a666438386433656637626566353764623137383166303135333036663762653923302335528b010a7e122430316132633364372d306262362d376333372d616132362d6334643732393966353835391a560806100118013205536869703f389f9adc9eac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c104b33484350504437373447454c364754209f9adc9eac34380540060a3f0801122f726561643a6368696c643a66643838643365663762656635376462313738316630313533303666376265392330233635010000006dd94e03017001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 1, 'acme', '\x63ce26725e04c27f5057ee401983185d', '', 'aa4b31dc-cd67-46aa-bffa-e2674e751dc2', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dd94e030170010a1b0806120a737465703a7061792330520b20e39bdc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 1, 'acme', '\xf3bd91efea1f4598f9711b7918c81213', '', 'b5e27887-e3da-40ef-9cd6-8d8e846f48c7', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dd94e030170010a1b0806120a737465703a7061792330520b20cd9cdc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 1, 'acme', '\xd83073d0f15a0fb6e7047402dc927fc6', '', 'cff549c9-27e7-4fb5-91c1-1d3d447c3ae1', 1, 249, 249, 0, '\x0a1a0801120a737465703a706179233035010000006dd94e030170010a1b0806120a737465703a7061792330520b20c79ddc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 2, 'acme', '\x27584b11bccbacb7200cd5e14ed83f5c', '', '9451bf08-81df-42da-8e85-f4740febca50', 2, 524, 275, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a1f0801120b737465703a7363616e23301827350100000038036dd94e030170010a180806120b737465703a7363616e2330520720859edc9eac34');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 3, 'acme', '\xf47726427ac2f24f02a9636b4c43441d', '1.6.1798581980952', '64366762-d0f1-4b47-8f47-84d4725af1eb', 2, 978, 454, 0, '\x0a0f0802120b737465703a7363616e23300a7b0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330350100000038024214080d12103fecafa5be778d76c2d46198edbae6df4a2033613537316161323833303364363034343534656361346336363430643662616dd94e030170010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020989edc9eac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938353831393830393532');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 2, 'acme', '\x2ff1986bb648684d8df00c4cf7a45fa4', '', '2992bacf-f3c1-4e82-b2f3-2840575d912c', 1, 505, 256, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2608011208736c6565703a2330183a208f9edc9eac342880dddb0135010000006dd94e03017001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 1, 'acme', '\xfbc23ec52eb6d12d3197cff34b64d1ba', '', '84980d39-95c2-46af-ae93-7e3394f37963', 1, 248, 248, 0, '\x0a190801120a737465703a7061792330180120a39fdc9eac3460010a1b0806120a737465703a7061792330520b20a49fdc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 1, 'acme', '\x370c29be0cfbd5f2c9654d709fe973f2', '', 'ddd78cf6-b166-4d20-aa70-2d4634a30877', 1, 248, 248, 0, '\x0a190801120a737465703a7061792330180120c69fdc9eac3460010a1b0806120a737465703a7061792330520b20e39fdc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 2, 'acme', '\x84d017a9507427f0847377577a94a4da', '', '93ef6eb1-0088-4641-bf23-a148b0945fb8', 1, 508, 260, 0, '\x0a150802120a737465703a706179233020df9fdc9eac340a0908041886024202080d0a2008011208736c6565703a233018cb0120a9a1dc9eac342880dddb013501c41138');
INSERT INTO public.call_journal VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 1, 'acme', '\x9c4999453b9627405b3c4a3984fcb99e', '', 'e2588880-e501-4bcf-9a8d-651c9e6b562b', 1, 248, 248, 0, '\x0a190801120a737465703a7061792330180120ffa2dc9eac3460010a1b0806120a737465703a7061792330520b208fa3dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 2, 'acme', '\x74f3511afad46f98d56719c0dfd567e7', '', 'a86f586d-5e14-4b86-9bc6-133ebb3eff70', 2, 533, 285, 0, '\x0a150802120a737465703a706179233020e8a3dc9eac340a09080418e0014202080d0a1f0801120b737465703a7363616e2330187c20e4a4dc9eac343501c4113838030a180806120b737465703a7363616e2330520720a1a7dc9eac34');
INSERT INTO public.call_journal VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 3, 'acme', '\xf1dec6be545cb714f432c73088d90fec', '1.6.1798581982176', '53666d07-34b8-41fa-9fa1-45499e4562c9', 2, 998, 465, 0, '\x0a160802120b737465703a7363616e233020e0a7dc9eac340a7f0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180120e0a7dc9eac3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a20336135373161613238333033643630343435346563613463363634306436626160010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020e0a7dc9eac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938353831393832313736');
INSERT INTO public.call_journal VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 1, 'acme', '\x0679a1458679cbbed080b4dc59f6e325', '', 'cd18f87f-0396-4c9b-a0c7-604c5a93457c', 1, 248, 248, 0, '\x0a190801120a737465703a7061792330180120e4a9dc9eac3460010a1b0806120a737465703a7061792330520b2088aadc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 1, 'acme', '\x4d3058ca712a1224d1f450005c27799c', '', '957f67d0-5d8b-4681-a7ce-20501bcf993f', 1, 248, 248, 0, '\x0a190801120a737465703a7061792330180120c6aadc9eac3460010a1b0806120a737465703a7061792330520b20cfaadc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 2, 'acme', '\xd4452ead44410e300dd1bc1049f1b606', '', '37a9c989-67f1-4840-9271-bcc0229c0793', 2, 508, 269, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a190801120b737465703a7363616e233018d5053501c4113838030a180806120b737465703a7363616e23305207208cbadc9eac34');
INSERT INTO public.call_journal VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 1, 'acme', '\xf84e19421c38107c4b77b4b11266294d', '', 'fa1f9095-248b-413a-9b58-f0df5c17c59b', 1, 239, 239, 0, '\x0a100801120a737465703a706179233060010a1b0806120a737465703a7061792330520b20d9bedc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 1, 'acme', '\xe1a7f404fcc5be7dc21233d494cf4d7a', '', 'df463451-a319-4e4c-a431-625f72df1911', 1, 239, 239, 0, '\x0a100801120a737465703a706179233060010a1b0806120a737465703a7061792330520b20aebedc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 2, 'acme', '\xebce12ef4d1f7cfdfaad9dac457bb21f', '', '6ce07100-d612-43b9-8285-467e3d124906', 1, 2180, 1932, 0, '\x0a150802120a737465703a706179233020a4a0dc9eac340a09080418e4014202080d0a3d080112286368696c643a30656361366264363464383833386139623031363364646361373863353838372330188a0120aea1dc9eac343501c4113838030a5b080212286368696c643a3065636136626436346438383338613962303136336464636137386335383837233020c4a2dc9eac3452260a2430316132633364372d313063342d373865312d393135372d3438393364363863353835390a430801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302330180920dca2dc9eac34355ec5f61460010a7e0802122f726561643a6368696c643a3065636136626436346438383338613962303136336464636137386335383837233023302084a3dc9eac3452420a37122430316132633364372d313063342d373865312d393135372d3438393364363863353835391a0f08011001180138fba1dc9eac34400120fba1dc9eac3440010a430801122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233118012084a3dc9eac3435b5088e0660010a80010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233120b0a3dc9eac3452440a37122430316132633364372d313063342d373865312d393135372d3438393364363863353835391a0f08021001180138d8a2dc9eac34400220d8a2dc9eac34380140020a430801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302332180120b0a3dc9eac34352338897160010a87010802122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302332209ea4dc9eac34524b0a3e122430316132633364372d313063342d373865312d393135372d3438393364363863353835391a160803100118023207706179696e673b38c7a3dc9eac3420c7a3dc9eac34380240030a430801122f726561643a6368696c643a3065636136626436346438383338613962303136336464636137386335383837233023331801209fa4dc9eac3435996980e860010a8c010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233320cca4dc9eac3452500a43122430316132633364372d313063342d373865312d393135372d3438393364363863353835391a1b080410011802320c7061696420313020e282ac3b38a3a4dc9eac3420a3a4dc9eac34380340040a430801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302334180120cca4dc9eac34350f59879f60010ac1020802122f726561643a6368696c643a3065636136626436346438383338613962303136336464636137386335383837233023342094a5dc9eac345284020af601122430316132633364372d313063342d373865312d393135372d3438393364363863353835391acd010805100118032a0a746578742f706c61696e32295b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d3886a5dc9eac348a0a85010a203438643631396264613337373633343138633064336139393866633662346364122430316132633364372d313063342d373865312d393135372d3438393364363863353835391a0b726563656970742e747874220a746578742f706c61696e2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a7496682442086a5dc9eac34380440050a430801122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233518052099a5dc9eac3435accce30160010ac8010802122f726561643a6368696c643a30656361366264363464383833386139623031363364646361373863353838372330233520ada8dc9eac34528b010a7e122430316132633364372d313063342d373865312d393135372d3438393364363863353835391a560806100118013205536869703f3891a8dc9eac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c10475832374634324654554344334658582091a8dc9eac34380540060a430801122f726561643a6368696c643a306563613662643634643838333861396230313633646463613738633538383723302336180120ada8dc9eac34353afce4766001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 1, 'acme', '\x1d3df52f4c66d4c4461459c53b91687a', '', '79f1f9b3-334b-44d5-add7-7a3ea39820b7', 1, 248, 248, 0, '\x0a190801120a737465703a7061792330180720b8acdc9eac3460010a1b0806120a737465703a7061792330520b20beacdc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 2, 'acme', '\x3eb180bccf2e70329adbd255fd49b702', '', 'a33b20de-a464-4335-aa91-2daa2d959af5', 1, 508, 260, 0, '\x0a150802120a737465703a706179233020dcacdc9eac340a09080418b6014202080d0a2008011208736c6565703a233018880120e7addc9eac342880dddb013501c41138');
INSERT INTO public.call_journal VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 2, 'acme', '\x3ba88712fa886b96fd5ab3640141bc50', '', '9ebc1d93-8a04-4109-a9c8-eb05dc74dec7', 2, 534, 286, 0, '\x0a150802120a737465703a706179233020f9aadc9eac340a09080418c0014202080d0a200801120b737465703a7363616e2330188b012085acdc9eac343501c4113838030a180806120b737465703a7363616e233052072093afdc9eac34');
INSERT INTO public.call_journal VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 3, 'acme', '\x054b6827bc8d0623d5e7bf816fada76a', '1.6.1798581983154', '8f44879b-6597-4773-9b03-0a59993e5e3a', 2, 999, 465, 0, '\x0a160802120b737465703a7363616e233020b1afdc9eac340a7f0801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d5268717446724441573559342330180120b2afdc9eac3435e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a20336135373161613238333033643630343435346563613463363634306436626160010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020b2afdc9eac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938353831393833313534');
INSERT INTO public.call_journal VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 1, 'acme', '\xffffdce9d8d88d95563d3024cf06a9d0', '', 'a82b1ed7-0d46-4622-94d9-f990c53c150d', 1, 239, 239, 0, '\x0a100801120a737465703a706179233060010a1b0806120a737465703a7061792330520b20cbb3dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 3, 'acme', '\xc8870d5d002b67f5da5661470824376e', '1.6.1798581984695', 'f0e5997f-955d-44e2-95ae-8b5a3d2db168', 2, 957, 449, 0, '\x0a0f0802120b737465703a7363616e23300a760801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a20336135373161613238333033643630343435346563613463363634306436626160010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020b7bbdc9eac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938353831393834363935');
INSERT INTO public.call_journal VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 2, 'acme', '\xe19926b10345e7ff638ee0afb63bb7ac', '', '332f02ed-683f-42be-8ecf-a4e710199ff3', 2, 508, 269, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a190801120b737465703a7363616e233018d7043501c4113838030a180806120b737465703a7363616e2330520720a1cbdc9eac34');
INSERT INTO public.call_journal VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 3, 'acme', '\xe763a3b24ca3eebf9f0983475bdb69a6', '1.6.1798581986785', '5a2e385a-2858-451b-b5f4-2dd4b07e5320', 2, 957, 449, 0, '\x0a0f0802120b737465703a7363616e23300a760801123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233035e84cd54f38024214080d12103fecafa5be778d76c2d46198edbae6df4a20336135373161613238333033643630343435346563613463363634306436626160010a650805123161736b3a6c5f71442d71734c336b39684632676577473049776d50777356614436524d526871744672444157355934233020e1cbdc9eac344214080d12103fecafa5be778d76c2d46198edbae6df4a11312e362e31373938353831393836373835');
INSERT INTO public.call_journal VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 2, 'acme', '\x62ad3c5a697bbf73dc7b33ed524cfa63', '', 'a8b7d084-7bda-4722-b8db-59da04fba42d', 1, 1904, 1665, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a36080112286368696c643a3934356266653965326466323039396661643239613035363837303332663134233018f5043501c4113838030a54080212286368696c643a3934356266653965326466323039396661643239613035363837303332663134233052260a2430316132633364372d323164392d373332622d623431642d6364633033323061353835390a3a0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023303584575b2f60010a88010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233052530a48122430316132633364372d323164392d373332622d623431642d6364633033323061353835391a0f08011001180138e4c3dc9eac3440011a0f08021001180138cac5dc9eac34400220cac5dc9eac3440020a3a0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233135e5ec586360010a80010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302331524b0a3e122430316132633364372d323164392d373332622d623431642d6364633033323061353835391a160803100118023207706179696e673b38d7c9dc9eac3420d7c9dc9eac34380240030a3a0801122f726561643a6368696c643a3934356266653965326466323039396661643239613035363837303332663134233023323573dc5f1460010a85010802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233252500a43122430316132633364372d323164392d373332622d623431642d6364633033323061353835391a1b080410011802320c7061696420313020e282ac3b38c6cadc9eac3420c6cadc9eac34380340040a3a0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233335c98d568d60010ad6020802122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233352a0020a9202122430316132633364372d323164392d373332622d623431642d6364633033323061353835391ae9010805100118032a0a746578742f706c61696e32375b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d38c9cbdc9eac348a0a93010a203562636631333262616662616263393832633138643338333633653936353338122430316132633364372d323164392d373332622d623431642d6364633033323061353835391a0b726563656970742e74787422186170706c69636174696f6e2f6f637465742d73747265616d2809322083eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a74966824420c9cbdc9eac34380440050a3a0801122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334355fbd51fa60010ac1010802122f726561643a6368696c643a393435626665396532646632303939666164323961303536383730333266313423302334528b010a7e122430316132633364372d323164392d373332622d623431642d6364633033323061353835391a560806100118013205536869703f38d9cddc9eac344006e2082a0a106170706c69636174696f6e2f6a736f6e120d7b22616d6f756e74223a31307d1a037965731a026e6fc20c104142353437543535594d55434d4d554820d9cddc9eac34380540060a3a0801122f726561643a6368696c643a39343562666539653264663230393966616432396130353638373033326631342330233535fc2835646001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '3e81e2c5-3bd8-42f9-b052-7df0f9a8f75c', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', '4f83062c-b442-4d3e-80cb-ea3053aadf80', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', '97c12039-1aa7-4507-a9a8-76a0e054887a', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 2, 'acme', '\x043fc793a1e5fea857eec932d29204fb', '', '8a57a87b-84f7-4812-b49b-29fea4b75285', 1, 489, 250, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2008011208736c6565703a233018c7042082c3dc9eac342880dddb013501c41138');
INSERT INTO public.call_journal VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 1, 'acme', '\xbc495fcf45082bd05cfd6842d10eb44d', '', '0402f5da-0a31-462c-969d-f150a4b37819', 1, 239, 239, 0, '\x0a100801120a737465703a706179233060010a1b0806120a737465703a7061792330520b20d9c7dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 1, 'acme', '\x823b3101c3c3838542f127434fd590ab', '', 'f48ed853-3675-4ac3-9768-86f2a91e3ad4', 1, 239, 239, 0, '\x0a100801120a737465703a706179233060010a1b0806120a737465703a7061792330520b20ddd0dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '4a43cefe-5b81-4be1-b556-2f493dc9c88c', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', 2, 'acme', '\xf760ba05d3f09e1b127e4501671fabe5', '', '71f8a81c-d910-46d1-b11a-84b35a0d3772', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2035656530636232612d613339632d336266342d333632372d303431616263663064396335233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', 'e7d4102d-b553-438e-8441-4606df7d46ca', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', 2, 'acme', '\x57fda892141668cf9e357157a2cbcf12', '', 'fbf4c388-d954-4113-8017-e79fbb7dd85c', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2034353432656263612d343063302d623234372d343762652d393164626436393365383236233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 1, 'acme', '\x1c20d46e9ac296aea8b55e11d3e8b7de', '', '9ca03e68-be43-4f2b-9ceb-6f814f2d7092', 1, 239, 239, 0, '\x0a100801120a737465703a706179233060010a1b0806120a737465703a7061792330520b20e0d4dc9eac342801300d');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '4fc2df26-1921-4b0d-b058-df03b2f7ab38', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 2, 'acme', '\xc256bc8235226d6c0f7f699445bdcff0', '', '6a6d5323-131c-4b83-95a2-c715e1e0e350', 1, 464, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2034643432313965322d373737392d323362372d396330342d323039366564376661313363233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 3, 'acme', '\x887c4818f8be1b2a230f7540e26da3ef', '', 'e3d12035-1365-4cfc-92ad-b2815419f902', 2, 720, 256, 0, '\x0a3e08061236737465703a6e6f646520746f6f6c732037363230626565652d623439382d653861332d356565332d363932333662393839373235233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 4, 'acme', '\xbbe8bd9075e71d9b726853a6d1d7ab6c', '', '3217ce6f-bf10-451d-bb3b-02b5851a0dbc', 3, 976, 256, 0, '\x0a3e08061236737465703a6e6f6465206d6f64656c2031323136356632332d323431642d313563372d666637392d633236396239643662653032233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 5, 'acme', '\x04070aa6861b1e2171e9a9124a92c976', '', '8e10867f-5a11-40d1-a9da-16b35970a9ad', 3, 1184, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 2, 'acme', '\x29755c8baae6f04043888765a44f1159', '', '35951eb0-8764-498e-8b2f-3532475b1214', 1, 489, 250, 0, '\x0a0e0802120a737465703a70617923300a0608044202080d0a2008011208736c6565703a233018b30220dad6dc9eac342880dddb013501c41138');
INSERT INTO public.call_journal VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 6, 'acme', '\x0dc30f677430bb60f593b50f8c9b7af7', '', '9eeccea3-fac9-46b6-b051-18d8b1aa32c8', 3, 1392, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '787b3be7-380f-4df2-8752-2291275e3406', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 2, 'acme', '\x18f52480edaa1005deed039c3628a3e8', '', 'aab0c6f6-5e4e-4bca-81b0-278a7d6beeed', 1, 471, 263, 0, '\x0a450806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d20343962633232306366353661333833312031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 3, 'acme', '\x3058f6c1e06f90bed8b8988b78d124fc', '', 'f40837ae-78e5-465e-8c35-5152a92ce74b', 1, 679, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 1, 'acme', '\x597ec5724132f9038bc82c45050a4300', '', '3834ff45-7cd9-49d0-9907-b780b9b9a2d2', 0, 208, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 2, 'acme', '\x7b622f97dfb265362a866fbf8299843e', '', 'fd89d532-2e13-46ec-963f-b7c4bc279b48', 1, 469, 261, 0, '\x0a430806123d737465703a726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 3, 'acme', '\x68baa27d1cbb449f03e550ad3383faef', '', '359b9c1b-30ed-4ab4-b893-6d875a4f2396', 1, 677, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 4, 'acme', '\x213275619791c8968d74a29bf9903662', '', '8b730056-c635-4f97-9b24-af6b1bfe276f', 2, 919, 242, 0, '\x0a300806122a737465703a726f756e64203120746f6f6c207061792038323766386337396463313562323038203123305200');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 5, 'acme', '\xf56dd265a2dc417dbc93eba3359788ff', '', 'a6f26428-b631-4637-84ed-3fe0ba15e044', 3, 1168, 249, 0, '\x0a370806122f737465703a726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 6, 'acme', '\x72c329e496e04956170388fd2c468e39', '', 'd3541ab5-6d0c-46ce-9113-705d6d20b862', 4, 1429, 261, 0, '\x0a430806123d737465703a726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331203123305200');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 7, 'acme', '\x939676cf4bf33bf8c9627439f720bf70', '', 'f83cc1bd-403d-4c06-a41f-f4b2546dd87b', 4, 1637, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_journal VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 8, 'acme', '\x8949fc0ff4bb28691ddae07a5ac857e9', '', '2ea08608-ecde-45e1-8172-1a3d250a0dba', 4, 1845, 208, 0, '\x0a0e080612067075743a233052022801');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2c3d7-27a2-7288-8d12-2e8896ec5859', 'langgraph/#01798581987616/01a2c3d7-27a2-7288-8d12-2e8896ec5859/0cbfb5df4f580501/1/00000', 9223372036854775807, 0, 2673, '\x9596c4426495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f23a7f8e46d58b7df4b44576b5ed5e3c501f53d92a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d323761322d373238382d386431322d326538383936656335383539b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f65373336326332312d386562332d343965302d623664632d323037336335353037656131aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132633364372d323761322d373238382d386431322d326538383936656335383539c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230336434312d383238392d363635622d383030302d623137646138626338366539c40f232d8ae752ed4e0cc969438ef48313c40f23ef43ea1f3c5b32fd0c204dd8e50ec41d6c92c4083da676616c756573c40f236bb5d816f00f6d8216bea89014fec40a3d92a664656c74617390c501ff3d81a86d6573736167657381a47475726e92c4fe6d73677061636b00c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d323761322d373238382d386431322d326538383936656335383539b36d6f64656c5f76616c69646174655f6a736f6ec4eb6d73677061636b00c7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f65373336326332312d386562332d343965302d623664632d323037336335353037656131aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132633364372d323761322d373238382d386431322d326538383936656335383539c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032362d31322d32395432323a30363a32372e3631353331382b30303a3030a26964d92431663230336434312d383337392d363835342d383030312d643533323636316566333731ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132633364372d323761322d373238382d386431322d326538383936656335383539d9287368617265642f76616c75652f30313739383538313938373335356562633964342f746872656164c4283d91d92430316132633364372d323761322d373238382d386431322d326538383936656335383539a76561726c696572c40f3d91ac656263396434313737333065d9267368617265642f76616c75652f30313739383538313938373335356562633964342f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938373335356562633964342f6d65737361676573c40f23c275dcf5cb63320cf6ed1445dbb4d971636865636b706f696e742f65626339643431373733306530373138306430656130616531666163616461372f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383337392d363835342d383030312d643533323636316566333731c40f23d35b7033655e821c619281549d81c3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2968-71c5-b95b-a654f65e5859', 'langgraph/#01798581987883/01a2c3d7-2968-71c5-b95b-a654f65e5859/b103fda5817dfdb1/1/00000', 1, 0, 2480, '\x9595c501c93d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d323936382d373163352d623935622d613635346636356535383539b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f66663231346135362d663165642d346532652d396165342d303137666338656433343066aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4b26497c42f3d92a6746872656164d92430316132633364372d323936382d373163352d623935622d613635346636356535383539c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230336434312d383533662d363462622d383030302d376538346164646631656130c40f2375db7fcbf45355398b390b3526dbc40f2344a45d502532bde0ea7ea8fddc60c40f23c6482f9cd2f6af23cf6b7486b54fc40a3d92a664656c74617390c501bc3d92a676616c75657381a86d6573736167657381a47475726e92c4ba6d73677061636b00c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d323936382d373163352d623935622d613635346636356535383539b36d6f64656c5f76616c69646174655f6a736f6ec4e46d73677061636b00c7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f66663231346135362d663165642d346532652d396165342d303137666338656433343066aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132633364372d323936382d373163352d623935622d613635346636356535383539c501153d92aa636865636b706f696e74c501056d73677061636b0087a17604a27473d920323032362d31322d32395432323a30363a32372e3838323238392b30303a3030a26964d92431663230336434312d383630352d363530352d383030312d613637623639386663663232ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d6573736167657386a6746872656164c4273dd92430316132633364372d323936382d373163352d623935622d613635346636356535383539d9287368617265642f76616c75652f30313739383538313938373736343966646137642f746872656164c4283d91d92430316132633364372d323936382d373163352d623935622d613635346636356535383539a76561726c696572c40f3d91ac396664613764623262643937d9267368617265642f76616c75652f30313739383538313938373736343966646137642f73746570c4033d9101d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938373736343966646137642f6d65737361676573c40f230f89a2f878f8ab40487a7061f834d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383630352d363530352d383030312d613637623639386663663232c40f231ee4f3d8bf95f171d3dbe1dcc22fc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph/#01798581988102/01a2c3d7-2a8a-7867-a201-8ca72a135859/59139ff82123d18e/1/00000', 9223372036854775807, 0, 1944, '\x9595c4e13d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d326138612d373836372d613230312d386361373261313335383539b36d6f64656c5f76616c69646174655f6a736f6ec4b26497c42f3d92a6746872656164d92430316132633364372d323936382d373163352d623935622d613635346636356535383539c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230336434312d383765372d366531312d383030322d353937373661613631333335c40f23df90df69737b6981a24d61e64fefc40f23ea4db77e4c7fc926aba8cbf03caec40f23d2acde9a53fbf880e5bef091a499c40a3d92a664656c74617390c4eb3d92a676616c75657382a86d6573736167657381a47475726e91c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d326138612d373836372d613230312d386361373261313335383539b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657003a7706172656e747380ab6165746865725f63616c6cd92430316132633364372d326138612d373836372d613230312d386361373261313335383539c5010c3d92aa636865636b706f696e74c4fd6d73677061636b0087a17604a27473d920323032362d31322d32395432323a30363a32382e3039393834392b30303a3030a26964d92431663230336434312d383831382d363862652d383030332d623763646139373339613537ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7383a86d6573736167657303a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e82a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d6573736167657385a76561726c696572c40f3d91ac653632663965633731646432d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938383035316536326639652f6d65737361676573c40f23320704bdb6e0f1ca8d5835d5a1ccd9267368617265642f76616c75652f30313739383538313938383035316536326639652f73746570c4033d9103d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383831382d363862652d383030332d623763646139373339613537c40f23af4dc79728cf62e774eac26c5141a6746872656164c4273dd92430316132633364372d323936382d373163352d623935622d613635346636356535383539c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph/#01798581988146/01a2c3d7-2a8a-7867-a201-8ca72a135859/e66b3244baaa6088/1/00000', 9223372036854775807, 0, 3010, '\x9599c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f232fc6b815e1a6dcb4e8a01b485245c4356c93c40f23b0c1ac76203dd078f7294f52c251c40f232316c71ca4280bbc4ce385a17c6ec40f23d27ab61cc48ba5771cedaac8ce18c5012c3dc501286d73677061636b00c8011c0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9203764363065353265326434643161366134393434346634613937653934613632ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec501093dc501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f31316333663331392d333532612d343463372d393733342d316664396639333631656337aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4bb3dc4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d326138612d373836372d613230312d386361373261313335383539b36d6f64656c5f76616c69646174655f6a736f6ec4b26497c42f3d92a6746872656164d92430316132633364372d323936382d373163352d623935622d613635346636356535383539c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230336434312d383831382d363862652d383030332d623763646139373339613537c40f23026d25eb838f653b5eb32956fea1c40f235483b3960b1c109008154cf23931c40f23bea463c30e6f2b2e57f224683380c40a3d92a664656c74617390c501f33d92a676616c75657382a86d6573736167657381a47475726e92c4b86d73677061636b00c7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132633364372d326138612d373836372d613230312d386361373261313335383539b36d6f64656c5f76616c69646174655f6a736f6ec501056d73677061636b00c7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f31316333663331392d333532612d343463372d393733342d316664396639333631656337aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a746f6f6c73c4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657004a7706172656e747380ab6165746865725f63616c6cd92430316132633364372d326138612d373836372d613230312d386361373261313335383539c501363d92aa636865636b706f696e74c501266d73677061636b0087a17604a27473d920323032362d31322d32395432323a30363a32382e3134313636342b30303a3030a26964d92431663230336434312d383837652d363861352d383030342d346533373434613137646534ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657304a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c04af6272616e63683a746f3a746f6f6c7304ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d6573736167657384d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938383035316536326639652f6d65737361676573c40f23843b7501e57b93e30c61b4e4835ed9267368617265642f76616c75652f30313739383538313938383035316536326639652f73746570c4033d9104d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383831382d363862652d383030332d623763646139373339613537c0d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383837652d363861352d383030342d346533373434613137646534c40f2325b84930443e97dabef16bef2d51c2c2d92f6e6f6465206d6f64656c2034643432313965322d373737392d323362372d396330342d323039366564376661313363');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph/#01798581988207/01a2c3d7-2a8a-7867-a201-8ca72a135859/97942698ddc473d5/1/00000', 9223372036854775807, 0, 2101, '\x9597c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23ebe6c1dcdc12e8fd5400f7f3a21bc4356c93c40f23b0c1ac76203dd078f7294f52c251c40f232316c71ca4280bbc4ce385a17c6ec40f23fa4058fd94b3e547d4e72ba42e7ac4e93dc4e66d73677061636b00c7db0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74a470616964b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9276c635f31356530353332302d333165352d343332652d383333632d623439663630343264343532ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a773756363657373b36d6f64656c5f76616c69646174655f6a736f6ec4c06497c42f3d92a6746872656164d92430316132633364372d323936382d373163352d623935622d613635346636356535383539c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230336434312d383837652d363861352d383030342d346533373434613137646534c40f232f24e5bb4c45a67cf7461e5277c0c40f2331e0b72180544690bf6ea8dcc2eec41d6c92c4083da676616c756573c40f231826f3348c716d3094f5e4d7093ec40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f23ebe6c1dcdc12e8fd5400f7f3a21bc4193d92af6272616e63683a746f3a6d6f64656cc4056e756c6c00c4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657005a7706172656e747380ab6165746865725f63616c6cd92430316132633364372d326138612d373836372d613230312d386361373261313335383539c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032362d31322d32395432323a30363a32382e3230333237382b30303a3030a26964d92431663230336434312d383931342d366638312d383030352d393834396138353030643632ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657305a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c05af6272616e63683a746f3a746f6f6c7305ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c03a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a6d6f64656ca86d6573736167657384d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938383035316536326639652f6d65737361676573c40f23adc3b6373c7da99e581a4cd82ff5d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383931342d366638312d383030352d393834396138353030643632c40f2363f62dc1683858975fabb455395fd9267368617265642f76616c75652f30313739383538313938383035316536326639652f73746570c4033d9105d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383837652d363861352d383030342d346533373434613137646534c0c2c2d92f6e6f646520746f6f6c732037363230626565652d623439382d653861332d356565332d363932333662393839373235');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph/#01798581988280/01a2c3d7-2a8a-7867-a201-8ca72a135859/dde53707fe674309/1/00000', 9223372036854775807, 0, 2547, '\x9599c4c06497c42f3d92a6746872656164d92430316132633364372d323936382d373163352d623935622d613635346636356535383539c40d3d92a96e616d657370616365a0c42f3d92a6706172656e74d92431663230336434312d383931342d366638312d383030352d393834396138353030643632c40f236a8730e6986312788722f47da28cc40f23aa9febc1127f44ee457abebbb6b2c41d6c92c4083da676616c756573c40f23c1ee6231ebc0d77c5b5a91199c32c40a3d92a664656c74617390c44e6492c42f6c92c40a3da86d65737361676573c41f6491c41b6c92c4063da47475726ec40f2385a30349792b11a84ddff971c416c4193d92af6272616e63683a746f3a746f6f6c73c4056e756c6c00c4466c94c40f23b0c1ac76203dd078f7294f52c251c40f232316c71ca4280bbc4ce385a17c6ec40f23fa4058fd94b3e547d4e72ba42e7ac40f235420381926c91450fde8694c7d79c5010b3dc501076d73677061636b00c7fc0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f34316363633632342d333639652d346561392d626132632d663838633334653139623463aa746f6f6c5f63616c6c739184a46e616d65a473686970a46172677380a26964a473686970a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec4633d92a86d65746164617461c4566d73677061636b0084a6736f75726365a46c6f6f70a47374657006a7706172656e747380ab6165746865725f63616c6cd92430316132633364372d326138612d373836372d613230312d386361373261313335383539c5014e3d92aa636865636b706f696e74c5013e6d73677061636b0087a17604a27473d920323032362d31322d32395432323a30363a32382e3235373133332b30303a3030a26964d92431663230336434312d383939382d363732642d383030362d306235343033323532353366ae6368616e6e656c5f76616c75657380b06368616e6e656c5f76657273696f6e7384a86d6573736167657306a95f5f73746172745f5f03af6272616e63683a746f3a6d6f64656c06af6272616e63683a746f3a746f6f6c7306ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f02a56d6f64656c81af6272616e63683a746f3a6d6f64656c05a5746f6f6c7381af6272616e63683a746f3a746f6f6c7304b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23c4c409ae88dac898821e4793490dc4576c95c40f23b0c1ac76203dd078f7294f52c251c40f232316c71ca4280bbc4ce385a17c6ec40f23fa4058fd94b3e547d4e72ba42e7ac40f235420381926c91450fde8694c7d79c40f23bd6af0fcc4e0ceb88e35cb938e16c5012e3dc5012a6d73677061636b00c8011e0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d94d54686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203538313461396164303731633764633531323961323066393331656163643466ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6e84d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383939382d363732642d383030362d306235343033323532353366c40f23c9ffe258ebf24264db2a7a58e6b5d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938383035316536326639652f6d65737361676573c40f2304f1d131ee94615c327a567b4592d971636865636b706f696e742f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383931342d366638312d383030352d393834396138353030643632c0d9267368617265642f76616c75652f30313739383538313938383035316536326639652f73746570c4033d9106c2c2d92f6e6f6465206d6f64656c2031323136356632332d323431642d313563372d666637392d633236396239643662653032');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph/#01798581988347/01a2c3d7-2a8a-7867-a201-8ca72a135859/ebd11a7822e35621/1/00000', 9223372036854775807, 0, 1045, '\x9591c501143d84a47461736bd92434663866666433662d663239332d383663382d663339632d393362326534336530646132a470617468b57e5f5f70726567656c5f70756c6c2c20746f6f6c73a8616e73776572656481d9203764333936663830333663373232663362633436636336353136333432643463c2a67772697465739193fdad5f5f696e746572727570745f5fc4856d73677061636b0091c7790293af6c616e6767726170682e7479706573a9496e7465727275707483a576616c756581a9746f6f6c5f63616c6c82a46e616d65a473686970a9617267756d656e747380a26964d9203764333936663830333663373232663362633436636336353136333432643463af726573706f6e73655f736368656d61c081d98e7772697465732f39666461376462326264393730333062323339663563393535373330626365352f33616231393063633135393766656133333163666434383366356232316237392f31663230336434312d383939382d363732642d383030362d3062353430333235323533662f3264643764346332643966616136323730363432626238636565363762336232c40f23ce5c137d0f18bf6014e7b24e4200c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph/#01798581988389/01a2c3d7-2a8a-7867-a201-8ca72a135859/ec7dc6936aff1e7f/1/00000', 9223372036854775807, 0, 1260, '\x9594c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23a77767ad153531b8e7d12cc4c2a6c4576c95c40f23b0c1ac76203dd078f7294f52c251c40f232316c71ca4280bbc4ce385a17c6ec40f23fa4058fd94b3e547d4e72ba42e7ac40f235420381926c91450fde8694c7d79c40f2363347b2dabaf7c8ab3c5ad664c44c501093dc501056d73677061636b00c7fa0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74d92954686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2eb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a473686970a26964d9203538313461396164303731633764633531323961323066393331656163643466ac746f6f6c5f63616c6c5f6964a473686970a86172746966616374c0a6737461747573a56572726f72b36d6f64656c5f76616c69646174655f6a736f6ec4343d82a86f63636173696f6ed9203764333936663830333663373232663362633436636336353136333432643463a5676976656ec283d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938383035316536326639652f6d65737361676573c40f23b411c4d63d5d9d77299f8bdcd007a777616974696e67c42f3d81d92431663230336434312d383939382d363732642d383030362d30623534303332353235336691a5746f6f6c73b0617070726f76616c206f662073686970c40f230ccc14be893f5be5612ac357c11bc2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2c3d7-2d52-7313-a5fa-b7a62c895859', 'pydantic_ai/#01798581991512/01a2c3d7-2d52-7313-a5fa-b7a62c895859/6adb5f46b5b4f4e7/1/00000', 9223372036854775807, 0, 2379, '\x9594c4426495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f238d97bd1d00a0ff314408c190a8c2c4346c92c4063da47475726ec4286c92c40f235c1e49120afff87ee03c6fbe4254c4136291c40f23899bfe8ba889285359bb8fdaf378c503cc3dc503c85b7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3032333631305a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33312e3032333133325a222c226475726174696f6e223a225054302e30313536313953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633364372d326435322d373331332d613566612d623761363263383935383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d326435322d373331332d613566612d623761363263383935383539222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501cc3dc501c85b7b227061727473223a5b7b22636f6e74656e74223a5b226c6f6f6b222c225468652066696c6520276465736b2e706e67273a222c7b2264617461223a22595342776147393062773d3d222c226d656469615f74797065223a22696d6167652f706e67222c2276656e646f725f6d65746164617461223a6e756c6c2c226b696e64223a2262696e617279222c226964656e746966696572223a226465736b2e706e67227d5d2c2274696d657374616d70223a22323032362d31322d32395432323a30363a32392e3638353839385a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d32395432323a30363a32392e3731363038345a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633364372d326435322d373331332d613566612d623761363263383935383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d326435322d373331332d613566612d623761363263383935383539222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383538313938383931373834366132382f636f6e766572736174696f6ec4283d91d92430316132633364372d326435322d373331332d613566612d623761363263383935383539d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313938383931373834366132382f6d65737361676573c40f231630340fa8fe0cb3f399626558a5a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic_ai/#01798581992947/01a2c3d7-39b1-71a6-ac97-49bf0ee05859/6b1a1c1dfac0afba/1/00000', 9223372036854775807, 0, 1264, '\x9593c501773dc501735b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33322e3037333238325a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f234a35fc60bb3b3706e52dd01d9b4cc4396c93c40f239051326c87aad848f2e784a047e0c4136291c40f23d1081fc8f54a6e5cf12d3d563bb9c40f23464e1d6c0fc0e2b5501f5197a9f382ad726573756c74206f6620706179c40f23464e1d6c0fc0e2b5501f5197a9f3d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313939313930373961646433322f6d65737361676573c40f234dec3e3428b3dc0779f21aad1a27c2c2d923726f756e64203120746f6f6c2070617920383237663863373964633135623230382031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic_ai/#01798581992971/01a2c3d7-39b1-71a6-ac97-49bf0ee05859/a263eb49f5ebcc4d/1/00000', 9223372036854775807, 0, 670, '\x959081ad66696e616c20726573756c7473c4063d91a3706179c2c2d928726f756e64203120726573756c74206f662070617920656164626239646564353631376533392031');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic_ai/#01798581993137/01a2c3d7-39b1-71a6-ac97-49bf0ee05859/ac26c4c1e4d173fb/1/00000', 9223372036854775807, 0, 3452, '\x9597c501ce3dc501ca7b226e756d626572223a322c227573616765223a7b22696e7075745f746f6b656e73223a3130302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a322c22746f6f6c5f63616c6c73223a317d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642032206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20345d7d5d222c22656e717565756564223a5b5d7dc44e6c94c40f239051326c87aad848f2e784a047e0c4136291c40f23d1081fc8f54a6e5cf12d3d563bb9c40f23f0220768f953a5fa469ebed0b775c4136291c40f23afea4c5b8729efe2f04a75847dd0c504023dc503fe5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33332e3039313332325a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33332e3038363639395a222c226475726174696f6e223a225054302e30303734353453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633364372d333962312d373161362d616339372d343962663065653035383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501d43dc501d05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2270616964222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33322e3935393231345a222c226f7574636f6d65223a2273756363657373222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33332e3031303636315a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633364372d333962312d373161362d616339372d343962663065653035383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f238435f179b0f54e3689d9e012e1f8c45f6c95c40f239051326c87aad848f2e784a047e0c4136291c40f23d1081fc8f54a6e5cf12d3d563bb9c40f23f0220768f953a5fa469ebed0b775c4136291c40f23afea4c5b8729efe2f04a75847dd0c40f23db3bae5f270ddf74defbad46afe3c501c63dc501c25b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33332e3039313332325a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d86a5726f756e64c40f232759adef1d33bc0b31455f9dbdb4ad66696e616c20726573756c7473c0a772656d61726b73c4043d92a0a0a86d65737361676573c40f233c73304b4fd73440ed9abfa092d9ad726573756c74206f6620706179c0d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313939313930373961646433322f6d65737361676573c40f231b0cd3bd0678d00f8522452594e4c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-3886-758e-81d9-be87d8485859', 'pydantic_ai/#01798581991793/01a2c3d7-3886-758e-81d9-be87d8485859/c081dd7816798ff1/1/00000', 1, 0, 2236, '\x9594c4426495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c40f23b02cb32a4e520ae0dfb1b7dbb694c4346c92c4063da47475726ec4286c92c40f23cbfbef4a5ded811e875b1f6e548ec4136291c40f2302161136e35f83994c49c8a666d6c503c53dc503c15b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3731353733305a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33312e3731353232355a222c226475726174696f6e223a225054302e30303233373753222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501443dc501405b7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3631313633305a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3633373832385a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d92e7368617265642f76616c75652f30313739383538313939313538373733363662322f636f6e766572736174696f6ec4283d91d92430316132633364372d333838362d373538652d383164392d626538376438343835383539d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313939313538373733363662322f6d65737361676573c40f2358591d9130794cf27a321c9bdf87a6616e73776572c4283d82a8626f6f6b6d61726bb25b5b5d2c207b22223a205b302c20315d7d5da46a736f6ea46e756c6cc3c3a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic_ai/#01798581992050/01a2c3d7-39b1-71a6-ac97-49bf0ee05859/32371156ef5d7c6a/1/00000', 9223372036854775807, 0, 1043, '\x9591c501683d85a772656d6f76656490a665646974656480a5616464656480a56d6f76656490a47475726e91c5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3938333837395a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3938343332315a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633364372d333962312d373161362d616339372d343962663065653035383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d81d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313939313930373961646433322f6d65737361676573c40f23949d9b6d9dac719bb15dbaba10e7c2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic_ai/#01798581992148/01a2c3d7-39b1-71a6-ac97-49bf0ee05859/39cf9ff3bbdf9ab8/1/00000', 9223372036854775807, 0, 3190, '\x9596c501cd3dc501c97b226e756d626572223a312c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c226f75747075745f72657472696573223a302c22746f6f6c5f72657472696573223a7b7d2c227374657073223a7b22726f756e642031206167656e745f5f6d6f64656c2e726571756573745f73747265616d2034396263323230636635366133383331223a317d2c22626f6f6b6d61726b223a225b5b5d2c207b5c225c223a205b302c20325d7d5d222c22656e717565756564223a5b5d7dc504003dc503fc5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33322e3037333238325a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33322e3037313738395a222c226475726174696f6e223a225054302e30303137323853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132633364372d333962312d373161362d616339372d343962663065653035383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc501423dc5013e5b7b227061727473223a5b7b22636f6e74656e74223a22627579222c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3938333837395a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3938343332315a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132633364372d333962312d373161362d616339372d343962663065653035383539222c22636f6e766572736174696f6e5f6964223a2230316132633364372d333838362d373538652d383164392d626538376438343835383539222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5dc44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23950a97cce658b1003ec853980708c4396c93c40f239051326c87aad848f2e784a047e0c4136291c40f23d1081fc8f54a6e5cf12d3d563bb9c40f238408644f887ec29483d61c0e523fc501c43dc501c05b7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c22636f6e74656e74223a2254686520746f6f6c2077617320696e7465727275707465642c207769746820697473206f7574636f6d6520756e6b6e6f776e2e204974206d617920686176652074616b656e206566666563742e222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33322e3037333238325a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d85a5726f756e64c40f230a26d96b2d1ec1b078b4606cd43da772656d61726b73c4033d91a0a87072657669657773c4023d90a86d65737361676573c4286c92c40f239051326c87aad848f2e784a047e0c4136291c40f23d1081fc8f54a6e5cf12d3d563bb9d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313939313930373961646433322f6d65737361676573c40f237ba3bee639ae726be4428dafffeac2c2a0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic_ai/#01798581993212/01a2c3d7-39b1-71a6-ac97-49bf0ee05859/7a27d7f51f934011/1/00000', 9223372036854775807, 0, 1358, '\x9593c44e6495c40b3d92a772656d6f76656490c40a3d92a665646974656480c4093d92a5616464656480c4093d92a56d6f76656490c41b6c92c4063da47475726ec40f23d6a05e8432e67de84aba0739d234c45f6c95c40f239051326c87aad848f2e784a047e0c4136291c40f23d1081fc8f54a6e5cf12d3d563bb9c40f23f0220768f953a5fa469ebed0b775c4136291c40f23afea4c5b8729efe2f04a75847dd0c40f231ba56a486108136d9b93577dc17fc501a23dc5019e5b7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c22636f6e74656e74223a2254686520746f6f6c20776173206e6f742072756e3a20697420686173206e6f20617070726f76616c2e222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226d65746164617461223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33332e3039313332325a222c226f7574636f6d65223a22696e746572727570746564222c227265747279223a6e756c6c2c22616e7377657265645f6279223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d72657475726e227d5d2c2274696d657374616d70223a6e756c6c2c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d5d83d9367368617265642f7374616e64616c6f6e652f6368616e67652f30313739383538313939313930373961646433322f6d65737361676573c40f23b4fa9b158ffba3678d2acbefe757af617070726f76616c20322073686970c4173d82a86d65746164617461a46e756c6ca5737465707380b0617070726f76616c206f662073686970c4143d82a86f63636173696f6ea132a5676976656ec2c2c2a0');
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', 0, 1, 2673, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', 0, 1, 2480, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 1, 7, 14387, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 0, 1, 2379, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 0, 1, 2236, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 1, 7, 13213, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581979950, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581979950, 11, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581980183, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"6d22cab636d578501a4da7581706b8fb","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798581980412, 80, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581980662, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581980755, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581980879, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"31c9c792ee70fa4c5083b18dd7baeac1","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798581980943, 63, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581981108, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581981158, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581981642, 3, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"652ff74c4ca6f4159d173fb7e2df3405","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798581982166, 313, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581982486, 35, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581982555, 0, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581982795, 6, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"812a50e61a774b6ac92d39f3f4a11a0b","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798581983142, 397, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581983857, 192, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"84ec04172f7de6fc2c3179e46b9db502","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798581984672, 349, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581985199, 26, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581985201, 17, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581986522, 262, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"fa26b31ced9c3022c6382590c1e31dbd","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798581986884, 118, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581987503, 56, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', 'node model 5ee0cb2a-a39c-3bf4-3627-041abcf0d9c5', 'acme', 1, 0, 'application/json', 434, '\x5b223936646330323362616264656231623239313165366236663536336464383966222c202273616964205b312c205c226e6f6465206d6f64656c2035656530636232612d613339632d336266342d333632372d3034316162636630643963355c222c20747275652c2066616c73652c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c2237666463373830613937653461633634386338353137613963316162356565315c222c205c226c635f65373336326332312d386562332d343965302d623664632d3230373363353530376561315c225d222c202274657874225d', '', 1798581987658, 49, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', 'node model 4542ebca-40c0-b247-47be-91dbd693e826', 'acme', 1, 0, 'application/json', 434, '\x5b223439366666346466366134306533643161323463306666663366656262613461222c202273616964205b312c205c226e6f6465206d6f64656c2034353432656263612d343063302d623234372d343762652d3931646264363933653832365c222c20747275652c2066616c73652c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c2234646430313266313639363562363461643064353233326366656664616338345c222c205c226c635f66663231346135362d663165642d346532652d396165342d3031376663386564333430665c225d222c202274657874225d', '', 1798581987900, 35, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798581988016, 45, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 'node model 4d4219e2-7779-23b7-9c04-2096ed7fa13c', 'acme', 1, 0, 'application/json', 227, '\x5b223331393435336666386539316662616363653133396137336535323130633433225d', '', 1798581988154, 28, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 'node tools 7620beee-b498-e8a3-5ee3-69236b989725', 'acme', 1, 0, 'application/json', 227, '\x5b223430346333353964346465613866653135643136323463353234623539633832225d', '', 1798581988218, 32, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 'node model 12165f23-241d-15c7-ff79-c269b9d6be02', 'acme', 1, 0, 'application/json', 227, '\x5b226238656664376563653066613566383964326531666161616234356332616363225d', '', 1798581988300, 67, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1130, '\x7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3032333631305a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33312e3032333133325a222c226475726174696f6e223a225054302e30313536313953222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223766646337383061393765346163363438633835313761396331616235656531227d7d', '', 1798581991344, 321, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'round 1 tool pay 827f8c79dc15b208 1', 'acme', 1, 0, 'application/json', 217, '\x7b22726573756c74223a2270616964222c226b696e64223a22746f6f6c5f72657475726e227d', '', 1798581992950, 746, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1123, '\x7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33312e3731353733305a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33312e3731353232355a222c226475726174696f6e223a225054302e30303233373753222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a223464643031326631363936356236346164306435323332636665666461633834227d7d', '', 1798581991747, 17, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'round 1 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1150, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33322e3037333238325a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33322e3037313738395a222c226475726174696f6e223a225054302e30303137323853222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798581992096, 23, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'round 1 result of pay eadbb9ded5617e39 1', 'acme', 1, 0, 'application/json', 188, '\x6e756c6c', '', 1798581992985, 12, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'round 2 agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1152, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32395432323a30363a33332e3039313332325a222c22726571756573745f74696d657374616d70223a22323032362d31322d32395432323a30363a33332e3038363639395a222c226475726174696f6e223a225054302e30303734353453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465222c22616574686572223a7b2270726576696577223a22227d7d', '', 1798581993108, 22, 1);
INSERT INTO public.call_tokens VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 50, 2);
INSERT INTO public.call_tokens VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 50, 1);
INSERT INTO public.call_tokens VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 100, 2);
INSERT INTO public.callback_key VALUES ('566bc96b-3b7f-4a02-810e-8ee279a9948d5a237c1f-971b-4eaa-86dc-22eb013ccdb8');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-idle', '\x6c6f6f6b', 0, 1798581987235, 1798581987235, '01a2c3d7-27a2-7288-8d12-2e8896ec5859', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-purchase', '\x68656c6c6f', 0, 1798581987978, 1798581987978, '01a2c3d7-2a8a-7867-a201-8ca72a135859', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-idle', '\x6c6f6f6b', 0, 1798581988695, 1798581988695, '01a2c3d7-2d52-7313-a5fa-b7a62c895859', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-purchase', '\x68656c6c6f', 0, 1798581991857, 1798581991857, '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 1);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.file_links VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 'ed7f7373058dc91282c0d3da35e7208c', 'call', 1798581979806);
INSERT INTO public.file_links VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '39cecb54e13fa7824a346254b9fae5c5', 'call', 1798581979851);
INSERT INTO public.file_links VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '673102adec975e52fa9087fce043ff4d', 'handler', 1798581980034);
INSERT INTO public.file_links VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', '78a34d7098d79503ade9d38692a775c5', 'handler', 1798581980034);
INSERT INTO public.file_links VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '673102adec975e52fa9087fce043ff4d', 'call', 1798581980106);
INSERT INTO public.file_links VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', '78a34d7098d79503ade9d38692a775c5', 'call', 1798581980107);
INSERT INTO public.file_links VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', '39cecb54e13fa7824a346254b9fae5c5', 'call', 1798581980112);
INSERT INTO public.file_links VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', '2b6b6b7c3a9507a099bae761dc245f36', 'handler', 1798581980195);
INSERT INTO public.file_links VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', '2b6b6b7c3a9507a099bae761dc245f36', 'call', 1798581980278);
INSERT INTO public.file_links VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', '6d22cab636d578501a4da7581706b8fb', 'handler', 1798581980291);
INSERT INTO public.file_links VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', '6d22cab636d578501a4da7581706b8fb', 'step', 1798581980384);
INSERT INTO public.file_links VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', '9f1945af06540c1e94bccb6b7259f991', 'call', 1798581980583);
INSERT INTO public.file_links VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', '1fb72d5389d4ce6c81288caa6347198b', 'call', 1798581980679);
INSERT INTO public.file_links VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 'f9c4fabbaf8259e5d5d91d96e0a4ea80', 'handler', 1798581980690);
INSERT INTO public.file_links VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 'f9c4fabbaf8259e5d5d91d96e0a4ea80', 'call', 1798581980760);
INSERT INTO public.file_links VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', '774846e1a9373e143eb2be3781248363', 'handler', 1798581980781);
INSERT INTO public.file_links VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', '9f1945af06540c1e94bccb6b7259f991', 'call', 1798581980787);
INSERT INTO public.file_links VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', '774846e1a9373e143eb2be3781248363', 'call', 1798581980858);
INSERT INTO public.file_links VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', '31c9c792ee70fa4c5083b18dd7baeac1', 'handler', 1798581980878);
INSERT INTO public.file_links VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', '7ab01e8a3241af03db37b12227094cce', 'handler', 1798581980903);
INSERT INTO public.file_links VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', '31c9c792ee70fa4c5083b18dd7baeac1', 'step', 1798581980938);
INSERT INTO public.file_links VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', '7ab01e8a3241af03db37b12227094cce', 'call', 1798581980951);
INSERT INTO public.file_links VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', '8256cc0a09e55e67ed7fb83aa7547eeb', 'call', 1798581981042);
INSERT INTO public.file_links VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 'b32326ef920a7c57e10e892a4f0832e9', 'call', 1798581981089);
INSERT INTO public.file_links VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', '1baef5da711517b1645908f8af7f7afc', 'handler', 1798581981242);
INSERT INTO public.file_links VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', '9d95892b8c7a64905c771ce7bfd517fd', 'handler', 1798581981250);
INSERT INTO public.file_links VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', '1baef5da711517b1645908f8af7f7afc', 'call', 1798581981383);
INSERT INTO public.file_links VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', '9d95892b8c7a64905c771ce7bfd517fd', 'call', 1798581981394);
INSERT INTO public.file_links VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 'b32326ef920a7c57e10e892a4f0832e9', 'call', 1798581981435);
INSERT INTO public.file_links VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', '48d619bda37763418c0d3a998fc6b4cd', 'handler', 1798581981729);
INSERT INTO public.file_links VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', '48d619bda37763418c0d3a998fc6b4cd', 'call', 1798581981825);
INSERT INTO public.file_links VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', '652ff74c4ca6f4159d173fb7e2df3405', 'handler', 1798581981852);
INSERT INTO public.file_links VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', '652ff74c4ca6f4159d173fb7e2df3405', 'step', 1798581982146);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', '9e7cc14d3aa8c1ffffcef732be730e85', 'call', 1798581982399);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '93bc77793f8d3907fa0fa3290f634b34', 'call', 1798581982451);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 'f97d866a0c7bcce7c65192d0391704e0', 'handler', 1798581982565);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '627859d3455b5dedde690a136e1b94c0', 'handler', 1798581982609);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 'f97d866a0c7bcce7c65192d0391704e0', 'call', 1798581982655);
INSERT INTO public.file_links VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', '9e7cc14d3aa8c1ffffcef732be730e85', 'call', 1798581982690);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '627859d3455b5dedde690a136e1b94c0', 'call', 1798581982783);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '812a50e61a774b6ac92d39f3f4a11a0b', 'handler', 1798581982783);
INSERT INTO public.file_links VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', '68baefb3436a5c506d8f7b0fb74e2328', 'handler', 1798581982857);
INSERT INTO public.file_links VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', '68baefb3436a5c506d8f7b0fb74e2328', 'call', 1798581982968);
INSERT INTO public.file_links VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '812a50e61a774b6ac92d39f3f4a11a0b', 'step', 1798581983134);
INSERT INTO public.file_links VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', '30298fb6bcca359672bb4f7ff3106005', 'call', 1798581983231);
INSERT INTO public.file_links VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', '3ddb38a56cd21d5b5fccb92bfb51d4ac', 'handler', 1798581984062);
INSERT INTO public.file_links VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', '84ec04172f7de6fc2c3179e46b9db502', 'handler', 1798581984336);
INSERT INTO public.file_links VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', '3ddb38a56cd21d5b5fccb92bfb51d4ac', 'call', 1798581984348);
INSERT INTO public.file_links VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', '84ec04172f7de6fc2c3179e46b9db502', 'step', 1798581984672);
INSERT INTO public.file_links VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', '9e222df3adb92e48f3971f11dacb581f', 'call', 1798581984946);
INSERT INTO public.file_links VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 'f4237949fbe259bba183e367a1fb6443', 'call', 1798581984979);
INSERT INTO public.file_links VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', '55c0607e9e6e458893ee93a7246268b1', 'handler', 1798581985565);
INSERT INTO public.file_links VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '36bec7c606eb533581bc3f0bc8fd34ef', 'handler', 1798581985565);
INSERT INTO public.file_links VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', '55c0607e9e6e458893ee93a7246268b1', 'call', 1798581985758);
INSERT INTO public.file_links VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 'f4237949fbe259bba183e367a1fb6443', 'call', 1798581985764);
INSERT INTO public.file_links VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '36bec7c606eb533581bc3f0bc8fd34ef', 'call', 1798581985840);
INSERT INTO public.file_links VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', '5bcf132bafbabc982c18d38363e96538', 'handler', 1798581986683);
INSERT INTO public.file_links VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', '5bcf132bafbabc982c18d38363e96538', 'call', 1798581986758);
INSERT INTO public.file_links VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 'fa26b31ced9c3022c6382590c1e31dbd', 'handler', 1798581986763);
INSERT INTO public.file_links VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 'fa26b31ced9c3022c6382590c1e31dbd', 'step', 1798581986880);
INSERT INTO public.file_links VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 'f8f9839b043a2f307ee6c934df68705b', 'call', 1798581987206);
INSERT INTO public.file_links VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', '932a30c08283f7d9026c3e52a6d5e990', 'call', 1798581987235);
INSERT INTO public.file_links VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 'fdbd189583b77c85f2f9635d78b5b675', 'handler', 1798581987662);
INSERT INTO public.file_links VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 'fdbd189583b77c85f2f9635d78b5b675', 'call', 1798581987760);
INSERT INTO public.file_links VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 'f8f9839b043a2f307ee6c934df68705b', 'call', 1798581987776);
INSERT INTO public.file_links VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', '7458d7d3bd01294c16a7421937426bfc', 'handler', 1798581988171);
INSERT INTO public.file_links VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', '7458d7d3bd01294c16a7421937426bfc', 'call', 1798581988267);
INSERT INTO public.file_links VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', '5bc2ce20b68aafbbcba4a5f36f4f47a4', 'call', 1798581988695);
INSERT INTO public.files VALUES ('ed7f7373058dc91282c0d3da35e7208c', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'RYYSQKQ5NM26F6S7SE5I6JMSNE', 'stored', 1798581979766, 1798585579785);
INSERT INTO public.files VALUES ('39cecb54e13fa7824a346254b9fae5c5', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'W4CFBG7C3PPBCENIPQJZQMCYWZ', 'stored', 1798581979841, 1798585579845);
INSERT INTO public.files VALUES ('78a34d7098d79503ade9d38692a775c5', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '6F7NSY2PT23KQJ7V2WTOK5QLR5', 'stored', 1798581980034, 1798585580073);
INSERT INTO public.files VALUES ('673102adec975e52fa9087fce043ff4d', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'WADZ5HUQMHZ2IU5UZFWPGCAMUM', 'stored', 1798581980034, 1798585580079);
INSERT INTO public.files VALUES ('2b6b6b7c3a9507a099bae761dc245f36', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '4VHU6WCQBS3ES64NVZ6NWKRAFM', 'stored', 1798581980195, 1798585580201);
INSERT INTO public.files VALUES ('6d22cab636d578501a4da7581706b8fb', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'NKDHI2T4XO37VVYYFXZVK6LXDP', 'stored', 1798581980291, 1798585580346);
INSERT INTO public.files VALUES ('9f1945af06540c1e94bccb6b7259f991', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'A6VND542DTP6455ITMGWJPEJYV', 'stored', 1798581980531, 1798585580571);
INSERT INTO public.files VALUES ('1fb72d5389d4ce6c81288caa6347198b', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'QYKH5YLKY72UMSFZIBGLFDHPWR', 'stored', 1798581980602, 1798585580635);
INSERT INTO public.files VALUES ('f9c4fabbaf8259e5d5d91d96e0a4ea80', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'GZOULPKXW2U6NNQBVCDFBIETE7', 'stored', 1798581980690, 1798585580736);
INSERT INTO public.files VALUES ('774846e1a9373e143eb2be3781248363', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'BTMGCFRLJB6MARG4G7ZAG2KDNO', 'stored', 1798581980781, 1798585580808);
INSERT INTO public.files VALUES ('31c9c792ee70fa4c5083b18dd7baeac1', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'BFJR2SQFMPW5T4KBN7VKQHHTDG', 'stored', 1798581980878, 1798585580933);
INSERT INTO public.files VALUES ('7ab01e8a3241af03db37b12227094cce', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'SHPDSA3YPPJZKL32BQ2KWIPTNF', 'stored', 1798581980903, 1798585580942);
INSERT INTO public.files VALUES ('8256cc0a09e55e67ed7fb83aa7547eeb', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'GDV7N6LS5DL3IYTLRBGXZOSZAW', 'stored', 1798581980998, 1798585581032);
INSERT INTO public.files VALUES ('b32326ef920a7c57e10e892a4f0832e9', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'VWASQ7BBXYKQKXLNVR2CR5RNAQ', 'stored', 1798581981082, 1798585581085);
INSERT INTO public.files VALUES ('9d95892b8c7a64905c771ce7bfd517fd', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'TVL7TC77SKSWHMNDID6R6CBYAA', 'stored', 1798581981250, 1798585581306);
INSERT INTO public.files VALUES ('1baef5da711517b1645908f8af7f7afc', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'MGVXMZJAE4RDPILRTLONBHEK3E', 'stored', 1798581981242, 1798585581312);
INSERT INTO public.files VALUES ('48d619bda37763418c0d3a998fc6b4cd', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'DEMXGLSEBWSFEH742TDZSACALS', 'stored', 1798581981729, 1798585581779);
INSERT INTO public.files VALUES ('652ff74c4ca6f4159d173fb7e2df3405', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'LCLZX7BQ3NQWTKKKAU5J5G5C3N', 'stored', 1798581981852, 1798585582113);
INSERT INTO public.files VALUES ('9e7cc14d3aa8c1ffffcef732be730e85', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'C5ZKE64RR7M54FFCJUXF5WC7RD', 'stored', 1798581982359, 1798585582376);
INSERT INTO public.files VALUES ('93bc77793f8d3907fa0fa3290f634b34', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'QW4HAPNDRSIRB7XUHEQTFF23AU', 'stored', 1798581982422, 1798585582444);
INSERT INTO public.files VALUES ('f97d866a0c7bcce7c65192d0391704e0', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'LHRVW7HDE32QJMAD7H2HOLMUMN', 'stored', 1798581982565, 1798585582627);
INSERT INTO public.files VALUES ('627859d3455b5dedde690a136e1b94c0', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'EJNAGGPIYWMH5J4WOS3JQO62CG', 'stored', 1798581982609, 1798585582667);
INSERT INTO public.files VALUES ('68baefb3436a5c506d8f7b0fb74e2328', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'R4TMNEUTE7U5HUML7E5EIOSWHC', 'stored', 1798581982857, 1798585582935);
INSERT INTO public.files VALUES ('812a50e61a774b6ac92d39f3f4a11a0b', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'TXY7SW2GY5MAVBBF3ZDHC7GKFX', 'stored', 1798581982783, 1798585583120);
INSERT INTO public.files VALUES ('30298fb6bcca359672bb4f7ff3106005', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'OUF652L55ANC5G5WOMF3HLYJWN', 'stored', 1798581983199, 1798585583210);
INSERT INTO public.files VALUES ('3ddb38a56cd21d5b5fccb92bfb51d4ac', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'VO3HBWUHSFZ6IDQ2Y7H7WNMJMO', 'stored', 1798581984062, 1798585584117);
INSERT INTO public.files VALUES ('84ec04172f7de6fc2c3179e46b9db502', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'YTGXVPOWVFIHT2YL4PNGZZ7GMI', 'stored', 1798581984336, 1798585584514);
INSERT INTO public.files VALUES ('9e222df3adb92e48f3971f11dacb581f', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'RG7V625BJAX2UPUEGTXT7XY7LC', 'stored', 1798581984919, 1798585584938);
INSERT INTO public.files VALUES ('f4237949fbe259bba183e367a1fb6443', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '5EZDMDIAWWGLCSUEP74UCXC4GV', 'stored', 1798581984956, 1798585584976);
INSERT INTO public.files VALUES ('55c0607e9e6e458893ee93a7246268b1', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'T7SFLJT63CVQSNRLSUIBWMOVBF', 'stored', 1798581985565, 1798585585601);
INSERT INTO public.files VALUES ('36bec7c606eb533581bc3f0bc8fd34ef', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'NBMDGEW2QJ6ZXQYNVFGYAB4UFZ', 'stored', 1798581985565, 1798585585651);
INSERT INTO public.files VALUES ('5bcf132bafbabc982c18d38363e96538', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'RB2LYJIDXGCFA3RSBT46636NXL', 'stored', 1798581986683, 1798585586703);
INSERT INTO public.files VALUES ('fa26b31ced9c3022c6382590c1e31dbd', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'OQPCSB5Y7AAVUNW5EJDJPAHRIT', 'stored', 1798581986763, 1798585586831);
INSERT INTO public.files VALUES ('f8f9839b043a2f307ee6c934df68705b', 'acme', 'us::erin::', 'order.txt', 'text/plain', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'ABA6VXIX3Z6425LBO5SPP7FWXR', 'stored', 1798581987185, 1798585587196);
INSERT INTO public.files VALUES ('932a30c08283f7d9026c3e52a6d5e990', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'QOM4UFXVMZEK2JWN743D6XODGQ', 'stored', 1798581987218, 1798585587230);
INSERT INTO public.files VALUES ('fdbd189583b77c85f2f9635d78b5b675', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'HIEQ7GTT5DYMDCLFUQ4JILAIBO', 'stored', 1798581987662, 1798585587713);
INSERT INTO public.files VALUES ('7458d7d3bd01294c16a7421937426bfc', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '7MQ5RO5WO5QZIM3DBBUCJH44GJ', 'stored', 1798581988171, 1798585588196);
INSERT INTO public.files VALUES ('5bc2ce20b68aafbbcba4a5f36f4f47a4', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'WH7WANUDHYIV6AON4TBJUIUM2U', 'stored', 1798581988496, 1798585588681);
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-29 22:05:25.706045');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-29 22:05:25.843436');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-29 22:05:25.867144');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-29 22:05:25.913694');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-29 22:05:25.930048');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-29 22:05:25.988102');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-29 22:05:25.992831');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-29 22:05:26.042453');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-29 22:05:26.1014');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-29 22:05:26.106985');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-29 22:05:26.116933');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-29 22:05:26.123961');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-29 22:05:26.148343');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-29 22:05:26.156342');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-29 22:05:26.174305');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-29 22:05:26.185711');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-29 22:05:26.201783');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-29 22:05:26.254921');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-29 22:05:26.292635');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-29 22:05:26.380429');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-29 22:05:26.387699');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-29 22:05:26.484137');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-29 22:05:26.537502');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-29 22:05:26.578061');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-29 22:05:26.719149');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-29 22:05:26.749392');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-29 22:05:26.840946');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-29 22:05:26.914678');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-29 22:05:26.998163');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-29 22:05:27.178051');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-29 22:05:27.227147');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-29 22:05:27.326293');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-29 22:05:27.387132');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-29 22:05:27.43511');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-29 22:05:27.521556');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-29 22:05:27.586979');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-29 22:05:27.626752');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-29 22:05:27.668298');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-29 22:05:27.685457');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-29 22:05:27.715978');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-29 22:05:27.722114');
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 321691112648, 1798581929091, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 318822501265, 1798581929099, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 321378481008, 1798581929108, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 319522645949, 1798581929089, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798581933844, NULL, NULL, NULL, NULL, 1798581933857);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798581936895, NULL, NULL, NULL, NULL, 1798581936919);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798581940474, NULL, NULL, NULL, NULL, 1798581940505);
INSERT INTO public.marks VALUES ('ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', 'ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', 'acme', 1798581978683, NULL, NULL, NULL, NULL, 1798581978686);
INSERT INTO public.marks VALUES ('ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', 'ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', 'acme', 1798581978830, NULL, NULL, NULL, NULL, 1798581978850);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798581979682, NULL, NULL, NULL, NULL, 1798581979750);
INSERT INTO public.members VALUES ('erin', 'acme', 1798585579000, 0, 1, 1798581979726);
INSERT INTO public.packed_events VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 3, 1, 'opening', '', '', '\x000001a2c3d70acb000001a2c3d70b0c000100070000706179696e673b', 1798581979936, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581979976, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581980118, 1, 3, 542, 0, '{"files":"[{\"id\":\"673102adec975e52fa9087fce043ff4d\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581980519, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2c3d7-0bb6-7c37-aa26-c4d7299f5859\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2c3d7-0bb6-7c37-aa26-c4d7299f5859\",\"question\":6,\"token\":\"K3HCPPD774GEL6GT\",\"asker\":\"01a2c3d7-0bb6-7c37-aa26-c4d7299f5859\"},\"token\":\"K3HCPPD774GEL6GT\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 3, 1, 'opening', '', '', '\x000001a2c3d70bd0000001a2c3d70c0b000100070000706179696e673b', 1798581980179, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581980193, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581980279, 1, 3, 542, 0, '{"files":"[{\"id\":\"2b6b6b7c3a9507a099bae761dc245f36\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581980447, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186780446,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"K3HCPPD774GEL6GT\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798581980425\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 3, 1, 'opening', '', '', '\x000001a2c3d70e07000001a2c3d70e36000100070000706179696e673b', 1798581980747, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581980776, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581980858, 1, 3, 542, 0, '{"files":"[{\"id\":\"774846e1a9373e143eb2be3781248363\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581980962, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186780957,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"JCEV5DEV6OZTNXJW\",\"ordered\":true,\"showing\":\"1.6.1798581980952\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 3, 1, 'opening', '', '', '\x000001a2c3d70fa1000001a2c3d70fae000100070000706179696e673b', 1798581981158, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581981237, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581981406, 1, 3, 542, 0, '{"files":"[{\"id\":\"9d95892b8c7a64905c771ce7bfd517fd\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581982316, 1, 3, 958, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2c3d7-10c4-78e1-9157-4893d68c5859\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2c3d7-10c4-78e1-9157-4893d68c5859\",\"question\":6,\"token\":\"GX27F42FTUCD3FXX\",\"asker\":\"01a2c3d7-10c4-78e1-9157-4893d68c5859\"},\"token\":\"GX27F42FTUCD3FXX\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 3, 1, 'opening', '', '', '\x000001a2c3d710fb000001a2c3d71158000100070000706179696e673b', 1798581981639, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581981731, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581981830, 1, 3, 542, 0, '{"files":"[{\"id\":\"48d619bda37763418c0d3a998fc6b4cd\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581982225, 1, 3, 906, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186782221,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"GX27F42FTUCD3FXX\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798581982176\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 3, 1, 'opening', '', '', '\x000001a2c3d714f3000001a2c3d71525000100070000706179696e673b', 1798581982555, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581982606, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581982794, 1, 3, 542, 0, '{"files":"[{\"id\":\"627859d3455b5dedde690a136e1b94c0\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581983173, 1, 3, 892, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186783171,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"DT22OYFAKJMG7WUL\",\"ordered\":true,\"showing\":\"1.6.1798581983154\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 3, 1, 'opening', '', '', '\x000001a2c3d717ff000001a2c3d71874000100070000706179696e673b', 1798581983857, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581983986, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798581984350, 1, 3, 570, 0, '{"files":"[{\"id\":\"3ddb38a56cd21d5b5fccb92bfb51d4ac\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581984907, 1, 3, 920, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186784904,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"E7GWZ5FMEWPB5GFU\",\"ordered\":true,\"showing\":\"1.6.1798581984695\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 3, 1, 'opening', '', '', '\x000001a2c3d71ed3000001a2c3d71f35000100070000706179696e673b', 1798581985201, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581985498, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798581985844, 1, 3, 570, 0, '{"files":"[{\"id\":\"36bec7c606eb533581bc3f0bc8fd34ef\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581987167, 1, 3, 986, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2c3d7-21d9-732b-b41d-cdc0320a5859\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2c3d7-21d9-732b-b41d-cdc0320a5859\",\"question\":6,\"token\":\"AB547T55YMUCMMUH\",\"asker\":\"01a2c3d7-21d9-732b-b41d-cdc0320a5859\"},\"token\":\"AB547T55YMUCMMUH\",\"ordered\":true}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 3, 1, 'opening', '', '', '\x000001a2c3d721e4000001a2c3d722ca000100070000706179696e673b', 1798581986519, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581986630, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798581986761, 1, 3, 570, 0, '{"files":"[{\"id\":\"5bcf132bafbabc982c18d38363e96538\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798581987033, 1, 3, 934, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186787031,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"token\":\"AB547T55YMUCMMUH\",\"unseen\":true,\"ordered\":true,\"showing\":\"1.6.1798581986785\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', 3, 1, 'opening', '', '', '\x000001a2c3d727a3000001a2c3d727fb0001000c00006c6f6f6b2b612070686f746f', 1798581987642, 1, 1, 251, 0, '{"step":"node model 5ee0cb2a-a39c-3bf4-3627-041abcf0d9c5"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', 4, 1, 'status', 'completed', '', '\x', 1798581987673, 1, 1, 315, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', 3, 1, 'opening', '', '', '\x000001a2c3d7297c000001a2c3d7299000010005000068656c6c6f', 1798581987889, 1, 1, 244, 0, '{"step":"node model 4542ebca-40c0-b247-47be-91dbd693e826"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', 4, 1, 'status', 'completed', '', '\x', 1798581987947, 1, 1, 308, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 1, 1, 'status', 'queued', '', '\x', 1798581987978, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 2, 1, 'status', 'running', '', '\x', 1798581988020, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798581988154, 1, 1, 316, 0, '{"step":"node model 4d4219e2-7779-23b7-9c04-2096ed7fa13c"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 4, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798581988218, 1, 2, 494, 0, '{"step":"node tools 7620beee-b498-e8a3-5ee3-69236b989725"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 5, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798581988300, 1, 3, 684, 0, '{"step":"node model 12165f23-241d-15c7-ff79-c269b9d6be02"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', 6, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798581988432, 1, 3, 1053, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186788429,\"timeout\":604800000,\"key\":\"23f05c74159a2dc0e220e2d9e010cd47\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"EFOEE5BJLCORQ6VA\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 3, 1, 'opening', '', '', '\x000001a2c3d72d57000001a2c3d72de80001000c00006c6f6f6b2b612070686f746f', 1798581991336, 1, 1, 258, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a327d', 1798581991437, 1, 2, 418, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', 5, 1, 'status', 'completed', '', '\x', 1798581991542, 1, 2, 482, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 3, 1, 'opening', '', '', '\x000001a2c3d73896000001a2c3d7389600010005000068656c6c6f', 1798581991732, 1, 1, 251, 0, '{"step":"round 1 agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798581991782, 1, 2, 411, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', 5, 1, 'status', 'completed', '', '\x', 1798581991834, 1, 2, 475, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 1, 1, 'status', 'queued', '', '\x', 1798581991861, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 2, 1, 'status', 'running', '', '\x', 1798581991861, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798581992129, 1, 1, 288, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798581992166, 1, 2, 429, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798581992978, 1, 3, 600, 0, '{"step":"round 1 result of pay eadbb9ded5617e39 1"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798581993140, 1, 4, 760, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798581993154, 1, 5, 903, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798581993251, 1, 5, 1357, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186793250,\"timeout\":604800000,\"key\":\"2bc933ceaf36a3b7770d0e6e60509d68\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=\",\"choices\":[\"approve\",\"deny\"],\"decisions\":{\"tool-approved\":\"approve\",\"tool-denied\":\"deny\"}},\"token\":\"6RWA5BYGFWTAOKIZ\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::langgraph', 'acme', 0, 1023, 0, 0, 0, 0, 0, 'b1cdf448ac553641', '[{"gateway":"b1cdf448ac553641","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798581978739);
INSERT INTO public.pools VALUES ('tb::acme::pydantic', 'acme', 0, 1023, 0, 0, 0, 0, 0, 'b1cdf448ac553641', '[{"gateway":"b1cdf448ac553641","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798581978886);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798581933844, 1798581933882);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798581936895, 1798581936935);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798581940474, 1798581940522);
INSERT INTO public.positions VALUES ('ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', 'ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', 1023, 1798581978683, 1798581978695);
INSERT INTO public.positions VALUES ('ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', 'ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', 1023, 1798581978830, 1798581978857);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798581979682, 1798581979751);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798581927806);
INSERT INTO public.task_counts VALUES ('acme', 'y1798581993254112 32193 50', 20, 0, 34356);
INSERT INTO public.task_events VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 2, 1, 'status', 'running', '', '\x', 1798581981089, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581981235, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581981394, 1, 3, 542, 0, '{"files":"[{\"id\":\"1baef5da711517b1645908f8af7f7afc\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581982486, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581982840, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 1, 1, 'status', 'queued', '', '\x', 1798581984946, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 2, 1, 'status', 'running', '', '\x', 1798581985025, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581985199, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581985495, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798581985760, 1, 3, 570, 0, '{"files":"[{\"id\":\"55c0607e9e6e458893ee93a7246268b1\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', 6, 1, 'status', 'hibernated', '', '\x', 1798581986366, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798585585922,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581981108, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 6, 1, 'status', 'hibernated', '', '\x', 1798581981435, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798585581418,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 1, 1, 'status', 'queued', '', '\x', 1798581982399, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 2, 1, 'status', 'running', '', '\x', 1798581982422, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581982659, 1, 3, 542, 0, '{"files":"[{\"id\":\"f97d866a0c7bcce7c65192d0391704e0\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 1, 1, 'status', 'queued', '', '\x', 1798581982690, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581982794, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581982969, 1, 3, 542, 0, '{"files":"[{\"id\":\"68baefb3436a5c506d8f7b0fb74e2328\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 6, 1, 'status', 'hibernated', '', '\x', 1798581982994, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798585582989,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798581987778, 1, 3, 570, 0, '{"files":"[{\"id\":\"fdbd189583b77c85f2f9635d78b5b675\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 1, 1, 'status', 'queued', '', '\x', 1798581987206, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581987503, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581987614, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 1, 1, 'status', 'queued', '', '\x', 1798581987776, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 2, 1, 'status', 'running', '', '\x', 1798581987844, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581988011, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581988088, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798581988268, 1, 3, 570, 0, '{"files":"[{\"id\":\"7458d7d3bd01294c16a7421937426bfc\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581982556, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', 2, 1, 'status', 'running', '', '\x', 1798581982744, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', 2, 1, 'status', 'running', '', '\x', 1798581987280, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', 6, 1, 'status', 'hibernated', '', '\x', 1798581988597, 1, 3, 707, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798585588339,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 1, 1, 'status', 'queued', '', '\x', 1798581979806, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 2, 1, 'status', 'running', '', '\x', 1798581979883, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581979930, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581979975, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581980119, 1, 3, 542, 0, '{"files":"[{\"id\":\"78a34d7098d79503ade9d38692a775c5\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', 6, 1, 'status', 'hibernated', '', '\x', 1798581980146, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798585580140,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 1, 1, 'status', 'queued', '', '\x', 1798581980583, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 2, 1, 'status', 'running', '', '\x', 1798581980611, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581980635, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581980684, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581980786, 1, 3, 542, 0, '{"files":"[{\"id\":\"f9c4fabbaf8259e5d5d91d96e0a4ea80\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 1, 1, 'status', 'queued', '', '\x', 1798581980787, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 2, 1, 'status', 'running', '', '\x', 1798581980811, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 3, 1, 'text', '', '', '\x706179696e673b', 1798581980854, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798581980918, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798581980952, 1, 3, 542, 0, '{"files":"[{\"id\":\"7ab01e8a3241af03db37b12227094cce\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', 6, 1, 'status', 'hibernated', '', '\x', 1798581980968, 1, 3, 679, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798585580954,\"key\":\"sleep:3600000\",\"ordered\":true}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', 1, 1, 'status', 'queued', '', '\x', 1798581981042, 0, 0, 64, 0, '');
INSERT INTO public.task_waits VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '01a2c3d7-0bb6-7c37-aa26-c4d7299f5859');
INSERT INTO public.task_waits VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', '01a2c3d7-10c4-78e1-9157-4893d68c5859');
INSERT INTO public.task_waits VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '01a2c3d7-21d9-732b-b41d-cdc0320a5859');
INSERT INTO public.tasks VALUES ('01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', '', '', '01a2c3d7-0a8b-7000-85bb-261341a296b3', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"ed7f7373058dc91282c0d3da35e7208c\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798581979806, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798585580140,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798581980146, 1798581979883, 0, 0, 0, 1798585580140, 4, 4, '36ff0827-d485-4a69-b994-e7684c836c9d', 0, '', 'cLYDAlGfIVkr 4i0MByoCFF5V', 'us::erin::', 1, '01a2c3d7-0a8b-7b9d-80f2-d82d50ff5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0bb6-7c37-aa26-c4d7299f5859', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '', '', 'child jE0xCvLstW3lK_3zisAnxGsEpBpiBJ0-A-tRbz-TO5E', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"39cecb54e13fa7824a346254b9fae5c5\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c3d7-0ac9-7e20-bbfe-34ae8c045859"],"seed":"dcb16984502a5dc98e9c37b2a19cdd94","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798581980112, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799186780504,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"K3HCPPD774GEL6GT","ordered":true,"showing":"1.6.1798581980425"}', 'queued', '', 1798581980447, 1798581980171, 0, 0, 0, 1799186780504, 5, 5, '3125b7e1-8699-489c-ab5f-5dc71ce310de', 0, '', '_q14QhulB3No nVg8sDvughAU', 'ag::acme::go::1', 1, '01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '', '', '01a2c3d7-0ac8-7000-9cd7-072656dba431', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"39cecb54e13fa7824a346254b9fae5c5\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798581979851, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2c3d7-0bb6-7c37-aa26-c4d7299f5859"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2c3d7-0bb6-7c37-aa26-c4d7299f5859","question":6,"token":"K3HCPPD774GEL6GT","asker":"01a2c3d7-0bb6-7c37-aa26-c4d7299f5859"},"token":"K3HCPPD774GEL6GT","ordered":true}', 'queued', '', 1798581980519, 1798581979916, 0, 0, 0, 1798582040519, 4, 4, 'e8d737ee-dcdd-4256-9312-fd21b38aaa2c', 0, '', 'Bww4jtMXdKBz JwDobGrJuSeY', 'us::erin::', 1, '01a2c3d7-0ac9-7e20-bbfe-34ae8c045859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0da2-73bf-847a-01a67f635859', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c3d7-0da2-73bf-847a-01a67f635859', '', '', '01a2c3d7-0d9e-7000-abb5-c326101a745e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"9f1945af06540c1e94bccb6b7259f991\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798581980583, 'running', 1, 'ag::acme::go::1', 'ag::acme::go::1', '96569497-5fd0-47a2-afe4-cb1c7e392c77', 'b1cdf448ac553641', '', '', '', '', '', '', '', 1798581980611, 1798581980611, 0, 0, 0, 0, 3, 3, '81bcdec9-4be0-46d4-9e51-4105a96e5507', 0, 'ad1984d4-23fe-4692-b247-dfafec763662', 'Rd37sZ5ZksPK', 'us::erin::', 1, '01a2c3d7-0da2-73bf-847a-01a67f635859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0df6-75ca-9b55-7791045c5859', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2c3d7-0df6-75ca-9b55-7791045c5859', '', '', '01a2c3d7-0dec-7000-9fe8-c280aa5df407', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"1fb72d5389d4ce6c81288caa6347198b\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798581980679, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799186780957,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"JCEV5DEV6OZTNXJW","ordered":true,"showing":"1.6.1798581980952"}', 'queued', '', 1798581980962, 1798581980726, 0, 0, 0, 1799186780957, 4, 4, '64366762-d0f1-4b47-8f47-84d4725af1eb', 0, '', '1FIO6D53blYH LKxGdMG4he6Z', 'us::erin::', 1, '01a2c3d7-0df6-75ca-9b55-7791045c5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0e4b-756d-8993-cca97add5859', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2c3d7-0da2-73bf-847a-01a67f635859', '01a2c3d7-0da2-73bf-847a-01a67f635859', '', '', 'child Gsb_zE5zVKNfBpoh0KaDBiXQwvJwJMxKf8stv8YbG4A', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"9f1945af06540c1e94bccb6b7259f991\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c3d7-0da2-73bf-847a-01a67f635859"],"seed":"636ccb844dc34a637c9ed9681f793ed3","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798581980787, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798585580954,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798581980968, 1798581980811, 0, 0, 0, 1798585580954, 4, 4, '2992bacf-f3c1-4e82-b2f3-2840575d912c', 0, '', 'hiyTebnhe6e8 _BO9fOZWtEUT', 'ag::acme::go::1', 1, '01a2c3d7-0da2-73bf-847a-01a67f635859', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0f6b-76da-b444-320416db5859', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c3d7-0f6b-76da-b444-320416db5859', '', '', '01a2c3d7-0f6b-7000-85d6-6cbaeaf31b2c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"8256cc0a09e55e67ed7fb83aa7547eeb\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798581981042, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798585581418,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798581981435, 1798581981089, 0, 0, 0, 1798585581418, 4, 4, '93ef6eb1-0088-4641-bf23-a148b0945fb8', 0, '', 'aomQlPEP6NTc QR6293ltyhOA', 'us::erin::', 1, '01a2c3d7-0f6b-76da-b444-320416db5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-10c4-78e1-9157-4893d68c5859', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2c3d7-0f9f-75b1-8a07-3823c4275859', '01a2c3d7-0f9f-75b1-8a07-3823c4275859', '', '', 'child I4QDeKYGLBd_qgpHvIJLoL_k7zxmat8jrCmckiwYU5w', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b32326ef920a7c57e10e892a4f0832e9\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c3d7-0f9f-75b1-8a07-3823c4275859"],"seed":"c2e1f875ff71823cde42aece0592d391","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798581981435, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799186782301,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"GX27F42FTUCD3FXX","ordered":true,"showing":"1.6.1798581982176"}', 'queued', '', 1798581982225, 1798581981528, 0, 0, 0, 1799186782301, 5, 5, '75302755-172e-4581-beb8-741f8f935f3c', 0, '', '7-JrEzStDTdX QIfbVO4Solbm', 'ag::acme::python::1', 1, '01a2c3d7-0f9f-75b1-8a07-3823c4275859', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0f9f-75b1-8a07-3823c4275859', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c3d7-0f9f-75b1-8a07-3823c4275859', '', '', '01a2c3d7-0f9f-7000-b7a4-4eead511376e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"b32326ef920a7c57e10e892a4f0832e9\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798581981089, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2c3d7-10c4-78e1-9157-4893d68c5859"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2c3d7-10c4-78e1-9157-4893d68c5859","question":6,"token":"GX27F42FTUCD3FXX","asker":"01a2c3d7-10c4-78e1-9157-4893d68c5859"},"token":"GX27F42FTUCD3FXX","ordered":true}', 'queued', '', 1798581982316, 1798581981102, 0, 0, 0, 1798582042316, 4, 4, '6ce07100-d612-43b9-8285-467e3d124906', 0, '', '32IwjH8kfJ-9 iAinDu8Sktz0', 'us::erin::', 1, '01a2c3d7-0f9f-75b1-8a07-3823c4275859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-14ae-7dca-9a65-c0d90fca5859', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c3d7-14ae-7dca-9a65-c0d90fca5859', '', '', '01a2c3d7-14aa-7000-a885-2304e264f580', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"9e7cc14d3aa8c1ffffcef732be730e85\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798581982399, 'running', 1, 'ag::acme::python::1', 'ag::acme::python::1', '39a4b5f0-8f19-4a93-a2b8-01ae0e748657', 'b1cdf448ac553641', '', '', '', '', '', '', '', 1798581982422, 1798581982422, 0, 0, 0, 0, 3, 3, '3dccd9f4-2831-41df-a9fb-8aedb8300bdd', 0, 'ee737797-4bc5-470b-8214-22a015452654', 'o-zLpDKCYCw4', 'us::erin::', 1, '01a2c3d7-14ae-7dca-9a65-c0d90fca5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-15b9-72ae-8b06-ab46e79c5859', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2c3d7-14ae-7dca-9a65-c0d90fca5859', '01a2c3d7-14ae-7dca-9a65-c0d90fca5859', '', '', 'child vfE1-kfTTCJDqrmJKf8W1Rglmi5ANh5btdRYohxTK6Q', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"9e7cc14d3aa8c1ffffcef732be730e85\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c3d7-14ae-7dca-9a65-c0d90fca5859"],"seed":"004509b1bce189ef8026014ad37e69bb","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798581982690, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798585582989,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798581982994, 1798581982744, 0, 0, 0, 1798585582989, 4, 4, 'a33b20de-a464-4335-aa91-2daa2d959af5', 0, '', 'hzzHMO0tnEQ1 hwaFiHePdE02', 'ag::acme::python::1', 1, '01a2c3d7-14ae-7dca-9a65-c0d90fca5859', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '', '', '01a2c3d7-14ee-7000-a216-f8af41769dba', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"93bc77793f8d3907fa0fa3290f634b34\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798581982451, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799186783171,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"DT22OYFAKJMG7WUL","ordered":true,"showing":"1.6.1798581983154"}', 'queued', '', 1798581983173, 1798581982501, 0, 0, 0, 1799186783171, 4, 4, '8f44879b-6597-4773-9b03-0a59993e5e3a', 0, '', 'fZMVb-3KHCTY ngx47sd11R9x', 'us::erin::', 1, '01a2c3d7-14ef-777d-b6ba-4890ebaa5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-17fa-7426-8b41-81c68b235859', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c3d7-17fa-7426-8b41-81c68b235859', '', '', '01a2c3d7-17f0-7000-98a1-bfc53af3b2bb', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"30298fb6bcca359672bb4f7ff3106005\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798581983231, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799186784904,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"E7GWZ5FMEWPB5GFU","ordered":true,"showing":"1.6.1798581984695"}', 'queued', '', 1798581984907, 1798581983348, 0, 0, 0, 1799186784904, 4, 4, '8e7ee001-45fe-4277-ab8e-d3de904024ff', 0, '', 'qRlYFPOWeau5 LD86zPgnY1et', 'us::erin::', 1, '01a2c3d7-17fa-7426-8b41-81c68b235859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', '', '', '01a2c3d7-1eaf-7000-9169-590d956cf8f9', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"9e222df3adb92e48f3971f11dacb581f\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798581984946, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798585585922,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798581986366, 1798581985025, 0, 0, 0, 1798585585922, 4, 4, 'cb000fc0-9633-4de5-a856-52e927d6e96c', 0, '', '22b8km95KSzy WWOykfmmVkp0', 'us::erin::', 1, '01a2c3d7-1eb0-7d9f-8874-0ebc11a45859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-21d9-732b-b41d-cdc0320a5859', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '', '', 'child tR9uKravF6f_tjy1_5fPal3a403CuBbGenMOpYmVjZU', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"f4237949fbe259bba183e367a1fb6443\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c3d7-1ed3-730b-8ae3-e67f53d15859"],"seed":"bd3bac4acbad49e36085a21c57cdf0a2","depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798581985764, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799186787158,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"token":"AB547T55YMUCMMUH","ordered":true,"showing":"1.6.1798581986785"}', 'queued', '', 1798581987033, 1798581985994, 0, 0, 0, 1799186787158, 5, 5, '2cfd1275-7de3-48f8-8468-aa33a0e3955e', 0, '', 'FZG9Be9jOVFP LrUlwom61k-T', 'ag::acme::typescript::1', 1, '01a2c3d7-1ed3-730b-8ae3-e67f53d15859', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '', '', '01a2c3d7-1ed2-7000-852d-10ec75028504', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"f4237949fbe259bba183e367a1fb6443\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798581984979, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2c3d7-21d9-732b-b41d-cdc0320a5859"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2c3d7-21d9-732b-b41d-cdc0320a5859","question":6,"token":"AB547T55YMUCMMUH","asker":"01a2c3d7-21d9-732b-b41d-cdc0320a5859"},"token":"AB547T55YMUCMMUH","ordered":true}', 'queued', '', 1798581987167, 1798581985077, 0, 0, 0, 1798582047167, 4, 4, '98d8b3fa-1fe9-498e-9cc5-c1c21aa7eb53', 0, '', 'xrEsOKQrbguo 6VbLyIQHzCmz', 'us::erin::', 1, '01a2c3d7-1ed3-730b-8ae3-e67f53d15859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-2784-7264-bed6-f62b12b25859', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2c3d7-2784-7264-bed6-f62b12b25859', '', '', '01a2c3d7-2782-7000-ac12-dcdee4c6a5b1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"f8f9839b043a2f307ee6c934df68705b\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798581987206, 'running', 1, 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'e9d43224-57b4-4734-8ee9-a2d383793e0d', 'b1cdf448ac553641', '', '', '', '', '', '', '', 1798581987280, 1798581987280, 0, 0, 0, 0, 3, 3, '935fc9aa-eb74-4713-a51c-fef3e6c5ccb0', 0, 'cb8f3b350aad8e18dd0f6a1d4c62842f', 'oYwqAgVqgQxd', 'us::erin::', 1, '01a2c3d7-2784-7264-bed6-f62b12b25859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-27a2-7288-8d12-2e8896ec5859', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2c3d7-27a2-7288-8d12-2e8896ec5859', 'langgraph-idle', '', '01a2c3d7-27a0-7000-9698-b600d5ec96f0', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"932a30c08283f7d9026c3e52a6d5e990\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798581987235, 'completed', 1, 'ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', '', '', '', '', '', '', '', '', '', '', 1798581987673, 1798581987323, 1798581987673, 0, 0, 0, 4, 4, '2286560d-19d4-433a-9bc3-f505b4d15bd0', 0, '', 'KvXzR5BQWQUq moQUFe6lAjg2', 'us::erin::', 1, '01a2c3d7-27a2-7288-8d12-2e8896ec5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-2a8a-7867-a201-8ca72a135859', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2c3d7-2a8a-7867-a201-8ca72a135859', 'langgraph-purchase', '', '01a2c3d7-2a81-7000-80f0-f14ab66a9056', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798581987978, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799186788429,"timeout":604800000,"key":"23f05c74159a2dc0e220e2d9e010cd47","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]},"token":"EFOEE5BJLCORQ6VA"}', 'queued', '', 1798581988432, 1798581988020, 0, 0, 0, 1799186788429, 3, 3, 'b75b663a-8129-49df-8b59-c7a5c674568f', 0, '', 'qeORrplVb53b YHpGa00Ghhxp', 'us::erin::', 1, '01a2c3d7-2a8a-7867-a201-8ca72a135859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-29aa-73ec-b71c-5492ff995859', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2c3d7-2784-7264-bed6-f62b12b25859', '01a2c3d7-2784-7264-bed6-f62b12b25859', '', '', 'child mJ8BBOuWiRhzwmEbw_VLpQJeQ2DDgl970eT0p1ewD2g', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"f8f9839b043a2f307ee6c934df68705b\",\"name\":\"order.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2c3d7-2784-7264-bed6-f62b12b25859"],"seed":"a2230076eebf5188af06efaf2467ae6d","depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798581987776, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798585588339,"key":"sleep:3600000","ordered":true}', 'queued', '', 1798581988597, 1798581987844, 0, 0, 0, 1798585588339, 4, 4, '8c513581-3d3d-4873-ab29-6bb1e3fa2d8c', 0, '', 'umM9Zcn4Zi1o nkdXF_rwQR1M', 'ag::acme::typescript::1', 1, '01a2c3d7-2784-7264-bed6-f62b12b25859', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0, 1, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-2968-71c5-b95b-a654f65e5859', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2c3d7-2968-71c5-b95b-a654f65e5859', 'langgraph-purchase', '', '01a2c3d7-2967-7000-a8f3-f3ea7de1e8fd', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798581987688, 'completed', 1, 'ta::acme::langgraph::agent-09b1b16d-f1be-8146-926c-5bf96b6f1c1b', '', '', '', '', '', '', '', '', '', '', 1798581987947, 1798581987728, 1798581987947, 0, 0, 0, 3, 3, 'acd51815-1f9e-44e9-a320-30131921d845', 0, '', 'KlHsuaDCPq6X U1e50T5aFjp7', 'us::erin::', 1, '01a2c3d7-2968-71c5-b95b-a654f65e5859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-2d52-7313-a5fa-b7a62c895859', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2c3d7-2d52-7313-a5fa-b7a62c895859', 'pydantic-idle', '', '01a2c3d7-2d51-7000-b73b-2619a2d66cd5', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"5bc2ce20b68aafbbcba4a5f36f4f47a4\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798581988695, 'completed', 1, 'ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', '', '', '', '', '', '', '', '', '', '', 1798581991542, 1798581988840, 1798581991542, 0, 0, 0, 4, 4, '05a6251c-224a-424e-b205-dd22c9c95dcd', 0, '', 'K_eGxyVy3Bts mOijTHQTfFzD', 'us::erin::', 1, '01a2c3d7-2d52-7313-a5fa-b7a62c895859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-3886-758e-81d9-be87d8485859', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2c3d7-3886-758e-81d9-be87d8485859', 'pydantic-purchase', '', '01a2c3d7-3881-7000-b5e9-1578d99df620', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798581991566, 'completed', 1, 'ta::acme::pydantic::agent-046993f4-f3b5-8f8a-83ed-f855433a1fa7', '', '', '', '', '', '', '', '', '', '', 1798581991834, 1798581991574, 1798581991834, 0, 0, 0, 2, 2, '3f1fa28d-79c5-49da-9eeb-3d0cbbfa133e', 0, '', 'LIJoGePZyjaw Dw3gUqcUy7lP', 'us::erin::', 1, '01a2c3d7-3886-758e-81d9-be87d8485859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-39b1-71a6-ac97-49bf0ee05859', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', 'pydantic-purchase', '', '01a2c3d7-39ae-7000-8583-a7df7cbd944a', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798581991857, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799186793250,"timeout":604800000,"key":"2bc933ceaf36a3b7770d0e6e60509d68","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fSwicmVhZHNfbm90ZSI6dHJ1ZX0=","choices":["approve","deny"],"decisions":{"tool-approved":"approve","tool-denied":"deny"}},"token":"6RWA5BYGFWTAOKIZ"}', 'queued', '', 1798581993251, 1798581991861, 0, 0, 0, 1799186793250, 2, 2, '836c8b31-4daf-4d8f-9dd3-364317cf55e2', 0, '', '6iJ3zX3AJxN7 ze0MO8dDWmbO', 'us::erin::', 1, '01a2c3d7-39b1-71a6-ac97-49bf0ee05859', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798581988562546 32186 47', 3320629);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'y1798581985566252 32191 43', 3318567);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798581993109027 32193 50', 32818);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798581993165374 32193 50', 32652);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798581933826, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 41, true);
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
CREATE INDEX tasks_by_assignee ON public.tasks USING btree (assigned_to, created_at);
CREATE INDEX tasks_by_caller ON public.tasks USING btree (root_caller, created_at) WHERE ((owner <> ''::text) AND (created_at >= 0));
CREATE INDEX tasks_by_creator ON public.tasks USING btree (creator, created_at);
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
CREATE INDEX tasks_conversation ON public.tasks USING btree (workspace, conversation_owner, context_id, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text));
CREATE INDEX tasks_deadline ON public.tasks USING btree (deadline_at) WHERE ((deadline_at > 0) AND (ended_at = 0));
CREATE INDEX tasks_due ON public.tasks USING btree (due_at) WHERE (due_at > 0);
CREATE INDEX tasks_ended ON public.tasks USING btree ((
CASE
    WHEN (expires_from > ended_at) THEN expires_from
    ELSE ended_at
END)) WHERE ((ended_at > 0) AND (kept = 0));
CREATE INDEX tasks_held ON public.tasks USING btree (holder) WHERE ((ended_at = 0) AND (launch <> ''::text));
CREATE INDEX tasks_held_at ON public.tasks USING btree (holder_gateway) WHERE ((ended_at = 0) AND (holder_gateway <> ''::text));
CREATE INDEX tasks_idle_calls ON public.tasks USING btree (workspace, root_caller) WHERE ((ended_at = 0) AND (owner <> ''::text) AND (state <> 'assigned'::text) AND (state <> 'running'::text));
CREATE INDEX tasks_launch_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (launch <> ''::text));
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
