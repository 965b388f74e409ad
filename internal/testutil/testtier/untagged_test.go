//go:build !integration && !race

package testtier

import "testing"

func (r *recorder) Fatal(...any) { r.failed = true }

func TestTestWithoutATagMayNotUseAServer(t *testing.T) {
	r := &recorder{TB: t}
	NeedIntegration(r)
	if !r.failed {
		t.Error("the test goes on")
	}
}
