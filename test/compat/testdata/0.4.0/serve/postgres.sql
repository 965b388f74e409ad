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
INSERT INTO public.api_keys VALUES ('nmocghuqhewjiyji', 'valid', '9b6023b723cac21602456e9b293485bb', '30a80b2cd1166095b2d00f78ad0ae4da61fa456e68168d71cf1090f44b16867e', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798582010383, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('o3yi4x4g27yblu32', 'revoked', '363d1604b66db7b1a9cf1bc0a6a4f938', 'b7e01a423c0893bae9df6a13e4b79fa64e8a4d8f3f5fc8ab61cf9ed9f970813d', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798582010710, 0, 1798582011102, 0, 3);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 1, 1798581975811, 'vm-1670', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 2, 1798581976199, 'vm-1670', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 3, 1798581976230, 'vm-1670', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 4, 1798581976555, 'vm-1670', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 5, 1798581977040, 'vm-1670', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 6, 1798581977394, 'vm-1670', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 7, 1798581977799, 'vm-1670', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 8, 1798581978076, 'vm-1670', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 9, 1798581978240, 'vm-1670', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 10, 1798581978676, 'vm-1670', 'connect', 'ag::acme::files::1', 'connect', '2b866d89-e8f5-4368-9154-1176eaa45de1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 11, 1798581978778, 'vm-1670', 'connect', 'ag::acme::files::1', 'disconnect', '2b866d89-e8f5-4368-9154-1176eaa45de1', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 12, 1798581979159, 'vm-1670', 'connect', 'ag::acme::poet::1', 'connect', 'a9a38749-dba1-4f6d-9d88-05f88fb1397a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 13, 1798581979224, 'vm-1670', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2c3d7-0847-73ef-8f06-045726661269', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 14, 1798581979503, 'vm-1670', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2c3d7-0944-75a7-af91-970727a51269', 3);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 15, 1798581979588, 'vm-1670', 'task', 'ag::acme::poet::1', 'task failed', '01a2c3d7-0944-75a7-af91-970727a51269', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 16, 1798581980264, 'vm-1670', 'connect', 'ag::acme::boss::1', 'connect', '2307ffb6-ab13-4bf5-8905-439c41dabc69', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 17, 1798581980350, 'vm-1670', 'connect', 'ag::acme::picky::1', 'connect', '7bd5b0c4-fd4a-4d9a-865c-3b1ef497abfe', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 18, 1798581980507, 'vm-1670', 'connect', 'ta::acme::broken::645d8f1b-b652-88b9-b9f7-9ea16b52b1a7', 'connect', '1cdccd45-9784-4e99-940c-1363c4509c6c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 19, 1798581983520, 'vm-1670', 'connect', 'ag::acme::picky::1', 'disconnect', '7bd5b0c4-fd4a-4d9a-865c-3b1ef497abfe', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 20, 1798581983577, 'vm-1670', 'connect', 'ta::acme::broken::645d8f1b-b652-88b9-b9f7-9ea16b52b1a7', 'disconnect', '1cdccd45-9784-4e99-940c-1363c4509c6c', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 21, 1798581983732, 'vm-1670', 'connect', 'ag::acme::reader::1', 'connect', '335a1555-34d9-4d24-85a0-8094438fd627', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 22, 1798581983856, 'vm-1670', 'connect', 'ag::acme::reader::1', 'disconnect', '335a1555-34d9-4d24-85a0-8094438fd627', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 23, 1798581983907, 'vm-1670', 'connect', 'ag::acme::online::1', 'connect', 'a09eb445-7a3c-4e01-8ee8-1a68ab53617c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 24, 1798581984003, 'vm-1670', 'connect', 'us::alice::main', 'connect', '8fee3c0f-a72f-4c38-965c-d31b57f6a5e7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 25, 1798581984032, 'vm-1670', 'connect', 'us::alice::main', 'disconnect', '8fee3c0f-a72f-4c38-965c-d31b57f6a5e7', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 26, 1798581984353, 'vm-1670', 'connect', 'us::carol::main', 'connect', 'e2ea9f94-5377-4c7e-a9da-152d420609dd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 27, 1798581984397, 'vm-1670', 'grant', 'us::carol::main', 'grant exchange', 'gr_7030531d-c509-4eed-8211-68cf59d24779', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-30T22:06:24Z', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 28, 1798581984422, 'vm-1670', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_07116bff-69db-4048-8e58-8695837fe4cf', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2026-12-30T22:06:24Z', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 29, 1798581984500, 'vm-1670', 'grant', 'us::carol::main', 'grant exchange', 'gr_f963ea3d-5d41-4eb0-a9b7-3ec04634766a', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-30T22:06:24Z', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 30, 1798581984682, 'vm-1670', 'grant', 'us::carol::main', 'grant revoke', 'gr_f963ea3d-5d41-4eb0-a9b7-3ec04634766a', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 31, 1798581984693, 'vm-1670', 'connect', 'us::carol::main', 'disconnect', 'e2ea9f94-5377-4c7e-a9da-152d420609dd', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 32, 1798581984749, 'vm-1670', 'connect', 'ag::acme::clerk::1', 'connect', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 33, 1798581984774, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1dfe-7744-b7da-91122e161269', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 34, 1798581984787, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1e11-7126-a101-5765641e1269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 35, 1798581984817, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1e2e-77d6-aaeb-d9c121451269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 36, 1798581984844, 'vm-1670', 'task', 'ag::acme::clerk::1', 'task completed', '01a2c3d7-1e2e-77d6-aaeb-d9c121451269', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 37, 1798581984859, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1e4f-758d-87fc-df911af51269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 38, 1798581984889, 'vm-1670', 'task', 'ag::acme::clerk::1', 'task failed', '01a2c3d7-1e4f-758d-87fc-df911af51269', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 39, 1798581984914, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 40, 1798581984942, 'vm-1670', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 41, 1798581984948, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1eb3-7c2b-9304-b515af5c1269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 42, 1798581984995, 'vm-1670', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2c3d7-1eb3-7c2b-9304-b515af5c1269', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 43, 1798581985007, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1eec-70b9-a63c-b47be9ac1269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 44, 1798581985038, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1f0c-7cf0-81e6-5e4853dd1269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 45, 1798581985070, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1f2d-7055-aff6-666a02f11269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 46, 1798581985134, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1f6a-7e30-b7fb-dedb12571269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 47, 1798581985156, 'vm-1670', 'task', 'ag::acme::boss::1', 'create task', '01a2c3d7-1f81-743f-8984-8c17a4c31269', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 48, 1798581985178, 'vm-1670', 'connect', 'orc::local::1', 'connect', '9b21b767-0810-4468-be5d-6d409208c9a4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 49, 1798581985315, 'vm-1670', 'connect', 'ta::acme::idle::5d5ba4dc-64c7-8005-9537-4196549b3491', 'connect', '2183d20e-f1ab-4682-9bde-8418845a51b9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 50, 1798581985417, 'vm-1670', 'connect', 'ta::acme::idle::5d5ba4dc-64c7-8005-9537-4196549b3491', 'disconnect', '2183d20e-f1ab-4682-9bde-8418845a51b9', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 68, 1798581994280, 'vm-1670', 'connect', 'ag::acme::sleeper::1', 'disconnect', 'b5630773-7084-4381-b89a-f431c2c5b748', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 69, 1798581994302, 'vm-1670', 'task', 'us::erin::main', 'reply', '01a2c3d7-42ed-76b0-89bc-afda748d1269', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 70, 1798581994312, 'vm-1670', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2c3d7-4342-74f2-aeeb-d69166891269', 2);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 71, 1798581994352, 'vm-1670', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2c3d7-436f-748b-974e-9c75b3b21269', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 72, 1798581994364, 'vm-1670', 'connect', 'orc::cloud::1', 'connect', 'b2f7ff14-d487-44b1-b7da-bd2edc1faae6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 73, 1798581994384, 'vm-1670', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2c3d7-438d-7cce-bc5e-7812bc541269', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 78, 1798582010013, 'vm-1670', 'connect', 'ag::acme::patient::1', 'disconnect', '5a844d2b-d1c6-4feb-b7bb-3af9e2bd38ff', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 51, 1798581988605, 'vm-1670', 'connect', 'ta::acme::render::7d19165e-abfc-84dc-a232-abb6d52984f9', 'connect', 'b7202a48-abe7-4c33-a11d-e2f783a263b8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 52, 1798581988679, 'vm-1670', 'connect', 'ag::acme::render-sender::1', 'connect', 'b8ee1975-8af8-4a84-b584-9efc626a209c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 53, 1798581989231, 'vm-1670', 'connect', 'ag::acme::oracle::1', 'connect', 'ee729788-44a6-4057-af7f-56604b29042a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 54, 1798581989408, 'vm-1670', 'connect', 'us::erin::main', 'connect', '990db13d-3045-4d27-af65-db3dfcc45662', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 55, 1798581989460, 'vm-1670', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c3d7-3029-7068-bb84-6d02fe191269', 3);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 56, 1798581989599, 'vm-1670', 'task', 'us::erin::main', 'reply', '01a2c3d7-3089-78f1-b681-65ac8b0b1269', 'ok', '', 'question 4', 2);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 57, 1798581991417, 'vm-1670', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c3d7-37ee-728d-919f-6e2b3ee71269', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 58, 1798581991434, 'vm-1670', 'task', 'us::erin::main', 'reply', '01a2c3d7-37ee-728d-919f-6e2b3ee71269', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 59, 1798581993475, 'vm-1670', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', 11);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 60, 1798581993488, 'vm-1670', 'task', 'ag::acme::oracle::1', 'task failed', '01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 61, 1798581993543, 'vm-1670', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2c3d7-4018-7234-a828-17d802601269', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 62, 1798581993664, 'vm-1670', 'task', 'us::erin::main', 'reply', '01a2c3d7-4081-7725-91c5-c7577d3a1269', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 63, 1798581993750, 'vm-1670', 'task', 'us::erin::main', 'reply', '01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 64, 1798581993808, 'vm-1670', 'task', 'us::erin::main', 'task cancelled', '01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 65, 1798581993839, 'vm-1670', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2c3d7-4153-77cf-9660-824b22cb1269', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 66, 1798581994200, 'vm-1670', 'connect', 'ag::acme::sleeper::1', 'connect', 'b5630773-7084-4381-b89a-f431c2c5b748', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 67, 1798581994240, 'vm-1670', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2c3d7-42ed-76b0-89bc-afda748d1269', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 74, 1798582003755, 'vm-1670', 'connect', 'ag::acme::patient::1', 'connect', '5a844d2b-d1c6-4feb-b7bb-3af9e2bd38ff', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 75, 1798582003845, 'vm-1670', 'rule', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 76, 1798582003852, 'vm-1670', 'connect', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 'connect', 'b499af02-a05a-4a74-b36a-083e7f6d525e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 77, 1798582006928, 'vm-1670', 'connect', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 'disconnect', 'b499af02-a05a-4a74-b36a-083e7f6d525e', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 79, 1798582010398, 'vm-1670', 'grant', 'compat', 'key create', 'valid nmocghuqhewjiyji', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 80, 1798582010724, 'vm-1670', 'grant', 'compat', 'key create', 'revoked o3yi4x4g27yblu32', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 81, 1798582011115, 'vm-1670', 'grant', 'compat', 'key revoke', 'o3yi4x4g27yblu32', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 82, 1798582019355, 'vm-1670', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 83, 1798582021542, 'vm-1670', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 84, 1798582022400, 'vm-1670', 'operator', 'compat', 'mail peek', 'ag::acme::reader::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('c9216eeed9b30456', 85, 1798582023169, 'vm-1670', 'operator', 'compat', 'mail peek', 'us::alice::main', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 1, 'acme', 1798581979574, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 1, 'acme', 1798581989867, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 1, 'acme', 1798581991456, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', 1, 'acme', 1798581993481, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('bb848d56-d6ff-4da0-aec5-5166f1fd0d7f1de6b57b-fb3d-4eb3-b9c0-d95fd7b34026');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798581978232, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798581978624, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798581979138, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798581989172, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1798581979207, 1798581979207, '01a2c3d7-0847-73ef-8f06-045726661269', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1798581979460, 1798581979460, '01a2c3d7-0944-75a7-af91-970727a51269', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1798581979693, 1798581979693, '01a2c3d7-0a20-7da3-8b64-3e1836901269', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1798581979892, 1798581979892, '01a2c3d7-0af4-79f0-9e04-e6c590211269', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1798581989844, 1798581989844, '01a2c3d7-31d4-76d1-a9b0-158d4f251269', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-29 22:06:08.313955');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-29 22:06:08.450206');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-29 22:06:08.498414');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-29 22:06:08.510221');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-29 22:06:08.530223');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-29 22:06:08.562741');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-29 22:06:08.593551');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-29 22:06:08.623308');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-29 22:06:08.636355');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-29 22:06:08.650557');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-29 22:06:08.70265');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-29 22:06:08.718381');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-29 22:06:08.773393');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-29 22:06:08.805643');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-29 22:06:08.828388');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-29 22:06:08.847537');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-29 22:06:08.910258');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-29 22:06:09.01712');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-29 22:06:09.037804');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-29 22:06:09.080217');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-29 22:06:09.091823');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-29 22:06:09.129382');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-29 22:06:09.14246');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-29 22:06:09.158928');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-29 22:06:09.216428');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-29 22:06:09.223098');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-29 22:06:09.264808');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-29 22:06:09.327221');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-29 22:06:09.365497');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-29 22:06:09.46562');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-29 22:06:09.513423');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-29 22:06:09.555622');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-29 22:06:09.596645');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-29 22:06:09.614748');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2026-12-29 22:06:09.656487');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2026-12-29 22:06:09.708562');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2026-12-29 22:06:09.72157');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2026-12-29 22:06:09.737788');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2026-12-29 22:06:09.747155');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2026-12-29 22:06:09.757751');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2026-12-29 22:06:09.771421');
INSERT INTO public.grants VALUES ('gr_7030531d-c509-4eed-8211-68cf59d24779', 'gr_7030531d-c509-4eed-8211-68cf59d24779', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"bab768b8-3bee-42f1-8a0f-c0c275b03354","fingerprint":"70bded3f089504e58fa3cb082ae29d53d10bc081d272ec41dfef0b65c8bf6f70","subject":"oldclient","user":"carol","issued_at":1798581984},"reason":"errands"}', 1798581984362, 1798668384000, 1798668384000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_07116bff-69db-4048-8e58-8695837fe4cf', 'gr_7030531d-c509-4eed-8211-68cf59d24779', 'gr_7030531d-c509-4eed-8211-68cf59d24779', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"bab768b8-3bee-42f1-8a0f-c0c275b03354","fingerprint":"70bded3f089504e58fa3cb082ae29d53d10bc081d272ec41dfef0b65c8bf6f70","subject":"oldclient","user":"carol","issued_at":1798581984}}', 1798581984412, 1798668384000, 1798668384000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_f963ea3d-5d41-4eb0-a9b7-3ec04634766a', 'gr_f963ea3d-5d41-4eb0-a9b7-3ec04634766a', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"bab768b8-3bee-42f1-8a0f-c0c275b03354","fingerprint":"70bded3f089504e58fa3cb082ae29d53d10bc081d272ec41dfef0b65c8bf6f70","subject":"oldclient","user":"carol","issued_at":1798581984},"reason":"errands"}', 1798581984428, 1798668384000, 1798668384000, 0, 1798581984605, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798581977371);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798581977786);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 525458150397, 1798581985185, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 551802976602, 1798581988973, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 570392785223, 1798582006961, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 570972629396, 1798582010015, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798581978735, NULL, '\x414135334d424f4e4a5157574235445737344d58504446434f57', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2c3d7-0a20-7da3-8b64-3e1836901269', 'workspace acme', 160, 0, 1798581979776, 1806357979776, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798581984084, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798581984129, 1798668384129, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798581984146, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798581984180, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798581984206, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798581984240, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798581984254, 1799186784254, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 8, 8192);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798581978594, NULL, NULL, NULL, NULL, 1798581978650);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798581979130, NULL, NULL, NULL, NULL, 1798581979144);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798581980218, NULL, NULL, NULL, NULL, 1798581980234);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798581980312, NULL, NULL, NULL, NULL, 1798581980330);
INSERT INTO public.marks VALUES ('ta::acme::broken::645d8f1b-b652-88b9-b9f7-9ea16b52b1a7', 'ta::acme::broken::645d8f1b-b652-88b9-b9f7-9ea16b52b1a7', 'acme', 1798581980393, NULL, NULL, NULL, NULL, 1798581980402);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798581983694, NULL, NULL, NULL, NULL, 1798581983699);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798581983881, NULL, NULL, NULL, NULL, 1798581983887);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798581983950, NULL, NULL, NULL, NULL, 1798581983994);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798581984289, NULL, NULL, NULL, NULL, 1798581984338);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798581984732, NULL, NULL, NULL, NULL, 1798581984738);
INSERT INTO public.marks VALUES ('ta::acme::idle::5d5ba4dc-64c7-8005-9537-4196549b3491', 'ta::acme::idle::5d5ba4dc-64c7-8005-9537-4196549b3491', 'acme', 1798581985240, NULL, NULL, NULL, NULL, 1798581985252);
INSERT INTO public.marks VALUES ('ta::acme::render::7d19165e-abfc-84dc-a232-abb6d52984f9', 'ta::acme::render::7d19165e-abfc-84dc-a232-abb6d52984f9', 'acme', 1798581988471, NULL, NULL, NULL, NULL, 1798581988481);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798581988633, NULL, NULL, NULL, NULL, 1798581988658);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798581989160, NULL, NULL, NULL, NULL, 1798581989207);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798581989307, NULL, NULL, NULL, NULL, 1798581989391);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798581994158, NULL, NULL, NULL, NULL, 1798581994168);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798582003743, NULL, NULL, NULL, NULL, 1798582003746);
INSERT INTO public.marks VALUES ('ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 'acme', 1798582003773, NULL, NULL, NULL, NULL, 1798582003780);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798581976195);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798581976202);
INSERT INTO public.members VALUES ('alice', 'acme', 1798668383000, 0, 3, 1798581983966);
INSERT INTO public.members VALUES ('carol', 'acme', 1798668384000, 0, 4, 1798581984302);
INSERT INTO public.members VALUES ('erin', 'acme', 1798668389000, 0, 5, 1798581989357);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798581983291, '\x7f79e1d5a9d431d1');
INSERT INTO public.message_ids VALUES (2, 19455, 1024, 1798581987271, '\xf3be9132a8028eeef8515f1e5b191161b5afde106b2d948068aeff721d8228291e0143db9bed2978986e428a751467b86e824a94e1578ddba136bd3ad1f079cdbfaaabbe1c6f8682');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798581987275, '\x41acc474');
INSERT INTO public.message_ids VALUES (3, 8191, 1024, 1798581987274, '\x88aeeec4c215188f77c80c62aeccca3a245c70d174fa4c75');
INSERT INTO public.message_ids VALUES (3, 9215, 8192, 1798581989391, '\xa40b0ab4');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798581991258, '\x612b4445');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1798581991263, '\x5280fe9654c1d3379520557138968b91176c487c7fdd2a4b8286411817cce6b2a6f7677385dcd1d3');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1798582007279, '\xae8d6e65978a2d0b');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798582009260, '\xb4b365308cfbed6a');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1798582013272, '\x0f2e8967');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 1, 1, 'status', 'queued', '', '\x', 1798581979207, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 2, 1, 'status', 'running', '', '\x', 1798581979226, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a224a4d454932455a56444e4f415a4751475946523650534d4b5741227d7d', 1798581979273, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798581979338, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798581979338, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798581979338, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798581979338, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798581979338, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798581979338, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 10, 1, 'status', 'completed', '', '\x', 1798581979338, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 1, 1, 'status', 'queued', '', '\x', 1798581979471, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 2, 1, 'status', 'running', '', '\x', 1798581979471, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a224c3636583543333441504d49444c4b5333425344545853524d41227d7d', 1798581979506, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798581979574, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798581979574, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798581979574, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798581979574, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 8, 1, 'text', '', '', '\x526f736573', 1798581979574, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798581979574, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798581979574, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798581979574, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 1, 1, 'status', 'queued', '', '\x', 1798581979694, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 2, 1, 'status', 'running', '', '\x', 1798581979694, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a224c5457575346504953574258514c455049513545425941354752227d7d', 1798581979701, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798581979773, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798581979773, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798581979773, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798581979773, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 8, 1, 'text', '', '', '\x526f736573', 1798581979773, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798581979773, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798581979773, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798581979792, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"VRPGBIKCKZP4DCBQ\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3029-7068-bb84-6d02fe191269', 3, 1, 'opening', '', '', '\x000001a2c3d7302e000001a2c3d7305c0001000900004772c3bcc39f652c20', 1798581989488, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3029-7068-bb84-6d02fe191269', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798581989488, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3029-7068-bb84-6d02fe191269', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798581989488, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3029-7068-bb84-6d02fe191269', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798581989488, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3029-7068-bb84-6d02fe191269', 7, 1, 'status', 'completed', '', '\x', 1798581989488, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 3, 1, 'opening', '', '', '\x000001a2c3d7308d000001a2c3d7308d000100050000706c616e3b', 1798581989554, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798581989554, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"2YPK4CTKYMC5APUA\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 5, 1, 'input', '', '', '\x617070726f7665', 1798581989586, 1, 1, 385, 0, '{"by":"erin","operation":"kou1ebmIXp7C"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 6, 1, 'status', 'queued', '', '\x', 1798581989584, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 7, 1, 'status', 'running', '', '\x', 1798581989659, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 8, 1, 'text', '', '', '\x726561643b', 1798581989703, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798581989703, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"JPC7N5FKAPIOIEE3\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 10, 1, 'input', '', '', '\x726566757365', 1798581989741, 2, 1, 773, 0, '{"by":"erin","operation":"jHkrRBdqWhgb"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 11, 1, 'status', 'queued', '', '\x', 1798581989734, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 12, 1, 'status', 'running', '', '\x', 1798581989816, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 13, 1, 'text', '', '', '\x6b657074', 1798581989819, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', 14, 1, 'status', 'completed', '', '\x', 1798581989819, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 3, 1, 'opening', '', '', '\x000001a2c3d731dd000001a2c3d731dd000100090000617474656d70742031', 1798581989868, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 4, 2, 'reset', '', '', '\x', 1798581989867, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798581989867, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 6, 2, 'status', 'running', '', '\x', 1798581991396, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 7, 2, 'text', '', '', '\x617474656d70742032', 1798581991399, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', 8, 2, 'status', 'completed', '', '\x', 1798581991399, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 3, 1, 'opening', '', '', '\x000001a2c3d737f4000001a2c3d737f4000100050000706c616e3b', 1798581991423, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798581991423, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"2MB7ZADQNLV7MKEW\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798581991431, 1, 1, 389, 0, '{"by":"erin","operation":"RrKlSWjlGqca"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 6, 1, 'status', 'queued', '', '\x', 1798581991430, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 7, 1, 'status', 'running', '', '\x', 1798581991451, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 8, 1, 'text', '', '', '\x617474656d70742031', 1798581991456, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 9, 2, 'reset', '', '', '\x', 1798581991456, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798581991456, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 11, 2, 'text', '', '', '\x706c616e3b', 1798581991423, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 12, 2, 'status', 'running', '', '\x', 1798581993426, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 13, 2, 'text', '', '', '\x617474656d70742032', 1798581993441, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', 14, 2, 'status', 'completed', '', '\x', 1798581993441, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', 3, 1, 'opening', '', '', '\x000001a2c3d73ff6000001a2c3d73ff60001000700007061727469616c', 1798581993481, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798581993481, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4018-7234-a828-17d802601269', 1, 1, 'status', 'queued', '', '\x', 1798581993508, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4018-7234-a828-17d802601269', 2, 1, 'status', 'running', '', '\x', 1798581993508, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4018-7234-a828-17d802601269', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798581993518, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4051-71c3-af85-bb953e8e1269', 3, 1, 'opening', '', '', '\x000001a2c3d74053000001a2c3d74053000100050000706c616e3b', 1798581993580, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4051-71c3-af85-bb953e8e1269', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798581993580, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"2KOGIKJWVPKBWR6H\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 3, 1, 'opening', '', '', '\x000001a2c3d7408f000001a2c3d7408f000100050000706c616e3b', 1798581993641, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798581993641, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"2NED37XOFVNRDZJO\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 5, 1, 'input', '', '', '\x617070726f7665', 1798581993659, 1, 1, 385, 0, '{"by":"erin","operation":"KoOXui5m3P-y"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 6, 1, 'status', 'queued', '', '\x', 1798581993658, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 7, 1, 'status', 'running', '', '\x', 1798581993698, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 8, 1, 'text', '', '', '\x726561643b', 1798581993707, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798581993707, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"BBZRSSXSTMQVK3HX\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 3, 1, 'opening', '', '', '\x000001a2c3d740f8000001a2c3d740f8000100050000706c616e3b', 1798581993729, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798581993729, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"GWSOEVQV6KIMKNXX\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 5, 1, 'input', '', '', '\x617070726f7665', 1798581993747, 1, 1, 385, 0, '{"by":"erin","operation":"LjHSLg2BYVr7"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 6, 1, 'status', 'queued', '', '\x', 1798581993747, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 7, 1, 'status', 'running', '', '\x', 1798581993778, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 8, 1, 'text', '', '', '\x726561643b', 1798581993790, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798581993790, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"FGRISXBSDDE4ZAG5\"}"}');
INSERT INTO public.packed_events VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', 10, 1, 'status', 'cancelled', '', '\x', 1798581993805, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4153-77cf-9660-824b22cb1269', 3, 1, 'opening', '', '', '\x000001a2c3d7415a000001a2c3d7415a0001000700007061727469616c', 1798581993821, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-4153-77cf-9660-824b22cb1269', 4, 1, 'status', 'cancelled', '', '\x', 1798581993831, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-42ed-76b0-89bc-afda748d1269', 3, 1, 'opening', '', '', '\x000001a2c3d742ed000001a2c3d74308000100050000706c616e3b', 1798581994267, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2c3d7-42ed-76b0-89bc-afda748d1269', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798581994267, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"UFPC53J2JJEEV3PE\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, 'c9216eeed9b30456', '[{"gateway":"c9216eeed9b30456","workers":1,"healthy":1,"in_flight":3,"claims":"ASRiMjdmYjQ1Zi1mZTJkLTQ4YzQtOGIzMy1iZDVmMjQyNDYzYTIDgDCAIIAQ"}]', 1798581989088);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1798582006923);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798581983535);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798581985396);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798581978594, 1798581978661);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798581979130, 1798581979154);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798581980218, 1798581980249);
INSERT INTO public.positions VALUES ('ta::acme::broken::645d8f1b-b652-88b9-b9f7-9ea16b52b1a7', 'ta::acme::broken::645d8f1b-b652-88b9-b9f7-9ea16b52b1a7', 1023, 1798581980393, 1798581980432);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798581980312, 1798581981297);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798581983694, 1798581983843);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798581983950, 1798581984013);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798581983881, 1798581984301);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798581984289, 1798581984343);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798581984732, 1798581984741);
INSERT INTO public.positions VALUES ('ta::acme::idle::5d5ba4dc-64c7-8005-9537-4196549b3491', 'ta::acme::idle::5d5ba4dc-64c7-8005-9537-4196549b3491', 5119, 1798581985240, 1798581985257);
INSERT INTO public.positions VALUES ('ta::acme::render::7d19165e-abfc-84dc-a232-abb6d52984f9', 'ta::acme::render::7d19165e-abfc-84dc-a232-abb6d52984f9', 10239, 1798581988471, 1798581988499);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1798581988633, 1798581988666);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798581989160, 1798581989218);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798581989307, 1798581989400);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798581994158, 1798581994188);
INSERT INTO public.positions VALUES ('ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 12287, 1798582003773, 1798582003800);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798582003743, 1798582007350);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798581983827);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1798582058891, '', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 1798582003893);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798585603908, '', 'ta::acme::nightly::91642bfe-f2b8-8d4c-afcf-7fad118c3109', 1798582003908);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798582061979, '', 'ag::acme::patient::1', 1798582007350);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798585606979, '', 'ag::acme::patient::1', 1798582007350);
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798581978054, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798581976514);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798581977007);
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798581987275, '\x8040c2feb8bdd86800');
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798581987271, '\x8020c8e5b8bdd8680080107e00');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798581987271, '\x80408aecb8bdd8680080104a00');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798581987274, '\x8060caeab8bdd8680080101a00');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1798581987274, '\x8020eae7b8bdd868008010320080104e0080107c00');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1798581991263, '\x802094b5b9bdd868008010a4010080102a00801010008010260080102a00801048008010540080105a0080102200');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1798582013272, '\x80d002be82bcbdd86800');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798581969886);
INSERT INTO public.stored VALUES (0, 190326, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190326, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (2, 190326, 'acme', 5371, 2, 21);
INSERT INTO public.stored VALUES (3, 190326, 'acme', 1148, 2, 11);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798581990252);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798581990285);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1798582010262);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798582010294);
INSERT INTO public.task_counts VALUES ('acme', 'y1798581994334610 1759 52', 23, 4513, 42062);
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 8, 1, 'text', '', '', '\x526f736573', 1798581979982, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798581979982, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798581979982, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e4f-758d-87fc-df911af51269', 1, 1, 'status', 'queued', '', '\x', 1798581984847, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e4f-758d-87fc-df911af51269', 2, 1, 'status', 'running', '', '\x', 1798581984862, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e4f-758d-87fc-df911af51269', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798581984885, 0, 0, 205, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb3-7c2b-9304-b515af5c1269', 1, 1, 'status', 'queued', '', '\x', 1798581984947, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eb3-7c2b-9304-b515af5c1269', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798581984969, 0, 0, 138, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f6a-7e30-b7fb-dedb12571269', 1, 1, 'status', 'queued', '', '\x', 1798581985131, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f6a-7e30-b7fb-dedb12571269', 2, 1, 'status', 'running', '', '\x', 1798581985136, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f6a-7e30-b7fb-dedb12571269', 3, 1, 'status', 'hibernated', '', '\x', 1798581985143, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f81-743f-8984-8c17a4c31269', 1, 1, 'status', 'queued', '', '\x', 1798581985153, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1fb9-7a55-b9cc-98f80a5917bb', 1, 1, 'status', 'queued', '', '\x', 1798581985209, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4342-74f2-aeeb-d69166891269', 1, 1, 'status', 'queued', '', '\x', 1798581994306, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-438d-7cce-bc5e-7812bc541269', 1, 1, 'status', 'queued', '', '\x', 1798581994381, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-43aa-7cda-81f0-a3a3159ee836', 1, 1, 'status', 'queued', '', '\x', 1798581994410, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1dfe-7744-b7da-91122e161269', 1, 1, 'status', 'queued', '', '\x', 1798581984767, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e11-7126-a101-5765641e1269', 1, 1, 'status', 'queued', '', '\x', 1798581984785, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e11-7126-a101-5765641e1269', 2, 1, 'status', 'running', '', '\x', 1798581984792, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e2e-77d6-aaeb-d9c121451269', 1, 1, 'status', 'queued', '', '\x', 1798581984814, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e2e-77d6-aaeb-d9c121451269', 2, 1, 'status', 'running', '', '\x', 1798581984827, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e2e-77d6-aaeb-d9c121451269', 3, 1, 'status', 'completed', '', '\x', 1798581984836, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', 1, 1, 'status', 'queued', '', '\x', 1798581984898, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', 2, 1, 'status', 'running', '', '\x', 1798581984917, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798581984941, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eec-70b9-a63c-b47be9ac1269', 1, 1, 'status', 'queued', '', '\x', 1798581985004, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eec-70b9-a63c-b47be9ac1269', 2, 1, 'status', 'running', '', '\x', 1798581985016, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1eec-70b9-a63c-b47be9ac1269', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798581985022, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f0c-7cf0-81e6-5e4853dd1269', 1, 1, 'status', 'queued', '', '\x', 1798581985036, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f0c-7cf0-81e6-5e4853dd1269', 2, 1, 'status', 'running', '', '\x', 1798581985042, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f0c-7cf0-81e6-5e4853dd1269', 3, 1, 'status', 'waiting_authority', '', '\x', 1798581985060, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f2d-7055-aff6-666a02f11269', 1, 1, 'status', 'queued', '', '\x', 1798581985069, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f2d-7055-aff6-666a02f11269', 2, 1, 'status', 'running', '', '\x', 1798581985076, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-1f2d-7055-aff6-666a02f11269', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798581985118, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4277-778a-b776-d98b94af1269', 1, 1, 'status', 'queued', '', '\x', 1798581994108, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4277-778a-b776-d98b94af1269', 2, 1, 'status', 'running', '', '\x', 1798581994108, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-434c-7ebc-a0e3-f4a838c51269', 1, 1, 'status', 'queued', '', '\x', 1798581994317, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-434c-7ebc-a0e3-f4a838c51269', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798581994331, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-436f-748b-974e-9c75b3b21269', 1, 1, 'status', 'queued', '', '\x', 1798581994351, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-423a-736d-9bdc-270b1ae61269', 1, 1, 'status', 'queued', '', '\x', 1798581994054, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-423a-736d-9bdc-270b1ae61269', 2, 1, 'status', 'running', '', '\x', 1798581994054, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-423a-736d-9bdc-270b1ae61269', 3, 1, 'text', '', '', '\x7061727469616c', 1798581994064, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-42ed-76b0-89bc-afda748d1269', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798581994291, 1, 1, 390, 0, '{"by":"erin","operation":"RbaFxjq0kecS"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-42ed-76b0-89bc-afda748d1269', 6, 1, 'status', 'queued', '', '\x', 1798581994290, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4175-7120-9603-88cd36871269', 1, 1, 'status', 'queued', '', '\x', 1798581993849, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4175-7120-9603-88cd36871269', 2, 1, 'status', 'running', '', '\x', 1798581993901, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4175-7120-9603-88cd36871269', 3, 1, 'text', '', '', '\x7061727469616c', 1798581993907, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-41e4-7196-bd9c-3e97afe91269', 1, 1, 'status', 'queued', '', '\x', 1798581993965, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-41e4-7196-bd9c-3e97afe91269', 2, 1, 'status', 'running', '', '\x', 1798581993965, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-41e4-7196-bd9c-3e97afe91269', 3, 1, 'text', '', '', '\x7061727469616c', 1798581993985, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4206-77b4-91fd-2b1e0f261269', 1, 1, 'status', 'queued', '', '\x', 1798581993992, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4206-77b4-91fd-2b1e0f261269', 2, 1, 'status', 'running', '', '\x', 1798581993992, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4206-77b4-91fd-2b1e0f261269', 3, 1, 'text', '', '', '\x7061727469616c', 1798581994000, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4206-77b4-91fd-2b1e0f261269', 4, 1, 'status', 'waiting_authority', '', '\x', 1798581994025, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"PQ3TY2YAFADDPINN\"}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-423a-736d-9bdc-270b1ae61269', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798581994094, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4277-778a-b776-d98b94af1269', 3, 1, 'text', '', '', '\x7061727469616c', 1798581994125, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-4277-778a-b776-d98b94af1269', 4, 1, 'status', 'hibernated', '', '\x', 1798581994140, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 1, 1, 'status', 'queued', '', '\x', 1798581979893, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 2, 1, 'status', 'running', '', '\x', 1798581979893, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a224a55335035434b32334a4747324246354342484c36554953414b227d7d', 1798581979931, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798581979982, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798581979982, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798581979982, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798581979982, 1, 5, 894, 0, '');
INSERT INTO public.task_waits VALUES ('01a2c3d7-1f2d-7055-aff6-666a02f11269', '01a2c3d7-1e11-7126-a101-5765641e1269');
INSERT INTO public.task_waits VALUES ('01a2c3d7-423a-736d-9bdc-270b1ae61269', '01a2c3d7-41e4-7196-bd9c-3e97afe91269');
INSERT INTO public.tasks VALUES ('01a2c3d7-0847-73ef-8f06-045726661269', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c3d7-0847-73ef-8f06-045726661269', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798581979207, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798581979338, 1798581979226, 1798581979338, 0, 0, 0, 3, 3, 'ceef1cec-03ab-42f5-b146-2837461d4e17', 0, '', 'MQBIHE0sIuYc xJap4dKkqaz5', 'us::erin::', 1, '01a2c3d7-0847-73ef-8f06-045726661269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0944-75a7-af91-970727a51269', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c3d7-0944-75a7-af91-970727a51269', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798581979460, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798581979574, 1798581979471, 1798581979574, 0, 0, 0, 2, 2, '5b75418b-402a-4a7c-a377-b09a2976a660', 0, '', 'gFq4UIqV6uFH V5aXrSxn477m', 'us::erin::', 1, '01a2c3d7-0944-75a7-af91-970727a51269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0a20-7da3-8b64-3e1836901269', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c3d7-0a20-7da3-8b64-3e1836901269', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798581979693, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"VRPGBIKCKZP4DCBQ"}', 'queued', '', 1798581979792, 1798581979694, 0, 0, 0, 0, 2, 2, '69e324d0-aa0d-4de8-871d-e9bc8cf10443', 0, '', 'qkTtVP944OZk Ka9BAVH_T9Tq', 'us::erin::', 1, '01a2c3d7-0a20-7da3-8b64-3e1836901269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-0af4-79f0-9e04-e6c590211269', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2c3d7-0af4-79f0-9e04-e6c590211269', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798581979892, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'a9a38749-dba1-4f6d-9d88-05f88fb1397a', 'c9216eeed9b30456', '', '', '', '', '', '', '', 1798581979893, 1798581979893, 0, 0, 0, 0, 1, 1, '00ec69c5-3b7b-422e-92e7-6c14a765de95', 0, '173c9e58-00fe-4ec9-befd-05e92bbf4ce7', '9l1XVLcJe7M4', 'us::erin::', 1, '01a2c3d7-0af4-79f0-9e04-e6c590211269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1dfe-7744-b7da-91122e161269', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2c3d7-1dfe-7744-b7da-91122e161269', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798581984767, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798581984767, 0, 0, 0, 0, 0, 1, 1, 'f852a5ae-f588-41ac-a8af-9e4661c6a1da', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1e11-7126-a101-5765641e1269', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1e11-7126-a101-5765641e1269', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798581984785, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'c9216eeed9b30456', '', '', '', '', '', '', '', 1798581984792, 1798581984792, 0, 0, 0, 0, 2, 2, 'd8bd1b5f-b093-45d6-ab2d-3c3f22ae919f', 0, 'd3131a61-11c8-494d-945e-5f8ac41c93d9', 'ERMwBsyNIQVq', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-3089-78f1-b681-65ac8b0b1269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-3089-78f1-b681-65ac8b0b1269', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1798581989513, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798581989819, 1798581989517, 1798581989819, 0, 0, 0, 10, 10, '939b6537-1630-4d6d-be74-06790dede97b', 0, '', 'aK6Spmp6VEe3 Re2_TOebhX9e kou1ebmIXp7C Ly4NsmhMO1O6 llEuHkAJkMF8 jHkrRBdqWhgb bH6qYVhJzjwn 0fG3DXAWON2x', 'us::erin::', 3, '01a2c3d7-3089-78f1-b681-65ac8b0b1269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4175-7120-9603-88cd36871269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4175-7120-9603-88cd36871269', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1798581993845, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'ee729788-44a6-4057-af7f-56604b29042a', 'c9216eeed9b30456', '', '', '', '', '', '', '', 1798581993901, 1798581993901, 0, 0, 0, 0, 3, 3, 'c4a871ea-8761-4c9c-8397-274984e64a79', 0, 'cee3a948-8ea2-48a1-b6db-9d55db48bfe9', '84ozEPCNCsmn', 'us::erin::', 1, '01a2c3d7-4175-7120-9603-88cd36871269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-434c-7ebc-a0e3-f4a838c51269', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2c3d7-434c-7ebc-a0e3-f4a838c51269', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1798581994316, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798581994331, 0, 0, 0, 1798581994331, 0, 2, 2, '035bf840-f770-4c74-b637-e2696d946853', 0, '', 'Ci_TuuTieseC', 'us::erin::', 0, '01a2c3d7-434c-7ebc-a0e3-f4a838c51269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-436f-748b-974e-9c75b3b21269', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2c3d7-436f-748b-974e-9c75b3b21269', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1798581994351, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798581994351, 0, 0, 0, 0, 0, 1, 1, '9e7b093c-d35b-4756-959b-c7cd479e0b5f', 0, '', '', 'us::erin::', 0, '01a2c3d7-436f-748b-974e-9c75b3b21269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1f81-743f-8984-8c17a4c31269', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1f81-743f-8984-8c17a4c31269', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798581985153, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'c9216eeed9b30456', '', '', '', '', '', '', '', 1798581985153, 0, 0, 0, 0, 0, 1, 1, '868cee88-1aaf-4acd-a246-c3c3b0a6b083', 0, 'd3131a61-11c8-494d-945e-5f8ac41c93d9', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1fb9-7a55-b9cc-98f80a5917bb', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2c3d7-1fb9-7a55-b9cc-98f80a5917bb', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798581985209, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', '9b21b767-0810-4468-be5d-6d409208c9a4', 'c9216eeed9b30456', 'ag::acme::lazy::1', 'c7dd41a6524fcfad8c7d484de6bd3b292d5161387b8f8e6fb6cd5fbec31701a4', 'process', '', '', '', '', 1798581985226, 0, 0, 0, 0, 1798585585217, 3, 3, 'a8404aac-baf4-406a-9dbb-7c22ec7a80e6', 0, '', 'n5izMmOz6SsQ', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1eb3-7c2b-9304-b515af5c1269', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1eb3-7c2b-9304-b515af5c1269', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798581984947, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798581984969, 0, 1798581984969, 0, 0, 0, 2, 2, 'f6352482-b360-4edd-ad3d-9dcfe6ec1ab6', 0, '', '8ygepNe5gKSk', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-31d4-76d1-a9b0-158d4f251269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-31d4-76d1-a9b0-158d4f251269', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1798581989844, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798581991399, 1798581991396, 1798581991399, 0, 0, 0, 6, 6, '9a2785b8-23c3-4767-a1fe-20d095c8a475', 0, '', 'nOCaJPC2wVmp HrALhi-kYSWF XEJzxNn9gIb2 1KTT7XqqQsPT', 'us::erin::', 2, '01a2c3d7-31d4-76d1-a9b0-158d4f251269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4342-74f2-aeeb-d69166891269', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2c3d7-4342-74f2-aeeb-d69166891269', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1798581994306, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798581994306, 0, 0, 0, 0, 0, 1, 1, '29c9c2e3-ec44-47d6-922d-89fc08c27bdb', 0, '', '', 'us::erin::', 0, '01a2c3d7-4342-74f2-aeeb-d69166891269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-438d-7cce-bc5e-7812bc541269', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2c3d7-438d-7cce-bc5e-7812bc541269', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1798581994381, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798581994381, 0, 0, 0, 0, 0, 1, 1, '7c353c01-2570-4b89-8a84-06216cee9441', 0, '', '', 'us::erin::', 0, '01a2c3d7-438d-7cce-bc5e-7812bc541269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-43aa-7cda-81f0-a3a3159ee836', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2c3d7-43aa-7cda-81f0-a3a3159ee836', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2c3d7-438d-7cce-bc5e-7812bc541269/1"}', '\x', 1798581994410, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', 'b2f7ff14-d487-44b1-b7da-bd2edc1faae6', 'c9216eeed9b30456', 'ag::acme::dormant::1', 'a6266053ddbae0ce845e787276f24ae6a791e20e5f37e594535fcb4d047eb273', 'vm', '', '', '', '', 1798581994418, 0, 0, 0, 0, 1798585594414, 3, 3, 'e9c89fa7-352e-40c9-a9ec-1d26e18626d0', 0, '', 'EgrJmQQhs9tW', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1f6a-7e30-b7fb-dedb12571269', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1f6a-7e30-b7fb-dedb12571269', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798581985130, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'c9216eeed9b30456', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798581985143, 1798581985136, 0, 0, 0, 0, 3, 3, '5c4d7239-21de-431f-8d0e-abe6dcb4e336', 0, 'd3131a61-11c8-494d-945e-5f8ac41c93d9', 'Et-dOkkAeZ-r', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1f0c-7cf0-81e6-5e4853dd1269', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1f0c-7cf0-81e6-5e4853dd1269', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798581985036, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'c9216eeed9b30456', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798581985060, 1798581985042, 0, 0, 0, 0, 3, 3, '6616ca0b-3579-40f3-80e1-77f11565f5ff', 0, 'd3131a61-11c8-494d-945e-5f8ac41c93d9', 'BiPl88uhf0ve', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1f2d-7055-aff6-666a02f11269', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1f2d-7055-aff6-666a02f11269', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798581985069, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'c9216eeed9b30456', '', '', '', '', '{"reason":3,"depends_on":["01a2c3d7-1e11-7126-a101-5765641e1269"]}', 'running', '', 1798581985118, 1798581985076, 0, 0, 0, 1798582045118, 3, 3, '2bf6159e-183d-4147-910d-df1ab0a25e0e', 0, 'd3131a61-11c8-494d-945e-5f8ac41c93d9', 'nnmtSL9Ljlk2', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1e2e-77d6-aaeb-d9c121451269', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1e2e-77d6-aaeb-d9c121451269', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798581984814, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798581984836, 1798581984827, 1798581984836, 0, 0, 0, 3, 3, '947bbcdb-c987-485f-a951-1b0b81099577', 0, '', '9h5grhszO83z lVHPBo8ATbIi', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1e4f-758d-87fc-df911af51269', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1e4f-758d-87fc-df911af51269', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798581984847, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798581984885, 1798581984862, 1798581984885, 0, 0, 0, 3, 3, '54b7cc90-a082-4ed0-8219-a9a7e24ef6be', 0, '', '5PmT0bzPOHJ2 QLr7SIK3HjiR', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1e82-7a90-9b2b-092fcdaa1269', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798581984898, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798581984941, 1798581984917, 1798581984941, 0, 0, 0, 3, 3, '6f0b7e8a-ddfc-453e-a5a3-118ec4bf2810', 0, '', '-RnEKS3ds2UY uuwRO5Yrth6x', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-3029-7068-bb84-6d02fe191269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-3029-7068-bb84-6d02fe191269', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1798581989422, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798581989488, 1798581989468, 1798581989488, 0, 0, 0, 3, 3, '275a2074-fb1d-4863-9aaf-0c8cac9b6209', 0, '', 'ZGgN8xg0rkv8 BkLOQ9QrWl9U', 'us::erin::', 1, '01a2c3d7-3029-7068-bb84-6d02fe191269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-37ee-728d-919f-6e2b3ee71269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-37ee-728d-919f-6e2b3ee71269', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1798581991406, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798581993441, 1798581993426, 1798581993441, 0, 0, 0, 10, 10, '5d97cca2-2c82-4526-9f1b-1f990da5cd89', 0, '', 'X1L0Sv2fpHwN _u7weW90RjEg RrKlSWjlGqca hp6lL-HXSKpf sB0lYDOao5SQ 4cXjXRvbY9mX npJ4XRmVWRMj', 'us::erin::', 3, '01a2c3d7-37ee-728d-919f-6e2b3ee71269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1798581993459, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798581993481, 1798581993462, 1798581993481, 0, 0, 0, 2, 2, 'f9ef02e7-de47-4e1a-b243-101fca490ec0', 0, '', 'zgPCfuTW4WfO HgoDtuk3hcds', 'us::erin::', 1, '01a2c3d7-3ff3-7033-8bd6-ae01f52a1269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4018-7234-a828-17d802601269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4018-7234-a828-17d802601269', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1798581993496, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798581993518, 1798581993508, 1798581993518, 0, 0, 0, 2, 2, 'c2b0035e-216c-4c31-a5b8-4107effc9ae5', 0, '', '6BgIsSLqFWXJ BpWKjMypsql7', 'us::erin::', 1, '01a2c3d7-4018-7234-a828-17d802601269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-1eec-70b9-a63c-b47be9ac1269', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2c3d7-1eec-70b9-a63c-b47be9ac1269', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798581985004, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '8eb6a165-35b8-4a3e-8758-3d0d19b865fe', 'c9216eeed9b30456', '', '', '', 'needs approval', '', 'running', '', 1798581985022, 1798581985016, 0, 0, 1798581985022, 0, 3, 3, '05b9d447-3964-4c99-90cf-6b38910aaf6b', 0, 'd3131a61-11c8-494d-945e-5f8ac41c93d9', 'xGJM1b6aw-Z9 k3scEExdvEIp', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4051-71c3-af85-bb953e8e1269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4051-71c3-af85-bb953e8e1269', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1798581993553, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"2KOGIKJWVPKBWR6H"}', 'queued', '', 1798581993580, 1798581993555, 0, 0, 0, 0, 2, 2, 'df9e35b1-b435-4935-be1b-071f3450b7a5', 0, '', 'ca5MOXYfe8be _ioXA74PvIn0', 'us::erin::', 1, '01a2c3d7-4051-71c3-af85-bb953e8e1269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4081-7725-91c5-c7577d3a1269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4081-7725-91c5-c7577d3a1269', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1798581993601, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"BBZRSSXSTMQVK3HX"}', 'queued', '', 1798581993707, 1798581993615, 0, 0, 0, 0, 6, 6, 'eb531950-8ac3-4f87-b957-cbc7dbe53554', 0, '', '0CTbtVzo6Wp- 0Nsenw0iOhMS KoOXui5m3P-y WIhQW9NXfyrx i_Pr4lhjO7gW', 'us::erin::', 2, '01a2c3d7-4081-7725-91c5-c7577d3a1269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-40f3-7d7b-b1d9-67fb59121269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-40f3-7d7b-b1d9-67fb59121269', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1798581993715, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798581993805, 1798581993720, 1798581993805, 0, 0, 0, 7, 7, '23a4b600-4171-42c8-be49-da3cae74bd9d', 0, '', 'rn1j_qZPk4LQ n9KANfRGxxYI LjHSLg2BYVr7 qOIEXeVDJ8Go 5SK-6RggJXzj CAz3H6kp-lQS', 'us::erin::', 2, '01a2c3d7-40f3-7d7b-b1d9-67fb59121269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4153-77cf-9660-824b22cb1269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4153-77cf-9660-824b22cb1269', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1798581993811, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798581993831, 1798581993818, 1798581993831, 0, 0, 0, 2, 2, '049772a3-dbb2-4d6e-84fd-a441b1864eaa', 0, '', 'YmbtGJ3wB27y T9fd0HyVc_Pd', 'us::erin::', 1, '01a2c3d7-4153-77cf-9660-824b22cb1269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-423a-736d-9bdc-270b1ae61269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-423a-736d-9bdc-270b1ae61269', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1798581994042, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2c3d7-41e4-7196-bd9c-3e97afe91269"]}', 'queued', '', 1798581994094, 1798581994053, 0, 0, 0, 1798582054094, 2, 2, 'd8f1f44c-6134-4482-9d27-3f7cb7e94310', 0, '', 'H79GXBOIk5-p', 'us::erin::', 1, '01a2c3d7-423a-736d-9bdc-270b1ae61269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-42ed-76b0-89bc-afda748d1269', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2c3d7-42ed-76b0-89bc-afda748d1269', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1798581994221, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798581994290, 1798581994248, 0, 0, 0, 0, 5, 5, 'b59dec0c-4a97-4678-94b8-cda97902868e', 0, '', 'vDk21ncLljWV Tnr0I2RHy5rX RbaFxjq0kecS', 'us::erin::', 1, '01a2c3d7-42ed-76b0-89bc-afda748d1269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-41e4-7196-bd9c-3e97afe91269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-41e4-7196-bd9c-3e97afe91269', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798581993956, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'ee729788-44a6-4057-af7f-56604b29042a', 'c9216eeed9b30456', '', '', '', '', '', '', '', 1798581993965, 1798581993965, 0, 0, 0, 0, 1, 1, '8df36c40-651f-433d-8793-8513353b767e', 0, 'cee3a948-8ea2-48a1-b6db-9d55db48bfe9', 'wxcA5U95-Q02', 'us::erin::', 1, '01a2c3d7-41e4-7196-bd9c-3e97afe91269', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4206-77b4-91fd-2b1e0f261269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4206-77b4-91fd-2b1e0f261269', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1798581993990, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"PQ3TY2YAFADDPINN"}', 'queued', '', 1798581994025, 1798581993992, 0, 0, 0, 0, 2, 2, '82d1bea0-1ccc-47b3-94b6-ed6821b77b51', 0, '', 'gukUHSCk1KIL', 'us::erin::', 1, '01a2c3d7-4206-77b4-91fd-2b1e0f261269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.tasks VALUES ('01a2c3d7-4277-778a-b776-d98b94af1269', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2c3d7-4277-778a-b776-d98b94af1269', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1798581994103, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798581994140, 1798581994108, 0, 0, 0, 0, 2, 2, '89fa651a-f462-4f6c-b18b-57c82388537b', 0, '', 'UHaoJVqy7hz-', 'us::erin::', 1, '01a2c3d7-4277-778a-b776-d98b94af1269', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1798581984209935 1758 41', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1798581984379704 1753 41', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1798581989206952 1758 47', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1798581993482949 1745 50', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798581975804, 'compat', NULL, 0, 1);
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
