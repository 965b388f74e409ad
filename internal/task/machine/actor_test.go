package machine_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

type actorRoleCase struct {
	name  string
	actor machine.Actor
	task  *store.Task
	want  machine.Role
}

func checkActorRoles(t *testing.T, cases []actorRoleCase, settings ...func(*machine.Machine)) {
	t.Helper()
	f := fixtureAtStepTime(t, settings...)
	for _, c := range cases {
		if got := f.RolesOrViewer(c.actor, c.task); got != c.want {
			t.Errorf("%s: the roles are %07b, want %07b", c.name, got, c.want)
		}
		if got, want := f.Roles(c.actor, c.task), c.want&^(machine.Viewer|machine.Sibling|machine.Watcher); got != want {
			t.Errorf("%s: the roles without those that only view are %07b, want %07b", c.name, got, want)
		}
	}
}

func TestOnlyThePartiesOfATaskHaveRolesInIt(t *testing.T) {
	t.Parallel()
	ann, unnamed := actorOf("us::ann::laptop"), theBystander
	unnamed.Identity = ""
	elsewhere := func(task *store.Task) { task.Workspace = "other" }
	repeatedByPeer := func(task *store.Task) { task.OtherCreators = thePeer.Identity }
	shownToAnn := withSpec(store.Spec{Viewer: "ann"})
	checkActorRoles(t, []actorRoleCase{
		{"the creator", theCaller, newTask(), machine.Creator},
		{"a further creator", thePeer, newTask(repeatedByPeer), machine.Creator},
		{"another window of the creator", ann, newTask(createdBy("us::ann::phone")), machine.Creator},
		{"a user whose id begins that of the creator", ann, newTask(createdBy("us::anna::phone")), 0},
		{"an agent whose name begins that of the creator", theCaller, newTask(createdBy(theCaller.Identity + "0")), 0},
		{"the creator outside its workspace", theCaller, newTask(elsewhere), 0},
		{"a bystander", theBystander, newTask(runningOnWorker), 0},
		{"a session without an identity", unnamed, newTask(grantedBySubject("agent", "")), 0},
		{"the worker", theWorker, newTask(runningOnWorker), machine.Assignee},
		{"the last worker of an ended task", theWorker, newTask(endedOnWorker(store.TaskFailed)), machine.Assignee},
		{"another worker of the pool", thePeer, newTask(runningOnWorker), 0},
		{"the orchestrator of a launch", theOrchestrator, newTask(launchingWorker, atOrchestrator(store.TaskStarting)), machine.Assignee},
		{"the orchestrator after its end", theOrchestrator, newTask(launchingWorker, atOrchestrator(store.TaskFailed)), 0},
		{"the subject of its grant", ann, newTask(grantedBySubject("user", "ann")), machine.Subject},
		{"not another subject", ann, newTask(grantedBySubject("user", "bob")), 0},
		{"nor a subject of another type", ann, newTask(grantedBySubject("agent", "ann")), 0},
		{"the viewer", ann, newTask(shownToAnn), machine.Viewer},
		{"the viewer outside her workspaces", ann, newTask(shownToAnn, elsewhere), 0},
		{"a viewer who has made the task", ann, newTask(shownToAnn, createdBy(ann.Identity)), machine.Creator},
	})
}

func TestAChildBelongsToTheWorkerOfItsParent(t *testing.T) {
	t.Parallel()
	poolMember, outsider := thePeer, theBystander
	poolMember.Apps, outsider.Apps = true, true
	child := func(link store.TaskLink, parentEnded bool) *store.Task {
		return newCall(createdBy(poolMember.Identity), ownedBy("tb::w::shop"), func(task *store.Task) {
			task.Link, task.Parent = link, store.TaskParent{Worker: theWorker.Identity, Ended: parentEnded}
		})
	}
	checkActorRoles(t, []actorRoleCase{
		{"the parent's worker", theWorker, child(store.LinkChild, false), machine.Creator},
		{"not the earlier worker that has made it", poolMember, child(store.LinkChild, false), 0},
		{"nor after the parent's end", poolMember, child(store.LinkChild, true), 0},
		{"a detached child is not the pool's while its parent is open", poolMember, child(store.LinkDetached, false), 0},
		{"afterwards it is", poolMember, child(store.LinkDetached, true), machine.Creator},
		{"but not another pool's", outsider, child(store.LinkDetached, true), 0},
		{"a call that is no child is the pool's", poolMember, newCall(ownedBy("tb::w::shop")), machine.Creator},
	})
}

