package admin

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/auth/trust"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// erasureSettles is the time within which a revocation or a cancellation reaches every gateway.
	erasureSettles = 2 * time.Second
	// maxErasures bounds the passes over a user's calls.
	maxErasures  = 5
	maxNamesakes = 20
	erasedReason = "the user was erased"
)

// person is a user or a service's end user.
type person struct {
	// caller is the [store.Task.RootCaller] of the person's calls.
	caller string
	// name is the user id or the end user.
	name    string
	endUser bool
}

// parsePerson rejects every other kind of caller, because its data is that of many people.
func parsePerson(text string) (person, error) {
	service, name, endUser := strings.Cut(text, store.EndUserMark)
	if endUser && name != "" && strings.HasPrefix(service, "sv::") {
		return person{text, name, true}, nil
	}
	if id := strings.TrimPrefix(text, "us::"); address.ValidSegment(id) == nil {
		return person{machine.OwnerOfUser(id), id, false}, nil
	}
	return person{}, status.Errorf(codes.InvalidArgument, "%.64q is neither a user id, such as alice, nor a service's end user, such as sv::web#ann", text)
}

// tasks returns the filters of the calls in the person's trees, and of a user's other tasks. They omit
// the active launches that the user has triggered, because those workers also serve other users.
func (p person) tasks() []store.TaskFilter {
	filters := []store.TaskFilter{{RootCaller: p.caller, Calls: true}}
	if !p.endUser {
		ended := slices.DeleteFunc(slices.Clone(machine.States()), func(s store.TaskState) bool { return !s.Over() })
		filters = append(filters,
			store.TaskFilter{Creator: p.caller, NoCalls: true, Modes: []store.TaskMode{store.TaskSelf, store.TaskTargeted, store.TaskPool}},
			store.TaskFilter{Creator: p.caller, NoCalls: true, Modes: []store.TaskMode{store.TaskStart}, States: ended})
	}
	return filters
}

// userData returns the empty counts of a person.
func (s *Service) userData(ctx context.Context, p person) (*adminv1.UserData, error) {
	others, err := s.o.Store.EndUsersNamed(ctx, p.name, maxNamesakes)
	return &adminv1.UserData{User: callerName(p.caller), Namesakes: slices.DeleteFunc(others, func(c string) bool { return c == p.caller })}, err
}

// erasure has the options and the results of one request.
type erasure struct {
	// keep lists the implementations whose agents are spared.
	keep   []string
	erased *adminv1.UserData
	// ofAgents is what remains of the user's agents.
	ofAgents []*adminv1.RemainingData
}

// EraseUser implements the service.
func (s *Service) EraseUser(ctx context.Context, r *adminv1.EraseUserRequest) (*adminv1.EraseUserResponse, error) {
	p, err := parsePerson(r.GetUser())
	if err != nil {
		return nil, err
	}
	keep, err := s.o.Keep(ctx)
	if err != nil {
		return nil, s.keyError("erase the user", err)
	}
	erased, err := s.userData(ctx, p)
	x := &erasure{keep: r.GetKeep(), erased: erased}
	if err == nil {
		err = s.erase(ctx, p, x)
	}
	if _, isStatus := status.FromError(err); !isStatus {
		err = s.keyError("erase the user", err)
	}
	s.recordAction(ctx, audit.Operate, "users erase", erased.GetUser(), err)
	if err != nil {
		return nil, err
	}
	residue, err := s.o.Store.Scrub(ctx)
	if err != nil {
		s.o.Logger.Warn("erased data remains in the database's freed pages", "error", err)
	}
	return &adminv1.EraseUserResponse{Erased: erased, Remaining: append(x.ofAgents, s.remaining(ctx, p, keep, residue)...)}, nil
}

