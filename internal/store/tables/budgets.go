package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// A report only inserts a charge, and a periodic job adds the charges up. So the calls of one tree or caller
// never wait for each other's locks.

const (
	selectCharges = `select id, workspace, root_id, root, caller, implementation, target, tokens from budget_charges order by id limit $1`

	spentByRoot = `select r.root, cast(coalesce((select tokens from budget_roots where root = r.root), 0)
		+ coalesce((select sum(tokens) from budget_charges where root = r.root), 0) as bigint) from `
	ofCaller      = ` where caller = $1 and workspace = $2 and implementation = $3`
	spentByCaller = `select target, cast(sum(tokens) as bigint) from (select target, tokens from budget_days` + ofCaller + ` and day_start = $4
		union all select target, tokens from budget_charges` + ofCaller + `) as spent group by target`

	deleteChargesOf = `delete from budget_charges where caller = $1`
	deleteDaysOf    = `delete from budget_days where caller = $1`
)

var spentByRoots = &Bulk{Row: spentByRoot + `(select $1 as root) as r`, Rows: spentByRoot + `unnest($1::text[]) as r (root)`}

// forCharges returns a statement whose condition selects the charges with the ids $1.
func forCharges(before, after string) *Bulk {
	return &Bulk{Row: before + ` where id = $1 ` + after, Rows: before + ` where id = any($1::text[]) ` + after}
}

var (
	addToRoots = forCharges(`insert into budget_roots (root, day_start, tokens) select root, cast($2 as bigint), sum(tokens) from budget_charges`,
		`group by root order by root on conflict (root) do update set day_start = excluded.day_start, tokens = budget_roots.tokens + excluded.tokens`)
	addToDays = forCharges(`insert into budget_days (caller, workspace, implementation, target, day_start, tokens)
		select caller, workspace, implementation, target, cast($2 as bigint), sum(tokens) from budget_charges`,
		`group by 1, 2, 3, 4 order by 1, 2, 3, 4
		on conflict (caller, workspace, implementation, day_start, target) do update set tokens = budget_days.tokens + excluded.tokens`)
	deleteCharges = forCharges(`delete from budget_charges`, ``)
	// lockCharges makes a second gateway wait, which then finds the charges gone. SQLite has only one writer.
	lockCharges = forCharges(`select id from budget_charges`, `order by id for update`)
)

// PendingCharges implements [store.Budgets].
func (t *Tables) PendingCharges(ctx context.Context, limit int) ([]store.Charge, error) {
	return readRows(ctx, t, "list the charges of budgets", selectCharges, []any{max(limit, 1)}, func(c *store.Charge) []any {
		return []any{&c.ID, &c.Workspace, &c.RootID, &c.Root, &c.Caller, &c.Implementation, &c.Target, &c.Tokens}
	})
}

// SettleCharges implements [store.Budgets].
func (t *Tables) SettleCharges(ctx context.Context, charges []store.Charge, day store.Day) error {
	ids := make([]string, len(charges))
	for i := range charges {
		ids[i] = charges[i].ID
	}
	var steps []Step
	if t.o.ForUpdate != "" {
		steps = append(steps, Step{lockCharges, len(ids), nil, []any{ids}})
	}
	onDay := []any{ids, day.Start().UnixMilli()}
	steps = append(steps, Step{addToRoots, len(ids), nil, onDay}, Step{addToDays, len(ids), nil, onDay}, Step{deleteCharges, len(ids), nil, []any{ids}})
	return t.db.Write(ctx, "settle the charges of budgets", func(w Writer) error { return w.Pipeline(steps...) })
}

// SpentByRoots implements [store.Budgets].
func (t *Tables) SpentByRoots(ctx context.Context, roots []string) (map[string]int64, error) {
	spent := map[string]int64{}
	return spent, t.db.Read(ctx, "read the tokens of root calls", func(r Reader) error {
		_, err := r.Bulk(spentByRoots, len(roots), func(scan Scan) error {
			var root string
			var tokens int64
			err := scan(&root, &tokens)
			spent[root] = tokens
			return err
		}, roots)
		return err
	})
}

// SpentByCaller implements [store.Budgets].
func (t *Tables) SpentByCaller(ctx context.Context, caller string, pool store.Pool, day store.Day) (map[string]int64, error) {
	if err := checkTexts(caller, pool.Workspace, pool.Implementation); err != nil {
		return nil, err
	}
	return t.counts(ctx, "read the tokens of a caller", spentByCaller, caller, pool.Workspace, pool.Implementation, day.Start().UnixMilli())
}
