package config

// workspaceFactor is the default rate of a workspace, as a multiple of an identity's rate.
const workspaceFactor = 20

// CredentialRate is how much all identities of one credential may send per second; 0
// is no limit. A fleet of agents shares a credential, so the default is the workspace's
// rate.
func (c *Config) CredentialRate() (messages int64, bytes Size) {
	messages, bytes = c.WorkspaceRate()
	return orDerived(c.Rate.Credential.Messages, messages, 1), orDerived(c.Rate.Credential.Bytes, bytes, 1)
}

// UserRate is how much all windows of one user may send per second; 0 is no limit. The
// default is the rate of one identity.
func (c *Config) UserRate() (messages int64, bytes Size) {
	return orDerived(c.Rate.Credential.Messages, c.Rate.Messages, 1), orDerived(c.Rate.Credential.Bytes, c.Rate.Bytes, 1)
}

// WorkspaceRate is how much may be sent in one workspace per second; 0 is no
// limit.
func (c *Config) WorkspaceRate() (messages int64, bytes Size) {
	return orDerived(c.Rate.Workspace.Messages, c.Rate.Messages, workspaceFactor), orDerived(c.Rate.Workspace.Bytes, c.Rate.Bytes, workspaceFactor)
}

// orDerived returns value, or other times factor if value is "auto".
func orDerived[T int64 | Size](value, other T, factor T) T {
	if value >= 0 {
		return value
	}
	return other * factor
}
