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
	gate text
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
	gate text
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
			+ case when t.steps = 0 then 0 else coalesce((select sum(size) from call_steps where task_id = t.id), 0) end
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
    AS $$
begin
	if space = '' then
		return;
	end if;
	update workspace_bytes set bytes = bytes + more where workspace = space and kind = what
		and shard = (select shard from workspace_bytes where workspace = space and kind = what limit 1 for update skip locked);
	if not found then
		insert into workspace_bytes values (space, what, 'x' || pg_current_xact_id(), more);
	end if;
end $$;
CREATE FUNCTION public.conversation_removed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	delete from call_state where workspace = old.workspace and owner = old.owner and context_id = old.context_id;
	return null;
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
    LANGUAGE plpgsql
    AS $$
begin
	update task_counts set tasks = tasks + more_tasks, event_bytes = event_bytes + more_bytes where workspace = space
		and shard = (select shard from task_counts where workspace = space limit 1 for update skip locked);
	if not found then
		insert into task_counts values (space, 'x' || pg_current_xact_id(), more_tasks, more_bytes);
	end if;
end $$;
CREATE FUNCTION public.task_count(space text, more_tasks bigint, more_events bigint, more_bytes bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
	update task_counts set tasks = tasks + more_tasks, event_bytes = event_bytes + more_events, task_bytes = task_bytes + more_bytes
		where workspace = space and shard = (select shard from task_counts where workspace = space limit 1 for update skip locked);
	if not found then
		insert into task_counts values (space, 'x' || pg_current_xact_id(), more_tasks, more_events, more_bytes);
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
    set_at bigint NOT NULL
);
CREATE TABLE public.call_histories (
    task_id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    seqs text NOT NULL COLLATE pg_catalog."C"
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
    bytes bigint NOT NULL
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
    saved_at bigint DEFAULT 0 NOT NULL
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
            ELSE COALESCE(( SELECT sum(call_steps.size) AS sum
               FROM public.call_steps
              WHERE (call_steps.task_id = t.id)), (0)::numeric)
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
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 1, 1798454909394, 'vm-17683', 'connect', 'ag::acme::typescript::1', 'connect', 'b70a5777-0a94-4d1c-9d01-470c0113ea73', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 2, 1798454909696, 'vm-17683', 'connect', 'ag::acme::go::1', 'connect', 'a11aa0b4-d8ec-48ab-b8a7-076a278515a2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 3, 1798454910974, 'vm-17683', 'connect', 'ag::acme::python::1', 'connect', '875dd54a-b0e2-439f-ad83-ec673659a9ee', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 4, 1798454925041, 'vm-17683', 'connect', 'ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', 'connect', '1fbd4d10-c36a-46f7-a534-509fe9d1c706', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 5, 1798454925098, 'vm-17683', 'connect', 'ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', 'connect', 'fe9b01d5-478b-4628-ba8e-dbdea50b53ca', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 6, 1798454925434, 'vm-17683', 'connect', 'us::erin::main', 'connect', 'db6fcd99-660b-4851-adf5-3ebb3cb28ea9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 7, 1798454925497, 'vm-17683', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2bc44-58a2-77a7-8288-d3def9b7dd65', 2);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 8, 1798454925715, 'vm-17683', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2bc44-596a-7c24-81ce-936d17d7dd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 9, 1798454925990, 'vm-17683', 'task', 'us::erin::main', 'call', 'ag::acme::go::1', 'ok', '', '01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 2);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 10, 1798454926130, 'vm-17683', 'task', 'ag::acme::go::1', 'call', 'ag::acme::go::1', 'ok', '', '01a2bc44-5aeb-7926-905d-df9bdd18dd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 11, 1798454926301, 'vm-17683', 'task', 'us::erin::main', 'call', 'ag::acme::python::1', 'ok', '', '01a2bc44-5bd1-755b-9c70-37f64b53dd65', 4);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 12, 1798454926497, 'vm-17683', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2bc44-5c87-73de-8390-493d0630dd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 13, 1798454926996, 'vm-17683', 'task', 'ag::acme::python::1', 'call', 'ag::acme::python::1', 'ok', '', '01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 14, 1798454927460, 'vm-17683', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2bc44-605a-7bdb-86cf-a24486b6dd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 15, 1798454928311, 'vm-17683', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2bc44-638f-7627-a096-6cdcbeb0dd65', 2);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 16, 1798454929109, 'vm-17683', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2bc44-66b8-729e-9932-2952ec6edd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 17, 1798454929972, 'vm-17683', 'task', 'us::erin::main', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 18, 1798454930076, 'vm-17683', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 19, 1798454930453, 'vm-17683', 'task', 'ag::acme::typescript::1', 'call', 'ag::acme::typescript::1', 'ok', '', '01a2bc44-6bf2-750b-9363-9595e892dd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 20, 1798454931127, 'vm-17683', 'task', 'us::erin::main', 'call', 'tb::acme::langgraph', 'ok', '', '01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 2);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 21, 1798454932416, 'vm-17683', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2bc44-739e-7b3f-9efb-3135f09cdd65', 1);
INSERT INTO public.audit VALUES ('91a15eb5ea49aecb', 22, 1798454933513, 'vm-17683', 'task', 'us::erin::main', 'call', 'tb::acme::pydantic', 'ok', '', '01a2bc44-77c8-758b-b89d-c02d2797dd65', 2);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', '', 'queue', 1798454909559);
INSERT INTO public.call_defaults VALUES ('acme', 'typescript', 'ag::acme::typescript::1', 'queue', 1798454909559);
INSERT INTO public.call_defaults VALUES ('acme', 'go', '', 'queue', 1798454909706);
INSERT INTO public.call_defaults VALUES ('acme', 'go', 'ag::acme::go::1', 'queue', 1798454909706);
INSERT INTO public.call_defaults VALUES ('acme', 'python', '', 'queue', 1798454911004);
INSERT INTO public.call_defaults VALUES ('acme', 'python', 'ag::acme::python::1', 'queue', 1798454911004);
INSERT INTO public.call_defaults VALUES ('acme', 'pydantic', '', 'queue', 1798454925373);
INSERT INTO public.call_defaults VALUES ('acme', 'langgraph', '', 'queue', 1798454925378);
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 'langgraph/record/thread', 9223372036854775807, 0, 572, '\x3d30316132626334342d366134632d376431652d616531662d616237313261396264643635');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-idle', 'langgraph', '', '01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 'langgraph/record/checkpoint/84b0b427e9384c4eedd3806957835cbd/3ab190cc1597fea331cfd483f5b21b79/1f202ac4-46d1-6184-8001-d1321c156b8f', 9223372036854775807, 0, 1611, '\x3d86a6746872656164d92430316132626334342d366134632d376431652d616531662d616237313261396264643635a96e616d657370616365a0a6706172656e74d92431663230326163342d343431362d366430342d383030302d626139336330303735656236aa636865636b706f696e7492a76d73677061636bc502e087a17604a27473d920323032362d31322d32385431303a34383a35302e3735333534342b30303a3030a26964d92431663230326163342d343664312d363138342d383030312d643133323163313536623866ae6368616e6e656c5f76616c75657381a86d6573736167657392c7f30594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e749282a474797065a474657874a474657874a46c6f6f6b83a474797065a5696d616765a6626173653634ac595342776147393062773d3da96d696d655f74797065a9696d6167652f706e67b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132626334342d366134632d376431652d616531662d616237313261396264643635b36d6f64656c5f76616c69646174655f6a736f6ec7e00594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74ac6c6f6f6b2b612070686f746fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f61626264353833662d613437372d343331332d383532372d613838306464613736396233aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eb06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d65737361676573a86d6574616461746192a76d73677061636bc44e84a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132626334342d366134632d376431652d616531662d616237313261396264643635a77061727469616cc2');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 'langgraph/record/thread', 1, 0, 572, '\x3d30316132626334342d366536622d373664652d393165332d653562333861313964643635');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 'langgraph/record/checkpoint/d2e24521fd30c54f3a77efdbd8bc276e/3ab190cc1597fea331cfd483f5b21b79/1f202ac4-4d8d-6b10-8001-2594fd641ada', 1, 0, 1536, '\x3d86a6746872656164d92430316132626334342d366536622d373664652d393165332d653562333861313964643635a96e616d657370616365a0a6706172656e74d92431663230326163342d346264382d363038652d383030302d343736303335376235363630aa636865636b706f696e7492a76d73677061636bc5029587a17604a27473d920323032362d31322d32385431303a34383a35312e3435393934302b30303a3030a26964d92431663230326163342d346438642d366231302d383030312d323539346664363431616461ae6368616e6e656c5f76616c75657381a86d6573736167657392c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132626334342d366536622d373664652d393165332d653562333861313964643635b36d6f64656c5f76616c69646174655f6a736f6ec7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f36656162613933312d653938352d343434342d383334312d646337393938303032393965aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eb06368616e6e656c5f76657273696f6e7383a95f5f73746172745f5f02a86d6573736167657303af6272616e63683a746f3a6d6f64656c03ad76657273696f6e735f7365656e83a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f01a56d6f64656c81af6272616e63683a746f3a6d6f64656c02b0757064617465645f6368616e6e656c7391a86d65737361676573a86d6574616461746192a76d73677061636bc44e84a6736f75726365a46c6f6f70a47374657001a7706172656e747380ab6165746865725f63616c6cd92430316132626334342d366536622d373664652d393165332d653562333861313964643635a77061727469616cc2');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2bc44-7097-7555-b561-a9716845dd65', 'langgraph/record/checkpoint/d2e24521fd30c54f3a77efdbd8bc276e/3ab190cc1597fea331cfd483f5b21b79/1f202ac4-4d8d-6b10-8001-2594fd641ada', 9223372036854775807, 1, 642, '\x');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2bc44-7097-7555-b561-a9716845dd65', 'langgraph/record/checkpoint/d2e24521fd30c54f3a77efdbd8bc276e/3ab190cc1597fea331cfd483f5b21b79/1f202ac4-5428-66a1-8006-4931f0c5b0f3', 9223372036854775807, 0, 2516, '\x3d86a6746872656164d92430316132626334342d366536622d373664652d393165332d653562333861313964643635a96e616d657370616365a0a6706172656e74d92431663230326163342d353333612d363965642d383030352d653637363035383838383864aa636865636b706f696e7492a76d73677061636bc5066987a17604a27473d920323032362d31322d32385431303a34383a35322e3135313536392b30303a3030a26964d92431663230326163342d353432382d363661312d383030362d343933316630633562306633ae6368616e6e656c5f76616c75657382a86d6573736167657396c7af0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132626334342d366536622d373664652d393165332d653562333861313964643635b36d6f64656c5f76616c69646174655f6a736f6ec7d90594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a568656c6c6fb16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f36656162613933312d653938352d343434342d383334312d646337393938303032393965aa746f6f6c5f63616c6c7390b2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec7ad0594bd6c616e67636861696e5f636f72652e6d657373616765732e68756d616eac48756d616e4d65737361676586a7636f6e74656e74a3627579b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a568756d616ea46e616d65c0a26964d92430316132626334342d373039372d373535352d623536312d613937313638343564643635b36d6f64656c5f76616c69646174655f6a736f6ec7fa0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f62613835353431652d363736362d346261612d613566312d313237386332663631343532aa746f6f6c5f63616c6c739184a46e616d65a3706179a46172677380a26964a3706179a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6ec7db0594bc6c616e67636861696e5f636f72652e6d657373616765732e746f6f6cab546f6f6c4d65737361676589a7636f6e74656e74a470616964b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a4746f6f6ca46e616d65a3706179a26964d9276c635f36643463396466632d303232612d346533372d393937312d396639653664386332626565ac746f6f6c5f63616c6c5f6964a3706179a86172746966616374c0a6737461747573a773756363657373b36d6f64656c5f76616c69646174655f6a736f6ec7fc0594ba6c616e67636861696e5f636f72652e6d657373616765732e6169a941494d65737361676589a7636f6e74656e74a0b16164646974696f6e616c5f6b776172677380b1726573706f6e73655f6d6574616461746180a474797065a26169a46e616d65c0a26964d9276c635f62336266346266632d616633352d346234622d383838612d613133646633626461623436aa746f6f6c5f63616c6c739184a46e616d65a473686970a46172677380a26964a473686970a474797065a9746f6f6c5f63616c6cb2696e76616c69645f746f6f6c5f63616c6c7390ae75736167655f6d65746164617461c0b36d6f64656c5f76616c69646174655f6a736f6eaf6272616e63683a746f3a746f6f6c73c0b06368616e6e656c5f76657273696f6e7384a95f5f73746172745f5f05a86d6573736167657308af6272616e63683a746f3a6d6f64656c08af6272616e63683a746f3a746f6f6c7308ad76657273696f6e735f7365656e84a95f5f696e7075745f5f80a95f5f73746172745f5f81a95f5f73746172745f5f04a56d6f64656c81af6272616e63683a746f3a6d6f64656c07a5746f6f6c7381af6272616e63683a746f3a746f6f6c7306b0757064617465645f6368616e6e656c7392af6272616e63683a746f3a746f6f6c73a86d65737361676573a86d6574616461746192a76d73677061636bc44e84a6736f75726365a46c6f6f70a47374657006a7706172656e747380ab6165746865725f63616c6cd92430316132626334342d373039372d373535352d623536312d613937313638343564643635a77061727469616cc2');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'langgraph-purchase', 'langgraph', '', '01a2bc44-7097-7555-b561-a9716845dd65', 'langgraph/record/writes/d2e24521fd30c54f3a77efdbd8bc276e/3ab190cc1597fea331cfd483f5b21b79/1f202ac4-5428-66a1-8006-4931f0c5b0f3/f762afd280ac66000ed40fb304deebb4', 9223372036854775807, 0, 959, '\x3d85a47461736bd92464306366353133622d303739382d313161612d373764362d626264346563353465343161a470617468b57e5f5f70726567656c5f70756c6c2c20746f6f6c73a9636f6e646974696f6ec0a8616e73776572656481d9203065663563376431313866313030383762353332663431323239636564636564c2a67772697465739193fdad5f5f696e746572727570745f5f92a76d73677061636bc47d91c7790293af6c616e6767726170682e7479706573a9496e7465727275707483a576616c756581a9746f6f6c5f63616c6c82a46e616d65a473686970a9617267756d656e747380a26964d9203065663563376431313866313030383762353332663431323239636564636564af726573706f6e73655f736368656d61c0');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2bc44-739e-7b3f-9efb-3135f09cdd65', 'pydantic_ai/record/01a2bc44-7760-76a1-903a-8399b8023f7a', 9223372036854775807, 0, 1114, '\x3d5b7b226964223a2230316132626334342d373736302d373661312d393033612d383339396238303233663761222c22706172656e745f6964223a6e756c6c2c226d657373616765223a7b227061727473223a5b7b22636f6e74656e74223a5b226c6f6f6b222c225468652066696c6520276465736b2e706e67273a222c7b2264617461223a22595342776147393062773d3d222c226d656469615f74797065223a22696d6167652f706e67222c2276656e646f725f6d65746164617461223a6e756c6c2c226b696e64223a2262696e617279222c226964656e746966696572223a226465736b2e706e67227d5d2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35322e3737333037315a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35322e3738373335325a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132626334342d373339652d376233662d396566622d333133356630396364643635222c22636f6e766572736174696f6e5f6964223a2230316132626334342d373339652d376233662d396566622d333133356630396364643635222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d2c226b696e64223a226d657373616765227d5d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2bc44-739e-7b3f-9efb-3135f09cdd65', 'pydantic_ai/record/01a2bc44-7760-76a1-903a-839ae3e3e37f', 9223372036854775807, 0, 1660, '\x3d5b7b226964223a2230316132626334342d373736302d373661312d393033612d383339616533653365333766222c22706172656e745f6964223a2230316132626334342d373736302d373661312d393033612d383339396238303233663761222c226d657373616765223a7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d32385431303a34383a35322e3832303938395a222c22726571756573745f74696d657374616d70223a22323032362d31322d32385431303a34383a35322e3832303436345a222c226475726174696f6e223a225054302e30303737313453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132626334342d373339652d376233662d396566622d333133356630396364643635222c22636f6e766572736174696f6e5f6964223a2230316132626334342d373339652d376233662d396566622d333133356630396364643635222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d2c226b696e64223a226d657373616765227d5d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-idle', 'pydantic', '', '01a2bc44-739e-7b3f-9efb-3135f09cdd65', 'pydantic_ai/record/head', 9223372036854775807, 0, 1243, '\x3d7b2263616c6c5f6964223a2230316132626334342d373339652d376233662d396566622d333133356630396364643635222c226265666f7265223a6e756c6c2c226166746572223a7b22636f6e766572736174696f6e5f6964223a2230316132626334342d373339652d376233662d396566622d333133356630396364643635222c22686561645f6964223a2230316132626334342d373736302d373661312d393033612d383339616533653365333766222c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c2264656665727265645f746f6f6c5f7265717565737473223a6e756c6c2c2273636f7065223a6e756c6c2c22666f726b65645f66726f6d223a6e756c6c2c22666f726b65645f6174223a6e756c6c2c227469746c65223a6e756c6c2c226d65746164617461223a6e756c6c2c226272616e63686573223a5b5d2c227265766973696f6e223a2230316132626334342d373736302d373661312d393033612d383339623838336131326331222c22757064617465645f6174223a22323032362d31322d32385431303a34383a35332e3334343730365a222c22666f726d61745f76657273696f6e223a317d7d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2bc44-77c8-758b-b89d-c02d2797dd65', 'pydantic_ai/record/01a2bc44-78ff-7765-8faa-76d7bcc33ff4', 1, 0, 978, '\x3d5b7b226964223a2230316132626334342d373866662d373736352d386661612d373664376263633333666634222c22706172656e745f6964223a6e756c6c2c226d657373616765223a7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c2274696d657374616d70223a22323032362d31322d32385431303a34383a35332e3633393835335a222c22706172745f6b696e64223a22757365722d70726f6d7074227d5d2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35332e3635303639305a222c22696e737472756374696f6e73223a6e756c6c2c226b696e64223a2272657175657374222c2272756e5f6964223a2230316132626334342d373763382d373538622d623839642d633032643237393764643635222c22636f6e766572736174696f6e5f6964223a2230316132626334342d373763382d373538622d623839642d633032643237393764643635222c226d65746164617461223a6e756c6c2c227374617465223a22636f6d706c657465227d2c226b696e64223a226d657373616765227d5d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2bc44-77c8-758b-b89d-c02d2797dd65', 'pydantic_ai/record/01a2bc44-78ff-7765-8faa-76d879d1dfaa', 1, 0, 1653, '\x3d5b7b226964223a2230316132626334342d373866662d373736352d386661612d373664383739643164666161222c22706172656e745f6964223a2230316132626334342d373866662d373736352d386661612d373664376263633333666634222c226d657373616765223a7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a2266756e6374696f6e3a66756e6374696f6e3a3a6d6f64656c222c2274696d657374616d70223a22323032362d31322d32385431303a34383a35332e3638383539395a222c22726571756573745f74696d657374616d70223a22323032362d31322d32385431303a34383a35332e3637393435385a222c226475726174696f6e223a225054302e30313839333453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a2230316132626334342d373763382d373538622d623839642d633032643237393764643635222c22636f6e766572736174696f6e5f6964223a2230316132626334342d373763382d373538622d623839642d633032643237393764643635222c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d2c226b696e64223a226d657373616765227d5d');
INSERT INTO public.call_state VALUES ('acme', 'us::erin::', 'pydantic-purchase', 'pydantic', '', '01a2bc44-77c8-758b-b89d-c02d2797dd65', 'pydantic_ai/record/head', 1, 0, 1243, '\x3d7b2263616c6c5f6964223a2230316132626334342d373763382d373538622d623839642d633032643237393764643635222c226265666f7265223a6e756c6c2c226166746572223a7b22636f6e766572736174696f6e5f6964223a2230316132626334342d373763382d373538622d623839642d633032643237393764643635222c22686561645f6964223a2230316132626334342d373866662d373736352d386661612d373664383739643164666161222c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c2c227265717565737473223a312c22746f6f6c5f63616c6c73223a307d2c2264656665727265645f746f6f6c5f7265717565737473223a6e756c6c2c2273636f7065223a6e756c6c2c22666f726b65645f66726f6d223a6e756c6c2c22666f726b65645f6174223a6e756c6c2c227469746c65223a6e756c6c2c226d65746164617461223a6e756c6c2c226272616e63686573223a5b5d2c227265766973696f6e223a2230316132626334342d373866662d373736352d386661612d373664396232393031366535222c22757064617465645f6174223a22323032362d31322d32385431303a34383a35332e3735393736315a222c22666f726d61745f76657273696f6e223a317d7d');
INSERT INTO public.call_state_bases VALUES ('01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 0, 2, 2183);
INSERT INTO public.call_state_bases VALUES ('01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 0, 2, 2108);
INSERT INTO public.call_state_bases VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 1, 3, 4047);
INSERT INTO public.call_state_bases VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', 0, 3, 4017);
INSERT INTO public.call_state_bases VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', 0, 3, 3874);
INSERT INTO public.call_state_bases VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 1, 3, 3874);
INSERT INTO public.call_steps VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454925546);
INSERT INTO public.call_steps VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454925624);
INSERT INTO public.call_steps VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454925739);
INSERT INTO public.call_steps VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"469d9f7b7eac9b12928d173bf151d1d5","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798454925869);
INSERT INTO public.call_steps VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926004);
INSERT INTO public.call_steps VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926074);
INSERT INTO public.call_steps VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926196);
INSERT INTO public.call_steps VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"5440656f2fc4032a4b204613ca46f77a","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798454926221);
INSERT INTO public.call_steps VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926365);
INSERT INTO public.call_steps VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926404);
INSERT INTO public.call_steps VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926528);
INSERT INTO public.call_steps VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"3d7f8f5dfa281cd81a64efcdd4ecd964","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798454926735);
INSERT INTO public.call_steps VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926881);
INSERT INTO public.call_steps VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454926937);
INSERT INTO public.call_steps VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454927091);
INSERT INTO public.call_steps VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"f81ee434b858926fe7ae070f73147585","type":"application/octet-stream","size":1100000,"sha256":"1gUHkZ9ma/Dhcc879gsdpXV06TpsOfLqNGzwzWZNfGQ=","content":true}]', 1798454927346);
INSERT INTO public.call_steps VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454927698);
INSERT INTO public.call_steps VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"16280d070bd3f9344c8ac35888eeaecc","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798454928134);
INSERT INTO public.call_steps VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454928488);
INSERT INTO public.call_steps VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454928731);
INSERT INTO public.call_steps VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454929309);
INSERT INTO public.call_steps VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', 'scan', 'acme', 1, 0, 'text/plain', 352, '\x5b66696c653a206170706c69636174696f6e2f6f637465742d73747265616d2c20313130303030302062797465735d', '[{"id":"21a2680fffa053db22078e34842965d9","type":"application/octet-stream","size":1100000,"sha256":"Zq51AMWXEL8uFHljn0yzxjFur9QkCZRmEs4aIGmwNcU=","content":true}]', 1798454929736);
INSERT INTO public.call_steps VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454930235);
INSERT INTO public.call_steps VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 'pay', 'acme', 1, 0, 'application/json', 160, '\x7b22616d6f756e74223a31307d', '', 1798454930773);
INSERT INTO public.call_steps VALUES ('01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 'node model e5111206-0815-7e06-13bf-5500ddd4c3b4', 'acme', 1, 0, 'application/json', 235, '\x5b223661653065353532643939653234376631316434313731343965356363363962222c202274657874225d', '', 1798454930827);
INSERT INTO public.call_steps VALUES ('01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 'node model d879b09a-c247-bb15-5330-e65805509472', 'acme', 1, 0, 'application/json', 235, '\x5b226331303431313930646439616335323265313564653738353838663464373938222c202274657874225d', '', 1798454931506);
INSERT INTO public.call_steps VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 'node model 2614e326-8676-a66b-8e82-bb4410255943', 'acme', 1, 0, 'application/json', 227, '\x5b223462333263396134383037366532323561393762383039303163323561323833225d', '', 1798454931917);
INSERT INTO public.call_steps VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 'node tools cd2dd7e0-4b53-5cd4-8c2f-064376e42cea', 'acme', 1, 0, 'application/json', 227, '\x5b223838363366623736633761653631316537393737643335323837376165376465225d', '', 1798454932081);
INSERT INTO public.call_steps VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 'node model ff650128-3e4b-a794-6a8b-578ba89b4bf8', 'acme', 1, 0, 'application/json', 227, '\x5b226636643630656438633565666331386331616362343332363563313862333630225d', '', 1798454932177);
INSERT INTO public.call_steps VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', 'agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1066, '\x7b227061727473223a5b7b22636f6e74656e74223a226c6f6f6b2b612070686f746f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a322c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35322e3832303938395a222c22726571756573745f74696d657374616d70223a22323032362d31322d32385431303a34383a35322e3832303436345a222c226475726174696f6e223a225054302e30303737313453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d', '', 1798454933294);
INSERT INTO public.call_steps VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', 'agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1059, '\x7b227061727473223a5b7b22636f6e74656e74223a2268656c6c6f222c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c226369746174696f6e73223a6e756c6c2c22706172745f6b696e64223a2274657874227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35332e3638383539395a222c22726571756573745f74696d657374616d70223a22323032362d31322d32385431303a34383a35332e3637393435385a222c226475726174696f6e223a225054302e30313839333453222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d', '', 1798454933705);
INSERT INTO public.call_steps VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 'agent__model.request_stream 49bc220cf56a3831 1', 'acme', 1, 0, 'application/json', 1117, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a22706179222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a22706179222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35342e3034343231385a222c22726571756573745f74696d657374616d70223a22323032362d31322d32385431303a34383a35342e3034333239345a222c226475726174696f6e223a225054302e303031333353222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d', '', 1798454934057);
INSERT INTO public.call_steps VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 'agent__model.request_stream 49bc220cf56a3831 2', 'acme', 1, 0, 'application/json', 1120, '\x7b227061727473223a5b7b22746f6f6c5f6e616d65223a2273686970222c2261726773223a227b7d222c22746f6f6c5f63616c6c5f6964223a2273686970222c22746f6f6c5f6b696e64223a6e756c6c2c2275695f7669736962696c697479223a6e756c6c2c226964223a6e756c6c2c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c22706172745f6b696e64223a22746f6f6c2d63616c6c227d5d2c227573616765223a7b22696e7075745f746f6b656e73223a35302c2263616368655f77726974655f746f6b656e73223a302c2263616368655f77726974655f31685f746f6b656e73223a302c2263616368655f726561645f746f6b656e73223a302c226f75747075745f746f6b656e73223a312c226f75747075745f726561736f6e696e675f746f6b656e73223a302c22696e7075745f617564696f5f746f6b656e73223a302c2263616368655f617564696f5f726561645f746f6b656e73223a302c226f75747075745f617564696f5f746f6b656e73223a302c22617564696f5f7365636f6e6473223a302e302c2264657461696c73223a7b7d2c22636f7374223a6e756c6c7d2c226d6f64656c5f6e616d65223a2266756e6374696f6e3a3a6d6f64656c222c226d6f64656c5f6964223a6e756c6c2c2274696d657374616d70223a22323032362d31322d32385431303a34383a35352e3030333639315a222c22726571756573745f74696d657374616d70223a22323032362d31322d32385431303a34383a35352e3030323932365a222c226475726174696f6e223a225054302e30303531363653222c226b696e64223a22726573706f6e7365222c2270726f76696465725f6e616d65223a6e756c6c2c2270726f76696465725f75726c223a6e756c6c2c2270726963696e675f70726f7669646572223a6e756c6c2c2263616e6f6e6963616c5f73797374656d223a6e756c6c2c2270726f76696465725f64657461696c73223a6e756c6c2c2270726f76696465725f726573706f6e73655f6964223a6e756c6c2c2266696e6973685f726561736f6e223a6e756c6c2c2272756e5f6964223a6e756c6c2c22636f6e766572736174696f6e5f6964223a6e756c6c2c226d65746164617461223a6e756c6c2c22776f726b73706163655f726566223a6e756c6c2c22686973746f72795f646967657374223a6e756c6c2c226661696c65645f617474656d707473223a6e756c6c2c227374617465223a22636f6d706c657465227d', '', 1798454935014);
INSERT INTO public.call_steps VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 'agent__function_toolset__<agent>.call_tool:pay 8dc66dbdcd7933f4 1', 'acme', 1, 0, 'application/json', 247, '\x7b22726573756c74223a2270616964222c226b696e64223a22746f6f6c5f72657475726e227d', '', 1798454934902);
INSERT INTO public.call_steps VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 'result of pay eadbb9ded5617e39 1', 'acme', 1, 0, 'application/json', 180, '\x6e756c6c', '', 1798454934950);
INSERT INTO public.call_tokens VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', 50, 2);
INSERT INTO public.call_tokens VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', 50, 1);
INSERT INTO public.call_tokens VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 100, 2);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-idle', '\x6c6f6f6b', 0, 1798454929997, 1798454929997, '01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'langgraph-purchase', '\x68656c6c6f', 0, 1798454931607, 1798454931607, '01a2bc44-7097-7555-b561-a9716845dd65', 1);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-idle', '\x6c6f6f6b', 0, 1798454932383, 1798454932383, '01a2bc44-739e-7b3f-9efb-3135f09cdd65', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'pydantic-purchase', '\x68656c6c6f', 0, 1798454933858, 1798454933858, '01a2bc44-7962-7663-8799-f19e4020dd65', 1);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('members', 1);
INSERT INTO public.file_links VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 'a55e93c52020814a82c136ce47764788', 'call', 1798454925481);
INSERT INTO public.file_links VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '1007a8a8c3ca754e03d433fb06ed1312', 'call', 1798454925557);
INSERT INTO public.file_links VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 'e1e0de1ef5fe276661e2709b7b0a373a', 'handler', 1798454925593);
INSERT INTO public.file_links VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 'e2bd1400e110b1498344bffeecff4257', 'handler', 1798454925633);
INSERT INTO public.file_links VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 'e1e0de1ef5fe276661e2709b7b0a373a', 'call', 1798454925637);
INSERT INTO public.file_links VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', '1007a8a8c3ca754e03d433fb06ed1312', 'call', 1798454925708);
INSERT INTO public.file_links VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 'e2bd1400e110b1498344bffeecff4257', 'call', 1798454925707);
INSERT INTO public.file_links VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', '9a2dfa17099051c881e03dc34035b51f', 'handler', 1798454925743);
INSERT INTO public.file_links VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', '9a2dfa17099051c881e03dc34035b51f', 'call', 1798454925802);
INSERT INTO public.file_links VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', '469d9f7b7eac9b12928d173bf151d1d5', 'handler', 1798454925826);
INSERT INTO public.file_links VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', '469d9f7b7eac9b12928d173bf151d1d5', 'step', 1798454925872);
INSERT INTO public.file_links VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '685cfcef673ea04bc25d808495dd636c', 'call', 1798454925982);
INSERT INTO public.file_links VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '2e7efd0ed506c15bc8f0a1284a35e61f', 'handler', 1798454926014);
INSERT INTO public.file_links VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 'de7eb98ebfcc9dbddb5c37dbadb92e5c', 'call', 1798454926039);
INSERT INTO public.file_links VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '2e7efd0ed506c15bc8f0a1284a35e61f', 'call', 1798454926076);
INSERT INTO public.file_links VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 'fc889f97de62f66757eca63720daff2f', 'handler', 1798454926088);
INSERT INTO public.file_links VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', '685cfcef673ea04bc25d808495dd636c', 'call', 1798454926109);
INSERT INTO public.file_links VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 'fc889f97de62f66757eca63720daff2f', 'call', 1798454926138);
INSERT INTO public.file_links VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', '5440656f2fc4032a4b204613ca46f77a', 'handler', 1798454926149);
INSERT INTO public.file_links VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', '94c7413157a07ef96505460097927176', 'handler', 1798454926211);
INSERT INTO public.file_links VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', '5440656f2fc4032a4b204613ca46f77a', 'step', 1798454926221);
INSERT INTO public.file_links VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', '94c7413157a07ef96505460097927176', 'call', 1798454926256);
INSERT INTO public.file_links VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 'd981919fd17eafd67f4deea9c6b1d8ac', 'call', 1798454926294);
INSERT INTO public.file_links VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '562342e7b0fef4002614bdfe11146805', 'call', 1798454926336);
INSERT INTO public.file_links VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 'ee42261e453ce95e2386ea512d4e3426', 'handler', 1798454926400);
INSERT INTO public.file_links VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 'f4b5136c41c70b30655444351013bb49', 'handler', 1798454926422);
INSERT INTO public.file_links VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 'ee42261e453ce95e2386ea512d4e3426', 'call', 1798454926443);
INSERT INTO public.file_links VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 'f4b5136c41c70b30655444351013bb49', 'call', 1798454926490);
INSERT INTO public.file_links VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', '562342e7b0fef4002614bdfe11146805', 'call', 1798454926493);
INSERT INTO public.file_links VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 'cee071c7d8df3b3f5b645d724c1c70bd', 'handler', 1798454926546);
INSERT INTO public.file_links VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 'cee071c7d8df3b3f5b645d724c1c70bd', 'call', 1798454926589);
INSERT INTO public.file_links VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', '3d7f8f5dfa281cd81a64efcdd4ecd964', 'handler', 1798454926609);
INSERT INTO public.file_links VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', '3d7f8f5dfa281cd81a64efcdd4ecd964', 'step', 1798454926738);
INSERT INTO public.file_links VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', '4e76f1762f896340daac44fda5c62463', 'call', 1798454926810);
INSERT INTO public.file_links VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'd564017b18e5088d2f3e5bad10aad0cf', 'call', 1798454926853);
INSERT INTO public.file_links VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', '29160e389a96c56d72959ae61f85cd07', 'handler', 1798454926898);
INSERT INTO public.file_links VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'fe255c7da2eb6c5a9d284360411a9c85', 'handler', 1798454926953);
INSERT INTO public.file_links VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', '4e76f1762f896340daac44fda5c62463', 'call', 1798454926977);
INSERT INTO public.file_links VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', '29160e389a96c56d72959ae61f85cd07', 'call', 1798454926982);
INSERT INTO public.file_links VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'fe255c7da2eb6c5a9d284360411a9c85', 'call', 1798454927058);
INSERT INTO public.file_links VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'f81ee434b858926fe7ae070f73147585', 'handler', 1798454927071);
INSERT INTO public.file_links VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 'b04d8d3dadced2eb2de2579061586d1a', 'handler', 1798454927122);
INSERT INTO public.file_links VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 'b04d8d3dadced2eb2de2579061586d1a', 'call', 1798454927224);
INSERT INTO public.file_links VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 'f81ee434b858926fe7ae070f73147585', 'step', 1798454927347);
INSERT INTO public.file_links VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', '85cac20854d6ad9300c27e74175aa6de', 'call', 1798454927453);
INSERT INTO public.file_links VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', '2920040e23b7bb97a1a8736a67d04ec6', 'handler', 1798454927833);
INSERT INTO public.file_links VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', '2920040e23b7bb97a1a8736a67d04ec6', 'call', 1798454927944);
INSERT INTO public.file_links VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', '16280d070bd3f9344c8ac35888eeaecc', 'handler', 1798454927965);
INSERT INTO public.file_links VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', '16280d070bd3f9344c8ac35888eeaecc', 'step', 1798454928142);
INSERT INTO public.file_links VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', '4a9d9925330df424782ba81f0d577e61', 'call', 1798454928276);
INSERT INTO public.file_links VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', '6a500eeeed5863ab2f8737b9fe07dbc7', 'call', 1798454928403);
INSERT INTO public.file_links VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', '79a1c8c354f7c30ff9dd9d9673b50ea8', 'handler', 1798454928684);
INSERT INTO public.file_links VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', '79a1c8c354f7c30ff9dd9d9673b50ea8', 'call', 1798454928836);
INSERT INTO public.file_links VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 'fd88f2231afda6fb3c7de9b87c6e29f0', 'handler', 1798454928909);
INSERT INTO public.file_links VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 'fd88f2231afda6fb3c7de9b87c6e29f0', 'call', 1798454929087);
INSERT INTO public.file_links VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', '6a500eeeed5863ab2f8737b9fe07dbc7', 'call', 1798454929099);
INSERT INTO public.file_links VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', '66a0588cb79ffeea70055c5a48eafd2f', 'handler', 1798454929432);
INSERT INTO public.file_links VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', '66a0588cb79ffeea70055c5a48eafd2f', 'call', 1798454929521);
INSERT INTO public.file_links VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', '21a2680fffa053db22078e34842965d9', 'handler', 1798454929598);
INSERT INTO public.file_links VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', '21a2680fffa053db22078e34842965d9', 'step', 1798454929738);
INSERT INTO public.file_links VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', '187aa88d228cd8c7ec26a391f099ccb4', 'call', 1798454929952);
INSERT INTO public.file_links VALUES ('01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 'e4a0930ecd4fb20db8b3d4e9dea59d86', 'call', 1798454929997);
INSERT INTO public.file_links VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 'a88f4e4d8ae6add83ea3978cf28da77c', 'handler', 1798454930323);
INSERT INTO public.file_links VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 'a88f4e4d8ae6add83ea3978cf28da77c', 'call', 1798454930424);
INSERT INTO public.file_links VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', '187aa88d228cd8c7ec26a391f099ccb4', 'call', 1798454930444);
INSERT INTO public.file_links VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', '553ac3f9f06c4abe8de9d818bd56e1e2', 'handler', 1798454930922);
INSERT INTO public.file_links VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', '553ac3f9f06c4abe8de9d818bd56e1e2', 'call', 1798454930999);
INSERT INTO public.file_links VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', '41769bf3e8156e224aaf792e2e3c3155', 'call', 1798454932383);
INSERT INTO public.files VALUES ('a55e93c52020814a82c136ce47764788', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'VGALLVIG2XFMMAMQMIK4UD2JGG', 'stored', 1798454925438, 1798458525463);
INSERT INTO public.files VALUES ('1007a8a8c3ca754e03d433fb06ed1312', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'F45FDO52BQ7K4DNKHYANAJNKYM', 'stored', 1798454925513, 1798458525541);
INSERT INTO public.files VALUES ('e1e0de1ef5fe276661e2709b7b0a373a', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain; charset=utf-8', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'R5AEJ4NJDDP2EZPXTVHMRN4IEP', 'stored', 1798454925593, 1798458525615);
INSERT INTO public.files VALUES ('e2bd1400e110b1498344bffeecff4257', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain; charset=utf-8', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '5S2X4SNZIKEZKN6OLXVN4GAA7K', 'stored', 1798454925633, 1798458525661);
INSERT INTO public.files VALUES ('9a2dfa17099051c881e03dc34035b51f', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain; charset=utf-8', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'JGIQAHZN5S2IA5X4UOHSGH3GH7', 'stored', 1798454925743, 1798458525764);
INSERT INTO public.files VALUES ('469d9f7b7eac9b12928d173bf151d1d5', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'KOFVZ57PPITQNIS3KKCKYJWXNG', 'stored', 1798454925826, 1798458525866);
INSERT INTO public.files VALUES ('685cfcef673ea04bc25d808495dd636c', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '5HZH2WF5ZXLYI4IWM4CINBXPUT', 'stored', 1798454925949, 1798458525973);
INSERT INTO public.files VALUES ('de7eb98ebfcc9dbddb5c37dbadb92e5c', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'KUB3V2AVWASCIRNQ3DV6FP3HKY', 'stored', 1798454925995, 1798458526028);
INSERT INTO public.files VALUES ('2e7efd0ed506c15bc8f0a1284a35e61f', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain; charset=utf-8', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'NZQSMYAZKCGTVQGWQ7262ZEBWB', 'stored', 1798454926014, 1798458526047);
INSERT INTO public.files VALUES ('fc889f97de62f66757eca63720daff2f', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain; charset=utf-8', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'KYFO7EXJR7G3CAZQYEAZ2ZHZIB', 'stored', 1798454926088, 1798458526115);
INSERT INTO public.files VALUES ('5440656f2fc4032a4b204613ca46f77a', 'acme', 'ag::acme::go::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'KFHXJKRP36ZEXCHAF3OAFTR7F3', 'stored', 1798454926149, 1798458526218);
INSERT INTO public.files VALUES ('94c7413157a07ef96505460097927176', 'acme', 'ag::acme::go::1', 'receipt.txt', 'text/plain; charset=utf-8', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'U53DUOIFU4F7EYGSZDHN5GE53C', 'stored', 1798454926211, 1798458526233);
INSERT INTO public.files VALUES ('d981919fd17eafd67f4deea9c6b1d8ac', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '6OP7NXSDK6OTWNF4YINA65OS7I', 'stored', 1798454926272, 1798458526287);
INSERT INTO public.files VALUES ('562342e7b0fef4002614bdfe11146805', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'FKI574EGWNQ6UTRGKDEF5PDAWL', 'stored', 1798454926306, 1798458526332);
INSERT INTO public.files VALUES ('ee42261e453ce95e2386ea512d4e3426', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'TIBER7FP37H4KBYRYRTLUDVQZB', 'stored', 1798454926400, 1798458526425);
INSERT INTO public.files VALUES ('f4b5136c41c70b30655444351013bb49', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'JZB5KN5SXZB2A7IMYPWFEUX7EZ', 'stored', 1798454926422, 1798458526461);
INSERT INTO public.files VALUES ('cee071c7d8df3b3f5b645d724c1c70bd', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '5GAM43SPF7FCK3DC2U7AMCMVKS', 'stored', 1798454926546, 1798458526561);
INSERT INTO public.files VALUES ('3d7f8f5dfa281cd81a64efcdd4ecd964', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'T6M4ESMZYDFP556GKACVSJLXMR', 'stored', 1798454926609, 1798458526726);
INSERT INTO public.files VALUES ('4e76f1762f896340daac44fda5c62463', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'RPRGCOETZF2IB4Y57VDFBXLR56', 'stored', 1798454926788, 1798458526806);
INSERT INTO public.files VALUES ('d564017b18e5088d2f3e5bad10aad0cf', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'MVDLCCVDHSD3IDBTLECVRTE5EK', 'stored', 1798454926824, 1798458526846);
INSERT INTO public.files VALUES ('29160e389a96c56d72959ae61f85cd07', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '4MBWCF5VRFD7TMZ6CJKZYU4GFR', 'stored', 1798454926898, 1798458526936);
INSERT INTO public.files VALUES ('fe255c7da2eb6c5a9d284360411a9c85', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '5GFCP62IJEK7WA2C5E3YZPV5KQ', 'stored', 1798454926953, 1798458527004);
INSERT INTO public.files VALUES ('b04d8d3dadced2eb2de2579061586d1a', 'acme', 'ag::acme::python::1', 'receipt.txt', 'text/plain', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'B6L6W4U3ISLFODVY4DYZZ2S6Z3', 'stored', 1798454927122, 1798458527189);
INSERT INTO public.files VALUES ('f81ee434b858926fe7ae070f73147585', 'acme', 'ag::acme::python::1', '', 'application/octet-stream', 1100000, 'd60507919f666bf0e171cf3bf60b1da57574e93a6c39f2ea346cf0cd664d7c64', 'GCA7WSVVAVB3OWGTLLKEVYYLTE', 'stored', 1798454927071, 1798458527332);
INSERT INTO public.files VALUES ('85cac20854d6ad9300c27e74175aa6de', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', '23M7E7UKXHT4FKW5RPGTHQQZ2L', 'stored', 1798454927402, 1798458527445);
INSERT INTO public.files VALUES ('2920040e23b7bb97a1a8736a67d04ec6', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'Q2FXEWJCFCE27WNTRK4J4OGDJA', 'stored', 1798454927833, 1798458527881);
INSERT INTO public.files VALUES ('16280d070bd3f9344c8ac35888eeaecc', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', 'LUHYD34F4ANFQUJWZXQOJUJBDW', 'stored', 1798454927965, 1798458528064);
INSERT INTO public.files VALUES ('4a9d9925330df424782ba81f0d577e61', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'V6LM2GJEDVYRAI572IO7QTGHLY', 'stored', 1798454928235, 1798458528270);
INSERT INTO public.files VALUES ('6a500eeeed5863ab2f8737b9fe07dbc7', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'EQHRCRIXGKA3D6GMFN32QKWCDX', 'stored', 1798454928341, 1798458528396);
INSERT INTO public.files VALUES ('79a1c8c354f7c30ff9dd9d9673b50ea8', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'LWC5NYNZRTRJ4WFUB6BKU7OBJY', 'stored', 1798454928684, 1798458528743);
INSERT INTO public.files VALUES ('fd88f2231afda6fb3c7de9b87c6e29f0', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'O3CBQUVOFFUNCREHX7BVU22NCZ', 'stored', 1798454928909, 1798458529023);
INSERT INTO public.files VALUES ('66a0588cb79ffeea70055c5a48eafd2f', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'E4A7X4HBU6C74WCFE37S5PRD7B', 'stored', 1798454929432, 1798458529487);
INSERT INTO public.files VALUES ('21a2680fffa053db22078e34842965d9', 'acme', 'ag::acme::typescript::1', '', 'application/octet-stream', 1100000, '66ae7500c59710bf2e1479639f4cb3c6316eafd42409946612ce1a2069b035c5', '5CLLW4VNFBVJ3FAIUI5E7AFFOY', 'stored', 1798454929598, 1798458529695);
INSERT INTO public.files VALUES ('553ac3f9f06c4abe8de9d818bd56e1e2', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', '4GL3NZPTKF2P6BEUSX6BQMYY4V', 'stored', 1798454930922, 1798458530954);
INSERT INTO public.files VALUES ('187aa88d228cd8c7ec26a391f099ccb4', 'acme', 'us::erin::', 'order.txt', 'text/plain; charset=utf-8', 9, 'f138b8c8fdd5748263d0c18a8a14520bd2473055a8bd4d0042fae96d1c83a780', 'SULAJURAC64IJE4RUECH7QLE2E', 'stored', 1798454929893, 1798458529934);
INSERT INTO public.files VALUES ('e4a0930ecd4fb20db8b3d4e9dea59d86', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', '7DL7XFIFK7OWYQVJIHLX27UD7R', 'stored', 1798454929978, 1798458529994);
INSERT INTO public.files VALUES ('a88f4e4d8ae6add83ea3978cf28da77c', 'acme', 'ag::acme::typescript::1', 'receipt.txt', 'application/octet-stream', 9, '83eb65c95f440cb09910acf3c9cbefd64381a6097980698b568cc4a749668244', 'YOEUX73YMJATAZODYTL2KWTVWB', 'stored', 1798454930323, 1798458530373);
INSERT INTO public.files VALUES ('41769bf3e8156e224aaf792e2e3c3155', 'acme', 'us::erin::', 'desk.png', 'image/png', 7, 'd4e24d749a4fe2f161af2de913c0402b04e3ae287dafd0f9dbfa4a5c56c69285', 'KZ7ZPTTIB2TOE5BSQET3R6SVP5', 'stored', 1798454932352, 1798458532377);
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-28 10:48:21.912371');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-28 10:48:21.954373');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-28 10:48:21.961956');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-28 10:48:21.967583');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-28 10:48:21.975168');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-28 10:48:21.98627');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-28 10:48:21.990417');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-28 10:48:22.004792');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-28 10:48:22.015462');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-28 10:48:22.030373');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-28 10:48:22.043592');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-28 10:48:22.053633');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-28 10:48:22.099203');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-28 10:48:22.109149');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-28 10:48:22.125291');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-28 10:48:22.130218');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-28 10:48:22.146249');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-28 10:48:22.183627');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-28 10:48:22.190816');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-28 10:48:22.20655');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-28 10:48:22.209511');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-28 10:48:22.220885');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-28 10:48:22.225951');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-28 10:48:22.229411');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-28 10:48:22.255144');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-28 10:48:22.261015');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-28 10:48:22.288409');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-28 10:48:22.304195');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-28 10:48:22.325376');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-28 10:48:22.395372');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-28 10:48:22.415549');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-28 10:48:22.437322');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-28 10:48:22.465643');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-28 10:48:22.474677');
INSERT INTO public.index_marks VALUES (1, 1, 0, 1023, 320778872115, 1798454903487, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 1023, 319178836507, 1798454903490, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 1023, 321688723158, 1798454903511, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 1023, 320714606022, 1798454903505, 1023, 0, 0, 0, 0);
INSERT INTO public.marks VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 'acme', 1798454909362, NULL, NULL, NULL, NULL, 1798454909371);
INSERT INTO public.marks VALUES ('ag::acme::go::1', 'ag::acme::go::1', 'acme', 1798454909689, NULL, NULL, NULL, NULL, 1798454909690);
INSERT INTO public.marks VALUES ('ag::acme::python::1', 'ag::acme::python::1', 'acme', 1798454910937, NULL, NULL, NULL, NULL, 1798454910942);
INSERT INTO public.marks VALUES ('ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', 'ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', 'acme', 1798454925028, NULL, NULL, NULL, NULL, 1798454925031);
INSERT INTO public.marks VALUES ('ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', 'ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', 'acme', 1798454925074, NULL, NULL, NULL, NULL, 1798454925081);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798454925365, NULL, NULL, NULL, NULL, 1798454925395);
INSERT INTO public.members VALUES ('erin', 'acme', 1798458525000, 0, 1, 1798454925385);
INSERT INTO public.packed_events VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 3, 1, 'opening', '', '', '\x000001a2bc4458f5000001a2bc44591e000100070000706179696e673b', 1798454925616, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454925629, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e3b20636861727365743d7574662d382c20392062797465735d', 1798454925713, 1, 3, 572, 0, '{"files":"[{\"id\":\"e2bd1400e110b1498344bffeecff4257\",\"name\":\"receipt.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454925939, 1, 3, 919, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2bc44-596a-7c24-81ce-936d17d7dd65\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2bc44-596a-7c24-81ce-936d17d7dd65\",\"question\":6,\"asker\":\"01a2bc44-596a-7c24-81ce-936d17d7dd65\"}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', 3, 1, 'opening', '', '', '\x000001a2bc44598c000001a2bc44599a000100070000706179696e673b', 1798454925734, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454925741, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e3b20636861727365743d7574662d382c20392062797465735d', 1798454925810, 1, 3, 572, 0, '{"files":"[{\"id\":\"9a2dfa17099051c881e03dc34035b51f\",\"name\":\"receipt.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454925914, 1, 3, 850, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059725908,\"timeout\":604800000,\"key\":\"6J49p7SB9qROVZji9KbnxHOPhzAUxKtRqYpS_KZ_TlU\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 3, 1, 'opening', '', '', '\x000001a2bc445ad7000001a2bc445ae4000100070000706179696e673b', 1798454926064, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926082, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e3b20636861727365743d7574662d382c20392062797465735d', 1798454926151, 1, 3, 572, 0, '{"files":"[{\"id\":\"fc889f97de62f66757eca63720daff2f\",\"name\":\"receipt.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454926261, 1, 3, 850, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059726258,\"timeout\":604800000,\"key\":\"6J49p7SB9qROVZji9KbnxHOPhzAUxKtRqYpS_KZ_TlU\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 3, 1, 'opening', '', '', '\x000001a2bc445c00000001a2bc445c18000100070000706179696e673b', 1798454926376, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926428, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798454926494, 1, 3, 542, 0, '{"files":"[{\"id\":\"f4b5136c41c70b30655444351013bb49\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454926785, 1, 3, 889, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2bc44-5c87-73de-8390-493d0630dd65\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2bc44-5c87-73de-8390-493d0630dd65\",\"question\":6,\"asker\":\"01a2bc44-5c87-73de-8390-493d0630dd65\"}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 3, 1, 'opening', '', '', '\x000001a2bc445c9d000001a2bc445caf000100070000706179696e673b', 1798454926524, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926606, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798454926606, 1, 3, 542, 0, '{"files":"[{\"id\":\"cee071c7d8df3b3f5b645d724c1c70bd\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454926761, 1, 3, 820, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059726759,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 3, 1, 'opening', '', '', '\x000001a2bc445e05000001a2bc445e26000100070000706179696e673b', 1798454926924, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926994, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798454927069, 1, 3, 542, 0, '{"files":"[{\"id\":\"fe255c7da2eb6c5a9d284360411a9c85\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454927380, 1, 3, 820, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059727377,\"timeout\":604800000,\"key\":\"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', 3, 1, 'opening', '', '', '\x000001a2bc44605d000001a2bc4460bf000100070000706179696e673b', 1798454927644, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454927776, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798454927946, 1, 3, 570, 0, '{"files":"[{\"id\":\"2920040e23b7bb97a1a8736a67d04ec6\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454928213, 1, 3, 848, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059728212,\"timeout\":604800000,\"key\":\"znKuTT_YxH2Myi7ZP_x-o54tzHr-daXoH_az75_QadM\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 3, 1, 'opening', '', '', '\x000001a2bc446413000001a2bc44643f000100070000706179696e673b', 1798454928671, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454928794, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798454929101, 1, 3, 570, 0, '{"files":"[{\"id\":\"fd88f2231afda6fb3c7de9b87c6e29f0\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454929884, 1, 3, 917, 0, '{"wait":"{\"reason\":1,\"depends_on\":[\"01a2bc44-66b8-729e-9932-2952ec6edd65\"],\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]},\"child\":{\"id\":\"01a2bc44-66b8-729e-9932-2952ec6edd65\",\"question\":6,\"asker\":\"01a2bc44-66b8-729e-9932-2952ec6edd65\"}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', 3, 1, 'opening', '', '', '\x000001a2bc4466cb000001a2bc44672d000100070000706179696e673b', 1798454929281, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454929370, 1, 2, 278, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798454929525, 1, 3, 570, 0, '{"files":"[{\"id\":\"66a0588cb79ffeea70055c5a48eafd2f\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', 6, 1, 'status', 'waiting_input', '', '\x536869703f', 1798454929774, 1, 3, 848, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059729772,\"timeout\":604800000,\"key\":\"znKuTT_YxH2Myi7ZP_x-o54tzHr-daXoH_az75_QadM\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJhbW91bnQiOjEwfQ==\",\"choices\":[\"yes\",\"no\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 3, 1, 'opening', '', '', '\x000001a2bc446a4d000001a2bc446acd0001000c00006c6f6f6b2b612070686f746f', 1798454930787, 1, 1, 251, 0, '{"step":"node model e5111206-0815-7e06-13bf-5500ddd4c3b4"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 4, 1, 'status', 'completed', '', '\x', 1798454931033, 1, 1, 315, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 3, 1, 'opening', '', '', '\x000001a2bc446e6b000001a2bc446ed700010005000068656c6c6f', 1798454931474, 1, 1, 244, 0, '{"step":"node model d879b09a-c247-bb15-5330-e65805509472"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 4, 1, 'status', 'completed', '', '\x', 1798454931595, 1, 1, 308, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 1, 1, 'status', 'queued', '', '\x', 1798454931607, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 2, 1, 'status', 'running', '', '\x', 1798454931713, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 3, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798454931902, 1, 1, 316, 0, '{"step":"node model 2614e326-8676-a66b-8e82-bb4410255943"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 4, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798454932046, 1, 2, 494, 0, '{"step":"node tools cd2dd7e0-4b53-5cd4-8c2f-064376e42cea"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 5, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798454932150, 1, 3, 684, 0, '{"step":"node model ff650128-3e4b-a794-6a8b-578ba89b4bf8"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', 6, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798454932332, 1, 3, 1026, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059732326,\"timeout\":604800000,\"key\":\"b9285bb0aac7ae3ce2a2ab5b5a8d252d\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]}}"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', 3, 1, 'opening', '', '', '\x000001a2bc44739f000001a2bc4473ee0001000c00006c6f6f6b2b612070686f746f', 1798454933282, 1, 1, 250, 0, '{"step":"agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a327d', 1798454933321, 1, 2, 410, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', 5, 1, 'status', 'completed', '', '\x', 1798454933429, 1, 2, 474, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', 3, 1, 'opening', '', '', '\x000001a2bc4477c9000001a2bc44782900010005000068656c6c6f', 1798454933700, 1, 1, 243, 0, '{"step":"agent__model.request_stream 49bc220cf56a3831 1"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', 4, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798454933754, 1, 2, 403, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', 5, 1, 'status', 'completed', '', '\x', 1798454933833, 1, 2, 467, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 1, 1, 'status', 'queued', '', '\x', 1798454933858, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 2, 1, 'status', 'running', '', '\x', 1798454933919, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 3, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798454934094, 1, 1, 288, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 4, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a22706179222c226e616d65223a22706179222c22617267756d656e7473223a7b7d7d', 1798454934918, 1, 2, 429, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 5, 1, 'data', '', 'application/vnd.aether.tool-result+json', '\x7b226964223a22706179222c22726573756c74223a2270616964227d', 1798454934931, 1, 3, 592, 0, '{"step":"result of pay eadbb9ded5617e39 1"}');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 6, 1, 'data', '', 'application/vnd.aether.usage+json', '\x7b226d6f64656c223a2266756e6374696f6e3a3a6d6f64656c222c22696e7075745f746f6b656e73223a35302c226f75747075745f746f6b656e73223a317d', 1798454935051, 1, 4, 752, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 7, 1, 'data', '', 'application/vnd.aether.tool-call+json', '\x7b226964223a2273686970222c226e616d65223a2273686970222c22617267756d656e7473223a7b7d7d', 1798454935074, 1, 5, 895, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', 8, 1, 'status', 'waiting_input', '', '\x52756e2074686520746f6f6c20736869703f', 1798454935086, 1, 5, 1237, 0, '{"wait":"{\"reason\":1,\"timeout_at\":1799059735086,\"timeout\":604800000,\"key\":\"6f8b4ba1c3dd861098b450aaa550edc1\",\"question\":{\"media_type\":\"application/json\",\"data\":\"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=\",\"choices\":[\"approve\",\"deny\"]}}"}');
INSERT INTO public.pools VALUES ('tb::acme::langgraph', 'acme', 0, 1023, 0, 0, 0, 0, 0, '91a15eb5ea49aecb', '[{"gateway":"91a15eb5ea49aecb","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798454925036);
INSERT INTO public.pools VALUES ('tb::acme::pydantic', 'acme', 0, 1023, 0, 0, 0, 0, 0, '91a15eb5ea49aecb', '[{"gateway":"91a15eb5ea49aecb","workers":1,"healthy":1,"in_flight":0,"claims":null}]', 1798454925096);
INSERT INTO public.positions VALUES ('ag::acme::typescript::1', 'ag::acme::typescript::1', 1023, 1798454909362, 1798454909384);
INSERT INTO public.positions VALUES ('ag::acme::go::1', 'ag::acme::go::1', 1023, 1798454909689, 1798454909693);
INSERT INTO public.positions VALUES ('ag::acme::python::1', 'ag::acme::python::1', 1023, 1798454910937, 1798454910961);
INSERT INTO public.positions VALUES ('ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', 'ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', 1023, 1798454925028, 1798454925032);
INSERT INTO public.positions VALUES ('ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', 'ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', 1023, 1798454925074, 1798454925093);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 1023, 1798454925365, 1798454925417);
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798454902564);
INSERT INTO public.task_counts VALUES ('acme', 'x867', 20, 0, 33506);
INSERT INTO public.task_events VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 2, 1, 'status', 'running', '', '\x', 1798454926326, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', 1, 1, 'status', 'queued', '', '\x', 1798454926810, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454927155, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798454927227, 1, 3, 542, 0, '{"files":"[{\"id\":\"b04d8d3dadced2eb2de2579061586d1a\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 6, 1, 'status', 'hibernated', '', '\x', 1798454927253, 1, 3, 664, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798458527249,\"key\":\"sleep:3600000\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 1, 1, 'status', 'queued', '', '\x', 1798454928276, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454928424, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454928555, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798454928866, 1, 3, 570, 0, '{"files":"[{\"id\":\"79a1c8c354f7c30ff9dd9d9673b50ea8\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 6, 1, 'status', 'hibernated', '', '\x', 1798454928971, 1, 3, 692, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798458528970,\"key\":\"sleep:3600000\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454930138, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798454930445, 1, 3, 570, 0, '{"files":"[{\"id\":\"a88f4e4d8ae6add83ea3978cf28da77c\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 2, 1, 'status', 'running', '', '\x', 1798454930506, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a206170706c69636174696f6e2f6f637465742d73747265616d2c20392062797465735d', 1798454931010, 1, 3, 570, 0, '{"files":"[{\"id\":\"553ac3f9f06c4abe8de9d818bd56e1e2\",\"name\":\"receipt.txt\",\"type\":\"application/octet-stream\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454926344, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926401, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798454926448, 1, 3, 542, 0, '{"files":"[{\"id\":\"ee42261e453ce95e2386ea512d4e3426\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 6, 1, 'status', 'hibernated', '', '\x', 1798454926461, 1, 3, 664, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798458526459,\"key\":\"sleep:3600000\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e2c20392062797465735d', 1798454927004, 1, 3, 542, 0, '{"files":"[{\"id\":\"29160e389a96c56d72959ae61f85cd07\",\"name\":\"receipt.txt\",\"type\":\"text/plain\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 2, 1, 'status', 'running', '', '\x', 1798454927026, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454927078, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', 2, 1, 'status', 'running', '', '\x', 1798454926838, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454926861, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926919, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', 1, 1, 'status', 'queued', '', '\x', 1798454926977, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454930849, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 2, 1, 'status', 'running', '', '\x', 1798454930009, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', 2, 1, 'status', 'running', '', '\x', 1798454928349, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 1, 1, 'status', 'queued', '', '\x', 1798454929940, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454930259, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 1, 1, 'status', 'queued', '', '\x', 1798454930444, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454930702, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', 6, 1, 'status', 'hibernated', '', '\x', 1798454931077, 1, 3, 692, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798458531076,\"key\":\"sleep:3600000\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 1, 1, 'status', 'queued', '', '\x', 1798454925481, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 2, 1, 'status', 'running', '', '\x', 1798454925514, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454925536, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454925554, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e3b20636861727365743d7574662d382c20392062797465735d', 1798454925642, 1, 3, 572, 0, '{"files":"[{\"id\":\"e1e0de1ef5fe276661e2709b7b0a373a\",\"name\":\"receipt.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', 6, 1, 'status', 'hibernated', '', '\x', 1798454925630, 1, 3, 694, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798458525628,\"key\":\"sleep:3600000\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 1, 1, 'status', 'queued', '', '\x', 1798454925982, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 2, 1, 'status', 'running', '', '\x', 1798454925995, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454926000, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926009, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e3b20636861727365743d7574662d382c20392062797465735d', 1798454926086, 1, 3, 572, 0, '{"files":"[{\"id\":\"2e7efd0ed506c15bc8f0a1284a35e61f\",\"name\":\"receipt.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 1, 1, 'status', 'queued', '', '\x', 1798454926109, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 2, 1, 'status', 'running', '', '\x', 1798454926154, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 3, 1, 'text', '', '', '\x706179696e673b', 1798454926163, 1, 1, 202, 0, '{"step":"pay"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 4, 1, 'text', '', '', '\x7061696420313020e282ac3b', 1798454926209, 1, 2, 278, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 5, 1, 'data', '', 'text/plain', '\x5b66696c652022726563656970742e747874223a20746578742f706c61696e3b20636861727365743d7574662d382c20392062797465735d', 1798454926261, 1, 3, 572, 0, '{"files":"[{\"id\":\"94c7413157a07ef96505460097927176\",\"name\":\"receipt.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"g+tlyV9EDLCZEKzzycvv1kOBpgl5gGmLVozEp0lmgkQ=\"}]"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', 6, 1, 'status', 'hibernated', '', '\x', 1798454926240, 1, 3, 694, 0, '{"wait":"{\"reason\":4,\"wake_ms\":1798458526237,\"key\":\"sleep:3600000\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', 1, 1, 'status', 'queued', '', '\x', 1798454926294, 0, 0, 64, 0, '');
INSERT INTO public.task_waits VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '01a2bc44-596a-7c24-81ce-936d17d7dd65');
INSERT INTO public.task_waits VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '01a2bc44-5c87-73de-8390-493d0630dd65');
INSERT INTO public.task_waits VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', '01a2bc44-66b8-729e-9932-2952ec6edd65');
INSERT INTO public.tasks VALUES ('01a2bc44-58a2-77a7-8288-d3def9b7dd65', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2bc44-58a2-77a7-8288-d3def9b7dd65', '', '', '01a2bc44-589d-7000-9e27-10fdd4c24700', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"a55e93c52020814a82c136ce47764788\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798454925481, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798458525628,"key":"sleep:3600000"}', 'queued', '', 1798454925630, 1798454925514, 0, 0, 0, 1798458525628, 5, 5, '00fc317c-a318-49d7-96fc-f2f4a5547a01', 0, '', 'KJe7VbGBkfxO RpZD22IyO1bo', 'us::erin::', 1, '01a2bc44-58a2-77a7-8288-d3def9b7dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-596a-7c24-81ce-936d17d7dd65', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '', '', 'child eWtZAg05kJJ4cpQ0VSYl7eREawQEe2XER7ZnK9JFbhs', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"1007a8a8c3ca754e03d433fb06ed1312\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65"],"depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798454925708, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799059725908,"timeout":604800000,"key":"6J49p7SB9qROVZji9KbnxHOPhzAUxKtRqYpS_KZ_TlU","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]}}', 'queued', '', 1798454925914, 1798454925722, 0, 0, 0, 1799059725908, 6, 6, 'c0a68938-2f1a-440f-9bac-ad58f199a7eb', 0, '', 'w68KYvMc7In3 MXhr-nQbMx1g', 'ag::acme::go::1', 1, '01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 2, 0, 0, 0, 1, 1, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '', '', '01a2bc44-58eb-7000-8b36-b2e14b40857d', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"1007a8a8c3ca754e03d433fb06ed1312\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798454925557, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2bc44-596a-7c24-81ce-936d17d7dd65"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2bc44-596a-7c24-81ce-936d17d7dd65","question":6,"asker":"01a2bc44-596a-7c24-81ce-936d17d7dd65"}}', 'queued', '', 1798454925939, 1798454925598, 0, 0, 0, 1798454985939, 5, 5, 'a5a1c66b-2bb4-4cea-8ea8-6d77f4db53eb', 0, '', 'ndqiSntErCbS YQJaOzLn9AId', 'us::erin::', 1, '01a2bc44-58eb-7bd9-ada7-f7aaebf2dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '', '', '01a2bc44-5a96-7000-b77b-36249e60f639', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"685cfcef673ea04bc25d808495dd636c\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798454925982, 'running', 1, 'ag::acme::go::1', 'ag::acme::go::1', 'a11aa0b4-d8ec-48ab-b8a7-076a278515a2', '91a15eb5ea49aecb', '', '', '', '', '', '', '', 1798454925995, 1798454925995, 0, 0, 0, 0, 4, 4, '580e3d61-77b1-4aaf-a151-0339997feba4', 0, '26a6d9e8-1587-41cc-96dd-5644a05dd303', 'tKAdvmKx8xEQ', 'us::erin::', 1, '01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5ad4-78cb-8a43-2c93660ddd65', '', 'acme', 'us::erin::main', 'ag::acme::go::1', 'go', 'targeted', '', '01a2bc44-5ad4-78cb-8a43-2c93660ddd65', '', '', '01a2bc44-5ad2-7000-b555-bd0e475917b1', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"de7eb98ebfcc9dbddb5c37dbadb92e5c\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798454926039, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799059726258,"timeout":604800000,"key":"6J49p7SB9qROVZji9KbnxHOPhzAUxKtRqYpS_KZ_TlU","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]}}', 'queued', '', 1798454926261, 1798454926052, 0, 0, 0, 1799059726258, 6, 6, 'e3eee191-fe39-4cac-8284-7e8c0b41e854', 0, '', 'U01AQ62FcR7f IYXfDAYspHj9', 'us::erin::', 1, '01a2bc44-5ad4-78cb-8a43-2c93660ddd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 2, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-6413-76e1-9325-9ad09dd3dd65', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2bc44-6413-76e1-9325-9ad09dd3dd65', '', '', '01a2bc44-6411-7000-9419-689aa2641c74', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"6a500eeeed5863ab2f8737b9fe07dbc7\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798454928403, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2bc44-66b8-729e-9932-2952ec6edd65"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2bc44-66b8-729e-9932-2952ec6edd65","question":6,"asker":"01a2bc44-66b8-729e-9932-2952ec6edd65"}}', 'queued', '', 1798454929884, 1798454928447, 0, 0, 0, 1798454989884, 5, 5, 'f776a89e-289a-4ee8-aa51-b5a2d74e3805', 0, '', 'rpUEuVwBMUYq oXNuLOhWdbuW', 'us::erin::', 1, '01a2bc44-6413-76e1-9325-9ad09dd3dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5aeb-7926-905d-df9bdd18dd65', '', 'acme', 'ag::acme::go::1', 'ag::acme::go::1', 'go', 'targeted', '01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', '', '', 'child DOqXT7kOp74R8Lw-n25fTA1uoZGpUgcZ5AgFoDiR7dM', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"685cfcef673ea04bc25d808495dd636c\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2bc44-5a96-7f01-8a0d-6bb545bfdd65"],"depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798454926109, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798458526237,"key":"sleep:3600000"}', 'queued', '', 1798454926240, 1798454926154, 0, 0, 0, 1798458526237, 5, 5, 'e22ebe44-28da-4b62-ab0f-490597eafcdf', 0, '', 'IZTkxCGIm0RM EWrrV3jt0kY8', 'ag::acme::go::1', 1, '01a2bc44-5a96-7f01-8a0d-6bb545bfdd65', 'child', 'us::erin::', 'ag::acme::go::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5bd1-755b-9c70-37f64b53dd65', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2bc44-5bd1-755b-9c70-37f64b53dd65', '', '', '01a2bc44-5bd0-7000-9c38-9da4aef215dd', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"d981919fd17eafd67f4deea9c6b1d8ac\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798454926294, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798458526459,"key":"sleep:3600000"}', 'queued', '', 1798454926461, 1798454926326, 0, 0, 0, 1798458526459, 5, 5, 'bd510f13-83f7-4447-b355-3c709c877f63', 0, '', '1lsElOyM1-V8 DsPTUaGQGZXC', 'us::erin::', 1, '01a2bc44-5bd1-755b-9c70-37f64b53dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '', '', '01a2bc44-5bfe-7000-bbce-7343366606a2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"562342e7b0fef4002614bdfe11146805\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f66207175657374696f6e', 1798454926336, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"depends_on":["01a2bc44-5c87-73de-8390-493d0630dd65"],"question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]},"child":{"id":"01a2bc44-5c87-73de-8390-493d0630dd65","question":6,"asker":"01a2bc44-5c87-73de-8390-493d0630dd65"}}', 'queued', '', 1798454926785, 1798454926360, 0, 0, 0, 1798454986785, 5, 5, '1b25047e-0f6b-411d-96f4-219dc3423066', 0, '', 'M6zIEc70w0JP 6PZJjFwZZcwj', 'us::erin::', 1, '01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5dd9-725d-8704-6763f7c1dd65', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2bc44-5dd9-725d-8704-6763f7c1dd65', '', '', '01a2bc44-5dd8-7000-8bf1-eae9c1f29423', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"4e76f1762f896340daac44fda5c62463\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798454926810, 'running', 1, 'ag::acme::python::1', 'ag::acme::python::1', '875dd54a-b0e2-439f-ad83-ec673659a9ee', '91a15eb5ea49aecb', '', '', '', '', '', '', '', 1798454926838, 1798454926838, 0, 0, 0, 0, 4, 4, '0a316fc4-1e51-4181-8921-91260f328a1c', 0, 'd1367627-d1c9-4a97-9551-12c8ea5ceea0', '30PFEENvYnoT', 'us::erin::', 1, '01a2bc44-5dd9-725d-8704-6763f7c1dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5e00-7d37-857d-a8d217a3dd65', '', 'acme', 'us::erin::main', 'ag::acme::python::1', 'python', 'targeted', '', '01a2bc44-5e00-7d37-857d-a8d217a3dd65', '', '', '01a2bc44-5dff-7000-917b-7e7361f85fcf', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"d564017b18e5088d2f3e5bad10aad0cf\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798454926853, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799059727377,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]}}', 'queued', '', 1798454927380, 1798454926886, 0, 0, 0, 1799059727377, 6, 6, 'ad84cde5-8a65-4e97-8bd4-89912d891252', 0, '', 'WOLBJNYvrlbF xNbZ_6Sy6z8C', 'us::erin::', 1, '01a2bc44-5e00-7d37-857d-a8d217a3dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 2, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-605a-7bdb-86cf-a24486b6dd65', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2bc44-605a-7bdb-86cf-a24486b6dd65', '', '', '01a2bc44-605a-7000-a6f3-1308bac22cc2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"85cac20854d6ad9300c27e74175aa6de\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x7175657374696f6e', 1798454927453, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799059728212,"timeout":604800000,"key":"znKuTT_YxH2Myi7ZP_x-o54tzHr-daXoH_az75_QadM","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]}}', 'queued', '', 1798454928213, 1798454927551, 0, 0, 0, 1799059728212, 6, 6, '4aceca13-6896-42ce-8ea7-070e53aaa11a', 0, '', 'vostkaYSGFdn wHmjpD3QV415', 'us::erin::', 1, '01a2bc44-605a-7bdb-86cf-a24486b6dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 2, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-638f-7627-a096-6cdcbeb0dd65', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2bc44-638f-7627-a096-6cdcbeb0dd65', '', '', '01a2bc44-638e-7000-9f2e-ac911ef550c3', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"4a9d9925330df424782ba81f0d577e61\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x736c656570', 1798454928276, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798458528970,"key":"sleep:3600000"}', 'queued', '', 1798454928971, 1798454928349, 0, 0, 0, 1798458528970, 5, 5, '6eedddce-696d-4db3-b104-817948dff7d0', 0, '', 'HMvpVtyxdHsQ gB2Og85tusdP', 'us::erin::', 1, '01a2bc44-638f-7627-a096-6cdcbeb0dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5c87-73de-8390-493d0630dd65', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '01a2bc44-5bfe-743e-8f9b-f504a4cedd65', '', '', 'child kSEEQLuldYwbjwyv3OJ_XhlcoYk5lOkUfXMJ_JLvXkU', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"562342e7b0fef4002614bdfe11146805\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2bc44-5bfe-743e-8f9b-f504a4cedd65"],"depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798454926493, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799059726759,"timeout":604800000,"key":"l_qD-qsL3k9hF2gewG0IwmPwsVaD6RMRhqtFrDAW5Y4","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]}}', 'queued', '', 1798454926761, 1798454926511, 0, 0, 0, 1799059726759, 6, 6, 'fbd6c9bf-739e-40f6-a4a4-6fedc429e9be', 0, '', 'fFcXXViiRkCK em2153wCQaCe', 'ag::acme::python::1', 1, '01a2bc44-5bfe-743e-8f9b-f504a4cedd65', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 2, 0, 0, 0, 1, 1, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-5e6d-7d8c-9c2c-b6694e71dd65', '', 'acme', 'ag::acme::python::1', 'ag::acme::python::1', 'python', 'targeted', '01a2bc44-5dd9-725d-8704-6763f7c1dd65', '01a2bc44-5dd9-725d-8704-6763f7c1dd65', '', '', 'child 45CklpfxFHqkH1kWS1Sw6CxwBqVsL6OQoLhqXhc_ANk', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"4e76f1762f896340daac44fda5c62463\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2bc44-5dd9-725d-8704-6763f7c1dd65"],"depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798454926977, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798458527249,"key":"sleep:3600000"}', 'queued', '', 1798454927253, 1798454927026, 0, 0, 0, 1798458527249, 5, 5, '282c09f1-cea2-409d-a893-908cd670d7b0', 0, '', '_QtkaUTolocR jkI_CeY1AFkw', 'ag::acme::python::1', 1, '01a2bc44-5dd9-725d-8704-6763f7c1dd65', 'child', 'us::erin::', 'ag::acme::python::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-7097-7555-b561-a9716845dd65', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2bc44-7097-7555-b561-a9716845dd65', 'langgraph-purchase', '', '01a2bc44-7094-7000-ad97-42ab561ddefb', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798454931607, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799059732326,"timeout":604800000,"key":"b9285bb0aac7ae3ce2a2ab5b5a8d252d","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]}}', 'queued', '', 1798454932332, 1798454931713, 0, 0, 0, 1799059732326, 7, 7, '1482dc74-7013-476b-9361-32e27cb98628', 0, '', 'glINziyMbjkF MdV5FxRI-OR0', 'us::erin::', 1, '01a2bc44-7097-7555-b561-a9716845dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 3, 0, 0, 0, 0, 0, 0, 'released', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-66b8-729e-9932-2952ec6edd65', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2bc44-6413-76e1-9325-9ad09dd3dd65', '01a2bc44-6413-76e1-9325-9ad09dd3dd65', '', '', 'child L0WVmQLhfjEB9N8CCNrokWESlogJOw5FfOg0RAufD9E', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"6a500eeeed5863ab2f8737b9fe07dbc7\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2bc44-6413-76e1-9325-9ad09dd3dd65"],"depth":1,"user":"erin"}', '\x6368696c642773207175657374696f6e', 1798454929099, 'waiting_input', 1, '', '', '', '', '', '', '', 'Ship?', '{"reason":1,"timeout_at":1799059729772,"timeout":604800000,"key":"znKuTT_YxH2Myi7ZP_x-o54tzHr-daXoH_az75_QadM","question":{"media_type":"application/json","data":"eyJhbW91bnQiOjEwfQ==","choices":["yes","no"]}}', 'queued', '', 1798454929774, 1798454929197, 0, 0, 0, 1799059729772, 6, 6, '4b408bc5-95a1-402b-804f-11f0b7e16041', 0, '', 'o-wgSMtHxwMU PeW6e2a27iav', 'ag::acme::typescript::1', 1, '01a2bc44-6413-76e1-9325-9ad09dd3dd65', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 2, 0, 0, 0, 1, 1, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-77c8-758b-b89d-c02d2797dd65', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2bc44-77c8-758b-b89d-c02d2797dd65', 'pydantic-purchase', '', '01a2bc44-77c7-7000-a883-354c300985d2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798454933449, 'completed', 1, 'ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', '', '', '', '', '', '', '', '', '', '', 1798454933833, 1798454933545, 1798454933833, 0, 0, 0, 5, 5, 'ff5ad3a8-dba2-4e55-a366-0625b036e550', 0, '', 'PAb5-RbKtfaK G5Cb7VnGmGYF', 'us::erin::', 1, '01a2bc44-77c8-758b-b89d-c02d2797dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', '', 'acme', 'us::erin::main', 'ag::acme::typescript::1', 'typescript', 'targeted', '', '01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', '', '', '01a2bc44-6a12-7000-9c5f-af0486a68161', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"187aa88d228cd8c7ec26a391f099ccb4\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","user":"erin"}', '\x706172656e74206f6620736c656570', 1798454929940, 'running', 1, 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'b70a5777-0a94-4d1c-9d01-470c0113ea73', '91a15eb5ea49aecb', '', '', '', '', '', '', '', 1798454930009, 1798454930009, 0, 0, 0, 0, 4, 4, '94a0a4dc-6e60-41ab-8a46-990d33827c84', 0, '8e61bf58ee06b83488d11324fa6a658f', 'C9chVRHlDQxU', 'us::erin::', 1, '01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', 'langgraph-idle', '', '01a2bc44-6a4c-7000-a8e1-8ddd74060354', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"e4a0930ecd4fb20db8b3d4e9dea59d86\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798454929997, 'completed', 1, 'ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', '', '', '', '', '', '', '', '', '', '', 1798454931033, 1798454930125, 1798454931033, 0, 0, 0, 5, 5, 'd48f140f-11d6-41e0-9902-fd71dac22889', 0, '', '6VuHql6KPZNV Jx8HlJ71pMWO', 'us::erin::', 1, '01a2bc44-6a4c-7d1e-ae1f-ab712a9bdd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-6e6b-76de-91e3-e5b38a19dd65', '', 'acme', 'us::erin::main', '', 'langgraph', 'pool', '', '01a2bc44-6e6b-76de-91e3-e5b38a19dd65', 'langgraph-purchase', '', '01a2bc44-6e6b-7000-8789-f56fb4eeb78c', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x68656c6c6f', 1798454931051, 'completed', 1, 'ta::acme::langgraph::agent-7278f150-74f5-8e42-aa40-d6ba52086253', '', '', '', '', '', '', '', '', '', '', 1798454931595, 1798454931159, 1798454931595, 0, 0, 0, 5, 5, 'fea73b12-5320-4b32-bf33-18b5b2fa6636', 0, '', '6pEO-APxe_QV RvoERk_xtYD5', 'us::erin::', 1, '01a2bc44-6e6b-76de-91e3-e5b38a19dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-6bf2-750b-9363-9595e892dd65', '', 'acme', 'ag::acme::typescript::1', 'ag::acme::typescript::1', 'typescript', 'targeted', '01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', '01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', '', '', 'child 7vGiJEvTL3N_N9LGA4NbOJZVJT0wJtcqxJngvsi4Rl0', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"187aa88d228cd8c7ec26a391f099ccb4\",\"name\":\"order.txt\",\"type\":\"text/plain; charset=utf-8\",\"size\":9,\"sha256\":\"8Ti4yP3VdIJj0MGKihRSC9JHMFWovU0AQvrpbRyDp4A=\"}]","ancestors":["01a2bc44-6a13-75a5-a339-b5fa1c6ddd65"],"depth":1,"user":"erin"}', '\x6368696c64277320736c656570', 1798454930444, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"wake_ms":1798458531076,"key":"sleep:3600000"}', 'queued', '', 1798454931077, 1798454930506, 0, 0, 0, 1798458531076, 5, 5, '570ff77b-175d-45a9-8c1d-baa7d7074560', 0, '', 'EZmrfWlVlLxE rPq82MSLe9E2', 'ag::acme::typescript::1', 1, '01a2bc44-6a13-75a5-a339-b5fa1c6ddd65', 'child', 'us::erin::', 'ag::acme::typescript::1 us::erin::', 1, 1, 0, 1, 0, 0, 0, 1, 1, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-739e-7b3f-9efb-3135f09cdd65', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2bc44-739e-7b3f-9efb-3135f09cdd65', 'pydantic-idle', '', '01a2bc44-739e-7000-859e-c352d7c15ba2', 0, 30, 1, '', '', '', '', '', '', '', '', '{"files":"[{\"id\":\"41769bf3e8156e224aaf792e2e3c3155\",\"name\":\"desk.png\",\"type\":\"image/png\",\"size\":7,\"sha256\":\"1OJNdJpP4vFhry3pE8BAKwTjrih9r9D52/pKXFbGkoU=\"}]","user":"erin"}', '\x6c6f6f6b', 1798454932383, 'completed', 1, 'ta::acme::pydantic::agent-509b2a81-7fd2-8f38-9248-ca6b043e2685', '', '', '', '', '', '', '', '', '', '', 1798454933429, 1798454932462, 1798454933429, 0, 0, 0, 5, 5, 'ae0c9012-897d-4935-8400-0d44fbc0ba93', 0, '', 'Hk4R5cZNSp4G 4YHjrGw1lLmw', 'us::erin::', 1, '01a2bc44-739e-7b3f-9efb-3135f09cdd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 1, 0, 0, 0, 0, 0, 0, 'released', 0);
INSERT INTO public.tasks VALUES ('01a2bc44-7962-7663-8799-f19e4020dd65', '', 'acme', 'us::erin::main', '', 'pydantic', 'pool', '', '01a2bc44-7962-7663-8799-f19e4020dd65', 'pydantic-purchase', '', '01a2bc44-7958-7000-be5f-5593c1a30d7e', 0, 30, 1, '', '', '', '', '', '', '', '', '{"user":"erin"}', '\x627579', 1798454933858, 'waiting_input', 1, '', '', '', '', '', '', '', 'Run the tool ship?', '{"reason":1,"timeout_at":1799059735086,"timeout":604800000,"key":"6f8b4ba1c3dd861098b450aaa550edc1","question":{"media_type":"application/json","data":"eyJ0b29sX2NhbGwiOnsiaWQiOiJzaGlwIiwibmFtZSI6InNoaXAiLCJhcmd1bWVudHMiOnt9fX0=","choices":["approve","deny"]}}', 'queued', '', 1798454935086, 1798454933919, 0, 0, 0, 1799059735086, 8, 8, '242c4274-6b97-4315-a0d6-d38fc8a99634', 0, '', 'VDg3ZL0otuGw J4W9V7MMmjyA', 'us::erin::', 1, '01a2bc44-7962-7663-8799-f19e4020dd65', '', 'us::erin::', 'us::erin::', 1, 1, 0, 4, 0, 0, 0, 0, 0, 0, 'released', 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'files', 'x862', 6639196);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'x1462', 16299);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'x874', 10932);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798454909341, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 34, true);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_change_key UNIQUE (change);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (origin, seq);
ALTER TABLE ONLY public.call_defaults
    ADD CONSTRAINT call_defaults_pkey PRIMARY KEY (workspace, implementation, target);
ALTER TABLE ONLY public.call_histories
    ADD CONSTRAINT call_histories_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.call_state_bases
    ADD CONSTRAINT call_state_bases_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.call_state
    ADD CONSTRAINT call_state_pkey PRIMARY KEY (task_id, key, version);
ALTER TABLE ONLY public.call_steps
    ADD CONSTRAINT call_steps_pkey PRIMARY KEY (task_id, name);
ALTER TABLE ONLY public.call_tokens
    ADD CONSTRAINT call_tokens_pkey PRIMARY KEY (task_id);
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
CREATE INDEX witnesses_by_reader ON public.witnesses USING btree (part, reader, "position");
CREATE TRIGGER calls_metered AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.calls_metered();
CREATE TRIGGER calls_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.calls_removed();
CREATE TRIGGER cards_charged AFTER INSERT OR DELETE OR UPDATE ON public.cards FOR EACH ROW EXECUTE FUNCTION public.card_charged();
CREATE TRIGGER conversation_removed AFTER DELETE ON public.conversations FOR EACH ROW EXECUTE FUNCTION public.conversation_removed();
CREATE TRIGGER file_charged AFTER INSERT OR DELETE ON public.files FOR EACH ROW EXECUTE FUNCTION public.file_charged();
CREATE TRIGGER files_released AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.files_released();
CREATE TRIGGER grants_charged AFTER INSERT OR DELETE ON public.grants FOR EACH ROW EXECUTE FUNCTION public.grant_charged();
CREATE TRIGGER history_charged AFTER INSERT OR DELETE ON public.call_histories FOR EACH ROW EXECUTE FUNCTION public.history_charged();
CREATE TRIGGER kv_deleted AFTER DELETE ON public.kv FOR EACH ROW WHEN ((old.charged_to <> ''::text)) EXECUTE FUNCTION public.key_charged();
CREATE TRIGGER kv_inserted AFTER INSERT ON public.kv FOR EACH ROW WHEN ((new.charged_to <> ''::text)) EXECUTE FUNCTION public.key_charged();
CREATE TRIGGER kv_updated AFTER UPDATE ON public.kv FOR EACH ROW WHEN (((old.charged_to <> new.charged_to) OR ((new.charged_to <> ''::text) AND (((old.size + 1023) / 1024) <> ((new.size + 1023) / 1024))))) EXECUTE FUNCTION public.key_charged();
CREATE TRIGGER parents_deleted AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.release_children();
CREATE TRIGGER pools_raised AFTER UPDATE OF floor ON public.pools FOR EACH ROW WHEN ((new.floor > old.floor)) EXECUTE FUNCTION public.prune_to_floor();
CREATE TRIGGER positions_created AFTER INSERT ON public.positions FOR EACH ROW EXECUTE FUNCTION public.prune_to_position();
CREATE TRIGGER positions_raised AFTER UPDATE OF "position" ON public.positions FOR EACH ROW WHEN ((new."position" > old."position")) EXECUTE FUNCTION public.prune_to_position();
CREATE TRIGGER state_charged AFTER INSERT OR DELETE ON public.call_state FOR EACH ROW EXECUTE FUNCTION public.state_charged();
CREATE TRIGGER steps_charged AFTER INSERT OR DELETE OR UPDATE ON public.call_steps FOR EACH ROW EXECUTE FUNCTION public.step_charged();
CREATE TRIGGER tasks_inserted AFTER INSERT ON public.tasks REFERENCING NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_inserted();
CREATE TRIGGER tasks_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_removed();
CREATE TRIGGER tasks_updated AFTER UPDATE ON public.tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_updated();
