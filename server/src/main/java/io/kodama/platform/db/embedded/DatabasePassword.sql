-- name: set_password
-- For single-user mode, which has no parameters. The password is generated, and needs no escaping.
ALTER ROLE kodama PASSWORD '%s'
