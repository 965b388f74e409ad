package validate

import (
	"math"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestReport(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 1000)
	for name, r := range map[string]*aetherv1.ProgressReport{
		"below 0":     {Completion: -0.01},
		"above 1":     {Completion: 1.01},
		"no number":   {Completion: math.NaN()},
		"infinite":    {Completion: math.Inf(1)},
		"kind":        {Kind: 17},
		"sequence":    {Step: &aetherv1.ProgressStep{Sequence: -1}},
		"total steps": {Step: &aetherv1.ProgressStep{TotalSteps: -1}},
		"task":        {TaskId: long},
		"request":     {RequestId: long},
		"state":       {State: long},
		"reserved":    {Metadata: map[string]string{"aether-x": ""}},
	} {
		if err := Report(r); err == nil || err.Code != wireerr.InvalidArgument {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, c := range []float64{0, 1, 0.5} {
		if err := Report(&aetherv1.ProgressReport{Completion: c}); err != nil {
			t.Error(err)
		}
	}
}
