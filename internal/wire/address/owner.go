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
		for end := len(identity) - len(separator); end > len("ag"); end-- {
			if string(identity[end:end+len(separator)]) == separator {
				return identity[len("ag"):end]
			}
		}
	}
	return identity
}
