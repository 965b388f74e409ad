//go:build integration

package handlers

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/test/sim/world"
)

var errFlaky, errTypo = errors.New("flaky"), errors.New("a typo")

// execution is one run of a generated handler. The lock of its trial guards the fields below call.
type execution struct {
	*trial
	host *world.Host
	call *client.Call

	reached map[string]bool // the steps
	words   []string        // what the answer must consist of
	ordered []string        // those of them that the handler's own goroutine has written
	partial []string        // what it may also have: the words of children whose reading was cut short
}

// branch is what one goroutine of an execution knows. A site is a node in one round of its loops.
type branch struct {
	round     string
	seen      map[string]string // by site
	last      string
	forked    bool
	needsKeys bool
}

func (b *branch) fork() *branch {
	forked := *b
	forked.seen, forked.forked = maps.Clone(b.seen), true
	return &forked
}

func (x *execution) sequence(ctx context.Context, b *branch, body []node) error {
	for _, n := range body {
		err := x.perform(ctx, b, n)
		if err != nil {
			return err
		}
	}
	return nil
}

func (x *execution) perform(ctx context.Context, b *branch, n node) (err error) {
	site, key := fmt.Sprint(n.kind, n.id, b.round), ""
	if n.keyed || b.needsKeys {
		key = site
	}
	switch n.kind {
	case "sequence":
		return x.sequence(ctx, b, n.body)
	case "loop":
		outer := b.round
		for i := 0; i < 2 && err == nil; i++ {
			b.round = fmt.Sprint(outer, ".", i)
			err = x.sequence(ctx, b, n.body)
		}
		b.round = outer
	case "if":
		return x.perform(ctx, b, n.body[crc32.ChecksumIEEE([]byte(b.last))%2])
	case "try":
		err = x.perform(ctx, b, n.body[0])
		if isFlaky(err) {
			x.see(b, site, "failed")
			return x.perform(ctx, b, n.body[1])
		}
		if err == nil {
			x.see(b, site, "succeeded")
		}
	case "timeout":
		err = x.call.Timeout(ctx, key, n.takes, func(ctx context.Context) error { return x.sequence(ctx, b, n.body) })
		if err == nil || errors.Is(err, context.DeadlineExceeded) {
			x.see(b, site, fmt.Sprint(err == nil))
			return nil
		}
	case "all", "first":
		return x.group(ctx, b, n, site)
	case "goroutines":
		return x.goroutines(ctx, b, n)
	case "step":
		return x.step(ctx, b, n, site)
	case "child":
		return x.child(ctx, b, n, site, key)
	case "ask":
		return x.ask(ctx, b, site, key)
	case "sleep":
		return x.call.SleepWithKey(ctx, key, n.takes+time.Duration(x.call.Turn()%3)*time.Millisecond)
	case "write":
		return x.write(b, site+"="+b.last)
	case "raise":
		return errTypo
	case "count":
		return x.count(ctx, site)
	}
	return err
}

func isFlaky(err error) bool { return err != nil && strings.Contains(err.Error(), errFlaky.Error()) }

func (x *execution) group(ctx context.Context, b *branch, n node, site string) error {
	branches := client.Branches[*branch]{}
	for _, part := range n.body {
		forked := b.fork()
		branches[fmt.Sprint(part.id, b.round)] = func(ctx context.Context) (*branch, error) { return forked, x.perform(ctx, forked, part) }
	}
	if n.kind == "all" {
		ended, err := client.All(ctx, x.call, branches)
		for _, forked := range ended {
			maps.Copy(b.seen, forked.seen)
		}
		return err
	}
	name, winner, err := client.First(ctx, x.call, branches)
	if err == nil {
		maps.Copy(b.seen, winner.seen)
		x.see(b, site, name)
	}
	return err
}

