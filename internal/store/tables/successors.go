package tables

import "context"

const (
	selectSuccessors = `select approver, successor from call_successors where task = $1`
	upsertSuccessor  = `insert into call_successors (task, approver, successor) values ($1, $2, $3)
		on conflict (task, approver) do update set successor = excluded.successor`
	// expireSuccessors deletes the rows of calls that no longer exist.
	expireSuccessors = `delete from call_successors where task in
		(select s.task from call_successors s left join tasks t on t.id = s.task where t.id is null limit $1)`
)

// Successors implements [store.Tasks].
func (t *Tables) Successors(ctx context.Context, id string) (map[string]string, error) {
	successors := map[string]string{}
	return successors, t.db.Read(ctx, "read a call's reassignments", func(r Reader) error {
		return r.Query(selectSuccessors, []any{id}, func(scan Scan) error {
			var approver, successor string
			err := scan(&approver, &successor)
			if err == nil {
				successors[approver] = successor
			}
			return err
		})
	})
}

// SetSuccessor implements [store.Tasks].
func (t *Tables) SetSuccessor(ctx context.Context, id string, approvers []string, successor string) error {
	return t.db.Transact(ctx, "reassign a call's questions", func(w Writer) error {
		for _, approver := range approvers {
			if _, err := w.Exec(upsertSuccessor, id, approver, successor); err != nil {
				return err
			}
		}
		return nil
	})
}
