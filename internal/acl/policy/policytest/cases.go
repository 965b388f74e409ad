package policytest

import (
	"math/rand/v2"
	"slices"
	"strings"
)

// Prefixes lists the address prefixes.
var Prefixes = []string{"ag", "ga", "tu", "ta", "tb", "us", "uw", "gu", "event", "metric", "pg", "sv", "br"}

// Address returns a valid address with the prefix, using ws and user where it needs them.
func Address(prefix, ws, user string) string {
	switch prefix {
	case "ag", "tu", "ta":
		return prefix + "::" + ws + "::reader::r"
	case "tb":
		return "tb::" + ws + "::reader"
	case "us":
		return "us::" + user + "::win"
	case "uw":
		return "uw::" + user + "::" + ws
	case "sv", "br":
		return prefix + "::reader::" + ws
	}
	return prefix + "::" + ws
}

// Addresses returns the distinct valid addresses for all prefixes, workspaces and users.
func Addresses(workspaces, users []string) (all []string) {
	for _, prefix := range Prefixes {
		for _, ws := range workspaces {
			for _, user := range users {
				if a := Address(prefix, ws, user); !slices.Contains(all, a) {
					all = append(all, a)
				}
			}
		}
	}
	return append(all, "metric::*", "metric::receiver0")
}

// Malformed returns invalid addresses, made by breaking valid ones in many ways.
func Malformed(ws string) (all []string) {
	for _, prefix := range Prefixes {
		good := Address(prefix, ws, "u")
		part := strings.Split(good, "::")
		with := func(i int, s string) string {
			own := slices.Clone(part)
			own[i] = s
			return strings.Join(own, "::")
		}
		all = append(
			all, strings.ToUpper(prefix)+good[len(prefix):], " "+good, good+" ", good+"\n", good+"::", "::"+good, good+"::deeper", good+":",
			good+"::*", strings.ReplaceAll(good, "::", ":"), strings.ReplaceAll(good, "::", "."), strings.Replace(good, "::", ":::", 1),
			strings.Join(part[:len(part)-1], "::"), prefix, prefix+"::", with(0, "*"), with(0, ""), with(0, prefix+"x"),
		)
		for i := 1; i < len(part); i++ {
			all = append(all, with(i, ""), with(i, "#"), with(i, ">"), with(i, "a*"), with(i, "a b"), with(i, "a\tb"), with(i, "\u0085"), with(i, "\u3000"),
				with(i, strings.Repeat("x", 129)), with(i, "x::y"))
			if prefix != "metric" && prefix != "event" { // a send may name metric::* and event::*
				all = append(all, with(i, "*"))
			}
		}
		if prefix != "us" && prefix != "sv" && prefix != "br" {
			all = append(all, strings.Replace(good, ws, "receiver1", 1))
		}
	}
	return append(all, "", "::", "*", "*::*", strings.Repeat("é", 257), "ag::"+strings.Repeat("é", 64)+"::"+strings.Repeat("é", 64)+"::"+strings.Repeat("x", 127))
}

// Rules generates n random rules in both grammars. Their patterns are the given identities and
// addresses: unchanged, with wildcards, truncated, or with an unknown segment.
func Rules(r *rand.Rand, n int, identities, addresses []string) (list []Rule) {
	pattern := func(names []string, grammar string) string {
		part := strings.Split(names[r.IntN(len(names))], "::")
		for i := range part {
			switch k := r.IntN(10); {
			case k < 3 || part[i] == "*":
				part[i] = "*"
			case k == 3 && r.IntN(3) == 0:
				part[i] = "nobody"
				if i == 0 {
					part[i] = "ag"
				}
			}
		}
		if r.IntN(3) == 0 {
			part = part[:1+r.IntN(len(part))]
			if grammar == "subtree" {
				part = append(part, "*")
			}
		}
		return strings.Join(part, "::")
	}
	for range n {
		rule := Rule{Effect: "deny", Action: "send", Grammar: "strict"}
		if r.IntN(5) < 3 {
			rule.Effect = "allow"
		}
		if r.IntN(12) == 0 {
			rule.Action = "observe"
		}
		if r.IntN(2) == 0 {
			rule.Grammar = "subtree"
		}
		rule.Principal, rule.Address = pattern(identities, rule.Grammar), pattern(addresses, rule.Grammar)
		list = append(list, rule)
	}
	return list
}
