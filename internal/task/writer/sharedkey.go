package writer

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// KeyHolder returns the id of the task that has a [store.Task.SharedKey], or "".
func (s *Service) KeyHolder(ctx context.Context, key string) (string, error) {
	holder, _, err := s.o.Store.ExistingTask(ctx, &store.Task{SharedKey: key})
	return holder.ID, err
}

// takeKeyBack gives a retried task the shared key that it has freed at its end.
func (s *Service) takeKeyBack(ctx context.Context, c *machine.Change) error {
	key := c.WantedKey()
	if key == "" {
		return nil
	}
	holder, err := s.KeyHolder(ctx, key)
	if err != nil {
		return err
	}
	return c.TakeKeyBack(holder)
}

// saveWithKey stores a change that takes a shared key back. The unique index fails the whole transaction if another
// task has taken the key meanwhile. That is a lost race, after which the writer decides again.
func (s *Service) saveWithKey(ctx context.Context, w *store.TaskWrite) error {
	err := store.SaveAlone(ctx, s.o.Store, w)
	if err == nil {
		return nil
	}
	if holder, _ := s.KeyHolder(ctx, w.Task.SharedKey); holder != "" && holder != w.Task.ID {
		return nil
	}
	return err
}
