package retry_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestOnlyAnUnchangedMarkIsDone(t *testing.T) {
	t.Parallel()
	mark := retry.Done(9, 4)
	if committed, ok := retry.AsDone(&mark); !ok || committed != 4 {
		t.Errorf("the mark gives %d and %t, want 4 and true", committed, ok)
	}
	nackedOnTheOlderRelease := mark
	nackedOnTheOlderRelease.Nacks, nackedOnTheOlderRelease.DueMS = 1, 1000
	for _, row := range []store.Retry{{Position: 9}, nackedOnTheOlderRelease} {
		if _, ok := retry.AsDone(&row); ok || retry.MarksDone(&row, 9) {
			t.Errorf("the retry %+v counts as done", row)
		}
	}
}

func TestMarkIsVoidOnceTheCommittedPositionHasFallen(t *testing.T) {
	t.Parallel()
	mark := retry.Done(9, 4)
	for committed, valid := range map[int64]bool{-1: false, 3: false, 4: true, 5: true} {
		want(t, fmt.Sprint("the mark is valid at ", committed), retry.MarksDone(&mark, committed), valid)
	}
	withoutCommit := retry.Done(0, -1)
	want(t, "a mark before the first commit is valid", retry.MarksDone(&withoutCommit, -1), true)
}
