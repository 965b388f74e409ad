-- +goose Up
-- No consumer has read the address while epoch has this value. A reset of the index stores a position with epoch 0.
alter table positions add column unread_epoch bigint not null default 0;
-- The last message above the position that has left the backlog index; see store.Backlogs.PruneBacklog.
alter table positions add column pruned_to bigint not null default 0;
