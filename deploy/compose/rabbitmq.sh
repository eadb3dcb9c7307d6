#!/bin/sh
# Cluster nodes authenticate with an Erlang cookie, whose file must be readable only by its owner.
set -eu
install -m 400 /secrets/cookie "$HOME/.erlang.cookie"
exec docker-entrypoint.sh rabbitmq-server
