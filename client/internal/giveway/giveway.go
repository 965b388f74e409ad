// Package giveway lets package agent tell package client why a hosted agent leaves a message unfinished.
package giveway

import "errors"

// Err is in the chain of a handler's error if its agent closes instead of waiting for a quota. The client then does not
// announce an interrupted retry, after which the gateway would launch the agent again within two seconds. So the
// backoff of the agent's launches grows.
var Err = errors.New("the agent gives its place in the host to another one")
