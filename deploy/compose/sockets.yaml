# The open file limit of the gateways and Nginx: KODAMA_SOCKETS if set, otherwise Docker's default.
services:
  sockets: {}
  chosen-sockets:
    ulimits: {nofile: "${KODAMA_SOCKETS:-1024}"}
