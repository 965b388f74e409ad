//go:build integration || race

package a2a_test

import (
	"slices"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/auth"
)

func TestAServiceListsTheTasksOfBothItsOwnersAndNoneOfItsEndUsers(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	token := func(specifiers string) string {
		return s.Token(auth.Claims{Kind: auth.KindService, Workspaces: []string{"shop"}, Impl: "web", Spec: specifiers})
	}
	// A credential for the one specifier http has the owner sv::web::http, which stored calls of any specifier may have.
	former, service := s.Client("JSON-RPC", a2atest.Path, token("http")), s.Client("JSON-RPC", a2atest.Path, token("*"))
	s.expect("an end user", request{token: token("*"), header: map[string]string{"Aether-End-User": "ann"}}, 200, "sv::web::http")
	var want, got []a2a.TaskID
	for range 2 {
		want = append(want, s.Send(former, a2atest.Ask("hi", "")).ID, s.Send(service, a2atest.Ask("hi", "")).ID)
	}
	next := ""
	for range want {
		page := a2atest.Must(service.ListTasks(s.Ctx, &a2a.ListTasksRequest{PageSize: 1, PageToken: next}))(t)
		if len(page.Tasks) != 1 || page.TotalSize != len(want) {
			t.Fatalf("got the page %+v", page)
		}
		got, next = append(got, page.Tasks[0].ID), page.NextPageToken
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) || next != "" {
		t.Errorf("got %v and the token %q, want %v", got, next, want)
	}
}
