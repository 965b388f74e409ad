package testservices

import (
	"errors"
	"fmt"
	"strings"
)

// Defects returns an error if the log reports a data race or a panic.
func (c *Child) Defects() error {
	log := c.Log()
	var found []error
	for _, report := range races(log) {
		found = append(found, fmt.Errorf("%s has a data race:\n%s", c.name, report))
	}
	for _, sign := range []string{"panic: ", `"panic":`, "fatal error: "} {
		if at := strings.Index(log, sign); at >= 0 {
			found = append(found, fmt.Errorf("the log of %s says %q:\n%s", c.name, sign, log[at:min(at+6<<10, len(log))]))
		}
	}
	return errors.Join(found...)
}

// races returns the race detector's reports, except for a known race in the broker's client
// library. There, a broken connection closes a queue while a sender writes to it, and the panic is
// recovered.
func races(log string) []string {
	const library = "github.com/rabbitmq/rabbitmq-stream-go-client/"
	var list []string
	for _, part := range strings.Split(log, "==================\n") {
		if !strings.HasPrefix(part, "WARNING: DATA RACE") {
			continue
		}
		foreign := 0
		accesses := strings.Split(part, "\n\n")
		for _, access := range accesses[:min(2, len(accesses))] {
			for line := range strings.Lines(access) {
				call, isCall := strings.CutPrefix(line, "  ")
				if !isCall || strings.HasPrefix(call, " ") || strings.HasPrefix(call, "runtime.") {
					continue
				}
				if strings.HasPrefix(call, library) {
					foreign++
				}
				break
			}
		}
		if foreign < 2 {
			list = append(list, part)
		}
	}
	return list
}
