package address

// Owner returns the name under which a caller owns state: its address, without the window of a user.
// It returns any other text unchanged.
func Owner(caller string) string {
	if a, err := Parse(caller); err == nil && a.Prefix() == PrefixUser {
		return "us::" + a.UserID()
	}
	return caller
}

// PoolPart returns "::{workspace}::{implementation}" of the identity of an agent or a task, which is
// what the members of a pool have in common. It returns any other identity unchanged, and does not allocate.
func PoolPart[T string | []byte](identity T) T {
	switch string(identity[:min(len(identity), len("ag::"))]) {
	case "ag::", "tu::", "ta::":
		if end := lastSeparator(identity); end > 0 {
			return identity[len("ag"):end]
		}
	}
	return identity
}

// OwnerPart returns "sv::{implementation}" of a service's identity, and "us::{user}" of a user's window. It returns
// any other identity unchanged, and does not allocate.
func OwnerPart[T string | []byte](identity T) T {
	switch string(identity[:min(len(identity), len("sv::"))]) {
	case "sv::", "us::":
		if end := lastSeparator(identity); end > 0 {
			return identity[:end]
		}
	}
	return identity
}

// lastSeparator returns the index of an identity's last separator, or 0 if it has only the one after its prefix.
func lastSeparator[T string | []byte](identity T) int {
	for end := len(identity) - len(separator); end > len("ag"); end-- {
		if string(identity[end:end+len(separator)]) == separator {
			return end
		}
	}
	return 0
}
