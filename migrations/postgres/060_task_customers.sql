-- +goose Up
-- See store.Task.Customer. A column with a constant default rewrites no row.
alter table tasks add column customer text collate "C" not null default '';

-- Release 0.8.0 sends task_insert_v3 by position, so this type replaces it.
create type task_insert_v4 as (
	id text, task_type text, workspace text, creator text, target text, implementation text, mode text, parent_id text, root_id text,
	context_id text, correlation_id text, idempotency_key text, class bigint, priority bigint, max_attempts bigint, authority_mode text,
	subject_type text, subject_id text, root_subject_type text, root_subject_id text, grant_id text, root_grant_id text, parent_grant_id text,
	spec text, created_at bigint, owner text, state text, attempt bigint, assigned_to text, holder text, holder_session text,
	holder_gateway text, launch text, token_hash text, profile text, reason text, wait text, resume_to text, missed text, changed_at bigint,
	started_at bigint, ended_at bigint, disconnected_at bigint, paused_at bigint, due_at bigint, holder_instance text, operations text,
	turn bigint, rev bigint, told bigint, write_id text, payload bytea, tree_id text, link text, root_caller text, conversation_owner text,
	resumable bigint, needs_resumable bigint, plain bigint, steps bigint, losses bigint, repeated_bytes bigint, deadline_at bigint,
	parent_attempt bigint, kept bigint, precedence bigint, gate text, needs_journal bigint, keeps_state bigint, version bigint, polling bigint,
	held_below bigint, spared text, is_exclusive bigint, silent_since text, silent_workers text, customer text
);
