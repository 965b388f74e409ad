package rest_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
)

func TestOnlyAnEmptyKeyGetsAWarning(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).User("ann")
	for key, c := range map[string]httpapitest.Client{"missing": ann, "set": ann.With("Idempotency-Key", "k"), "empty": ann.With("Idempotency-Key", "")} {
		warning := c.Post("calls", say("hi")).Want(202).Header.Get("Aether-Warning")
		if strings.Contains(warning, "Idempotency-Key is empty") != (key == "empty") {
			t.Errorf("the key is %s, and the warning is %q", key, warning)
		}
	}
}
