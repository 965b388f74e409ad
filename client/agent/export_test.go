package agent

import "github.com/aether-gateway/gateway/internal/base/loglimit"

// ForgetFieldWarnings lets a test see the warnings that a process logs only once.
func ForgetFieldWarnings() { fieldWarnings = loglimit.Limiter{} }
