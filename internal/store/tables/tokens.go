package tables

import "github.com/aether-gateway/gateway/internal/store"

// The write that stores a report of tokens adds it to model_tokens. A trigger then adds it to call_tokens, and
// to budget_charges if the call has a budget.

const (
	insertTokens = `insert into model_tokens (task_id, model, input_tokens, output_tokens) `
	tokenRows    = `select * from unnest($1::text[], $2::text[], $3::bigint[], $4::bigint[]) as k (id)`
	orAddTokens  = ` on conflict (task_id, model) do update set input_tokens = model_tokens.input_tokens + excluded.input_tokens,
			output_tokens = model_tokens.output_tokens + excluded.output_tokens`
	addTokens = insertTokens + `select id, cast($2 as text), cast($3 as bigint), cast($4 as bigint) from tasks where id = $1 and owner <> ''` + orAddTokens
)

// tokenArgs are the model tokens of some calls, with one row for each call and model.
type tokenArgs struct {
	ids, models   []string
	input, output []int64
}

// add takes the new events of one call.
func (a *tokenArgs) add(events []store.TaskEvent) {
	rows := map[string]int{}
	for i := range events {
		n := events[i].ReportedTokens()
		if n == (store.Tokens{}) {
			continue
		}
		model := events[i].ReportedModel()
		if row, found := rows[model]; found {
			a.input[row] += n.Input
			a.output[row] += n.Output
			continue
		}
		rows[model] = len(a.ids)
		a.ids, a.models = append(a.ids, events[0].TaskID), append(a.models, model)
		a.input, a.output = append(a.input, n.Input), append(a.output, n.Output)
	}
}

func (a *tokenArgs) statement(insert *Bulk, writeID string) Step {
	return Step{insert, len(a.ids), nil, []any{a.ids, a.models, a.input, a.output, writeID}}
}

// countTokens adds the reports among a call's new events to its totals.
func countTokens(w Writer, events []store.TaskEvent) error {
	var tokens tokenArgs
	tokens.add(events)
	for i, id := range tokens.ids {
		_, err := w.Exec(addTokens, id, tokens.models[i], tokens.input[i], tokens.output[i])
		if err != nil {
			return err
		}
	}
	return nil
}
