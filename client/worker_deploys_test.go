package client

import (
	"context"
	"fmt"
	"strings"
	"testing"
)

func TestServeSaysWhatAnOptionForDeploysLacks(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		for want, options := range map[string][]ServeOption{
			"must be 0 to 1":        {ServeStrict(), ServeOldest(2)},
			"need ServeResumable":   {ServeOnError(HoldOnError)},
			"takes FailOnError":     {ServeResumable(), ServeOnError("retry")},
			"needs ServeResumable":  {ServeVersion(2)},
			"the version must be 1": {ServeResumable(), ServeVersion(0)},
		} {
			err := c.Serve(t.Context(), func(context.Context, *Call) error { return nil }, options...)
			if !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("got %v, want %q", err, want)
			}
		}
		p.quiet()
		g.close(c, p)
	})
}
