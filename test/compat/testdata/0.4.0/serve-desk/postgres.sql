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
INSERT INTO public.audit VALUES ('43008432ef9ba66c', 1, 1798582029178, 'vm-3203', 'connect', 'ag::acme::aisdk::1', 'connect', 'aa1f0c92-54a5-4b4b-9405-7d8bfc161832', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('43008432ef9ba66c', 2, 1798582034154, 'vm-3203', 'connect', 'ag::acme::desk::1', 'connect', 'd985a1df-69fc-4fd5-a22d-0521f612ae05', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('43008432ef9ba66c', 3, 1798582034341, 'vm-3203', 'connect', 'us::erin::main', 'connect', 'bc0f42a2-7442-4a4b-ac4f-3f7358280e13', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('43008432ef9ba66c', 4, 1798582034498, 'vm-3203', 'task', 'us::erin::http', 'put schedule', 'report', 'ok', '', '01a2c3d7-e021-7c35-bf57-eafc8a1f5f70', 1);
INSERT INTO public.audit VALUES ('43008432ef9ba66c', 5, 1798582034547, 'vm-3203', 'task', 'us::erin::main', 'call', 'tb::acme::aisdk', 'ok', '', '01a2c3d7-e046-7486-aef7-9c968bd68492', 1);
INSERT INTO public.audit VALUES ('43008432ef9ba66c', 6, 1798582038561, 'vm-3203', 'task', 'us::erin::main', 'call', 'tb::acme::aisdk', 'ok', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 1);
INSERT INTO public.call_defaults VALUES ('acme', 'aisdk', '', 'queue', 1798582029925, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'aisdk', 'ag::acme::aisdk::1', 'queue', 1798582029925, 0);
INSERT INTO public.call_defaults VALUES ('acme', 'desk', '', 'queue', 1798582034177, 1);
INSERT INTO public.call_defaults VALUES ('acme', 'desk', 'ag::acme::desk::1', 'queue', 1798582034177, 1);
INSERT INTO public.call_inputs VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', '', 1, 'acme', '\x33479d91df9a4615985a01761dbd1d6a821194162c36e6a47d49efb255a3372078163a9408dbcdd18c15c2f0c78458c020b54ec2a75b91eb11bbdd27d3bde658', 3, 0, 155, 155, '\x1804320967696674207772617038c3f8df9eac34ea08046572696e');
INSERT INTO public.call_journal VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 1, 'acme', '\xc40b3193d53cd764d827fab34d9d2a0a', '', '319b8b7f-6408-4ff1-8e96-2272a45b873e', 1, 223, 223, 0, '\x0a1d0806120e737465703a726571756573742330520920d5c9df9eac343002');
INSERT INTO public.call_journal VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 2, 'acme', '\xab0b1c7c0931d7f080e080c2613eccd8', '', '8cef191b-40cd-4ab5-a2f8-064cbca85eb0', 2, 449, 226, 0, '\x0a200806120e737465703a6d6f64656c20312330520c20e5d6df9eac34280130f301');
INSERT INTO public.call_journal VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 3, 'acme', '\x16510cb1b4f4db7664ececa23d45f1f3', '', 'c6840674-34fa-4583-b828-6dd60c68ab52', 3, 668, 219, 0, '\x0a190806120a737465703a656e6423305209209adddf9eac343004');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 1, 'acme', '\x2b8814593004278ec78ab1aa022ae292', '', '140ce139-1d9c-4c2c-b838-40459b6df488', 1, 223, 223, 0, '\x0a1d0806120e737465703a72657175657374233052092081e2df9eac343002');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 2, 'acme', '\xd9469c61b57c64b76061e150fa863483', '', 'd14c694b-191f-4203-aac4-917131bf13ea', 2, 449, 226, 0, '\x0a200806120e737465703a6d6f64656c20312330520c208ae4df9eac34280130da01');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 3, 'acme', '\xc22ebba1c2ebe3b6d379fd388d964b73', '', '4689bba7-af97-4834-8a99-fc4a9ddc0dbd', 3, 679, 230, 0, '\x0a2408061215737465703a72756c6520706179207061792031233052092098e6df9eac343010');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 4, 'acme', '\x1182e216d9972cee37f80e026e3c0fcf', '', '9dbed1b0-92d4-47d6-b991-65fd1b48e823', 4, 911, 232, 0, '\x0a2608061215737465703a746f6f6c207061792070617920312330520b20e5e7df9eac3428013011');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 5, 'acme', '\x1e835be29a4f6cc0ca6b6fbba4c211cc', '', '563ea1f0-d87e-4ef9-a7bf-7f1c6bc8a930', 5, 1137, 226, 0, '\x0a200806120e737465703a6d6f64656c20322330520c20bbebdf9eac34280130dd01');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 6, 'acme', '\x2d5622a167786ba2fddd65bf471bf7fd', '', '5f825f13-1ede-48e0-90cc-34a7370552ac', 6, 1369, 232, 0, '\x0a2608061217737465703a72756c652073686970207368697020312330520920d6eddf9eac34300f');
INSERT INTO public.call_journal VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 7, 'acme', '\x5c991bc29961eb5371737c014580a438', '', '17e4e3b3-2904-402c-ae7f-058b83d21c18', 7, 1598, 229, 0, '\x0a2308061214737465703a6465636973696f6e73203220302330520920bcf0df9eac343004');
INSERT INTO public.call_journal VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 1, 'acme', '\xef835eaa1b98e2f4320198aa4d275e9d', '', 'adb4e17f-c21e-4075-b20d-616761d0278d', 0, 470, 470, 0, '\x0a210801121263616c6c6261636b3a7061796d656e74233018012089f4df9eac3460010aa7010802121263616c6c6261636b3a7061796d656e74233020b6f4df9eac345287010a8401687474703a2f2f3132372e302e302e312f76312f63616c6c6261636b732f30316132633364372d663939332d376263382d386131642d3865643233636261383439322e3034306666643539323564343065313163363762373233382e333637653730313338306430346333353334363037363731366666373162353537353336356532320a240801120e737465703a726573657276652330180a20cef4df9eac34359014588a380260010a210801120b737465703a62696c6c2330180f20d3f4df9eac34359014588a38036001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 2, 'acme', '\x28cd204315bb2f08a464497354e5952a', '', '06b669e8-83fd-472e-9c1d-3ff05a9a12ea', 2, 721, 251, 0, '\x0a1d0806120e737465703a726573657276652330520920b3f5df9eac3430090a1a0806120b737465703a62696c6c2330520920b3f5df9eac343006');
INSERT INTO public.call_journal VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 3, 'acme', '\xbefbe3a00ce2ebe7efc656127f28b398', '', '639a8e43-f81b-4770-a09c-a870e7feec5d', 2, 1000, 279, 0, '\x0a190802120e737465703a72657365727665233020cdf5df9eac340a160802120b737465703a62696c6c233020cdf5df9eac340a220801120b737465703a6c696e6b233018890120cdf5df9eac34359014588a38066001');
INSERT INTO public.call_journal VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 4, 'acme', '\xd1e179e3151302a2b71f0309f08a096c', '', '2cf723f9-d47f-4347-aa5c-ff6267e30092', 3, 1220, 220, 0, '\x0a1a0806120b737465703a6c696e6b2330520920fef5df9eac34307b');
INSERT INTO public.call_journal VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 5, 'acme', '\x9acc827ae3c8c8260fdbe19fb8f17efe', '', '67e6e2fe-6e96-45d6-98b4-f5e64f01fb8d', 3, 1477, 257, 0, '\x0a160802120b737465703a6c696e6b23302094f6df9eac340a2708011213726563656976653a30207061796d656e7423301807209bf6df9eac3435ba364da96001');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-e046-7486-aef7-9c968bd68492', 'ai/00001/01a2c3d7-e046-7486-aef7-9c968bd68492/00000///2bb36141a8b90eb7/00000', 1, 0, 646, '\x7b22726f6c65223a2275736572222c22636f6e74656e74223a5b7b2274797065223a2274657874222c2274657874223a2268656c6c6f227d5d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-e046-7486-aef7-9c968bd68492', 'ai/00001/01a2c3d7-e046-7486-aef7-9c968bd68492/00001///33eb2c479cee2bcd/00000', 1, 0, 651, '\x7b22726f6c65223a22617373697374616e74222c22636f6e74656e74223a5b7b2274797065223a2274657874222c2274657874223a2268656c6c6f227d5d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 'ai/00002/01a2c3d7-efc5-7345-9da2-2524a1e68492/00000///f666d2fccd640f91/00000', 9223372036854775807, 0, 644, '\x7b22726f6c65223a2275736572222c22636f6e74656e74223a5b7b2274797065223a2274657874222c2274657874223a22627579227d5d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 'ai/00002/01a2c3d7-efc5-7345-9da2-2524a1e68492/00001///e5268978769346e2/00000', 9223372036854775807, 0, 688, '\x7b22726f6c65223a22617373697374616e74222c22636f6e74656e74223a5b7b2274797065223a22746f6f6c2d63616c6c222c22746f6f6c43616c6c4964223a22706179222c22746f6f6c4e616d65223a22706179222c22696e707574223a7b7d7d5d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 'ai/00002/01a2c3d7-efc5-7345-9da2-2524a1e68492/00002/00000/1662971a12ca/991d0ac1c75ef384/00000', 9223372036854775807, 0, 703, '\x7b2274797065223a22746f6f6c2d726573756c74222c22746f6f6c43616c6c4964223a22706179222c22746f6f6c4e616d65223a22706179222c226f7574707574223a7b2274797065223a2274657874222c2276616c7565223a2270616964227d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 'ai/00002/01a2c3d7-efc5-7345-9da2-2524a1e68492/00004/00000/6eb6022d5552/38beebd539924d5a/00000', 9223372036854775807, 0, 722, '\x7b2274797065223a22746f6f6c2d726573756c74222c22746f6f6c43616c6c4964223a2273686970222c22746f6f6c4e616d65223a2273686970222c226f7574707574223a7b2274797065223a2274657874222c2276616c7565223a2254686520746f6f6c20776173206e6f742072756e2e227d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'aisdk-purchase', 'aisdk', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 'ai/00002/01a2c3d7-efc5-7345-9da2-2524a1e68492/00003///2b5c6e08729ad707/00000', 9223372036854775807, 0, 789, '\x7b22726f6c65223a22617373697374616e74222c22636f6e74656e74223a5b7b2274797065223a22746f6f6c2d63616c6c222c22746f6f6c43616c6c4964223a2273686970222c22746f6f6c4e616d65223a2273686970222c22696e707574223a7b7d7d2c7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a2261697478742d6e37356d676b376576367a674d68736e4b4a354d65634a74222c22746f6f6c43616c6c4964223a2273686970227d5d7d');
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 0, 2, 1297, 1);
INSERT INTO public.call_state_bases VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 1, 7, 4843, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 'request', 'acme', 1, 0, 'application/octet-stream', 161, '\x5b5d', '', 1798582035895, 155, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 'model 1', 'acme', 1, 0, 'application/octet-stream', 402, '\x7b227061727473223a5b7b2274797065223a22746578742d7374617274222c226964223a2231227d2c7b2274797065223a22746578742d64656c7461222c226964223a2231222c2264656c7461223a2268656c6c6f227d2c7b2274797065223a22746578742d656e64222c226964223a2231227d2c7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a7b22756e6966696564223a2273746f70227d2c227573616765223a7b22696e707574546f6b656e73223a7b7d2c226f7574707574546f6b656e73223a7b7d7d7d5d2c2277726f746554657874223a747275652c22746f6f6c73223a5b5d7d', '', 1798582037523, 706, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 'end', 'acme', 1, 0, 'application/json', 151, '\x6e756c6c', '', 1798582038261, 163, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'request', 'acme', 1, 0, 'application/octet-stream', 161, '\x5b5d', '', 1798582038815, 1, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'model 1', 'acme', 1, 0, 'application/octet-stream', 377, '\x7b227061727473223a5b7b2274797065223a22746f6f6c2d63616c6c222c22746f6f6c43616c6c4964223a22706179222c22746f6f6c4e616d65223a22706179222c22696e707574223a227b7d227d2c7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a7b22756e6966696564223a22746f6f6c2d63616c6c73227d2c227573616765223a7b22696e707574546f6b656e73223a7b7d2c226f7574707574546f6b656e73223a7b7d7d7d5d2c2277726f746554657874223a66616c73652c22746f6f6c73223a5b22706179225d7d', '', 1798582039138, 107, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'rule pay pay 1', 'acme', 1, 0, 'application/json', 174, '\x226e6f742d6170706c696361626c6522', '', 1798582039423, 31, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'tool pay pay 1', 'acme', 1, 0, 'application/octet-stream', 183, '\x7b226f7574707574223a2270616964227d', '', 1798582039610, 39, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'model 2', 'acme', 1, 0, 'application/octet-stream', 380, '\x7b227061727473223a5b7b2274797065223a22746f6f6c2d63616c6c222c22746f6f6c43616c6c4964223a2273686970222c22746f6f6c4e616d65223a2273686970222c22696e707574223a227b7d227d2c7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a7b22756e6966696564223a22746f6f6c2d63616c6c73227d2c227573616765223a7b22696e707574546f6b656e73223a7b7d2c226f7574707574546f6b656e73223a7b7d7d7d5d2c2277726f746554657874223a66616c73652c22746f6f6c73223a5b2273686970225d7d', '', 1798582040070, 261, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'rule ship ship 1', 'acme', 1, 0, 'application/json', 175, '\x22757365722d617070726f76616c22', '', 1798582040333, 49, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 'decisions 2 0', 'acme', 1, 0, 'application/json', 161, '\x6e756c6c', '', 1798582040738, 111, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 'reserve', 'acme', 1, 0, 'application/json', 160, '\x227265736572766522', '', 1798582041297, 42, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 'bill', 'acme', 1, 0, 'application/json', 154, '\x2262696c6c22', '', 1798582041297, 27, 1);
INSERT INTO public.call_steps VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 'link', 'acme', 1, 0, 'application/json', 271, '\x226c696e6b202f76312f63616c6c6261636b732f30316132633364372d663939332d376263382d386131642d3865643233636261383439322e3034306666643539323564343065313163363762373233382e3336376537303133383064303463333533343630373637313666663731623535373533363565323222', '', 1798582041375, 7, 1);
INSERT INTO public.callback_key VALUES ('c6162246-e617-4b8c-b744-c03897cdcdd3e5998f4d-933d-44d5-9876-e781262aadfe');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'aisdk-purchase', '\x68656c6c6f', 0, 1798582038514, 1798582038514, '01a2c3d7-efc5-7345-9da2-2524a1e68492', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'desk-order', '\x6120746561706f74', 0, 1798582041011, 1798582041011, '01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-29 22:06:48.181321');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-29 22:06:48.307278');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-29 22:06:48.322599');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-29 22:06:48.359123');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-29 22:06:48.406026');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-29 22:06:48.410024');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-29 22:06:48.424799');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-29 22:06:48.44377');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-29 22:06:48.458249');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-29 22:06:48.523317');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-29 22:06:48.546033');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-29 22:06:48.586044');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-29 22:06:48.696042');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-29 22:06:48.735812');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-29 22:06:48.80171');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-29 22:06:48.808534');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-29 22:06:48.917184');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-29 22:06:49.011858');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-29 22:06:49.038722');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-29 22:06:49.199288');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-29 22:06:49.243363');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-29 22:06:49.384449');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-29 22:06:49.391771');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-29 22:06:49.409665');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-29 22:06:49.460089');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-29 22:06:49.47022');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-29 22:06:49.545632');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-29 22:06:49.613755');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-29 22:06:49.686018');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-29 22:06:49.784488');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-29 22:06:49.812607');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-29 22:06:49.871698');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-29 22:06:49.90149');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-29 22:06:49.935125');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-29 22:06:49.970018');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-29 22:06:50.016949');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-29 22:06:50.04274');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-29 22:06:50.080668');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-29 22:06:50.115506');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-29 22:06:50.176055');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-29 22:06:50.19472');
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 321211951034, 1798582011426, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 320886538184, 1798582011411, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 321333253337, 1798582011412, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 319959839607, 1798582011447, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::aisdk::1', 'ag::acme::aisdk::1', 'acme', 1798582029042, NULL, NULL, NULL, NULL, 1798582029068);
INSERT INTO public.marks VALUES ('ag::acme::desk::1', 'ag::acme::desk::1', 'acme', 1798582034047, NULL, NULL, NULL, NULL, 1798582034077);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798582034210, NULL, NULL, NULL, NULL, 1798582034276);
INSERT INTO public.members VALUES ('erin', 'acme', 1798585634000, 0, 1, 1798582034246);
INSERT INTO public.positions VALUES ('ag::acme::aisdk::1', 'ag::acme::aisdk::1', 1023, 1798582029042, 1798582029096);
INSERT INTO public.positions VALUES ('ag::acme::desk::1', 'ag::acme::desk::1', 1023, 1798582034047, 1798582034120);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798582034210, 1798582034319);
INSERT INTO public.schedules VALUES ('01a2c3d7-e021-7c35-bf57-eafc8a1f5f70', 'acme', 'us::erin::', 'report', '', '6f4896ba-7b3d-4c43-90c8-636262129d30', 1798583834465, '{"timing":{"every":5400},"request":"EgRhY21lGAIyGQoPYWV0aGVyLnNjaGVkdWxlEgZyZXBvcnQ6BnJlcG9ydEIEZGVza6AGAfIGAA==","to":"tb::acme::desk","credential":{"type":"token","key_id":"key","fingerprint":"24b4efc870b5886c43874d86c9f1407a8dba27c915f2d03583769dd78e3c40ad","id":"XGWVIR5JHVIL2LGBI3YQUPBV5Y","subject":"compat","kind":"user","workspaces":["acme"],"user":"erin","issued_at":"2026-12-29T22:07:14Z"},"revision":"ROEZHW4YTDC4IEE37AJCMJ6H3S","next":"2026-12-29T23:37:14.465Z","expires":"2027-03-29T22:07:14.465Z"}');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798582010257);
INSERT INTO public.task_counts VALUES ('acme', 'y1798582041505735 3268 66', 2, 0, 3747);
INSERT INTO public.task_events VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 1, 1, 'status', 'queued', '', '\x', 1798582034515, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 2, 1, 'status', 'running', '', '\x', 1798582034742, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 3, 1, 'text', '', '', '\x68656c6c6f', 1798582037316, 1, 1, 204, 0, '{"step":"model 1"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226d6f636b2d6d6f64656c2d6964222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798582037522, 1, 2, 368, 0, '{"step":"model 1"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', 5, 1, 'status', 'completed', '', '\x', 1798582038400, 1, 2, 432, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 1, 1, 'status', 'queued', '', '\x', 1798582038514, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 2, 1, 'status', 'running', '', '\x', 1798582038638, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798582039042, 1, 1, 276, 0, '{"step":"model 1"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226d6f636b2d6d6f64656c2d6964222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798582039138, 1, 2, 440, 0, '{"step":"model 1"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798582039610, 1, 3, 585, 0, '{"step":"tool pay pay 1"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 6, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798582039966, 1, 4, 735, 0, '{"step":"model 2"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 7, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a226d6f636b2d6d6f64656c2d6964222c22696e7075745f746f6b656e73223a302c226f75747075745f746f6b656e73223a307d', 1798582040070, 1, 5, 899, 0, '{"step":"model 2"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798582040946, 1, 5, 1319, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799186840909,\"timeout\":604800000,\"key\":\"SWca1cGpaKNdJSMWbF54nCvHqRCmjTjgeaJWOTecSrY\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJyZWFkc19ub3RlIjp0cnVlLCJyZXF1ZXN0IjoyLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7fSwiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAifX0=\",\"choices\":[\"approve\",\"deny\"]},\"token\":\"QEGAVXDRK2OLSXYT\"}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 1, 1, 'status', 'queued', '', '\x', 1798582041012, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 2, 1, 'status', 'running', '', '\x', 1798582041094, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 3, 1, 'status', 'hibernated', '', '\x', 1798582041493, 0, 0, 260, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1830118041481,\"key\":\"callback\",\"ordered\":true}"}');
INSERT INTO public.tasks VALUES ('01a2c3d7-e046-7486-aef7-9c968bd68492', '', 'acme', 'us::erin::main', '', 'aisdk', 'pool', '', '01a2c3d7-e046-7486-aef7-9c968bd68492', 'aisdk-purchase', '', '01a2c3d7-e044-7000-a5ff-6a3484b496ff', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798582034515, 'completed', 1, 'ag::acme::aisdk::1', '', '', '', '', '', '', '', '', '', '', 1798582038400, 1798582034742, 1798582038400, 0, 0, 0, 3, 3, 'bfd51b04-a526-44b9-b6b9-c4d198db0e8c', 0, '', 'uv4NP5S9KgIe xalNyqh253kn', 'us::erin::', 1, '01a2c3d7-e046-7486-aef7-9c968bd68492', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-efc5-7345-9da2-2524a1e68492', '', 'acme', 'us::erin::main', '', 'aisdk', 'pool', '', '01a2c3d7-efc5-7345-9da2-2524a1e68492', 'aisdk-purchase', '', '01a2c3d7-ef9b-7000-a8b9-f0d8d2c099d2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798582038514, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799186840909,"timeout":604800000,"key":"SWca1cGpaKNdJSMWbF54nCvHqRCmjTjgeaJWOTecSrY","question":{"media_type":"application/json","data":"eyJyZWFkc19ub3RlIjp0cnVlLCJyZXF1ZXN0IjoyLCJ0b29sX2NhbGwiOnsiYXJndW1lbnRzIjp7fSwiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAifX0=","choices":["approve","deny"]},"token":"QEGAVXDRK2OLSXYT"}', 'queued', '', 1798582040946, 1798582038638, 0, 0, 0, 1799186840909, 3, 3, '7025be16-52ad-439d-ada6-ac8e5613ea70', 0, '', 'G4IPrbpEct-e 2y9yM0oZDvNv', 'us::erin::', 1, '01a2c3d7-efc5-7345-9da2-2524a1e68492', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 1, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', '', 'acme', 'us::erin::main', '', 'desk', 'pool', '', '01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', 'desk-order', '', '01a2c3d7-f98c-7000-8b62-d09f3f82f216', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x6120746561706f74', 1798582041011, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1830118041481,"key":"callback","ordered":true,"callbacks":{"payment":0}}', 'queued', '', 1798582041493, 1798582041094, 0, 0, 0, 1798582046493, 3, 3, '67e6e2fe-6e96-45d6-98b4-f5e64f01fb8d', 0, '', 'Phg5LB1AQGET mcAuEMqduCfg', 'us::erin::', 1, '01a2c3d7-f993-7bc8-8a1d-8ed23cba8492', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0, 1, 0, 155);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798582037529725 3295 65', 4843);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798582041208676 3268 66', 6808);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798582028999, 'compat', NULL, 0, 1);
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
