package front

import "testing"

func TestBudgetBoundsEachCredentialAndAll(t *testing.T) {
	t.Parallel()
	b := newBudget(40, "full")
	var claims []*claim
	for _, step := range []struct {
		source string
		bytes  int64
		fits   bool
	}{{"a", 6, true}, {"a", 5, false}, {"a", 4, true}, {"b", 10, true}, {"c", 10, true}, {"d", 9, true}, {"e", 2, false}, {"e", 1, true}} {
		c := &claim{of: b, source: step.source}
		if claims = append(claims, c); (c.add(step.bytes) == nil) != step.fits {
			t.Errorf("%+v has the other result", step)
		}
	}
	for _, c := range claims {
		c.release()
		c.release()
	}
	if b.total != 0 || len(b.held) != 0 {
		t.Errorf("%d bytes remain, of %v", b.total, b.held)
	}
}
