package session

import (
	"testing"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/acl"
)

func hintOf(t *testing.T, err error) time.Duration {
	t.Helper()
	for _, d := range status.Convert(err).Details() {
		if r, ok := d.(*errdetails.RetryInfo); ok {
			return r.GetRetryDelay().AsDuration()
		}
	}
	t.Fatalf("%v has no hint", err)
	return 0
}

// Of a crowd, the rate's number are admitted. The others get retry delays that spread them over the
// following seconds.
func TestAdmission(t *testing.T) {
	t.Parallel()
	now := time.Unix(1000, 0)
	a := newAdmission(10, func() time.Time { return now })
	for i := range 10 {
		if err := a.admit(acl.User); err != nil {
			t.Fatalf("session %d: %v", i, err)
		}
	}
	for i := range 100 {
		err := a.admit(acl.User)
		if status.Code(err) != codes.ResourceExhausted {
			t.Fatalf("got %v", err)
		}
		turn := time.Duration(i+1) * time.Second / 10
		if hint := hintOf(t, err); hint != turn {
			t.Errorf("the client that is %d places behind gets the delay %v", i+1, hint)
		}
	}
	now = now.Add(500 * time.Millisecond)
	let := 0
	for range 100 {
		if a.admit(acl.User) == nil {
			let++
		}
	}
	if let != 5 {
		t.Errorf("half a second later %d are admitted", let)
	}
	for range 10_000 {
		_ = a.admit(acl.User)
	}
	if hint := hintOf(t, a.admit(acl.User)); hint > maxAdmissionWait*3/2 {
		t.Errorf("told %v", hint)
	}
	now = now.Add(time.Hour)
	for range 10 {
		if err := a.admit(acl.User); err != nil {
			t.Fatal(err)
		}
	}
	if a.admit(acl.User) == nil {
		t.Error("idle time has raised the burst")
	}
	if err := newAdmission(0, time.Now).admit(acl.User); err != nil {
		t.Error(err)
	}
}

func TestEachLaneIsSureOfHalfOfTheRate(t *testing.T) {
	t.Parallel()
	for _, kinds := range [][]acl.Kind{{acl.User, acl.Agent}, {acl.Agent, acl.User}} {
		now := time.Unix(1000, 0)
		a, admitted := newAdmission(10, func() time.Time { return now }), map[acl.Kind]int{}
		for range 100 {
			now = now.Add(time.Second)
			for _, kind := range kinds { // the first takes all that it can get
				for a.admit(kind) == nil {
					admitted[kind]++
				}
			}
		}
		if admitted[kinds[0]] != 505 || admitted[kinds[1]] != 500 {
			t.Errorf("%v: admitted %v", kinds, admitted)
		}
	}
}

func TestACrowdDelaysNeitherWorkersNorLaterUsers(t *testing.T) {
	t.Parallel()
	now := time.Unix(1000, 0)
	a := newAdmission(10, func() time.Time { return now })
	for range 2000 {
		_ = a.admit(acl.User)
	}
	for _, kind := range []acl.Kind{acl.Agent, acl.User} {
		var err error
		for err == nil {
			err = a.admit(kind)
		}
		if hint := hintOf(t, err); hint != time.Second/10 {
			t.Errorf("the first rejected %v gets the delay %v", kind, hint)
		}
		now = now.Add(maxAdmissionWait)
	}
}

func TestSilentStreamsAreBounded(t *testing.T) {
	t.Parallel()
	a := newAdmission(10, time.Now)
	var done func()
	for range 30 {
		var err error
		if done, err = a.expectInit(2 * time.Second); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := a.expectInit(2 * time.Second); status.Code(err) != codes.ResourceExhausted {
		t.Errorf("beyond the bound: %v", err)
	}
	done()
	if _, err := a.expectInit(2 * time.Second); err != nil {
		t.Errorf("after a first frame: %v", err)
	}
}
