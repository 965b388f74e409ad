//go:build integration

package triggers_test

import (
	"context"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

func hookTo(to string) settings {
	return settings{"hooks": "[{name: in, scheme: hmac, header: Signature, id: Delivery, secret_file: x, to: '" + to + "'}]"}
}

func TestHookReachesTheAgentThatItsBodyNames(t *testing.T) {
	t.Parallel()
	withHooks(t, hookTo("ag::gh-{/installation}::repo::{/repository}"), nil, func(s *hooked) {
		listen := func(id client.Identity) {
			s.Host(id.String()).MustConnect(client.Options{Identity: id, Handler: func(_ context.Context, m *client.Message) error {
				return s.note("%s got %s from %s", id, m.Subject, m.Source)
			}})
		}
		listen(client.Agent("gh-1", "repo", "10"))
		listen(client.Agent("gh-2", "repo", "10"))
		time.Sleep(5 * time.Second)

		push := signed("e1", `{"type": "push", "installation": 2, "repository": 10}`)
		s.post(push, http.StatusOK)
		s.expectText(s.post(push, http.StatusOK), `"duplicate":true`)
		s.expect("ag::gh-2::repo::10 got in.push from br::hook::in")

		s.post(signed("e2", `{"installation": 1, "repository": "offline"}`), http.StatusOK)
		listen(client.Agent("gh-1", "repo", "offline"))
		s.expect("ag::gh-1::repo::offline got in from br::hook::in")

		for _, body := range []string{`{"installation": 1}`, `{"installation": 1, "repository": ""}`, `{"installation": "1::repo", "repository": 10}`, `no JSON`} {
			s.expectText(s.post(signed("e3", body), http.StatusBadRequest), "{/")
		}
		s.expect()
	})
}

// The simulated gateways have workspaces.auto_create.
func TestBodyOfAHookCreatesNoWorkspace(t *testing.T) {
	t.Parallel()
	for _, to := range []string{"ag::{/tenant}::repo::1", "event::{/tenant}"} {
		withHooks(t, hookTo(to), nil, func(s *hooked) {
			request := signed("e1", `{"tenant": "new"}`)
			s.expectText(s.post(request, http.StatusNotFound), "gateway workspace create new")
			all, err := s.Database.Store().Workspaces(s.ctx)
			if err != nil || slices.ContainsFunc(all, func(w store.Workspace) bool { return w.Name == "new" }) {
				s.t.Errorf("the workspaces are %v: %v", all, err)
			}
			_, err = s.admin.CreateWorkspace(s.ctx, &adminv1.CreateWorkspaceRequest{Name: "new"})
			s.check(err)
			time.Sleep(5 * time.Second)
			s.post(request, http.StatusOK)
		})
	}
	withHooks(t, hookTo("ag::configured::repo::{/id}"), nil, func(s *hooked) { s.post(signed("e1", `{"id": 1}`), http.StatusOK) })
}
