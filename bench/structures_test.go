package main

import "testing"

const printed = `goos: linux
pkg: example.com/x
BenchmarkMatch/segmented_llm.*.response.#-2         	 1000000	        40.0 ns/op	       0 B/op	       0 allocs/op
BenchmarkMatch/HasPrefix-2                          	 1000000	        10.0 ns/op
BenchmarkFairness-2   	      10	  12345 ns/op	         0.9990 jain	     100 B/op	       1 allocs/op
BenchmarkBroken words
PASS
`

func TestBenchmarks(t *testing.T) {
	t.Parallel()
	found := parseBenchmarks([]byte(printed))
	if len(found) != 3 || found["Match/segmented_llm.*.response.#"]["allocs/op"] != 0 || found["Fairness"]["jain"] != 0.999 {
		t.Errorf("got %v", found)
	}
	all := map[string]benchmark{}
	for name, b := range found {
		all["subject."+name] = b
	}
	all["delivery/fairqueue.Fairness"] = found["Fairness"]
	r := report{Structures: inside(all)}
	expectRows(t, &r, []wantedRow{
		{"matching a filter of six segments, the slowest of four", 40, 10, 4, met},
		{"  allocations", 0, 0, 0, met},
		{"fair queue: Jain index by bytes, 100 principals, 1 KiB and 64 KiB mixed", 0.999, 0, 0, met},
	})
}

func FuzzBenchmarks(f *testing.F) {
	f.Add([]byte(printed))
	f.Fuzz(func(_ *testing.T, b []byte) { inside(parseBenchmarks(b)) })
}
