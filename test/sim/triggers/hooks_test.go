//go:build integration

package triggers_test

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	hookSecret = "a-secret-for-tests"
	plainHook  = "[{name: in, scheme: hmac, header: Signature, id: Delivery, secret_file: x, to: event::w}]"
)

// hooked is a shop with hooks. Requests go to the second gateway, and the operator asks the first.
type hooked struct {
	*shop
	frontend *httpapi.Frontend

	logging sync.Mutex
	logged  strings.Builder
}

// withHooks gives each hook its secret by name, or else hookSecret.
func withHooks(t *testing.T, with settings, secrets map[string]string, run func(*hooked)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := &hooked{shop: &shop{t: t, ctx: t.Context()}}
		parsed, err := config.Load(config.Options{Mode: config.Dev, Flags: with})
		s.check(err)
		var hooks []hook.Hook
		for _, entry := range parsed.Hooks {
			to, _ := topology.ParseHookTarget(strings.Replace(entry.To, "event::demo", "event::w", 1)) // the manual has its own workspace
			h, err := hook.New(entry.Name, hook.Format(entry.HookFormat), to)
			s.check(cmp.Or(err, h.AddSecret(cmp.Or(secrets[entry.Name], hookSecret))))
			hooks = append(hooks, h)
		}
		s.World = world.New(t, world.Options{Gateways: 2, Settings: with, Logger: slog.New(slog.NewTextHandler(s, nil)), Tune: func(o *gateway.Options) {
			if strings.HasPrefix(o.Name, "gateway-1") {
				s.frontend = httpapi.New(httpapi.Options{PublicURL: "http://localhost"})
				o.Hooks, o.Frontend = hooks, s.frontend
			}
		}})
		s.admin = s.Operator(s.Gateways[0])
		time.Sleep(5 * time.Second) // until each gateway lists the other
		run(s)
	})
}

func (s *hooked) Write(line []byte) (int, error) {
	s.logging.Lock()
	defer s.logging.Unlock()
	return s.logged.Write(line)
}

func (s *hooked) timesLogged(text string) int {
	s.logging.Lock()
	defer s.logging.Unlock()
	return strings.Count(s.logged.String(), text)
}

type delivery struct {
	Headers    map[string]string
	Body       string
	host, hook string
}

func sign(text string) string {
	mac := hmac.New(sha256.New, []byte(hookSecret))
	mac.Write([]byte(text))
	return fmt.Sprintf("%x", mac.Sum(nil))
}

// signed returns a delivery for plainHook.
func signed(id, body string) delivery {
	return delivery{hook: "in", Body: body, Headers: map[string]string{"Delivery": id, "Signature": sign(body)}}
}

func (s *hooked) post(d delivery, status int) string {
	s.t.Helper()
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, hook.Path+d.hook, strings.NewReader(d.Body))
	r.Host = cmp.Or(d.host, "localhost")
	for name, value := range d.Headers {
		r.Header.Set(name, value)
	}
	s.frontend.ServeHook(w, r, httpapi.Route{})
	if w.Code != status {
		s.t.Fatalf("%s with %v: got %d %s, want %d", d.hook, d.Headers, w.Code, w.Body, status)
	}
	return w.Body.String()
}

// recordedSender has a request that was signed for the beginning of virtual time. Its origin names the library that has signed or verified it.
type recordedSender struct {
	delivery
	Secret, Subject string
	// ID is empty if the digest of the body is the id.
	ID    string
	Timed bool
	// Retry has the headers that differ in a retry after an hour.
	Retry map[string]string
}

func (r recordedSender) idOf(body string) string {
	return cmp.Or(r.ID, fmt.Sprintf("%x", sha256.Sum256([]byte(body))))
}

// withManualsHooks configures each hook for which the manual has a line. The handler notes each call's subject and text.
func withManualsHooks(t *testing.T, run func(*hooked, map[string]recordedSender)) {
	t.Helper()
	var senders map[string]recordedSender
	page, pageErr := os.ReadFile("../../../docs/integrate/hooks.md")
	recorded, err := os.ReadFile("testdata/senders.json")
	if err := cmp.Or(pageErr, err, json.Unmarshal(recorded, &senders)); err != nil {
		t.Fatal(err)
	}
	entries, secrets := regexp.MustCompile(`\{name: \w+, scheme: .*\}`).FindAllString(string(page), -1), map[string]string{}
	if len(entries) != len(senders) {
		t.Fatalf("the manual has %d senders, and %d are recorded", len(entries), len(senders))
	}
	for name, sender := range senders {
		sender.hook = name
		senders[name], secrets[name] = sender, sender.Secret
		if !strings.Contains(string(page), "`"+sender.Subject+"`") {
			t.Errorf("the manual lacks the subject %s", sender.Subject)
		}
	}
	withHooks(t, settings{"hooks": "[" + strings.Join(entries, ",") + "]", "triggers": trigger("source: br::hook")}, secrets, func(s *hooked) {
		s.serve(func(_ context.Context, call *client.Call) error {
			return s.note("%s %s", call.Trigger.Subject, call.Text)
		})
		run(s, senders)
	})
}

