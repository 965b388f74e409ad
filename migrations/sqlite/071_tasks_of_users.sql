-- +goose Up
-- These find the newest tasks of a user among all her windows. The first column is us::USER::. The first index omits
-- the calls that tasks_by_caller finds, so an ordinary call writes neither.
create index tasks_by_creating_user on tasks (substr(creator, 1, instr(substr(creator, 5), '::') + 5), created_at)
	where substr(creator, 1, 4) = 'us::' and root_caller <> substr(creator, 1, instr(substr(creator, 5), '::') + 5);
create index tasks_by_assigned_user on tasks (substr(assigned_to, 1, instr(substr(assigned_to, 5), '::') + 5), created_at)
	where substr(assigned_to, 1, 4) = 'us::';

-- +goose Down
drop index tasks_by_creating_user;
drop index tasks_by_assigned_user;
