package main

import (
	"cmp"
	"time"
)

// A verdict says what tests have made of a fault. Among several tests, the highest verdict holds.
type verdict int

const (
	unreached verdict = iota
	survived
	uncertain
	caught
)

// maxAttempts bounds the attempts to confirm a failure.
const maxAttempts = 3

// A trial runs one test of a suite, or all if test is empty, with a fault on or off.
type trial func(test string, faultOn bool, limit time.Duration) (result, error)

// judge runs the tests of a baseline with a fault, and names the test that has failed, if it is known.
//
// A loaded machine can fail a test too. So a failure is a catch only if the test then passes without the fault, and
// fails with it again. The second time limit follows from the run in between, and thus from the present load.
func (r round) judge(b baseline, try trial) (v verdict, failedTest string, err error) {
	v = survived
	for range maxAttempts {
		first, err := try(b.test, true, r.timeLimit(b.took))
		if err != nil || first.passed {
			return v, failedTest, err
		}
		v, failedTest = uncertain, cmp.Or(first.failedTest, b.test)
		control, err := try(failedTest, false, baselineLimit)
		if err != nil {
			return v, failedTest, err
		}
		if !control.passed {
			continue
		}
		second, err := try(failedTest, true, r.timeLimit(control.took))
		if err != nil {
			return v, failedTest, err
		}
		if !second.passed {
			return caught, failedTest, nil
		}
	}
	return v, failedTest, nil
}
