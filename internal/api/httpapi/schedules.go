package httpapi

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Readmit implements [schedule.Options.Admit], with the checks of a request.
func (s *Services) Readmit(x *schedule.Schedule) (*access.Caller, *wireerr.Error) {
	credential, err := s.Verifier.FromRecord(x.Credential)
	if err != nil {
		return nil, wireerr.From(err)
	}
	c := &Caller{s: s, workspace: x.Workspace, credential: credential}
	err = c.bindIdentity()
	if errors.Is(err, auth.ErrKeysUnavailable) {
		return nil, wireerr.New(wireerr.Unavailable, "the credential cannot be checked now")
	}
	if err != nil {
		return nil, wireerr.New(wireerr.PermissionDenied, "%v", err)
	}
	c.Principal.EndUser = x.EndUser
	return c.asTaskCaller(), c.check()
}

// PutSchedule creates or replaces one of the caller's schedules. It sets the definition's Call and Credential.
func (c *Caller) PutSchedule(ctx context.Context, d schedule.Definition, call Request) (stored *schedule.Schedule, err error) {
	if c.credential.Type == auth.TypeAnonymous {
		return nil, wireerr.New(wireerr.PermissionDenied, "a schedule needs a credential, so that an operator can revoke it")
	}
	if len(call.Data) > schedule.MaxRequest { // it would become a file
		return nil, schedule.TooLarge()
	}
	roles := c.Principal.Roles.Kept(c.workspace, call.To, c.s.Router.Rules())
	d.Credential, err = c.credential.Record(c.workspace, roles)
	if err != nil {
		return nil, err
	}
	err = c.withRequest(ctx, call, func(ctx context.Context, create *aetherv1.CreateTaskRequest) (err error) {
		d.Call = create
		stored, err = c.s.Schedules.Put(ctx, c.task, d)
		return schedule.ClientError(err)
	})
	return stored, err
}

// Schedules returns a page of the caller's schedules, or the one with a name. The token is the last id of the previous page.
func (c *Caller) Schedules(ctx context.Context, name string, p Page) (found []*schedule.Schedule, err error) {
	own := c.s.Schedules.Own(c.task, c.workspace, name)
	own.AfterID = p.Token
	worst := int64(p.Limit) * decodedCopies * schedule.MaxRequest
	err = c.charge.readUpTo(ctx, worst, func(ctx context.Context) (bytes int64, err error) {
		found, err = c.s.Schedules.List(ctx, own, int(p.Limit))
		for _, x := range found {
			bytes += decodedCopies * int64(len(x.Document))
		}
		return bytes, schedule.ClientError(err)
	})
	return found, err
}

// RunSchedule is [schedule.Service.Run].
func (c *Caller) RunSchedule(ctx context.Context, name, key string) (*schedule.Schedule, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	stored, err := c.s.Schedules.Run(ctx, c.task, c.workspace, name, key)
	return stored, schedule.ClientError(err)
}

// DeleteSchedule removes the caller's schedule with a name, if it exists. The name must not be empty.
func (c *Caller) DeleteSchedule(ctx context.Context, name string) error {
	ctx, cancel := forStore(ctx)
	defer cancel()
	return schedule.ClientError(c.s.Schedules.Delete(ctx, c.task, c.workspace, name))
}
