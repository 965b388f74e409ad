package main

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"
)

func TestFullRunHasThePreviousReleaseInEveryCellThatItCanRun(t *testing.T) {
	t.Parallel()
	cells, _ := planOf(t, "-full")
	for _, c := range cells {
		if c.hasRelease() == c.isNew {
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

func TestOnlyAnIntervalBelowTheFloorIsALoss(t *testing.T) {
	t.Parallel()
	rounds := func(seconds ...time.Duration) (list []outcome) {
		for _, s := range seconds {
			list = append(list, outcome{Took: s * time.Second, Elapsed: s * time.Second, Messages: 100})
		}
		return list
	}
	// The release takes 10 s in each of its rounds, and the working tree's last round does not count.
	ours := map[string][]outcome{
		cellSmall: rounds(20, 25, 11, 3600), cellOne: rounds(20, 25, 11, 3600),
		cellFleet: rounds(20, 25, 10, 3600), cellMany: rounds(9, 10, 25, 3600), cellOffline: rounds(20, 3600),
	}
	cells, _ := planOf(t, "-cells=small,one,fleet,many,offline", "-systems=gateway,release")
	var r report
	for _, c := range cells {
		theirs := rounds(10, 10, 10)[:len(ours[c.Name])-1]
		r.Results = append(r.Results, result{c, map[string][]outcome{nameRabbitMQ: ours[c.Name], nameRelease: theirs}})
	}
	want := "Of the 5 comparisons with the previous release, these are losses, because their whole interval is below 0.95:\n\n" +
		"- `small`: time (rounds: 3): 0.50 (0.40 to 0.91) of " + releaseVersion + "\n" +
		"- `one`: rate (rounds: 3): 0.50 (0.40 to 0.91) of " + releaseVersion + "\n\n" +
		"These are below 0.95 in a single round, which gives no interval. Repeat them:\n\n" +
		"- `offline`: rate (rounds: 1): 0.50 of " + releaseVersion + "\n\n"
	opening, tables, _ := strings.Cut(r.markdown(), "\n## ")
	if !strings.Contains(opening, want) || !strings.HasPrefix(r.text(), want) {
		t.Errorf("the report begins with\n%s\nwant\n%s", opening, want)
	}
	if !strings.HasPrefix(tables, "Against the previous release") || !strings.Contains(tables, "| 0.50 (0.40 to 1.00) | ≥ 0.95 | unclear |") {
		t.Errorf("the tables are\n%s", tables)
	}
}
