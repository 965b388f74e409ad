-- +goose NO TRANSACTION
-- +goose Up
-- Unfinished messages are copied and counted in the order of the log. Events are left out,
-- because their segments stay when they are finished.
create index concurrently if not exists segments_by_position on segments (part, first_position, address)
	where substr(address, 1, 7) <> 'event::';
