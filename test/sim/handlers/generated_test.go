//go:build integration

package handlers

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

var (
	programs   = flag.Int("programs", 0, "the number of generated programs of each test; 0 selects that of the tier")
	firstSeed  = flag.Int("programs.seed", 0, "the seed of the first program")
	shrink     = flag.Bool("programs.shrink", true, "reduce the first program that fails")
	strictness = flag.Bool("programs.strict", true, "false gives the calls of the strict programs version 0, to see their test fail")
	process    = flag.String("programs.gateway", "", "the path of a gateway program, to run on its gateway dev in real time")
)

// Each call of version 0 meets releases, crashes, graceful restarts and new attempts. Every fourth program is also changed
// between two runs, and must then keep only the rule about approvals and text.
func TestGeneratedProgramsKeepTheContract(t *testing.T) {
	testPrograms(t, versionZero, testtier.Size(40, 2000))
}

// A strict program meets the same interruptions, and is never held.
func TestGeneratedStrictProgramsAreNotHeld(t *testing.T) {
	testPrograms(t, unchanged, testtier.Size(20, 500))
}

// A strict program is changed at a question, and rolled back at its hold or at its next question.
func TestGeneratedStrictProgramsSurviveARollback(t *testing.T) {
	testPrograms(t, rolledBack, testtier.Size(12, 500))
}

// treatment is how a trial serves and changes its program.
type treatment int

const (
	versionZero treatment = iota
	unchanged
	rolledBack
)

func testPrograms(t *testing.T, how treatment, count int) {
	count = cmp.Or(*programs, count)
	perGateway := 40
	if *process != "" {
		perGateway = 100 // they mostly wait
	}
	var failed []*trial
	counts := map[string]int{}
	for done := 0; done < count; done += perGateway {
		var trials []*trial
		for i := done; i < min(done+perGateway, count); i++ {
			trials = append(trials, newTrial(*firstSeed+i, how))
		}
		failed = append(failed, runTrials(t, trials)...)
		for _, tr := range trials {
			for name, n := range tr.counts {
				counts[name] += n
			}
		}
	}
	t.Logf("%d of %d programs break the contract; %v", len(failed), count, counts)
	for _, tr := range failed {
		t.Errorf("seed %d: %s\n%v\nthe deploy: %v", tr.seed, tr.violation, tr.original, tr.rollout.next)
	}
	if len(failed) > 0 && *shrink {
		tr := smallest(t, failed[0])
		t.Errorf("seed %d, reduced: %s\n%v\nin the end: %v", tr.seed, tr.violation, tr.original, tr.program)
	}
}

func smallest(t *testing.T, tr *trial) *trial {
	var variants []*trial
	for _, program := range tr.original.smaller() {
		variant := newTrial(tr.seed, tr.treatment)
		variant.original = program
		variants = append(variants, variant)
	}
	if failed := runTrials(t, variants); len(failed) > 0 {
		return smallest(t, failed[0])
	}
	return tr
}

func runTrials(t *testing.T, trials []*trial) (failed []*trial) {
	run := func(s *scene) {
		s.serve("leaf", leaf, client.ServeConcurrency(1024))
		var all sync.WaitGroup
		for i, tr := range trials {
			all.Go(func() { tr.run(s, fmt.Sprint("program", i)) })
		}
		all.Wait()
	}
	if *process != "" {
		onProcess(t, *process, run)
	} else {
		inScene(t, run)
	}
	return slices.DeleteFunc(slices.Clone(trials), func(tr *trial) bool { return tr.violation == "" })
}

// trial is one call of a generated program, and what all its runs have done.
type trial struct {
	seed      int
	original  node
	treatment treatment
	rollout   rollout

	mu        sync.Mutex
	generator generator
	program   node
	changed   bool
	counts    map[string]int
	decided   map[string]string // by site: what a run had seen before it had a side effect
	keys      map[string]string
	tries     map[string]int
	succeeded map[string]*world.Host
	replies   map[string]string // the site of each number
	answered  map[string]string // the number of each site
	completed *execution
	text      string // what the user has read
	violation string
}

func newTrial(seed int, how treatment) *trial {
	tr := &trial{
		seed: seed, generator: generator{Rand: rand.New(rand.NewPCG(uint64(seed), 0))}, counts: map[string]int{}, decided: map[string]string{},
		keys: map[string]string{}, tries: map[string]int{}, succeeded: map[string]*world.Host{}, replies: map[string]string{}, answered: map[string]string{},
	}
	tr.original, tr.treatment = tr.generator.program(), how
	if how == rolledBack { // it needs a wait
		tr.generator.nodes++
		tr.original.body = slices.Insert(tr.original.body, 3, node{kind: "ask", id: tr.generator.nodes, keyed: seed%2 == 0})
	}
	return tr
}

func (tr *trial) locked(f func()) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	f()
}

// breaks needs the lock.
func (tr *trial) breaks(format string, args ...any) {
	if tr.violation == "" {
		tr.violation = fmt.Sprintf(format, args...)
	}
}

func (tr *trial) run(s *scene, name string) {
	tr.program = tr.original
	ctx, stop := context.WithTimeout(s.ctx, 3*time.Minute)
	var worker sync.WaitGroup
	if tr.treatment == rolledBack {
		tr.rollout = rollout{trial: tr, scene: s, name: name}
		tr.rollout.deploy(tr.original)
	} else {
		worker.Go(func() { tr.work(ctx, s, name) })
	}
	text, err := tr.converse(ctx, s, name)
	tr.locked(func() { tr.checkEnd(text, err) })
	stop()
	worker.Wait()
}

