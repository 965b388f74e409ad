package main

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
)

func TestRunKeepsTheOtherFiguresWhenACellFails(t *testing.T) {
	t.Parallel()
	scripted := func(name string, turn stageFunc) cell {
		return cell{
			Name: name, Title: name, Systems: []string{"a", "b"}, Isolated: true,
			open: func(context.Context, *site, cell, int) (stage, error) { return turn, nil },
		}
	}
	cells := []cell{
		scripted("fails", func(_ context.Context, system string) (outcome, error) {
			if system == "a" {
				return outcome{}, errors.New("no answer")
			}
			return outcome{}, nil
		}),
		scripted("panics", func(context.Context, string) (outcome, error) { panic("defect") }),
		scripted("works", func(context.Context, string) (outcome, error) { return outcome{}, nil }),
	}
	var r report
	saved := 0
	err := newSite(t.TempDir(), options{rounds: 2}).measureAll(t.Context(), cells, &r, io.Discard, func() error { saved++; return nil })
	if err != nil || saved != 3 || len(r.Results[0].Rounds["b"]) != 2 || len(r.Results[2].Rounds["a"]) != 2 {
		t.Fatalf("error %v, saved %d times, results %+v", err, saved, r.Results)
	}
	if want := "NOT MEASURED: fails: no answer  \nNOT MEASURED: panics: panic: defect\n"; !strings.Contains(r.markdown(), want) {
		t.Errorf("the report lacks %q:\n%s", want, r.markdown())
	}
}
