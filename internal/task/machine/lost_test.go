package machine

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestLostCommitsEndTheirTurn(t *testing.T) {
	t.Parallel()
	laterTurn := func(t *store.Task) { t.Turn = 2 }
	lost := LostCommits{Turn: 1}
	checkRules(t, []rule{
		{name: "a running turn ends", state: store.TaskRunning, given: given(resumable), input: lost, want: store.TaskQueued},
		{name: "so does one whose claim is lost", state: store.TaskAssigned, given: given(resumable), input: lost, want: store.TaskQueued},
		{name: "a later turn runs on", state: store.TaskRunning, given: given(resumable, laterTurn), input: lost, wantErr: ErrUnchanged},
		{name: "a reader's loss ends no turn", state: store.TaskRunning, given: given(resumable), input: LostCommits{Reset: true}, want: store.TaskRunning},
		{name: "an ended call stays ended", state: store.TaskCompleted, given: given(resumable), input: lost, wantErr: ErrUnchanged},
	})
}
