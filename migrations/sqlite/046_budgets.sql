-- +goose Up
alter table agent_controls add column tokens_per_call integer not null default 0;
alter table agent_controls add column tokens_per_caller_day integer not null default 0;

-- The tokens of call_tokens by model. The previous release writes only call_tokens.
create table model_tokens (
	task_id       text not null,
	model         text not null,
	input_tokens  integer not null,
	output_tokens integer not null,
	primary key (task_id, model)
) strict, without rowid;

-- The totals of deleted calls by model, as in daily_usage.
create table daily_models (
	day_start     integer not null,
	workspace     text not null,
	model         text not null,
	calls         integer not null,
	input_tokens  integer not null,
	output_tokens integer not null,
	primary key (day_start, workspace, model)
) strict, without rowid;

-- See store.Charge. The id consists of the call, the model and their total after the report.
create table budget_charges (
	id             text not null primary key,
	workspace      text not null,
	root_id        text not null,
	root           text not null,
	caller         text not null,
	implementation text not null,
	target         text not null,
	tokens         integer not null
) strict, without rowid;

create index budget_charges_by_root on budget_charges (root);
create index budget_charges_by_caller on budget_charges (caller);

-- A row is deleted with its root call. One that a later charge has created again expires by the day of its last charge.
create table budget_roots (
	root      text not null primary key,
	day_start integer not null,
	tokens    integer not null
) strict, without rowid;

create index budget_roots_by_day on budget_roots (day_start);

create table budget_days (
	caller         text not null,
	workspace      text not null,
	implementation text not null,
	day_start      integer not null,
	target         text not null,
	tokens         integer not null,
	primary key (caller, workspace, implementation, day_start, target)
) strict, without rowid;

create index budget_days_by_day on budget_days (day_start);

-- A spec with a budget begins with it.
-- +goose StatementBegin
create trigger tokens_reported after insert on model_tokens begin
	insert into call_tokens (task_id, input_tokens, output_tokens) values (new.task_id, new.input_tokens, new.output_tokens)
	on conflict (task_id) do update set input_tokens = call_tokens.input_tokens + excluded.input_tokens, output_tokens = call_tokens.output_tokens + excluded.output_tokens;
	insert into budget_charges (id, workspace, root_id, root, caller, implementation, target, tokens)
	select new.task_id || ' ' || new.model || ' ' || (new.input_tokens + new.output_tokens), c.workspace, c.root_id,
		c.budget ->> 'root', c.budget ->> 'caller', c.budget ->> 'implementation', c.budget ->> 'target', new.input_tokens + new.output_tokens
	from (select t.workspace, t.root_id, t.spec -> 'budget' as budget
		from tasks t where t.id = new.task_id and t.spec like '{"budget":%') as c;
end;
create trigger tokens_reported_again after update on model_tokens begin
	insert into call_tokens (task_id, input_tokens, output_tokens) values (new.task_id, new.input_tokens - old.input_tokens, new.output_tokens - old.output_tokens)
	on conflict (task_id) do update set input_tokens = call_tokens.input_tokens + excluded.input_tokens, output_tokens = call_tokens.output_tokens + excluded.output_tokens;
	insert into budget_charges (id, workspace, root_id, root, caller, implementation, target, tokens)
	select new.task_id || ' ' || new.model || ' ' || (new.input_tokens + new.output_tokens), c.workspace, c.root_id,
		c.budget ->> 'root', c.budget ->> 'caller', c.budget ->> 'implementation', c.budget ->> 'target', new.input_tokens - old.input_tokens + new.output_tokens - old.output_tokens
	from (select t.workspace, t.root_id, t.spec -> 'budget' as budget
		from tasks t where t.id = new.task_id and t.spec like '{"budget":%') as c;
end;
create trigger calls_metered_by_model before delete on tasks when old.owner <> '' begin
	insert into daily_models (day_start, workspace, model, calls, input_tokens, output_tokens)
	select old.created_at - old.created_at % 86400000, old.workspace, model, 1, input_tokens, output_tokens from model_tokens where task_id = old.id
	on conflict (day_start, workspace, model) do update set calls = daily_models.calls + excluded.calls,
		input_tokens = daily_models.input_tokens + excluded.input_tokens, output_tokens = daily_models.output_tokens + excluded.output_tokens;
	delete from model_tokens where task_id = old.id;
	delete from budget_roots where root = old.id;
end;
-- +goose StatementEnd
