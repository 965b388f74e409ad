package address

// Owner returns the name under which a caller owns state: its address, without the window of a user.
// It returns any other text unchanged.
func Owner(caller string) string {
	if a, err := Parse(caller); err == nil && a.Prefix() == PrefixUser {
		return "us::" + a.UserID()
	}
	return caller
}
