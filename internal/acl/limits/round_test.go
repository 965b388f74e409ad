package limits

import (
	"fmt"
	"testing"
)

func TestACrowdThatLeavesFreesItsSessions(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{SourceSessions: 1})
	user := func(i int) Party { return Party{Source: fmt.Sprint("user-", i), User: true} }
	accounts := make([]*Account, 2500)
	for i := range accounts {
		accounts[i] = w.open(0, user(i))
	}
	for _, a := range accounts {
		a.Close()
	}
	w.advance(2 * roundInterval)
	for i := range accounts {
		w.open(1, user(i))
	}
}
