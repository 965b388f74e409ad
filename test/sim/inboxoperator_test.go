//go:build integration

package sim

import (
	"context"
	"fmt"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// This file has a step for each operator's command that moves a position or hides a message.

type operatorRequest func(context.Context, adminv1.AdminClient) error

// operate makes an operator's request. One that fails may still have had its effect.
func (a *inboxActor) operate(what string, request operatorRequest) (o operation) {
	ctx, cancel := context.WithTimeout(a.ctx, stepLimit)
	defer cancel()
	o.began = time.Now()
	err := request(ctx, oneOf(a.random, a.operators...))
	o.ended, o.succeeded = time.Now(), err == nil
	a.trace.note("%s: one of the %s ends: %v", a.inbox.name, what, err)
	if o.succeeded {
		a.tally.add("inboxes: "+what, 1)
	}
	return o
}

// insist repeats a request until it succeeds, and once more after any restore that could undo it. It returns when
// every gateway knows the result.
func (a *inboxActor) insist(what string, request operatorRequest) (o operation) {
	for (!o.succeeded || a.timeline.rolledBack(o.began, o.ended)) && world.Sleep(a.ctx, time.Second) {
		o = a.operate(what, request)
		for o.succeeded && a.restoreIsComing() {
			time.Sleep(time.Second)
		}
	}
	for world.Sleep(a.ctx, spreadLimit) && !a.ledger.hasSpread(o.ended, time.Now()) {
		continue
	}
	return o
}

func (a *inboxActor) restoreIsComing() bool {
	_, coming := a.occupied.Load(faultKinds["restore"].uses)
	return coming
}

func (a *inboxActor) purge() {
	time.Sleep(spreadLimit)
	a.ledger.purge(a.inbox, a.operate("purges", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.SkipMail(ctx, &adminv1.SkipMailRequest{Address: a.to, Extent: &adminv1.SkipMailRequest_All{All: true}})
		return err
	}))
}

// skip skips a few messages, or those up to a position.
func (a *inboxActor) skip() {
	time.Sleep(spreadLimit)
	upTo := a.ledger.positionBefore(a.random.IntN(inboxStream / 4))
	request := &adminv1.SkipMailRequest{Address: a.to, Extent: &adminv1.SkipMailRequest_ToPosition{ToPosition: upTo}}
	if a.random.IntN(2) == 0 {
		request.Extent, upTo = &adminv1.SkipMailRequest_Count{Count: 1 + a.random.Int32N(4)}, anyPosition
	}
	o := a.operate("skips", func(ctx context.Context, operator adminv1.AdminClient) error {
		skipped, err := operator.SkipMail(ctx, request)
		if err == nil {
			upTo = skipped.GetPosition()
		}
		return err
	})
	a.ledger.skip(a.inbox, upTo, o)
}

// replay rewinds the address by up to 60% of the log, which reaches below the position that is already copied.
func (a *inboxActor) replay() {
	from := a.ledger.positionBefore(a.random.IntN(inboxStream * 6 / 10))
	a.trace.note("%s: replays from %d", a.inbox.name, from)
	a.ledger.replay(a.inbox, from, a.operate("replays", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.ReplayMail(ctx, &adminv1.ReplayMailRequest{Address: a.to, Start: &adminv1.ReplayMailRequest_FromPosition{FromPosition: from}})
		return err
	}))
}

// deletePool drops the pool's jobs. Those that a lost worker has claimed may still arrive.
func (a *inboxActor) deletePool() {
	time.Sleep(spreadLimit)
	a.insist("deletions of the pool", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.DeletePool(ctx, &adminv1.DeletePoolRequest{Address: a.to})
		return err
	})
	a.ledger.purge(a.inbox, operation{})
}

// recreateWorkspace lets an agent send to the consumer, and then deletes their workspace and creates it again.
func (a *inboxActor) recreateWorkspace() {
	a.session(client.Options{Identity: client.Agent(recreatedWorkspace, "sender", "1")}, func(c *client.Client) { a.send(c) })
	deletion := a.insist("deletions of a workspace", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.DeleteWorkspace(ctx, &adminv1.DeleteWorkspaceRequest{Name: recreatedWorkspace})
		if status.Code(err) == codes.NotFound { // an earlier try has deleted it
			return nil
		}
		return err
	})
	a.ledger.purge(a.inbox, deletion)
	a.insist("creations of a workspace", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.CreateWorkspace(ctx, &adminv1.CreateWorkspaceRequest{Name: recreatedWorkspace})
		return err
	})
}

func (a *inboxActor) ruleMember(what, ruling string) {
	a.insist(what, func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.RuleMember(ctx, &adminv1.RuleMemberRequest{Workspace: "w", User: a.user(), Ruling: ruling})
		return err
	})
}

// removeMember removes the consumer from the workspace. Her messages stay, because her window does not connect.
func (a *inboxActor) removeMember() {
	a.ruleMember("removals of a member", "out")
	a.ledger.withhold(a.inbox, true)
}

func (a *inboxActor) addMember() {
	a.ruleMember("additions of a member", "in")
	a.ledger.withhold(a.inbox, false)
}

func (a *inboxActor) suspendMember() {
	a.removeMember()
	world.Sleep(a.work, upTo(a.random, time.Minute))
	a.addMember()
}

func (a *inboxActor) user() string { return fmt.Sprint(a.inbox.name, a.users) }

func (a *inboxActor) becomeNewUser() {
	a.users++
	a.options.Identity = client.User(a.user(), "tab")
	a.to, a.userSince = a.options.Identity.Address(), time.Now()
}

func (a *inboxActor) eraseUser() operation {
	return a.insist("erasures", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.EraseUser(ctx, &adminv1.EraseUserRequest{User: a.user()})
		return err
	})
}

// erase erases the consumer once its oldest messages have copies, and continues as another user.
func (a *inboxActor) erase() {
	if time.Since(a.userSince) < time.Minute {
		return
	}
	a.ledger.purge(a.inbox, a.eraseUser())
	a.becomeNewUser()
	a.introduce()
}

// hearFromErasedUser has a user send a message, and erases that user before or after the message is copied.
func (a *inboxActor) hearFromErasedUser() { a.hearFromUserWhoLasts(upTo(a.random, time.Minute)) }

func (a *inboxActor) hearFromUserWhoLasts(life time.Duration) {
	a.users++
	var m *letter
	a.session(client.Options{Identity: client.User(a.user(), "tab")}, func(c *client.Client) { m = a.send(c) })
	if m != nil {
		world.Sleep(a.work, life)
		a.ledger.eraseSender(m, a.eraseUser())
	}
}

// endWithErasedUser leaves a backlog whose only message is that of an erased user, so that no ack moves the position.
func (a *inboxActor) endWithErasedUser() {
	c := a.connect(withHandler)
	time.Sleep(spreadLimit)
	a.leave(c)
	a.hearFromUserWhoLasts(0)
}
