package agent

import "strings"

// Address has the parts of an address. The parts that its kind lacks are empty.
type Address struct {
	// Kind is the prefix, such as "ag" or "us".
	Kind                                 string
	Workspace, Implementation, Specifier string
	User, Window                         string
}

// ParseAddress splits an address that the gateway has verified, such as a message's Source or a
// task's Creator. It does not validate the address.
func ParseAddress(address string) Address {
	var part [4]string
	copy(part[:], strings.Split(address, "::"))
	a := Address{Kind: part[0]}
	switch a.Kind {
	case "ag", "tu", "ta", "tb", "ga", "gu", "pg", "event", "metric":
		a.Workspace, a.Implementation, a.Specifier = part[1], part[2], part[3]
	case "sv", "br", "orc":
		a.Implementation, a.Specifier = part[1], part[2]
	case "wfe", "metrics":
		a.Specifier = part[1]
	case "us":
		a.User, a.Window = part[1], part[2]
	case "uw":
		a.User, a.Workspace = part[1], part[2]
	}
	return a
}

func (a Address) isBroadcast() bool {
	switch a.Kind {
	case "ga", "gu", "uw", "pg", "metric":
		return true
	}
	return false
}
