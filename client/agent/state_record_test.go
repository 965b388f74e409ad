package agent

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Never change a fixture: agents have stored such records. A new version gets a further one.
func fixture(tb testing.TB, version int) []byte {
	stored, err := os.ReadFile(fmt.Sprintf("testdata/record-%d.json", version))
	if err != nil {
		tb.Fatal(err)
	}
	return stored
}

func TestARecordOfVersion1KeepsItsMeaning(t *testing.T) {
	r, err := parseRecord(fixture(t, 1))
	if err != nil {
		t.Fatal(err)
	}
	send, err := client.ParseSend(r.Outbox[0].Send)
	if err != nil {
		t.Fatal(err)
	}
	var options aetherv1.SendMessage
	send.Option(&options)
	got := fmt.Sprintln(r.Revision, string(r.State), r.Timers, r.Task, send.To, string(send.Payload), options.GetMessageId(), options.GetSubject())
	want := `7 {"items": ["tea"]} map[abandoned:{1800000000000 timer-1 2 0}] {task-1 1799999000000} uw::ann::shop ["tea"] id-1 cart.changed` + "\n"
	if got != want {
		t.Errorf("got  %swant %s", got, want)
	}
	if !r.remembers(handled, "key-1") || !r.remembers(dropped, "key-2") || r.remembers(handled, "key-2") {
		t.Error("the digests have changed their meaning")
	}
	if stateKey != "aether.state" || timerTaskType != "aether.timer" {
		t.Error("the stored key or the type of stored tasks has another name")
	}
}

func TestARecordOfVersion3KeepsItsMeaning(t *testing.T) {
	r, err := parseRecord(fixture(t, 3))
	if err != nil {
		t.Fatal(err)
	}
	cleanUp, start := r.Outbox[0].Tasks, r.Outbox[1].Tasks
	var request aetherv1.CreateTaskRequest
	if err := proto.Unmarshal(start.Spec, &request); err != nil {
		t.Fatal(err)
	}
	p := position{start.Group, start.First}
	got := fmt.Sprintf("%v %s %v %s %s %s %s %s", r.Groups, cleanUp.Group, cleanUp.Cancel, request.GetTaskType(), request.GetTargetImplementation(), start.Payloads, p.taskKey(), p.endKey())
	want := `map[build:{g3 0} review:{g2 3}] g1 true file reviewer ["a.go" null] aether.group/g2/1 aether.ends/g2/1`
	if _, waits := r.Timers[joinTimerPrefix+"build"]; got != want || !waits {
		t.Errorf("got  %s with the timers %v\nwant %s", got, r.Timers, want)
	}
}

func TestARecordIsWrittenLikeTheFixtureOfItsVersion(t *testing.T) {
	for _, version := range []int{recordVersion, groupsVersion} {
		var want bytes.Buffer
		json.Compact(&want, fixture(t, version))
		r, err := parseRecord(want.Bytes())
		if got, _ := json.Marshal(r); err != nil || string(got) != want.String() || r.neededVersion() != version {
			t.Errorf("got %s, %v; want %s", got, err, &want)
		}
	}
}

func FuzzParseRecord(f *testing.F) {
	f.Add(fixture(f, 1))
	f.Add(fixture(f, 3))
	f.Add([]byte(`{"version":1,"outbox":[null]}`))
	f.Add([]byte(`{"version":1,"digests":"AA=="}`))
	f.Fuzz(func(t *testing.T, stored []byte) {
		r, err := parseRecord(stored)
		if err != nil {
			return
		}
		r.contentSize()
		next := r.successor()
		next.remember(handled, "key", minDigests)
		written, _ := json.Marshal(next)
		if again, err := parseRecord(written); err != nil || !again.remembers(handled, "key") {
			t.Errorf("the successor %s does not read back: %v", written, err)
		}
	})
}

func TestTheDigestsCoverTheLastSecondsAtAnyRate(t *testing.T) {
	var r record
	var rate messageRate
	now, sent := time.Now(), 0
	handle := func(messages int, apart time.Duration) {
		for range messages {
			now, sent = now.Add(apart), sent+1
			r.remember(handled, fmt.Sprint(sent), rate.digestLimit(now))
		}
	}
	want := func(what string, least, most int) {
		if n := len(r.Digests) / digestSize; n > most || !r.remembers(handled, fmt.Sprint(sent-least+1)) {
			t.Errorf("%s: %d digests, want the latest %d to %d", what, n, least, most)
		}
	}
	handle(1000, time.Second)
	want("a slow agent", 512, 512)
	handle(4501, 2*time.Millisecond)
	want("500 messages a second", 1500, 3000)
	rate = messageRate{began: now, inherited: len(r.Digests) / digestSize}
	handle(1, time.Millisecond)
	want("the next process", 1500, 3000)
	handle(5000, time.Microsecond)
	want("a burst", 4096, 4096)
	handle(2, time.Minute)
	want("after the burst", 512, 512)
}

func TestAStateNeedsAFieldThatIsStored(t *testing.T) {
	type unpaid struct{ due int }
	defer func() {
		if got := recover(); got != "agent: the state cannot be stored as JSON: agent.unpaid has only unexported fields" {
			t.Errorf("the state %v causes the panic %v", unpaid{due: 1}, got)
		}
	}()
	NewState[unpaid](New())
}

func TestAnAgentCannotHaveASecondState(t *testing.T) {
	a := New()
	NewState[int](a)
	defer func() {
		if got := recover(); got != "agent: the agent already has a state" {
			t.Errorf("the second state causes the panic %v", got)
		}
	}()
	NewState[string](a)
}
