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
CREATE TYPE public.task_insert_v3 AS (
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
	is_exclusive bigint,
	silent_since text,
	silent_workers text
);
CREATE TYPE public.task_insert_v4 AS (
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
	is_exclusive bigint,
	silent_since text,
	silent_workers text,
	customer text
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
CREATE TYPE public.task_update_v3 AS (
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
	is_exclusive bigint,
	silent_since text,
	silent_workers text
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
CREATE FUNCTION public.private_report_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
	growth bigint := coalesce(octet_length(new.report), 0) - coalesce(octet_length(old.report), 0);
begin
	if growth <> 0 then
		perform charge(coalesce(new.workspace, old.workspace), 'tasks', growth);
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
CREATE FUNCTION public.report_charged() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform charge(old.workspace, 'tasks', coalesce(octet_length(new.last_report), 0) - octet_length(old.last_report));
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
CREATE FUNCTION public.task_sides_removed() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
	ids text[] := array(select id from old_tasks);
begin
	delete from task_viewers where task_id = any(ids);
	delete from private_reports where task_id = any(ids);
	delete from task_ends where task_id = any(ids);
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
    turn bigint DEFAULT 0 NOT NULL,
    opened_in bigint DEFAULT 0 NOT NULL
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
CREATE TABLE public.call_successors (
    task text NOT NULL COLLATE pg_catalog."C",
    approver text NOT NULL COLLATE pg_catalog."C",
    successor text NOT NULL COLLATE pg_catalog."C"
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
    due_at bigint NOT NULL,
    tombstone bigint DEFAULT 0 NOT NULL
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
    last_report bytea DEFAULT '\x'::bytea NOT NULL,
    silent_since text DEFAULT ''::text NOT NULL,
    silent_workers text DEFAULT ''::text NOT NULL,
    delayed_until text DEFAULT ''::text NOT NULL,
    customer text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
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
    terms_length bigint DEFAULT '-1'::integer NOT NULL,
    scripts_length bigint DEFAULT '-1'::integer NOT NULL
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
CREATE TABLE public.copy_marks (
    part bigint NOT NULL,
    generation bigint NOT NULL,
    noted bigint NOT NULL,
    noted_grown bigint NOT NULL,
    copied bigint NOT NULL,
    copied_grown bigint NOT NULL,
    removed_below bigint NOT NULL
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
CREATE TABLE public.forwarders (
    address text NOT NULL COLLATE pg_catalog."C",
    part bigint NOT NULL,
    identity text NOT NULL COLLATE pg_catalog."C",
    position_key text NOT NULL COLLATE pg_catalog."C",
    definition text NOT NULL COLLATE pg_catalog."C",
    seen_at bigint NOT NULL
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
    created_at bigint NOT NULL,
    hosted bigint DEFAULT 0 NOT NULL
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
    gap_at bigint NOT NULL,
    grown bigint DEFAULT 0 NOT NULL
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
CREATE TABLE public.listings (
    address text NOT NULL COLLATE pg_catalog."C",
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    part bigint NOT NULL,
    written_at bigint NOT NULL,
    data bytea,
    sizes bytea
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
    ended_overrides bigint DEFAULT 0 NOT NULL,
    CONSTRAINT members_ruling_check CHECK ((ruling = ANY (ARRAY[0, 1, 2])))
);
CREATE TABLE public.message_copies (
    part bigint NOT NULL,
    "position" bigint NOT NULL,
    id_hash bigint NOT NULL,
    sent_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    bytes bigint NOT NULL,
    address text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    sender text NOT NULL COLLATE pg_catalog."C",
    receiver text NOT NULL COLLATE pg_catalog."C",
    envelope bytea
);
CREATE TABLE public.message_ids (
    part bigint NOT NULL,
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    written_at bigint NOT NULL,
    hashes bytea
);
ALTER TABLE ONLY public.message_ids ALTER COLUMN hashes SET STORAGE EXTERNAL;
CREATE TABLE public.message_losses (
    kind text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    messages bigint NOT NULL,
    found_at bigint NOT NULL
);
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
CREATE TABLE public.private_reports (
    task_id text NOT NULL COLLATE pg_catalog."C",
    workspace text NOT NULL COLLATE pg_catalog."C",
    recipient text NOT NULL COLLATE pg_catalog."C",
    report bytea NOT NULL
);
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
    done_ahead bigint DEFAULT 0 NOT NULL,
    last_error text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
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
    data bytea NOT NULL,
    sizes bytea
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
CREATE TABLE public.task_ends (
    task_id text NOT NULL COLLATE pg_catalog."C",
    attempt bigint NOT NULL,
    workspace text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    ended_at bigint NOT NULL,
    tried_at bigint NOT NULL
);
CREATE TABLE public.task_event_trash (
    task_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.task_viewers (
    task_id text NOT NULL COLLATE pg_catalog."C",
    viewer text NOT NULL COLLATE pg_catalog."C"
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
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 1, 1799069354170, 'vm-13814', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 2, 1799069354189, 'vm-13814', 'rule', 'compat', 'member in', 'alice in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 3, 1799069354210, 'vm-13814', 'operator', 'compat', 'impl register', 'cart', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 4, 1799069354229, 'vm-13814', 'rule', 'compat', 'rule add', 'allow role::hr call tb::acme::payroll', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 5, 1799069354241, 'vm-13814', 'connect', 'orc::cart::p5wx3rzr6brk', 'connect', 'e32f4590-93b9-47cf-b181-d3cc31f94b8f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 6, 1799069354263, 'vm-13814', 'connect', 'ag::acme::sender::1', 'connect', 'e43650ea-cee6-4d7a-995b-3d336eb84414', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 7, 1799069354278, 'vm-13814', 'connect', 'ag::acme::cart::alice', 'connect', 'c25eea13-ba4f-4efc-9b0b-0fa21fcef41e', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 8, 1799069354289, 'vm-13814', 'task', 'ag::acme::cart::alice', 'create task', '01a2e0e3-c92a-7004-9ed1-89a410b56940', 'ok', '', 'targeted ag::acme::cart::alice', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 9, 1799069354292, 'vm-13814', 'task', 'ag::acme::sender::1', 'create task', '01a2e0e3-c933-7e85-a282-1b7302226940', 'ok', '', 'pool cleaner', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 10, 1799069354293, 'vm-13814', 'task', 'ag::acme::sender::1', 'create task', '01a2e0e3-c934-7df9-8427-92a929036940', 'ok', '', 'pool cleaner', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 11, 1799069354301, 'vm-13814', 'rule', 'ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 'pool durable', 'tb::acme::printer', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 12, 1799069354302, 'vm-13814', 'connect', 'ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 'connect', '4df863b5-ed70-4bd5-8071-e9c481fe6c9d', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 13, 1799069354305, 'vm-13814', 'connect', 'ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 'disconnect', '4df863b5-ed70-4bd5-8071-e9c481fe6c9d', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 14, 1799069354315, 'vm-13814', 'connect', 'us::hanna::main', 'connect', 'e1463332-85bb-4faf-9eb3-ce67db3252d9', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 15, 1799069354320, 'vm-13814', 'connect', 'ag::acme::auditor::1', 'connect', '33beb09b-eeb7-41d9-aaef-cbc9b1b5d63f', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 16, 1799069354323, 'vm-13814', 'connect', 'ag::acme::sender::1', 'disconnect', 'e43650ea-cee6-4d7a-995b-3d336eb84414', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 17, 1799069354324, 'vm-13814', 'connect', 'us::hanna::main', 'disconnect', 'e1463332-85bb-4faf-9eb3-ce67db3252d9', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 18, 1799069354325, 'vm-13814', 'connect', 'ag::acme::auditor::1', 'disconnect', '33beb09b-eeb7-41d9-aaef-cbc9b1b5d63f', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 19, 1799069354332, 'vm-13814', 'task', 'ag::acme::cart::alice', 'task completed', '01a2e0e3-c91b-7c5d-9917-641a5ab747f6', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 20, 1799069354333, 'vm-13814', 'connect', 'ag::acme::cart::alice', 'disconnect', 'c25eea13-ba4f-4efc-9b0b-0fa21fcef41e', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 21, 1799069354348, 'vm-13814', 'connect', 'orc::cart::p5wx3rzr6brk', 'disconnect', 'e32f4590-93b9-47cf-b181-d3cc31f94b8f', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 22, 1799069354396, 'vm-13814', 'operator', 'compat', 'mail replay', 'ag::acme::auditor::1', 'ok', '', '{"first_position":13312}', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 23, 1799069354407, 'vm-13814', 'connect', 'ag::acme::neighbour::1', 'connect', '7a497cf6-0e7a-43b7-8701-25147cd7a814', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 24, 1799069354414, 'vm-13814', 'connect', 'ag::acme::neighbour::1', 'disconnect', '7a497cf6-0e7a-43b7-8701-25147cd7a814', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 25, 1799069359429, 'vm-13814', 'connect', 'ag::acme::neighbour::1', 'connect', 'ff46fd44-db39-4c66-9fdd-64dcacb5e626', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 26, 1799069359443, 'vm-13814', 'connect', 'ag::acme::neighbour::1', 'disconnect', 'ff46fd44-db39-4c66-9fdd-64dcacb5e626', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 27, 1799069364454, 'vm-13814', 'connect', 'ag::acme::neighbour::1', 'connect', '8c5be6b0-4b48-41af-bb11-20a9fa9a7335', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 28, 1799069364463, 'vm-13814', 'connect', 'ag::acme::neighbour::1', 'disconnect', '8c5be6b0-4b48-41af-bb11-20a9fa9a7335', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('3b17a3f4858b0fce', 29, 1799069369471, 'vm-13814', 'connect', 'ag::acme::sender::1', 'connect', '1fa8d750-31b9-4774-85a4-e4e6e56bca59', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.callback_key VALUES ('e06274f0-7b82-457a-8145-840600963eefb6b19446-a214-4879-a463-21aedab00cfd');
INSERT INTO public.copy_marks VALUES (0, 1, 19455, 234420, 19455, 234420, 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('implementations', 1);
INSERT INTO public.counters VALUES ('rules', 1);
INSERT INTO public.counters VALUES ('members', 2);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-04 13:29:08.998079');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-04 13:29:09.003202');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-04 13:29:09.006155');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-04 13:29:09.007534');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-04 13:29:09.010844');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-04 13:29:09.014071');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-04 13:29:09.018435');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-04 13:29:09.02657');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-04 13:29:09.028265');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-04 13:29:09.029806');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-04 13:29:09.033637');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-04 13:29:09.034972');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-04 13:29:09.037367');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-04 13:29:09.038709');
INSERT INTO public.gateway_schema_additions VALUES (15, 54, true, '2027-01-04 13:29:09.040115');
INSERT INTO public.gateway_schema_additions VALUES (16, 55, true, '2027-01-04 13:29:09.045538');
INSERT INTO public.gateway_schema_additions VALUES (17, 56, true, '2027-01-04 13:29:09.047585');
INSERT INTO public.gateway_schema_additions VALUES (18, 57, true, '2027-01-04 13:29:09.057244');
INSERT INTO public.gateway_schema_additions VALUES (19, 58, true, '2027-01-04 13:29:09.058195');
INSERT INTO public.gateway_schema_additions VALUES (20, 59, true, '2027-01-04 13:29:09.061335');
INSERT INTO public.gateway_schema_additions VALUES (21, 60, true, '2027-01-04 13:29:09.062403');
INSERT INTO public.gateway_schema_additions VALUES (22, 61, true, '2027-01-04 13:29:09.065511');
INSERT INTO public.gateway_schema_additions VALUES (23, 62, true, '2027-01-04 13:29:09.066485');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-04 13:29:08.831916');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-04 13:29:08.835534');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-04 13:29:08.838211');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-04 13:29:08.840391');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-04 13:29:08.842822');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-04 13:29:08.845761');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-04 13:29:08.847399');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-04 13:29:08.850462');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-04 13:29:08.852434');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-04 13:29:08.854978');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-04 13:29:08.857318');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-04 13:29:08.859676');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-04 13:29:08.869112');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-04 13:29:08.872847');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-04 13:29:08.876359');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-04 13:29:08.878161');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-04 13:29:08.882076');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-04 13:29:08.891498');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-04 13:29:08.895891');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-04 13:29:08.903649');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-04 13:29:08.9054');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-04 13:29:08.909879');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-04 13:29:08.91187');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-04 13:29:08.913448');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-04 13:29:08.920793');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-04 13:29:08.922731');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-04 13:29:08.929579');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-04 13:29:08.934308');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-04 13:29:08.939984');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-04 13:29:08.952264');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-04 13:29:08.956586');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-04 13:29:08.960535');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-04 13:29:08.965496');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-04 13:29:08.96844');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-04 13:29:08.973999');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-04 13:29:08.978836');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-04 13:29:08.981582');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-04 13:29:08.985101');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-04 13:29:08.986729');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-04 13:29:08.988965');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-04 13:29:08.991991');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (55, 54, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (56, 55, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (57, 56, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (58, 57, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (59, 58, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (60, 59, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (61, 60, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (62, 61, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.gateway_schema_version VALUES (63, 62, true, '2027-01-04 13:29:09.067748');
INSERT INTO public.implementations VALUES ('cart', '', 'cart', '{}', '[]', 'compat', 1799069354208, 1);
INSERT INTO public.index_marks VALUES (0, 1, 0, 24575, 586717374805, 1799069369473, 1023, 0, 0, 0, 0, 235466);
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::cart::alice', 'aether.state', 'workspace acme', 316, 0, 1799069354328, NULL, '\x7b2276657273696f6e223a312c227265766973696f6e223a322c227374617465223a7b226974656d73223a5b22746561225d7d2c2264696765737473223a2250776e6c484b587a70494d3d222c2274696d657273223a7b226c617465223a7b226174223a313739393135353735343238302c226964223a2239666361623764302d323431382d343863362d616537362d306335353639636139666433227d2c22736f6f6e223a7b226174223a313739393037323935343238302c226964223a2266356164336466382d656432652d346664652d626430632d663762656463643539313830227d7d2c227461736b223a7b226964223a2230316132653065332d633932612d373030342d396564312d383961343130623536393430222c226174223a313739393037323935343238307d7d', '');
INSERT INTO public.kv_accounts VALUES ('workspace acme', 1, 1024);
INSERT INTO public.listings VALUES ('ag::acme::auditor::1', 14335, 13312, 0, 1799069354411, '\x80d001a2a59e8edc6800', '\xb5080461636d65');
INSERT INTO public.marks VALUES ('ag::acme::cart::alice', 'ag::acme::cart::alice', 'acme', 1799069354275, NULL, NULL, NULL, NULL, 1799069354275);
INSERT INTO public.marks VALUES ('ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 'ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 'acme', 1799069354296, NULL, NULL, NULL, NULL, 1799069354296);
INSERT INTO public.marks VALUES ('us::hanna::main', 'us::hanna::main', 'acme', 1799069354309, NULL, NULL, NULL, NULL, 1799069354311);
INSERT INTO public.marks VALUES ('ag::acme::auditor::1', 'ag::acme::auditor::1', 'acme', 1799069354386, NULL, NULL, NULL, NULL, 1799069354386);
INSERT INTO public.marks VALUES ('ag::acme::neighbour::1', 'ag::acme::neighbour::1', 'acme', 1799069364452, NULL, NULL, NULL, NULL, 1799069364452);
INSERT INTO public.marks VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 'acme', 1799069369469, NULL, NULL, NULL, NULL, 1799069369469);
INSERT INTO public.members VALUES ('alice', 'acme', 0, 1, 1, 1799069354188, 0);
INSERT INTO public.members VALUES ('hanna', 'acme', 1799072954000, 0, 2, 1799069354310, 0);
INSERT INTO public.message_copies VALUES (0, 5120, -1399016661680290239, 1799069354305, 0, 120, 'ag::acme::reader::1', 'acme', '', '', '\x0a1361673a3a61636d653a3a73656e6465723a3a311208636f706965642031180620c1928f87ae34320461636d65a2062430316132653065332d633934312d373030302d623862392d623962643761626335633230b2061361673a3a61636d653a3a7265616465723a3a31b906ce0f8b85f4a3173bc00606');
INSERT INTO public.message_copies VALUES (0, 6144, 5239503770181020998, 1799069354306, 0, 120, 'ag::acme::reader::1', 'acme', '', '', '\x0a1361673a3a61636d653a3a73656e6465723a3a311208636f706965642032180620c2928f87ae34320461636d65a2062430316132653065332d633934322d373030302d616333312d646265663537373530373334b2061361673a3a61636d653a3a7265616465723a3a31b906ce0f8b85f4a3173bc00607');
INSERT INTO public.message_copies VALUES (0, 7168, 8152124081343562904, 1799069354306, 0, 118, 'tb::acme::printer', 'acme', '', '', '\x0a1361673a3a61636d653a3a73656e6465723a3a311208636f706965642031180620c2928f87ae34320461636d65a2062430316132653065332d633934322d373030312d626461312d326634326634386561663066b2061174623a3a61636d653a3a7072696e746572b906ce0f8b85f4a3173bc00608');
INSERT INTO public.message_copies VALUES (0, 8192, 5046680078064963888, 1799069354307, 0, 118, 'tb::acme::printer', 'acme', '', '', '\x0a1361673a3a61636d653a3a73656e6465723a3a311208636f706965642032180620c3928f87ae34320461636d65a2062430316132653065332d633934332d373030302d613834352d376565393337643231396337b2061174623a3a61636d653a3a7072696e746572b906ce0f8b85f4a3173bc00609');
INSERT INTO public.message_copies VALUES (0, 9216, -4017268862943864084, 1799069354307, 0, 116, 'us::alice::main', 'acme', '', 'alice', '\x0a1361673a3a61636d653a3a73656e6465723a3a311208636f706965642031180620c3928f87ae34320461636d65a2062430316132653065332d633934332d373030312d613565382d626662306338376633366461b2060f75733a3a616c6963653a3a6d61696eb906ce0f8b85f4a3173bc0060a');
INSERT INTO public.message_copies VALUES (0, 10240, 5607162045695452363, 1799069354307, 0, 116, 'us::alice::main', 'acme', '', 'alice', '\x0a1361673a3a61636d653a3a73656e6465723a3a311208636f706965642032180620c3928f87ae34320461636d65a2062430316132653065332d633934332d373030322d393733362d303435616666343966333834b2060f75733a3a616c6963653a3a6d61696eb906ce0f8b85f4a3173bc0060b');
INSERT INTO public.message_copies VALUES (0, 12288, 8820980664027310642, 1799069354316, 0, 116, 'ag::acme::clerk::1', 'acme', 'hanna', '', '\x0a0f75733a3a68616e6e613a3a6d61696e1211636f70696564207769746820726f6c6573180620cc928f87ae34320461636d65a206076c656176652d31aa060d6c656176652e72657175657374b2061261673a3a61636d653a3a636c65726b3a3a31b906ce0f8b85f4a3173bc0060db218026872');
INSERT INTO public.message_copies VALUES (0, 13312, -5941350836653627927, 1799069354321, 0, 134, 'ag::acme::auditor::1', 'acme', '', '', '\x0a1361673a3a61636d653a3a73656e6465723a3a311215636f706965642061667465722061207265706c6179180620d1928f87ae34320461636d65a2062430316132653065332d633935312d373030302d626334662d346138343438643434356536b2061461673a3a61636d653a3a61756469746f723a3a31b906ce0f8b85f4a3173bc0060e');
INSERT INTO public.message_ids VALUES (0, 16383, 1024, 1799069354613, '\x8e9e9966f6c5cd24e0e3f08db45202a36eb02834458d7cb26565221b67d35a1e5cc1e1e41255351109ccb2f5');
INSERT INTO public.message_ids VALUES (0, 19455, 16384, 1799069359442, '\x33e40b2a');
INSERT INTO public.message_ids VALUES (0, 22527, 19456, 1799069367170, '\x19c61693');
INSERT INTO public.message_ids VALUES (0, 24575, 22528, 1799069373170, '\xc866c3f2');
INSERT INTO public.notes VALUES ('ag::acme::auditor::1', 13312, 'acme', 1799069354394, 14335);
INSERT INTO public.pools VALUES ('tb::acme::printer', 'acme', 1, 5119, 0, 0, 0, 0, 0, '', '', 1799069354303);
INSERT INTO public.positions VALUES ('ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 'ta::acme::printer::dbde6c0d-a9b9-8cef-86c1-0f596df09c4d', 5119, 1799069354296, 1799069354299);
INSERT INTO public.positions VALUES ('us::hanna::main', 'us::hanna::main', 14335, 1799069354309, 1799069354323);
INSERT INTO public.positions VALUES ('ag::acme::cart::alice', 'ag::acme::cart::alice', 14335, 1799069354275, 1799069354328);
INSERT INTO public.positions VALUES ('ag::acme::auditor::1', 'ag::acme::auditor::1', 13311, 1799069354386, 1799069354394);
INSERT INTO public.positions VALUES ('ag::acme::neighbour::1', 'ag::acme::neighbour::1', 22527, 1799069364452, 1799069364460);
INSERT INTO public.positions VALUES ('ag::acme::sender::1', 'ag::acme::sender::1', 13311, 1799069369469, 1799069369469);
INSERT INTO public.rules VALUES (1, 'allow', 'role::hr', 'call', 'tb::acme::payroll', 'strict', 'compat', '', 1799069354227);
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 6144, 5120, 0, 'acme', 2, 1799069354613, '\x805082a59e8edc680080100200', '\xc5070461636d65c107');
INSERT INTO public.segments VALUES ('tb::acme::printer', 8192, 7168, 0, 'acme', 2, 1799069354613, '\x807084a59e8edc680080100200', '\xb5070461636d65b107');
INSERT INTO public.segments VALUES ('us::alice::main', 10240, 9216, 0, 'acme', 2, 1799069354613, '\x80900186a59e8edc680080100000', '\xa5070461636d65a107');
INSERT INTO public.segments VALUES ('ag::acme::clerk::1', 12288, 12288, 0, 'acme', 1, 1799069354613, '\x80c00198a59e8edc6800', '\xa5070461636d65');
INSERT INTO public.segments VALUES ('ag::acme::auditor::1', 13312, 13312, 0, 'acme', 1, 1799069354613, '\x80d001a2a59e8edc6800', '\xb5080461636d65');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 23552, 23552, 0, 'acme', 1, 1799069373170, '\x80f0028292a08edc6800', '\x84080461636d65');
INSERT INTO public.settings VALUES ('placement', 'p1-r0-a8ae343c0d8367f6', 1799069349099);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1799069349110);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1799069349110);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1799069349110);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1799069349110);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1799069349110);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '131072', 1799069349110);
INSERT INTO public.stored VALUES (0, 190377, 'acme', 231270, 2, 23);
INSERT INTO public.stored_upto VALUES (0, 9450000, 23552, 1799069379127);
INSERT INTO public.task_counts VALUES ('acme', 'y1799069354270014 13840 26', 3, 0, 4471);
INSERT INTO public.task_events VALUES ('01a2e0e3-c91b-7c5d-9917-641a5ab747f6', 1, 1, 'status', 'queued', '', '\x', 1799069354267, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0e3-c91b-7c5d-9917-641a5ab747f6', 2, 1, 'status', 'running', '', '\x', 1799069354276, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0e3-c92a-7004-9ed1-89a410b56940', 1, 1, 'status', 'queued', '', '\x', 1799069354284, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0e3-c933-7e85-a282-1b7302226940', 1, 1, 'status', 'queued', '', '\x', 1799069354291, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0e3-c934-7df9-8427-92a929036940', 1, 1, 'status', 'queued', '', '\x', 1799069354292, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0e3-c91b-7c5d-9917-641a5ab747f6', 3, 1, 'status', 'completed', '', '\x', 1799069354329, 0, 0, 192, 0, '');
INSERT INTO public.tasks VALUES ('01a2e0e3-c92a-7004-9ed1-89a410b56940', 'aether.timer', 'acme', 'ag::acme::cart::alice', 'ag::acme::cart::alice', 'cart', 'targeted', '01a2e0e3-c91b-7c5d-9917-641a5ab747f6', '01a2e0e3-c91b-7c5d-9917-641a5ab747f6', '', '', 'efae8d43-b49a-4523-a610-62207d75069a', 0, 30, 100, '', '', '', '', '', '', '', '', '{"retry":{},"separate_launch":true,"start_at_ms":1799072954280}', '\x7b7d', 1799069354284, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069354284, 0, 0, 0, 0, 1799072954280, 1, 1, '4gtHR3aKpicC', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799072954280', '');
INSERT INTO public.tasks VALUES ('01a2e0e3-c933-7e85-a282-1b7302226940', 'soon', 'acme', 'ag::acme::sender::1', '', 'cleaner', 'pool', '', '01a2e0e3-c933-7e85-a282-1b7302226940', '', '', '7d4d538d-661b-458a-8b0b-e74b9b79e4ff', 0, 30, 1, '', '', '', '', '', '', '', '', '{"separate_launch":true,"start_at_ms":1799072954292}', '\x726f6f6d2037', 1799069354291, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069354291, 0, 0, 0, 0, 1799072954292, 1, 1, 'jZ-vtp_gW-Yi', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799072954292', 'ag::acme::sender::1');
INSERT INTO public.tasks VALUES ('01a2e0e3-c934-7df9-8427-92a929036940', 'late', 'acme', 'ag::acme::sender::1', '', 'cleaner', 'pool', '', '01a2e0e3-c934-7df9-8427-92a929036940', '', '', 'a4ef74ce-d6b5-4c0c-ba89-658013d8072b', 0, 30, 1, '', '', '', '', '', '', '', '', '{"separate_launch":true,"start_at_ms":1799155754293}', '\x726f6f6d2037', 1799069354292, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069354292, 0, 0, 0, 0, 1799155754293, 1, 1, 'nFO3ZfGmp_LV', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '1799155754293', 'ag::acme::sender::1');
INSERT INTO public.tasks VALUES ('01a2e0e3-c91b-7c5d-9917-641a5ab747f6', 'replica', 'acme', '', 'ag::acme::cart::alice', 'cart', 'start', '', '01a2e0e3-c91b-7c5d-9917-641a5ab747f6', '', 'sender-a0aa953d22e03a59', '', 0, 0, 1, '', '', '', '', '', '', '', '', '{"for":"new at 1799069354266302959"}', '\x', 1799069354267, 'completed', 1, 'ag::acme::cart::alice', '', '', '', 'ag::acme::cart::alice', '', 'orc::cart::p5wx3rzr6brk', '', '', '', '', 1799069354329, 1799069354276, 1799069354329, 0, 0, 0, 4, 4, 'vnJJ3C5AkeF0', 0, '', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.workspaces VALUES ('acme', 0, 1799069354169, 'compat', NULL, 0, 1);
SELECT pg_catalog.setval('public.gateway_schema_additions_id_seq', 23, true);
SELECT pg_catalog.setval('public.gateway_schema_version_id_seq', 63, true);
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
ALTER TABLE ONLY public.call_successors
    ADD CONSTRAINT call_successors_pkey PRIMARY KEY (task, approver);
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
ALTER TABLE ONLY public.copy_marks
    ADD CONSTRAINT copy_marks_pkey PRIMARY KEY (part);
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
ALTER TABLE ONLY public.forwarders
    ADD CONSTRAINT forwarders_pkey PRIMARY KEY (address);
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
ALTER TABLE ONLY public.listings
    ADD CONSTRAINT listings_pkey PRIMARY KEY (address, last_position);
ALTER TABLE ONLY public.marks
    ADD CONSTRAINT marks_pkey PRIMARY KEY (identity, address);
ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_change_key UNIQUE (change);
ALTER TABLE ONLY public.members
    ADD CONSTRAINT members_pkey PRIMARY KEY (user_id, workspace);
ALTER TABLE ONLY public.message_copies
    ADD CONSTRAINT message_copies_pkey PRIMARY KEY (part, "position", address);
ALTER TABLE ONLY public.message_ids
    ADD CONSTRAINT message_ids_pkey PRIMARY KEY (part, last_position);
ALTER TABLE ONLY public.message_losses
    ADD CONSTRAINT message_losses_pkey PRIMARY KEY (kind, workspace);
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
ALTER TABLE ONLY public.private_reports
    ADD CONSTRAINT private_reports_pkey PRIMARY KEY (task_id);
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
ALTER TABLE ONLY public.task_ends
    ADD CONSTRAINT task_ends_pkey PRIMARY KEY (task_id, attempt);
ALTER TABLE ONLY public.task_event_trash
    ADD CONSTRAINT task_event_trash_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_events
    ADD CONSTRAINT task_events_pkey PRIMARY KEY (task_id, seq);
ALTER TABLE ONLY public.task_viewers
    ADD CONSTRAINT task_viewers_pkey PRIMARY KEY (task_id);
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
CREATE INDEX call_successors_by_successor ON public.call_successors USING btree (successor, task);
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
CREATE INDEX listings_by_position ON public.listings USING btree (part, first_position, address);
CREATE INDEX marks_by_workspace ON public.marks USING btree (workspace);
CREATE INDEX members_by_workspace ON public.members USING btree (workspace, user_id);
CREATE INDEX message_copies_by_address ON public.message_copies USING btree (address, "position");
CREATE INDEX message_copies_by_expiry ON public.message_copies USING btree (expires_at) WHERE (expires_at > 0);
CREATE INDEX message_copies_by_id ON public.message_copies USING btree (id_hash);
CREATE INDEX message_copies_by_receiver ON public.message_copies USING btree (receiver) WHERE (receiver <> ''::text);
CREATE INDEX message_copies_by_sender ON public.message_copies USING btree (sender) WHERE (sender <> ''::text);
CREATE INDEX message_copies_by_workspace ON public.message_copies USING btree (workspace, bytes);
CREATE INDEX notes_by_workspace ON public.notes USING btree (workspace);
CREATE INDEX positions_by_address ON public.positions USING btree (address, identity);
CREATE INDEX private_reports_by_recipient ON public.private_reports USING btree (recipient, task_id);
CREATE UNIQUE INDEX schedules_by_name ON public.schedules USING btree (owner, workspace, name);
CREATE INDEX schedules_by_version ON public.schedules USING btree (version);
CREATE INDEX schedules_by_workspace ON public.schedules USING btree (workspace, id);
CREATE INDEX schedules_due ON public.schedules USING btree (due_at) WHERE (due_at > 0);
CREATE INDEX segments_by_position ON public.segments USING btree (part, first_position, address) WHERE (substr(address, 1, 7) <> 'event::'::text);
CREATE INDEX task_viewers_by_viewer ON public.task_viewers USING btree (viewer, task_id);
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
CREATE INDEX tasks_delayed ON public.tasks USING btree (workspace, creator) WHERE (delayed_until <> ''::text);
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
CREATE INDEX tasks_pool_customers ON public.tasks USING btree (workspace, implementation, precedence DESC, customer, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner = ''::text) AND (NULLIF(mode, 'pool'::text) IS NULL));
CREATE INDEX tasks_pool_queue ON public.tasks USING btree (workspace, implementation, owner, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'pool'::text));
CREATE INDEX tasks_queued_since ON public.tasks USING btree (changed_at) WHERE ((state = 'queued'::text) AND (changed_at > 0));
CREATE INDEX tasks_self_queue ON public.tasks USING btree (priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'self'::text));
CREATE INDEX tasks_starts ON public.tasks USING btree (target, created_at, id) WHERE (mode = 'start'::text);
CREATE INDEX tasks_target_calls ON public.tasks USING btree (target, precedence DESC, root_caller, priority DESC, tree_id, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (owner <> ''::text) AND (mode <> 'pool'::text));
CREATE INDEX tasks_target_queue ON public.tasks USING btree (target, owner, priority DESC, created_at, id) WHERE ((state = 'queued'::text) AND (due_at = 0) AND (mode = 'targeted'::text));
CREATE INDEX tasks_thread ON public.tasks USING btree (workspace, conversation_owner, context_id, implementation, target, gate, created_at, id) WHERE ((owner <> ''::text) AND (context_id <> ''::text) AND (ended_at = 0));
CREATE INDEX tasks_untold ON public.tasks USING btree (changed_at) WHERE (told < rev);
CREATE INDEX tasks_waiting_since ON public.tasks USING btree (changed_at) WHERE ((state = 'queued'::text) AND (delayed_until = ''::text));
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
CREATE TRIGGER private_report_charged AFTER INSERT OR DELETE OR UPDATE ON public.private_reports FOR EACH ROW EXECUTE FUNCTION public.private_report_charged();
CREATE TRIGGER report_deleted AFTER DELETE ON public.tasks FOR EACH ROW WHEN ((octet_length(old.last_report) > 0)) EXECUTE FUNCTION public.report_charged();
CREATE TRIGGER report_updated AFTER UPDATE OF last_report ON public.tasks FOR EACH ROW WHEN ((octet_length(old.last_report) <> octet_length(new.last_report))) EXECUTE FUNCTION public.report_charged();
CREATE TRIGGER state_added AFTER INSERT ON public.call_state REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('keys', '1');
CREATE TRIGGER state_removed AFTER DELETE ON public.call_state REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('keys', '-1');
CREATE TRIGGER steps_added AFTER INSERT ON public.call_steps REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '1');
CREATE TRIGGER steps_charged AFTER UPDATE ON public.call_steps FOR EACH ROW EXECUTE FUNCTION public.step_charged();
CREATE TRIGGER steps_removed AFTER DELETE ON public.call_steps REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rows_charged('task_events', '-1');
CREATE TRIGGER task_sides_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.task_sides_removed();
CREATE TRIGGER tasks_inserted AFTER INSERT ON public.tasks REFERENCING NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_inserted();
CREATE TRIGGER tasks_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_removed();
CREATE TRIGGER tasks_updated AFTER UPDATE ON public.tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.tasks_updated();
CREATE TRIGGER tokens_reported AFTER INSERT OR UPDATE ON public.model_tokens FOR EACH ROW EXECUTE FUNCTION public.tokens_reported();
CREATE TRIGGER words_added AFTER INSERT ON public.call_words REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('1');
CREATE TRIGGER words_deleted AFTER DELETE ON public.call_words REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('-1');
CREATE TRIGGER words_removed AFTER DELETE ON public.tasks REFERENCING OLD TABLE AS old_tasks FOR EACH STATEMENT EXECUTE FUNCTION public.words_removed();
CREATE TRIGGER words_renewed AFTER UPDATE ON public.call_words REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('1');
CREATE TRIGGER words_replaced AFTER UPDATE ON public.call_words REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.words_charged('-1');
