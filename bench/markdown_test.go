package main

import (
	"encoding/xml"
	"errors"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func curved() report {
	r := sample()
	r.Results[0].Cell.Systems = append(r.Results[0].Cell.Systems, nameBatches)
	r.Results[0].Rounds[nameBatches] = []outcome{rated(200_000, time.Second), rated(100_000, time.Second), rated(200_000, time.Second)}
	r.Results = append(r.Results, result{
		Cell: cell{Name: cellSessions, Systems: []string{nameRelay, nameRabbitMQ}},
		Rounds: map[string][]outcome{
			nameRelay:    {{Curve: []point{{Size: 100, PerSecond: 1000, Delay: 100}, {Size: 1000, PerSecond: 900, Delay: 110}}}},
			nameRabbitMQ: {{Curve: []point{{Size: 100, PerSecond: 950, Delay: 100, Memory: 50 << 10}, {Size: 1000, PerSecond: 899, Delay: 110, Memory: 49 << 10}}}},
		},
	})
	return r
}

// The written files have the figures, and each picture is valid.
func TestWrite(t *testing.T) {
	t.Parallel()
	r := curved()
	path := filepath.Join(t.TempDir(), "report.md")
	if err := r.write(path); err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"# Benchmark report", "targets met. Missed:\n\n- gateway, 1 → 1\n",
		"| gateway, 1 → 1 | bound 50 k msg/s | 20 k msg/s | 0.80 | ≥ 1.10 | **MISSED** | 200 k msg/s | 4.00 | ≥ 2.50 | met |",
		"| &nbsp;&nbsp;the same, against relay | relay 100 k msg/s | 20 k msg/s | 0.40 |  |  | 200 k msg/s | 2.00 | ≥ 1.00 | met |",
		"\\* from fewer than 5000 samples", "![memory of an idle session](sessions-memory.svg)", "| sessions | gateway | 1000 | 899 | 110 µs |",
	} {
		if !strings.Contains(string(b), want) {
			t.Errorf("missing %q in\n%s", want, b)
		}
	}
	for _, name := range []string{"sessions-throughput.svg", "sessions-delay.svg", "sessions-memory.svg"} {
		f, err := os.Open(filepath.Join(filepath.Dir(path), name))
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		lines := 0
		for d := xml.NewDecoder(f); ; {
			token, err := d.Token()
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				t.Fatal(name, err)
			}
			if e, ok := token.(xml.StartElement); ok && e.Name.Local == "polyline" {
				lines++
			}
		}
		if want := map[bool]int{true: 1, false: 2}[name == "sessions-memory.svg"]; lines != want {
			t.Errorf("%s has %d curves", name, lines)
		}
	}
}

func TestCeiling(t *testing.T) {
	t.Parallel()
	for v, want := range map[float64]float64{0: 1, 1: 1, 1.1: 2, 2.2: 2.5, 26: 50, 999: 1000, 0.03: 0.05} {
		if got := ceiling(v); math.Abs(got-want) > 1e-9 {
			t.Errorf("above %v is %v", v, got)
		}
	}
}
