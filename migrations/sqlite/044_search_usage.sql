-- +goose Up
-- An entry of the search index counts against its workspace's quota; see store.CallWords.Size. An entry of the
-- previous release has no workspace, and counts when a gateway has written it again.
alter table call_words add column workspace text not null default '';

-- +goose StatementBegin
create trigger words_charged after insert on call_words when new.workspace <> '' begin
	insert into workspace_bytes values (new.workspace, 'task_events', 2 * octet_length(new.terms))
		on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
create trigger words_recharged after update on call_words when new.workspace <> '' begin
	update workspace_bytes set bytes = bytes - 2 * octet_length(old.terms) where workspace = old.workspace and kind = 'task_events';
	insert into workspace_bytes values (new.workspace, 'task_events', 2 * octet_length(new.terms))
		on conflict (workspace, kind) do update set bytes = bytes + excluded.bytes;
end;
create trigger words_refunded after delete on call_words begin
	update workspace_bytes set bytes = bytes - 2 * octet_length(old.terms) where workspace = old.workspace and kind = 'task_events';
end;
-- +goose StatementEnd
