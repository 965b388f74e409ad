//go:build integration || race

package rest_test

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
)

// heldLists is a store whose lists for callers wait until all requests have arrived.
type heldLists struct {
	store.Store
	arrivals *sync.WaitGroup
}

func (s heldLists) ListConversations(ctx context.Context, workspace, owner string, after store.TaskPage, limit int, terms ...string) ([]store.Conversation, error) {
	s.arrivals.Wait()
	return s.Store.ListConversations(ctx, workspace, owner, after, limit, terms...)
}

func (s heldLists) Schedules(ctx context.Context, f store.ScheduleFilter, limit int) ([]store.Schedule, error) {
	if f.Owner != "" {
		s.arrivals.Wait()
	}
	return s.Store.Schedules(ctx, f, limit)
}

func TestManyEndUsersOfOneServiceListAtOnce(t *testing.T) {
	t.Parallel()
	const endUsers = 500
	for list, ofFirst := range map[string]string{"conversations": "1", "schedules": "0"} {
		t.Run(list, func(t *testing.T) {
			t.Parallel()
			var arrivals, requests sync.WaitGroup
			arrivals.Add(endUsers)
			routes := func(f *httpapi.Frontend) http.Handler {
				api := rest.New(f)
				return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if r.Method == http.MethodGet {
						arrivals.Done()
					}
					api.ServeHTTP(w, r)
				})
			}
			s := httpapitest.Start(t, routes, func(o *gateway.Options) { o.Store = heldLists{o.Store, &arrivals} })
			service := s.As(s.ServiceToken("*"))
			service.With("Aether-End-User", "0").Post("calls", say("hi", `"context_id":"c"`)).Want(202)
			responses := make([]*httpapitest.Response, endUsers)
			for i := range responses {
				requests.Go(func() { responses[i] = service.With("Aether-End-User", fmt.Sprint(i)).Get(list) })
			}
			requests.Wait()
			responses[0].Want(200, list+".#="+ofFirst)
			for _, r := range responses[1:] {
				r.Want(200, list+".#=0")
			}
		})
	}
}
