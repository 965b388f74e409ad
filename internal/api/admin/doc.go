// Package admin implements aether.admin.v1.Admin, with which operators inspect and manage a whole
// deployment through any gateway.
//
// [Gate] admits only operators. [Service] queries the other gateways for their local state, and
// audits the operators' actions. It makes no decisions about messages.
package admin
