package file

import (
	"path"
	"strings"
)

// localName shortens a name that would leave the folder to which a program joins it. Its last part remains, unless
// that would leave the folder too. Every other name stays as it is.
func localName(name string) string {
	if !leavesFolder(name) {
		return name
	}
	name = strings.TrimRight(name, `/\`)
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	for hasDrive(name) {
		name = name[len("C:"):]
	}
	if name == ".." {
		return ""
	}
	return name
}

// leavesFolder applies the rules of both Unix and Windows, because the gateway does not know its readers' systems.
func leavesFolder(name string) bool {
	leaves := func(slashed string) bool {
		first, _, _ := strings.Cut(path.Clean(slashed), "/")
		return first == "" || first == ".."
	}
	return leaves(name) || leaves(strings.ReplaceAll(name, `\`, "/")) || hasDrive(name)
}

// hasDrive reports whether Windows reads the beginning of a name as a drive.
func hasDrive(name string) bool {
	if len(name) < len("C:") || name[1] != ':' {
		return false
	}
	return 'a' <= name[0] && name[0] <= 'z' || 'A' <= name[0] && name[0] <= 'Z'
}
