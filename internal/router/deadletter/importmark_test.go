package deadletter_test

import "testing"

// The store in memory refuses a position below that of its last row, so only the newest row shows a repeated import.
func TestNewestDeletedRowIsNotImportedAgain(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("kept", "deleted")
		g.listed()
		w.must(w.store.ForgetDeadLetters(w.t.Context(), at[1:]))
		w.want("the dead letters", w.start().listed(), []string{"kept"})
	})
}