func TestSendersRetryMakesNoSecondCall(t *testing.T) {
	t.Parallel()
	withManualsHooks(t, func(s *hooked, senders map[string]recordedSender) {
		retryAt, calls := time.Now().Add(time.Hour), map[string]string{}
		callOf := func(d delivery) string {
			var receipt struct{ ID string }
			s.check(json.Unmarshal([]byte(s.post(d, http.StatusOK)), &receipt))
			time.Sleep(2 * time.Second)
			return s.expectFate(receipt.ID, "completed", "").GetCallId()
		}
		for name, sender := range senders {
			calls[name] = callOf(sender.delivery)
			s.expect(sender.Subject + " " + sender.Body)
		}
		s.closeFor(time.Until(retryAt))
		for name, sender := range senders {
			retry := sender.delivery
			maps.Copy(retry.Headers, sender.Retry)
			if id := callOf(retry); id != calls[name] {
				s.t.Errorf("the retry of %s has the call %s, want %s", name, id, calls[name])
			}
		}
		s.expect()
	})
}

func TestSendersReachACallWithTheManualsLines(t *testing.T) {
	t.Parallel()
	withManualsHooks(t, func(s *hooked, senders map[string]recordedSender) {
		for name, sender := range senders {
			s.post(delivery{hook: name, Headers: sender.Headers, Body: sender.Body + " "}, http.StatusUnauthorized)
			s.expectFate(sender.idOf(sender.Body+" "), "refused", "the same secret")
			s.post(sender.delivery, http.StatusOK)
			s.expect(sender.Subject + " " + sender.Body)
			s.expectFate(sender.idOf(sender.Body), "completed", "")
		}
		s.closeFor(5 * time.Minute)
		for name, sender := range senders {
			if sender.Timed {
				s.post(sender.delivery, http.StatusUnauthorized)
				if s.timesLogged("hook="+name+" cause=time id="+sender.ID) != 1 {
					s.t.Errorf("the log lacks the stale request of %s", name)
				}
			}
		}
	})
}

func TestSlacksHandshakeIsAnsweredAndNotStored(t *testing.T) {
	t.Parallel()
	withHooks(t, settings{"hooks": "[{name: slack, scheme: slack, secret_file: x, to: event::w}]", "triggers": trigger("")}, nil, func(s *hooked) {
		s.noteRequests()
		d, now := delivery{hook: "slack", Body: `{"type":"url_verification","challenge":"3eZb"}`}, fmt.Sprint(time.Now().Unix())
		s.post(d, http.StatusUnauthorized)
		d.Headers = map[string]string{"X-Slack-Request-Timestamp": now, "X-Slack-Signature": "v0=" + sign("v0:"+now+":"+d.Body)}
		s.expectText(s.post(d, http.StatusOK), `{"challenge":"3eZb"}`)
		s.expect()
	})
}

func TestHookCountsEachRejectionAndLogsSome(t *testing.T) {
	t.Parallel()
	withHooks(t, settings{"hooks": plainHook, "max_payload": "4KiB"}, nil, func(s *hooked) {
		for _, c := range []struct {
			hook, cause string
			status      int
			spoil       func(*delivery)
		}{
			{"in", "signature", 401, func(d *delivery) { d.Body += " " }},
			{"in", "denied", 403, func(d *delivery) { d.host = "other.example" }},
			{"", "not_found", 404, func(d *delivery) { d.hook += "x" }},
			{"in", "too_large", 413, func(d *delivery) { d.Body = strings.Repeat("x", 4097) }},
		} {
			d := signed("e1", "{}")
			for range 30 {
				c.spoil(&d)
				s.post(d, c.status)
			}
			logged := s.timesLogged(fmt.Sprintf("hook=%s cause=%s id=e1", cmp.Or(c.hook, `""`), c.cause))
			counted := s.Gateways[1].Core().Counts().HookRejections[metrics.HookCause{Hook: c.hook, Cause: c.cause}]
			if logged != 10 || counted != 30 {
				s.t.Errorf("%s: %d are logged and %d counted, want 10 and 30", c.cause, logged, counted)
			}
		}
		time.Sleep(61 * time.Second)
		for range 2 {
			s.post(delivery{hook: "in"}, http.StatusUnauthorized)
		}
		if n := s.timesLogged("cause=signature"); n != 11 {
			s.t.Errorf("a minute later, %d are logged, want 11", n)
		}
		s.post(signed("e1", "{}"), http.StatusOK)
		time.Sleep(time.Second)
		s.expectFate("e1", "stored", "no trigger that reads event::w")
	})
}
