//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// The pools of resumable handlers. Each calls both.
const (
	plannerPool = "tb::w::planner"
	helperPool  = "tb::w::helper"
)

// approver is a user who makes no calls.
const approver = "carol"

type actionKind int

const (
	doWrite actionKind = iota
	doStep
	doFailingStep // the handler catches its error
	doConcurrentSteps
	doFailOnce // the attempt fails the first time
	doAsk
	doSleep
	doChildren
	actionKinds
)

// handlerPlan is the random handler of one call. It does not change.
type handlerPlan struct {
	key, to string
	actions []action
}

type action struct {
	kind actionKind
	name string
	// variant selects the options of a question, and whether children are relayed or read at once.
	variant  int
	children []*handlerPlan
}

func newHandlerPlan(d *rand.Rand, key string, depth int) *handlerPlan {
	plan := &handlerPlan{key: key, to: oneOf(d, plannerPool, helperPool)}
	for i := range 1 + d.IntN(6-2*depth) {
		a := action{kind: actionKind(d.IntN(int(actionKinds) + 1)), name: fmt.Sprint(key, "/", i), variant: d.IntN(6)}
		if a.kind >= doChildren && depth == 2 {
			a.kind = doAsk
		}
		if a.kind >= doChildren {
			a.kind = doChildren
			for n := range 1 + d.IntN(2) {
				a.children = append(a.children, newHandlerPlan(d, fmt.Sprint(a.name, ".", n), depth+1))
			}
		}
		plan.actions = append(plan.actions, a)
	}
	return plan
}

// text is the output of an undisturbed run.
func (p *handlerPlan) text() string {
	var b strings.Builder
	for _, a := range p.actions {
		switch a.kind {
		case doWrite, doFailingStep:
			b.WriteString(a.name + " ")
		case doStep:
			b.WriteString("<" + a.name + "> " + a.name + " ")
		case doConcurrentSteps:
			b.WriteString(a.name + "a" + a.name + "b ")
		case doAsk:
			b.WriteString(replyTo(a.name) + " ")
		case doChildren:
			for _, child := range a.children {
				b.WriteString(child.text())
			}
		default:
		}
	}
	return b.String()
}

// walk calls f for the plan and those of its descendants.
func (p *handlerPlan) walk(f func(*handlerPlan)) {
	f(p)
	for _, a := range p.actions {
		for _, child := range a.children {
			child.walk(f)
		}
	}
}

// performance is one run of a handler.
type performance struct {
	*applications
	p    *process
	call *client.Call
	root *tree
}

func (x performance) perform(ctx context.Context, a action) (output string, err error) {
	switch a.kind {
	case doStep:
		output, err = x.step(ctx, a.name, nil, "<", a.name, "> ")
		return output + " ", err
	case doFailingStep:
		if _, err := x.step(ctx, a.name, errors.New("it always fails"), "void ", "output "); client.CodeOf(err) != client.CodeStepFailed {
			return "", errors.Join(err, errors.New("the step did not fail"))
		}
	case doConcurrentSteps:
		var results [2]string
		var errs [2]error
		var both sync.WaitGroup
		for i, name := range []string{"a", "b"} {
			both.Go(func() { results[i], errs[i] = x.step(ctx, a.name+name, nil) })
		}
		both.Wait()
		return results[0] + results[1] + " ", errors.Join(errs[:]...)
	case doFailOnce:
		if _, failed := x.failed.LoadOrStore(a.name, true); !failed {
			return "", errors.New("the handler fails this attempt")
		}
		return "", nil
	case doAsk:
		return x.ask(ctx, a)
	case doSleep:
		return "", x.call.Sleep(ctx, time.Duration(1+a.variant)*500*time.Millisecond)
	case doChildren:
		return x.children(ctx, a)
	default:
	}
	return a.name + " ", nil
}

// step runs a step that writes words slowly, and returns its name or an error.
func (x performance) step(ctx context.Context, name string, failure error, words ...string) (string, error) {
	x.p.AwaitThaw()
	return client.RunStep(ctx, x.call, name, func(ctx context.Context, c *client.Call) (string, error) {
		x.checkHeld(x.p, x.call, name)
		x.checkStep(name)
		d := x.dice(x.p.Name + name)
		for _, word := range append(words, "") {
			if _, err := c.WriteString(word); err != nil {
				return "", err
			}
			if !world.Sleep(ctx, upTo(d, oneOf(d, 20*time.Millisecond, 300*time.Millisecond, time.Second))) {
				return "", ctx.Err()
			}
		}
		return name, failure
	})
}

// checkStep checks a step that begins. A worker that has only just lost its call may still begin one.
func (x performance) checkStep(name string) {
	x.tally.add("steps", 1)
	steps, err := x.w.Database.Store().CallSteps(context.Background(), store.StepQuery{TaskID: x.call.ID, First: name, Last: name})
	if err != nil || len(steps) == 0 || steps[0].Failed && int(steps[0].Attempt) < x.call.Attempt || !x.p.Alive() {
		return
	}
	t, _, _ := x.w.Database.Store().Task(context.Background(), x.call.ID)
	switch {
	case t.AssignedTo != x.p.client.Address() || x.timeline.rolledBack(x.root.created, time.Now()):
		x.tally.add("steps: begun again by a former worker", 1)
	default:
		x.violate("a stored step does not run again", "%s began %s in attempt %d", x.p.Name, name, x.call.Attempt)
	}
}

func (x performance) ask(ctx context.Context, a action) (string, error) {
	options, by := []client.AskOption{client.AskData(a.name)}, x.root.user
	if a.variant%2 == 0 {
		options = append(options, client.AskChoices(replyTo(a.name), "no"))
	}
	if a.variant%3 == 0 {
		options, by = append(options, client.AskApprovers(approver)), approver
	}
	reply, err := x.call.Ask(ctx, a.name, options...)
	if err == nil && (reply.Text != replyTo(a.name) || reply.By != by) {
		x.violate("an approval covers only its own question", "%s got %q by %s", a.name, reply.Text, reply.By)
	}
	return reply.Text + " ", err
}

// children makes all children of an action, and then relays them in order, or reads them in order or
// at once.
func (x performance) children(ctx context.Context, a action) (string, error) {
	relay, begin := a.variant < 3, x.call.Call
	if relay {
		begin = x.call.Relay
	}
	var answers []*client.Answer
	for _, child := range a.children {
		answer, err := begin(ctx, child.to, child.key, client.WithCallAttempts(manyAttempts))
		if err != nil {
			return "", err
		}
		if first, known := x.childIDs.LoadOrStore(child.key, answer.ID); known && first != answer.ID && !x.timeline.rolledBack(x.root.created, time.Now()) {
			x.violate("a replay finds its children", "%s is %s and %s", child.key, first, answer.ID)
		}
		answers = append(answers, answer)
	}
	texts, errs := make([]string, len(answers)), make([]error, len(answers))
	var all sync.WaitGroup
	for i, answer := range answers {
		all.Go(func() { texts[i], errs[i] = answer.Text(ctx) })
		if a.variant < 4 {
			if all.Wait(); errs[i] != nil {
				break
			}
		}
	}
	if all.Wait(); relay {
		texts = nil
	}
	return strings.Join(texts, ""), errors.Join(errs...)
}