func TestAServiceHasRolesOnlyForTheEndUserThatItNames(t *testing.T) {
	t.Parallel()
	service := func(endUser string, overHTTP bool) machine.Actor {
		a := actorOf("sv::web::1")
		a.EndUser, a.HTTPService = endUser, overHTTP
		return a
	}
	ofMaria := newCall(createdBy("sv::web::1"), ownedBy("sv::web::1#maria"))
	ofService := newCall(createdBy("sv::web::1"), ownedBy("sv::web::1"))
	checkActorRoles(t, []actorRoleCase{
		{"her own call", service("maria", false), ofMaria, machine.Creator},
		{"the call of another", service("gus", false), ofMaria, 0},
		{"the service's own call", service("maria", false), ofService, 0},
		{"a session that names no end user", service("", false), ofMaria, machine.Creator},
		{"a request over HTTP that names none", service("", true), ofMaria, 0},
		{"such a request for the service's own call", service("", true), ofService, machine.Creator},
	})
}

func TestRulesForTaskManageAddAndRemoveRoles(t *testing.T) {
	t.Parallel()
	withoutAddress := newTask(selfAssigned, createdBy(theOrchestrator.Identity))
	checkActorRoles(t, []actorRoleCase{
		{"an allow rule makes a manager", theBystander, newTask(), machine.Manager},
		{"only of its address", theBystander, newTask(targetingWorker), 0},
		{"the creator stays what it was", theCaller, newTask(), machine.Creator},
	}, underRule(acl.Allow, theBystander, acl.ActionTaskManage, "tb::w::shop"))
	checkActorRoles(t, []actorRoleCase{{"no rule matches a task without an address", theBystander, withoutAddress, 0}}, bystanderManages)
	checkActorRoles(t, []actorRoleCase{
		{"a deny rule removes every role", theCaller, newTask(), 0},
		{"only at its address", theCaller, newTask(targetingWorker), machine.Creator},
	}, underRule(acl.Deny, theCaller, acl.ActionTaskManage, "tb::w::shop"))
}

func TestNamesOfAnActorInGrantsAndInputs(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		identity, author string
		subjects         [][2]string
	}{
		{"us::ann::laptop", "ann", [][2]string{{"user", "ann"}}},
		{"ag::w::shop::1", "ag::w::shop::1", [][2]string{{"agent", "ag::w::shop::1"}}},
		{"tu::w::shop::1", "tu::w::shop::1", [][2]string{{acl.UniqueTask.String(), "tu::w::shop::1"}, {"task", "tu::w::shop::1"}}},
	} {
		if a := actorOf(c.identity); a.Author() != c.author || !slices.Equal(a.Subjects(), c.subjects) {
			t.Errorf("%s is the author %q and the subjects %q", c.identity, a.Author(), a.Subjects())
		}
	}
}

func TestAddressesOfATasksWorkerAndQueue(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name          string
		task          *store.Task
		worker, queue string
	}{
		{"a pool's task", newTask(runningOnWorker), "tb::w::shop", "tb::w::shop"},
		{"a pool without a name", newTask(func(task *store.Task) { task.Implementation = "" }), "", ""},
		{"a targeted task", newTask(targetingWorker), theWorker.Identity, theWorker.Identity},
		{"a creator's own task", newTask(selfAssigned), theCaller.Identity, ""},
		{"one that another has taken", newTask(selfAssigned, runningOnWorker), theWorker.Identity, ""},
		{"a creator without an address", newTask(selfAssigned, createdBy(theOrchestrator.Identity)), "", ""},
	} {
		worker, ok := machine.WorkerAddress(c.task)
		if queue := machine.QueueAddress(c.task); worker.String() != c.worker || ok != (c.worker != "") || queue != c.queue {
			t.Errorf("%s: the worker is %q (%t), and the queue %q", c.name, worker, ok, queue)
		}
	}
}
