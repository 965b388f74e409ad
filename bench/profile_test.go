package main

import (
	"slices"
	"strings"
	"testing"
	"time"
)

const topped = `File: bench
Type: cpu
Showing nodes accounting for 100us, 100% of 100us total
      flat  flat%   sum%        cum   cum%
     50us 50.00% 50.00%      60us 60.00%  google.golang.org/grpc/internal/transport.(*http2Server).HandleStreams
     30us 30.00% 80.00%      30us 30.00%  github.com/aether-gateway/gateway/internal/router.(*partition).deliver
     15us 15.00% 95.00%      15us 15.00%  runtime.mallocgc
      5us  5.00%   100%       5us  5.00%  slices.partitionOrdered[go.shape.struct { a/b string }]
         0     0%   100%     100us   100%  runtime.main
`

func TestProfile(t *testing.T) {
	t.Parallel()
	p := profile{Cell: cellOne, System: nameRabbitMQ, Rows: []string{"a figure"}, Messages: 7}
	p.read([]byte(topped))
	want := []share{{"gRPC and HTTP/2", 50 * time.Microsecond}, {"gateway: router", 30 * time.Microsecond}, {"allocating", 15 * time.Microsecond}, {"other libraries", 5 * time.Microsecond}}
	if !slices.Equal(p.Groups, want) || p.Total != 100*time.Microsecond || len(p.Top) != 4 {
		t.Errorf("%+v", p)
	}
	r := report{Profiles: []profile{p}}
	var b strings.Builder
	r.explained(&b)
	for _, text := range []string{"### `one`, gateway", "Missed: a figure.", "| gRPC and HTTP/2 | 50 % |", "`transport.(*http2Server).HandleStreams` 50.0 %", "7 messages"} {
		if !strings.Contains(b.String(), text) {
			t.Errorf("missing %q in\n%s", text, b.String())
		}
	}
}

func TestWantedProfiles(t *testing.T) {
	t.Parallel()
	slow := func(cell, system, measure string) row {
		return row{Measure: measure, Cell: cell, System: system, Base: 1, Ratio: 0.5, Target: atLeast(1)}
	}
	got := wantedProfiles([]row{
		slow(cellOne, nameRabbitMQ, "a"), slow(cellOne, nameRelay, "b"), slow(cellOne, nameRabbitMQ, "c"),
		slow("", "", "none to run"), slow(cellOne, nameEmbedded, "another gateway"),
		{Cell: cellMany, System: nameRabbitMQ, Base: 1, Ratio: 2, Target: atLeast(1)},
	})
	if len(got) != 3 || !slices.Equal(got[0].Rows, []string{"a", "c"}) || got[1].System != nameRelay || got[2].System != nameEmbedded {
		t.Errorf("%+v", got)
	}
}

func FuzzProfile(f *testing.F) {
	f.Add([]byte(topped))
	f.Fuzz(func(_ *testing.T, b []byte) { new(profile).read(b) })
}
