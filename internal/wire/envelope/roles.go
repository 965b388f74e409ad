package envelope

import "google.golang.org/protobuf/encoding/protowire"

// Roles returns a copy of the sender's roles, or nil if there are none.
func (v *View) Roles() (roles []string) {
	if v.rolesSize == 0 {
		return nil
	}
	eachBytesField(v.raw, func(field protowire.Number, role []byte) {
		if field == fieldRoles {
			roles = append(roles, string(role))
		}
	})
	return roles
}

// WithoutRoles returns a view whose frames omit the sender's roles.
func (v *View) WithoutRoles() View {
	c := *v
	c.rolesSize = 0
	return c
}
