package main

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestFullRunHasThePreviousReleaseInEveryCell(t *testing.T) {
	t.Parallel()
	cells, o := planOf(t, "-full")
	began := time.Now()
	setDeadlines(cells, o.rounds, began.Add(runBudget))
	for _, c := range cells {
		if !c.hasRelease() || c.releaseUntil.Before(began) {
			t.Errorf("%s has the systems %v, and the release until %s", c.Name, c.Systems, c.releaseUntil.Sub(began))
		}
	}
}

func TestLateCellOmitsThePreviousRelease(t *testing.T) {
	t.Parallel()
	st := &scripted{}
	cells := []cell{{
		Name: "late", Systems: []string{"a", nameRelease, "b"}, once: []string{"b"}, Isolated: true, takes: time.Hour,
		open: func(context.Context, *site, cell, int) (stage, error) { return st, nil },
	}}
	setDeadlines(cells, 2, time.Now().Add(4*time.Hour))
	var r report
	err := newSite(t.TempDir(), options{rounds: 2}).measureAll(t.Context(), cells, &r, io.Discard, func() error { return nil })
	if err != nil || !slices.Equal(st.ran, []string{"a", "b", "a"}) || !strings.Contains(r.notes(), releaseVersion+" in late") {
		t.Errorf("error %v, ran %v, notes: %s", err, st.ran, r.notes())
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
