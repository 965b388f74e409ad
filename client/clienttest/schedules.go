package clienttest

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// storedSchedule is the part of a schedule's JSON that [Gateway.Fire] needs.
type storedSchedule struct {
	Name       string   `json:"name"`
	At         string   `json:"at"`
	Next       []string `json:"next"`
	LastCallID string   `json:"last_call_id"`
	Call       struct {
		Metadata map[string]string `json:"metadata"`
	} `json:"call"`
}

// Fire makes the next call of a schedule now, and returns the id of that call for [client.Client.Attach]. A handler
// has set the schedule with [client.Call.Schedule], in a call of owner. The owner is a user from [Gateway.Connect]
// whose token is fixed. A schedule with a single time is then no longer pending.
func (g *Gateway) Fire(tb testing.TB, owner *client.Client, name string) (callID string) {
	tb.Helper()
	return g.FireFor(tb, owner, "", name)
}

// FireFor is [Gateway.Fire] for the schedule of an end user. owner is the service that has made the call.
func (g *Gateway) FireFor(tb testing.TB, owner *client.Client, endUser, name string) (callID string) {
	tb.Helper()
	if g.credentials == nil {
		tb.Fatal("clienttest: only a gateway from Start can fire a schedule")
	}
	credential, _ := g.credentials.Load(owner)
	bearer, _ := credential.(string)
	if bearer == "" {
		tb.Fatal("clienttest: the owner of a schedule must come from Connect, and have a token or an API key")
	}
	header := http.Header{"Authorization": {"Bearer " + bearer}}
	if endUser != "" {
		header.Set("Aether-End-User", endUser)
	}
	schedules := g.URL + "/v1/ws/" + url.PathEscape(cmp.Or(owner.Workspace(), "demo")) + "/schedules"
	var page struct {
		Schedules []storedSchedule `json:"schedules"`
	}
	request(tb, http.MethodGet, schedules+"?limit=100", header, &page)
	for _, x := range page.Schedules {
		if len(x.Next) == 0 || x.Call.Metadata["aether.schedule.name"] != name {
			continue
		}
		path := schedules + "/" + url.PathEscape(x.Name)
		request(tb, http.MethodPost, path+"/run", header, &x)
		if x.At != "" { // a run leaves the schedule as it is
			request(tb, http.MethodDelete, path, header, nil)
		}
		return x.LastCallID
	}
	tb.Fatalf("clienttest: no schedule %q is pending", name)
	return ""
}

// request decodes the response into a value, unless that is nil.
func request(tb testing.TB, method, target string, header http.Header, into any) {
	tb.Helper()
	ctx, cancel := context.WithTimeout(tb.Context(), patience)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, method, target, nil)
	check(tb, err)
	r.Header, r.Close = header, true
	response, err := http.DefaultClient.Do(r)
	check(tb, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	check(tb, err)
	if response.StatusCode >= http.StatusMultipleChoices {
		tb.Fatalf("clienttest: %s %s: %s", method, target, body)
	}
	if into != nil {
		check(tb, json.Unmarshal(body, into))
	}
}
