package writer_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// createMany stores tasks, and returns their ids in the order of a list.
func (f *fixture) createMany(count int, traits ...trait) (ids []string) {
	for i := range count {
		ids = append(ids, f.create(fmt.Sprintf("%04d", i), traits...).ID)
	}
	return ids
}

func TestEachPageVisitsEachTaskOnce(t *testing.T) {
	for count, queries := range map[int]int{0: 1, 1: 1, writer.SweepPage: 2, writer.SweepPage + 1: 2} {
		failEachCall(t, func(f *fixture) (func() error, func()) {
			ids := f.createMany(count)
			var visited []string
			list := func() error {
				visited = nil
				return f.EachPage(f.ctx, store.TaskFilter{}, func(page []store.Task) error {
					if len(page) == 0 || len(visited) >= count {
						return errors.New("the page is empty or repeated")
					}
					for i := range page {
						visited = append(visited, page[i].ID)
					}
					return nil
				})
			}
			return list, func() {
				if calls := f.db.callsOf(func() { f.must(list()) }); !slices.Equal(visited, ids) || len(calls) != queries {
					f.t.Errorf("%d queries visit %d of %d tasks", len(calls), len(visited), count)
				}
			}
		})
	}
}

func TestEachPageStopsAtTheErrorOfAVisit(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.createMany(writer.SweepPage)
		f.wantError(f.EachPage(f.ctx, store.TaskFilter{}, func([]store.Task) error { return errQuota }), errQuota)
	})
}

func TestReadAllReturnsTheTasksThatExist(t *testing.T) {
	failEachCall(t, func(f *fixture) (func() error, func()) {
		ids := f.createMany(writer.ReadPage + 1)
		var found map[string]*store.Task
		read := func() (err error) {
			found, err = f.ReadAll(f.ctx, append([]string{"missing"}, ids...))
			return err
		}
		return read, func() {
			if len(found) != len(ids) || slices.ContainsFunc(ids, func(id string) bool { return found[id].ID != id }) {
				f.t.Errorf("%d of %d tasks are found under their ids", len(found), len(ids))
			}
		}
	})
}

func TestQuestionIsOpenOnlyWhileTheCallWaitsAtIt(t *testing.T) {
	withWriter(t, func(f *fixture) {
		wantQuestion := func(seq int64) {
			f.t.Helper()
			if got, err := f.OpenQuestion(f.ctx, id); got.Seq != seq || err != nil {
				f.t.Errorf("the open question is event %d, want %d: %v", got.Seq, seq, err)
			}
		}
		f.create(id)
		wantQuestion(0)
		f.change(id, ask)
		wantQuestion(3)
		f.db.resultsWithErrors = true
		f.db.beforeNext("LastTaskEvent", func() error { return errDown })
		_, err := f.OpenQuestion(f.ctx, id)
		f.wantError(err, errDown)
		f.change(id, cancel)
		wantQuestion(0)
	})
}
