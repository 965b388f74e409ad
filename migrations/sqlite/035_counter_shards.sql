-- +goose Up
-- Only PostgreSQL changes in this version.

-- +goose Down
