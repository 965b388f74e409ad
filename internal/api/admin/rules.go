package admin

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Rules are the policy rules: a [policy.Book].
type Rules interface {
	Add(ctx context.Context, r store.Rule) (policy.Added, error)
	Remove(ctx context.Context, id int64) (rule store.Rule, found bool, err error)
	List(ctx context.Context, after int64, limit int) ([]store.Rule, error)
	// Set returns the rules in force, nil while they are not known.
	Set() *policy.Set
}

func ruleOf(r store.Rule) *adminv1.Rule {
	x := &adminv1.Rule{
		Id: r.ID, Effect: r.Effect, Principal: r.Principal, Action: r.Action, Address: r.Address, Grammar: r.Grammar,
		CreatedBy: r.CreatedBy, Note: r.Note,
	}
	if !r.CreatedAt.IsZero() {
		x.CreatedAt = r.CreatedAt.Unix()
	}
	return x
}

// describeRule names a stored rule in the audit log.
func describeRule(r store.Rule) string {
	return fmt.Sprintf("%d: %s %s %s %s (%s)", r.ID, r.Effect, r.Principal, r.Action, r.Address, r.Grammar)
}

// AddRule implements the service.
func (s *Service) AddRule(ctx context.Context, r *adminv1.AddRuleRequest) (*adminv1.AddRuleResponse, error) {
	x := r.GetRule()
	if err := checkVisible("the principal", x.GetPrincipal(), "the address", x.GetAddress(), "the note", x.GetNote()); err != nil {
		return nil, err
	}
	added, err := s.o.Rules.Add(ctx, store.Rule{
		Effect: x.GetEffect(), Principal: x.GetPrincipal(), Action: x.GetAction(), Address: x.GetAddress(), Grammar: x.GetGrammar(),
		CreatedBy: operatorOf(ctx).Name, Note: x.GetNote(),
	})
	if err != nil {
		err = s.ruleError("add the rule", err)
	}
	target := x.GetEffect() + " " + x.GetPrincipal() + " " + x.GetAction() + " " + x.GetAddress()
	if err == nil {
		target = describeRule(added.Rule)
	}
	s.recordAction(ctx, audit.Rule, "rule add", target, err)
	if err != nil {
		return nil, err
	}
	response := &adminv1.AddRuleResponse{Rule: ruleOf(added.Rule), Created: added.New}
	for _, w := range added.Warnings {
		response.Warnings = append(response.Warnings, &adminv1.RuleWarning{Code: w.Code, Text: w.Text, RuleIds: w.Rules})
	}
	if x.GetAction() == acl.ActionCall.String() && s.isUnknownPool(ctx, x.GetAddress()) {
		text := "no worker of " + x.GetAddress() + " has connected; check the address"
		response.Warnings = append(response.Warnings, &adminv1.RuleWarning{Code: policy.MatchesNothing, Text: text})
	}
	return response, nil
}

// isUnknownPool reports whether a pattern names one pool, of which no worker has ever connected.
func (s *Service) isUnknownPool(ctx context.Context, pattern string) bool {
	pool, err := address.Parse(pattern)
	if err != nil {
		return false
	}
	queue := store.CallQueue{Pool: store.Pool{Workspace: pool.Workspace(), Implementation: pool.Implementation()}}
	known, err := s.o.Store.KnownWorker(ctx, dispatch.IdentitiesOf(queue))
	return err == nil && !known
}

// ListRules implements the service.
func (s *Service) ListRules(ctx context.Context, r *adminv1.ListRulesRequest) (*adminv1.ListRulesResponse, error) {
	after := int64(0)
	if token := r.GetPageToken(); token != "" {
		var err error
		if after, err = strconv.ParseInt(token, 10, 64); err != nil {
			return nil, status.Error(codes.InvalidArgument, "invalid page_token")
		}
	}
	n := pageSize(r.GetPageSize())
	list, err := s.o.Rules.List(ctx, after, n+1)
	if err != nil {
		return nil, s.ruleError("list the rules", err)
	}
	page := &adminv1.ListRulesResponse{}
	if len(list) > n {
		list = list[:n]
		page.NextPageToken = strconv.FormatInt(list[n-1].ID, 10)
	}
	for _, rule := range list {
		page.Rules = append(page.Rules, ruleOf(rule))
	}
	return page, nil
}

// RemoveRule implements the service.
func (s *Service) RemoveRule(ctx context.Context, r *adminv1.RemoveRuleRequest) (*adminv1.RemoveRuleResponse, error) {
	rule, found, err := s.o.Rules.Remove(ctx, r.GetId())
	target := strconv.FormatInt(r.GetId(), 10)
	switch {
	case err != nil:
		err = s.ruleError("remove the rule", err)
	case !found:
		err = status.Errorf(codes.NotFound, "there is no rule %d", r.GetId())
	default:
		target = describeRule(rule)
	}
	s.recordAction(ctx, audit.Rule, "rule remove", target, err)
	if err != nil {
		return nil, err
	}
	return &adminv1.RemoveRuleResponse{Rule: ruleOf(rule)}, nil
}

// ruleError is the status of a call about rules that failed.
func (s *Service) ruleError(what string, err error) error {
	var invalid *policy.InvalidError
	switch {
	case errors.As(err, &invalid):
		return status.Error(codes.InvalidArgument, invalid.Error())
	case errors.Is(err, policy.ErrNoStore):
		return status.Error(codes.FailedPrecondition, "this gateway does not support rules")
	case errors.Is(err, store.ErrFull):
		return status.Error(codes.ResourceExhausted, "the rule limit (rules.max) is reached; remove one first")
	}
	return s.storeError(what, err)
}
