package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
)

// readDocument reads a report's file. It returns nil if there is none.
func readDocument(path string) (*document, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	_, body, ok := strings.Cut(string(text), runsHeading)
	if !ok {
		return nil, fmt.Errorf("%s is not a report: it lists no runs", path)
	}
	parts := strings.Split(body, "\n## ")
	d := &document{runs: strings.Split(strings.TrimSpace(parts[0]), "\n\n")}
	for _, part := range parts[1:] {
		head, lines, isTable := strings.Cut(part, tableHead)
		if !isTable {
			d.profiles += "\n## " + part
			continue
		}
		title, about, _ := strings.Cut(head, "\n")
		t := table{title: title, about: strings.TrimSpace(about)}
		lines, _, _ = strings.Cut(lines, "\n\n")
		for line := range strings.Lines(lines) {
			c := strings.Split(strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(line), "| "), " |"), " | ")
			if len(c) != 7 {
				return nil, fmt.Errorf("%s: the row %q does not have seven columns", path, line)
			}
			t.lines = append(t.lines, tableLine{c[0], c[1], c[2], c[3], c[4], c[5], c[6]})
		}
		d.tables = append(d.tables, t)
	}
	return d, nil
}

// updated returns a copy that has the figures of a later run, and omits the runs of commits without a figure.
func (d *document) updated(later document) document {
	merged := document{tables: slices.Clone(d.tables), profiles: d.profiles}
	for _, t := range later.tables {
		if i := merged.indexOf(t.title); i >= 0 {
			t.lines = replaceFigures(merged.tables[i].lines, t.lines)
			merged.tables[i] = t
		} else {
			merged.tables = append(merged.tables, t)
		}
	}
	for _, run := range d.runs {
		fromRun := func(l tableLine) bool { return strings.Contains(run, "commit "+l.commit+";") }
		if slices.ContainsFunc(merged.tables, func(t table) bool { return slices.ContainsFunc(t.lines, fromRun) }) {
			merged.runs = append(merged.runs, run)
		}
	}
	merged.runs = append(merged.runs, later.runs...)
	return merged
}

// replaceFigures puts each later figure in the place of the one with its measure and baseline, or else at the end.
// A comparison with a peer stays if the later run has left that peer out.
func replaceFigures(earlier, later []tableLine) []tableLine {
	figures := figuresOf(earlier)
	for _, figure := range figuresOf(later) {
		sameMeasure := func(old []tableLine) bool { return old[0].subject() == figure[0].subject() }
		i := slices.IndexFunc(figures, func(old []tableLine) bool {
			return sameMeasure(old) && (old[0].baseline == "" || old[0].peer() == figure[0].peer())
		})
		if i >= 0 {
			figures[i] = figure
		} else if figure[0].baseline != "" || !slices.ContainsFunc(figures, sameMeasure) {
			figures = append(figures, figure)
		}
	}
	return slices.Concat(figures...)
}

// figuresOf groups each line with the indented ones below it.
func figuresOf(lines []tableLine) (figures [][]tableLine) {
	for _, l := range lines {
		if len(figures) == 0 || !strings.HasPrefix(l.measure, indent) {
			figures = append(figures, nil)
		}
		figures[len(figures)-1] = append(figures[len(figures)-1], l)
	}
	return figures
}

// versionOrAmount matches the parts of a baseline that differ between runs.
var versionOrAmount = regexp.MustCompile(`^\d+\.\d+\.\d+| [\d.]+\D*$`)

// peer returns the name of the baseline. It is empty for a release.
func (l tableLine) peer() string { return versionOrAmount.ReplaceAllString(l.baseline, "") }

// subject returns the measure without its number of rounds.
func (l tableLine) subject() string {
	subject, _, _ := strings.Cut(l.measure, " (rounds: ")
	return subject
}
