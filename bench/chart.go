package main

import (
	"fmt"
	"html"
	"math"
	"slices"
	"strings"
)

// chart is a picture of curves: figures over sizes on a logarithmic axis.
type chart struct {
	Title, X, Unit string
	Lines          []line
}

type line struct {
	Name   string
	Points []dot
}

type dot struct{ X, Y float64 }

// The picture's dimensions, in SVG units.
const (
	chartWidth, chartHeight         = 640, 320
	chartLeft, chartRight           = 70, 150
	chartTop, chartBottom           = 40, 50
	plotWidth                       = chartWidth - chartLeft - chartRight
	plotHeight                      = chartHeight - chartTop - chartBottom
	chartSteps                      = 4 // ticks of the vertical axis
	chartDot                float64 = 3
)

// chartStyle has colours that differ for colour-blind readers, on light and dark pages.
const chartStyle = `
text { font: 12px sans-serif; fill: #1f2328 }
.title { font-weight: bold; font-size: 14px }
.grid { stroke: #d0d7de; stroke-width: 1 }
.l0 { stroke: #0969da; fill: #0969da } .l1 { stroke: #bc4c00; fill: #bc4c00 } .l2 { stroke: #8250df; fill: #8250df } .l3 { stroke: #1a7f37; fill: #1a7f37 }
polyline { fill: none !important; stroke-width: 2 }
text.l0, text.l1, text.l2, text.l3 { stroke: none }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3 }
  .grid { stroke: #3d444d }
  .l0 { stroke: #58a6ff; fill: #58a6ff } .l1 { stroke: #f0883e; fill: #f0883e } .l2 { stroke: #bc8cff; fill: #bc8cff } .l3 { stroke: #3fb950; fill: #3fb950 }
}
`

// svg draws the chart.
func (c *chart) svg() string {
	var xs []float64
	top := 0.0
	for _, l := range c.Lines {
		for _, d := range l.Points {
			xs = append(xs, d.X)
			top = max(top, d.Y)
		}
	}
	slices.Sort(xs)
	xs = slices.Compact(xs)
	top = ceiling(top)
	at := func(d dot) (x, y float64) {
		share := 0.5
		if len(xs) > 1 {
			share = math.Log(d.X/xs[0]) / math.Log(xs[len(xs)-1]/xs[0])
		}
		return chartLeft + share*plotWidth, chartTop + plotHeight*(1-ratio(d.Y, top))
	}
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%d" height="%d" role="img" aria-label="%s">`+"\n<style>%s</style>\n",
		chartWidth, chartHeight, chartWidth, chartHeight, html.EscapeString(c.Title), chartStyle)
	fmt.Fprintf(&b, `<text class="title" x="%d" y="20">%s</text>`+"\n", chartLeft, html.EscapeString(c.Title))
	for i := range chartSteps + 1 {
		y := chartTop + plotHeight*float64(i)/chartSteps
		fmt.Fprintf(&b, `<line class="grid" x1="%d" y1="%.1f" x2="%d" y2="%.1f"/>`, chartLeft, y, chartLeft+plotWidth, y)
		fmt.Fprintf(&b, `<text x="%d" y="%.1f" text-anchor="end">%s</text>`+"\n", chartLeft-8, y+4, short(top*float64(chartSteps-i)/chartSteps))
	}
	for _, x := range xs {
		px, _ := at(dot{X: x})
		fmt.Fprintf(&b, `<text x="%.1f" y="%d" text-anchor="middle">%s</text>`+"\n", px, chartTop+plotHeight+18, short(x))
	}
	fmt.Fprintf(&b, `<text x="%d" y="%d" text-anchor="middle">%s</text>`, chartLeft+plotWidth/2, chartHeight-10, html.EscapeString(c.X))
	fmt.Fprintf(&b, `<text x="%d" y="20" text-anchor="end">%s</text>`+"\n", chartLeft-8, html.EscapeString(c.Unit))
	c.lines(&b, at)
	b.WriteString("</svg>\n")
	return b.String()
}

