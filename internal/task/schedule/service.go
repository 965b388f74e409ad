package schedule

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// MaxRequest bounds the call of a schedule without its files, in bytes.
	MaxRequest = 16 << 10
	// A further schedule beyond these numbers is rejected. Concurrent requests can exceed them by their own number.
	DefaultMaxPerWorkspace, maxPerPerson = 10_000, 100
	// maxRaces is the number of concurrent changes after which a change fails.
	maxRaces = 8
	// NameKey is the metadata key by which a call names its schedule.
	NameKey = "aether.schedule"
)

// Options configure a [Service]. All but Audit, Refusals, MaxPerWorkspace and Now are required.
type Options struct {
	Store interface {
		store.Schedules
		Task(ctx context.Context, id string) (store.Task, bool, error)
		Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) ([]store.Task, error)
	}
	Writer   *writer.Service
	Access   *access.Service
	Creation *create.Service
	Queries  *query.Service
	Files    *file.Service
	// Admit returns the caller of a schedule, or the reason why it may no longer act. It does not block.
	Admit func(*Schedule) (*access.Caller, *wireerr.Error)
	// RenewRoles returns a [Schedule.Credential] with the roles that renew makes of its stored ones.
	RenewRoles func(credential json.RawMessage, renew func(stored []string) []string) (json.RawMessage, error)
	// Ready reports whether the gateway has loaded its rules and members.
	Ready func() bool
	// MaxPerWorkspace bounds the schedules of each workspace; 0 selects [DefaultMaxPerWorkspace].
	MaxPerWorkspace int
	// Refusals counts each rejected try to fire.
	Refusals wireerr.Counter
	Audit    *audit.Recorder
	Now      func() time.Time
}

// Service stores and fires schedules. It is safe for concurrent use. Its errors are a [*wireerr.Error] for the
// client, or those of the store.
type Service struct{ o Options }

// New returns a service.
func New(o Options) *Service {
	if o.Now == nil {
		o.Now = time.Now
	}
	o.MaxPerWorkspace = cmp.Or(o.MaxPerWorkspace, DefaultMaxPerWorkspace)
	return &Service{o}
}

// now has the precision of the store.
func (s *Service) now() time.Time { return s.o.Now().Truncate(time.Millisecond).UTC() }

// List returns up to limit schedules. It checks no permission.
func (s *Service) List(ctx context.Context, f store.ScheduleFilter, limit int) ([]*Schedule, error) {
	rows, err := s.o.Store.Schedules(ctx, f, limit)
	schedules := make([]*Schedule, len(rows))
	for i := 0; i < len(rows) && err == nil; i++ {
		schedules[i] = &Schedule{Schedule: rows[i]}
		err = json.Unmarshal([]byte(rows[i].Document), schedules[i])
	}
	if err != nil {
		return nil, err
	}
	return schedules, nil
}

// Own returns the filter for a caller's schedule with a name. An empty name selects all of its schedules.
func (s *Service) Own(c *access.Caller, workspace, name string) store.ScheduleFilter {
	return store.ScheduleFilter{Workspace: workspace, Owner: s.o.Access.OwnerOf(c), Name: name}
}

// Delete removes a caller's schedule, if it exists. Its calls continue.
func (s *Service) Delete(ctx context.Context, c *access.Caller, workspace, name string) error {
	deleted, err := s.o.Store.DeleteSchedules(ctx, s.Own(c, workspace, name))
	if deleted > 0 {
		s.o.Audit.Record(audit.Event{Kind: audit.Task, Actor: c.Identity, Action: "delete schedule", Target: name, Outcome: audit.OK})
	}
	return err
}

// ClientError converts an error of the store into one for the client. It keeps nil.
func ClientError(err error) error {
	if _, forClient := errors.AsType[*wireerr.Error](err); forClient || err == nil {
		return err
	}
	return wireerr.New(wireerr.Unavailable, "schedules are temporarily unavailable; retry").After(time.Second).Because(err)
}

// errUnchanged ends a change without a write.
var errUnchanged = errors.New("schedule: unchanged")

// change applies edit to a stored schedule, and again after a concurrent change. A missing one is the zero value.
func (s *Service) change(ctx context.Context, f store.ScheduleFilter, edit func(*Schedule) error) (*Schedule, error) {
	for range maxRaces {
		found, err := s.List(ctx, f, 1)
		if err != nil {
			return nil, err
		}
		x := &Schedule{}
		if len(found) > 0 {
			x = found[0]
		}
		err = edit(x)
		if err != nil {
			return nil, err
		}
		x.Revision = rand.Text()
		document, err := json.Marshal(x)
		if err != nil {
			return nil, err
		}
		before := x.Document
		x.Document = string(document)
		saved, err := s.o.Store.SaveSchedule(ctx, x.Schedule, before)
		if saved || err != nil {
			return x, err
		}
	}
	return nil, wireerr.New(wireerr.Unavailable, "other requests are changing the schedule; retry").After(time.Second)
}
