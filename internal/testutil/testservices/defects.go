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
	for report := range strings.SplitSeq(log, "==================\n") {
		if strings.HasPrefix(report, "WARNING: DATA RACE") {
			found = append(found, fmt.Errorf("%s has a data race:\n%s", c.name, report))
		}
	}
	for _, sign := range []string{"panic: ", `"panic":`, "fatal error: "} {
		if at := strings.Index(log, sign); at >= 0 {
			found = append(found, fmt.Errorf("the log of %s says %q:\n%s", c.name, sign, log[at:min(at+6<<10, len(log))]))
		}
	}
	return errors.Join(found...)
}
