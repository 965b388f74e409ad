package main

import (
	"context"
	"io"
	"testing"
	"time"
)

func TestFullRunHasThePreviousReleaseInEveryCell(t *testing.T) {
	t.Parallel()
	cells, _ := planOf(t, "-full")
	for _, c := range cells {
		if !c.hasRelease() {
			t.Errorf("%s has the systems %v", c.Name, c.Systems)
		}
	}
}

func TestSomeSystemsRunOnlyTheFirstRound(t *testing.T) {
	t.Parallel()
	st := &scripted{}
	cells := []cell{{
		Name: "short", Systems: []string{"a", "b"}, minor: []string{"b"}, Isolated: true,
		open: func(context.Context, *site, cell, int) (stage, error) { return st, nil },
	}}
	var r report
	err := newSite(t.TempDir(), options{rounds: 2}).measureAll(t.Context(), cells, &r, io.Discard, func() error { return nil })
	if err != nil || len(st.ran) != 3 || st.ran[0] == st.ran[1] || st.ran[2] != "a" {
		t.Errorf("error %v, ran %v", err, st.ran)
	}
}

func TestSlowerThanThePreviousReleaseIsAMiss(t *testing.T) {
	t.Parallel()
	took := func(d time.Duration) outcome { return outcome{Took: d, Elapsed: d, Messages: 100} }
	cells, _ := planOf(t, "-cells=small,one", "-systems=gateway,release")
	for _, c := range cells {
		r := report{Results: []result{{c, map[string][]outcome{
			nameRabbitMQ: {took(2 * time.Second), took(time.Hour)}, nameRelease: {took(time.Second)},
		}}}}
		if rows := r.againstRelease(); len(rows) != 1 || rows[0].Ratio != 0.5 || rows[0].verdict() != missed {
			t.Errorf("%s: %+v", c.Name, rows)
		}
	}
}
