package client

import (
	"errors"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestUnsendableFramesDoNotBreakTheSession(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		raw := func(text string) error {
			return c.SendFrame(t.Context(), &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SwitchWorkspace{
				SwitchWorkspace: &aetherv1.SwitchWorkspace{NewWorkspaceId: text},
			}})
		}
		grant := func(id string) error {
			_, err := c.Send(t.Context(), "ag::demo::x::1", nil, WithGrant(id))
			return err
		}
		huge := strings.Repeat("x", maxFrame)
		for name, test := range map[string]struct {
			err  error
			want Code
		}{
			"invalid frame":   {raw("\xff"), CodeInvalidArgument},
			"large frame":     {raw(huge), CodePayloadTooLarge},
			"invalid grant":   {grant("\xff"), CodeInvalidArgument},
			"large grant":     {grant(huge), CodeInvalidArgument},
			"split character": {c.SetFilters(t.Context(), Filter{Kind: "ga", Subjects: []string{"\xc3", "\xa9"}}), CodeInvalidArgument},
			"large filter":    {c.SetFilters(t.Context(), Filter{Kind: "ga", Subjects: []string{huge}}), CodePayloadTooLarge},
		} {
			if e, ok := errors.AsType[*Error](test.err); !ok || e.Code != test.want || e.Retryable {
				t.Errorf("%s: got %.200v, want a final %s", name, test.err, test.want)
			}
		}
		p.quiet()
		if err := raw("fine"); err != nil || p.next().GetSwitchWorkspace() == nil {
			t.Errorf("the session is broken: %v", err)
		}
		g.close(c, p)
	})
}

func TestUnsendableHandshakeFailsAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		o.Name = strings.Repeat("x", maxFrame)
		if _, err := Connect(t.Context(), o); CodeOf(err) != CodePayloadTooLarge {
			t.Errorf("Connect: %v", err)
		}
		noneOf(t, g.streams)
	})
}
