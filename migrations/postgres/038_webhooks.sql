-- +goose Up
-- The webhooks that their endpoints have not accepted yet.
create table webhook_deliveries (
	endpoint    text collate "C" not null,
	id          text collate "C" not null,
	root_caller text collate "C" not null,
	body        text collate "C" not null,
	created_at  bigint not null,
	due_at      bigint not null,
	tries       bigint not null,
	primary key (endpoint, id)
);

create index webhooks_due on webhook_deliveries (endpoint, due_at);
create index webhooks_by_age on webhook_deliveries (endpoint, created_at, id);
