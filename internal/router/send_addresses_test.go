package router

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A workspace at its address quota can send only to the addresses that count already.
func TestAddressQuota(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.AddressQuota = 10 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	recount := func() {
		t.Helper()
		if err := w.r.recountAddresses(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for workspace, n := range map[string]int{"w": 7, "v": 20} { // beside the sessions of a and b
		for i := range n {
			name := fmt.Sprintf("ag::%s::i::%d", workspace, i)
			if err := w.store.BeginSession(t.Context(), store.Session{Identity: name, Address: name, Workspace: workspace, Epoch: 1}); err != nil {
				t.Fatal(err)
			}
		}
	}
	recount()
	a.stores(absent, "1")
	w.flush()
	recount()
	audited := make(chan string, 2)
	a.sender.OnDenied(func(target string, _ *wireerr.Error) { audited <- target })
	wantRejection := func() {
		t.Helper()
		e := a.answer().GetError()
		if e.GetCode() != string(wireerr.QuotaExceeded) || e.GetDetails()["unit"] != "addresses" || e.GetDetails()["limit"] != "10" {
			t.Fatalf("the error is %+v", e)
		}
	}
	a.sendAs("ag::w::i::another", "2", "id")
	wantRejection()
	if len(audited) != 1 || len(w.r.Inspector().Rejections("id")) != 1 || w.r.Stats().Rejected.Load() != 1 {
		t.Error("the rejection is missing from the audit log, the message's status or the metrics")
	}
	a.stores(absent, "to a backlog")
	a.stores("ag::w::i::0", "to a former session")

	// A lookup holds up no other send, and the quota applies if it fails.
	began, fail := make(chan struct{}), make(chan struct{})
	w.store.SetFault(func(method string, run func() error) error {
		if method != "HasAddress" {
			return run()
		}
		close(began)
		<-fail
		return errors.New("unavailable")
	})
	a.send(absent, "in an outage", "r")
	<-began
	a.stores(b.name, "meanwhile")
	b.wants("meanwhile")
	close(fail)
	wantRejection()

	a.send(b.name, "3", "3")
	b.wants("3")
	a.send("ga::w", "4", "4")
	if _, err := w.store.ExpireBacklogs(t.Context(), time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	recount()
	a.send("ag::w::i::another", "5", "5")
	if n := w.inLog("ag::w::i::another"); len(n) > 1 {
		t.Errorf("%d messages are stored", len(n))
	}
}
