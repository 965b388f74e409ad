package console

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/oauth2"
)

// reservedParameters carry the flow itself, or would show a secret to the browser.
var reservedParameters = []string{
	"client_id", "client_secret", "redirect_uri", "response_type", "response_mode", "scope", "state", "code_challenge", "code_challenge_method",
}

// SetParameters adds parameters to the authorization request, such as prompt=consent. Several values are
// joined by spaces, and an empty one removes a default. Call it before the provider's first use.
func (p *Provider) SetParameters(parameters map[string][]string) error {
	p.parameters = map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(parameters)) {
		if slices.Contains(reservedParameters, name) {
			return fmt.Errorf("%s cannot be set, because the gateway controls it", name)
		}
		p.parameters[name] = strings.Join(parameters[name], " ")
	}
	return nil
}

// resource returns the configured resource, or else the first audience that is a URL or a URN, or "".
func (p *Provider) resource() string {
	if resource, set := p.parameters["resource"]; set {
		return resource
	}
	for _, a := range p.Audiences {
		if scheme, _, ok := strings.Cut(a, ":"); ok && slices.Contains([]string{"https", "http", "urn"}, scheme) {
			return a
		}
	}
	return ""
}

// tokenParameters request an access token for the resource. RFC 8707 and Auth0 name the parameter differently.
func (p *Provider) tokenParameters() map[string]string {
	audience, set := p.parameters["audience"]
	if !set {
		audience = p.resource()
	}
	return map[string]string{"resource": p.resource(), "audience": audience}
}

// authorizationParameters begin a sign-in. With forceLogin, the provider authenticates the user again.
func (p *Provider) authorizationParameters(forceLogin bool) map[string]string {
	parameters := p.tokenParameters()
	maps.Copy(parameters, p.parameters)
	prompts := strings.Fields(parameters["prompt"])
	if forceLogin && !slices.Contains(prompts, "login") {
		parameters["prompt"] = strings.Join(append(prompts, "login"), " ")
	}
	return parameters
}

// asOptions omits the empty parameters.
func asOptions(parameters map[string]string) (options []oauth2.AuthCodeOption) {
	for name, value := range parameters {
		if value != "" {
			options = append(options, oauth2.SetAuthURLParam(name, value))
		}
	}
	return options
}
