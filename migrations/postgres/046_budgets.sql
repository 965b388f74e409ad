-- +goose Up
alter table agent_controls add column tokens_per_call bigint not null default 0;
alter table agent_controls add column tokens_per_caller_day bigint not null default 0;

-- The tokens of call_tokens by model. The previous release writes only call_tokens.
create table model_tokens (
	task_id       text collate "C" not null,
	model         text collate "C" not null,
	input_tokens  bigint not null,
	output_tokens bigint not null,
	primary key (task_id, model)
);

-- The totals of deleted calls by model, as in daily_usage.
create table daily_models (
	day_start     bigint not null,
	workspace     text collate "C" not null,
	model         text collate "C" not null,
	calls         bigint not null,
	input_tokens  bigint not null,
	output_tokens bigint not null,
	primary key (day_start, workspace, model)
);

-- See store.Charge. The id consists of the call, the model and their total after the report.
create table budget_charges (
	id             text collate "C" not null primary key,
	workspace      text collate "C" not null,
	root_id        text collate "C" not null,
	root           text collate "C" not null,
	caller         text collate "C" not null,
	implementation text collate "C" not null,
	target         text collate "C" not null,
	tokens         bigint not null
);

create index budget_charges_by_root on budget_charges (root);
create index budget_charges_by_caller on budget_charges (caller);

-- A row is deleted with its root call. One that a later charge has created again expires by the day of its last charge.
create table budget_roots (
	root      text collate "C" not null primary key,
	day_start bigint not null,
	tokens    bigint not null
);

create index budget_roots_by_day on budget_roots (day_start);

create table budget_days (
	caller         text collate "C" not null,
	workspace      text collate "C" not null,
	implementation text collate "C" not null,
	day_start      bigint not null,
	target         text collate "C" not null,
	tokens         bigint not null,
	primary key (caller, workspace, implementation, day_start, target)
);

create index budget_days_by_day on budget_days (day_start);

-- A spec with a budget begins with it. PostgreSQL cannot parse JSON with an escaped NUL, which a call's metadata may
-- have. The function removes those, after it has respelt the escaped backslashes. chr(92) is a backslash.
-- +goose StatementBegin
create function tokens_reported() returns trigger language plpgsql as $$
declare
	added_input bigint := new.input_tokens - coalesce(old.input_tokens, 0);
	added_output bigint := new.output_tokens - coalesce(old.output_tokens, 0);
begin
	insert into call_tokens (task_id, input_tokens, output_tokens) values (new.task_id, added_input, added_output)
	on conflict (task_id) do update set input_tokens = call_tokens.input_tokens + excluded.input_tokens, output_tokens = call_tokens.output_tokens + excluded.output_tokens;
	insert into budget_charges (id, workspace, root_id, root, caller, implementation, target, tokens)
	select new.task_id || ' ' || new.model || ' ' || (new.input_tokens + new.output_tokens), c.workspace, c.root_id,
		c.budget ->> 'root', c.budget ->> 'caller', c.budget ->> 'implementation', c.budget ->> 'target', added_input + added_output
	from (select t.workspace, t.root_id, replace(replace(t.spec, repeat(chr(92), 2), chr(92) || 'u005c'), chr(92) || 'u0000', '')::json -> 'budget' as budget
		from tasks t where t.id = new.task_id and t.spec like '{"budget":%') as c;
	return null;
end $$;

create function calls_metered_by_model() returns trigger language plpgsql as $$
begin
	with deleted as (delete from model_tokens where task_id = any(array(select id from old_tasks where owner <> ''))
		returning task_id, model, input_tokens, output_tokens)
	insert into daily_models (day_start, workspace, model, calls, input_tokens, output_tokens)
	select t.created_at - t.created_at % 86400000, t.workspace, m.model, count(*), sum(m.input_tokens), sum(m.output_tokens)
	from old_tasks t join deleted m on m.task_id = t.id group by 1, 2, 3 order by 1, 2, 3
	on conflict (day_start, workspace, model) do update set calls = daily_models.calls + excluded.calls,
		input_tokens = daily_models.input_tokens + excluded.input_tokens, output_tokens = daily_models.output_tokens + excluded.output_tokens;
	delete from budget_roots where root = any(array(select id from old_tasks where owner <> ''));
	return null;
end $$;
-- +goose StatementEnd

create trigger tokens_reported after insert or update on model_tokens for each row execute function tokens_reported();
create trigger calls_metered_by_model after delete on tasks referencing old table as old_tasks execute function calls_metered_by_model();
