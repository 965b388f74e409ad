package console

import (
	"net/url"
	"testing"

	"golang.org/x/oauth2"
)

func TestSignInParameters(t *testing.T) {
	t.Parallel()
	for configured, want := range map[string]string{
		"":                            "audience=urn:mcp&prompt=login&resource=urn:mcp",
		"resource=":                   "prompt=login",
		"resource=urn:chat&audience=": "prompt=login&resource=urn:chat",
		"resource=&prompt=consent&access_type=offline": "access_type=offline&prompt=consent login",
	} {
		parameters, _ := url.ParseQuery(configured)
		p := &Provider{Audiences: []string{"client", "urn:mcp"}}
		if err := p.SetParameters(parameters); err != nil {
			t.Fatal(err)
		}
		const forceLogin = true
		request, _ := url.Parse(new(oauth2.Config).AuthCodeURL("", asOptions(p.authorizationParameters(forceLogin))...))
		query := request.Query()
		query.Del("client_id")
		query.Del("response_type")
		if got, _ := url.QueryUnescape(query.Encode()); got != want {
			t.Errorf("%q: got %s, want %s", configured, got, want)
		}
	}
	if err := new(Provider).SetParameters(url.Values{"state": {"fixed"}}); err == nil {
		t.Error("the state can be overridden")
	}
}
