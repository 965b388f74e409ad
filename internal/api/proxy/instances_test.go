package proxy

import (
	"testing"
	"testing/synctest"
)

func TestAMissingServiceIsUncertainWhileAGatewayIsSilent(t *testing.T) {
	t.Parallel()
	const absent = "no instance of sv::files is connected"
	for responds, want := range map[bool]string{true: absent, false: absent + ", or its gateway cannot be reached"} {
		synctest.Test(t, func(t *testing.T) {
			near, far := &node{id: "near"}, &node{id: "far"}
			near.other, far.other = far, near
			if responds {
				far.start(t)
			}
			_, err := near.start(t).pickInstance(t.Context(), &request{service: "files"}, true)
			if err == nil || err.Message != want {
				t.Errorf("got %v, want %q", err, want)
			}
		})
	}
}
