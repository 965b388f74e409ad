package agent_test

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client/agent"
)

type (
	// profile is the state of an older release.
	profile struct {
		*Contact
		Name    string           `json:"name,omitempty"`
		Home    place            `json:"home,omitzero"`
		Work    *place           `json:"work,omitempty"`
		Places  map[string]place `json:"places,omitempty"`
		Trips   []place          `json:"trips,omitempty"`
		Pair    [2]place         `json:"pair,omitzero"`
		Moved   *migrating       `json:"moved,omitempty"`
		Summary *computing       `json:"summary,omitempty"`
	}
	Contact struct {
		Postal place `json:"postal,omitzero"`
	}
	place struct {
		City string `json:"city,omitempty"`
	}
	// migrating reads the field "town" of an earlier release.
	migrating struct{ City string }
	// computing writes a key that it does not read, and cannot encode a negative count.
	computing struct{ Count int }
)

func (m *migrating) UnmarshalJSON(data []byte) error {
	var former struct{ Town string }
	err := json.Unmarshal(data, &former)
	m.City = former.Town
	return err
}

func (c computing) MarshalJSON() ([]byte, error) {
	switch {
	case c.Count < 0:
		return nil, fmt.Errorf("the count is %d", c.Count)
	case c.Count > 0:
		return fmt.Appendf(nil, `{"Count":%d,"busy":true}`, c.Count), nil
	}
	return []byte(`{"Count":0}`), nil
}

type profileTx = agent.Tx[profile]

// rewrite lets a new process handle one message for a stored state, and returns the state that it leaves.
func (s *scene) rewrite(state string, change func(*profileTx), opts ...agent.StateOption) string {
	s.store(agentsKey, `{"version":1,"state":`+state+`}`)
	a := agent.New()
	agent.OnTx(agent.NewState[profile](a, opts...), "change", func(_ context.Context, tx *profileTx, _ none) (none, error) {
		if change != nil {
			change(tx)
		}
		return none{}, nil
	})
	defer s.stop(s.start(a))
	s.want("the message", s.await(s.send("change", none{})), "acked")
	return s.part("state")
}

func sameJSON(a, b string) bool {
	var first, second any
	return a == b || json.Unmarshal([]byte(a), &first) == nil && json.Unmarshal([]byte(b), &second) == nil && reflect.DeepEqual(first, second)
}

