package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// document is the content of the report's file, which can hold the figures of several runs.
type document struct {
	tables []table
	// runs has one paragraph for each run, the oldest first.
	runs     []string
	profiles string
}

// table is a section as text.
type table struct {
	title, about string
	lines        []tableLine
}

// tableLine is a row as text.
type tableLine struct{ measure, baseline, value, ratio, target, verdict, commit string }

const (
	tableHead   = "| measure | baseline | value | ratio | target | | commit |\n| --- | ---: | ---: | ---: | ---: | --- | --- |\n"
	runsHeading = "\nThe figures come from these runs:\n\n"
	// indent marks a line that belongs to the one above it, and fewMark a p99 with too few samples.
	indent, fewMark = "&nbsp;&nbsp;", "\\*"
)

// write writes the report as Markdown to a file.
func (r *report) write(path string) error {
	return os.WriteFile(path, []byte(r.markdown()), 0o644)
}

// markdown returns the text of the report's file.
func (r *report) markdown() string {
	var profiles strings.Builder
	r.explained(&profiles)
	d := document{runs: []string{r.describeRun()}, profiles: profiles.String()}
	for _, s := range r.sections() {
		d.tables = append(d.tables, table{s.Title, s.About, r.linesOf(s.Rows)})
	}
	if r.earlier != nil {
		d = r.earlier.updated(d)
	}
	return d.String()
}

func (r *report) describeRun() string {
	text := r.Facts.String() + r.notes()
	if r.Unfinished {
		text += "**The run did not finish.** Cells or profiles are missing.\n"
	}
	if r.Quick {
		text += "This was a quick run, with few samples, few rounds and small sizes. Do not use it to judge the targets.\n"
	}
	return strings.ReplaceAll(strings.TrimSpace(text), "\n", "  \n")
}

// name returns a row's name for use outside its table.
func (r *row) name() string { return strings.TrimSpace(r.Measure) }

func (r *report) linesOf(rows []row) (lines []tableLine) {
	for _, w := range rows {
		l := tableLine{
			measure: strings.ReplaceAll(w.Measure, "  ", indent), value: amount(w.Value, w.Unit),
			target: w.Target.String(), verdict: w.verdict(), commit: r.Facts.Commit,
		}
		if w.few() {
			l.value += fewMark
		}
		if w.Base > 0 {
			l.baseline, l.ratio = w.Against+" "+amount(w.Base, w.Unit), w.ratioText()
		}
		lines = append(lines, l)
	}
	return lines
}

// indexOf returns the index of a table, or -1.
func (d *document) indexOf(title string) int {
	return slices.IndexFunc(d.tables, func(t table) bool { return t.title == title })
}

func (d *document) String() string {
	var b strings.Builder
	b.WriteString("# Benchmark report\n\nThe benchmark generated this report. Each figure names the commit that it measured. [README.md](README.md) describes the method and how to read the results.\n\n")
	if i := d.indexOf(titleRelease); i >= 0 {
		b.WriteString(lossesIn(d.tables[i].lines))
	}
	fmt.Fprintf(&b, "%s%s\n", runsHeading[1:], strings.Join(d.runs, "\n\n"))
	few := false
	for _, t := range d.tables {
		fmt.Fprintf(&b, "\n## %s\n\n", t.title)
		if t.about != "" {
			fmt.Fprintf(&b, "%s\n\n", t.about)
		}
		b.WriteString(tableHead)
		for _, l := range t.lines {
			fmt.Fprintf(&b, "| %s | %s | %s | %s | %s | %s | %s |\n", l.measure, l.baseline, l.value, l.ratio, l.target, l.verdict, l.commit)
			few = few || strings.HasSuffix(l.value, fewMark)
		}
	}
	if few {
		fmt.Fprintf(&b, "\n%s from fewer than %d samples: too few for a p99.\n", fewMark, enough)
	}
	return b.String() + d.profiles
}
