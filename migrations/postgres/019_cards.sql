-- +goose Up
-- The cards of agents.
create table cards (
	workspace      text collate "C" not null, -- '': an operator's card for all workspaces
	implementation text collate "C" not null,
	specifier      text collate "C" not null, -- '': the card of the implementation
	by_operator    bigint not null, -- 0 or 1
	summary        bytea not null, -- aether.v1.AgentCard without its document
	updated_by     text collate "C" not null,
	updated_at     bigint not null, -- Unix milliseconds
	document       bytea not null,
	primary key (workspace, implementation, specifier, by_operator)
);