// erase keeps no progress: each step finds its data in the store, so a repetition finishes the erasure.
func (s *Service) erase(ctx context.Context, p person, x *erasure) error {
	erased := x.erased
	agents, err := s.planErasure(ctx, p, x.keep)
	if err != nil {
		return err
	}
	if !p.endUser {
		err := s.revokeUser(ctx, p.name)
		if err != nil {
			return err
		}
		// Without a membership, the user becomes neither the viewer of a new task nor the recipient of a report.
		erased.Memberships, err = s.o.Store.RemoveMemberships(ctx, p.name)
		if err != nil {
			return err
		}
	}
	_, err = s.o.Store.DeleteSchedules(ctx, store.ScheduleFilter{Owner: p.caller})
	if err != nil {
		return err
	}
	// The files are counted first, because the periodic expiry may delete those of erased calls.
	if erased.Files, err = s.countFiles(ctx, p); err != nil {
		return err
	}
	if err := s.withdrawOwnMessages(ctx, agents.all()); err != nil {
		return err
	}
	if err := s.eraseTasks(ctx, p, erased); err != nil {
		return err
	}
	// The handler of an erased call may have set another schedule since the first deletion.
	if _, err := s.o.Store.DeleteSchedules(ctx, store.ScheduleFilter{Owner: p.caller}); err != nil {
		return err
	}
	if _, err := s.o.Files.Erase(ctx, p.caller); err != nil {
		return err
	}
	if err := s.o.Tasks.Operator.EraseReplicaOutput(ctx); err != nil {
		return err
	}
	if err := s.o.Store.ForgetRetryErrors(ctx); err != nil {
		return err
	}
	if err := s.eraseKeys(ctx, p, x); err != nil {
		return err
	}
	if err := s.o.Store.ForgetCaller(ctx, p.caller); err != nil {
		return err
	}
	if p.endUser { // has no messages, but the agents with the person's states may have dead letters
		return s.o.DeadLetters.Erase(ctx)
	}
	// The second removal and revocation cover the sessions and messages from the time in which the first ones spread.
	_, err = s.o.Store.RemoveMemberships(ctx, p.name)
	if err != nil {
		return err
	}
	return errors.Join(s.revokeUser(ctx, p.name), s.o.Store.EraseCopies(ctx, p.name), s.o.Store.DeletePrivateReports(ctx, p.caller), s.o.DeadLetters.Erase(ctx))
}

// eraseKeys deletes the stored keys of a person and of the person's agents.
func (s *Service) eraseKeys(ctx context.Context, p person, x *erasure) error {
	agents, err := s.agentsOf(ctx, p, x.keep) // the end of an erased task may have begun a state
	if err != nil {
		return err
	}
	x.erased.Agents = addressTexts(agents.all())
	for _, a := range agents.kept {
		x.ofAgents = append(x.ofAgents, &adminv1.RemainingData{What: "the stored keys of " + a.String(), Until: "you repeat the erasure without --keep"})
	}
	// The second withdrawal covers the messages from the time in which the first one spread.
	if err := errors.Join(s.withdrawOwnMessages(ctx, agents.all()), s.retireStates(ctx, agents.all())); err != nil {
		return err
	}
	if x.erased.Keys, err = s.o.Store.PurgeKV(ctx, store.KeyOwner(p.caller)); err != nil {
		return err
	}
	return s.purgeAgents(ctx, agents.given, x)
}

// countFiles counts a person's uploads and the files of the person's calls, as an internal export does.
func (s *Service) countFiles(ctx context.Context, p person) (int64, error) {
	ids := map[string]bool{}
	add := func(f store.File) { ids[f.ID] = true }
	for _, f := range p.tasks() {
		err := s.o.Tasks.Writer.EachPage(ctx, f, func(tasks []store.Task) (err error) {
			for i := 0; i < len(tasks) && err == nil; i++ {
				err = s.eachFile(ctx, store.FileQuery{TaskID: tasks[i].ID, Steps: true}, add)
			}
			return err
		})
		if err != nil {
			return 0, err
		}
	}
	err := s.eachFile(ctx, store.FileQuery{Uploader: p.caller}, add)
	return int64(len(ids)), err
}

// eraseTasks repeats the erasure of a person's tasks until a later pass finds none.
func (s *Service) eraseTasks(ctx context.Context, p person, erased *adminv1.UserData) error {
	filters := p.tasks()
	if !p.endUser {
		filters = append(filters, store.TaskFilter{Viewer: p.name})
	}
	for pass := range maxErasures {
		before := erased.GetCalls()
		for _, f := range filters {
			n, err := s.o.Tasks.Operator.Erase(ctx, f)
			if erased.Calls += n; err != nil {
				return err
			}
		}
		if pass > 0 && erased.GetCalls() == before {
			return nil
		}
		if !delay.Sleep(ctx, erasureSettles) {
			return ctx.Err()
		}
	}
	return status.Errorf(codes.Aborted, "new calls for %s keep arriving; disable the account in its service or identity provider first", erased.GetUser())
}