func (tr *trial) startWorker(s *scene, name string) (*world.Host, *client.Client) {
	h := s.Host(name)
	ctx := h.Context()
	if tr.treatment == versionZero || !*strictness {
		ctx = versionzero.With(ctx)
	}
	c := h.MustConnect(client.Options{Identity: agent(name), WaitForIdentity: time.Minute})
	go func() { _ = c.Serve(ctx, tr.handler(h), client.ServeResumable()) }()
	return h, c
}

// work serves the program in one process after another.
func (tr *trial) work(ctx context.Context, s *scene, name string) {
	random := rand.New(rand.NewPCG(uint64(tr.seed), 1))
	for faults := random.IntN(4); ctx.Err() == nil; faults-- {
		h, c := tr.startWorker(s, name)
		if faults == 0 {
			<-ctx.Done()
		}
		life := time.Millisecond + time.Duration(random.Int64N(int64(20*time.Millisecond+pick(random, durations))))
		switch isOpen := delay.Sleep(ctx, life); {
		case !isOpen:
			_ = c.Close(ctx)
		case random.IntN(3) == 0:
			_ = c.Close(ctx)
			tr.locked(func() { tr.counts["restarts"]++ })
		default:
			h.Crash()
			tr.locked(func() { tr.counts["crashes"]++ })
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// converse makes the call, and replies to its questions.
func (tr *trial) converse(ctx context.Context, s *scene, name string) (string, error) {
	random := rand.New(rand.NewPCG(uint64(tr.seed), 2))
	user := s.Host("user").MustConnect(client.Options{Identity: client.User(name, "1")})
	answer, err := user.Call(ctx, agent(name).String(), "", client.WithCallAttempts(4))
	if err != nil {
		return "", err
	}
	for number := 0; ; number++ {
		text, err := tr.read(ctx, answer)
		question := questionOf(err)
		if question == nil {
			return text, err
		}
		if tr.treatment == rolledBack {
			tr.rollout.atQuestion(text)
		}
		time.Sleep(pick(random, durations))
		_ = question.Reply(ctx, fmt.Sprint(number, " ", text)) // the handler may have withdrawn it
	}
}

// read returns the whole text at the next question or at the end. Only a deploy may cause a hold.
func (tr *trial) read(ctx context.Context, answer *client.Answer) (string, error) {
	for e, err := range answer.Events(ctx) {
		switch {
		case err != nil:
			return tr.text, err
		case e.Kind == client.EventReset:
			tr.text = ""
		case e.Held && !tr.rollout.atHold():
			return tr.text, errors.New("a hold")
		}
		tr.text += e.Text
	}
	return tr.text, nil
}

func (tr *trial) handler(h *world.Host) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		var program node
		tr.locked(func() {
			tr.counts["runs"]++
			tr.counts["new attempts"] = call.Attempt - 1
			if tr.treatment == versionZero && tr.seed%4 == 3 && tr.counts["runs"] == 2+tr.seed%3 {
				tr.program, tr.changed = tr.generator.mutate(tr.program), true
				tr.counts["mutations"]++
			}
			program = tr.program
		})
		x := &execution{trial: tr, host: h, call: call, reached: map[string]bool{}}
		err := x.perform(ctx, &branch{seen: map[string]string{}}, program)
		if err == nil && tr.seed%5 == 0 && call.Attempt == 1 {
			err = errFlaky
		}
		if err == nil && ctx.Err() == nil {
			tr.locked(func() { tr.completed = x })
		}
		return client.RetryAfter(err, 10*time.Millisecond)
	}
}

// see notes an outcome, which must be the one on which earlier runs have acted.
func (x *execution) see(b *branch, site, value string) {
	b.seen[site], b.last = value, value
	x.locked(func() {
		if earlier, ok := x.decided[site]; ok && earlier != value && !x.changed && x.host.Alive() {
			x.breaks("%s is %s, but an earlier run has acted on %s", site, value, earlier)
		}
	})
}

func (x *execution) beginEffect(b *branch, site, key string) (tries int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if host := x.succeeded[site]; host != nil && host.Alive() {
		x.breaks("%s runs again without a crash", site)
	}
	if earlier, ok := x.keys[site]; ok && earlier != key {
		x.breaks("%s has another key", site)
	}
	maps.Copy(x.decided, b.seen)
	x.keys[site] = key
	x.tries[site]++
	return x.tries[site]
}

func (x *execution) checkReply(site, number, shown string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if other, ok := x.replies[number]; ok && other != site || !slices.Contains(strings.Fields(shown), site) {
		x.breaks("%s gets the reply to another question, after %q", site, shown)
	}
	if earlier, ok := x.answered[site]; ok && earlier != number && !x.changed {
		x.breaks("%s was answered twice", site)
	}
	x.replies[number], x.answered[site] = site, number
}

func (tr *trial) checkEnd(text string, err error) {
	switch {
	case isFlaky(err), tr.changed && strings.Contains(fmt.Sprint(err), errTypo.Error()):
		tr.counts["failed by their own error"]++
		return
	case tr.treatment == versionZero && tr.changed && strings.Contains(fmt.Sprint(err), "CLIENT_DIVERGED"):
		tr.counts["failed as diverged"]++
		return
	case err != nil:
		tr.breaks("the call ends with %v", err)
		return
	}
	x := tr.completed
	words := slices.DeleteFunc(strings.Fields(text), func(word string) bool { return slices.Contains(x.partial, word) })
	ordered := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !slices.Contains(x.ordered, word) })
	slices.Sort(words)
	if !slices.Equal(words, slices.Sorted(slices.Values(x.words))) || !slices.Equal(ordered, x.ordered) {
		tr.breaks("the answer is %q, but the last run wrote %q", text, x.words)
	}
	for site := range tr.tries {
		if !x.reached[site] && !tr.changed {
			tr.breaks("%s has run, but the last run does not reach it", site)
		}
	}
}
