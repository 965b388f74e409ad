// Package limits tests the manual's time limits on whole deployments with the default settings.
//
// Time is virtual, so each limit is exact on any machine. The tests spell out the manual's figures
// and use no constant of the product: a changed constant must fail them.
package limits