func TestAnOlderTypeKeepsTheFieldsOfANewerOne(t *testing.T) {
	const unchanged = "unchanged"
	trips := func(change func([]place) []place) func(*profileTx) {
		return func(tx *profileTx) { tx.State.Trips = change(tx.State.Trips) }
	}
	without := func(i int) func(*profileTx) {
		return trips(func(all []place) []place { return slices.Delete(all, i, i+1) })
	}
	const aba = `{"trips":[{"city":"a","n":1},{"city":"b","n":2},{"city":"a","n":3}]}`
	for name, test := range map[string]struct {
		stored  string
		change  func(*profileTx)
		retired []string
		want    string
	}{
		"beside a change":       {stored: `{"name":"a","due":5}`, change: func(tx *profileTx) { tx.State.Name = "b" }, want: `{"name":"b","due":5}`},
		"beside the zero value": {stored: `{"name":"a","due":5}`, change: func(tx *profileTx) { tx.State = profile{} }, want: `{"due":5}`},
		"at every depth":        {stored: `{"home":{"n":1},"work":{"n":null},"places":{"a":{"n":[3]}},"pair":[{},{"n":4}],"postal":{"n":5}}`, want: unchanged},
		"in a struct that is now omitted": {
			stored: `{"home":{"city":"a","n":1}}`, change: func(tx *profileTx) { tx.State.Home.City = "" }, want: `{"home":{"n":1}}`,
		},
		"not behind a removed pointer": {
			stored: `{"work":{"n":1},"postal":{"city":"a","n":2}}`, change: func(tx *profileTx) { tx.State.Work, tx.State.Contact = nil, nil },
		},
		"not in a removed entry": {
			stored: `{"places":{"a":{"n":1},"b":{"n":2}}}`, change: func(tx *profileTx) { delete(tx.State.Places, "a") }, want: `{"places":{"b":{"n":2}}}`,
		},
		"not after Delete": {
			stored: `{"due":5,"home":{"n":1}}`, want: `{"name":"new"}`,
			change: func(tx *profileTx) {
				tx.Delete()
				tx.State.Name = "new"
			},
		},
		"not a known field in another case": {
			stored: `{"NAME":"a","Work":{"CITY":"b","n":1}}`, change: func(tx *profileTx) { tx.State.Name = "" }, want: `{"work":{"city":"b","n":1}}`,
		},
		"not those of a second spelling":    {stored: `{"WORK":{"m":1},"Work":{"m":1},"wOrk":{"m":1},"woRk":{"m":1},"worK":{"m":1},"WOrk":{"m":1},"WORk":{"m":1},"work":{"city":"a"}}`, want: `{"work":{"city":"a"}}`},
		"not in a type that decodes itself": {stored: `{"moved":{"town":"a"},"due":5}`, want: `{"moved":{"City":"a"},"due":5}`},
		"not a key that the type no longer writes": {
			stored: `{"summary":{"Count":1,"busy":true,"n":1}}`, change: func(tx *profileTx) { tx.State.Summary.Count = 0 }, want: `{"summary":{"Count":0,"n":1}}`,
		},
		"not over a key that the type now writes": {
			stored: `{"summary":{"Count":0,"busy":false}}`, change: func(tx *profileTx) { tx.State.Summary.Count = 1 }, want: `{"summary":{"Count":1,"busy":true}}`,
		},
		"beside a value that the handler repairs": {
			stored: `{"summary":{"Count":-1},"due":5}`, change: func(tx *profileTx) { tx.State.Summary = nil }, want: `{"due":5}`,
		},
		"not retired ones": {
			stored:  `{"fax":1,"n":2,"work":{"fax":3,"n":4},"trips":[{"n":5}],"places":{"a":{"N":6}},"name":"a"}`,
			retired: []string{"fax", "work.n", "trips.n", "places.n", "name"}, want: `{"n":2,"work":{"fax":3},"trips":[{}],"places":{"a":{}},"name":"a"}`,
		},
		"not the empty shell of a retired one": {stored: `{"home":{"n":1}}`, retired: []string{"home.n"}},
		"not in a changed element": {
			stored: aba, change: func(tx *profileTx) { tx.State.Trips[1].City = "c" }, want: `{"trips":[{"city":"a","n":1},{"city":"c"},{"city":"a","n":3}]}`,
		},
		"in sorted elements": {
			stored: aba, change: trips(func([]place) []place { return []place{{"a"}, {"a"}, {"b"}} }),
			want: `{"trips":[{"city":"a","n":1},{"city":"a","n":3},{"city":"b","n":2}]}`,
		},
		"in the later of two equal elements":   {stored: aba, change: without(0), want: `{"trips":[{"city":"b","n":2},{"city":"a","n":3}]}`},
		"in the earlier of two equal elements": {stored: aba, change: without(2), want: `{"trips":[{"city":"a","n":1},{"city":"b","n":2}]}`},
		"in an equal element beside a new one": {
			stored: aba, change: trips(func(all []place) []place { return append(all[1:], place{"c"}) }),
			want: `{"trips":[{"city":"b","n":2},{"city":"a","n":3},{"city":"c"}]}`,
		},
		"not in a new element that equals an old one": {
			stored: `{"trips":[{"city":"c","n":0},{"city":"a","n":1},{"city":"b","n":2}]}`, want: `{"trips":[{"city":"b"},{"city":"a","n":1},{"city":"b","n":2}]}`,
			change: func(tx *profileTx) { tx.State.Trips[0].City = "b" },
		},
		"in elements that are equal in all fields": {stored: `{"trips":[{"n":1},{"n":1},{"n":1}]}`, change: without(1), want: `{"trips":[{"n":1},{"n":1}]}`},
		"not where it would have to guess":         {stored: `{"trips":[{"n":1},{"n":2},{"n":1}]}`, change: func(tx *profileTx) { tx.State.Trips = tx.State.Trips[:1] }, want: `{"trips":[{}]}`},
		"not where a new order hides which is gone": {
			stored: `{"trips":[{"city":"b","n":0},{"city":"a","n":1},{"city":"a","n":2}]}`, want: `{"trips":[{"city":"a"},{"city":"b","n":0}]}`,
			change: trips(func([]place) []place { return []place{{"a"}, {"b"}} }),
		},
		"in what remains of a longer array": {stored: `{"pair":[{"n":1},{"n":2},{"n":3}]}`, want: `{"pair":[{"n":1},{"n":2}]}`},
		"in a shorter array":                {stored: `{"pair":[{"n":1}]}`, want: `{"pair":[{"n":1},{}]}`},
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				want := strings.Replace(test.want, unchanged, test.stored, 1)
				got := s.rewrite(test.stored, test.change, agent.KeepUnknownFields(test.retired...))
				if !sameJSON(got, want) {
					s.t.Errorf("got  %s\nwant %s", got, want)
				}
				s.want("warnings about the option", s.log.count("KeepUnknownFields"), 0)
			})
		})
	}
}

