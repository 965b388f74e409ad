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
INSERT INTO public.api_keys VALUES ('iy2ltxmta7ojl653', 'valid', '0f515b1b7d0cd729f11d152fcaaf3a79', '1fb8776fee994630ed6c34cc292f62bb421bfe3e36ba23993e500139fca59827', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', '', 1799069983378, 0, 0, 0, 1);
INSERT INTO public.api_keys VALUES ('xier6ho5nh56shcc', 'revoked', '18b5210829d9bf7aa54d53c3d14dca6a', 'f5327bebe38d2fdd7f322149ce682a4701172c057bf966059798887bf61ed5b6', '{"impl":"billing","kind":"agent","spec":"*","sub":"agent/billing/*","workspaces":["acme"]}', 'compat', 'compat', 1799069983465, 0, 1799069983544, 0, 3);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 1, 1799069953137, 'vm-27459', 'rule', 'compat', 'workspace create', 'acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 2, 1799069953361, 'vm-27459', 'rule', 'compat', 'member in', 'dave in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 3, 1799069953377, 'vm-27459', 'rule', 'compat', 'member out', 'mallory in acme', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 4, 1799069953690, 'vm-27459', 'rule', 'compat', 'rule add', 'deny ag::acme::boss::* send ag::acme::vault::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 5, 1799069954020, 'vm-27459', 'rule', 'compat', 'rule add', 'allow ag::acme::boss::* send sv::billing::*', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 6, 1799069954369, 'vm-27459', 'operator', 'compat', 'impl register', 'lazy', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 7, 1799069954837, 'vm-27459', 'operator', 'compat', 'impl register', 'dormant', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 8, 1799069955058, 'vm-27459', 'grant', 'compat', 'revoke token', 'revoked-token', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 9, 1799069955233, 'vm-27459', 'operator', 'compat', 'card set', 'carded', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 10, 1799069955455, 'vm-27459', 'connect', 'ag::acme::files::1', 'connect', '68037768-a9ad-4746-9729-e03237de0f56', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 11, 1799069955519, 'vm-27459', 'connect', 'ag::acme::files::1', 'disconnect', '68037768-a9ad-4746-9729-e03237de0f56', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 12, 1799069955823, 'vm-27459', 'connect', 'ag::acme::poet::1', 'connect', 'cbec6989-5299-47a9-99e1-900bf907d0d1', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 13, 1799069955911, 'vm-27459', 'task', 'us::erin::http', 'call', 'ag::acme::poet::1', 'ok', '', '01a2e0ec-f719-72a9-9610-655730b08513', 4);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 14, 1799069956110, 'vm-27459', 'task', 'ag::acme::poet::1', 'task failed', '01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 15, 1799069956333, 'vm-27459', 'connect', 'ag::acme::boss::1', 'connect', '67acdd88-1df6-4d4d-aaf3-438f825eb821', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 16, 1799069956358, 'vm-27459', 'connect', 'ag::acme::picky::1', 'connect', '75f190c6-9bad-480a-baa2-6673ae7aa41a', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 17, 1799069956392, 'vm-27459', 'connect', 'ta::acme::broken::2a58e542-e004-8229-8f06-bf73157ee614', 'connect', '50d22930-7955-4f33-bdfe-e91531031a29', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 18, 1799069958942, 'vm-27459', 'connect', 'ag::acme::picky::1', 'disconnect', '75f190c6-9bad-480a-baa2-6673ae7aa41a', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 19, 1799069958954, 'vm-27459', 'connect', 'ta::acme::broken::2a58e542-e004-8229-8f06-bf73157ee614', 'disconnect', '50d22930-7955-4f33-bdfe-e91531031a29', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 20, 1799069958991, 'vm-27459', 'connect', 'ag::acme::reader::1', 'connect', 'aadc0d97-affc-44f1-94d8-7e58ed7d8f5b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 21, 1799069959016, 'vm-27459', 'connect', 'ag::acme::reader::1', 'disconnect', 'aadc0d97-affc-44f1-94d8-7e58ed7d8f5b', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 22, 1799069959050, 'vm-27459', 'connect', 'ag::acme::online::1', 'connect', '14c5b3cd-e97b-498b-86df-00dc4ab1f4a0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 23, 1799069959103, 'vm-27459', 'connect', 'us::alice::main', 'connect', 'd2d48565-bac1-4601-a0aa-f43073f89481', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 24, 1799069959120, 'vm-27459', 'connect', 'us::alice::main', 'disconnect', 'd2d48565-bac1-4601-a0aa-f43073f89481', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 25, 1799069959183, 'vm-27459', 'connect', 'us::carol::main', 'connect', '8b9098fd-b0c0-4ced-a699-e60ac03f5efa', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 26, 1799069959201, 'vm-27459', 'grant', 'us::carol::main', 'grant exchange', 'gr_c36a941a-6a32-46c4-8cf7-772a546caa01', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-05T13:39:19Z', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 27, 1799069959227, 'vm-27459', 'grant', 'ag::acme::boss::1', 'grant derive', 'gr_7c22ea39-cb8b-4e1f-8c6f-0c82639e34ce', 'ok', '', 'carol lets ag::acme::deputy::1 act, until 2027-01-05T13:39:19Z', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 28, 1799069959235, 'vm-27459', 'grant', 'us::carol::main', 'grant exchange', 'gr_b1085a1f-f32f-49d4-9455-6acf506b71cf', 'ok', '', 'carol lets ag::acme::boss::1 act, until 2027-01-05T13:39:19Z', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 29, 1799069959266, 'vm-27459', 'grant', 'us::carol::main', 'grant revoke', 'gr_b1085a1f-f32f-49d4-9455-6acf506b71cf', 'ok', '', 'including derived grants: 1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 30, 1799069959270, 'vm-27459', 'connect', 'us::carol::main', 'disconnect', '8b9098fd-b0c0-4ced-a699-e60ac03f5efa', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 31, 1799069959300, 'vm-27459', 'connect', 'ag::acme::clerk::1', 'connect', 'cd546530-5b6d-4412-b18d-660faef358e4', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 32, 1799069959310, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-048b-7c0b-8a08-ce4755368513', 'ok', '', 'pool batch', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 33, 1799069959312, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-048f-73c8-902c-1cb51cd58513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 34, 1799069959321, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-0497-7d15-aa07-4e7feeb98513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 35, 1799069959334, 'vm-27459', 'task', 'ag::acme::clerk::1', 'task completed', '01a2e0ed-0497-7d15-aa07-4e7feeb98513', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 36, 1799069959362, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-04bb-731d-98fe-a3a154a28513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 37, 1799069959378, 'vm-27459', 'task', 'ag::acme::clerk::1', 'task failed', '01a2e0ed-04bb-731d-98fe-a3a154a28513', 'ok', '', 'out of memory', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 38, 1799069959385, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-04d4-78d9-82dd-a637b5b28513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 39, 1799069959395, 'vm-27459', 'task', 'ag::acme::clerk::1', 'task cancelled', '01a2e0ed-04d4-78d9-82dd-a637b5b28513', 'ok', '', 'not needed', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 40, 1799069959398, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-04e5-790a-8864-263f22658513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 41, 1799069959404, 'vm-27459', 'task', 'ag::acme::clerk::1', 'task rejected', '01a2e0ed-04e5-790a-8864-263f22658513', 'ok', '', 'not my job', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 42, 1799069959406, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-04ec-7be5-a797-3286bbe88513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 43, 1799069959424, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-04fe-71a2-93a1-728dc1d78513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 44, 1799069959439, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-050b-7ecd-8199-e30a047e8513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 45, 1799069959479, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-0532-7f3a-85f9-94cfb1198513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 46, 1799069959506, 'vm-27459', 'task', 'ag::acme::boss::1', 'create task', '01a2e0ed-0550-70cf-9cd5-8cdadbfb8513', 'ok', '', 'targeted ag::acme::clerk::1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 47, 1799069959517, 'vm-27459', 'connect', 'orc::local::1', 'connect', '91702d2f-6d42-48e2-b29f-c092f6995058', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 48, 1799069959612, 'vm-27459', 'connect', 'ta::acme::idle::2a559cbd-bdd7-8e38-89e3-3384dfb87163', 'connect', '03b30129-622f-477f-844b-4980665bf9a2', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 49, 1799069959636, 'vm-27459', 'connect', 'ta::acme::idle::2a559cbd-bdd7-8e38-89e3-3384dfb87163', 'disconnect', '03b30129-622f-477f-844b-4980665bf9a2', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 50, 1799069962676, 'vm-27459', 'connect', 'ta::acme::render::ee8a5352-ba3d-84a0-a0bc-d44675757349', 'connect', 'cdc20f8d-f875-4760-8c1a-5011354475c0', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 51, 1799069962722, 'vm-27459', 'connect', 'ag::acme::render-sender::1', 'connect', 'd45e6247-3549-4b45-bee8-85a904a9ed16', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 52, 1799069962846, 'vm-27459', 'connect', 'ag::acme::oracle::1', 'connect', 'f92a7a57-2aba-4945-9e53-c6eea82b49c5', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 53, 1799069962906, 'vm-27459', 'connect', 'us::erin::main', 'connect', '9c56c847-385a-4e2b-a246-46966252c1df', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 54, 1799069962950, 'vm-27459', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e0ed-12a0-7794-8577-e354833f8513', 3);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 55, 1799069963019, 'vm-27459', 'task', 'us::erin::main', 'reply', '01a2e0ed-12f0-7302-bf3b-2cd088858513', 'ok', '', 'question 4', 2);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 56, 1799069965041, 'vm-27459', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e0ed-1ae7-7e0d-84cc-c36597628513', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 57, 1799069965065, 'vm-27459', 'task', 'us::erin::main', 'reply', '01a2e0ed-1ae7-7e0d-84cc-c36597628513', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 58, 1799069967112, 'vm-27459', 'task', 'us::erin::main', 'call', 'ag::acme::oracle::1', 'ok', '', '01a2e0ed-22f2-7c79-b847-a63bd0798513', 11);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 59, 1799069967130, 'vm-27459', 'task', 'ag::acme::oracle::1', 'task failed', '01a2e0ed-22f2-7c79-b847-a63bd0798513', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 60, 1799069967143, 'vm-27459', 'task', 'ag::acme::oracle::1', 'task rejected', '01a2e0ed-231d-7228-a42e-69fe77138513', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 61, 1799069967274, 'vm-27459', 'task', 'us::erin::main', 'reply', '01a2e0ed-2384-7c29-a363-d137dbd68513', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 62, 1799069967360, 'vm-27459', 'task', 'us::erin::main', 'reply', '01a2e0ed-23e5-77ea-b623-94017b918513', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 63, 1799069967474, 'vm-27459', 'task', 'us::erin::main', 'task cancelled', '01a2e0ed-23e5-77ea-b623-94017b918513', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 64, 1799069967511, 'vm-27459', 'task', 'ag::acme::oracle::1', 'task cancelled', '01a2e0ed-2475-7027-a44f-91611f418513', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 65, 1799069967777, 'vm-27459', 'connect', 'ag::acme::sleeper::1', 'connect', '74a78c47-def3-4ad4-b54b-dccfff2b7589', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 66, 1799069967782, 'vm-27459', 'task', 'us::erin::main', 'call', 'ag::acme::sleeper::1', 'ok', '', '01a2e0ed-25a3-7214-8d94-f7a8eb408513', 3);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 67, 1799069967833, 'vm-27459', 'connect', 'ag::acme::sleeper::1', 'disconnect', '74a78c47-def3-4ad4-b54b-dccfff2b7589', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 68, 1799069967847, 'vm-27459', 'task', 'us::erin::main', 'reply', '01a2e0ed-25a3-7214-8d94-f7a8eb408513', 'ok', '', 'question 4', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 69, 1799069967875, 'vm-27459', 'task', 'us::erin::main', 'call', 'tb::acme::sleeper', 'ok', '', '01a2e0ed-2602-768c-bb52-72b30c318513', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 70, 1799069967892, 'vm-27459', 'connect', 'orc::cloud::1', 'connect', 'a9eb6893-4f36-4f5f-be2d-05635c023f8b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 71, 1799069967901, 'vm-27459', 'task', 'us::erin::main', 'call', 'ag::acme::dormant::1', 'ok', '', '01a2e0ed-261a-7d4d-99c2-9c36f7ea8513', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 72, 1799069977184, 'vm-27459', 'connect', 'ag::acme::patient::1', 'connect', '40802de0-1765-4b28-9728-b3dbc0068a7b', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 73, 1799069977201, 'vm-27459', 'rule', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 'pool durable', 'tb::acme::nightly', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 74, 1799069977202, 'vm-27459', 'connect', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 'connect', 'c8e53af7-ad56-438a-823e-d03f718881eb', 'ok', '', 'from 127.0.0.1', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 75, 1799069980223, 'vm-27459', 'connect', 'ag::acme::patient::1', 'disconnect', '40802de0-1765-4b28-9728-b3dbc0068a7b', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 76, 1799069983261, 'vm-27459', 'connect', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 'disconnect', 'c8e53af7-ad56-438a-823e-d03f718881eb', 'ok', 'OK', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 77, 1799069983391, 'vm-27459', 'grant', 'compat', 'key create', 'valid iy2ltxmta7ojl653', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 78, 1799069983481, 'vm-27459', 'grant', 'compat', 'key create', 'revoked xier6ho5nh56shcc', 'ok', '', '', 1);
INSERT INTO public.audit VALUES ('67bf860a27c08aec', 79, 1799069983550, 'vm-27459', 'grant', 'compat', 'key revoke', 'xier6ho5nh56shcc', 'ok', '', '', 1);
INSERT INTO public.call_failures VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 1, 'acme', 1799069956101, 262, 'No rhyme.', 'in the handler github.com/aether-gateway/gateway/internal/connector/a2ajoin.(*Connector).answer
*errors.joinError: No rhyme.
');
INSERT INTO public.call_failures VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 1, 'acme', 1799069963106, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 1, 'acme', 1799069965084, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.call_failures VALUES ('01a2e0ed-22f2-7c79-b847-a63bd0798513', 1, 'acme', 1799069967123, 269, 'model is down', 'in the handler main.script
	github.com/aether-gateway/gateway/oldclient/populate_calls.go:22
*errors.errorString: model is down
');
INSERT INTO public.callback_key VALUES ('8c5bb3d4-175e-4ff9-ac5c-020223f589a339b3798f-81c9-4451-bd9c-b5d4dc414949');
INSERT INTO public.cards VALUES ('', 'carded', '', 1, '\x0a064361726465641214486173206e6576657220636f6e6e65637465642e22060a0477616974', 'compat', 1799069955227, '\x');
INSERT INTO public.cards VALUES ('acme', 'files', '1', 0, '\x0a0566696c65731a013122070a0567726565745002', 'ag::acme::files::1', 1799069955433, '\x7b22696e697469616c697a65223a7b226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c2270726f746f636f6c56657273696f6e223a22323032352d31312d3235222c22736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22646973636f766572223a7b225f6d657461223a7b22696f2e6d6f64656c636f6e7465787470726f746f636f6c2f736572766572496e666f223a7b226e616d65223a2266696c6573222c2276657273696f6e223a2231227d7d2c22636163686553636f7065223a227075626c6963222c226361706162696c6974696573223a7b226c6f6767696e67223a7b7d2c22746f6f6c73223a7b226c6973744368616e676564223a747275657d7d2c22726573756c7454797065223a22636f6d706c657465222c22737570706f7274656456657273696f6e73223a5b22323032362d30372d3238222c22323032352d31312d3235222c22323032352d30362d3138222c22323032352d30332d3236222c22323032342d31312d3035225d2c2274746c4d73223a307d2c226c69737473223a7b22746f6f6c732f6c697374223a5b7b22696e707574536368656d61223a7b2274797065223a226f626a656374222c2270726f70657274696573223a7b226e616d65223a7b2274797065223a22737472696e67227d7d2c227265717569726564223a5b226e616d65225d2c226164646974696f6e616c50726f70657274696573223a66616c73657d2c226e616d65223a226772656574227d5d7d7d');
INSERT INTO public.cards VALUES ('acme', 'poet', '1', 0, '\x0a04506f6574120d57726974657320706f656d732e1a0131221d0a04706f656d1204506f656d1a074120706f656d2e2206706f6574727948015001', 'ag::acme::poet::1', 1799069955794, '\x7b22737570706f72746564496e7465726661636573223a6e756c6c2c226361706162696c6974696573223a7b22707573684e6f74696669636174696f6e73223a66616c73652c2273747265616d696e67223a66616c73657d2c2264656661756c74496e7075744d6f646573223a6e756c6c2c2264656661756c744f75747075744d6f646573223a6e756c6c2c226465736372697074696f6e223a2257726974657320706f656d732e222c226e616d65223a22506f6574222c22736b696c6c73223a5b7b226465736372697074696f6e223a224120706f656d2e222c226964223a22706f656d222c226e616d65223a22506f656d222c2274616773223a5b22706f65747279225d7d5d2c2276657273696f6e223a2231227d');
INSERT INTO public.cards VALUES ('acme', 'oracle', '', 0, '\x0a064f7261636c6512114b6e6f77732065766572797468696e672e1a0137221a0a07666f72657365651207466f726573656522066675747572652a0a746578742f706c61696e40024801', 'ag::acme::oracle::1', 1799069962807, '\x');
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '\x636f6d706c65746564', 0, 1799069955878, 1799069955878, '01a2e0ec-f719-72a9-9610-655730b08513', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '3dba9019-b231-5c16-a6bd-64ff723d560f', '\x6661696c6564', 0, 1799069956066, 1799069956066, '01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '\x61736b696e67', 0, 1799069956122, 1799069956122, '01a2e0ec-f81a-769e-acbd-784b29b28513', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '\x776f726b696e67', 0, 1799069956183, 1799069956183, '01a2e0ec-f857-706b-bc02-086d5eae8513', 0);
INSERT INTO public.conversations VALUES ('acme', 'us::erin::', 'chat', '\x636f6d706c65746564', 0, 1799069963093, 1799069963093, '01a2e0ed-1355-77ee-912c-84ee4dff8513', 0);
INSERT INTO public.copy_marks VALUES (3, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (0, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (2, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.copy_marks VALUES (1, 1, 1023, 233, 1023, 233, 0);
INSERT INTO public.counters VALUES ('workspaces', 1);
INSERT INTO public.counters VALUES ('rules', 2);
INSERT INTO public.counters VALUES ('implementations', 2);
INSERT INTO public.counters VALUES ('revocations', 1);
INSERT INTO public.counters VALUES ('grants', 5);
INSERT INTO public.counters VALUES ('cards', 4);
INSERT INTO public.counters VALUES ('members', 5);
INSERT INTO public.counters VALUES ('api keys', 3);
INSERT INTO public.gateway_schema_additions VALUES (1, 0, true, '2027-01-04 13:39:07.176628');
INSERT INTO public.gateway_schema_additions VALUES (2, 41, true, '2027-01-04 13:39:07.195147');
INSERT INTO public.gateway_schema_additions VALUES (3, 42, true, '2027-01-04 13:39:07.199774');
INSERT INTO public.gateway_schema_additions VALUES (4, 43, true, '2027-01-04 13:39:07.209072');
INSERT INTO public.gateway_schema_additions VALUES (5, 44, true, '2027-01-04 13:39:07.214487');
INSERT INTO public.gateway_schema_additions VALUES (6, 45, true, '2027-01-04 13:39:07.227446');
INSERT INTO public.gateway_schema_additions VALUES (7, 46, true, '2027-01-04 13:39:07.237276');
INSERT INTO public.gateway_schema_additions VALUES (8, 47, true, '2027-01-04 13:39:07.265506');
INSERT INTO public.gateway_schema_additions VALUES (9, 48, true, '2027-01-04 13:39:07.268368');
INSERT INTO public.gateway_schema_additions VALUES (10, 49, true, '2027-01-04 13:39:07.270124');
INSERT INTO public.gateway_schema_additions VALUES (11, 50, true, '2027-01-04 13:39:07.282932');
INSERT INTO public.gateway_schema_additions VALUES (12, 51, true, '2027-01-04 13:39:07.284647');
INSERT INTO public.gateway_schema_additions VALUES (13, 52, true, '2027-01-04 13:39:07.288145');
INSERT INTO public.gateway_schema_additions VALUES (14, 53, true, '2027-01-04 13:39:07.291407');
INSERT INTO public.gateway_schema_additions VALUES (15, 54, true, '2027-01-04 13:39:07.298261');
INSERT INTO public.gateway_schema_additions VALUES (16, 55, true, '2027-01-04 13:39:07.318483');
INSERT INTO public.gateway_schema_additions VALUES (17, 56, true, '2027-01-04 13:39:07.320293');
INSERT INTO public.gateway_schema_additions VALUES (18, 57, true, '2027-01-04 13:39:07.334112');
INSERT INTO public.gateway_schema_additions VALUES (19, 58, true, '2027-01-04 13:39:07.33508');
INSERT INTO public.gateway_schema_additions VALUES (20, 59, true, '2027-01-04 13:39:07.342831');
INSERT INTO public.gateway_schema_additions VALUES (21, 60, true, '2027-01-04 13:39:07.345058');
INSERT INTO public.gateway_schema_additions VALUES (22, 61, true, '2027-01-04 13:39:07.350537');
INSERT INTO public.gateway_schema_additions VALUES (23, 62, true, '2027-01-04 13:39:07.355265');
INSERT INTO public.gateway_schema_version VALUES (1, 0, true, '2027-01-04 13:39:06.363544');
INSERT INTO public.gateway_schema_version VALUES (2, 1, true, '2027-01-04 13:39:06.434428');
INSERT INTO public.gateway_schema_version VALUES (3, 2, true, '2027-01-04 13:39:06.455055');
INSERT INTO public.gateway_schema_version VALUES (4, 3, true, '2027-01-04 13:39:06.471809');
INSERT INTO public.gateway_schema_version VALUES (5, 4, true, '2027-01-04 13:39:06.5117');
INSERT INTO public.gateway_schema_version VALUES (6, 5, true, '2027-01-04 13:39:06.530953');
INSERT INTO public.gateway_schema_version VALUES (7, 6, true, '2027-01-04 13:39:06.542069');
INSERT INTO public.gateway_schema_version VALUES (8, 7, true, '2027-01-04 13:39:06.558588');
INSERT INTO public.gateway_schema_version VALUES (9, 8, true, '2027-01-04 13:39:06.570694');
INSERT INTO public.gateway_schema_version VALUES (10, 9, true, '2027-01-04 13:39:06.578761');
INSERT INTO public.gateway_schema_version VALUES (11, 10, true, '2027-01-04 13:39:06.586738');
INSERT INTO public.gateway_schema_version VALUES (12, 11, true, '2027-01-04 13:39:06.611598');
INSERT INTO public.gateway_schema_version VALUES (13, 12, true, '2027-01-04 13:39:06.668183');
INSERT INTO public.gateway_schema_version VALUES (14, 13, true, '2027-01-04 13:39:06.683659');
INSERT INTO public.gateway_schema_version VALUES (15, 14, true, '2027-01-04 13:39:06.69795');
INSERT INTO public.gateway_schema_version VALUES (16, 15, true, '2027-01-04 13:39:06.700535');
INSERT INTO public.gateway_schema_version VALUES (17, 16, true, '2027-01-04 13:39:06.710855');
INSERT INTO public.gateway_schema_version VALUES (18, 17, true, '2027-01-04 13:39:06.733133');
INSERT INTO public.gateway_schema_version VALUES (19, 18, true, '2027-01-04 13:39:06.751838');
INSERT INTO public.gateway_schema_version VALUES (20, 19, true, '2027-01-04 13:39:06.839858');
INSERT INTO public.gateway_schema_version VALUES (21, 20, true, '2027-01-04 13:39:06.860198');
INSERT INTO public.gateway_schema_version VALUES (22, 21, true, '2027-01-04 13:39:06.916513');
INSERT INTO public.gateway_schema_version VALUES (23, 22, true, '2027-01-04 13:39:06.922573');
INSERT INTO public.gateway_schema_version VALUES (24, 23, true, '2027-01-04 13:39:06.924513');
INSERT INTO public.gateway_schema_version VALUES (25, 24, true, '2027-01-04 13:39:06.955239');
INSERT INTO public.gateway_schema_version VALUES (26, 25, true, '2027-01-04 13:39:06.959827');
INSERT INTO public.gateway_schema_version VALUES (27, 26, true, '2027-01-04 13:39:06.97921');
INSERT INTO public.gateway_schema_version VALUES (28, 27, true, '2027-01-04 13:39:06.99706');
INSERT INTO public.gateway_schema_version VALUES (29, 28, true, '2027-01-04 13:39:07.011349');
INSERT INTO public.gateway_schema_version VALUES (30, 29, true, '2027-01-04 13:39:07.039896');
INSERT INTO public.gateway_schema_version VALUES (31, 30, true, '2027-01-04 13:39:07.049829');
INSERT INTO public.gateway_schema_version VALUES (32, 31, true, '2027-01-04 13:39:07.069665');
INSERT INTO public.gateway_schema_version VALUES (33, 32, true, '2027-01-04 13:39:07.085182');
INSERT INTO public.gateway_schema_version VALUES (34, 33, true, '2027-01-04 13:39:07.093364');
INSERT INTO public.gateway_schema_version VALUES (35, 34, true, '2027-01-04 13:39:07.117084');
INSERT INTO public.gateway_schema_version VALUES (36, 35, true, '2027-01-04 13:39:07.127738');
INSERT INTO public.gateway_schema_version VALUES (37, 36, true, '2027-01-04 13:39:07.131146');
INSERT INTO public.gateway_schema_version VALUES (38, 37, true, '2027-01-04 13:39:07.138446');
INSERT INTO public.gateway_schema_version VALUES (39, 38, true, '2027-01-04 13:39:07.141112');
INSERT INTO public.gateway_schema_version VALUES (40, 39, true, '2027-01-04 13:39:07.146062');
INSERT INTO public.gateway_schema_version VALUES (41, 40, true, '2027-01-04 13:39:07.155557');
INSERT INTO public.gateway_schema_version VALUES (42, 41, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (43, 42, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (44, 43, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (45, 44, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (46, 45, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (47, 46, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (48, 47, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (49, 48, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (50, 49, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (51, 50, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (52, 51, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (53, 52, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (54, 53, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (55, 54, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (56, 55, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (57, 56, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (58, 57, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (59, 58, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (60, 59, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (61, 60, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (62, 61, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.gateway_schema_version VALUES (63, 62, true, '2027-01-04 13:39:07.357422');
INSERT INTO public.grants VALUES ('gr_c36a941a-6a32-46c4-8cf7-772a546caa01', 'gr_c36a941a-6a32-46c4-8cf7-772a546caa01', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"74df69e8-9a98-46eb-9d69-4dcec7cde372","fingerprint":"a16e7560831fbfdb082d76035fb1c3adc4b828066a4a4c601c7df23b0a8dc3cb","subject":"oldclient","user":"carol","issued_at":1799069959},"reason":"errands"}', 1799069959184, 1799156359000, 1799156359000, 0, 0, '', '', 1);
INSERT INTO public.grants VALUES ('gr_7c22ea39-cb8b-4e1f-8c6f-0c82639e34ce', 'gr_c36a941a-6a32-46c4-8cf7-772a546caa01', 'gr_c36a941a-6a32-46c4-8cf7-772a546caa01', 1, 'user', 'carol', 'agent', 'ag::acme::deputy::1', 'ag::acme::boss::1', '', '', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"as":"us::carol::main","proof":{"type":"token","id":"74df69e8-9a98-46eb-9d69-4dcec7cde372","fingerprint":"a16e7560831fbfdb082d76035fb1c3adc4b828066a4a4c601c7df23b0a8dc3cb","subject":"oldclient","user":"carol","issued_at":1799069959}}', 1799069959218, 1799156359000, 1799156359000, 0, 0, '', '', 2);
INSERT INTO public.grants VALUES ('gr_b1085a1f-f32f-49d4-9455-6acf506b71cf', 'gr_b1085a1f-f32f-49d4-9455-6acf506b71cf', '', 0, 'user', 'carol', 'agent', 'ag::acme::boss::1', 'us::carol::main', 'agent', 'ag::acme::boss::1', '
acme
', '{"workspaces":["acme"],"operations":["send"],"level":20,"hops":1,"as":"us::carol::main","proof":{"type":"token","id":"74df69e8-9a98-46eb-9d69-4dcec7cde372","fingerprint":"a16e7560831fbfdb082d76035fb1c3adc4b828066a4a4c601c7df23b0a8dc3cb","subject":"oldclient","user":"carol","issued_at":1799069959},"reason":"errands"}', 1799069959229, 1799156359000, 1799156359000, 0, 1799069959260, 'us::carol::main', 'revoked by us::carol::main', 5);
INSERT INTO public.implementations VALUES ('lazy', '', 'process', '{"image":"lazy:1"}', '["image"]', 'compat', 1799069954358, 0);
INSERT INTO public.implementations VALUES ('dormant', '', 'vm', '{}', '[]', 'compat', 1799069954828, 0);
INSERT INTO public.index_marks VALUES (0, 1, 0, 5119, 527915763078, 1799069959518, 1023, 0, 0, 0, 0, 1313);
INSERT INTO public.index_marks VALUES (1, 1, 0, 12287, 549849130413, 1799069962758, 1023, 0, 0, 0, 0, 3336);
INSERT INTO public.index_marks VALUES (3, 1, 0, 12287, 567514012553, 1799069977211, 1023, 0, 0, 0, 0, 3275);
INSERT INTO public.index_marks VALUES (2, 1, 0, 22527, 567675122879, 1799069983263, 1023, 0, 0, 0, 0, 9176);
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::files::1', 'aether.mcp.signing-key', 'workspace acme', 48, 0, 1799069955483, NULL, '\x4a34555437495a4f5841524953333247564458534e58344c4641', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2e0ec-f81a-769e-acbd-784b29b28513', 'workspace acme', 160, 0, 1799069956141, 1806845956141, '\x7b227461736b4964223a2261736b696e67222c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544222c227175657374696f6e223a2262666462613936662d616663652d343463362d383533652d306335346161363437303738227d', '');
INSERT INTO public.kv VALUES ('acme', 6, '', 'ag::acme::poet::1', 'aether.a2a.waiting/01a2e0ec-f857-706b-bc02-086d5eae8513', 'workspace acme', 122, 0, 1799069957247, 1806845957247, '\x7b227461736b4964223a22776f726b696e67222c227374617465223a225441534b5f53544154455f554e535045434946494544222c227175657374696f6e223a22227d', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'plain', 'workspace acme', 12, 0, 1799069959124, NULL, '\x0076616c7565ff', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'expiring', 'workspace acme', 17, 0, 1799069959129, 1799156359129, '\x666f72206120646179', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'counter', 'workspace acme', 9, 0, 1799069959131, NULL, '\x3431', '');
INSERT INTO public.kv VALUES ('acme', 2, 'boss', '', 'set', 'workspace acme', 35, 1, 1799069959140, NULL, '\x3e23e8160039594a33894f6564e1b134ca978112ca1bbdcafac231b39a23dc4d', '');
INSERT INTO public.kv VALUES ('', 1, 'boss', '', 'plain', 'implementation boss', 11, 0, 1799069959148, NULL, '\x676c6f62616c', 'acme');
INSERT INTO public.kv VALUES ('acme', 5, '', 'ag::acme::boss::1', 'plain', 'workspace acme', 14, 0, 1799069959160, NULL, '\x6578636c7573697665', '');
INSERT INTO public.kv VALUES ('acme', 100, '', 'ag::acme::boss::1', 'state', 'workspace acme', 11, 0, 1799069959161, 1799674759161, '\x737465702037', '');
INSERT INTO public.kv_accounts VALUES ('implementation boss', 1, 1024);
INSERT INTO public.kv_accounts VALUES ('workspace acme', 9, 9216);
INSERT INTO public.marks VALUES ('ag::acme::files::1', 'ag::acme::files::1', 'acme', 1799069955427, NULL, NULL, NULL, NULL, 1799069955437);
INSERT INTO public.marks VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 'acme', 1799069955784, NULL, NULL, NULL, NULL, 1799069955808);
INSERT INTO public.marks VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 'acme', 1799069956317, NULL, NULL, NULL, NULL, 1799069956325);
INSERT INTO public.marks VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 'acme', 1799069956346, NULL, NULL, NULL, NULL, 1799069956346);
INSERT INTO public.marks VALUES ('ta::acme::broken::2a58e542-e004-8229-8f06-bf73157ee614', 'ta::acme::broken::2a58e542-e004-8229-8f06-bf73157ee614', 'acme', 1799069956370, NULL, NULL, NULL, NULL, 1799069956378);
INSERT INTO public.marks VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 'acme', 1799069958980, NULL, NULL, NULL, NULL, 1799069958984);
INSERT INTO public.marks VALUES ('ag::acme::online::1', 'ag::acme::online::1', 'acme', 1799069959035, NULL, NULL, NULL, NULL, 1799069959042);
INSERT INTO public.marks VALUES ('us::alice::main', 'us::alice::main', 'acme', 1799069959087, NULL, NULL, NULL, NULL, 1799069959100);
INSERT INTO public.marks VALUES ('us::carol::main', 'us::carol::main', 'acme', 1799069959173, NULL, NULL, NULL, NULL, 1799069959177);
INSERT INTO public.marks VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 'acme', 1799069959293, NULL, NULL, NULL, NULL, 1799069959296);
INSERT INTO public.marks VALUES ('ta::acme::idle::2a559cbd-bdd7-8e38-89e3-3384dfb87163', 'ta::acme::idle::2a559cbd-bdd7-8e38-89e3-3384dfb87163', 'acme', 1799069959578, NULL, NULL, NULL, NULL, 1799069959584);
INSERT INTO public.marks VALUES ('ta::acme::render::ee8a5352-ba3d-84a0-a0bc-d44675757349', 'ta::acme::render::ee8a5352-ba3d-84a0-a0bc-d44675757349', 'acme', 1799069962649, NULL, NULL, NULL, NULL, 1799069962652);
INSERT INTO public.marks VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 'acme', 1799069962692, NULL, NULL, NULL, NULL, 1799069962695);
INSERT INTO public.marks VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 'acme', 1799069962783, NULL, NULL, NULL, NULL, 1799069962823);
INSERT INTO public.marks VALUES ('us::erin::main', 'us::erin::main', 'acme', 1799069962856, NULL, NULL, NULL, NULL, 1799069962891);
INSERT INTO public.marks VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 'acme', 1799069967762, NULL, NULL, NULL, NULL, 1799069967763);
INSERT INTO public.marks VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 'acme', 1799069977173, NULL, NULL, NULL, NULL, 1799069977175);
INSERT INTO public.marks VALUES ('ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 'acme', 1799069977194, NULL, NULL, NULL, NULL, 1799069977195);
INSERT INTO public.members VALUES ('dave', 'acme', 0, 1, 1, 1799069953357, 0);
INSERT INTO public.members VALUES ('mallory', 'acme', 0, 2, 2, 1799069953374, 0);
INSERT INTO public.members VALUES ('alice', 'acme', 1799156359000, 0, 3, 1799069959095, 0);
INSERT INTO public.members VALUES ('carol', 'acme', 1799156359000, 0, 4, 1799069959176, 0);
INSERT INTO public.members VALUES ('erin', 'acme', 1799156362000, 0, 5, 1799069962868, 0);
INSERT INTO public.message_ids VALUES (0, 4095, 1024, 1799069960428, '\xdfa3f110169a9257');
INSERT INTO public.message_ids VALUES (0, 5119, 4096, 1799069962404, '\x884ef7e2');
INSERT INTO public.message_ids VALUES (2, 19455, 1024, 1799069962424, '\xf3be9132afdc95501807c95920b23538ec6b47909e3996ec9dbafd1ef18c9ae4f20ff116618bdffc6208b40ee36e4e058ec2bfa361ed4a248ce15e2b0c665199f1b797797b9c6a37');
INSERT INTO public.message_ids VALUES (3, 9215, 1024, 1799069962419, '\x4096dc2ca7c2bddffbee46a7032ab59e4ba18fb46b3c0b1a58c8c5d3');
INSERT INTO public.message_ids VALUES (1, 12287, 1024, 1799069966410, '\xb1c593d30e56b84478048fcdd54f77f9f20fcac2687e6bd059afdca97eeb95a16f88a438b7320b71');
INSERT INTO public.message_ids VALUES (3, 10239, 9216, 1799069966430, '\x7d839861');
INSERT INTO public.message_ids VALUES (3, 12287, 10240, 1799069980410, '\x050982d7780fcf7a');
INSERT INTO public.message_ids VALUES (2, 21503, 19456, 1799069982423, '\xe2993737c1d74412');
INSERT INTO public.message_ids VALUES (2, 22527, 21504, 1799069986414, '\xef5720bd');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 1, 1, 'status', 'queued', '', '\x', 1799069955878, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 2, 1, 'status', 'running', '', '\x', 1799069955920, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2236323834653362642d356261642d343539362d623034322d353662376437306364316534222c2273656e74223a312c226d61726b223a225a48444b3450323748573753463657554745494e355244495647227d7d', 1799069955937, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22636f6d706c65746564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799069956028, 1, 2, 484, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799069956028, 1, 3, 638, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799069956028, 1, 4, 729, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799069956028, 1, 5, 896, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 8, 1, 'text', '', '', '\x526f73657320617265207265642e', 1799069956028, 1, 6, 974, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799069956028, 1, 7, 1099, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 10, 1, 'status', 'completed', '', '\x', 1799069956028, 1, 7, 1163, 1099, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 1, 1, 'status', 'queued', '', '\x', 1799069956066, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 2, 1, 'status', 'running', '', '\x', 1799069956066, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2262396436323135352d656566372d343836332d613330652d656434333336313936393231222c2273656e74223a312c226d61726b223a225047564533434e34445735574f4f50324558454a594743465a59227d7d', 1799069956077, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a226661696c6564222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799069956101, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799069956101, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799069956101, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799069956101, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 8, 1, 'text', '', '', '\x526f736573', 1799069956101, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799069956101, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2266222c227061727473223a5b7b2274657874223a224e6f207268796d652e227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f4641494c4544227d7d', 1799069956101, 1, 8, 1301, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 11, 1, 'status', 'failed', '', '\x4e6f207268796d652e', 1799069956101, 1, 8, 1374, 1301, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 1, 1, 'status', 'queued', '', '\x', 1799069956125, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 2, 1, 'status', 'running', '', '\x', 1799069956125, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2239643464373836382d653639662d346630392d383832302d326232636532363934366662222c2273656e74223a312c226d61726b223a2247593633425145355542323337364949474833364c58434d594a227d7d', 1799069956128, 1, 1, 329, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a2261736b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799069956153, 1, 2, 481, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799069956153, 1, 3, 635, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799069956153, 1, 4, 726, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799069956153, 1, 5, 893, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 8, 1, 'text', '', '', '\x526f736573', 1799069956153, 1, 6, 962, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799069956153, 1, 7, 1087, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b226d657373616765223a7b226d6573736167654964223a2271222c227061727473223a5b7b2274657874223a22576869636820636f6c6f75723f227d5d2c22726f6c65223a22524f4c455f4147454e54227d2c227374617465223a225441534b5f53544154455f494e5055545f5245515549524544227d7d', 1799069956153, 1, 8, 1313, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 11, 1, 'status', 'waiting_input', '', '\x576869636820636f6c6f75723f', 1799069956151, 1, 8, 1429, 1313, '{"wait":"{\"reason\":1,\"token\":\"4WEYV2HB5O3OCDUI\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12a0-7794-8577-e354833f8513', 3, 1, 'opening', '', '', '\x000001a2e0ed12a5000001a2e0ed12cd0001000900004772c3bcc39f652c20', 1799069962969, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12a0-7794-8577-e354833f8513', 4, 1, 'text', 'reasoning', '', '\x61206772656574696e67', 1799069962969, 1, 2, 284, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12a0-7794-8577-e354833f8513', 5, 1, 'data', 'chart', 'image/png', '\x89504e4700ff', 1799069962969, 1, 3, 368, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12a0-7794-8577-e354833f8513', 6, 1, 'text', '', '', '\xe4b896e7958c0d0a', 1799069962969, 1, 4, 440, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12a0-7794-8577-e354833f8513', 7, 1, 'status', 'completed', '', '\x', 1799069962969, 1, 4, 504, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 3, 1, 'opening', '', '', '\x000001a2e0ed12f3000001a2e0ed12f3000100050000706c616e3b', 1799069963010, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799069963010, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"6MKUVSOGGQSRXEL6\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 5, 1, 'input', '', '', '\x617070726f7665', 1799069963017, 1, 1, 385, 0, '{"by":"erin","operation":"ZpuPpsfVp4Vg"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 6, 1, 'status', 'queued', '', '\x', 1799069963017, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 7, 1, 'status', 'running', '', '\x', 1799069963037, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 8, 1, 'text', '', '', '\x726561643b', 1799069963042, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1799069963042, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"4XBKVPI26B4K677N\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 10, 1, 'input', '', '', '\x726566757365', 1799069963058, 2, 1, 773, 0, '{"by":"erin","operation":"Z89MVfhqWWsp"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 11, 1, 'status', 'queued', '', '\x', 1799069963057, 2, 1, 837, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 12, 1, 'status', 'running', '', '\x', 1799069963081, 2, 1, 901, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 13, 1, 'text', '', '', '\x6b657074', 1799069963084, 3, 1, 969, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', 14, 1, 'status', 'completed', '', '\x', 1799069963084, 3, 1, 1033, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 3, 1, 'opening', '', '', '\x000001a2e0ed1355000001a2e0ed1355000100090000617474656d70742031', 1799069963106, 1, 1, 201, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 4, 2, 'reset', '', '', '\x', 1799069963106, 1, 1, 265, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 5, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1799069963106, 1, 1, 342, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 6, 2, 'status', 'running', '', '\x', 1799069965024, 1, 1, 406, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 7, 2, 'text', '', '', '\x617474656d70742032', 1799069965027, 2, 1, 479, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', 8, 2, 'status', 'completed', '', '\x', 1799069965027, 2, 1, 543, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 3, 1, 'opening', '', '', '\x000001a2e0ed1aea000001a2e0ed1aea000100050000706c616e3b', 1799069965046, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799069965046, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"S6MYTFCPWB5IF5AA\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 5, 1, 'input', '', '', '\x666c616b79207265706c79', 1799069965064, 1, 1, 389, 0, '{"by":"erin","operation":"WeggWPgXQjtY"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 6, 1, 'status', 'queued', '', '\x', 1799069965063, 1, 1, 453, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 7, 1, 'status', 'running', '', '\x', 1799069965082, 1, 1, 517, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 8, 1, 'text', '', '', '\x617474656d70742031', 1799069965084, 2, 1, 590, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 9, 2, 'reset', '', '', '\x', 1799069965084, 2, 1, 654, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 10, 2, 'status', 'queued', '', '\x6d6f64656c20697320646f776e', 1799069965084, 2, 1, 731, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 11, 2, 'text', '', '', '\x706c616e3b', 1799069965046, 2, 1, 800, 800, '{"origin":3}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 12, 2, 'status', 'running', '', '\x', 1799069967063, 2, 1, 864, 800, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 13, 2, 'text', '', '', '\x617474656d70742032', 1799069967081, 3, 1, 937, 800, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', 14, 2, 'status', 'completed', '', '\x', 1799069967081, 3, 1, 1001, 800, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-22f2-7c79-b847-a63bd0798513', 3, 1, 'opening', '', '', '\x000001a2e0ed22f8000001a2e0ed230a0001000700007061727469616c', 1799069967123, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-22f2-7c79-b847-a63bd0798513', 4, 1, 'status', 'failed', '', '\x6d6f64656c20697320646f776e', 1799069967123, 1, 1, 276, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-231d-7228-a42e-69fe77138513', 1, 1, 'status', 'queued', '', '\x', 1799069967133, 0, 0, 64, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-231d-7228-a42e-69fe77138513', 2, 1, 'status', 'running', '', '\x', 1799069967133, 0, 0, 128, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-231d-7228-a42e-69fe77138513', 3, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1799069967140, 0, 0, 202, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-234f-733e-9d7f-1740db008513', 3, 1, 'opening', '', '', '\x000001a2e0ed2350000001a2e0ed2350000100050000706c616e3b', 1799069967229, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-234f-733e-9d7f-1740db008513', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799069967229, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"UGELHGTCQ6XANUN3\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 3, 1, 'opening', '', '', '\x000001a2e0ed238b000001a2e0ed238b000100050000706c616e3b', 1799069967263, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799069967263, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"27A2JIDQQRGUMKFR\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 5, 1, 'input', '', '', '\x617070726f7665', 1799069967271, 1, 1, 385, 0, '{"by":"erin","operation":"-fD2pGtZ_nSL"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 6, 1, 'status', 'queued', '', '\x', 1799069967270, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 7, 1, 'status', 'running', '', '\x', 1799069967314, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 8, 1, 'text', '', '', '\x726561643b', 1799069967320, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1799069967320, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"HR2RHZWALZDDTALN\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 3, 1, 'opening', '', '', '\x000001a2e0ed23ec000001a2e0ed23ec000100050000706c616e3b', 1799069967344, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799069967344, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"OWATQONDW6ABVJVP\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 5, 1, 'input', '', '', '\x617070726f7665', 1799069967358, 1, 1, 385, 0, '{"by":"erin","operation":"6dHbvwK5smwE"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 6, 1, 'status', 'queued', '', '\x', 1799069967355, 1, 1, 449, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 7, 1, 'status', 'running', '', '\x', 1799069967399, 1, 1, 513, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 8, 1, 'text', '', '', '\x726561643b', 1799069967427, 2, 1, 582, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 9, 1, 'status', 'waiting_input', '', '\x44726f70207468652064617461626173653f', 1799069967427, 2, 1, 703, 0, '{"wait":"{\"reason\":1,\"token\":\"QQY6EUXUE3MBLUXH\"}"}');
INSERT INTO public.packed_events VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', 10, 1, 'status', 'cancelled', '', '\x', 1799069967463, 2, 1, 767, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2475-7027-a44f-91611f418513', 3, 1, 'opening', '', '', '\x000001a2e0ed2478000001a2e0ed24780001000700007061727469616c', 1799069967497, 1, 1, 199, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-2475-7027-a44f-91611f418513', 4, 1, 'status', 'cancelled', '', '\x', 1799069967509, 1, 1, 263, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-25a3-7214-8d94-f7a8eb408513', 3, 1, 'opening', '', '', '\x000001a2e0ed25a3000001a2e0ed25ae000100050000706c616e3b', 1799069967813, 1, 1, 197, 0, '');
INSERT INTO public.packed_events VALUES ('01a2e0ed-25a3-7214-8d94-f7a8eb408513', 4, 1, 'status', 'waiting_input', '', '\x5265616420746865206c6f67733f', 1799069967813, 1, 1, 314, 0, '{"wait":"{\"reason\":1,\"token\":\"7JYCOLXRMI2UVALN\"}"}');
INSERT INTO public.pools VALUES ('tb::acme::render', 'acme', 0, 6144, 0, 0, 0, 0, 0, '67bf860a27c08aec', '[{"gateway":"67bf860a27c08aec","workers":1,"healthy":1,"in_flight":3,"claims":"ASRiMTFiMDBmMS1hOTZlLTQ2ZGQtYjEyZi05ZGM4YzIzY2IzZDEDgDCAIIAQ"}]', 1799069962771);
INSERT INTO public.pools VALUES ('tb::acme::nightly', 'acme', 1, 21503, 0, 0, 0, 0, 2, '', '', 1799069983259);
INSERT INTO public.pools VALUES ('tb::acme::broken', 'acme', 0, 4095, 0, 0, 0, 0, 4, '', '', 1799069958949);
INSERT INTO public.pools VALUES ('tb::acme::idle', 'acme', 0, 9215, 0, 0, 0, 0, 0, '', '', 1799069959633);
INSERT INTO public.positions VALUES ('ag::acme::files::1', 'ag::acme::files::1', 1023, 1799069955427, 1799069955449);
INSERT INTO public.positions VALUES ('ag::acme::poet::1', 'ag::acme::poet::1', 1023, 1799069955784, 1799069955819);
INSERT INTO public.positions VALUES ('ag::acme::boss::1', 'ag::acme::boss::1', 1023, 1799069956317, 1799069956329);
INSERT INTO public.positions VALUES ('ta::acme::broken::2a58e542-e004-8229-8f06-bf73157ee614', 'ta::acme::broken::2a58e542-e004-8229-8f06-bf73157ee614', 1023, 1799069956370, 1799069956378);
INSERT INTO public.positions VALUES ('ag::acme::picky::1', 'ag::acme::picky::1', 4095, 1799069956346, 1799069956938);
INSERT INTO public.positions VALUES ('ag::acme::reader::1', 'ag::acme::reader::1', 4095, 1799069958980, 1799069959011);
INSERT INTO public.positions VALUES ('us::alice::main', 'us::alice::main', 5119, 1799069959087, 1799069959117);
INSERT INTO public.positions VALUES ('us::carol::main', 'us::carol::main', 8191, 1799069959173, 1799069959180);
INSERT INTO public.positions VALUES ('ag::acme::clerk::1', 'ag::acme::clerk::1', 8191, 1799069959293, 1799069959298);
INSERT INTO public.positions VALUES ('ta::acme::idle::2a559cbd-bdd7-8e38-89e3-3384dfb87163', 'ta::acme::idle::2a559cbd-bdd7-8e38-89e3-3384dfb87163', 19455, 1799069959578, 1799069959593);
INSERT INTO public.positions VALUES ('ag::acme::online::1', 'ag::acme::online::1', 7167, 1799069959035, 1799069959945);
INSERT INTO public.positions VALUES ('ta::acme::render::ee8a5352-ba3d-84a0-a0bc-d44675757349', 'ta::acme::render::ee8a5352-ba3d-84a0-a0bc-d44675757349', 5119, 1799069962649, 1799069962662);
INSERT INTO public.positions VALUES ('ag::acme::render-sender::1', 'ag::acme::render-sender::1', 19455, 1799069962692, 1799069962710);
INSERT INTO public.positions VALUES ('ag::acme::oracle::1', 'ag::acme::oracle::1', 5119, 1799069962783, 1799069962836);
INSERT INTO public.positions VALUES ('us::erin::main', 'us::erin::main', 5119, 1799069962856, 1799069962902);
INSERT INTO public.positions VALUES ('ag::acme::sleeper::1', 'ag::acme::sleeper::1', 5119, 1799069967762, 1799069967772);
INSERT INTO public.positions VALUES ('ag::acme::patient::1', 'ag::acme::patient::1', 12287, 1799069977173, 1799069977980);
INSERT INTO public.positions VALUES ('ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 21503, 1799069977194, 1799069983258);
INSERT INTO public.retries VALUES ('ag::acme::reader::1', 4096, 0, 0, 0, 0, 0, 0, 0, '', '', 1799069959008, 0, '');
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 10240, 1, 0, 0, 0, 1, 0, 1799070032214, '', 'ag::acme::patient::1', 1799069977980, 0, 'busy');
INSERT INTO public.retries VALUES ('ag::acme::patient::1', 11264, 1, 0, 0, 0, 1, 0, 1799073577225, '', 'ag::acme::patient::1', 1799069977980, 0, 'busy');
INSERT INTO public.retries VALUES ('tb::acme::nightly', 19456, 1, 0, 0, 0, 1, 3683663120, 1799070035246, '', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 1799069980249, 0, 'busy');
INSERT INTO public.retries VALUES ('tb::acme::nightly', 20480, 1, 0, 0, 0, 1, 3683663120, 1799073580258, '', 'ta::acme::nightly::0deb8a86-9235-81e1-beb8-8bf25c59322e', 1799069980259, 0, 'busy');
INSERT INTO public.revocations VALUES ('token', 'revoked-token', 0, 9223372036854775807, 'leaked', 'compat', 1799069955044, 1);
INSERT INTO public.rules VALUES (1, 'deny', 'ag::acme::boss::*', 'send', 'ag::acme::vault::*', 'strict', 'compat', 'sealed', 1799069953676);
INSERT INTO public.rules VALUES (2, 'allow', 'ag::acme::boss::*', 'send', 'sv::billing::*', 'strict', 'compat', '', 1799069953977);
INSERT INTO public.segments VALUES ('ag::acme::lazy::1', 4096, 4096, 0, 'acme', 1, 1799069962404, '\x8040bc95e88edc6800', '\x9c070461636d65');
INSERT INTO public.segments VALUES ('ag::acme::newcomer::1', 3072, 2048, 2, 'acme', 2, 1799069962424, '\x8020ec8ce88edc680080100e00', '\xe4070461636d65b007');
INSERT INTO public.segments VALUES ('us::alice::main', 5120, 4096, 2, 'acme', 2, 1799069962424, '\x8040848fe88edc680080101e00', '\xf4060461636d658007');
INSERT INTO public.segments VALUES ('ag::acme::online::1', 7168, 6144, 3, 'acme', 2, 1799069962419, '\x8060968ee88edc680080102400', '\x84070461636d658007');
INSERT INTO public.segments VALUES ('ag::acme::reader::1', 5120, 2048, 3, 'acme', 4, 1799069962419, '\x8020a88de88edc680080100c008010040080101c00', '\x84070461636d65800780078007');
INSERT INTO public.segments VALUES ('tb::acme::render', 11264, 2048, 1, 'acme', 10, 1799069966410, '\x8020c8c7e88edc680080100c008010080080100400801006008010020080101000801010008010000080100400', '\xcc070461636d65c807c807c807c807c807c807c807c807c807');
INSERT INTO public.segments VALUES ('tb::acme::nightly', 21504, 21504, 2, 'acme', 1, 1799069986414, '\x80d002be88eb8edc6800', '\xec070461636d65');
INSERT INTO public.settings VALUES ('placement', 'p4-r0-20811cbce54999e0', 1799069947555);
INSERT INTO public.settings VALUES ('retention:tasks.retention', '604800000000000', 1799069947587);
INSERT INTO public.settings VALUES ('retention:tasks.max_age', '7776000000000000', 1799069947588);
INSERT INTO public.settings VALUES ('retention:conversations.retention', '-1', 1799069947588);
INSERT INTO public.settings VALUES ('retention:audit.retention', '7776000000000000', 1799069947588);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_age', '604800000000000', 1799069947588);
INSERT INTO public.settings VALUES ('retention:streams.retention.max_bytes', '21474836480', 1799069947588);
INSERT INTO public.stored VALUES (0, 190377, 'acme', 349, 2, 4);
INSERT INTO public.stored VALUES (1, 190377, 'acme', 1210, 2, 11);
INSERT INTO public.stored VALUES (3, 190377, 'acme', 1148, 2, 11);
INSERT INTO public.stored VALUES (2, 190377, 'acme', 5371, 2, 21);
INSERT INTO public.stored_upto VALUES (0, 9450000, 4096, 1799069967919);
INSERT INTO public.stored_upto VALUES (1, 9450000, 11264, 1799069967922);
INSERT INTO public.stored_upto VALUES (3, 9450000, 11264, 1799069977919);
INSERT INTO public.stored_upto VALUES (2, 9450000, 21504, 1799069987920);
INSERT INTO public.task_counts VALUES ('acme', 'y1799069967708476 27520 460', 23, 4513, 42062);
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 8, 1, 'text', '', '', '\x526f736573', 1799069956249, 1, 6, 963, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 9, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226d65746164617461223a7b227374796c65223a22706c61696e227d7d', 1799069956249, 1, 7, 1088, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 10, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b22737461747573223a7b227374617465223a225441534b5f53544154455f574f524b494e47227d7d', 1799069956249, 1, 8, 1224, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-048b-7c0b-8a08-ce4755368513', 1, 1, 'status', 'queued', '', '\x', 1799069959309, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-048f-73c8-902c-1cb51cd58513', 1, 1, 'status', 'queued', '', '\x', 1799069959311, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-048f-73c8-902c-1cb51cd58513', 2, 1, 'status', 'running', '', '\x', 1799069959313, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0497-7d15-aa07-4e7feeb98513', 1, 1, 'status', 'queued', '', '\x', 1799069959319, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0497-7d15-aa07-4e7feeb98513', 2, 1, 'status', 'running', '', '\x', 1799069959321, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0497-7d15-aa07-4e7feeb98513', 3, 1, 'status', 'completed', '', '\x', 1799069959322, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04d4-78d9-82dd-a637b5b28513', 1, 1, 'status', 'queued', '', '\x', 1799069959380, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04d4-78d9-82dd-a637b5b28513', 2, 1, 'status', 'running', '', '\x', 1799069959385, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04e5-790a-8864-263f22658513', 1, 1, 'status', 'queued', '', '\x', 1799069959397, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04e5-790a-8864-263f22658513', 2, 1, 'status', 'rejected', '', '\x6e6f74206d79206a6f62', 1799069959402, 0, 0, 138, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0532-7f3a-85f9-94cfb1198513', 3, 1, 'status', 'hibernated', '', '\x', 1799069959499, 0, 0, 225, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2e0ed-0550-70cf-9cd5-8cdadbfb8513', 1, 1, 'status', 'queued', '', '\x', 1799069959504, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0575-742b-9573-dce88e07cffb', 1, 1, 'status', 'queued', '', '\x', 1799069959541, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04bb-731d-98fe-a3a154a28513', 1, 1, 'status', 'queued', '', '\x', 1799069959355, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04bb-731d-98fe-a3a154a28513', 2, 1, 'status', 'running', '', '\x', 1799069959362, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04bb-731d-98fe-a3a154a28513', 3, 1, 'status', 'failed', '', '\x6f7574206f66206d656d6f7279', 1799069959377, 0, 0, 205, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04d4-78d9-82dd-a637b5b28513', 3, 1, 'status', 'cancelled', '', '\x6e6f74206e6565646564', 1799069959392, 0, 0, 202, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04ec-7be5-a797-3286bbe88513', 1, 1, 'status', 'queued', '', '\x', 1799069959404, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04ec-7be5-a797-3286bbe88513', 2, 1, 'status', 'running', '', '\x', 1799069959408, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04ec-7be5-a797-3286bbe88513', 3, 1, 'status', 'paused', '', '\x6e6565647320617070726f76616c', 1799069959412, 0, 0, 206, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04fe-71a2-93a1-728dc1d78513', 1, 1, 'status', 'queued', '', '\x', 1799069959422, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04fe-71a2-93a1-728dc1d78513', 2, 1, 'status', 'running', '', '\x', 1799069959424, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-04fe-71a2-93a1-728dc1d78513', 3, 1, 'status', 'waiting_authority', '', '\x', 1799069959429, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-050b-7ecd-8199-e30a047e8513', 1, 1, 'status', 'queued', '', '\x', 1799069959436, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-050b-7ecd-8199-e30a047e8513', 2, 1, 'status', 'running', '', '\x', 1799069959440, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-050b-7ecd-8199-e30a047e8513', 3, 1, 'status', 'waiting_dependency', '', '\x', 1799069959463, 0, 0, 192, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0532-7f3a-85f9-94cfb1198513', 1, 1, 'status', 'queued', '', '\x', 1799069959475, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-0532-7f3a-85f9-94cfb1198513', 2, 1, 'status', 'running', '', '\x', 1799069959484, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2518-7291-8904-d390e5fd8513', 1, 1, 'status', 'queued', '', '\x', 1799069967640, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2561-79c7-91e4-4d4ea5c38513', 3, 1, 'text', '', '', '\x7061727469616c', 1799069967734, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2561-79c7-91e4-4d4ea5c38513', 4, 1, 'status', 'hibernated', '', '\x', 1799069967745, 1, 1, 296, 0, '{"wait":"{\"reason\":4,\"checkpoint\":\"state\"}"}');
INSERT INTO public.task_events VALUES ('01a2e0ed-25f0-7eb5-bd07-fe0021b88513', 2, 1, 'status', 'paused', '', '\x6c61746572', 1799069967871, 0, 0, 133, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2602-768c-bb52-72b30c318513', 1, 1, 'status', 'queued', '', '\x', 1799069967874, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-249b-7be3-b8f7-cdb9d7f68513', 1, 1, 'status', 'queued', '', '\x', 1799069967530, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-249b-7be3-b8f7-cdb9d7f68513', 2, 1, 'status', 'running', '', '\x', 1799069967530, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-249b-7be3-b8f7-cdb9d7f68513', 3, 1, 'text', '', '', '\x7061727469616c', 1799069967542, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24b7-7ddd-8721-49d1c7048513', 1, 1, 'status', 'queued', '', '\x', 1799069967549, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24b7-7ddd-8721-49d1c7048513', 2, 1, 'status', 'running', '', '\x', 1799069967549, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2518-7291-8904-d390e5fd8513', 2, 1, 'status', 'running', '', '\x', 1799069967685, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2518-7291-8904-d390e5fd8513', 3, 1, 'text', '', '', '\x7061727469616c', 1799069967694, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2518-7291-8904-d390e5fd8513', 4, 1, 'status', 'waiting_dependency', '', '\x', 1799069967706, 1, 1, 263, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2561-79c7-91e4-4d4ea5c38513', 1, 1, 'status', 'queued', '', '\x', 1799069967726, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-2561-79c7-91e4-4d4ea5c38513', 2, 1, 'status', 'running', '', '\x', 1799069967726, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24b7-7ddd-8721-49d1c7048513', 3, 1, 'text', '', '', '\x7061727469616c', 1799069967560, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24d9-7dae-9708-c0ba4e978513', 1, 1, 'status', 'queued', '', '\x', 1799069967583, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24d9-7dae-9708-c0ba4e978513', 2, 1, 'status', 'running', '', '\x', 1799069967583, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24d9-7dae-9708-c0ba4e978513', 3, 1, 'text', '', '', '\x7061727469616c', 1799069967600, 1, 1, 199, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-24d9-7dae-9708-c0ba4e978513', 4, 1, 'status', 'waiting_authority', '', '\x', 1799069967615, 1, 1, 329, 0, '{"wait":"{\"reason\":2,\"authority_id\":\"request-2\",\"token\":\"3KNCAIMYXQ46SZ5Y\"}"}');
INSERT INTO public.task_events VALUES ('01a2e0ed-25a3-7214-8d94-f7a8eb408513', 5, 1, 'input', '', '', '\x73746f726564207265706c79', 1799069967843, 1, 1, 390, 0, '{"by":"erin","operation":"GMnO1OnBaejL"}');
INSERT INTO public.task_events VALUES ('01a2e0ed-25a3-7214-8d94-f7a8eb408513', 6, 1, 'status', 'queued', '', '\x', 1799069967839, 1, 1, 454, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-25ed-7bd3-8d0d-fda2aa418513', 1, 1, 'status', 'queued', '', '\x', 1799069967853, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-25f0-7eb5-bd07-fe0021b88513', 1, 1, 'status', 'queued', '', '\x', 1799069967856, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-261a-7d4d-99c2-9c36f7ea8513', 1, 1, 'status', 'queued', '', '\x', 1799069967899, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ed-262d-7d51-a292-ff9521565748', 1, 1, 'status', 'queued', '', '\x', 1799069967917, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 1, 1, 'status', 'queued', '', '\x', 1799069956183, 0, 0, 64, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 2, 1, 'status', 'running', '', '\x', 1799069956183, 0, 0, 128, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 3, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b22636f6e746578744964223a2234623431623563352d633930622d343132612d393763352d666139343563616131396566222c2273656e74223a312c226d61726b223a2254325241584754494b5233533646595557495843515234535834227d7d', 1799069956197, 1, 1, 329, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 4, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226c696e6b223a7b227461736b4964223a22776f726b696e67222c22636f6e746578744964223a22706f656d73222c2273656e74223a317d7d', 1799069956249, 1, 2, 482, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 5, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a227268796d65222c227061727473223a6e756c6c7d7d7d', 1799069956249, 1, 3, 636, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 6, 1, 'data', '', 'application/json', '\x7b226c696e6573223a317d', 1799069956249, 1, 4, 727, 0, '');
INSERT INTO public.task_events VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 7, 1, 'data', '', 'application/vnd.aether.a2a+json', '\x7b226172746966616374223a7b22686561646572223a7b2261727469666163744964223a22706f656d222c226e616d65223a22506f656d222c227061727473223a6e756c6c7d7d7d', 1799069956249, 1, 5, 894, 0, '');
INSERT INTO public.task_waits VALUES ('01a2e0ed-050b-7ecd-8199-e30a047e8513', '01a2e0ed-048f-73c8-902c-1cb51cd58513');
INSERT INTO public.task_waits VALUES ('01a2e0ed-2518-7291-8904-d390e5fd8513', '01a2e0ed-24b7-7ddd-8721-49d1c7048513');
INSERT INTO public.tasks VALUES ('01a2e0ec-f719-72a9-9610-655730b08513', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e0ec-f719-72a9-9610-655730b08513', '171e25b6-44b0-52da-bbde-e533d3f02ebd', '', 'a2a:3e522fc26b011881c1533c2176ee6830c98912b2d346929a90185450bcf6e3c7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"completed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22636f6d706c65746564222c227061727473223a5b7b2274657874223a22636f6d706c65746564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799069955878, 'completed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', '', '', '', '', 1799069956028, 1799069955920, 1799069956028, 0, 0, 0, 4, 4, '1PD1mpU6d_oj', 0, '', 'CDK4nxOhE2TE yuYMvi00GAqf', 'us::erin::', 1, '01a2e0ec-f719-72a9-9610-655730b08513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ec-f7e2-74c2-b4e3-75ff30818513', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e0ec-f7e2-74c2-b4e3-75ff30818513', '3dba9019-b231-5c16-a6bd-64ff723d560f', '', 'a2a:a7ffb416d2335dceb2820778ac0a62aaf444be3590690df5cf18bf90bdbe5831', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"failed"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a226661696c6564222c227061727473223a5b7b2274657874223a226661696c6564227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799069956066, 'failed', 1, 'ag::acme::poet::1', '', '', '', '', '', '', 'No rhyme.', '', '', '', 1799069956101, 1799069956066, 1799069956101, 0, 0, 0, 2, 2, 'fP-JZHdtYUUh', 0, '', 'xoD_3R1newNO BbwWtleV4CXZ', 'us::erin::', 1, '01a2e0ec-f7e2-74c2-b4e3-75ff30818513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ec-f81a-769e-acbd-784b29b28513', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e0ec-f81a-769e-acbd-784b29b28513', '0efc1c56-4057-5a72-b9c1-88d2cb97782f', '', 'a2a:b9dbe7177e3a4a063958c7c0fbaae0b7935353fbbfc1e8fdde80370db0531648', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"asking"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a2261736b696e67222c227061727473223a5b7b2274657874223a2261736b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799069956122, 'waiting_input', 1, '', '', '', '', '', '', '', 'Which colour?', '{"reason":1,"token":"4WEYV2HB5O3OCDUI"}', 'queued', '', 1799069956151, 1799069956125, 0, 0, 0, 0, 2, 2, 'HBq2iZEJwHwr', 0, '', 'BseOZKBihed7 0t-kqEQlBUif', 'us::erin::', 1, '01a2e0ec-f81a-769e-acbd-784b29b28513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ec-f857-706b-bc02-086d5eae8513', 'a2a', 'acme', 'us::erin::http', 'ag::acme::poet::1', 'poet', 'targeted', '', '01a2e0ec-f857-706b-bc02-086d5eae8513', 'e4f64b3f-b612-506e-994b-898cf872fa7a', '', 'a2a:42a3e3c73f8135c61cbb68f04a1e44590d9572b5c248bc797c2cb23eab6acea7', 0, 30, 20, '', '', '', '', '', '', '', '', '{"metadata":{"a2a.message_id":"working"},"separate_launch":true,"media_type":"application/a2a+json","user":"erin"}', '\x7b226d657373616765223a7b226d6573736167654964223a22776f726b696e67222c227061727473223a5b7b2274657874223a22776f726b696e67227d5d2c22726f6c65223a22524f4c455f55534552227d7d', 1799069956183, 'running', 1, 'ag::acme::poet::1', 'ag::acme::poet::1', 'cbec6989-5299-47a9-99e1-900bf907d0d1', '67bf860a27c08aec', '', '', '', '', '', '', '', 1799069956183, 1799069956183, 0, 0, 0, 0, 1, 1, 'MUDaowfBEvla', 0, '647ea15c-2937-455a-9a1e-3e17b3f63ba0', 'QFO5dWKJGGaQ', 'us::erin::', 1, '01a2e0ec-f857-706b-bc02-086d5eae8513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-048b-7c0b-8a08-ce4755368513', 'queued', 'acme', 'ag::acme::boss::1', '', 'batch', 'pool', '', '01a2e0ed-048b-7c0b-8a08-ce4755368513', '', '', 'queued', 0, 30, 3, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"retry":{}}', '\x696e707574206f6620717565756564', 1799069959309, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069959309, 0, 0, 0, 0, 0, 1, 1, '4objrUAv3RSF', 0, '', '', '', 0, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', 'ag::acme::boss::1');
INSERT INTO public.tasks VALUES ('01a2e0ed-048f-73c8-902c-1cb51cd58513', 'running', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-048f-73c8-902c-1cb51cd58513', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"}}', '\x696e707574206f662072756e6e696e67', 1799069959311, 'running', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'cd546530-5b6d-4412-b18d-660faef358e4', '67bf860a27c08aec', '', '', '', '', '', '', '', 1799069959313, 1799069959313, 0, 0, 0, 0, 2, 2, 'CYrrF39iAG7l', 0, 'a77dbd09-62ba-4405-8247-7dc50ef293a1', '-JYy9vqKCE_R', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-0550-70cf-9cd5-8cdadbfb8513', 'assigned', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-0550-70cf-9cd5-8cdadbfb8513', '', '', 'assigned', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"assigned"}}', '\x696e707574206f662061737369676e6564', 1799069959504, 'assigned', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'cd546530-5b6d-4412-b18d-660faef358e4', '67bf860a27c08aec', '', '', '', '', '', '', '', 1799069959504, 0, 0, 0, 0, 0, 1, 1, 'khiIkohSRnmf', 0, 'a77dbd09-62ba-4405-8247-7dc50ef293a1', '', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-0575-742b-9573-dce88e07cffb', 'start', 'acme', 'ag::acme::boss::1', 'ag::acme::lazy::1', 'lazy', 'start', '', '01a2e0ed-0575-742b-9573-dce88e07cffb', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{}', '\x', 1799069959541, 'starting', 1, 'ag::acme::lazy::1', 'orc::local::1', '91702d2f-6d42-48e2-b29f-c092f6995058', '67bf860a27c08aec', 'ag::acme::lazy::1', '3d713d8849159e00a7ac6ae47878b0c7ec8485cc257125287e00394a483f2a73', 'process', '', '', '', '', 1799069959557, 0, 0, 0, 0, 1799073559545, 3, 3, 'gV5sih1OlTVy', 0, '', '5vWI48GL5vkS', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-04e5-790a-8864-263f22658513', 'rejected', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-04e5-790a-8864-263f22658513', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"}}', '\x696e707574206f662072656a6563746564', 1799069959397, 'rejected', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not my job', '', '', '', 1799069959402, 0, 1799069959402, 0, 0, 0, 2, 2, 'c9lEXCgBwDTp', 0, '', 'EpVLfVnffQeD', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-04ec-7be5-a797-3286bbe88513', 'waiting_input', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-04ec-7be5-a797-3286bbe88513', '', '', 'waiting_input', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_input"}}', '\x696e707574206f662077616974696e675f696e707574', 1799069959404, 'waiting_input', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'cd546530-5b6d-4412-b18d-660faef358e4', '67bf860a27c08aec', '', '', '', 'needs approval', '', 'running', '', 1799069959412, 1799069959408, 0, 0, 1799069959412, 0, 3, 3, 'XsxZbadUKGhD', 0, 'a77dbd09-62ba-4405-8247-7dc50ef293a1', '35GSlbKfIpgp yRA5oxZ4CRW1', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-050b-7ecd-8199-e30a047e8513', 'waiting_dependency', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-050b-7ecd-8199-e30a047e8513', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"}}', '\x696e707574206f662077616974696e675f646570656e64656e6379', 1799069959435, 'waiting_dependency', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'cd546530-5b6d-4412-b18d-660faef358e4', '67bf860a27c08aec', '', '', '', '', '{"reason":3,"depends_on":["01a2e0ed-048f-73c8-902c-1cb51cd58513"]}', 'running', '', 1799069959463, 1799069959440, 0, 0, 0, 1799070019463, 3, 3, 'B5WEXhfypudH', 0, 'a77dbd09-62ba-4405-8247-7dc50ef293a1', '6vunKGH_LRy0', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-0532-7f3a-85f9-94cfb1198513', 'hibernated', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-0532-7f3a-85f9-94cfb1198513', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"}}', '\x696e707574206f662068696265726e61746564', 1799069959475, 'hibernated', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'cd546530-5b6d-4412-b18d-660faef358e4', '67bf860a27c08aec', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'running', '', 1799069959499, 1799069959484, 0, 0, 0, 0, 3, 3, 'ZzceNFUv1RCO', 0, 'a77dbd09-62ba-4405-8247-7dc50ef293a1', 'zLadbEM9hRVm', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-0497-7d15-aa07-4e7feeb98513', 'completed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-0497-7d15-aa07-4e7feeb98513', '', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"}}', '\x696e707574206f6620636f6d706c65746564', 1799069959319, 'completed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', '', '', '', '', 1799069959322, 1799069959321, 1799069959322, 0, 0, 0, 3, 3, '0eRQzo-s1YBS', 0, '', '7JpV_ArXUNUb ZpBq0ShmnLkY', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-04bb-731d-98fe-a3a154a28513', 'failed', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-04bb-731d-98fe-a3a154a28513', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"}}', '\x696e707574206f66206661696c6564', 1799069959355, 'failed', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'out of memory', '', '', '', 1799069959377, 1799069959362, 1799069959377, 0, 0, 0, 3, 3, 'CKrESL0fwYWl', 0, '', 'HOjQmJ7HP65S RvqFkOjD7zwl', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-04d4-78d9-82dd-a637b5b28513', 'cancelled', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-04d4-78d9-82dd-a637b5b28513', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"}}', '\x696e707574206f662063616e63656c6c6564', 1799069959380, 'cancelled', 1, 'ag::acme::clerk::1', '', '', '', '', '', '', 'not needed', '', '', '', 1799069959392, 1799069959385, 1799069959392, 0, 0, 0, 3, 3, 'ytOHhApqMWhr', 0, '', '-DzQ1QZzKuCb tsI9F_8t5xGm', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-12a0-7794-8577-e354833f8513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-12a0-7794-8577-e354833f8513', 'chat', '', 'completed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"completed"},"user":"erin"}', '\x636f6d706c65746564', 1799069962917, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799069962969, 1799069962957, 1799069962969, 0, 0, 0, 3, 3, '_zcQG_F5x_JJ', 0, '', 'OlFPeGEgwvlv FtqIBQkoqKEk', 'us::erin::', 1, '01a2e0ed-12a0-7794-8577-e354833f8513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-12f0-7302-bf3b-2cd088858513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-12f0-7302-bf3b-2cd088858513', 'chat', '', 'dialogue', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"dialogue"},"user":"erin"}', '\x6469616c6f677565', 1799069962992, 'completed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799069963084, 1799069962995, 1799069963084, 0, 0, 0, 10, 10, 'nyxakAbmLSnA', 0, '', 'z7fiRvZGuwLL 4BM49EDOy_bt ZpuPpsfVp4Vg g8MkjeEW1XwM VvmCiCu0YkMt Z89MVfhqWWsp 0mUCwvsh4iID oZzNj_g0rCmf', 'us::erin::', 3, '01a2e0ed-12f0-7302-bf3b-2cd088858513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-04fe-71a2-93a1-728dc1d78513', 'waiting_authority', 'acme', 'ag::acme::boss::1', 'ag::acme::clerk::1', 'clerk', 'targeted', '', '01a2e0ed-04fe-71a2-93a1-728dc1d78513', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"}}', '\x696e707574206f662077616974696e675f617574686f72697479', 1799069959422, 'waiting_authority', 1, 'ag::acme::clerk::1', 'ag::acme::clerk::1', 'cd546530-5b6d-4412-b18d-660faef358e4', '67bf860a27c08aec', '', '', '', '', '{"reason":2,"authority_id":"request-1"}', 'running', '', 1799069959429, 1799069959424, 0, 0, 0, 0, 3, 3, '-hi3BYt198AA', 0, 'a77dbd09-62ba-4405-8247-7dc50ef293a1', 'b9Y7VtR2_e0n', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-1355-77ee-912c-84ee4dff8513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-1355-77ee-912c-84ee4dff8513', 'chat', '', 'retried', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried"},"retry":{},"user":"erin"}', '\x72657472696564', 1799069963093, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799069965027, 1799069965024, 1799069965027, 0, 0, 0, 6, 6, 'mIIurfUCc2PQ', 0, '', 'WcZH_kESgG4f vUdIwEXjTqeR ZZ6ZCkafBcMC 1uisbRzAy2eZ', 'us::erin::', 2, '01a2e0ed-1355-77ee-912c-84ee4dff8513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-1ae7-7e0d-84cc-c36597628513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-1ae7-7e0d-84cc-c36597628513', '', '', 'retried turn', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"retried turn"},"retry":{},"user":"erin"}', '\x72657472696564207475726e', 1799069965034, 'completed', 2, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799069967081, 1799069967063, 1799069967081, 0, 0, 0, 10, 10, 'RxhyGX21bMHb', 0, '', 'PN1UbT2tnRl_ yhmUuhfQkt4U WeggWPgXQjtY tJqJOLOgLnp6 qLLxsNdskm6w MtFZ38xeIAxl 9cdCbEIoR9mz', 'us::erin::', 3, '01a2e0ed-1ae7-7e0d-84cc-c36597628513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-22f2-7c79-b847-a63bd0798513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-22f2-7c79-b847-a63bd0798513', '', '', 'failed', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"failed"},"user":"erin"}', '\x6661696c6564', 1799069967096, 'failed', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'model is down', '', '', '', 1799069967123, 1799069967114, 1799069967123, 0, 0, 0, 3, 3, '-ZnUeQ4gWapr', 0, '', '7dF0NkoTKNpA OEglfKbHDZiI', 'us::erin::', 1, '01a2e0ed-22f2-7c79-b847-a63bd0798513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-231d-7228-a42e-69fe77138513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-231d-7228-a42e-69fe77138513', '', '', 'rejected', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"rejected"},"user":"erin"}', '\x72656a6563746564', 1799069967133, 'rejected', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', 'not my job', '', '', '', 1799069967140, 1799069967133, 1799069967140, 0, 0, 0, 2, 2, 'G3WZxUSLVk-g', 0, '', 'u-PMNF6-BttY nBVp6YHtgTT-', 'us::erin::', 1, '01a2e0ed-231d-7228-a42e-69fe77138513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-234f-733e-9d7f-1740db008513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-234f-733e-9d7f-1740db008513', '', '', 'question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"question"},"user":"erin"}', '\x7175657374696f6e', 1799069967183, 'waiting_input', 1, '', '', '', '', '', '', '', 'Read the logs?', '{"reason":1,"token":"UGELHGTCQ6XANUN3"}', 'queued', '', 1799069967229, 1799069967184, 0, 0, 0, 0, 2, 2, 'K6HC8Pfl0YX8', 0, '', 'ugMqCVa11QbU ziwfGZ154szG', 'us::erin::', 1, '01a2e0ed-234f-733e-9d7f-1740db008513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-2384-7c29-a363-d137dbd68513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-2384-7c29-a363-d137dbd68513', '', '', 'second question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"second question"},"user":"erin"}', '\x7365636f6e64207175657374696f6e', 1799069967236, 'waiting_input', 1, '', '', '', '', '', '', '', 'Drop the database?', '{"reason":1,"token":"HR2RHZWALZDDTALN"}', 'queued', '', 1799069967320, 1799069967243, 0, 0, 0, 0, 6, 6, 'HrV2vXQ5zfsU', 0, '', 'BMvKRmDhGTF0 ZVfma1vVOgMI -fD2pGtZ_nSL xJ2d_BV0rDa6 oCdVT23kbaOV', 'us::erin::', 2, '01a2e0ed-2384-7c29-a363-d137dbd68513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-23e5-77ea-b623-94017b918513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-23e5-77ea-b623-94017b918513', '', '', 'stopped at a question', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"stopped at a question"},"user":"erin"}', '\x73746f707065642061742061207175657374696f6e', 1799069967333, 'cancelled', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069967463, 1799069967340, 1799069967463, 0, 0, 0, 7, 7, 'WXhVYdS_VbZ8', 0, '', 'OFTn1YemrFZz 5ZNu6uzOham5 6dHbvwK5smwE NipHHW3A2q1S fWxrDWPGtdBm NUcuk_-8zj2w', 'us::erin::', 2, '01a2e0ed-23e5-77ea-b623-94017b918513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-2475-7027-a44f-91611f418513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-2475-7027-a44f-91611f418513', '', '', 'cancelled', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"cancelled"},"user":"erin"}', '\x63616e63656c6c6564', 1799069967477, 'cancelled', 1, 'ag::acme::oracle::1', '', '', '', '', '', '', '', '', '', '', 1799069967509, 1799069967480, 1799069967509, 0, 0, 0, 2, 2, 'BNqFVq2pSqfx', 0, '', 'Q2mjozFoxP5v dDTGBZYrBCvI', 'us::erin::', 1, '01a2e0ed-2475-7027-a44f-91611f418513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-249b-7be3-b8f7-cdb9d7f68513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-249b-7be3-b8f7-cdb9d7f68513', '', '', 'running', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running"},"user":"erin"}', '\x72756e6e696e67', 1799069967515, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'f92a7a57-2aba-4945-9e53-c6eea82b49c5', '67bf860a27c08aec', '', '', '', '', '', '', '', 1799069967530, 1799069967530, 0, 0, 0, 0, 1, 1, 'lrS-Rges8wK_', 0, 'c0da1440-3c98-4489-b329-0496c026737b', 'NuhOF9dT4tcY', 'us::erin::', 1, '01a2e0ed-249b-7be3-b8f7-cdb9d7f68513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-24b7-7ddd-8721-49d1c7048513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-24b7-7ddd-8721-49d1c7048513', '', '', 'running with a further attempt', 0, 30, 2, '', '', '', '', '', '', '', '', '{"metadata":{"k":"running with a further attempt"},"retry":{},"user":"erin"}', '\x72756e6e696e6720776974682061206675727468657220617474656d7074', 1799069967543, 'running', 1, 'ag::acme::oracle::1', 'ag::acme::oracle::1', 'f92a7a57-2aba-4945-9e53-c6eea82b49c5', '67bf860a27c08aec', '', '', '', '', '', '', '', 1799069967549, 1799069967549, 0, 0, 0, 0, 1, 1, '34nggbsRP1GY', 0, 'c0da1440-3c98-4489-b329-0496c026737b', 'y2jOHxFiOtei', 'us::erin::', 1, '01a2e0ed-24b7-7ddd-8721-49d1c7048513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-24d9-7dae-9708-c0ba4e978513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-24d9-7dae-9708-c0ba4e978513', '', '', 'waiting_authority', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_authority"},"user":"erin"}', '\x77616974696e675f617574686f72697479', 1799069967577, 'waiting_authority', 1, '', '', '', '', '', '', '', '', '{"reason":2,"authority_id":"request-2","token":"3KNCAIMYXQ46SZ5Y"}', 'queued', '', 1799069967615, 1799069967583, 0, 0, 0, 0, 2, 2, 'IKsxiJ87u9SN', 0, '', 'RPjUMwM5_vjY', 'us::erin::', 1, '01a2e0ed-24d9-7dae-9708-c0ba4e978513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-2561-79c7-91e4-4d4ea5c38513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-2561-79c7-91e4-4d4ea5c38513', '', '', 'hibernated', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"hibernated"},"user":"erin"}', '\x68696265726e61746564', 1799069967713, 'hibernated', 1, '', '', '', '', '', '', '', '', '{"reason":4,"checkpoint":"state"}', 'queued', '', 1799069967745, 1799069967726, 0, 0, 0, 0, 2, 2, 'KLdBMPZgzA-j', 0, '', '-1GzBLibZ_dl', 'us::erin::', 1, '01a2e0ed-2561-79c7-91e4-4d4ea5c38513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-25a3-7214-8d94-f7a8eb408513', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2e0ed-25a3-7214-8d94-f7a8eb408513', '', '', 'replied', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"replied"},"user":"erin"}', '\x7265706c696564', 1799069967779, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069967839, 1799069967790, 0, 0, 0, 0, 5, 5, '-P-L8NUf2Rs2', 0, '', 'awhS-U_NxFTt dPCPhfxiM-CD GMnO1OnBaejL', 'us::erin::', 1, '01a2e0ed-25a3-7214-8d94-f7a8eb408513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-25ed-7bd3-8d0d-fda2aa418513', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2e0ed-25ed-7bd3-8d0d-fda2aa418513', '', '', 'queued', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued"},"user":"erin"}', '\x717565756564', 1799069967853, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069967853, 0, 0, 0, 0, 0, 1, 1, '-5cscn7uHdqc', 0, '', '', 'us::erin::', 0, '01a2e0ed-25ed-7bd3-8d0d-fda2aa418513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-25f0-7eb5-bd07-fe0021b88513', '', 'acme', 'us::erin::main', 'ag::acme::sleeper::1', 'sleeper', 'targeted', '', '01a2e0ed-25f0-7eb5-bd07-fe0021b88513', '', '', 'paused', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"paused"},"user":"erin"}', '\x706175736564', 1799069967856, 'waiting_input', 1, '', '', '', '', '', '', '', 'later', '', 'queued', '', 1799069967871, 0, 0, 0, 1799069967871, 0, 2, 2, 'VzfbSd40uQ8c', 0, '', '7tHsn18KEVP5', 'us::erin::', 0, '01a2e0ed-25f0-7eb5-bd07-fe0021b88513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-261a-7d4d-99c2-9c36f7ea8513', '', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'targeted', '', '01a2e0ed-261a-7d4d-99c2-9c36f7ea8513', '', '', 'launching', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"launching"},"user":"erin"}', '\x6c61756e6368696e67', 1799069967899, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069967899, 0, 0, 0, 0, 0, 1, 1, 'J6YpgCg6vFKv', 0, '', '', 'us::erin::', 0, '01a2e0ed-261a-7d4d-99c2-9c36f7ea8513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-262d-7d51-a292-ff9521565748', 'start', 'acme', 'us::erin::main', 'ag::acme::dormant::1', 'dormant', 'start', '', '01a2e0ed-262d-7d51-a292-ff9521565748', '', '', '', 0, 0, 3, '', '', '', '', '', '', '', '', '{"for":"01a2e0ed-261a-7d4d-99c2-9c36f7ea8513/1"}', '\x', 1799069967917, 'starting', 1, 'ag::acme::dormant::1', 'orc::cloud::1', 'a9eb6893-4f36-4f5f-be2d-05635c023f8b', '67bf860a27c08aec', 'ag::acme::dormant::1', 'd4add6c867bf14b8ab2cf6b370dcd2a9e896cac9c0717a43f595387f44642e53', 'vm', '', '', '', '', 1799069967925, 0, 0, 0, 0, 1799073567919, 3, 3, '5Kc0y0TOsypy', 0, '', 'mQBvr6bUJqAh', '', 1, '', '', '', '', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-2518-7291-8904-d390e5fd8513', '', 'acme', 'us::erin::main', 'ag::acme::oracle::1', 'oracle', 'targeted', '', '01a2e0ed-2518-7291-8904-d390e5fd8513', '', '', 'waiting_dependency', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"waiting_dependency"},"user":"erin"}', '\x77616974696e675f646570656e64656e6379', 1799069967640, 'waiting_dependency', 1, '', '', '', '', '', '', '', '', '{"reason":3,"depends_on":["01a2e0ed-24b7-7ddd-8721-49d1c7048513"]}', 'queued', '', 1799069967706, 1799069967685, 0, 0, 0, 1799070027706, 4, 4, 'cntKAs_dUmgw', 0, '', 'yuDtQMQ-ex8i', 'us::erin::', 1, '01a2e0ed-2518-7291-8904-d390e5fd8513', '', 'us::erin::', 'us::erin::', 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.tasks VALUES ('01a2e0ed-2602-768c-bb52-72b30c318513', '', 'acme', 'us::erin::main', '', 'sleeper', 'pool', '', '01a2e0ed-2602-768c-bb52-72b30c318513', '', '', 'queued for a pool', 0, 30, 1, '', '', '', '', '', '', '', '', '{"metadata":{"k":"queued for a pool"},"user":"erin"}', '\x71756575656420666f72206120706f6f6c', 1799069967874, 'queued', 1, '', '', '', '', '', '', '', '', '', '', '', 1799069967874, 0, 0, 0, 0, 0, 1, 1, 'wMQ9VNym3ZVt', 0, '', '', 'us::erin::', 0, '01a2e0ed-2602-768c-bb52-72b30c318513', '', 'us::erin::', 'us::erin::', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', 0, 0, 0, 0, 0, 0, 0, '', 0, '\x', '', '', '', '');
INSERT INTO public.workspace_bytes VALUES ('acme', 'keys', 'y1799069959148941 27522 433', 1024);
INSERT INTO public.workspace_bytes VALUES ('acme', 'grants', 'y1799069959197216 27532 433', 2459);
INSERT INTO public.workspace_bytes VALUES ('acme', 'cards', 'y1799069962821723 27515 444', 1807);
INSERT INTO public.workspace_bytes VALUES ('acme', 'task_events', 'y1799069967130143 27515 457', 1069);
INSERT INTO public.workspaces VALUES ('acme', 0, 1799069953134, 'compat', NULL, 0, 1);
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
