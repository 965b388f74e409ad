package budget

import (
	"encoding/json"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// fill makes claims of one size until one is throttled.
func fill(t *testing.T, b *Budget, caller string, size int64) (claims []*Claim) {
	t.Helper()
	for {
		c := b.Claim(caller)
		if err := c.Grow(size); err != nil {
			if err.Code != wireerr.RateLimited || err.RetryAfter == 0 {
				t.Fatal(err)
			}
			return claims
		}
		claims = append(claims, c)
	}
}

func TestOneCallerLeavesRoomForOthers(t *testing.T) {
	t.Parallel()
	for size, want := range map[int64]int{32 << 10: 4096, 3 << 20: 28, 55 << 20: 2, 128 << 20: 1} {
		b := New(0)
		claims := fill(t, b, "ann", size)
		if len(claims) != want {
			t.Errorf("a caller got %d claims of %d bytes, want %d", len(claims), size, want)
		}
		claims = append(claims, fill(t, b, "ann", 64<<10)...)
		second := b.Claim("bob")
		if err := second.Grow(64 << 20); err != nil {
			t.Errorf("beside claims of %d bytes: %v", size, err)
		}
		for i := range 5 {
			more := fill(t, b, fmt.Sprint(i), 64<<10)
			if claims = append(claims, more...); len(more) == 0 || b.total > Default {
				t.Errorf("caller %d got %d claims, and all hold %d bytes", i, len(more), b.total)
			}
		}
		for _, c := range append(claims, second) {
			c.Release()
			c.Adjust(1)
		}
		if b.total != 0 || len(b.held) != 0 {
			t.Errorf("%d bytes remain, of %v", b.total, b.held)
		}
	}
}

func TestClaimThatCanNeverFitIsNotRetryable(t *testing.T) {
	t.Parallel()
	if err := New(0).Claim("ann").Grow(128<<20 + 1); err == nil || err.Code != wireerr.PayloadTooLarge {
		t.Errorf("got %v", err)
	}
}

func liveHeap() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// wantEstimate compares an estimate with the heap. Its tests are not parallel.
func wantEstimate(t *testing.T, name string, estimate int64, decode func() (any, error)) {
	t.Helper()
	before := liveHeap()
	value, err := decode()
	held := liveHeap() - before
	runtime.KeepAlive(value)
	runtime.KeepAlive(decode)
	if err != nil || held > estimate || estimate > 5*held {
		t.Errorf("%s: holds %d bytes, estimated %d (%v)", name, held, estimate, err)
	}
}

func TestJSONEstimateCoversTheHeap(t *testing.T) {
	for _, element := range []string{`{"a":1}`, `{}`, `[]`, `1`, `"a"`, `[[1]]`, `{"":{"":{}}}`, `{"a":1,"b":2,"c":3,"d":4,"e":5,"f":6,"g":7,"h":8,"i":9}`} {
		text := []byte("[" + strings.Repeat(element+",", 20_000) + "1]")
		wantEstimate(t, element, JSON(text, AllLevels).Overhead+int64(len(text)), func() (value any, err error) {
			err = json.Unmarshal(text, &value)
			return value, err
		})
	}
}

func TestProtoEstimateCoversTheHeap(t *testing.T) {
	const n = 20_000
	metadata := map[string]string{}
	for i := range n {
		metadata[fmt.Sprint(i)] = ""
	}
	for name, m := range map[string]proto.Message{
		"messages": &aetherv1.AppendTaskEvents{Events: make([]*aetherv1.StoredEvent, n)},
		"nacks":    &aetherv1.DeliveryAck{Nack: make([]*aetherv1.Nack, n)},
		"numbers":  &aetherv1.DeliveryAck{Ids: make([]uint64, 10*n)},
		"strings":  &aetherv1.AwaitReplies{Resume: make([]string, n)},
		"a map":    &aetherv1.SendMessage{Metadata: metadata},
	} {
		encoded, err := proto.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		wantEstimate(t, name, Proto(m.ProtoReflect().Descriptor(), encoded)+int64(len(encoded)), func() (any, error) {
			decoded := m.ProtoReflect().New().Interface()
			return decoded, proto.Unmarshal(encoded, decoded)
		})
	}
}

func TestShallowDecoderPaysOnlyForItsLevels(t *testing.T) {
	t.Parallel()
	list := "[" + strings.Repeat(`{"a":1},`, 1000) + "1]"
	for _, text := range []string{list, `{"a":` + list + `}`} {
		if got := JSON([]byte(text), 1).Overhead; got > 1000 {
			t.Errorf("%.10s costs %d bytes", text, got)
		}
	}
}

func FuzzMeasure(f *testing.F) {
	for _, seed := range []string{` [{"a":"\",["},[1,2],"\\"]`, `{"a":[1,2]}`, `]"\`, "\xf2\x06\x03\xf2\x06\x00"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		shape := JSON(b, AllLevels)
		var list []json.RawMessage
		if json.Unmarshal(b, &list) == nil && len(list) > 0 && shape.Elements != len(list) {
			t.Errorf("counted %d of %d elements", shape.Elements, len(list))
		}
		if JSON(b, 2).Overhead > shape.Overhead || Proto((&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor(), b) < messageCost {
			t.Error("an estimate is out of its range")
		}
	})
}

func TestUnreadOutputStopsNeitherRequestsNorACallerThatReads(t *testing.T) {
	t.Parallel()
	b := New(0)
	stalled := b.Claim("ann").Unread()
	stalled.Adjust(Default)
	if err := b.Claim("ann").Grow(Default / 4); err != nil {
		t.Errorf("a request: %v", err)
	}
	reader := b.Claim("bob").Unread()
	if err := reader.Grow(1 << 20); err != nil {
		t.Errorf("the first output of a caller: %v", err)
	}
	if err := reader.Grow(1); err == nil || err.Code != wireerr.RateLimited {
		t.Errorf("further output of that caller: %v", err)
	}
	if err := b.Claim("eve").Unread().Grow(Default); err == nil || err.Code != wireerr.PayloadTooLarge {
		t.Errorf("output that can never fit: %v", err)
	}
}
