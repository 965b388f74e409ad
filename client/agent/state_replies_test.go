package agent_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func withKey(key string) func(*message) {
	return func(m *message) {
		if m.Metadata == nil {
			m.Metadata = map[string]string{}
		}
		m.Metadata[client.RequestKey] = key
	}
}

func from(source string) func(*message) {
	return func(m *message) { m.SourceTopic, m.Metadata[client.ReplyTo] = source, source }
}

func onBehalfOf(kind, id string) func(*message) {
	return func(m *message) { m.OnBehalfSubject = &aetherv1.PrincipalRef{PrincipalType: kind, PrincipalId: id} }
}

// newEcho returns a bank whose handler "echo" counts its runs in the balance, and replies with a text of some length.
// Its handler "fill" gives the state a text of some length.
func newEcho() *bank {
	b := newBank()
	agent.OnTx(b.state, "echo", func(_ context.Context, tx *accountTx, length int) (string, error) {
		tx.State.Balance++
		return strings.Repeat("x", length), nil
	})
	agent.OnTx(b.state, "fill", func(_ context.Context, tx *accountTx, length int) (none, error) {
		tx.State.Fired = []string{strings.Repeat("y", length)}
		return none{}, nil
	})
	return b
}

func TestARepeatGetsTheFirstReplyFromAnyProcessWithoutAWrite(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newBank().Agent)
		s.want("the first", s.request("deposit", 5, withKey("a")), 5)
		s.want("another key", s.request("deposit", 1, withKey("b")), 6)
		s.want("no key", []string{s.request("deposit", 1), s.request("deposit", 1)}, "[7 8]")
		s.crash(p)
		s.start(newBank().Agent)
		writes := s.count("write")
		s.want("the repeats", []string{s.request("deposit", 5, withKey("a")), s.request("deposit", 99, withKey("b"))}, "[5 6]")
		s.want("writes", s.count("write"), writes)
		s.want("another subject", s.request("withdraw", 2, withKey("a")), 6)
	})
}

func TestOnlyTheSameUserOrProgramGetsASavedReply(t *testing.T) {
	groups := [][]string{
		{"us::ann::phone", "us::ann::laptop"},
		{"us::bob::phone"},
		{"sv::web::1", "sv::web::2"},
		{"sv::ann::1"},
		{"ta::w::web::1", "ta::w::web::2"},
		{"ta::w::mail::1"},
		{"ta::v::web::1"},
		{"ag::w::web::1", "ag::w::web::1"},
		{"ag::w::web::2"},
		{"tu::w::web::1"},
		{"br::web::1"},
	}
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		for i, group := range groups {
			for _, source := range group {
				s.want(source, s.request("deposit", 1, withKey("k"), from(source)), i+1)
			}
		}
		for i, subject := range [][2]string{{"user", "ann"}, {"user", "bob"}, {"agent", "bob"}} {
			for range 2 {
				s.want("on behalf of "+subject[1], s.request("deposit", 1, withKey("k"), from("sv::web::1"), onBehalfOf(subject[0], subject[1])), len(groups)+i+1)
			}
		}
	})
}

func TestAKeyCountsOnlyAfterAHandlerHasStoredItsResult(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.on("close", func(tx *accountTx) error {
			tx.Send(sender, "closed", tx.State.Balance)
			tx.Delete()
			return nil
		})
		s.start(b.Agent)
		s.wantText("without money", s.request("withdraw", 1, withKey("k")), "dropped")
		s.want("a query", s.request("read", none{}, withKey("k")), `{"balance":0}`)
		s.want("a plain message, twice", []string{s.await(s.send("deposit", 4, withKey("k"))), s.await(s.send("deposit", 4, withKey("k")))}, "[acked acked]")
		s.want("replies to them", len(s.sends()), 1)
		s.want("its repeat as a request", s.request("deposit", 4, withKey("k")), 4)
		s.want("the query again", s.request("read", none{}, withKey("k")), `{"balance":4}`)
		s.want("with money", s.request("withdraw", 1, withKey("k")), 3)
		s.request("close", none{}, withKey("k"))
		s.request("close", none{}, withKey("k"))
		s.want("sends", s.said(), "[paid 1 left 3 closed 3]")
	})
}

