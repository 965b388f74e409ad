//go:build integration

package compat

import (
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The programs in testdata/desk use schedules, callbacks, messages to a call, and the
// adapter of the AI SDK.

const paymentLink = "desk: link "

// deskEffects are the side effects of an undisturbed run, apart from the payment link.
var deskEffects = []string{
	"aisdk: model after buy", "aisdk: model after hello", "aisdk: model after paid", "aisdk: model after shipped", "aisdk: model after thanks",
	"aisdk: pay", "aisdk: ship", "desk: bill", "desk: report", "desk: reserve",
}

func (g *gateway) startDesk(t *testing.T, v version) *shop {
	t.Helper()
	s := g.newShop(t, v)
	adapter := try(bundle(try(v.tree()).or(t), "testdata/desk/adapter.mjs", filepath.Join(t.TempDir(), "adapter.mjs"))).or(t)
	start(t, try(exec.LookPath("node")).or(t), s.envWithToken(t, agentClaims("aisdk")), adapter)
	start(t, python, s.envWithToken(t, agentClaims("desk")), try(filepath.Abs("testdata/desk/desk.py")).or(t))
	s.user = try(g.user(t, caller)).or(t)
	return s
}

// putSchedule defines a schedule of the user erin.
func (g *gateway) putSchedule(t *testing.T, name, definition string) {
	t.Helper()
	status, body := g.asCaller(t, "PUT", apiPath+"/schedules/"+name, "", definition)
	if status != http.StatusOK {
		t.Fatalf("schedule %s: %d %s", name, status, body)
	}
}

// leaveDeskOpen fills a gateway of the release, and returns the manifest.
func leaveDeskOpen(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	s := g.startDesk(t, r.version)
	g.putSchedule(t, "report", `{"every": 5400, "call": {"to": "desk", "text": "report"}}`)
	s.expectText(t, "aisdk", s.chat(t, "aisdk", "purchase", "hello"), "hello")
	purchase := s.chat(t, "aisdk", "purchase", "buy")
	equal(t, "code of the purchase", read(s.user, purchase).Code, client.CodeNeedsInput)
	order := s.chat(t, "desk", "order", "a teapot")
	testwait.Eventually(t, "the order waits for its callback", func() bool { return len(g.list(t, "tasks list --status hibernated")) == 1 })
	status, _ := g.asCaller(t, "POST", apiPath+"/calls/"+order.ID+"/messages", "", `{"text": "gift wrap"}`)
	equal(t, "status of the message", status, http.StatusNoContent)
	return openCalls{
		Written: time.Now().UTC().Truncate(time.Second), Effects: s.effects(t),
		IDs: map[string]string{"purchase": purchase.ID, "order": order.ID}, Questions: map[string]uint64{"purchase": purchase.Question()},
	}
}

var deskFixture = openFixtureKind{name: "desk", release: "0.4.0", fill: leaveDeskOpen, finish: finishDesk}

func TestReleasedSchedulesAndCallbacksContinue(t *testing.T) {
	slow(t)
	deskFixture.expectContinues(t, "dev")
}

func finishDesk(t *testing.T, g *gateway, open openCalls) {
	s := g.startDesk(t, current)
	s.expectText(t, "aisdk", s.resume(t, open, "purchase", "approve"), "hello,buy,paid,shipped")
	s.expectText(t, "aisdk", s.chat(t, "aisdk", "purchase", "thanks"), "hello,buy,paid,shipped,thanks")

	link := open.Effects[len(open.Effects)-1]
	response := request(t, "POST", g.http+strings.TrimPrefix(link, paymentLink), http.Header{"Content-Type": {"application/json"}}, []byte(`{"amount": 10}`))
	defer response.Body.Close()
	equal(t, "status of the callback", response.StatusCode, http.StatusOK)
	s.expectText(t, "order", s.resume(t, open, "order", ""), "got 10 with ['gift wrap']")

	testwait.Eventually(t, "the schedule fires", func() bool { return slices.Contains(s.effects(t), "desk: report") })
	s.expectEffects(t, open, append([]string{link}, deskEffects...))
}
