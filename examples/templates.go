// Package examples embeds the example projects that `gateway new` writes.
package examples

import "embed"

// TemplateSuffix ends the name of a file that would otherwise take effect in this repository, such
// as a go.mod. A new project has the file without the suffix.
const TemplateSuffix = ".tmpl"

// Templates has one directory for each project. The patterns leave out the secrets and the
// dependencies that running an example in place would add.
//
//go:embed */Makefile */.gitignore refund-*/README.md
//go:embed app/*.go app/*.sh app/*.tmpl app/README.md app/gateway.yaml app/systemd app/web/*.css app/web/*.html app/web/*.js
//go:embed shop/*.md shop/*.py shop/*.toml shop/*.txt shop/*.yaml shop/package.json shop/tsconfig.json shop/web
//go:embed refund-go/*.go refund-go/*.tmpl
//go:embed refund-typescript/*.ts refund-typescript/package.json refund-typescript/tsconfig.json
var Templates embed.FS
