package filter

import (
	"fmt"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func numbered(n int, format string) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprintf(format, i)
	}
	return list
}

func TestInvalidFiltersAreRejected(t *testing.T) {
	t.Parallel()
	var eight []*aetherv1.TopicFilter
	for i := range 8 {
		eight = append(eight, only("ga", numbered(maxFilters, fmt.Sprintf("s%d.%%d", i))...))
	}
	for name, c := range map[string]struct {
		list []*aetherv1.TopicFilter
		want wireerr.Code // "": none
	}{
		"none":                      {},
		"every kind":                {list: []*aetherv1.TopicFilter{only("ga", "a"), only("gu", "a"), only("uw", "a"), only("pg", "a"), only("event", "a"), only("metric", "a"), only("tb", "a")}},
		"no subjects":               {list: []*aetherv1.TopicFilter{only("ga")}},
		"the empty filter":          {list: []*aetherv1.TopicFilter{only("ga", "")}},
		"empty segments":            {list: []*aetherv1.TopicFilter{only("ga", "a..b", ".")}},
		"256 bytes":                 {list: []*aetherv1.TopicFilter{only("ga", strings.Repeat("x", 256))}},
		"257 bytes":                 {[]*aetherv1.TopicFilter{only("ga", strings.Repeat("x", 257))}, wireerr.InvalidFilter},
		"a star in a segment":       {[]*aetherv1.TopicFilter{only("ga", "ok"), only("pg", "ok", "a.b*")}, wireerr.InvalidFilter},
		"a hash in the middle":      {[]*aetherv1.TopicFilter{only("ga", "a.#.b")}, wireerr.InvalidFilter},
		"a hash in a segment":       {[]*aetherv1.TopicFilter{only("ga", "a.b#")}, wireerr.InvalidFilter},
		"an exclusive kind":         {[]*aetherv1.TopicFilter{only("ag", "a")}, wireerr.InvalidFilter},
		"an address":                {[]*aetherv1.TopicFilter{only("ga::w", "a")}, wireerr.InvalidFilter},
		"no kind":                   {[]*aetherv1.TopicFilter{only("", "a")}, wireerr.InvalidFilter},
		"32 of a subscription":      {list: []*aetherv1.TopicFilter{only("ga", numbered(32, "s.%d")...)}},
		"33 of a subscription":      {[]*aetherv1.TopicFilter{only("ga", numbered(33, "s.%d")...)}, wireerr.InvalidFilter},
		"33, one of them twice":     {list: []*aetherv1.TopicFilter{only("ga", append(numbered(32, "s.%d"), "s.3")...)}},
		"256 of a session":          {list: eight},
		"257 of a session":          {append(eight[:8:8], only("pg", "x")), wireerr.InvalidFilter},
		"256 and repeated ones":     {list: append(eight[:8:8], eight[0], eight[3])},
		"turns in a log":            {[]*aetherv1.TopicFilter{{TopicPrefix: "event", Fair: true}}, wireerr.InvalidFilter},
		"turns between competitors": {[]*aetherv1.TopicFilter{{TopicPrefix: "tb", Fair: true}}, wireerr.InvalidFilter},
		"very many entries":         {make([]*aetherv1.TopicFilter, maxSubscriptions+1), wireerr.InvalidFilter},
	} {
		f, err := Parse(c.list)
		switch {
		case c.want == "" && err != nil:
			t.Errorf("%s: %v", name, err)
		case c.want != "" && (err == nil || err.Code != c.want || f != nil):
			t.Errorf("%s: %v, %v", name, f, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("ga", "a.*.#", "event", "", false)
	f.Add("tb", "#", "ga", "a.*b", true)
	f.Fuzz(func(t *testing.T, kind, subject, other, second string, fair bool) {
		list := []*aetherv1.TopicFilter{
			{TopicPrefix: kind, Subjects: []string{subject, second, subject}, Fair: fair}, {TopicPrefix: other, Subjects: []string{second}},
		}
		got, err := Parse(list)
		if (got == nil) != (err != nil) {
			t.Fatalf("%v, %v", got, err)
		}
		if err != nil && err.Code != wireerr.InvalidFilter && err.Code != wireerr.NotImplemented {
			t.Fatal(err)
		}
		if err == nil && kind == "ga" && subject == "" && !got.Of("ga::w").Match([]byte("x.y")) {
			t.Fatal("the empty filter does not take everything")
		}
	})
}

func only(prefix string, subjects ...string) *aetherv1.TopicFilter {
	return &aetherv1.TopicFilter{TopicPrefix: prefix, Subjects: subjects}
}
