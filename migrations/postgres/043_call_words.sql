-- +goose Up
-- The search index; see store.CallWords.
create table call_words (
	task_id  text collate "C" not null primary key,
	ended_at bigint not null,
	terms    text collate "C" not null -- separated by spaces
);

-- With fastupdate, each search would read up to 4 MB of pending entries.
create index call_words_by_term on call_words using gin (string_to_array(terms, ' ')) with (fastupdate = off);

-- +goose StatementBegin
create function words_removed() returns trigger language plpgsql set enable_seqscan = off as $$
begin
	delete from call_words where task_id = any(array(select id from old_tasks where owner <> '' and link = ''));
	return null;
end $$;
-- +goose StatementEnd

create trigger words_removed after delete on tasks referencing old table as old_tasks execute function words_removed();
