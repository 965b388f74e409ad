package router

import (
	"slices"
	"sync"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// launchRecorder records the calls of a launcher.
type launchRecorder struct {
	mu  sync.Mutex
	who []string
}

func (*launchRecorder) Enabled() bool { return true }

func (a *launchRecorder) Trigger(to, sender string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.who = append(a.who, to+" "+sender)
}

func (a *launchRecorder) list() []string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Compact(slices.Clone(a.who))
}

// Only a stored message for an offline, launchable address causes a launch.
func TestOnlyStoredMessagesLaunch(t *testing.T) {
	t.Parallel()
	w := setup(t)
	var launcher launchRecorder
	w.r.SetLauncher(&launcher)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	w.log.Stall(true)
	if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: "ag::w::i::c", Payload: []byte("x"), RequestId: "r"}); err != nil {
		t.Fatal(err)
	}
	if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: "ag::other::i::c", Payload: []byte("x")}); err == nil {
		t.Error("another workspace")
	}
	if got := launcher.list(); len(got) > 0 {
		t.Errorf("before it was stored: %q", got)
	}
	w.log.Stall(false)
	if r := a.answer().GetReceipt(); r == nil {
		t.Fatal("no receipt")
	}
	for _, to := range []string{"ag::w::i::b", "ga::w"} {
		a.send(to, "x", "r")
		a.answer()
	}
	w.settled()
	if got, want := launcher.list(), []string{"ag::w::i::c ag::w::i::a"}; !slices.Equal(got, want) {
		t.Errorf("to be started: %q, want %q", got, want)
	}
}
