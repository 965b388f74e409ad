// Package testgateway sets up deployments of the built gateway for tests, and starts, stops, kills and
// restarts their processes.
//
// A [Deployment] holds the settings that gateways and commands share. A [Gateway] is a succession of
// processes on the same ports and data:
//
//	d := testgateway.New(t, "AETHER_TASKS_GRACE_WINDOW=5s")
//	g := d.StartDev(t)
//	token := d.Token(t, auth.Claims{Kind: auth.KindUser, User: "ann", Workspaces: []string{"shop"}})
//	// Connect to g.GRPC or g.HTTP.
//	err := g.Restart(syscall.SIGKILL)
//
// The end of the test kills the processes, and fails the test if a log has a panic or a data race.
// A package that uses the kit calls [testservices.Main]. Only [Servers] needs more than go and git.
//
// The package connects no clients. For a gateway inside the test's process, use gatewaytest.
package testgateway
