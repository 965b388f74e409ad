package envelope

import "github.com/aether-gateway/gateway/internal/wire/address"

// IDOwner returns the name within which the message id is unique: the source, or for an agent-scoped
// id the source's pool, service or user. It does not allocate.
func (e *Envelope) IDOwner() string { return idOwner(e.Source, e.AgentScoped, e.OwnerScoped) }

// IDOwner is [Envelope.IDOwner] for a stored message.
func (v *View) IDOwner() []byte { return idOwner(v.Source, v.AgentScoped, v.OwnerScoped) }

func idOwner[T string | []byte](source T, agentScoped, ownerScoped bool) T {
	switch {
	case ownerScoped:
		return address.OwnerPart(source)
	case agentScoped:
		return address.PoolPart(source)
	}
	return source
}

// Key returns the text that the SDKs call message.key. It is the same for every copy of a message,
// including an operator's replay. No other agent can produce it, because no address has a space.
// It can have more than 1,000 bytes.
func (v *View) Key() string {
	id := v.MessageID
	if v.Replayed {
		id, _ = v.Meta(ReplayOf)
	}
	owner := string(v.IDOwner())
	if len(owner) < len(v.Source) && !v.OwnerScoped {
		owner = address.PrefixTaskBroadcast.String() + owner
	}
	return owner + " " + string(v.Topic) + " " + string(id)
}

// explicitKey returns the key for a frame, or "" if the receiver can derive it from other fields.
func (v *View) explicitKey() string {
	if v.AgentScoped || v.Replayed {
		return v.Key()
	}
	return ""
}
