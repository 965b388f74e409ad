package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// write writes the report as Markdown to a file, and its curves beside it.
func (r *report) write(path string) error {
	charts := r.charts()
	for name, c := range charts {
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), name), []byte(c.svg()), 0o644); err != nil {
			return err
		}
	}
	return os.WriteFile(path, []byte(r.markdown()), 0o644)
}

// markdown returns the text of the report's file.
func (r *report) markdown() string {
	var b strings.Builder
	b.WriteString("# Benchmark report\n\n`make bench` generated this report from one run. [docs/reference/performance.md](../docs/reference/performance.md) describes the method and how to read the results.\n")
	if r.Unfinished {
		b.WriteString("\n**The run did not finish.** Cells or profiles are missing.\n")
	}
	if r.Quick {
		b.WriteString("\nThis was a quick run, with few samples, few rounds and small sizes. Do not use it to judge the targets.\n")
	}
	fmt.Fprintf(&b, "\n%s\n%s\n", strings.ReplaceAll(strings.TrimSpace(r.Facts.String()), "\n", "  \n"), r.verdicts())
	fmt.Fprintf(&b, "\n\n%s", r.notes())
	few := false
	for _, s := range r.sections() {
		fmt.Fprintf(&b, "\n## %s\n\n", s.Title)
		if s.About != "" {
			fmt.Fprintf(&b, "%s\n\n", s.About)
		}
		few = s.table(&b) || few
	}
	if few {
		fmt.Fprintf(&b, "\n\\* from fewer than %d samples: too few for a p99.\n", enough)
	}
	if charts := r.charts(); len(charts) > 0 {
		b.WriteString("\n## Scaling\n")
		for _, name := range slices.Sorted(maps.Keys(charts)) {
			fmt.Fprintf(&b, "\n![%s](%s)\n", charts[name].Title, name)
		}
		b.WriteString("\n" + r.points())
	}
	r.explained(&b)
	return b.String()
}

// verdicts counts the met and missed targets.
func (r *report) verdicts() string {
	count := map[string]int{}
	var list []string
	for _, w := range r.rows() {
		v := w.verdict()
		count[v]++
		if v == missed {
			list = append(list, w.name())
		}
	}
	text := fmt.Sprintf("\n%d of %d targets met.", count[met], count[met]+count[missed])
	if len(list) > 0 {
		text += " Missed:\n\n- " + strings.Join(list, "\n- ")
	}
	return text
}

// name returns a row's name for use outside its table.
func (r *row) name() string {
	name := strings.TrimSpace(r.Measure)
	if r.Batches {
		name += " (batches)"
	}
	return name
}

// table writes a section's rows, with the figures of batching clients beside the others. It reports
// whether a p99 has too few samples.
func (s *section) table(b *strings.Builder) (few bool) {
	wide := slices.ContainsFunc(s.Rows, func(w row) bool { return w.Batches })
	b.WriteString("| measure | baseline | value | ratio | target | |")
	if wide {
		b.WriteString(" with batches | ratio | target | |")
	}
	b.WriteString("\n| --- | ---: | ---: | ---: | ---: | --- |")
	if wide {
		b.WriteString(" ---: | ---: | ---: | --- |")
	}
	b.WriteString("\n")
	for i := 0; i < len(s.Rows); i++ {
		w := &s.Rows[i]
		plain, batches := w, (*row)(nil)
		switch {
		case w.Batches:
			plain, batches = nil, w
		case i+1 < len(s.Rows) && s.Rows[i+1].Batches && s.Rows[i+1].Measure == w.Measure:
			i++
			batches = &s.Rows[i]
		}
		base := ""
		if w.Base > 0 {
			base = w.Against + " " + amount(w.Base, w.Unit)
		}
		measure := strings.ReplaceAll(w.Measure, "  ", "&nbsp;&nbsp;")
		fmt.Fprintf(b, "| %s | %s | %s |", measure, base, plain.cells(&few))
		if wide {
			fmt.Fprintf(b, " %s |", batches.cells(&few))
		}
		b.WriteString("\n")
	}
	return few
}

// cells are value, ratio, target and verdict of a row; nil has none.
func (r *row) cells(few *bool) string {
	if r == nil {
		return " | | | "
	}
	mark, times := "", ""
	if r.few() {
		*few, mark = true, "\\*"
	}
	if r.Base > 0 {
		times = quotient(r.Ratio)
	}
	verdict := r.verdict()
	if verdict == missed {
		verdict = "**" + missed + "**"
	}
	return fmt.Sprintf("%s%s | %s | %s | %s", amount(r.Value, r.Unit), mark, times, r.Target, verdict)
}

// points are the figures of the curves.
func (r *report) points() string {
	var b strings.Builder
	b.WriteString("| cell | system | size | msg/s | one way, p50 | CPU per message | memory per session |\n| --- | --- | ---: | ---: | ---: | ---: | ---: |\n")
	figure := func(v float64, unit string) string {
		if v == 0 {
			return ""
		}
		return amount(v, unit)
	}
	for _, result := range r.Results {
		for _, system := range result.Cell.Systems {
			for _, o := range result.Rounds[system] {
				for _, p := range o.Curve {
					fmt.Fprintf(&b, "| %s | %s | %d | %s | %s | %s | %s |\n", result.Cell.Name, system, p.Size,
						figure(p.PerSecond, ""), figure(p.Delay, "µs"), figure(p.CPU, "µs"), figure(p.Memory/1024, "KiB"))
				}
			}
		}
	}
	return b.String()
}
