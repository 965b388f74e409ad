package client

// roundingError is how far a sum of fractions may leave the range of a completion. It also covers 32-bit floats.
const roundingError = 1e-6

// checkCompletion returns a completion without its rounding error. It rejects NaN, and any other value outside 0 to 1.
func checkCompletion(completion float64) (float64, error) {
	if completion >= -roundingError && completion <= 1+roundingError {
		return min(max(completion, 0), 1), nil
	}
	return 0, refused(CodeInvalidArgument, "the completion is %v; expected 0 to 1", completion)
}

// clampCompletion limits a handler's completion to 0 to 1, because a wrong estimate must not fail its work. It warns
// once of more than a rounding error. NaN stays NaN.
func (c *Client) clampCompletion(completion float64) float64 {
	if completion < -roundingError || completion > 1+roundingError {
		c.completionWarning.Do(func() {
			c.opts.failureLog().Warn("a reported completion is outside 0 to 1, and is clamped", "completion", completion)
		})
	}
	return min(max(completion, 0), 1)
}
