package hook

import (
	"errors"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type request struct {
	scheme, secret, body, signature string
	id, eventType                   string
	signedAt                        int64
}

// GitHub and Standard Webhooks publish these test values. Stripe's library for Python 17.2.0 has made the third.
var (
	fromGitHub = request{
		scheme: "github", secret: "It's a Secret to Everybody", body: "Hello, World!", id: "72d3162e", eventType: "pull_request",
		signature: "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17",
	}
	fromStandard = request{
		scheme: "standard", secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", body: `{"test": 2432232314}`, id: "msg_p5jXN8AQM9LWM0D4loKWxJek",
		signedAt: 1614265330, signature: "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
	}
	fromStripe = request{
		scheme: "stripe", secret: "whsec_example", body: `{"id":"evt_1","object":"event","type":"invoice.paid"}`, id: "evt_1",
		signedAt: 1700000000, signature: "t=1700000000,v1=c1544d43e90aed03174c6e9068a21f2a02b65fa544186aa1af33c10b8347e577",
	}
)

func (r request) post(t *testing.T) (*envelope.Envelope, *wireerr.Error) {
	t.Helper()
	h := newHook(t, Format{Scheme: r.scheme}, r.secret)
	header := map[string]http.Header{
		"github":   {"X-Hub-Signature-256": {r.signature}, "X-Github-Delivery": {r.id}, "X-Github-Event": {r.eventType}},
		"stripe":   {"Stripe-Signature": {r.signature}},
		"standard": {"Webhook-Signature": {r.signature}, "Webhook-Id": {r.id}, "Webhook-Timestamp": {"1614265330"}},
	}[r.scheme]
	if err := h.Verify(header, []byte(r.body), time.Unix(r.signedAt, 0)); err != nil {
		return nil, err
	}
	return h.Event(header, []byte(r.body))
}

func newHook(t *testing.T, format Format, secrets ...string) *Hook {
	t.Helper()
	h, err := New("in", format, topology.HookTarget{})
	for _, secret := range secrets {
		err = errors.Join(err, h.AddSecret(secret))
	}
	if err != nil {
		t.Fatal(err)
	}
	return &h
}

func TestSignaturesOfTheSendersAreAccepted(t *testing.T) {
	t.Parallel()
	for subject, r := range map[string]request{"in.pull_request": fromGitHub, "in": fromStandard, "in.invoice.paid": fromStripe} {
		e, err := r.post(t)
		if err != nil || e.Subject != subject || e.MessageID != r.id || string(e.Payload) != r.body || e.Source != "br::hook::in" {
			t.Errorf("%s: got %+v, %v", r.scheme, e, err)
		}
	}
}

func TestChangedRequests(t *testing.T) {
	t.Parallel()
	all := []request{fromGitHub, fromStripe, fromStandard}
	github, stripe, standard, timed := all[:1], all[1:2], all[2:], all[1:]
	for name, c := range map[string]struct {
		requests []request
		change   func(*request)
		want     wireerr.Code
	}{
		"another body":        {all, func(r *request) { r.body += " " }, wireerr.Unauthenticated},
		"another secret":      {all, func(r *request) { r.secret += "BBBB" }, wireerr.Unauthenticated},
		"no signature":        {all, func(r *request) { r.signature = "" }, wireerr.Unauthenticated},
		"five minutes old":    {timed, func(r *request) { r.signedAt += 300 }, ""},
		"older":               {timed, func(r *request) { r.signedAt += 301 }, wireerr.Unauthenticated},
		"from the future":     {timed, func(r *request) { r.signedAt -= 301 }, wireerr.Unauthenticated},
		"another version":     {timed, func(r *request) { r.signature = strings.Replace(r.signature, "v1", "v0", 1) }, wireerr.Unauthenticated},
		"a second time":       {stripe, func(r *request) { r.signature += ",t=1700000001" }, wireerr.Unauthenticated},
		"several of Stripe":   {stripe, func(r *request) { r.signature = "v1=00," + r.signature + ",v1=11" }, ""},
		"several standard":    {standard, func(r *request) { r.signature = "v1,AA== " + r.signature + " v1a,AA==" }, ""},
		"another signed id":   {standard, func(r *request) { r.id += "x" }, wireerr.Unauthenticated},
		"no id":               {github, func(r *request) { r.id = "" }, wireerr.InvalidArgument},
		"an empty segment":    {github, func(r *request) { r.eventType = "a..b" }, wireerr.InvalidArgument},
		"a type of bad bytes": {github, func(r *request) { r.eventType = "\xff" }, wireerr.InvalidArgument},
	} {
		for _, r := range c.requests {
			c.change(&r)
			var got wireerr.Code
			if _, err := r.post(t); err != nil {
				got = err.Code
			}
			if got != c.want {
				t.Errorf("%s, %s: got %q, want %q", r.scheme, name, got, c.want)
			}
		}
	}
}

func TestGitHubsFormBecomesJSONAndALongIDFits(t *testing.T) {
	t.Parallel()
	const payload = `{"title": "a & b"}`
	r := fromGitHub
	r.body, r.id = url.Values{"payload": {payload}}.Encode(), strings.Repeat("x", 65)
	r.signature = "sha256=" + hexHMAC(r.secret, "", []byte(r.body))
	if e, err := r.post(t); err != nil || string(e.Payload) != payload || len(e.MessageID) != 64 {
		t.Errorf("got %+v, %v", e, err)
	}
}

// The gateway recognises a repeat by its id, also across an upgrade, so the digest must cover the whole id and never change.
func TestLongIDBecomesItsDigest(t *testing.T) {
	t.Parallel()
	for last, want := range map[string]string{
		"a": "8123067d1d26d4fe402c3047bebcd7ca38b6ee43aa0122756a0792d3221b977d",
		"b": "8218dac0df3dc13099320c1db2f8609f327d43395f705b2da7922d885de9c3a5",
	} {
		r := fromGitHub
		r.id = strings.Repeat("x", 64) + last
		if e, err := r.post(t); err != nil || e.MessageID != want {
			t.Errorf("the id that ends in %s: got %+v, %v, want %s", last, e, err, want)
		}
	}
}

func FuzzStripeHeaderAcceptsOnlyTheSignedBody(f *testing.F) {
	f.Add(fromStripe.signature, "{}")
	f.Add("t=,v1,=,", "")
	f.Fuzz(func(t *testing.T, signature, body string) {
		r := fromStripe
		r.signature, r.body = signature, body
		if _, err := r.post(t); err == nil && body != fromStripe.body {
			t.Errorf("%q is accepted for %q", signature, body)
		}
	})
}
