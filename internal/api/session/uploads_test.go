package session

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// However uploads are reordered and duplicated, each frame is handled once and in order, and each
// upload gets its frame's reply.
func TestUploadsInOrder(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const n, each = 50, 3
		u, gone := newUploads(), make(chan struct{})
		rnd := rand.New(rand.NewPCG(1, 2))
		calls := make([]int, 0, n*each)
		for i := range n * each {
			calls = append(calls, 1+i%n)
		}
		rnd.Shuffle(len(calls), func(i, j int) { calls[i], calls[j] = calls[j], calls[i] })
		var mu sync.Mutex
		var handled []int
		var wg sync.WaitGroup
		for _, sequence := range calls {
			pause := time.Duration(rnd.IntN(2000)) * time.Millisecond
			wg.Go(func() {
				<-time.After(pause) // of virtual time
				for {
					a, again, rejection := u.begin(t.Context(), gone, uint64(sequence), fmt.Append(nil, sequence))
					switch {
					case rejection != nil && rejection.Code == wireerr.RateLimited:
						<-time.After(refusedPause)
						continue
					case rejection != nil:
						t.Errorf("%d: %v", sequence, rejection)
						return
					case !again:
						mu.Lock()
						handled = append(handled, sequence)
						mu.Unlock()
						a.add(fmt.Append(nil, "answer ", sequence))
						u.end()
						a.release()
					}
					<-a.done
					var reply aetherv1.BrowserReply
					if want := replyOf(fmt.Append(nil, "answer ", sequence)); !slices.Equal(a.encoded(), want) {
						t.Errorf("%d got %v, %v", sequence, &reply, proto.Unmarshal(a.encoded(), &reply))
					}
					return
				}
			})
		}
		wg.Wait()
		if len(handled) != n || !slices.IsSorted(handled) {
			t.Errorf("acted on %v", handled)
		}
	})
}

const refusedPause = 10 * time.Millisecond

// try is begin without a context or a session that can end.
func (u *uploads) try(sequence uint64, frame string) (*replyCollector, bool, *wireerr.Error) {
	return u.begin(context.Background(), nil, sequence, []byte(frame))
}

func (u *uploads) act(t *testing.T, sequence uint64, frame string) {
	t.Helper()
	a, again, rejection := u.try(sequence, frame)
	if again || rejection != nil {
		t.Fatalf("%d: again %v, %v", sequence, again, rejection)
	}
	a.add([]byte(frame))
	u.end()
	a.release()
}

// A frame with an invalid sequence number is rejected with the expected number, and changes
// nothing.
func TestUploadsMisplaced(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		u := newUploads()
		reject := func(sequence uint64, frame, expected string, after time.Duration) {
			t.Helper()
			began := time.Now()
			a, _, err := u.try(sequence, frame)
			if a != nil || err == nil || err.Code != wireerr.InvalidArgument || err.Details["frame"] != "sequence" || err.Details["expected"] != expected {
				t.Errorf("%d: %v", sequence, err)
			}
			if took := time.Since(began); took != after {
				t.Errorf("%d was refused after %v", sequence, took)
			}
		}
		reject(0, "x", "1", 0)
		reject(2+maxAhead, "x", "1", 0)
		reject(^uint64(0), "x", "1", 0)
		reject(2, "x", "1", reorderTimeout) // the earlier frame never arrives
		u.act(t, 1, "x")
		reject(1, "another", "2", 0)
		if a, again, err := u.try(1, "x"); !again || err != nil || string(a.encoded()) != string(replyOf([]byte("x"))) {
			t.Errorf("a repeat: %v, %v", again, err)
		}
		for i := range uint64(maxCached) {
			u.act(t, 2+i, "x")
		}
		reject(1, "x", fmt.Sprint(maxCached+2), 0) // no longer cached
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if a, _, err := u.begin(ctx, nil, maxCached+9, nil); a != nil || err != nil {
			t.Errorf("a cancelled upload: %v", err)
		}
	})
}

