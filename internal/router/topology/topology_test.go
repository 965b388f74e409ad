package topology

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

func parsed(t *testing.T, s string) address.Address {
	t.Helper()
	a, err := address.Parse(s)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// The most specific declaration applies.
func TestTableOf(t *testing.T) {
	declared := func(ring int) Settings {
		s := Defaults()
		s.Ring = ring
		return s
	}
	table := NewTable([]Topic{
		{Workspace: "w", Settings: declared(1)},
		{Prefix: address.PrefixAllAgents, Settings: declared(2)},
		{Prefix: address.PrefixAllAgents, Workspace: "w", Settings: declared(3)},
		{Address: parsed(t, "ga::x"), Settings: declared(4)},
		{Prefix: address.PrefixMetric, Settings: declared(5)},
	})
	for name, want := range map[string]int{
		"ga::w": 3, "ga::v": 2, "ga::x": 4, "gu::w": 1, "gu::v": 0, "uw::u::w": 1, "metric::*": 5, "metric::w": 5, "us::w::1": 0,
	} {
		got := 0
		if s := table.Of(parsed(t, name)); s != nil {
			got = s.Ring
		}
		if got != want {
			t.Errorf("%s has %d, want %d", name, got, want)
		}
	}
	if (*Table)(nil).Of(parsed(t, "ga::w")) != nil || new(Table).Of(parsed(t, "ga::w")) != nil {
		t.Error("an empty table returned settings")
	}
	if n := testing.AllocsPerRun(100, func() { table.Of(table.addresses["ga::x"].Address) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestRouteTakes(t *testing.T) {
	t.Parallel()
	filter, err := subject.Compile(subject.Strict, "order.*")
	if err != nil {
		t.Fatal(err)
	}
	source := func(s string) Source {
		from, why := ParseSource(s)
		if why != "" {
			t.Fatal(why)
		}
		return from
	}
	for _, test := range []struct {
		r              Route
		topic, subject string
		want           bool
	}{
		{Route{From: source("ag::w")}, "ag::w::i::s", "", true},
		{Route{From: source("ag::w")}, "ag::ww::i::s", "", false},
		{Route{From: source("ag::w::i::s")}, "ag::w::i::s", "", true},
		{Route{From: source("metric::*")}, "metric::receiver0", "", true},
		{Route{From: source("ga::w"), Filter: filter}, "ga::w", "order.made", true},
		{Route{From: source("ga::w"), Filter: filter}, "ga::w", "", false},
		{Route{From: source("ga::w"), Filter: filter}, "ga::w", "order.made.x", false},
	} {
		if got := test.r.Takes([]byte(test.topic), []byte(test.subject)); got != test.want {
			t.Errorf("%s takes %s %q: %t", test.r.From, test.topic, test.subject, got)
		}
	}
	if got := (&Route{From: source("ag::v"), To: parsed(t, "ga::w")}).Covers().String(); got != "v,w" {
		t.Errorf("covers %s", got)
	}
}

// One cycle is reported for each set of routes that feed each other.
func TestFindCycles(t *testing.T) {
	t.Parallel()
	one := func(id, from, to string) Pipeline { return Pipeline{id, []string{from}, []string{to}} }
	got := FindCycles([]Pipeline{
		one("1", "a", "b"), one("2", "b", "c"), one("3", "c", "a"), one("4", "c", "d"), one("5", "d", "d"), one("6", "d", "e"),
	}, nil)
	want := [][]string{{"topic:a", "1", "topic:b", "2", "topic:c", "3", "topic:a"}, {"topic:d", "5", "topic:d"}}
	if !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got %v", got)
	}
}

// FuzzParseSource checks that an accepted source round-trips, and matches itself if it is a single
// address.
func FuzzParseSource(f *testing.F) {
	for _, s := range []string{"", "ag::w", "ag::w::i::s", "tb::w::i", "metric::*", "metric::w", "pg::w", "ag::", "::w", "ag::w::", "us::u::w", "xx::w"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, why := ParseSource(text)
		if why != "" {
			return
		}
		if again, why := ParseSource(s.String()); s.String() != "metric::receiver0" && (why != "" || again != s) {
			t.Errorf("%q is read as %+v, and that as %+v, %q", text, s, again, why)
		}
		if name, ok := s.Address(); ok && !s.Takes(name) {
			t.Errorf("%q does not take itself", text)
		}
	})
}

// A more specific declaration of another option must not disable retention.
func TestMaxAgeIsInherited(t *testing.T) {
	t.Parallel()
	a, err := address.Parse("ag::w::i::s")
	if err != nil {
		t.Fatal(err)
	}
	topics := []Topic{{Address: a}, {Prefix: a.Prefix()}, {Workspace: "w", Settings: Settings{MaxAge: time.Hour}}}
	if got := NewTable(topics).MaxAge(a); got != time.Hour {
		t.Errorf("of the workspace: %s", got)
	}
	topics[1].MaxAge = 2 * time.Hour
	if got := NewTable(topics).MaxAge(a); got != 2*time.Hour {
		t.Errorf("of the prefix: %s", got)
	}
}
