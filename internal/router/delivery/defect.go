//go:build !chaosdefect

package delivery

import "github.com/aether-gateway/gateway/internal/wire/envelope"

// tamper does nothing. Builds with the tag chaosdefect replace it to corrupt deliveries.
func (*Mailbox) tamper(*Inbox, *envelope.View, record) (id uint64, done bool) { return 0, false }