// The cached replies and the waiting frames are bounded in bytes and in number.
func TestUploadsAreBounded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		u, gone := newUploads(), make(chan struct{})
		large := string(make([]byte, maxCachedBytes/4))
		for i := range uint64(20) {
			u.act(t, 1+i, large)
		}
		if kept := len(u.cached); kept > 5 {
			t.Errorf("%d large replies are kept", kept)
		}
		for i := range 2 * maxAhead {
			go func() { _, _, _ = u.begin(t.Context(), gone, 22+uint64(i)%(maxAhead-1), fmt.Append(nil, i)) }()
		}
		synctest.Wait()
		u.mu.Lock()
		waiting := u.waiting
		u.mu.Unlock()
		if waiting != maxAhead {
			t.Errorf("%d wait", waiting)
		}
		_, _, err := u.try(22, "one too many")
		if err == nil || err.Code != wireerr.RateLimited || !err.Retryable {
			t.Errorf("one too many: %v", err)
		}
		close(gone)
		synctest.Wait()
		if u.waiting != 0 || u.bytes != 0 {
			t.Errorf("%d of %d bytes wait for an ended session", u.waiting, u.bytes)
		}
		half := string(make([]byte, maxWaitingBytes/2+1))
		over := make(chan struct{})
		defer close(over)
		go func() { _, _, _ = u.begin(t.Context(), over, 30, []byte(half)) }()
		synctest.Wait()
		if _, _, err := u.try(31, half); err == nil || err.Code != wireerr.RateLimited {
			t.Errorf("too many bytes: %v", err)
		}
	})
}

// A response is sent once: in the reply or, if that is closed, on the stream.
func TestAnswersOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a := newReplyCollector(nil)
		a.hold()
		if !a.add([]byte("in time")) {
			t.Error("an answer in time was not taken")
		}
		a.release()
		began := time.Now()
		<-a.done
		if took := time.Since(began); took != replyTimeout {
			t.Errorf("waited %v", took)
		}
		if a.add([]byte("late")) {
			t.Error("a late answer was taken")
		}
		a.release()
		if string(a.encoded()) != string(replyOf([]byte("in time"))) {
			t.Error("the reply has changed")
		}
	})
}

func TestCachedRepliesHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		memory, large := budget.New(8<<20), make([]byte, 3<<20)
		response := func(u *uploads, sequence uint64) bool {
			a, _, _ := u.begin(t.Context(), nil, sequence, nil)
			defer u.end()
			defer a.release()
			return a.add(large)
		}
		first, second := newUploads(), newUploads()
		first.memory, second.memory = memory.Claim("ann"), memory.Claim("ann")
		if !response(first, 1) || !response(first, 2) {
			t.Error("a reply that left the cache kept its charge")
		}
		if response(second, 1) {
			t.Error("a reply beyond the share was cached")
		}
	})
}

// Relayed requests and responses round-trip, and no input causes a panic.
func FuzzRelayed(f *testing.F) {
	f.Add(encodeRelayed("us::u::1", Upload{"s", 7, []byte("frame")}))
	f.Add(encodeRelayedResponse([]byte("reply"), nil))
	f.Add(encodeRelayedResponse(nil, errNoSession()))
	f.Fuzz(func(t *testing.T, b []byte) {
		if identity, u, ok := decodeRelayed(b); ok {
			id, again, ok := decodeRelayed(encodeRelayed(identity, u))
			if !ok || id != identity || again.SessionID != u.SessionID || again.Sequence != u.Sequence || string(again.Frame) != string(u.Frame) {
				t.Fatalf("%+v became %+v", u, again)
			}
		}
		reply, err := decodeRelayedResponse(b)
		if err != nil && reply != nil {
			t.Fatal("an error with a reply")
		}
		if again, also := decodeRelayedResponse(encodeRelayedResponse(reply, err)); string(again) != string(reply) || !errors.Is(also, err) && fmt.Sprint(also) != fmt.Sprint(err) {
			t.Fatalf("%v became %v", err, also)
		}
	})
}

// An upload above the limit fails with a status, so its sequence number stays unused.
func TestUploadTooMany(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &Session{m: &Manager{}, uploads: newUploads(), ended: make(chan struct{}), tornDown: make(chan struct{})}
		for range maxAhead {
			go func() { _, _ = s.upload(t.Context(), Upload{Sequence: 2}) }()
		}
		synctest.Wait()
		if _, err := s.upload(t.Context(), Upload{Sequence: 2}); status.Code(err) != codes.ResourceExhausted {
			t.Errorf("one too many: %v", err)
		}
		close(s.ended)
		close(s.tornDown)
		synctest.Wait()
	})
}
