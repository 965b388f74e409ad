package tables

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	controlColumns = `workspace, implementation, target, paused, pause_reason, running, per_caller, updated_by, updated_at, tokens_per_call, tokens_per_caller_day,
		pauses_tasks, limits_tasks`
	selectControls = `select ` + controlColumns + ` from agent_controls `
	isControl      = `where workspace = $1 and implementation = $2 and target = $3`
	// controlsOfCall begins with the widest control, so all assignments take their locks in the same order.
	controlsOfCall = selectControls + `where workspace in ($1, '*') and implementation = $2 and target in ('', $3) order by workspace <> '*', target `
	putControl     = `insert into agent_controls (` + controlColumns + `) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
		on conflict (workspace, implementation, target) do update set paused = excluded.paused, pause_reason = excluded.pause_reason,
		running = excluded.running, per_caller = excluded.per_caller, updated_by = excluded.updated_by, updated_at = excluded.updated_at,
		tokens_per_call = excluded.tokens_per_call, tokens_per_caller_day = excluded.tokens_per_caller_day,
		pauses_tasks = excluded.pauses_tasks, limits_tasks = excluded.limits_tasks`
	// The first line of conditions selects the index tasks_by_state. The concatenation rules out those of the workspace.
	runningCalls = `select id, root_id, case when owner = '' then customer else root_caller end, workspace, target, owner from tasks
		where state in ('assigned', 'starting', 'running') and state <> 'completed' and created_at >= 0
		and $1 in (workspace || '', '*') and implementation = $2 and mode in ('pool', 'targeted')`
	// controlsCounter is the lock of the writers of controls.
	controlsCounter = "controls"
)

// AgentControls implements [store.AgentControls].
func (t *Tables) AgentControls(ctx context.Context) (all []store.AgentControl, err error) {
	err = t.db.Read(ctx, "read the controls of agents", func(r Reader) (err error) {
		all, err = readControls(r, selectControls+`order by workspace, implementation, target`)
		return err
	})
	return all, err
}

func readControls(r Reader, query string, args ...any) (all []store.AgentControl, err error) {
	err = r.Query(query, args, func(scan Scan) error {
		var c store.AgentControl
		var paused, pausesTasks, limitsTasks int64
		err := scan(&c.Workspace, &c.Implementation, &c.Target, &paused, &c.PauseReason, &c.Running, &c.PerCaller, &c.UpdatedBy, &c.UpdatedMS,
			&c.TokensPerCall, &c.TokensPerCallerDay, &pausesTasks, &limitsTasks)
		c.Paused, c.PausesTasks, c.LimitsTasks = paused != 0, pausesTasks != 0, limitsTasks != 0
		all = append(all, c)
		return err
	})
	return all, err
}

// ChangeAgentControl implements [store.AgentControls].
func (t *Tables) ChangeAgentControl(ctx context.Context, pool store.Pool, target string, change func(*store.AgentControl)) (c store.AgentControl, err error) {
	if err := checkTexts(pool.Workspace, pool.Implementation, target); err != nil {
		return c, err
	}
	err = t.db.Transact(ctx, "change the control of an agent", func(w Writer) error {
		if _, err := takeNumbers(w, controlsCounter, 1); err != nil {
			return err
		}
		stored, err := readControls(w, selectControls+isControl, pool.Workspace, pool.Implementation, target)
		if err != nil {
			return err
		}
		c = store.AgentControl{Pool: pool, Target: target}
		if len(stored) > 0 {
			c = stored[0]
		}
		if err := t.noteHeldBack(w, &c); err != nil {
			return err
		}
		change(&c)
		c.UpdatedMS = t.now()
		changed, err := writeControl(w, &c)
		return signalIfChanged(w, changed, err, store.SubjectControls)
	})
	return c, err
}

func writeControl(w Writer, c *store.AgentControl) (changed int64, err error) {
	if !c.HoldsBack() && !c.HasBudget() {
		return w.Exec(`delete from agent_controls `+isControl, c.Workspace, c.Implementation, c.Target)
	}
	if err := checkTexts(c.PauseReason, c.UpdatedBy); err != nil {
		return 0, err
	}
	changed, err = w.Exec(putControl, c.Workspace, c.Implementation, c.Target, flag(c.Paused), c.PauseReason,
		int64(c.Running), int64(c.PerCaller), c.UpdatedBy, c.UpdatedMS, c.TokensPerCall, c.TokensPerCallerDay, flag(c.PausesTasks), flag(c.LimitsTasks))
	if err != nil {
		return 0, err
	}
	var count int64
	_, err = one(w, `select count(*) from agent_controls`, nil, &count)
	if count > store.MaxAgentControls {
		return 0, store.ErrFull
	}
	return changed, err
}

// endControls deletes a workspace's controls, so that they do not apply to a new workspace of the same name.
func endControls(w Writer, workspace string) error {
	changed, err := w.Exec(`delete from agent_controls where workspace = $1`, workspace)
	return signalIfChanged(w, changed, err, store.SubjectControls)
}

// RunningCalls implements [store.AgentControls].
func (t *Tables) RunningCalls(ctx context.Context, pool store.Pool) (calls []store.RunningCall, err error) {
	if err := checkTexts(pool.Workspace, pool.Implementation); err != nil {
		return nil, err
	}
	err = t.db.Read(ctx, "list the running calls of an agent", func(r Reader) (err error) {
		calls, err = readRunningCalls(r, pool)
		return err
	})
	return calls, err
}

func readRunningCalls(r Reader, pool store.Pool) (calls []store.RunningCall, err error) {
	err = r.Query(runningCalls, []any{pool.Workspace, pool.Implementation}, func(scan Scan) error {
		var c store.RunningCall
		var owner string
		err := scan(&c.ID, &c.RootID, &c.RootCaller, &c.Workspace, &c.Target, &owner)
		c.IsTask = owner == ""
		calls = append(calls, c)
		return err
	})
	return calls, err
}

// checkAdmissions returns [store.ErrHeldBack] if a write's admission fails. It locks the controls until the
// transaction ends, so the next check counts this call.
func (t *Tables) checkAdmissions(w Writer, ws taskWrites) error {
	for id, write := range ws {
		if write.Admission == nil {
			continue
		}
		call := &write.Task
		controls, err := readControls(w, controlsOfCall+t.o.ForUpdate, call.Workspace, call.Implementation, call.Target)
		if err != nil {
			return err
		}
		if len(controls) == 0 {
			continue
		}
		running, err := readRunningCalls(w, controls[0].Pool)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(running, func(c store.RunningCall) bool { return c.ID == id }) {
			continue // an earlier try or another gateway has assigned it, which the revision shows
		}
		for _, c := range controls {
			c = c.For(call.IsCall())
			if c.Paused || c.Blockers(call.QueuedFor(), running, write.Admission.Exempt) != nil {
				return store.ErrHeldBack
			}
		}
	}
	return nil
}
