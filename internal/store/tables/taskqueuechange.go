package tables

// changeQueues writes the columns that say in which queue a task waits, and from when. Few tasks ever change them, so
// the other writes do not carry them.
var changeQueues = &Bulk{
	Row: `update tasks set mode = $2, target = $3, implementation = $4, delayed_until = $5 where id = $1 and write_id = $6`,
	Rows: `update tasks t set mode = u.mode, target = u.target, implementation = u.implementation, delayed_until = u.delayed_until
		from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[]) as u (id, mode, target, implementation, delayed_until)
		where t.id = u.id and t.write_id = $6`,
}

// saveQueueChanges returns the statement for the written tasks that have [store.Task.QueueChanged], or begin as delayed.
func (ws taskWrites) saveQueueChanges(ids []string, writeID string) Step {
	var tasks, modes, targets, implementations, times []string
	for _, id := range ids {
		if t := &ws[id].Task; t.QueueChanged || ws[id].Create && t.Delayed() {
			tasks, modes, targets = append(tasks, id), append(modes, string(t.Mode)), append(targets, t.Target)
			implementations, times = append(implementations, t.Implementation), append(times, (*rareTime)(&t.DelayedUntil).text())
		}
	}
	return Step{changeQueues, len(tasks), nil, []any{tasks, modes, targets, implementations, times, writeID}}
}
