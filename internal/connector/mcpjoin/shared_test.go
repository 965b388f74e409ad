package mcpjoin

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// scripted is a shared link whose server the test plays.
type scripted struct {
	*link
	t      *testing.T
	output io.Writer
	got    chan message
}

func newScripted(t *testing.T) *scripted {
	stdout, output := io.Pipe()
	s := &scripted{t: t, output: output, got: make(chan message, 16)}
	s.link = newLink(s, stdout, "", newHub(), slog.New(slog.DiscardHandler))
	t.Cleanup(func() { _ = output.Close() })
	return s
}

func (s *scripted) Write(line []byte) (int, error) {
	var m message
	err := json.Unmarshal(line, &m)
	s.got <- m
	return len(line), err
}

func (s *scripted) say(members string, args ...any) {
	fmt.Fprintf(s.output, `{"jsonrpc":"2.0",`+members+"}\n", args...)
	synctest.Wait()
}

func (s *scripted) call(owner string) *call {
	c, err := s.open(context.Background(), host{owner: owner, capabilities: object{}.with("elicitation", object{})}, "tools/call", object{})
	if err != nil {
		s.t.Fatal(err)
	}
	<-s.got
	return c
}

func TestSharedServerAsksOnlyACertainCaller(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := newScripted(t)
		ann := s.call("ann")
		ask := func(when string, reachesAnn bool) {
			t.Helper()
			s.say(`"id":"q","method":"elicitation/create","params":{}`)
			if _, asked := ann.pop(); asked != reachesAnn {
				t.Fatalf("%s: ann is asked: %v", when, asked)
			}
			if !reachesAnn && !strings.Contains((<-s.got).Error.Message, "without --shared") {
				t.Errorf("%s: the server's error names no remedy", when)
			}
		}
		ask("alone", true)
		bob := s.call("bob")
		ask("beside bob's call", false)
		s.say(`"id":%s,"result":{}`, bob.id)
		ask("after bob's result", true)
		s.close(s.call("bob"))
		<-s.got
		ask("while bob's cancelled tool may still run", false)
		time.Sleep(lingerTime + time.Second)
		ask("later", true)
	})
}

func TestSubscriberLearnsOfAnUnreportedChange(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := newScripted(t)
		s.about = object{}.with("capabilities", object{}.with("tools", object{}))
		l := &listener{inbox: newInbox(host{}), filter: offered(withListChanges(s.about), filter{Tools: true}), id: encode(1)}
		defer s.hub.listen(l)()
		go s.watchLists()
		for i, tool := range []string{"old", "old", "new", "new"} {
			s.say(`"id":%s,"result":{"tools":[{"name":%q}]}`, (<-s.got).ID, tool)
			if _, notified := l.pop(); notified != (i == 2) {
				t.Errorf("list %d: notified: %v", i, notified)
			}
			s.recheckLists()
		}
	})
}
