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
INSERT INTO public.api_keys VALUES ('opqb5vr7a7on5ycx', 'valid', '939a4bb2f31b8498d9cad76cad6411bf', '9e703a456cf7c314b0b5e850dee892d2c2e412508fccd883ec8eaea324e76177', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798454292034, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('tluu44yznfip66zu', 'revoked', '4cff6545a95b3cf60947fbce67ceb462', '79ecb4f09a22b98decdb664a2158ae1d55eb31c07622bede5f6d84a6dd246186', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798454292305, 0, 1798454292605, 0, 3);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 1, 1798454258400, 'vm-31920', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 2, 1798454258597, 'vm-31920', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 3, 1798454258605, 'vm-31920', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 4, 1798454258782, 'vm-31920', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 5, 1798454258944, 'vm-31920', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 6, 1798454259219, 'vm-31920', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 7, 1798454259404, 'vm-31920', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 8, 1798454259663, 'vm-31920', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 9, 1798454259899, 'vm-31920', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 10, 1798454260471, 'vm-31920', 'connect', 'ag::acme::files::1', 'connect', 'd2312c95-14fd-4758-b6ee-8690652dbe9e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 11, 1798454260607, 'vm-31920', 'connect', 'ag::acme::files::1', 'disconnect', 'd2312c95-14fd-4758-b6ee-8690652dbe9e', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 12, 1798454260904, 'vm-31920', 'connect', 'ag::acme::poet::1', 'connect', '1c79e123-dd73-451c-81b7-17fc1217caad', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 13, 1798454261041, 'vm-31920', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 4);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 14, 1798454261737, 'vm-31920', 'task', 'ag::acme::poet::1', 'task failed', '01a2bc3a-3776-7085-aa25-138654642ce9', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 15, 1798454262334, 'vm-31920', 'connect', 'ag::acme::boss::1', 'connect', 'a9b59749-d134-49f2-8143-1fa78e64ef99', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 16, 1798454262418, 'vm-31920', 'connect', 'ag::acme::picky::1', 'connect', 'd991a481-b8ac-44f9-8f37-4cd84a455af9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 17, 1798454262482, 'vm-31920', 'connect', 'ta::acme::broken::a7f5c370-cac7-8c08-9b02-95bd3dcfaa21', 'connect', 'dd623331-0db1-4619-9b26-28aef2090025', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 18, 1798454265451, 'vm-31920', 'connect', 'ag::acme::picky::1', 'disconnect', 'd991a481-b8ac-44f9-8f37-4cd84a455af9', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 19, 1798454265505, 'vm-31920', 'connect', 'ta::acme::broken::a7f5c370-cac7-8c08-9b02-95bd3dcfaa21', 'disconnect', 'dd623331-0db1-4619-9b26-28aef2090025', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 20, 1798454265704, 'vm-31920', 'connect', 'ag::acme::reader::1', 'connect', 'fd3030c6-46b5-44e0-ab04-051064bc34d7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 21, 1798454265829, 'vm-31920', 'connect', 'ag::acme::reader::1', 'disconnect', 'fd3030c6-46b5-44e0-ab04-051064bc34d7', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 22, 1798454265892, 'vm-31920', 'connect', 'ag::acme::online::1', 'connect', '71195892-49b3-4d83-b934-f036b27347d0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 23, 1798454266038, 'vm-31920', 'connect', 'us::alice::main', 'connect', '6f0149fc-604a-412e-beb4-97c33f96f43a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 24, 1798454266093, 'vm-31920', 'connect', 'us::alice::main', 'disconnect', '6f0149fc-604a-412e-beb4-97c33f96f43a', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 25, 1798454266345, 'vm-31920', 'connect', 'us::carol::main', 'connect', '405f86cb-d365-4ad9-83ac-5bde560da9ca', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 26, 1798454266390, 'vm-31920', 'grant', 'us::carol::main', 'grant exchange', 'gr_30567c47-9da6-4f1f-b75f-805531779deb', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-29T10:37:46Z', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 27, 1798454266449, 'vm-31920', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_e94d1299-4997-4a2d-8270-3106cc1c2f11', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2026-12-29T10:37:46Z', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 28, 1798454266505, 'vm-31920', 'grant', 'us::carol::main', 'grant exchange', 'gr_bbf35a72-0149-4e63-9bdf-976b49ea9f0a', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-29T10:37:46Z', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 29, 1798454266558, 'vm-31920', 'grant', 'us::carol::main', 'grant revoke', 'gr_bbf35a72-0149-4e63-9bdf-976b49ea9f0a', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 30, 1798454266578, 'vm-31920', 'connect', 'us::carol::main', 'disconnect', '405f86cb-d365-4ad9-83ac-5bde560da9ca', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 31, 1798454266626, 'vm-31920', 'connect', 'ag::acme::clerk::1', 'connect', '0227c86b-efea-43df-bd1b-daa479eef630', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 32, 1798454266653, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4b0b-7d64-963d-9898ed0e2ce9', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 33, 1798454266678, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 34, 1798454266705, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 35, 1798454266735, 'vm-31920', 'task', 'ag::acme::clerk::1', 'task completed', '01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 36, 1798454266746, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4b71-7e54-a990-a701de292ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 37, 1798454266778, 'vm-31920', 'task', 'ag::acme::clerk::1', 'task failed', '01a2bc3a-4b71-7e54-a990-a701de292ce9', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 38, 1798454266793, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 39, 1798454266823, 'vm-31920', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 40, 1798454266842, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4bce-7177-97ab-38ddca212ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 41, 1798454266853, 'vm-31920', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2bc3a-4bce-7177-97ab-38ddca212ce9', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 42, 1798454266864, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4bec-7236-92d9-ad0e0dfd2ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 43, 1798454266907, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4c11-7d45-ae59-32d8e1602ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 44, 1798454266955, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 45, 1798454267041, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4c96-7071-9bd2-0340740c2ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 75, 1798454288804, 'vm-31920', 'connect', 'ag::acme::patient::1', 'disconnect', '711fc870-f748-42c9-9b56-e7619bc5dff1', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 46, 1798454267112, 'vm-31920', 'task', 'ag::acme::boss::1', 'create task', '01a2bc3a-4ce5-77e4-b6c7-068bf7002ce9', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 47, 1798454267125, 'vm-31920', 'connect', 'orc::local::1', 'connect', '8a4e893d-0b04-41c2-b98d-6d248221e152', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 48, 1798454267331, 'vm-31920', 'connect', 'ta::acme::idle::489d6627-c709-8191-af9a-d87ebc6c9059', 'connect', 'e3adfcfa-9e61-4449-9d2e-90a56ce801b7', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 49, 1798454267405, 'vm-31920', 'connect', 'ta::acme::idle::489d6627-c709-8191-af9a-d87ebc6c9059', 'disconnect', 'e3adfcfa-9e61-4449-9d2e-90a56ce801b7', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 50, 1798454270553, 'vm-31920', 'connect', 'ta::acme::render::70631967-d01e-8ad3-8fae-9fa300d1e4ad', 'connect', 'e01cc551-78bd-47ee-a7ef-d2585fb1094f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 51, 1798454270668, 'vm-31920', 'connect', 'ag::acme::render-sender::1', 'connect', '971988b0-eb6c-4001-a026-e7ae517f6f5a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 52, 1798454271058, 'vm-31920', 'connect', 'ag::acme::oracle::1', 'connect', 'fd26f61d-4b27-44ea-a494-7874df0e29b0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 53, 1798454271178, 'vm-31920', 'connect', 'us::erin::main', 'connect', 'c0f9e841-05da-4975-900c-2b03b0af808f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 54, 1798454271226, 'vm-31920', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2bc3a-5cd6-70b6-88b5-435729022ce9', 3);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 55, 1798454271398, 'vm-31920', 'task', 'us::erin::main', 'reply', '01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 'ok', '', 'question 4', 2);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 56, 1798454273377, 'vm-31920', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 57, 1798454273524, 'vm-31920', 'task', 'us::erin::main', 'reply', '01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 58, 1798454275241, 'vm-31920', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2bc3a-6ca3-789e-8455-d92546a92ce9', 11);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 59, 1798454275273, 'vm-31920', 'task', 'ag::acme::oracle::1', 'task failed', '01a2bc3a-6ca3-789e-8455-d92546a92ce9', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 60, 1798454275299, 'vm-31920', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 61, 1798454275403, 'vm-31920', 'task', 'us::erin::main', 'reply', '01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 62, 1798454275557, 'vm-31920', 'task', 'us::erin::main', 'reply', '01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 63, 1798454275597, 'vm-31920', 'task', 'us::erin::main', 'task cancelled', '01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 64, 1798454275641, 'vm-31920', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2bc3a-6e1c-710c-87a5-103000372ce9', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 65, 1798454275873, 'vm-31920', 'connect', 'ag::acme::sleeper::1', 'connect', 'a0141a10-1e8e-4e79-a9cf-bbf46723c6b3', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 66, 1798454275894, 'vm-31920', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', 3);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 67, 1798454275958, 'vm-31920', 'connect', 'ag::acme::sleeper::1', 'disconnect', 'a0141a10-1e8e-4e79-a9cf-bbf46723c6b3', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 68, 1798454275974, 'vm-31920', 'task', 'us::erin::main', 'reply', '01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 69, 1798454276026, 'vm-31920', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2bc3a-6fb6-7a22-9370-7061443a2ce9', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 70, 1798454276047, 'vm-31920', 'connect', 'orc::cloud::1', 'connect', '2c1e77a4-2bf8-445a-a9e1-5133a720dedf', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 71, 1798454276066, 'vm-31920', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2bc3a-6fdf-761c-a0f5-7b06439b2ce9', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 72, 1798454285592, 'vm-31920', 'connect', 'ag::acme::patient::1', 'connect', '711fc870-f748-42c9-9b56-e7619bc5dff1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 73, 1798454285703, 'vm-31920', 'rule', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 74, 1798454285715, 'vm-31920', 'connect', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 'connect', 'c15347ef-0bfc-4d96-af9d-9fd4719a6ca3', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 77, 1798454292104, 'vm-31920', 'grant', 'compat', 'key create', 'valid opqb5vr7a7on5ycx', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 78, 1798454292325, 'vm-31920', 'grant', 'compat', 'key create', 'revoked tluu44yznfip66zu', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 79, 1798454292677, 'vm-31920', 'grant', 'compat', 'key revoke', 'tluu44yznfip66zu', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 80, 1798454301365, 'vm-31920', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 81, 1798454302521, 'vm-31920', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 82, 1798454302914, 'vm-31920', 'operator', 'compat', 'mail peek', 'ag::acme::reader::1', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('9735d288a77ebc55', 76, 1798454291850, 'vm-31920', 'connect', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 'disconnect', 'c15347ef-0bfc-4d96-af9d-9fd4719a6ca3', 'ok', 'OK', '', 1);
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798454259884, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798454260328, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798454260885, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798454271021, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1798454260981, 1798454260981, '01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1798454261344, 1798454261344, '01a2bc3a-3660-783e-b4d3-d07af1902ce9', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1798454261622, 1798454261622, '01a2bc3a-3776-7085-aa25-138654642ce9', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1798454261854, 1798454261854, '01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1798454271706, 1798454271706, '01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-28 10:37:31.814231');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-28 10:37:31.885763');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-28 10:37:31.894852');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-28 10:37:31.902915');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-28 10:37:31.914853');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-28 10:37:31.930387');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-28 10:37:31.937989');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-28 10:37:31.950284');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-28 10:37:31.956257');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-28 10:37:31.963562');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-28 10:37:31.978095');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-28 10:37:31.983621');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-28 10:37:32.030007');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-28 10:37:32.042202');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-28 10:37:32.056586');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-28 10:37:32.060029');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-28 10:37:32.075626');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-28 10:37:32.118279');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-28 10:37:32.146252');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-28 10:37:32.188402');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-28 10:37:32.190378');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-28 10:37:32.207253');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2026-12-28 10:37:32.215212');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2026-12-28 10:37:32.219621');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2026-12-28 10:37:32.27295');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2026-12-28 10:37:32.286088');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2026-12-28 10:37:32.31799');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2026-12-28 10:37:32.334538');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2026-12-28 10:37:32.359027');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2026-12-28 10:37:32.40389');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2026-12-28 10:37:32.419455');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2026-12-28 10:37:32.445962');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2026-12-28 10:37:32.462533');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2026-12-28 10:37:32.469735');
INSERT INTO public.grants VALUES ('gr_30567c47-9da6-4f1f-b75f-805531779deb', 'gr_30567c47-9da6-4f1f-b75f-805531779deb', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"249e7a8f-db91-4c86-81a5-4b632452da68","fingerprint":"aa9401c31f189af78e12588ef487811096edad76dd8cf64296b888422980235c","subject":"oldclient","user":"carol","issued_at":1798454266},"reason":"errands"}', 1798454266350, 1798540666000, 1798540666000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_e94d1299-4997-4a2d-8270-3106cc1c2f11', 'gr_30567c47-9da6-4f1f-b75f-805531779deb', 'gr_30567c47-9da6-4f1f-b75f-805531779deb', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"249e7a8f-db91-4c86-81a5-4b632452da68","fingerprint":"aa9401c31f189af78e12588ef487811096edad76dd8cf64296b888422980235c","subject":"oldclient","user":"carol","issued_at":1798454266}}', 1798454266426, 1798540666000, 1798540666000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_bbf35a72-0149-4e63-9bdf-976b49ea9f0a', 'gr_bbf35a72-0149-4e63-9bdf-976b49ea9f0a', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"249e7a8f-db91-4c86-81a5-4b632452da68","fingerprint":"aa9401c31f189af78e12588ef487811096edad76dd8cf64296b888422980235c","subject":"oldclient","user":"carol","issued_at":1798454266},"reason":"errands"}', 1798454266469, 1798540666000, 1798540666000, 0, 1798454266523, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798454259203);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798454259385);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 524685470873, 1798454267132, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 553386593270, 1798454270887, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 569282405331, 1798454285742, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 568022153226, 1798454291853, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1798454260545, NULL, '\x57584a525032575a35424b4b344c4d335a4e4a4e4e434241514d', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 'workspace acme', 160, 0, 1798454261973, 1806230261973, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798454266121, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798454266148, 1798540666148, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798454266156, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798454266178, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798454266202, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798454266226, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798454266268, 1799059066268, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 8, 8192);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798454260284, NULL, NULL, NULL, NULL, 1798454260374);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798454260863, NULL, NULL, NULL, NULL, 1798454260887);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798454262289, NULL, NULL, NULL, NULL, 1798454262294);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798454262383, NULL, NULL, NULL, NULL, 1798454262384);
INSERT INTO public.marks VALUES ('ta::acme::broken::a7f5c370-cac7-8c08-9b02-95bd3dcfaa21', 'ta::acme::broken::a7f5c370-cac7-8c08-9b02-95bd3dcfaa21', 'acme', 1798454262441, NULL, NULL, NULL, NULL, 1798454262442);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798454265646, NULL, NULL, NULL, NULL, 1798454265655);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798454265887, NULL, NULL, NULL, NULL, 1798454265888);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798454265986, NULL, NULL, NULL, NULL, 1798454266008);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798454266302, NULL, NULL, NULL, NULL, 1798454266318);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798454266589, NULL, NULL, NULL, NULL, 1798454266595);
INSERT INTO public.marks VALUES ('ta::acme::idle::489d6627-c709-8191-af9a-d87ebc6c9059', 'ta::acme::idle::489d6627-c709-8191-af9a-d87ebc6c9059', 'acme', 1798454267253, NULL, NULL, NULL, NULL, 1798454267268);
INSERT INTO public.marks VALUES ('ta::acme::render::70631967-d01e-8ad3-8fae-9fa300d1e4ad', 'ta::acme::render::70631967-d01e-8ad3-8fae-9fa300d1e4ad', 'acme', 1798454270477, NULL, NULL, NULL, NULL, 1798454270509);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798454270620, NULL, NULL, NULL, NULL, 1798454270626);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798454271013, NULL, NULL, NULL, NULL, 1798454271029);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798454271095, NULL, NULL, NULL, NULL, 1798454271169);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798454275834, NULL, NULL, NULL, NULL, 1798454275851);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798454285555, NULL, NULL, NULL, NULL, 1798454285581);
INSERT INTO public.marks VALUES ('ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 'acme', 1798454285632, NULL, NULL, NULL, NULL, 1798454285666);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798454258592);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798454258602);
INSERT INTO public.members VALUES ('alice', 'acme', 1798540665000, 0, 3, 1798454265993);
INSERT INTO public.members VALUES ('carol', 'acme', 1798540666000, 0, 4, 1798454266310);
INSERT INTO public.members VALUES ('erin', 'acme', 1798540671000, 0, 5, 1798454271161);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798454265873, '\xefc25ed996f46757');
INSERT INTO public.message_ids VALUES (2, 4095, 1024, 1798454267848, '\xf3be91329d6fe8de');
INSERT INTO public.message_ids VALUES (3, 5119, 1024, 1798454267856, '\xbf78eba1a2666912fe4ba83d');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798454269861, '\x273a6b77');
INSERT INTO public.message_ids VALUES (3, 9215, 5120, 1798454269857, '\x4877414b733f284ab0eb5a0866c5a52b');
INSERT INTO public.message_ids VALUES (2, 19455, 4096, 1798454269861, '\xfd1195b1dc8b7134f0fa9ba3ff9f2a53fc1c41a1b0e43cccb367573e137e303810fd5bca8101273e8d0b5b693d85f1e13ebbf6092036786b485fb60c89074aeb');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798454273860, '\xa3990abf');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1798454273862, '\x931282bcfa4e1a599bdd0413e888fd5d131aec6e91bcce7283dc1e18c1f95169adc133a63d1e093d');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798454287882, '\x6dbeca927747b027');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1798454291851, '\xfa3e697cfe165421');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1798454295850, '\x2783a839');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 1, 1, 'status', 'queued', '', '\x', 1798454261348, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 2, 1, 'status', 'running', '', '\x', 1798454261392, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a2232573542344a525452514953325758574f4a4c36514b4b36554c227d7d', 1798454261424, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798454261476, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798454261476, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798454261476, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798454261476, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798454261476, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798454261476, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 10, 1, 'status', 'completed', '', '\x', 1798454261476, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 1, 1, 'status', 'queued', '', '\x', 1798454261623, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 2, 1, 'status', 'running', '', '\x', 1798454261623, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a224855523455504457583734584c3745554f473445533454525451227d7d', 1798454261647, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798454261696, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798454261696, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798454261696, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798454261696, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 8, 1, 'text', '', '', '\x526f736573', 1798454261696, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798454261696, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798454261696, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798454261696, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454261856, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 2, 1, 'status', 'running', '', '\x', 1798454261856, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a22464a37414d57563543555332554547534b455a435944424c564e227d7d', 1798454261881, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798454261950, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798454261950, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798454261950, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798454261950, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 8, 1, 'text', '', '', '\x526f736573', 1798454261950, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798454261950, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798454261950, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798454262013, 1, 8, 1390, 1313, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5cd6-70b6-88b5-435729022ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a5cd9000001a2bc3a5cfe0001000900004772c3bcc39f652c20', 1798454271254, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5cd6-70b6-88b5-435729022ce9', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798454271254, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5cd6-70b6-88b5-435729022ce9', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798454271254, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5cd6-70b6-88b5-435729022ce9', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798454271254, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5cd6-70b6-88b5-435729022ce9', 7, 1, 'status', 'completed', '', '\x', 1798454271254, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a5d4a000001a2bc3a5d4a000100050000706c616e3b', 1798454271329, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798454271329, 1, 1, 275, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 5, 1, 'input', '', '', '\x617070726f7665', 1798454271375, 1, 1, 346, 0, '{"by":"erin","operation":"YpoF6zSL_G8-"}');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 6, 1, 'status', 'queued', '', '\x', 1798454271371, 1, 1, 410, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 7, 1, 'status', 'running', '', '\x', 1798454271465, 1, 1, 474, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 8, 1, 'text', '', '', '\x726561643b', 1798454271498, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798454271498, 2, 1, 625, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 10, 1, 'input', '', '', '\x726566757365', 1798454271522, 2, 1, 695, 0, '{"by":"erin","operation":"VatB2Pc6dbMN"}');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 11, 1, 'status', 'queued', '', '\x', 1798454271522, 2, 1, 759, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 12, 1, 'status', 'running', '', '\x', 1798454271630, 2, 1, 823, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 13, 1, 'text', '', '', '\x6b657074', 1798454271670, 3, 1, 891, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 14, 1, 'status', 'completed', '', '\x', 1798454271670, 3, 1, 955, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a5edc000001a2bc3a5edc000100090000617474656d70742031', 1798454271750, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 4, 2, 'reset', '', '', '\x', 1798454271750, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798454271750, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 6, 2, 'status', 'running', '', '\x', 1798454273278, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 7, 2, 'text', '', '', '\x617474656d70742032', 1798454273288, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 8, 2, 'status', 'completed', '', '\x', 1798454273288, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a653c000001a2bc3a653c000100050000706c616e3b', 1798454273386, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798454273386, 1, 1, 275, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798454273488, 1, 1, 350, 0, '{"by":"erin","operation":"1iI8HQjzllIw"}');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 6, 1, 'status', 'queued', '', '\x', 1798454273474, 1, 1, 414, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 7, 1, 'status', 'running', '', '\x', 1798454273564, 1, 1, 478, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 8, 1, 'text', '', '', '\x617474656d70742031', 1798454273595, 2, 1, 551, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 9, 2, 'reset', '', '', '\x', 1798454273595, 2, 1, 615, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798454273595, 2, 1, 692, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 11, 2, 'text', '', '', '\x706c616e3b', 1798454273386, 2, 1, 761, 761, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 12, 2, 'status', 'running', '', '\x', 1798454275212, 2, 1, 825, 761, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 13, 2, 'text', '', '', '\x617474656d70742032', 1798454275213, 3, 1, 898, 761, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', 14, 2, 'status', 'completed', '', '\x', 1798454275213, 3, 1, 962, 761, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ca3-789e-8455-d92546a92ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a6ca4000001a2bc3a6ca40001000700007061727469616c', 1798454275244, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ca3-789e-8455-d92546a92ce9', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798454275244, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275277, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', 2, 1, 'status', 'running', '', '\x', 1798454275277, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798454275295, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ce3-7c4b-bb47-b3b9f2922ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a6ce4000001a2bc3a6ce4000100050000706c616e3b', 1798454275305, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6ce3-7c4b-bb47-b3b9f2922ce9', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798454275305, 1, 1, 275, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a6cfc000001a2bc3a6cfc000100050000706c616e3b', 1798454275350, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798454275350, 1, 1, 275, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 5, 1, 'input', '', '', '\x617070726f7665', 1798454275385, 1, 1, 346, 0, '{"by":"erin","operation":"bgGfN7zVnEbg"}');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 6, 1, 'status', 'queued', '', '\x', 1798454275378, 1, 1, 410, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 7, 1, 'status', 'running', '', '\x', 1798454275435, 1, 1, 474, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 8, 1, 'text', '', '', '\x726561643b', 1798454275447, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798454275447, 2, 1, 625, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a6d99000001a2bc3a6d99000100050000706c616e3b', 1798454275494, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798454275494, 1, 1, 275, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 5, 1, 'input', '', '', '\x617070726f7665', 1798454275529, 1, 1, 346, 0, '{"by":"erin","operation":"XIIsQDeKipBW"}');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 6, 1, 'status', 'queued', '', '\x', 1798454275529, 1, 1, 410, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 7, 1, 'status', 'running', '', '\x', 1798454275578, 1, 1, 474, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 8, 1, 'text', '', '', '\x726561643b', 1798454275583, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798454275583, 2, 1, 625, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', 10, 1, 'status', 'cancelled', '', '\x', 1798454275595, 2, 1, 689, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6e1c-710c-87a5-103000372ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a6e22000001a2bc3a6e220001000700007061727469616c', 1798454275629, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6e1c-710c-87a5-103000372ce9', 4, 1, 'status', 'cancelled', '', '\x', 1798454275636, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', 3, 1, 'opening', '', '', '\x000001a2bc3a6f26000001a2bc3a6f45000100050000706c616e3b', 1798454275931, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798454275931, 1, 1, 275, 0, '');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, '9735d288a77ebc55', '[{"gateway":"9735d288a77ebc55","workers":1,"healthy":1,"in_flight":3,"claims":"ASRhZDEwYTZiNC1kYTE5LTRiNzctOTllZC04YWI1NzQzNGUwMmQDgDCAIIAQ"}]', 1798454270980);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1798454291836);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798454265491);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798454267397);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798454260284, 1798454260445);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798454260863, 1798454260901);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798454262289, 1798454262306);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798454262383, 1798454263004);
INSERT INTO public.positions VALUES ('ta::acme::broken::a7f5c370-cac7-8c08-9b02-95bd3dcfaa21', 'ta::acme::broken::a7f5c370-cac7-8c08-9b02-95bd3dcfaa21', 4095, 1798454262441, 1798454265485);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798454265646, 1798454265815);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798454265887, 1798454266012);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798454265986, 1798454266089);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798454266302, 1798454266327);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798454266589, 1798454266613);
INSERT INTO public.positions VALUES ('ta::acme::idle::489d6627-c709-8191-af9a-d87ebc6c9059', 'ta::acme::idle::489d6627-c709-8191-af9a-d87ebc6c9059', 19455, 1798454267253, 1798454267296);
INSERT INTO public.positions VALUES ('ta::acme::render::70631967-d01e-8ad3-8fae-9fa300d1e4ad', 'ta::acme::render::70631967-d01e-8ad3-8fae-9fa300d1e4ad', 1023, 1798454270477, 1798454270518);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1798454270620, 1798454270665);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798454271013, 1798454271043);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798454271095, 1798454271174);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798454275834, 1798454275863);
INSERT INTO public.positions VALUES ('ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 12287, 1798454285632, 1798454285669);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798454285555, 1798454286062);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798454265813);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798454340785, '', 'ag::acme::patient::1', 1798454286062);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798457885796, '', 'ag::acme::patient::1', 1798454286062);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1798454343826, '', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 1798454288825);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798457888833, '', 'ta::acme::nightly::f05c3c22-9ea5-8213-9263-3f62f5126fd3', 1798454288865);
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798454259636, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798454258755);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798454258926);
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798454267848, '\x8020d69ad2c3d768008010ce0100');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 4096, 2048, 3, 'acme', 3, 1798454267856, '\x8020de9dd2c3d768008010700080103400');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798454269861, '\x8040f8b3d2c3d76800');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798454269861, '\x804084a3d2c3d7680080105a00');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798454269857, '\x8060d4a0d2c3d7680080105e00');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 5120, 3, 'acme', 1, 1798454269857, '\x8050ce9fd2c3d76800');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1798454273862, '\x8020acebd2c3d7680080108e010080103c0080102c0080102200801022008010480080100e008010080080100a00');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1798454295850, '\x80d0029ab6d5c3d76800');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798454252525);
INSERT INTO public.stored VALUES (0, 190312, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190312, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (2, 190312, 'acme', 5371, 2, 21);
INSERT INTO public.stored VALUES (3, 190312, 'acme', 1148, 2, 11);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798454273017);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798454273030);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1798454293024);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798454293038);
INSERT INTO public.task_counts VALUES ('acme', 'x838', 23, 4474, 41954);
INSERT INTO public.task_events VALUES ('01a2bc3a-6e73-7a1d-89ad-641742812ce9', 2, 1, 'status', 'running', '', '\x', 1798454275727, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e73-7a1d-89ad-641742812ce9', 3, 1, 'text', '', '', '\x7061727469616c', 1798454275735, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e73-7a1d-89ad-641742812ce9', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798454275746, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6eb5-73fd-b482-edb147712ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275773, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6eb5-73fd-b482-edb147712ce9', 2, 1, 'status', 'running', '', '\x', 1798454275773, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798454275969, 1, 1, 351, 0, '{"by":"erin","operation":"43BkGtlg1CnX"}');
INSERT INTO public.task_events VALUES ('01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', 6, 1, 'status', 'queued', '', '\x', 1798454275969, 1, 1, 415, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6f88-717c-82e6-39da19cd2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275976, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6f99-7525-83ac-e5d10d7a2ce9', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798454276019, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6fb6-7a22-9370-7061443a2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454276022, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b0b-7d64-963d-9898ed0e2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266650, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b71-7e54-a990-a701de292ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266738, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b71-7e54-a990-a701de292ce9', 2, 1, 'status', 'running', '', '\x', 1798454266747, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b71-7e54-a990-a701de292ce9', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798454266770, 0, 0, 205, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266785, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', 2, 1, 'status', 'running', '', '\x', 1798454266798, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798454266813, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4bce-7177-97ab-38ddca212ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266830, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4bce-7177-97ab-38ddca212ce9', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798454266848, 0, 0, 138, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4bec-7236-92d9-ad0e0dfd2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266860, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4bec-7236-92d9-ad0e0dfd2ce9', 2, 1, 'status', 'running', '', '\x', 1798454266866, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4bec-7236-92d9-ad0e0dfd2ce9', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798454266890, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c11-7d45-ae59-32d8e1602ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266897, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c11-7d45-ae59-32d8e1602ce9', 2, 1, 'status', 'running', '', '\x', 1798454266909, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c11-7d45-ae59-32d8e1602ce9', 3, 1, 'status', 'waiting_authority', '', '\x', 1798454266923, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266947, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', 2, 1, 'status', 'running', '', '\x', 1798454266958, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c96-7071-9bd2-0340740c2ce9', 3, 1, 'status', 'hibernated', '', '\x', 1798454267077, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266660, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9', 2, 1, 'status', 'running', '', '\x', 1798454266679, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454266701, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', 2, 1, 'status', 'running', '', '\x', 1798454266709, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', 3, 1, 'status', 'completed', '', '\x', 1798454266731, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798454267018, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c96-7071-9bd2-0340740c2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454267030, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4c96-7071-9bd2-0340740c2ce9', 2, 1, 'status', 'running', '', '\x', 1798454267044, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275665, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9', 2, 1, 'status', 'running', '', '\x', 1798454275665, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9', 3, 1, 'text', '', '', '\x7061727469616c', 1798454275670, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275674, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', 2, 1, 'status', 'running', '', '\x', 1798454275674, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', 3, 1, 'text', '', '', '\x7061727469616c', 1798454275681, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', 4, 1, 'status', 'waiting_authority', '', '\x', 1798454275686, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e73-7a1d-89ad-641742812ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275699, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6f99-7525-83ac-e5d10d7a2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275993, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6fdf-761c-a0f5-7b06439b2ce9', 1, 1, 'status', 'queued', '', '\x', 1798454276063, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6ff8-76e6-b006-93b08af213cc', 1, 1, 'status', 'queued', '', '\x', 1798454276088, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4ce5-77e4-b6c7-068bf7002ce9', 1, 1, 'status', 'queued', '', '\x', 1798454267109, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-4d41-7095-981a-7d5bb17c567e', 1, 1, 'status', 'queued', '', '\x', 1798454267201, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e3a-7ae4-9564-3846e1922ce9', 2, 1, 'status', 'running', '', '\x', 1798454275648, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e3a-7ae4-9564-3846e1922ce9', 3, 1, 'text', '', '', '\x7061727469616c', 1798454275658, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6eb5-73fd-b482-edb147712ce9', 3, 1, 'text', '', '', '\x7061727469616c', 1798454275791, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6eb5-73fd-b482-edb147712ce9', 4, 1, 'status', 'hibernated', '', '\x', 1798454275808, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 1, 1, 'status', 'queued', '', '\x', 1798454260981, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 2, 1, 'status', 'running', '', '\x', 1798454261070, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a224d49354b55574552445342595845334946334934345351325a49227d7d', 1798454261121, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798454261241, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798454261241, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798454261241, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798454261241, 1, 5, 894, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 8, 1, 'text', '', '', '\x526f736573', 1798454261241, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798454261241, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798454261302, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2bc3a-6e3a-7ae4-9564-3846e1922ce9', 1, 1, 'status', 'queued', '', '\x', 1798454275648, 0, 0, 64, 0, '');
INSERT INTO public.task_waits VALUES ('01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', '01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9');
INSERT INTO public.task_waits VALUES ('01a2bc3a-6e73-7a1d-89ad-641742812ce9', '01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9');
INSERT INTO public.tasks VALUES ('01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798454260981, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', '1c79e123-dd73-451c-81b7-17fc1217caad', '9735d288a77ebc55', '', '', '', '', '', '', '', 1798454261070, 1798454261070, 0, 0, 0, 0, 3, 3, '9e97fd3b-096c-4c79-9d2a-cf033ebead7b', 0, '13a255d2-33c5-4eb2-bb63-58ce815c2d1a', 'iCYDapln46q1', 'us::erin::', 1, '01a2bc3a-34ed-7d39-8ff9-aa5232212ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-3660-783e-b4d3-d07af1902ce9', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2bc3a-3660-783e-b4d3-d07af1902ce9', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798454261344, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798454261476, 1798454261392, 1798454261476, 0, 0, 0, 3, 3, '385069fe-5c14-4058-a9c8-4305a8f1438b', 0, '', 'k6g5SIFyaDzl vfjsHZoHFmqO', 'us::erin::', 1, '01a2bc3a-3660-783e-b4d3-d07af1902ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-3776-7085-aa25-138654642ce9', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2bc3a-3776-7085-aa25-138654642ce9', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798454261622, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798454261696, 1798454261622, 1798454261696, 0, 0, 0, 2, 2, 'a5f92372-2238-4d99-bd56-bd9ea4b8ae99', 0, '', 'NL9y08YAOYgG cBSvclNKSkJN', 'us::erin::', 1, '01a2bc3a-3776-7085-aa25-138654642ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798454261854, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1}', 'queued', '', 1798454262013, 1798454261856, 0, 0, 0, 0, 2, 2, 'b3ff10b7-1562-4572-9ad5-d5d1441897de', 0, '', 'tEVv_Gl4MfgU rFAlPawsYgyX', 'us::erin::', 1, '01a2bc3a-385e-7311-ae2d-1bad5c6d2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4b0b-7d64-963d-9898ed0e2ce9', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2bc3a-4b0b-7d64-963d-9898ed0e2ce9', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798454266650, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798454266650, 0, 0, 0, 0, 0, 1, 1, 'f4aaa994-462a-4125-a5cf-bdd01dade9d8', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4ce5-77e4-b6c7-068bf7002ce9', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4ce5-77e4-b6c7-068bf7002ce9', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798454267109, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0227c86b-efea-43df-bd1b-daa479eef630', '9735d288a77ebc55', '', '', '', '', '', '', '', 1798454267109, 0, 0, 0, 0, 0, 1, 1, '8988da60-dceb-4234-bb4f-ada3a288f04c', 0, '1407ffca-9f08-4ad7-b3a6-6e35cc9b1669', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4c11-7d45-ae59-32d8e1602ce9', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4c11-7d45-ae59-32d8e1602ce9', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798454266897, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0227c86b-efea-43df-bd1b-daa479eef630', '9735d288a77ebc55', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798454266923, 1798454266909, 0, 0, 0, 0, 3, 3, '2061dde9-5288-4ef3-8915-e6809dbe7305', 0, '1407ffca-9f08-4ad7-b3a6-6e35cc9b1669', 'dW31NncsCCoY', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4c43-7a9c-bf66-99b43ac62ce9', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798454266947, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0227c86b-efea-43df-bd1b-daa479eef630', '9735d288a77ebc55', '', '', '', '', '{"reason":3,"depends_on":["01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9"]}', 'running', '', 1798454267018, 1798454266958, 0, 0, 0, 1798454327018, 3, 3, '776b52b3-dded-46e5-aba7-0f3c8f3f1938', 0, '1407ffca-9f08-4ad7-b3a6-6e35cc9b1669', '4-jtnPEHNb2F', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4bec-7236-92d9-ad0e0dfd2ce9', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4bec-7236-92d9-ad0e0dfd2ce9', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798454266860, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0227c86b-efea-43df-bd1b-daa479eef630', '9735d288a77ebc55', '', '', '', 'needs approval', '', 'running', '', 1798454266890, 1798454266866, 0, 0, 1798454266890, 0, 3, 3, 'a1940899-60c2-419e-bbf2-f271e5187de3', 0, '1407ffca-9f08-4ad7-b3a6-6e35cc9b1669', 'aKVI63Lwc2tf Dbfq3LTQToJt', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4c96-7071-9bd2-0340740c2ce9', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4c96-7071-9bd2-0340740c2ce9', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798454267030, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0227c86b-efea-43df-bd1b-daa479eef630', '9735d288a77ebc55', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798454267077, 1798454267044, 0, 0, 0, 0, 3, 3, 'd1d90698-219a-4bb5-905a-0c027f2fd45f', 0, '1407ffca-9f08-4ad7-b3a6-6e35cc9b1669', 'uVRgjOxKcKnG', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4b23-7d4e-9f20-04e9fb522ce9', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798454266659, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '0227c86b-efea-43df-bd1b-daa479eef630', '9735d288a77ebc55', '', '', '', '', '', '', '', 1798454266679, 1798454266679, 0, 0, 0, 0, 2, 2, '9f0d801f-3b13-4edf-9eb7-7edc3090fe5f', 0, '1407ffca-9f08-4ad7-b3a6-6e35cc9b1669', '42W5yfMmRLPB', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4b4d-75ab-ba93-afe6ea2f2ce9', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798454266701, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798454266731, 1798454266709, 1798454266731, 0, 0, 0, 3, 3, '6c287e9a-814b-4e1f-ac3a-25349484b00f', 0, '', 'CjsxaJau0tNQ -6J1QMTDc_s6', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4b71-7e54-a990-a701de292ce9', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4b71-7e54-a990-a701de292ce9', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798454266737, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798454266770, 1798454266747, 1798454266770, 0, 0, 0, 3, 3, 'c53d1269-c64d-4fdf-97c8-941e96699677', 0, '', 'BHZN8riWxXd0 UBHm44mQaZHw', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4b9f-7e07-9868-5e7eb4062ce9', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798454266783, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798454266813, 1798454266798, 1798454266813, 0, 0, 0, 3, 3, '24b7bd2f-839c-4b3d-866e-c06c1ccc2f1a', 0, '', 'C4kfBiycfq5n 0Ao3F_pbJswn', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4bce-7177-97ab-38ddca212ce9', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2bc3a-4bce-7177-97ab-38ddca212ce9', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798454266830, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798454266848, 0, 1798454266848, 0, 0, 0, 2, 2, '6b5e070e-41e4-417d-8094-2aa90579de0f', 0, '', 'PXBfZL2v-sv9', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1798454273339, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798454275213, 1798454275212, 1798454275213, 0, 0, 0, 10, 10, '80314331-6c81-4c85-8aab-95f37a89c792', 0, '', 'Fe1oHuUk9FIE Y_9ZgrJRp4Ma 1iI8HQjzllIw IyXddVLTjEvQ aEbCgYRqk8Wv jA-FclxQbuCc FNtydD9LU-Xs', 'us::erin::', 3, '01a2bc3a-652c-7d7a-b0f7-6593cb172ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798454275664, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'fd26f61d-4b27-44ea-a494-7874df0e29b0', '9735d288a77ebc55', '', '', '', '', '', '', '', 1798454275665, 1798454275665, 0, 0, 0, 0, 1, 1, '5a4f6b1f-abe5-4082-81db-e0091b4535c6', 0, '4328de94-5aeb-4bf2-b5f8-eca8487f0054', 'D0R7Uff_iXQu', 'us::erin::', 1, '01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1798454275673, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2"}', 'queued', '', 1798454275686, 1798454275674, 0, 0, 0, 0, 2, 2, 'bce8d772-74ca-4f3b-84dc-3a9292c3607f', 0, '', 'FRBd0zro_6sZ', 'us::erin::', 1, '01a2bc3a-6e59-72b6-abc1-38f0c5812ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6e73-7a1d-89ad-641742812ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6e73-7a1d-89ad-641742812ce9', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1798454275699, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2bc3a-6e50-7a94-bc86-baf94c7b2ce9"]}', 'queued', '', 1798454275746, 1798454275727, 0, 0, 0, 1798454335746, 4, 4, 'efc33016-1d73-411e-b448-f9b7d6dabe1e', 0, '', 'v-l8QUuMjc80', 'us::erin::', 1, '01a2bc3a-6e73-7a1d-89ad-641742812ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6f99-7525-83ac-e5d10d7a2ce9', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2bc3a-6f99-7525-83ac-e5d10d7a2ce9', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1798454275993, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798454276019, 0, 0, 0, 1798454276019, 0, 2, 2, '70886624-f9e3-4d2d-8c31-6a5676b6f1af', 0, '', 'gXWxe05tToxZ', 'us::erin::', 0, '01a2bc3a-6f99-7525-83ac-e5d10d7a2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-4d41-7095-981a-7d5bb17c567e', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2bc3a-4d41-7095-981a-7d5bb17c567e', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798454267201, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', '8a4e893d-0b04-41c2-b98d-6d248221e152', '9735d288a77ebc55', 'ag::acme::lazy::1', '27f76b5b98b4218ed71f5175e82e235c941c031bfac3f241d8c1d77dcc48a33f', 'process', '', '', '', '', 1798454267233, 0, 0, 0, 0, 1798457867209, 3, 3, '4d659e2e-6dd7-46eb-9bb1-14a01584bf5f', 0, '', 'PVpr5sW_CU_9', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-5cd6-70b6-88b5-435729022ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-5cd6-70b6-88b5-435729022ce9', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1798454271193, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798454271254, 1798454271230, 1798454271254, 0, 0, 0, 3, 3, '65a2c334-cb92-4c42-8963-dbdb6ab7319a', 0, '', '9APalMmKjv2E 7VXNVzZkSd6v', 'us::erin::', 1, '01a2bc3a-5cd6-70b6-88b5-435729022ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1798454271297, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798454271670, 1798454271306, 1798454271670, 0, 0, 0, 10, 10, '552d6dc7-a76b-4817-991e-49f01c922072', 0, '', 'l2htyBb8oly2 _OVtV4pPXdTn YpoF6zSL_G8- ELda5PK0crrE p2RY96DT7iyH VatB2Pc6dbMN OaUZU0u263Gl gTZsUd_szWis', 'us::erin::', 3, '01a2bc3a-5d41-7d3e-86b9-100ed3a22ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1798454271706, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798454273288, 1798454273278, 1798454273288, 0, 0, 0, 6, 6, '67df61df-5155-41f2-bc65-9bc72107c19a', 0, '', 'wNVgBSRntoYB Azb4I8ImHO_f 7z6sMTY1UF_R -PcDClzjb9qL', 'us::erin::', 2, '01a2bc3a-5ed9-7e96-8d4d-b304a82f2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6ca3-789e-8455-d92546a92ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6ca3-789e-8455-d92546a92ce9', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1798454275235, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798454275244, 1798454275236, 1798454275244, 0, 0, 0, 2, 2, '8bbc4f0f-b6aa-4d82-aa11-c33ffc1782d9', 0, '', 'fLwrCEpdB3wT OK_MYgXSUGbA', 'us::erin::', 1, '01a2bc3a-6ca3-789e-8455-d92546a92ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1798454275276, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798454275295, 1798454275277, 1798454275295, 0, 0, 0, 2, 2, 'a88f91d5-5f4e-41d0-b7f0-59b26b7dab88', 0, '', 'Usqs_Sa7QH-j WQLDWLvfPnkW', 'us::erin::', 1, '01a2bc3a-6ccc-7801-9d38-48e4fe192ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6ce3-7c4b-bb47-b3b9f2922ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6ce3-7c4b-bb47-b3b9f2922ce9', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1798454275299, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1}', 'queued', '', 1798454275305, 1798454275300, 0, 0, 0, 0, 2, 2, 'ae2501b9-7614-423b-9a5d-3a32f672aa35', 0, '', 'wxIJwRadH-iZ Wq4IyVJb0R1f', 'us::erin::', 1, '01a2bc3a-6ce3-7c4b-bb47-b3b9f2922ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1798454275321, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1}', 'queued', '', 1798454275447, 1798454275324, 0, 0, 0, 0, 6, 6, '0193041c-0b40-4eed-b9ae-52db75f7e31b', 0, '', 'wvn_LpgjbheY See3TtMtBs1G bgGfN7zVnEbg K0jPmuCHqLWA FRRKeHPRSx4C', 'us::erin::', 2, '01a2bc3a-6cf9-7618-b5a8-d520bccd2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1798454275479, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798454275595, 1798454275481, 1798454275595, 0, 0, 0, 7, 7, 'd03620e2-2409-412c-90e4-133a4807a84c', 0, '', 'Dt_5Ap_av6S8 mJV46S7GkLHz XIIsQDeKipBW Mfn3FgZ0GQOM cwolTZSAvWtf -PW-ONnPhKes', 'us::erin::', 2, '01a2bc3a-6d8a-7ac7-9bfa-dacf935c2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6e1c-710c-87a5-103000372ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6e1c-710c-87a5-103000372ce9', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1798454275612, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798454275636, 1798454275618, 1798454275636, 0, 0, 0, 2, 2, '7bb895a7-576f-4609-a02e-cac2c5e50f92', 0, '', '0mACLt8ykJjg RLDYwd_TOZ-M', 'us::erin::', 1, '01a2bc3a-6e1c-710c-87a5-103000372ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6e3a-7ae4-9564-3846e1922ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6e3a-7ae4-9564-3846e1922ce9', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1798454275642, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'fd26f61d-4b27-44ea-a494-7874df0e29b0', '9735d288a77ebc55', '', '', '', '', '', '', '', 1798454275648, 1798454275648, 0, 0, 0, 0, 1, 1, '93fa6b7f-3819-425a-bba8-3c5dd329d3ea', 0, '4328de94-5aeb-4bf2-b5f8-eca8487f0054', 'WzCsfiKNhMX-', 'us::erin::', 1, '01a2bc3a-6e3a-7ae4-9564-3846e1922ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6eb5-73fd-b482-edb147712ce9', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2bc3a-6eb5-73fd-b482-edb147712ce9', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1798454275765, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798454275808, 1798454275773, 0, 0, 0, 0, 2, 2, '23cfdfe5-0606-4bbb-814a-97fa6cce2b1f', 0, '', 'alQGo8o47V3Y', 'us::erin::', 1, '01a2bc3a-6eb5-73fd-b482-edb147712ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1798454275877, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798454275969, 1798454275909, 0, 0, 0, 0, 5, 5, 'a90d7ce9-d0df-48c9-b3eb-04d6c6ebc1d4', 0, '', 'XXKedU-xPebb u3LO2U7zfHGG 43BkGtlg1CnX', 'us::erin::', 1, '01a2bc3a-6f25-7e9d-9a26-99ac2c642ce9', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6f88-717c-82e6-39da19cd2ce9', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2bc3a-6f88-717c-82e6-39da19cd2ce9', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1798454275976, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798454275976, 0, 0, 0, 0, 0, 1, 1, '425ca367-af84-41ff-8498-478d26171aec', 0, '', '', 'us::erin::', 0, '01a2bc3a-6f88-717c-82e6-39da19cd2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6fb6-7a22-9370-7061443a2ce9', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2bc3a-6fb6-7a22-9370-7061443a2ce9', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1798454276022, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798454276022, 0, 0, 0, 0, 0, 1, 1, 'e79c9de8-a17f-46c3-94c9-98feb627d359', 0, '', '', 'us::erin::', 0, '01a2bc3a-6fb6-7a22-9370-7061443a2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6fdf-761c-a0f5-7b06439b2ce9', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2bc3a-6fdf-761c-a0f5-7b06439b2ce9', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1798454276063, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798454276063, 0, 0, 0, 0, 0, 1, 1, '5f54ad64-7958-447d-b948-08875b9b86b1', 0, '', '', 'us::erin::', 0, '01a2bc3a-6fdf-761c-a0f5-7b06439b2ce9', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.tasks VALUES ('01a2bc3a-6ff8-76e6-b006-93b08af213cc', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2bc3a-6ff8-76e6-b006-93b08af213cc', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2bc3a-6fdf-761c-a0f5-7b06439b2ce9/1"}', '\x', 1798454276088, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', '2c1e77a4-2bf8-445a-a9e1-5133a720dedf', '9735d288a77ebc55', 'ag::acme::dormant::1', '59734ae9cdbd431c76a7df83622f42b0480ffa2aa4affe0cc915a86c46ae1cb3', 'vm', '', '', '', '', 1798454276099, 0, 0, 0, 0, 1798457876091, 3, 3, '24ab0e45-91b3-47cb-87e9-ca2b7dbfb08c', 0, '', 'cyuAH8SiGwGv', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0);
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'x916', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'x922', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'x828', 1807);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798454258394, 'compat', NULL, 0, 1);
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
