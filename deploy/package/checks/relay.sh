# shellcheck shell=bash disable=SC2154  # $output belongs to deploy/package/check
# The steps of deploy/package/check that set up the TURN relay and send data through it.

# A private address, as on a cloud server behind NAT. Both ends of the link are inside the machine.
relay_ip=10.9.0.2

add_network() {
  beside sh -ec "ip link add name lan0 type veth peer name lan1; ip address add $relay_ip/24 dev lan0
    ip link set lan0 up; ip link set lan1 up"
}

relays() { # two clients exchange data, with credentials from the running server
  local credentials
  ready
  credentials=$(user relay)
  run turnutils_uclient -y -s -c -n 3 -u "${credentials% *}" -w "${credentials#* }" "$@" $relay_ip
  [[ $output =~ tot_recv_msgs=[1-9] ]] || fail "the relay passed no data: $output"
}

sends_to_local_port() { # sends_to_local_port PORT: starts a UDP echo service on the relay's address, and sends to it through the relay
  local credentials
  credentials=$(user relay)
  run systemd-run --collect --unit "echo-$1" turnutils_peer -L $relay_ip -p "$1"
  await "the echo service" inside grep -q "$(printf ':%04X ' "$1")" /proc/net/udp
  run turnutils_uclient -s -c -n 3 -e $relay_ip -r "$1" -u "${credentials% *}" -w "${credentials#* }" $relay_ip
  inside systemctl stop "echo-$1"
  [[ $output =~ tot_recv_msgs=[1-9] ]]
}

relay_setup() {
  add_network
  refused runuser -u nobody -- kodama-relay enable $relay_ip
  printed sudo
  refused kodama-relay enable https://chat.example.com
  printed "Omit the scheme"
  run kodama-relay enable $relay_ip
  refused systemctl is-active coturn
  refused runuser -u nobody -- cat /etc/kodama/relay.env
  ready
  # Runs before the first allocation, which could take this port.
  sends_to_local_port 60000 || fail "the relay passed no data to its own port range: $output"
  relays
  ! sends_to_local_port 5000 || fail "the relay exposes another UDP service of its machine"
  refused turnutils_uclient -y -c -W wrong-secret $relay_ip
  printed "Cannot complete Allocation"

  run cp /etc/kodama/relay.env /srv/relay.env
  run kodama-relay enable $relay_ip
  run cmp /etc/kodama/relay.env /srv/relay.env
  ready
}

relay_after_reboot() {
  add_network
  await "the relay to start" inside systemctl is-active --quiet kodama-relay
  relays -t
  run nft list table ip kodama_relay
  run kodama-relay disable
  refused nft list table ip kodama_relay
  refused systemctl is-active kodama-relay
  ready
  # Leaves a running relay for the purge to remove.
  run kodama-relay enable $relay_ip
  ready
}

relay_pid() { inside systemctl show --value --property MainPID kodama-relay; }
