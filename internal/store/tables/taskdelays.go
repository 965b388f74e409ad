package tables

import "context"

// isWaiting is the condition for a queued task that is not delayed. It selects the index tasks_waiting_since.
const isWaiting = `state = 'queued' and delayed_until = ''`

// CountDelayed implements [store.DelayedTasks].
func (t *Tables) CountDelayed(ctx context.Context, workspace, creator string, most int) (int, error) {
	q := &taskQuery{}
	q.where = []string{"delayed_until <> ''", "workspace = " + q.arg(workspace)}
	if creator != "" {
		q.where = append(q.where, q.identity("creator", creator))
	}
	if err := checkTexts(q.texts...); err != nil {
		return 0, err
	}
	// The order selects the index.
	query := q.text("select count(*) from (select 1 from tasks ", " order by workspace, creator limit "+q.arg(max(most, 1))+") as delayed")
	return t.countTasks(ctx, query, q.args)
}
