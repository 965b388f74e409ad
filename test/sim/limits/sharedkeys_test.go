//go:build integration

package limits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// listener is a client of the SDK that records its notices.
type listener struct {
	*client.Client
	host     *world.Host
	progress inbox[client.Progressed]
	changes  inbox[client.TaskChanged]
}

// listen connects a listener to one gateway. change may adjust the claims of its token.
func listen(w *world.World, g *world.Gateway, id client.Identity, change ...func(*auth.Claims)) *listener {
	l, claims := &listener{host: w.Host("listener")}, world.ClaimsOf(id)
	if claims.Kind == auth.KindService {
		claims.Spec = "*"
	}
	for _, f := range change {
		f(&claims)
	}
	o := client.Options{Identity: id, Token: w.Token(claims), OnNotice: func(n client.Notice) {
		notices(&l.progress)(n)
		notices(&l.changes)(n)
	}}
	if claims.Kind == auth.KindUser {
		o.Workspace = claims.Workspaces[0]
	}
	l.Client = l.host.MustConnect(o, g)
	return l
}

// heard returns the states and the summaries of the notices and reports about a task. It leaves out duplicates.
func (l *listener) heard(id string) string {
	var texts []string
	for _, n := range l.progress.all() {
		if n.Progress.TaskID == id {
			texts = append(texts, cmp.Or(n.Progress.State, n.Progress.Summary))
		}
	}
	return strings.Join(slices.Compact(texts), ", ")
}

// followed is heard for the listener's subscriptions.
func (l *listener) followed(id string) string {
	var texts []string
	for _, n := range l.changes.all() {
		if n.ID == id && n.Progress != nil {
			texts = append(texts, n.Progress.Summary)
		} else if n.ID == id {
			texts = append(texts, string(n.Status))
		}
	}
	return strings.Join(texts, ", ")
}

func (l *listener) claim(t *testing.T, id string) {
	t.Helper()
	time.Sleep(atOnce)
	_, err := l.ClaimTask(t.Context(), id)
	check(t, err)
	time.Sleep(atOnce)
}

func (l *listener) report(t *testing.T, id, summary string) {
	t.Helper()
	check(t, l.Report(t.Context(), client.Progress{TaskID: id, Summary: summary}))
	time.Sleep(2 * tick)
}

func (l *listener) complete(t *testing.T, id string) {
	t.Helper()
	_, err := l.CompleteTask(t.Context(), id)
	check(t, err)
	time.Sleep(atOnce)
}

var importer = client.Task(world.Workspace, "importer")

func keyedImport() client.TaskSpec {
	return client.TaskSpec{Workspace: world.Workspace, Pool: "importer", Key: "order-7"}
}

// processesOf has, for each kind of owner, the identity of its nth process.
var processesOf = map[string]func(n int) client.Identity{
	"a user":    func(n int) client.Identity { return client.User("alice", fmt.Sprint(n)) },
	"a pool":    func(int) client.Identity { return client.Task(world.Workspace, "backend") },
	"a service": func(int) client.Identity { return client.ServiceReplica("backend") },
}

func TestFurtherCreatorsGetNoticesAndReportsOnEachGateway(t *testing.T) {
	for owner, process := range processesOf {
		t.Run(owner, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				worker, first := listen(w, w.Gateways[0], importer), listen(w, w.Gateways[0], process(0))
				spec := keyedImport()
				if owner == "a pool" { // otherwise its workers get the reports as listeners of the workspace
					listen(w, w.Gateways[0], client.User("alice", "1"))
					time.Sleep(2 * tick)
					spec.Viewer = "alice"
				}
				id := mustCreate(t, first.Client, spec)
				repeat := func(n int, g *world.Gateway) *listener {
					l := listen(w, g, process(n))
					wantEqual(t, "the task of a further process", mustCreate(t, l.Client, spec), id)
					return l
				}
				early := repeat(1, w.Gateways[1])
				worker.claim(t, id)
				near := repeat(2, w.Gateways[0])
				far := repeat(3, w.Gateways[1])
				worker.report(t, id, "row 3")
				early.host.Stall(true)
				worker.complete(t, id)
				early.host.ResetConnections()
				early.host.Stall(false)
				late := repeat(4, w.Gateways[1])
				now(t).within(atOnce, "a creator of an ended task gets its end", func() bool { return late.heard(id) == "completed" })
				time.Sleep(10 * tick)
				for name, l := range map[string]*listener{"first": first, "early": early, "near": near, "far": far} {
					wantEqual(t, "the notices of "+name, l.heard(id), "running, row 3, completed")
				}
			})
		})
	}
}

