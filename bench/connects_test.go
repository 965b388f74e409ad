package main

import (
	"testing"
	"time"
)

func TestConnects(t *testing.T) {
	t.Parallel()
	s := startRelay(t)
	for range 3 { // the same agent, again and again
		if err := visitOnce(t.Context(), s.target, "visitor"); err != nil {
			t.Fatal(err)
		}
	}
	r := report{Results: []result{{Cell: cell{Name: cellConnects}, Rounds: map[string][]outcome{nameRelay: {rated(1000, 0)}, nameRabbitMQ: {rated(290, 0)}}}}}
	expectRows(t, &r, []wantedRow{{"gateway, sessions opened and closed", 290, 1000, 0.29, missed}})
}

// Clients with and without batches have the same targets.
func TestRowsOfStopped(t *testing.T) {
	t.Parallel()
	ms := func(n int) []time.Duration { return []time.Duration{time.Duration(n) * time.Millisecond} }
	r := report{Results: []result{{Cell: cell{Name: cellStopped}, Rounds: map[string][]outcome{
		nameRabbitMQ: {{OneWay: ms(16), Beside: ms(10)}}, nameBatches: {{OneWay: ms(15), Beside: ms(10)}},
	}}}}
	var verdicts []string
	for _, w := range r.rows() {
		if w.verdict() != "" {
			verdicts = append(verdicts, w.verdict())
		}
	}
	if len(verdicts) != 2 || verdicts[0] != missed || verdicts[1] != met {
		t.Errorf("got %v", verdicts)
	}
}
