// Package schedules tests the firing of schedules in a whole deployment, in virtual time.
package schedules
