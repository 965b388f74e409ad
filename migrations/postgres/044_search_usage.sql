-- +goose Up
-- An entry of the search index counts against its workspace's quota; see store.CallWords.Size. An entry of the
-- previous release has no workspace, and counts when a gateway has written it again.
alter table call_words add column workspace text collate "C" not null default '';

-- The argument is the sign.
-- +goose StatementBegin
create function words_charged() returns trigger language plpgsql as $$
begin
	perform charge(workspace, 'task_events', tg_argv[0]::bigint * 2 * sum(octet_length(terms))) from changed group by workspace;
	return null;
end $$;
-- +goose StatementEnd

create trigger words_added after insert on call_words referencing new table as changed execute function words_charged('1');
create trigger words_deleted after delete on call_words referencing old table as changed execute function words_charged('-1');
create trigger words_renewed after update on call_words referencing new table as changed execute function words_charged('1');
create trigger words_replaced after update on call_words referencing old table as changed execute function words_charged('-1');
