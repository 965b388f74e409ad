-- +goose Up
-- The search index; see store.CallWords.
create table call_words (
	number   integer primary key, -- a vacuum could change an implicit rowid
	task_id  text not null unique,
	ended_at integer not null,
	terms    text not null -- separated by spaces
) strict;

create virtual table call_words_by_term using fts5 (terms, content = call_words, content_rowid = number, tokenize = ascii, detail = none, columnsize = 0);

-- +goose StatementBegin
create trigger words_inserted after insert on call_words begin
	insert into call_words_by_term (rowid, terms) values (new.number, new.terms);
end;
create trigger words_updated after update on call_words begin
	insert into call_words_by_term (call_words_by_term, rowid, terms) values ('delete', old.number, old.terms);
	insert into call_words_by_term (rowid, terms) values (new.number, new.terms);
end;
create trigger words_deleted after delete on call_words begin
	insert into call_words_by_term (call_words_by_term, rowid, terms) values ('delete', old.number, old.terms);
end;
create trigger words_removed after delete on tasks begin
	delete from call_words where task_id = old.id;
end;
-- +goose StatementEnd
