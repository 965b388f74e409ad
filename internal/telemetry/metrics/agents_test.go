package metrics

import (
	"maps"
	"testing"
	"time"
)

func TestPauseOfAllWorkspacesMarksEachPoolWithWaitingWork(t *testing.T) {
	got := pausedAgents(&Counts{
		PausedAgents:   []Agent{{"*", "a"}, {"v", "a"}},
		AgentOpenCalls: map[Agent]OpenCalls{{"v", "a"}: {Queued: 1}, {"w", "a"}: {Queued: 1}, {"w", "b"}: {Queued: 1}},
		Unserved:       map[Agent]time.Duration{{"x", "a"}: time.Hour},
	})
	if want := (map[Agent]bool{{"*", "a"}: true, {"v", "a"}: true, {"w", "a"}: true, {"x", "a"}: true}); !maps.Equal(got, want) {
		t.Errorf("the paused pools are %v", got)
	}
}