// lines draws the curves, with labels at their ends that do not overlap.
func (c *chart) lines(b *strings.Builder, at func(dot) (x, y float64)) {
	const apart = 16
	var taken []float64
	for i, l := range c.Lines {
		if len(l.Points) == 0 {
			continue
		}
		class := fmt.Sprintf("l%d", i%4)
		var path []string
		for _, d := range l.Points {
			x, y := at(d)
			path = append(path, fmt.Sprintf("%.1f,%.1f", x, y))
			fmt.Fprintf(b, `<circle class="%s" cx="%.1f" cy="%.1f" r="%g"/>`, class, x, y, chartDot)
		}
		fmt.Fprintf(b, `<polyline class="%s" points="%s"/>`, class, strings.Join(path, " "))
		x, y := at(l.Points[len(l.Points)-1])
		for slices.ContainsFunc(taken, func(other float64) bool { return math.Abs(other-y) < apart }) {
			y += apart
		}
		taken = append(taken, y)
		fmt.Fprintf(b, `<text class="%s" x="%.1f" y="%.1f">%s</text>`+"\n", class, x+8, y+4, html.EscapeString(l.Name))
	}
}

// ceiling is the smallest of 1, 2, 2.5 and 5 times a power of ten that is not below v.
func ceiling(v float64) float64 {
	if v <= 0 {
		return 1
	}
	power := math.Pow(10, math.Floor(math.Log10(v)))
	for _, m := range []float64{1, 2, 2.5, 5} {
		if m*power >= v {
			return m * power
		}
	}
	return 10 * power
}

// short formats a number on an axis.
func short(v float64) string {
	switch {
	case v >= 1e6:
		return fmt.Sprintf("%.3g M", v/1e6)
	case v >= 1000:
		return fmt.Sprintf("%.3g k", v/1000)
	}
	return fmt.Sprintf("%.3g", v)
}

// charts are the curves of a report, by the names of their files.
func (r *report) charts() map[string]chart {
	charts := map[string]chart{}
	add := func(file, cell, title, x, unit string, of func(point) float64) {
		c := chart{Title: title, X: x, Unit: unit}
		for _, result := range r.Results {
			if result.Cell.Name != cell {
				continue
			}
			for _, system := range result.Cell.Systems {
				l := line{Name: system}
				for _, o := range result.Rounds[system] {
					for _, p := range o.Curve {
						if v := of(p); v > 0 {
							l.Points = append(l.Points, dot{float64(p.Size), v})
						}
					}
				}
				if len(l.Points) > 0 {
					c.Lines = append(c.Lines, l)
				}
			}
		}
		if len(c.Lines) > 0 {
			charts[file] = c
		}
	}
	perSecond := func(p point) float64 { return p.PerSecond }
	delay := func(p point) float64 { return p.Delay }
	cpu := func(p point) float64 { return p.CPU }
	add("sessions-throughput.svg", cellSessions, "1 → 1, saturated, beside idle sessions", "sessions", "msg/s", perSecond)
	add("sessions-delay.svg", cellSessions, fmt.Sprintf("one way at %d/s, median, beside idle sessions", delayRate), "sessions", "µs", delay)
	add("sessions-memory.svg", cellSessions, "memory of an idle session", "sessions", "KiB", func(p point) float64 { return p.Memory / 1024 })
	add("addresses-throughput.svg", cellAddresses, "stored messages, by number of offline addresses", "addresses", "msg/s", perSecond)
	add("gateways-throughput.svg", cellGateways, "4 → 4, saturated, by number of gateways", "gateways", "msg/s", perSecond)
	add("gateways-cpu.svg", cellGateways, "CPU time per message, all gateways together", "gateways", "µs", cpu)
	add("gateways-delay.svg", cellGateways, fmt.Sprintf("one way at %d/s, median, by number of gateways", delayRate), "gateways", "µs", delay)
	return charts
}
