package create_test

import (
	"testing"

	"go.uber.org/goleak"
)

const echo = "ag::w::echo::1"

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
