-- +goose Up
-- The cards of agents.
create table cards (
	workspace      text not null, -- '': an operator's card for all workspaces
	implementation text not null,
	specifier      text not null, -- '': the card of the implementation
	by_operator    integer not null, -- 0 or 1
	summary        blob not null, -- aether.v1.AgentCard without its document
	updated_by     text not null,
	updated_at     integer not null, -- Unix milliseconds
	document       blob not null,
	primary key (workspace, implementation, specifier, by_operator)
) strict;