func TestUnknownFieldsKeepTheirDigitsAndTheKeyAlive(t *testing.T) {
	inScene(t, func(s *scene) {
		const state = `{"due":9007199254740993,"rate":0.10}`
		s.want("the state", s.rewrite(state, nil, agent.KeepUnknownFields()), state)
		s.locked(func() { s.want("the key's TTL", s.keys[agentsKey].GetTtl(), 0) })
	})
}

func TestWithoutTheOptionTheLogNamesEachDroppedFieldOnce(t *testing.T) {
	inScene(t, func(s *scene) {
		const state = `{"name":"a","due":"secret","places":{"secret":{"zip":1}},"moved":{"town":"a"}}`
		s.rewrite(state, (*profileTx).ReadOnly)
		s.rewrite(state, (*profileTx).Delete)
		s.want("the log after a query and a deletion", &s.log, "")
		for range 3 { // as a host does, each time with a new State
			s.want("the state", s.rewrite(state, nil), `{"name":"a","places":{"secret":{}},"moved":{"City":"a"}}`)
			time.Sleep(time.Hour)
		}
		counts := []int{s.log.count("agent.KeepUnknownFields"), s.log.count("field=due"), s.log.count("field=places.zip"), s.log.count("secret")}
		s.want("lines, lines of each field, and values", counts, "[2 1 1 0]")
	})
}

func TestOneWriteLogsOnlyAFewFields(t *testing.T) {
	inScene(t, func(s *scene) {
		fields := map[string]int{}
		for i := range 100 {
			fields[fmt.Sprint(i)] = 1
		}
		state, err := json.Marshal(fields)
		s.check(err)
		s.rewrite(string(state), nil)
		s.want("lines", len(s.log.all()), 16)
	})
}

func TestTheLogNamesAListWhoseElementsCannotBeToldApart(t *testing.T) {
	inScene(t, func(s *scene) {
		a := agent.New()
		type lists struct{ Sure, Unsure []place }
		agent.OnTx(agent.NewState[lists](a, agent.KeepUnknownFields()), "pop", func(_ context.Context, tx *agent.Tx[lists], _ none) (none, error) {
			tx.State.Sure, tx.State.Unsure = tx.State.Sure[1:], tx.State.Unsure[1:]
			return none{}, nil
		})
		s.store(agentsKey, `{"version":1,"state":{"Sure":[{"n":1},{"n":1}],"Unsure":[{"n":1},{"n":2}]}}`)
		s.start(a)
		s.request("pop", none{})
		s.want("lines", len(s.log.all()), 1)
		s.wantText("the log", &s.log, "field=Unsure")
	})
}
