package store

import (
	"crypto/sha256"
	"encoding/hex"
)

// NameHistory turns facts about a storage into the name of its history. Clients read that name, so it hides the facts.
//
// The facts must differ after a restore, and must outlast a restart of the gateway. They cannot be rows, because a
// backup would contain those, and no command of the gateway runs when a dump or a directory is copied back. If they
// change without a restore, clients only stop recognising the redeliveries of that moment.
func NameHistory(facts string) string {
	sum := sha256.Sum256([]byte(facts))
	return hex.EncodeToString(sum[:12])
}
