//go:build integration

package compat

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The programs in testdata/depot use strict handlers with versions, held calls, waits for
// a message, and the adapter of the OpenAI Agents SDK.

const openAIAdapter = "openai"

// depotCalls are the calls to each SDK, by request.
var depotCalls = map[string]struct {
	// version is that of the code that begins the call.
	version int
	// held: the release's last deploy does not fit the call, and gets it because the user replies.
	held bool
	// steps are the side effects of an undisturbed run.
	steps []string
}{
	"old":     {1, false, []string{"charge", "ship"}},
	"message": {1, false, []string{"charge", "ship"}},
	"new":     {2, false, []string{"charge", "insure", "ship"}},
	// The last deploy has a lower version.
	"ahead": {2, true, []string{"charge", "insure", "ship"}},
	// The last deploy has renamed a step. The deploy after the upgrade restores the name.
	"renamed": {1, true, []string{"charge", "ship"}},
	// The new name stays, and an operator continues the call after the upgrade.
	"forgiven": {1, true, []string{"charge", "pay", "ship"}},
}

// deploy starts the handler of each SDK. The handlers rename the first step of the requests in renamed.
func (s *shop) deploy(t *testing.T, replica string, version int, renamed ...string) (workers []*process) {
	t.Helper()
	for sdk, line := range s.commands {
		env := append(s.envWithToken(t, agentClaims(sdk)), "REPLICA="+replica, fmt.Sprint("VERSION=", version), "RENAMED="+strings.Join(renamed, " "))
		workers = append(workers, start(t, line[0], env, line[1:]...))
	}
	return workers
}

// startDepot starts the adapter's agent, and none of the handlers.
func (g *gateway) startDepot(t *testing.T, v version) *shop {
	t.Helper()
	s := g.newShop(t, v)
	s.commands = try(v.depot()).or(t)
	start(t, try(frameworkPython()).or(t), s.envWithToken(t, agentClaims(openAIAdapter)), try(filepath.Abs("testdata/depot/adapter.py")).or(t))
	s.user = try(g.user(t, caller)).or(t)
	return s
}

// leaveDepotOpen fills a gateway of the release in three deploys, and returns the manifest.
func leaveDepotOpen(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	s := g.startDepot(t, r.version)
	open := openCalls{IDs: map[string]string{}, Questions: map[string]uint64{}}
	s.beginChats(t, open, openAIAdapter)
	for version := 1; version <= 2; version++ {
		workers := s.deploy(t, fmt.Sprint(version), version)
		s.beginDepotCalls(t, open, version)
		testwait.Eventually(t, "a call of each SDK waits for a message", func() bool { return len(g.list(t, "tasks list --status hibernated")) == len(sdks) })
		for _, worker := range workers {
			worker.Kill()
		}
	}

	workers := s.deploy(t, "rollback", 1, "renamed", "forgiven")
	var held int
	for _, sdk := range sdks {
		for request, call := range depotCalls {
			if name := sdk + ": " + request; call.held {
				s.resume(t, open, name, "yes")
				delete(open.Questions, name)
				held++
			}
		}
	}
	testwait.Eventually(t, "the handlers hold the calls that they do not fit", func() bool { return len(g.list(t, "calls list --held")) == held })
	s.stopBetweenTries(t, workers)
	open.Written, open.Effects = time.Now().UTC().Truncate(time.Second), s.effects(t)
	return open
}

// stopBetweenTries ends the workers while none of them is trying a held call. Such a call would wait for its
// worker until the grace window ends.
func (s *shop) stopBetweenTries(t *testing.T, workers []*process) {
	t.Helper()
	for _, sdk := range sdks {
		s.gateway.operate(t, "agents pause tb::"+workspace+"::"+sdk)
	}
	testwait.Eventually(t, "no held call has a worker", func() bool {
		return !slices.ContainsFunc(s.gateway.list(t, "calls list --held"), func(row map[string]any) bool {
			worker, _ := row["worker"].(string)
			return worker != ""
		})
	})
	for _, worker := range workers {
		worker.Kill()
	}
	for _, sdk := range sdks {
		s.gateway.operate(t, "agents resume tb::"+workspace+"::"+sdk)
	}
}

// beginDepotCalls makes the calls of a version, and reads those that ask up to their question.
func (s *shop) beginDepotCalls(t *testing.T, open openCalls, version int) {
	t.Helper()
	for _, sdk := range sdks {
		for request, call := range depotCalls {
			if call.version != version {
				continue
			}
			name, answer := sdk+": "+request, s.chat(t, sdk, request, request)
			open.IDs[name] = answer.ID
			if request != "message" {
				s.awaitQuestion(t, open, name, answer)
			}
		}
	}
}

// expectListed checks which requests of each SDK `gateway calls list` prints with a filter.
func (g *gateway) expectListed(t *testing.T, open openCalls, filter string, requests ...string) {
	t.Helper()
	var got, want []string
	for _, row := range g.list(t, "calls list "+filter) {
		got = append(got, fmt.Sprint(row["call_id"]))
	}
	for _, sdk := range sdks {
		for _, request := range requests {
			want = append(want, open.IDs[sdk+": "+request])
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	equal(t, "calls with "+filter, got, want)
}

var depotFixture = openFixtureKind{name: "depot", release: "0.5.0", fill: leaveDepotOpen, finish: finishDepot}

func TestReleasedStrictCallsContinue(t *testing.T) {
	slow(t)
	depotFixture.expectContinues(t, "dev")
}

func finishDepot(t *testing.T, g *gateway, open openCalls) {
	g.expectListed(t, open, "--held", "ahead", "renamed", "forgiven")
	g.expectListed(t, open, "--version 2", "new", "ahead")
	for _, sdk := range sdks {
		report := g.operate(t, "calls errors "+open.IDs[sdk+": renamed"])
		if !strings.Contains(report, "not repeated: step:charge#0") {
			t.Errorf("the report on the hold in %s does not name the step:\n%s", sdk, report)
		}
		g.operate(t, "calls continue --yes "+open.IDs[sdk+": forgiven"])
	}

	s := g.startDepot(t, current)
	s.deploy(t, "upgraded", 2, "forgiven")
	want := chatEffects(openAIAdapter)
	for _, sdk := range sdks {
		for request, call := range depotCalls {
			name := sdk + ": " + request
			answer := s.resume(t, open, name, "yes")
			if request == "message" {
				check(t, answer.Send(s.user.ctx(), "yes"))
			}
			s.expectText(t, name, answer, fmt.Sprintf("version %d: yes", call.version))
			for _, step := range call.steps {
				want = append(want, name+": "+step)
			}
		}
	}
	s.finishChats(t, open, openAIAdapter)
	s.expectEffects(t, open, want)
	g.expectListed(t, open, "--held")
}
