// Package planted switches the faults of command mutate on and off. No package imports it: the command adds a
// copy of this file to each package in which it plants a fault. The prefixes avoid that package's own names.
package planted

import (
	plantedcmp "cmp"
	plantedos "os"
	plantedsync "sync"
)

// plantedScratch is replaced with the command's directory. The switch is a file there, because a program that a
// test starts does not inherit the environment.
const plantedScratch = "SCRATCH"

var (
	plantedActive, _ = plantedos.ReadFile(plantedScratch + "/active")
	plantedMutex     plantedsync.Mutex
	plantedReached   = map[string]bool{}
)

// PlantedFault reports whether a fault is switched on. The code calls it only when the fault would make a
// difference. While all faults are off, it records the call as a file.
func PlantedFault(id string) bool {
	if len(plantedActive) > 0 {
		return id == string(plantedActive)
	}
	plantedMutex.Lock()
	defer plantedMutex.Unlock()
	if !plantedReached[id] {
		plantedReached[id] = true
		err := plantedos.WriteFile(plantedScratch+"/reached/"+id, nil, 0o600)
		if err != nil {
			panic(err)
		}
	}
	return false
}

// PlantedCondition returns actual, or forced if the fault is on.
func PlantedCondition(id string, forced, actual bool) bool {
	if actual != forced && PlantedFault(id) {
		return forced
	}
	return actual
}

// PlantedComparison applies <, <=, > or >=. If the fault is on, equal operands give the wrong result.
func PlantedComparison[T plantedcmp.Ordered](id string, left T, operator string, right T) bool {
	switch {
	case left == right:
		return (operator == "<=" || operator == ">=") != PlantedFault(id)
	case operator == "<" || operator == "<=":
		return left < right
	default:
		return left > right
	}
}
