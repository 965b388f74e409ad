package main

import (
	"errors"
	"net"
	"testing"
)

func TestLimitConfirmsOnlyStoredFrames(t *testing.T) {
	t.Parallel()
	for _, failure := range []error{nil, errors.New("disk full")} {
		for _, w := range []workload{onePair(1000), dialogues(2, 4)} {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			s := newLimit(func(_ []byte, done func(error)) error {
				go done(failure)
				return nil
			})
			t.Cleanup(s.Stop)
			go s.Serve(l) //nolint:errcheck // the clients report a failure
			o, err := runTeam(t.Context(), limitClient{l.Addr().String()}, 256, func(tm *team) (outcome, error) { return w(tm, wallClock) })
			if (err == nil) != (failure == nil) || err == nil && o.Faults.any() {
				t.Errorf("the log returns %v: error %v, faults: %s", failure, err, o.Faults)
			}
		}
	}
}
