package address

import "strings"

const userPrefix = "us" + separator

// ParseUser parses us::{user}, which is not an address but names all windows of a user as a
// recipient. It does not allocate.
func ParseUser(s string) (user string, ok bool) {
	user, ok = strings.CutPrefix(s, userPrefix)
	if !ok || checkSegment(user) != reasonNone {
		return "", false
	}
	return user, true
}
