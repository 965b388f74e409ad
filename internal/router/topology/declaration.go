package topology

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Declaration is a [Trigger] in the form that gateways store, as JSON.
type Declaration struct {
	Name, RenamedFrom, From, Call, Principal string

	Filter   *string
	Sources  []string
	Key      EventKeys
	WhenBusy WhenBusy
	Since    time.Duration
}

// Declaration returns the trigger's stored form.
func (t *Trigger) Declaration() Declaration {
	d := Declaration{
		Name: t.Name, RenamedFrom: t.RenamedFrom, From: t.From.String(), Call: t.To.String(), Principal: t.Principal.String(),
		Sources: t.Sources, Key: t.Key, WhenBusy: t.WhenBusy, Since: t.Since,
	}
	if t.Filter != nil {
		d.Filter = new(t.Filter.String())
	}
	return d
}

// Trigger is the inverse of [Trigger.Declaration].
func (d Declaration) Trigger() (Trigger, error) {
	t := Trigger{Route: Route{Name: d.Name, From: Source{text: d.From}}, RenamedFrom: d.RenamedFrom, Sources: d.Sources, Key: d.Key, WhenBusy: d.WhenBusy, Since: d.Since}
	var badCall, badPrincipal, badFilter error
	t.To, badCall = address.Parse(d.Call)
	t.Principal, badPrincipal = address.Parse(d.Principal)
	if d.Filter != nil {
		t.Filter, badFilter = subject.Compile(subject.Segmented, *d.Filter)
	}
	return t, errors.Join(badCall, badPrincipal, badFilter)
}

// String returns an entry of the configuration, in YAML's flow form. Only equal declarations have the same text.
func (d Declaration) String() string {
	text := fmt.Sprintf("name: %q, from: %q, call: %q, principal: %q", d.Name, d.From, d.Call, d.Principal)
	if d.RenamedFrom != "" {
		text += fmt.Sprintf(", renamed_from: %q", d.RenamedFrom)
	}
	if len(d.Sources) > 0 {
		text += ", source: " + quoteList(d.Sources)
	}
	if d.Filter != nil {
		text += fmt.Sprintf(", filter: %q", *d.Filter)
	}
	if len(d.Key) > 0 {
		text += fmt.Sprintf(", key: %s, when_busy: %s", quoteList(d.Key), d.WhenBusy)
	}
	if d.Since != 0 {
		text += fmt.Sprintf(", since: %s", d.Since)
	}
	return "{" + text + "}"
}

// quoteList omits the brackets around a single item.
func quoteList[T ~string](items []T) string {
	quoted := make([]string, len(items))
	for i, item := range items {
		quoted[i] = strconv.Quote(string(item))
	}
	if len(quoted) == 1 {
		return quoted[0]
	}
	return "[" + strings.Join(quoted, ", ") + "]"
}