func TestAResultThatCannotBeSavedStoresNothing(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		agent.OnTx(b.state, "odd", func(_ context.Context, tx *accountTx, _ none) (func(), error) {
			tx.State.Balance++
			return func() {}, nil
		})
		s.start(b.Agent)
		s.wantText("the message", s.await(s.send("odd", none{}, withKey("k"))), "the reply cannot be encoded")
		s.wantAccount(`{"balance":0}`)
	})
}

func TestTheLatest256RepliesLastADay(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		time.Sleep(time.Hour)
		s.start(newBank().Agent)
		s.want("a further key, the oldest that is kept, and the one before it", s.repeat(257, 2, 1), "[257 2 258]")

		age := func(by time.Duration) {
			var record map[string]any
			s.check(json.Unmarshal([]byte(s.stored(agentsKey)), &record))
			for _, saved := range record["replies"].([]any) {
				saved.(map[string]any)["at"] = time.Now().Add(-by).UnixMilli()
			}
			aged, err := json.Marshal(record)
			s.check(err)
			s.store(agentsKey, string(aged))
			s.locked(s.cut)
		}
		age(24*time.Hour - time.Minute)
		s.want("within a day", s.request("deposit", 1, withKey("1")), 258)
		age(24 * time.Hour)
		s.want("after a day", s.request("deposit", 1, withKey("1")), 259)
		s.want("saved replies", strings.Count(s.part("replies"), `"key"`), 1)
	})
}

func TestAKeyOutlastsAReplyForWhichTheRecordHasNoRoom(t *testing.T) {
	const kiB, gone = 1 << 10, "dropped: a request with this key has been handled"
	inScene(t, func(s *scene) {
		s.start(newEcho().Agent)
		repeat := func(key string) string { return s.request("echo", 0, withKey(key)) }
		s.request("echo", 1, withKey("small"))
		s.request("echo", 64*kiB-1, withKey("too large"))
		s.wantText("beyond the limit", repeat("too large"), gone)
		s.want("a plain repeat", s.await(s.send("echo", 0, withKey("too large"))), "acked")
		s.want("an earlier one", repeat("small"), `"x"`)

		s.request("echo", 32*kiB-2, withKey("first"))
		s.request("echo", 32*kiB-2, withKey("second"))
		s.want("at the limit", []int{len(repeat("first")), len(repeat("second"))}, []int{32 * kiB, 32 * kiB})
		s.wantText("the oldest", repeat("small"), gone)

		s.want("a large state", s.request("fill", 920*kiB), "{}")
		s.wantText("the older one", repeat("first"), gone)
		s.want("the newer one", len(repeat("second")), 32*kiB)
		s.wantText("the runs", s.part("state"), `"balance":4,`)
	})
}

func TestAFullRecordFitsItsKeyWithAllSavedKeys(t *testing.T) {
	inScene(t, func(s *scene) {
		digests, err := json.Marshal(make([]byte, 4096*8))
		s.check(err)
		replies := strings.Repeat(fmt.Sprintf(`,{"key":"AAAAAAAAAAAAAAAAAAAAAA==","at":%d,"payload":"x"}`, time.Now().UnixMilli()), 256)
		s.store(agentsKey, fmt.Sprintf(`{"version":1,"revision":1,"digests":%s,"replies":[%s]}`, digests, replies[1:]))
		s.start(newEcho().Agent)
		s.want("the largest state", s.await(s.send("fill", 960<<10-len(`{"balance":0,"fired":[""]}`))), "acked")
		if size := len(s.stored(agentsKey)); size > 1<<20 || size < 1015<<10 {
			s.t.Errorf("the record has %d bytes", size)
		}
	})
}
