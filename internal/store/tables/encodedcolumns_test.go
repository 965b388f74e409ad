//go:build integration

package tables_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestEncodedColumnsAreReadPerRowAndKeptByAnUpdate(t *testing.T) {
	rows := []struct {
		spec, wait, missed string
		isRead             func(*store.Task) bool
	}{
		{`{"viewer":"ann","later":1}`, `{"later":1,"reason":4,"key":"held"}`, "held:2 mark retry", func(x *store.Task) bool {
			return x.Spec.Viewer == "ann" && x.Held() && x.Missed == "" && x.Holds.Equal(store.Holds{Count: 2, Marks: []string{"mark", "retry"}})
		}},
		{`{"viewer":7}`, "", "held:0", func(x *store.Task) bool { return x.Unreadable() && x.Held() }},
		{"{}", "damaged", "", (*store.Task).Unreadable},
		{"{}", "", "ag::w::a::1 ag::w::a::2", func(x *store.Task) bool {
			return !x.Unreadable() && x.Spec.Viewer == "" && x.Wait == nil && x.Holds == nil && x.Missed == "ag::w::a::1 ag::w::a::2"
		}},
	}
	eachEngine(t, func(t *testing.T, e *engine) {
		numberOf := map[string]int{}
		for i, w := range e.add(len(rows), "ann", store.TaskHibernated, nil) {
			numberOf[w.Task.ID] = i
			e.exec(fmt.Sprintf("update tasks set spec = '%s', wait = '%s', missed = '%s' where id = '%s'", rows[i].spec, rows[i].wait, rows[i].missed, w.Task.ID))
		}
		tasks, err := e.Tasks(t.Context(), store.TaskFilter{Workspaces: []string{"demo"}, OldestFirst: true}, store.TaskPage{}, 10)
		if err != nil || len(tasks) != len(rows) {
			t.Fatalf("the list has %d tasks: %v", len(tasks), err)
		}
		for _, task := range tasks {
			row := rows[numberOf[task.ID]]
			if !row.isRead(&task) {
				t.Errorf("%+v is read as %+v", row, task)
			}
			task.Reason = "updated"
			e.must(store.SaveAlone(t.Context(), e, &store.TaskWrite{Task: task}))
			const unchanged = "select count(*) from tasks where reason = 'updated' and spec = '%s' and wait = '%s' and missed = '%s'"
			if e.number(fmt.Sprintf(unchanged, row.spec, row.wait, row.missed)) != 1 {
				t.Errorf("an update has changed %+v", row)
			}
		}
	})
}
