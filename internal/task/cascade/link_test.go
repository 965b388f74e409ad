package cascade_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const rootTrace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"

func TestLinkCarriesTheUserAndTheTrace(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		planner, helper := f.serve(f.a, "ag::w::planner::1", false), f.serve(f.b, "ag::w::helper::1", false)
		r := f.callTo(planner.Identity, "root")
		r.Call.Traceparent, r.Call.DeadlineMs = rootTrace, 60_000
		f.call(f.user, r)
		root := f.run(planner)
		for _, link := range []aetherv1.CallParent_Link{linkChild, linkDetached, linkPlain} {
			id := root.call(link, helper.Identity, link.String())
			got, row := f.run(helper).GetCall(), f.row(id)
			if got.GetUser() != "ann" || got.GetTraceparent() != rootTrace || got.GetParentId() != root.id || f.a.Tasks.Queries.Info(&row).GetUser() != "ann" {
				f.t.Errorf("%s: the assignment is %v", link, got)
			}
			if inherits := got.GetDeadlineAtMs() == root.GetCall().GetDeadlineAtMs(); inherits != (link == linkChild) {
				f.t.Errorf("%s: the deadline is %d", link, got.GetDeadlineAtMs())
			}
			if row.RootID != root.id || row.RootCaller != "us::ann::" || (row.TreeID == root.id) == (link == linkPlain) {
				f.t.Errorf("%s: the call is %+v", link, row)
			}
		}
	})
}

func TestOnlyACheckedLinkCarriesAnything(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		planner, helper := f.serve(f.a, "tu::w::planner::1", false), f.serve(f.b, "ag::w::helper::1", false)
		root := f.root(planner)
		wantNoLink := func(what, id, parent string) {
			f.t.Helper()
			if got, row := f.run(helper).GetCall(), f.row(id); got.GetUser() != "" || got.GetParentId() != "" || row.ParentID != parent || row.TreeID != id {
				f.t.Errorf("%s: the assignment is %v, and the parent %q", what, got, row.ParentID)
			}
		}
		wantNoLink("no parent", f.call(planner, f.callTo(helper.Identity, "")), "")
		grouped := f.callTo(helper.Identity, "")
		grouped.RootTaskId = root.id
		wantNoLink("root_task_id", f.call(planner, grouped), root.id)

		_, err := f.try(helper, root.request(linkChild, helper.Identity, ""))
		f.want(err, wireerr.NotFound)
		_, err = f.try(f.user, root.request(linkChild, helper.Identity, ""))
		f.want(err, wireerr.TurnEnded)
		wantNoLink("a stranger", f.call(helper, root.request(linkPlain, helper.Identity, "")), "")

		root.complete()
		_, err = f.try(planner, root.request(linkDetached, helper.Identity, ""))
		f.want(err, wireerr.TurnEnded)
		wantNoLink("an ended handler", root.call(linkPlain, helper.Identity, ""), "")
	})
}

func TestLinkStaysInItsWorkspace(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		service := f.a.NewSession("sv::planner::1")
		at, _ := address.Parse(service.Identity)
		service.Principal, service.Implementation, service.Worker = acl.Principal{Kind: acl.Service, Address: at, Workspaces: acl.All()}, "planner", nil
		id := f.call(f.user, f.callTo("tb::w::planner", ""))
		f.want(f.do(service, aetherv1.TaskOperation_OP_TYPE_CLAIM, id), "")
		root := &treeTurn{&aetherv1.TaskAssignment{Turn: 1}, f, service, id}
		_, err := f.try(service, root.request(linkChild, "ag::other::helper::1", ""))
		f.want(err, wireerr.InvalidArgument)
		if row := f.row(root.call(linkPlain, "ag::other::helper::1", "")); row.Link != "" || row.Spec.User != "" {
			f.t.Errorf("the call is %+v", row)
		}
		root.call(linkChild, "ag::w::helper::1", "")
	})
}

func TestChainOfPlainLinksHasNoLimitAndBoundedAncestors(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		worker := f.serve(f.a, "ag::w::loop::1", false)
		x := f.root(worker)
		for range 66 {
			x.call(linkPlain, worker.Identity, "")
			x.complete()
			x = f.run(worker)
		}
		row := f.row(x.id)
		if spec := &row.Spec; len(spec.Ancestors) != 64 || spec.Ancestors[63] != row.ParentID || spec.User != "ann" {
			f.t.Errorf("the spec is %+v", spec)
		}
		x.call(linkChild, worker.Identity, "")
	})
}

func TestInvalidLinksAndDeadlinesNameTheirCause(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		for cause, call := range map[string]*aetherv1.CallRequest{
			"deadline_ms must": {DeadlineMs: -1},
			"0 to 31536000000": {DeadlineMs: 1 << 62},
			"traceparent":      {Traceparent: "00-x"},
			"link 9":           {Parent: &aetherv1.CallParent{TaskId: "p", Turn: 1, Link: 9}},
			"task_id":          {Parent: &aetherv1.CallParent{Turn: 1}},
			"128 bytes":        {Parent: &aetherv1.CallParent{TaskId: strings.Repeat("p", 129), Turn: 1}},
			"turn is 0":        {Parent: &aetherv1.CallParent{TaskId: "p", Link: linkChild}},
			"ordinal":          {Parent: &aetherv1.CallParent{TaskId: "p", Turn: 1, Ordinal: 1}},
		} {
			r := f.callTo("tb::w::p", "")
			r.Call = call
			if _, err := f.try(f.user, r); err == nil || err.Code != wireerr.InvalidArgument || !strings.Contains(err.Message, cause) {
				f.t.Errorf("%s: %v", cause, err)
			}
		}
	})
}

func TestSubscriptionOmitsTheChildrenThatItMayNotRead(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		planner, helper := f.serve(f.b, "ag::w::planner::1", false), f.serve(f.b, "ag::w::helper::1", false)
		root := f.root(planner)
		early := root.call(linkChild, helper.Identity, "early")
		first := f.run(helper)
		var mu sync.Mutex
		seen := map[string][]string{}
		for name, s := range map[string]*treeTurn{"user": {s: f.user}, "holder": root} {
			for _, recursive := range []bool{false, true} {
				op := &aetherv1.TaskSubscriptionOperation{Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: root.id, Recursive: recursive}
				f.a.Tasks.Queries.Subscribe(f.t.Context(), &s.s.Caller, op, func(e *aetherv1.TaskEvent) {
					mu.Lock()
					defer mu.Unlock()
					seen[name] = append(seen[name], e.GetTaskId(), e.GetChildLifecycle().GetChildTaskId())
				})
			}
		}
		late := root.call(linkChild, helper.Identity, "late")
		below := first.call(linkChild, "tb::w::other", "")
		first.complete()
		time.Sleep(10 * time.Second)
		synctest.Wait()
		mu.Lock()
		defer mu.Unlock()
		if got := seen["holder"]; len(seen["user"]) > 0 || !slices.Contains(got, early) || !slices.Contains(got, late) || slices.Contains(got, below) {
			f.t.Errorf("the subscribers saw %q; the children are %s and %s", seen, early, late)
		}
	})
}
