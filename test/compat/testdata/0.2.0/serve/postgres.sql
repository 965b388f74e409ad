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
	step text,
	payload bytea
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
	step text,
	max_attempts bigint
);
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
CREATE FUNCTION public.task_event_next() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
	status text := task_status(new.state, new.paused_at);
	added boolean;
begin
	if old.attempt <> new.attempt or task_status(old.state, old.paused_at) <> status then
		added := task_transition(new.id, new.workspace, old.attempt <> new.attempt, new.attempt, status, new.reason, new.changed_at);
	end if;
	return null;
end $$;
CREATE FUNCTION public.task_status(state text, paused_at bigint) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$select case when paused_at > 0 then 'paused' when state in ('assigned', 'starting') then 'queued' else state end$$;
CREATE FUNCTION public.task_transition(task text, space text, restarts boolean, attempt bigint, status text, reason text, at bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
declare
	head record;
	charge bigint;
begin
	while restarts loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		insert into task_events values (task, head.seq + 1, attempt, 'reset', '', '', '', at,
			head.turn, head.written, head.bytes + 64, head.counted) on conflict do nothing;
		exit when found;
	end loop;
	loop
		select seq, turn, written, bytes, counted into strict head from task_events where task_id = task order by seq desc limit 1;
		charge := case when head.bytes - head.counted >= 1024 then head.bytes - head.counted else 0 end;
		insert into task_events values (task, head.seq + 1, attempt, 'status', status, '', convert_to(reason, 'UTF8'), at,
			head.turn, head.written, head.bytes + 64 + octet_length(reason), head.counted + charge) on conflict do nothing;
		exit when found;
	end loop;
	if charge > 0 then
		perform task_count(space, 0, charge);
	end if;
	return true;
end $$;
CREATE FUNCTION public.tasks_inserted() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	insert into task_events
		select id, 1, attempt, 'status', case when owner <> '' and state = 'running' then 'queued' else task_status(state, paused_at) end,
			'', convert_to(reason, 'UTF8'), changed_at, 0, 0, 64 + octet_length(reason), 0 from new_tasks
		union all
		select id, 2, attempt, 'status', 'running', '', '', changed_at, 0, 0, 128 + octet_length(reason), 0 from new_tasks
			where owner <> '' and state = 'running';
	perform task_count(workspace, count(*), 0) from new_tasks where ended_at = 0 group by workspace;
	return null;
end $$;
CREATE FUNCTION public.tasks_removed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform task_count(workspace, count(*) filter (where ended_at = 0) * -1,
		coalesce(-sum((select counted from task_events where task_id = t.id order by seq desc limit 1)), 0)::bigint)
		from old_tasks t group by workspace;
	insert into task_event_trash select id from old_tasks on conflict do nothing;
	return null;
end $$;
CREATE FUNCTION public.tasks_updated() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform task_count(workspace, sum(n), 0) from (
		select workspace, 1 as n from new_tasks where ended_at = 0 union all select workspace, -1 from old_tasks where ended_at = 0
	) as changes group by workspace having sum(n) <> 0;
	return null;
end $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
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
CREATE TABLE public.counters (
    name text NOT NULL COLLATE pg_catalog."C",
    value bigint NOT NULL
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
    event_bytes bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.task_event_trash (
    task_id text NOT NULL COLLATE pg_catalog."C"
);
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
    counted bigint NOT NULL
);
CREATE TABLE public.task_waits (
    task text NOT NULL COLLATE pg_catalog."C",
    awaited text NOT NULL COLLATE pg_catalog."C"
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
    step text NOT NULL COLLATE pg_catalog."C",
    heartbeat_at bigint NOT NULL,
    holder_instance text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    operations text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    owner text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    turn bigint DEFAULT 0 NOT NULL,
    CONSTRAINT tasks_attempt_check CHECK ((attempt > 0)),
    CONSTRAINT tasks_max_attempts_check CHECK ((max_attempts > 0))
);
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
INSERT INTO public.api_keys VALUES ('ygz2vngdtmy2yqer', 'valid', '54bc7fe3794b68e9754d50c84d7f024b', 'b263994672d63ab7881de9617721027f3db86328e6541867ecc47d720371a5fc', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1798345863304, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('qpw4aa5w6oiawbui', 'revoked', '6d871b632be78e3ec4f2e139a7948691', 'ca43783201ba93919c8d3ad2dd004d8cdf8e0479767b26d2742fd7cef9895756', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1798345863564, 0, 1798345863800, 0, 3);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 1, 1798345826355, 'vm-20840', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 2, 1798345826511, 'vm-20840', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 3, 1798345826515, 'vm-20840', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 4, 1798345826698, 'vm-20840', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 5, 1798345826867, 'vm-20840', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 6, 1798345827032, 'vm-20840', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 7, 1798345827234, 'vm-20840', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 8, 1798345827417, 'vm-20840', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 9, 1798345827594, 'vm-20840', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 10, 1798345827912, 'vm-20840', 'connect', 'ag::acme::files::1', 'connect', 'dca00f20-fece-43d6-b3b1-0c26f878e4b0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 11, 1798345827930, 'vm-20840', 'connect', 'ag::acme::files::1', 'disconnect', 'dca00f20-fece-43d6-b3b1-0c26f878e4b0', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 12, 1798345828115, 'vm-20840', 'connect', 'ag::acme::poet::1', 'connect', 'bb88261d-b421-42fe-aa0f-9e01750293bd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 13, 1798345828159, 'vm-20840', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 4);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 14, 1798345828331, 'vm-20840', 'task', 'ag::acme::poet::1', 'task failed', '01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 'ok', '', 'No rhyme.', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 15, 1798345835838, 'vm-20840', 'connect', 'ag::acme::boss::1', 'connect', '678e740b-7c11-45fa-8c2c-5a94713c414f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 16, 1798345835889, 'vm-20840', 'connect', 'ag::acme::picky::1', 'connect', '6bab297d-b3c4-49bd-aa0a-d66463994eb9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 17, 1798345835974, 'vm-20840', 'connect', 'ta::acme::broken::0287edeb-818f-8e5f-a14c-00308d903e01', 'connect', 'da55a822-2ca1-4e2e-b853-4de002732336', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 18, 1798345838702, 'vm-20840', 'connect', 'ag::acme::picky::1', 'disconnect', '6bab297d-b3c4-49bd-aa0a-d66463994eb9', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 19, 1798345838718, 'vm-20840', 'connect', 'ta::acme::broken::0287edeb-818f-8e5f-a14c-00308d903e01', 'disconnect', 'da55a822-2ca1-4e2e-b853-4de002732336', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 20, 1798345838800, 'vm-20840', 'connect', 'ag::acme::reader::1', 'connect', '367f890e-3502-44cd-a1d7-22fdd360b3cd', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 21, 1798345838854, 'vm-20840', 'connect', 'ag::acme::reader::1', 'disconnect', '367f890e-3502-44cd-a1d7-22fdd360b3cd', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 22, 1798345838906, 'vm-20840', 'connect', 'ag::acme::online::1', 'connect', '256ec3ef-5740-41ec-8c7f-d9fb5d88602c', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 23, 1798345838998, 'vm-20840', 'connect', 'us::alice::main', 'connect', '577de7ea-9771-4f41-9dfb-0723a536bf13', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 24, 1798345839035, 'vm-20840', 'connect', 'us::alice::main', 'disconnect', '577de7ea-9771-4f41-9dfb-0723a536bf13', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 25, 1798345839275, 'vm-20840', 'connect', 'us::carol::main', 'connect', 'a148cb68-b708-41ce-be44-2e419121eeee', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 26, 1798345839307, 'vm-20840', 'grant', 'us::carol::main', 'grant exchange', 'gr_9913374a-6400-4859-802a-dfb33af5757e', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-28T04:30:39Z', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 27, 1798345839338, 'vm-20840', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_4379572c-13b1-4777-bd6f-8b5cfb9bf869', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2026-12-28T04:30:39Z', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 28, 1798345839357, 'vm-20840', 'grant', 'us::carol::main', 'grant exchange', 'gr_f150585f-7ebc-4be5-940b-cb6eeea361d9', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2026-12-28T04:30:39Z', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 29, 1798345839371, 'vm-20840', 'grant', 'us::carol::main', 'grant revoke', 'gr_f150585f-7ebc-4be5-940b-cb6eeea361d9', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 30, 1798345839383, 'vm-20840', 'connect', 'us::carol::main', 'disconnect', 'a148cb68-b708-41ce-be44-2e419121eeee', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 31, 1798345839421, 'vm-20840', 'connect', 'ag::acme::clerk::1', 'connect', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 32, 1798345839432, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d342-7b56-8266-6ce13947b2dc', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 33, 1798345839440, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d34f-760b-b3a4-f552c1939dda', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 34, 1798345839484, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 35, 1798345839520, 'vm-20840', 'task', 'ag::acme::clerk::1', 'task completed', '01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 36, 1798345839542, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 37, 1798345839598, 'vm-20840', 'task', 'ag::acme::clerk::1', 'task failed', '01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 38, 1798345839610, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d3f3-729c-a525-597ff3128c8c', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 39, 1798345839649, 'vm-20840', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2b5c3-d3f3-729c-a525-597ff3128c8c', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 40, 1798345839659, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d422-74ff-8abc-5133b726371a', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 41, 1798345839682, 'vm-20840', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2b5c3-d422-74ff-8abc-5133b726371a', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 42, 1798345839695, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d44a-7a60-a9d9-4f602c00bc65', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 43, 1798345839723, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d467-7671-a2d4-d0bf2720adfb', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 44, 1798345839768, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d494-7f0b-a404-70ba5de640f8', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 45, 1798345839827, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d4d2-757d-93ed-0663e5f32efc', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 55, 1798345845171, 'vm-20840', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 46, 1798345839872, 'vm-20840', 'task', 'ag::acme::boss::1', 'create task', '01a2b5c3-d4ff-7150-8c98-12a97ad30b17', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 47, 1798345839911, 'vm-20840', 'connect', 'orc::local::1', 'connect', 'faf4502f-b50a-4ab7-a184-baa1d15d816a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 48, 1798345840073, 'vm-20840', 'connect', 'ta::acme::idle::5b3bb3d0-54dd-8099-8ecb-b7e811d022b4', 'connect', '1d866b81-3920-4c49-baef-58d96f57c29e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 49, 1798345840137, 'vm-20840', 'connect', 'ta::acme::idle::5b3bb3d0-54dd-8099-8ecb-b7e811d022b4', 'disconnect', '1d866b81-3920-4c49-baef-58d96f57c29e', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 67, 1798345856888, 'vm-20840', 'connect', 'ag::acme::patient::1', 'connect', '3bd665d6-0b51-4577-9e5b-5db620756921', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 68, 1798345856938, 'vm-20840', 'rule', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 69, 1798345856940, 'vm-20840', 'connect', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 'connect', 'a8c67b31-8a5b-4d7f-a2f0-370dfca4fd93', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 72, 1798345863324, 'vm-20840', 'grant', 'compat', 'key create', 'valid ygz2vngdtmy2yqer', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 73, 1798345863583, 'vm-20840', 'grant', 'compat', 'key create', 'revoked qpw4aa5w6oiawbui', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 74, 1798345863807, 'vm-20840', 'grant', 'compat', 'key revoke', 'qpw4aa5w6oiawbui', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 50, 1798345843213, 'vm-20840', 'connect', 'ta::acme::render::84fe3b2c-648a-89ca-b421-0087f7625217', 'connect', '5934257f-7732-4f35-b521-75acccb40225', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 51, 1798345843248, 'vm-20840', 'connect', 'ag::acme::render-sender::1', 'connect', '404c4760-1d3f-4dc5-9947-ac6332c2475b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 52, 1798345843391, 'vm-20840', 'connect', 'ag::acme::oracle::1', 'connect', '0d7196c6-f8ba-4816-839a-a758d1b6b34e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 53, 1798345843456, 'vm-20840', 'connect', 'us::erin::main', 'connect', '3cfdc228-19fa-467a-8b6c-2b9ddb5011f1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 54, 1798345843500, 'vm-20840', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 3);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 56, 1798345847154, 'vm-20840', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2b5c3-f16b-7629-8770-bd8b9feac49f', 11);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 57, 1798345847170, 'vm-20840', 'task', 'ag::acme::oracle::1', 'task failed', '01a2b5c3-f16b-7629-8770-bd8b9feac49f', 'ok', '', 'model is down', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 58, 1798345847185, 'vm-20840', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2b5c3-f185-75a1-9d6d-9db45e105d20', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 59, 1798345847361, 'vm-20840', 'task', 'us::erin::main', 'task cancelled', '01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 60, 1798345847407, 'vm-20840', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2b5c3-f246-7480-8675-2d2626c588b0', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 61, 1798345847535, 'vm-20840', 'connect', 'ag::acme::sleeper::1', 'connect', 'a291849a-a34b-4b29-a48e-0f53d42e2ac2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 62, 1798345847538, 'vm-20840', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 3);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 63, 1798345847578, 'vm-20840', 'connect', 'ag::acme::sleeper::1', 'disconnect', 'a291849a-a34b-4b29-a48e-0f53d42e2ac2', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 64, 1798345847614, 'vm-20840', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2b5c3-f33a-7930-9dae-c059f47ebc3e', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 65, 1798345847622, 'vm-20840', 'connect', 'orc::cloud::1', 'connect', '17a66a1e-eb31-43a7-9150-79b0673749e6', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 66, 1798345847633, 'vm-20840', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2b5c3-f34f-7512-a02a-3710f6b49d3b', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 70, 1798345860011, 'vm-20840', 'connect', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 'disconnect', 'a8c67b31-8a5b-4d7f-a2f0-370dfca4fd93', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 71, 1798345863031, 'vm-20840', 'connect', 'ag::acme::patient::1', 'disconnect', '3bd665d6-0b51-4577-9e5b-5db620756921', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 75, 1798345871155, 'vm-20840', 'operator', 'compat', 'dead-letters list', '', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('e34337c4e963ffbf', 76, 1798345871838, 'vm-20840', 'operator', 'compat', 'mail peek', 'ag::acme::newcomer::1', 'ok', '', '', 1);
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1798345827587, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1798345827868, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1798345828092, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1798345843382, '\x');
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2026-12-27 04:30:19.946474');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2026-12-27 04:30:19.988877');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2026-12-27 04:30:20.00585');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2026-12-27 04:30:20.01889');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2026-12-27 04:30:20.031044');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2026-12-27 04:30:20.068169');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2026-12-27 04:30:20.074516');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2026-12-27 04:30:20.090648');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2026-12-27 04:30:20.096538');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2026-12-27 04:30:20.103449');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2026-12-27 04:30:20.107628');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2026-12-27 04:30:20.111953');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2026-12-27 04:30:20.133437');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2026-12-27 04:30:20.149583');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2026-12-27 04:30:20.157207');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2026-12-27 04:30:20.159996');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2026-12-27 04:30:20.167683');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2026-12-27 04:30:20.201329');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2026-12-27 04:30:20.226477');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2026-12-27 04:30:20.416857');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2026-12-27 04:30:20.4595');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2026-12-27 04:30:20.661031');
INSERT INTO public.grants VALUES ('gr_9913374a-6400-4859-802a-dfb33af5757e', 'gr_9913374a-6400-4859-802a-dfb33af5757e', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"e003a2fd-6689-4b88-83b3-5e1da02d4cd6","fingerprint":"8440b92a388b62922e271f04686c3203ed6266342a9cf10efd8a6be7162bc7a3","subject":"oldclient","user":"carol","issued_at":1798345839},"reason":"errands"}', 1798345839283, 1798432239000, 1798432239000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_4379572c-13b1-4777-bd6f-8b5cfb9bf869', 'gr_9913374a-6400-4859-802a-dfb33af5757e', 'gr_9913374a-6400-4859-802a-dfb33af5757e', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"e003a2fd-6689-4b88-83b3-5e1da02d4cd6","fingerprint":"8440b92a388b62922e271f04686c3203ed6266342a9cf10efd8a6be7162bc7a3","subject":"oldclient","user":"carol","issued_at":1798345839}}', 1798345839318, 1798432239000, 1798432239000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_f150585f-7ebc-4be5-940b-cb6eeea361d9', 'gr_f150585f-7ebc-4be5-940b-cb6eeea361d9', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"e003a2fd-6689-4b88-83b3-5e1da02d4cd6","fingerprint":"8440b92a388b62922e271f04686c3203ed6266342a9cf10efd8a6be7162bc7a3","subject":"oldclient","user":"carol","issued_at":1798345839},"reason":"errands"}', 1798345839345, 1798432239000, 1798432239000, 0, 1798345839366, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1798345827021);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1798345827211);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 524518648847, 1798345839923, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 552496620164, 1798345843317, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 570716106287, 1798345860016, 1023, 0, 0, 0, 0);
INSERT INTO public.index_marks VALUES (2, 1, 0, 23551, 568703524344, 1798345863032, 1023, 0, 0, 0, 0);
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1798345839064, NULL, '\x0076616c7565ff');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1798345839102, 1798432239102, '\x666f72206120646179');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1798345839124, NULL, '\x3431');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1798345839162, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1798345839194, NULL, '\x676c6f62616c');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1798345839214, NULL, '\x6578636c7573697665');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1798345839233, 1798950639233, '\x737465702037');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 6, 6144);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1798345827859, NULL, NULL, NULL, NULL, 1798345827882);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1798345828086, NULL, NULL, NULL, NULL, 1798345828104);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1798345835831, NULL, NULL, NULL, NULL, 1798345835833);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1798345835877, NULL, NULL, NULL, NULL, 1798345835882);
INSERT INTO public.marks VALUES ('ta::acme::broken::0287edeb-818f-8e5f-a14c-00308d903e01', 'ta::acme::broken::0287edeb-818f-8e5f-a14c-00308d903e01', 'acme', 1798345835915, NULL, NULL, NULL, NULL, 1798345835920);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1798345838751, NULL, NULL, NULL, NULL, 1798345838762);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1798345838878, NULL, NULL, NULL, NULL, 1798345838891);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1798345838942, NULL, NULL, NULL, NULL, 1798345838968);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1798345839249, NULL, NULL, NULL, NULL, 1798345839271);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1798345839394, NULL, NULL, NULL, NULL, 1798345839400);
INSERT INTO public.marks VALUES ('ta::acme::idle::5b3bb3d0-54dd-8099-8ecb-b7e811d022b4', 'ta::acme::idle::5b3bb3d0-54dd-8099-8ecb-b7e811d022b4', 'acme', 1798345840010, NULL, NULL, NULL, NULL, 1798345840022);
INSERT INTO public.marks VALUES ('ta::acme::render::84fe3b2c-648a-89ca-b421-0087f7625217', 'ta::acme::render::84fe3b2c-648a-89ca-b421-0087f7625217', 'acme', 1798345843166, NULL, NULL, NULL, NULL, 1798345843170);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1798345843228, NULL, NULL, NULL, NULL, 1798345843239);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1798345843365, NULL, NULL, NULL, NULL, 1798345843386);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1798345843419, NULL, NULL, NULL, NULL, 1798345843452);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1798345847511, NULL, NULL, NULL, NULL, 1798345847514);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1798345856873, NULL, NULL, NULL, NULL, 1798345856876);
INSERT INTO public.marks VALUES ('ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 'acme', 1798345856910, NULL, NULL, NULL, NULL, 1798345856914);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1798345826507);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1798345826512);
INSERT INTO public.members VALUES ('alice', 'acme', 1798432238000, 0, 3, 1798345838952);
INSERT INTO public.members VALUES ('carol', 'acme', 1798432239000, 0, 4, 1798345839259);
INSERT INTO public.members VALUES ('erin', 'acme', 1798432243000, 0, 5, 1798345843433);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1798345839484, '\x0211841afb87090f');
INSERT INTO public.message_ids VALUES (3, 8191, 1024, 1798345841462, '\x6f1638ba913c3506af0cad0a2c8fae953a066995b0f280da');
INSERT INTO public.message_ids VALUES (2, 6143, 1024, 1798345841462, '\xf3be9132102b35fa69a3be0b56a789f1');
INSERT INTO public.message_ids VALUES (2, 20479, 6144, 1798345843473, '\x1f779de88e986cf265fca62685958cb36ef14667217dbef9ca19742dd1e74707b5a48a6d6c2b22d978c3f3592ccef126ea3de6a27b54284d');
INSERT INTO public.message_ids VALUES (3, 9215, 8192, 1798345843468, '\x46dc5b67');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1798345843475, '\x34e69b59');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1798345845465, '\x30b0d82c8ee232f2d187d8a83a21351b520921206a1d2abbdfb7143f65e880ee5b97ab45b3cf4bd8');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1798345845470, '\x9c0517c0');
INSERT INTO public.message_ids VALUES (2, 22527, 20480, 1798345859464, '\x9685f4d90fd18f70');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1798345863469, '\xf5796e17076fe921');
INSERT INTO public.message_ids VALUES (2, 23551, 22528, 1798345865467, '\xa046e0c1');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, 'e34337c4e963ffbf', '[{"gateway":"e34337c4e963ffbf","workers":1,"healthy":1,"in_flight":3,"claims":"ASQ1M2M1NDFmMi1kNGUwLTRlOTgtYTMzZi1hZTJjMTA4YWM4N2IDgDCAIIAQ"}]', 1798345843362);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 22527, 0, 0, 0, 0, 2, '', '', 1798345860003);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1798345838710);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1798345840122);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1798345827859, 1798345827901);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1798345828086, 1798345828110);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1798345835831, 1798345835835);
INSERT INTO public.positions VALUES ('ta::acme::broken::0287edeb-818f-8e5f-a14c-00308d903e01', 'ta::acme::broken::0287edeb-818f-8e5f-a14c-00308d903e01', 1023, 1798345835915, 1798345835929);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1798345835877, 1798345836094);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1798345838751, 1798345838852);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1798345838942, 1798345839030);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1798345838878, 1798345839089);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1798345839249, 1798345839273);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1798345839394, 1798345839414);
INSERT INTO public.positions VALUES ('ta::acme::idle::5b3bb3d0-54dd-8099-8ecb-b7e811d022b4', 'ta::acme::idle::5b3bb3d0-54dd-8099-8ecb-b7e811d022b4', 20479, 1798345840010, 1798345840046);
INSERT INTO public.positions VALUES ('ta::acme::render::84fe3b2c-648a-89ca-b421-0087f7625217', 'ta::acme::render::84fe3b2c-648a-89ca-b421-0087f7625217', 10239, 1798345843166, 1798345843187);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 20479, 1798345843228, 1798345843245);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1798345843365, 1798345843388);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1798345843419, 1798345843454);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1798345847511, 1798345847523);
INSERT INTO public.positions VALUES ('ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 10239, 1798345856910, 1798345856924);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1798345856873, 1798345860090);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1798345838835);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1798345911991, '', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 1798345856993);
INSERT INTO public.retries VALUES ('tb::acme::nightly', 21504, 1, 0, 0, 0, 1, 3683663120, 1798349456999, '', 'ta::acme::nightly::a1f12501-bc02-8771-8ae6-a29af6e4b64c', 1798345856999);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1798349460030, '', 'ag::acme::patient::1', 1798345860090);
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1798345915019, '', 'ag::acme::patient::1', 1798345860090);
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1798345827391, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1798345826669);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1798345826848);
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1798345841462, '\x8060f6c49edcd6680080101000');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1798345841462, '\x8020acc39edcd66800801010008010120080104000');
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1798345843475, '\x8040e6d49edcd66800');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1798345845465, '\x8020e2889fdcd668008010240080100e0080101a008010080080101000801008008010080080100c0080100800');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 22528, 22528, 2, 'acme', 1, 1798345865467, '\x80e002f0bda1dcd66800');
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1798345841462, '\x8020fec19edcd6680080102000');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1798345841462, '\x8040aec69edcd6680080104a00');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1798345820719);
INSERT INTO public.stored VALUES (0, 190301, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190301, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (3, 190301, 'acme', 1148, 2, 11);
INSERT INTO public.stored VALUES (2, 190301, 'acme', 5371, 2, 22);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1798345841090);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1798345851089);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1798345861094);
INSERT INTO public.stored_upto VALUES (2, 9450000, 22528, 1798345871090);
INSERT INTO public.task_counts VALUES ('acme', 'x774', 23, 3788);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 1, 1, 'status', 'queued', '', '\x', 1798345828142, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 2, 1, 'status', 'running', '', '\x', 1798345828160, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a223463653633613865313437626330373133643165643665652d31373165323562362d343462302d353264612d626264652d653533336433663032656264222c2273656e74223a312c226d61726b223a22533249345644504e4f44585a56443346374c5a37325437335055227d7d', 1798345828195, 1, 1, 354, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798345828226, 1, 2, 509, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798345828226, 1, 3, 663, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798345828226, 1, 4, 754, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798345828226, 1, 5, 921, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1798345828226, 1, 6, 999, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798345828226, 1, 7, 1124, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 10, 1, 'status', 'completed', '', '\x', 1798345828223, 1, 7, 1188, 1124);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 1, 1, 'status', 'queued', '', '\x', 1798345828283, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 2, 1, 'status', 'running', '', '\x', 1798345828283, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a223463653633613865313437626330373133643165643665652d33646261393031392d623233312d356331362d613662642d363466663732336435363066222c2273656e74223a312c226d61726b223a2247553356514b32575834473645544b4c55554a435253334d4e58227d7d', 1798345828297, 1, 1, 354, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798345828314, 1, 2, 506, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798345828314, 1, 3, 660, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798345828314, 1, 4, 751, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798345828314, 1, 5, 918, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 8, 1, 'text', '', '', '\x526f736573', 1798345828314, 1, 6, 987, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798345828314, 1, 7, 1112, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1798345828314, 1, 8, 1326, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1798345828313, 1, 8, 1399, 1326);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 1, 1, 'status', 'queued', '', '\x', 1798345828394, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 2, 1, 'status', 'running', '', '\x', 1798345828394, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a223463653633613865313437626330373133643165643665652d30656663316335362d343035372d356137322d623963312d383864326362393737383266222c2273656e74223a312c226d61726b223a224d59435446585848534a524b4450454c334a413258374737414c227d7d', 1798345828400, 1, 1, 354, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798345828423, 1, 2, 506, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798345828423, 1, 3, 660, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798345828423, 1, 4, 751, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798345828423, 1, 5, 918, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 8, 1, 'text', '', '', '\x526f736573', 1798345828423, 1, 6, 987, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798345828423, 1, 7, 1112, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1798345828423, 1, 8, 1338, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1798345828423, 1, 8, 1415, 1338);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 1, 1, 'status', 'queued', '', '\x', 1798345828455, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 2, 1, 'status', 'running', '', '\x', 1798345828455, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a223463653633613865313437626330373133643165643665652d65346636346233662d623631322d353036652d393934622d383938636638373266613761222c2273656e74223a312c226d61726b223a224e5a484c485849364a51454f4c35524233534948595756474942227d7d', 1798345828464, 1, 1, 354, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1798345828511, 1, 2, 507, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1798345828511, 1, 3, 661, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1798345828511, 1, 4, 752, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1798345828511, 1, 5, 919, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 8, 1, 'text', '', '', '\x526f736573', 1798345828511, 1, 6, 988, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1798345828511, 1, 7, 1113, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1798345828511, 1, 8, 1249, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d342-7b56-8266-6ce13947b2dc', 1, 1, 'status', 'queued', '', '\x', 1798345839428, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d34f-760b-b3a4-f552c1939dda', 1, 1, 'status', 'queued', '', '\x', 1798345839439, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 11, 2, 'status', 'running', '', '\x', 1798345847116, 2, 1, 756, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 12, 2, 'text', '', '', '\x617474656d70742032', 1798345847122, 3, 1, 829, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 13, 2, 'status', 'completed', '', '\x', 1798345847119, 3, 1, 893, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f185-75a1-9d6d-9db45e105d20', 1, 1, 'status', 'queued', '', '\x', 1798345847174, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f185-75a1-9d6d-9db45e105d20', 2, 1, 'status', 'running', '', '\x', 1798345847174, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f185-75a1-9d6d-9db45e105d20', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798345847182, 0, 0, 202, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f194-738e-b8e6-dbc2dc26e163', 1, 1, 'status', 'queued', '', '\x', 1798345847194, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f194-738e-b8e6-dbc2dc26e163', 2, 1, 'status', 'running', '', '\x', 1798345847194, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f194-738e-b8e6-dbc2dc26e163', 3, 1, 'text', '', '', '\x706c616e3b', 1798345847206, 1, 1, 197, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f194-738e-b8e6-dbc2dc26e163', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798345847202, 1, 1, 275, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 1, 1, 'status', 'queued', '', '\x', 1798345847220, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 2, 1, 'status', 'running', '', '\x', 1798345847220, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 3, 1, 'text', '', '', '\x706c616e3b', 1798345847242, 1, 1, 197, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798345847238, 1, 1, 275, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 5, 1, 'input', '', '', '\x617070726f7665', 1798345847250, 1, 1, 346, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 6, 1, 'status', 'queued', '', '\x', 1798345847248, 1, 1, 410, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 7, 1, 'status', 'running', '', '\x', 1798345847276, 1, 1, 474, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 8, 1, 'text', '', '', '\x726561643b', 1798345847284, 2, 1, 543, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798345847284, 2, 1, 625, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 1, 1, 'status', 'queued', '', '\x', 1798345847295, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 2, 1, 'status', 'running', '', '\x', 1798345847295, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 3, 1, 'text', '', '', '\x706c616e3b', 1798345847306, 1, 1, 197, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798345847305, 1, 1, 275, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 5, 1, 'input', '', '', '\x617070726f7665', 1798345847320, 1, 1, 346, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 6, 1, 'status', 'queued', '', '\x', 1798345847320, 1, 1, 410, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 7, 1, 'status', 'running', '', '\x', 1798345847338, 1, 1, 474, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 8, 1, 'text', '', '', '\x726561643b', 1798345847351, 2, 1, 543, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798345847351, 2, 1, 625, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', 10, 1, 'status', 'cancelled', '', '\x', 1798345847359, 2, 1, 689, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f246-7480-8675-2d2626c588b0', 1, 1, 'status', 'queued', '', '\x', 1798345847372, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f246-7480-8675-2d2626c588b0', 2, 1, 'status', 'running', '', '\x', 1798345847372, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f246-7480-8675-2d2626c588b0', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847380, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f246-7480-8675-2d2626c588b0', 4, 1, 'status', 'cancelled', '', '\x', 1798345847398, 1, 1, 263, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f276-7309-ab1d-ae99cad91bea', 1, 1, 'status', 'queued', '', '\x', 1798345847430, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f276-7309-ab1d-ae99cad91bea', 2, 1, 'status', 'running', '', '\x', 1798345847430, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f276-7309-ab1d-ae99cad91bea', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847447, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f29b-730b-aca0-3c8205e9f4c2', 1, 1, 'status', 'queued', '', '\x', 1798345847453, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f29b-730b-aca0-3c8205e9f4c2', 2, 1, 'status', 'running', '', '\x', 1798345847453, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f29b-730b-aca0-3c8205e9f4c2', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847457, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2a4-7e94-9c5b-59ba298691a1', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847468, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2a4-7e94-9c5b-59ba298691a1', 4, 1, 'status', 'waiting_authority', '', '\x', 1798345847471, 1, 1, 263, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', 1, 1, 'status', 'queued', '', '\x', 1798345847476, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', 2, 1, 'status', 'running', '', '\x', 1798345847476, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847479, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', 4, 1, 'status', 'waiting_dependency', '', '\x', 1798345847488, 1, 1, 263, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2c7-79ad-bb75-f3e671bbb67c', 1, 1, 'status', 'queued', '', '\x', 1798345847496, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2c7-79ad-bb75-f3e671bbb67c', 2, 1, 'status', 'running', '', '\x', 1798345847496, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2c7-79ad-bb75-f3e671bbb67c', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847498, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2c7-79ad-bb75-f3e671bbb67c', 4, 1, 'status', 'hibernated', '', '\x', 1798345847501, 1, 1, 263, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 1, 1, 'status', 'queued', '', '\x', 1798345847536, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 2, 1, 'status', 'running', '', '\x', 1798345847549, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 3, 1, 'text', '', '', '\x706c616e3b', 1798345847558, 1, 1, 197, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d34f-760b-b3a4-f552c1939dda', 2, 1, 'status', 'running', '', '\x', 1798345839464, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', 1, 1, 'status', 'queued', '', '\x', 1798345839479, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', 2, 1, 'status', 'running', '', '\x', 1798345839504, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', 3, 1, 'status', 'completed', '', '\x', 1798345839517, 0, 0, 192, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', 1, 1, 'status', 'queued', '', '\x', 1798345839521, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', 2, 1, 'status', 'running', '', '\x', 1798345839575, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1798345839590, 0, 0, 205, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d3f3-729c-a525-597ff3128c8c', 1, 1, 'status', 'queued', '', '\x', 1798345839603, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d3f3-729c-a525-597ff3128c8c', 2, 1, 'status', 'running', '', '\x', 1798345839629, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d3f3-729c-a525-597ff3128c8c', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1798345839647, 0, 0, 202, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d422-74ff-8abc-5133b726371a', 1, 1, 'status', 'queued', '', '\x', 1798345839650, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d422-74ff-8abc-5133b726371a', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1798345839680, 0, 0, 138, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d44a-7a60-a9d9-4f602c00bc65', 1, 1, 'status', 'queued', '', '\x', 1798345839690, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d44a-7a60-a9d9-4f602c00bc65', 2, 1, 'status', 'running', '', '\x', 1798345839713, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d44a-7a60-a9d9-4f602c00bc65', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1798345839716, 0, 0, 206, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d467-7671-a2d4-d0bf2720adfb', 1, 1, 'status', 'queued', '', '\x', 1798345839719, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d467-7671-a2d4-d0bf2720adfb', 2, 1, 'status', 'running', '', '\x', 1798345839737, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d467-7671-a2d4-d0bf2720adfb', 3, 1, 'status', 'waiting_authority', '', '\x', 1798345839751, 0, 0, 192, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d494-7f0b-a404-70ba5de640f8', 1, 1, 'status', 'queued', '', '\x', 1798345839765, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d494-7f0b-a404-70ba5de640f8', 2, 1, 'status', 'running', '', '\x', 1798345839782, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d494-7f0b-a404-70ba5de640f8', 3, 1, 'status', 'waiting_dependency', '', '\x', 1798345839810, 0, 0, 192, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d4d2-757d-93ed-0663e5f32efc', 1, 1, 'status', 'queued', '', '\x', 1798345839826, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d4d2-757d-93ed-0663e5f32efc', 2, 1, 'status', 'running', '', '\x', 1798345839837, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d4d2-757d-93ed-0663e5f32efc', 3, 1, 'status', 'hibernated', '', '\x', 1798345839852, 0, 0, 192, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d4ff-7150-8c98-12a97ad30b17', 1, 1, 'status', 'queued', '', '\x', 1798345839871, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-d560-7efe-8e63-4cc750dc8aee', 1, 1, 'status', 'queued', '', '\x', 1798345839969, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 1, 1, 'status', 'queued', '', '\x', 1798345843487, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 2, 1, 'status', 'running', '', '\x', 1798345843515, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 3, 1, 'text', '', '', '\x4772c3bcc39f652c20', 1798345843558, 1, 1, 201, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1798345843558, 1, 2, 284, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1798345843558, 1, 3, 368, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1798345843558, 1, 4, 440, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 7, 1, 'status', 'completed', '', '\x', 1798345843548, 1, 4, 504, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 1, 1, 'status', 'queued', '', '\x', 1798345843584, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 2, 1, 'status', 'running', '', '\x', 1798345843584, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 3, 1, 'text', '', '', '\x706c616e3b', 1798345843631, 1, 1, 197, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798345843623, 1, 1, 275, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 5, 1, 'input', '', '', '\x617070726f7665', 1798345843672, 1, 1, 346, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 6, 1, 'status', 'queued', '', '\x', 1798345843671, 1, 1, 410, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 7, 1, 'status', 'running', '', '\x', 1798345843728, 1, 1, 474, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 8, 1, 'text', '', '', '\x726561643b', 1798345843734, 2, 1, 543, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1798345843733, 2, 1, 625, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 10, 1, 'input', '', '', '\x726566757365', 1798345843762, 2, 1, 695, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 11, 1, 'status', 'queued', '', '\x', 1798345843760, 2, 1, 759, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 12, 1, 'status', 'running', '', '\x', 1798345843812, 2, 1, 823, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 13, 1, 'text', '', '', '\x6b657074', 1798345843819, 3, 1, 891, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 14, 1, 'status', 'completed', '', '\x', 1798345843818, 3, 1, 955, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 1, 1, 'status', 'queued', '', '\x', 1798345843835, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 2, 1, 'status', 'running', '', '\x', 1798345843835, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 3, 1, 'text', '', '', '\x617474656d70742031', 1798345843844, 1, 1, 201, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 4, 2, 'reset', '', '', '\x', 1798345843841, 1, 1, 265, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798345843841, 1, 1, 342, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 6, 2, 'status', 'running', '', '\x', 1798345845134, 1, 1, 406, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 7, 2, 'text', '', '', '\x617474656d70742032', 1798345845141, 2, 1, 479, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', 8, 2, 'status', 'completed', '', '\x', 1798345845139, 2, 1, 543, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 1, 1, 'status', 'queued', '', '\x', 1798345845167, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 2, 1, 'status', 'running', '', '\x', 1798345845167, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 3, 1, 'text', '', '', '\x706c616e3b', 1798345845179, 1, 1, 197, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798345845178, 1, 1, 275, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1798345845214, 1, 1, 350, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 6, 1, 'status', 'queued', '', '\x', 1798345845213, 1, 1, 414, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 7, 1, 'status', 'running', '', '\x', 1798345845251, 1, 1, 478, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 8, 1, 'text', '', '', '\x617474656d70742031', 1798345845253, 2, 1, 551, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 9, 2, 'reset', '', '', '\x', 1798345845252, 2, 1, 615, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1798345845252, 2, 1, 692, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f16b-7629-8770-bd8b9feac49f', 1, 1, 'status', 'queued', '', '\x', 1798345847151, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f16b-7629-8770-bd8b9feac49f', 2, 1, 'status', 'running', '', '\x', 1798345847151, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f16b-7629-8770-bd8b9feac49f', 3, 1, 'text', '', '', '\x7061727469616c', 1798345847160, 1, 1, 199, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f16b-7629-8770-bd8b9feac49f', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1798345847158, 1, 1, 276, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2a4-7e94-9c5b-59ba298691a1', 1, 1, 'status', 'queued', '', '\x', 1798345847462, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2a4-7e94-9c5b-59ba298691a1', 2, 1, 'status', 'running', '', '\x', 1798345847462, 0, 0, 128, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1798345847584, 1, 1, 351, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 6, 1, 'status', 'queued', '', '\x', 1798345847582, 1, 1, 415, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f32f-7199-87f1-8d735f461951', 1, 1, 'status', 'queued', '', '\x', 1798345847599, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1798345847556, 1, 1, 275, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f327-74dd-a70b-0ba70fe0fe17', 1, 1, 'status', 'queued', '', '\x', 1798345847591, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f32f-7199-87f1-8d735f461951', 2, 1, 'status', 'paused', '', '\x6c61746572', 1798345847603, 0, 0, 133, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f33a-7930-9dae-c059f47ebc3e', 1, 1, 'status', 'queued', '', '\x', 1798345847610, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f34f-7512-a02a-3710f6b49d3b', 1, 1, 'status', 'queued', '', '\x', 1798345847631, 0, 0, 64, 0);
INSERT INTO public.task_events VALUES ('01a2b5c3-f365-7660-9775-194a5980b15b', 1, 1, 'status', 'queued', '', '\x', 1798345847653, 0, 0, 64, 0);
INSERT INTO public.task_waits VALUES ('01a2b5c3-d494-7f0b-a404-70ba5de640f8', '01a2b5c3-d34f-760b-b3a4-f552c1939dda');
INSERT INTO public.task_waits VALUES ('01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', '01a2b5c3-f29b-730b-aca0-3c8205e9f4c2');
INSERT INTO public.tasks VALUES ('01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2b5c3-a726-790b-ad5e-1d63fa6ba5ff', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798345828142, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1798345828223, 1798345828160, 1798345828223, 0, 0, 0, 3, 3, '030f3e5f-4666-44cf-b9d0-c77a24b6600c', 0, '', 'KbezvHeF7EDn PnOY2MAJVd9A', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-a7b7-7513-b04f-cbbea41fc403', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2b5c3-a7b7-7513-b04f-cbbea41fc403', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798345828279, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1798345828313, 1798345828283, 1798345828313, 0, 0, 0, 2, 2, '174c616f-3d4b-4bd6-a006-9eb2a6813f24', 0, '', 'M6C1egOUviHv zUeWs5vo4GJA', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-a829-795c-9e1f-7a9b70aca45d', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2b5c3-a829-795c-9e1f-7a9b70aca45d', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798345828393, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1}', 'queued', '', 1798345828423, 1798345828394, 0, 0, 0, 0, 2, 2, '4d38d13f-6582-421c-8c57-fb6b98369b95', 0, '', 'V-OWc4wYxIGC PDIhJuFwVOQe', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2b5c3-a866-7eb3-99e9-f723ad4449ed', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1798345828454, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'bb88261d-b421-42fe-aa0f-9e01750293bd', 'e34337c4e963ffbf', '', '', '', '', '', '', '', 1798345828455, 1798345828455, 0, 0, 0, 0, 1, 1, '0204b6ba-051d-44b8-8102-1366ffd4bf7e', 0, '5e26fe3d-2709-4c3e-956c-7d909c4fd0e8', '2yImacJxM5gT', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d342-7b56-8266-6ce13947b2dc', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2b5c3-d342-7b56-8266-6ce13947b2dc', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1798345839428, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798345839428, 0, 0, 0, 0, 0, 1, 1, '0891f8ca-298f-4577-b484-8166db436cb6', 0, '', '', '', 0);
INSERT INTO public.tasks VALUES ('01a2b5c3-d44a-7a60-a9d9-4f602c00bc65', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d44a-7a60-a9d9-4f602c00bc65', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1798345839690, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'e34337c4e963ffbf', '', '', '', 'needs approval', '', 'running', '', 1798345839716, 1798345839713, 0, 0, 1798345839716, 0, 4, 4, '71725f58-3090-4437-8058-10da88377c67', 0, '9797b9bb-924b-4e6d-9a36-5d07d3508186', 'mbtAWRYSQYCB LKBVnW8fZPW9', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d34f-760b-b3a4-f552c1939dda', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d34f-760b-b3a4-f552c1939dda', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1798345839439, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'e34337c4e963ffbf', '', '', '', '', '', '', '', 1798345839464, 1798345839464, 0, 0, 0, 0, 3, 3, '4f574f56-ce8c-4119-b855-b9631bda6244', 0, '9797b9bb-924b-4e6d-9a36-5d07d3508186', 'CE-nWf5COgAt', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-e316-745b-97f2-5a0f9d66c6d1', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x636f6d706c65746564', 1798345843487, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798345843548, 1798345843515, 1798345843548, 0, 0, 0, 3, 3, 'ea397083-3056-431e-bbea-5a214eb69ab0', 0, '', '1kcmIuDg5OUZ y1oevLAbZdP1', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-e47b-711d-b4ce-5803a7586fce', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-e47b-711d-b4ce-5803a7586fce', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{}}', '\x72657472696564', 1798345843835, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798345845139, 1798345845134, 1798345845139, 0, 0, 0, 6, 6, 'f525788d-23da-41cf-86a9-70f967a1fc1a', 0, '', '2KfM_d1RBP-f Y0FcUN9Zy8rg 8zfRaQbIlpkG YQrfTw2GAHTg', 'us::erin::', 2);
INSERT INTO public.tasks VALUES ('01a2b5c3-e9af-7206-9988-8e3af1ca83c5', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-e9af-7206-9988-8e3af1ca83c5', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{}}', '\x72657472696564207475726e', 1798345845167, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798345847119, 1798345847116, 1798345847119, 0, 0, 0, 10, 10, '4414017c-6bae-4df3-a290-c0cca6dc3f58', 0, '', 'f51vEDsqsqz3 12k2hXUMTwnY mAj6fiwNNLnB JkcveRw6nCYw 4TbuFEZtnCFK f1GOCEZPEKca I14oSsUWe9Ff', 'us::erin::', 3);
INSERT INTO public.tasks VALUES ('01a2b5c3-f16b-7629-8770-bd8b9feac49f', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f16b-7629-8770-bd8b9feac49f', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x6661696c6564', 1798345847150, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1798345847158, 1798345847151, 1798345847158, 0, 0, 0, 2, 2, '83e06183-9d04-47c9-a890-1b72225b8de0', 0, '', 'UnUftqgGEVpK hXHQ2cNCRkA1', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f185-75a1-9d6d-9db45e105d20', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f185-75a1-9d6d-9db45e105d20', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x72656a6563746564', 1798345847173, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798345847182, 1798345847174, 1798345847182, 0, 0, 0, 2, 2, '925530eb-f43f-45d9-93ac-689917d801e3', 0, '', 'JYAdAbsLBf5j Wmk46Yf4hlZn', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f32f-7199-87f1-8d735f461951', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2b5c3-f32f-7199-87f1-8d735f461951', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"}}', '\x706175736564', 1798345847599, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1798345847603, 0, 0, 0, 1798345847603, 0, 2, 2, 'cb179257-e142-479f-af02-2bca78a0b993', 0, '', 'ThAHWMnkX7vH', 'us::erin::', 0);
INSERT INTO public.tasks VALUES ('01a2b5c3-d494-7f0b-a404-70ba5de640f8', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d494-7f0b-a404-70ba5de640f8', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1798345839765, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'e34337c4e963ffbf', '', '', '', '', '{"reason":3,"depends_on":["01a2b5c3-d34f-760b-b3a4-f552c1939dda"]}', 'running', '', 1798345839810, 1798345839782, 0, 0, 0, 1798345899810, 4, 4, 'e3e0591c-6cff-443e-92f5-685c82a1321d', 0, '9797b9bb-924b-4e6d-9a36-5d07d3508186', 'DNBMsuMB5Rjd', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d4ff-7150-8c98-12a97ad30b17', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d4ff-7150-8c98-12a97ad30b17', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1798345839871, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'e34337c4e963ffbf', '', '', '', '', '', '', '', 1798345839872, 0, 0, 0, 0, 0, 2, 2, '0dc0e7bf-2928-4ec2-bff9-821e89262b06', 0, '9797b9bb-924b-4e6d-9a36-5d07d3508186', '', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d560-7efe-8e63-4cc750dc8aee', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2b5c3-d560-7efe-8e63-4cc750dc8aee', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1798345839968, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', 'faf4502f-b50a-4ab7-a184-baa1d15d816a', 'e34337c4e963ffbf', 'ag::acme::lazy::1', '5b58a328cc7c4ad344de01dad13ea9a20001f5e8aa54a93a7f7a9a871fa9ae21', 'process', '', '', '', '', 1798345839988, 0, 0, 0, 0, 1798349439973, 3, 3, 'd7d54049-b425-47f1-bfe9-5dd9f2084894', 0, '', 'okYik1OScLrm', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d377-7db6-b9d0-9ba7c29d0a2d', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1798345839479, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1798345839517, 1798345839504, 1798345839517, 0, 0, 0, 4, 4, '1efc162e-7203-48fc-a5ff-a8dd2cdc6aa1', 0, '', 'CvqkyEPer4fE DAanUV8EmRjA', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d3a1-78dc-8360-8a6de06c83c6', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1798345839521, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1798345839590, 1798345839575, 1798345839590, 0, 0, 0, 4, 4, '021da894-9623-46c7-b971-40b0951abbd3', 0, '', 'v-tx2UALKbDY 8_7w2RjiKAjH', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d3f3-729c-a525-597ff3128c8c', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d3f3-729c-a525-597ff3128c8c', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1798345839603, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1798345839647, 1798345839629, 1798345839647, 0, 0, 0, 4, 4, '1f1e21a6-0315-43b4-b307-dc3692ba4b46', 0, '', '6YTMZl-b04r4 nCgzikDJWxzR', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d4d2-757d-93ed-0663e5f32efc', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d4d2-757d-93ed-0663e5f32efc', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1798345839826, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'e34337c4e963ffbf', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1798345839852, 1798345839837, 0, 0, 0, 0, 4, 4, '0ce2a8c2-3816-46ad-8813-e8e6a0ca9610', 0, '9797b9bb-924b-4e6d-9a36-5d07d3508186', 'FiTAmqjvrjms', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-d422-74ff-8abc-5133b726371a', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d422-74ff-8abc-5133b726371a', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1798345839650, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1798345839680, 0, 1798345839680, 0, 0, 0, 3, 3, 'f02daf31-afca-4061-9428-7b54cdfe6487', 0, '', 'Uaji5EiXYcBz', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-e37d-7d8f-895b-2fc1dcbf5c1c', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"}}', '\x6469616c6f677565', 1798345843581, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798345843818, 1798345843584, 1798345843818, 0, 0, 0, 10, 10, '5c6c7ffc-7401-462b-b501-b29f45bf186b', 0, '', '-FaEbBPgN4vC aZL7zErKhHrF G8IGJ5hfOCpL 2vxpvTWAsmr8 UQfJY4bwGabc AK4vZuTKq861 6c-GjssjIQP2 yPstsxagJDVn', 'us::erin::', 3);
INSERT INTO public.tasks VALUES ('01a2b5c3-d467-7671-a2d4-d0bf2720adfb', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2b5c3-d467-7671-a2d4-d0bf2720adfb', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1798345839719, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', '77c9ec89-d277-41ce-a26c-7053e1672ff8', 'e34337c4e963ffbf', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1798345839751, 1798345839737, 0, 0, 0, 0, 4, 4, '14c18f83-aff8-4215-9750-e34a94a40885', 0, '9797b9bb-924b-4e6d-9a36-5d07d3508186', '1qNDlSU0zh9a', '', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f194-738e-b8e6-dbc2dc26e163', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f194-738e-b8e6-dbc2dc26e163', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"}}', '\x7175657374696f6e', 1798345847188, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1}', 'queued', '', 1798345847202, 1798345847194, 0, 0, 0, 0, 2, 2, '1d0f9c86-897e-4fdc-bbcc-3aa9e16cd347', 0, '', 'Kl-q_qvldc0- WyqdzhPHoRSj', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f1b4-7355-b1fa-ddcebed74a33', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"}}', '\x7365636f6e64207175657374696f6e', 1798345847220, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1}', 'queued', '', 1798345847284, 1798345847220, 0, 0, 0, 0, 6, 6, '994406b7-2720-4f96-97a6-3fac02b39797', 0, '', '2SnZJvfO8SkZ Q2cbFGyvFFwx 4tTFH__SphXK sib-vdnKrfvT bd0bMydjaFSX', 'us::erin::', 2);
INSERT INTO public.tasks VALUES ('01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f1ff-731e-93f5-7a50ce54b5e7', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"}}', '\x73746f707065642061742061207175657374696f6e', 1798345847295, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1798345847359, 1798345847295, 1798345847359, 0, 0, 0, 7, 7, '4342c18f-2b4f-4596-bc38-f076861bd60b', 0, '', 'jFAoZfEaQpS0 -MB1mSUDxTT4 84gbdjpLrpEy 9Y6flrmDsp8T GIJVVFAjFpB4 e8SrwVsZp5ii', 'us::erin::', 2);
INSERT INTO public.tasks VALUES ('01a2b5c3-f246-7480-8675-2d2626c588b0', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f246-7480-8675-2d2626c588b0', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x63616e63656c6c6564', 1798345847366, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1798345847398, 1798345847372, 1798345847398, 0, 0, 0, 2, 2, '84ce3bf3-b788-41aa-a21a-7f3567bfb6cd', 0, '', '-VOvfzc87fx7 4M0SVXXh4mpH', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f276-7309-ab1d-ae99cad91bea', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f276-7309-ab1d-ae99cad91bea', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x72756e6e696e67', 1798345847414, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', '0d7196c6-f8ba-4816-839a-a758d1b6b34e', 'e34337c4e963ffbf', '', '', '', '', '', '', '', 1798345847430, 1798345847430, 0, 0, 0, 0, 1, 1, '64cd7f65-3ab6-4c64-b75e-c367e69aa6f9', 0, '3ff58259-b790-417d-b6ab-c6ade5009962', 'cjC3N0Drz6Ug', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f29b-730b-aca0-3c8205e9f4c2', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f29b-730b-aca0-3c8205e9f4c2', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{}}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1798345847451, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', '0d7196c6-f8ba-4816-839a-a758d1b6b34e', 'e34337c4e963ffbf', '', '', '', '', '', '', '', 1798345847453, 1798345847453, 0, 0, 0, 0, 1, 1, '7b11350d-7d61-4fa2-97f1-3309d6dd97f3', 0, '3ff58259-b790-417d-b6ab-c6ade5009962', '1TCCc7j9xQmp', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f2a4-7e94-9c5b-59ba298691a1', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f2a4-7e94-9c5b-59ba298691a1', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x77616974696e675f617574686f72697479', 1798345847461, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2"}', 'queued', '', 1798345847471, 1798345847462, 0, 0, 0, 0, 2, 2, '9abc69d4-6ddc-418e-b94a-df214b06b7a1', 0, '', 'PjC2B_RVTqKS', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f2b3-7f3d-a9ee-63d0298ff9fd', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x77616974696e675f646570656e64656e6379', 1798345847476, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2b5c3-f29b-730b-aca0-3c8205e9f4c2"]}', 'queued', '', 1798345847488, 1798345847476, 0, 0, 0, 1798345907488, 2, 2, '4e00b2e5-9eee-4610-bf8f-38be0393879a', 0, '', '04ecKw-L50G7', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f2c7-79ad-bb75-f3e671bbb67c', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2b5c3-f2c7-79ad-bb75-f3e671bbb67c', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x68696265726e61746564', 1798345847495, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1798345847501, 1798345847496, 0, 0, 0, 0, 2, 2, '6e9618dc-0d70-4f59-9681-81d9f23d3c0e', 0, '', 'SS0bBIhAJExs', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2b5c3-f2f0-72aa-a7db-143ac2184b1e', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"}}', '\x7265706c696564', 1798345847536, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798345847582, 1798345847549, 0, 0, 0, 0, 5, 5, '84ada537-ebca-4312-80f9-757577ef1a33', 0, '', '96AHcq-rp9Kd ckMD2IRVsp36 b-PNbOuK0cP5', 'us::erin::', 1);
INSERT INTO public.tasks VALUES ('01a2b5c3-f327-74dd-a70b-0ba70fe0fe17', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2b5c3-f327-74dd-a70b-0ba70fe0fe17', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"}}', '\x717565756564', 1798345847591, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798345847591, 0, 0, 0, 0, 0, 1, 1, 'be1c0d06-1692-4e40-80d9-af080765b4e8', 0, '', '', 'us::erin::', 0);
INSERT INTO public.tasks VALUES ('01a2b5c3-f33a-7930-9dae-c059f47ebc3e', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2b5c3-f33a-7930-9dae-c059f47ebc3e', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"}}', '\x71756575656420666f72206120706f6f6c', 1798345847610, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798345847610, 0, 0, 0, 0, 0, 1, 1, '7552a799-a1ad-494b-b3bc-b03f0ef24510', 0, '', '', 'us::erin::', 0);
INSERT INTO public.tasks VALUES ('01a2b5c3-f34f-7512-a02a-3710f6b49d3b', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2b5c3-f34f-7512-a02a-3710f6b49d3b', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"}}', '\x6c61756e6368696e67', 1798345847631, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1798345847631, 0, 0, 0, 0, 0, 1, 1, 'f7e1d24e-d0ca-4e0e-ac1f-25970fdf2695', 0, '', '', 'us::erin::', 0);
INSERT INTO public.tasks VALUES ('01a2b5c3-f365-7660-9775-194a5980b15b', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2b5c3-f365-7660-9775-194a5980b15b', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2b5c3-f34f-7512-a02a-3710f6b49d3b/1"}', '\x', 1798345847653, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', '17a66a1e-eb31-43a7-9150-79b0673749e6', 'e34337c4e963ffbf', 'ag::acme::dormant::1', '6061e6b2d2cc3d7f415981a0d187a9be9ef9237485eb1a57b98081a2f25e6b1f', 'vm', '', '', '', '', 1798345847668, 0, 0, 0, 0, 1798349447662, 3, 3, '6703d935-5275-4c5c-af10-9fc60936019b', 0, '', '8qw0XnLOI_Yu', '', 1);
INSERT INTO public.workspaces VALUES ('acme', 0, 1798345826335, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 22, true);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_change_key UNIQUE (change);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (origin, seq);
ALTER TABLE ONLY public.cards
    ADD CONSTRAINT cards_pkey PRIMARY KEY (workspace, implementation, specifier, by_operator);
ALTER TABLE ONLY public.counters
    ADD CONSTRAINT counters_pkey PRIMARY KEY (name);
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
ALTER TABLE ONLY public.workspaces
    ADD CONSTRAINT workspaces_change_key UNIQUE (change);
ALTER TABLE ONLY public.workspaces
    ADD CONSTRAINT workspaces_pkey PRIMARY KEY (name);
CREATE INDEX audit_by_actor ON public.audit USING btree (actor, at);
CREATE INDEX audit_by_time ON public.audit USING btree (at, origin, seq);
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
CREATE INDEX tasks_assigned ON public.tasks USING btree (assigned_to) WHERE ((ended_at = 0) AND (state <> 'queued'::text));
CREATE INDEX tasks_by_assignee ON public.tasks USING btree (assigned_to, created_at, id);
CREATE INDEX tasks_by_creator ON public.tasks USING btree (creator, created_at, id);
CREATE UNIQUE INDEX tasks_by_key ON public.tasks USING btree ((
CASE
    WHEN (owner = ''::text) THEN creator
    ELSE owner
END), workspace, idempotency_key) WHERE (idempotency_key <> ''::text);
CREATE INDEX tasks_by_parent ON public.tasks USING btree (parent_id) WHERE (parent_id <> ''::text);
CREATE INDEX tasks_by_root ON public.tasks USING btree (root_id) WHERE (root_id <> id);
CREATE INDEX tasks_by_subject ON public.tasks USING btree (subject_type, subject_id, created_at, id) WHERE (subject_id <> ''::text);
CREATE UNIQUE INDEX tasks_by_token ON public.tasks USING btree (token_hash) WHERE (token_hash <> ''::text);
CREATE INDEX tasks_by_workspace ON public.tasks USING btree (workspace, created_at, id);
CREATE INDEX tasks_conversation ON public.tasks USING btree (owner, workspace, context_id, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text));
CREATE INDEX tasks_due ON public.tasks USING btree (due_at) WHERE (due_at > 0);
CREATE INDEX tasks_ended ON public.tasks USING btree (ended_at) WHERE (ended_at > 0);
CREATE INDEX tasks_held ON public.tasks USING btree (holder) WHERE ((ended_at = 0) AND (launch <> ''::text));
CREATE INDEX tasks_held_at ON public.tasks USING btree (holder_gateway) WHERE ((ended_at = 0) AND (holder_gateway <> ''::text));
CREATE INDEX tasks_launch_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (launch <> ''::text));
CREATE UNIQUE INDEX tasks_one_launch ON public.tasks USING btree (launch) WHERE ((launch <> ''::text) AND (ended_at = 0));
CREATE INDEX tasks_pool_calls ON public.tasks USING btree (workspace, implementation, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'pool'::text) AND (owner <> ''::text));
CREATE INDEX tasks_pool_queue ON public.tasks USING btree (workspace, implementation, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'pool'::text));
CREATE INDEX tasks_queued_since ON public.tasks USING btree (changed_at) WHERE ((state = 'queued'::text) AND (changed_at > 0));
CREATE INDEX tasks_self_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'self'::text));
CREATE INDEX tasks_starts ON public.tasks USING btree (target, created_at, id) WHERE (mode = 'start'::text);
CREATE INDEX tasks_target_calls ON public.tasks USING btree (target, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'targeted'::text) AND (owner <> ''::text));
CREATE INDEX tasks_target_queue ON public.tasks USING btree (target, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'targeted'::text));
CREATE INDEX tasks_untold ON public.tasks USING btree (changed_at) WHERE (told < rev);
CREATE TRIGGER pools_raised AFTER UPDATE OF floor ON public.pools FOR EACH ROW WHEN ((new.floor > old.floor)) EXECUTE FUNCTION public.prune_to_floor();
CREATE TRIGGER positions_created AFTER INSERT ON public.positions FOR EACH ROW EXECUTE FUNCTION public.prune_to_position();
CREATE TRIGGER positions_raised AFTER UPDATE OF "position" ON public.positions FOR EACH ROW WHEN ((new."position" > old."position")) EXECUTE FUNCTION public.prune_to_position();
CREATE TRIGGER tasks_event_next AFTER UPDATE OF state, attempt ON public.tasks FOR EACH ROW WHEN ((current_setting('aether.adds_events'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION public.task_event_next();
CREATE TRIGGER tasks_inserted AFTER INSERT ON public.tasks REFERENCING NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_inserted();
CREATE TRIGGER tasks_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_removed();
CREATE TRIGGER tasks_updated AFTER UPDATE ON public.tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_updated();
