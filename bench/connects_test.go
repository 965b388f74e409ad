package main

import (
	"testing"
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