func TestFurtherCreatorGetsReportsAlthoughItsGatewayCannotReachTheWorkers(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		worker, first := listen(w, w.Gateways[0], importer), listen(w, w.Gateways[0], client.ServiceReplica("backend"))
		second, id := listen(w, w.Gateways[1], client.ServiceReplica("backend")), mustCreate(t, first.Client, keyedImport())
		worker.claim(t, id)
		w.Gateways[0].LoseNotices(true)
		mustCreate(t, second.Client, keyedImport())
		time.Sleep(10 * tick)
		worker.report(t, id, "row 3")
		wantEqual(t, "its notices", second.heard(id), "running, row 3")
	})
}

func TestFurtherCreatorOfAnEndedTaskGetsTheEndAfterAReconnect(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		worker, first := listen(w, w.Gateways[0], importer), listen(w, w.Gateways[0], client.ServiceReplica("backend"))
		id := mustCreate(t, first.Client, keyedImport())
		worker.claim(t, id)
		worker.complete(t, id)
		second := listen(w, w.Gateways[1], client.ServiceReplica("backend"))
		w.Gateways[1].SetLatency(200 * time.Millisecond) // the response overtakes the notice
		mustCreate(t, second.Client, keyedImport())
		w.Gateways[1].Kill()
		wantEqual(t, "its notices before the reconnect", second.heard(id), "")
		w.Gateways[1].SetLatency(world.Latency)
		w.Gateways[1].Start()
		now(t).within(time.Minute, "it gets the end", func() bool { return second.heard(id) == "completed" })
	})
}

func TestSDKMarksOnlyTheKeysThatItHasDrawn(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		replica := listen(w, w.Gateways[0], client.ServiceReplica("backend"))
		for _, key := range []string{"", "order-7"} {
			spec := keyedImport()
			spec.Key = key
			stored, _, err := w.Database.Store().Task(t.Context(), mustCreate(t, replica.Client, spec))
			check(t, err)
			wantEqual(t, "a digest for the key "+key, stored.SharedKey != "", key != "")
		}
	})
}

func TestAgentScopedIDsHoldForUsersPoolsAndServices(t *testing.T) {
	for owner, process := range processesOf {
		t.Run(owner, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				var keys inbox[string]
				receiver := w.Host("receiver").MustConnect(client.Options{Identity: agent("receiver")})
				go func() {
					for m := range receiver.Messages(t.Context()) {
						if keys.add(m.Key()); len(keys.all()) == 1 {
							m.DeadLetter("for the replay")
						}
						m.Ack()
					}
				}()
				isDuplicate := func(sender client.Identity, g int, options ...client.SendOption) bool {
					defer time.Sleep(tick)
					receipt, err := listen(w, w.Gateways[g], sender).Send(t.Context(), receiver.Address(), nil, append(options, client.WithMessageID("7"))...)
					check(t, err)
					return receipt.Duplicate
				}
				wantEqual(t, "the first is a duplicate", isDuplicate(process(0), 0, client.WithAgentScopedID()), false)
				wantEqual(t, "another process's is a duplicate", isDuplicate(process(1), 1, client.WithAgentScopedID()), true)
				wantEqual(t, "a plain id is a duplicate", isDuplicate(process(2), 1), false)
				for _, stranger := range []client.Identity{client.User("bob", "0"), client.ServiceReplica("other")} {
					wantEqual(t, "another owner's is a duplicate", isDuplicate(stranger, 0, client.WithAgentScopedID()), false)
				}
				letters, err := w.Operator(w.Gateways[0]).ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{})
				check(t, err)
				_, err = w.Operator(w.Gateways[0]).ReplayDeadLetter(t.Context(), &adminv1.ReplayDeadLetterRequest{Position: letters.GetDeadLetters()[0].GetPosition()})
				check(t, err)
				time.Sleep(tick)
				got := keys.all()
				wantEqual(t, "the number of messages", len(got), 5)
				wantEqual(t, "the key of the replay", got[len(got)-1], got[0])
			})
		})
	}
}

func TestEqualRequestFindsItsTaskAtTheStorageQuota(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "1MiB"}}, func(t *testing.T, w *world.World) {
		first, second := listen(w, w.Gateways[0], client.ServiceReplica("backend")), listen(w, w.Gateways[0], client.ServiceReplica("backend"))
		spec := keyedImport()
		spec.Payload = make([]byte, 600<<10)
		id := mustCreate(t, first.Client, spec)
		wantEqual(t, "the task of an equal request", mustCreate(t, second.Client, spec), id)
		spec.Key = "another"
		_, err := second.CreateTask(t.Context(), spec)
		wantEqual(t, "the error of a new task", client.CodeOf(err), client.CodeQuotaExceeded)
	})
}
