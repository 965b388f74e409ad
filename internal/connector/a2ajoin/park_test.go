//go:build integration || race

package a2ajoin

import (
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"
)

func TestOnlyARecordWithADigestOfTheDataComparesIt(t *testing.T) {
	t.Parallel()
	asking := func(parts ...*a2a.Part) a2a.TaskStatus {
		return a2a.TaskStatus{State: a2a.TaskStateInputRequired, Message: &a2a.Message{Parts: append(parts, a2a.NewTextPart("Refund?"))}}
	}
	plain, small, large := asking(), asking(a2a.NewDataPart(40)), asking(a2a.NewDataPart(400))
	released := parking{TaskID: "1", State: a2a.TaskStateInputRequired, Question: derivedID("Refund?")}
	for name, holds := range map[string]bool{
		"the same data is no change":          !parkingAt("1", small).leftFor(small),
		"other data is a change":              parkingAt("1", small).leftFor(large),
		"added data is a change":              parkingAt("1", plain).leftFor(small),
		"a record without data disregards it": !released.leftFor(small),
	} {
		if !holds {
			t.Error("it is not true that", name)
		}
	}
}
