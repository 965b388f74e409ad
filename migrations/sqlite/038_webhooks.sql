-- +goose Up
-- The webhooks that their endpoints have not accepted yet.
create table webhook_deliveries (
	endpoint    text not null,
	id          text not null,
	root_caller text not null,
	body        text not null,
	created_at  integer not null,
	due_at      integer not null,
	tries       integer not null,
	primary key (endpoint, id)
) strict;

create index webhooks_due on webhook_deliveries (endpoint, due_at);
create index webhooks_by_age on webhook_deliveries (endpoint, created_at, id);