// revokeUser revokes a user's tokens, API keys and grants, and withdraws the user's pending messages.
func (s *Service) revokeUser(ctx context.Context, user string) error {
	by := operatorOf(ctx).Name
	if err := s.o.Credentials.Revoke(ctx, store.Revocation{What: store.RevokedErased, ID: user, Reason: erasedReason, By: by}); err != nil {
		return err
	}
	keys, err := s.apiKeysOf(ctx, user)
	for i := 0; i < len(keys) && err == nil; i++ {
		_, _, err = s.o.Credentials.RevokeKey(ctx, keys[i].ID, by)
	}
	if err != nil {
		return err
	}
	return errors.Join(s.revokeGrants(ctx, store.GrantFilter{SubjectType: acl.User.String(), SubjectID: user}), s.revokeGrants(ctx, store.GrantFilter{Delegates: []string{user}}))
}

func (s *Service) revokeGrants(ctx context.Context, f store.GrantFilter) error {
	grants, _, err := s.o.Grants.List(ctx, f, 0, store.MaxGrants)
	for i := 0; i < len(grants) && err == nil; i++ {
		_, _, err = s.o.Grants.Revoke(ctx, grants[i].ID, operatorOf(ctx).Name, erasedReason)
	}
	return err
}

func (s *Service) apiKeysOf(ctx context.Context, user string) ([]trust.Key, error) {
	keys, err := s.o.Credentials.ListKeys(ctx, store.KeyCursor{}, store.MaxAPIKeys)
	return slices.DeleteFunc(keys, func(k trust.Key) bool { return k.Claims.User != user }), err
}

// remaining lists the data that an erasure leaves.
func (s *Service) remaining(ctx context.Context, p person, keep store.Retention, residue store.Residue) []*adminv1.RemainingData {
	retained := func(what string, retention time.Duration) *adminv1.RemainingData {
		if retention <= 0 {
			return &adminv1.RemainingData{What: what, Until: "no time limit"}
		}
		return &adminv1.RemainingData{What: what, UntilMs: s.o.Now().Add(retention).UnixMilli()}
	}
	list := []*adminv1.RemainingData{retained("audit records that name the user", keep.Audit), retained("daily usage totals, without the user's name", usageRetention)}
	if !p.endUser {
		messages := retained("bytes of the user's messages in the broker's log, undeliverable", s.o.LogRetention)
		if s.o.LogSegments && s.o.LogRetention > 0 {
			messages.UntilMs, messages.Until = 0, "the broker removes their segment, normally within twice streams.retention.max_age and two hours"
		}
		list = append(list, messages,
			retained("revoked API keys and grants", trust.KeepKeys), retained("the user id in the revocation, ended memberships, positions and rules", 0),
			&adminv1.RemainingData{What: "active launches that the user triggered", Until: "they end, and expire or you repeat the erasure"},
			retained("ended launches of agents whose address has the user id", keep.Tasks),
			&adminv1.RemainingData{What: "tasks that agents have created without the user as their viewer", Until: "those tasks expire"},
			&adminv1.RemainingData{What: "the user id among the watchers of other people's tasks", Until: "those tasks expire or are erased"},
			&adminv1.RemainingData{What: "notices of the ends of the user's tasks, with their errors", Until: "the log's retention removes them"})
	}
	versionsRemain := s.o.Files.MayKeepVersions(ctx)
	if versionsRemain {
		list = append(list, &adminv1.RemainingData{What: "noncurrent versions of the user's files, if the bucket has any", Until: "you or a lifecycle rule delete them"})
	}
	if s.o.DatabaseCopies != nil {
		for _, path := range s.o.DatabaseCopies() {
			list = append(list, &adminv1.RemainingData{What: "the copy from before a migration, " + path, Until: "you delete it"})
		}
	}
	if residue.Terms {
		until := "the index merges its segments, or you back up and restore"
		if residue.Reindex != "" {
			until = "you run: " + residue.Reindex
		}
		list = append(list, &adminv1.RemainingData{What: "guessable digests of the user's words, if search was ever on", Until: until})
	}
	if residue.FreedPages {
		list = append(list, &adminv1.RemainingData{What: "freed pages and the write-ahead log of the database", Until: "the database reuses them"})
	}
	return append(list,
		&adminv1.RemainingData{What: "the user's name and replies as an approver of other people's calls", Until: "those calls expire or are erased"},
		&adminv1.RemainingData{What: "standard error that running launchers hold", Until: "you restart them and repeat the erasure"},
		&adminv1.RemainingData{What: "backups, and copies that agents have made", Until: "you delete them"})
}
