// Package sim is the simulation: it runs whole deployments under random faults in virtual time, and
// checks the promises of docs/guarantees.md and docs/failures.md, with their time limits.
//
// A seed chooses the deployment, the workloads and the faults of one run. A failed run prints its
// seed and the file with its trace. The Go scheduler is not seeded, so repeat a seed to reproduce a
// failure:
//
//	make sim MINUTES=20
//	make sim SEED=1234 RUNS=30
//
// docs/internals/simulation.md describes the faults and the checks. Package world is the deployment.
package sim
