-- +goose Up
-- An operator's reassignments: whom the questions of a call ask in place of an approver that they name.
create table call_successors (
	task      text not null,
	approver  text not null,
	successor text not null,
	primary key (task, approver)
) strict, without rowid;

create index call_successors_by_successor on call_successors (successor, task);
