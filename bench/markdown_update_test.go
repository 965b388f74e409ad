package main

import (
	_ "embed"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

//go:embed report.md
var committedReport []byte

func TestTheCommittedReportSurvivesAnUpdateWithItself(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "report.md")
	if err := os.WriteFile(path, committedReport, 0o644); err != nil {
		t.Fatal(err)
	}
	d, err := readDocument(path)
	if err != nil {
		t.Fatal(err)
	}
	if got := d.updated(document{tables: d.tables}); got.String() != string(committedReport) {
		t.Errorf("the report became\n%s", &got)
	}
}

func TestALaterRunReplacesOnlyItsFigures(t *testing.T) {
	t.Parallel()
	line := func(measure, baseline, commit string) tableLine {
		return tableLine{measure: measure, baseline: baseline, commit: commit}
	}
	old := []tableLine{
		line("`small`: time (rounds: 10)", "1.0.0 3.00 s", "a"), line("pair", "JetStream 6.35 s", "b"), line(indent+"CPU", "", "b"),
		line("pair", "the limit 1.00 s", "b"), line("fleet", "JetStream 2.00 s", "b"),
	}
	later := []tableLine{
		line("`small`: time (rounds: 3)", "1.1.0 900 ms", "c"), line("pair", "JetStream 12 k msg/s", "c"), line("pair", "", "c"), line("launch", "", "c"),
	}
	d := document{tables: []table{{lines: old}}, runs: []string{"commit a;", "commit b;"}}
	got := d.updated(document{tables: []table{{lines: later}, {title: "new"}}, runs: []string{"commit c;"}})
	if want := []tableLine{later[0], later[1], old[3], old[4], later[3]}; !slices.Equal(got.tables[0].lines, want) || len(got.tables) != 2 {
		t.Errorf("the tables are %v", got.tables)
	}
	if !slices.Equal(got.runs, []string{"commit b;", "commit c;"}) {
		t.Errorf("the runs are %v", got.runs)
	}
}
