//go:build integration

package handlers

import (
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/client"
)

// rollout deploys a changed program under the call of a trial, and rolls it back. It belongs to the user's goroutine.
type rollout struct {
	trial  *trial
	scene  *scene
	name   string
	worker *client.Client

	next                    node
	deployed, undone, ended bool
}

func (r *rollout) deploy(program node) {
	if r.worker != nil {
		_ = r.worker.Close(r.scene.ctx)
	}
	r.trial.locked(func() { r.trial.program = program })
	_, r.worker = r.trial.startWorker(r.scene, r.name)
}

// atQuestion changes a third of the programs at their first question, and the others at the one that all have.
func (r *rollout) atQuestion(shown string) {
	switch tr := r.trial; {
	case !r.deployed && (tr.seed%3 == 0 || strings.Contains(shown, fmt.Sprint("ask", tr.generator.nodes, " "))):
		r.next, r.deployed = tr.generator.change(tr.original), true
		tr.locked(func() {
			tr.changed = true
			tr.counts["deploys"]++
		})
		r.deploy(r.next)
	case r.deployed && !r.undone:
		r.undone = true
		r.deploy(tr.original)
	}
}

// atHold deploys the code that must fit, and reports whether a deploy explains the hold. A call that the changed
// code has held must then pass all the checks of an undisturbed one.
func (r *rollout) atHold() bool {
	switch tr := r.trial; {
	case !r.deployed || r.ended:
		return false
	case r.undone: // the changed code has advanced the call
		tr.locked(func() { tr.counts["held by the old code"]++ })
		r.deploy(r.next)
	default:
		_ = r.worker.Close(r.scene.ctx)
		tr.locked(func() {
			tr.changed = false
			tr.counts["held by the changed code"]++
		})
		r.deploy(tr.original)
	}
	r.undone, r.ended = true, true
	return true
}
