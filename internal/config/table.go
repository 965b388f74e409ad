package config

import "slices"

// maxName bounds names that other servers choose, such as an issuer's URL.
const maxName = 512

// table defines every configuration key, in the order of the reference page.
var table = slices.Concat(serverKeys, accessKeys, messageKeys, taskKeys, operationKeys)

// passwordFile is a key that names the file with the password of a URL.
func passwordFile(name, of string, field func(*Config) any) Key {
	return Key{
		Name: name, Type: TypeFile, Only: Serve, PasswordOf: of,
		Doc:   "A file with the password for `" + of + "`, which must then contain no password. The file holds only the password and an optional newline. The gateway reads it at startup.",
		field: field,
	}
}
