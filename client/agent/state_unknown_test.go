package agent_test

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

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
		Orders  []order          `json:"orders,omitempty"`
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
	order struct {
		ID    any     `json:"id,omitempty"`
		Paid  bool    `json:"paid,omitempty"`
		Stops []place `json:"stops,omitempty"`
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
	pay := func(positions ...int) func(*profileTx) {
		return func(tx *profileTx) {
			for _, i := range positions {
				tx.State.Orders[i].Paid = true
			}
		}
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
		"in changed elements with an id": {
			stored: `{"orders":[{"id":"a","n":1},{"id":0,"n":2,"stops":[{"n":3}]},{"id":"c"},{"id":"d","n":4}]}`, change: pay(0, 1, 2),
			want: `{"orders":[{"id":"a","paid":true,"n":1},{"id":0,"paid":true,"n":2,"stops":[{"n":3}]},{"id":"c","paid":true},{"id":"d","n":4}]}`,
		},
		"in a changed element that moves, but not in the successor of a removed one": {
			stored: `{"orders":[{"id":1,"n":1},{"id":2,"n":2}]}`, want: `{"orders":[{"id":2,"paid":true,"n":2},{"id":3}]}`,
			change: func(tx *profileTx) { tx.State.Orders = []order{{ID: 2, Paid: true}, {ID: 3}} },
		},
		"not by an id that two elements had": {
			stored: `{"orders":[{"id":1,"n":1},{"id":1,"n":2,"stops":[{}]}]}`, want: `{"orders":[{"id":1,"paid":true}]}`,
			change: func(tx *profileTx) { tx.State.Orders = []order{{ID: 1, Paid: true}} },
		},
		"not by an id that two elements get": {
			stored: `{"orders":[{"id":1,"n":1}]}`, want: `{"orders":[{"id":1,"paid":true},{"id":1,"stops":[{}]}]}`,
			change: func(tx *profileTx) { tx.State.Orders = []order{{ID: 1, Paid: true}, {ID: 1, Stops: []place{{}}}} },
		},
		"not by an empty id":  {stored: `{"orders":[{"id":"","n":1}]}`, change: pay(0), want: `{"orders":[{"id":"","paid":true}]}`},
		"not by a missing id": {stored: `{"orders":[{"n":1}]}`, change: pay(0), want: `{"orders":[{"paid":true}]}`},
		"not a retired one in a changed element": {
			stored: `{"orders":[{"id":1,"n":1,"fax":2}]}`, change: pay(0), retired: []string{"orders.fax"}, want: `{"orders":[{"id":1,"paid":true,"n":1}]}`,
		},
		"not in a changed element without an id": {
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
				var options []agent.StateOption
				if test.retired != nil {
					options = append(options, agent.KeepUnknownFields(test.retired...))
				}
				got := s.rewrite(test.stored, test.change, options...)
				if !sameJSON(got, want) {
					s.t.Errorf("got  %s\nwant %s", got, want)
				}
			})
		})
	}
}

func TestAHandlerCanChangeAnElementThatAnArrayHasGained(t *testing.T) {
	type seat struct {
		ID    int
		Taken bool
	}
	inScene(t, func(s *scene) {
		s.store(agentsKey, `{"version":1,"state":[{"ID":1,"n":1}]}`)
		a := agent.New()
		agent.OnTx(agent.NewState[[2]seat](a), "take", func(_ context.Context, tx *agent.Tx[[2]seat], _ none) (none, error) {
			tx.State[1].Taken = true
			return none{}, nil
		})
		s.start(a)
		s.want("the reply and the state", s.request("take", none{})+s.part("state"), `{}[{"ID":1,"Taken":false,"n":1},{"ID":0,"Taken":true}]`)
	})
}

func TestUnknownFieldsKeepTheirDigitsAndTheKeyAlive(t *testing.T) {
	inScene(t, func(s *scene) {
		const state = `{"due":9007199254740993,"rate":0.10}`
		s.want("the state", s.rewrite(state, nil), state)
		s.locked(func() { s.want("the key's TTL", s.keys[agentsKey].GetTtl(), 0) })
	})
}

func TestTheLogNamesEachListWhoseElementsCannotBeToldApartOnce(t *testing.T) {
	type item struct {
		ID   *int
		Done bool
	}
	type lists struct{ Equal, Unsure, Trimmed, Known, Named, Replaced, Unnamed, Numbered []item }
	const state = `{"Equal":[{"n":1},{"n":1}],"Unsure":[{"n":1},{"n":2}],"Trimmed":[{"n":1,"Done":true},{}],"Known":[{},{"Done":true,"n":1}],` +
		`"Named":[{"ID":1,"n":1}],"Replaced":[{"ID":1,"n":1}],"Unnamed":[{"ID":null,"n":"secret"}],"Numbered":[{"n":1}]}`
	inScene(t, func(s *scene) {
		for range 2 { // as a host does, each time with a new State
			a := agent.New()
			agent.OnTx(agent.NewState[lists](a), "change", func(_ context.Context, tx *agent.Tx[lists], _ none) (none, error) {
				l := &tx.State
				l.Equal, l.Unsure, l.Trimmed = l.Equal[1:], l.Unsure[1:], l.Trimmed[1:]
				l.Known[0].ID, l.Named[0].Done, l.Replaced[0].ID, l.Unnamed[0].Done = new(1), true, new(2), true
				l.Numbered[0].ID = new(1)
				return none{}, nil
			})
			s.store(agentsKey, `{"version":1,"state":`+state+`}`)
			p := s.start(a)
			s.request("change", none{})
			s.stop(p)
		}
		counts := []int{len(s.log.all()), s.log.count("field=Unsure"), s.log.count("field=Unnamed"), s.log.count("field=Numbered"), s.log.count("secret")}
		s.want("lines, lines of each list, and values", counts, "[3 1 1 1 0]")
		s.wantText("an id in capitals", s.part("state"), `"Named":[{"Done":true,"ID":1,"n":1}]`)
	})
}
