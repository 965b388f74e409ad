-- +goose Up
-- The columns are described with store.Task. A column with a constant default rewrites no row.
alter table tasks add column last_report bytea not null default '';
alter table tasks add column silent_since text not null default '';
alter table tasks add column silent_workers text not null default '';

-- Release 0.6.0 sends task_insert_v2 and task_update_v2 by position, so these replace them.
create type task_insert_v3 as (
	id text, task_type text, workspace text, creator text, target text, implementation text, mode text, parent_id text, root_id text,
	context_id text, correlation_id text, idempotency_key text, class bigint, priority bigint, max_attempts bigint, authority_mode text,
	subject_type text, subject_id text, root_subject_type text, root_subject_id text, grant_id text, root_grant_id text, parent_grant_id text,
	spec text, created_at bigint, owner text, state text, attempt bigint, assigned_to text, holder text, holder_session text,
	holder_gateway text, launch text, token_hash text, profile text, reason text, wait text, resume_to text, missed text, changed_at bigint,
	started_at bigint, ended_at bigint, disconnected_at bigint, paused_at bigint, due_at bigint, holder_instance text, operations text,
	turn bigint, rev bigint, told bigint, write_id text, payload bytea, tree_id text, link text, root_caller text, conversation_owner text,
	resumable bigint, needs_resumable bigint, plain bigint, steps bigint, losses bigint, repeated_bytes bigint, deadline_at bigint,
	parent_attempt bigint, kept bigint, precedence bigint, gate text, needs_journal bigint, keeps_state bigint, version bigint, polling bigint,
	held_below bigint, spared text, is_exclusive bigint, silent_since text, silent_workers text
);
create type task_update_v3 as (
	id text, rev bigint, max_attempts bigint, state text, attempt bigint, assigned_to text, holder text, holder_session text,
	holder_gateway text, launch text, token_hash text, profile text, reason text, wait text, resume_to text, missed text, changed_at bigint,
	started_at bigint, ended_at bigint, disconnected_at bigint, paused_at bigint, due_at bigint, holder_instance text, operations text,
	turn bigint, told bigint, write_id text, resumable bigint, needs_resumable bigint, plain bigint, steps bigint, losses bigint,
	repeated_bytes bigint, deadline_at bigint, parent_attempt bigint, gate text, needs_journal bigint, keeps_state bigint, version bigint,
	polling bigint, held_below bigint, spared text, is_exclusive bigint, silent_since text, silent_workers text
);

-- A report counts against the storage quota until its task is deleted, whichever release does that.
-- +goose StatementBegin
create function report_charged() returns trigger language plpgsql as $$
begin
	perform charge(old.workspace, 'tasks', coalesce(octet_length(new.last_report), 0) - octet_length(old.last_report));
	return null;
end $$;
-- +goose StatementEnd

create trigger report_updated after update of last_report on tasks for each row
	when (octet_length(old.last_report) <> octet_length(new.last_report)) execute function report_charged();
create trigger report_deleted after delete on tasks for each row when (octet_length(old.last_report) > 0) execute function report_charged();
