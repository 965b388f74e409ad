// Package metrics exposes the gateway's counters to Prometheus.
//
// The parts of the gateway keep their own counters, which this package reads at each scrape
// ([Counts]). Every label has a fixed set of values, so clients cannot increase the number of
// series. One table, [Families], describes all metrics and generates their documentation page.
package metrics
