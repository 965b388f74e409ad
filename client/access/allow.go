package access

import (
	"context"
	"fmt"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// ruleDelay is the time within which every gateway applies a new rule.
	ruleDelay = 2 * time.Second
	// ruleMemory is how long an Issuer assumes that no operator has removed a rule.
	ruleMemory = time.Minute
	// requestTimeout limits the wait for one gateway.
	requestTimeout = 5 * time.Second
)

type rule struct{ user, address string }

type addedRule struct {
	at      time.Time
	applies time.Time // when every gateway has the rule
}

// Allow lets all windows of a user send to some addresses, even if auth.user_agents leaves them out.
// It accepts no patterns, so a user id such as "*" cannot widen a rule.
//
// To give each user an agent of her own, prefer an entry such as "shop::account::{user}" in auth.user_agents.
// That stores nothing, whereas the gateway's rules.max limits the rules that Allow can add.
//
// If a rule is new, Allow takes two seconds, after which every gateway applies it. An Issuer adds
// each rule at most once a minute, so you can call Allow for each token. A rule stays until an operator removes it,
// and returns if you then call Allow again.
func (i *Issuer) Allow(ctx context.Context, user string, addresses ...string) error {
	if err := checkUser(user); err != nil {
		return err
	}
	for _, to := range addresses {
		if _, err := address.Parse(to); err != nil || strings.Contains(to, "*") {
			return invalid("%.300q is not an exact address", to)
		}
	}
	var last time.Time
	for _, to := range addresses {
		applies, err := i.ensure(ctx, rule{user, to})
		if err != nil {
			return fmt.Errorf("allowing %s to send to %s: %w", user, to, err)
		}
		if applies.After(last) {
			last = applies
		}
	}
	if wait := time.Until(last); wait > 0 && !delay.Sleep(ctx, wait) {
		return ctx.Err()
	}
	return nil
}

// ensure adds a rule unless it has just done so, and returns the time from which every gateway applies it.
func (i *Issuer) ensure(ctx context.Context, r rule) (applies time.Time, err error) {
	i.mu.Lock()
	last, known := i.added[r]
	i.mu.Unlock()
	if known && i.now().Sub(last.at) < ruleMemory {
		return last.applies, nil
	}
	var added *adminv1.AddRuleResponse
	for addr := range strings.SplitSeq(i.o.Addr, ",") {
		added, err = i.add(ctx, strings.TrimSpace(addr), r)
		if code := status.Code(err); code != codes.Unavailable && code != codes.DeadlineExceeded {
			break
		}
	}
	if err != nil {
		return applies, err
	}
	// Another request may have added the rule a moment ago. The stored time has whole seconds.
	if added.GetCreated() || time.Since(time.Unix(added.GetRule().GetCreatedAt()+1, 0)) < ruleDelay {
		applies = time.Now().Add(ruleDelay)
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.added[r] = addedRule{at: i.now(), applies: applies}
	return applies, nil
}

func (i *Issuer) add(ctx context.Context, addr string, r rule) (*adminv1.AddRuleResponse, error) {
	token, err := i.Sign(Claims{Kind: "operator", Subject: "backend"}, time.Minute)
	if err != nil {
		return nil, err
	}
	transport := client.Transport(addr, i.o.TLS, i.o.AllowPlaintext)
	conn, err := grpc.NewClient(addr, grpc.WithTransportCredentials(transport), grpc.WithDisableServiceConfig())
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	ctx, cancel := context.WithTimeout(metadata.NewOutgoingContext(ctx, metadata.Pairs("authorization", "Bearer "+token)), requestTimeout)
	defer cancel()
	return adminv1.NewAdminClient(conn).AddRule(ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{
		Effect: "allow", Principal: "us::" + r.user + "::*", Action: "send", Address: r.address, Grammar: "strict",
	}})
}