// goroutines runs independent branches, which start in another order in each run.
func (x *execution) goroutines(ctx context.Context, b *branch, n node) error {
	var all sync.WaitGroup
	forks, errs := make([]*branch, len(n.body)), make([]error, len(n.body))
	for i, part := range n.body {
		forks[i] = b.fork()
		forks[i].needsKeys = true
		all.Go(func() {
			time.Sleep(time.Duration(1+(int(x.call.Turn())+i)%2) * time.Millisecond)
			errs[i] = x.perform(ctx, forks[i], part)
		})
	}
	all.Wait()
	for _, forked := range forks {
		maps.Copy(b.seen, forked.seen)
	}
	return errors.Join(errs...)
}

func (x *execution) write(b *branch, word string) error {
	x.wrote(b, word)
	_, err := x.call.WriteString(word + " ")
	return err
}

func (x *execution) wrote(b *branch, word string) {
	x.locked(func() {
		x.words = append(x.words, word)
		if !b.forked {
			x.ordered = append(x.ordered, word)
		}
	})
}

// count adds to a value of the state, which each site does once.
func (x *execution) count(ctx context.Context, site string) error {
	old, _, err := x.call.State().Get(ctx, site)
	if err != nil {
		return err
	}
	if len(old) > 0 {
		x.locked(func() { x.breaks("the state has a trace of an earlier %s", site) })
	}
	return x.call.State().Put(ctx, site, append(old, 'x'))
}

func (x *execution) step(ctx context.Context, b *branch, n node, site string) error {
	x.locked(func() { x.reached[site] = true })
	name := site
	if n.renamed {
		name += " renamed"
	}
	value, err := client.RunStep(ctx, x.call, name, func(ctx context.Context, call *client.Call) (string, error) {
		tries := x.beginEffect(b, site, call.StepKey)
		value := fmt.Sprint(site, "/", tries)
		var err error
		if n.writes {
			fmt.Fprint(call, value, " ")
			err = x.count(ctx, site)
		}
		switch {
		case err != nil || !delay.Sleep(ctx, n.takes):
			return "", errors.Join(err, ctx.Err())
		case n.flaky && tries == 1:
			return "", errFlaky
		}
		x.locked(func() { x.succeeded[site] = x.host })
		return value, nil
	})
	if err != nil {
		return err
	}
	x.see(b, site, value)
	if n.writes {
		x.wrote(b, value)
	}
	return nil
}

func (x *execution) child(ctx context.Context, b *branch, n node, site, key string) error {
	start, request := x.call.Call, fmt.Sprint(int64(n.takes), n.flaky)
	if n.writes {
		start = x.call.Relay
	}
	if key != "" {
		key += x.call.ID
	}
	// The handler need not read a detached child to its end.
	answer, err := start(ctx, agent("leaf").String(), request, client.WithCallKey(key), client.Detached())
	if err != nil {
		return err
	}
	text, err := answer.Text(ctx)
	if err != nil {
		x.locked(func() { x.partial = append(x.partial, answer.ID) })
		return err
	}
	x.see(b, site, strings.TrimSpace(text))
	if n.writes {
		x.wrote(b, b.last)
	}
	return nil
}

// leaf is the handler of the children. It writes its id.
func leaf(ctx context.Context, call *client.Call) error {
	var takes time.Duration
	var flaky bool
	fmt.Sscan(call.Text, &takes, &flaky)
	fmt.Fprint(call, call.ID, " ")
	delay.Sleep(ctx, takes)
	if flaky && call.Attempt == 1 {
		return errFlaky
	}
	return nil
}

// ask shows its site, and asks what all sites ask. A reply has a number and the text that the user saw.
func (x *execution) ask(ctx context.Context, b *branch, site, key string) error {
	err := x.write(b, site)
	if err != nil {
		return err
	}
	reply, err := x.call.Ask(ctx, "Go ahead?", client.AskKey(key))
	if err != nil {
		return err
	}
	number, shown, _ := strings.Cut(reply.Text, " ")
	x.checkReply(site, number, shown)
	x.see(b, site, number)
	return nil
}
