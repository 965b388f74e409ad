-- +goose Up
-- An operator's reassignments: whom the questions of a call ask in place of an approver that they name.
create table call_successors (
	task      text collate "C" not null,
	approver  text collate "C" not null,
	successor text collate "C" not null,
	primary key (task, approver)
);

create index call_successors_by_successor on call_successors (successor, task);
