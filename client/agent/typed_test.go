package agent

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func TestPutReportsWhyAValueIsNotStored(t *testing.T) {
	t.Parallel()
	keys := new(client.Client).Keys(client.KeySpace{}) // both errors come before a request
	for cause, err := range map[string]error{
		"the value cannot be encoded": Put(t.Context(), keys, "number", math.NaN(), 0),
		"the TTL is negative":         Put(t.Context(), keys, "number", 7, -time.Second),
	} {
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("got %v, want %q", err, cause)
		}
	}
}
